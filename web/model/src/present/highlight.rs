//! What a lesson's step wants lit in its picture.

use crate::state::stage::Stage;
use engine::{
    base::MachineId,
    lab::script::{Clause, clause::Figure},
};

pub struct Highlight<'a> {
    /// The member of a close-up, whose elements don't name it.
    pub member: Option<MachineId>,
    /// The right answer's clause, once the reader has seen it come true.
    pub proven: Option<&'a Clause>,
    /// That clause names an entry that was the last one before, too.
    pub is_old_entry: bool,
    /// Labels, each at one member or at all.
    pub labels: &'a [(Option<MachineId>, String)],
}

impl Highlight<'_> {
    /// Returns `None` until the step's picture has come to rest, and in a view that the reader has chosen.
    pub fn on_stage(stage: &Stage) -> Option<Highlight<'_>> {
        let is_due = stage.guide.lesson()?.is_at_rest(&stage.lab) && !stage.ui.is_chosen;
        if is_due { Highlight::of_step(stage) } else { None }
    }

    /// Returns what the open step lights, wherever its playhead is.
    pub fn of_step(stage: &Stage) -> Option<Highlight<'_>> {
        let session = stage.guide.session()?;
        let proven = session.proven();
        Some(Highlight {
            member: session.viewpoint().member,
            proven,
            is_old_entry: proven.is_some_and(|clause| {
                matches!(clause, Clause::Figure { figure: Figure::Last, .. })
                    && session.step().expect.contains(clause)
            }),
            labels: &session.figure().lights,
        })
    }
}
