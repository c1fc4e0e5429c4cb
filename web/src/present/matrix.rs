//! The logs of all members side by side, members × indices: which entry is where, and how safe it
//! is there. For a member that isn't running, the log is what its disk has kept. Only a window of
//! the indices is read, so a long log costs no more than a short one. Entries on which the logs
//! agree are folded.

use super::{entry::EntryContent, frame::Role, inspect::Options, raft::Reached};
use engine::{
    base::{Index, MachineId, Names, Term},
    insight::member_log::MemberLog as Log,
    raft::EntryType,
    sim::World,
};
use std::rc::Rc;

/// The log matrix.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct MatrixView {
    /// The range of indices that is shown.
    pub from: Index,
    pub to: Index,
    /// The first and the last entry that any member still has.
    pub first: Index,
    pub last: Index,
    /// The entries before `from` are hidden because the logs don't differ there.
    pub is_folded: bool,
    /// The member that is open.
    pub member: MachineId,
    /// The leader whose Progress the rows show; `NOWHERE` if there's no leader.
    pub leader: MachineId,
    pub rows: Vec<Rc<Row>>,
    pub picked: Option<Picked>,
}

/// One member's log.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub id: MachineId,
    pub role: Role,
    pub term: Term,
    pub learner: bool,
    /// None if the member isn't running and its disk wasn't read.
    pub marks: Option<Marks>,
    /// One cell for each index shown.
    pub cells: Vec<Cell>,
    /// The contents of the last entries, if the logs differ there.
    pub contents: Vec<(Index, EntryContent)>,
}

/// How far a log has come.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Marks {
    /// 0 while the member isn't running, because the applied index is only in memory.
    pub applied: Index,
    pub commit: Index,
    pub stable: Index,
    pub last: Index,
    /// The index of the latest snapshot; 0 if there is none.
    pub snapshot: Index,
    /// The member's Progress at the leader: match and next.
    pub progress: Option<(Index, Index)>,
}

/// One index of one log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cell {
    Absent,
    /// The entry was compacted, and a snapshot covers it.
    Compacted,
    Entry {
        term: Term,
        committed: bool,
        /// True if the entry is on this member's disk.
        durable: bool,
    },
}

/// The entry that is selected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Picked {
    pub member: MachineId,
    pub index: Index,
    pub term: Term,
    pub entry_type: EntryType,
    pub content: EntryContent,
    /// What each member has at this index.
    pub places: Vec<(MachineId, EntryAtMember)>,
}

/// What a member has at an entry's index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryAtMember {
    Same(Reached),
    /// A different entry, with this term.
    Other(Term),
    /// A snapshot that covers the index.
    Snapshot,
    Missing,
    /// The member isn't running, and its disk wasn't read.
    Unknown,
}

/// Indices shown at once.
pub const COLUMNS: u64 = 40;
/// How many of the newest entries are shown even if all logs have them.
const NEWEST: u64 = 8;
/// The most columns for which the entries' contents are shown where the logs differ. With more
/// columns, only the terms are shown.
const TOLD: u64 = 6;

impl MatrixView {
    /// Builds the matrix of all logs. `member` is the one that is open.
    pub fn new(world: &World, member: MachineId, options: &Options) -> MatrixView {
        let logs: Vec<(MachineId, Log)> = world.machines().map(|m| (m.id, Log::new(m))).collect();
        let known = || logs.iter().filter(|(_, log)| !matches!(log, Log::Unread));
        let first = known().map(|(_, log)| log.first()).min().unwrap_or(1);
        let last = known().map(|(_, log)| log.last()).max().unwrap_or(0);
        // if anything is compacted, include one compacted index, so that the visitor can see it
        let start = first.saturating_sub(1).max(1);
        let to = options.logs_to.unwrap_or(last).clamp((start + COLUMNS - 1).min(last), last);
        let from = (to + 1).saturating_sub(COLUMNS).max(start);
        let conflict = conflict(&logs, from..=last);
        let is_shared = |index: &Index| is_shared(&logs, *index);
        let folded = match conflict {
            Some((_, index)) => index,
            None => (from..(last + 1).saturating_sub(NEWEST))
                .take_while(is_shared)
                .last()
                .map_or(from, |it| it + 1),
        };
        let is_folded = options.logs_to.is_none() && folded > from + 1;
        let from = if is_folded { folded } else { from };
        let entry = options.entry.or(conflict);
        let names = world.names();
        let told = conflict.filter(|_| is_folded && to - from < TOLD).map(|_| &names);
        let leader = world.leader().unwrap_or_default();
        let rows = logs
            .iter()
            .map(|(id, log)| Rc::new(row(*id, log, leading(world, leader, *id), from..=to, told)));
        MatrixView {
            from,
            to,
            first,
            last,
            is_folded,
            member,
            leader,
            rows: rows.collect(),
            picked: entry.and_then(|(id, index)| picked(world, &logs, id, index)),
        }
    }
}

