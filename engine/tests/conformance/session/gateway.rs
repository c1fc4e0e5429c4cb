//! Replays requests to a real etcd's JSON gateway on a member of ours. Our `curl` sends them, and the status and the body must be
//! equal. It has no streams, locks or elections, so those requests are converted to the format of the transcripts.

use super::{Session, alike, http, transcript::plain, unbase64};
use crate::Outcome;
use engine::base::Release;
use serde_json::{Map, Value, json};

/// Runs the file on a new member.
pub fn run(release: &'static Release, lines: &[Value]) -> Outcome {
    let mut session = Session::begin(release, lines);
    let (mut equal, mut compared, mut differences) = (0, 0, Vec::new());
    for line in lines {
        compared += 1;
        match step(&mut session, line) {
            Ok(()) => equal += 1,
            Err(text) => differences.push(format!("  seq {}: {text}", line["seq"])),
        }
    }
    Outcome::Compared { equal, compared, aside: Vec::new(), differences }
}

fn step(session: &mut Session, line: &Value) -> Result<(), String> {
    let (asked, body) = (translated(&line["req"]), &line["body"]);
    let results = line["stream"].as_array().into_iter().flatten();
    let results: Value = results.map(|one| translated(&one["result"])).collect();
    let path = line["path"].as_str().unwrap_or_default();
    match path.trim_start_matches("/v3/").split_once('/') {
        _ if path == "/v3/watch" => compare(&results, &session.watch_once(&asked)?),
        Some(("lease", "keepalive")) => session
            .step(&json!({ "api": "Lease.LeaseKeepAlive", "req": asked, "resp": results[0] })),
        Some((service @ ("lock" | "election"), method)) => {
            let capital = |word: &str| word[..1].to_ascii_uppercase() + &word[1..];
            let api = format!("{}.{}", capital(service), capital(method));
            let mut line = json!({ "api": api, "req": asked, "resp": translated(body) });
            if let Some(message) = body.get("message") {
                line["error"] = json!({ "code": "UNKNOWN", "num": body["code"], "msg": message });
            }
            session.step(&line)
        }
        _ => http::compare(session, line),
    }
}

fn compare(want: &Value, got: &Value) -> Result<(), String> {
    let want = plain(want);
    if alike(&want, got) { Ok(()) } else { Err(format!("expected {want}, got {got}")) }
}

/// Converts the gateway's JSON to the format of the transcripts, which has bytes as text, numbers as numbers, and names with
/// underscores.
pub fn translated(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let kept = fields.iter().filter(|(name, _)| !VOLATILE.contains(&name.as_str()));
            let fields = kept.map(|(name, value)| {
                let name = snake(name);
                let value = match value {
                    Value::String(text) if BYTES.contains(&name.as_str()) => bytes(text),
                    Value::Array(items) if name == "keys" => {
                        items.iter().map(|key| bytes(key.as_str().unwrap_or_default())).collect()
                    }
                    Value::String(text) => match text.parse::<i64>() {
                        Ok(number) => json!(number),
                        Err(_) => json!(text),
                    },
                    other => translated(other),
                };
                // in the transcripts, a header always has its revision
                let value = match value.get("revision") {
                    None if name == "header" => json!({ "revision": 0 }),
                    _ => value,
                };
                (name, value)
            });
            Value::Object(fields.collect::<Map<String, Value>>())
        }
        Value::Array(items) => items.iter().map(translated).collect(),
        other => other.clone(),
    }
}

fn bytes(text: &str) -> Value {
    let bytes = unbase64(text);
    match std::str::from_utf8(&bytes) {
        Ok(text) if bytes.iter().all(|byte| (0x20..=0x7e).contains(byte)) => json!(text),
        _ => json!({ "hex": bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>() }),
    }
}

/// Turns `keysOnly` into `keys_only`. Names that etcd itself writes with capitals stay the same.
fn snake(name: &str) -> String {
    if AS_THEY_ARE.contains(&name) {
        return name.to_string();
    }
    let letter = |c: char| match c.is_ascii_uppercase() {
        true => format!("_{}", c.to_ascii_lowercase()),
        false => c.to_string(),
    };
    name.chars().map(letter).collect()
}

const AS_THEY_ARE: &[&str] = &["ID", "TTL", "grantedTTL"];
const BYTES: &[&str] = &["key", "value", "range_end", "name"];
const VOLATILE: &[&str] = &["cluster_id", "member_id", "raft_term"];
