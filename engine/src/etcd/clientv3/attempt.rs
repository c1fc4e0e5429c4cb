//! The line that etcdctl's client logs to standard error after a failed attempt to send a request, after
//! `client/v3/retry_interceptor.go`. It contains the gRPC code, which the error message that follows it doesn't.

use super::client::ClientError;
use crate::{
    base::{
        MachineId, NOWHERE, Release, Time,
        encoding::json::{Object, quote},
        quote::go,
        timestamp,
    },
    etcd::{
        etcdctl::{Session, Via, humanize_bytes},
        server::{Method, Request, RpcError, SnapshotResponse, client_url},
    },
};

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

/// One attempt to send a request.
#[derive(Clone, Copy)]
pub(super) struct Attempt {
    /// Attempts are counted from 0.
    pub number: u32,
    pub method: Method,
    /// The member that got the request; `NOWHERE` if none did.
    pub member: MachineId,
}

impl Attempt {
    pub(crate) fn first(request: &Request, member: MachineId) -> Attempt {
        Attempt { number: 0, method: request.method(), member }
    }
}

/// Returns how the log names a file of clientv3. Debian's build has no version in its paths.
fn source(release: &Release, file: &str) -> String {
    if release.logs_peer() { format!("v3@v{release}/{file}") } else { format!("v3/{file}") }
}

/// Formats the log line for an attempt that failed now. `error` comes with its gRPC code.
pub(crate) fn line(
    now: Time,
    session: &Session,
    via: Via,
    attempt: Attempt,
    error: &str,
) -> String {
    let release = session.call().show.release;
    let mut object = Object::default();
    let logger = if session.is_health() { "client" } else { "etcd-client" };
    object.quoted(&[("level", "warn"), ("ts", &timestamp(now)), ("logger", logger)]);
    let line = if release.logs_method() {
        68
    } else if release.logs_peer() {
        66
    } else {
        63
    };
    object.raw("caller", &quote(&source(release, &format!("retry_interceptor.go:{line}"))));
    object.raw("msg", "\"retrying of unary invoker failed\"");
    let target = format!("etcd-endpoints://{CLIENT}/{}", session.target(via));
    object.raw("target", &quote(&target));
    if release.logs_peer() {
        let peer = match attempt.member {
            NOWHERE => "Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>".into(),
            member => {
                let address = client_url(member).replace("http://", "");
                format!("Addr: '{address}', LocalAddr: '{OWN_ADDRESS}', AuthInfo: 'insecure'")
            }
        };
        // zap doesn't escape `<` and `>`
        object.raw("peer", &format!("\"Peer{{{peer}}}\""));
    }
    if release.logs_method() {
        object.raw("method", &quote(&attempt.method.to_string()));
    }
    object.raw("attempt", &attempt.number.to_string());
    object.raw("error", &quote(error));
    object.finish() + "\n"
}

/// Formats the lines that `snapshot save` logs about its download, after `client/v3/snapshot/v3_snapshot.go`. `outcome` is the
/// file, or the member's refusal.
pub(super) fn download(
    release: &Release,
    now: Time,
    path: &str,
    endpoint: &str,
    outcome: Result<&SnapshotResponse, &RpcError>,
) -> String {
    let is_new = release.prints_storage_version();
    let line =
        |level: &str, (file, lines): (&str, [u16; 2]), message: &str, fields: &[(&str, &str)]| {
            let caller = format!("{file}:{}", lines[usize::from(is_new)]);
            let mut object = Object::default();
            object.quoted(&[("level", level), ("ts", &timestamp(now))]);
            object.text("logger", if caller.starts_with("v3") { "client" } else { "" });
            object.quoted(&[("caller", &caller), ("msg", message)]);
            object.quoted(fields);
            object.finish() + "\n"
        };
    let (snapshot, client) = ("snapshot/v3_snapshot.go", &*source(release, "maintenance.go"));
    let at = ("endpoint", endpoint);
    let part = format!("{path}.part");
    let created =
        line("info", (snapshot, [65, 83]), "created temporary db file", &[("path", &part)])
            + &line("info", (client, [212, 236]), "opened snapshot stream; downloading", &[]);
    let fetching = line("info", (snapshot, [73, 96]), "fetching snapshot", &[at]);
    match outcome {
        Ok(saved) => {
            let size = humanize_bytes(saved.blob.len() as i64);
            let took = if is_new { "0s" } else { "now" };
            let fields = [at, ("size", &size), ("took", took), ("etcd-version", &saved.version)];
            let fields = if is_new { &fields[..] } else { &fields[..3] };
            created
                + &fetching
                + &line("info", (client, [220, 302]), "completed snapshot read; closing", &[])
                + &line("info", (snapshot, [88, 111]), "fetched snapshot", fields)
                + &line("info", (snapshot, [97, 121]), "saved", &[("path", path)])
        }
        Err(error) => {
            let message = "failed to receive from snapshot stream; closing";
            // since 3.6 the client waits for the first message before it reports that it's fetching
            created
                + if is_new { "" } else { &fetching }
                + &line("warn", (client, [222, 304]), message, &[("error", &error.with_code())])
        }
    }
}

/// Returns the error with its gRPC code.
pub(crate) fn status(
    session: &Session,
    via: Via,
    reach: AttemptStage,
    error: &ClientError,
) -> String {
    match error {
        ClientError::Rpc(error) => error.with_code(),
        ClientError::ConnectionLost | ClientError::Silent => error.to_string(),
        ClientError::Canceled => format!("rpc error: code = Canceled desc = {error}"),
        ClientError::DeadlineExceeded => {
            let is_new = session.call().show.release.logs_peer();
            let why = match reach {
                AttemptStage::Refused(handshake) => format!(
                    "latest balancer error: {}connection error: desc = {}",
                    if is_new { "" } else { "last connection error: " },
                    go(handshake.map_or(session.refusal(via), String::from).as_bytes())
                ),
                AttemptStage::Connecting if is_new => {
                    "context deadline exceeded while waiting for connections to become ready".into()
                }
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
/// An address that a real client could connect from.
const OWN_ADDRESS: &str = "127.0.0.1:50000";
