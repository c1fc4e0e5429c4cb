//! The run of an example or a story that the visitor has taken over. It's one of the kept
//! [runs](super::runs), so the example itself always opens untouched.
//!
//! Earlier releases stored such a run as the [`work`] on the example's step. That moves to the runs.

use super::{
    runs::{Kept, Run, count_actions},
    work::{self, Bookmark, WORK},
};
use crate::state::{
    State,
    lab::{Keeping, Owner},
};

/// The examples whose work a release has stored. It moves before the lessons are loaded, because
/// most visits never load them.
const RELEASED_EXAMPLES: [&str; 8] = [
    "a-pod",
    "election",
    "experiments",
    "minority-read",
    "no-majority",
    "partition",
    "repair",
    "two-minutes",
];

pub(super) fn is_released_example(lesson: &str) -> bool {
    RELEASED_EXAMPLES.contains(&lesson)
}

impl State {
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
    pub(crate) fn resume_guest_run(&mut self, bookmark: &Bookmark) {
        self.runs.recognize(&mut self.lab, None);
        let keeping = &mut self.lab.keeping;
        keeping.owner = Owner::Guest;
        if bookmark.has_work {
            keeping.given = 0;
        }

        // a story plays on a copy, which mustn't take the place of its original
        let waiting = self.guide.waiting_labs();
        keeping.id.take_if(|id| waiting.iter().any(|lab| lab.keeping.id == Some(*id)));
    }
}
