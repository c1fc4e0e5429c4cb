//! Makes the single calls of a recorded session, and the loops that its notes describe.

use crate::{
    session::{Session, alike},
    transcript::{error_json, plain, request, response_json},
};
use engine::{
    base::MachineId,
    server::{Response, Token},
    sim::ClientError,
};
use serde_json::{Value, json};

impl Session {
    /// Makes the call of a line and compares the answer.
    pub fn call(&mut self, api: &str, line: &Value) -> Result<(), String> {
        let token = self.token;
        if line["note"] == "bogus token" {
            self.token = Some(Token::new("bogus.1"));
        }
        let got = self.recorded_answer(api, &line["req"]);
        if line["note"] == "bogus token" {
            self.token = token;
        }
        let mut got = got?;
        let want = line.get("error").cloned().unwrap_or_else(|| plain(&line["resp"]));
        if let Some(fields) = got.as_object_mut().filter(|_| !is_about_keys(api)) {
            fields.retain(|name, _| want.get(name).is_some() || !OPTIONAL.contains(&name.as_str()));
        }
        if alike(&want, &got) { Ok(()) } else { Err(format!("expected {want}, got {got}")) }
    }

    /// Returns the answer as the recorder would have written it.
    fn recorded_answer(&mut self, api: &str, fields: &Value) -> Result<Value, String> {
        let mut fields = fields.clone();
        for name in ["memberID", "targetID"] {
            if let Some(member) = fields.get_mut(name).filter(|member| **member == "n1") {
                *member = json!(self.world.member_at(MachineId(1)));
            }
        }
        Ok(match self.ask(request(api, &fields)?)? {
            Ok(response) => {
                if let Response::Authenticate(login) = &response {
                    self.token = Some(Token::new(&login.token));
                }
                let json = response_json(&response);
                if is_about_keys(api) { json } else { self.with_names(&json) }
            }
            Err(ClientError::Rpc(error)) => error_json(&error),
            Err(error) => json!(error.to_string()),
        })
    }

    /// Replaces our member's ID and ports with the name and the ports in the recordings.
    pub fn with_names(&self, value: &Value) -> Value {
        let id = self.world.member_at(MachineId(1));
        let text = value.to_string().replace(&format!("memberID:{id}"), "memberID:<n1>");
        let text = text.replace(&format!(":{id}"), ":\"n1\"");
        let text = text.replace(":23791", ":23790").replace(":23801", ":23800");
        serde_json::from_str(&text).expect("it's still JSON")
    }

    /// Runs a loop that fills the quota, or the steps that free it again.
    pub fn repeat(&mut self, line: &Value) -> Result<(), String> {
        let note = line["note"].as_str().unwrap_or_default();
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

/// The fields that the recorder dropped from some answers about the member.
const OPTIONAL: [&str; 8] = [
    "header",
    "members",
    "leader",
    "dbSize",
    "dbSizeInUse",
    "raftIndex",
    "raftTerm",
    "raftAppliedIndex",
];
