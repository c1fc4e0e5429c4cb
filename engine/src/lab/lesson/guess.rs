//! Finds right answers that a student can spot without knowing anything.

use super::{Choice, Piece, Predict};
use crate::base::Text;

impl Choice {
    /// Returns the number of characters in the answer.
    pub fn length(&self) -> usize {
        self.text.iter().map(|piece| piece.text().chars().count()).sum()
    }

    /// Returns true if the answer gives a reason.
    pub fn has_reason(&self) -> bool {
        let mut pieces = self.text.iter().map(Piece::text);
        pieces.any(|text| ["because", "Because", "因为"].iter().any(|word| text.contains(word)))
    }
}

impl Predict {
    /// Returns how the right answer stands out, if it does.
    pub(super) fn giveaway(&self) -> Option<Text> {
        let right = self.choices.iter().find(|choice| choice.right)?;
        let others = || self.choices.iter().filter(|choice| !choice.right);
        let lengths = || others().map(Choice::length);
        let is_much_longer = |one: usize, other: usize| 2 * one > 3 * other && one >= other + FEW;
        if is_much_longer(lengths().min()?, right.length()) {
            Some(text!("its right answer is much shorter than the others"))
        } else if is_much_longer(right.length(), lengths().max()?) {
            Some(text!("its right answer is much longer than the others"))
        } else if others().all(|other| other.has_reason() != right.has_reason()) {
            Some(text!("its right answer is the only one with or without “because”"))
        } else {
            None
        }
    }
}

/// A difference of fewer characters doesn't catch the eye.
const FEW: usize = 6;

#[cfg(test)]
mod tests {
    use crate::lab::lesson::read::read;

    #[test]
    fn a_right_answer_that_stands_out_is_reported() {
        for (right, wrong, expected) in [
            ("n2.", "n3, which has the longest log.", "shorter"),
            ("n2, which has every write.", "n3.", "longer"),
            ("n2, which has it all.", "n3, because it's ahead.", "because"),
            ("n2，它的日志最新。", "n3，因为它最快。", "because"),
            ("n2.", "Neither.", ""),
            ("n2, because it's ahead.", "n3, because it's fast.", ""),
        ] {
            let text = format!(
                "---\ntitle: A\nminutes: 1\ncluster: 3\n---\n## A\npredict: Who?\n\
                 + leader :: {right} :: .\n- split :: {wrong} :: .\n- broken :: {wrong} :: ."
            );
            let step = read("a", &text).expect(right).steps.remove(0);
            let found = step.predict.and_then(|it| it.giveaway()).unwrap_or_default();
            assert!(
                found.contains(expected) && found.is_empty() == expected.is_empty(),
                "{right}: {found}"
            );
        }
    }
}
