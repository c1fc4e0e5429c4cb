//! The watch service, after `etcdserver/api/v3rpc/watch.go`: one stream carries many watchers to
//! one client.
//!
//! Responses wait in the stream's queue until the client has room for them. HTTP/2 allows only a
//! limited number of bytes in flight ([`WatchLimits`]), and the client reports when it has read them.
//! The store keeps track of the watchers and of the events that each has received ([`Watchable`]).
//! This file adds the response headers, and the previous values of the keys if the client asked for
//! them.
//!
//! # How an event travels
//!
//! 1. `apply_entry` has written a new revision, and calls `notify` in this file.
//! 2. `etcd/mvcc/watchable.rs` finds the watchers of the key. A synced watcher gets the event at
//!    once. An unsynced one is still reading the past, and a loop catches it up. If a client
//!    doesn't keep up, its watcher becomes a victim and is retried.
//! 3. This file packs the events into responses, as many as the client's window allows.
//! 4. `sim/clients/streams.rs` numbers them, so they arrive in order, as with TCP, even if a link
//!    was cut in between. `etcd/clientv3/stream.rs` receives them.
//! 5. `etcd/etcdctl/program/watch.rs` prints them. If the stream breaks, the client continues at
//!    another endpoint, from the next revision.

use super::{
    Cx, MAX_MESSAGE_BYTES, ReplyTo, Response, ResponseHeader, RpcError, Timer, TimerToken,
    WatchCreateRequest, WatchRequest, WatchResponse, WatchSay, trace,
};
use crate::{
    base::{Peer, RequestId, Sink, Time},
    etcd::mvcc::{
        Event, KeyRange, KeyValue, RangeOptions, Store, Watchable, Watched, Wish,
        watchable::ALL,
        watcher::{QUEUE_MAX, StreamId, WatchError, Watcher, WatcherId, WatcherResponse},
    },
};
use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    rc::Rc,
};

/// How much a client may leave unread before its watchers become victims. etcd has no flags for these. Smaller values show a victim
/// after a few writes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct WatchLimits {
    /// The bytes in flight to a client that hasn't read them yet. The response that uses them up is still sent whole. At least 1.
    pub window_bytes: u64,
    /// The responses that then wait in the member. At least 1.
    pub buffer_responses: usize,
}

impl Default for WatchLimits {
    fn default() -> WatchLimits {
        WatchLimits { window_bytes: WINDOW_BYTES, buffer_responses: QUEUE_MAX }
    }
}

/// All watch streams of a process.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Watches {
    watchable: Watchable,
    /// The window of a new stream.
    window_bytes: u64,
    streams: BTreeMap<StreamId, ServerStream>,
    /// The stream that belongs to each request.
    by_request: BTreeMap<(Peer, RequestId), StreamId>,
    /// Timer for the next catch-up of watchers that started in the past.
    sync: Option<TimerToken>,
    /// Timer for the next attempt to serve watchers whose client was too slow.
    victims: Option<TimerToken>,
}

/// One stream, as the watch service sees it (etcd `serverWatchStream`).
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct ServerStream {
    pub to: ReplyTo,
    /// True if the stream ends when this member has had no leader for too long.
    require_leader: bool,
    /// The watchers that asked for progress notifications. The value is true if the next notification is due, because no events
    /// were sent since the last one.
    progress: BTreeMap<i64, bool>,
    progress_timer: Option<TimerToken>,
    prev_kv: BTreeSet<i64>,
    fragment: BTreeSet<i64>,
    /// Queued responses about created and cancelled watchers.
    control: VecDeque<WatchResponse>,
    /// How many more bytes the client can take.
    window: i64,
}

/// The member's settings that new watchers depend on.
pub(super) struct WatchConfig<'a> {
    pub progress_interval: Time,
    /// The rule `watch-catch-up`.
    pub catch_up: bool,
    /// Checks that the client may read the keys.
    pub check: &'a dyn Fn(&WatchCreateRequest) -> Result<(), RpcError>,
}

impl Watches {
    pub(super) fn new(limits: WatchLimits) -> Watches {
        Watches {
            watchable: Watchable::with_queue_max(limits.buffer_responses),
            window_bytes: limits.window_bytes,
            streams: BTreeMap::new(),
            by_request: BTreeMap::new(),
            sync: None,
            victims: None,
        }
    }

    /// Returns the watchers of all streams.
    pub fn watchable(&self) -> &Watchable {
        &self.watchable
    }

    /// Returns the streams, each with its ID in the store.
    pub fn streams(&self) -> impl Iterator<Item = (StreamId, &ServerStream)> {
        self.streams.iter().map(|(id, stream)| (*id, stream))
    }

