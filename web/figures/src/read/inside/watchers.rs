//! A member's watchers, by their groups.

use crate::read::{Contents, entry::label, staging::Facet};
use engine::{
    base::{Bytes, Peer, SmallMap},
    etcd::{
        mvcc::watcher::{Watched, Watcher, WatcherId},
        server::EtcdServer,
    },
    lab::insight::story::Focus,
    sim::ClientId,
};

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Watchers {
    pub counts: SmallMap<Group, usize>,
    /// The followed watcher, and then the oldest of each group, from the slowest group on.
    pub cursors: Vec<Cursor>,
}

impl Watchers {
    pub(crate) fn read(member: &Contents, focus: &Focus) -> Watchers {
        let Some(server) = member.at(Facet::Watchers).server() else { return Watchers::default() };
        let all = server.watches().watchable();
        let counts = [
            (Group::Synced, all.synced().len()),
            (Group::Unsynced, all.unsynced().len()),
            (Group::Victim, all.victims().len()),
        ];

        let followed = focus.watcher.and_then(|it| server.watches().newest_of(Peer::Client(it)));
        // a cancelled watcher is in no group, though its stream still knows it
        let is_active = |id: &WatcherId| {
            all.synced().contains(*id)
                || all.unsynced().contains(*id)
                || all.victims().contains_key(id)
        };
        let followed = followed.map(|(id, _)| id).filter(is_active);
        let victims = all.victims().keys().copied().take(CURSORS);
        let others = victims
            .chain(all.unsynced().iter().take(CURSORS))
            .chain(all.synced().iter().take(CURSORS));
        let ids = followed.into_iter().chain(others.filter(|id| Some(*id) != followed));
        let cursor =
            |id| Some(Cursor { is_followed: Some(id) == followed, ..Cursor::new(server, id)? });
        Watchers { counts: counts.into(), cursors: ids.filter_map(cursor).collect() }
    }

    pub fn count(&self) -> usize {
        self.counts.values().sum()
    }

    pub fn count_of(&self, group: Group) -> usize {
        self.counts.get(&group).copied().unwrap_or(0)
    }
}

/// One watcher.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cursor {
    pub id: WatcherId,
    pub client: ClientId,
    pub key: String,
    pub watched: Watched,
    pub group: Group,
    /// The first revision that it hasn't been given.
    pub next: i64,
    pub is_followed: bool,
}

impl Cursor {
    pub fn new(server: &EtcdServer, id: WatcherId) -> Option<Cursor> {
        let all = server.watches().watchable();
        let watcher = all.watcher(id)?;
        // a synced watcher's own number only moves with an event
        let least = if all.synced().contains(id) { server.store().revision() + 1 } else { 0 };
        let key = label::watched(&watcher.watched);
        let client = client_of(server, watcher)?;
        let next = watcher.min_revision.max(least);
        Some(Cursor {
            id,
            client,
            key,
            watched: watcher.watched.clone(),
            group: Group::of(server, id),
            next,
            is_followed: false,
        })
    }
}

pub fn is_watched(watched: &Watched, key: &Bytes) -> bool {
    match watched {
        Watched::Key(watched) => key == watched,
        Watched::Range(from, to) => key >= from && to.is_behind(key),
    }
}

fn client_of(server: &EtcdServer, watcher: &Watcher) -> Option<ClientId> {
    let (_, stream) = server.watches().streams().find(|(id, _)| *id == watcher.stream)?;
    if let Peer::Client(client) = stream.to.caller { Some(client) } else { None }
}

/// The most watchers of a group that are shown.
const CURSORS: usize = 3;

/// The group of the store that a watcher is in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Group {
    Synced,
    Unsynced,
    Victim,
}

impl Group {
    pub fn of(server: &EtcdServer, id: WatcherId) -> Group {
        let all = server.watches().watchable();
        if all.victims().contains_key(&id) {
            Group::Victim
        } else if all.synced().contains(id) {
            Group::Synced
        } else {
            Group::Unsynced
        }
    }
}
