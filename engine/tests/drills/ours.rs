//! The simulated cluster. The lines of a drill are commands of the lab.

use super::side::{LineResult, Process, Side, logged};
use crate::lines::real::with_endpoints;
use engine::{
    base::{MachineId, Time},
    lab::{
        insight::journal::{Level, Setting, lines},
        script::{Output, Started, Waiting, finish, parse, run_line, start},
    },
    sim::timeline::Timeline,
};
use std::{collections::BTreeSet, time::Duration};

pub struct Ours {
    timeline: Timeline,
    beside: Vec<(Time, Waiting)>,
}

/// Three members with latencies as between processes on one machine.
const CLUSTER: &str =
    "cluster 3 --latency=100us..200us --client-latency=100us..200us --fsync=2ms..5ms";

impl Ours {
    pub fn start(seed: u64) -> Ours {
        let mut ours = Ours { timeline: Timeline::new(Default::default()), beside: Vec::new() };
        ours.action(&format!("{CLUSTER} --seed={seed}"));
        ours.action("run until leader; run 6s");
        ours
    }

    /// Returns a line as it's typed for etcdctl. It asks all members, unless it names endpoints.
    fn typed(line: &str) -> String {
        let line = (1..=4).fold(line.to_string(), |line, at| {
            let line =
                line.replace(&format!("{{p{at}}}"), &format!("http://127.0.0.1:{}", 23800 + at));
            line.replace(&format!("{{e{at}}}"), &format!("127.0.0.1:{}", 23790 + at))
        });
        with_endpoints(&line, "127.0.0.1:23791,127.0.0.1:23792,127.0.0.1:23793")
    }

    fn result(output: &Output, took: Time) -> LineResult {
        let printed = output.printed.clone().unwrap_or_default();
        LineResult {
            exit: output.exit().into(),
            stdout: printed.stdout(),
            stderr: printed.stderr(),
            took: Duration::from_micros(took.0),
        }
    }
}

impl Side for Ours {
    fn run(&mut self, line: &str) -> LineResult {
        let began = self.timeline.now();
        let output = run_line(&mut self.timeline, &Ours::typed(line));
        Ours::result(&output, self.timeline.now() - began)
    }

    fn beside(&mut self, line: &str) {
        // each command runs in a terminal of its own
        let line = Ours::typed(&format!("c{}: {line}", self.beside.len() + 2));
        let command = parse(&line).ok().flatten().unwrap_or_else(|| panic!("{line}"));
        let began = self.timeline.now();
        match start(&mut self.timeline, &command) {
            Started::Waiting(waiting) => self.beside.push((began, waiting)),
            Started::Done(output) => panic!("{line} ended at once: {output}"),
        }
    }

    fn ends(&mut self) -> Vec<LineResult> {
        let mut results = Vec::new();
        for (began, waiting) in std::mem::take(&mut self.beside) {
            let output = loop {
                match finish(&self.timeline, &waiting) {
                    Some(output) => break output,
                    None => self.timeline.step(),
                };
                assert!(self.timeline.now() < began + PATIENCE, "{waiting:?} does not end");
            };
            let end = self.timeline.moments().iter().find(|moment| waiting.ended_in(moment));
            results.push(Ours::result(&output, end.expect("it has ended").at - began));
        }
        results
    }

    fn action(&mut self, line: &str) {
        let output = run_line(&mut self.timeline, line);
        assert!(output.ok, "{line}: {output}");
    }

    fn process(&mut self, machine: usize) -> Process {
        match self.timeline.world().machine(MachineId(machine as u64 + 1)) {
            None => Process::Absent,
            Some(machine) if machine.is_paused() => Process::Stopped,
            Some(machine) if machine.is_up() => Process::Runs,
            Some(_) => Process::Ended,
        }
    }

    fn now(&self) -> Duration {
        Duration::from_micros(self.timeline.now().0)
    }

    fn logged(&self) -> BTreeSet<String> {
        let setting = Setting::new(self.timeline.world());
        let moments = (0..).zip(self.timeline.moments());
        let lines = moments.flat_map(|(id, moment)| lines(&setting, id, moment));
        let said = lines.map(|line| line.said).filter(|said| said.level >= Level::Warn);
        said.map(|said| logged(said.level.name(), &said.msg)).collect()
    }
}

/// A time by which every command of etcdctl has given up.
const PATIENCE: Time = Time::from_ms(60_000);
