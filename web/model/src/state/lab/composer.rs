//! A request that is put together without typing, and its command of etcdctl.

use super::Lab;
use crate::{
    stable_sort::Order,
    state::lab::{given_put, own_acts},
};
use account::survey::{foremost, is_removed, key_of, new_client, recent_acts, servers};
use engine::{
    base::{Bytes, MachineId, quote},
    etcd::{
        lease::LeaseId,
        server::{RangeRequest, Request, RequestOp},
    },
    lab::script::{TERMINAL, syntax::print},
    sim::{Action, World, timeline::Timeline},
};
use figures::gesture::Verb;
use serde::{Deserialize, Serialize};

/// What the visitor has chosen. Whatever is left open follows from their last requests.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Composer {
    pub verb: Option<Verb>,
    pub key: Option<Bytes>,
    /// The value that a lesson's task asks for.
    pub value: Option<Bytes>,
    /// Where the plug is. Without it, etcdctl takes the first member that answers.
    pub member: Option<MachineId>,
    pub is_serializable: bool,
    /// How many more puts are sent together with a put.
    pub extra_puts: u32,
    /// The revision that a get reads, a watch starts at, or a compaction keeps.
    pub revision: Option<i64>,
    /// A get or a watch is about all keys beside this one.
    pub is_prefix: bool,
    /// The lease that a put attaches its key to, or that the verb `lease` is about.
    pub lease: Option<LeaseId>,
    pub lease_request: LeaseRequest,
    pub condition: Condition,
}

/// What is asked about a lease that exists.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LeaseRequest {
    #[default]
    KeepAlive,
    TimeToLive,
    Revoke,
}

/// When a transaction writes its key.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Condition {
    #[default]
    Missing,
    /// The key's last change is still at this revision.
    Unchanged(i64),
    /// Two clients have seen the key as it is now, and both write if it still is.
    Race,
}

impl Composer {
    /// Returns another kind of request, for the same key and member.
    pub fn with_verb(&self, verb: Verb) -> Composer {
        Composer {
            verb: Some(verb),
            key: self.key.clone(),
            member: self.member,
            is_serializable: self.is_serializable,
            ..Composer::default()
        }
    }

    pub fn at_revision(&self, verb: Verb, revision: i64) -> Composer {
        let is_prefix = self.is_prefix && self.verb == Some(verb);
        Composer { revision: Some(revision), is_prefix, ..self.with_verb(verb) }
    }

    pub fn at_member(&self, member: Option<MachineId>) -> Composer {
        Composer { member, ..self.clone() }
    }

    /// Returns the chosen verb. Without one, a read follows a write.
    pub fn verb(&self, timeline: &Timeline) -> Verb {
        let last = requests(timeline).find(|request| key_of(request).is_some());
        let has_written = matches!(last, Some(Request::Put(_))) && has_write(timeline);
        self.verb.unwrap_or(if has_written { Verb::Get } else { Verb::Put })
    }

    pub fn key(&self, timeline: &Timeline) -> Bytes {
        self.key.clone().or_else(|| used_keys(timeline).next()).unwrap_or(KEYS[0].into())
    }

    /// Returns the chosen revision. A compaction always has one.
    pub fn revision(&self, world: &World) -> Option<i64> {
        let newest = foremost(world).map_or(1, |server| server.store().revision());
        self.revision
            .or((self.verb == Some(Verb::Compact)).then_some(newest))
            .map(|it| it.min(newest))
    }

    /// Returns the line for the prompt.
    pub fn command(&self, timeline: &Timeline) -> String {
        let world = timeline.world();
        let key = self.key(timeline);
        let key = word(&if self.is_prefix { prefix_of(&key) } else { key });
        let value = || {
            self.value
                .as_ref()
                .map_or_else(|| fresh_values(timeline).next().unwrap_or_default(), word)
        };
        let revision = self.revision(world);
        let past = revision.map(|revision| format!(" --rev={revision}")).unwrap_or_default();
        let range = past.clone() + if self.is_prefix { " --prefix" } else { "" };

        let (command, operands, mut flags) = match self.verb(timeline) {
            Verb::Put => {
                let lease = self.lease.map(|lease| format!(" --lease={lease:x}"));
                ("put".into(), vec![key, value()], lease.unwrap_or_default())
            }
            Verb::Txn => {
                return self.txn_command(
                    timeline,
                    self.condition,
                    self.condition == Condition::Race,
                );
            }
            Verb::Get if self.is_serializable => {
                ("get".into(), vec![key], range + " --consistency=s")
            }
            Verb::Get => ("get".into(), vec![key], range),
            Verb::Delete => ("del".into(), vec![key], String::new()),
            Verb::Watch => {
                let watch = format!("c{}: watch", new_client(world));
                // after `--`, a watch expects a program to run, so it can't name such a key
                if is_like_flag(&key) {
                    (watch, vec!["\"\"".into()], past + " --prefix")
                } else {
                    (watch, vec![key], range)
                }
            }
            Verb::Lease if let Some(lease) = self.lease => {
                (self.lease_request.command().into(), vec![format!("{lease:x}")], String::new())
            }
            Verb::Lease => match unused_lease(world) {
                Some(lease) => ("put".into(), vec![key, value()], format!(" --lease={lease:x}")),
                None => ("lease grant".into(), vec![TTL.to_string()], String::new()),
            },
            Verb::Compact => {
                ("compaction".into(), vec![revision.unwrap_or_default().to_string()], String::new())
            }
        };
        flags.extend(self.member.map(|member| format!(" --endpoints={member}")));

        let line = command_line(&command, &operands, &flags);
        if self.verb(timeline) != Verb::Put || self.extra_puts == 0 {
            return line;
        }

        // `request` doesn't wait for its answer, which would take minutes in slow motion
        let numbered = command_line(&command, &[operands[0].clone(), "$i".into()], &flags);
        format!("for i in {{1..{}}}; do request c1 {numbered}; done; {line}", self.extra_puts)
    }

