//! Random runs that look for a broken promise.
//!
//! Each run only uses a few kinds of moves (swarm testing, Groce and others, 2012). A run that does everything at once rarely repeats one
//! fault often enough to get deep. The moves know nothing about the rule that's off.

use super::{Failure, actions_of, replay::Replay};
use crate::{
    base::{MachineId, Release, Rng, Time},
    etcd::server::Rule,
    lab::script::{Clause, parse},
    sim::{Scenario, timeline::Act},
};

/// A cluster and the moves to make in it. A move looks at the cluster to choose its actions, and has its own seed.
#[derive(Clone)]
pub struct Plan {
    scenario: Scenario,
    moves: Vec<(Move, u64)>,
}

type Move = fn(&mut Hunt);

impl Plan {
    /// Draws the plan with this seed, for the release that the page starts with.
    pub fn new(seed: u64, off: Option<Rule>) -> Plan {
        let mut rng = Rng::stream(seed, "hunt", 0);
        let mut scenario = Scenario {
            release: Release::PREFERRED,
            ..Scenario::new(if rng.chance(800) { 3 } else { 5 }, seed)
        };
        off.into_iter().for_each(|rule| scenario.rules.set(rule, false));
        if rng.chance(500) {
            // entries travel one by one
            (scenario.max_size_per_msg, scenario.max_inflight_msgs) = (1, 1);
        }
        let mut kinds = MOVES;
        rng.shuffle(&mut kinds);
        let count = rng.between(1, 4);
        let moves =
            (0..STEPS).map(|_| (kinds[rng.below(count) as usize], rng.below(1 << 32))).collect();
        Plan { scenario, moves }
    }

    /// Returns the run if it breaks a promise.
    pub fn play(&self) -> Option<Failure> {
        self.finish(self.start()).map(|(failure, _)| failure)
    }

    /// Returns the run before its first move.
    fn start(&self) -> Hunt {
        let replay = Replay::new(&self.scenario, Clause::Broken(true), 0);
        let rng = Rng::stream(0, "move", 0);
        let mut hunt = Hunt { replay, rng, now: Time(0), acts: Vec::new(), made: 0 };
        hunt.wait_for_leader();
        hunt
    }

    /// Makes the next move. Returns false if there's none, or if a promise is already broken.
    fn step(&self, hunt: &mut Hunt) -> bool {
        let next = self.moves.get(hunt.made).filter(|_| !hunt.replay.holds());
        let Some((make, seed)) = next else { return false };
        hunt.rng = Rng::stream(*seed, "move", 0);
        make(hunt);
        hunt.made += 1;
        true
    }

    /// Makes the remaining moves. If a promise breaks, it returns the run and the number of moves until then.
    fn finish(&self, mut hunt: Hunt) -> Option<(Failure, usize)> {
        while self.step(&mut hunt) {}
        hunt.pass(3_000);
        let (scenario, violation) = (self.scenario.clone(), hunt.replay.violation?);
        Some((Failure { scenario, acts: hunt.acts, violation }, hunt.made))
    }

    /// Returns the smallest run that breaks the same promise, if the plan breaks one.
    ///
    /// Moves are dropped before actions are. An action names a member and a time, so it loses its effect when an earlier election
    /// ends differently. A move follows the new leader.
    pub fn shrink(mut self) -> Option<Failure> {
        let (mut failure, made) = self.finish(self.start())?;
        self.moves.truncate(made);
        while let Some(shorter) = self.shorter(&failure) {
            (self, failure) = shorter;
        }
        Some(failure.shrink())
    }

    /// Finds a plan with fewer moves that fails in the same way. Elections are a matter of luck, so other seeds get a chance too.
    fn shorter(&self, failure: &Failure) -> Option<(Plan, Failure)> {
        let count = self.moves.len();
        // the more moves are left, the more there is to gain
        for luck in 0..2 * count as u64 {
            let mut whole = self.clone();
            whole.scenario.seed += luck;
            // a shorter plan plays the same up to its first dropped move, so it continues from there
            let (mut hunt, mut before) = (whole.start(), Vec::new());
            for chunk in (0..=count.max(1).ilog2()).rev().map(|power| 1 << power) {
                for first in (0..count).step_by(chunk) {
                    while before.len() <= first {
                        before.push(hunt.clone());
                        whole.step(&mut hunt);
                    }
                    let mut plan = whole.clone();
                    plan.moves.drain(first..count.min(first + chunk));
                    if let Some((other, made)) = plan.finish(before[first].clone())
                        && other.violation.property == failure.violation.property
                    {
                        plan.moves.truncate(made);
                        return Some((plan, other));
                    }
                }
            }
        }
        None
    }
}

/// The moves of a plan. One move takes up to two actions.
const STEPS: usize = 32;

const MOVES: [Move; 10] = [
    Hunt::write_and_read,
    Hunt::split,
    Hunt::ambush,
    Hunt::cut,
    Hunt::crash,
    Hunt::slow_clock,
    Hunt::slow_disk,
    Hunt::register,
    Hunt::watch,
    Hunt::work,
];

