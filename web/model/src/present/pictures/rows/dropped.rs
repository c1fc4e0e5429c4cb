//! The entries that a member has just dropped, because its leader has others at those indexes.

use crate::present::pictures::parts::Label;
use crate::state::lab::{Lab, steps::StepKind};
use engine::{
    base::{Index, MachineId},
    lab::insight::dropped::dropped,
    sim::MomentId,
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
    pub(super) fn find(lab: &Lab, member: MachineId) -> Option<Dropped> {
        let (timeline, cursor) = (lab.timeline(), lab.timeline().cursor());
        let steps = lab.nearby_steps().of_action().iter().rev();
        let mut recent = steps.filter(|it| {
            it.member == member && (cursor.saturating_sub(RECENT)..=cursor).contains(&it.moment)
        });
        let (moment, index) = recent.find_map(|step| {
            if let StepKind::Dropped { index } = step.kind {
                Some((step.moment, index))
            } else {
                None
            }
        })?;

        let (entries, count) = dropped(timeline, moment, member, index, NAMED);
        let names = timeline.world().names();
        let labels = entries.iter().map(|it| Label::of_entry(&names, &it.entry)).collect();
        (count > 0).then_some(Dropped { index, labels, count })
    }
}

/// In a quiet cluster, this many moments are about a second.
const RECENT: MomentId = 150;
/// The most entries that are named.
const NAMED: usize = 3;
