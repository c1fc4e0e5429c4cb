//! What a condition can say about one moment: any clause, or one of the predicates that clauses
//! lack.
//!
//! # Adding a predicate for `tick if:`
//!
//! Add it here, and to `lab/insight/key_events.rs` if it's about keys. Test it in
//! `engine/tests/lab/goals.rs`, and document it in `static/teachers/en.md` and
//! `static/teachers/zh.md`.

use super::{Clause, goal::leader};
use crate::{
    base::{MachineId, NodeId, Time},
    etcd::{
        etcdctl::{Wrong, node},
        mvcc::Row,
        server::{EtcdServer, Fatal},
    },
    lab::{
        insight::key_events::{KeyEvent, KeyEventKind},
        script::syntax::value::{bounded, lookup},
    },
    sim::{
        Moment, MomentId, Peer, What, World, check::Property, timeline::Timeline, trace::Machine,
    },
};

/// One moment of a run, as the judge sees it.
pub(crate) struct Observation<'a> {
    pub timeline: &'a Timeline,
    pub id: MomentId,
    /// The world after that moment, wherever the timeline's playhead is.
    pub world: &'a World,
    pub events: &'a [KeyEvent],
}

impl Observation<'_> {
    pub(crate) fn moment(&self) -> &Moment {
        &self.timeline.moments()[self.id as usize]
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(super) enum Predicate {
    Clause(Clause),
    /// `applied size = 7 at n2 within 300ms without n1`
    Key(KeyEventKind, Pattern),
    /// `forgotten pet`, `forgotten pet = fox`: the leader's key index no longer has this key, or
    /// this value of it.
    Forgotten {
        key: String,
        value: Option<String>,
    },
    /// `broken linearizable reads`: this rule is found to be broken.
    Broken(Property),
    /// `crashed`: a member loses power, or has a fatal error. One that's stopped or removed hasn't crashed.
    Crashed,
    /// `lossy`: the network loses some messages, or a link holds them back or takes [`SLOW_LINK`].
    Lossy,
    /// `cut n2 -> n1`
    Cut {
        from: MachineId,
        to: MachineId,
    },
    /// `fsync n1 >= 500ms`
    SlowDisk {
        member: MachineId,
        at_least: Time,
    },
    /// `id n3 != 3760a4ec3b84f7fa`: the machine is running another member than this one.
    OtherId {
        member: MachineId,
        id: NodeId,
    },
}

/// The events that a predicate about keys means. Whatever is left out can be anything.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Pattern {
    key: Option<String>,
    value: Value,
    member: Option<MachineId>,
    within: Option<Time>,
    /// Members that have been down ever since the write was appended.
    without: Vec<MachineId>,
}

#[derive(Clone, PartialEq, Debug)]
enum Value {
    Any,
    Deleted,
    Is(String),
}

const KINDS: [(&str, KeyEventKind); 12] = [
    ("appended", KeyEventKind::Appended),
    ("applied", KeyEventKind::Applied),
    ("survived", KeyEventKind::Survived),
    ("dropped", KeyEventKind::Dropped),
    ("lost", KeyEventKind::Lost),
    ("stuck", KeyEventKind::Stuck),
    ("compared", KeyEventKind::Compared),
    ("guarded", KeyEventKind::Guarded),
    ("read", KeyEventKind::Read),
    ("stale", KeyEventKind::Stale),
    ("replayed", KeyEventKind::Replayed),
    ("refused", KeyEventKind::Refused),
];

/// `forgotten` looks at this many of a key's versions, because it's asked at every moment. A key
/// with more hasn't forgotten anything.
const VERSIONS_MAX: usize = 100;

/// With etcd's election timeout, a heartbeat that takes this long may as well be lost.
const SLOW_LINK: Time = Time::from_ms(1000);

impl Predicate {
    pub(crate) fn parse(words: &[&str]) -> Result<Predicate, Wrong> {
        let clause = Clause::parse(words);
        Ok(match words {
            // `applied > 12` is a clause
            _ if let Ok(clause) = &clause => Predicate::Clause(clause.clone()),
            [kind, rest @ ..] if let Some(kind) = lookup(&KINDS, kind) => {
                Predicate::Key(kind, Pattern::parse(rest)?)
            }
            ["forgotten", key] => Predicate::Forgotten { key: key.to_string(), value: None },
            ["forgotten", key, "=", value] => {
                Predicate::Forgotten { key: key.to_string(), value: Some(value.to_string()) }
            }
            ["broken", name @ ..] => Predicate::Broken(property(&name.join(" "))?),
            ["crashed"] => Predicate::Crashed,
            ["lossy"] => Predicate::Lossy,
            ["cut", from, "->", to] => Predicate::Cut { from: node(from)?, to: node(to)? },
            ["fsync", member, ">=", time] => {
                Predicate::SlowDisk { member: node(member)?, at_least: bounded(time)? }
            }
            ["id", member, "!=", id] if let Ok(id) = NodeId::from_str_radix(id, 16) => {
                Predicate::OtherId { member: node(member)?, id }
            }
            _ => Predicate::Clause(clause.map_err(|(_, wrong)| wrong)?),
        })
    }

    /// Returns true if the predicate is about an event, and not about a state.
    pub(crate) fn is_event(&self) -> bool {
        match self {
            Predicate::Clause(clause) => clause.is_event(),
            Predicate::Key(..) | Predicate::Broken(_) | Predicate::Crashed => true,
            Predicate::Forgotten { .. }
            | Predicate::Lossy
            | Predicate::Cut { .. }
            | Predicate::SlowDisk { .. }
            | Predicate::OtherId { .. } => false,
        }
    }

