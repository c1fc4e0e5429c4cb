//! Keeps track of a client's watches on one stream, so that they can continue at another member. Follows
//! `client/v3/watch.go`, `serveSubstream`. A watch continues at the revision after the last one that it received, so
//! it misses nothing and gets nothing twice. A watch that hasn't received any event asks again for the revision at
//! which it started, and so gets what was written at that revision.

use crate::etcd::{
    mvcc::watchable::ALL,
    server::{Request, WatchCreateRequest, WatchRequest, WatchResponse, WatchSay},
};

/// The watches of one stream.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Watching {
    watches: Vec<One>,
    last: u64,
    require_leader: bool,
}

/// A watch of the stream.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct One {
    /// Counts the watches of this stream, from 1.
    pub number: u64,
    /// The request that creates the watch at the next member.
    pub create: WatchCreateRequest,
    /// The member's ID for the watch; `None` until the member has answered.
    pub watch_id: Option<i64>,
    /// The watch has received everything up to this revision; `None` if that isn't known yet.
    pub heard: Option<i64>,
}

impl One {
    fn received_up_to(&mut self, revision: i64) {
        self.create.start_revision = self.create.start_revision.max(revision + 1);
        self.heard = Some(self.create.start_revision - 1);
    }
}

impl Watching {
    /// Records a request that the client sent.
    pub(crate) fn sent(&mut self, request: &WatchRequest) {
        self.require_leader |= request.require_leader;
        for message in &request.says {
            match message {
                WatchSay::Create(create) => {
                    self.last += 1;
                    let (number, create) = (self.last, create.clone());
                    let heard = (create.start_revision > 0).then(|| create.start_revision - 1);
                    self.watches.push(One { number, create, watch_id: None, heard });
                }
                WatchSay::Cancel { watch_id } => self.forget(*watch_id),
                WatchSay::Progress => {}
            }
        }
    }

    /// Returns the watches that are still active.
    pub(crate) fn all(&self) -> &[One] {
        &self.watches
    }

    /// Records a response from the member.
    pub(crate) fn received(&mut self, response: &WatchResponse) {
        if response.watch_id == ALL && !response.created {
            let begun = self.watches.iter_mut().filter(|one| one.watch_id.is_some());
            return begun.for_each(|one| one.received_up_to(response.header.revision));
        }
        let at = self.watches.iter().position(|one| match response.created {
            true => one.watch_id.is_none(),
            false => one.watch_id == Some(response.watch_id),
        });
        let Some(at) = at else { return };
        if response.canceled {
            self.watches.remove(at);
            return;
        }
        let one = &mut self.watches[at];
        if response.created {
            one.watch_id = Some(response.watch_id);
            if one.create.start_revision == 0 {
                one.create.start_revision = response.header.revision;
                one.heard = Some(response.header.revision);
            }
            return;
        }
        let last = response.events.last().map(|event| event.kv.mod_revision);
        // if a response comes in fragments, the next one may contain events of the same revision
        if !response.fragment {
            one.received_up_to(last.unwrap_or(response.header.revision));
        }
    }

    /// Returns the request that continues the watches at another member; `None` if there are no watches.
    pub(crate) fn resume(&mut self) -> Option<Request> {
        if self.watches.is_empty() {
            return None;
        }
        self.watches.iter_mut().for_each(|one| one.watch_id = None);
        let says = self.watches.iter().map(|one| WatchSay::Create(one.create.clone())).collect();
        Some(Request::Watch(WatchRequest { says, require_leader: self.require_leader }))
    }

    fn forget(&mut self, watch_id: i64) {
        self.watches.retain(|one| one.watch_id != Some(watch_id));
    }
}
