//! A lock, after `concurrency/mutex.go`. Every client that wants the lock puts its own key under the lock's name,
//! with its own lease. The client whose key was created first holds the lock. If that client dies, its lease expires,
//! its key is deleted, and the next client gets the lock.

use super::{
    Candidacy, CandidacyStage, ClientEffect, ProgramEvent, Tag, delete, step,
    wait_deletes::{self, Turn, first_created},
};
use crate::{
    base::Bytes,
    etcd::{
        etcdctl::parse::kv::one,
        lease::LeaseId,
        mvcc::KeyValue,
        server::{
            Compare, Operand, PutRequest, Request, RequestOp, Response, ResponseOp, TxnRequest,
            TxnResponse,
        },
    },
};

/// A client that waits for a lock or holds it.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(super) struct Mutex {
    prefix: String,
    lease: LeaseId,
    my_revision: i64,
    /// The revision of the store in the last response (`Mutex.Header`).
    header_revision: i64,
    stage: MutexStage,
}

#[derive(Clone, Copy, Default, PartialEq, Hash, Debug)]
enum MutexStage {
    /// The request that creates my key, and reads who holds the lock, is under way.
    #[default]
    Acquires,
    Waits,
    /// It's my turn. The client checks that my key still exists.
    Checks,
}

/// The result of one step of locking.
pub(super) enum Locking {
    Goes(Vec<ClientEffect>),
    Mine,
    /// Locking failed, and I don't delete my key.
    Failed(String),
    /// Locking failed, and I have to delete my key because it blocks other clients.
    Broken(String),
}

impl Mutex {
    /// Creates a mutex with this name and the lease of a session.
    pub(crate) fn new(name: &str, lease: LeaseId) -> Mutex {
        Mutex { prefix: format!("{name}/"), lease, ..Mutex::default() }
    }

    /// Returns my key under the lock's name.
    pub(crate) fn key(&self) -> Bytes {
        Bytes::from(format!("{}{:x}", self.prefix, self.lease).as_str())
    }

    pub(crate) fn candidacy(&self, stage: CandidacyStage) -> Candidacy {
        Candidacy {
            prefix: self.prefix.as_str().into(),
            key: self.key(),
            is_election: false,
            stage,
        }
    }

    /// Returns the revision at which my key was created. Every later holder of the lock has a greater one.
    pub(crate) fn revision(&self) -> i64 {
        self.my_revision
    }

    /// Returns the revision that `lock` gives its command as `ETCD_LOCK_REV`. After a wait it's later than that of
    /// the key, so it can't be used as a fencing token.
    pub(crate) fn header_revision(&self) -> i64 {
        self.header_revision
    }

    /// Returns the condition that I still hold the lock (`Mutex.IsOwner`). Add it to a write that must only succeed
    /// in that case.
    pub(crate) fn is_owner(&self) -> Compare {
        created_at(self.key(), self.my_revision)
    }

    pub(crate) fn lock(&mut self) -> Vec<ClientEffect> {
        self.stage = MutexStage::Acquires;
        let (key, owner) = (self.key(), first_created(&self.prefix));
        let put = PutRequest { key: key.clone(), lease: self.lease, ..Default::default() };
        let mine = one(key.clone());
        let txn = TxnRequest {
            compare: vec![created_at(key, 0)],
            success: vec![RequestOp::Put(put), RequestOp::Range(owner.clone())],
            failure: vec![RequestOp::Range(mine), RequestOp::Range(owner)],
        };
        step(Request::Txn(txn))
    }

    pub(crate) fn handle(&mut self, event: &ProgramEvent<'_>) -> Locking {
        match (self.stage, event) {
            (MutexStage::Acquires, ProgramEvent::Answer(Tag::Step, Ok(Response::Txn(done)))) => {
                self.my_revision = done.header.revision;
                self.header_revision = self.my_revision;
                let (mine, owner) = (found_by(done, 0), found_by(done, 1));
                if let Some(mine) = mine.filter(|_| !done.succeeded) {
                    self.my_revision = mine.create_revision;
                }
                if owner.is_none_or(|owner| owner.create_revision == self.my_revision) {
                    return Locking::Mine;
                }
                self.stage = MutexStage::Waits;
                Locking::Goes(wait_deletes::ask(&self.prefix, self.my_revision))
            }
            (MutexStage::Waits, _) => {
                match wait_deletes::handle(&self.prefix, self.my_revision, event) {
                    Turn::Wait(effects) => Locking::Goes(effects),
                    Turn::Failed(error) => Locking::Broken(error),
                    Turn::Mine => {
                        self.stage = MutexStage::Checks;
                        Locking::Goes(self.read())
                    }
                }
            }
            (MutexStage::Checks, ProgramEvent::Answer(Tag::Step, Ok(Response::Range(found)))) => {
                self.header_revision = found.header.revision;
                match found.kvs.is_empty() {
                    true => Locking::Failed("mutex: session is expired".into()),
                    false => Locking::Mine,
                }
            }
            (MutexStage::Checks, ProgramEvent::Answer(Tag::Step, Err(error))) => {
                Locking::Broken(error.clone())
            }
            (_, ProgramEvent::Answer(Tag::Step, Err(error))) => Locking::Failed(error.clone()),
            _ => Locking::Goes(Vec::new()),
        }
    }

    /// Stops waiting for the lock.
    pub(crate) fn give_up(&self) -> Vec<ClientEffect> {
        let listens =
            matches!(self.stage, MutexStage::Waits).then_some(ClientEffect::Stop(Tag::Watch));
        listens.into_iter().chain(self.unlock()).collect()
    }

    /// Deletes my key. The lease isn't revoked but expires, as in etcdctl.
    pub(crate) fn unlock(&self) -> Vec<ClientEffect> {
        step(Request::DeleteRange(delete(self.key())))
    }

    /// Requests my key.
    pub(crate) fn read(&self) -> Vec<ClientEffect> {
        step(Request::Range(one(self.key())))
    }
}

/// Returns the condition that a key was created at this revision. Revision 0 means that the key doesn't exist.
pub(super) fn created_at(key: Bytes, revision: i64) -> Compare {
    let operand = Some(Operand::CreateRevision(revision));
    Compare { target: CREATE, key, operand, ..Compare::default() }
}

/// Returns the first key that an operation of a transaction has read.
pub(super) fn found_by(done: &TxnResponse, operation: usize) -> Option<&KeyValue> {
    pick!(done.responses.get(operation)?, ResponseOp::Range(range) => range.kvs.first())?
}

const CREATE: i32 = 1;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_that_cannot_check_its_key_deletes_it() {
        let mutex = Mutex { stage: MutexStage::Checks, ..Mutex::new("jobs", 7) };
        let failed =
            || ProgramEvent::Answer(Tag::Step, Err("etcdserver: request timed out".into()));
        assert!(matches!(mutex.clone().handle(&failed()), Locking::Broken(_)));
        let mut acquires = Mutex { stage: MutexStage::Acquires, ..mutex };
        assert!(matches!(acquires.handle(&failed()), Locking::Failed(_)), "there's no key yet");
    }
}
