//! The teacher's own lesson of this visit, and the kept demo that has its text.

use super::Storage;
use crate::state::{demo::deck::Deck, stage::Stage, storage::visit::OwnLesson};
use engine::lab::lesson::read::BYTES_MAX;
use std::rc::Rc;

impl Storage {
    /// Replaces the text that `lesson=own` stands for.
    pub(crate) fn set_own_lesson(&mut self, stage: &Stage, mut own: OwnLesson) {
        self.offer_open_demo(stage);
        // a kept demo is recognised by its text, so each demo has only one
        let written = Deck::parse(&own.text).map(|deck| deck.to_lesson());
        if let Some(text) = written.filter(|text| text.len() <= BYTES_MAX) {
            own.text = text;
        }
        self.visit.own_lesson = Some(own);
    }

    /// Keeps a demo in place of the kept one with this ID. Any other version of it stays.
    pub(crate) fn keep_demo(&mut self, deck: Rc<Deck>, text: &str, id: Option<u32>) {
        self.runs.note_demo(deck, text, id);
        self.saved.has_new_edits = true;
    }

    /// Returns the ID under which the tab's last demo is kept. One without edits has none.
    pub(crate) fn kept_demo(&self) -> Option<u32> {
        self.runs.demo_with(&self.visit.own_lesson.as_ref()?.text)
    }

    /// Does the same while that demo is open.
    pub(crate) fn open_demo(&self, stage: &Stage) -> Option<u32> {
        stage.guide.below_story().deck().and_then(|_| self.kept_demo())
    }
}
