//! One member's Raft state as its close-up shows it: everything in Raft's `Status`, how far its
//! log is saved, committed and applied, and what the member waits for. The voters and their answers
//! are in `group`.

use super::{
    entry::EntryContent,
    frame::Role,
    group::{self, Group, PeerProgress, Tally, Transfer, WaitingRead},
};
use engine::{
    base::{Index, Name, Names, Term},
    raft::{self, EntryId, Raft, RaftLog},
    sim::{Machine, World},
    timeline::Timeline,
};

/// The Raft panel.
#[derive(Clone, PartialEq, Debug)]
pub struct RaftView {
    pub id: Name,
    pub role: Role,
    pub learner: bool,
    pub term: Term,
    /// An empty name if the member hasn't voted.
    pub vote: Name,
    /// An empty name if the member knows no leader.
    pub lead: Name,
    /// The index of the first entry that is still in the log.
    pub first: Index,
    /// The last entry that the latest snapshot covers; index 0 if there's no snapshot.
    pub snapshot: EntryId,
    /// The index of a snapshot from the leader that isn't on disk yet; 0 for none.
    pub restoring: Index,
    pub applied: Index,
    pub commit: Index,
    /// The last index that is on disk, synced.
    pub stable: Index,
    pub last: Index,
    pub timers: Timers,
    pub group: Group,
    pub leading: Option<Leading>,
    /// A window of the log.
    pub log: Vec<LogEntry>,
    /// The votes, while the member campaigns.
    pub tally: Option<Tally>,
}

/// The state that only a leader keeps.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Leading {
    /// Sorted by ID, with the leader itself.
    pub peers: Vec<PeerProgress>,
    /// Linearizable reads that wait for a quorum.
    pub reads: Vec<WaitingRead>,
    pub transfer: Option<Transfer>,
    /// The leader accepts no configuration change before it has applied this entry.
    pub pending_conf: Index,
    /// The size of the proposals that aren't applied yet, in bytes.
    pub uncommitted: u64,
}

/// Raft's timers, counted in ticks. `elapsed` counts since the last message from a leader, or, at a
/// leader, since it last checked its quorum.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Timers {
    pub elapsed: u64,
    /// At a leader: the number of ticks between two checks of the quorum.
    pub election: u64,
    /// The election timeout, drawn at random for each term: after this many ticks, a follower campaigns.
    pub randomized: u64,
    /// At a leader: ticks since its last heartbeat, and between two heartbeats.
    pub heartbeat: (u64, u64),
    /// The length of one tick in milliseconds.
    pub tick_ms: u64,
}

/// One entry of the log.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct LogEntry {
    pub index: Index,
    pub term: Term,
    pub content: EntryContent,
    /// The store's revision that the entry made, if it made one.
    pub revision: Option<i64>,
}

/// How far an entry has come, the furthest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Reached {
    Applied,
    Committed,
    /// On this member's disk.
    Saved,
    /// In memory only.
    Volatile,
}

/// Entries of the log shown at once.
pub const ENTRIES: u64 = 16;

impl Reached {
    pub fn new(index: Index, [applied, commit, stable]: [Index; 3]) -> Reached {
        match index {
            i if i <= applied => Reached::Applied,
            i if i <= commit => Reached::Committed,
            i if i <= stable => Reached::Saved,
            _ => Reached::Volatile,
        }
    }
}

impl RaftView {
    /// Reads the state of a machine's process, or returns None while it's down. `log_to` is the
    /// last entry shown.
    pub fn new(world: &World, machine: &Machine, log_to: Option<Index>) -> Option<RaftView> {
        let server = machine.server.as_ref()?;
        let mut view = RaftView::of_raft(&server.raft().raft, &world.names(), log_to);
        view.applied = server.applied();
        view.timers.tick_ms = world.scenario().timings.heartbeat.us() / 1000;
        Some(view)
    }

    /// Reads the same state and adds the revisions that the entries made.
    pub fn at(timeline: &Timeline, machine: &Machine, log_to: Option<Index>) -> Option<RaftView> {
        let mut view = RaftView::new(timeline.world(), machine, log_to)?;
        for entry in &mut view.log {
            entry.revision =
                timeline.revision_of(entry.index).filter(|_| entry.index <= view.applied);
        }
        Some(view)
    }

    /// Reads the state of a Raft instance. A tick is taken as 100 ms.
    pub fn of_raft(raft: &Raft, names: &Names, log_to: Option<Index>) -> RaftView {
        let log = &raft.raft_log;
        let snapshot = &log.storage.snapshot().metadata;
        let leads = raft.role == raft::Role::Leader;
        RaftView {
            id: names.name(raft.id),
            role: Role::from_raft(raft.role),
            learner: raft.is_learner,
            term: raft.term,
            vote: names.name(raft.vote),
            lead: names.name(raft.lead),
            first: log.first_index(),
            snapshot: EntryId { term: snapshot.term, index: snapshot.index },
            restoring: log.unstable.snapshot.as_ref().map_or(0, |s| s.metadata.index),
            applied: log.applied,
            commit: log.committed,
            stable: log.stable_index(),
            last: log.last_index(),
            timers: Timers {
                elapsed: raft.election_elapsed.into(),
                election: raft.config.election_tick.into(),
                randomized: raft.randomized_election_timeout.into(),
                heartbeat: (raft.heartbeat_elapsed.into(), raft.config.heartbeat_tick.into()),
                tick_ms: 100,
            },
            group: Group::new(raft, names),
            leading: leads.then(|| Leading {
                peers: group::peers(raft, names),
                reads: group::reads(raft, names),
                transfer: group::transfer(raft, names),
                pending_conf: raft.pending_conf_index,
                uncommitted: raft.uncommitted_size,
            }),
            log: entries(log, names, log_to),
            tally: group::tally(raft, names),
        }
    }

    /// Returns how far the entry at `index` has come at this member.
    pub fn reached(&self, index: Index) -> Reached {
        Reached::new(index, [self.applied, self.commit, self.stable])
    }
}

fn entries(log: &RaftLog, names: &Names, to: Option<Index>) -> Vec<LogEntry> {
    let (first, last) = (log.first_index(), log.last_index());
    if last < first {
        return Vec::new();
    }
    let to = to.unwrap_or(last).clamp((first + ENTRIES - 1).min(last), last);
    let from = (to + 1).saturating_sub(ENTRIES).max(first);
    let shown = (from..=to).filter_map(|index| log.entry(index).ok());
    let shown = shown.map(|found| LogEntry {
        index: found.index,
        term: found.term,
        content: EntryContent::new(names, found),
        revision: None,
    });
    shown.collect()
}
