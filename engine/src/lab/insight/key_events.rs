//! Finds what happens to keys in a moment. A trace alone doesn't say that: it has no value, and it
//! doesn't tell a new write from an old entry that a member is catching up on.

use crate::{
    base::{Bytes, Index, MachineId, Term, Time},
    etcd::{
        mvcc::{self, EventKind, KeyValue},
        raft::{self, Entry, trace::Log},
        server::{
            self, EntryData, EtcdServer, Request, RequestOp, Response, TxnRequest, trace::Apply,
        },
    },
    sim::{Event, Moment, Outstanding, PacketKind, Trace, What, World, trace},
};
use std::collections::{BTreeMap, VecDeque};

/// What can happen to a key. A write is new if a leader has appended it since the task began.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum KeyEventKind {
    /// A leader puts a write into its log.
    Appended,
    /// A member applies a new write.
    Applied,
    /// A member applies a write from before the task.
    Survived,
    /// A member removes a write from its log, because the leader has another entry there.
    Dropped,
    /// A new write isn't committed after [`STUCK_AFTER`].
    Stuck,
    /// A member applies a new transaction that compares the key.
    Compared,
    /// A client receives the answer to a get.
    Read,
    /// The same, but the get asked for the present, and the key had a later change before it began.
    Stale,
    /// A watch receives a change that was applied before the watch began.
    Replayed,
}

/// A commit takes a round trip and an fsync. After etcd's election timeout, something is in its way.
const STUCK_AFTER: Time = Time::from_ms(1000);

#[derive(Clone, Debug)]
pub(crate) struct KeyEvent {
    pub kind: KeyEventKind,
    pub key: Bytes,
    /// `None` for a delete.
    pub value: Option<Bytes>,
    pub member: MachineId,
    /// The time since a leader appended the write, or since the client began its request.
    pub took: Time,
}

/// A key and its new value, or `None` for a delete.
type Change = (Bytes, Option<Bytes>);

/// What an entry asks for. Both branches of a transaction count, because only applying decides.
#[derive(Clone, Default, Debug)]
struct EntryContents {
    changes: Vec<Change>,
    compared: Vec<Bytes>,
}

#[derive(Clone, Debug)]
struct NewEntry {
    contents: EntryContents,
    leader: MachineId,
    appended_at: Time,
    is_applied: bool,
}

/// What a moment is about to remove from the world.
pub(crate) struct BeforeMoment {
    dropped: Vec<KeyEvent>,
    /// The requests that may receive something.
    requests: Vec<Outstanding>,
}

#[derive(Clone, Debug)]
pub(crate) struct KeyObserver {
    new_entries: BTreeMap<(Index, Term), NewEntry>,
    /// Those that are younger than [`STUCK_AFTER`], the oldest first.
    young: VecDeque<(Index, Term)>,
    /// For each key, when a member first applied each of its revisions.
    history: BTreeMap<Bytes, Vec<(Time, i64)>>,
}

impl KeyObserver {
    pub fn new(world: &World) -> KeyObserver {
        let foremost = world.servers().map(EtcdServer::store).max_by_key(|it| it.revision());
        let keys = foremost.into_iter().flat_map(|store| store.key_indices());
        let history =
            keys.map(|(key, index)| (key.clone(), vec![(Time(0), index.modified().main)]));
        KeyObserver {
            new_entries: BTreeMap::new(),
            young: VecDeque::new(),
            history: history.collect(),
        }
    }

    /// Looks at the world before a moment.
    pub fn before(world: &World, moment: &Moment) -> BeforeMoment {
        let mut dropped = Vec::new();
        for trace in &moment.traces {
            if let Some(&raft::Trace::Log(Log::ConflictFound { index, .. })) = trace.raft()
                && let Some(server) = world.server_at(trace.member)
            {
                let log = &server.raft().raft.raft_log;
                for entry in (index..=log.last_index()).filter_map(|index| log.entry(index).ok()) {
                    let changes = EntryContents::new(entry).changes;
                    dropped.extend(events(KeyEventKind::Dropped, changes, trace.member, Time(0)));
                }
            }
        }

        let is_push = matches!(moment.event, Event::Deliver { kind: PacketKind::Push, .. });
        let ends = |id| {
            moment.traces.iter().any(|trace| {
                matches!(trace.what, What::Client(trace::Client::RequestEnded { request, .. }) if request == id)
            })
        };
        let client = moment.event.client().and_then(|id| world.client(id));
        let requests = client.iter().flat_map(|client| client.requests.values()).filter(|it| {
            is_push && matches!(it.request, Request::Watch(_))
                || matches!(it.request, Request::Range(_)) && ends(it.id)
        });
        BeforeMoment { dropped, requests: requests.cloned().collect() }
    }

