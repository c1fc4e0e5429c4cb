//! Editing a demo. Each edit writes its lesson file again, and the stage shows that file's step.

pub mod deck;
mod opening;

use super::{
    State,
    address::OWN,
    guide::Guide,
    lab::{Owner, composer::unused_lease},
    lesson::session::LessonSession,
    storage::visit::OwnLesson,
    ui::{UiState, Viewpoint, level::Level, notice::Noticed},
};
use deck::{CAPTION_MAX, Deck, Position, Slide};
use engine::lab::lesson::{
    Lesson,
    read::{BYTES_MAX, read},
};
use figures::gesture::Verb;
use std::rc::Rc;

/// A slide is named by its index in the deck. Without one, a message is about the open slide.
#[derive(Clone, PartialEq, Debug)]
pub enum DeckMsg {
    /// A run has been turned into this deck.
    Made(Rc<Deck>),
    /// The run has gone on after the last slide, and this is all of it.
    Extended(Rc<Deck>),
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

/// What has happened after a demo's last slide.
#[derive(Clone, Copy)]
pub enum Addition {
    Steps,
    /// Only time has passed since the slide's end, which is here.
    Wait(Position),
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

    pub(super) fn change_deck(&mut self, msg: DeckMsg) {
        match msg {
            DeckMsg::Made(deck) => self.open_deck(Rc::unwrap_or_clone(deck)),
            DeckMsg::Extended(deck) => self.extend_deck(Rc::unwrap_or_clone(deck)),
            DeckMsg::Edit => {
                self.close_story();
                self.visit.is_editing = true;
                self.ui.presenting = false;
                if let Some(slide) = self.guide.open_slide() {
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
            DeckMsg::Title(title) => {
                check_length(&mut self.ui, &title);
                self.edit(|deck, _| deck.title = title);
            }
            DeckMsg::Caption(caption) => {
                check_length(&mut self.ui, &caption);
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

    /// Returns true if an action would add a slide, and not be a detour.
    pub fn is_at_end_of_demo(&self) -> bool {
        self.is_editing() && self.guide.session().is_some_and(LessonSession::is_last)
    }

    /// Returns the open slide, until a “what if” takes its place.
    pub fn played_slide(&self) -> Option<&Slide> {
        self.guide.session()?.open_clip()?;
        self.guide.deck()?.slides.get(self.guide.open_slide()?)
    }

    /// Returns what a command after the last slide has led to, if that's worth a slide.
    pub fn demo_addition(&self) -> Option<Addition> {
        let session = self.guide.session().filter(|it| it.answers.has_acted)?;
        if !self.is_at_end_of_demo() || self.lab.is_computing() {
            return None;
        }

        let (since, timeline) = (session.answers.since, self.lab.timeline());
        let end = self.guide.deck()?.slides.last()?.end()?;
        let has_action = timeline.acts().last().is_some_and(|act| act.moment > since);
        let is_same_cluster = *timeline.scenario() == session.lesson.cluster;
        if !has_action && is_same_cluster && timeline.now() > end.1 && !self.is_playing() {
            return Some(Addition::Wait(end));
        }

        let mut steps = self.lab.nearby_steps().earlier().take_while(|step| step.moment > since);
        steps.any(|step| !step.kind.is_unrest()).then_some(Addition::Steps)
    }

    /// Goes to where a new slide begins. Unchecked slides still happen, at the end as anywhere else.
    pub(crate) fn go_to_end_of_demo(&mut self) {
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
        let Some((clip, deck)) = session.open_clip().zip(session.deck.clone()) else { return };
        self.lab.pause();
        clip.skip(&mut self.lab);

        let unchecked = deck.after_last_shown();
        if !unchecked.is_empty() {
            self.lab.pass_through(unchecked.iter().flat_map(|slide| &slide.script));
            session.answers.since = self.lab.timeline().cursor();
        }
    }

    /// Adds the slides of a longer run to the open demo, and plays the last one.
    fn extend_deck(&mut self, mut longer: Deck) {
        let Some(open) = self.guide.deck() else { return };
        longer.continue_from(Deck::clone(open));
        let last = longer.slides.len() - 1;
        self.edit(|deck, _| *deck = longer);
        // the demo has the new actions, so they needn't join the earlier runs
        if self.guide.deck().is_some_and(|deck| deck.slides.len() > last) {
            self.lab.keeping.owner = Owner::Guide;
        }
        self.go_to_slide(last);

        // the prompt suggests a put with a new lease, so that its ID needn't be copied
        if let Some(lease) = unused_lease(self.lab.timeline().world()) {
            (self.lab.composer.verb, self.lab.composer.lease) = (Some(Verb::Put), Some(lease));
        }
    }

    fn go_to_slide(&mut self, slide: usize) {
        if let Some((session, deck)) = self.guide.session().zip(self.guide.deck()) {
            self.open_step(session.at(deck.step_of(slide)), None);
        }
    }

    fn toggle_slide(&mut self, at: usize) {
        let Some(open) = self.guide.open_slide() else { return };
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
            if !matches!(level, Level::Tool(_)) {
                // unless you choose a member, each slide opens the one that it's about
                let member = if level.has_member() { self.ui.member } else { None };
                self.edit(|deck, open| deck.slides[open].viewpoint = Viewpoint { level, member });
                self.ui.is_chosen = false;
            }
        }
    }

    /// Changes the deck, given its open slide. The cluster on the stage stays.
    fn edit(&mut self, change: impl FnOnce(&mut Deck, usize)) {
        let Some(open) = self.guide.open_slide() else { return };
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
        let Some(before) = session.deck.clone() else { return };
        let mut deck = Deck::clone(&before);
        change(&mut deck, open);

        let text = deck.to_lesson();
        let edited = if deck.has_pictures_of(&before) && text.len() <= BYTES_MAX {
            reworded(session, &deck, open).map(Rc::new)
        } else {
            LessonSession::of_file(OWN, &text).ok().map(|it| it.lesson)
        };
        let Some(edited) = edited else { return self.ui.warn(Noticed::DemoTooLong) };
        let deck = Rc::new(deck);
        session.lesson = edited;
        session.step = deck.step_of(open);
        session.deck = Some(deck.clone());

        if self.visit.own_lesson.as_ref().is_none_or(|own| own.text != text) {
            self.keep_demo(deck, &text, self.kept_demo());
            self.visit.own_lesson = Some(OwnLesson { name: OWN.into(), text });
        }

        // a link in the address has the old words
        let fragment = self.fragment(&self.bar.place);
        if fragment != self.bar.fragment {
            self.show_link(fragment);
        }
    }

    /// Keeps a demo in place of the kept one with this ID. Any other version of it stays.
    fn keep_demo(&mut self, deck: Rc<Deck>, text: &str, id: Option<u32>) {
        self.runs.note_demo(deck, text, id);
        self.saved.has_new_edits = true;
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
