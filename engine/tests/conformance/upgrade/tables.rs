//! Types a recorded command and compares its exit code and its output. IDs become names. Sizes, indexes, terms and times are hidden.

use super::recording::text;
use engine::{
    base::MachineId,
    etcd::server::{client_url, peer_url},
    lab::script::run_line,
    sim::{World, timeline::Timeline},
};
use regex::Regex;
use serde_json::Value;
use std::sync::LazyLock;

/// The IDs that our cluster has had, the oldest first, with the recorder's names for them.
#[derive(Default)]
pub struct Names(Vec<(u64, String)>);

impl Names {
    fn learn(&mut self, world: &World) {
        let servers = world.machines().filter_map(|machine| machine.server.as_ref());
        for server in servers {
            let members = server.cluster().members();
            let named = members.filter_map(|it| Some((it.id, it.machine()?.to_string())));
            for known in named.chain([(server.cluster_id(), "cluster".into())]) {
                if !self.0.contains(&known) {
                    self.0.push(known);
                }
            }
        }
    }

    /// Returns a recorded command with our addresses and IDs. A name stands for its newest ID, unless etcd didn't find the member.
    fn typed(&self, line: &str, is_gone: bool) -> String {
        let mut ids: Vec<_> = self.0.iter().collect();
        if !is_gone {
            ids.reverse();
        }
        let line =
            addresses().fold(line.to_string(), |line, (theirs, ours)| line.replace(&theirs, &ours));
        ids.into_iter().fold(line, |line, (id, name)| {
            ["promote", "remove", "update"].iter().fold(line, |line, verb| {
                line.replace(&format!("member {verb} {name}"), &format!("member {verb} {id:x}"))
            })
        })
    }

    /// Returns our output with the recorder's names.
    fn recorded(&self, output: &str) -> String {
        let output =
            addresses().fold(output.to_string(), |it, (theirs, ours)| it.replace(&ours, &theirs));
        let is_json = output.starts_with(['{', '[']);
        self.0.iter().fold(output, |output, (id, name)| {
            let decimal = if is_json { format!("\"{name}\"") } else { name.clone() };
            output.replace(&id.to_string(), &decimal).replace(&format!("{id:x}"), name)
        })
    }
}

/// Returns each address in the recorder's spelling and in ours.
fn addresses() -> impl Iterator<Item = (String, String)> {
    MachineId::first(9).flat_map(|id| {
        [(format!("http://{id}:2379"), client_url(id)), (format!("http://{id}:2380"), peer_url(id))]
    })
}

/// Returns true for the commands with which the recorder looks at the cluster after a step.
pub fn only_looks(line: &str) -> bool {
    ["endpoint ", "member list", "curl "].iter().any(|part| line.contains(part))
}

/// Returns the reason why a command may differ. `has_txn` is true if a transaction came before it.
pub fn reason(command: &Value, has_txn: bool) -> Option<&'static str> {
    let line = text(command, "command");
    let shows_alarm = text(command, "stdout").contains("NOSPACE");
    let rules = [
        ("its standard input isn't recorded", line.ends_with(" txn")),
        (
            "it reads what the unrecorded transaction wrote",
            has_txn && (line.contains("--consistency=s") || line.contains("hashkv")),
        ),
        (
            "it shows the alarm that the unrecorded transaction caused",
            has_txn && text(command, "stdout").contains("CORRUPT"),
        ),
        (
            "a watch keeps running here: see versions/lines",
            line.contains(" watch ") && command["rc"] == "timeout",
        ),
        ("it reads a folder on the recorder's machine", line.contains("check v2store --data-dir")),
        ("which members reach the quota depends on unrecorded writes", shows_alarm),
    ];
    rules.into_iter().find(|(_, applies)| *applies).map(|(reason, _)| reason)
}

/// How our output differs from the recorded one.
pub struct Difference {
    pub text: String,
    /// The reason why it may differ in this way, if it may.
    pub reason: Option<&'static str>,
}

pub fn compare(
    timeline: &mut Timeline,
    names: &mut Names,
    command: &Value,
) -> Result<(), Difference> {
    let line = text(command, "command");
    if let Some(version) = command["etcdctl"].as_str() {
        run_line(timeline, &format!("etcdctl-version {version}"));
    }
    // a client with several endpoints asks any of them, and each member has its own list
    let endpoints = line.split(' ').find_map(|word| word.strip_prefix("--endpoints="));
    let endpoints = endpoints.filter(|_| line.contains("member list")).unwrap_or_default();
    let json: Value = serde_json::from_str(text(command, "stdout")).unwrap_or_default();
    if let Some(asked) = json["header"]["member_id"].as_str().filter(|_| !endpoints.is_empty()) {
        let line = line.replace(endpoints, &format!("http://{asked}:2379"));
        return compare_line(timeline, names, &line, command);
    }
    let mut alone = endpoints.split_terminator(',').map(|one| line.replace(endpoints, one));
    compare_line(timeline, names, line, command).map_err(|difference| {
        let is_another = alone.any(|line| compare_line(timeline, names, &line, command).is_ok());
        let reason =
            is_another.then_some("the members' lists differ, and a table doesn't say who answered");
        Difference { reason: reason.or(difference.reason), ..difference }
    })
}

