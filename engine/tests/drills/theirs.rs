//! The real cluster, in which processes are killed and stopped, and disks are slowed down.

use super::side::{LineResult, Process, Side, logged, status};
use crate::lines::real::{Cluster, Ran, ran};
use serde_json::Value;
use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    process::{Child, Command, Stdio},
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

pub struct Theirs {
    cluster: Cluster,
    began: Instant,
    stopped: BTreeSet<usize>,
    /// The `strace` process of each machine with a slow disk.
    slow: BTreeMap<usize, Child>,
    /// The last `--initial-cluster` value that `member add` printed, for the next new member.
    joins: Option<String>,
    beside: Vec<JoinHandle<LineResult>>,
}

impl Theirs {
    pub fn start() -> Theirs {
        Theirs {
            cluster: Cluster::start(),
            began: Instant::now(),
            stopped: BTreeSet::new(),
            slow: BTreeMap::new(),
            joins: None,
            beside: Vec::new(),
        }
    }

    fn kill(&mut self, machine: usize) {
        let process = &mut self.cluster.members[machine];
        process.kill().expect("a process of ours");
        process.wait().expect("a process of ours");
        self.stopped.remove(&machine);
        self.quick(machine);
    }

    /// Starts a machine's process again. With an empty disk it must join the existing cluster, because etcd refuses to bootstrap
    /// it a second time.
    fn again(&mut self, machine: usize) {
        let has_data = self.cluster.folder.join(format!("n{}/member", machine + 1)).is_dir();
        let state = if has_data { "new" } else { "existing" };
        let initial = self.joins.clone().unwrap_or_else(|| self.cluster.initial());
        let process = self.cluster.member(machine, &initial, state);
        match self.cluster.members.get_mut(machine) {
            Some(old) => *old = process,
            None => self.cluster.members.push(process),
        }
    }

    fn signal(&self, machine: usize, signal: &str) {
        let id = self.cluster.members[machine].id().to_string();
        let sent = Command::new("bash").args(["-c", &format!("kill -{signal} {id}")]).status();
        assert!(sent.is_ok_and(|status| status.success()), "kill -{signal} {id}");
    }

    /// Delays every `fdatasync` of a process by this time.
    fn slow(&mut self, machine: usize, by: Duration) {
        self.quick(machine);
        let id = self.cluster.members[machine].id().to_string();
        let inject = format!("inject=fdatasync:delay_enter={}", by.as_micros());
        let mut strace = Command::new("strace");
        strace.args(["-f", "-qq", "-o", "/dev/null", "-e", "trace=fdatasync", "-e", &inject]);
        strace.args(["-p", &id]).stdin(Stdio::null()).stdout(Stdio::null());
        // strace complains about processes that end meanwhile
        strace.stderr(Stdio::null());
        let strace = strace.spawn().expect("`cargo xtask drills` installs strace");
        self.slow.insert(machine, strace);
        let began = Instant::now();
        while !is_traced(&id) {
            assert!(began.elapsed() < Duration::from_secs(10), "strace may not attach here");
            thread::sleep(Duration::from_millis(10));
        }
    }

    fn quick(&mut self, machine: usize) {
        if let Some(mut strace) = self.slow.remove(&machine) {
            // on SIGTERM strace detaches cleanly; after SIGKILL its delays would remain
            let id = strace.id();
            let _ = Command::new("bash").args(["-c", &format!("kill {id}")]).status();
            let _ = strace.wait();
        }
    }

    /// Waits until a running member is the leader and at least two members follow it, itself included.
    fn until_leader(&mut self) {
        let began = Instant::now();
        loop {
            let processes: Vec<Process> = (0..4).map(|machine| self.process(machine)).collect();
            let rows = status(self, &processes);
            let follow = |id: u64| rows.iter().filter(|row| row.leader == id).count();
            if rows.iter().any(|row| row.leader == row.member && follow(row.member) >= 2) {
                return;
            }
            assert!(began.elapsed() < Duration::from_secs(60), "nobody leads");
        }
    }
}

impl Side for Theirs {
    fn run(&mut self, line: &str) -> LineResult {
        let result = timed(&mut self.cluster.shell(&self.cluster.typed(line)));
        let list =
            result.stdout.lines().find_map(|line| line.strip_prefix("ETCD_INITIAL_CLUSTER="));
        if let Some(list) = list {
            self.joins = Some(list.trim_matches('"').to_string());
        }
        self.masked(result)
    }

