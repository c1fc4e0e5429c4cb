//! Replays sessions from public reports, recorded with a real etcd 3.5.16. Every line is typed into our terminal, and its
//! standard output, standard error and exit code must be the same. Events between the lines are written as directions (see
//! `told`), and any other comment is ignored.
//!
//! In the recordings of cases up to 34, comments describe these events in words. Our copies of these cases have directions
//! instead, and are played if a folder has the same session.

mod alike;
pub mod bash;
mod directions;
mod look;
mod player;
mod shell;
mod tails;
mod typing;

use crate::{Outcome, help::outline};
use player::Player;
use std::{fs, path::Path};

/// Plays one file of `folder`.
pub fn run(folder: &Path, name: &str, text: &str) -> Outcome {
    if name == "README.md" {
        return Outcome::OutOfScope("what each case claims");
    }
    let ours = crate::recorded().join("cases");
    let copy = fs::read_to_string(ours.join(name)).unwrap_or_default();
    let is_same = directions::session(&copy).eq(directions::session(text))
        || (!typed(text).is_empty() && typed(&copy) == typed(text));
    let is_ours = is_same && !copy.is_empty();
    let (folder, text) = if is_ours { (&*ours, &*copy) } else { (folder, text) };
    if text.contains(tails::BEGIN) {
        return tails::run(&folder.join(name.replace(".txt", ".base.wal.gz")), text);
    }
    if !directions::plays(text) {
        return Outcome::OutOfScope("words without lines: stories in tests/goldens");
    }
    Player::play_file(folder, text).1
}

/// Returns the typed lines with their results. Our copies only have the outlines of help texts.
fn typed(text: &str) -> Vec<(String, i32, [String; 2])> {
    let typed = directions::parts(text).into_iter().filter_map(|part| match part {
        directions::Part::Typed(it) => {
            Some((it.line, it.exit, [outline(&it.stdout), outline(&it.stderr)]))
        }
        directions::Part::Direction(..) => None,
    });
    typed.collect()
}
