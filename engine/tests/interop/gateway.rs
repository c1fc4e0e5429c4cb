//! A client of a real etcd. It uses the gRPC gateway, which speaks JSON over HTTP. Requests and answers have the engine's own
//! types, and only the revision of an answer's header is kept.

use super::etcd::etcdctl;
use crate::message_json::{from_json, to_json};
use engine::{
    base::{
        Bytes,
        encoding::{base64::STANDARD, message::Message},
    },
    etcd::{
        etcdctl::gateway::path_of,
        mvcc::Event,
        server::{
            RangeRequest, RangeResponse, Request, Response, ResponseHeader, WatchCreateRequest,
        },
    },
};
use serde_json::{Value, json};
use std::{
    io::{self, BufRead, BufReader, Read, Write},
    net::TcpStream,
    time::Duration,
};

/// A server's answer, or gRPC's status code with its message.
pub type Answer = Result<Response, (i64, String)>;

/// Sends one request. An `io` error means that there is no server, or that it doesn't speak HTTP.
pub fn ask(port: u16, request: &Request) -> io::Result<Answer> {
    let (status, answer) =
        post(port, &format!("/v3/{}", path_of(request)), &body(request.message()))?;
    if status != 200 {
        let text = answer["message"].as_str().unwrap_or_default();
        return Ok(Err((number(&answer["code"]), text.to_string())));
    }
    let mut response = match request {
        Request::Range(_) => Response::Range(message(&answer)),
        Request::Put(_) => Response::Put(message(&answer)),
        Request::DeleteRange(_) => Response::DeleteRange(message(&answer)),
        Request::Txn(_) => Response::Txn(message(&answer)),
        Request::Compact(_) => Response::Compact(message(&answer)),
        Request::LeaseGrant(_) => Response::LeaseGrant(message(&answer)),
        Request::LeaseRevoke(_) => Response::LeaseRevoke(message(&answer)),
        Request::LeaseTimeToLive(_) => Response::LeaseTimeToLive(message(&answer)),
        _ => Response::LeaseLeases(message(&answer)),
    };
    let header = response.header_mut();
    *header = ResponseHeader { revision: header.revision, ..ResponseHeader::default() };
    Ok(Ok(response))
}

/// Returns a request as JSON for the gateway.
pub fn body(message: &dyn Message) -> Value {
    to_json(message, &|bytes| json!(STANDARD.encode(bytes)))
}

/// Reads an answer of the gateway.
pub fn message<M: Message + Default>(answer: &Value) -> M {
    let bytes = |value: &Value| {
        let text = value.as_str().ok_or("no text")?;
        STANDARD
            .decode(text.trim_end_matches('='))
            .map(Bytes::from)
            .map_err(|_| format!("no base64: {value}"))
    };
    let mut message = M::default();
    from_json(&mut message, answer, &bytes).unwrap_or_else(|error| panic!("{error}: {answer}"));
    message
}

/// Reads keys from a server, which must answer.
pub fn range(port: u16, request: RangeRequest) -> RangeResponse {
    let request = Request::Range(request);
    match ask(port, &request) {
        Ok(Ok(Response::Range(range))) => range,
        other => panic!("{request:?}: {other:?}"),
    }
}

/// Returns every key, at a revision or now (0).
pub fn everything(port: u16, revision: i64) -> RangeResponse {
    range(port, all(revision))
}

/// Returns the request for every key.
pub fn all(revision: i64) -> RangeRequest {
    let (key, range_end) = ([0].into(), [0].into());
    RangeRequest { key, range_end, revision, ..RangeRequest::default() }
}

/// Returns true once a linearizable read is answered. Then there is a leader, and this server is connected to it.
pub fn serves(port: u16) -> bool {
    matches!(ask(port, &Request::Range(all(0))), Ok(Ok(_)))
}

/// Returns the leader's ID according to this server.
pub fn leader(port: u16) -> Option<u64> {
    let (_, answer) = post(port, "/v3/maintenance/status", &json!({})).ok()?;
    answer["leader"].as_str()?.parse().ok()
}

