//! Carried out at most once: a write that a client sent once is one entry of the history, and one entry makes one revision.
//!
//! The member that receives a write gives it a unique ID, and puts the ID into the entry. Some things may happen again, because
//! they get another ID or change nothing. If a client retries a read, the read gets a new ID, and so does a member that publishes
//! itself again. A read that went through the log changes nothing, and a member that restarts replays entries of the same
//! history. Two things can't happen: an entry that's proposed twice, and one that's applied twice.
//!
//! One case isn't judged. Etcd trusts its connections not to copy a proposal that a follower forwards to its leader. TCP copies
//! nothing, but raft would treat a copy as another proposal. This network can be told to copy packets. From then on, only writes
//! that a leader received itself must be a single entry. A write that it received before it led may have gone to another member
//! and come back.

use super::{Found, Property, broken};
use crate::{
    base::{CowTree, Index, MachineId, SmallMap},
    etcd::{
        raft::message::Entry,
        server::{EtcdServer, api::codec::written_id},
    },
    sim::{Machine, World},
};
use std::collections::BTreeSet;

/// The writes that were applied so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Once {
    /// The entry of each write.
    writes: CowTree<u64, Index>,
    /// The last entry of the history that was looked at.
    looked: Index,
    /// The network has been told to copy packets.
    copies: bool,
    /// Writes that a member received while it was the leader.
    own: BTreeSet<u64>,
    members: SmallMap<MachineId, Store>,
}

/// A member's store when it was last looked at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Store {
    incarnation: u32,
    carried_out: Index,
    revision: i64,
}

impl Once {
    /// The entry that contains a write, if any member has applied it.
    pub(crate) fn carried_out(&self, write: u64) -> Option<Index> {
        self.writes.get(&write).copied()
    }

    /// Looks at one member.
    pub(crate) fn observe(
        &mut self,
        world: &World,
        machine: &Machine,
        server: &EtcdServer,
        found: &mut Found,
    ) {
        self.copies |= world.network().duplicate_per_mille > 0;
        self.observe_store(machine, server, found);
        if self.copies {
            let appended = server.proposals().iter().filter(|(_, proposal)| proposal.index != 0);
            self.own.extend(appended.map(|(id, _)| *id));
        }
        let log = &server.raft().raft.raft_log;
        // Entries that a snapshot covers were applied by the member that took it.
        for index in log.first_index().max(self.looked + 1)..=server.applied() {
            let Ok(entry) = log.entry(index) else { break };
            self.looked = index;
            self.observe_entry(entry, found);
        }
    }

    fn observe_entry(&mut self, entry: &Entry, found: &mut Found) {
        let index = entry.index;
        let Some(id) = written_id(entry) else { return };
        let Some(first) = self.writes.insert(id, index) else { return };
        if !self.copies || self.own.contains(&id) {
            broken(found, Property::CarriedOutOnce, || {
                text!(
                    "entries {} and {} are the same write, request {}",
                    first,
                    index,
                    format!("{id:x}")
                )
            });
        }
    }

    /// Checks that an entry makes at most one revision, whatever it asks for.
    fn observe_store(&mut self, machine: &Machine, server: &EtcdServer, found: &mut Found) {
        let (id, incarnation) = (machine.id, machine.incarnation);
        let revision = server.store().revision();
        // A database that came with a snapshot may be ahead of it.
        let carried_out = server.applied().max(server.consistent_index());
        let now = Store { incarnation, carried_out, revision };
        let Some(before) = self.members.insert(id, now) else { return };
        if before == now || before.incarnation != incarnation {
            return;
        }
        let entries = carried_out.saturating_sub(before.carried_out);
        let made = revision.saturating_sub(before.revision);
        if made > entries as i64 {
            broken(found, Property::CarriedOutOnce, || {
                text!(
                    "{} applied {} {entry|entries} up to {}, but made {} \
                     {revision|revisions} of {2:it|them}, up to {}",
                    id,
                    entries,
                    carried_out,
                    made,
                    revision
                )
            });
        }
    }
}
