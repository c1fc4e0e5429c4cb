//! Replays lines that were typed into bash beside real clusters of several releases, with that release's etcdctl and etcdutl or
//! with another one's. Standard output, standard error and the exit code must be the same, apart from IDs, times and sizes. A line
//! may differ only for a reason from a fixed list.

pub mod jobs;
mod masks;

use crate::{Outcome, aside::shown, help::outline};
use engine::{
    base::Release,
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};
use masks::Masks;
use serde_json::Value;

/// Runs a file. Its lines name their releases, or else its name does.
pub fn run(name: &str, text: &str) -> Outcome {
    if !name.ends_with(".jsonl") {
        return Outcome::OutOfScope("not a recording");
    }
    let named = Release::ALL.iter().copied().find(|release| name.contains(release.version));
    let mut rows: Vec<Row> = text.lines().filter_map(|line| Row::read(line, named)).collect();
    // the recorder adds the program's name to the lines of a file that mostly has none
    if rows.iter().filter(|row| row.line.contains("etcd")).count() * 2 < rows.len() {
        let is_bare =
            |row: &&mut Row| !row.line.starts_with("etcdctl ") && !row.line.starts_with("ETCDCTL_");
        rows.iter_mut().filter(is_bare).for_each(|row| row.line.insert_str(0, "etcdctl "));
    }
    let (mut equal, mut aside, mut differences) = (0, Vec::new(), Vec::new());
    for rows in rows.chunk_by(|one, next| one.releases == next.releases) {
        let mut typist = Typist::new(&rows[0], first_leader(rows), "");
        for row in rows {
            match typist.compare(row) {
                Ok(()) => equal += 1,
                Err(difference) => match reason(row, &difference) {
                    Some(reason) => {
                        aside.push(shown(reason, &format!("{}\n{difference}", row.line)));
                    }
                    None => differences.push(format!("  {}\n{difference}", row.line)),
                },
            }
        }
    }
    if std::env::var_os("SHOW_LINES").is_some() {
        differences.iter().for_each(|difference| println!("{difference}"));
    }
    Outcome::Compared { equal, compared: equal + differences.len() as u64, aside, differences }
}

/// A line and its result.
struct Row {
    line: String,
    /// The releases of the client and of the servers.
    releases: [String; 2],
    /// What the recorder did before the line.
    before: Vec<String>,
    result: Typed,
}

/// What a line has printed.
#[derive(Default)]
pub struct Typed {
    /// `None` if the line had to be stopped.
    pub exit: Option<u64>,
    pub stdout: String,
    pub stderr: String,
}

impl Row {
    fn read(line: &str, release: Option<&Release>) -> Option<Row> {
        let value: Value = serde_json::from_str(line).ok()?;
        let text = |value: &Value| value.as_str().unwrap_or_default().to_string();
        let release = |name| {
            let version = value[name].as_str().or(release.map(|release| release.version));
            version.expect("the line or the file's name has a release").to_string()
        };
        Some(Row {
            line: value["line"].as_str()?.into(),
            releases: ["client", "server"].map(release),
            before: value["before"].as_array().into_iter().flatten().map(text).collect(),
            result: Typed {
                exit: value["exit"].as_u64(),
                stdout: text(&value["stdout"]),
                stderr: text(&value["stderr"]),
            },
        })
    }
}

/// Returns the reason why a line may differ.
fn reason(row: &Row, difference: &str) -> Option<&'static str> {
    let (line, stderr) = (&row.line, &row.result.stderr);
    let rules = [
        (
            "a script for a real shell; our terminal completes by itself",
            line.contains("etcdctl completion"),
        ),
        (
            "a progress bar that the recorder cut off",
            line.contains("check perf") && row.result.exit.is_none(),
        ),
        (
            "stty complains because the recorder has no terminal for a password",
            stderr.starts_with("stty: "),
        ),
        (
            "our terminal accepts a command without `etcdctl`",
            stderr.ends_with(": command not found\n"),
        ),
        (
            "flags for certificates are accepted without their files, so that runbooks work",
            line.contains("--cert") && stderr.starts_with("Error: open "),
        ),
        (
            "chance: the same URL gives the same ID within one second",
            difference.contains("member ID already exist"),
        ),
    ];
    rules.into_iter().find(|(_, applies)| *applies).map(|(reason, _)| reason)
}

