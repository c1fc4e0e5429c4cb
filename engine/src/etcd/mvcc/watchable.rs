//! Sends changes to watchers, after `mvcc/watchable_store.go`.
//!
//! A watcher that has got every event so far is *synced*: each transaction sends it the new events when it ends. A watcher that
//! starts in the past is *unsynced* until it has caught up. A loop reads the rows of the store for it, a thousand revisions at a
//! time. If a client doesn't take its events, the watcher becomes a *victim*. The events that it missed are kept and sent again
//! later, and then it catches up like any other watcher. So a slow client only delays itself, and no watcher misses an event or
//! gets one twice.

use super::{
    Event, Ids, Store, WatchStream, Watched, Watcher, WatcherGroup, WatcherId, WatcherResponse,
    watcher::{FirstRevision, StreamId, WatchError, WatchStreams},
};
use crate::base::{CowTree, Release, SmallMap};
use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

/// All watchers at one member.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Watchable {
    watchers: CowTree<WatcherId, Watcher>,
    pub(super) synced: WatcherGroup,
    pub(super) unsynced: WatcherGroup,
    /// The events that each victim missed.
    victims: SmallMap<WatcherId, Batch>,
    streams: WatchStreams,
    last_watcher: WatcherId,
    last_stream: StreamId,
    /// True once a watcher's start revision was forgotten, even if that watcher is gone.
    pub has_forgotten_a_start: bool,
    /// The watchers whose start revision was forgotten, so that they may get events from before it.
    forgotten_starts: BTreeSet<WatcherId>,
}

/// Events for one watcher (etcd `eventBatch`).
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Batch {
    pub events: Rc<Vec<Event>>,
    revisions: usize,
    /// The first revision that didn't fit in, if there is one.
    more: Option<i64>,
}

impl Batch {
    fn add(&mut self, event: Event) {
        if self.more.is_some() {
            return;
        }
        let revision = event.kv.mod_revision;
        // A batch ends only between revisions. The next one starts at a whole revision, so a split
        // transaction would lose events or repeat them.
        if self.events.last().is_none_or(|last| last.kv.mod_revision < revision) {
            if self.revisions == BATCH_MAX {
                self.more = Some(revision);
                return;
            }
            self.revisions += 1;
        }
        Rc::make_mut(&mut self.events).push(event);
    }
}

/// The request for a new watcher.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wish {
    pub watched: Watched,
    /// 0 means from now on.
    pub start_revision: i64,
    pub no_put: bool,
    pub no_delete: bool,
    /// 0 lets the stream choose the ID.
    pub watch_id: i64,
}

impl Watchable {
    /// Creates one whose streams hold another number of responses than etcd's.
    pub(crate) fn with_queue_max(queue_max: usize) -> Watchable {
        let streams = WatchStreams { queue_max, ..WatchStreams::default() };
        Watchable { streams, ..Watchable::default() }
    }

    /// Returns the number of responses that wait for a slow client before its watchers become victims.
    pub fn queue_max(&self) -> usize {
        self.streams.queue_max
    }

    /// Opens a new stream to a client.
    pub fn open(&mut self) -> StreamId {
        self.last_stream += 1;
        self.streams.all.insert(self.last_stream, WatchStream::default());
        self.last_stream
    }

    /// Closes a stream and removes its watchers, because the client is gone.
    pub(crate) fn close(&mut self, stream: StreamId) {
        self.streams.ready.retain(|ready| *ready != stream);
        let Some(closed) = self.streams.all.remove(&stream) else { return };
        closed.watchers.values().for_each(|id| self.forget(*id));
    }

