//! A linearizable read isn't stale: it doesn't miss what any client knew before the read began.
//!
//! This observer watches clients, not members. Once a client knows something (that a write is done, or what another linearizable
//! read saw), that's the floor for every read that begins later, from any client and at any member. The read's header can't name
//! an older revision, and no key can be shown in an older state. A write without an answer may or may not have happened, and a
//! read that was in progress may come before or after, so neither is judged. Serializable reads promise nothing.

use super::{Found, Property, broken};
use crate::{
    base::{Bytes, CowTree, Name, Text, Time},
    etcd::{
        mvcc::KeyValue,
        server::{RangeRequest, Request, Response},
    },
    sim::{ClientId, Event, Moment, Outstanding, Peer, RequestId, World},
};
use std::{collections::BTreeMap, ops::Bound, rc::Rc};

/// What clients asked for, and what they were told.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reads {
    /// Behind pointers, so that keyframes share them.
    open: BTreeMap<(ClientId, RequestId), Rc<Open>>,
    /// What clients know about each key.
    floor: CowTree<Bytes, Floor>,
    /// The highest revision of the store that any client was told.
    revision: Option<Floor>,
}

/// A request without an answer.
#[derive(Clone, Debug)]
struct Open {
    request: Request,
    since: Time,
    /// What was known about its keys when it began; empty for a write.
    floor: Vec<(Bytes, Floor)>,
    revision: Option<Floor>,
}

/// What a client was told.
#[derive(Clone, Debug)]
struct Floor {
    revision: i64,
    state: KeyState,
    who: ClientId,
    request: RequestId,
    at: Time,
}

#[derive(Clone, PartialEq, Debug)]
enum KeyState {
    /// The key was written at this revision. A later read shows this value or a later write.
    Written { value: Option<Bytes> },
    /// The key didn't exist at this revision.
    Absent,
}

/// One answer: which client got it, when, and at which revision.
#[derive(Clone, Copy)]
struct ReadAnswer {
    who: ClientId,
    request: RequestId,
    at: Time,
    revision: i64,
}

impl Reads {
    /// Looks at what clients send and receive.
    pub(crate) fn observe(&mut self, world: &World, moment: &Moment, found: &mut Found) {
        if let Event::Deliver { to: Peer::Client(client), .. } = moment.event {
            self.end(world, client, moment.at, found);
        }
        if let Event::Act { request: Some((client, _)), .. }
        | Event::Load { client, .. }
        | Event::Wake { client, .. }
        | Event::Deliver { to: Peer::Client(client), .. }
        | Event::Timeout { client, .. } = moment.event
        {
            self.note_requests(world, client);
        }
        if let Event::Timeout { client, request } = moment.event {
            match world.client(client).and_then(|state| state.requests.get(&request)) {
                Some(again) => self.begin_one(client, again),
                None => drop(self.open.remove(&(client, request))),
            }
        }
    }

    /// Notes the requests that a client has just sent, if there are any.
    fn note_requests(&mut self, world: &World, client: ClientId) {
        let Some(state) = world.client(client) else { return };
        // IDs only grow, so the new requests are the last ones. A busy client may have thousands of older ones.
        for waiting in state.requests.values().rev() {
            if self.open.contains_key(&(client, waiting.id)) {
                break;
            }
            self.begin_one(client, waiting);
        }
    }

    fn begin_one(&mut self, client: ClientId, waiting: &Outstanding) {
        let (mut floor, mut revision) = (Vec::new(), None);
        if let Request::Range(read) = &waiting.request
            && !read.serializable
        {
            let known = covered(&self.floor, &read.key, &read.range_end);
            floor = known.map(|(key, floor)| (key.clone(), floor.clone())).collect();
            revision = self.revision.clone();
        }
        let (request, since) = (waiting.request.clone(), waiting.since);
        self.open.insert((client, waiting.id), Rc::new(Open { request, since, floor, revision }));
    }

    fn end(&mut self, world: &World, client: ClientId, at: Time, found: &mut Found) {
        let Some((id, outcome)) = world.client(client).and_then(|client| client.last()) else {
            return;
        };
        let Some(open) = self.open.remove(&(client, *id)) else { return };
        let Ok(response) = outcome else { return };
        let header = response.header();
        let returned = ReadAnswer { who: client, request: *id, at, revision: header.revision };
        match (&open.request, response) {
            (Request::Range(read), Response::Range(answer)) if !read.serializable => {
                if let Some(proof) =
                    stale(&open, read, &answer.kvs, returned, world.name(header.member_id))
                {
                    broken(found, Property::StaleRead, || proof);
                    return;
                }
                self.saw(read, &answer.kvs, returned);
            }
            (Request::Put(put), Response::Put(_)) => {
                let value = (!put.ignore_value).then(|| put.value.clone());
                self.raise(&put.key, KeyState::Written { value }, returned);
            }
            (Request::DeleteRange(del), Response::DeleteRange(_)) => {
                self.absent(&del.key, &del.range_end, &[], returned);
            }
            // these changes aren't looked at, but they make a revision that later reads can't miss
            (Request::Txn(_), _) | (Request::LeaseRevoke(_), _) => {}
            _ => return,
        }
        if self.revision.as_ref().is_none_or(|floor| floor.revision < returned.revision) {
            self.revision = Some(returned.floor(KeyState::Absent));
        }
    }

