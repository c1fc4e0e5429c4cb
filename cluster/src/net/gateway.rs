//! Plain HTTP at a member's port: `/health`, `/version`, `/metrics` and the JSON gateway. The engine words all answers.

use super::{
    Request, Response, TEXT, body,
    call::{AnyAnswers, Caller, MESSAGE_MAX},
    grpc, header, refusal, respond,
    services::{self, Wire},
    text, whole,
};
use crate::live::calls::{Form, Metadata, release};
use bytes::Bytes;
use engine::etcd::etcdctl::gateway::message_length;
use http_body_util::StreamBody;
use hyper::{StatusCode, body::Frame};
use tokio_stream::StreamExt;
use tonic::{Status, body::Body};

pub async fn answer(request: Request, caller: Caller) -> Response {
    let member = caller.member;
    if request.uri().path() == "/metrics" {
        let metrics = caller.cluster.ask(move |live| live.metrics(member)).await;
        return metrics
            .map_or_else(gone, |metrics| respond(StatusCode::OK, METRICS, whole(metrics)));
    }
    if header(&request, "upgrade").is_some_and(|it| it.eq_ignore_ascii_case("websocket")) {
        return refusal(
            StatusCode::NOT_IMPLEMENTED,
            "there are no WebSockets here; POST the message, and read the answer line by line",
        );
    }
    let uri = request.uri().clone();
    let method = request.method().to_string();
    let metadata = grpc::metadata(&request, "grpc-metadata-");
    let ends_with = |ends: [&str; 2]| ends.iter().any(|end| uri.path().ends_with(end));
    let takes_stream = ends_with(["/watch", "/keepalive"]);
    let is_stream = takes_stream || ends_with(["/snapshot", "/observe"]);
    let body = match body(request, MESSAGE_MAX).await {
        Ok(body) => body,
        Err(refused) => return refused,
    };
    let mut answers = if let Some(service) = services::at_gateway(uri.path()) {
        let release = caller.cluster.ask(move |live| release(&live.world, member)).await;
        services::call(
            service,
            Wire::Json { release, is_post: method == "POST" },
            body,
            caller,
            metadata,
        )
    } else {
        let path = uri.path_and_query().map_or("/", |path| path.as_str()).to_string();
        let messages = if takes_stream { split(body) } else { vec![body] };
        relay(&caller, Form::Http { method, path }, metadata, messages).await
    };
    let first = match answers.next().await {
        Some(Ok(first)) => first,
        Some(Err(error)) => {
            return text(StatusCode::SERVICE_UNAVAILABLE, format!("{}\n", error.message()));
        }
        None => return gone(),
    };
    let status =
        StatusCode::from_u16(first.status as u16).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    // etcd names no type for `/health`, so Go takes its JSON for text
    let is_json = first.bytes.starts_with(b"{") && uri.path() != "/health";
    let kind = if is_json { "application/json" } else { TEXT };
    if !is_stream {
        return respond(status, kind, whole(first.bytes));
    }
    let all = tokio_stream::once(Ok(first)).chain(answers);
    let frames = all.map(|answer| Ok::<_, Status>(Frame::data(Bytes::from(answer?.bytes))));
    respond(status, kind, Body::new(StreamBody::new(frames)))
}

async fn relay(
    caller: &Caller,
    form: Form,
    metadata: Metadata,
    messages: Vec<Bytes>,
) -> AnyAnswers {
    let answers = caller.open(form, metadata);
    for message in messages {
        caller.send(answers.id, Some(message), false).await;
    }
    caller.send(answers.id, None, true).await;
    Box::pin(answers)
}

/// Splits the body of a stream into its messages. A body without any stays whole, so that the engine says what's wrong with it.
fn split(mut body: Bytes) -> Vec<Bytes> {
    let mut messages = Vec::new();
    while let Some(length) = message_length(&body) {
        messages.push(body.split_to(length));
    }
    if messages.is_empty() { vec![body] } else { messages }
}

/// Prometheus's text format.
const METRICS: &str = "text/plain; version=0.0.4; charset=utf-8; escaping=underscores";

fn gone() -> Response {
    refusal(StatusCode::SERVICE_UNAVAILABLE, "the member is down")
}
