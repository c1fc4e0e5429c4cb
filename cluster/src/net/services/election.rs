//! The service Election, after `etcdserver/api/v3election`.

use super::{
    client::Client,
    queue::{self, Done, Place},
};
use engine::{
    base::{Bytes, encoding::message::messages},
    etcd::{
        mvcc::{EventKind, KeyValue},
        server::{
            DeleteRangeRequest, PutRequest, RangeResponse, RequestOp, ResponseHeader, TxnRequest,
            TxnResponse, WatchResponse,
        },
    },
};
use tonic::Status;

messages! {
    pub struct CampaignRequest {
        1 name: Bytes,
        2 lease: i64,
        3 value: Bytes,
    }

    pub struct CampaignResponse {
        1 header: ResponseHeader,
        2 leader: LeaderKey,
    }

    pub struct LeaderKey {
        1 name: Bytes,
        2 key: Bytes,
        /// The revision that created the key.
        3 rev: i64,
        4 lease: i64,
    }

    pub struct ProclaimRequest {
        1 leader: Option<LeaderKey>,
        2 value: Bytes,
    }

    pub struct ResignRequest {
        1 leader: Option<LeaderKey>,
    }

    pub struct LeaderRequest {
        1 name: Bytes,
    }

    pub struct LeaderResponse {
        1 header: ResponseHeader,
        2 kv: KeyValue,
    }
}

/// Unlike a lock, this doesn't check after the wait that the key still exists. Neither does etcd.
pub async fn campaign(
    client: &mut Client,
    request: CampaignRequest,
) -> Result<CampaignResponse, Status> {
    let CampaignRequest { name, lease, value } = request;
    let Place { header, own, .. } = queue::join(client, &name, lease, value.clone()).await?;
    let leader =
        LeaderKey { name, key: own.key.clone(), rev: own.create_revision, lease: own.lease };
    client.waiting = Some(own.key.clone());
    if own.value != value {
        proclaim(client, ProclaimRequest { leader: Some(leader.clone()), value }).await?;
    }

    // only a caller that leaves resigns: after any other error, a retry keeps its place
    let waited = queue::wait(client, &leader.name, &own).await;
    client.waiting = None;
    waited.map(|()| CampaignResponse { header, leader })
}

pub async fn proclaim(client: &mut Client, request: ProclaimRequest) -> Result<Done, Status> {
    let put = |LeaderKey { key, lease, .. }| {
        RequestOp::Put(PutRequest { key, value: request.value, lease, ..Default::default() })
    };
    let TxnResponse { header, succeeded, .. } = as_leader(client, request.leader, put).await?;
    if succeeded { Ok(Done { header }) } else { Err(Status::unknown("election: not leader")) }
}

pub async fn resign(client: &mut Client, request: ResignRequest) -> Result<Done, Status> {
    let delete = |LeaderKey { key, .. }| {
        RequestOp::DeleteRange(DeleteRangeRequest { key, ..Default::default() })
    };
    Ok(Done { header: as_leader(client, request.leader, delete).await?.header })
}

/// Changes a leader's key, if that's still the one that has won.
async fn as_leader(
    client: &mut Client,
    leader: Option<LeaderKey>,
    change: impl FnOnce(LeaderKey) -> RequestOp,
) -> Result<TxnResponse, Status> {
    let leader = leader.ok_or_else(|| Status::unknown("\"leader\" field must be provided"))?;
    let compare = vec![queue::created_at(leader.key.clone(), leader.rev)];
    client
        .ask("Txn", &TxnRequest { compare, success: vec![change(leader)], failure: Vec::new() })
        .await
}

pub async fn leader(client: &mut Client, request: LeaderRequest) -> Result<LeaderResponse, Status> {
    let RangeResponse { header, mut kvs, .. } =
        client.ask("Range", &queue::oldest(&request.name)).await?;
    let kv = kvs.pop().ok_or_else(|| Status::unknown("election: no leader"))?;
    Ok(LeaderResponse { header, kv })
}

/// Tells of each leader, and of each value that it proclaims.
pub async fn observe(
    client: &mut Client,
    request: LeaderRequest,
    tell: impl AsyncFn(LeaderResponse),
) -> Result<(), Status> {
    'leaders: loop {
        let leader = next_leader(client, &request.name).await?;
        let mut watch =
            client.watch(leader.kv.key.clone(), Bytes::new(), leader.header.revision + 1).await;
        tell(leader).await;
        loop {
            let WatchResponse { header, events, .. } = watch.next().await?;
            for event in events {
                if event.kind == EventKind::Delete {
                    continue 'leaders;
                }
                tell(LeaderResponse { header: header.clone(), kv: event.kv }).await;
            }
        }
    }
}

/// Returns the leader, as soon as there's one.
async fn next_leader(client: &mut Client, name: &[u8]) -> Result<LeaderResponse, Status> {
    let oldest = queue::oldest(name);
    let RangeResponse { header, mut kvs, .. } = client.ask("Range", &oldest).await?;
    if let Some(kv) = kvs.pop() {
        return Ok(LeaderResponse { header, kv });
    }
    let mut watch = client.watch(oldest.key, oldest.range_end, header.revision).await;
    loop {
        let WatchResponse { header, events, .. } = watch.next().await?;
        if let Some(put) = events.into_iter().find(|event| event.kind == EventKind::Put) {
            return Ok(LeaderResponse {
                header: ResponseHeader { revision: put.kv.mod_revision, ..header },
                kv: put.kv,
            });
        }
    }
}
