//! Lessons in the page: the reader's place, their answers, and what came true. The lessons' content, and whether it's true, is up
//! to [`engine::lab::lesson`].

mod catalogue;
mod clicker;
mod course;
mod demo;
mod light;
mod load;
mod outcome;
mod panel;
mod pieces;
mod place;
mod progress;
mod results;
mod search;
#[cfg(test)]
mod search_tests;
mod table;

pub use catalogue::catalogue;
pub use clicker::rewind_story;
pub use outcome::{acted, look_around};
pub use panel::panel;
pub use place::{begin_at, follow, write_address};
pub use table::Table;

use crate::{
    browser::embed,
    state::{
        lab::Lab,
        look::{
            Dialog, Look,
            notice::{Notice, Noticed, Source},
        },
        msg::Msg,
    },
    text::Words,
};
use engine::{
    lab::lesson::{Lesson, Step, play, read},
    sim::{
        MomentId,
        timeline::{MOMENTS_MAX, Timeline},
    },
};
use std::rc::Rc;
use yew::prelude::*;

/// Opens a dialog that needs the lessons, and loads them.
pub fn library<Event>(on: &Callback<Msg>, dialog: Dialog) -> Callback<Event> {
    let on = on.clone();
    Callback::from(move |_| {
        on.emit(Msg::Lesson(LessonMsg::Load));
        on.emit(Msg::Dialog(Some(dialog)));
    })
}

/// Everything that the page knows about lessons.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Lessons {
    /// `None` while the lessons are loading.
    pub all: Option<Rc<Vec<Rc<Lesson>>>>,
    /// The lessons were requested.
    coming: bool,
    /// The lessons couldn't be loaded.
    pub lost: bool,
    pub open: Option<Reading>,
    /// The text of the visitor's own lesson, if that is open.
    own: Option<Rc<str>>,
    is_first_wanted: bool,
    /// The text that “Got an error?” opens with.
    query: String,
    /// The place that a link leads to.
    wanted: Option<place::Place>,
    /// The text of the lesson that came in that link.
    sent: Option<String>,
    /// The task in that link was done with “Show me”.
    was_shown: bool,
    /// The link leads to a lesson only, without a run.
    is_alone: bool,
    /// The reader's place before they looked something up. Their cluster [waits](Lab::parked).
    left: Option<Reading>,
    /// The term that is explained below the text.
    pub term: Option<(Rc<Lesson>, usize)>,
}

impl Lessons {
    /// Returns the visitor's own lesson, if one is open: the file's name, its text and the open step.
    pub fn own(&self) -> Option<(&str, &str, usize)> {
        let open = self.open.as_ref().filter(|it| !it.is_ours)?;
        Some((&open.lesson.name, self.own.as_deref()?, open.step))
    }

    /// The lesson after the open one.
    pub fn next(&self) -> Option<Rc<Lesson>> {
        let (all, open) = (self.all.as_ref()?, &self.open.as_ref()?.lesson.name);
        let mut lessons = all.iter().filter(|lesson| !lesson.apart);
        lessons.find(|lesson| lesson.name == *open)?;
        lessons.next().cloned()
    }

    /// Loads all lessons, unless they're already on their way. They arrive as [`LessonMsg::Loaded`].
    fn load(&mut self, words: Words, on: &Callback<Msg>) {
        if !std::mem::replace(&mut self.coming, true) {
            load::load(words, on);
        }
    }
}

/// Replaces the open lesson by its translation, once another language has been loaded.
fn retell(lessons: &mut Lessons) {
    let Some(all) = lessons.all.clone() else { return };
    for reading in lessons.open.iter_mut().chain(&mut lessons.left).filter(|it| it.is_ours) {
        let (name, steps) = (&reading.lesson.name, reading.lesson.steps.len());
        let same = |lesson: &&Rc<Lesson>| lesson.name == *name && lesson.steps.len() == steps;
        reading.lesson = all.iter().find(same).unwrap_or(&reading.lesson).clone();
    }
}