/// Sends a request as HTTP/1.0, so that the server sends the body in one piece and closes the connection.
pub fn post(port: u16, path: &str, body: &Value) -> io::Result<(u32, Value)> {
    post_as(port, "", path, body)
}

/// Does the same as `post`, with a token unless it's empty.
pub fn post_as(port: u16, token: &str, path: &str, body: &Value) -> io::Result<(u32, Value)> {
    let body = body.to_string();
    let login =
        if token.is_empty() { String::new() } else { format!("Authorization: {token}\r\n") };
    let head = format!("POST {path} HTTP/1.0\r\n{login}Content-Length: {}\r\n\r\n", body.len());
    let text = exchange(port, &(head + &body))?;
    let bad = || io::Error::new(io::ErrorKind::InvalidData, format!("no HTTP answer: {text:?}"));
    let (head, body) = text.split_once("\r\n\r\n").ok_or_else(bad)?;
    let status = head.split(' ').nth(1).and_then(|word| word.parse().ok()).ok_or_else(bad)?;
    Ok((status, serde_json::from_str(body).map_err(|_| bad())?))
}

/// Returns the value of a metric that has no labels.
pub fn metric(port: u16, name: &str) -> u64 {
    let text = exchange(port, "GET /metrics HTTP/1.0\r\n\r\n").expect("an answer");
    let value = text.lines().find_map(|line| line.strip_prefix(name)?.trim().parse().ok());
    value.unwrap_or_else(|| panic!("no metric {name}"))
}

fn exchange(port: u16, request: &str) -> io::Result<String> {
    let mut stream = TcpStream::connect(("127.0.0.1", port))?;
    stream.set_read_timeout(Some(Duration::from_secs(20)))?;
    stream.write_all(request.as_bytes())?;
    let mut text = String::new();
    stream.read_to_string(&mut text)?;
    Ok(text)
}

/// Returns a number. A missing field is zero, and the gateway sends 64-bit numbers as text.
pub fn number(value: &Value) -> i64 {
    match value {
        Value::Null => 0,
        Value::String(text) => text.parse().unwrap_or_else(|_| panic!("no number: {text}")),
        value => value.as_i64().unwrap_or_else(|| panic!("no number: {value}")),
    }
}

/// Returns the hash of all keys and the compacted revision. It comes from `etcdctl` because the gateway has no such request.
pub fn hash(port: u16) -> (u32, i64) {
    let out = etcdctl(port, &["endpoint", "hashkv", "-w", "json"]);
    let all: Value = serde_json::from_str(&out).expect("JSON");
    let hash = &all[0]["HashKV"];
    (number(&hash["hash"]) as u32, number(&hash["compact_revision"]))
}

/// Returns the first `events` events of a watch from the past, or fewer if no more arrive for a while. Also returns the revision
/// with which the watch was cancelled as compacted, or 0.
pub fn watch(port: u16, create: &WatchCreateRequest, events: usize) -> (Vec<Event>, i64) {
    let body = json!({ "create_request": {
        "key": STANDARD.encode(&create.key),
        "range_end": STANDARD.encode(&create.range_end),
        "start_revision": create.start_revision,
        "prev_kv": create.prev_kv,
    } })
    .to_string();
    let mut stream = TcpStream::connect(("127.0.0.1", port)).expect("a server is there");
    // etcd's loop for unsynced watchers runs every 100 ms
    let patience = Duration::from_millis(if events == 0 { 400 } else { 5_000 });
    stream.set_read_timeout(Some(patience)).expect("a time above zero");
    let head = format!("POST /v3/watch HTTP/1.0\r\nContent-Length: {}\r\n\r\n", body.len());
    stream.write_all((head + &body).as_bytes()).expect("it listens");
    let (mut heard, mut compacted) = (Vec::new(), 0);
    for line in BufReader::new(stream).lines() {
        let Ok(line) = line else { break };
        let Ok(line) = serde_json::from_str::<Value>(&line) else { continue };
        let result = &line["result"];
        heard.extend(result["events"].as_array().into_iter().flatten().map(message::<Event>));
        compacted = number(&result["compact_revision"]);
        if result["canceled"] == true || (events > 0 && heard.len() >= events) {
            break;
        }
    }
    (heard, compacted)
}
