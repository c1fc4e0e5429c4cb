//! The lessons that come with the page. They're loaded when they're first needed, and each language has one file.

use super::topics::{self, Example, Topic};
use crate::state::{
    lesson::session::LessonSession, storage::progress::Progress, ui::learn::LearnPage,
};
use engine::lab::lesson::{
    Lesson,
    course::{CHALLENGES, EARLIER_TASKS, FIRST_LESSON, SHORT_COURSE, arrange, moved},
    read::read,
};
use std::rc::Rc;

/// The lessons of the route “Inside a member”, in its order.
const ROUTE: [&str; 7] = [
    "12-a-put",
    "13-a-get",
    "18-generations",
    "20-the-batch",
    "25-segments",
    "26-unsynced",
    "19-one-ready",
];

/// Everything that the page knows about the course.
#[derive(Clone, Default, PartialEq)]
pub struct Library {
    /// `None` until the lessons have arrived. Those of one language stay until the next are there.
    pub course: Option<Rc<Course>>,
    delivery: Delivery,
    pub progress: Progress,
    pub can_undo_forgetting: bool,
    /// The text in the search field.
    pub query: String,
    /// The page of *Learn* that the open lesson or example returns to.
    pub opened_from: Option<LearnPage>,
    /// The entry of the glossary that is explained below a lesson's text.
    pub term: Option<(Rc<Lesson>, usize)>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Delivery {
    #[default]
    Unwanted,
    Wanted,
    Requested,
    Lost,
}

impl Library {
    /// Returns true once each time that the application has to fetch the lessons.
    pub fn take_request(&mut self) -> bool {
        let is_wanted = self.delivery == Delivery::Wanted;
        if is_wanted {
            self.delivery = Delivery::Requested;
        }
        is_wanted
    }

    /// Returns true while there are no lessons yet, and they're on their way.
    pub fn is_loading(&self) -> bool {
        self.course.is_none() && matches!(self.delivery, Delivery::Wanted | Delivery::Requested)
    }

    /// Returns true if the lessons couldn't be loaded.
    pub fn is_lost(&self) -> bool {
        self.delivery == Delivery::Lost
    }

    /// Asks for the lessons, unless they're here or on their way.
    pub(crate) fn load(&mut self) {
        if self.delivery != Delivery::Requested {
            self.delivery = Delivery::Wanted;
        }
    }

    /// Asks for them again, because the language has changed.
    pub(crate) fn reload(&mut self) {
        self.term = None;
        if self.delivery != Delivery::Unwanted {
            self.delivery = Delivery::Wanted;
        }
    }

    pub(crate) fn receive(&mut self, course: Option<Rc<Course>>) {
        match course {
            Some(course) => self.course = Some(course),
            None => self.delivery = Delivery::Lost,
        }
    }

    pub fn lessons(&self) -> &[Rc<Lesson>] {
        self.course.as_deref().map_or(&[], |course| &course.lessons)
    }

    pub fn topics(&self) -> &[Topic] {
        self.course.as_deref().map_or(&[], |course| &course.topics)
    }

    /// Returns the lessons of the route “Inside a member”.
    pub fn route(&self) -> impl Iterator<Item = &Rc<Lesson>> {
        ROUTE.iter().filter_map(|name| self.named(name))
    }

    /// Returns the first lesson, the route, the main lesson of each topic, and then the others.
    pub fn reading_order(&self) -> impl Iterator<Item = &Rc<Lesson>> {
        let main = self.topics().iter().filter_map(|topic| topic.lessons.first());
        let more = self.topics().iter().flat_map(|topic| topic.lessons.iter().skip(1));
        let others = main.chain(more).filter(|lesson| !ROUTE.contains(&lesson.name.as_str()));
        self.named(FIRST_LESSON).into_iter().chain(self.route()).chain(others)
    }

    /// Returns the step at which the reader has stopped in a lesson, or else its first.
    pub fn step_to_read(&self, lesson: &Lesson) -> usize {
        self.progress.step_in(&lesson.name).filter(|step| *step < lesson.steps.len()).unwrap_or(0)
    }

