//! Opens a demo or a teacher's lesson: from a run, from a file, or as the browser has kept it.
//! Whatever edited demo it replaces stays among the earlier runs, and is offered.

use super::deck::Deck;
use crate::{
    stable_sort::Order,
    state::{
        State,
        address::{OWN, lesson_file::LessonFile},
        lesson::session::LessonSession,
        storage::visit::OwnLesson,
        ui::notice::{Flaw, Noticed, Source},
    },
};
use engine::{
    base::ToText,
    lab::lesson::{play, read::BYTES_MAX},
};
use std::rc::Rc;

impl State {
    /// Opens a teacher's own lesson, or reports its first mistake.
    pub(crate) fn open_file(&mut self, name: String, file: LessonFile) {
        self.ui.dialog = None;
        let LessonFile { text, flaws } = file;
        let is_damaged = flaws.iter().any(|flaw| !matches!(flaw, Flaw::NotEditable { .. }));
        let first = match LessonSession::of_file(&name, &text) {
            Ok(first) => first,
            // the damage may be what the mistake comes from
            Err(_) if is_damaged => return self.ui.warn(Noticed::Flawed(flaws)),
            Err(mistake) => {
                return self.ui.warn(Noticed::Refused(Source::File(name), mistake.to_text()));
            }
        };

        self.ui.notice = None;
        if is_damaged {
            self.ui.warn(Noticed::Flawed(flaws));
        } else if let Some(wrong) = play::untrue(&first.lesson).into_iter().next() {
            // the author needs to know, and everyone else can still read the lesson
            self.ui.warn(Noticed::Untrue(wrong));
        } else if !flaws.is_empty() {
            self.ui.inform(Noticed::Flawed(flaws));
        }
        self.set_own_lesson(OwnLesson { name, text });
        self.visit.is_editing = true;
        self.open_step(first, None);
    }

    /// Opens the demo of a run, with the edits of the kept demo that is most like it.
    pub(super) fn open_deck(&mut self, mut deck: Deck) {
        self.runs.load_new_work();
        // among several versions, this tab's comes first, and then the newest
        let own = self.kept_demo();
        let mut versions = Vec::from_iter(self.runs.demos().map(|(id, it)| (id, it.deck.clone())));
        versions.order_by_key(|(id, _)| Some(*id) != own);
        let earlier = deck.closest(versions);
        if let Some((_, earlier)) = &earlier {
            deck.continue_from(Deck::clone(earlier));
        }

        let text = deck.to_lesson();
        let has_room =
            |it: LessonSession| !play::at(&it.lesson, it.lesson.steps.len() - 1).is_full();
        if !LessonSession::of_file(OWN, &text).is_ok_and(has_room) {
            return self.ui.warn(Noticed::DemoTooLong);
        }
        self.open_in_editor(text.clone());

        // the run has only gone on, so there's no other version to offer
        if let Some((id, earlier)) = earlier
            && deck.has_edits_of(&earlier)
            && self.kept_demo().is_none()
        {
            self.keep_demo(Rc::new(deck), &text, Some(id));
        }
    }

    pub(crate) fn open_in_editor(&mut self, text: String) {
        self.go_home();
        self.ui.presenting = false;
        self.open_file(OWN.into(), LessonFile { text, flaws: Vec::new() });
    }

    /// Replaces the text that `lesson=own` stands for.
    pub(crate) fn set_own_lesson(&mut self, mut own: OwnLesson) {
        self.offer_open_demo();
        // a kept demo is recognised by its text, so each demo has only one
        let written = Deck::parse(&own.text).map(|deck| deck.to_lesson());
        if let Some(text) = written.filter(|text| text.len() <= BYTES_MAX) {
            own.text = text;
        }
        self.visit.own_lesson = Some(own);
    }

    /// Returns the ID under which the tab's last demo is kept. One without edits has none.
    pub(super) fn kept_demo(&self) -> Option<u32> {
        self.runs.demo_with(&self.visit.own_lesson.as_ref()?.text)
    }

    /// Does the same while that demo is open.
    pub(crate) fn open_demo(&self) -> Option<u32> {
        self.guide.below_story().deck().and_then(|_| self.kept_demo())
    }

    /// Offers the way back to the open demo, which is about to leave the stage.
    pub(crate) fn offer_open_demo(&mut self) {
        self.runs.offered = self.open_demo().or(self.runs.offered);
    }

    /// Returns the demo to offer beside the open one: another version of it, or else the demo that
    /// it has replaced in the editor.
    pub(crate) fn offered_demo(&self) -> Option<u32> {
        let deck = self.guide.below_story().deck().filter(|_| !self.is_embedded)?;
        let open = self.open_demo();
        let others = || self.runs.demos().filter(|(id, _)| Some(*id) != open);

        let version = others().find(|(_, it)| it.is_offered && deck.begins_like(&it.deck));
        let replaced = others().find(|(id, _)| self.is_editing() && self.runs.offered == Some(*id));
        version.or(replaced).map(|(id, _)| id)
    }
}
