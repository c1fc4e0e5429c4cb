//! Does what the recorder did, at the same times. Who wins an election is chance, so the recorded leader is made to win here too.

use super::{
    Score, earlier,
    recording::{Logged, Step, text},
    tables::{self, Names},
};
use engine::{
    base::{MachineId, Release, Time},
    etcd::server::{Fatal, Quota, peer_url},
    lab::{
        insight::journal::{self, Level, Setting},
        script::run_line,
    },
    sim::{FoundDisk, Machine, Scenario, What, World, timeline::Timeline, trace},
};
use serde_json::Value;
use std::{collections::VecDeque, ops::Range};

pub struct Player {
    timeline: Timeline,
    names: Names,
    /// The recording's last time in seconds, and our time then.
    clocks: (f64, Time),
    /// The first moment whose lines haven't been collected.
    unread: usize,
    /// The moments in which a member led that didn't lead in the recording.
    wrong_leaders: Vec<(MachineId, Range<usize>)>,
    /// The moments in which we moved the leadership to the recorded leader.
    steering: Vec<Range<usize>>,
    /// The recorded leader, and those that follow in this step.
    leader: Option<MachineId>,
    leaders: VecDeque<MachineId>,
    /// The commands of this step that haven't been typed yet.
    commands: VecDeque<Value>,
    /// True once the recorder has sent a transaction. The recording doesn't have its text.
    has_txn: bool,
    pub score: Score,
}

pub fn machine_id(name: &str) -> MachineId {
    MachineId(name[1..].parse().expect("a member's number"))
}

impl Player {
    pub fn new() -> Player {
        Player {
            timeline: Timeline::new(Scenario::new(1, 1)),
            names: Names::default(),
            clocks: (0.0, Time(0)),
            unread: 0,
            wrong_leaders: Vec::new(),
            steering: Vec::new(),
            leader: None,
            leaders: VecDeque::new(),
            commands: VecDeque::new(),
            has_txn: false,
            score: Score::default(),
        }
    }

    /// Plays a step, and returns what our members have logged in it.
    pub fn play(&mut self, step: &Step) -> Logged {
        self.leaders = step.leaders().iter().map(|name| machine_id(name)).collect();
        self.commands = step.commands.iter().cloned().collect();
        let is_over = !self.timeline.world().machines().any(Machine::is_up);
        if self.unread == 0 || (is_over && !step.restarts_first()) {
            self.found_cluster(step);
        }
        self.wait_for(step.begins);
        if !step.events.iter().any(|it| it["event"] == "start" || it["event"] == "stop") {
            self.fill_database(step);
            self.type_changes(step);
        }
        for event in &step.events {
            self.follow(step, event);
        }
        self.wait_for(step.ends - LOOKING);
        self.leader = self.leaders.drain(..).next_back().or(self.leader);
        self.elect(self.timeline.moments().len());
        while let Some(command) = self.commands.pop_front() {
            self.type_command(step, &command);
        }
        // the recorder reads the members' rows from backups, which aren't among its commands
        for member in step.logged.keys().filter(|it| step.has_line(it, "snapshot to client")) {
            self.line(&format!("snapshot save rows.db --endpoints={member}"));
        }
        self.wait_for(step.ends);
        self.collect_lines()
    }

    fn found_cluster(&mut self, step: &Step) {
        let Some(first) = step.starts().next() else { return };
        let together = step.events.iter().take_while(|it| it["event"] == "start").count();
        // no recording writes enough to fill a segment of the real size
        let mut scenario =
            Scenario { segment_bytes: 4_000_000, ..Scenario::new(together as u64, 1) };
        scenario.release = Release::named(text(first, "version")).expect("a release");
        for flag in step.flags(first) {
            match flag.strip_prefix("quota-backend-bytes=") {
                Some(bytes) => scenario.upkeep.quota = Quota(bytes.parse().expect("a number")),
                None => scenario.flags.push(flag),
            }
        }
        let directories = if step.restarts_first() { earlier::directories(step) } else { vec![] };
        self.has_txn = false;
        let found: Vec<_> =
            directories.iter().map(|files| FoundDisk { files, alone: false }).collect();
        self.timeline = match found.is_empty() {
            true => Timeline::new(scenario),
            false => Timeline::from_disks(scenario, &found),
        };
        (self.clocks, self.unread, self.leader) = ((step.begins, Time(0)), 0, None);
        self.wrong_leaders.clear();
        self.steering.clear();
    }

