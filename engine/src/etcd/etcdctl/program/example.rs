//! `program`: runs one of the Go programs in `static/programs/`. Each call of the Go code is a [`Line`]. [`Running::go`] makes the
//! call, and [`Running::after`] picks the next one from its result.

use super::{
    ClientEffect, ProgramEvent, Tag, all_keys, delete,
    mutex::{Locking, Mutex, created_at, found_by},
    put,
    renewals::{Renewals, Renewed},
    session::PAUSE,
    step, txn,
    wait_deletes::{self, Turn, first_created},
    watch_keys,
};
use crate::{
    base::{Bytes, Time},
    etcd::{
        etcdctl::{
            example::{Example, Line, Recipe, Side},
            parse::kv::one,
        },
        lease::LeaseId,
        mvcc::{EventKind, KeyValue},
        server::{
            Compare, LeaseGrantRequest, LeaseRevokeRequest, Operand, PutRequest, Request,
            RequestOp, Response, ResponseOp, RpcError, TxnRequest,
        },
    },
};

/// An example program and what it knows.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Running {
    pub example: Example,
    pub line: Line,
    /// The name of its client, which it writes as its value.
    pub me: String,
    pub lease: LeaseId,
    /// The keys that it has read: the cache, the job, or the accounts that exist.
    pub known: Vec<KeyValue>,
    /// The revision of the cache, or of its key in an election or a lock.
    pub revision: i64,
    /// The revision of the write that etcd has accepted, or 0.
    pub wrote: i64,
    /// The last jobs that it has done, or the last services that it has called.
    pub done: Vec<KeyValue>,
    /// Why its last attempt has ended.
    pub error: Option<String>,
    /// It's renewing its lease. Once it has given up, a session is done.
    renewals: Option<Renewals>,
    mutex: Mutex,
    calls: usize,
    /// When its call times out. The timer of an earlier call can still fire, after a pause.
    deadline: Time,
    call: CallStage,
}

/// How far the call of a line has come. Only the calls in the Go code's `retry` get beyond `First`.
#[derive(Clone, PartialEq, Hash, Debug)]
enum CallStage {
    First,
    /// `Mutex.Lock` deletes its key before it returns this error.
    Unlocking(String),
    /// The pause before the call is repeated.
    Resting,
    Repeated,
}

impl Running {
    pub(super) fn new(example: Example, me: String) -> Running {
        Running {
            example,
            line: Line::Pause,
            me,
            lease: 0,
            known: Vec::new(),
            revision: 0,
            wrote: 0,
            done: Vec::new(),
            error: None,
            renewals: None,
            mutex: Mutex::new("", 0),
            calls: 0,
            deadline: Time(0),
            call: CallStage::First,
        }
    }

    pub(super) fn start(&mut self, now: Time) -> Vec<ClientEffect> {
        self.go(self.first_line(), now)
    }

    fn first_line(&self) -> Line {
        match self.example.recipe {
            Recipe::Discovery if self.example.side != Side::Caller => Line::Grant,
            // the wrong cache lists only once
            Recipe::Cache if self.example.is_wrong() && self.revision > 0 => Line::Watch,
            Recipe::Discovery | Recipe::Cache | Recipe::Queue => Line::Get,
            Recipe::Election | Recipe::Lock => Line::Session,
            Recipe::Transfer => Line::Read,
        }
    }

    /// Returns the key with its lease.
    pub fn own_key(&self) -> Bytes {
        match self.example.recipe == Recipe::Discovery {
            true => self.key(self.example.side_name()),
            false => self.key(&format!("{:x}", self.lease)),
        }
    }

    /// Returns the keys of the account that pays and of the one that is paid.
    pub(crate) fn accounts(&self) -> [Bytes; 2] {
        ["ann", "bob"].map(|name| self.key(name))
    }

    /// Returns the key that the holder of a lock writes.
    pub(crate) fn report(&self) -> Bytes {
        format!("report-{}", self.example.side_name()).as_str().into()
    }

    /// Returns a key as it was read, if it existed.
    pub(crate) fn known(&self, key: &Bytes) -> Option<&KeyValue> {
        self.known.iter().find(|kv| kv.key == *key)
    }

    fn key(&self, name: &str) -> Bytes {
        (self.example.prefix() + name).as_str().into()
    }

