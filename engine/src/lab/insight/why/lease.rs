//! Explains why a lease still exists.

use crate::{
    etcd::{
        lease::LeaseId,
        server::{EtcdServer, Request, ServerRequest},
    },
    lab::insight::{Answer, Fact, Question},
    sim::{Machine, World},
};

/// Returns a question for each lease that the leader knows. The lease that expires next comes first. Without a leader, they're
/// those of the member that has applied most.
pub fn questions(world: &World) -> impl Iterator<Item = Question> {
    let leader = primary(world).map(|(_, server)| server);
    let server = leader.or_else(|| world.servers().max_by_key(|server| server.applied()));
    let leases = server.map_or(Vec::new(), |server| server.lessor().leases());
    let ids: Vec<LeaseId> = leases.into_iter().map(|lease| lease.id).collect();
    ids.into_iter().map(Question::Lease)
}

/// Returns the member whose lessor is primary. If there are two, returns the one with the later term.
fn primary(world: &World) -> Option<(&Machine, &EtcdServer)> {
    let servers = world.machines().filter_map(|machine| Some((machine, machine.server.as_ref()?)));
    let keeps = servers.filter(|(_, server)| server.lessor().is_primary());
    keeps.max_by_key(|(_, server)| server.term())
}

/// Returns how long a lease still lives, and which clients keep it alive.
pub(crate) fn lives(world: &World, id: LeaseId) -> Answer {
    let Some((machine, server)) = primary(world) else { return Answer::of(Fact::TimeStandsStill) };
    let leader = world.name(machine.member());
    let Some(lease) = server.lessor().lookup(id) else { return Answer::default() };
    let left = lease.expiry.map_or(0, |end| end.since(machine.clock(world.now())).us() / 1000);
    let is_ending = server.own_proposals().values().any(|own| own.own == ServerRequest::Revoke(id));
    let time = match left == 0 || is_ending {
        true => Fact::Ending { leader },
        false => Fact::TimeLeft { leader, ms: left },
    };
    let renews = |request: &Request| matches!(request, Request::LeaseKeepAlive(r) if r.id == id);
    let kept = world.clients().filter_map(|client| {
        let renewal = client.requests.values().find(|waiting| renews(&waiting.request))?;
        let member = world.name(world.machine(renewal.member)?.member());
        Some(Fact::KeptAlive { client: client.id, member })
    });
    Answer { facts: kept.chain([time]).collect(), ..Answer::default() }
}