    fn follow(&mut self, step: &Step, event: &Value) {
        let (kind, name) = (text(event, "event"), text(event, "member"));
        let since = self.timeline.moments().len();
        if !matches!(kind, "healthy" | "stopped" | "written") {
            self.wait_for(event["t"].as_f64().unwrap_or_default());
        }
        match kind {
            "start" if !name.is_empty() => self.start(step, event),
            "healthy" => {
                self.elect(since);
                let serves = self.wait_until(name, Machine::serves);
                self.line(&format!("curl {name}/health"));
                let result = serves.then_some(()).ok_or(format!("{}: {name} is down", step.name));
                self.score.add("starts and exit codes", result, None);
            }
            "stop" => self.line(&format!("shutdown {name}")),
            "stopped" | "exit" => {
                self.wait_until(name, |machine| !machine.is_up());
                let (theirs, ours) = (event["rc"].as_i64(), self.exit_code(machine_id(name)));
                let difference =
                    format!("{}: {name} exits with {ours:?}, not {theirs:?}", step.name);
                let result = (ours == theirs).then_some(()).ok_or(difference);
                self.score.add("starts and exit codes", result, None);
                self.elect(self.unread);
            }
            "load" => self.line("put load 1"),
            "written" => {
                let rate = event["writes"].as_u64().unwrap_or_default() / 4;
                self.line(&format!("load {rate}/s put --for=4s --clients=8 --size=8"));
            }
            "learner" => self.learner_probed(),
            "start" | "result" | "versions" | "packed" | "db" => {}
            // any other event is the recorder's note about a command
            _ => self.type_changes(step),
        }
    }

    fn start(&mut self, step: &Step, event: &Value) {
        let name = text(event, "member");
        let machine = self.timeline.world().machine(machine_id(name));
        // the founders have started with the cluster
        if machine.is_some_and(|it| self.unread == 0 && it.incarnation == 1 && it.started == 0) {
            return;
        }
        let before = machine.map(|machine| machine.flags.clone());
        // some recordings don't have the commands that built their cluster, but the log shows them
        let is_untold = before.is_none() && step.commands.is_empty();
        let is_learner = step.has_line(name, "promote member");
        if is_untold {
            let url = peer_url(machine_id(name));
            self.insist(&format!(
                "member add {name} --learner={is_learner} --peer-urls={url} --endpoints=n1"
            ));
        } else if before.is_none() {
            self.type_changes(step);
        }
        let mut line = format!("restart {name} --version={}", text(event, "version"));
        let flags = step.flags(event).into_iter().filter(|it| !it.starts_with("quota-"));
        flags.for_each(|flag| line += &format!(" --{flag}"));
        let gone = before.iter().flatten().filter_map(|flag| flag.split('=').next());
        let gone: Vec<&str> = gone.filter(|flag| !line.contains(&format!("--{flag}"))).collect();
        if !gone.is_empty() {
            line += &format!(" --without={}", gone.join(","));
        }
        self.line(&line);
        if is_untold && is_learner {
            self.wait_until(name, Machine::serves);
            let id = self.timeline.world().id_at(machine_id(name));
            self.insist(&format!("member promote {id:x} --endpoints=n1"));
        }
    }

    /// Asks the newest member whether it's ready.
    fn learner_probed(&mut self) {
        let name = MachineId(self.timeline.world().members()).to_string();
        self.wait_until(&name, Machine::serves);
        self.line(&format!("curl {name}/readyz"));
    }

    /// Repeats a line until the cluster is healthy enough for it.
    fn insist(&mut self, line: &str) {
        let is_done = (0..10).any(|_| {
            let is_done = run_line(&mut self.timeline, line).ok;
            self.line("run 600ms");
            is_done
        });
        assert!(is_done, "{line}");
    }

    /// Makes the recorded leader lead. If another member has led since the moment `since`, that's noted.
    fn elect(&mut self, since: usize) {
        let is_up = |id: &MachineId| self.timeline.world().machine(*id).is_some_and(Machine::is_up);
        self.leader = self.leader.filter(is_up).or_else(|| self.leaders.pop_front()).filter(is_up);
        let Some(leader) = self.leader else { return };
        let world = self.timeline.world();
        let is_enough =
            world.machines().filter(|it| it.is_up()).count() * 2 > world.machines().count();
        for _ in 0..5 {
            let ours = self.timeline.world().leader();
            if ours == Some(leader) || !is_enough {
                return;
            }
            let (from, id) = (self.timeline.moments().len(), self.timeline.world().id_at(leader));
            self.line(&match ours {
                Some(ours) => format!("run 60ms; move-leader {id:x} --endpoints={ours}; run 60ms"),
                None => format!("run 60ms; campaign {leader}; run 100ms"),
            });
            self.steering.push(from..self.timeline.moments().len());
            self.wrong_leaders
                .extend(ours.map(|ours| (ours, since..self.timeline.moments().len())));
        }
    }

    /// Writes until the quota is reached, if the recorder did. It has no event for that.
    fn fill_database(&mut self, step: &Step) {
        let quota = self.timeline.scenario().upkeep.quota;
        let shows_alarm = step.commands.first().is_some_and(|it| {
            text(it, "command").ends_with("alarm list") && text(it, "stdout").contains("NOSPACE")
        });
        let listed = step.commands.first().map_or("", |it| text(it, "stdout"));
        let member = listed.strip_prefix("memberID:").and_then(|rest| rest.split(' ').next());
        if let Some(member) = member.filter(|_| shows_alarm && quota.0 > 0) {
            let value = "x".repeat(quota.0 as usize / 20);
            let mut put = |key| {
                run_line(&mut self.timeline, &format!("put big/{key} {value} --endpoints={member}"))
                    .ok
            };
            assert!(!(0..40).all(&mut put), "the quota holds 20 such values");
        }
    }

