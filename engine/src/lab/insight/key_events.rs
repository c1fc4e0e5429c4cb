//! Finds what happens to keys in a moment. A trace alone doesn't say that: it has no value, and it
//! doesn't tell a new write from an old entry that a member is catching up on.

use crate::{
    base::{Bytes, Index, MachineId, RequestId, Term, Time},
    etcd::{
        mvcc::{self, EventKind, KeyRange, KeyValue},
        raft::{self, Entry, trace::Log},
        server::{
            self, Compare, EntryData, EtcdServer, Request, RequestOp, Response, RpcError,
            TxnRequest, trace::Apply,
        },
    },
    sim::{Body, ClientError, Event, Moment, Outstanding, PacketKind, Trace, What, World, trace},
};
use std::{
    collections::{BTreeMap, VecDeque},
    ops::RangeBounds,
};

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
    /// A write can't be committed any more, because a committed entry rules it out.
    Lost,
    /// A new write isn't committed after [`STUCK_AFTER`].
    Stuck,
    /// A member applies a new transaction that compares the key.
    Compared,
    /// A member applies a new write in a transaction whose comparisons have held, and one of
    /// which is false after that write. So it would have given way to another writer.
    Guarded,
    /// A client receives the answer to a get.
    Read,
    /// The same, but the get asked for the present, and the key had a later change before it began.
    Stale,
    /// A watch receives a change that was applied before the watch began.
    Replayed,
    /// A get or a watch of the key is refused, because its revision is compacted.
    Refused,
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
    /// For an applied write: the members that have been down ever since it was appended.
    pub absent: Vec<MachineId>,
}

/// A key and its new value, or `None` for a delete.
type Change = (Bytes, Option<Bytes>);

/// What an entry asks for. Both branches of a transaction count, because only applying decides.
#[derive(Clone, Default, Debug)]
struct EntryContents {
    changes: Vec<Change>,
    compares: Vec<Compare>,
}

#[derive(Clone, Debug)]
struct NewEntry {
    contents: EntryContents,
    leader: MachineId,
    appended_at: Time,
    is_applied: bool,
    /// The machines that were down when it was appended, each with its count of starts.
    down: Vec<(MachineId, u32)>,
}

/// The entry that a member is applying.
struct Applying {
    /// `None` for an entry from before the task.
    new: Option<NewEntry>,
    has_false_comparison: bool,
}

/// What a moment is about to remove from the world.
pub(crate) struct BeforeMoment {
    dropped: Vec<KeyEvent>,
    /// The requests that may receive something.
    requests: Vec<Outstanding>,
    /// The arriving message ends the watch with this ID, because its revision is compacted.
    compacted_watch: Option<(RequestId, i64)>,
}

#[derive(Clone, Debug)]
pub(crate) struct KeyObserver {
    new_entries: BTreeMap<(Index, Term), NewEntry>,
    /// Those that are younger than [`STUCK_AFTER`], the oldest first.
    young: VecDeque<(Index, Term)>,
    /// The writes that aren't committed yet, also those from before the task.
    undecided: BTreeMap<(Index, Term), Vec<Change>>,
    /// For each key, when a member first applied each of its revisions.
    history: BTreeMap<Bytes, Vec<(Time, i64)>>,
}

impl KeyObserver {
    pub(crate) fn new(world: &World) -> KeyObserver {
        let foremost = world.servers().map(EtcdServer::store).max_by_key(|it| it.revision());
        let keys = foremost.into_iter().flat_map(|store| store.key_indices());
        let history =
            keys.map(|(key, index)| (key.clone(), vec![(Time(0), index.modified().main)]));

        let mut undecided = BTreeMap::new();
        for log in world.servers().map(|server| &server.raft().raft.raft_log) {
            for entry in (log.committed + 1..=log.last_index()).filter_map(|it| log.entry(it).ok())
            {
                undecided.insert((entry.index, entry.term), EntryContents::new(entry).changes);
            }
        }

        KeyObserver {
            new_entries: BTreeMap::new(),
            young: VecDeque::new(),
            undecided,
            history: history.collect(),
        }
    }

