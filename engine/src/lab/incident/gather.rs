//! Finds out which member each line of a file belongs to.

use super::{
    Incident, Kind, Line, Member, brief,
    form::{Parts, Record, records},
    kind::Weight,
    known::Known,
    mend,
};
use crate::base::{Time, stable_sort::Order};
use std::collections::BTreeMap;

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

/// Where a line comes from, according to its prefix.
#[derive(Clone, PartialEq)]
struct Origin {
    source: String,
    program: String,
}

/// A line that may be etcd's.
struct Candidate {
    origin: Origin,
    line: Line,
    /// The time in the prefix.
    received: Option<Time>,
    is_crash: bool,
    /// In 3.4, raft has a logger of its own.
    is_rafts: bool,
    /// The line has a logger's level or file.
    is_logged: bool,
    /// The line has one of etcd's messages or source files.
    is_etcds: bool,
}

impl Incident {
    pub(super) fn read_file(&mut self, file: &str, text: &str, known: &Known<'static>) {
        let mut sources: BTreeMap<String, Source> = BTreeMap::new();
        let candidates = self.candidates(text, known);
        for (name, line) in self.of_etcd(candidates) {
            if sources.len() == MEMBERS_MAX && !sources.contains_key(&name) {
                self.skipped += 1;
                continue;
            }
            let file = file.strip_suffix(".log").unwrap_or(file);
            let fallback = brief(if name.is_empty() { file } else { &name });
            let source =
                sources.entry(name).or_insert_with(|| Source { fallback, ..Source::default() });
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

    /// Returns the lines that have a form of etcd's, and counts the others.
    fn candidates(&mut self, text: &str, known: &Known<'static>) -> Vec<Candidate> {
        let mut all: Vec<Candidate> = Vec::new();
        for record in mend::lines(text).flat_map(|line| records(&line)) {
            self.damaged += u64::from(matches!(record, Record::Damaged(_)));
            match record {
                Record::Line(parts) => {
                    // a crash only has the time of its prefix, which may lack the year
                    let is_timeless = parts.at.is_none() || parts.is_crash;
                    let mut next = Candidate::new(parts, known);
                    if let Some(last) = all.last().filter(|_| is_timeless) {
                        next.line.at = Time(last.line.at.us() + 1);
                    }
                    all.push(next);
                }
                Record::Damaged(text) | Record::Other(text) => {
                    self.skipped += 1;
                    if self.stray.is_none() {
                        let trouble =
                            known.find(&text, "").into_iter().find(|it| it.kind != Kind::Other);
                        let trouble = trouble.filter(|it| {
                            it.weight > Weight::Vague && super::trouble::cause(it.kind).is_some()
                        });
                        self.stray =
                            trouble.map(|it| (super::form::shortened(&text, 220), it.entry));
                    }
                }
            }
        }
        all
    }

    /// Leaves out the lines of other programs that have the same logger, or that crashed on the same machine. If nothing else is
    /// there, all lines count.
    fn of_etcd(&mut self, mut all: Vec<Candidate>) -> Vec<(String, Line)> {
        adopt_journal_lines(&mut all);

        let members = origins(&all, |it| it.is_etcds && !it.is_crash);
        let is_kept = |it: &Candidate| {
            let is_named = it.is_crash
                && (it.origin.source.contains("etcd") || it.origin.program.contains("etcd"));
            let is_members = members.is_empty() || members.contains(&it.origin);
            is_named || (is_members && (it.is_logged || it.is_etcds))
        };
        let (count, has_any) = (all.len(), all.iter().any(is_kept));
        let kept: Vec<_> = all
            .into_iter()
            .filter(|it| !has_any || is_kept(it))
            .map(|it| (it.origin.source, it.line))
            .collect();
        self.skipped += (count - kept.len()) as u64;
        kept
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
    pub(super) fn sort_members(&mut self) {
        let mut order: Vec<usize> = (0..self.members.len()).collect();
        order.order_by_key(|at| &self.members[*at].name);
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
}

/// Up to 3.4, etcd gives the journal only its message. All lines of such a process are etcd's, whether or not the table has them.
fn adopt_journal_lines(all: &mut Vec<Candidate>) {
    // beside a logger, or under another name, unknown lines may be those of a script that starts etcd
    let with_logger = origins(all, |it| it.is_logged && !it.is_crash && !it.is_rafts);
    let journals = origins(all, |it| {
        let program = &it.origin.program;
        let is_etcd = program == "etcd" || (program.ends_with("etcd") && it.is_etcds);
        is_etcd && !it.is_logged && !with_logger.contains(&it.origin)
    });

    let mut has_crashed = vec![false; journals.len()];
    all.retain_mut(|it| {
        let Some(at) = journals.iter().position(|origin| *origin == it.origin) else { return true };
        // a stack trace or the usage follows a crash, and is a part of it
        if has_crashed[at] && !it.is_logged && !it.is_etcds {
            return false;
        }
        has_crashed[at] = it.is_crash;
        it.is_etcds = true;
        // raft's lines have a year and the prefix may have none, which would sort them after all others
        it.line.at = it.received.unwrap_or(it.line.at);
        true
    });
}

/// Returns the first origins that have such a line.
fn origins(all: &[Candidate], fits: impl Fn(&Candidate) -> bool) -> Vec<Origin> {
    let mut origins: Vec<Origin> = Vec::new();
    for it in all.iter().filter(|it| fits(it)) {
        if origins.len() <= MEMBERS_MAX && !origins.contains(&it.origin) {
            origins.push(it.origin.clone());
        }
    }
    origins
}

impl Candidate {
    fn new(parts: Parts, known: &Known<'static>) -> Candidate {
        let origin = Origin { source: parts.source.clone(), program: parts.program.clone() };
        let (is_crash, received) = (parts.is_crash, parts.received);
        let is_logged = parts.level.is_some() || !parts.caller.is_empty() || parts.is_cut;
        let has_file = PACKAGES.contains(&parts.caller.split('/').next().unwrap_or_default());
        let is_rafts = parts.caller == "raft";
        let (line, has_message) = Line::new(parts, known);
        let is_etcds = has_file || has_message;
        Candidate { origin, line, received, is_crash, is_rafts, is_logged, is_etcds }
    }
}

const MEMBERS_MAX: usize = 24;
/// The folders of etcd's source that log the most.
const PACKAGES: [&str; 10] = [
    "etcdserver",
    "etcdmain",
    "embed",
    "rafthttp",
    "mvcc",
    "wal",
    "membership",
    "v3rpc",
    "traceutil",
    "etcdhttp",
];
