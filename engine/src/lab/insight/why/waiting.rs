//! Lists everything else that's pending: clients that wait for members, disks that write, members that are behind. The most
//! common questions (why there's no leader, why an entry isn't committed, why a read waits) have answers of their own: see
//! [`super::answer`].

use super::between::ms_until;
use crate::{
    base::{Index, MachineId},
    etcd::server::{EtcdServer, Request},
    sim::{ClientId, Due, RequestId, World},
};

/// One thing that is pending, and what it waits for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Wait {
    /// A client waits for a member's answer.
    Client { client: ClientId, request: Request, member: MachineId, down: bool, left_ms: u64 },
    /// Writes wait until there's a leader to propose them to.
    Parked { member: MachineId, writes: usize },
    /// A member is writing to its disk. `to` is 0 if it writes no entries.
    Fsync { member: MachineId, from: Index, to: Index },
    /// A member knows of committed entries that it hasn't applied yet.
    Apply { member: MachineId, applied: Index, commit: Index },
    /// A member isn't running.
    Down { member: MachineId },
}

/// Returns everything that's pending in a world. What clients wait for comes first.
pub fn all(world: &World) -> Vec<Wait> {
    let mut waits = clients(world);
    waits.extend(world.servers_by_machine().flat_map(|(member, server)| at_member(member, server)));
    let down =
        world.machines().filter(|machine| !machine.is_up() && !world.is_removed(machine.member()));
    waits.extend(down.map(|machine| Wait::Down { member: machine.id }));
    waits
}

fn clients(world: &World) -> Vec<Wait> {
    let deadline = |of: ClientId, id: RequestId| {
        let mut due = world.queue().iter();
        due.find_map(|(at, _, due)| {
            pick!(due,
            Due::Timeout { client, request } if (*client, *request) == (of, id) => at)
        })
    };
    let waiting = world.clients().flat_map(|client| {
        let deadline = &deadline;
        // a stream has no end to wait for
        let awaited = client.requests.values().filter(|request| !request.request.is_stream());
        awaited.map(move |request| Wait::Client {
            client: client.id,
            request: request.request.clone(),
            member: request.member,
            down: world.machine(request.member).is_none_or(|machine| !machine.is_up()),
            left_ms: deadline(client.id, request.id).map_or(0, |at| ms_until(world, at)),
        })
    });
    waiting.collect()
}

fn at_member(member: MachineId, server: &EtcdServer) -> Vec<Wait> {
    let mut waits = Vec::new();
    if !server.parked().is_empty() {
        waits.push(Wait::Parked { member, writes: server.parked().len() });
    }
    if let Some(writing) = server.in_fsync() {
        let entries = &writing.ready.entries;
        let from = entries.first().map_or(0, |entry| entry.index);
        let to = entries.last().map_or(0, |entry| entry.index);
        waits.push(Wait::Fsync { member, from, to });
    }
    let (applied, commit) = (server.applied(), server.raft().raft.raft_log.committed);
    if applied < commit {
        waits.push(Wait::Apply { member, applied, commit });
    }
    waits
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        base::Time,
        sim::{Action, Scenario, timeline::Timeline},
    };

    #[test]
    fn an_idle_cluster_has_no_waits_and_a_crashed_member_is_listed() {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        timeline.advance(Time::from_ms(5000));
        let quiet = (0..200).any(|_| {
            timeline.step();
            all(timeline.world()).is_empty()
        });
        assert!(quiet, "{:?}", all(timeline.world()));
        timeline.act(Action::Crash { member: MachineId(2) }).expect("it runs");
        assert!(all(timeline.world()).contains(&Wait::Down { member: MachineId(2) }));
    }
}