    /// Adds a watcher to a stream and returns its watch ID. With `catch_up`, a watcher that starts in the past gets the old
    /// events first. That rule can be switched off.
    ///
    /// # Errors
    /// [`WatchError`]
    pub fn watch(
        &mut self,
        stream: StreamId,
        wish: Wish,
        current: i64,
        catch_up: bool,
    ) -> Result<i64, WatchError> {
        if let Watched::Range(from, to) = &wish.watched
            && !to.is_behind(from)
        {
            return Err(WatchError::EmptyRange);
        }
        let of = self.streams.all.get_mut(&stream).ok_or(WatchError::EmptyRange)?;
        let watch_id = match wish.watch_id {
            0 => {
                while of.watchers.contains_key(&of.next_id) {
                    of.next_id += 1;
                }
                of.next_id += 1;
                of.next_id - 1
            }
            // The client couldn't tell the two watchers' events apart, or cancel the first one.
            id if of.watchers.contains_key(&id) => return Err(WatchError::DuplicateId),
            id => id,
        };
        self.last_watcher += 1;
        let id = self.last_watcher;
        of.watchers.insert(watch_id, id);
        // A synced watcher only gets new changes. One that starts in the past would miss the old
        // ones there.
        let is_synced = wish.start_revision == 0 || wish.start_revision > current || !catch_up;
        let min_revision = match is_synced {
            true => wish.start_revision.max(current + 1),
            false => wish.start_revision,
        };
        let Wish { watched, start_revision, no_put, no_delete, .. } = wish;
        let watcher = Watcher {
            stream,
            watch_id,
            watched,
            start_revision,
            first_revision: FirstRevision(min_revision),
            min_revision,
            no_put,
            no_delete,
            is_victim: false,
            is_restored: false,
        };
        let group = if is_synced { &mut self.synced } else { &mut self.unsynced };
        group.add(id, &watcher);
        self.watchers.insert(id, watcher);
        Ok(watch_id)
    }

    /// Removes a watcher. Returns false if the stream has none with this ID.
    pub(crate) fn cancel(&mut self, stream: StreamId, watch_id: i64) -> bool {
        let of = self.streams.all.get_mut(&stream);
        let Some(id) = of.and_then(|stream| stream.watchers.remove(&watch_id)) else {
            return false;
        };
        self.forget(id);
        true
    }

    fn forget(&mut self, id: WatcherId) {
        let Some(watcher) = self.watchers.remove(&id) else { return };
        if !self.synced.remove(id, &watcher) {
            self.unsynced.remove(id, &watcher);
        }
        self.victims.remove(&id);
        self.forgotten_starts.remove(&id);
    }

    /// Sends the changes that a transaction made at `revision` to the synced watchers.
    pub fn notify(&mut self, revision: i64, events: &[Event]) {
        if self.synced.is_empty() || events.is_empty() {
            return;
        }
        // each watcher with the position of each event that concerns it
        let mut matches: Vec<(WatcherId, usize)> = Vec::new();
        for (n, event) in events.iter().enumerate() {
            let mut found = |ids: &Ids| matches.extend(ids.iter().map(|id| (*id, n)));
            self.synced.of_key(&event.kv.key, &mut found);
        }
        matches.sort_unstable();
        // most watchers of a transaction get the same events, so they share one list
        let (mut of, mut same): (Vec<usize>, Rc<Vec<Event>>) = Default::default();
        let mut blocked = Vec::new();
        let streams = &mut self.streams;
        let each = matches.chunk_by(|(one, _), (other, _)| one == other).map(|of| (of[0].0, of));
        self.watchers.update_each(each, |id, watcher, own| {
            if revision < watcher.min_revision {
                // The watcher starts later, and must not get changes from before its start.
                return;
            }
            watcher.min_revision = revision + 1;
            if !own.iter().map(|(_, n)| n).eq(&of) {
                of = own.iter().map(|(_, n)| *n).collect();
                same = Rc::new(of.iter().map(|n| events[*n].clone()).collect());
            }
            if !streams.enqueue_events(watcher, &same, revision) {
                watcher.is_victim = true;
                blocked.push((*id, Rc::clone(&same)));
            }
        });
        blocked.into_iter().for_each(|(id, events)| self.victimize(id, events));
    }

    /// Turns a synced watcher into a victim, because its stream had no room for these events.
    fn victimize(&mut self, id: WatcherId, events: Rc<Vec<Event>>) {
        if let Some(watcher) = self.watchers.get(&id) {
            // If it stayed synced, newer events could overtake the ones that it has missed.
            self.synced.remove(id, watcher);
            self.victims.insert(id, Batch { events, revisions: 1, more: None });
        }
    }

    fn wants(&self, id: WatcherId, event: &Event) -> bool {
        let watcher = self.watchers.get(&id);
        watcher.is_some_and(|watcher| event.kv.mod_revision >= watcher.min_revision)
    }

