//! What a watch promises: it gets every change of its keys from its start on, each one once, in the order of their revisions, and
//! all changes of one revision together. This also holds if its member dies and the watch continues at another one.
//!
//! The changes are read from the stores, as soon as the first member has applied them. Changes that were compacted at the same
//! moment can't be known any more, so they aren't judged.
//!
//! 3.5.16 breaks this promise in one known way: it forgets a watcher's start revision, and then sends events from before it. Those
//! events are reported apart, and everything else that the watch gets is judged as usual.

use super::{Found, Property, broken};
use crate::{
    base::{Bytes, CowTree, Text},
    etcd::{
        etcdctl::watching,
        mvcc::{Event, EventKind, watchable::ALL},
        server::{EtcdServer, Request, Response, WatchCreateRequest, WatchResponse},
    },
    sim::{ClientId, Outstanding, Peer, RequestId, World},
};
use std::{collections::BTreeMap, ops::Bound};

/// All changes, and how far each watch has come.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watches {
    /// For each revision: the changed keys, and whether they were deleted.
    changes: Changes,
    /// The last revision that was read from the stores.
    read: i64,
    streams: BTreeMap<(ClientId, RequestId), Stream>,
    /// The last request of each client that was looked at.
    seen: BTreeMap<ClientId, RequestId>,
    /// The start revisions that members have forgotten, by the stream on the network and the watch ID. They're kept here because
    /// an event may arrive after its member has died.
    forgotten_starts: BTreeMap<(Peer, RequestId, i64), i64>,
}

#[derive(Clone, Debug, Default)]
struct Stream {
    got: u64,
    attempts: u32,
    /// The highest number of a watch seen so far.
    last: u64,
    watches: Vec<ObservedWatch>,
}

#[derive(Clone, Debug)]
struct ObservedWatch {
    number: u64,
    asked: WatchCreateRequest,
    watch_id: Option<i64>,
    /// The watch has received everything up to this revision; `None` if it begins at the current one, which isn't known yet.
    heard: Option<i64>,
    /// The revision at which the watch began, if it has received nothing since. A client that continues at another member asks
    /// for it again.
    began: Option<i64>,
    /// What has arrived of an answer that comes in parts.
    parts: Vec<(i64, Bytes, EventKind)>,
}

impl Watches {
    /// Reads the new changes in a member's store, and the start revisions that it has forgotten.
    pub(crate) fn observe_store(&mut self, server: &EtcdServer) {
        for (watcher, start) in server.watches().watchable().forgotten_starts() {
            for (_, stream) in server.watches().streams().filter(|(id, _)| *id == watcher.stream) {
                let watch = (stream.to.caller, stream.to.request, watcher.watch_id);
                self.forgotten_starts.insert(watch, start);
            }
        }
        let store = server.store();
        if store.revision() <= self.read {
            return;
        }
        // only the newest revisions of a store with a past are kept
        let from = (self.read + 1).max(store.revision() - REVISIONS_MAX as i64);
        let compacted = store.compact_revision();
        let mut changes: BTreeMap<i64, Vec<(Bytes, EventKind)>> = BTreeMap::new();
        store.changes(from.max(compacted + 1), store.revision() + 1, |event| {
            changes.entry(event.kv.mod_revision).or_default().push((event.kv.key, event.kind));
        });
        self.read = store.revision();
        for (revision, keys) in changes {
            self.changes.insert(revision, keys);
        }
        while self.changes.len() > REVISIONS_MAX {
            let Some(first) = self.changes.iter().next().map(|(first, _)| *first) else { break };
            self.changes.remove(&first);
        }
    }

    /// Looks at what a client watches and has received. Events from before a forgotten start go to `known`.
    pub(crate) fn observe(
        &mut self,
        world: &World,
        client: ClientId,
        found: &mut Found,
        known: &mut Found,
    ) {
        let Some(state) = world.client(client) else { return };
        let seen = self.seen.entry(client).or_default();
        let new = state.requests.range(*seen + 1..);
        for (id, waiting) in new {
            *seen = *id;
            if matches!(waiting.request, Request::Watch(_)) {
                self.streams.insert((client, *id), Stream::default());
            }
        }
        let mut over: Vec<RequestId> = Vec::new();
        for ((_, id), stream) in self.streams.range_mut((client, 0)..=(client, RequestId::MAX)) {
            let Some(waiting) = state.requests.get(id) else {
                over.push(*id);
                continue;
            };
            stream.look(waiting);
            if stream.got == waiting.stream.got() {
                continue;
            }
            stream.got = waiting.stream.got();
            for response in waiting.stream.arrived() {
                let Response::Watch(response) = response else { continue };
                let watch = (Peer::Client(client), waiting.on_wire(), response.watch_id);
                let start = self.forgotten_starts.get(&watch).copied().unwrap_or(0);
                let is_early = |event: &&Event| event.kv.mod_revision < start;
                if let Some(early) = response.events.iter().find(is_early) {
                    let (key, revision) = (&early.kv.key, early.kv.mod_revision);
                    broken(known, Property::Watch, || {
                        text!(
                            "a watch of c{} starts at revision {}, but {} forgot that and sent {} from revision {}",
                            client,
                            start,
                            waiting.member,
                            format!("{key:?}"),
                            revision
                        )
                    });
                }
                if let Err(why) = stream.check(&self.changes, response, start) {
                    broken(found, Property::Watch, || text!("a watch of c{} {}", client, why));
                }
            }
        }
        for id in over {
            self.streams.remove(&(client, id));
        }
    }
}

