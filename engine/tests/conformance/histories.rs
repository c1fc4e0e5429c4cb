//! Judges the histories that Jepsen recorded against etcd, and compares with the published verdicts.

use crate::Outcome;
use engine::sim::history::{Verdict, judge, read};
use serde_json::Value;

/// Runs one file. `verdicts` is the text of `linearizable.json`.
pub fn run(name: &str, text: &str, verdicts: &str) -> Outcome {
    let verdicts: Value = serde_json::from_str(verdicts).expect("the verdicts are JSON");
    let Some(expected) = verdicts[name.trim_end_matches(".log")].as_bool() else {
        return Outcome::OutOfScope("it's no history with a verdict");
    };
    let verdict = judge(&read::history(text).expect("a history"), 10_000_000);
    let is_right =
        verdict != Verdict::Unknown && matches!(verdict, Verdict::Linearizable(_)) == expected;
    let differences =
        (!is_right).then(|| format!("  linearizable is {expected}, but we say {verdict:?}"));
    Outcome::Compared {
        equal: is_right.into(),
        compared: 1,
        aside: Vec::new(),
        differences: differences.into_iter().collect(),
    }
}
