//! Commands that run until something ends them. They send requests, watch, wait and send more requests. They follow
//! `client/v3/concurrency` and the loops in `etcdctl`.
//!
//! A program is a value. It receives events (`ProgramEvent`) and returns the actions that it wants (`ClientEffect`); the
//! simulated client carries them out. etcd's store has no locks: a lock is a key with a lease, and the order in which
//! such keys were created decides who holds it. Once you know that, you can read `mutex.rs` and build other recipes
//! from the same parts. `worker.rs` and `service.rs` are two that etcdctl doesn't have, and `example.rs` has the
//! programs of the course.

mod election;
mod example;
mod exec;
mod keep_alive;
mod lock;
mod mirror;
mod mutex;
mod perf;
mod renewals;
mod service;
mod session;
mod wait_deletes;
mod watch;
mod worker;

pub use example::Running;
pub(crate) use example::SUM;
pub use worker::{Claim, Written};

use super::{Call, Printed, Show, ShowError, Stream, Task, parse::task::SESSION_TTL};
use crate::{
    base::{Bytes, Text, Time},
    etcd::server::{
        Compare, DeleteRangeRequest, PutRequest, RangeRequest, Request, RequestOp, Response, Rules,
        TxnRequest, WatchCreateRequest, WatchRequest, WatchSay,
    },
};
use session::Session;

/// Names a request or a timer within its program.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Tag {
    /// The stream that keeps the lease alive, and the timer for its next message.
    KeepAlive,
    /// The timer after which the client considers its lease lost.
    Deadline,
    /// The current step.
    Step,
    /// The stream of a watch.
    Watch,
    /// The request of one of several clients.
    Client(u32),
}

/// An event that a program receives.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum ProgramEvent<'a> {
    /// The answer to a request, or the reason why there is none.
    Answer(Tag, Result<&'a Response, String>),
    /// A message from a stream.
    Streamed(Tag, &'a Response),
    /// A timer has fired.
    Woken(Tag),
    /// Ctrl+C
    Interrupted,
    /// A line was typed.
    Typed(String),
}

/// An action that a program wants.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum ClientEffect {
    /// Send a request. If it opens a stream, it stays open.
    Ask(Tag, Request),
    /// Send another message on a stream.
    Say(Tag, Request),
    /// End a request.
    Stop(Tag),
    /// Start a timer.
    Wake(Tag, Time),
}

/// A command that keeps running.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Program {
    show: Show,
    printed: Printed,
    is_over: bool,
    part: Part,
}

#[derive(Clone, PartialEq, Hash, Debug)]
enum Part {
    Watch(watch::WatchCommand),
    KeepAlive(keep_alive::KeepAlive),
    Lock(lock::Lock),
    Campaign(election::Campaign),
    Observe(election::Observe),
    Work(worker::Worker),
    Register(service::Service),
    CheckPerf(perf::CheckPerf),
    Mirror(mirror::Mirror),
    Example(Box<Running>),
}

/// A program's place in the queue of a lock or an election, as far as the program knows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Candidacy {
    /// The prefix of all keys in the queue, and the program's own key.
    pub prefix: Bytes,
    pub key: Bytes,
    pub is_election: bool,
    pub stage: CandidacyStage,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CandidacyStage {
    Waiting,
    /// It believes that its key is the oldest.
    Holding,
    /// It's deleting its key, or resting between two turns.
    Released,
}

/// What a part of a program needs to print, and to end the program.
struct Out<'a> {
    show: Show,
    /// The safety rules in force. Clients have to follow some of them.
    rules: Rules,
    now: Time,
    printed: &'a mut Printed,
    is_over: &'a mut bool,
}

