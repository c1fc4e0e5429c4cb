//! etcd's gRPC services. tonic does the framing, and the messages pass through as bytes, because the engine declares them.

use super::{
    Request, Response,
    call::{AnyAnswers, Caller, MESSAGE_MAX},
    header,
    services::{self, Wire},
};
use crate::live::calls::{Answer, CallId, Form, Metadata, status};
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
    codec::{Codec, CompressionEncoding, DecodeBuf, Decoder, EncodeBuf, Encoder},
    server::Grpc,
};

/// A method of etcd.
#[derive(Clone, Copy)]
enum Method {
    /// The engine answers one message.
    Unary(&'static str),
    /// The client may send several messages to the engine.
    Stream(&'static str),
    Service(services::Method),
}

/// All methods, by their path.
static METHODS: LazyLock<HashMap<String, Method>> = LazyLock::new(|| {
    let all = server::Request::of_methods().into_iter();
    let all = all.filter(|request| !matches!(request, server::Request::Health(_)));
    let of_engine = all.map(|request| {
        let (_, name) = request.method().names();
        let method = if request.is_stream() { Method::Stream(name) } else { Method::Unary(name) };
        (request.method().to_string(), method)
    });
    of_engine
        .chain(services::GRPC.map(|(path, method)| (path.into(), Method::Service(method))))
        .collect()
});

pub async fn answer(request: Request, caller: Caller) -> Response {
    let Some(&method) = METHODS.get(request.uri().path()) else {
        return unknown(request.uri().path()).into_http();
    };
    let service = Service { caller, method, metadata: metadata(&request, "") };
    let mut server = Grpc::new(Raw)
        .max_decoding_message_size(MESSAGE_MAX)
        .accept_compressed(CompressionEncoding::Gzip);
    // on the wire, a single message is a stream of one
    server.streaming(service, request).await
}

/// Reads the headers of a call. At the gateway, some of their names have a prefix.
pub fn metadata(request: &Request, prefix: &str) -> Metadata {
    let prefixed = |name| header(request, &[prefix, name].concat());
    Metadata {
        token: prefixed("token").or(header(request, "authorization")).map(String::from),
        timeout: header(request, "grpc-timeout").and_then(timeout),
        needs_leader: prefixed("hasleader") == Some("true"),
    }
}

/// Words the error as gRPC's server for Go does.
fn unknown(path: &str) -> Status {
    let (service, method) = path.trim_start_matches('/').split_once('/').unwrap_or((path, ""));
    let is_known = METHODS.keys().any(|known| known.starts_with(&format!("/{service}/")));
    Status::unimplemented(if is_known {
        format!("unknown method {method} for service {service}")
    } else {
        format!("unknown service {service}")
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
    metadata: Metadata,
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
    async fn serve(self, messages: Streaming<Bytes>) -> Result<Messages, Status> {
        let Service { caller, method, metadata } = self;
        let bytes = |answer: Result<Answer, Status>| answer.map(|it| it.bytes);
        let mut answers: AnyAnswers = match method {
            Method::Stream(method) => {
                let answers = caller.open(Form::Grpc { method }, metadata);
                tokio::spawn(pass_on(messages, caller, answers.id));
                return Ok(Box::pin(answers.map(bytes)));
            }
            Method::Unary(method) => {
                let message = only_message(messages).await?;
                let answers = caller.open(Form::Grpc { method }, metadata);
                caller.send(answers.id, Some(message), true).await;
                Box::pin(answers)
            }
            Method::Service(method) => {
                services::call(method, Wire::Grpc, only_message(messages).await?, caller, metadata)
            }
        };
        // an error comes in place of the headers, as it does from etcd
        let first = answers.next().await.transpose()?;
        Ok(Box::pin(tokio_stream::iter(first.map(Ok)).chain(answers).map(bytes)))
    }
}

async fn only_message(mut messages: Streaming<Bytes>) -> Result<Bytes, Status> {
    let message = messages.message().await.map_err(reworded)?;
    message.ok_or_else(|| Status::internal("the request has no message"))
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
