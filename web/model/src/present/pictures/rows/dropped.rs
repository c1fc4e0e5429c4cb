//! The trace of the entries that a member has just dropped, because its leader has others at those indexes.

use crate::present::pictures::parts::Label;
use engine::{
    base::{Index, MachineId},
    etcd::raft::{self, trace::Log},
    lab::insight::dropped::dropped,
    sim::{Event, MomentId, Trace, timeline::Timeline},
};

/// The entries that a member has dropped.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Dropped {
    /// The index of the first one.
    pub index: Index,
    /// The labels of the first few.
    pub labels: Vec<Label>,
    pub count: usize,
}

impl Dropped {
    /// Returns what a member has dropped lately, and since the last action.
    pub(super) fn find(timeline: &Timeline, member: MachineId) -> Option<Dropped> {
        let conflict = |trace: &Trace| {
            let raft::Trace::Log(Log::ConflictFound { index, .. }) = trace.raft()? else {
                return None;
            };
            (trace.member == member).then_some(*index)
        };
        let recent = (timeline.cursor().saturating_sub(RECENT)..=timeline.cursor()).rev();
        let (moment, index) = recent
            .filter_map(|id| Some((id, timeline.moment(id)?)))
            .take_while(|(_, moment)| !matches!(moment.event, Event::Act { .. }))
            .find_map(|(id, moment)| Some((id, moment.traces.iter().find_map(conflict)?)))?;

        let (entries, count) = dropped(timeline, moment, member, index, NAMED);
        let names = timeline.world().names();
        let labels = entries.iter().map(|it| Label::of_entry(&names, &it.entry)).collect();
        (count > 0).then_some(Dropped { index, labels, count })
    }
}

/// In a quiet cluster, this many moments are about a second.
const RECENT: MomentId = 150;
/// The most entries that a trace names.
const NAMED: usize = 3;