    /// Looks at the world after that moment, and returns what has happened in it.
    pub fn after(&mut self, world: &World, moment: &Moment, before: BeforeMoment) -> Vec<KeyEvent> {
        let mut found = before.dropped;
        found.extend(self.appended(world, moment));
        found.extend(self.applied(world, moment));
        found.extend(self.stuck(world, moment.at));

        if let Some(client) = moment.event.client().and_then(|id| world.client(id)) {
            for sent in &before.requests {
                if let Some(Ok(Response::Range(answer))) = client.outcome(sent.id) {
                    found.extend(self.read(sent, &answer.kvs, moment.at));
                }
                if let Some(open) = client.requests.get(&sent.id)
                    && open.stream.got() > sent.stream.got()
                {
                    found.extend(self.replayed(open, moment.at));
                }
            }
        }
        found
    }

    fn appended(&mut self, world: &World, moment: &Moment) -> Vec<KeyEvent> {
        let mut found = Vec::new();
        for trace in &moment.traces {
            let Some(&raft::Trace::Proposal(raft::trace::Proposal::EntriesAppended {
                first,
                last,
                ..
            })) = trace.raft()
            else {
                continue;
            };
            let Some(server) = world.server_at(trace.member) else { continue };

            let log = &server.raft().raft.raft_log;
            for entry in (first..=last).filter_map(|index| log.entry(index).ok()) {
                let (contents, leader) = (EntryContents::new(entry), trace.member);
                found.extend(events(
                    KeyEventKind::Appended,
                    contents.changes.clone(),
                    leader,
                    Time(0),
                ));

                let new = NewEntry { contents, leader, appended_at: moment.at, is_applied: false };
                self.new_entries.insert((entry.index, entry.term), new);
                self.young.push_back((entry.index, entry.term));
            }
        }
        found
    }

    fn applied(&mut self, world: &World, moment: &Moment) -> Vec<KeyEvent> {
        let mut found = Vec::new();
        // the store's traces follow that of their entry
        let (mut kind, mut took) = (KeyEventKind::Survived, Time(0));
        for trace in &moment.traces {
            if let Some(&server::Trace::Apply(Apply::Applied { index, term, .. })) = trace.server()
            {
                (kind, took) = (KeyEventKind::Survived, Time(0));
                if let Some(entry) = self.new_entries.get_mut(&(index, term)) {
                    entry.is_applied = true;
                    (kind, took) = (KeyEventKind::Applied, moment.at.since(entry.appended_at));
                    let compared = entry.contents.compared.iter().map(|key| (key.clone(), None));
                    found.extend(events(KeyEventKind::Compared, compared, trace.member, took));
                }
            }

            if let Some((change, revision)) = change_in_store(world, trace) {
                let revisions = self.history.entry(change.0.clone()).or_default();
                if revisions.last().is_none_or(|(_, newest)| *newest < revision) {
                    revisions.push((moment.at, revision));
                }
                found.extend(events(kind, [change], trace.member, took));
            }
        }
        found
    }

    fn stuck(&mut self, world: &World, now: Time) -> Vec<KeyEvent> {
        let mut found = Vec::new();
        while let Some(&(index, term)) = self.young.front() {
            let entry = &self.new_entries[&(index, term)];
            let age = now.since(entry.appended_at);
            if age < STUCK_AFTER {
                break;
            }
            self.young.pop_front();

            // a slow disk can keep a committed entry from being applied
            let is_committed = world.servers().map(|it| &it.raft().raft.raft_log).any(|log| {
                log.committed >= index && log.entry(index).is_ok_and(|it| it.term == term)
            });
            if !entry.is_applied && !is_committed {
                let changes = entry.contents.changes.clone();
                found.extend(events(KeyEventKind::Stuck, changes, entry.leader, age));
            }
        }
        found
    }

