//! The services that etcd adds around its server: Lock, Election and gRPC's Health. In etcd, the first two use a client inside the
//! member. Here their requests come from the program's own client, so the page lists them.

mod client;
mod election;
mod health;
mod lock;
mod queue;

use super::call::{AnyAnswers, Caller};
use crate::live::calls::{Answer, Metadata, status, unreadable};
use bytes::Bytes;
use client::Client;
use engine::{
    base::{
        Release,
        encoding::message::{self, Message},
    },
    etcd::{
        etcdctl::gateway,
        server::{Code, RpcError},
    },
};
use std::time::Duration;
use tokio::{sync::mpsc, time::sleep};
use tokio_stream::wrappers::ReceiverStream;
use tonic::Status;

#[derive(Clone, Copy, PartialEq)]
pub enum Method {
    Lock,
    Unlock,
    Campaign,
    Proclaim,
    Leader,
    Observe,
    Resign,
    CheckHealth,
    WatchHealth,
}

/// All methods, with their paths in gRPC.
pub const GRPC: [(&str, Method); 9] = [
    ("/v3lockpb.Lock/Lock", Method::Lock),
    ("/v3lockpb.Lock/Unlock", Method::Unlock),
    ("/v3electionpb.Election/Campaign", Method::Campaign),
    ("/v3electionpb.Election/Proclaim", Method::Proclaim),
    ("/v3electionpb.Election/Leader", Method::Leader),
    ("/v3electionpb.Election/Observe", Method::Observe),
    ("/v3electionpb.Election/Resign", Method::Resign),
    ("/grpc.health.v1.Health/Check", Method::CheckHealth),
    ("/grpc.health.v1.Health/Watch", Method::WatchHealth),
];

/// Returns the method at a path of the JSON gateway, such as `/v3/lock/unlock`.
pub fn at_gateway(path: &str) -> Option<Method> {
    let path = path.strip_prefix("/v3/").or(path.strip_prefix("/v3beta/"))?;
    GRPC.into_iter().find_map(|(full, method)| {
        let (_package, name) = full.split_once("pb.")?;
        (name.to_ascii_lowercase() == path).then_some(method)
    })
}

/// How the messages of a call are written.
#[derive(Clone, Copy)]
pub enum Wire {
    Grpc,
    Json { release: &'static Release, is_post: bool },
}

/// Begins a call. Dropping its answers cancels it.
pub fn call(
    method: Method,
    wire: Wire,
    request: Bytes,
    caller: Caller,
    metadata: Metadata,
) -> AnyAnswers {
    let (answers, receiver) = mpsc::channel(1);
    let call = Call { method, wire, request, answers };
    let timeout = metadata.timeout.map_or(Duration::MAX, |it| Duration::from_micros(it.us()));
    tokio::task::spawn_local(async move {
        let mut client = Client::new(caller, metadata);
        let ended = tokio::select! {
            ended = call.serve(&mut client) => ended,
            () = sleep(timeout) => Err(status(&RpcError::DeadlineExceeded).into()),
            () = call.answers.closed() => Ok(()),
        };
        if let Err(failure) = ended {
            call.fail(failure).await;
        }
        drop(call);
        queue::give_up(&mut client).await;
    });
    Box::pin(ReceiverStream::new(receiver))
}

struct Call {
    method: Method,
    wire: Wire,
    request: Bytes,
    answers: mpsc::Sender<Result<Answer, Status>>,
}

enum Failure {
    Grpc(Status),
    Gateway(gateway::Answer),
}

impl From<Status> for Failure {
    fn from(error: Status) -> Failure {
        Failure::Grpc(error)
    }
}

impl Call {
    async fn serve(&self, client: &mut Client) -> Result<(), Failure> {
        client.admit(matches!(self.method, Method::Observe | Method::WatchHealth)).await?;

        match self.method {
            Method::Lock => self.send(&lock::lock(client, self.read()?).await?).await,
            Method::Unlock => self.send(&lock::unlock(client, self.read()?).await?).await,
            Method::Campaign => self.send(&election::campaign(client, self.read()?).await?).await,
            Method::Proclaim => self.send(&election::proclaim(client, self.read()?).await?).await,
            Method::Leader => self.send(&election::leader(client, self.read()?).await?).await,
            Method::Resign => self.send(&election::resign(client, self.read()?).await?).await,
            Method::Observe => {
                let tell = async |it| self.send(&it).await;
                match election::observe(client, self.read()?, tell).await {
                    // after an error of its inner client, etcd just ends the stream
                    Err(error) if error.code() == tonic::Code::Unknown => {}
                    ended => ended?,
                }
            }
            Method::CheckHealth => self.send(&health::check(&self.read()?)?).await,
            Method::WatchHealth => {
                self.send(&health::state(&self.read()?)).await;
                // the state never changes
                client.until_leaderless().await;
                return Err(Status::cancelled("Stream has ended.").into());
            }
        }
        Ok(())
    }

    fn read<M: Message + Default>(&self) -> Result<M, Failure> {
        let mut request = M::default();
        match self.wire {
            Wire::Grpc => message::merge(&mut request, &self.request).map_err(unreadable)?,
            Wire::Json { is_post: false, .. } => {
                return Err(Status::unimplemented("Method Not Allowed").into());
            }
            Wire::Json { release, .. } => gateway::read_into(&mut request, &self.request, release)
                .map_err(Failure::Gateway)?,
        }
        Ok(request)
    }

    async fn send(&self, response: &dyn Message) {
        let bytes = match self.wire {
            Wire::Grpc => message::encode(response),
            Wire::Json { .. } => self.line("result", gateway::json(response)),
        };
        // if the program has gone, the call is about to be cancelled
        let _ = self.answers.send(Ok(Answer { status: 200, bytes })).await;
    }

    async fn fail(&self, failure: Failure) {
        let last = match (failure, self.wire) {
            (Failure::Gateway(answer), _) => Ok(answer.into()),
            (Failure::Grpc(error), Wire::Grpc) => Err(error),
            (Failure::Grpc(error), Wire::Json { release, .. }) => {
                let codes = [
                    Code::Unavailable,
                    Code::FailedPrecondition,
                    Code::DeadlineExceeded,
                    Code::Unimplemented,
                ];
                let code = codes.into_iter().find(|code| *code as i32 == error.code() as i32);
                let (status, body) =
                    gateway::failure(code.unwrap_or(Code::Unknown), error.message(), release);
                Ok(Answer { status, bytes: self.line("error", body) })
            }
        };
        let _ = self.answers.send(last).await;
    }

    /// On a stream, the gateway puts each answer into a field, on a line of its own.
    fn line(&self, field: &str, json: String) -> Vec<u8> {
        if self.method == Method::Observe {
            format!("{{\"{field}\":{json}}}\n").into()
        } else {
            json.into()
        }
    }
}
