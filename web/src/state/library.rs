//! The lessons that come with the page. They're loaded when they're first needed, and each language has one file.

use super::kept::progress::Progress;
use engine::lab::lesson::{
    Lesson,
    course::{arrange, moved},
    read::read,
};
use std::rc::Rc;

/// Everything that the page knows about the course.
#[derive(Default)]
pub struct Library {
    /// `None` until the lessons have arrived. Those of one language stay until the next are there.
    pub all: Option<Rc<Vec<Rc<Lesson>>>>,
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

    pub(super) fn receive(&mut self, all: Option<Rc<Vec<Rc<Lesson>>>>) {
        match all {
            Some(all) => self.all = Some(all),
            None => self.delivery = Delivery::Lost,
        }
    }

    pub fn lessons(&self) -> &[Rc<Lesson>] {
        self.all.as_deref().map_or(&[], Vec::as_slice)
    }

    /// The lesson that comes after this one in the course.
    pub fn after(&self, name: &str) -> Option<&Rc<Lesson>> {
        let course = self.lessons().iter().filter(|lesson| !lesson.apart);
        course.skip_while(|lesson| lesson.name != name).nth(1)
    }

    /// Returns the lesson and the step with this address, which may be from an earlier release.
    pub(super) fn find(&self, name: &str, step: usize) -> Option<(Rc<Lesson>, usize)> {
        match self.lessons().iter().find(|lesson| lesson.name == name) {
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

/// Reads the lessons of a file, in the order of the course. Each begins with a line that has its name.
pub fn lessons(text: &str) -> Vec<Rc<Lesson>> {
    let parts = text.split(BEGIN).skip(1).filter_map(|part| part.split_once('\n'));
    let all = parts.filter_map(|(name, text)| read(name, text).ok());
    arrange(all.collect()).into_iter().map(Rc::new).collect()
}

/// Comes before a lesson's name; `cargo xtask hook` writes it.
const BEGIN: &str = "=== ";