fn compare_line(
    timeline: &mut Timeline,
    names: &mut Names,
    line: &str,
    command: &Value,
) -> Result<(), Difference> {
    names.learn(timeline.world());
    let output = run_line(
        timeline,
        &names.typed(line, text(command, "stderr").contains("member not found")),
    );
    names.learn(timeline.world());
    let (stdout, stderr) = match &output.printed {
        Some(printed) => (printed.stdout(), printed.stderr()),
        None => (output.text.to_string(), String::new()),
    };
    let shown = |exit: Option<u64>, stdout: &str, stderr: &str| {
        format!(
            "exit {} {:?} {:?}",
            exit.map_or("?".into(), |it| it.to_string()),
            plain(stdout),
            plain(stderr)
        )
    };
    let ours =
        shown(Some(output.exit().into()), &names.recorded(&stdout), &names.recorded(&stderr));
    let theirs = shown(command["rc"].as_u64(), text(command, "stdout"), text(command, "stderr"));
    let [real, own] = [text(command, "stdout"), &stdout].map(revisions);
    if ours == theirs && own == real {
        return Ok(());
    }
    let is_lower = ours == theirs && own.iter().zip(&real).all(|(own, real)| own <= real);
    Err(Difference {
        text: format!("    real {theirs} at {real:?}\n    ours {ours} at {own:?}"),
        reason: is_lower
            .then_some("only our revision is lower, because the recorder's own puts aren't listed"),
    })
}

/// Returns the revisions in the headers of an output, in ascending order. They're compared apart from the rest.
fn revisions(output: &str) -> Vec<u64> {
    let numbers = output.split("\"revision\":").skip(1);
    let numbers = numbers.filter_map(|rest| rest.split([',', '}']).next()?.trim().parse().ok());
    let mut revisions: Vec<u64> = numbers.collect();
    revisions.sort_unstable();
    revisions
}

/// The columns of tables and the keys of JSON whose values are hidden.
const HIDDEN: &str = "DB SIZE,IN USE,PERCENTAGE NOT IN USE,RAFT TERM,RAFT INDEX,RAFT APPLIED INDEX,\
    revision,raft_term,dbSize,dbSizeInUse,raftIndex,raftTerm,raftAppliedIndex";

fn is_hidden(name: &str) -> bool {
    HIDDEN.split(',').any(|hidden| hidden == name)
}

/// Returns the lines of an output in a form that's the same in every run. Members are listed in the order of their IDs, so lines
/// are sorted. The client's own log is left out.
fn plain(output: &str) -> Vec<String> {
    static TIME: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"took = \S+").expect("a pattern"));
    let (mut lines, mut header) = (Vec::new(), Vec::new());
    // we print a panic without Go's stack trace
    let output = output.split("\n[signal SIG").next().unwrap_or_default();
    for line in output.lines().filter(|line| !line.starts_with("{\"level\":")) {
        lines.push(if let Ok(mut value) = serde_json::from_str::<Value>(line) {
            hide(&mut value);
            value.to_string()
        } else if line.starts_with(['|', '│']) {
            let mut cells: Vec<&str> = line.split(['|', '│']).map(str::trim).collect();
            if header.is_empty() {
                header = cells.clone();
            } else {
                let hidden = cells.iter_mut().zip(&header).filter(|(_, name)| is_hidden(name));
                hidden.for_each(|(cell, _)| *cell = "*");
            }
            cells.join("|")
        } else if let Some(list) = line.strip_prefix("ETCD_INITIAL_CLUSTER=") {
            let mut members: Vec<&str> = list.trim_matches('"').split(',').collect();
            members.sort();
            members.join(",")
        } else {
            let line = TIME.replace(line, "took = *").replace(['-', '─'], "");
            line.split_whitespace().collect::<Vec<_>>().join(" ")
        });
    }
    lines.sort();
    lines
}

fn hide(value: &mut Value) {
    if let Some(list) = value.as_array_mut() {
        list.iter_mut().for_each(hide);
        list.sort_by_key(Value::to_string);
    }
    for (key, inner) in value.as_object_mut().into_iter().flatten() {
        if is_hidden(key) { *inner = "*".into() } else { hide(inner) }
    }
}