    /// Returns a transaction, after the same one from another client if it has a rival.
    pub fn txn_command(
        &self,
        timeline: &Timeline,
        condition: Condition,
        has_rival: bool,
    ) -> String {
        let key = self.key(timeline);
        let compare = match (condition, mod_revision(timeline.world(), &key)) {
            (Condition::Missing, _) | (Condition::Race, 0) => ("create", 0),
            (Condition::Unchanged(revision), _) | (Condition::Race, revision) => ("mod", revision),
        };
        let flags = self.member.map(|member| format!(" --endpoints={member}")).unwrap_or_default();
        let mut values = fresh_values(timeline);
        let value = self.value.as_ref().map_or_else(|| values.next().unwrap_or_default(), word);
        let own = only_if(&key, compare, &value, &flags);
        if !has_rival {
            return own;
        }

        // `request` doesn't wait for its answer, so both are on their way at once
        let rival = long_txn(&key, compare, &values.next().unwrap_or_default(), &flags);
        format!("request c{} {rival}; {own}", new_client(timeline.world()))
    }

    /// Returns the keys to choose from. They're sorted, so that using one doesn't move it.
    pub fn keys(&self, timeline: &Timeline) -> Vec<Bytes> {
        let mut keys = vec![self.key(timeline)];
        for key in used_keys(timeline) {
            if !keys.contains(&key) {
                keys.push(key);
            }
            if keys.len() == KEYS_OFFERED {
                break;
            }
        }
        keys.order_by_key(|key| {
            (KEYS.iter().position(|name| name.as_bytes() == &**key), key.clone())
        });
        keys
    }

    /// Returns a key that is neither in the store nor on offer.
    pub fn new_key(&self, timeline: &Timeline) -> Bytes {
        let offered = self.keys(timeline);
        let store = foremost(timeline.world()).map(|server| server.store());
        let is_new = |key: &Bytes| {
            !offered.contains(key) && store.is_none_or(|it| it.key_index(key).is_none())
        };
        (0..usize::MAX)
            .map(|at| numbered(&KEYS, at).as_str().into())
            .find(is_new)
            .expect("a store is finite")
    }
}

impl Lab {
    /// Takes a lease out of the composer once no running member has it.
    pub fn forget_ended_lease(&mut self) {
        let world = self.timeline.world();
        self.composer
            .lease
            .take_if(|id| servers(world).all(|it| it.lessor().lookup(*id).is_none()));
    }

    /// Returns the member with the plug, unless it was removed.
    pub fn plug(&self) -> Option<MachineId> {
        let world = self.timeline().world();
        self.composer.member.filter(|id| world.machine(*id).is_some() && !is_removed(world, *id))
    }
}

impl LeaseRequest {
    pub const ALL: [LeaseRequest; 3] =
        [LeaseRequest::KeepAlive, LeaseRequest::TimeToLive, LeaseRequest::Revoke];

    fn command(self) -> &'static str {
        match self {
            LeaseRequest::KeepAlive => "lease keep-alive --once",
            LeaseRequest::TimeToLive => "lease timetolive",
            LeaseRequest::Revoke => "lease revoke",
        }
    }
}

fn only_if(key: &Bytes, (target, revision): (&str, i64), value: &str, flags: &str) -> String {
    let name = word(key);
    if !is_like_flag(&name) && !["then", "else", "and"].contains(&name.as_str()) {
        return format!(
            "only-if {target} {name} = {revision} then put {name} {value} else get {name}{flags}"
        );
    }

    // the short form would take this key for one of its own words
    long_txn(key, (target, revision), value, flags)
}