/// Returns the member that leads in the first `endpoint status`, unless the leader may have changed by then.
fn first_leader(rows: &[Row]) -> &str {
    let is_early = |row: &&Row| !row.line.contains("move-leader {") && row.before.is_empty();
    let mut lines = rows.iter().take_while(is_early).flat_map(|row| row.result.stdout.lines());
    let leads = lines.find(|line| line.contains("B, true, false, "));
    ["n2", "n3"]
        .into_iter()
        .find(|name| leads.is_some_and(|line| line.contains(&format!("{{{}}}", &name[1..]))))
        .unwrap_or("n1")
}

/// The recorder's members are on one machine and don't sync their disks.
const FAST: &str = "--latency=1ms..1ms --client-latency=1ms..1ms --fsync=1ms..1ms";

struct Typist {
    timeline: Timeline,
    masks: Masks,
    /// The value of `ETCDCTL_ENDPOINTS`, with masks.
    endpoints: String,
}

impl Typist {
    /// Starts a cluster as the recorder does: it tries again until this member is the first leader.
    fn new(row: &Row, leader: &str, flags: &str) -> Typist {
        let [client, server] = &row.releases;
        let mut timeline = Timeline::new(Scenario::default());
        let found = (1..100).any(|seed| {
            let line = format!(
                "cluster 3 --version={server} --seed={seed} {FAST} {flags}; run until leader"
            );
            let output = run_line(&mut timeline, &line);
            assert!(output.ok, "{output}");
            output.text.ends_with(&format!("{leader} leads in term 2"))
        });
        assert!(found, "{leader} is never the first leader");
        run_line(&mut timeline, &format!("etcdctl-version {client}; run 6s"));
        let mut masks = Masks::new();
        masks.learn_members(timeline.world());
        Typist { timeline, masks, endpoints: "{e1},{e2},{e3}".into() }
    }

    /// Does what the recorder did between two lines.
    fn prepare(&mut self, row: &Row, step: &str) {
        let line = match step.split_once(' ').unwrap_or((step, "")) {
            ("wait", seconds) => format!("run {seconds}s"),
            ("start", member) => format!("start {member}; run 5s"),
            ("stop", member) => format!("stop {member}; run 100ms"),
            ("endpoints", list) => return self.endpoints = list.into(),
            ("fresh", rest) => {
                let (leader, flags) = rest.split_once(' ').unwrap_or((rest, ""));
                return *self = Typist::new(row, leader, flags);
            }
            _ => panic!("the recorder has no step {step}"),
        };
        run_line(&mut self.timeline, &line);
    }

    /// Types a line and compares its result.
    fn compare(&mut self, row: &Row) -> Result<(), String> {
        row.before.iter().for_each(|step| self.prepare(row, step));
        let (line, endpoints) = (self.masks.fill(&row.line), self.masks.fill(&self.endpoints));
        let theirs = &row.result;
        // a line with a known reason to differ has no effect here if it had none there
        let kept =
            (reason(row, "").is_some() && theirs.exit != Some(0)).then(|| self.timeline.clone());
        let ours = jobs::run(&mut self.timeline, &line, &endpoints, jobs::LIMIT);
        if let Some(kept) = kept {
            self.timeline = kept;
        }
        run_line(&mut self.timeline, "run 15ms");
        self.masks.learn_members(self.timeline.world());
        self.masks.learn_leases(&line, &ours.stdout);
        let mut difference = String::new();
        if theirs.exit.is_some() && theirs.exit != ours.exit {
            difference += &format!("    exit {:?}, ours {:?}\n", theirs.exit, ours.exit);
        }
        for (name, theirs, ours) in
            [("stdout", &theirs.stdout, &ours.stdout), ("stderr", &theirs.stderr, &ours.stderr)]
        {
            let [theirs, ours] = [theirs, &self.masks.hide(&line, ours)]
                .map(|text| self.masks.plain(&line, &outline(text)));
            if theirs != ours {
                let same = theirs.chars().zip(ours.chars()).take_while(|(a, b)| a == b).count();
                let cut = |text: &str| {
                    text.chars().skip(same.saturating_sub(80)).take(240).collect::<String>()
                };
                difference +=
                    &format!("    {name} {:?}\n    ours   {:?}\n", cut(&theirs), cut(&ours));
            }
        }
        if difference.is_empty() { Ok(()) } else { Err(difference) }
    }
}