    /// Returns the key and the value, if only a new write of those can make the predicate true.
    pub(crate) fn write(&self) -> Option<(&str, &str)> {
        pick!(self, Predicate::Key(
            KeyEventKind::Appended | KeyEventKind::Applied | KeyEventKind::Guarded,
            Pattern { key: Some(key), value: Value::Is(value), .. },
        ) => (key.as_str(), value.as_str()))
    }

    /// Returns the key and the value, if the predicate says that this write is lost.
    pub(crate) fn lost_write(&self) -> Option<(&str, &str)> {
        pick!(self, Predicate::Key(
            KeyEventKind::Lost,
            Pattern { key: Some(key), value: Value::Is(value), .. },
        ) => (key.as_str(), value.as_str()))
    }

    pub(crate) fn holds(&self, now: &Observation<'_>) -> bool {
        let (world, violations) = (now.world, now.timeline.violations());
        match self {
            Predicate::Clause(Clause::Broken(broken)) => {
                violations.first().is_some_and(|first| first.moment <= now.id) == *broken
            }
            Predicate::Clause(clause) if clause.is_event() => {
                clause.happens_in(world, now.id, now.moment())
            }
            Predicate::Clause(clause) => clause.holds_in(world),
            Predicate::Key(kind, pattern) => {
                now.events.iter().any(|event| event.kind == *kind && pattern.matches(event))
            }
            Predicate::Forgotten { key, value } => leader(world)
                .and_then(|id| world.server_at(id))
                .is_some_and(|server| has_forgotten(server, key, value.as_deref())),
            Predicate::Broken(property) => {
                let from_now = &violations[violations.partition_point(|it| it.moment < now.id)..];
                let mut found = from_now.iter().take_while(|it| it.moment == now.id);
                found.any(|violation| violation.property == *property)
            }
            Predicate::Crashed => is_crash(now.moment()),
            Predicate::Lossy => is_lossy(world),
            Predicate::Cut { from, to } => {
                world.network().is_cut(Peer::Member(*from), Peer::Member(*to))
            }
            Predicate::SlowDisk { member, at_least } => world
                .machine(*member)
                .and_then(|machine| machine.fsync)
                .is_some_and(|(shortest, _)| shortest >= *at_least),
            Predicate::OtherId { member, id } => {
                world.server_at(*member).is_some_and(|server| server.id() != *id)
            }
        }
    }
}

impl Pattern {
    fn parse(words: &[&str]) -> Result<Pattern, Wrong> {
        // a key or a value may be called "without" too, but no members follow it then
        let members = words.iter().rev().take_while(|word| node(word).is_ok()).count();
        let (words, without) = match words.split_at(words.len() - members) {
            ([rest @ .., "without"], members @ [_, ..]) => {
                (rest, members.iter().map(|it| node(it)).collect::<Result<_, _>>()?)
            }
            _ => (words, Vec::new()),
        };
        let (words, within) = match words {
            [rest @ .., "within", time] => (rest, Some(bounded(time)?)),
            _ => (words, None),
        };
        let (words, member) = match words {
            [rest @ .., "at", member] => (rest, Some(node(member)?)),
            _ => (words, None),
        };
        let (key, value) = match words {
            [key] => (key, Value::Any),
            [key, "gone"] => (key, Value::Deleted),
            [key, "=", value] => (key, Value::Is(value.to_string())),
            _ => {
                let remedy = text!("write {}", "applied pet = cat at n2");
                return Err((text!("this doesn't name a key"), remedy));
            }
        };

        let key = (*key != "any-key").then(|| key.to_string());
        Ok(Pattern { key, value, member, within, without })
    }

    fn matches(&self, event: &KeyEvent) -> bool {
        let has_value = match &self.value {
            Value::Any => true,
            Value::Deleted => event.value.is_none(),
            Value::Is(value) => event.value.as_deref() == Some(value.as_bytes()),
        };
        has_value
            && self.key.as_ref().is_none_or(|key| key.as_bytes() == &*event.key)
            && self.member.is_none_or(|member| member == event.member)
            && self.within.is_none_or(|limit| event.took <= limit)
            && self.without.iter().all(|member| event.absent.contains(member))
    }
}

fn property(name: &str) -> Result<Property, Wrong> {
    let names = Property::ALL.map(|property| property.name().to_string());
    let found = names.iter().position(|known| known == name).map(|at| Property::ALL[at]);
    found.ok_or_else(|| {
        (text!("{} isn't one of the choices", name), text!("write {}", names.join(", ")))
    })
}

fn is_lossy(world: &World) -> bool {
    let network = world.network();
    let is_slow = |from, to| from != to && network.latency_between(from, to).1 >= SLOW_LINK;
    network.is_lossy()
        || network.holds().next().is_some()
        || world.machine_ids().any(|from| world.machine_ids().any(|to| is_slow(from, to)))
}

fn is_crash(moment: &Moment) -> bool {
    let ends = || moment.traces.iter().filter_map(|it| pick!(&it.what, What::Machine(end) => end));
    ends().any(|end| matches!(end, Machine::CrashLost { .. }))
        && !ends().any(|end| matches!(end, Machine::Died(Fatal::Removed)))
}

fn has_forgotten(server: &EtcdServer, key: &str, value: Option<&str>) -> bool {
    let store = server.store();
    let Some(index) = store.key_index(key.as_bytes()) else { return true };
    let Some(value) = value else { return false };

    let mut count = 0;
    for generation in index.generations() {
        for (revision, _) in generation.versions() {
            count += 1;
            let has_value = |row: Row| &*row.kv.value == value.as_bytes();
            if count > VERSIONS_MAX || store.row(revision).is_some_and(has_value) {
                return false;
            }
        }
    }
    true
}
