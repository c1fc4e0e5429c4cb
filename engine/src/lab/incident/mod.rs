//! Reads the logs of a real cluster's members, merges them into one timeline, and says what happened.
//!
//! `mend` joins broken lines, `form` takes them apart, [`known`] looks them up, and `gather` gives them to their members. `election`
//! finds out why each leader was lost, `trouble` finds other events, `slow` the reason for slow requests, `ongoing` the warnings
//! that are left, and `unfinished` what never came to its end. `order` puts the worst finding first.
//!
//! A log has only what its process saw, so each [`Finding`] comes with the lines that show it, and no cause
//! is concluded from a line that's missing.
//!
//! Lines are ordered by the times in them. Nothing corrects for clocks that differ.

mod election;
mod finding;
mod form;
mod gather;
pub mod kind;
pub mod known;
pub mod line;
mod mend;
mod object;
mod ongoing;
mod order;
mod slow;
mod time;
mod trouble;
mod unfinished;
mod verdict;

pub use finding::{Cause, Finding};
pub use kind::Kind;
pub use known::Known;
pub use line::Line;

use crate::{
    base::{
        Term, Text, Time,
        pasted::{decode, decode_checked},
        stable_sort::Order,
    },
    lab::insight::spans::MemberState,
};
use form::Record;
use std::{cmp::Reverse, ops::Range};

/// The logs of a cluster, and what they show.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Incident {
    /// The members whose logs are here.
    pub members: Vec<Member>,
    /// The lines of all members, the oldest first. There's at least one.
    pub lines: Vec<Line>,
    /// What went wrong, the most serious first: an outage and its causes, and then the rest. Among equals, the newest comes first.
    pub findings: Vec<Finding>,
    /// The number of lines that aren't etcd's, or are from more members than we show.
    pub skipped: u64,
    /// The files that are so long that only their ends were read.
    pub shortened: Vec<String>,
    /// The number of skipped lines that may be pieces of etcd's.
    pub damaged: u64,
    /// The first skipped line that has a known sign of trouble, and its entry in the table.
    pub stray: Option<(String, usize)>,
}

/// A member whose log is here.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Member {
    /// The ID as etcd prints it. It's empty if no line has it.
    pub id: String,
    /// The member's own name, or else the name of its machine or its file.
    pub name: String,
    /// Each of these lasts until the next one begins.
    pub roles: Vec<Role>,
    /// The time of the member's last line.
    pub last: Time,
}

/// A member's role from some time on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Role {
    pub from: Time,
    /// `None` if the logs don't show what the member was doing.
    pub state: Option<MemberState>,
    pub term: Term,
}

/// Returns true if a file is a text with a line in one of etcd's forms.
pub fn is_log(bytes: &[u8]) -> bool {
    // logrotate's `copytruncate` leaves zeros at the start
    let bytes = &bytes[bytes.iter().position(|byte| *byte != 0).unwrap_or(0)..];
    // the values in a database or a write-ahead log may be log lines, but these files begin with numbers
    let is_binary = |sign: char| sign.is_control() && !"\t\n\r\x1b".contains(sign);
    !decode(&bytes[..bytes.len().min(START_BYTES)]).contains(is_binary)
        && mend::lines(&decode(end_of(bytes, BYTES_MAX)))
            .any(|line| form::records(&line).iter().any(|it| matches!(it, Record::Line(_))))
}

/// Returns the names of the logs that lose bytes in [`Incident::read`], because those aren't UTF-8.
pub fn with_bad_bytes(files: &[(String, Vec<u8>)]) -> Vec<String> {
    let is_bad = |bytes: &[u8]| decode_checked(end_of(bytes, BYTES_MAX / files.len())).1;
    files.iter().filter(|(_, bytes)| is_bad(bytes)).map(|(name, _)| name.clone()).collect()
}

/// Returns the last bytes of a file.
fn end_of(bytes: &[u8], most: usize) -> &[u8] {
    let first = bytes.iter().position(|byte| *byte != 0).unwrap_or(0);
    let start = first.max(bytes.len().saturating_sub(most));

    // half a character would count as a fault of the file
    let is_continuation = |byte: &&u8| start > first && (0x80..0xc0).contains(*byte);
    &bytes[start + bytes[start..].iter().take_while(is_continuation).count()..]
}

