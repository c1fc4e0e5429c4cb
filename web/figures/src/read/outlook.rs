//! What the layout knows of an action in advance. A picture is laid out once for all steps of an
//! action, so that nothing has to make room while messages travel.

use account::{
    Playhead,
    steps::{Step, StepKind},
    survey::recent_acts,
};
use engine::{
    base::{Index, MachineId, stable_sort::Order},
    sim::{Action, timeline::Timeline},
};

/// An action with more new entries or revisions is a load, under which the columns scroll.
const MAX_NEW_COLUMNS: i64 = 3;
const REMEMBERED_ASKS: usize = 100;

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Outlook {
    /// The members that you've asked by the action's end, the last one first.
    pub asked: Vec<MachineId>,
    /// The member that gets the action's request, from any client.
    pub endpoint: Option<MachineId>,
    /// The members whose stores get a watcher or are compacted.
    pub marked: Vec<MachineId>,
    /// The last leader and the one before it.
    pub leaders: Vec<MachineId>,
    pub has_election: bool,
    /// The entries with which the winners begin their terms. The first one is part of the setup.
    pub term_starts: Vec<i64>,
    /// The first entry that a restarted member applies again.
    pub reapplied: Option<Index>,
    /// The first member that comes back from its disk.
    pub restarted: Option<MachineId>,
    /// The member whose log is repaired.
    pub repaired: Option<MachineId>,
    /// The members that hear a leader again, each with the revision that it has until then.
    pub returned: Vec<(MachineId, i64)>,
    /// The order of the rows from before a reconnection, or else empty.
    pub order: Vec<MachineId>,
    pub indexes: AxisOutlook,
    pub revisions: AxisOutlook,
}

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct AxisOutlook {
    /// The numbers that steps are about.
    pub subjects: Vec<i64>,
    /// The axis has room up to this number.
    pub last: i64,
}

impl Outlook {
    /// Without `looks_ahead`, only the recording counts, so that a picture can't give an answer away.
    pub fn new(playhead: Playhead, looks_ahead: bool) -> Outlook {
        use StepKind::{Compacted, Sent, Unsynced, Watching};

        let recorded = playhead.nearby.of_action();
        let foreseen = if looks_ahead { playhead.nearby.foreseen() } else { &[] };
        let steps = Vec::from_iter(recorded.iter().chain(foreseen));
        let find = |is_it: fn(&StepKind) -> bool| {
            steps.iter().find(|it| is_it(&it.kind)).map(|it| it.member)
        };

        let members = |is_it: fn(&StepKind) -> bool| {
            steps.iter().rev().filter(move |it| is_it(&it.kind)).map(|it| it.member)
        };
        let asked_before = playhead.nearby.steps.asked(recorded[0].moment).take(REMEMBERED_ASKS);

        let is_election = |step: &&Step| matches!(step.kind, StepKind::Elected { .. });
        let earlier = playhead.nearby.steps.elections(recorded[0].moment);
        let elections = earlier.chain(steps.iter().copied().filter(is_election));
        let mut leaders = Vec::from_iter(elections.rev().take(2).map(|step| step.member));
        leaders.dedup();
        let is_start = matches!(recorded[0].kind, StepKind::Started { .. });
        let won =
            steps.iter().copied().filter(is_election).filter(|it| !is_start && !it.is_only_voter);
        let follows = steps.iter().filter(|it| matches!(it.kind, StepKind::Follows { .. }));

        Outlook {
            asked: members(StepKind::is_your_ask).chain(asked_before).collect(),
            endpoint: members(|it| matches!(it, Sent { .. } | Unsynced { .. } | Watching { .. }))
                .next(),
            marked: members(|it| {
                matches!(it, Compacted { .. } | Unsynced { .. } | Watching { .. })
            })
            .collect(),
            leaders,
            has_election: steps.iter().any(is_election),
            term_starts: Vec::from_iter(won.map(|step| step.last_index as i64)),
            reapplied: steps
                .iter()
                .find(|it| matches!(it.kind, StepKind::Reapplied { .. }))
                .and_then(|it| it.kind.index()),
            restarted: find(StepKind::is_recovery),
            repaired: find(|it| matches!(it, StepKind::Dropped { .. }))
                .or(find(|it| matches!(it, StepKind::CaughtUp { .. }))),
            returned: follows.map(|step| (step.member, step.revision)).collect(),
            order: order_before_reconnecting(playhead.nearby.timeline),
            indexes: AxisOutlook::new(
                &steps,
                |it| it.index().map(|it| it as i64),
                |it| it.last_index as i64,
            ),
            revisions: AxisOutlook::new(&steps, StepKind::revision, |it| it.revision),
        }
    }
}

impl AxisOutlook {
    fn new(
        steps: &[&Step],
        subject: fn(&StepKind) -> Option<i64>,
        extent: fn(&Step) -> i64,
    ) -> AxisOutlook {
        let last = steps.iter().map(|step| extent(step)).max().unwrap_or(0);
        if last - extent(steps[0]) > MAX_NEW_COLUMNS {
            return AxisOutlook::default();
        }
        AxisOutlook {
            subjects: steps.iter().filter_map(|step| subject(&step.kind)).collect(),
            last,
        }
    }
}

/// If the last action has reconnected the network, returns the members side by side as they were.
fn order_before_reconnecting(timeline: &Timeline) -> Vec<MachineId> {
    let mut actions = recent_acts(timeline).map(|act| &act.action);
    if actions.next() != Some(&Action::Heal) {
        return Vec::new();
    }

    let cuts = actions
        .take_while(|action| **action != Action::Heal)
        .filter(|action| matches!(action, Action::Partition { .. } | Action::Isolate { .. }));
    let members = || timeline.world().machine_ids();
    let mut order = Vec::from_iter(members());
    order.order_by_key(|id| {
        members().find(|other| other == id || !cuts.clone().any(|cut| cut.silences(*id, *other)))
    });
    order
}
