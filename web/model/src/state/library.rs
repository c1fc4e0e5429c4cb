//! The lessons that come with the page. They're loaded when they're first needed, and each language has one file.

use super::{guide::lesson_session::LessonSession, storage::progress::Progress};
use engine::lab::lesson::{
    Lesson,
    course::{CHALLENGES, EARLIER_TASKS, FIRST_LESSON, SHORT_COURSE, arrange_with_notes, moved},
    notes::Notes,
    read::read_with_notes,
};
use std::{collections::BTreeMap, rc::Rc};

/// Everything that the page knows about the course.
#[derive(Default)]
pub struct Library {
    /// `None` until the lessons have arrived. Those of one language stay until the next are there.
    pub course: Option<Rc<Course>>,
    delivery: Delivery,
    pub progress: Progress,
    /// The text that “Got an error?” opens with.
    pub query: String,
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

    /// Returns true if the lessons couldn't be loaded.
    pub fn is_lost(&self) -> bool {
        self.delivery == Delivery::Lost
    }

    /// Asks for the lessons, unless they're here or on their way.
    pub(super) fn load(&mut self) {
        if self.delivery != Delivery::Requested {
            self.delivery = Delivery::Wanted;
        }
    }

    /// Asks for them again, because the language has changed.
    pub(super) fn reload(&mut self) {
        self.term = None;
        if self.delivery != Delivery::Unwanted {
            self.delivery = Delivery::Wanted;
        }
    }

    pub(super) fn receive(&mut self, course: Option<Rc<Course>>) {
        match course {
            Some(course) => self.course = Some(course),
            None => self.delivery = Delivery::Lost,
        }
    }

    pub fn lessons(&self) -> &[Rc<Lesson>] {
        self.course.as_deref().map_or(&[], |course| &course.lessons)
    }

    /// Returns a step of one of these lessons, once they've arrived.
    pub(super) fn open(&self, lesson: Rc<Lesson>, step: usize) -> Option<LessonSession> {
        if lesson.name == CHALLENGES {
            let (name, number) = lesson.steps.get(step)?.made_of.first()?.split_once('.')?;
            let task = self.open(self.named(name)?.clone(), number.parse::<usize>().ok()? - 1)?;
            return Some(LessonSession { challenge: Some(step), ..task });
        }

        let all_notes = &self.course.as_ref()?.notes;
        let notes = all_notes.get(&lesson.name)?.clone();
        let earlier_tasks =
            self.named(EARLIER_TASKS).cloned().zip(all_notes.get(EARLIER_TASKS).cloned());
        (notes.pictures.len() == lesson.steps.len()).then(|| LessonSession {
            earlier_tasks,
            ..LessonSession::new(lesson, notes, step, true)
        })
    }

    pub fn named(&self, name: &str) -> Option<&Rc<Lesson>> {
        self.lessons().iter().find(|lesson| lesson.name == name)
    }

    /// The lesson that comes after this one in the course.
    pub fn after(&self, name: &str) -> Option<&Rc<Lesson>> {
        let course = self.lessons().iter().filter(|lesson| !lesson.apart);
        let name = if name == SHORT_COURSE { FIRST_LESSON } else { name };
        course.skip_while(|lesson| lesson.name != name).nth(1)
    }

    /// Returns the lesson and the step with this address, which may be from an earlier release.
    pub(super) fn find(&self, name: &str, step: usize) -> Option<(Rc<Lesson>, usize)> {
        match self.named(name) {
            Some(lesson) => Some((lesson.clone(), step)),
            None => self.lessons().iter().find_map(|it| Some((it.clone(), moved(it, name, step)?))),
        }
    }
}

/// Returns the entry of the glossary that explains a term.
pub fn term(all: &[Rc<Lesson>], term: &str) -> Option<(Rc<Lesson>, usize)> {
    all.iter().find_map(|lesson| {
        let at = lesson.steps.iter().position(|step| step.term.as_deref() == Some(term))?;
        Some((lesson.clone(), at))
    })
}

/// The lessons of one language, in reading order.
#[derive(PartialEq, Debug)]
pub struct Course {
    pub lessons: Rc<Vec<Rc<Lesson>>>,
    /// By their lessons' names.
    pub notes: BTreeMap<String, Rc<Notes>>,
}

impl Course {
    /// Reads the lessons of a file. Each begins with a line that has its name.
    pub fn read(text: &str) -> Course {
        let parts = text.split(BEGIN).skip(1).filter_map(|part| part.split_once('\n'));
        let (lessons, notes): (Vec<_>, Vec<_>) =
            parts.filter_map(|(name, text)| read_with_notes(name, text).ok()).unzip();
        let mut notes = lessons.iter().map(|lesson| lesson.name.clone()).zip(notes).collect();
        let lessons = arrange_with_notes(lessons, &mut notes).into_iter().map(Rc::new).collect();
        let notes = notes.into_iter().map(|(name, notes)| (name, Rc::new(notes))).collect();
        Course { lessons: Rc::new(lessons), notes }
    }
}

/// Comes before a lesson's name; `cargo xtask hook` writes it.
const BEGIN: &str = "=== ";
