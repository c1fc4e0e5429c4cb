//! The client with which a service asks its member, like etcd's `v3client`.

use crate::{
    live::{
        calls::{Form, Metadata, release, status, unreadable},
        streams::has_leader,
    },
    net::call::{Answers, Caller},
};
use engine::{
    base::{
        Bytes,
        encoding::message::{self, Message, messages},
    },
    etcd::server::{RpcError, WatchResponse},
};
use tokio_stream::StreamExt;
use tonic::Status;

messages! {
    /// As much of a watch's request as the services need.
    pub struct WatchRequest {
        1 create_request: WatchCreateRequest,
    }

    pub struct WatchCreateRequest {
        1 key: Bytes,
        2 range_end: Bytes,
        3 start_revision: i64,
    }
}

/// The client of one call.
pub struct Client {
    pub caller: Caller,
    pub metadata: Metadata,
    /// The call's key, while it waits in a queue.
    pub waiting: Option<Bytes>,
}

/// A watch, which ends when it's dropped.
pub struct Watch(Answers);

impl Client {
    pub fn new(caller: Caller, metadata: Metadata) -> Client {
        // the timeout is for the call as a whole
        Client { caller, metadata: Metadata { timeout: None, ..metadata }, waiting: None }
    }

    /// Makes the checks that come before any service (`v3rpc/interceptor.go`).
    pub async fn admit(&mut self, is_stream: bool) -> Result<(), Status> {
        let (member, needs_leader) = (self.caller.member, self.metadata.needs_leader);
        // once a call has begun, only a stream ends for want of a leader
        self.metadata.needs_leader &= is_stream;

        let refusal = self.caller.cluster.ask(move |live| {
            let server = live.world.machine(member)?.server.as_ref()?;
            if !server.cluster().is_learner(server.id()) {
                (needs_leader && !has_leader(&live.world, member)).then_some(RpcError::NoLeader)
            } else if release(&live.world, member).has_exact_codes() {
                Some(RpcError::RefusedByLearner)
            } else {
                Some(RpcError::NotSupportedForLearner)
            }
        });
        refusal.await.map_or(Ok(()), |error| Err(status(&error)))
    }

    /// Returns when the member ends its streams that need a leader, if this call is one of them.
    pub async fn until_leaderless(&self) {
        let mut idle = self.caller.open(Form::Grpc { method: "Watch" }, self.metadata.clone());
        if idle.next().await.is_none() {
            // the member has stopped, which ends the connection too
            std::future::pending().await
        }
    }

    pub async fn ask<R: Message + Default>(
        &mut self,
        method: &'static str,
        request: &dyn Message,
    ) -> Result<R, Status> {
        next(&mut self.send(method, request).await).await
    }

    pub async fn watch(&mut self, key: Bytes, range_end: Bytes, start_revision: i64) -> Watch {
        let create_request = WatchCreateRequest { key, range_end, start_revision };
        Watch(self.send("Watch", &WatchRequest { create_request }).await)
    }

    async fn send(&mut self, method: &'static str, request: &dyn Message) -> Answers {
        let answers = self.caller.open(Form::Grpc { method }, self.metadata.clone());
        self.caller.send(answers.id, Some(message::encode(request).into()), true).await;
        answers
    }
}

impl Watch {
    pub async fn next(&mut self) -> Result<WatchResponse, Status> {
        let response: WatchResponse = next(&mut self.0).await?;
        if response.compact_revision != 0 {
            return Err(Status::unknown(RpcError::Compacted.to_string()));
        }
        if response.canceled { Err(Status::unknown(response.cancel_reason)) } else { Ok(response) }
    }
}

async fn next<R: Message + Default>(answers: &mut Answers) -> Result<R, Status> {
    let answer = answers.next().await.ok_or_else(|| Status::unavailable("transport is closing"))?;
    message::decode(&answer.map_err(without_code)?.bytes).map_err(unreadable)
}

/// etcd's errors lose their code on the way through its inner client. `hasleader` is checked before that.
fn without_code(error: Status) -> Status {
    let words = error.message();
    if words.starts_with("etcdserver:") && words != RpcError::NoLeader.to_string() {
        Status::unknown(words)
    } else {
        error
    }
}
