//! What passes between a client and etcd: a request with its answer, or a watch's event.

use super::history::HeldValue;
use account::answer::Answer;
use engine::{
    base::{Bytes, MachineId, RequestId, Time},
    etcd::{
        mvcc::EventKind,
        server::{Compare, Operand, Request, RequestOp, Response},
        transport::Body,
    },
    sim::{ClientId, Outstanding, Packet, Peer, World},
};

/// `Compare::result` for “=”.
const EQUAL: i32 = 0;

#[derive(Clone, PartialEq, Debug)]
pub struct Traffic {
    pub kind: TrafficKind,
    pub member: MachineId,
    /// The key that it's about, or the first one of a range.
    pub key: Option<Bytes>,
    /// The revision of the answer or the event, or 0.
    pub revision: i64,
    /// When the request was sent, or when the answer or the event arrived.
    pub at: Time,
}

#[derive(Clone, PartialEq, Debug)]
pub enum TrafficKind {
    Request {
        id: RequestId,
        operation: Operation,
        condition: Condition,
        answer: Option<Answer>,
    },
    /// The key's new value, or `None` if it was deleted.
    Event(Option<Bytes>),
    /// A compaction has ended the watch.
    Compacted,
}

/// Of a transaction, this is the first thing that it does if it succeeds.
#[derive(Clone, PartialEq, Debug)]
pub enum Operation {
    Put(Bytes),
    /// Any other request, by its command.
    Named(&'static str),
}

/// What a transaction requires of the key that it writes.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Condition {
    None,
    Missing,
    ModRevision(i64),
    /// It compares something else, or more.
    Other,
}

impl Traffic {
    pub(super) fn of_request(open: &Outstanding) -> Traffic {
        let (operation, key) = operation(&open.request);
        let condition = if let Request::Txn(txn) = &open.request {
            condition(&txn.compare, key.as_ref())
        } else {
            Condition::None
        };
        let kind = TrafficKind::Request { id: open.id, operation, condition, answer: None };
        Traffic { kind, member: open.member, key, revision: 0, at: open.since }
    }

    /// Returns what a packet tells a watch, with the watch's client and its command.
    pub(super) fn of_push(
        world: &World,
        packet: &Packet,
    ) -> Option<(ClientId, Option<RequestId>, Traffic)> {
        let (Peer::Member(member), Peer::Client(client)) = (packet.from, packet.to) else {
            return None;
        };
        let Body::Push { id, response: Response::Watch(response), .. } = &packet.body else {
            return None;
        };
        let stream = world.client(client)?.requests.values().find(|it| it.on_wire() == *id)?;

        let (kind, key, revision) = if let Some(event) = response.events.last() {
            let value = (event.kind != EventKind::Delete).then(|| event.kv.value.clone());
            (TrafficKind::Event(value), Some(event.kv.key.clone()), event.kv.mod_revision)
        } else if response.compact_revision > 0 {
            (TrafficKind::Compacted, None, response.compact_revision)
        } else {
            return None;
        };
        let traffic = Traffic { kind, member, key, revision, at: packet.due };
        Some((client, stream.command.map(|(command, _)| command), traffic))
    }

    /// Returns the ID of a request that has no answer yet.
    pub fn open_request(&self) -> Option<RequestId> {
        if let TrafficKind::Request { id, answer: None, .. } = self.kind { Some(id) } else { None }
    }

    pub fn answer(&self) -> Option<&Answer> {
        if let TrafficKind::Request { answer, .. } = &self.kind { answer.as_ref() } else { None }
    }

    pub fn is_put(&self) -> bool {
        matches!(self.kind, TrafficKind::Request { operation: Operation::Put(_), .. })
    }

    /// Returns the copy of a key that a client has after this answer.
    pub(super) fn copy(&self, response: Option<&Response>) -> Option<HeldValue> {
        if let Some(Response::Range(range)) = response {
            let kv = range.kvs.iter().max_by_key(|kv| kv.mod_revision)?;
            let (key, value) = (kv.key.clone(), Some(kv.value.clone()));
            return Some(HeldValue {
                key,
                value,
                revision: kv.mod_revision,
                read_at: Some(self.at),
            });
        }
        let TrafficKind::Request {
            operation: Operation::Put(value),
            answer: Some(Answer::Ok(_)),
            ..
        } = &self.kind
        else {
            return None;
        };
        Some(HeldValue {
            key: self.key.clone()?,
            value: Some(value.clone()),
            revision: self.revision,
            read_at: None,
        })
    }

    /// Returns true if this is a refused write, and the request after it only releases a lock.
    pub(super) fn outlasts(&self, next: &Request) -> bool {
        matches!(self.answer(), Some(Answer::Failure { .. }))
            && matches!(next, Request::DeleteRange(_) | Request::LeaseRevoke(_))
    }

    /// Returns true if this says more than an event that comes after it. A client that watches what
    /// it writes hears of its own write.
    pub(super) fn outweighs(&self, event: &Traffic) -> bool {
        matches!(event.kind, TrafficKind::Event(_))
            && (self.open_request().is_some() || self.is_put() && self.revision == event.revision)
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "every request has a command to name it by")]
fn operation(request: &Request) -> (Operation, Option<Bytes>) {
    let first = match request {
        Request::Put(put) => Some(&RequestOp::Put(put.clone())),
        Request::Range(range) => Some(&RequestOp::Range(range.clone())),
        Request::DeleteRange(delete) => Some(&RequestOp::DeleteRange(delete.clone())),
        Request::Txn(txn) => txn.success.first(),
        _ => None,
    };
    match first {
        Some(RequestOp::Put(put)) if put.ignore_value => {
            (Operation::Named("put"), Some(put.key.clone()))
        }
        Some(RequestOp::Put(put)) => (Operation::Put(put.value.clone()), Some(put.key.clone())),
        Some(RequestOp::Range(range)) if range.serializable => {
            (Operation::Named("serializable get"), Some(range.key.clone()))
        }
        Some(RequestOp::Range(range)) => (Operation::Named("get"), Some(range.key.clone())),
        Some(RequestOp::DeleteRange(delete)) => (Operation::Named("del"), Some(delete.key.clone())),
        Some(RequestOp::Txn(_) | RequestOp::Nothing) | None => {
            (Operation::Named(request.command()), None)
        }
    }
}

fn condition(compares: &[Compare], key: Option<&Bytes>) -> Condition {
    let only = match compares {
        [] => return Condition::None,
        [only] if Some(&only.key) == key && only.range_end.is_empty() && only.result == EQUAL => {
            only
        }
        _ => return Condition::Other,
    };
    match only.operand {
        Some(Operand::ModRevision(0) | Operand::CreateRevision(0) | Operand::Version(0)) => {
            Condition::Missing
        }
        Some(Operand::ModRevision(revision)) => Condition::ModRevision(revision),
        Some(_) | None => Condition::Other,
    }
}
