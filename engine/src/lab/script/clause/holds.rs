//! Decides whether a clause holds.

use super::{
    Clause, Figure, Relation, RoleState,
    goal::{self, leader},
};
use crate::{
    base::{MachineId, NOWHERE, Sink, decisions::kebab, quote::lossy},
    etcd::{
        clientv3::client::Client,
        mvcc::{
            KeyRange, KeyValue, RangeOptions,
            Trace::{KeyPut, Tombstoned},
        },
        raft::Role,
        server::{self, EtcdServer},
    },
    lab::{
        insight::{
            journal::{
                Setting, lines,
                read::{Filter, newest},
            },
            programs,
        },
        script::command::TERMINAL,
    },
    sim::{Moment, MomentId, Trace, What, World, timeline::Timeline},
};

impl Clause {
    /// Returns true if the clause holds at the playhead. Only events from moment `since` on count.
    pub fn holds(&self, timeline: &Timeline, since: MomentId) -> bool {
        let (world, cursor) = (timeline.world(), timeline.cursor());
        if let Clause::Broken(broken) = self {
            return timeline.violations().iter().any(|violation| violation.moment <= cursor)
                == *broken;
        }
        if let Clause::Logged(text) = self {
            let wanted = Filter { text: text.clone(), ..Filter::default() };
            let reach = cursor.saturating_sub(since) as usize + 1;
            let found =
                newest(timeline.moments(), cursor, &Setting::new(world), &wanted, (1, reach));
            return !found.lines.is_empty();
        }
        match self.is_event() {
            true => (since..=cursor)
                .any(|id| self.happens_in(world, id, &timeline.moments()[id as usize])),
            false => self.holds_in(world),
        }
    }

    /// Returns true if the clause is about a state, and the world is in that state.
    pub(crate) fn holds_in(&self, world: &World) -> bool {
        let last_outcome = || world.client(TERMINAL)?.last().map(|(_, outcome)| outcome);
        match self {
            Clause::Leader(None) => leader(world).is_some(),
            Clause::Leader(Some(id)) => leader(world) == Some(*id),
            Clause::NoLeader => leader(world).is_none(),
            Clause::Leaders(count) => {
                world.servers().filter(|server| server.is_leader()).count() as u64 == *count
            }
            Clause::Role(member, state) => state_of(world, *member) == Some(*state),
            Clause::Runs(member, release) => {
                world.machine(*member).is_some_and(|it| it.serves() && it.release() == *release)
            }
            Clause::Figure { figure, is, value, on } => {
                let holds = |server: &EtcdServer| is.holds(figure.value(server), *value);
                match on.as_slice() {
                    [] => world.servers().max_by_key(|it| figure.value(it)).is_some_and(holds),
                    on => on.iter().all(|id| world.server_at(*id).is_some_and(holds)),
                }
            }
            Clause::Key { key, value, at } => server_of(world, *at)
                .is_some_and(|it| stored(it, key).map(|kv| lossy(&kv.value)) == *value),
            Clause::Version { key, version, at } => server_of(world, *at)
                .is_some_and(|it| stored(it, key).map_or(0, |kv| kv.version) == *version),
            Clause::Split(cut) => {
                let network = world.network();
                (network.groups().is_some() || network.cuts().next().is_some()) == *cut
            }
            Clause::Answer(ok) => last_outcome().is_some_and(|it| it.is_ok() == *ok),
            Clause::Answered => {
                world.clients().flat_map(|it| it.requests.values()).all(|it| it.request.is_stream())
            }
            Clause::Says(text) => {
                matches!(last_outcome(), Some(Err(error)) if error.to_string().contains(text))
            }
            Clause::Prints { text, client } => {
                world.client(*client).is_some_and(|it| prints(it, text))
            }
            Clause::Fails { example, fails } => {
                let mut copies = programs::all(world);
                copies.retain(|it| it.example == *example);
                !copies.is_empty() && copies.iter().any(|it| it.fails) == *fails
            }
            Clause::Broken(_)
            | Clause::Logged(_)
            | Clause::Happened { .. }
            | Clause::Changed(_) => false,
        }
    }

    /// Returns true if the clause is about an event, and not about a state.
    pub(crate) fn is_event(&self) -> bool {
        matches!(self, Clause::Logged(_) | Clause::Happened { .. } | Clause::Changed(_))
    }

    /// Returns true if the clause's event is in this moment.
    pub(crate) fn happens_in(&self, world: &World, id: MomentId, moment: &Moment) -> bool {
        if let Clause::Logged(text) = self {
            let wanted = Filter { text: text.clone(), ..Filter::default() };
            return !moment.traces.is_empty()
                && lines(&Setting::new(world), id, moment).iter().any(|line| wanted.takes(line));
        }
        if let Clause::Happened { name, member } = self {
            return goal::decision(name, *member).found_in(moment).is_some();
        }
        matches!(self, Clause::Changed(key) if moment.traces.iter().any(|trace| changed_key(trace) == Some(key.as_bytes())))
    }

    /// Returns the clause for a decision like this one: the same kind by the same member, or a change of the same key.
    pub fn like(trace: &Trace) -> Clause {
        match changed_key(trace).and_then(|key| str::from_utf8(key).ok()) {
            Some(key) => Clause::Changed(key.into()),
            None => Clause::Happened {
                name: kebab(trace.what.variant()).collect(),
                member: Some(trace.member).filter(|it| *it != NOWHERE),
            },
        }
    }
}

fn prints(client: &Client, text: &str) -> bool {
    let running = client.commands().filter_map(|(_, running)| running.printed());
    running.chain(client.last_printed()).any(|printed| printed.shown().contains(text))
}

fn changed_key(trace: &Trace) -> Option<&[u8]> {
    pick!(&trace.what, What::Server(server::Trace::Mvcc(KeyPut { key, .. } | Tombstoned { key, .. })) => &key[..])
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
    world.server_at(member.or_else(|| leader(world))?)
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
