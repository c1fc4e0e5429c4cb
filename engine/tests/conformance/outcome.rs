//! The result of one file, and the comparison of a transcript. The output must be equal byte for byte, and each directive with
//! other output gets a unified diff.

use super::raft::datadriven::{self, Case};
use crate::diff::unified;

/// The result of one file.
#[allow(
    dead_code,
    reason = "each of the two test programs that share this file makes some of them"
)]
pub enum Outcome {
    /// The engine doesn't support this yet.
    NotYet,
    /// The engine won't support this, for the given reason.
    OutOfScope(&'static str),
    /// The numbers of equal and of compared cases, the reason for each case that was set aside, and the differences as text.
    Compared { equal: u64, compared: u64, aside: Vec<String>, differences: Vec<String> },
}

impl Outcome {
    /// Adds another result for the same file.
    #[allow(dead_code, reason = "not both test programs that share this file need it")]
    pub fn and(self, other: Outcome) -> Outcome {
        match (self, other) {
            (
                Outcome::Compared { equal, compared, mut aside, mut differences },
                Outcome::Compared { equal: e, compared: c, aside: others, differences: more },
            ) => {
                differences.extend(more);
                aside.extend(others);
                let (equal, compared) = (equal + e, compared + c);
                Outcome::Compared { equal, compared, aside, differences }
            }
            (Outcome::Compared { .. }, other) => other,
            (this, _) => this,
        }
    }
}

/// Compares each directive's expected output with the text that `answer` returns.
pub fn transcript(text: &str, mut answer: impl FnMut(&Case) -> String) -> Outcome {
    let (mut equal, mut compared, mut differences) = (0, 0, Vec::new());
    let cases = match datadriven::parse(text) {
        Ok(cases) => cases,
        Err(error) => {
            let differences = vec![error];
            return Outcome::Compared { equal, compared: 1, aside: Vec::new(), differences };
        }
    };
    // How many lines our output is longer so far, so that both line numbers of a diff are correct.
    let mut longer = 0;
    for case in &cases {
        let mut got = answer(case);
        if !got.is_empty() && !got.ends_with('\n') {
            got.push('\n');
        }
        compared += 1;
        if got == case.expected {
            equal += 1;
            continue;
        }
        let begin = (case.expected_line, case.expected_line.saturating_add_signed(longer));
        let diff = unified(&case.expected, &got, begin);
        differences.push(format!("  line {}: {}\n{diff}", case.line, case.text));
        longer += got.lines().count() as isize - case.expected.lines().count() as isize;
    }
    Outcome::Compared { equal, compared, aside: Vec::new(), differences }
}
