//! *Forget my progress*, and the way back.

use super::Storage;
use crate::state::{
    lab::Keeping,
    learn::library::Library,
    stage::Stage,
    storage::{
        device::Shelf,
        forgotten::Forgotten,
        progress::{self, Progress},
        runs::{Run, count_actions},
        work::{self, Work},
    },
};

impl Storage {
    pub(crate) fn forget_lessons(&mut self, stage: &mut Stage, library: &mut Library) {
        let forgotten = self.visit.forgotten.get_or_insert_default();
        forgotten.progress.add(Progress::load(&*self.device));
        progress::forget(&*self.device);

        // an example's run may still be waiting there for room among the runs
        for name in work::stored_names(&*self.device) {
            if !self.runs.is_stored_as(&name) {
                let work = Work::load(&*self.device, &name);
                self.device.remove(Shelf::Lasting, &name);
                forgotten.work.extend(work.map(|work| (name, work)));
            }
        }
        forgotten.work.extend(std::mem::take(&mut self.visit.work));

        stage.article.forget_figures();
        self.runs.withdraw_offers(|_| true);
        library.progress = Progress::default();
        library.can_undo_forgetting = true;
        self.saved.has_new_edits = true;
    }

    /// Brings it all back. Whatever the reader has done since stays too.
    pub(crate) fn undo_forgetting(&mut self, library: &mut Library) {
        let Some(Forgotten { mut progress, work }) = self.visit.forgotten.take() else { return };
        progress.add(Progress::load(&*self.device));
        progress.store(&*self.device);
        library.progress = progress;
        library.can_undo_forgetting = false;

        for (name, work) in work.into_iter().rev() {
            if self.device.get(Shelf::Lasting, &name).is_some()
                || self.visit.work.contains_key(&name)
            {
                // the step has newer work, so this joins the earlier runs
                if let Some(text) = work.own_text() {
                    let actions = count_actions(&text);
                    self.runs.note(Run::Text(text.into()), actions, Keeping::default());
                }
            } else if work.stamp.is_none() || work.store(&*self.device, &name).is_err() {
                self.visit.work.insert(name, work);
            }
        }
        self.saved.has_new_edits = true;
    }
}