impl Out<'_> {
    fn put(&mut self, stream: Stream, text: impl Into<Text>) {
        self.printed.put(stream, text);
    }

    /// Prints a line of the lab, which a real etcdctl wouldn't print.
    fn note(&mut self, line: Text) {
        self.put(Stream::Lab, line + "\n");
    }

    /// Prints an error, and goes on.
    fn error(&mut self, message: &str) {
        self.put(Stream::Err, format!("Error: {message}\n"));
    }

    /// Prints the answer to a read or to a renewal, as etcdctl does.
    fn print(&mut self, response: &Response) {
        let call = Call { show: self.show, ..Call::new(Request::Range(super::parse::kv::one(""))) };
        self.show(call.print(response));
    }

    /// Prints a text, or ends the program with an error.
    fn show(&mut self, output: Result<String, ShowError>) {
        *self.is_over |= output.is_err();
        self.printed.show(output);
    }

    /// Ends the program. Nothing more has to be done then.
    fn end(&mut self, code: u8) -> Vec<ClientEffect> {
        (self.printed.code, *self.is_over) = (code, true);
        Vec::new()
    }

    /// Ends the program with an error.
    fn fail(&mut self, code: u8, message: &str) -> Vec<ClientEffect> {
        self.error(message);
        self.end(code)
    }
}

impl Program {
    /// Creates a program that hasn't done anything yet.
    pub(crate) fn new(task: &Task, show: Show) -> Program {
        let part = match task.clone() {
            Task::Watch { create, interactive, command } => {
                Part::Watch(watch::WatchCommand::new(create, interactive, command))
            }
            Task::KeepAlive { id, once } => Part::KeepAlive(keep_alive::KeepAlive::new(id, once)),
            Task::Lock { name, ttl, lease, command } => {
                Part::Lock(lock::Lock::new(name, Session::new(ttl, lease), command))
            }
            Task::Campaign { name, proposal, lease } => {
                let session = Session::new(SESSION_TTL, lease);
                Part::Campaign(election::Campaign::new(name, proposal, session))
            }
            Task::CheckPerf { prefix, rate, clients, compacts, defragments } => {
                Part::CheckPerf(perf::CheckPerf::new(prefix, rate, clients, compacts, defragments))
            }
            Task::Mirror { from, to } => Part::Mirror(mirror::Mirror::new(from, to)),
            Task::Example { example, me } => Part::Example(Box::new(Running::new(example, me))),
            Task::Observe { name } => Part::Observe(election::Observe::new(name)),
            Task::Work { lock, ttl, takes, put } => {
                Part::Work(worker::Worker::new(lock, ttl, takes, put))
            }
            Task::Register { service, address, ttl } => {
                Part::Register(service::Service::new(service, address, ttl))
            }
        };
        Program { show, printed: Printed::default(), is_over: false, part }
    }

    /// Starts the program and returns its first actions.
    pub(crate) fn start(&mut self, now: Time) -> Vec<ClientEffect> {
        match &mut self.part {
            Part::Watch(watch) => watch.start(),
            Part::KeepAlive(keep) => keep.start(now),
            Part::Lock(lock) => lock.start(now),
            Part::Campaign(campaign) => campaign.start(now),
            Part::Observe(observe) => observe.start(now),
            Part::Work(worker) => worker.start(now),
            Part::Register(service) => service.start(now),
            Part::CheckPerf(check) => check.start(),
            Part::Mirror(mirror) => mirror.start(),
            Part::Example(example) => example.start(now),
        }
    }

    /// Handles an event under these rules and returns the program's next actions.
    pub(crate) fn handle(
        &mut self,
        event: ProgramEvent<'_>,
        rules: Rules,
        now: Time,
    ) -> Vec<ClientEffect> {
        if self.is_over {
            return Vec::new();
        }
        let Program { show, printed, is_over, part } = self;
        let out = &mut Out { show: *show, rules, now, printed, is_over };
        match part {
            Part::Watch(watch) => watch.handle(event, out),
            Part::KeepAlive(keep) => keep.handle(event, out),
            Part::Lock(lock) => lock.handle(event, out),
            Part::Campaign(campaign) => campaign.handle(event, out),
            Part::Observe(observe) => observe.handle(event, out),
            Part::Work(worker) => worker.handle(event, out),
            Part::Register(service) => service.handle(event, out),
            Part::CheckPerf(check) => check.handle(event, out),
            Part::Mirror(mirror) => mirror.handle(event, out),
            Part::Example(example) => example.handle(&event, now),
        }
    }

