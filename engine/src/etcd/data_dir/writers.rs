//! Finds out who has been filling the database, from the last entries of the log. An entry's header has the user who sent it.

use super::database::{greatest, prefix_len};
use crate::{
    base::Bytes,
    etcd::{
        raft::message::Entry,
        server::{EntryData, Request, RequestOp},
    },
};
use std::collections::BTreeMap;

/// The puts of one user to keys with the same prefix.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Writer {
    /// Empty if the requests had no user.
    pub user: String,
    /// The prefix, or the whole key if it has no slash.
    pub prefix: Bytes,
    pub puts: u64,
    /// The size of the keys and values.
    pub bytes: u64,
}

/// Returns the writers that sent the most bytes, largest first. The log doesn't say how a transaction was decided, so the puts of
/// its `success` branch count.
pub(super) fn writers(entries: &[Entry]) -> Vec<Writer> {
    let mut found: BTreeMap<(String, Bytes), Writer> = BTreeMap::new();
    for entry in entries {
        let Ok(EntryData::Request(proposal)) = EntryData::decode(entry) else { continue };
        let request = &proposal.request;
        let ops = pick!(request, Request::Txn(txn) => &txn.success[..]).unwrap_or_default();
        let in_txn = ops.iter().filter_map(|op| pick!(op, RequestOp::Put(put) => put));
        for put in pick!(request, Request::Put(put) => put).into_iter().chain(in_txn) {
            let end = Some(prefix_len(&put.key)).filter(|end| *end > 0).unwrap_or(put.key.len());
            let group = (proposal.sender.username.to_string(), Bytes::from(&put.key[..end]));
            if found.len() < GROUPS_MAX || found.contains_key(&group) {
                let writer = found.entry(group).or_default();
                writer.puts += 1;
                writer.bytes += (put.key.len() + put.value.len()) as u64;
            }
        }
    }
    let found = found.into_iter().map(|((user, prefix), sums)| Writer { user, prefix, ..sums });
    greatest(found.collect(), |writer| writer.bytes)
}

/// The number of entries at the end of the log that are looked at.
pub(crate) const ENTRIES_MAX: usize = 2000;
const GROUPS_MAX: usize = 2 * ENTRIES_MAX;
