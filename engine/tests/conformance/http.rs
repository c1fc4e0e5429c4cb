//! Sends a recorded HTTP request with our `curl`, and compares the status and the body.

use crate::session::{Session, alike};
use engine::{
    base::Time,
    client::curl::{self, Curl},
    sim::Action,
};
use serde_json::{Value, json};

/// Returns false for requests to the peers' port, and for the names of all metrics. We only have those that alerts read.
pub fn is_for_clients(line: &Value) -> bool {
    line["port"] != "peer" && line.get("names").is_none()
}

pub fn compare(session: &mut Session, line: &Value) -> Result<(), String> {
    let text = |name: &str| line[name].as_str().unwrap_or_default();
    let url = format!("http://127.0.0.1:23791{}", text("path"));
    let body =
        line["req"]["raw"].as_str().map_or_else(|| as_python_writes(&line["req"]), str::to_string);
    let words = ["-X", text("method"), "-d", &body, "-w", "%{http_code}", &url];
    let Ok(Curl::Call(call)) = curl::parse(&words.map(|word| word.into()), None) else {
        return Err("curl makes no call".into());
    };
    session.clients += 1;
    let client = session.clients;
    session.act(Action::Call { client, call })?;
    session.pass(Time::from_ms(300));
    let printed = session.world.client(client).and_then(|client| client.printed(1));
    let out = printed.ok_or("no answer")?.stdout();
    let (body, status) = out.split_at(out.len().saturating_sub(3));
    let got = serde_json::from_str(body).map_or(json!(body), |json| session.with_names(&json));
    let is_same = line["status"].as_u64() == status.parse().ok() && alike(&line["body"], &got);
    if is_same {
        Ok(())
    } else {
        Err(format!("expected {} {}, got {status} {got}", line["status"], line["body"]))
    }
}

/// Writes JSON with the recorder's spaces, because errors name a column.
fn as_python_writes(json: &Value) -> String {
    json.to_string().replace("\":", "\": ").replace(",\"", ", \"")
}
