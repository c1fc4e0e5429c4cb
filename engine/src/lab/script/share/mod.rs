//! Writes a run as a text that you can send to others, and reads it back. The text has the scenario, every action
//! of every branch with its time, and the moment that you're looking at.
//!
//! ```text
//! etcdscope 5
//! cluster 5 --seed=7
//! @31 1200000 put a 1
//! @90 1500000 crash n2
//! seek 400 4100000
//! branch 2 from 1
//! @60 1300000 crash n3
//! seek 120 1800000 of 300 3000000
//! open 2
//! seen 5 n3 8e1f02a7
//! end 3 5d41402a
//! ```
//!
//! Between actions, the world always runs in the same way, so nothing else has to be stored. `@31 1200000` is the
//! moment of the action and its time in microseconds. `seek` has the same two numbers, for the moment that was looked
//! at and for the last one.
//!
//! Each further branch names an earlier one, and leaves it with its first action. So branch 2 above has `put a 1`, but
//! not `crash n2`. `open` names the branch that was looked at. A run with one branch has neither line.
//!
//! `seen` describes the world at the moment that was looked at: the number of members, the leader, and a checksum of
//! all keys and values. It shows a later version of the engine whether its result is still the same.
//!
//! The last line has the number of actions, so that a truncated text is noticed, and the CRC-32C of all lines before
//! it. If you write such a text by hand, leave out the CRC. Format 4 had no branches. Format 3 also had no times after
//! `seek` and no `seen` line. Both will always be readable.
//!
//! Mail and chat programs change a text: they put characters before its lines, other text around it, and curly quotes
//! into it. The CRC shows which version is the original. Apart from that, the reader trusts nothing.

pub mod open;
mod summary;

mod read;
#[cfg(test)]
mod tests;

use super::{Command, syntax::print};
use crate::{
    base::{
        Release, Text, Time, ToText,
        hash::sum::crc32c,
        pasted::{plain, typed},
    },
    sim::{MomentId, Scenario, timeline::Act},
};
use read::{begins, error, lines, read};
use std::{borrow::Cow, error::Error};

pub use summary::RunSummary;

/// The content of a share text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SharedTree {
    pub scenario: Scenario,
    /// The oldest first. There's at least one.
    pub branches: Vec<SharedBranch>,
    /// The index of the branch that was looked at.
    pub open: usize,
    /// What the world looked like there.
    pub seen: Option<RunSummary>,
}

/// One branch in a share text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SharedBranch {
    /// The index of the earlier branch that it leaves. The first branch has none.
    pub parent: Option<usize>,
    /// Its own actions. The first one leaves the parent.
    pub actions: Vec<Act>,
    /// The moment that was looked at, and the last recorded one.
    pub cursor: MomentId,
    pub head: MomentId,
    /// The times of `cursor` and `head`.
    pub times: Option<(Time, Time)>,
}

/// A run without its other branches.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Shared {
    pub scenario: Scenario,
    /// The actions, in the order in which they were carried out.
    pub actions: Vec<Act>,
    /// The moment that was looked at.
    pub cursor: MomentId,
    /// The last recorded moment.
    pub head: MomentId,
    /// The times of `cursor` and `head`.
    pub times: Option<(Time, Time)>,
    /// What the world looked like at `cursor`.
    pub seen: Option<RunSummary>,
}

/// Why a text can't be opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShareError {
    /// The line number, from 1; 0 means the whole text.
    pub line: usize,
    pub message: Text,
    pub remedy: Text,
}

/// The version of the format that is written.
pub(crate) const VERSION: u64 = 5;
/// The oldest version that can be read. Version 1 quoted words differently, and version 2 stored each request of a
/// command as an action of its own, so both would be misunderstood.
const OLDEST: u64 = 3;
/// The longest text that is read or written, in bytes. Even a record of a million moments with an action in each is
/// shorter.
pub const BYTES_MAX: usize = 64 << 20;

impl ToText for ShareError {
    fn to_text(&self) -> Text {
        let text = text!("{}; {}", self.message, self.remedy);
        if self.line > 0 { text!("line {}: {}", self.line, text) } else { text }
    }
}
display_in_english!(ShareError);

impl Error for ShareError {}

impl From<Shared> for SharedTree {
    fn from(Shared { scenario, actions, cursor, head, times, seen }: Shared) -> SharedTree {
        let branches = vec![SharedBranch { parent: None, actions, cursor, head, times }];
        SharedTree { scenario, branches, open: 0, seen }
    }
}

