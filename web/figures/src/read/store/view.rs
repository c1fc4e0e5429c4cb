//! One member's store, as it's drawn large: its keys, what a compaction has removed, its watchers, and how the other stores differ.

use super::{Change, FIRST_CHANGE, History, Keys, choice::telling_revisions};
use crate::{
    read::{
        Blank, Contents, Row, Rows, Source,
        entry::label::{Label, Purpose},
        inside::{
            leases::Lease,
            watchers::{Cursor, is_watched},
        },
        staging::Facet,
    },
    scene::columns::{Column, columns},
};
use account::{request::Request, survey::recent_acts};
use engine::{
    base::{Bytes, MachineId, Time},
    etcd::{
        mvcc::Store,
        server::{self, Response},
    },
    lab::script::TERMINAL,
    sim::{Body, ClientId, Machine, Peer, World, timeline::Timeline},
};

/// The keys of a larger store aren't counted.
pub const COUNTED_KEYS: usize = 10_000;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoreView {
    pub member: MachineId,
    pub medium: Medium,
    pub columns: Vec<Column>,
    /// How many columns there are at the action's last step.
    pub column_count: usize,
    /// It has a history for each line, from the top.
    pub keys: Result<Keys, Blank>,
    /// The keys that exist and have no line, up to `COUNTED_KEYS`.
    pub hidden_keys: usize,
    /// The changes that a compaction has removed, as far as the log still tells them.
    pub removed: Vec<(i64, Label)>,
    /// The changes that the followed request is about, and those that are going to a watcher.
    pub lit: Vec<(Bytes, i64)>,
    /// The past revision that the followed request reads here, and its client.
    pub read_at: Option<(i64, ClientId)>,
    pub watchers: Vec<Cursor>,
    pub watcher_count: usize,
    /// The first event of each response that is on its way: its client, its key and its revision.
    pub sent: Vec<(ClientId, Bytes, i64)>,
    /// The leader whose clock the leases show.
    pub timekeeper: Option<MachineId>,
    /// The members that it speaks for, each with how its store differs.
    pub others: Vec<(MachineId, Option<Difference>)>,
    /// No second store is drawn, so those are all other members.
    pub is_alone: bool,
    /// The other large store, and its revision, if that is ahead.
    pub newer: Option<(MachineId, i64)>,
}

/// What a store is read from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Medium {
    Process,
    /// Its member is down.
    File,
    /// Its member has restarted, and has yet to load it.
    Unloaded,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Difference {
    Revision(i64),
    /// It has the same revision, but was compacted at another.
    Compaction(i64),
    NotRunning,
    /// It has restarted, and has yet to load its store.
    Starting,
    OtherCluster,
}

impl StoreView {
    /// Reads these keys of a running member, with at most so many columns.
    pub fn of_machine(
        machine: &Machine,
        store: &Store,
        keys: &[Bytes],
        room: usize,
        now: Time,
    ) -> StoreView {
        let mut wanted = telling_revisions(store, keys, room);
        wanted.insert(wanted.len().min(keys.len()), store.compact_revision());
        let columns = columns(FIRST_CHANGE, store.revision(), &wanted, room);
        let keys = Keys::of_machine(machine, store, keys, &columns, now);
        StoreView::new(machine.id, Ok(keys), columns, Some(store))
    }

    /// Returns a store in which nothing is lit or compared.
    fn new(
        member: MachineId,
        keys: Result<Keys, Blank>,
        columns: Vec<Column>,
        store: Option<&Store>,
    ) -> StoreView {
        let is_shown =
            |key: &Bytes| keys.iter().flat_map(|it| &it.histories).any(|it| it.key == *key);
        let all = store.into_iter().flat_map(Store::key_indices);
        let hidden = all.filter(|(key, index)| index.is_live() && !is_shown(key));
        StoreView {
            member,
            medium: Medium::Process,
            column_count: columns.len(),
            columns,
            hidden_keys: hidden.take(COUNTED_KEYS).count(),
            keys,
            removed: Vec::new(),
            lit: Vec::new(),
            read_at: None,
            watchers: Vec::new(),
            watcher_count: 0,
            sent: Vec::new(),
            timekeeper: None,
            others: Vec::new(),
            is_alone: true,
            newer: None,
        }
    }

    pub(crate) fn read(
        rows: &Rows,
        row: &Row,
        source: &Source,
        members: &[Contents],
        keys: &[Bytes],
    ) -> Option<StoreView> {
        let (id, world) = (row.member.id, source.timeline.world());
        let member = members.iter().find(|it| it.view.id == id)?;
        let keys = Keys::read(source, member, members, keys, &rows.revisions);
        let mut view = StoreView {
            column_count: rows.revision_count,
            watchers: row.watchers.cursors.clone(),
            watcher_count: row.watchers.count(),
            ..StoreView::new(id, keys, rows.revisions.clone(), member.at(Facet::Keys).store())
        };
        if rows.reveal.as_ref().is_some_and(|it| it.is_unread(id, Facet::KeyIndex)) {
            view.medium = Medium::Unloaded;
        } else if member.server().is_none() {
            view.medium = Medium::File;
        }

        view.find_removed(member);
        view.light_request(rows);
        view.light_events(rows, source.timeline);
        view.light_repair(rows);
        let leader = row.member.lead.machine.and_then(|leader| world.machine(leader));
        view.time_leases(leader, rows.now);
        Some(view)
    }