    /// Records what a read has seen. The next read can't miss it.
    fn saw(&mut self, read: &RangeRequest, kvs: &[KeyValue], returned: ReadAnswer) {
        if read.revision != 0 {
            return;
        }
        for kv in kvs {
            let value = (!read.keys_only).then(|| kv.value.clone());
            let returned = ReadAnswer { revision: kv.mod_revision, ..returned };
            self.raise(&kv.key, KeyState::Written { value }, returned);
        }
        if shows_all(read) {
            self.absent(&read.key, &read.range_end, kvs, returned);
        }
    }

    /// Records that the keys of this range didn't exist, except those in `but`.
    fn absent(&mut self, key: &Bytes, range_end: &Bytes, but: &[KeyValue], returned: ReadAnswer) {
        let known = covered(&self.floor, key, range_end).map(|(key, _)| key.clone());
        let mut gone: Vec<Bytes> = known.collect();
        if range_end.is_empty() {
            gone = vec![key.clone()];
        }
        gone.retain(|key| but.iter().all(|kv| kv.key != *key));
        for key in gone {
            self.raise(&key, KeyState::Absent, returned);
        }
    }

    fn raise(&mut self, key: &Bytes, state: KeyState, returned: ReadAnswer) {
        if self.floor.get(key).is_none_or(|floor| floor.revision < returned.revision) {
            self.floor.insert(key.clone(), returned.floor(state));
        }
    }
}

impl ReadAnswer {
    fn floor(self, state: KeyState) -> Floor {
        Floor { revision: self.revision, state, who: self.who, request: self.request, at: self.at }
    }
}

impl Floor {
    fn text(&self) -> Text {
        let Floor { revision, who, request, at, .. } = self;
        text!("request {} of c{} had already got revision {} at {}", request, who, revision, at)
    }
}

/// Returns why the answer misses something that was known when the read began.
fn stale(
    open: &Open,
    read: &RangeRequest,
    kvs: &[KeyValue],
    returned: ReadAnswer,
    member: Name,
) -> Option<Text> {
    let ReadAnswer { who, request, revision, .. } = returned;
    let begin = text!(
        "{} answered request {} of c{}, a linearizable read of {} that began at {},",
        member,
        request,
        who,
        quoted(&read.key),
        open.since
    );
    if let Some(floor) = open.revision.as_ref().filter(|floor| floor.revision > revision) {
        return Some(text!("{} at revision {}; {}", begin, revision, floor.text()));
    }
    if read.revision != 0 {
        return None;
    }
    open.floor.iter().find_map(|(key, floor)| {
        let Some(kv) = kvs.iter().find(|kv| kv.key == *key) else {
            // The key may have been deleted since, but only at a later revision than this one.
            let written = matches!(floor.state, KeyState::Written { .. });
            return (written && revision == floor.revision && shows_all(read)).then(|| {
                let key = quoted(key);
                text!("{} at revision {} without {}; {}", begin, revision, key, floor.text())
            });
        };
        let shown = kv.mod_revision;
        let other = match &floor.state {
            KeyState::Absent => shown == floor.revision,
            KeyState::Written { value: Some(value) } if !read.keys_only => {
                shown == floor.revision && *value != kv.value
            }
            KeyState::Written { .. } => false,
        };
        (shown < floor.revision || other).then(|| {
            let key = quoted(key);
            text!("{} with {} of revision {}; {}", begin, key, shown, floor.text())
        })
    })
}

/// The known keys of a range, as defined by `RangeRequest`: an empty end means a single key, and a zero byte means no end.
fn covered<'a>(
    floor: &'a CowTree<Bytes, Floor>,
    key: &'a Bytes,
    range_end: &'a Bytes,
) -> impl Iterator<Item = (&'a Bytes, &'a Floor)> {
    let end = match &**range_end {
        [] => Bound::Included(key),
        [0] => Bound::Unbounded,
        _ => Bound::Excluded(range_end),
    };
    floor.range(Bound::Included(key), end)
}

/// Returns true if the answer shows every existing key of the range.
fn shows_all(read: &RangeRequest) -> bool {
    let filters = [
        read.limit,
        read.min_mod_revision,
        read.max_mod_revision,
        read.min_create_revision,
        read.max_create_revision,
    ];
    !read.count_only && filters.iter().all(|filter| *filter == 0)
}

/// Formats a key, short enough for a sentence.
fn quoted(key: &Bytes) -> String {
    let text: String = String::from_utf8_lossy(key).chars().take(KEY_CHARS).collect();
    format!("{text:?}")
}

const KEY_CHARS: usize = 40;