    /// Types the next commands as long as they change something and needn't wait for anything.
    fn type_changes(&mut self, step: &Step) {
        let mut enabled_by = None;
        while let Some(next) = self.commands.front().cloned() {
            let (line, is_done) = (text(&next, "command"), next["rc"] != 1);
            let promoted = line.split_once("member promote ").filter(|_| is_done);
            let promoted = promoted.and_then(|(_, rest)| rest.split(' ').next()).map(machine_id);
            let waits = promoted.is_some_and(|id| self.timeline.world().machine(id).is_none())
                || enabled_by.as_ref().is_some_and(|first| {
                    *first != next["command"] || !text(&next, "stderr").contains("in progress")
                });
            if waits || tables::only_looks(line) {
                return;
            }
            if is_done && line.contains("downgrade enable") {
                enabled_by = Some(next["command"].clone());
            }
            self.commands.pop_front();
            self.type_command(step, &next);
        }
    }

    fn type_command(&mut self, step: &Step, command: &Value) {
        let line = text(command, "command");
        let waits_for_health = line.contains("member add") || line.contains("member promote");
        let is_retried = self.commands.front().is_some_and(|next| next["command"] == line);
        self.has_txn |= line.ends_with(" txn");
        let reason = tables::reason(command, self.has_txn).or((waits_for_health && is_retried)
            .then_some("an attempt that came too early, by the clock"));
        let mut result = Ok(());
        for _ in 0..if waits_for_health && command["rc"] != 1 { 10 } else { 1 } {
            // a command that may differ has no effect here if it does, but an alarm ends whichever member it names
            let before =
                (reason.is_some() && !line.ends_with("disarm")).then(|| self.timeline.clone());
            result = tables::compare(&mut self.timeline, &mut self.names, command);
            let Err(difference) = &result else { break };
            if let Some(before) = before {
                self.timeline = before;
            }
            if !difference.text.contains("ours exit 1") || command["rc"] == 1 {
                break;
            }
            self.line("run 1s");
        }
        let reason = reason.or(result.as_ref().err().and_then(|difference| difference.reason));
        let result = result.map_err(|why| format!("{}: {line}\n{}", step.name, why.text));
        self.score.add("tables", result, reason);
    }

    fn line(&mut self, line: &str) {
        run_line(&mut self.timeline, line);
    }

    /// Runs until the recording's time. If we're late, the rest of the recording is shifted.
    fn wait_for(&mut self, seconds: f64) {
        let (before, then) = self.clocks;
        if seconds > before {
            let until = then + Time::from_ms(((seconds - before) * 1000.0) as u64);
            self.timeline.advance(until.max(self.timeline.now()));
            self.clocks = (seconds, until.max(self.timeline.now()));
        }
    }

    /// Returns false if it doesn't happen within ten seconds.
    fn wait_until(&mut self, name: &str, is_it: fn(&Machine) -> bool) -> bool {
        let holds = |world: &World| world.machine(machine_id(name)).is_some_and(is_it);
        let mut until = self.timeline.now();
        for _ in 0..500 {
            if holds(self.timeline.world()) {
                return true;
            }
            until = until + Time::from_ms(20);
            self.timeline.advance(until);
        }
        false
    }

    /// Returns the exit code of a member's last process. The recorder has -15 for a clean stop after `SIGTERM`.
    fn exit_code(&self, member: MachineId) -> Option<i64> {
        let started = self.timeline.world().machine(member)?.started as usize;
        let traces = self.timeline.moments()[started..].iter().flat_map(|moment| &moment.traces);
        traces.filter(|trace| trace.member == member).find_map(|trace| {
            if let What::Machine(trace::Machine::Died(Fatal::Refused { release, why })) =
                &trace.what
            {
                return Some(why.exit_code(release).into());
            }
            matches!(trace.what, What::Machine(trace::Machine::Exited)).then_some(-15)
        })
    }

    fn collect_lines(&mut self) -> Logged {
        let (setting, mut logged) = (Setting::new(self.timeline.world()), Logged::new());
        for (at, moment) in self.timeline.moments().iter().enumerate().skip(self.unread) {
            for line in journal::lines(&setting, at as u32, moment) {
                let (level, msg) = (line.said.level, line.said.msg);
                let led_by_chance = msg.starts_with("leader found")
                    && self
                        .wrong_leaders
                        .iter()
                        .any(|(id, when)| *id == line.member && when.contains(&at));
                let is_steered = (msg.starts_with("leadership transfer")
                    || msg.contains("cannot campaign"))
                    && self.steering.iter().any(|when| when.contains(&at));
                // a refused flag is printed before there is a logger, and the recorder keeps such text apart
                let is_logged = line.said.caller != "etcdmain/config.go" || level != Level::Fatal;
                if level >= Level::Info && is_logged && !led_by_chance && !is_steered {
                    let lines = logged.entry(line.member.to_string()).or_default();
                    lines.push((level.to_string(), msg));
                }
            }
        }
        self.unread = self.timeline.moments().len();
        logged
    }
}

/// The seconds that the recorder needs for the tables at the end of a step.
const LOOKING: f64 = 0.3;