    pub(super) fn handle(&mut self, event: &ProgramEvent<'_>, now: Time) -> Vec<ClientEffect> {
        let mut effects = Vec::new();
        let next = match self.renewals.as_ref().map(|it| it.handle(self.lease, event, now)) {
            Some(Renewed::Kept(_, effects) | Renewed::Handled(effects)) => return effects,
            Some(Renewed::Lost) => {
                self.renewals = None;
                effects.push(ClientEffect::Stop(Tag::KeepAlive));
                // only these two lines listen for the end of the lease
                let next = (self.line == Line::Lead).then(|| self.lead());
                next.or((self.line == Line::Renew).then_some(Line::Revoke))
            }
            Some(Renewed::Other) | None => match (self.call.clone(), event) {
                (CallStage::First | CallStage::Repeated, _) => self.react(event, now, &mut effects),
                (CallStage::Unlocking(error), ProgramEvent::Answer(Tag::Step, _)) => {
                    self.retry_or_fail(&error, &mut effects)
                }
                (CallStage::Resting, ProgramEvent::Woken(Tag::Step)) => Some(self.line),
                (CallStage::Unlocking(_) | CallStage::Resting, _) => None,
            },
        };
        effects.extend(next.map(|line| self.go(line, now)).unwrap_or_default());
        // the right versions pass `WithRequireLeader` to every call that watches
        for effect in &mut effects {
            if let ClientEffect::Ask(_, Request::Watch(watch)) = effect {
                watch.require_leader = !self.example.is_wrong();
            }
        }
        effects
    }

    /// Returns the line after a call has failed, or `None` if the call will be repeated (`retry`).
    fn retry_or_fail(&mut self, error: &str, effects: &mut Vec<ClientEffect>) -> Option<Line> {
        let is_repeatable = matches!(
            (self.example.recipe, self.line),
            (Recipe::Election, Line::Campaign | Line::Proclaim)
                | (Recipe::Lock, Line::Lock | Line::Commit)
        );
        if self.example.is_wrong() || !is_repeatable || !is_unavailable(error) {
            return Some(self.fail(error));
        }
        self.call = CallStage::Resting;
        effects.extend([ClientEffect::Stop(Tag::Step), ClientEffect::Wake(Tag::Step, PAUSE)]);
        None
    }

    /// Returns the next line, if the event ends the present one.
    fn react(
        &mut self,
        event: &ProgramEvent<'_>,
        now: Time,
        effects: &mut Vec<ClientEffect>,
    ) -> Option<Line> {
        let waited = match (self.line, event) {
            (Line::Lock, _) => match self.mutex.handle(event) {
                Locking::Goes(more) => Turn::Wait(more),
                Locking::Mine => Turn::Mine,
                Locking::Broken(error) if !self.example.is_wrong() => {
                    self.call = CallStage::Unlocking(error);
                    Turn::Wait(self.mutex.give_up())
                }
                Locking::Failed(error) | Locking::Broken(error) => Turn::Failed(error),
            },
            (Line::Campaign, ProgramEvent::Answer(_, Ok(Response::Txn(done)))) => {
                self.revision =
                    found_by(done, 0).map_or(done.header.revision, |kv| kv.create_revision);
                Turn::Wait(wait_deletes::ask(&self.example.prefix(), self.revision))
            }
            (Line::Campaign, _) => {
                wait_deletes::handle(&self.example.prefix(), self.revision, event)
            }
            (Line::Watch, ProgramEvent::Streamed(Tag::Watch, Response::Watch(change))) => {
                for event in &change.events {
                    self.known.retain(|kv| kv.key != event.kv.key);
                    self.known.extend((event.kind != EventKind::Delete).then(|| event.kv.clone()));
                    self.revision = event.kv.mod_revision;
                }
                return change.canceled.then(|| self.fail(&RpcError::Compacted.to_string()));
            }
            (Line::Pause, ProgramEvent::Woken(Tag::Step)) => return Some(self.first_line()),
            (Line::Work, ProgramEvent::Woken(Tag::Step)) => {
                let is_lock = self.example.recipe == Recipe::Lock;
                return Some(if is_lock { self.write_line() } else { Line::Get });
            }
            (Line::Pause | Line::Work | Line::Renew | Line::Lead | Line::Ended, _) => return None,
            (line, ProgramEvent::Woken(TIMEOUT)) if line != Line::Watch && now >= self.deadline => {
                return self.retry_or_fail(TIMED_OUT, effects);
            }
            (_, ProgramEvent::Answer(_, Ok(response))) => {
                return Some(self.after(response, now, effects));
            }
            (_, ProgramEvent::Answer(_, Err(error))) => return self.retry_or_fail(error, effects),
            _ => return None,
        };
        match waited {
            Turn::Wait(more) => {
                effects.extend(more);
                None
            }
            Turn::Mine if self.line == Line::Lock => {
                self.revision = self.mutex.revision();
                Some(Line::Work)
            }
            Turn::Mine => Some(Line::Proclaim),
            Turn::Failed(error) => self.retry_or_fail(&error, effects),
        }
    }

