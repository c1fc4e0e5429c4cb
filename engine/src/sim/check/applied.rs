//! The entries that members have applied. They all share one history, until a member starts with
//! `--force-new-cluster` beside running ones. Its cluster then has a history of its own.
//!
//! ```text
//! old     8 put   9 put   10 empty
//! forced  8 put   9 put   10 remove   11 remove   12 empty
//! ```
//!
//! The first difference between the two is a broken promise, and it's reported once. A member that
//! joins later is only compared with its own cluster.

use super::{Found, Property, broken, states::States};
use crate::{
    base::{Digest, Index, MachineId, SharedVec, SmallMap, Term, Text},
    etcd::{
        raft::{Entry, EntryType},
        server::{EtcdServer, api::codec::written_id},
    },
    sim::MomentId,
};

/// An entry that a member has applied.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Committed {
    pub term: Term,
    pub fingerprint: u64,
    kind: EntryKind,
    /// The member that applied the entry first, and its term then. The entry was committed in that
    /// term or before.
    pub first: MachineId,
    pub known_in: Term,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum EntryKind {
    Empty,
    Write,
    ConfChange,
    Other,
}

/// What the members of one cluster have applied.
#[derive(Clone, Debug, Default)]
pub(super) struct History {
    pub entries: SharedVec<Committed>,
    /// The term of each entry, and a fingerprint that covers all entries up to it.
    pub chain: SharedVec<(Term, u64)>,
    pub states: States,
    /// The highest revision that a member has reached.
    pub revision: i64,
}

/// The history of a cluster that began with `--force-new-cluster`.
#[derive(Clone, Debug)]
struct Fork {
    history: History,
    /// The fork that it came from, if that wasn't the first history.
    parent: Option<MomentId>,
    /// How many entries the parent had at the forced start.
    inherited: usize,
    /// How many entries are known to equal the parent's; `None` once a difference is reported.
    common: Option<usize>,
}

/// The histories of all clusters. A fork is known by the moment of its forced start.
#[derive(Clone, Debug, Default)]
pub(super) struct Histories {
    /// The last entry from before the observed history. Entries up to here were never seen.
    pub before: Index,
    first: History,
    forks: SmallMap<MomentId, Fork>,
    /// The machines that belong to a fork.
    forked: SmallMap<MachineId, MomentId>,
}

impl EntryKind {
    fn of(entry: &Entry) -> EntryKind {
        match entry.entry_type {
            EntryType::ConfChange | EntryType::ConfChangeV2 => EntryKind::ConfChange,
            EntryType::Normal if entry.data.is_empty() => EntryKind::Empty,
            EntryType::Normal if written_id(entry).is_some() => EntryKind::Write,
            EntryType::Normal => EntryKind::Other,
        }
    }

    fn name(self) -> Text {
        match self {
            EntryKind::Empty => text!("the empty entry of an election"),
            EntryKind::Write => text!("a write"),
            EntryKind::ConfChange => text!("a change of members"),
            EntryKind::Other => text!("an entry that changes no key"),
        }
    }
}

impl History {
    /// Adds an entry that a member is the first to apply.
    pub(crate) fn push(&mut self, entry: &Entry, first: MachineId, known_in: Term) {
        let (term, kind, fingerprint) =
            (entry.term, EntryKind::of(entry), Digest::fingerprint(entry));
        self.entries.push(Committed { term, fingerprint, kind, first, known_in });
        let link = (self.chain.last().map_or(0, |(_, link)| *link), fingerprint);
        self.chain.push((term, Digest::fingerprint(&link)));
    }
}

impl Histories {
    /// The position of an entry in a history. Earlier entries get the position of the first one.
    pub(crate) fn place(&self, index: Index) -> usize {
        index.saturating_sub(self.before + 1) as usize
    }

    /// The history of a machine's cluster.
    pub(crate) fn of(&self, id: MachineId) -> &History {
        self.get(self.forked.get(&id).copied())
    }

    pub(crate) fn of_mut(&mut self, id: MachineId) -> &mut History {
        let fork = self.forked.get(&id).and_then(|forced_at| self.forks.get_mut(forced_at));
        fork.map_or(&mut self.first, |fork| &mut fork.history)
    }

    /// The history that has got furthest.
    pub(crate) fn longest(&self) -> &History {
        let forks = self.forks.values().map(|fork| &fork.history);
        forks.fold(&self.first, |a, b| if b.entries.len() > a.entries.len() { b } else { a })
    }

