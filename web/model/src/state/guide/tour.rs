//! A tour with six stops: a put, its revision, a generation, ReadIndex, a partition, and its repair. At each stop there is one
//! thing to do and one to see. Actions are ordinary commands. A stop waits for a state of the cluster, so it ends as soon as that
//! state is reached, however that happens.

use super::{is_split, stories};
use crate::state::{
    lab::{self, Lab, steps::StepKind},
    ui::{Sight, UiState, level::Level, options::Half},
};
use engine::{
    base::{MachineId, Time},
    etcd::{
        raft::Role,
        server::{EtcdServer, Request, Response},
    },
    lab::{
        insight::path::{Followed, begun_at},
        script::{self, Command},
    },
    sim::{MomentId, World, timeline::Timeline},
};
use serde::{Deserialize, Serialize};

/// The visitor's place in the tour.
#[derive(Clone, Default, Debug, Serialize, Deserialize)]
pub struct Tour {
    pub stop: Stop,
    pub state: StopState,
    /// The leader when the stop began.
    #[serde(with = "Id")]
    pub old: MachineId,
    /// The leader when the stop ended.
    #[serde(with = "Id")]
    pub new: MachineId,
    /// The revision that the stop's request made.
    pub revision: i64,
    /// The stop's end must come after this moment.
    since: MomentId,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "MachineId")]
struct Id(u64);

/// The progress within a stop.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum StopState {
    /// The stop asks the visitor to do something.
    #[default]
    Asks,
    /// The action was carried out, and time passes.
    Runs,
    /// The result is there.
    Reached,
}

/// The stops in their order.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Stop {
    #[default]
    Write,
    Delete,
    WriteAgain,
    Read,
    Split,
    Heal,
}

impl Stop {
    pub const ALL: [Stop; 6] =
        [Stop::Write, Stop::Delete, Stop::WriteAgain, Stop::Read, Stop::Split, Stop::Heal];

    /// The stop's number, counted from 1.
    pub fn number(self) -> usize {
        self as usize + 1
    }
}

impl Tour {
    /// Returns the tour's cluster: five members with a leader, after their own first entries.
    pub fn cluster(seed: u64) -> Timeline {
        let mut timeline = Timeline::new(lab::newest(5, seed));
        script::run_line(&mut timeline, "run until leader");
        script::run_line(&mut timeline, "run 500ms");
        timeline
    }

    /// The first stop, in the cluster as it is.
    pub fn new(lab: &Lab) -> Tour {
        let mut tour = Tour::default();
        tour.enter(Stop::Write, lab);
        tour
    }

    /// Begins a stop, which first asks the visitor to do something.
    pub fn enter(&mut self, stop: Stop, lab: &Lab) {
        *self = Tour { stop, old: self.old, ..Tour::default() };
        self.since = lab.timeline().head();
        self.know_leader(lab.timeline().world());
    }

    /// Records the leader. After the split this no longer changes, because the member that was cut off matters until the end.
    fn know_leader(&mut self, world: &World) {
        if let Some(leader) = world.leader().filter(|_| self.stop <= Stop::Split) {
            self.old = leader;
        }
    }

    /// Returns true while the visitor is asked to choose the stop's action from a menu.
    pub fn asks_for_menu(&self) -> bool {
        (self.stop, self.state) == (Stop::Heal, StopState::Asks)
    }

    pub fn show(&self, ui: &mut UiState) {
        ui.lead_to(match self.stop {
            Stop::Write => Sight { level: Level::Cluster, member: None },
            Stop::WriteAgain => Sight { level: Level::Member, member: Some(self.old) },
            Stop::Delete | Stop::Read | Stop::Split | Stop::Heal => {
                Sight { level: Level::Rows, member: None }
            }
        });
        if matches!(self.stop, Stop::Delete | Stop::WriteAgain) {
            ui.options.half = Some(Half::Store);
        }
    }

    /// Pauses when the state that the stop waits for is reached, and shows it.
    pub fn keep_up(&mut self, lab: &mut Lab, ui: &mut UiState) {
        if self.arrive(lab) {
            // a typed request may have ended the stop, and its answer stays in sight
            let has_typed = ui.has_typed;
            self.show(ui);
            ui.has_typed = has_typed;
        }
    }