    /// Returns the line that follows a call's answer.
    fn after(&mut self, response: &Response, now: Time, effects: &mut Vec<ClientEffect>) -> Line {
        let recipe = self.example.recipe;
        if let Response::LeaseGrant(granted) = response {
            self.lease = granted.id;
            if recipe == Recipe::Discovery {
                return Line::Put;
            }
            effects.extend(self.renew(now));
            return if recipe == Recipe::Lock { Line::Lock } else { Line::Campaign };
        }
        if let Response::Range(list) = response {
            (self.known, self.revision) = (list.kvs.clone(), list.header.revision);
            return self.after_list();
        }
        let txn = pick!(response, Response::Txn(done) => done);
        let has_succeeded = txn.is_none_or(|done| done.succeeded);
        match (self.line, recipe) {
            (Line::Put, _) => Line::Renew,
            (Line::Revoke | Line::Close, _) => self.after_attempt(),
            (Line::Proclaim, _) if has_succeeded => self.lead(),
            (Line::Proclaim, _) => self.fail("election: not leader"),
            (Line::Read, _) => {
                let answers = txn.iter().flat_map(|done| &done.responses);
                let found =
                    answers.filter_map(|it| pick!(it, ResponseOp::Range(it) => it.kvs.first())?);
                self.known = found.cloned().collect();
                Line::Commit
            }
            (_, Recipe::Queue) if has_succeeded => {
                self.remember(0);
                Line::Work
            }
            (_, Recipe::Queue) => Line::Get,
            (_, Recipe::Transfer) if !has_succeeded => Line::Pause,
            _ if !has_succeeded => self.fail(LOST),
            _ => {
                self.wrote = response.header().revision;
                self.after_attempt()
            }
        }
    }

    fn after_list(&mut self) -> Line {
        match self.example.recipe {
            Recipe::Cache => return Line::Watch,
            _ if self.known.is_empty() => {}
            Recipe::Queue => return self.write_line(),
            Recipe::Discovery | Recipe::Election | Recipe::Lock | Recipe::Transfer => {
                self.remember(self.calls % self.known.len());
                self.calls += 1;
            }
        }
        Line::Pause
    }

    fn remember(&mut self, at: usize) {
        self.done.drain(..self.done.len().saturating_sub(DONE_MAX - 1));
        self.done.extend(self.known.get(at).cloned());
    }

    /// Returns the line of a leader: the right one stops when its session is done.
    fn lead(&mut self) -> Line {
        match self.renewals.is_none() && !self.example.is_wrong() {
            true => self.fail(LOST),
            false => Line::Lead,
        }
    }

    fn write_line(&self) -> Line {
        if self.example.is_wrong() { Line::Do } else { Line::Commit }
    }

    fn fail(&mut self, error: &str) -> Line {
        // the Go code ignores the errors of its cleanup
        if !matches!(self.line, Line::Revoke | Line::Close) {
            self.error = Some(error.into());
        }
        self.after_attempt()
    }

    /// Returns the line after an attempt has ended, well or badly.
    fn after_attempt(&self) -> Line {
        let retries = match self.example.recipe {
            Recipe::Discovery => !self.example.is_wrong(),
            Recipe::Cache => !self.example.is_wrong() || self.revision > 0,
            Recipe::Queue => true,
            Recipe::Election | Recipe::Lock if self.lease != 0 && self.line != Line::Close => {
                return Line::Close;
            }
            Recipe::Election => !self.example.is_wrong(),
            Recipe::Lock | Recipe::Transfer => false,
        };
        if retries { Line::Pause } else { Line::Ended }
    }

