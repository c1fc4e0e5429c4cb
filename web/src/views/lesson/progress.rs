//! Which lessons were read, and where the reader stopped. Only this device knows that.

use crate::browser::dom;

#[derive(Clone, Default, PartialEq, Debug)]
pub(super) struct Progress {
    read: Vec<String>,
    /// The lesson that was open last and isn't finished, and its step.
    pub place: Option<(String, usize)>,
}

impl Progress {
    pub fn load() -> Progress {
        let (read, place) = (dom::stored(READ).unwrap_or_default(), dom::stored(PLACE));
        let place = place.as_ref().and_then(|it| it.split_once(' '));
        Progress {
            read: read.split_whitespace().map(str::to_string).collect(),
            place: place.and_then(|(name, step)| Some((name.into(), step.parse().ok()?))),
        }
    }

    pub fn has_read(&self, name: &str) -> bool {
        self.read.iter().any(|known| known == name)
    }

    /// Returns the step at which the reader stopped, if that was in this lesson.
    pub fn step_in(&self, name: &str) -> Option<usize> {
        self.place.as_ref().filter(|(open, _)| open == name).map(|(_, step)| *step)
    }
}

pub(super) fn reach(name: &str, step: usize) {
    dom::store(PLACE, &format!("{name} {step}"));
}

/// Remembers that this lesson was read to its end.
pub(super) fn finish(name: &str) {
    let mut progress = Progress::load();
    if !progress.has_read(name) {
        progress.read.push(name.into());
    }
    dom::store(READ, &progress.read.join(" "));
    dom::store(PLACE, "");
}

pub(super) fn forget() {
    dom::store(READ, "");
    dom::store(PLACE, "");
}

const READ: &str = "etcdscope-lessons";
const PLACE: &str = "etcdscope-lesson-place";
