//! How far a client's watcher is.

use crate::state::lab::Lab;
use account::{
    steps::StepKind,
    survey::{foremost_peer, hears, leader, resumed_watch},
};
use engine::{
    base::MachineId,
    etcd::{
        mvcc::watcher::WatcherId,
        server::{EtcdServer, WatchLimits, WatchRequest, WatchSay},
    },
    sim::{Client, ClientId, Machine, MomentId, Peer, World},
};
use figures::read::inside::watchers::Cursor;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Watcher {
    pub client: ClientId,
    pub member: MachineId,
    pub state: WatcherState,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WatcherState {
    /// `start` is the revision at which it was asked to start, if it was.
    Synced {
        start: Option<i64>,
    },
    /// It's synced, and named no revision, so it began at `start`. The history begins at `oldest`.
    FromNow {
        start: i64,
        oldest: i64,
    },
    /// It's synced, and starts at a revision that its member doesn't have yet.
    Early {
        start: i64,
    },
    /// It's synced although its client doesn't read, because the buffers have room.
    Unread(WatchLimits),
    /// It's synced with a member that doesn't hear the leader, and whose store is behind.
    Stranded {
        revision: i64,
        is_frozen: bool,
    },
    Unsynced {
        next: i64,
        revision: i64,
    },
    Victim,
    /// Its member has gone down, and its client has no other yet.
    Unconnected {
        next: i64,
    },
    Cancelled {
        compact_revision: i64,
        /// Its client has begun a newer watch, which could be taken for this one.
        is_earlier: bool,
    },
}

impl Watcher {
    /// Adds where it has started, by the request that a client made at the moment `began`.
    pub(super) fn asked_for(self, lab: &Lab, began: MomentId, request: &WatchRequest) -> Watcher {
        let (WatcherState::Synced { .. }, [WatchSay::Create(create)]) =
            (self.state, &request.says[..])
        else {
            return self;
        };
        let state = match create.start_revision {
            0 => self.first_revision(lab, began),
            start @ 1.. if lab.timeline().world().rules().watch_catch_up => {
                Some(WatcherState::Synced { start: Some(start) })
            }
            _ => None,
        };
        Watcher { state: state.unwrap_or(self.state), ..self }
    }

    /// Returns where a watcher without a revision has begun, if there were changes before it.
    fn first_revision(self, lab: &Lab, began: MomentId) -> Option<WatcherState> {
        let revision = lab.steps().after(began).iter().find_map(|step| {
            let StepKind::Watching { client, start: 0, revision } = step.kind else { return None };
            (client == self.client && step.moment <= lab.timeline().cursor()).then_some(revision)
        })?;
        let store = lab.timeline().world().machine(self.member)?.server.as_ref()?.store();
        let oldest = store.compact_revision().max(1);
        (revision > 1 && oldest <= revision)
            .then_some(WatcherState::FromNow { start: revision + 1, oldest })
    }
}

fn servers(world: &World) -> impl Iterator<Item = (MachineId, &EtcdServer)> {
    world.machines().filter_map(|machine| Some((machine.id, machine.server.as_ref()?)))
}

/// Returns the newest watcher of a client.
pub(super) fn of_client(world: &World, client: ClientId) -> Option<Watcher> {
    let stream =
        world.client(client)?.requests.values().rfind(|it| !it.stream.watches().is_empty())?;
    let server = world.machine(stream.member)?.server.as_ref()?;
    let (id, _) = server.watches().newest_of(Peer::Client(client))?;
    read(world, stream.member, id)
}

pub(super) fn victim(world: &World, member: MachineId) -> Option<Watcher> {
    let victims = world.machine(member)?.server.as_ref()?.watches().watchable().victims();
    read(world, member, *victims.keys().next()?)
}

/// Returns a watcher whose client doesn't get what's written, the worst one first.
pub(super) fn in_trouble(world: &World) -> Option<Watcher> {
    let victims = servers(world).filter_map(|(member, _)| victim(world, member));
    let unsynced = servers(world).filter_map(|(member, server)| {
        read(world, member, server.watches().watchable().unsynced().iter().next()?)
    });
    let unread =
        world.clients().filter(|it| it.is_paused()).filter_map(|it| of_client(world, it.id));
    let synced = servers(world).filter_map(|(member, server)| {
        read(world, member, server.watches().watchable().synced().iter().next()?)
    });
    let stranded = synced.filter(|it| matches!(it.state, WatcherState::Stranded { .. }));
    let unconnected = world.clients().filter_map(|client| unconnected(world, client));
    victims.chain(unsynced).chain(unread).chain(stranded).chain(unconnected).next()
}

/// Returns a watch that a member has served before, if its client has no running member now.
fn unconnected(world: &World, client: &Client) -> Option<Watcher> {
    client.requests.values().find_map(|open| {
        let watch = resumed_watch(open)?;
        // until its first event, that's the revision at which it was created, and not the next
        let next = watch.create.start_revision;
        let is_up = world.machine(open.member).is_some_and(Machine::is_up);
        let state = WatcherState::Unconnected { next };
        (open.stream.got() == 0 && !is_up).then_some(Watcher {
            client: client.id,
            member: open.member,
            state,
        })
    })
}

fn read(world: &World, member: MachineId, id: WatcherId) -> Option<Watcher> {
    let machine = world.machine(member)?;
    let server = machine.server.as_ref()?;
    let Cursor { client, next, .. } = Cursor::new(server, id)?;
    let (all, revision) = (server.watches().watchable(), server.store().revision());
    let is_behind =
        || foremost_peer(world, member).is_some_and(|it| it.store().revision() > revision);

    let state = if all.victims().contains_key(&id) {
        WatcherState::Victim
    } else if all.unsynced().contains(id) {
        WatcherState::Unsynced { next, revision }
    } else if !all.synced().contains(id) {
        return None; // a compaction has ended it, and its client is about to hear that
    } else if world.client(client)?.is_paused() {
        WatcherState::Unread(world.scenario().watch_limits)
    } else if is_behind() && leader(world).is_some_and(|leader| !hears(world, machine, leader)) {
        WatcherState::Stranded { revision, is_frozen: machine.is_paused() }
    } else if next > revision + 1 {
        WatcherState::Early { start: next }
    } else {
        WatcherState::Synced { start: None }
    };
    Some(Watcher { client, member, state })
}
