//! A tour with six stops. At each stop there is one thing to do and one to see. Actions are ordinary commands. A stop waits for a
//! state of the cluster, so it ends as soon as that state is reached, however that happens.

use super::{following::Following, is_split};
use crate::state::{
    lab::{Lab, news::News, playback::DEFAULT_SPEED},
    look::{Look, Why, level::Level},
};
use engine::{
    base::{MachineId, Time},
    etcd::{
        raft::{Raft, Role},
        server::Request,
    },
    lab::{
        insight::{
            path::{Followed, Path, begun, follow},
            story::{Kind, Story},
        },
        script::{self, Command},
    },
    sim::{MomentId, World, timeline::Timeline},
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The visitor's place in the tour.
#[derive(Clone, Default, Debug, Serialize, Deserialize)]
pub struct Tour {
    pub stop: Stop,
    pub state: StopState,
    /// The member that the visitor expects to be the next leader, once they've chosen one.
    #[serde(with = "Id")]
    pub guess: MachineId,
    /// The leader when the stop began.
    #[serde(with = "Id")]
    pub old: MachineId,
    /// The leader when the stop ended.
    #[serde(with = "Id")]
    pub new: MachineId,
    /// The moment at which the stop's write or read began.
    request: Option<MomentId>,
    /// The member in which that request is shown.
    #[serde(with = "Id")]
    pub member: MachineId,
    /// The revision that it wrote or read.
    pub revision: i64,
    /// The ticks that each election timer had left when the leader crashed, by the machine's number.
    timers: BTreeMap<u64, u64>,
    /// The stop's end must come after this moment.
    since: MomentId,
    #[serde(skip)]
    pub following: Option<Following>,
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
    Vote,
    Write,
    Read,
    Crash,
    Split,
    Heal,
}

impl Stop {
    pub const ALL: [Stop; 6] =
        [Stop::Vote, Stop::Write, Stop::Read, Stop::Crash, Stop::Split, Stop::Heal];

    /// The stop's number, counted from 1.
    pub fn number(self) -> usize {
        self as usize + 1
    }

    /// Returns the step of the request's story that the stop's text is about.
    pub fn step_in(self, story: &Story) -> Option<usize> {
        // a read at the leader has no member to ask, so it begins with the heartbeats
        let kinds: &[Kind] =
            if self == Stop::Read { &[Kind::ReadIndex, Kind::Heartbeats] } else { &[Kind::Put] };
        story.steps.iter().position(|step| kinds.contains(&step.kind))
    }

    /// The speed of time during the stop. Before an election, only timers run for a second or two, so time passes faster.
    pub fn speed(self) -> usize {
        DEFAULT_SPEED + usize::from(matches!(self, Stop::Crash | Stop::Split))
    }
}

impl Tour {
    /// The first stop, in the cluster as it is.
    pub fn new(lab: &Lab) -> Tour {
        let mut tour = Tour::default();
        tour.enter(Stop::Vote, lab);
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

    /// Returns true if the visitor has to choose a member.
    pub fn asks_who_leads(&self) -> bool {
        (self.stop, self.state) == (Stop::Crash, StopState::Asks)
    }

    /// Returns true if a click on this member answers the tour's question.
    pub fn takes_guess(&self, member: MachineId, world: &World) -> bool {
        self.asks_who_leads() && is_follower(world, member)
    }

    /// The ticks that a member's election timer had left when the leader crashed.
    pub fn ticks_left(&self, member: MachineId) -> Option<u64> {
        self.timers.get(&member.0).copied()
    }

    /// Shows the cluster, or once the stop has ended, what explains its result.
    pub fn show(&self, look: &mut Look) {
        look.lead_to(self.following.as_ref().map(Following::sight).unwrap_or_default());
        if self.state != StopState::Reached {
            return;
        }
        match self.stop {
            Stop::Write | Stop::Read => {}
            Stop::Split => look.level = Level::Rows,
            Stop::Vote | Stop::Crash => look.why = Some(Why::Moment),
            Stop::Heal => {
                look.why = Some(Why::Moment);
                look.member = Some(self.old);
            }
        }
    }

    /// Pauses when the state that the stop waits for is reached, and shows the reason: on a member's map, if it was a request.
    pub fn keep_up(&mut self, lab: &mut Lab, look: &mut Look) {
        self.following.take_if(|following| !following.keep_up(lab));
        if !self.arrive(lab) {
            return;
        }
        if let Some(story) = self.request.and_then(|began| lab.run_story(began)) {
            self.member = story.member;
            self.revision = story.focus.revision.unwrap_or_default();
            let step = self.stop.step_in(&story).unwrap_or_default();
            self.following.insert(Following::new(story, lab)).go(step, lab);
        }
        // a typed request may have ended the stop, and its answer stays in sight
        let has_typed = look.has_typed;
        self.show(look);
        look.has_typed = has_typed;
    }

    /// Carries out the stop's actions. Without a leader, most stops can't begin, so nothing happens.
    pub fn act(&mut self, lab: &mut Lab) {
        if lab.timeline().in_the_past() {
            lab.seek(lab.timeline().head());
        }
        let world = lab.timeline().world();
        if self.stop != Stop::Vote && world.leader().is_none() {
            return;
        }
        self.know_leader(world);
        let timers = world.machines().filter_map(|machine| {
            let raft = raft(world, machine.id)?;
            let left = raft.randomized_election_timeout.saturating_sub(raft.election_elapsed);
            Some((machine.id.0, u64::from(left)))
        });
        self.timers = timers.collect();
        self.state = StopState::Runs;
        self.actions(world).into_iter().for_each(|action| lab.run(action));
    }

    fn actions(&self, world: &World) -> Vec<Command> {
        let old = self.old;
        let others = world.machines().map(|machine| machine.id).filter(|id| *id != old);
        let lines = match self.stop {
            Stop::Vote => Vec::new(),
            Stop::Write => vec![format!("put {KEY} blue")],
            Stop::Read => {
                let follower = others.filter(|id| is_follower(world, *id)).min().unwrap_or(old);
                vec![format!("get {KEY} --endpoints={follower}")]
            }
            Stop::Crash => vec![format!("crash {old}")],
            Stop::Split => {
                let others: Vec<String> = others.map(|id| id.to_string()).collect();
                vec![
                    format!("partition {old} | {}", others.join(" ")),
                    format!("put {KEY} red --endpoints={old}"),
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
        lab.run(Command::Cluster(crate::state::lab::newest(5, SEED)));
        lab.pause();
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
        let Some((moment, request)) = self.reached(lab) else { return false };
        lab.stop_at(moment);
        self.new = lab.timeline().world().leader().unwrap_or_default();
        (self.state, self.request) = (StopState::Reached, request);
        true
    }

    /// Returns the moment that ended the stop, and the one at which its request began, or `None` if it isn't over.
    fn reached(&self, lab: &Lab) -> Option<(MomentId, Option<MomentId>)> {
        let timeline = lab.timeline();
        let world = timeline.world();
        // in a new cluster, every moment is after the beginning of the stop
        let since = if self.since > timeline.head() { 0 } else { self.since };
        let leader = world.leader();
        let last = |wanted: fn(&News) -> bool| {
            let marks = lab.marks();
            marks.iter().rev().find(|mark| wanted(&mark.what)).map(|mark| mark.moment)
        };
        let elected = || last(|news| matches!(news, News::Elected { .. }));
        let another = leader.is_some_and(|leader| leader != self.old);
        let old = raft(world, self.old);
        let moment = match self.stop {
            Stop::Vote => leader.and_then(|_| elected()),
            Stop::Write | Stop::Read => {
                let path = answered(timeline, since, self.stop)?;
                return Some((path.steps.last()?.moment, Some(path.id)));
            }
            Stop::Crash => {
                let is_down = old.is_none();
                elected().filter(|_| another && is_down)
            }
            Stop::Split => {
                let waits =
                    old.is_some_and(|old| old.raft_log.last_index() > old.raft_log.committed);
                elected().filter(|_| another && waits && is_split(world))
            }
            Stop::Heal => last(|news| matches!(news, News::Dropped { .. }))
                .filter(|moment| *moment > since && !is_split(world)),
        };
        moment.map(|moment| (moment, None))
    }
}

/// Returns the newest request after `since` that was answered and is what the stop waits for: a put or a linearizable read.
fn answered(timeline: &Timeline, since: MomentId, stop: Stop) -> Option<Path> {
    let mut requests = begun(timeline).take_while(|begun| begun.id > since);
    let found = requests.find(|begun| {
        let Followed::Request { client, number, request } = &begun.what else { return false };
        let is_wanted = match stop == Stop::Read {
            true => matches!(request, Request::Range(range) if !range.serializable),
            false => matches!(request, Request::Put(_)),
        };
        is_wanted && matches!(timeline.outcome(*client, *number), Some(Ok(_)))
    })?;
    Some(follow(timeline, found))
}

fn raft(world: &World, member: MachineId) -> Option<&Raft> {
    Some(&world.machine(member)?.server.as_ref()?.raft().raft)
}

fn is_follower(world: &World, member: MachineId) -> bool {
    raft(world, member).is_some_and(|raft| raft.role == Role::Follower)
}

/// The key that the tour writes and reads.
const KEY: &str = "color";
/// In a healthy cluster, no stop takes longer than this.
const LONGEST: Time = Time::from_ms(20_000);
/// The seed of a cluster in which every stop can be reached.
const SEED: u64 = 7;

#[cfg(test)]
mod tests {
    use super::*;
    use engine::sim::Scenario;

    fn fresh(seed: u64) -> Lab {
        let mut lab = Lab::new(Scenario { members: 5, seed, ..Scenario::default() });
        lab.pause();
        lab
    }

    #[test]
    fn every_stop_is_reached_by_its_own_button() {
        for seed in 1..30 {
            let mut lab = fresh(seed);
            let mut tour = Tour::new(&lab);
            for stop in Stop::ALL {
                tour.enter(stop, &lab);
                tour.act(&mut lab);
                assert!(tour.run(&mut lab), "seed {seed}: {stop:?} isn't reached");
                assert!(tour.arrive(&mut lab), "seed {seed}: {stop:?} isn't noticed");
            }
        }
    }

    #[test]
    fn the_write_and_the_read_light_their_steps() {
        for seed in 1..10 {
            let mut lab = fresh(seed);
            let mut tour = Tour::new(&lab);
            let mut kinds = Vec::new();
            for stop in [Stop::Vote, Stop::Write, Stop::Read] {
                tour.enter(stop, &lab);
                tour.act(&mut lab);
                assert!(tour.run(&mut lab) && tour.arrive(&mut lab), "seed {seed}: {stop:?}");
                let story = tour.request.and_then(|id| Story::at(lab.timeline(), id));
                kinds.extend(story.and_then(|story| Some(story.steps[stop.step_in(&story)?].kind)));
            }
            assert_eq!(kinds, [Kind::Put, Kind::ReadIndex], "seed {seed}");
        }
    }

    /// Other commands that reach each stop. `*` stands for the leader.
    const OTHERWISE: [&str; 6] = [
        "run until leader",
        "put shape round; run 1s",
        "get shape --endpoints=*; run 1s",
        "crash *; run until leader; run 1s",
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
