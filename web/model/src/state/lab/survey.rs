//! Questions about a run that both the state and the pictures ask.

use engine::{
    etcd::{
        lease::LeaseId,
        server::{EtcdServer, Request},
    },
    sim::{
        Client, ClientId, Outstanding, World,
        timeline::{Act, Timeline},
    },
};

/// Returns the members that are running.
pub fn servers(world: &World) -> impl Iterator<Item = &EtcdServer> {
    world.machines().filter_map(|machine| machine.server.as_ref())
}

/// Returns the running member with the highest revision.
pub fn foremost(world: &World) -> Option<&EtcdServer> {
    servers(world).max_by_key(|server| server.store().revision())
}

/// Returns the last actions up to the playhead, the newest first.
pub fn recent_acts(timeline: &Timeline) -> impl Iterator<Item = &Act> + Clone {
    let acts = timeline.acts();
    acts[..acts.partition_point(|act| act.moment <= timeline.cursor())]
        .iter()
        .rev()
        .take(RECENT_ACTS)
}

/// Returns the client that keeps a lease alive, with its stream.
pub fn renewer(world: &World, lease: LeaseId) -> Option<(&Client, &Outstanding)> {
    let renews = |open: &&Outstanding| matches!(&open.request, Request::LeaseKeepAlive(it) if it.id == lease);
    world.clients().find_map(|client| Some((client, client.requests.values().find(renews)?)))
}

/// Returns a client that doesn't exist yet. A program that has one to itself can be paused alone.
pub fn new_client(world: &World) -> ClientId {
    world.clients().map(|client| client.id).fold(1, ClientId::max) + 1
}

/// Every picture asks, so older actions aren't looked at.
const RECENT_ACTS: usize = 50;