impl From<SharedTree> for Shared {
    /// Keeps the open branch, with the actions that lead to it.
    fn from(SharedTree { scenario, branches, open, seen }: SharedTree) -> Shared {
        let SharedBranch { cursor, head, times, .. } = branches[open];
        let (mut actions, mut next) = (Vec::<Act>::new(), Some(open));
        while let Some(branch) = next.map(|at| &branches[at]) {
            let until = actions.last().map_or(MomentId::MAX, |act| act.moment);
            actions.extend(branch.actions.iter().rev().filter(|act| act.moment < until).cloned());
            next = branch.parent;
        }
        actions.reverse();
        Shared { scenario, actions, cursor, head, times, seen }
    }
}

/// Writes a run of one branch as a share text.
pub fn to_text(shared: &Shared) -> String {
    SharedTree::from(shared.clone()).to_text()
}

/// Reads the open branch of a share text.
///
/// # Errors
/// As for [`SharedTree::from_text`].
pub fn from_text(text: &str) -> Result<Shared, ShareError> {
    SharedTree::from_text(text).map(Shared::from)
}

/// Returns true if a text is a share text or contains one.
pub fn is_one(text: &str) -> bool {
    lines(&plain(text)).first().is_some_and(|(_, line)| begins(line) == Some(0))
}

/// Returns true if two texts that were written here differ at most in how much time has passed, and in where the playhead is.
pub fn is_same_work(one: &str, other: &str) -> bool {
    let is_work = |line: &&str| line.starts_with(['@', 'b', 'c']);
    one.lines().filter(is_work).map(spelled_out).eq(other.lines().filter(is_work).map(spelled_out))
}

/// Returns a line of a run or a demo with the full number of its release. Older ones have a short name such as `3.7` there.
pub fn spelled_out(line: &str) -> Cow<'_, str> {
    let Some((before, after)) = line.split_once(" --version=") else { return line.into() };
    let verb = before.split(' ').nth(if line.starts_with('@') { 2 } else { 0 });
    let (name, flags) = after.split_at(after.find(' ').unwrap_or(after.len()));
    match (verb, Release::named(name)) {
        (Some("cluster" | "cluster:" | "restart"), Some(release)) => {
            format!("{before} --version={release}{flags}").into()
        }
        _ => line.into(),
    }
}

impl SharedTree {
    /// Writes the share text.
    pub fn to_text(&self) -> String {
        let cluster = Command::Cluster(self.scenario.clone());
        let (mut out, mut count) = (format!("etcdscope {VERSION}\n{cluster}\n"), 0);
        for (at, branch) in self.branches.iter().enumerate() {
            if let Some(parent) = branch.parent {
                out += &format!("branch {} from {}\n", at + 1, parent + 1);
            }
            branch.write(&mut out);
            count += branch.actions.len();
        }
        if self.branches.len() > 1 {
            out += &format!("open {}\n", self.open + 1);
        }
        if let Some(RunSummary { members, leader, data }) = self.seen {
            let leader = leader.map_or("-".to_string(), |leader| leader.to_string());
            out += &format!("seen {members} {leader} {data:08x}\n");
        }
        let sum = crc32c(0, out.as_bytes());
        out + &format!("end {count} {sum:08x}\n")
    }

    /// Reads a share text. It may come from anyone.
    ///
    /// # Errors
    /// [`ShareError`] if the text is damaged or too long.
    pub fn from_text(text: &str) -> Result<SharedTree, ShareError> {
        if text.len() > BYTES_MAX {
            let message =
                text!("the text has {} bytes, and the limit is {}", text.len(), BYTES_MAX);
            return Err(error(0, message, text!("open a shorter one")));
        }
        let exact = read(text);
        if exact.is_ok() {
            return exact;
        }
        // undo the changes of other programs, as far as needed
        let plain = plain(text);
        read(&plain).or_else(|_| read(&typed(&plain))).or(exact)
    }
}

impl SharedBranch {
    fn write(&self, out: &mut String) {
        for Act { moment, at, action } in &self.actions {
            *out += &format!("@{moment} {} {}\n", at.us(), print::action(action));
        }
        let (cursor, head) = self.times.unzip();
        let place = |moment: MomentId, at: Option<Time>| match at {
            Some(at) => format!("{moment} {}", at.us()),
            None => moment.to_string(),
        };
        *out += &format!("seek {}", place(self.cursor, cursor));
        if self.head != self.cursor {
            *out += &format!(" of {}", place(self.head, head));
        }
        out.push('\n');
    }
}

/// Returns the beginning of a line.
pub(super) fn brief(line: &str) -> String {
    let mut out: String = line.chars().take(60).collect();
    if out.len() < line.len() {
        out.push('…');
    }
    out
}