/// Returns true if all running members have the same entry at this index and know that it's committed.
fn is_shared(logs: &[(MachineId, Log)], index: Index) -> bool {
    let running = logs.iter().filter(|(_, log)| matches!(log, Log::Live(_)));
    let mut terms = running.map(|(_, log)| {
        let is_committed = marks(log, None).is_some_and(|marks| index <= marks.commit);
        log.entry(index).filter(|_| is_committed).map(|entry| entry.term)
    });
    let first = terms.next().flatten();
    first.is_some() && terms.all(|term| term == first)
}

/// Finds the first index at which two logs have entries of different terms. Returns it with the
/// second of these members.
fn conflict(
    logs: &[(MachineId, Log)],
    shown: std::ops::RangeInclusive<Index>,
) -> Option<(MachineId, Index)> {
    shown.into_iter().find_map(|index| {
        let mut terms = logs.iter().filter_map(|(id, log)| Some((*id, log.entry(index)?.term)));
        let (_, first) = terms.next()?;
        terms.find(|(_, term)| *term != first).map(|(id, _)| (id, index))
    })
}

fn marks(log: &Log, progress: Option<(Index, Index)>) -> Option<Marks> {
    let last = log.last();
    Some(match log {
        Log::Live(server) => {
            let raft_log = &server.raft().raft.raft_log;
            Marks {
                applied: server.applied(),
                commit: raft_log.committed,
                stable: raft_log.stable_index(),
                last,
                snapshot: raft_log.storage.snapshot().metadata.index,
                progress,
            }
        }
        Log::Disk(start, read) => {
            let commit = read.hard_state.commit;
            Marks { applied: 0, commit, stable: last, last, snapshot: *start, progress }
        }
        Log::Unread => return None,
    })
}

/// Returns match and next from the leader's Progress for a member.
fn leading(world: &World, leader: MachineId, id: MachineId) -> Option<(Index, Index)> {
    let raft = &world.machine(leader)?.server.as_ref()?.raft().raft;
    raft.tracker.get(world.member_at(id)).map(|progress| (progress.matched, progress.next))
}

fn row(
    id: MachineId,
    log: &Log,
    progress: Option<(Index, Index)>,
    shown: std::ops::RangeInclusive<Index>,
    told: Option<&Names>,
) -> Row {
    let marks = marks(log, progress);
    let raft = match log {
        Log::Live(server) => Some(&server.raft().raft),
        Log::Disk(..) | Log::Unread => None,
    };
    let first = log.first();
    let cell = |index: Index| match log.entry(index) {
        _ if index < first => Cell::Compacted,
        None => Cell::Absent,
        Some(entry) => Cell::Entry {
            term: entry.term,
            committed: marks.is_some_and(|marks| index <= marks.commit),
            durable: marks.is_some_and(|marks| index <= marks.stable),
        },
    };
    Row {
        id,
        role: raft.map_or(Role::Crashed, |raft| Role::from_raft(raft.role)),
        term: raft.map_or(0, |raft| raft.term),
        learner: raft.is_some_and(|raft| raft.is_learner),
        marks,
        contents: told.map_or(Vec::new(), |names| contents(names, log, shown.clone())),
        cells: if marks.is_some() { shown.map(cell).collect() } else { Vec::new() },
    }
}

fn contents(
    names: &Names,
    log: &Log,
    shown: std::ops::RangeInclusive<Index>,
) -> Vec<(Index, EntryContent)> {
    let content = |index| Some((index, EntryContent::new(names, log.entry(index)?)));
    shown.filter_map(content).collect()
}

fn picked(
    world: &World,
    logs: &[(MachineId, Log)],
    member: MachineId,
    index: Index,
) -> Option<Picked> {
    let (_, log) = logs.iter().find(|(id, _)| *id == member)?;
    let found = log.entry(index)?;
    let places = logs.iter().map(|(id, log)| (*id, place(log, index, found.term)));
    Some(Picked {
        member,
        index,
        term: found.term,
        entry_type: found.entry_type,
        content: EntryContent::new(&world.names(), found),
        places: places.collect(),
    })
}

fn place(log: &Log, index: Index, term: Term) -> EntryAtMember {
    let Some(marks) = marks(log, None) else { return EntryAtMember::Unknown };
    match log.entry(index) {
        _ if index < log.first() => EntryAtMember::Snapshot,
        None => EntryAtMember::Missing,
        Some(other) if other.term != term => EntryAtMember::Other(other.term),
        Some(_) => {
            EntryAtMember::Same(Reached::new(index, [marks.applied, marks.commit, marks.stable]))
        }
    }
}