    /// Only a leader counts a lease's time, so a follower's keys show its leader's.
    pub fn time_leases(&mut self, leader: Option<&Machine>, now: Time) {
        self.timekeeper = leader.map(|leader| leader.id);
        let histories = self.keys.iter_mut().flat_map(|keys| &mut keys.histories);
        for lease in histories.filter_map(|history| history.lease.as_mut()) {
            lease.left = leader.and_then(|leader| Lease::new(leader, lease.id, now)?.left);
        }
    }

    fn find_removed(&mut self, member: &Contents) {
        let (Ok(keys), Some(server)) = (&self.keys, member.at(Facet::Keys).server()) else {
            return;
        };
        let columns = self.columns.iter().filter(|it| !it.is_fold() && it.to <= keys.compacted);
        for revision in columns.map(|column| column.to) {
            let entry = server.index_of_revision(revision).and_then(|it| member.log().entry(it));
            let Some(label) = entry.map(|it| Label::of_entry(&member.world.names(), it)) else {
                continue;
            };

            // the entry of any other request doesn't say which keys it has changed
            let is_plain = label.purpose == Purpose::Put || label.top == "del" && !label.is_range;
            let is_gone = |history: &History| {
                Some(&history.key) == label.key.as_ref()
                    && history.changes.iter().all(|(piece, _)| piece.to != revision)
            };
            if is_plain && keys.histories.iter().any(is_gone) {
                self.removed.push((revision, label));
            }
        }
    }

    fn light_request(&mut self, rows: &Rows) {
        let request = rows.request.as_ref();
        let is_here = |it: &&Request| it.member == self.member && it.has_arrived;
        self.read_at = request.filter(is_here).and_then(|it| Some((it.reads_at?, it.client)));

        for key in self.keys.iter().flat_map(|keys| &keys.histories).map(|history| &history.key) {
            self.lit.extend(rows.lit(self.member, key).map(|revision| (key.clone(), revision)));
        }
    }

    /// Lights the changes that a member has caught up with.
    fn light_repair(&mut self, rows: &Rows) {
        let returned = rows.outlook.returned.iter().find(|(member, _)| *member == self.member);
        let (Some((_, before)), Ok(keys), None) = (returned, &self.keys, &rows.request) else {
            return;
        };
        for history in &keys.histories {
            let new = history.changes.iter().filter(|(piece, _)| piece.to > *before);
            self.lit.extend(new.map(|(piece, _)| (history.key.clone(), piece.to)));
        }
    }

    /// Lights the changes that a watcher has yet to get, or that are on their way to its client. While a watch is
    /// your last action, those that it has got stay lit.
    fn light_events(&mut self, rows: &Rows, timeline: &Timeline) {
        let (world, last) = (timeline.world(), recent_acts(timeline).next());
        let is_watching = last.is_some_and(|act| {
            act.action.client() == Some(TERMINAL)
                && matches!(act.action.request(), Some(server::Request::Watch(_)))
        });
        let server = world.machine(self.member).and_then(|it| it.server.as_ref());
        let first_lit = |cursor: &Cursor| {
            let watcher = server.and_then(|it| it.watches().watchable().watcher(cursor.id));
            watcher
                .filter(|_| is_watching && cursor.client == TERMINAL)
                .map_or(cursor.next, |it| it.first_revision.0)
        };

        let histories = self.keys.iter().flat_map(|keys| &keys.histories);
        for history in histories {
            let watchers = self.watchers.iter().filter(|it| is_watched(&it.watched, &history.key));
            let Some(next) = watchers.map(first_lit).min() else { continue };
            let due = history
                .changes
                .iter()
                .filter(|(piece, change)| piece.to >= next && !matches!(change, Change::Folded(_)));
            self.lit.extend(due.map(|(piece, _)| (history.key.clone(), piece.to)));
        }

        let sent = world.packets().filter(|it| it.from == Peer::Member(self.member));
        for packet in sent.filter(|it| !rows.holds_back(it.sent)) {
            if let Body::Push { response: Response::Watch(response), .. } = &packet.body
                && let (Peer::Client(client), Some(first)) = (packet.to, response.events.first())
            {
                self.sent.push((client, first.kv.key.clone(), first.kv.mod_revision));
                let newest = response.events.iter().rev().take(self.columns.len());
                self.lit.extend(newest.map(|it| (it.kv.key.clone(), it.kv.mod_revision)));
            }
        }
    }

    /// Returns how another member's store differs from this one.
    pub(crate) fn difference(&self, world: &World, other: &Row) -> Option<Difference> {
        let (Ok(own), Ok(theirs), Some(revision)) =
            (&self.keys, &other.store, other.member.revision)
        else {
            let is_starting = other.member.runs();
            return Some(if is_starting { Difference::Starting } else { Difference::NotRunning });
        };
        if !world.is_same_history(self.member, other.member.id) {
            Some(Difference::OtherCluster)
        } else if revision != own.revision {
            Some(Difference::Revision(revision))
        } else if theirs.compacted != own.compacted {
            Some(Difference::Compaction(theirs.compacted))
        } else {
            None
        }
    }
}
