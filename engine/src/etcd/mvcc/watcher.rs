//! One watcher, the stream that it shares with others, and all streams of a member, after `mvcc/watcher.go`.

use super::{Event, event::EventKind, interval_tree::End};
use crate::base::{Bytes, SmallMap};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// Identifies a watcher at its member. The first watcher has ID 1, and later ones have higher IDs.
pub type WatcherId = u64;
/// Identifies a stream at its member.
pub(crate) type StreamId = u64;

/// A watcher that gets the changes of a key or of a range.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Watcher {
    pub stream: StreamId,
    /// The ID that the client uses.
    pub watch_id: i64,
    pub watched: Watched,
    /// The revision that the client asked for; 0 means from now on.
    pub(super) start_revision: i64,
    pub first_revision: FirstRevision,
    /// The watcher gets no change below this revision, because it already has it or didn't ask for it.
    pub min_revision: i64,
    pub no_put: bool,
    pub no_delete: bool,
    /// True if its stream had no room for its events.
    pub is_victim: bool,
    /// True if a snapshot has replaced the store. The next revision of the watcher may then be one that the store doesn't have
    /// yet.
    pub(super) is_restored: bool,
}

/// The first revision that a watcher could get. Only pictures use it, so it isn't part of a world's digest.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FirstRevision(pub i64);

impl std::hash::Hash for FirstRevision {
    fn hash<H: std::hash::Hasher>(&self, _: &mut H) {}
}

/// The keys that are watched.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Watched {
    Key(Bytes),
    Range(Bytes, End),
}

/// A message to a watcher (etcd `mvcc.WatchResponse`).
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct WatcherResponse {
    /// The ID of the watcher, or −1 for all watchers of the stream.
    pub watch_id: i64,
    /// The events. Without any, the response only reports the revision. Watchers with the same events share the list.
    pub events: Rc<Vec<Event>>,
    /// The store's revision when the response was made.
    pub revision: i64,
    /// The revision at which the watcher could start again if its own revisions were compacted. 0 if they weren't.
    pub compact_revision: i64,
}

/// Several watchers that share one stream to their client (etcd `watchStream`).
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct WatchStream {
    pub(super) next_id: i64,
    /// The watchers by the client's watch IDs.
    pub watchers: SmallMap<i64, WatcherId>,
    /// The responses that haven't been sent yet.
    pub queue: VecDeque<WatcherResponse>,
}

/// Why a watcher can't be created.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum WatchError {
    EmptyRange,
    DuplicateId,
    NegativeRevision,
}

impl WatchError {
    /// Returns etcd's error text.
    pub fn text(self) -> &'static str {
        match self {
            WatchError::EmptyRange => "mvcc: watcher range is empty",
            WatchError::DuplicateId => "mvcc: duplicate watch ID provided on the WatchStream",
            WatchError::NegativeRevision => {
                "etcdserver: mvcc: required revision has been compacted"
            }
        }
    }
}

impl Watcher {
    /// Returns the events without the kinds that the watcher doesn't want.
    pub(super) fn wanted(&self, events: &Rc<Vec<Event>>) -> Rc<Vec<Event>> {
        let wants = |event: &&Event| match event.kind {
            EventKind::Put => !self.no_put,
            EventKind::Delete => !self.no_delete,
        };
        if events.iter().all(|event| wants(&event)) {
            return Rc::clone(events);
        }
        Rc::new(events.iter().filter(wants).cloned().collect())
    }
}

impl WatchStream {
    /// Takes the next response from the queue.
    pub(super) fn take(&mut self) -> Option<WatcherResponse> {
        let response = self.queue.pop_front();
        if self.queue.is_empty() {
            // the queue starts at its front again, so ten thousand short queues use fewer cache lines
            self.queue.clear();
        }
        response
    }
}

/// All streams at one member.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct WatchStreams {
    pub all: BTreeMap<StreamId, WatchStream>,
    /// The streams that have something to send. A stream may be in the list more than once.
    pub ready: Vec<StreamId>,
    /// The number of responses that a stream's queue holds.
    pub queue_max: usize,
}

impl Default for WatchStreams {
    fn default() -> WatchStreams {
        WatchStreams { all: BTreeMap::new(), ready: Vec::new(), queue_max: QUEUE_MAX }
    }
}

impl WatchStreams {
    /// Enqueues events for a watcher. Returns false if there's no room. Returns true if the watcher wants none of the events.
    pub(crate) fn enqueue_events(
        &mut self,
        watcher: &Watcher,
        events: &Rc<Vec<Event>>,
        revision: i64,
    ) -> bool {
        let events = watcher.wanted(events);
        if events.is_empty() {
            return true;
        }
        let response =
            WatcherResponse { watch_id: watcher.watch_id, events, revision, compact_revision: 0 };
        self.enqueue(watcher.stream, response)
    }

    /// Adds a response to a stream. Returns false if there's no room.
    pub(crate) fn enqueue(&mut self, id: StreamId, response: WatcherResponse) -> bool {
        let Some(stream) = self.all.get_mut(&id) else { return true };
        if stream.queue.len() >= self.queue_max {
            // Waiting for room would let one slow client hold up every write, and an endless queue
            // would let it fill the memory.
            return false;
        }
        stream.queue.push_back(response);
        if self.ready.last() != Some(&id) {
            self.ready.push(id);
        }
        true
    }
}

/// The number of responses that wait for a slow client before its watchers become victims (etcd `chanBufLen`).
pub const QUEUE_MAX: usize = 128;
