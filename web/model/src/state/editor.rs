//! Editing a demo. Each edit writes its lesson file again, and the stage shows that file's step.

use super::{
    State,
    address::{
        OWN,
        link::{pack_to_keep, unpack_kept},
    },
    guide::{Guide, deck::Deck, lesson_session::LessonSession},
    storage::{device::Shelf, visit::OwnLesson},
    ui::{Sight, notice::Noticed},
};
use engine::lab::lesson::{Lesson, play, read::read};
use std::rc::Rc;

/// The browser keeps an edited demo under this, followed by its run's checksum.
const STORED: &str = "etcdscope-demo-";

/// A slide is named by its index in the deck. Without one, a message is about the open slide.
#[derive(Clone, PartialEq, Debug)]
pub enum DeckMsg {
    /// A run has been turned into this deck.
    Made(Rc<Deck>),
    Edit,
    Present,
    Open(usize),
    Toggle(usize),
    Title(String),
    Caption(String),
    Notes(String),
    /// Give every slide the view of the open one.
    SameView,
}

impl State {
    /// Returns true if the column has the editor.
    pub fn is_editing(&self) -> bool {
        self.has_editor() && !self.ui.presenting
    }

    /// Returns true if the open demo is edited whenever it isn't presented.
    pub fn has_editor(&self) -> bool {
        self.visit.is_editing && !self.is_embedded && self.guide.deck().is_some()
    }

    pub fn open_slide(&self) -> Option<usize> {
        self.guide.deck()?.shown().nth(self.guide.reading()?.step)
    }

    pub(super) fn change_deck(&mut self, msg: DeckMsg) {
        match msg {
            DeckMsg::Made(deck) => self.open_deck(Rc::unwrap_or_clone(deck)),
            DeckMsg::Edit => {
                self.close_story();
                self.visit.is_editing = true;
                self.ui.presenting = false;
                if let Some(slide) = self.open_slide() {
                    self.go_to_slide(slide);
                }
            }
            DeckMsg::Present => {
                self.ui.presenting = true;
                self.ui.notice = None;
                self.go_to_slide(0);
            }
            DeckMsg::Open(slide) => self.go_to_slide(slide),
            DeckMsg::Toggle(slide) => self.toggle_slide(slide),
            DeckMsg::Title(title) => self.edit(|deck, _| deck.title = title),
            DeckMsg::Caption(caption) => {
                self.edit(|deck, open| deck.slides[open].caption = caption)
            }
            DeckMsg::Notes(notes) => self.edit(|deck, open| deck.slides[open].notes = notes),
            DeckMsg::SameView => self.edit(|deck, open| {
                let sight = deck.slides[open].sight;
                for slide in &mut deck.slides {
                    slide.sight = sight;
                }
            }),
        }
    }

    fn open_deck(&mut self, mut deck: Deck) {
        let names = self.device.names(Shelf::Lasting);
        let stored = names
            .iter()
            .filter(|name| name.starts_with(STORED))
            .filter_map(|name| Deck::parse(&unpack_kept(&self.device.get(Shelf::Lasting, name)?)?));
        if let Some(earlier) = deck.closest(stored) {
            deck.continue_from(earlier);
        }

        let text = deck.to_string();
        let has_room = |lesson: &Lesson| !play::at(lesson, lesson.steps.len() - 1).is_full();
        if !read(OWN, &text).is_ok_and(|lesson| has_room(&lesson)) {
            return self.ui.warn(Noticed::DemoTooLong);
        }
        self.go_home();
        self.ui.presenting = false;
        self.open_own_lesson(OwnLesson { name: OWN.into(), text });
    }

    fn go_to_slide(&mut self, slide: usize) {
        if let Some((reading, deck)) = self.guide.reading().zip(self.guide.deck()) {
            self.open_step(reading.at(deck.step_of(slide)), None);
        }
    }

    fn toggle_slide(&mut self, at: usize) {
        let Some(open) = self.open_slide() else { return };
        self.edit(|deck, _| {
            // a lesson needs a step
            if at < deck.slides.len() && deck.shown().any(|other| other != at) {
                deck.slides[at].is_shown ^= true;
            }
        });
        self.go_to_slide(open);
    }

    /// In the editor, the view that you choose is the slide's.
    pub(super) fn note_slide_view(&mut self) {
        if self.is_editing() && self.ui.is_chosen && self.guide.detour().is_none() {
            let level = self.ui.level;
            // a tool is only a look, because it has no picture to save
            if level.tab().is_none() {
                let member = if level.has_member() { self.member() } else { None };
                self.edit(|deck, open| deck.slides[open].sight = Sight { level, member });
                self.ui.is_chosen = false;
            }
        }
    }

    /// Changes the deck, given its open slide. The cluster on the stage stays.
    fn edit(&mut self, change: impl FnOnce(&mut Deck, usize)) {
        let Some((mut deck, open)) = self.guide.deck().cloned().zip(self.open_slide()) else {
            return;
        };
        change(&mut deck, open);
        let text = deck.to_string();
        let Ok(edited) = LessonSession::of_file(OWN, &text) else {
            return self.ui.warn(Noticed::DemoTooLong);
        };

        let name = format!("{STORED}{:x}", deck.run_id());
        if self.device.set(Shelf::Lasting, &name, &pack_to_keep(&text)).is_err() {
            self.device.remove(Shelf::Lasting, &name);
            self.ui.warn(Noticed::DemoNotKept);
        }
        self.visit.own_lesson = Some(OwnLesson { name: OWN.into(), text });

        if let Guide::Lesson { reading, .. } = &mut self.guide {
            reading.lesson = edited.lesson;
            reading.notes = edited.notes;
            reading.step = deck.step_of(open);
            reading.deck = Some(Rc::new(deck));
        }

        // a link in the address has the old words
        let fragment = self.fragment(&self.bar.place);
        if fragment != self.bar.fragment {
            self.show_link(fragment);
        }
    }
}