fn long_txn(key: &Bytes, (target, revision): (&str, i64), value: &str, flags: &str) -> String {
    let name = quote::go(key);
    let input =
        format!("{target}({name}) = \"{revision}\"\n\nput -- {name} {value}\n\nget -- {name}\n\n");
    format!("txn{flags} <<<{}", word(&input.as_str().into()))
}

/// Returns the revision of a key's last put, or 0 if there's no such key.
pub fn mod_revision(world: &World, key: &Bytes) -> i64 {
    let index = foremost(world).and_then(|server| server.store().key_index(key));
    index.filter(|index| index.is_live()).map_or(0, |index| index.modified().main)
}

/// Returns a key up to its last slash, or else all of it.
fn prefix_of(key: &Bytes) -> Bytes {
    key.iter().rposition(|byte| *byte == b'/').map_or(key.clone(), |slash| key[..=slash].into())
}

/// Returns true once you've sent a put, or a store has a key that wasn't given.
pub fn has_write(timeline: &Timeline) -> bool {
    let first = 1 + i64::from(given_put(timeline).is_some());
    foremost(timeline.world()).is_some_and(|server| server.store().revision() > first)
        || own_acts(timeline).any(|act| matches!(act.action.request(), Some(Request::Put(_))))
}

/// Returns a lease that has no key yet.
pub fn unused_lease(world: &World) -> Option<LeaseId> {
    // a grant makes no revision, so the foremost store may not know of it
    let server = servers(world).max_by_key(|server| server.applied())?;
    server.lessor().leases().into_iter().find(|lease| lease.keys.is_empty()).map(|lease| lease.id)
}

/// Returns your last requests, the newest first.
pub fn requests(timeline: &Timeline) -> impl Iterator<Item = &Request> {
    let yours = recent_acts(timeline).filter(|act| act.action.client() == Some(TERMINAL));
    // `endpoint health` reads a key of etcdctl's own at each member
    let is_health_check = |action: &Action| {
        matches!(action, Action::Call { call, .. }
            if matches!(call.request, Request::Range(_)) && call.how != Default::default())
    };
    yours.filter(move |act| !is_health_check(&act.action)).filter_map(|act| act.action.request())
}

/// Returns the keys that you've used last, and then the store's first ones.
fn used_keys(timeline: &Timeline) -> impl Iterator<Item = Bytes> {
    let stored =
        foremost(timeline.world()).into_iter().flat_map(|server| server.store().key_indices());
    let stored = stored.take(KEYS_OFFERED).map(|(key, _)| key.clone());
    let keys = requests(timeline).filter_map(key_of).chain(stored);
    keys.filter(|key| (1..=KEY_MAX).contains(&key.len()))
}

/// Returns a key or a value as it has to be typed.
pub(super) fn word(key: &Bytes) -> String {
    let get = print::request(&Request::Range(RangeRequest {
        key: key.clone(),
        ..RangeRequest::default()
    }));
    get.strip_prefix("get -- ").or(get.strip_prefix("get ")).unwrap_or(&get).into()
}

pub(super) fn command_line(command: &str, operands: &[String], flags: &str) -> String {
    if operands.iter().any(|operand| is_like_flag(operand)) {
        format!("{command}{flags} -- {}", operands.join(" "))
    } else {
        format!("{command} {}{flags}", operands.join(" "))
    }
}

/// Returns true if etcdctl would take a typed word for a flag, whatever its quotes.
fn is_like_flag(word: &str) -> bool {
    word.trim_start_matches(['$', '\'', '"']).starts_with('-')
}

/// Returns values that none of the last writes had, so that you can tell which of them has won.
fn fresh_values(timeline: &Timeline) -> impl Iterator<Item = String> {
    let mut used: Vec<&[u8]> = Vec::new();
    for request in recent_acts(timeline).filter_map(|act| act.action.request()) {
        if let Request::Put(put) = request {
            used.push(&put.value);
        } else if let Request::Txn(txn) = request
            && let [RequestOp::Put(put)] = &txn.success[..]
        {
            used.push(&put.value);
        }
    }
    (0..usize::MAX)
        .map(|at| numbered(&VALUES, at))
        .filter(move |value| !used.contains(&value.as_bytes()))
}

/// Goes through the names, and then through them again with a number.
fn numbered(names: &[&str], at: usize) -> String {
    match at / names.len() {
        0 => names[at].into(),
        round => format!("{}{}", names[at % names.len()], round + 1),
    }
}

const KEYS: [&str; 5] = ["pet", "toy", "pal", "logo", "icon"];
const VALUES: [&str; 12] =
    ["cat", "dog", "owl", "fox", "hen", "eel", "pig", "bee", "yak", "ant", "elk", "emu"];
const KEYS_OFFERED: usize = 50;
const KEY_MAX: usize = 200;
/// In seconds. Even in real time, that's enough to attach a key.
pub(super) const TTL: i64 = 30;
