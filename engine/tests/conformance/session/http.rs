//! Sends a recorded HTTP request with our `curl`, and compares the status and the body.

use super::{Session, alike};
use engine::{
    base::{MachineId, Time},
    etcd::{
        etcdctl::curl::{self, Curl},
        server::{client_url, peer_url},
    },
    lab::script::run_line,
    sim::{Action, timeline::Timeline},
};
use serde_json::{Value, json};

/// Checks that a new member of ours has no metric that the real one lacks.
pub fn compare_metrics(session: &Session, names: &[Value]) -> Result<(), String> {
    let mut timeline = Timeline::new(session.world.scenario().clone());
    timeline.advance(Time::from_ms(4_000));
    let printed = run_line(&mut timeline, &format!("metrics {}", MachineId(1))).to_string();
    let is_real = |line: &&str| {
        let name = line.split([' ', '{']).next().unwrap_or_default();
        let name = name.trim_end_matches("_sum").trim_end_matches("_count");
        line.starts_with('#') || names.iter().any(|real| real == name)
    };
    printed.lines().find(|line| !is_real(line)).map_or(Ok(()), |line| Err(format!("got {line}")))
}

pub fn compare(session: &mut Session, line: &Value) -> Result<(), String> {
    let text = |name: &str| line[name].as_str().unwrap_or_default();
    let address = if line["port"] == "peer" { peer_url } else { client_url };
    let url = address(session.endpoint) + text("path");
    let body =
        line["req"]["raw"].as_str().map_or_else(|| as_python_writes(&line["req"]), str::to_string);
    let words = ["-X", text("method"), "-d", &body, "-m", "15", "-w", "%{http_code}", &url];
    let Ok(Curl::Call(call)) = curl::parse(&words.map(|word| word.into()), None) else {
        return Err("curl makes no call".into());
    };
    session.clients += 1;
    let client = session.clients;
    session.act(Action::Call { client, call })?;
    let printed = (0..320).find_map(|_| {
        session.pass(Time::from_ms(50));
        Some(session.world.client(client)?.printed(1)?.stdout())
    });
    // the protobuf library varies this space from build to build
    let is_plain = !line["body"].to_string().contains('\u{a0}');
    let out = printed.ok_or("no answer")?.replace('\u{a0}', if is_plain { " " } else { "\u{a0}" });
    let (body, status) = out.split_at(out.len().saturating_sub(3));
    let got = serde_json::from_str(body)
        .map_or(json!(sort_checks(body)), |json| session.with_names(&json));
    let is_same = line["status"].as_u64() == status.parse().ok() && alike(&line["body"], &got);
    if is_same {
        Ok(())
    } else {
        Err(format!("expected {} {}, got {status} {got}", line["status"], line["body"]))
    }
}

/// Sorts the lines of a probe as the recorder does, because etcd writes them in the order of a Go map.
fn sort_checks(body: &str) -> String {
    let mut lines: Vec<&str> = body.split_inclusive('\n').collect();
    let checks = lines.iter().take_while(|line| line.starts_with('[')).count();
    lines[..checks].sort_unstable();
    lines.concat()
}

/// Writes JSON with the recorder's spaces, because errors name a column.
fn as_python_writes(json: &Value) -> String {
    json.to_string().replace("\":", "\": ").replace(",\"", ", \"")
}