/// The lesson that is open.
#[derive(Clone, PartialEq, Debug)]
pub struct Reading {
    pub lesson: Rc<Lesson>,
    /// The lesson came with the page.
    pub is_ours: bool,
    pub step: usize,
    /// The answer that the reader chose.
    pub bet: Option<usize>,
    /// Which answers came true, once the reader has seen it happen.
    pub came: Option<Vec<bool>>,
    /// While the outcome is being shown: the moment at which it ends, and which answers come true.
    outcome: Option<(MomentId, Vec<bool>)>,
    /// The clock is stopped until the reader acts.
    pub waits: bool,
    /// Which parts of the goal are reached.
    pub reached: Vec<bool>,
    pub hint: bool,
    /// A lecture hall and a frame only show the text on request.
    pub shows_text: bool,
    /// The step's story was put back to its start, for a presentation remote.
    is_rewound: bool,
    /// The solution was shown.
    is_solved: bool,
    /// Only events after this moment count for the goal.
    since: MomentId,
    /// The moment at which the whole goal was reached.
    reached_at: Option<MomentId>,
}

/// What a reader can do.
#[derive(Clone, PartialEq, Debug)]
pub enum LessonMsg {
    /// Load the lessons, because the catalogue was opened.
    Load,
    /// Open “Got an error?” with this text.
    Ask(String),
    Loaded(Option<String>),
    /// Open the first lesson as soon as it's loaded.
    First,
    /// Open a lesson at this step.
    Open(Rc<Lesson>, usize),
    /// Open the visitor's own lesson: the file's name and its text.
    Own(String, String),
    /// Load the lessons again, because the page's language changed.
    Retell,
    /// Explain this term, or close the explanation.
    Term(Option<String>),
    /// Go to a step of the lesson, if it exists.
    Go(usize),
    /// Go to the next step. After the last one, the lesson is over.
    On,
    Back,
    /// Start the open step again.
    Again,
    Bet(usize),
    /// Show what the question is about, or skip to the end if it's being shown.
    See,
    /// Open the next lesson.
    Next,
    Hint,
    /// Reach the goal automatically.
    Solve,
    /// Show or hide the step's text, in a lecture hall and in a frame.
    Text,
    /// A key of a presentation remote.
    Click {
        is_forward: bool,
    },
    Leave,
}

impl Reading {
    fn begun(lesson: Rc<Lesson>, step: usize, is_ours: bool, lab: &Lab) -> Reading {
        let since = lab.timeline().cursor();
        let waits = lesson.steps[step].goal.is_some();
        Reading {
            lesson,
            is_ours,
            step,
            bet: None,
            came: None,
            outcome: None,
            waits,
            reached: Vec::new(),
            hint: false,
            shows_text: false,
            is_rewound: false,
            is_solved: false,
            since,
            reached_at: None,
        }
    }

    fn keep_place(&self) {
        if self.is_ours && !self.lesson.apart {
            progress::reach(&self.lesson.name, self.step);
        }
    }

    /// Returns true while the cluster shows the outcome of the reader's question.
    pub fn is_shown(&self) -> bool {
        self.outcome.is_some()
    }

    /// Returns true if the whole goal is reached.
    pub fn is_done(&self) -> bool {
        !self.reached.is_empty() && self.reached.iter().all(|reached| *reached)
    }

    /// Returns true if the step has a bet whose result isn't known yet.
    fn is_undecided(&self) -> bool {
        self.step().predict.is_some() && self.came.is_none()
    }

    /// Returns true for an exercise, and for the last step, which has things to try.
    pub fn needs_prompt(&self) -> bool {
        self.step().goal.is_some() || !self.lesson.apart && self.lesson.is_free(self.step)
    }

    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.step]
    }
}

