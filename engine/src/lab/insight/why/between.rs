//! What blocks the way between two members, and which messages are in flight from one to the other.

use crate::{
    base::{NodeId, Time},
    etcd::raft::Message,
    lab::insight::Missing,
    sim::{Body, Machine, Peer, World},
};

/// Returns what keeps two members from exchanging messages, in either direction.
pub(crate) fn stands_between(world: &World, from: NodeId, to: NodeId) -> Option<Missing> {
    match (world.machine_of(from), world.machine_of(to), world.server_of(to)) {
        (Some(a), Some(b), Some(_)) => blocks_link(world, Peer::Member(a), Peer::Member(b)),
        _ => Some(Missing::Down),
    }
}

/// Returns what keeps packets from getting from `a` to `b` and back.
pub(super) fn blocks_link(world: &World, a: Peer, b: Peer) -> Option<Missing> {
    let network = world.network();
    if network.is_cut(a, b) {
        Some(Missing::CutTo)
    } else if network.is_cut(b, a) {
        Some(Missing::CutFrom)
    } else if network.is_held(a, b) || network.is_held(b, a) {
        Some(Missing::Held)
    } else {
        None
    }
}

/// Returns the milliseconds until such a message arrives, if one is in flight and won't be lost.
pub(crate) fn on_the_way(
    world: &World,
    from: NodeId,
    to: NodeId,
    is_it: impl Fn(&Message) -> bool,
) -> Option<u64> {
    let (from, to) = (world.machine_of(from)?, world.machine_of(to)?);
    let (from, to) = (Peer::Member(from), Peer::Member(to));
    if world.network().is_cut(from, to) {
        return None;
    }
    let mut mine = world.packets().filter(|packet| (packet.from, packet.to) == (from, to));
    let found =
        mine.find(|packet| matches!(&packet.body, Body::Raft(message) if is_it(message)))?;
    Some(ms_until(world, found.due))
}

/// Returns the milliseconds from now until a time.
pub(super) fn ms_until(world: &World, at: Time) -> u64 {
    at.since(world.now()).us() / 1000
}

/// Returns true if a machine's clock ticks. It doesn't while the process is paused.
pub(crate) fn ticks_at_all(machine: &Machine) -> bool {
    !machine.is_paused() && machine.clock_per_mille != 0
}

/// Returns the milliseconds until a member's clock has ticked this often.
pub(crate) fn ticks(world: &World, machine: &Machine, ticks: u32) -> u64 {
    // a tick that came during a disk write counts as soon as the write is done
    let fsync = machine.server.as_ref().and_then(|server| server.in_fsync());
    let ticks = ticks.saturating_sub(fsync.is_some_and(|fsync| fsync.tick).into());
    let more = Time(machine.tick_interval().us() * u64::from(ticks.max(1) - 1));
    (machine.next_tick.since(world.now()) + more).us() / 1000
}
