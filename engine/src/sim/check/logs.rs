//! The raft properties: which member led when, and what's in the logs.

use super::{
    Found, Property,
    applied::{Histories, difference},
    broken,
};
use crate::{
    base::{Digest, Index, MachineId, NodeId, SharedVec, SmallMap, SmallSet, Term},
    etcd::server::EtcdServer,
    sim::{Machine, MomentId},
};
use std::collections::BTreeMap;

/// What was seen of all logs so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Logs {
    /// The leader of each term.
    leaders: BTreeMap<Term, (NodeId, MachineId)>,
    /// Members that led a term that already had a leader.
    rivals: Vec<(Term, NodeId)>,
    /// Each member's log when it was last looked at.
    members: SmallMap<MachineId, MemberHistory>,
    applied: Histories,
    /// Members that were removed. They may have another history.
    removed: SmallSet<NodeId>,
}

#[derive(Clone, Debug, Default)]
struct MemberHistory {
    node: NodeId,
    incarnation: u32,
    applied: Index,
    /// Fingerprints of the log's entries, by index like the history's. Each one covers all entries before it, so two logs that
    /// agree in one fingerprint agree in everything up to there. If a snapshot stands for entries that were never seen here,
    /// their fingerprints are those of the shared history.
    chain: SharedVec<(Term, u64)>,
    /// The term in which the member was last seen leading.
    led: Option<Term>,
}

impl Logs {
    /// Notes when a member's cluster began with `--force-new-cluster`, if it did.
    pub(super) fn assign(
        &mut self,
        id: MachineId,
        server: &EtcdServer,
        forced_at: Option<MomentId>,
    ) {
        self.applied.assign(id, server, forced_at);
    }

    /// Looks at one member.
    pub(crate) fn observe(&mut self, machine: &Machine, server: &EtcdServer, found: &mut Found) {
        let id = machine.id;
        if self.members.is_empty() && self.applied.longest().entries.is_empty() {
            self.applied.before = server.raft().raft.raft_log.first_index() - 1;
        }
        let mut seen = self.members.remove(&id).unwrap_or_default();
        if seen.incarnation != machine.incarnation {
            // A crash may lose what wasn't synced, so the log is read again from the start.
            seen = MemberHistory { incarnation: machine.incarnation, ..MemberHistory::default() };
        }
        seen.node = server.id();
        if server.cluster().removed().len() > self.removed.len() {
            self.removed.extend(server.cluster().removed());
        }
        let leads = server.is_leader();
        let led_before = seen.led == Some(server.term());
        let changed = self.follow_log(machine, server, &mut seen, leads && led_before, found);
        if leads && !led_before {
            self.new_leader(machine, server, &seen, found);
        }
        seen.led = leads.then(|| server.term());
        self.follow_history(machine, server, &mut seen, found);
        if changed {
            self.compare(id, &seen, found);
        }
        self.applied.of_mut(id).states.observe(machine, server, found);
        self.members.insert(id, seen);
    }

    /// Takes over what's new in the member's log. Returns true if the log has changed.
    fn follow_log(
        &self,
        machine: &Machine,
        server: &EtcdServer,
        seen: &mut MemberHistory,
        same_leader: bool,
        found: &mut Found,
    ) -> bool {
        let log = &server.raft().raft.raft_log;
        let last = log.last_index();
        let end = |seen: &MemberHistory| self.applied.before + seen.chain.len() as Index;
        let agrees = |seen: &MemberHistory, at: Index| {
            at <= self.applied.before
                || seen.chain.get(self.applied.place(at)).map(|e| e.0) == log.term(at).ok()
        };
        let gone = log.first_index() - 1;
        if gone > end(seen) || !agrees(seen, gone) {
            self.begin_at_snapshot(machine, server, gone, seen, found);
        }
        let mut keep = last.min(end(seen));
        while !agrees(seen, keep) {
            keep -= 1;
        }
        let before = end(seen);
        if keep == last && keep == before {
            return false;
        }
        if same_leader && keep < before {
            broken(found, Property::LeaderAppendOnly, || {
                text!("{} leads term {} and dropped entry {}", machine.id, server.term(), keep + 1)
            });
        }
        seen.chain.truncate(self.applied.place(keep + 1));
        for index in keep.max(self.applied.before) + 1..=last {
            let Ok(entry) = log.entry(index) else { break };
            let link = (seen.chain.last().map_or(0, |e| e.1), Digest::fingerprint(entry));
            seen.chain.push((entry.term, Digest::fingerprint(&link)));
        }
        true
    }