    /// Carries out the stop's actions. Without a leader, no stop can begin, so nothing happens.
    pub fn act(&mut self, lab: &mut Lab) {
        if lab.timeline().in_the_past() {
            lab.seek(lab.timeline().head());
        }
        if lab.timeline().world().leader().is_none() {
            return;
        }
        self.know_leader(lab.timeline().world());
        self.state = StopState::Runs;
        self.actions(lab.timeline()).into_iter().for_each(|action| lab.run(action));
    }

    fn actions(&self, timeline: &Timeline) -> Vec<Command> {
        let world = timeline.world();
        let key = stories::key(timeline);
        let old = self.old;
        let is_follower = |id: &MachineId| {
            server(world, *id).is_some_and(|it| it.raft().raft.role == Role::Follower)
        };
        let all = || world.machines().map(|machine| machine.id);
        let follower = all().find(is_follower).unwrap_or(old);
        let lines = match self.stop {
            Stop::Write => vec![format!("put {key} cat --endpoints={old}")],
            Stop::Delete => vec![format!("del {key} --endpoints={old}")],
            Stop::WriteAgain => vec![format!("put {key} dog --endpoints={old}")],
            Stop::Read => vec![format!("get {key} --endpoints={follower}")],
            Stop::Split => {
                let others = all().filter(|id| *id != old && *id != follower);
                let others: Vec<String> = others.map(|id| id.to_string()).collect();
                vec![
                    format!("partition {old} {follower} | {}", others.join(" ")),
                    format!("put {key} fox --endpoints={old}"),
                ]
            }
            Stop::Heal => vec!["heal".into()],
        };
        lines.iter().filter_map(|line| script::parse_in(world, line).ok()?).collect()
    }

    /// Lets time pass until the stop is over. If too much is broken in this cluster, the tour continues in a new one.
    pub fn skip(&mut self, lab: &mut Lab) {
        if self.run(lab) {
            return;
        }
        *self = Tour::replayed(self.stop, lab);
        self.act(lab);
        self.run(lab);
    }

    /// Starts a new cluster, goes through the stops before this one, and begins it.
    pub fn replayed(stop: Stop, lab: &mut Lab) -> Tour {
        lab.run(Command::Cluster(lab::newest(5, SEED)));
        lab.pause();
        lab.put(Tour::cluster(SEED));
        let mut tour = Tour::default();
        for earlier in Stop::ALL.into_iter().filter(|earlier| *earlier < stop) {
            tour.enter(earlier, lab);
            tour.act(lab);
            tour.run(lab);
        }
        tour.enter(stop, lab);
        tour
    }

    /// Lets time pass until the stop is over. Returns false if that takes too long.
    fn run(&mut self, lab: &mut Lab) -> bool {
        let end = lab.timeline().now() + LONGEST;
        while self.reached(lab).is_none() {
            // with every member down, nothing is due and time stands still
            if lab.timeline().next_at().is_none_or(|due| due > end) || lab.timeline().is_full() {
                return false;
            }
            lab.forward();
        }
        true
    }

    /// Pauses and returns true if the stop has just ended.
    pub fn arrive(&mut self, lab: &mut Lab) -> bool {
        if self.state == StopState::Reached || lab.timeline().in_the_past() {
            return false;
        }
        let Some(revision) = self.reached(lab) else { return false };
        lab.pause();
        self.new = lab.timeline().world().leader().unwrap_or_default();
        self.revision = revision;
        self.state = StopState::Reached;
        true
    }

    /// Returns the store's revision if the picture now shows what the stop is about.
    fn reached(&self, lab: &Lab) -> Option<i64> {
        let timeline = lab.timeline();
        let world = timeline.world();
        // in a new cluster, every moment is after the beginning of the stop
        let since = if self.since > timeline.head() { 0 } else { self.since };
        let leader = server(world, world.leader()?)?;
        let servers = || world.machines().filter_map(|machine| machine.server.as_ref());
        let is_level = servers().all(|server| server.applied() == leader.applied());
        let is_reached = match self.stop {
            Stop::Write | Stop::Delete | Stop::WriteAgain | Stop::Read => {
                return if is_level { answered(lab, since, self.stop, leader) } else { None };
            }
            Stop::Split => {
                let old = &server(world, self.old)?.raft().raft.raft_log;
                let waits = old.last_index() > old.committed;
                waits && leader.applied() > old.committed && is_split(world)
            }
            Stop::Heal => {
                is_level
                    && !is_split(world)
                    && lab
                        .steps()
                        .after(since)
                        .iter()
                        .any(|it| matches!(it.kind, StepKind::Dropped { .. }))
            }
        };
        is_reached.then(|| leader.store().revision())
    }
}