    fn beside(&mut self, line: &str) {
        let mut shell = self.cluster.shell(&self.cluster.typed(line));
        self.beside.push(thread::spawn(move || timed(&mut shell)));
    }

    fn ends(&mut self) -> Vec<LineResult> {
        let beside = std::mem::take(&mut self.beside);
        beside.into_iter().map(|one| self.masked(one.join().expect("an end"))).collect()
    }

    fn action(&mut self, line: &str) {
        let words: Vec<&str> = line.split(' ').collect();
        if line == "run until leader" {
            return self.until_leader();
        }
        if let ["run", time] = words[..] {
            return thread::sleep(span(time));
        }
        let machines = match words[1].strip_prefix('n').and_then(|n| n.parse::<usize>().ok()) {
            Some(number) => number - 1..number,
            None => 0..self.cluster.members.len(),
        };
        for machine in machines {
            match words[..] {
                ["kill", _] => self.kill(machine),
                ["start", _] => self.again(machine),
                ["pause", _] => {
                    self.signal(machine, "STOP");
                    self.stopped.insert(machine);
                }
                ["resume", _] => {
                    self.signal(machine, "CONT");
                    self.stopped.remove(&machine);
                }
                ["wipe", who] => {
                    fs::remove_dir_all(self.cluster.folder.join(who)).expect("a folder of ours");
                }
                ["fsync", _, time] if span(time) < Duration::from_millis(10) => self.quick(machine),
                ["fsync", _, time] => self.slow(machine, span(time)),
                _ => panic!("{line}: no action of a drill"),
            }
        }
    }

    fn process(&mut self, machine: usize) -> Process {
        match self.cluster.members.get_mut(machine) {
            None => Process::Absent,
            Some(_) if self.stopped.contains(&machine) => Process::Stopped,
            Some(process) => match process.try_wait() {
                Ok(None) => Process::Runs,
                _ => Process::Ended,
            },
        }
    }

    fn now(&self) -> Duration {
        self.began.elapsed()
    }

    fn logged(&self) -> BTreeSet<String> {
        let mut said = BTreeSet::new();
        for machine in 1..=self.cluster.members.len() {
            let log = self.cluster.folder.join(format!("n{machine}.log"));
            let text = fs::read_to_string(log).expect("a log");
            for line in text.lines() {
                let line: Value = serde_json::from_str(line).unwrap_or_default();
                if let (Some(level), Some(msg)) = (line["level"].as_str(), line["msg"].as_str())
                    && level != "info"
                {
                    said.insert(logged(level, msg));
                }
            }
        }
        said
    }
}

impl Theirs {
    fn masked(&self, result: LineResult) -> LineResult {
        let [stdout, stderr] =
            [&result.stdout, &result.stderr].map(|text| self.cluster.masked(text));
        LineResult { stdout, stderr, ..result }
    }
}

impl Drop for Theirs {
    fn drop(&mut self) {
        let slow: Vec<usize> = self.slow.keys().copied().collect();
        slow.into_iter().for_each(|machine| self.quick(machine));
    }
}

fn timed(command: &mut Command) -> LineResult {
    let began = Instant::now();
    let Ran { exit, stdout, stderr } = ran(command);
    LineResult { exit, stdout, stderr, took: began.elapsed() }
}

/// Returns true if every thread of a process is traced.
fn is_traced(id: &str) -> bool {
    let threads = fs::read_dir(format!("/proc/{id}/task")).into_iter().flatten().flatten();
    let status = threads.map(|thread| fs::read_to_string(thread.path().join("status")));
    let mut status = status.map(Result::unwrap_or_default).peekable();
    status.peek().is_some() && status.all(|text| !text.contains("TracerPid:\t0"))
}

/// Reads `300ms` or `5s`.
fn span(text: &str) -> Duration {
    let (number, unit) = match text.strip_suffix("ms") {
        Some(number) => (number, 1),
        None => (text.trim_end_matches('s'), 1000),
    };
    let number: u64 = number.parse().unwrap_or_else(|e| panic!("{text}: {e}"));
    Duration::from_millis(number * unit)
}