    /// Returns the watcher that a client created last.
    pub fn newest_of(&self, client: Peer) -> Option<(WatcherId, &Watcher)> {
        let streams = self.streams().filter(|(_, stream)| stream.to.caller == client);
        let streams = streams.filter_map(|(id, _)| self.watchable.stream(id));
        let id = *streams.flat_map(|stream| stream.watchers.values()).max()?;
        Some((id, self.watchable.watcher(id)?))
    }

    /// Returns the stream of a request, and opens it if these are its first messages.
    pub(super) fn open(
        &mut self,
        to: ReplyTo,
        require_leader: bool,
        has_leader: bool,
    ) -> Result<StreamId, RpcError> {
        if let Some(id) = self.by_request.get(&(to.caller, to.request)) {
            return Ok(*id);
        }
        if require_leader && !has_leader {
            return Err(RpcError::NoLeader);
        }
        let id = self.watchable.open();
        self.by_request.insert((to.caller, to.request), id);
        let stream = ServerStream {
            to,
            require_leader,
            progress: BTreeMap::new(),
            progress_timer: None,
            prev_kv: BTreeSet::new(),
            fragment: BTreeSet::new(),
            control: VecDeque::new(),
            window: self.window_bytes as i64,
        };
        self.streams.insert(id, stream);
        Ok(id)
    }

    /// Handles a client's messages on a stream (etcd `recvLoop`).
    pub(super) fn receive(
        &mut self,
        cx: &mut Cx<'_>,
        store: &Store,
        id: StreamId,
        request: WatchRequest,
        config: &WatchConfig<'_>,
    ) {
        let Some(stream) = self.streams.get_mut(&id) else { return };
        let revision = store.revision();
        let release = cx.release;
        let is_negative = |create: &WatchCreateRequest| {
            create.start_revision < 0 && release.refuses_negative_watches()
        };
        for message in request.says {
            match message {
                WatchSay::Create(create)
                    if !is_negative(&create)
                        && let Err(error) = (config.check)(&create) =>
                {
                    stream.control.push_back(refusal(revision, error.with_code()));
                    cx.trace(|| trace::Propose::Refused { error });
                }
                WatchSay::Create(create) => {
                    let made = match is_negative(&create) {
                        true => Err(WatchError::NegativeRevision),
                        false => self.watchable.watch(id, wish(&create), revision, config.catch_up),
                    };
                    let (watch_id, refused) = (made.unwrap_or(ALL), made.err());
                    let start = create.start_revision;
                    cx.trace(|| trace::Watch::WatcherCreated {
                        watch_id,
                        start,
                        revision,
                        refused,
                    });
                    if made.is_ok() {
                        stream.remember(watch_id, &create);
                    }
                    stream.control.push_back(match refused {
                        Some(why) => refusal(revision, why.text().into()),
                        None => WatchResponse { created: true, ..response(revision, watch_id) },
                    });
                    if create.progress_notify && stream.progress_timer.is_none() {
                        let timer =
                            cx.set_timer(Timer::WatchProgress(id), config.progress_interval);
                        stream.progress_timer = Some(timer);
                    }
                }
                WatchSay::Cancel { watch_id } => {
                    if self.watchable.cancel(id, watch_id) {
                        cx.trace(|| trace::Watch::WatcherCancelled { watch_id });
                        stream.forget(watch_id);
                        let last = WatchResponse { canceled: true, ..response(revision, watch_id) };
                        stream.control.push_back(last);
                    }
                }
                WatchSay::Progress => self.watchable.progress(id, ALL, revision, release),
            }
        }
        self.watchable.look_at(id);
        self.flush(cx, store);
    }

    /// Passes changes of the store on to the watchers.
    pub(super) fn notify(&mut self, cx: &mut Cx<'_>, store: &Store, events: &[Event]) {
        if !self.streams.is_empty() && !events.is_empty() {
            self.watchable.notify(store.revision(), events);
            self.flush(cx, store);
        }
    }

    /// Lets all watchers catch up with a store that came with a snapshot.
    pub(super) fn restore(&mut self, cx: &mut Cx<'_>) {
        self.watchable.restore();
        self.catch_up_later(cx);
    }

    /// Handles a client's report that it has read `bytes` and has room for as many again.
    pub(super) fn window_grows(
        &mut self,
        cx: &mut Cx<'_>,
        store: &Store,
        request: (Peer, RequestId),
        bytes: u64,
    ) {
        let Some(id) = self.by_request.get(&request).copied() else { return };
        if let Some(stream) = self.streams.get_mut(&id) {
            stream.window += bytes as i64;
        }
        self.watchable.look_at(id);
        self.send_queued(cx, store);
    }

