//! `work`: one of several workers that take turns. Each worker takes a lock, reads a number, works for a while,
//! writes the next number and releases the lock. A worker with a key and a value writes those instead, and then ends.
//!
//! A worker that is paused during its work may have lost the lock when it continues, without knowing it. Its write
//! must then fail, so the write has a condition: the worker's key under the lock still exists
//! ([`Rule::LockFencing`]). The lock alone isn't enough, as Jepsen's report on etcd 3.4.3 shows.

use super::{
    Candidacy, CandidacyStage, ClientEffect, Out, ProgramEvent, Tag,
    mutex::{Locking, Mutex},
    put,
    session::{Event, PAUSE, Session},
    step, txn,
};
use crate::{
    base::{Bytes, Time, quote::lossy},
    etcd::{
        etcdctl::{exit::EXIT_ERROR, parse::kv::one},
        lease::LeaseId,
        server::{Request, RequestOp, Response, Rule},
    },
};

#[derive(Clone, PartialEq, Hash, Debug)]
pub(super) struct Worker {
    name: String,
    takes: Time,
    /// The key and the value to write once. Without them, the worker counts.
    put: Option<(Bytes, Bytes)>,
    session: Session,
    mutex: Mutex,
    stage: WorkerStage,
    found: Counter,
    written: Option<Written>,
}

/// The number that a worker read, and the revision at which it was written.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
struct Counter {
    number: u64,
    revision: i64,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
enum WorkerStage {
    Locks,
    Reads,
    Works,
    Writes,
    Unlocks,
    Rests,
    /// My key is being deleted. After that, the program ends with this exit code.
    Leaves {
        code: u8,
    },
}

/// What a worker wrote while it believed that it held a lock.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Written {
    pub lock: String,
    pub key: Bytes,
    /// The number or the value, as a sentence shows it.
    pub value: String,
    /// The revision of the value that the worker read before; 0 if there was none.
    pub read: i64,
    pub revision: i64,
}

/// What a worker believes about its lock.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Claim {
    pub lease: LeaseId,
    /// The key that it writes.
    pub key: Bytes,
    /// True if it counts in that key, and takes a missing count for 0.
    pub counts: bool,
    /// The number that it has read, from then until its write is answered.
    pub read: Option<u64>,
}

impl Worker {
    pub(crate) fn new(name: String, ttl: i64, takes: Time, put: Option<(Bytes, Bytes)>) -> Worker {
        let (session, mutex) = (Session::new(ttl, 0), Mutex::new(&name, 0));
        let (found, written) = (Counter::default(), None);
        Worker { name, takes, put, session, mutex, stage: WorkerStage::Locks, found, written }
    }

    pub(crate) fn start(&mut self, now: Time) -> Vec<ClientEffect> {
        self.session.start(now)
    }

    /// Returns this worker's last write.
    pub(crate) fn written(&self) -> Option<&Written> {
        self.written.as_ref()
    }

    pub(crate) fn candidacy(&self) -> Candidacy {
        use WorkerStage::*;
        self.mutex.candidacy(match self.stage {
            Locks => CandidacyStage::Waiting,
            Reads | Works | Writes => CandidacyStage::Holding,
            Unlocks | Rests | Leaves { .. } => CandidacyStage::Released,
        })
    }

    pub(crate) fn claim(&self) -> Claim {
        let has_read = matches!(self.stage, WorkerStage::Works | WorkerStage::Writes);
        Claim {
            lease: self.session.lease,
            key: self.key(),
            counts: self.put.is_none(),
            read: (has_read && self.put.is_none()).then_some(self.found.number),
        }
    }

