//! The result of one file, and the comparison of a transcript. The output must be equal byte for byte, and each directive with
//! other output gets a unified diff.

use super::raft::datadriven::{self, Case};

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

/// Returns a unified diff with a few hunks. `begin` has the number of the first line on each side.
pub fn unified(expected: &str, actual: &str, begin: (usize, usize)) -> String {
    let steps = steps(&expected.lines().collect::<Vec<_>>(), &actual.lines().collect::<Vec<_>>());
    let changed: Vec<usize> =
        (0..steps.len()).filter(|at| !matches!(steps[*at], Step::Both(_))).collect();
    let mut text = String::new();
    let (mut hunks, mut at) = (0, 0);
    while let Some(first) = changed.iter().copied().find(|change| *change >= at) {
        let from = first.saturating_sub(CONTEXT).max(at);
        // Changes with touching contexts are one hunk.
        let near =
            |last: usize| changed.iter().copied().find(|c| *c > last && *c - last <= 2 * CONTEXT);
        let last = std::iter::successors(Some(first), |last| near(*last)).last().unwrap_or(first);
        at = (last + CONTEXT + 1).min(steps.len());
        hunks += 1;
        if hunks <= HUNKS {
            text += &hunk(&steps, from..at, begin);
        }
    }
    if hunks > HUNKS {
        text += &format!("  ({} more hunks)\n", hunks - HUNKS);
    }
    text
}

/// A line of a diff.
enum Step<'a> {
    Both(&'a str),
    Expected(&'a str),
    Actual(&'a str),
}

fn hunk(steps: &[Step], range: std::ops::Range<usize>, begin: (usize, usize)) -> String {
    let count = |steps: &[Step]| {
        let expected = steps.iter().filter(|step| !matches!(step, Step::Actual(_))).count();
        let actual = steps.iter().filter(|step| !matches!(step, Step::Expected(_))).count();
        (expected, actual)
    };
    let (before, inside) = (count(&steps[..range.start]), count(&steps[range.clone()]));
    let mut text = format!(
        "  @@ -{},{} +{},{} @@ expected, actual\n",
        begin.0 + before.0,
        inside.0,
        begin.1 + before.1,
        inside.1
    );
    for step in &steps[range] {
        text += &match step {
            Step::Both(line) => format!("   {line}\n"),
            Step::Expected(line) => format!("  -{line}\n"),
            Step::Actual(line) => format!("  +{line}\n"),
        };
    }
    text
}

/// Returns the shortest edit from one text to the other, by the longest common subsequence of their lines.
fn steps<'a>(expected: &[&'a str], actual: &[&'a str]) -> Vec<Step<'a>> {
    let (n, m) = (expected.len(), actual.len());
    // length[i][j] is the number of lines that expected[i..] and actual[j..] have in common.
    let mut length = vec![vec![0u32; m + 1]; n + 1];
    for i in (0..n).rev() {
        for j in (0..m).rev() {
            length[i][j] = if expected[i] == actual[j] {
                length[i + 1][j + 1] + 1
            } else {
                length[i + 1][j].max(length[i][j + 1])
            };
        }
    }
    let (mut steps, mut i, mut j) = (Vec::new(), 0, 0);
    while i < n || j < m {
        if i < n && j < m && expected[i] == actual[j] {
            steps.push(Step::Both(expected[i]));
            (i, j) = (i + 1, j + 1);
        } else if j == m || (i < n && length[i + 1][j] >= length[i][j + 1]) {
            steps.push(Step::Expected(expected[i]));
            i += 1;
        } else {
            steps.push(Step::Actual(actual[j]));
            j += 1;
        }
    }
    steps
}

/// The number of equal lines around a change.
const CONTEXT: usize = 3;
/// The most hunks to print for one directive.
const HUNKS: usize = 4;
