//! The deciding moment, in turn. The engine only has the states before and after a moment, so each
//! facet of the member switches from one to the other at its own turn.

use super::staging::Facet;
use account::{
    Motion, Playhead,
    steps::{Step, StepKind, Turn},
};
use engine::base::{Index, MachineId, Time};

const LOG: [Facet; 4] = [Facet::Role, Facet::Log, Facet::Committed, Facet::Wal];
const STORE: [Facet; 7] = [
    Facet::Applied,
    Facet::Revision,
    Facet::Keys,
    Facet::Compacted,
    Facet::Batch,
    Facet::Leases,
    Facet::Watchers,
];

/// A moment of which the picture shows only a part.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reveal {
    pub step: Step,
    /// The step's member, and those at which the same happens together with it.
    members: Vec<MachineId>,
    /// The time of its moment.
    pub began: Time,
    /// `None` at a step that only waits for the later ones of its moment.
    pub turn: Option<Turn>,
    /// What is still shown as it was before the moment.
    pub pending: Vec<Facet>,
}

impl Reveal {
    /// Without `is_narrated`, no sentence would say why a restarted member still lacks its log.
    pub(super) fn new(playhead: Playhead, is_narrated: bool) -> Option<Reveal> {
        let nearby = playhead.nearby;
        let hold = if playhead.motion == Motion::Hold { nearby.hold() } else { None };
        let step = hold.as_ref().map(|it| it.step).or(playhead.told_step())?;
        let turn = hold.as_ref().map(|it| it.turn(playhead.nearby.timeline.now()));

        let mut pending = Vec::new();
        if turn.is_some_and(|turn| turn < Turn::Log) {
            // the entry that a tally counts is on the disk already, and only its commit is to come
            let changes_log = step.kind.is_election() || step.turns.contains(&Turn::Strike);
            pending.extend(if changes_log { &LOG[..] } else { &[Facet::Role, Facet::Committed] });
        }
        if turn.is_some_and(|turn| turn < Turn::Store) {
            pending.extend(STORE);
        }
        if is_narrated || playhead.motion.is_slow() {
            let later = nearby.later().take_while(|it| it.moment == step.moment);
            pending.extend(later.flat_map(|it| recovered(&it.kind)));
        }
        let began = playhead.nearby.timeline.moment(step.moment)?.at;
        (turn.is_some() || !pending.is_empty()).then(|| Reveal {
            step: step.clone(),
            members: hold.map_or_else(|| vec![step.member], |it| it.members),
            began,
            turn,
            pending,
        })
    }

    pub fn is_about(&self, member: MachineId) -> bool {
        self.members.contains(&member)
    }

    pub fn is_recovery(&self) -> bool {
        self.step.kind.is_recovery() || self.turn.is_none()
    }

    /// Returns true if a member that has restarted has yet to read this from its disk.
    pub fn is_unread(&self, member: MachineId, facet: Facet) -> bool {
        self.is_recovery() && self.is_about(member) && self.pending.contains(&facet)
    }

    /// Returns the first entry that is struck out.
    pub fn struck(&self) -> Option<Index> {
        let StepKind::Dropped { index } = self.step.kind else { return None };
        (self.turn == Some(Turn::Strike)).then_some(index)
    }

    /// Returns the revision before which a compaction's victims are marked.
    pub fn marked(&self) -> Option<i64> {
        let StepKind::Compacted { revision } = self.step.kind else { return None };
        (self.turn == Some(Turn::Mark)).then_some(revision)
    }
}

/// Returns what a member gets back in a step.
#[expect(clippy::wildcard_enum_match_arm, reason = "no other step shares its moment")]
fn recovered(kind: &StepKind) -> &'static [Facet] {
    match kind {
        StepKind::DatabaseLoaded { .. } => &[Facet::KeyIndex],
        StepKind::WalRead { .. } => &[Facet::Log, Facet::Committed, Facet::Applied],
        StepKind::Reapplied { .. } => &STORE,
        _ => &[],
    }
}
