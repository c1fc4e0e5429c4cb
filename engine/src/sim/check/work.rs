//! What clients do that work under a lock: each one reads a key, and then writes it. If a client overwrites a
//! value that it hasn't read, it no longer had the lock, and another client's work is lost.

use super::{Found, Property, broken};
use crate::{
    base::{Bytes, quote::lossy},
    etcd::etcdctl::{Program, Written},
    sim::{ClientId, World},
};
use std::collections::BTreeMap;

/// What was written under each lock to each key, by revision.
#[derive(Clone, Debug, Default)]
pub(crate) struct Work {
    written: BTreeMap<(String, Bytes), BTreeMap<i64, (ClientId, Written)>>,
}

impl Work {
    /// Looks at what a client has written.
    pub(crate) fn observe(&mut self, world: &World, client: ClientId, found: &mut Found) {
        let Some(state) = world.client(client) else { return };
        let programs = state.commands().filter_map(|(_, running)| running.program());
        for new in programs.filter_map(Program::written) {
            let all = self.written.entry((new.lock.clone(), new.key.clone())).or_default();
            if all.contains_key(&new.revision) {
                continue;
            }
            all.insert(new.revision, (client, new.clone()));
            // an answer may come late, so the next write may be the one that has overwritten something
            let later = all.range(new.revision + 1..).next().map(|(_, (by, later))| (*by, later));
            for (by, written) in [Some((client, new)), later].into_iter().flatten() {
                let unread =
                    all.range(..written.revision).next_back().filter(|(at, _)| **at > written.read);
                if let Some((revision, (other, lost))) = unread {
                    broken(found, Property::LockedWork, || {
                        text!(
                            "c{} read {} at revision {}, then wrote {} at revision {} and overwrote the \
                             {} that c{} had written at revision {}",
                            by,
                            lossy(&written.key),
                            written.read,
                            written.value,
                            written.revision,
                            lost.value,
                            other,
                            revision
                        )
                    });
                }
            }
            while all.len() > KEPT {
                all.pop_first();
            }
        }
    }
}

/// How many writes under one lock are remembered.
const KEPT: usize = 100;