    pub(crate) fn handle(
        &mut self,
        event: ProgramEvent<'_>,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        match self.session.handle(&event, out.now) {
            Event::Begun(renewals) => [renewals, self.lock()].concat(),
            Event::Failed(_) => self.restart(),
            // the answer to the current write shows whether the write succeeded
            Event::Done(effects)
                if matches!(self.stage, WorkerStage::Writes | WorkerStage::Leaves { .. }) =>
            {
                effects
            }
            Event::Done(_) => self.lose_place(out),
            Event::Kept(effects) => effects,
            Event::Other => self.react(event, out),
        }
    }

    fn lock(&mut self) -> Vec<ClientEffect> {
        self.stage = WorkerStage::Locks;
        self.mutex = Mutex::new(&self.name, self.session.lease);
        self.mutex.lock()
    }

    fn lose_place(&mut self, out: &mut Out<'_>) -> Vec<ClientEffect> {
        out.note(text!("my lease has expired, so I've lost my place"));
        self.restart()
    }

    /// Starts again with a new lease, after a pause.
    fn restart(&mut self) -> Vec<ClientEffect> {
        self.stage = WorkerStage::Rests;
        self.session.restart()
    }

    fn react(&mut self, event: ProgramEvent<'_>, out: &mut Out<'_>) -> Vec<ClientEffect> {
        match (self.stage, &event) {
            (WorkerStage::Leaves { code }, ProgramEvent::Answer(Tag::Step, _)) => out.end(code),
            (WorkerStage::Leaves { .. }, _) => Vec::new(),
            (_, ProgramEvent::Interrupted) if self.session.lease == 0 => out.end(0),
            (stage, ProgramEvent::Interrupted) => {
                self.stage = WorkerStage::Leaves { code: 0 };
                if stage == WorkerStage::Locks { self.mutex.give_up() } else { self.mutex.unlock() }
            }
            (WorkerStage::Rests, ProgramEvent::Woken(Tag::Step)) => match self.session.lease {
                0 => self.session.start(out.now),
                // the session ended during my last write
                _ if self.session.is_done => self.lose_place(out),
                _ => self.lock(),
            },
            (WorkerStage::Locks, _) => match self.mutex.handle(&event) {
                Locking::Goes(effects) => effects,
                Locking::Mine => {
                    self.stage = WorkerStage::Reads;
                    step(Request::Range(one(self.key())))
                }
                Locking::Failed(_) | Locking::Broken(_) => self.restart(),
            },
            (WorkerStage::Reads, ProgramEvent::Answer(Tag::Step, Ok(Response::Range(found)))) => {
                let number = |value: &[u8]| std::str::from_utf8(value).ok()?.parse().ok();
                let kv = found.kvs.first();
                self.found.number = kv.and_then(|kv| number(&kv.value)).unwrap_or(0);
                self.found.revision = kv.map_or(0, |kv| kv.mod_revision);
                let (there, fence) = (self.found.number, self.mutex.revision());
                out.note(match self.put {
                    Some(_) => text!("locked at revision {}", fence),
                    None => text!("locked at revision {}; {} done so far", fence, there),
                });
                self.stage = WorkerStage::Works;
                vec![ClientEffect::Wake(Tag::Step, self.takes)]
            }
            (WorkerStage::Works, ProgramEvent::Woken(Tag::Step)) => {
                self.stage = WorkerStage::Writes;
                step(self.write(out.rules.is_on(Rule::LockFencing)))
            }
            (WorkerStage::Writes, ProgramEvent::Answer(Tag::Step, answer)) => {
                self.wrote(answer, out)
            }
            (WorkerStage::Unlocks, ProgramEvent::Answer(Tag::Step, _)) => {
                self.stage = WorkerStage::Rests;
                vec![ClientEffect::Wake(Tag::Step, PAUSE)]
            }
            (_, ProgramEvent::Answer(Tag::Step, Err(_))) => self.restart(),
            _ => Vec::new(),
        }
    }

    /// Returns the key to write. That of the number is next to the lock's own keys, not among them.
    fn key(&self) -> Bytes {
        match &self.put {
            Some((key, _)) => key.clone(),
            None => format!("{}-done", self.name).as_str().into(),
        }
    }

    fn value(&self) -> Bytes {
        match &self.put {
            Some((_, value)) => value.clone(),
            None => self.found.number.saturating_add(1).to_string().as_str().into(),
        }
    }

    fn write(&self, fenced: bool) -> Request {
        let put = put(self.key(), self.value());
        match fenced {
            true => txn(vec![self.mutex.is_owner()], vec![RequestOp::Put(put)]),
            false => Request::Put(put),
        }
    }

    fn wrote(
        &mut self,
        answer: &Result<&Response, String>,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        let value = lossy(&self.value());
        let code = match answer {
            Ok(Response::Txn(done)) if !done.succeeded => {
                out.note(text!("{} is refused: the lock isn't mine any more", value));
                EXIT_ERROR
            }
            Ok(response) => {
                out.note(text!("{} is written", value));
                let (lock, key, revision) =
                    (self.name.clone(), self.key(), response.header().revision);
                self.written =
                    Some(Written { lock, key, value, read: self.found.revision, revision });
                0
            }
            Err(error) => {
                out.note(text!("can't tell whether {} was written: {}", value, error));
                return self.restart();
            }
        };
        self.stage =
            if self.put.is_some() { WorkerStage::Leaves { code } } else { WorkerStage::Unlocks };
        self.mutex.unlock()
    }
}
