//! Decides whether a clause holds.

use super::clause::{Clause, Figure, Relation, RoleState};
use super::command::TERMINAL;
use super::goal::{self, leader};
use crate::base::{MachineId, Sink};
use crate::insight::journal::Setting;
use crate::insight::journal::read::{Filter, newest};
use crate::mvcc::{KeyRange, KeyValue, RangeOptions};
use crate::raft::Role;
use crate::server::EtcdServer;
use crate::sim::{MomentId, World};
use crate::timeline::Timeline;

impl Clause {
    /// Returns true if the clause holds at the playhead. Only events from moment `since` on count.
    pub fn holds(&self, timeline: &Timeline, since: MomentId) -> bool {
        let world = timeline.world();
        let servers = || world.machines().filter_map(|machine| machine.server.as_ref());
        match self {
            Clause::Leader(None) => leader(world).is_some(),
            Clause::Leader(Some(id)) => leader(world) == Some(*id),
            Clause::NoLeader => leader(world).is_none(),
            Clause::Leaders(count) => {
                servers().filter(|server| server.is_leader()).count() as u64 == *count
            }
            Clause::Role(member, state) => state_of(world, *member) == Some(*state),
            Clause::Runs(member, release) => {
                world.machine(*member).is_some_and(|it| it.serves() && it.release() == *release)
            }
            Clause::Figure { figure, is, value, on } => {
                let of =
                    |id: &MachineId| world.machine(*id)?.server.as_ref().map(|s| figure.value(s));
                match on.as_slice() {
                    [] => servers()
                        .map(|s| figure.value(s))
                        .max()
                        .is_some_and(|it| is.holds(it, *value)),
                    on => on.iter().all(|id| of(id).is_some_and(|it| is.holds(it, *value))),
                }
            }
            Clause::Key { key, value, at } => server_of(world, *at).is_some_and(|server| {
                let stored = stored(server, key);
                stored.map(|kv| String::from_utf8_lossy(&kv.value).into_owned()) == *value
            }),
            Clause::Version { key, version, at } => server_of(world, *at)
                .is_some_and(|it| stored(it, key).map_or(0, |kv| kv.version) == *version),
            Clause::Split(cut) => {
                let network = world.network();
                (network.groups().is_some() || network.cuts().next().is_some()) == *cut
            }
            Clause::Answer(ok) => {
                let last = world.client(TERMINAL).and_then(|client| client.last());
                last.is_some_and(|(_, outcome)| outcome.is_ok() == *ok)
            }
            Clause::Broken(broken) => {
                let seen = timeline.violations().iter().any(|v| v.moment <= timeline.cursor());
                seen == *broken
            }
            Clause::Says(text) => {
                let last = world.client(TERMINAL).and_then(|client| client.last());
                last.and_then(|(_, outcome)| outcome.as_ref().err())
                    .is_some_and(|error| error.to_string().contains(text))
            }
            Clause::Logged(text) => {
                let lines = Filter { text: text.clone(), ..Filter::default() };
                let reach = timeline.cursor().saturating_sub(since) as usize + 1;
                let (setting, one) = (Setting::new(world), (1, reach));
                let found = newest(timeline.moments(), timeline.cursor(), &setting, &lines, one);
                !found.lines.is_empty()
            }
            Clause::Happened { name, member } => {
                let goal = goal::decision(name, *member);
                let end = timeline.cursor() as usize + 1;
                let news = timeline.moments().get(since as usize..end).unwrap_or_default();
                news.iter().any(|moment| goal.found_in(moment).is_some())
            }
        }
    }
}

/// Returns a member's role; `None` if there is no such machine.
fn state_of(world: &World, member: MachineId) -> Option<RoleState> {
    let machine = world.machine(member)?;
    let Some(server) = &machine.server else { return Some(RoleState::Down) };
    Some(match server.raft().raft.role {
        Role::Follower => RoleState::Follower,
        Role::PreCandidate => RoleState::PreCandidate,
        Role::Candidate => RoleState::Candidate,
        Role::Leader => RoleState::Leader,
    })
}

/// Returns the running process of a member, or the leader's.
fn server_of(world: &World, member: Option<MachineId>) -> Option<&EtcdServer> {
    world.machine(member.or_else(|| leader(world))?)?.server.as_ref()
}

/// Returns a key in a member's own store.
fn stored(server: &EtcdServer, key: &str) -> Option<KeyValue> {
    let key = KeyRange::One(key.as_bytes());
    let found = server.store().read().range(key, RangeOptions::default(), &mut Sink::off()).ok()?;
    found.kvs.into_iter().next()
}

impl Figure {
    fn value(self, server: &EtcdServer) -> u64 {
        let raft = &server.raft().raft;
        match self {
            Figure::Term => raft.term,
            Figure::Commit => raft.raft_log.committed,
            Figure::Applied => server.applied(),
            Figure::Last => raft.raft_log.last_index(),
            Figure::Revision => server.store().revision().unsigned_abs(),
        }
    }
}

impl Relation {
    fn holds(self, one: u64, other: u64) -> bool {
        match self {
            Relation::Less => one < other,
            Relation::AtMost => one <= other,
            Relation::Equal => one == other,
            Relation::Unequal => one != other,
            Relation::AtLeast => one >= other,
            Relation::More => one > other,
        }
    }
}