    /// Returns true if the terminal has to wait for the program's end, because the program never waits for others.
    pub(crate) fn ends_by_itself(&self) -> bool {
        matches!(self.part, Part::CheckPerf(_))
    }

    /// Returns true if Ctrl+C ends the program at once. Otherwise the program has to clean up first.
    pub(crate) fn dies_at_once(&self) -> bool {
        match &self.part {
            Part::Watch(_)
            | Part::KeepAlive(_)
            | Part::Observe(_)
            | Part::Mirror(_)
            | Part::Example(_) => true,
            Part::Lock(lock) => lock.is_young(),
            Part::Campaign(campaign) => campaign.is_young(),
            Part::Work(_) | Part::Register(_) | Part::CheckPerf(_) => false,
        }
    }

    /// For a program that works under a lock: its last write while it believed that it held the lock.
    pub(crate) fn written(&self) -> Option<&Written> {
        if let Part::Work(worker) = &self.part { worker.written() } else { None }
    }

    /// For a program that works under a lock: what it believes.
    pub fn claim(&self) -> Option<Claim> {
        if let Part::Work(worker) = &self.part { Some(worker.claim()) } else { None }
    }

    /// For `lock`, `elect` and `work`: the program's place in the queue.
    pub fn candidacy(&self) -> Option<Candidacy> {
        match &self.part {
            Part::Lock(lock) => Some(lock.candidacy()),
            Part::Campaign(campaign) => Some(campaign.candidacy()),
            Part::Work(worker) => Some(worker.candidacy()),
            Part::Watch(_)
            | Part::KeepAlive(_)
            | Part::Observe(_)
            | Part::Register(_)
            | Part::CheckPerf(_)
            | Part::Mirror(_)
            | Part::Example(_) => None,
        }
    }

    /// For an example program: its state.
    pub fn example(&self) -> Option<&Running> {
        if let Part::Example(example) = &self.part { Some(example) } else { None }
    }

    /// Puts earlier output before the program's own.
    pub(crate) fn after(self, printed: Printed) -> Self {
        Self { printed: printed.and(self.printed.clone()), ..self }
    }

    /// Returns the output so far.
    pub(crate) fn printed(&self) -> &Printed {
        &self.printed
    }

    /// Returns true if the program has ended.
    pub(crate) fn is_over(&self) -> bool {
        self.is_over
    }
}

/// Returns the request for all keys with this prefix.
pub(super) fn all_keys(prefix: &Bytes) -> RangeRequest {
    let key = if prefix.is_empty() { super::parse::kv::FROM_KEY.into() } else { prefix.clone() };
    RangeRequest { key, range_end: super::parse::kv::prefix_end(prefix), ..RangeRequest::default() }
}

fn put(key: Bytes, value: impl Into<Bytes>) -> PutRequest {
    PutRequest { key, value: value.into(), ..PutRequest::default() }
}

fn delete(key: Bytes) -> DeleteRangeRequest {
    DeleteRangeRequest { key, ..DeleteRangeRequest::default() }
}

/// Returns a transaction that does nothing if a comparison fails.
fn txn(compare: Vec<Compare>, success: Vec<RequestOp>) -> Request {
    Request::Txn(TxnRequest { compare, success, failure: Vec::new() })
}

/// Sends the request of a program's current step.
fn step(request: Request) -> Vec<ClientEffect> {
    vec![ClientEffect::Ask(Tag::Step, request)]
}

/// Watches the keys of a read, from a revision on.
fn watch_keys(keys: RangeRequest, start_revision: i64, require_leader: bool) -> ClientEffect {
    let RangeRequest { key, range_end, .. } = keys;
    let create = WatchCreateRequest { key, range_end, start_revision, ..Default::default() };
    let request = WatchRequest { says: vec![WatchSay::Create(create)], require_leader };
    ClientEffect::Ask(Tag::Watch, Request::Watch(request))
}
