//! Decides which steps get their time, and which one the headline tells.

use super::{
    Clock, Excerpt,
    pace::{self, Cue, Leg},
    playback::Speed,
};
use account::{
    Motion, Part,
    steps::{NearbySteps, Rank, Step, StepKind, Turn, Zoom, shown_trip},
    survey::recent_acts,
};
use engine::{
    base::{MachineId, Time},
    etcd::raft::{MessageType, Role},
    lab::script::TERMINAL,
    sim::{Action, Body, Packet, Peer, World},
};

/// What happens later than this isn't taken for the consequence of an action.
const CONSEQUENCES: Time = Time::from_ms(10_000);

impl Clock {
    /// Returns true if the failed tries of an election are one step. An excerpt has its own cues.
    pub(super) fn sums_up_elections(&self) -> bool {
        self.playback.playing && self.playback.is_auto() && self.excerpt.is_none()
    }

    /// Decides how time passes from the playhead on, and which step the headline shows.
    pub(super) fn plan_leg(&mut self, nearby: NearbySteps) {
        let now = nearby.timeline.now();
        let leg = if let Some(Excerpt { cues, end, end_at }) = &self.excerpt {
            let (past, later) = cues.split_at(cues.partition_point(|cue| cue.at <= now));
            let next = later
                .first()
                .map(|cue| cue.at)
                .or(*end_at)
                .or(nearby.timeline.moment(*end).map(|it| it.at));
            let leg = past.last().map_or(Leg::USUAL, |cue| pace::leg(*cue, next, true, now));
            Some(with_holds(leg, nearby, |step| {
                cues.iter().any(|cue| cue.at == step.at && cue.has_turns())
            }))
        } else if let Some(leg) = self.hurried_leg(nearby) {
            Some(leg)
        } else if self.playback.is_auto() {
            Some(with_holds(with_messages(self.auto_leg(nearby), nearby), nearby, |_| true))
        } else {
            None
        };
        self.playback.set_leg(leg);

        // the outcome of a repair stays
        let step = nearby.current();
        let stays = self.told == Some(step.moment)
            && now.since(step.at) < CONSEQUENCES
            && (nearby.timeline.in_the_past()
                || matches!(step.kind, StepKind::CaughtUp { .. } | StepKind::Dropped { .. }));
        let is_played = leg.is_some_and(|leg| leg.motion != Motion::Usual) && self.hurry.is_none();
        self.told = (is_played || stays).then_some(step.moment);
    }

    fn hurried_leg(&mut self, nearby: NearbySteps) -> Option<Leg> {
        let (leg, began) = self.hurry?;
        let step = nearby.current();
        let is_interrupted =
            step.moment > began && (step.rank == Rank::Action || step.kind.is_loss());
        if is_interrupted
            || nearby.timeline.cursor() < began
            || leg.until <= Some(nearby.timeline.now())
        {
            self.hurry = None;
            return None;
        }
        Some(leg)
    }

    fn auto_leg(&mut self, nearby: NearbySteps) -> Leg {
        let is_past = nearby.timeline.in_the_past();
        if !is_past && nearby.is_streaming {
            return Leg::USUAL;
        }
        let is_quick = !is_past && self.is_quick(nearby);
        let step = nearby.current();
        let next = nearby.next();
        let action = &nearby.steps.of_action(step.moment)[0];
        let is_consequence =
            |next: &Step| !next.kind.is_loss() && next.at.since(action.at) < CONSEQUENCES;

        // the past can't be lost any more, so it also hurries to its end
        let may_hurry = !self.viewing.is_occupied && (is_past || next.is_some_and(is_consequence));
        let next_at = match next {
            Some(next)
                if next.moment <= nearby.timeline.head() || !is_past || is_consequence(next) =>
            {
                Some(next.at)
            }
            _ => is_past.then(|| nearby.timeline.end()),
        };
        let is_counted = matches!(step.kind, StepKind::Appended { .. })
            && self.viewing.zoom.part() == Some(Part::Raft);
        let mut cue = match nearby.election(step) {
            Some(election) => Cue::in_election(step, next, &election),
            None if is_counted => Cue::long(step.at),
            None => Cue::of(step),
        };
        // the time between the members of a hold passes at once, and would be missing for the sentence
        let now = nearby.timeline.now();
        if cue.has_turns()
            && let Some(hold) = nearby.holds().iter().find(|hold| hold.told == step)
        {
            cue.at = hold.gathered.min(now);
        }
        let leg = pace::leg(cue, next_at, may_hurry, now);

        let leads_to_news = !leg.motion.is_slow() && next.is_some_and(|it| !it.kind.is_routine());
        let is_skipped = step.moment <= self.skipped && !is_past && leg.motion.is_slow();
        if is_skipped || is_quick && step.kind.is_routine() && !leads_to_news {
            return Leg { until: leg.until, ..Leg::USUAL };
        }
        self.note_watched(nearby);
        leg
    }

