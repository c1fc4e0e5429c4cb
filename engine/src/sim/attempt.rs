//! The line that etcdctl's client logs to standard error after a failed attempt to send a request, after
//! `client/v3/retry_interceptor.go`. It contains the gRPC code, which the error message that follows it doesn't.

use super::client::ClientError;
use crate::base::{Time, json::Object, json::quote, quote::go, timestamp};
use crate::client::{Session, Via, humanize_bytes};
use crate::server::RpcError;

/// How far a request had come when its time was up.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum AttemptStage {
    /// Its time was up before it began.
    OverBeforeItBegan,
    /// An endpoint had the request.
    Sent,
    /// No endpoint had answered yet.
    Connecting,
    /// All endpoints had refused. If a certificate was the reason, this is the client's error.
    Refused(Option<&'static str>),
}

/// Formats the log line for an attempt that failed now with this error. Attempts are counted from 0.
pub(super) fn line(
    now: Time,
    session: &Session,
    via: Via,
    (attempt, reach): (u32, AttemptStage),
    error: &ClientError,
) -> String {
    let mut object = Object::default();
    object.raw("level", "\"warn\"");
    object.raw("ts", &quote(&timestamp(now)));
    let logger = if session.is_health() { "client" } else { "etcd-client" };
    object.raw("logger", &quote(logger));
    object.raw("caller", "\"v3/retry_interceptor.go:63\"");
    object.raw("msg", "\"retrying of unary invoker failed\"");
    let target = format!("etcd-endpoints://{CLIENT}/{}", session.target(via));
    object.raw("target", &quote(&target));
    object.raw("attempt", &attempt.to_string());
    object.raw("error", &quote(&status(session, via, reach, error)));
    object.finish() + "\n"
}

/// Formats the lines that `snapshot save` logs about its download, after `client/v3/snapshot/v3_snapshot.go`. `outcome` is the
/// size of the file, or the member's refusal.
pub(super) fn download(
    now: Time,
    (path, endpoint): (&str, &str),
    outcome: Result<usize, &RpcError>,
) -> String {
    let line = |level: &str, caller: &str, message: &str, fields: &[(&str, &str)]| {
        let time = timestamp(now);
        let logger = caller.starts_with("v3/").then_some(("logger", "client"));
        let head = [("level", level), ("ts", &time)].into_iter().chain(logger);
        let all = head.chain([("caller", caller), ("msg", message)]).chain(fields.iter().copied());
        let mut object = Object::default();
        all.for_each(|(name, value)| object.raw(name, &quote(value)));
        object.finish() + "\n"
    };
    let at = ("endpoint", endpoint);
    let begun =
        line(
            "info",
            "snapshot/v3_snapshot.go:65",
            "created temporary db file",
            &[("path", &format!("{path}.part"))],
        ) + &line("info", "v3/maintenance.go:212", "opened snapshot stream; downloading", &[])
            + &line("info", "snapshot/v3_snapshot.go:73", "fetching snapshot", &[at]);
    match outcome {
        Ok(size) => {
            let size = humanize_bytes(size as i64);
            begun
                + &line("info", "v3/maintenance.go:220", "completed snapshot read; closing", &[])
                + &line(
                    "info",
                    "snapshot/v3_snapshot.go:88",
                    "fetched snapshot",
                    &[at, ("size", &size), ("took", "now")],
                )
                + &line("info", "snapshot/v3_snapshot.go:97", "saved", &[("path", path)])
        }
        Err(error) => {
            let message = "failed to receive from snapshot stream; closing";
            begun
                + &line("warn", "v3/maintenance.go:222", message, &[("error", &error.with_code())])
        }
    }
}

/// Returns the error with its gRPC code.
fn status(session: &Session, via: Via, reach: AttemptStage, error: &ClientError) -> String {
    match error {
        ClientError::Rpc(error) => error.with_code(),
        ClientError::ConnectionLost | ClientError::Silent => error.to_string(),
        ClientError::Canceled => format!("rpc error: code = Canceled desc = {error}"),
        ClientError::DeadlineExceeded => {
            let why = match reach {
                AttemptStage::Refused(handshake) => format!(
                    "latest balancer error: last connection error: connection error: desc = {}",
                    go(handshake.map_or(session.refusal(via), String::from).as_bytes())
                ),
                AttemptStage::Connecting => {
                    "received context error while waiting for new LB policy \
                                      update: context deadline exceeded"
                        .to_string()
                }
                AttemptStage::Sent | AttemptStage::OverBeforeItBegan => {
                    "context deadline exceeded".to_string()
                }
            };
            format!("rpc error: code = DeadlineExceeded desc = {why}")
        }
    }
}

/// The address that a real client would have in memory.
const CLIENT: &str = "0xc0000b4000";
