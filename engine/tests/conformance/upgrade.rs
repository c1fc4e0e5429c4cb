//! Replays recorded starts, upgrades and downgrades. After each step, every member must have logged the same messages at the same
//! levels, processes must have ended in the same way, and commands must have printed the same tables.
//!
//! A difference is only set aside for a reason from a fixed list, and each reason is counted.

mod earlier;
mod logs;
mod player;
mod recording;
mod tables;

use crate::{Outcome, aside::shown};
use player::Player;
use std::collections::BTreeMap;

/// Plays one recording: the text of its file in `logs`, and of its file in `tables`.
pub fn run(name: &str, logs: &str, tables: &str) -> Outcome {
    let steps = recording::read(logs, tables);
    let mut player = Player::new();
    let logged: Vec<_> = steps.iter().map(|step| player.play(step)).collect();
    let mut score = player.score;
    logs::compare(&mut score, &steps, &logged);

    for (kind, (equal, different)) in &score.counts {
        println!("  {name}, {kind}: {equal} equal, {different} different");
    }
    score.outcome()
}

/// The results of one recording.
#[derive(Default)]
struct Score {
    /// For each kind of case: how many are equal, and how many differ.
    counts: BTreeMap<&'static str, (u64, u64)>,
    /// The reason for each difference that was set aside.
    aside: Vec<String>,
    differences: Vec<String>,
}

impl Score {
    /// Counts a case. `reason` says why it may differ, if it may.
    fn add(&mut self, kind: &'static str, result: Result<(), String>, reason: Option<&str>) {
        let (equal, different) = self.counts.entry(kind).or_default();
        match (result, reason) {
            (Ok(()), _) => *equal += 1,
            (Err(difference), Some(reason)) => self.aside.push(shown(reason, &difference)),
            (Err(difference), None) => {
                *different += 1;
                self.differences.push(format!("  {difference}"));
            }
        }
    }

    fn outcome(self) -> Outcome {
        let equal: u64 = self.counts.values().map(|(equal, _)| equal).sum();
        let compared = (equal + self.differences.len() as u64).max(1);
        // one text, because a wrong step is hard to understand from its first differences alone
        let differences = vec![self.differences.join("\n")];
        Outcome::Compared { equal, compared, aside: self.aside, differences }
    }
}
