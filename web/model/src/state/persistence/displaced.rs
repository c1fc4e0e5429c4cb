//! Work that a new release has displaced, because its step has other commands now, or its figure
//! another number. It follows a figure that has only moved. Otherwise its step offers the run.

use super::Storage;
use crate::state::{
    lesson::session::LessonSession,
    stage::Stage,
    storage::{
        device::Shelf,
        runs::Run,
        work::{self, Origin, WORK, Work},
    },
};

impl Storage {
    /// Looks through the work on all steps of the open lesson, since an article shows them all.
    pub(crate) fn recover_displaced_work(&mut self, stage: &Stage) {
        let Some(open) = stage.guide.session().filter(|it| it.is_ours && !it.is_example()) else {
            return;
        };
        let start = format!("{WORK}{}.", open.lesson.name);
        let mut names = work::stored_names(&*self.device);
        names.retain(|name| name.starts_with(&start));
        if names.is_empty() {
            return;
        }

        // all of it leaves first, because several figures may each have moved to the next one's place
        let figures = Vec::from_iter(open.figures());
        let mut displaced = Vec::new();
        for name in names {
            let Some(work) = Work::load(&*self.device, &name) else { continue };
            let number = name[start.len()..].split('-').next().and_then(|it| it.parse().ok());
            let step = number.unwrap_or(1usize).saturating_sub(1);
            if !figures.iter().any(|figure| work::name(figure) == name && work.fits(figure)) {
                self.device.remove(Shelf::Lasting, &name);
                displaced.push((step, work));
            }
        }

        for (step, work) in displaced {
            let is_free = |name: &String| self.device.get(Shelf::Lasting, name).is_none();
            let fitting = figures.iter().filter(|figure| figure.step == step && work.fits(figure));
            let moved = fitting.map(work::name).find(is_free);
            if moved.is_none_or(|name| work.store(&*self.device, &name).is_err())
                && let Some(figure) = figures.iter().rfind(|it| it.side == 0 && it.step <= step)
            {
                self.offer_displaced(&work, figure);
            }
        }
    }

    /// Keeps the run among the earlier ones, and lets a step offer it. It opens outside the lesson.
    pub(crate) fn offer_displaced(&mut self, work: &Work, step: &LessonSession) {
        if let Some(text) = work.own_text() {
            let origin = Origin::displaced(step, work, &self.visit);
            self.runs.add_work(Run::Text(text.into()), step, Some(origin));
            self.saved.has_new_edits = true;
        }
    }
}
