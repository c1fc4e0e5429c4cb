//! The service Lock, after `etcdserver/api/v3lock`.

use super::{
    client::Client,
    queue::{self, Done, Place},
};
use engine::{
    base::{Bytes, encoding::message::messages},
    etcd::server::{RangeRequest, RangeResponse, ResponseHeader},
};
use tonic::Status;

messages! {
    pub struct LockRequest {
        1 name: Bytes,
        2 lease: i64,
    }

    pub struct LockResponse {
        1 header: ResponseHeader,
        2 key: Bytes,
    }

    pub struct UnlockRequest {
        1 key: Bytes,
    }
}

pub async fn lock(client: &mut Client, request: LockRequest) -> Result<LockResponse, Status> {
    let Place { header, own, is_first } =
        queue::join(client, &request.name, request.lease, Bytes::new()).await?;
    if is_first {
        return Ok(LockResponse { header, key: own.key });
    }
    client.waiting = Some(own.key.clone());
    queue::wait(client, &request.name, &own).await?;
    // the lease may have expired meanwhile
    let found: RangeResponse =
        client.ask("Range", &RangeRequest { key: own.key.clone(), ..Default::default() }).await?;
    client.waiting = None;
    if found.kvs.is_empty() {
        return Err(Status::unknown("mutex: session is expired"));
    }
    Ok(LockResponse { header: found.header, key: own.key })
}

pub async fn unlock(client: &mut Client, request: UnlockRequest) -> Result<Done, Status> {
    queue::delete(client, request.key).await
}