    /// Enqueues the events that a watcher missed. Returns false if there's no room.
    fn enqueue_missed(&mut self, id: WatcherId, missed: &Batch, revision: i64) -> bool {
        let watcher = self.watchers.get(&id);
        watcher.is_none_or(|watcher| self.streams.enqueue_events(watcher, &missed.events, revision))
    }

    /// Returns the streams that may have something to send since the last call, the oldest first.
    pub fn take_ready(&mut self) -> Vec<StreamId> {
        let mut ready = std::mem::take(&mut self.streams.ready);
        ready.sort_unstable();
        ready.dedup();
        ready
    }

    /// Marks a stream as ready, because its client takes more now and the stream may have something to send.
    pub(crate) fn look_at(&mut self, stream: StreamId) {
        self.streams.ready.push(stream);
    }

    /// Lets watchers that start in the past catch up, at most `WATCHERS_MAX` of them. Returns true if some are left that could
    /// continue at once.
    pub fn sync(&mut self, store: &Store, release: &Release) -> bool {
        let before = self.unsynced.len();
        let (current, compacted) = (store.revision(), store.compact_revision());
        let mut chosen: BTreeSet<WatcherId> = self.unsynced.iter().take(WATCHERS_MAX).collect();
        let mut from = i64::MAX;
        for id in chosen.clone() {
            let Some(watcher) = self.watchers.get_mut(&id) else { continue };
            watcher.is_restored = false;
            if watcher.min_revision >= compacted {
                from = from.min(watcher.min_revision);
                continue;
            }
            // Some of its events are compacted, and going on would skip them silently. The watcher
            // stays unsynced until there's room to report that, or its client would wait forever.
            chosen.remove(&id);
            let (watch_id, compact_revision) = (watcher.watch_id, compacted);
            let response =
                WatcherResponse { watch_id, compact_revision, ..WatcherResponse::default() };
            let watcher = watcher.clone();
            if self.streams.enqueue(watcher.stream, response) {
                self.unsynced.remove(id, &watcher);
            }
        }
        let mut batches = self.batches(store, &chosen, from);
        for id in chosen {
            let batch = batches.remove(&id);
            let more = batch.as_ref().and_then(|batch| batch.more);
            let is_enqueued =
                batch.as_ref().is_none_or(|batch| self.enqueue_missed(id, batch, current));
            let Some(watcher) = self.watchers.get_mut(&id) else { continue };
            // 3.5.16 forgets here that a watcher may start later, and then sends it older events
            let start = if release.respects_watch_start() { watcher.min_revision } else { 0 };
            if watcher.min_revision > start.max(current + 1) {
                self.forgotten_starts.insert(id);
                self.has_forgotten_a_start = true;
            }
            watcher.min_revision = more.unwrap_or(start.max(current + 1));
            if is_enqueued && more.is_some() {
                // As a synced watcher, it would skip the revisions that didn't fit into this batch.
                continue;
            }
            self.unsynced.remove(id, watcher);
            if is_enqueued {
                self.synced.add(id, watcher);
            } else {
                watcher.is_victim = true;
                self.victims.insert(id, batch.unwrap_or_default());
            }
        }
        let left = self.unsynced.len();
        // If this round finished no watcher, going on at once could spin on a full stream.
        left > 0 && left < before
    }

    /// Returns the events that some watchers have missed since a revision (etcd `kvsToEvents`, `newWatcherBatch`).
    fn batches(
        &self,
        store: &Store,
        chosen: &BTreeSet<WatcherId>,
        from: i64,
    ) -> BTreeMap<WatcherId, Batch> {
        let mut batches: BTreeMap<WatcherId, Batch> = BTreeMap::new();
        if chosen.is_empty() || from > store.revision() {
            return batches;
        }
        store.changes(from, store.revision() + 1, |event| {
            self.unsynced.of_key(&event.kv.key, &mut |ids| {
                for id in ids {
                    // The rows are read from the oldest revision that any watcher needs. The others
                    // already have some of them.
                    if chosen.contains(id) && self.wants(*id, &event) {
                        batches.entry(*id).or_default().add(event.clone());
                    }
                }
            });
        });
        batches
    }

