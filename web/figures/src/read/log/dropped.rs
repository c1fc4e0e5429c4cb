//! The entries that a member has just dropped, because its leader has others at those indexes.

use crate::read::{Source, disks::Disks, entry::label::Label};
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
    pub(crate) fn find(source: &Source, member: MachineId, disks: &mut Disks) -> Option<Dropped> {
        let playhead = source.playhead?;
        let (timeline, cursor) = (playhead.nearby.timeline, playhead.nearby.timeline.cursor());
        let steps = playhead.nearby.of_action().iter().rev();
        let steps = steps.take_while(|it| Some(it.moment) > source.section.start);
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