    /// Returns the lesson to continue with, and its step: where the reader stopped, or else the next unread one.
    pub fn next_to_read(&self) -> Option<(&Rc<Lesson>, usize)> {
        // a look at a lesson's first step doesn't begin it
        let place = self.progress.place.as_ref().filter(|(_, step)| *step > 0);
        let begun = place.and_then(|(name, _)| self.named(name));
        let later =
            self.reading_order().skip_while(|it| Some(&*it.name) != self.progress.last_read());
        let mut ahead = later.chain(self.reading_order());
        let lesson = begun.or_else(|| ahead.find(|it| !self.progress.has_read(&it.name)))?;
        Some((lesson, self.step_to_read(lesson)))
    }

    /// Returns a step of one of these lessons, once they've arrived.
    pub(crate) fn open(&self, lesson: Rc<Lesson>, step: usize) -> Option<LessonSession> {
        if lesson.name == CHALLENGES {
            let (name, number) = lesson.steps.get(step)?.made_of.first()?.split_once('.')?;
            let task = self.open(self.named(name)?.clone(), number.parse::<usize>().ok()? - 1)?;
            return Some(LessonSession { challenge: Some(step), ..task });
        }

        self.named(&lesson.name)?;
        let earlier_tasks = self.named(EARLIER_TASKS).cloned();
        Some(LessonSession { earlier_tasks, ..LessonSession::new(lesson, step, true) })
    }

    pub fn named(&self, name: &str) -> Option<&Rc<Lesson>> {
        self.lessons().iter().find(|lesson| lesson.name == name)
    }

    /// The lesson that comes after this one in the course.
    pub fn after(&self, name: &str) -> Option<&Rc<Lesson>> {
        let name = if name == SHORT_COURSE { FIRST_LESSON } else { name };
        self.reading_order().skip_while(|lesson| lesson.name != name).nth(1)
    }

    /// Returns the lesson and the step with this address, which may be from an earlier release.
    pub(crate) fn find(&self, name: &str, step: usize) -> Option<(Rc<Lesson>, usize)> {
        match self.named(name) {
            Some(lesson) => Some((lesson.clone(), step)),
            None => self.lessons().iter().find_map(|it| Some((it.clone(), moved(it, name, step)?))),
        }
    }

    /// Returns the example after or before this one in *Learn*. One that isn't listed leads to the first.
    pub(crate) fn example_beside(&self, example: &Example, is_after: bool) -> Option<Example> {
        let all = Vec::from_iter(self.topics().iter().flat_map(|topic| &topic.examples));
        let at = match all.iter().position(|it| *it == example) {
            Some(at) if is_after => at + 1,
            Some(at) => at.checked_sub(1)?,
            None if is_after => 0,
            None => return None,
        };
        all.get(at).copied().cloned()
    }
}

/// Returns the entry of the glossary that explains a term.
pub fn term(all: &[Rc<Lesson>], term: &str) -> Option<(Rc<Lesson>, usize)> {
    all.iter().find_map(|lesson| {
        let at = lesson.steps.iter().position(|step| step.term.as_deref() == Some(term))?;
        Some((lesson.clone(), at))
    })
}

/// The lessons of one language.
#[derive(PartialEq, Debug)]
pub struct Course {
    pub lessons: Rc<Vec<Rc<Lesson>>>,
    pub topics: Vec<Topic>,
}

impl Course {
    /// Reads the lessons of a file. Each begins with a line that has its name.
    pub fn read(text: &str) -> Course {
        let parts = text.split(BEGIN).skip(1).filter_map(|part| part.split_once('\n'));
        let lessons = parts.filter_map(|(name, text)| read(name, text).ok()).collect();
        let lessons = Vec::from_iter(arrange(lessons).into_iter().map(Rc::new));
        let topics = topics::read(&lessons);
        Course { lessons: Rc::new(lessons), topics }
    }
}

/// Comes before a lesson's name; `cargo xtask hook` writes it.
const BEGIN: &str = "=== ";
