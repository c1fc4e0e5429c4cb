//! Editing a demo. Each edit writes its lesson file again, and the stage shows that file's step.

mod opening;

use super::{
    address::OWN,
    demo::{
        DeckMsg,
        deck::{CAPTION_MAX, Deck},
    },
    guide::Guide,
    lab::{Owner, composer::unused_lease},
    learn::library::Library,
    lesson::session::LessonSession,
    navigator::Navigator,
    persistence::Storage,
    stage::Stage,
    storage::visit::OwnLesson,
    ui::{UiState, Viewpoint, level::Level, notice::Noticed},
};
use engine::lab::lesson::{
    Lesson,
    read::{BYTES_MAX, read},
};
use figures::gesture::Verb;
use std::rc::Rc;

/// Changes the open demo.
pub struct Editor<'a> {
    pub(super) stage: &'a mut Stage,
    pub(super) storage: &'a mut Storage,
    pub(super) library: &'a mut Library,
}

impl Editor<'_> {
    fn navigator(&mut self) -> Navigator<'_> {
        Navigator { stage: self.stage, storage: self.storage, library: self.library }
    }

    pub(crate) fn update_deck(&mut self, msg: DeckMsg) {
        match msg {
            DeckMsg::Made(deck) => self.open_deck(Rc::unwrap_or_clone(deck)),
            DeckMsg::Extended(deck) => self.extend_deck(Rc::unwrap_or_clone(deck)),
            DeckMsg::Edit => {
                self.navigator().leave_story();
                self.stage.wants_editor = true;
                self.stage.ui.presenting = false;
                if let Some(slide) = self.stage.guide.open_slide() {
                    self.go_to_slide(slide);
                }
            }
            DeckMsg::Present => {
                self.stage.ui.presenting = true;
                self.stage.ui.notice = None;
                self.go_to_slide(0);
            }
            DeckMsg::Open(slide) => self.go_to_slide(slide),
            DeckMsg::Toggle(slide) => self.toggle_slide(slide),
            DeckMsg::Title(title) => {
                check_length(&mut self.stage.ui, &title);
                self.edit(|deck, _| deck.title = title);
            }
            DeckMsg::Caption(caption) => {
                check_length(&mut self.stage.ui, &caption);
                self.edit(|deck, open| deck.slides[open].caption = caption);
            }
            DeckMsg::Notes(notes) => self.edit(|deck, open| deck.slides[open].notes = notes),
            DeckMsg::SameView => self.edit(|deck, open| {
                let viewpoint = deck.slides[open].viewpoint;
                for slide in &mut deck.slides {
                    slide.viewpoint = viewpoint;
                }
            }),
        }
    }

    /// Adds the slides of a longer run to the open demo, and plays the last one.
    fn extend_deck(&mut self, mut longer: Deck) {
        let Some(open) = self.stage.guide.deck() else { return };
        longer.continue_from(Deck::clone(open));
        let last = longer.slides.len() - 1;
        self.edit(|deck, _| *deck = longer);
        // the demo has the new actions, so they needn't join the earlier runs
        if self.stage.guide.deck().is_some_and(|deck| deck.slides.len() > last) {
            self.stage.lab.keeping.owner = Owner::Guide;
        }
        self.go_to_slide(last);

        // the prompt suggests a put with a new lease, so that its ID needn't be copied
        if let Some(lease) = unused_lease(self.stage.lab.timeline().world()) {
            (self.stage.lab.composer.verb, self.stage.lab.composer.lease) =
                (Some(Verb::Put), Some(lease));
        }
    }

    fn go_to_slide(&mut self, slide: usize) {
        if let Some((session, deck)) = self.stage.guide.session().zip(self.stage.guide.deck()) {
            let step = session.at(deck.step_of(slide));
            self.navigator().open_step(step, None);
        }
    }

    fn toggle_slide(&mut self, at: usize) {
        let Some(open) = self.stage.guide.open_slide() else { return };
        self.edit(|deck, _| {
            // a lesson needs a step
            if at < deck.slides.len() && deck.shown().any(|other| other != at) {
                deck.slides[at].is_shown ^= true;
            }
        });
        self.go_to_slide(open);
    }

    /// In the editor, the view that you choose is the slide's.
    pub(crate) fn note_slide_view(&mut self) {
        if self.stage.is_editing() && self.stage.ui.is_chosen && self.stage.guide.detour().is_none()
        {
            let level = self.stage.ui.level;
            // a tool is only a look, because it has no picture to save
            if !matches!(level, Level::Tool(_)) {
                // unless you choose a member, each slide opens the one that it's about
                let member = if level.has_member() { self.stage.ui.member } else { None };
                self.edit(|deck, open| deck.slides[open].viewpoint = Viewpoint { level, member });
                self.stage.ui.is_chosen = false;
            }
        }
    }

    /// Changes the deck, given its open slide. The cluster on the stage stays.
    pub(crate) fn edit(&mut self, change: impl FnOnce(&mut Deck, usize)) {
        let Some(open) = self.stage.guide.open_slide() else { return };
        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return };
        let Some(before) = session.deck.clone() else { return };
        let mut deck = Deck::clone(&before);
        change(&mut deck, open);

        let text = deck.to_lesson();
        let edited = if deck.has_pictures_of(&before) && text.len() <= BYTES_MAX {
            reworded(session, &deck, open).map(Rc::new)
        } else {
            LessonSession::of_file(OWN, &text).ok().map(|it| it.lesson)
        };
        let Some(edited) = edited else { return self.stage.ui.warn(Noticed::DemoTooLong) };
        let deck = Rc::new(deck);
        session.lesson = edited;
        session.step = deck.step_of(open);
        session.deck = Some(deck.clone());

        if self.storage.visit.own_lesson.as_ref().is_none_or(|own| own.text != text) {
            self.storage.keep_demo(deck, &text, self.storage.kept_demo());
            self.storage.visit.own_lesson = Some(OwnLesson { name: OWN.into(), text });
        }
    }
}

/// Returns the lesson with the deck's title and the open slide's words. Reading all slides again
/// would slow down each key.
fn reworded(session: &LessonSession, deck: &Deck, open: usize) -> Option<Lesson> {
    let slides = vec![deck.slides[open].clone()];
    let excerpt = Deck { title: deck.title.clone(), head: deck.head.clone(), slides };
    let Lesson { title, mut steps, .. } = read(OWN, &excerpt.to_lesson()).ok()?;
    let words = steps.pop()?;

    let mut lesson = Lesson { name: OWN.into(), title, ..Lesson::clone(&session.lesson) };
    let step = &mut lesson.steps[session.step];
    (step.title, step.text) = (words.title, words.text);
    Some(lesson)
}

/// A text that is too long stays whole, so that the teacher can choose what to leave out.
fn check_length(ui: &mut UiState, heading: &str) {
    if heading.chars().count() > CAPTION_MAX {
        ui.warn(Noticed::CaptionTooLong);
    } else {
        ui.notice.take_if(|notice| notice.what == Noticed::CaptionTooLong);
    }
}
