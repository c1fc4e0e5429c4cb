//! State machine safety where no entries can be compared: after a snapshot.
//!
//! Members that have applied the same entries have the same keys. So when a member saves its state, sends it, or takes it over
//! from a snapshot, the state is compared with all other members' states at the same index. The same happens after every 64th
//! entry and after compactions. The revision is compared after every entry, because that costs nothing.

use super::{Found, Property, broken};
use crate::base::stable_sort::Order;
use crate::{
    base::{Digest, Index, MachineId, SmallMap},
    etcd::server::EtcdServer,
    sim::Machine,
};
use std::collections::BTreeMap;

/// The states that were seen so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct States {
    /// By index: the fingerprint, and the machine that had it first.
    seen: BTreeMap<Index, (u64, MachineId)>,
    /// The hash after each compaction, and the machine that had it first, by the span of revisions.
    compactions: BTreeMap<(i64, i64), (u32, MachineId)>,
    /// For each machine: its incarnation, and the last index at which its state was looked at.
    looked: SmallMap<MachineId, (u32, Index)>,
    /// The revision after each of the newest entries, and the machine that had it first.
    revisions: BTreeMap<Index, (i64, MachineId)>,
    /// For each machine: its incarnation, and the last index at which its revision was looked at.
    counted: SmallMap<MachineId, (u32, Index)>,
}

impl States {
    /// Looks at a member's state if it was just saved, sent or taken over, or if its index is a multiple of `EVERY`.
    pub(crate) fn observe(&mut self, machine: &Machine, server: &EtcdServer, found: &mut Found) {
        let (id, incarnation, index) = (machine.id, machine.incarnation, server.applied());
        self.observe_compactions(id, server, found);
        let is_behind = server.consistent_index() > index;
        if index > 0
            && !is_behind
            && self.counted.insert(id, (incarnation, index)) != Some((incarnation, index))
        {
            self.observe_revision(id, server, found);
        }
        let snapshots = server.snapshots();
        let now = snapshots.last == index
            || index.is_multiple_of(EVERY)
            || snapshots.transfers.in_flight().any(|(_, sent)| sent.index == index);
        // A database that's ahead of the log's snapshot shows a later state than that of `index`.
        if index == 0 || !now || is_behind {
            return;
        }
        if self.looked.insert(id, (incarnation, index)) == Some((incarnation, index)) {
            return;
        }
        let print = fingerprint(server);
        let (had, first) = *self.seen.entry(index).or_insert((print, id));
        if had != print {
            broken(found, Property::StateMachineSafety, || {
                text!("after entry {}, {} doesn't have the same keys that {} had", index, id, first)
            });
        }
        while self.seen.len() > STATES_MAX {
            self.seen.pop_first();
        }
    }

    /// Returns what is known up to an entry, for a history that differs after it.
    pub(super) fn up_to(&self, last: Index) -> States {
        let mut states = States { compactions: BTreeMap::new(), ..self.clone() };
        states.seen.retain(|index, _| *index <= last);
        states.revisions.retain(|index, _| *index <= last);
        states
    }

    /// Checks that members that have applied the same entries have the same revision.
    fn observe_revision(&mut self, id: MachineId, server: &EtcdServer, found: &mut Found) {
        let (index, revision) = (server.applied(), server.store().revision());
        let (had, first) = *self.revisions.entry(index).or_insert_with(|| (revision, id));
        if had != revision {
            broken(found, Property::StateMachineSafety, || {
                text!(
                    "after entry {}, {} is at revision {}, and {} was at {}: compare \
                     `endpoint hashkv --cluster`",
                    index,
                    id,
                    revision,
                    first,
                    had
                )
            });
        }
        while self.revisions.len() > REVISIONS_MAX {
            self.revisions.pop_first();
        }
    }

    /// Repeats etcd's own check for corruption: members that compacted the same revisions have the same hash.
    fn observe_compactions(&mut self, id: MachineId, server: &EtcdServer, found: &mut Found) {
        let Some(last) = server.store().compaction_hashes().last() else { return };
        let span = (last.compact_revision, last.revision);
        let (had, first) = *self.compactions.entry(span).or_insert_with(|| (last.hash, id));
        if had != last.hash {
            broken(found, Property::StateMachineSafety, || {
                text!(
                    "compacted at revision {}, {} doesn't have the same keys that {} had",
                    span.1,
                    id,
                    first
                )
            });
        }
        while self.compactions.len() > STATES_MAX {
            self.compactions.pop_first();
        }
    }
}

/// Fingerprints the revision, what's compacted, every version of every key that a compaction would keep, and the leases. Members
/// compact at their own pace, so their rows differ.
pub fn fingerprint(server: &EtcdServer) -> u64 {
    let store = server.store();
    let leases = server.lessor().leases().into_iter();
    let mut leases: Vec<_> = leases.map(|lease| (lease.id, lease.ttl, &lease.keys)).collect();
    leases.order_by_key(|(id, ..)| *id);
    let rows = store.hash_of_rows(store.revision()).hash;
    Digest::fingerprint(&(store.revision(), store.compact_revision(), rows, leases))
}

/// How many states are remembered. A member that's further behind than this many snapshots gets a newer one.
const STATES_MAX: usize = 64;
/// For how many of the newest entries the members' revisions are compared.
const REVISIONS_MAX: usize = 256;
/// After how many entries all keys are looked at. Every member does this at the same indexes.
const EVERY: Index = 64;
