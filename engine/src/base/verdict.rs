//! A judgement on somebody's own files or logs. People act on it, so it can't be made without saying what it rests on.

use super::Text;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    Problem,
    /// The named checks ran and found nothing. That says nothing about anything else.
    NothingFound,
    CantTell,
}

/// An outcome, the sentence that says it, and what was and wasn't checked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Verdict {
    outcome: Outcome,
    sentence: Text,
    checked: Vec<Text>,
    unchecked: Vec<Text>,
}

impl Verdict {
    /// # Panics
    /// If nothing was found because nothing was checked, or if the verdict claims to have checked everything.
    pub(crate) fn new(
        outcome: Outcome,
        sentence: Text,
        checked: Vec<Text>,
        unchecked: Vec<Text>,
    ) -> Verdict {
        assert!(outcome != Outcome::NothingFound || !checked.is_empty());
        assert!(!unchecked.is_empty());
        Verdict { outcome, sentence, checked, unchecked }
    }

    pub fn outcome(&self) -> Outcome {
        self.outcome
    }

    pub fn sentence(&self) -> &Text {
        &self.sentence
    }

    /// Returns a sentence on what was checked, if anything was, and one on what wasn't.
    pub fn basis(&self) -> Vec<Text> {
        let list =
            |all: &[Text]| all.iter().cloned().reduce(|all, next| text!("{}; {}", all, next));
        let checked = list(&self.checked).map(|it| text!("Checked: {}.", it));
        let unchecked = list(&self.unchecked).map(|it| text!("Not checked: {}.", it));
        checked.into_iter().chain(unchecked).collect()
    }

    /// Returns the whole verdict, with a line for each sentence.
    pub fn print(&self) -> Text {
        Text::join([vec![self.sentence.clone()], self.basis()].concat(), "\n")
    }
}
