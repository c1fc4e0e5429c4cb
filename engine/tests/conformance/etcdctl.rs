//! Replays recorded sessions of a real etcdctl 3.5.16 on a member of ours. Each command gets the same arguments and the same
//! standard input, and its exit code, standard output and standard error must be equal. Other commands may run while one is still
//! running. That one is then interrupted, as in the recording.
//!
//! The IDs of cluster and member and the term are masked in the recording and here, and so are etcdctl's log lines.

use crate::{Outcome, aside::shown, help::outline};
use engine::{
    base::{MachineId, Time, V3_5_16},
    etcd::etcdctl::{Call, Invocation, Stream},
    lab::script::run_line,
    sim::{Action, ClientId, Scenario, World, timeline::Timeline},
};
use regex::Regex;
use serde_json::Value;

/// Runs the file on a new member.
pub fn run(text: &str) -> Outcome {
    let (world, _) = World::new(&Scenario::new(1, 1), false);
    let mut shell = Shell { world, now: Time(0), clients: 0, lease: String::new() };
    shell.pass(4_000);
    let (mut equal, mut compared, mut aside, mut differences) = (0, 0, Vec::new(), Vec::new());
    for line in text.lines() {
        let line: Value = serde_json::from_str(line).unwrap_or_default();
        let Some(argv) = shell.words(&line["argv"]) else {
            aside.push(shown("a note of the recorder, without a command", &line.to_string()));
            continue;
        };
        if argv.iter().any(|word| word == b"hashkv") && !shell.lease.is_empty() {
            let reason = "the hash covers the IDs of leases, which depend on the time of the start";
            aside.push(shown(reason, &line.to_string()));
            continue;
        }
        let (code, out, err) = shell.run(&argv, &line);
        compared += 1;
        // an interrupted command has no exit code in the recording
        let exit =
            line.get("exit").and_then(Value::as_u64).is_none_or(|exit| exit == u64::from(code));
        let same = |name: &str, got: &str| {
            line[name].as_str().map(|theirs| outline(theirs.trim_end())) == Some(outline(got))
        };
        if exit && same("stdout", out.trim_end()) && same("stderr", err.trim_end()) {
            equal += 1;
        } else {
            differences.push(format!("  seq {}: got {code} {out:?} {err:?}", line["seq"]));
        }
    }
    Outcome::Compared { equal, compared, aside, differences }
}

struct Shell {
    world: World,
    now: Time,
    clients: ClientId,
    /// The last granted lease, which the recording calls `<lease>`.
    lease: String,
}

impl Shell {
    /// Returns the words after `etcdctl`.
    fn words(&self, argv: &Value) -> Option<Vec<Vec<u8>>> {
        let words = argv.as_array()?.iter().skip(1);
        words.map(|word| Some(word.as_str()?.replace("<lease>", &self.lease).into())).collect()
    }

    fn run(&mut self, argv: &[Vec<u8>], line: &Value) -> (u8, String, String) {
        let input = line["stdin"].as_str().map(str::as_bytes);
        let mut call = match Call::read(&V3_5_16, argv, input) {
            Ok(Invocation::Call(call)) => call,
            Ok(_) => {
                let line = format!("etcdctl {}", String::from_utf8_lossy(&argv.join(&b' ')));
                let said = run_line(&mut Timeline::new(Scenario::new(1, 1)), &line);
                return (0, said.to_string(), String::new());
            }
            // the recorder dropped the stack trace of a panic
            Err(error) if error.message.starts_with("panic: ") => {
                let said = format!("{}\n(Go stack trace dropped)", error.message);
                return (error.code, String::new(), said);
            }
            Err(error) => {
                let on = |wanted| {
                    error
                        .written()
                        .into_iter()
                        .filter(|(stream, _)| *stream == wanted)
                        .map(|(_, text)| text)
                        .collect()
                };
                return (error.code, on(Stream::Out), on(Stream::Err));
            }
        };
        call.endpoints = vec![MachineId(1)];
        call.named = vec!["127.0.0.1:23791".into()];
        self.clients += 1;
        let client = self.clients;
        self.act(Action::Call { client, call });
        if let Some(others) = line["while_running"].as_array() {
            self.pass(500);
            for argv in others {
                if let Some(argv) = self.words(argv) {
                    self.run(&argv, &Value::Null);
                }
            }
            self.pass(500);
            // a command that has ended by itself isn't interrupted
            if self.world.client(client).is_some_and(|client| client.is_running(1)) {
                self.act(Action::Cancel { client, command: Some(1) });
            }
        }
        for _ in 0..10_000 {
            self.pass(1);
            let of = self.world.client(client).and_then(|client| client.printed(1));
            if let Some(printed) = of.cloned() {
                let out = printed.stdout();
                if let Some(lease) =
                    out.strip_prefix("lease ").filter(|_| out.contains("granted with"))
                    && argv.get(1).is_some_and(|verb| verb == b"grant")
                {
                    self.lease = lease.chars().take_while(char::is_ascii_hexdigit).collect();
                }
                return (printed.code, self.mask(&out), self.mask(&printed.stderr()));
            }
        }
        (0, "no answer".into(), String::new())
    }

    fn act(&mut self, action: Action) {
        self.world.act(self.now, action).expect("a client can always do so");
    }

    fn pass(&mut self, ms: u64) {
        self.now = self.now + Time::from_ms(ms);
        while self.world.advance(self.now).is_some() {}
    }

    /// Masks a text as the recorder did.
    fn mask(&self, text: &str) -> String {
        let member = self.world.member_at(MachineId(1));
        let machine = self.world.machine(MachineId(1)).expect("there is one");
        let term = machine.server.as_ref().map_or(0, |server| server.term());
        let ids = [
            ("cluster_id", "ClusterID", machine.cluster_id()),
            ("member_id", "MemberID", member),
            ("raft_term", "RaftTerm", term),
        ];
        let mut text = text.to_string();
        for (json, field, id) in ids {
            text = text.replace(&format!("\"{json}\":{id}"), &format!("\"{json}\":\"*\""));
            text = text.replace(&format!("\"{field}\" : {id}\n"), &format!("\"{field}\" : *\n"));
        }
        if !self.lease.is_empty() {
            text = text.replace(&self.lease, "<lease>");
        }
        if let Some((before, rest)) = text.split_once("remaining(") {
            let behind = rest.trim_start_matches(|c: char| c.is_ascii_digit());
            text = format!("{before}remaining(<n>{behind}");
        }
        let text = text
            .replace(&format!("{member:x}"), "<member>")
            .replace(&format!("\"ID\":{member}"), "\"ID\":\"*\"");
        let text = text.replace(":23791", ":23790").replace(":23801", ":23800");
        let masked = |text: &str, pattern, mask| {
            Regex::new(pattern).expect("a pattern").replace_all(text, mask).into_owned()
        };
        let text =
            masked(&masked(&text, "took = .*", "took = <t>"), r", [\d.]+ [kM]B,", ", <size>,");
        let logged = |line: &&str| !line.starts_with("{\"level\"");
        text.split_inclusive('\n').filter(logged).collect()
    }
}