    fn read(&self, get: &Outstanding, answer: &[KeyValue], now: Time) -> Vec<KeyEvent> {
        let is_of_present = matches!(&get.request, Request::Range(range) if range.revision <= 0);
        let is_stale = |kv: &&KeyValue| {
            is_of_present && kv.mod_revision < self.revision_at(&kv.key, get.since)
        };

        let seen = |kv: &KeyValue| (kv.key.clone(), Some(kv.value.clone()));
        let took = now.since(get.since);
        let stale =
            events(KeyEventKind::Stale, answer.iter().filter(is_stale).map(seen), get.member, took);
        events(KeyEventKind::Read, answer.iter().map(seen), get.member, took).chain(stale).collect()
    }

    fn replayed(&self, watch: &Outstanding, now: Time) -> Vec<KeyEvent> {
        let responses = watch.stream.arrived().iter();
        let changes = responses
            .filter_map(|response| pick!(response, Response::Watch(it) => &it.events))
            .flatten()
            .filter(|event| event.kv.mod_revision <= self.revision_at(&event.kv.key, watch.since))
            .map(|event| {
                let value = (event.kind == EventKind::Put).then(|| event.kv.value.clone());
                (event.kv.key.clone(), value)
            });
        events(KeyEventKind::Replayed, changes, watch.member, now.since(watch.since)).collect()
    }

    /// Returns the revision of a key's last change that any member had applied at a time.
    fn revision_at(&self, key: &Bytes, time: Time) -> i64 {
        let revisions = self.history.get(key).map_or(&[][..], Vec::as_slice);
        let earlier = &revisions[..revisions.partition_point(|(at, _)| *at <= time)];
        earlier.last().map_or(0, |(_, revision)| *revision)
    }
}

fn events(
    kind: KeyEventKind,
    changes: impl IntoIterator<Item = Change>,
    member: MachineId,
    took: Time,
) -> impl Iterator<Item = KeyEvent> {
    changes.into_iter().map(move |(key, value)| KeyEvent { kind, key, value, member, took })
}

/// Returns the change that a trace reports, and its revision.
fn change_in_store(world: &World, trace: &Trace) -> Option<(Change, i64)> {
    let server::Trace::Mvcc(change) = trace.server()? else { return None };
    if let mvcc::Trace::Tombstoned { key, revision, .. } = change {
        return Some(((key.clone(), None), revision.main));
    }

    let mvcc::Trace::KeyPut { key, revision, .. } = change else { return None };
    let row = world.server_at(trace.member)?.store().row(*revision)?;
    Some(((key.clone(), Some(row.kv.value.clone())), revision.main))
}

impl EntryContents {
    fn new(entry: &Entry) -> EntryContents {
        let mut contents = EntryContents::default();
        let Ok(EntryData::Request(internal)) = EntryData::decode(entry) else { return contents };
        if let Request::Put(put) = &internal.request {
            contents.changes.push((put.key.clone(), Some(put.value.clone())));
        } else if let Request::DeleteRange(delete) = &internal.request {
            contents.changes.push((delete.key.clone(), None));
        } else if let Request::Txn(txn) = &internal.request {
            contents.add_txn(txn);
        }
        contents
    }

    fn add_txn(&mut self, txn: &TxnRequest) {
        self.compared.extend(txn.compare.iter().map(|compare| compare.key.clone()));
        for operation in txn.success.iter().chain(&txn.failure) {
            match operation {
                RequestOp::Put(put) => {
                    self.changes.push((put.key.clone(), Some(put.value.clone())))
                }
                RequestOp::DeleteRange(delete) => self.changes.push((delete.key.clone(), None)),
                RequestOp::Txn(inner) => self.add_txn(inner),
                RequestOp::Range(_) | RequestOp::Nothing => {}
            }
        }
    }
}
