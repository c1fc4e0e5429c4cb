//! Opens a demo or a teacher's lesson: from a run, from a file, or as the browser has kept it.
//! Whatever edited demo it replaces stays among the earlier runs, and is offered.

use super::Editor;
use crate::{
    stable_sort::Order,
    state::{
        address::{OWN, lesson_file::LessonFile},
        demo::deck::Deck,
        lesson::session::LessonSession,
        storage::visit::OwnLesson,
        ui::notice::{Flaw, Noticed, Source},
    },
};
use engine::{base::ToText, lab::lesson::play};
use std::rc::Rc;

impl Editor<'_> {
    /// Opens a teacher's own lesson, or reports its first mistake.
    pub(crate) fn open_file(&mut self, name: String, file: LessonFile) {
        self.stage.ui.dialog = None;
        let LessonFile { text, flaws } = file;
        let is_damaged = flaws.iter().any(|flaw| !matches!(flaw, Flaw::NotEditable { .. }));
        let first = match LessonSession::of_file(&name, &text) {
            Ok(first) => first,
            // the damage may be what the mistake comes from
            Err(_) if is_damaged => return self.stage.ui.warn(Noticed::Flawed(flaws)),
            Err(mistake) => {
                return self.stage.ui.warn(Noticed::Refused(Source::File(name), mistake.to_text()));
            }
        };

        self.stage.ui.notice = None;
        if is_damaged {
            self.stage.ui.warn(Noticed::Flawed(flaws));
        } else if let Some(wrong) = play::untrue(&first.lesson).into_iter().next() {
            // the author needs to know, and everyone else can still read the lesson
            self.stage.ui.warn(Noticed::Untrue(wrong));
        } else if !flaws.is_empty() {
            self.stage.ui.inform(Noticed::Flawed(flaws));
        }
        self.storage.set_own_lesson(self.stage, OwnLesson { name, text });
        self.stage.wants_editor = true;
        self.navigator().open_step(first, None);
    }

    /// Opens the demo of a run, with the edits of the kept demo that is most like it.
    pub(crate) fn open_deck(&mut self, mut deck: Deck) {
        self.storage.runs.load_new_work();
        // among several versions, this tab's comes first, and then the newest
        let own = self.storage.kept_demo();
        let mut versions =
            Vec::from_iter(self.storage.runs.demos().map(|(id, it)| (id, it.deck.clone())));
        versions.order_by_key(|(id, _)| Some(*id) != own);
        let earlier = deck.closest(versions);
        if let Some((_, earlier)) = &earlier {
            deck.continue_from(Deck::clone(earlier));
        }

        let text = deck.to_lesson();
        let has_room =
            |it: LessonSession| !play::at(&it.lesson, it.lesson.steps.len() - 1).is_full();
        if !LessonSession::of_file(OWN, &text).is_ok_and(has_room) {
            return self.stage.ui.warn(Noticed::DemoTooLong);
        }
        self.open_in_editor(text.clone());

        // the run has only gone on, so there's no other version to offer
        if let Some((id, earlier)) = earlier
            && deck.has_edits_of(&earlier)
            && self.storage.kept_demo().is_none()
        {
            self.storage.keep_demo(Rc::new(deck), &text, Some(id));
        }
    }

    pub(crate) fn open_in_editor(&mut self, text: String) {
        self.navigator().go_home();
        self.stage.ui.presenting = false;
        self.open_file(OWN.into(), LessonFile { text, flaws: Vec::new() });
    }
}
