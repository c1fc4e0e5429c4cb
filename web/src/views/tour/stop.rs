//! The six stops of the tour: what is done at each, and the state of the cluster that ends it.

use super::{StopState, Tour};
use crate::{
    present::cluster::frame::{Frame, Role},
    state::lab::{Lab, news::News, playback::DEFAULT_SPEED},
};
use engine::{
    base::{MachineId, Time},
    etcd::{
        etcdctl::Call,
        server::{PutRequest, RangeRequest, Request},
    },
    lab::{
        insight::{
            path::{Followed, Path, begun, follow},
            story::{Kind, Story},
        },
        script::{Command, TERMINAL},
    },
    sim::{Action, MomentId, timeline::Timeline},
};

/// The stops in their order.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Debug)]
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

    /// The view that explains what was seen, by its name in lessons.
    pub fn view(self) -> &'static str {
        match self {
            Stop::Write | Stop::Read => "path",
            Stop::Split => "log",
            Stop::Vote | Stop::Crash | Stop::Heal => "why",
        }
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
        (self.stop, self.state, self.guess) = (stop, StopState::Asks, None);
        self.since = lab.timeline().head();
        self.know_leader(&lab.frame());
    }

    /// Records the leader. After the split this no longer changes, because the member that was cut off matters until the end.
    fn know_leader(&mut self, frame: &Frame) {
        if let Some(leader) = frame.leader().filter(|_| self.stop <= Stop::Split) {
            self.old = leader.id;
        }
    }

    /// Returns true if the visitor has to choose a member.
    pub fn asks_who_leads(&self) -> bool {
        (self.stop, self.state) == (Stop::Crash, StopState::Asks)
    }

    /// Carries out the stop's actions. Without a leader, most stops can't begin, so nothing happens.
    pub fn act(&mut self, lab: &mut Lab) {
        if lab.timeline().in_the_past() {
            lab.seek(lab.timeline().head());
        }
        let frame = lab.frame();
        if self.stop != Stop::Vote && frame.leader().is_none() {
            return;
        }
        self.know_leader(&frame);
        let left = |(elapsed, timeout): (u64, u64)| timeout.saturating_sub(elapsed);
        let timers = frame.members.iter().filter_map(|view| Some((view.id, left(view.timer?))));
        self.timers = timers.collect();
        self.state = StopState::Runs;
        self.actions(&frame).into_iter().for_each(|action| lab.run(action));
    }

    fn actions(&self, frame: &Frame) -> Vec<Command> {
        let call = |request: Request, at: Option<MachineId>| {
            let call = Box::new(Call { endpoints: at.into_iter().collect(), ..Call::new(request) });
            Command::Call { client: TERMINAL, call }
        };
        let put = |value: &str, at: Option<MachineId>| {
            let put = PutRequest { key: KEY.into(), value: value.into(), ..PutRequest::default() };
            call(Request::Put(put), at)
        };
        match self.stop {
            Stop::Vote => Vec::new(),
            Stop::Write => vec![put("blue", None)],
            Stop::Read => {
                let get = RangeRequest { key: KEY.into(), ..RangeRequest::default() };
                let follower = frame.members.iter().find(|view| view.role == Role::Follower);
                vec![call(Request::Range(get), follower.map(|view| view.id))]
            }
            Stop::Crash => vec![Command::Act(Action::Crash { member: self.old })],
            Stop::Split => {
                let others = frame.ids(false).into_iter().filter(|id| *id != self.old).collect();
                let groups = vec![vec![self.old], others];
                vec![Command::Act(Action::Partition { groups }), put("red", Some(self.old))]
            }
            Stop::Heal => vec![Command::Act(Action::Heal)],
        }
    }

    /// Lets time pass until the stop is over. If too much is broken in this cluster, the tour continues in a new one.
    pub fn skip(&mut self, lab: &mut Lab) {
        if self.run(lab) {
            return;
        }
        let (wanted, members) = (self.stop, 5);
        lab.run(Command::Cluster(crate::state::lab::newest(members, SEED)));
        for stop in Stop::ALL.into_iter().filter(|stop| *stop <= wanted) {
            self.enter(stop, lab);
            self.act(lab);
            self.run(lab);
        }
    }

    /// Lets time pass until the stop is over. Returns false if that takes too long.
    fn run(&mut self, lab: &mut Lab) -> bool {
        let end = lab.timeline().now() + LONGEST;
        while self.reached(lab).is_none() {
            if lab.timeline().now() > end || lab.timeline().is_full() {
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
        self.new = lab.frame().leader().map(|view| view.id).unwrap_or_default();
        (self.state, self.request) = (StopState::Reached, request);
        true
    }

    /// Returns the moment that ended the stop, and the one at which its request began, or `None` if it isn't over.
    fn reached(&self, lab: &Lab) -> Option<(MomentId, Option<MomentId>)> {
        let (frame, timeline) = (lab.frame(), lab.timeline());
        // in a new cluster, every moment is after the beginning of the stop
        let since = if self.since > timeline.head() { 0 } else { self.since };
        let leader = frame.leader();
        let last = |wanted: fn(&News) -> bool| {
            let marks = lab.marks();
            marks.iter().rev().find(|mark| wanted(&mark.what)).map(|mark| mark.moment)
        };
        let elected = || last(|news| matches!(news, News::Elected { .. }));
        let another = leader.is_some_and(|leader| leader.id != self.old);
        let old = frame.member(self.old);
        let moment = match self.stop {
            Stop::Vote => leader.and_then(|_| elected()),
            Stop::Write | Stop::Read => {
                let path = answered(timeline, since, self.stop)?;
                return Some((path.steps.last()?.moment, Some(path.id)));
            }
            Stop::Crash => {
                let is_down = old.is_none_or(|old| old.role == Role::Crashed);
                elected().filter(|_| another && is_down)
            }
            Stop::Split => {
                let waits = old.is_some_and(|old| old.last > old.commit);
                elected().filter(|_| another && waits && frame.is_split())
            }
            Stop::Heal => last(|news| matches!(news, News::Dropped { .. }))
                .filter(|moment| *moment > since && !frame.is_split()),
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

/// The key that the tour writes and reads.
const KEY: &str = "color";
/// In a healthy cluster, no stop takes longer than this.
const LONGEST: Time = Time::from_ms(20_000);
/// The seed of a cluster in which every stop can be reached.
const SEED: u64 = 7;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::Words;
    use engine::sim::Scenario;

    fn fresh(seed: u64) -> Lab {
        let mut lab = Lab::new(Words::EN, Scenario { members: 5, seed, ..Scenario::default() });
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
            let leader = lab.frame().leader().map(|view| view.id.to_string()).unwrap_or_default();
            lines.split("; ").for_each(|line| {
                let _ = lab.run_to_end(&line.replace('*', &leader));
            });
            assert!(tour.arrive(&mut lab), "{stop:?} doesn't notice {lines}");
        }
    }

    #[test]
    fn skipping_ahead_arrives_even_in_a_broken_cluster() {
        for stop in Stop::ALL {
            let mut lab = fresh(5);
            let mut tour = Tour::new(&lab);
            tour.enter(stop, &lab);
            let _ = lab.run_to_end("crash n1; crash n2; crash n3");
            tour.skip(&mut lab);
            assert!(tour.arrive(&mut lab), "{stop:?}");
            assert_eq!(tour.stop, stop);
        }
    }
}
