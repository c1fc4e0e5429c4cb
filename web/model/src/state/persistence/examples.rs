//! The run of an example or a story that the visitor has taken over. It's one of the kept
//! runs, so the example itself always opens untouched.
//!
//! Earlier releases stored such a run as the work on the example's step. That moves to the runs.

use super::Storage;
use crate::state::{
    lab::{Keeping, Owner},
    stage::Stage,
    storage::{
        examples::is_released_example,
        runs::{Kept, Run, count_actions},
        work::{self, Bookmark, WORK},
    },
};

impl Storage {
    /// Moves the stored work on all of our examples to the runs.
    pub(crate) fn migrate_examples(&mut self) {
        let mut names = work::stored_names(&*self.device);
        names.extend(self.visit.work.keys().cloned());
        for name in names {
            let lesson = name.strip_prefix(WORK).and_then(|address| address.rsplit_once('.'));
            if lesson.is_some_and(|(lesson, _)| is_released_example(lesson)) {
                self.migrate_example(&name);
            }
        }
        self.runs.offered = self.runs.all.first().map(|kept| kept.id);
    }

    /// Does the same for the work with this name.
    pub(crate) fn migrate_example(&mut self, name: &str) {
        // the run only leaves its old name once it's stored under the new one
        if !self.runs.is_stored_as(name)
            && let Some(kept) = Kept::read(&*self.device, name.into())
        {
            self.runs.all.push(Kept { is_stored: false, ..kept });
        }

        if let Some(text) = self.visit.work.remove(name).and_then(|refused| refused.own_text()) {
            let actions = count_actions(&text);
            self.runs.note(Run::Text(text.into()), actions, Keeping::default());
        }
    }

    /// Connects the run that a reload has put back on the stage to its kept one, so that going on
    /// makes no copy.
    pub(crate) fn resume_guest_run(&mut self, stage: &mut Stage, bookmark: &Bookmark) {
        self.runs.recognize(&mut stage.lab, None);
        let keeping = &mut stage.lab.keeping;
        keeping.owner = Owner::Guest;
        if bookmark.has_work {
            keeping.given = 0;
        }

        // a story plays on a copy, which mustn't take the place of its original
        let waiting = stage.guide.waiting_labs();
        keeping.id.take_if(|id| waiting.iter().any(|lab| lab.keeping.id == Some(*id)));
    }
}