    /// Returns true if the last action is a request that needs no slow motion. That's decided once,
    /// or its first step would make the others look familiar.
    fn is_quick(&mut self, nearby: NearbySteps) -> bool {
        let Some(act) = recent_acts(nearby.timeline).next() else { return false };
        let is_load = matches!(act.action, Action::Load { .. });
        // a close-up only has the few steps that it was opened for
        if let Some(part) = self.viewing.zoom.part()
            && !self.viewing.has_terminal
        {
            // a race is two commands
            let is_many = is_load || self.is_batch && part != Part::Txn;
            return is_many && nearby.current().kind != StepKind::SegmentCut;
        }
        if self.is_batch || is_load {
            return true;
        }
        if self.playback.chosen() == Speed::EveryStep || self.viewing.is_presented {
            return false;
        }
        if let Some((moment, is_quick)) = self.quick
            && moment == act.moment
        {
            return is_quick;
        }

        let is_quick = act.action.request().is_some()
            && (self.viewing.has_terminal || self.is_familiar(nearby, &act.action));
        self.quick = Some((act.moment, is_quick));
        is_quick
    }

    /// Returns true if the visitor has watched everything that happens to the last request.
    fn is_familiar(&self, nearby: NearbySteps, action: &Action) -> bool {
        let command = action.request().map(|request| request.command());
        let is_watched = |kind: &StepKind| {
            self.watched.iter().any(|(of, it)| Some(*of) == command && it.is_like(kind))
        };
        // without an endpoint, it's only chance whether a request goes through a follower
        let has_endpoint =
            !matches!(action, Action::Call { call, .. } if call.endpoints.len() != 1);

        for step in nearby.of_action().iter().chain(nearby.foreseen()) {
            let is_relay = matches!(step.kind, StepKind::Forwarded | StepKind::AsksReadIndex);
            let matters = step.is_told(self.viewing.zoom)
                && step.kind != StepKind::SegmentCut
                && (has_endpoint || !is_relay);
            if matters && !(step.kind.is_routine() && is_watched(&step.kind)) {
                return false;
            }
            if let StepKind::Answered { .. } = step.kind {
                break;
            }
        }
        true
    }

    /// Notes that the visitor sees the current step, and what else happens at its moment.
    pub(super) fn note_watched(&mut self, nearby: NearbySteps) {
        let moment = nearby.current().moment;
        let request = recent_acts(nearby.timeline).next().and_then(|act| act.action.request());
        let Some(command) = request.map(|request| request.command()) else { return };
        if moment <= self.skipped {
            return;
        }
        for step in nearby.steps.at(moment) {
            let watched = &mut self.watched;
            if !watched.iter().any(|(of, it)| *of == command && it.is_like(&step.kind)) {
                watched.push((command, step.kind.clone()));
            }
        }
    }
}

/// Keeps slow motion slow enough to follow each vote and your answer. A step's own time can't do
/// that, because they may set out anywhere in it.
fn with_messages(mut leg: Leg, nearby: NearbySteps) -> Leg {
    if leg.motion != Motion::Slow || nearby.zoom != Zoom::Cluster {
        return leg;
    }
    let (world, holds, step) = (nearby.timeline.world(), nearby.holds(), nearby.current());
    let is_failure = nearby.election(step).is_some_and(|election| election.is_failure(step));
    let contender = if is_failure { None } else { step.contender() };
    for packet in world.packets() {
        let is_answer =
            packet.to == Peer::Client(TERMINAL) && matches!(packet.body, Body::Reply { .. });
        let is_vote = contender.is_some_and(|member| is_vote_for(world, packet, member));
        let trip = shown_trip(&holds, packet.sent..packet.due);
        if (is_answer || is_vote) && trip.contains(&nearby.timeline.now()) {
            let real_ms = if is_vote { pace::VOTE_TRIP_MS } else { pace::CLIENT_WAY_MS };
            leg = leg.at_least(trip.end.since(trip.start), real_ms);
        }
    }
    leg
}

/// Returns true if a packet answers a member that is still counting its votes or pre-votes.
fn is_vote_for(world: &World, packet: &Packet, member: MachineId) -> bool {
    let Body::Raft(message) = &packet.body else { return false };
    let server = world.machine(member).and_then(|it| it.server.as_ref());
    packet.to == Peer::Member(member)
        && matches!(
            (message.msg_type, server.map(|it| it.raft().raft.role)),
            (MessageType::PreVoteResp, Some(Role::PreCandidate))
                | (MessageType::VoteResp, Some(Role::Candidate))
        )
}

/// Lets slow motion hold at the deciding moments of the steps that get their time.
fn with_holds(leg: Leg, nearby: NearbySteps, is_played: impl Fn(&Step) -> bool) -> Leg {
    let now = nearby.timeline.now();
    // clients see neither a tally nor a log
    if !leg.motion.is_slow() || nearby.zoom == Zoom::Clients {
        return leg;
    }
    if let Some(hold) = nearby.hold().filter(|it| is_played(it.told)) {
        return Leg::of_turn(&hold, nearby.zoom, now);
    }

    // an election has two tallies, and no time to hold before each
    let is_counted = |step: &&Step| {
        step.turns.contains(&Turn::Tally) && !step.is_only_voter && nearby.election(step).is_none()
    };
    let next = nearby.next().filter(|step| is_counted(step) && is_played(step));
    next.map_or(leg, |next| leg.before_arrival(next.at, now))
}
