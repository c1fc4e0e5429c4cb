//! Plain HTTP at a member's port: `/health`, `/version`, `/metrics` and the JSON gateway. The engine words all answers.

use super::{
    Request, Response, TEXT, body,
    call::{Caller, MESSAGE_MAX},
    header, refusal, respond, text, whole,
};
use crate::live::calls::Form;
use bytes::Bytes;
use http_body_util::StreamBody;
use hyper::{StatusCode, body::Frame};
use tokio_stream::StreamExt;
use tonic::{Status, body::Body};

pub async fn answer(request: Request, caller: Caller) -> Response {
    let member = caller.member;
    if request.uri().path() == "/metrics" {
        let metrics = caller.cluster.ask(move |live| live.metrics(member)).await;
        return metrics.map_or_else(gone, |metrics| text(StatusCode::OK, metrics));
    }
    let path = request.uri().path_and_query().map_or("/", |path| path.as_str()).to_string();
    let is_stream = ["/watch", "/keepalive", "/snapshot"].iter().any(|end| path.ends_with(end));
    let form = Form::Http { method: request.method().to_string(), path };
    let mut answers = caller.open(form, header(&request, "authorization"), None);
    match body(request, MESSAGE_MAX).await {
        Ok(body) => caller.send(answers.id, Some(body), true).await,
        Err(refused) => return refused,
    }
    let first = match answers.next().await {
        Some(Ok(first)) => first,
        Some(Err(error)) => {
            return text(StatusCode::SERVICE_UNAVAILABLE, format!("{}\n", error.message()));
        }
        None => return gone(),
    };
    let status =
        StatusCode::from_u16(first.status as u16).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let kind = if first.bytes.starts_with(b"{") { "application/json" } else { TEXT };
    if !is_stream {
        return respond(status, kind, whole(first.bytes));
    }
    let all = tokio_stream::once(Ok(first)).chain(answers);
    let frames = all.map(|answer| Ok::<_, Status>(Frame::data(Bytes::from(answer?.bytes))));
    respond(status, kind, Body::new(StreamBody::new(frames)))
}

fn gone() -> Response {
    refusal(StatusCode::SERVICE_UNAVAILABLE, "the member is down")
}
