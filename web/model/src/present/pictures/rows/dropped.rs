//! The entries that a member has just dropped, because its leader has others at those indexes.

use super::Source;
use crate::present::pictures::parts::{Disks, Label};
use account::steps::StepKind;
use engine::{
    base::{Index, MachineId},
    lab::insight::dropped::dropped,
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
    /// Returns what a member has dropped since the last action.
    pub(super) fn find(source: &Source, member: MachineId, disks: &mut Disks) -> Option<Dropped> {
        let lab = source.lab?;
        let (timeline, cursor) = (lab.timeline(), lab.timeline().cursor());
        let steps = lab.nearby_steps().of_action().iter().rev();
        let steps = steps.take_while(|it| Some(it.moment) > source.section_start);
        let mut recent = steps.filter(|it| it.member == member && it.moment <= cursor);
        let (moment, index) = recent.find_map(|step| {
            if let StepKind::Dropped { index } = step.kind {
                Some((step.moment, index))
            } else {
                None
            }
        })?;

        disks.dropped(member, moment, || {
            let (entries, count) = dropped(timeline, moment, member, index, NAMED);
            let names = timeline.world().names();
            let labels = entries.iter().map(|it| Label::of_entry(&names, &it.entry)).collect();
            (count > 0).then_some(Dropped { index, labels, count })
        })
    }
}

/// The most entries that are named.
const NAMED: usize = 3;
