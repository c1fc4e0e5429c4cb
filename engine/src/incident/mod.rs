//! Reads the logs of a real cluster's members, merges them into one timeline, and says what happened.
//!
//! [`line`](mod@line) reads a line, and [`kind`] knows what it means. `election` finds out why each leader was lost, and `trouble` finds
//! everything else that went wrong. A log has only what its process saw, so each [`Finding`] comes with the lines that show it.
//!
//! Lines are ordered by the times in them. Nothing corrects for clocks that differ.

mod election;
mod finding;
pub mod kind;
pub mod line;
mod trouble;

pub use finding::{Cause, Finding};
pub use kind::Kind;
pub use line::Line;

use crate::base::order::sort_by_key;
use crate::base::small::SmallMap;
use crate::base::{Term, Text, Time, pasted::decode};
use crate::insight::spans::MemberState;
use std::{cmp::Reverse, ops::Range};

/// The logs of a cluster, and what they show.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Incident {
    /// The members whose logs are here.
    pub members: Vec<Member>,
    /// The lines of all members, the oldest first. There's at least one.
    pub lines: Vec<Line>,
    /// What went wrong, the most serious first. Among equals, the newest comes first.
    pub findings: Vec<Finding>,
    /// The number of lines that aren't etcd's, or are from more members than we show.
    pub skipped: u64,
    /// The files that are so long that only their ends were read.
    pub shortened: Vec<String>,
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

/// Returns true if a file has a line of an etcd near its beginning.
pub fn is_log(bytes: &[u8]) -> bool {
    let start = decode(&bytes[..bytes.len().min(START_BYTES)]);
    // the values in a database or a write-ahead log may be log lines, but these files begin with numbers
    !start.bytes().take(8).any(|byte| byte == 0)
        && start.lines().any(|text| Line::parse(text).is_some())
}

impl Incident {
    /// Reads log files, each with its name. A member may have several files, and a file may have several members.
    ///
    /// # Errors
    /// If no line can be read.
    pub fn read(files: &[(String, Vec<u8>)]) -> Result<Incident, Text> {
        let mut incident = Incident::default();
        for (name, bytes) in files {
            let start = bytes.len().saturating_sub(BYTES_MAX / files.len());
            if start > 0 {
                incident.shortened.push(name.clone());
            }
            incident.read_file(name, &decode(&bytes[start..]));
        }
        if incident.lines.is_empty() {
            return Err(text!("line 1 and all lines after it lack etcd's time, level or message"));
        }
        sort_by_key(&mut incident.lines, |line| line.at);
        // files may overlap
        incident.lines.dedup();
        incident.sort_members();
        incident.findings = election::findings(&incident);
        incident.findings.extend(trouble::findings(&incident));
        sort_by_key(&mut incident.findings, |it| (it.rank(), Reverse(it.at)));
        incident.find_roles();
        Ok(incident)
    }

    /// Returns the one sentence that says what happened.
    pub fn headline(&self) -> Text {
        let quiet = || text!("These logs show no lost leader, no alarm and no slow disk.");
        self.findings.first().map_or_else(quiet, |finding| finding.sentence.clone())
    }

    /// Returns the indexes of the lines between two times, including both.
    pub fn between(&self, from: Time, to: Time) -> Range<usize> {
        let start = self.lines.partition_point(|line| line.at < from);
        start..self.lines.partition_point(|line| line.at <= to).max(start)
    }

    fn member_with(&self, id: &str) -> Option<usize> {
        self.members.iter().position(|member| member.id == id)
    }

    /// Returns a member's name, or its ID if its log isn't here.
    fn name_of(&self, id: &str) -> String {
        self.member_with(id).map_or_else(|| brief(id), |at| self.members[at].name.clone())
    }

    fn read_file(&mut self, file: &str, text: &str) {
        let mut sources: SmallMap<String, Source> = SmallMap::new();
        for text in text.lines().filter(|text| !text.trim().is_empty()) {
            let has_room =
                |name: &String| sources.len() < MEMBERS_MAX || sources.contains_key(name);
            let Some((name, line)) = Line::parse(text).filter(|(name, _)| has_room(name)) else {
                self.skipped += 1;
                continue;
            };
            let fallback = brief(if name.is_empty() { file_name(file) } else { &name });
            let source =
                sources.get_or_insert_with(name, || Source { fallback, ..Source::default() });
            // files may have been joined, so a new process may be another member
            source.is_known &= line.kind != Kind::Started;
            if let Some(id) = line.own_id() {
                (source.id, source.is_known) = (brief(id), true);
            }
            source.waiting.push(line);
            if source.is_known {
                self.take_lines(source);
            }
        }
        sources.values_mut().for_each(|source| self.take_lines(source));
    }

    /// Gives a source's waiting lines to its member.
    fn take_lines(&mut self, source: &mut Source) {
        let is_same =
            |it: &Member| it.id == source.id && (!it.id.is_empty() || it.name == source.fallback);
        let at = self.members.iter().position(is_same).unwrap_or(self.members.len());
        if at == MEMBERS_MAX {
            self.skipped += source.waiting.drain(..).count() as u64;
        } else if at == self.members.len() && !source.waiting.is_empty() {
            let (id, name) = (source.id.clone(), source.fallback.clone());
            self.members.push(Member { id, name, ..Member::default() });
        }
        for line in source.waiting.drain(..) {
            let member = &mut self.members[at];
            member.last = member.last.max(line.at);
            if let Some(name) = line.own_name() {
                member.name = brief(name);
            }
            self.lines.push(Line { member: at, ..line });
        }
    }

    /// Sorts the members by name. Members with the same name get their IDs added.
    fn sort_members(&mut self) {
        let mut order: Vec<usize> = (0..self.members.len()).collect();
        sort_by_key(&mut order, |at| &self.members[*at].name);
        for line in &mut self.lines {
            line.member = order.iter().position(|at| *at == line.member).unwrap_or(0);
        }
        let distinct = |at: usize| {
            let mut member = self.members[at].clone();
            if self.members.iter().filter(|other| other.name == member.name).count() > 1 {
                member.name = format!("{} {}", member.name, member.id);
            }
            member
        };
        self.members = order.into_iter().map(distinct).collect();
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
        self.members.iter_mut().for_each(|it| sort_by_key(&mut it.roles, |role| role.from));
    }
}

/// The lines of a file that have the same machine or container in their prefix.
#[derive(Default)]
struct Source {
    /// The name for a member whose lines don't have one.
    fallback: String,
    /// The last ID that a line had.
    id: String,
    /// False from the start of a process until it logs its ID.
    is_known: bool,
    waiting: Vec<Line>,
}

fn file_name(path: &str) -> &str {
    path.strip_suffix(".log").unwrap_or(path)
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
const MEMBERS_MAX: usize = 24;
/// A log has a line of etcd within this many bytes.
const START_BYTES: usize = 64 << 10;
