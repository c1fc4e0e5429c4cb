//! The lessons arrive, at first and after each change of the language.

use super::Reader;
use crate::state::{guide::Guide, learn::library, ui::learn::LearnPage};
use std::rc::Rc;

impl Reader<'_> {
    /// Takes the lessons before the page has asked for them.
    pub fn begin_with_lessons(&mut self, course: Rc<library::Course>) {
        self.library.load();
        self.library.take_request();
        self.receive_lessons(Some(course));
    }

    pub(crate) fn receive_lessons(&mut self, all: Option<Rc<library::Course>>) {
        self.library.receive(all);
        if self.library.is_lost() && self.stage.is_navigating() {
            // that page reports the failure and lets the reader try again
            self.stage.ui.learn = Some(LearnPage::Topics);
        }
        // replace the open lesson by its translation
        let guide = if let Guide::Story(session) = &mut self.stage.guide {
            &mut session.back.guide
        } else {
            &mut self.stage.guide
        };
        if let Guide::Lesson { session, .. } = guide
            && session.is_ours
            && let Some((lesson, _)) = self.library.find(&session.lesson.name, 0)
            && lesson.steps.len() == session.lesson.steps.len()
            && let Some(translated) = self.library.open(lesson, session.step)
            && translated.beside(session.side).is_some()
        {
            session.lesson = translated.lesson;
            session.earlier_tasks = translated.earlier_tasks;
        }
    }

    pub(crate) fn speak(&mut self, language: &'static str) {
        if std::mem::replace(&mut self.stage.ui.language, language) != language {
            self.library.reload();
            // the explained headline is a sentence in the old language
            self.stage.ui.leave_headline();
        }
    }
}