#[derive(Clone)]
struct Hunt {
    replay: Replay,
    rng: Rng,
    now: Time,
    acts: Vec<Act>,
    /// The number of moves so far.
    made: usize,
}

impl Hunt {
    fn write_and_read(&mut self) {
        let (value, writer) = (self.acts.len(), self.target());
        // a member that still believes it leads is the most likely one to be wrong
        let world = &self.replay.world;
        let deposed = world
            .servers_by_machine()
            .find(|(id, it)| it.is_leader() && world.leader() != Some(*id));
        let reader = deposed.map(|(id, _)| id).unwrap_or_else(|| self.member());
        self.run(&format!("put a {value} --endpoints={writer}"));
        self.pass(150);
        self.run(&format!("c2: get a --endpoints={reader}"));
        self.pause();
    }

    fn split(&mut self) {
        let member = self.target();
        let line = if self.rng.chance(700) { self.set_apart(member) } else { "heal".into() };
        self.run(&line);
        self.pause();
    }

    /// Cuts off the next leader before it gets far.
    fn ambush(&mut self) {
        let ms = self.rng.below(4) * self.rng.below(50);
        self.pass(ms);
        if let Some(leader) = self.replay.world.leader() {
            self.run(&self.set_apart(leader));
        }
        self.wait_for_leader();
    }

    fn cut(&mut self) {
        let (from, to) = (self.target(), self.member());
        self.run(&format!("cut {from} -> {to}"));
        self.pause();
    }

    fn crash(&mut self) {
        let down = self.replay.world.machines().find(|machine| !machine.is_up());
        let line = match down {
            Some(machine) => format!("restart {}", machine.id),
            None => format!("crash {}", self.target()),
        };
        self.run(&line);
        self.pause();
    }

    /// Lets the leader's clock run slow, so that it notices late when it's alone.
    fn slow_clock(&mut self) {
        let (member, percent) = (self.target(), 25 << self.rng.below(3));
        self.run(&format!("clock {member} {percent}%"));
    }

    fn slow_disk(&mut self) {
        let (member, ms) = (self.member(), 10 << self.rng.below(6));
        self.run(&format!("fsync {member} {ms}ms"));
    }

    fn register(&mut self) {
        self.run(&format!("c3: register web host{} --ttl=3", self.acts.len()));
        self.pause();
    }

    fn watch(&mut self) {
        let member = self.member();
        self.run(&format!("put a {}", self.acts.len()));
        self.pause();
        self.run(&format!("c4: watch a --rev=2 --endpoints={member}"));
    }

    /// Starts, pauses or resumes one of two clients that work under a lock.
    fn work(&mut self) {
        let id = 5 + self.rng.below(2);
        self.run(&match self.replay.world.client(id) {
            None => format!("c{id}: work job --ttl=2 --takes=1s"),
            Some(client) if client.is_paused() => format!("resume c{id}"),
            Some(_) => format!("pause c{id}"),
        });
        self.pause();
    }

    fn set_apart(&self, member: MachineId) -> String {
        let others: Vec<String> = self
            .replay
            .world
            .machine_ids()
            .filter(|id| *id != member)
            .map(|id| id.to_string())
            .collect();
        format!("partition {member} | {}", others.join(" "))
    }

    fn member(&mut self) -> MachineId {
        MachineId(1 + self.rng.below(self.replay.world.members()))
    }

    /// Picks any member, but the leader more often.
    fn target(&mut self) -> MachineId {
        self.replay.world.leader().filter(|_| self.rng.chance(400)).unwrap_or_else(|| self.member())
    }

    fn run(&mut self, line: &str) {
        let command = parse(line).ok().flatten().filter(|_| !self.replay.holds());
        for action in
            command.and_then(|it| actions_of(&self.replay.world, &it).ok()).unwrap_or_default()
        {
            self.acts.extend(self.replay.act(self.now, &action));
        }
    }

    /// Waits for a moment, for a round trip, or for an election.
    fn pause(&mut self) {
        let most = [20, 200, 3_000, 3_000][self.rng.below(4) as usize];
        let ms = self.rng.below(most);
        self.pass(ms);
    }

    fn pass(&mut self, ms: u64) {
        self.now = self.now + Time::from_ms(ms);
        self.replay.advance(self.now, &Replay::holds);
    }

    /// Waits until a member leads a later term than the leader now does.
    fn wait_for_leader(&mut self) {
        let term = |replay: &Replay| Some(replay.world.server_at(replay.world.leader()?)?.term());
        let (before, until) = (term(&self.replay), self.now + Time::from_ms(5_000));
        let is_late = self.replay.advance(until, &|replay| replay.holds() || term(replay) > before);
        self.now = if is_late {
            until
        } else {
            Time::from_ms(self.replay.world.now().max(self.now).us().div_ceil(1000))
        };
        self.pass(0);
    }
}
