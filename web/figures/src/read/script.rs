//! A member's story as the picture needs it: which steps have happened, and what hasn't changed yet at the one that is shown.

use super::staging::{Facet, MemberPart, staging};
use crate::options::Opened;
use account::cluster::tally::{Tally, Topic};
use engine::{
    base::MachineId,
    lab::insight::story::{Focus, Kind, Step},
    sim::{MomentId, World},
};

/// A story at one of its steps.
#[derive(Clone, PartialEq, Debug)]
pub struct Script {
    pub began: MomentId,
    pub member: MachineId,
    pub focus: Focus,
    /// The step that is shown.
    pub step: Step,
    /// The kinds of all steps, and how many of them have happened.
    pub kinds: Vec<Kind>,
    pub done: usize,
    /// What later steps of this moment change. It's shown as it was before the moment.
    pub pending: Vec<Facet>,
    /// The store is only shown up to this revision.
    pub until: Option<i64>,
}

impl Script {
    pub(super) fn new(opened: Opened, cursor: MomentId) -> Option<Script> {
        let (story, done) = opened.story?;
        let (past, later) = story.steps.split_at(done);
        let step = past.last()?;
        let changes = |steps: &[Step]| -> Vec<Facet> {
            let now = steps.iter().filter(|step| step.moment == cursor);
            now.flat_map(|step| staging(step.kind).changes).copied().collect()
        };
        let changed = changes(past);
        Some(Script {
            began: story.id,
            member: story.member,
            focus: story.focus.clone(),
            step: step.clone(),
            kinds: story.steps.iter().map(|step| step.kind).collect(),
            done,
            pending: changes(later).into_iter().filter(|it| !changed.contains(it)).collect(),
            until: step.revision.filter(|_| step.moment == cursor),
        })
    }

    pub fn past(&self) -> &[Kind] {
        &self.kinds[..self.done]
    }

    /// Returns true if this step or an earlier one is of this kind.
    pub fn has_passed(&self, kind: Kind) -> bool {
        self.past().contains(&kind)
    }

    /// Returns true if its member has to turn to the leader.
    pub fn is_at_follower(&self) -> bool {
        self.kinds.iter().any(|kind| {
            matches!(kind, Kind::PassedToLeader | Kind::ReadIndex | Kind::PassedOn | Kind::Needed)
        })
    }

    /// Returns true if a step so far has been about this part.
    pub fn has_reached(&self, part: MemberPart) -> bool {
        self.past().iter().any(|kind| staging(*kind).subjects.contains(&part))
    }

    /// Returns true if the answer has a later step of its own. Until then, it isn't given away.
    pub(super) fn awaits_answer(&self) -> bool {
        let answers = |kind: &Kind| staging(*kind).changes.contains(&Facet::Answer);
        // the recording may end while the answer is on its way
        self.kinds.iter().position(answers).unwrap_or(self.kinds.len() - 1) >= self.done
    }

    /// Returns true if what has just been sent belongs to a later step.
    pub(super) fn is_before_sending(&self) -> bool {
        self.pending.contains(&Facet::Sent)
            || matches!(
                self.step.kind,
                Kind::Arrives | Kind::ReadArrives | Kind::PassedToLeader | Kind::PassedOn
            )
    }

    /// Returns the tally of an entry that no client has asked for, from when it's sent until it's committed.
    pub(super) fn tally(&self, world: &World) -> Option<Tally> {
        let yes: Vec<_> = if self.step.kind == Kind::Committed {
            self.step.acks.iter().map(|member| world.member_at(*member)).collect()
        } else if matches!(self.step.kind, Kind::Ready | Kind::Synced) {
            let leader = world.machine(self.member)?.server.as_ref().filter(|it| it.is_leader())?;
            let index = self.focus.index?;
            let progress = leader.raft().raft.tracker.progress.iter();
            progress.filter(|(_, it)| it.matched >= index).map(|(id, _)| *id).collect()
        } else {
            return None;
        };
        Tally::new(world, self.member, Topic::of_write(world), &yes)
            .filter(|_| self.focus.request.is_none())
    }

    /// Returns false if the index in focus only says where a log ends.
    pub(super) fn follows_entry(&self) -> bool {
        !self.has_passed(Kind::Needed)
    }
}