    /// Sends victims the events that they missed. If there's room now, they are synced, or catch up if there's more.
    pub fn move_victims(&mut self, current: i64) {
        for (id, batch) in std::mem::take(&mut self.victims) {
            debug_assert!(!self.synced.contains(id) && !self.unsynced.contains(id), "victim {id}");
            let until = self.watchers.get(&id).map_or(0, |watcher| watcher.min_revision - 1);
            if !self.enqueue_missed(id, &batch, until) {
                self.victims.insert(id, batch);
                continue;
            }
            let Some(watcher) = self.watchers.get_mut(&id) else { continue };
            watcher.is_victim = false;
            if let Some(more) = batch.more {
                // The batch ended early. Going on after its round would skip the rest.
                watcher.min_revision = more;
            }
            // The store may have moved on while the watcher waited, and a synced one would miss
            // those changes.
            match watcher.min_revision <= current {
                true => self.unsynced.add(id, watcher),
                false => self.synced.add(id, watcher),
            }
        }
    }

    /// Reports the revision to one watcher, or with −1 to all watchers of a stream, if they have got every event so far.
    pub(crate) fn progress(
        &mut self,
        stream: StreamId,
        watch_id: i64,
        revision: i64,
        release: &Release,
    ) {
        let Some(of) = self.streams.all.get_mut(&stream) else { return };
        let ids: Vec<WatcherId> = match watch_id {
            ALL => of.watchers.values().copied().collect(),
            one => of.watchers.get(&one).copied().into_iter().collect(),
        };
        let is_early =
            |watcher: &Watcher| revision < watcher.start_revision && release.respects_watch_start();
        let is_ready = |id: &WatcherId| {
            self.synced.contains(*id) && !self.watchers.get(id).is_some_and(is_early)
        };
        // A client resumes after the reported revision. If a watcher were still behind, it would
        // lose the events in between.
        if !ids.is_empty() && ids.iter().all(is_ready) {
            self.streams.enqueue(
                stream,
                WatcherResponse { watch_id, revision, ..WatcherResponse::default() },
            );
        }
    }

    /// Lets all synced watchers catch up again, because a leader's snapshot has replaced the store.
    pub(crate) fn restore(&mut self) {
        // The snapshot's changes never passed through `notify`, so a synced watcher would miss
        // them.
        for id in std::mem::take(&mut self.synced).iter() {
            if let Some(watcher) = self.watchers.get_mut(&id) {
                watcher.is_restored = true;
                self.unsynced.add(id, watcher);
            }
        }
    }

    /// Takes the next response from a stream.
    pub fn next(&mut self, stream: StreamId) -> Option<WatcherResponse> {
        self.streams.all.get_mut(&stream)?.take()
    }

    /// Returns one stream.
    pub fn stream(&self, stream: StreamId) -> Option<&WatchStream> {
        self.streams.all.get(&stream)
    }

    /// Returns one watcher.
    pub fn watcher(&self, id: WatcherId) -> Option<&Watcher> {
        self.watchers.get(&id)
    }

    /// Returns the watchers whose start revision was forgotten, each with that revision.
    pub(crate) fn forgotten_starts(&self) -> impl Iterator<Item = (&Watcher, i64)> {
        let watchers = self.forgotten_starts.iter().filter_map(|id| self.watchers.get(id));
        watchers.map(|watcher| (watcher, watcher.start_revision))
    }

    /// Returns all watchers, the oldest first.
    pub fn watchers(&self) -> impl Iterator<Item = (WatcherId, &Watcher)> {
        self.watchers.iter().map(|(id, watcher)| (*id, watcher))
    }

    /// Returns the watchers that have got every event so far.
    pub fn synced(&self) -> &WatcherGroup {
        &self.synced
    }

    /// Returns the watchers that are catching up.
    pub fn unsynced(&self) -> &WatcherGroup {
        &self.unsynced
    }

    /// Returns the events that each victim missed.
    pub fn victims(&self) -> &SmallMap<WatcherId, Batch> {
        &self.victims
    }
}

/// Stands for all watchers of a stream (clientv3 `InvalidWatchID`).
pub(crate) const ALL: i64 = -1;
/// The most watchers that catch up in one round (etcd `maxWatchersPerSync`).
const WATCHERS_MAX: usize = 512;
/// The most revisions that one watcher gets in one round (etcd `watchBatchMaxRevs`).
const BATCH_MAX: usize = 1000;
