//! Replays command lines that were typed into bash beside a real cluster of three. Each line goes into our terminal, and its
//! standard output, standard error and exit code are compared. Additional output of the lab is ignored, because it isn't
//! etcdctl's. A line may differ only for a reason from a fixed list.

use crate::{Outcome, aside::shown, printed_like::Known};
use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};
use serde_json::Value;

/// Runs the file on a new cluster.
pub fn run(_: &str, text: &str) -> Outcome {
    let rows: Vec<Row> = text.lines().filter_map(Row::read).collect();
    let mut typist = Typist::new(&rows);
    let (mut equal, mut differences) = (0, Vec::new());
    let mut aside = Vec::new();
    for row in &rows {
        match typist.compare(row) {
            Ok(()) => equal += 1,
            Err(difference) => match reason(row) {
                Some(reason) => aside.push(shown(reason, &format!("{}\n{difference}", row.line))),
                None => differences.push(format!("  {}\n{difference}", row.line)),
            },
        }
    }
    let compared = equal + differences.len() as u64;
    Outcome::Compared { equal, compared, aside, differences }
}

/// A line and its result.
struct Row {
    line: String,
    /// `None` if the recorder had to stop the line.
    exit: Option<u64>,
    stdout: String,
    stderr: String,
}

impl Row {
    fn read(line: &str) -> Option<Row> {
        let value: Value = serde_json::from_str(line).ok()?;
        let text = |name: &str| value[name].as_str().unwrap_or_default().to_string();
        let line = value["line"].as_str()?.to_string();
        Some(Row {
            line,
            exit: value["exit"].as_u64(),
            stdout: text("stdout").replace("{home}", HOME),
            stderr: text("stderr"),
        })
    }

    /// Returns the first word that isn't a setting, a flag or `etcdctl`.
    fn verb(&self) -> &str {
        let mut words = self.line.split_whitespace();
        words.find(|word| !word.contains('=') && *word != "etcdctl").unwrap_or_default()
    }

    fn has(&self, part: &str) -> bool {
        self.line.contains(part)
    }
}

/// The recorder's home directory. A value that it put contains this path, and the hashes over all values must be equal.
const HOME: &str = "/root";

/// Commands that aren't supported yet.
const LATER: &[&str] = &["completion"];

/// Returns the reason why a line may differ.
fn reason(row: &Row) -> Option<&'static str> {
    let rules: [(&'static str, bool); 8] = [
        ("a command that there is not yet", LATER.contains(&row.verb())),
        ("a progress bar that was cut off after ten seconds", row.has("check perf")),
        ("what stty says while etcdctl asks for a password", row.stderr.starts_with("stty: ")),
        ("our verbs are commands of the shell themselves", row.has(";") || row.has("&&")),
        (
            "no other program and no file stands beside our terminal",
            row.has(" | ") || row.has(" > "),
        ),
        ("no variables: $NAME is refused", row.has("$")),
        ("what bash says of a quote that is not closed", row.stderr.starts_with("bash: ")),
        (
            "the lab has no TLS and no name service",
            ["--insecure-transport=false", "--cert", "--discovery-srv"]
                .iter()
                .any(|flag| row.has(flag)),
        ),
    ];
    rules.into_iter().find(|(_, applies)| *applies).map(|(reason, _)| reason)
}

struct Typist {
    timeline: Timeline,
    known: Known,
}

impl Typist {
    /// Starts a settled cluster with the leader that the recording has at its start.
    fn new(rows: &[Row]) -> Typist {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        run_line(&mut timeline, "run until leader");
        let mut typist = Typist { timeline, known: Known::default() };
        typist.learn();
        let leader = rows.iter().find_map(|row| {
            let lines = row.stdout.lines().filter(|line| line.contains(", 3.5.16, "));
            let mut leads = lines.filter(|line| line.contains(" kB, true, false, "));
            leads
                .next()
                .and_then(|line| Some(line.split_once('{')?.1.split_once('}')?.0.to_string()))
        });
        let leader = leader.unwrap_or_else(|| "1".to_string());
        run_line(&mut typist.timeline, &format!("campaign n{leader}; run 6s"));
        typist
    }

    /// Reads the IDs of the members and the cluster from our own terminal.
    fn learn(&mut self) {
        let list = run_line(&mut self.timeline, "member list --hex -w json").text;
        let list: Value = serde_json::from_str(&list).unwrap_or_default();
        let id = |value: &Value| u64::from_str_radix(value.as_str()?, 16).ok();
        for member in list["members"].as_array().into_iter().flatten() {
            if let (Some(name), Some(id)) = (member["name"].as_str(), id(&member["ID"])) {
                self.known.set(name.trim_start_matches('n'), id);
            }
        }
        if let Some(cluster) = id(&list["header"]["cluster_id"]) {
            self.known.set("cluster", cluster);
        }
    }

    /// Types a line and compares its result.
    fn compare(&mut self, row: &Row) -> Result<(), String> {
        // a shell replaces this variable with its value
        let line = self.known.typed(&row.line).replace("$HOME", HOME);
        let shell = format!("ETCDCTL_ENDPOINTS={} {line}", self.known.typed("{e1},{e2},{e3}"));
        let line = if row.line.starts_with("ETCDCTL_") { line } else { shell };
        let refused_there = row.exit != Some(0);
        let mut timeline = self.timeline.clone();
        let output = run_line(&mut timeline, &line);
        run_line(&mut timeline, "run until idle --limit=20s; run 100ms");
        // a line with a known reason to differ has no effect here if it succeeded on only one side
        if output.ok != refused_there || reason(row).is_none() {
            self.timeline = timeline;
        }
        let printed = output.printed.clone().unwrap_or_default();
        let exit = u64::from(output.exit());
        self.known.bind_added(&row.stdout, &printed.stdout());
        let mut difference = String::new();
        // a line that the recorder stopped has no exit code
        if row.exit.is_some_and(|theirs| theirs != exit) {
            difference += &format!("    exit {:?}, ours {exit}\n", row.exit);
        }
        let loose = matches!(row.verb(), "member" | "endpoint" | "-w" | "--write-out");
        let streams =
            [("stdout", &row.stdout, printed.stdout()), ("stderr", &row.stderr, printed.stderr())];
        for (name, theirs, ours) in streams {
            let (theirs, ours) = (leases_masked(theirs), leases_masked(&ours));
            if !self.known.is_like(&theirs, &ours, loose) {
                let cut = |text: &str| text.chars().take(700).collect::<String>();
                difference +=
                    &format!("    {name} {:?}\n    ours   {:?}\n", cut(&theirs), cut(&ours));
            }
        }
        if difference.is_empty() { Ok(()) } else { Err(difference) }
    }
}

/// Replaces the IDs of leases with `LEASE`: sixteen hexadecimal digits that aren't a member's ID.
fn leases_masked(text: &str) -> String {
    let is_edge = |c: char| !c.is_ascii_alphanumeric();
    let masked = text.split_inclusive(is_edge).map(|part| {
        let word = part.trim_end_matches(is_edge);
        let is_id = word.len() == 16 && word.bytes().all(|b| b.is_ascii_hexdigit());
        if is_id { part.replace(word, "LEASE") } else { part.to_string() }
    });
    if text.contains("lease") || text.starts_with("l/") { masked.collect() } else { text.into() }
}