    /// Handles a log that begins behind a snapshot at `gone`. A snapshot stands for committed entries only.
    fn begin_at_snapshot(
        &self,
        machine: &Machine,
        server: &EtcdServer,
        gone: Index,
        seen: &mut MemberHistory,
        found: &mut Found,
    ) {
        seen.chain = self.applied.of(machine.id).chain.clone();
        seen.chain.truncate(self.applied.place(gone + 1));
        let (id, have) = (machine.id, seen.chain.last().map(|entry| entry.0));
        let term = server.raft().raft.raft_log.term(gone).ok();
        if self.applied.before + seen.chain.len() as Index != gone || have != term {
            broken(found, Property::StateMachineSafety, || {
                text!(
                    "{} has a snapshot at entry {} that doesn't match what any member applied",
                    id,
                    gone
                )
            });
        }
    }

    fn new_leader(
        &mut self,
        machine: &Machine,
        server: &EtcdServer,
        seen: &MemberHistory,
        found: &mut Found,
    ) {
        let (id, term) = (machine.id, server.term());
        let (first, at) = *self.leaders.entry(term).or_insert_with(|| (server.id(), id));
        if first != server.id() {
            self.rivals.push((term, server.id()));
            broken(found, Property::ElectionSafety, || {
                text!("{} and {} both lead in term {}", at, id, term)
            });
        }
        // All members share one history, so a leader with the last entry of an earlier term has all entries before it. An entry
        // that was committed later isn't required, because the leader's votes may have been on their way for a long time.
        let history = &self.applied.of(id).entries;
        let due = (1..=history.len())
            .rev()
            .find(|at| history.get(at - 1).is_some_and(|entry| entry.known_in < term));
        let Some(place) = due else { return };
        let must = history.get(place - 1).map(|entry| entry.term);
        if seen.chain.get(place - 1).map(|entry| entry.0) != must {
            let index = self.applied.before + place as Index;
            broken(found, Property::LeaderCompleteness, || {
                text!(
                    "{} leads term {} without entry {}, which was already committed",
                    id,
                    term,
                    index
                )
            });
        }
    }

    fn follow_history(
        &mut self,
        machine: &Machine,
        server: &EtcdServer,
        seen: &mut MemberHistory,
        found: &mut Found,
    ) {
        let log = &server.raft().raft.raft_log;
        // Entries that a snapshot covers were applied by the member that took it.
        let first = log.first_index().max(seen.applied + 1).max(self.applied.before + 1);
        for index in first..=server.applied() {
            let Ok(entry) = log.entry(index) else { break };
            let place = self.applied.place(index);
            let history = self.applied.of_mut(machine.id);
            match history.entries.get(place) {
                None => history.push(entry, machine.id, server.term()),
                Some(had) if had.fingerprint != Digest::fingerprint(entry) => {
                    broken(found, Property::StateMachineSafety, || {
                        difference(had, index, machine.id, entry.term)
                    });
                }
                Some(_) => {}
            }
        }

        let history = self.applied.of_mut(machine.id);
        history.revision = history.revision.max(server.store().revision());
        self.applied.compare_forks(server, found);
        seen.applied = server.applied();
    }

    /// Forgets the log of a machine whose disk is empty.
    pub(crate) fn forget(&mut self, id: MachineId) {
        self.members.remove(&id);
    }

    /// Checks log matching against every other member.
    fn compare(&self, id: MachineId, seen: &MemberHistory, found: &mut Found) {
        let is_removed = |seen: &MemberHistory| self.removed.contains(&seen.node);
        for (other, theirs) in &self.members {
            if is_removed(seen) || is_removed(theirs) {
                continue;
            }
            let common = seen.chain.len().min(theirs.chain.len());
            // Up to the last index at which the terms agree, everything must agree.
            let last = (1..=common).rev().find_map(|at| {
                let pair = (seen.chain.get(at - 1)?, theirs.chain.get(at - 1)?);
                (pair.0.0 == pair.1.0).then_some((at, pair.0.1 == pair.1.1))
            });
            if let Some((place, false)) = last {
                let at = self.applied.before + place as Index;
                broken(found, Property::LogMatching, || {
                    text!(
                        "{} and {} have an entry of the same term at {}, but their logs differ up to there",
                        id,
                        other,
                        at
                    )
                });
            }
        }
    }

    /// The term of the entry that was applied at `index`.
    pub(crate) fn committed_term(&self, index: Index) -> Option<Term> {
        let history = &self.applied.longest().entries;
        let entry =
            (index > self.applied.before).then(|| history.get(self.applied.place(index)))?;
        entry.map(|entry| entry.term)
    }

    /// The leader of a term; the first one if there were two.
    pub(crate) fn leader_of(&self, term: Term) -> Option<NodeId> {
        self.leaders.get(&term).map(|(id, _)| *id)
    }

    /// Returns true if `id` led `term`.
    pub(crate) fn led(&self, term: Term, id: NodeId) -> bool {
        self.leader_of(term) == Some(id) || self.rivals.contains(&(term, id))
    }

    /// How many terms have had a leader.
    pub(crate) fn elections(&self) -> u64 {
        self.leaders.len() as u64
    }

    /// The last index that any member has applied.
    pub(crate) fn committed(&self) -> Index {
        self.applied.before + self.applied.longest().entries.len() as Index
    }
}