impl Stream {
    /// Adds new watches, and resets all of them if the stream has begun again at another member.
    fn look(&mut self, waiting: &Outstanding) {
        let now: &[watching::One] = waiting.stream.watches();
        let is_reopened = self.attempts != waiting.attempts || waiting.stream.got() < self.got;
        if is_reopened {
            (self.attempts, self.got) = (waiting.attempts, 0);
            self.watches.retain(|watch| now.iter().any(|one| one.number == watch.number));
            self.watches.iter_mut().for_each(|watch| {
                watch.watch_id = None;
                watch.parts.clear();
            });
        }
        for one in now.iter().filter(|one| one.number > self.last) {
            let start = one.create.start_revision;
            let heard = (start > 0 && one.watch_id.is_none()).then_some(start - 1);
            let (asked, parts) = (one.create.clone(), Vec::new());
            let (number, watch_id, began) = (one.number, None, None);
            self.watches.push(ObservedWatch { number, asked, watch_id, heard, began, parts });
        }
        self.last = now.iter().map(|one| one.number).max().unwrap_or(0).max(self.last);
    }

    /// Checks a response without its events from before revision `start`.
    fn check(
        &mut self,
        changes: &Changes,
        response: &WatchResponse,
        start: i64,
    ) -> Result<(), Text> {
        let revision = response.header.revision;
        if response.watch_id == ALL && !response.created {
            let mut begun = self.watches.iter_mut().filter(|watch| watch.watch_id.is_some());
            return begun.try_for_each(|watch| watch.check_progress(changes, revision));
        }
        // a watch has no ID until it's created
        let id = (!response.created).then_some(response.watch_id);
        let Some(at) = self.watches.iter().position(|it| it.watch_id == id) else { return Ok(()) };
        if response.canceled {
            self.watches.remove(at);
            return Ok(());
        }
        let watch = &mut self.watches[at];
        if response.created {
            watch.watch_id = Some(response.watch_id);
            if watch.heard.is_none() {
                (watch.heard, watch.began) = (Some(revision), Some(revision));
            }
            return Ok(());
        }
        if response.events.is_empty() {
            return watch.check_progress(changes, revision);
        }
        let events = response.events.iter().filter(|event| event.kv.mod_revision >= start);
        watch.parts.extend(events.map(|e| (e.kv.mod_revision, e.kv.key.clone(), e.kind)));
        if response.fragment { Ok(()) } else { watch.check(changes) }
    }
}

type Changes = CowTree<i64, Vec<(Bytes, EventKind)>>;

impl ObservedWatch {
    /// Checks events that have arrived. They're always whole revisions.
    fn check(&mut self, changes: &Changes) -> Result<(), Text> {
        let events = std::mem::take(&mut self.parts);
        let (Some(heard), Some(last)) = (self.heard, events.last().map(|(last, ..)| *last)) else {
            return Ok(());
        };
        let began = self.began.take();
        let is_early = |at: i64| at <= heard && Some(at) != began;
        if let Some((early, key, _)) = events.iter().find(|(revision, ..)| is_early(*revision)) {
            return Err(text!(
                "had received everything up to revision {}, but then got {} from revision {}",
                heard,
                format!("{key:?}"),
                early
            ));
        }
        if !events.is_sorted_by_key(|(revision, ..)| *revision) {
            return Err(text!("got a later revision before an earlier one"));
        }
        if last <= heard {
            return Ok(());
        }
        self.heard = Some(last);
        let behind = heard + 1;
        for (revision, keys) in changes.range(Bound::Included(&behind), Bound::Included(&last)) {
            let got = events.iter().filter(|(at, ..)| at == revision);
            let got: Vec<_> = got.map(|(_, key, kind)| (key.clone(), *kind)).collect();
            let wanted: Vec<_> = keys.iter().filter(|(k, kind)| self.wants(k, *kind)).collect();
            if !got.iter().eq(wanted.iter().copied()) {
                return Err(text!(
                    "should have got {} from revision {}, but got {}",
                    names(wanted.into_iter()),
                    revision,
                    names(got.iter())
                ));
            }
        }
        Ok(())
    }

    /// Checks the member's claim that the watch has received everything up to a revision.
    fn check_progress(&mut self, changes: &Changes, revision: i64) -> Result<(), Text> {
        let Some(heard) = self.heard.filter(|heard| *heard < revision) else { return Ok(()) };
        (self.heard, self.began) = (Some(revision), None);
        let behind = heard + 1;
        for (at, keys) in changes.range(Bound::Included(&behind), Bound::Included(&revision)) {
            if let Some((key, _)) = keys.iter().find(|(key, kind)| self.wants(key, *kind)) {
                return Err(text!(
                    "got a progress notification for revision {}, but it never got {} from revision {}",
                    revision,
                    format!("{key:?}"),
                    at
                ));
            }
        }
        Ok(())
    }

    fn wants(&self, key: &Bytes, kind: EventKind) -> bool {
        let WatchCreateRequest { key: first, range_end, no_put, no_delete, .. } = &self.asked;
        let is_in = match &**range_end {
            [] => key == first,
            [0] => key >= first,
            _ => key >= first && key < range_end,
        };
        let is_out = if kind == EventKind::Put { *no_put } else { *no_delete };
        is_in && !is_out
    }
}

fn names<'a>(keys: impl Iterator<Item = &'a (Bytes, EventKind)>) -> Text {
    let names: Vec<String> =
        keys.map(|(key, kind)| format!("{} {key:?}", kind.name().to_ascii_lowercase())).collect();
    if names.is_empty() { text!("nothing") } else { names.join(", ").into() }
}

/// How many revisions are remembered. A watch that's further behind isn't judged by older ones.
const REVISIONS_MAX: usize = 10_000;