    /// Lets watchers that started in the past catch up (`syncWatchersLoop`).
    pub(super) fn sync(&mut self, cx: &mut Cx<'_>, store: &Store) {
        self.sync = None;
        let before = self.watchable.unsynced().len() as u64;
        while self.watchable.sync(store, cx.release) {}
        let (left, revision) = (self.watchable.unsynced().len() as u64, store.revision());
        cx.trace(|| trace::Watch::CaughtUp { watchers: before - left, left, revision });
        self.flush(cx, store);
    }

    /// Tries again to serve watchers whose client was too slow to take their events (`syncVictimsLoop`).
    pub(super) fn move_victims(&mut self, cx: &mut Cx<'_>, store: &Store) {
        self.victims = None;
        self.watchable.move_victims(store.revision());
        self.flush(cx, store);
    }

    /// Sends a progress notification to watchers that asked for it and haven't received events for a while.
    pub(super) fn progress(&mut self, cx: &mut Cx<'_>, store: &Store, id: StreamId, every: Time) {
        let timer = cx.set_timer(Timer::WatchProgress(id), every);
        let Some(stream) = self.streams.get_mut(&id) else { return };
        stream.progress_timer = Some(timer);
        for (watch_id, due) in &mut stream.progress {
            if std::mem::replace(due, true) {
                self.watchable.progress(id, *watch_id, store.revision(), cx.release);
            }
        }
        self.flush(cx, store);
    }

    /// Closes a stream, because its client is gone or because this member can't serve it any more. Returns false if there's no
    /// such stream.
    pub(super) fn close(&mut self, cx: &mut Cx<'_>, caller: Peer, request: RequestId) -> bool {
        let Some(id) = self.by_request.remove(&(caller, request)) else { return false };
        cx.stop_timer(self.streams.remove(&id).and_then(|stream| stream.progress_timer));
        self.watchable.close(id);
        true
    }

    /// Ends all streams that need a leader.
    pub(super) fn leader_lost(&mut self, cx: &mut Cx<'_>) {
        let all = self.streams.values().filter(|stream| stream.require_leader);
        for to in all.map(|stream| stream.to).collect::<Vec<_>>() {
            self.close(cx, to.caller, to.request);
            cx.answer(to, Err(RpcError::NoLeader));
        }
    }

    /// Sends what can be sent now, and schedules the rest.
    fn flush(&mut self, cx: &mut Cx<'_>, store: &Store) {
        self.send_queued(cx, store);
        self.catch_up_later(cx);
    }

    /// Sends queued responses on all streams whose client has room for them (etcd `sendLoop`).
    fn send_queued(&mut self, cx: &mut Cx<'_>, store: &Store) {
        for id in self.watchable.take_ready() {
            let Some(stream) = self.streams.get_mut(&id) else { continue };
            while stream.window > 0 {
                if let Some(response) = stream.control.pop_front() {
                    stream.send(cx, response);
                    continue;
                }
                let Some(next) = self.watchable.next(id) else { break };
                stream.send_events(cx, store, next);
            }
        }
    }

    /// Starts the timers of the loops that help slow watchers, if there are any such watchers.
    fn catch_up_later(&mut self, cx: &mut Cx<'_>) {
        if self.sync.is_none() && !self.watchable.unsynced().is_empty() {
            self.sync = Some(cx.set_loop_timer(Timer::SyncWatchers, SYNC_INTERVAL));
        }
        if self.victims.is_none() && !self.watchable.victims().is_empty() {
            let victims = self.watchable.victims().len() as u64;
            cx.trace(|| trace::Watch::ClientTooSlow { victims });
            self.victims = Some(cx.set_timer(Timer::MoveVictims, VICTIMS_INTERVAL));
        }
    }
}

impl ServerStream {
    fn remember(&mut self, watch_id: i64, create: &WatchCreateRequest) {
        if create.progress_notify {
            self.progress.insert(watch_id, true);
        }
        if create.prev_kv {
            self.prev_kv.insert(watch_id);
        }
        if create.fragment {
            self.fragment.insert(watch_id);
        }
    }

    fn forget(&mut self, watch_id: i64) {
        self.progress.remove(&watch_id);
        self.prev_kv.remove(&watch_id);
        self.fragment.remove(&watch_id);
    }

