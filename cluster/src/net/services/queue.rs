//! The queue behind a lock and an election, after `client/v3/concurrency`. Each lease has one key below the name, and the oldest key
//! wins. A waiter only watches the key before its own, so a release wakes one waiter.

use super::client::Client;
use crate::live::{calls::ours, links::State};
use engine::{
    base::{Bytes, encoding::message::messages},
    etcd::{
        mvcc::{EventKind, KeyValue},
        server::{
            Compare, DeleteRangeRequest, LeaseGrantRequest, LeaseGrantResponse, Operand,
            PutRequest, RangeRequest, RangeResponse, RequestOp, ResponseHeader, ResponseOp,
            TxnRequest, TxnResponse,
        },
    },
};
use tonic::{Code, Status};

messages! {
    /// The header of a response, without the rest.
    pub struct Done {
        1 header: ResponseHeader,
    }
}

/// A place in a queue.
pub struct Place {
    pub header: ResponseHeader,
    pub own: KeyValue,
    pub is_first: bool,
}

/// Adds the key of a lease to a queue, unless it's there already. For the lease 0, a new one is granted.
pub async fn join(
    client: &mut Client,
    name: &[u8],
    mut lease: i64,
    value: Bytes,
) -> Result<Place, Status> {
    if lease == 0 {
        let grant = LeaseGrantRequest { ttl: SESSION_SECONDS, id: 0 };
        lease = client.ask::<LeaseGrantResponse>("LeaseGrant", &grant).await?.id;
    }
    let sign = if lease < 0 { "-" } else { "" };
    let key: Bytes =
        [name, format!("/{sign}{:x}", lease.unsigned_abs()).as_bytes()].concat().into();
    let put = RequestOp::Put(PutRequest { key: key.clone(), value, lease, ..Default::default() });
    let reads = [RangeRequest { key: key.clone(), ..Default::default() }, oldest(name)]
        .map(RequestOp::Range);
    let txn = TxnRequest {
        compare: vec![created_at(key, 0)],
        success: [&[put], &reads[..]].concat(),
        failure: reads.into(),
    };
    let TxnResponse { header, responses, .. } = client.ask("Txn", &txn).await?;
    if let [.., ResponseOp::Range(mine), ResponseOp::Range(first)] = &responses[..]
        && let Some(own) = mine.kvs.first()
    {
        return Ok(Place { header, own: own.clone(), is_first: mine.kvs == first.kvs });
    }
    Err(ours(Code::Internal, "the member hasn't stored the key"))
}

/// Waits until all keys before `own` are gone.
pub async fn wait(client: &mut Client, name: &[u8], own: &KeyValue) -> Result<(), Status> {
    let before = RangeRequest {
        sort_order: DESCEND,
        max_create_revision: own.create_revision - 1,
        ..oldest(name)
    };
    loop {
        let found: RangeResponse = client.ask("Range", &before).await?;
        let Some(ahead) = found.kvs.first() else { break };
        let mut watch = client.watch(ahead.key.clone(), Bytes::new(), found.header.revision).await;
        while !watch.next().await?.events.iter().any(|event| event.kind == EventKind::Delete) {}
    }
    Ok(())
}

/// Deletes the key of a call that has ended while it waited. If that fails, or if the member has crashed, the key stays as long as its lease.
pub async fn give_up(client: &mut Client) {
    if let Some(key) = client.waiting.take()
        && client.caller.state() != State::Reset
    {
        // etcd cleans up without the caller's token, so with authentication on, this fails
        client.metadata.token = None;
        let _ = delete(client, key).await;
    }
}

pub async fn delete(client: &mut Client, key: Bytes) -> Result<Done, Status> {
    client.ask("DeleteRange", &DeleteRangeRequest { key, ..Default::default() }).await
}

/// Returns the request for the first key of a queue.
pub fn oldest(name: &[u8]) -> RangeRequest {
    // `0` is the byte after `/`
    let [key, range_end] = [b"/", b"0"].map(|end| [name, end].concat().into());
    RangeRequest {
        key,
        range_end,
        limit: 1,
        sort_order: ASCEND,
        sort_target: BY_CREATION,
        ..Default::default()
    }
}

pub fn created_at(key: Bytes, revision: i64) -> Compare {
    Compare {
        key,
        target: COMPARE_CREATION,
        operand: Some(Operand::CreateRevision(revision)),
        ..Default::default()
    }
}

/// `defaultSessionTTL`
const SESSION_SECONDS: i64 = 60;

// the numbers of `rpc.proto`
const ASCEND: i32 = 1;
const DESCEND: i32 = 2;
const BY_CREATION: i32 = 2;
const COMPARE_CREATION: i32 = 1;