    /// Looks at the world before a moment.
    pub(crate) fn before(world: &World, moment: &Moment) -> BeforeMoment {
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
                || matches!(it.request, Request::Range(_) | Request::Txn(_)) && ends(it.id)
        });
        BeforeMoment {
            dropped,
            requests: requests.cloned().collect(),
            compacted_watch: compacted_watch(world, moment),
        }
    }

    /// Looks at the world after that moment, and returns what has happened in it.
    pub(crate) fn after(
        &mut self,
        world: &World,
        moment: &Moment,
        before: BeforeMoment,
    ) -> Vec<KeyEvent> {
        let mut found = before.dropped;
        found.extend(self.appended(world, moment));
        found.extend(self.lost(world));
        found.extend(self.applied(world, moment));
        found.extend(self.stuck(world, moment.at));

        if let Some(client) = moment.event.client().and_then(|id| world.client(id)) {
            for sent in &before.requests {
                if let Some(Ok(Response::Range(answer))) = client.outcome(sent.id) {
                    found.extend(self.read(sent, &answer.kvs, moment.at));
                }
                if let Some(Err(ClientError::Rpc(RpcError::Compacted))) = client.outcome(sent.id) {
                    found.extend(self.refused(sent, past_ranges(&sent.request), moment.at));
                }
                if let Some((stream, id)) = before.compacted_watch
                    && stream == sent.on_wire()
                {
                    let ended = sent.stream.watches().iter().filter(|it| it.watch_id == Some(id));
                    let ranges =
                        ended.map(|it| KeyRange::new(&it.create.key, &it.create.range_end));
                    found.extend(self.refused(sent, ranges.collect(), moment.at));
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

                self.undecided.insert((entry.index, entry.term), contents.changes.clone());
                let down = world.machines().filter(|machine| !machine.is_up());
                let down = down.map(|machine| (machine.id, machine.incarnation)).collect();
                let appended_at = moment.at;
                let new = NewEntry { contents, leader, appended_at, is_applied: false, down };
                self.new_entries.insert((entry.index, entry.term), new);
                self.young.push_back((entry.index, entry.term));
            }
        }
        found
    }

    /// Returns the writes that the newest committed entry rules out.
    fn lost(&mut self, world: &World) -> Vec<KeyEvent> {
        let logs = world.servers_by_machine().map(|(id, it)| (id, &it.raft().raft.raft_log));
        let Some((member, log)) = logs.max_by_key(|(_, log)| log.committed) else {
            return Vec::new();
        };
        // after a restore or a forced start, an index may have two meanings
        if world.machines().any(|machine| machine.begins_new_history) {
            return Vec::new();
        }

        let mut found = Vec::new();
        self.undecided.retain(|&(index, term), changes| {
            // every later leader has the committed entries, and terms never fall along a log
            let is_lost = if index <= log.committed {
                log.term(index).is_ok_and(|committed| committed != term)
            } else {
                term < log.term_or_zero(log.committed)
            };
            if is_lost {
                found.extend(events(KeyEventKind::Lost, changes.clone(), member, Time(0)));
            }
            !is_lost && index > log.committed
        });
        found
    }

    fn applied(&mut self, world: &World, moment: &Moment) -> Vec<KeyEvent> {
        let mut found = Vec::new();
        // the store's traces follow that of their entry
        let mut applying = Applying { new: None, has_false_comparison: false };
        for trace in &moment.traces {
            if let Some(&server::Trace::Apply(Apply::Applied { index, term, .. })) = trace.server()
            {
                let new = self.new_entries.get_mut(&(index, term)).map(|entry| {
                    entry.is_applied = true;
                    entry.clone()
                });
                applying = Applying { new, has_false_comparison: false };

                let compares = applying.new.iter().flat_map(|entry| &entry.contents.compares);
                for change in compares.map(|compare| (compare.key.clone(), None)) {
                    found.push(applying.event(KeyEventKind::Compared, change, trace, world));
                }
            }
            if let Some(server::Trace::Apply(Apply::TxnDecided { failed, .. })) = trace.server() {
                applying.has_false_comparison |= failed.is_some();
            }

            let Some((change, row)) = change_in_store(world, trace) else { continue };
            let revisions = self.history.entry(row.key.clone()).or_default();
            if revisions.last().is_none_or(|(_, newest)| *newest < row.mod_revision) {
                revisions.push((moment.at, row.mod_revision));
            }

            if applying.is_guarded(&row) {
                found.push(applying.event(KeyEventKind::Guarded, change.clone(), trace, world));
            }
            let is_new = applying.new.is_some();
            let kind = if is_new { KeyEventKind::Applied } else { KeyEventKind::Survived };
            found.push(applying.event(kind, change, trace, world));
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

    fn refused(&self, sent: &Outstanding, ranges: Vec<KeyRange>, now: Time) -> Vec<KeyEvent> {
        let is_asked_for = |key: &&Bytes| ranges.iter().any(|it| it.bounds().contains(&&key[..]));
        let keys = self.history.keys().filter(is_asked_for).map(|key| (key.clone(), None));
        events(KeyEventKind::Refused, keys, sent.member, now.since(sent.since)).collect()
    }

    /// Returns the revision of a key's last change that any member had applied at a time.
    fn revision_at(&self, key: &Bytes, time: Time) -> i64 {
        let revisions = self.history.get(key).map_or(&[][..], Vec::as_slice);
        let earlier = &revisions[..revisions.partition_point(|(at, _)| *at <= time)];
        earlier.last().map_or(0, |(_, revision)| *revision)
    }
}

impl Applying {
    fn event(&self, kind: KeyEventKind, change: Change, trace: &Trace, world: &World) -> KeyEvent {
        let (key, value) = change;
        let took = self.new.as_ref().map_or(Time(0), |entry| world.now().since(entry.appended_at));

        let down = self.new.iter().flat_map(|entry| &entry.down);
        let has_stayed_down = |(id, starts): &&(MachineId, u32)| {
            world.machine(*id).is_some_and(|it| it.incarnation == *starts)
        };
        let absent = down.filter(has_stayed_down).map(|(id, _)| *id).collect();
        KeyEvent { kind, key, value, member: trace.member, took, absent }
    }

    /// Returns true if the entry's comparisons have held, and one is false for the row it wrote.
    fn is_guarded(&self, row: &KeyValue) -> bool {
        let Some(NewEntry { contents, .. }) = &self.new else { return false };
        // if the other branch writes the key too, the comparison protects nothing
        let writes = contents.changes.iter().filter(|(key, _)| *key == row.key).count();
        let would_fail = contents.compares.iter().any(|it| it.key == row.key && !it.holds(row));
        writes == 1 && would_fail && !self.has_false_comparison
    }
}

fn events(
    kind: KeyEventKind,
    changes: impl IntoIterator<Item = Change>,
    member: MachineId,
    took: Time,
) -> impl Iterator<Item = KeyEvent> {
    let event = move |(key, value)| KeyEvent { kind, key, value, member, took, absent: Vec::new() };
    changes.into_iter().map(event)
}

/// Returns the change that a trace reports, and the key after it. A deleted key has version 0.
fn change_in_store(world: &World, trace: &Trace) -> Option<(Change, KeyValue)> {
    let server::Trace::Mvcc(change) = trace.server()? else { return None };
    if let mvcc::Trace::Tombstoned { key, revision, .. } = change {
        let row = KeyValue { key: key.clone(), mod_revision: revision.main, ..KeyValue::default() };
        return Some(((key.clone(), None), row));
    }

    let mvcc::Trace::KeyPut { key, revision, .. } = change else { return None };
    let row = world.server_at(trace.member)?.store().row(*revision)?.kv;
    Some(((key.clone(), Some(row.value.clone())), row))
}

/// Returns the stream and the ID of a watch, if a moment tells its client that it's compacted.
fn compacted_watch(world: &World, moment: &Moment) -> Option<(RequestId, i64)> {
    let Event::Deliver { packet, kind: PacketKind::Push, .. } = moment.event else { return None };
    let body = &world.packets().find(|it| it.id == packet)?.body;
    let Body::Push { id, response: Response::Watch(response), .. } = body else { return None };
    (response.compact_revision > 0).then_some((*id, response.watch_id))
}

/// Returns the keys that a get or a transaction reads at an earlier revision.
fn past_ranges(request: &Request) -> Vec<KeyRange<'_>> {
    let mut gets = Vec::from_iter(pick!(request, Request::Range(get) => get));
    if let Request::Txn(txn) = request {
        let operations = txn.success.iter().chain(&txn.failure);
        gets.extend(operations.filter_map(|it| pick!(it, RequestOp::Range(get) => get)));
    }
    let of_past = gets.into_iter().filter(|get| get.revision > 0);
    of_past.map(|get| KeyRange::new(&get.key, &get.range_end)).collect()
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
        self.compares.extend_from_slice(&txn.compare);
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
