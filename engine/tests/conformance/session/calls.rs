//! Makes the single calls of a recorded session, and the loops that its notes describe.

use super::{
    Session, alike,
    transcript::{comparable, error_json, request, response_json},
};
use engine::{
    base::encoding::message,
    etcd::server::{RangeResponse, Request, Response, Token},
    sim::ClientError,
};
use serde_json::{Value, json};

impl Session {
    /// Makes the call of a line and compares the answer.
    pub fn call(&mut self, api: &str, line: &Value) -> Result<(), String> {
        let token = self.token;
        let is_bogus = line["note"].as_str().is_some_and(|note| note.contains("bogus token"));
        if is_bogus {
            self.token = Some(Token::new("bogus"));
        }
        let mut fields = line["req"].clone();
        if api == "Lease.LeaseKeepAlive" && line["metadata"]["hasleader"] == "true" {
            fields["require_leader"] = json!(true);
        }
        let got = self.recorded_answer(api, &fields);
        if is_bogus {
            self.token = token;
        }
        let mut got = got?;
        let is_missing = |name: &str| {
            let is_here = |(suite, seq, part): &(&str, u64, &str)| {
                line["suite"] == *suite && line["seq"] == *seq && name == *part
            };
            VOLATILE.contains(&name) || NOT_RECORDED.iter().any(is_here)
        };
        if let Some(fields) = got.as_object_mut() {
            fields.retain(|name, _| line["resp"].get(name).is_some() || !is_missing(name));
        }
        let want = match (line.get("error"), line.get("recv")) {
            (Some(error), _) => error.clone(),
            (None, Some(messages)) => json!({ "recv": messages }),
            (None, None) => line["resp"].clone(),
        };
        let long = if line.get("recv").is_some() { 5 } else { 200 };
        let (want, got) = (comparable(&want, long), comparable(&got, long));
        if alike(&want, &got) { Ok(()) } else { Err(format!("expected {want}, got {got}")) }
    }

    /// Returns the answer as the recorder would have written it.
    pub fn recorded_answer(&mut self, api: &str, fields: &Value) -> Result<Value, String> {
        let fields = if is_about_keys(api) { fields.clone() } else { self.with_ids(fields) };
        let request = request(api, &fields)?;
        let response = match self.ask(request.clone())? {
            Ok(response) => response,
            Err(ClientError::Rpc(error)) => return Ok(error_json(&error)),
            Err(error) => return Ok(broken_json(&error)),
        };
        if let Response::Authenticate(login) = &response {
            self.token = Some(Token::new(&login.token));
        }
        Ok(match (&request, &response) {
            (Request::Range(asked), Response::Range(found)) if asked.stream => {
                json!({ "recv": found.chunks(asked).into_iter().map(chunk_json).collect::<Value>() })
            }
            (_, Response::Snapshot(saved)) if saved.version.is_empty() => json!({ "recv": [{}] }),
            (_, Response::Snapshot(saved)) => json!({ "recv": [{ "version": saved.version }] }),
            // etcd doesn't fill in these two headers
            (_, Response::MoveLeader(_) | Response::Defragment(_)) => json!({}),
            _ if is_about_keys(api) => response_json(&response),
            _ => self.with_names(&response_json(&response)),
        })
    }

    /// Runs a loop of puts whose keys have a number, such as `k%03d`.
    fn put_many(&mut self, line: &Value) -> Result<(), String> {
        let (start, format) = line["put"]["key"]
            .as_str()
            .and_then(|key| key.split_once('%'))
            .ok_or("a key without a number")?;
        let (width, end) = format.split_once('d').ok_or("a key without a number")?;
        let (width, from) = (width.parse().unwrap_or(0), line["from"].as_u64().unwrap_or(0));
        for number in from..from + line["count"].as_u64().unwrap_or(0) {
            let put = json!({ "key": format!("{start}{number:0width$}{end}"), "value": line["put"]["value"] });
            let got = self.recorded_answer("KV.Put", &put)?;
            if got.get("msg").is_some() {
                return if got == line["error"] { Ok(()) } else { Err(format!("got {got}")) };
            }
        }
        line.get("error").map_or(Ok(()), |error| Err(format!("expected {error}")))
    }