/// Returns the revision in the answer to the newest request after `since` that is what the stop waits for.
fn answered(lab: &Lab, since: MomentId, stop: Stop, leader: &EtcdServer) -> Option<i64> {
    let timeline = lab.timeline();
    let requests =
        lab.steps().after(since).iter().filter(|step| matches!(step.kind, StepKind::Request(_)));
    requests.rev().find_map(|step| {
        let begun = begun_at(timeline, step.moment)?;
        let Followed::Request { client, number, request } = &begun.what else { return None };
        match (stop, request, timeline.outcome(*client, *number)?.as_ref().ok()?) {
            (Stop::Write, _, Response::Put(put)) => Some(put.header.revision),
            (Stop::Delete, _, Response::DeleteRange(del)) if del.deleted > 0 => {
                Some(del.header.revision)
            }
            (Stop::WriteAgain, Request::Put(asked), Response::Put(put)) => {
                let index = leader.store().key_index(&asked.key)?;
                let is_first = index.get(put.header.revision)?.version == 1;
                (is_first && index.generation_count() > 1).then_some(put.header.revision)
            }
            (Stop::Read, Request::Range(asked), Response::Range(found)) if !asked.serializable => {
                Some(found.header.revision)
            }
            _ => None,
        }
    })
}

fn server(world: &World, member: MachineId) -> Option<&EtcdServer> {
    world.machine(member)?.server.as_ref()
}

/// In a healthy cluster, no stop takes longer than this.
const LONGEST: Time = Time::from_ms(20_000);
/// The seed of a cluster in which every stop can be reached.
const SEED: u64 = 7;

#[cfg(test)]
mod tests {
    use super::*;

    fn fresh(seed: u64) -> Lab {
        Lab::paused(Tour::cluster(seed))
    }

    #[test]
    fn every_stop_is_reached_by_its_own_button() {
        for seed in 1..30 {
            let mut lab = fresh(seed);
            let mut tour = Tour::new(&lab);
            let revisions = Stop::ALL.map(|stop| {
                tour.enter(stop, &lab);
                tour.act(&mut lab);
                assert!(tour.run(&mut lab), "seed {seed}: {stop:?} isn't reached");
                assert!(tour.arrive(&mut lab), "seed {seed}: {stop:?} isn't noticed");
                tour.revision
            });
            assert_eq!(revisions, [2, 3, 4, 4, 4, 4], "seed {seed}");
        }
    }

    /// Other commands that reach each stop. `*` stands for the leader.
    const OTHERWISE: [&str; 6] = [
        "put shape round; run 1s",
        "del shape; run 1s",
        "put shape flat; run 1s",
        "get shape --endpoints=*; run 1s",
        "isolate *; put shape square --endpoints=* --command-timeout=1s; run until leader; run 3s",
        "heal; run 3s",
    ];

    #[test]
    fn a_stop_is_over_when_its_state_was_made_in_another_way() {
        let mut lab = fresh(3);
        let mut tour = Tour::new(&lab);
        for (stop, lines) in Stop::ALL.into_iter().zip(OTHERWISE) {
            tour.enter(stop, &lab);
            assert!(!tour.arrive(&mut lab), "{stop:?} is over before anything was done");
            let leader =
                lab.timeline().world().leader().map(|id| id.to_string()).unwrap_or_default();
            lines.split("; ").for_each(|line| {
                let _ = lab.run_to_end(&line.replace('*', &leader));
            });
            assert!(tour.arrive(&mut lab), "{stop:?} doesn't notice {lines}");
        }
    }

    #[test]
    fn skipping_ahead_arrives_even_in_a_broken_cluster() {
        let faults = ["crash n1; crash n2; crash n3", "crash all"];
        for (stop, fault) in Stop::ALL.into_iter().flat_map(|stop| faults.map(|it| (stop, it))) {
            let mut lab = fresh(5);
            let mut tour = Tour::new(&lab);
            tour.enter(stop, &lab);
            let _ = lab.run_to_end(fault);
            tour.skip(&mut lab);
            assert!(tour.arrive(&mut lab), "{stop:?}");
            assert_eq!(tour.stop, stop);
        }
    }
}