    /// Makes the call of a line.
    fn go(&mut self, line: Line, now: Time) -> Vec<ClientEffect> {
        self.line = line;
        self.call =
            if self.call == CallStage::Resting { CallStage::Repeated } else { CallStage::First };
        if line == Line::Session {
            // if no lease is granted, there's no session to close
            self.lease = 0;
        }
        self.error.take_if(|_| !matches!(line, Line::Pause | Line::Close | Line::Ended));
        let mut effects = vec![ClientEffect::Stop(Tag::Step), ClientEffect::Stop(Tag::Watch)];
        let prefix = self.example.prefix();
        // closing a session waits for as long as its lease can live
        let limit = if line == Line::Close { Time::from_ms(TTL as u64 * 1000) } else { BRIEF };
        self.deadline = now + limit;
        let briefly = |request| {
            vec![ClientEffect::Ask(Tag::Step, request), ClientEffect::Wake(TIMEOUT, limit)]
        };
        effects.extend(match line {
            Line::Grant | Line::Session => {
                briefly(Request::LeaseGrant(LeaseGrantRequest { ttl: TTL, id: 0 }))
            }
            Line::Revoke | Line::Close => {
                self.renewals = None;
                let revoke = briefly(Request::LeaseRevoke(LeaseRevokeRequest { id: self.lease }));
                [revoke, vec![ClientEffect::Stop(Tag::KeepAlive)]].concat()
            }
            Line::Put => briefly(Request::Put(self.own_put())),
            Line::Renew => self.renew(now),
            Line::Pause => vec![ClientEffect::Wake(Tag::Step, PAUSE)],
            Line::Work => vec![ClientEffect::Wake(Tag::Step, WORK)],
            Line::Get if self.example.recipe == Recipe::Queue => {
                briefly(Request::Range(first_created(&prefix)))
            }
            Line::Get => briefly(Request::Range(all_keys(&prefix.as_str().into()))),
            Line::Watch => {
                let keys = all_keys(&prefix.as_str().into());
                vec![watch_keys(keys, self.revision + 1, false)]
            }
            // the key may exist by now, and then it keeps its place in the queue
            Line::Campaign if self.call == CallStage::Repeated => step(Request::Txn(TxnRequest {
                compare: vec![created_at(self.own_key(), 0)],
                success: vec![RequestOp::Put(self.own_put())],
                failure: vec![RequestOp::Range(one(self.own_key()))],
            })),
            Line::Campaign => step(self.put_if_created(0)),
            Line::Proclaim => briefly(self.put_if_created(self.revision)),
            Line::Lock => {
                self.mutex = Mutex::new(prefix.trim_end_matches('/'), self.lease);
                self.mutex.lock()
            }
            Line::Read => {
                briefly(txn(vec![], self.accounts().map(one).map(RequestOp::Range).into()))
            }
            Line::Commit | Line::Do => briefly(self.write()),
            Line::Lead | Line::Ended => Vec::new(),
        });
        effects
    }

    fn renew(&mut self, now: Time) -> Vec<ClientEffect> {
        self.renewals.get_or_insert_default().start(self.lease, now)
    }

    fn own_put(&self) -> PutRequest {
        PutRequest { lease: self.lease, ..put(self.own_key(), &*self.me) }
    }

    fn put_if_created(&self, revision: i64) -> Request {
        txn(vec![created_at(self.own_key(), revision)], vec![RequestOp::Put(self.own_put())])
    }

    /// Returns the write of a lock's holder, a worker or a transfer. Only the right versions compare.
    fn write(&self) -> Request {
        let is_wrong = self.example.is_wrong();
        if self.example.recipe == Recipe::Lock {
            let put = put(self.report(), &*self.me);
            return match is_wrong {
                true => Request::Put(put),
                false => txn(vec![self.mutex.is_owner()], vec![RequestOp::Put(put)]),
            };
        }
        if let (Recipe::Queue, Some(job)) = (self.example.recipe, self.known.first()) {
            let take = delete(job.key.clone());
            return match is_wrong {
                true => Request::DeleteRange(take),
                false => txn(vec![self.unchanged(&job.key)], vec![RequestOp::DeleteRange(take)]),
            };
        }
        let (mut compare, mut success) = (Vec::new(), Vec::new());
        for (key, sum) in self.accounts().into_iter().zip([-SUM, SUM]) {
            let number = |kv: &KeyValue| str::from_utf8(&kv.value).ok()?.parse::<i64>().ok();
            let balance = self.known(&key).and_then(number).unwrap_or_default();
            compare.extend((!is_wrong).then(|| self.unchanged(&key)));
            success.push(RequestOp::Put(put(key, &*balance.saturating_add(sum).to_string())));
        }
        txn(compare, success)
    }

    fn unchanged(&self, key: &Bytes) -> Compare {
        let operand = Some(Operand::ModRevision(self.known(key).map_or(0, |kv| kv.mod_revision)));
        Compare { target: MOD, key: key.clone(), operand, ..Compare::default() }
    }
}

/// Returns true if a request may succeed at another member, or a little later (`isUnavailable`).
fn is_unavailable(error: &str) -> bool {
    let of_members =
        [RpcError::NoLeader, RpcError::LeaderChanged, RpcError::Stopped, RpcError::Timeout];
    // the texts of all the member's timeouts begin alike
    of_members.iter().any(|it| error.starts_with(&it.to_string()))
        || error.contains("code = Unavailable")
        || error == TIMED_OUT
}

const TIMED_OUT: &str = "context deadline exceeded";
/// The timer of `brief`, and its span.
const TIMEOUT: Tag = Tag::Client(0);
const BRIEF: Time = Time::from_ms(2_000);
/// How long `work` takes.
const WORK: Time = Time::from_ms(1_000);
const TTL: i64 = 5;
/// What a transfer moves.
pub(crate) const SUM: i64 = 10;
const DONE_MAX: usize = 8;
const MOD: i32 = 2;
/// `ErrLost`
const LOST: &str = "the session has ended";