    fn get(&self, fork: Option<MomentId>) -> &History {
        fork.and_then(|it| self.forks.get(&it)).map_or(&self.first, |fork| &fork.history)
    }

    /// Notes the cluster of a machine. A forced start that hasn't been seen yet begins a fork.
    pub(crate) fn assign(
        &mut self,
        id: MachineId,
        server: &EtcdServer,
        forced_at: Option<MomentId>,
    ) {
        let Some(forced_at) = forced_at else {
            self.forked.remove(&id);
            return;
        };
        let parent = self.forked.insert(id, forced_at);
        if self.forks.get(&forced_at).is_some() {
            return;
        }

        // the fork keeps the entries that are still in the member's log, or in its snapshot
        let (old, log) = (self.get(parent), &server.raft().raft.raft_log);
        let is_kept = |index: &Index| {
            let applied = old.entries.get(self.place(*index)).map(|it| it.fingerprint);
            log.entry(*index).is_ok_and(|entry| Some(Digest::fingerprint(entry)) == applied)
        };
        let first = log.first_index().max(self.before + 1);
        let last = first - 1 + (first..=log.last_index()).take_while(is_kept).count() as Index;
        let common = self.place(last + 1).min(old.entries.len());

        let (mut entries, mut chain) = (old.entries.clone(), old.chain.clone());
        entries.truncate(common);
        chain.truncate(common);
        let history = History { entries, chain, states: old.states.up_to(last), revision: 0 };
        let fork = Fork { history, parent, inherited: old.entries.len(), common: Some(common) };
        self.forks.insert(forced_at, fork);
    }

    /// Reports the first entry in which a fork differs from its parent. `server` is the member
    /// that has just applied entries.
    pub(crate) fn compare_forks(&mut self, server: &EtcdServer, found: &mut Found) {
        let forks: Vec<MomentId> = self.forks.keys().copied().collect();
        for forced_at in forks {
            let common =
                self.forks.get(&forced_at).and_then(|it| self.compare_fork(it, server, found));
            if let Some(fork) = self.forks.get_mut(&forced_at) {
                fork.common = common;
            }
        }
    }

    /// Returns how many entries a fork and its parent have in common, unless they differ.
    fn compare_fork(&self, fork: &Fork, server: &EtcdServer, found: &mut Found) -> Option<usize> {
        let (old, new) = (&self.get(fork.parent).entries, &fork.history.entries);
        let end = old.len().min(new.len());
        for place in fork.common?..end {
            let (had, has) = (old.get(place)?, new.get(place)?);
            if had.fingerprint == has.fingerprint {
                continue;
            }
            let index = self.before + 1 + place as Index;
            broken(found, Property::StateMachineSafety, || {
                if place >= fork.inherited {
                    return difference(had, index, has.first, has.term);
                }
                text!(
                    "{} had applied entry {} of term {}, {}. --force-new-cluster on {} replaced it \
                     with {}, and {}",
                    had.first,
                    index,
                    had.term,
                    had.kind.name(),
                    has.first,
                    has.kind.name(),
                    self.loss(fork, place, server)
                )
            });
            return None;
        }
        Some(end)
    }

    /// Says what became of the keys when a forced member replaced the entries from `place` on.
    fn loss(&self, fork: &Fork, place: usize, server: &EtcdServer) -> Text {
        let old = self.get(fork.parent);
        let revision = server.store().revision();
        if revision < old.revision {
            return text!("the changes to keys after revision {} were lost", revision);
        }

        // 3.5.16 drops entries from the log even if the database has them
        let index = self.before + 1 + place as Index;
        let mut replaced = (place..fork.inherited).filter_map(|at| old.entries.get(at));
        let has_write = replaced.any(|entry| entry.kind == EntryKind::Write);
        if has_write
            && server.consistent_index() >= index
            && !server.release().forces_after_database()
        {
            return text!(
                "a write may now be only in its database, where a new member won't get it"
            );
        }
        text!("no key was lost")
    }
}

/// Returns the proof that a member has applied another entry than the history has.
pub(super) fn difference(had: &Committed, index: Index, member: MachineId, term: Term) -> Text {
    text!(
        "{} applied an entry of term {} at index {}; {} applied a different one, of term {}",
        had.first,
        had.term,
        index,
        member,
        term
    )
}
