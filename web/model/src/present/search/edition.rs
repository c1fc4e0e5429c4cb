//! What the search can find in one language, and the passages that it's made of.

use engine::lab::lesson::{Lesson, Paragraph, Step};
use std::rc::Rc;

/// What can be found in a language.
pub struct Edition {
    /// The language's short code.
    pub language: &'static str,
    pub lessons: Vec<Rc<Lesson>>,
}

/// The text around one figure of a lesson, or an entry of a collection.
pub(super) struct Passage<'a> {
    pub lesson: &'a Rc<Lesson>,
    pub step: &'a Step,
    /// The paragraphs above the figure and its question, and those below them.
    pub above: &'a [Paragraph],
    pub below: &'a [Paragraph],
}

impl Edition {
    /// Returns a step's own passage for `side` 0, or else that of a side figure.
    pub(super) fn passage(&self, name: &str, step: usize, side: usize) -> Option<Passage<'_>> {
        let lesson = self.lessons.iter().find(|it| it.name == name)?;
        let step = lesson.steps.get(step)?;
        // a collection's entry is read as a whole
        if lesson.apart {
            return (side == 0).then_some(Passage { lesson, step, above: &step.text, below: &[] });
        }

        let step = step.with_sides().nth(side)?;
        let (above, below) = step.text.split_at(step.paragraphs_above.unwrap_or(step.text.len()));
        Some(Passage { lesson, step, above, below })
    }
}
