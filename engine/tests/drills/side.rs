//! One side of a drill: a cluster on which a script is played line by line. The results to compare are collected here, in the
//! same way for both sides.

use crate::lines::ids::Ids;
use serde_json::Value;
use std::{collections::BTreeSet, time::Duration};

/// A cluster of three with an etcdctl, and with room for a fourth member.
pub trait Side {
    /// Runs a line of etcdctl to its end.
    fn run(&mut self, line: &str) -> LineResult;
    /// Starts a line of etcdctl that runs while the drill continues.
    fn beside(&mut self, line: &str);
    /// Returns the results of those lines, in the order in which they started.
    fn ends(&mut self) -> Vec<LineResult>;
    /// Runs an action on the cluster, written in the command language.
    fn action(&mut self, line: &str);
    /// Returns the state of a machine's process.
    fn process(&mut self, machine: usize) -> Process;
    fn now(&self) -> Duration;
    /// Returns the members' log lines at level warning or above, by level and text.
    fn logged(&self) -> BTreeSet<String>;
}

/// Returns a log line without the words that contain an ID or an index.
pub fn logged(level: &str, msg: &str) -> String {
    let words = msg.split(' ').map(|word| match word.contains(|c: char| c.is_ascii_digit()) {
        true => "*",
        false => word,
    });
    format!("{level}: {}", words.collect::<Vec<_>>().join(" "))
}

/// The state of a process.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Process {
    Runs,
    /// Stopped by SIGSTOP.
    Stopped,
    Ended,
    /// The machine was never started.
    Absent,
}

/// The result of a line.
#[derive(Clone, Default)]
pub struct LineResult {
    pub exit: i32,
    pub stdout: String,
    pub stderr: String,
    pub took: Duration,
}

/// Plays a drill.
pub struct Player<'a, S> {
    side: &'a mut S,
    ids: Ids,
    /// The term of the last known leader.
    term: u64,
}

/// The first words of actions. Any other line is for etcdctl.
const ACTIONS: [&str; 7] = ["kill", "start", "pause", "resume", "wipe", "fsync", "run"];

impl<S: Side> Player<'_, S> {
    /// Plays the lines of a drill and returns the result of each. Before the first line, n1 is the leader.
    pub fn play(side: &mut S, lines: &[&str]) -> Vec<LineResult> {
        let ids = Ids::of(&side.run("member list -w json --hex").stdout);
        let mut player = Player { side, ids, term: 0 };
        player.line("move-leader {1}");
        player.side.action("run 1s");
        let roles = player.roles();
        assert!(roles.starts_with("n1 leads"), "the leadership was not moved: {roles}");
        let (mut results, mut open) = (Vec::new(), Vec::new());
        for (at, line) in lines.iter().enumerate() {
            if let Some(line) = line.strip_suffix(" &") {
                let line = player.ids.typed(line);
                player.side.beside(&line);
                open.push(at);
                results.push(LineResult::default());
                continue;
            }
            let ended = player.line(line);
            results.push(ended);
            if *line == "wait" {
                for (at, ended) in open.drain(..).zip(player.side.ends()) {
                    results[at] = player.masked(ended);
                }
            }
        }
        assert!(open.is_empty(), "what runs beside a drill is waited for");
        results
    }

    fn line(&mut self, line: &str) -> LineResult {
        let began = self.side.now();
        match line.split(' ').next().unwrap_or_default() {
            "wait" => LineResult::default(),
            "roles" => LineResult { stdout: self.roles(), ..LineResult::default() },
            word if ACTIONS.contains(&word) => {
                self.side.action(line);
                LineResult { took: self.side.now() - began, ..LineResult::default() }
            }
            _ => {
                let result = self.side.run(&self.ids.typed(line));
                if let Some(name) = line.strip_prefix("member add n") {
                    self.ids.learn(&name[..1], &result.stdout);
                }
                self.masked(result)
            }
        }
    }

    fn masked(&self, result: LineResult) -> LineResult {
        let [stdout, stderr] = [&result.stdout, &result.stderr].map(|text| self.ids.masked(text));
        LineResult { stdout, stderr, ..result }
    }

    /// Returns the leader, whether the term has changed since the last call, and the state of the other members. It omits how
    /// many terms an election took.
    fn roles(&mut self) -> String {
        let processes: Vec<Process> = (0..4).map(|machine| self.side.process(machine)).collect();
        let rows = status(self.side, &processes);
        let leader = rows.iter().filter(|row| row.leader == row.member).max_by_key(|row| row.term);
        let mut said = vec![match leader {
            None => "nobody leads".to_string(),
            Some(row) => {
                let term = if row.term == self.term { "the same" } else { "another" };
                let name = self.ids.0.iter().find(|(_, id)| **id == row.member);
                let name = name.map_or("?", |(name, _)| name);
                format!("n{name} leads in {term} term")
            }
        }];
        self.term = leader.map_or(self.term, |row| row.term);
        for (machine, process) in (1..).zip(processes) {
            let id = self.ids.0.get(&machine.to_string());
            let row = rows.iter().find(|row| Some(&row.member) == id);
            said.extend(match (process, row) {
                (Process::Absent, _) => None,
                (Process::Ended, _) => Some(format!("n{machine} has ended")),
                (Process::Stopped, _) => Some(format!("n{machine} is stopped")),
                (Process::Runs, None) => Some(format!("n{machine} does not serve")),
                (Process::Runs, Some(row)) if row.leader == 0 => {
                    Some(format!("n{machine} knows no leader"))
                }
                (Process::Runs, Some(row)) => {
                    row.is_learner.then(|| format!("n{machine} is a learner"))
                }
            });
        }
        said.join("; ")
    }
}

/// A member's own status.
pub struct Status {
    pub member: u64,
    /// The leader that it follows, or 0.
    pub leader: u64,
    term: u64,
    is_learner: bool,
}

/// Returns the status of all members whose processes are running.
pub fn status(side: &mut impl Side, processes: &[Process]) -> Vec<Status> {
    let running = (1..).zip(processes).filter(|(_, process)| **process == Process::Runs);
    let endpoints: Vec<String> = running.map(|(machine, _)| format!("{{e{machine}}}")).collect();
    if endpoints.is_empty() {
        return Vec::new();
    }
    let line = "endpoint status -w json --command-timeout=1s --endpoints=";
    let result = side.run(&format!("{line}{}", endpoints.join(",")));
    let rows: Value = serde_json::from_str(&result.stdout).unwrap_or_default();
    let number = |value: &Value| value.as_u64().unwrap_or_default();
    let row = |row: &Value| {
        let status = &row["Status"];
        Status {
            member: number(&status["header"]["member_id"]),
            leader: number(&status["leader"]),
            term: number(&status["raftTerm"]),
            is_learner: status["isLearner"] == true,
        }
    };
    rows.as_array().into_iter().flatten().map(row).collect()
}