/// Carries out a reader's action.
pub fn change(msg: LessonMsg, lab: &mut Lab, look: &mut Look, on: &Callback<Msg>) {
    let lessons = &mut look.lessons;
    let place = lessons.open.as_ref().map_or(0, |reading| reading.step);
    match msg {
        LessonMsg::Load => {
            (lessons.lost, lessons.query) = (false, String::new());
            match lessons.all {
                None => lessons.load(look.words, on),
                Some(_) => place::read_on(lab, look),
            }
        }
        LessonMsg::Ask(text) => {
            change(LessonMsg::Load, lab, look, on);
            (look.lessons.query, look.dialog) = (text, Some(Dialog::Ask));
        }
        LessonMsg::Retell => {
            lessons.term = None;
            if lessons.all.take().is_some() || std::mem::take(&mut lessons.coming) {
                lessons.load(look.words, on);
            }
        }
        LessonMsg::First => match lessons.all.as_ref().and_then(|all| all.first().cloned()) {
            Some(first) => open(first, 0, lab, look),
            None => {
                lessons.is_first_wanted = true;
                lessons.load(look.words, on);
            }
        },
        LessonMsg::Loaded(text) => loaded(text, lab, look, on),
        LessonMsg::Open(lesson, step) => open(lesson, step, lab, look),
        LessonMsg::Own(name, text) => own(name, &text, lab, look, on),
        LessonMsg::Term(name) => {
            let all = lessons.all.iter().flat_map(|all| all.iter()).cloned().collect::<Vec<_>>();
            lessons.term = name.and_then(|name| search::term(&all, &name));
        }
        LessonMsg::Go(step) => {
            let steps = lessons.open.as_ref().map_or(0, |reading| reading.lesson.steps.len());
            if step < steps {
                turn(step, lab, look);
            }
        }
        LessonMsg::On => turn(place + 1, lab, look),
        LessonMsg::Back => turn(place.saturating_sub(1), lab, look),
        LessonMsg::Again => turn(place, lab, look),
        LessonMsg::Leave => leave(lab, look),
        LessonMsg::Bet(choice) => {
            let open = lessons.open.as_mut();
            open.filter(|it| it.came.is_none() && !it.is_shown())
                .into_iter()
                .for_each(|reading| reading.bet = Some(choice));
        }
        LessonMsg::Hint => lessons.open.iter_mut().for_each(|reading| reading.hint = true),
        LessonMsg::See => outcome::see(lab, look),
        LessonMsg::Next => {
            let next = lessons.next();
            if let Some(reading) = &lessons.open {
                progress::finish(&reading.lesson.name);
            }
            next.into_iter().for_each(|lesson| open(lesson, 0, lab, look));
        }
        LessonMsg::Solve => outcome::solve(lab, look),
        LessonMsg::Text => lessons.open.iter_mut().for_each(|reading| reading.shows_text ^= true),
        LessonMsg::Click { is_forward } => clicker::click(is_forward, lab, look),
    }
}

/// Handles the result of loading the lessons.
fn loaded(text: Option<String>, lab: &mut Lab, look: &mut Look, on: &Callback<Msg>) {
    let lessons = &mut look.lessons;
    (lessons.coming, lessons.lost) = (false, text.is_none());
    let Some(text) = text else {
        if lessons.is_first_wanted || lessons.wanted.is_some() {
            // the dialog reports the failure and lets the reader try again
            look.dialog = Some(Dialog::Lessons);
        }
        return;
    };
    lessons.all = Some(Rc::new(load::lessons(&text)));
    retell(lessons);
    place::read_on(lab, look);
    if std::mem::take(&mut look.lessons.is_first_wanted) {
        change(LessonMsg::First, lab, look, on);
    }
}

/// Opens the visitor's own lesson, or reports its first mistake.
fn own(name: String, text: &str, lab: &mut Lab, look: &mut Look, on: &Callback<Msg>) {
    match read::read(&name, text) {
        Ok(lesson) => {
            if look.lessons.all.is_none() {
                // the lesson's terms are explained in the glossary
                look.lessons.load(look.words, on);
            }
            look.lessons.own = Some(text.into());
            let wrong = play::untrue(&lesson).into_iter().next();
            open(Rc::new(lesson), 0, lab, look);
            // the author needs to know, and everyone else can still read the lesson
            look.notice = wrong.map(|wrong| Notice { what: Noticed::Untrue(wrong), bad: true });
        }
        Err(mistake) => {
            let what =
                Noticed::Refused(Source::File(name), engine::base::ToText::to_text(&mistake));
            look.notice = Some(Notice { what, bad: true });
        }
    }
}

