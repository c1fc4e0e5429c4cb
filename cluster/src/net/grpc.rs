//! etcd's gRPC services. tonic does the framing, and the messages pass through as bytes, because the engine declares them.

use super::{
    Request, Response,
    call::{Caller, MESSAGE_MAX},
    header,
};
use crate::live::calls::{CallId, Form, status};
use bytes::{Buf, BufMut, Bytes};
use engine::{
    base::Time,
    etcd::server::{self, RpcError},
};
use std::{
    collections::HashMap,
    pin::Pin,
    sync::LazyLock,
    task::{Context, Poll},
};
use tokio_stream::{Stream, StreamExt};
use tonic::{
    Code, Status, Streaming,
    codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder},
    server::Grpc,
};

/// A method of etcd.
#[derive(Clone, Copy)]
struct Method {
    name: &'static str,
    /// The client may send several messages.
    is_stream: bool,
}

/// All methods, by their path.
static METHODS: LazyLock<HashMap<String, Method>> = LazyLock::new(|| {
    let all = server::Request::of_methods().into_iter();
    let all = all.filter(|request| !matches!(request, server::Request::Health(_)));
    let method =
        |it: &server::Request| Method { name: it.method().names().1, is_stream: it.is_stream() };
    all.map(|request| (request.method().to_string(), method(&request))).collect()
});

pub async fn answer(request: Request, caller: Caller) -> Response {
    let Some(&method) = METHODS.get(request.uri().path()) else {
        return unknown(request.uri().path()).into_http();
    };
    let token = header(&request, "token").or(header(&request, "authorization")).map(String::from);
    let needs_leader = header(&request, "hasleader") == Some("true");
    let timeout = header(&request, "grpc-timeout").and_then(timeout);
    let service = Service { caller, method, token, needs_leader, timeout };
    // on the wire, a single message is a stream of one
    Grpc::new(Raw).max_decoding_message_size(MESSAGE_MAX).streaming(service, request).await
}

/// Words the error as gRPC's server for Go does.
fn unknown(path: &str) -> Status {
    let (service, method) = path.trim_start_matches('/').split_once('/').unwrap_or((path, ""));
    let is_known = METHODS.keys().any(|known| known.starts_with(&format!("/{service}/")));
    Status::unimplemented(match service {
        _ if is_known => format!("unknown method {method} for service {service}"),
        "v3lockpb.Lock" | "v3electionpb.Election" => format!(
            "etcdscope: {service} is left out; use a library that locks and elects with transactions, as etcdctl does"
        ),
        _ => format!("unknown service {service}"),
    })
}

/// Reads a value such as `4999871u`. The lab has no timeout of more than an hour, so only the client enforces a longer one.
fn timeout(text: &str) -> Option<Time> {
    let (count, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    let units = [
        ("H", 3_600_000_000_000),
        ("M", 60_000_000_000),
        ("S", 1_000_000_000),
        ("m", 1_000_000),
        ("u", 1000),
        ("n", 1),
    ];
    let (_, nanoseconds) = units.into_iter().find(|(name, _)| *name == unit)?;
    let time = Time(count.parse::<u64>().ok()?.checked_mul(nanoseconds)?.div_ceil(1000));
    (time <= Time::from_ms(3_600_000)).then_some(time)
}

/// One call, before its first message.
#[derive(Clone)]
struct Service {
    caller: Caller,
    method: Method,
    token: Option<String>,
    needs_leader: bool,
    timeout: Option<Time>,
}

type Messages = Pin<Box<dyn Stream<Item = Result<Vec<u8>, Status>> + Send>>;

impl tower_service::Service<tonic::Request<Streaming<Bytes>>> for Service {
    type Response = tonic::Response<Messages>;
    type Error = Status;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, Status>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Status>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: tonic::Request<Streaming<Bytes>>) -> Self::Future {
        let service = self.clone();
        Box::pin(async { service.serve(request.into_inner()).await.map(tonic::Response::new) })
    }
}

impl Service {
    async fn serve(self, mut messages: Streaming<Bytes>) -> Result<Messages, Status> {
        let Service { caller, method, token, needs_leader, timeout } = self;
        let form = Form::Grpc { method: method.name, needs_leader };
        let answers = caller.open(form, token.as_deref(), timeout);
        let (id, mut answers) = (answers.id, answers.map(|answer| answer.map(|it| it.bytes)));
        if method.is_stream {
            tokio::spawn(pass_on(messages, caller, id));
            return Ok(Box::pin(answers));
        }
        caller.send(id, messages.message().await.map_err(reworded)?, true).await;
        // an error comes in place of the headers, as it does from etcd
        let first =
            answers.next().await.unwrap_or(Err(Status::internal("the request has no message")))?;
        Ok(Box::pin(tokio_stream::once(Ok(first)).chain(answers)))
    }
}

/// Sends the messages of a stream to its member.
async fn pass_on(mut messages: Streaming<Bytes>, caller: Caller, id: CallId) {
    loop {
        match messages.message().await {
            Ok(None) => return caller.send(id, None, true).await,
            Ok(message) => caller.send(id, message, false).await,
            Err(error) => {
                return caller
                    .cluster
                    .send(move |live| live.end_call(id, Some(Err(reworded(error)))));
            }
        }
    }
}

/// Replaces tonic's error for a message that's too large with etcd's.
fn reworded(error: Status) -> Status {
    let bytes = error.message().split(' ').find_map(|word| word.parse().ok());
    match bytes.filter(|_| error.code() == Code::OutOfRange) {
        Some(bytes) => status(&RpcError::MessageTooLarge { bytes }),
        None => error,
    }
}

/// A codec that leaves the bytes as they are.
#[derive(Clone, Copy)]
struct Raw;

impl Codec for Raw {
    type Encode = Vec<u8>;
    type Decode = Bytes;
    type Encoder = Raw;
    type Decoder = Raw;

    fn encoder(&mut self) -> Raw {
        Raw
    }

    fn decoder(&mut self) -> Raw {
        Raw
    }
}

impl Encoder for Raw {
    type Item = Vec<u8>;
    type Error = Status;

    fn encode(&mut self, message: Vec<u8>, out: &mut EncodeBuf<'_>) -> Result<(), Status> {
        out.put_slice(&message);
        Ok(())
    }
}

impl Decoder for Raw {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, message: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        Ok(Some(message.copy_to_bytes(message.remaining())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_timeout_is_read_in_every_unit() {
        let read = ["1H", "2M", "5S", "7m", "9u", "1001n"].map(|text| timeout(text).map(Time::us));
        assert_eq!(read, [3_600_000_000, 120_000_000, 5_000_000, 7_000, 9, 2].map(Some));
        assert_eq!(["2H", "", "S", "5", "5é", "99999999999999999H"].map(timeout), [None; 6]);
    }
}