    /// Runs a loop of puts, or one that fills the quota, or the steps that free it again.
    pub fn repeat(&mut self, line: &Value) -> Result<(), String> {
        let note = line["note"].as_str().unwrap_or_default();
        if line.get("put").is_some() {
            return self.put_many(line);
        }
        if note.starts_with("1500 puts") {
            let put = |n: u32| json!({ "key": format!("k{:02}", n % 7), "value": n.to_string() });
            return (0..1_500).try_for_each(|n| self.recorded_answer("KV.Put", &put(n)).map(drop));
        }
        if let Some(size) = number_after(line, "puts of ") {
            for number in 1..1_000 {
                let put = json!({ "key": format!("fill{number:03}"), "value": "x".repeat(size as usize) });
                let got = self.recorded_answer("KV.Put", &put)?;
                if got.get("msg").is_some() {
                    return if got == line["error"] { Ok(()) } else { Err(format!("got {got}")) };
                }
                // the real puts were far enough apart for the file to grow between them
                self.pass(engine::base::Time::from_ms(30));
            }
            return Err("no put failed".into());
        }
        let prefix = note.strip_prefix("delete prefix ").and_then(|rest| rest.split(',').next());
        let prefix = prefix.ok_or(format!("an unknown loop: {note}"))?;
        let range = json!({ "key": prefix, "range_end": format!("{prefix}~") });
        let revision =
            self.recorded_answer("KV.DeleteRange", &range)?["header"]["revision"].clone();
        let answers = [
            self.recorded_answer("KV.Compact", &json!({ "revision": revision, "physical": true }))?,
            self.recorded_answer("Maintenance.Defragment", &json!({}))?,
        ];
        answers
            .iter()
            .find(|got| got.get("msg").is_some())
            .map_or(Ok(()), |got| Err(got.to_string()))
    }
}

/// Reads the number that follows some words in a line's note, such as `40,000`.
pub fn number_after(line: &Value, words: &str) -> Option<i64> {
    let rest = line["note"].as_str()?.split_once(words)?.1.replace(',', "");
    rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

fn is_about_keys(api: &str) -> bool {
    !api.starts_with("Maintenance.") && !api.starts_with("Cluster.")
}

/// Returns a message of `KV.RangeStream`, with its size without the header.
fn chunk_json(chunk: RangeResponse) -> Value {
    // an empty header is a tag and a length
    let header = 2;
    let bare = RangeResponse { header: Default::default(), ..chunk.clone() };
    let mut wrapped = Vec::new();
    engine::base::encoding::wire::put_bytes(&mut wrapped, 1, &message::encode(&bare)[header..]);
    let is_last = chunk.header.revision != 0;
    let mut json = response_json(&Response::Range(chunk));
    json.as_object_mut()
        .into_iter()
        .for_each(|fields| fields.retain(|name, _| is_last || name != "header"));
    json!({ "range_response": json, "size": wrapped.len() })
}

/// Returns the error of a call that got no answer.
fn broken_json(error: &ClientError) -> Value {
    match *error == ClientError::DeadlineExceeded {
        true => json!({ "code": "DEADLINE_EXCEEDED", "num": 4, "msg": error.to_string() }),
        false => {
            json!({ "code": "UNAVAILABLE", "num": 14, "msg": "error reading from server: EOF" })
        }
    }
}

/// The fields of a status that the recorder drops.
const VOLATILE: [&str; 5] = ["dbSize", "dbSizeInUse", "raftIndex", "raftTerm", "raftAppliedIndex"];
/// Three steps of the oldest recordings lack a field that the server sends.
const NOT_RECORDED: [(&str, u64, &str); 3] =
    [("alarm", 5, "header"), ("auth", 36, "members"), ("auth", 37, "leader")];