/// Opens a lesson. If the reader is only looking something up, their place and their cluster are kept for later.
fn open(lesson: Rc<Lesson>, step: usize, lab: &mut Lab, look: &mut Look) {
    let before = look.lessons.open.take();
    if !lesson.is_collection() {
        (look.lessons.left, lab.parked) = (None, None);
    }
    let is_elsewhere = before.as_ref().is_some_and(|it| it.lesson.name != lesson.name);
    let looks_up = lesson.is_collection() && is_elsewhere && look.lessons.left.is_none();
    let cluster = go(lesson, step, lab, look);
    if looks_up {
        (look.lessons.left, lab.parked) = (before, Some(cluster));
    }
}

/// Closes the lesson. The cluster stays, unless there is another lesson to return to.
fn leave(lab: &mut Lab, look: &mut Look) {
    (look.lessons.open, look.lessons.term) = (None, None);
    look.close_step();
    if let Some((reading, cluster)) = look.lessons.left.take().zip(lab.parked.take()) {
        lab.turn_to(Rc::unwrap_or_clone(cluster), &[], false);
        look_at(&reading, look);
        look.lessons.open = Some(reading);
    } else {
        lab.excused = lab.timeline().head();
        lab.leave_lesson();
    }
}

/// Closes the lesson because another cluster replaces the one that it's about.
pub fn close(lab: &mut Lab, look: &mut Look) {
    (look.lessons.open, look.lessons.term) = (None, None);
    look.close_step();
    (look.lessons.left, lab.parked) = (None, None);
    lab.leave_lesson();
}

/// Opens another step of the lesson. After the last one, the lesson is over.
fn turn(step: usize, lab: &mut Lab, look: &mut Look) {
    let Some(lesson) = look.lessons.open.as_ref().map(|reading| reading.lesson.clone()) else {
        return;
    };
    if step < lesson.steps.len() {
        match is_left_to_the_reader(&look.lessons, step) {
            true => {
                look.lessons.open = look
                    .lessons
                    .open
                    .take()
                    .map(|it| Reading::begun(lesson.clone(), step, it.is_ours, lab));
                look.lessons.open.iter().for_each(Reading::keep_place);
                look.close_step();
                look.show_step(&lesson.steps[step]);
                lab.play();
            }
            false => _ = go(lesson, step, lab, look),
        }
        return;
    }
    if embed::is_on() {
        return; // a frame in another page has nothing else to show
    }
    progress::finish(&lesson.name);
    leave(lab, look);
}

/// Returns true if this step continues with the reader's cluster. That's the case after a solved exercise, if the step has no
/// commands and no goal of its own.
fn is_left_to_the_reader(lessons: &Lessons, step: usize) -> bool {
    lessons.open.as_ref().is_some_and(|reading| {
        let next = &reading.lesson.steps[step];
        let is_plain = next.lab.is_empty() && next.goal.is_none() && next.story_steps[0].is_none();
        reading.is_done() && reading.step + 1 == step && is_plain
    })
}

/// Replaces the cluster by that of a step, whatever was done before. The clock is stopped so that the text stays true. In an
/// exercise, it starts with the reader's first action. Returns the previous cluster.
fn go(lesson: Rc<Lesson>, step: usize, lab: &mut Lab, look: &mut Look) -> Rc<Timeline> {
    let (timeline, began) = play::scene(&lesson, step);
    let is_free = lesson.is_free(step);
    let before = lab.turn_to(timeline.with_room(MOMENTS_MAX), &lesson.steps[step].lab, is_free);
    // a rule that an earlier scene broke isn't news
    lab.excused = began;
    let same = |one: &Rc<Lesson>| Rc::ptr_eq(one, &lesson);
    // while another language is loading, there are no lessons to compare with
    let open = look.lessons.open.as_ref().filter(|it| same(&it.lesson)).map(|it| it.is_ours);
    let is_ours = open.unwrap_or_else(|| look.lessons.all.iter().any(|all| all.iter().any(same)));
    let reading = Reading::begun(lesson, step, is_ours, lab);
    look_at(&reading, look);
    look.lessons.term = None;
    outcome::show_story(reading.step(), false, lab, look);
    reading.keep_place();
    look.lessons.open = Some(reading);
    before
}

/// Shows the level that a step is about, and closes whatever covers it.
fn look_at(reading: &Reading, look: &mut Look) {
    (look.dialog, look.tour) = (None, None);
    look.open_for_step(reading.step());
}