impl Incident {
    /// Reads log files, each with its name. A member may have several files, and a file may have several members.
    ///
    /// # Errors
    /// If no line can be read.
    pub fn read(files: &[(String, Vec<u8>)]) -> Result<Incident, Text> {
        Incident::read_with(files, &Known::read(known::TABLE))
    }

    /// Does the same with a table of messages that was loaded.
    ///
    /// # Errors
    /// If no line can be read.
    pub fn read_with(
        files: &[(String, Vec<u8>)],
        known: &Known<'static>,
    ) -> Result<Incident, Text> {
        let mut incident = Incident::default();
        for (name, bytes) in files {
            if bytes.len() > BYTES_MAX / files.len() {
                incident.shortened.push(name.clone());
            }
            incident.read_file(name, &decode(end_of(bytes, BYTES_MAX / files.len())), known);
        }
        if incident.lines.is_empty() {
            return Err(text!("line 1 and all lines after it lack etcd's time, level or message"));
        }
        incident.lines.order_by_key(|line| line.at);
        // files may overlap
        incident.lines.dedup();
        incident.sort_members();
        incident.findings = election::findings(&incident);
        incident.findings.extend(trouble::findings(&incident));
        incident.findings.order_by_key(|it| Reverse(it.at));
        incident.findings.extend(ongoing::findings(&incident));
        let unfinished = unfinished::findings(&incident);
        incident.findings = order::worst_first(&incident, known, unfinished);
        incident.find_roles();
        Ok(incident)
    }

    /// Returns the one sentence that says what happened.
    pub fn headline(&self) -> Text {
        self.verdict().sentence().clone()
    }

    /// Returns the indexes of the lines between two times, including both.
    pub fn between(&self, from: Time, to: Time) -> Range<usize> {
        let start = self.lines.partition_point(|line| line.at < from);
        start..self.lines.partition_point(|line| line.at <= to).max(start)
    }

    fn member_with(&self, id: &str) -> Option<usize> {
        self.members.iter().position(|member| member.id == id && !id.is_empty())
    }

    /// Returns a member's name, or its ID if its log isn't here.
    fn name_of(&self, id: &str) -> String {
        self.member_with(id).map_or_else(|| brief(id), |at| self.members[at].name.clone())
    }

    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "other lines and causes don't change a role"
    )]
    fn find_roles(&mut self) {
        for line in &self.lines {
            let Member { id, roles, .. } = &mut self.members[line.member];
            let state = match line.kind {
                Kind::Became(state) => state,
                Kind::Fatal | Kind::Stopped => MemberState::Crashed,
                Kind::Removed => MemberState::Removed,
                // the log begins in the middle of a term
                Kind::Elected if roles.is_empty() && line.leader() != Some(id) => {
                    MemberState::Follower
                }
                _ => continue,
            };
            roles.push(Role { from: line.at, state: Some(state), term: line.term() });
        }
        // a process can't log that it was killed or is frozen
        for finding in &self.findings {
            let state = match finding.cause {
                Cause::ProcessEnded => Some(MemberState::Crashed),
                Cause::Silent | Cause::Stalled => None,
                _ => continue,
            };
            if let Some(member) = finding.member {
                self.members[member].roles.push(Role { from: finding.at, state, term: 0 });
            }
        }
        self.members.iter_mut().for_each(|it| it.roles.order_by_key(|role| role.from));
    }
}

/// Shortens a text from a log so that it fits into a sentence.
fn brief(text: &str) -> String {
    text[..text.floor_char_boundary(160)].into()
}

/// Returns the time this many seconds later, or earlier if the number is negative.
fn shifted(at: Time, seconds: i64) -> Time {
    Time(at.us().saturating_add_signed(seconds * 1_000_000))
}

/// The most bytes that are read. Each file gets the same share.
const BYTES_MAX: usize = 48 << 20;
/// This many bytes show whether a file is a text.
const START_BYTES: usize = 64;
