//! The line that etcdctl's client logs to standard error after a failed attempt to send a request, after
//! `client/v3/retry_interceptor.go`. It contains the gRPC code, which the error message that follows it doesn't.

use super::client::ClientError;
use crate::base::{Time, json::Object, json::quote, quote::go, timestamp};
use crate::client::{Session, Via};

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