    fn send_events(&mut self, cx: &mut Cx<'_>, store: &Store, next: WatcherResponse) {
        let WatcherResponse { watch_id, events, revision, compact_revision } = next;
        let (mut events, canceled) = (Rc::unwrap_or_clone(events), compact_revision != 0);
        if !events.is_empty() && self.progress.contains_key(&watch_id) {
            self.progress.insert(watch_id, false);
        }
        if canceled {
            cx.trace(|| trace::Watch::WatcherCompacted { watch_id, compact_revision });
        } else if !events.is_empty() {
            let (count, client) = (events.len() as u64, self.to.caller);
            cx.trace(|| trace::Watch::EventsSent { client, watch_id, events: count, revision });
        }
        if self.prev_kv.contains(&watch_id) {
            for event in events.iter_mut().filter(|event| !event.is_create()) {
                event.prev_kv = key_before(store, event);
            }
        }
        let whole =
            WatchResponse { canceled, compact_revision, events, ..response(revision, watch_id) };
        if !self.fragment.contains(&watch_id) {
            return self.send(cx, whole);
        }
        fragments(whole).into_iter().for_each(|part| self.send(cx, part));
    }

    fn send(&mut self, cx: &mut Cx<'_>, response: WatchResponse) {
        self.window -= response.size() as i64;
        cx.reply(self.to, Ok(Response::Watch(response)));
    }
}

fn wish(create: &WatchCreateRequest) -> Wish {
    let WatchCreateRequest { start_revision, no_put, no_delete, watch_id, .. } = *create;
    let watched = Watched::new(&create.key, &create.range_end);
    Wish { watched, start_revision, no_put, no_delete, watch_id }
}

/// Returns an empty response for one watcher.
fn response(revision: i64, watch_id: i64) -> WatchResponse {
    WatchResponse { header: ResponseHeader::at(revision), watch_id, ..WatchResponse::default() }
}

/// Returns the response for a watcher that isn't created.
fn refusal(revision: i64, cancel_reason: String) -> WatchResponse {
    WatchResponse { created: true, canceled: true, cancel_reason, ..response(revision, ALL) }
}

/// Returns the key as it was before the event, unless that revision is compacted.
fn key_before(store: &Store, event: &Event) -> Option<KeyValue> {
    let options = RangeOptions { revision: event.kv.mod_revision - 1, ..RangeOptions::default() };
    store.read().range(KeyRange::One(&event.kv.key), options, &mut Sink::off()).ok()?.kvs.pop()
}

impl WatchResponse {
    /// Returns the approximate size of the response in bytes.
    pub(crate) fn size(&self) -> usize {
        let kv = |kv: &KeyValue| kv.key.len() + kv.value.len() + FIELDS_BYTES;
        let event = |event: &Event| kv(&event.kv) + event.prev_kv.as_ref().map_or(0, kv);
        FIELDS_BYTES + self.events.iter().map(event).sum::<usize>()
    }
}

/// Splits a response with several events into parts that aren't too large (etcd `sendFragments`).
fn fragments(whole: WatchResponse) -> Vec<WatchResponse> {
    if whole.size() < MAX_MESSAGE_BYTES as usize || whole.events.len() < 2 {
        return vec![whole];
    }
    let empty = WatchResponse { events: Vec::new(), ..whole.clone() };
    let mut parts = vec![empty.clone()];
    for event in whole.events {
        let part = parts.last_mut().expect("there is one from the beginning");
        part.events.push(event);
        if part.events.len() > 1 && part.size() >= MAX_MESSAGE_BYTES as usize {
            let next = part.events.pop();
            part.fragment = true;
            parts.push(WatchResponse { events: next.into_iter().collect(), ..empty.clone() });
        }
    }
    parts
}

/// HTTP/2's initial window.
const WINDOW_BYTES: u64 = 65_535;
/// An estimate for the numeric fields.
const FIELDS_BYTES: usize = 24;
/// How often etcd's `syncWatchersLoop` runs.
const SYNC_INTERVAL: Time = Time::from_ms(100);
/// How often etcd's `syncVictimsLoop` runs.
const VICTIMS_INTERVAL: Time = Time::from_ms(10);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_event_that_is_too_large_is_a_fragment_of_its_own() {
        let value = vec![0; MAX_MESSAGE_BYTES as usize].into();
        let event = Event { kv: KeyValue { value, ..KeyValue::default() }, ..Event::default() };
        let whole =
            WatchResponse { events: vec![event.clone(), event], ..WatchResponse::default() };
        let parts = fragments(whole).into_iter().map(|part| (part.events.len(), part.fragment));
        assert_eq!(parts.collect::<Vec<_>>(), [(1, true), (1, false)]);
    }
}
