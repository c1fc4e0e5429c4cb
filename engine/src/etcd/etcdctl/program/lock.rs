//! `lock`, after `etcdctl/ctlv3/command/lock_command.go`.

use super::{
    Candidacy, CandidacyStage, ClientEffect, Out, ProgramEvent, Tag,
    exec::{self, Started},
    mutex::{Locking, Mutex},
    session::{Event, Session},
    step,
};
use crate::{
    base::{Time, quote::lossy},
    etcd::{
        etcdctl::{Stream, exit::EXIT_ERROR},
        server::Response,
    },
};

#[derive(Clone, PartialEq, Hash, Debug)]
pub(super) struct Lock {
    session: Session,
    mutex: Mutex,
    name: String,
    /// The command to run while the lock is held. If it's empty, the lock is held until Ctrl+C.
    command: Vec<Vec<u8>>,
    stage: LockStage,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
enum LockStage {
    Locks,
    /// The key is being read so that it can be printed.
    Shows,
    Holds,
    /// The command is running.
    Works,
    /// My key is being deleted. After that, the program ends with this exit code.
    Releases {
        code: u8,
    },
}

impl Lock {
    pub(crate) fn new(name: String, session: Session, command: Vec<Vec<u8>>) -> Lock {
        let mutex = Mutex::new(&name, session.lease);
        Lock { session, mutex, name, command, stage: LockStage::Locks }
    }

    /// Returns true while there is no lease yet. Until then, etcdctl doesn't catch Ctrl+C.
    pub(crate) fn is_young(&self) -> bool {
        self.session.lease == 0
    }

    pub(crate) fn candidacy(&self) -> Candidacy {
        self.mutex.candidacy(match self.stage {
            LockStage::Locks => CandidacyStage::Waiting,
            LockStage::Shows | LockStage::Holds | LockStage::Works => CandidacyStage::Holding,
            LockStage::Releases { .. } => CandidacyStage::Released,
        })
    }

    pub(crate) fn start(&mut self, now: Time) -> Vec<ClientEffect> {
        let mut effects = self.session.start(now);
        if self.session.lease != 0 {
            effects.extend(self.mutex.lock());
        }
        effects
    }

    pub(crate) fn handle(
        &mut self,
        event: ProgramEvent<'_>,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        match self.session.handle(&event, out.now) {
            Event::Begun(renewals) => {
                self.mutex = Mutex::new(&self.name, self.session.lease);
                [renewals, self.mutex.lock()].concat()
            }
            Event::Done(_) if self.stage == LockStage::Holds => out.fail(EXIT_ERROR, EXPIRED),
            Event::Failed(error) => out.fail(EXIT_ERROR, &error),
            // only a holder without a command listens for the end of its session
            Event::Done(effects) | Event::Kept(effects) => effects,
            Event::Other => self.react(event, out),
        }
    }

    fn react(&mut self, event: ProgramEvent<'_>, out: &mut Out<'_>) -> Vec<ClientEffect> {
        match (self.stage, &event) {
            (LockStage::Releases { .. } | LockStage::Works, ProgramEvent::Interrupted) => {
                Vec::new()
            }
            (LockStage::Holds, ProgramEvent::Interrupted) => self.release(0),
            (stage, ProgramEvent::Interrupted) => {
                out.put(Stream::Err, "Error: context canceled\n");
                self.stage = LockStage::Releases { code: EXIT_ERROR };
                if stage == LockStage::Locks { self.mutex.give_up() } else { self.mutex.unlock() }
            }
            (LockStage::Locks, _) => match self.mutex.handle(&event) {
                Locking::Goes(effects) => effects,
                Locking::Mine => self.owned(out),
                Locking::Failed(error) => out.fail(EXIT_ERROR, &error),
                Locking::Broken(error) => {
                    out.error(&error);
                    self.release(EXIT_ERROR)
                }
            },
            (
                LockStage::Shows,
                ProgramEvent::Answer(Tag::Step, Ok(response @ Response::Range(found))),
            ) => {
                if found.kvs.is_empty() {
                    return out.fail(EXIT_ERROR, "lock lost on init");
                }
                self.stage = LockStage::Holds;
                out.print(response);
                if self.session.is_done { out.fail(EXIT_ERROR, EXPIRED) } else { Vec::new() }
            }
            (LockStage::Works, ProgramEvent::Answer(Tag::Step, answer)) => {
                let code = exec::answered(&self.command, answer.clone(), out);
                self.ended(code, out)
            }
            (LockStage::Releases { code }, ProgramEvent::Answer(Tag::Step, _)) => out.end(code),
            (_, ProgramEvent::Answer(Tag::Step, Err(error))) => out.fail(EXIT_ERROR, error),
            _ => Vec::new(),
        }
    }

    /// Called when I get the lock. Starts the command, or prints the key if there is no command.
    fn owned(&mut self, out: &mut Out<'_>) -> Vec<ClientEffect> {
        if self.command.is_empty() {
            self.stage = LockStage::Shows;
            return self.mutex.read();
        }
        self.stage = LockStage::Works;
        let revision = self.mutex.header_revision().to_string();
        let variables = [("ETCD_LOCK_KEY", lossy(&self.mutex.key())), ("ETCD_LOCK_REV", revision)];
        match exec::start(&self.command, &variables, out) {
            Started::Asks(request) => step(request),
            Started::Ended(code) => self.ended(code, out),
            Started::Failed(error) => {
                out.error(&error);
                self.release(EXIT_ERROR)
            }
        }
    }

    /// Releases the lock because the command has ended.
    fn ended(&mut self, code: u8, out: &mut Out<'_>) -> Vec<ClientEffect> {
        if code != 0 {
            out.put(Stream::Err, format!("Error: exit status {code}\n"));
        }
        self.release(code)
    }

    fn release(&mut self, code: u8) -> Vec<ClientEffect> {
        self.stage = LockStage::Releases { code };
        self.mutex.unlock()
    }
}

const EXPIRED: &str = "session expired";
