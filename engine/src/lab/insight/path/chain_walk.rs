//! Follows a request that neither asks a quorum nor becomes an entry that changes the store. It walks along the causes of the
//! answer, and shows the decision that says most at each moment.

#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{
    Begun, Path, Round,
    step::StepKind,
    trail::{Now, Sender, Trail},
};
use crate::{
    base::MachineId,
    lab::insight::weight::weightiest,
    sim::{Event, MomentId, PacketKind, Peer, timeline::Timeline},
};

/// Returns the path of a request, found through its answer.
pub(super) fn follow(timeline: &Timeline, begun: Begun, sender: Sender) -> Path {
    let mut trail = Trail::new(begun.id);
    let mut round = Round::default();
    for now in Now::after(timeline, begun.id) {
        let arrived = step(&mut trail, sender, now);
        if let Some(member) = arrived.filter(|_| now.id <= timeline.cursor()) {
            round.member = member;
        }
        if trail.over {
            break;
        }
    }

    trail.end(timeline, begun, round, sender.waits(timeline.world()))
}

/// Adds what one moment has to do with the request. Returns the member if the request arrives there.
fn step(trail: &mut Trail, sender: Sender, now: Now) -> Option<MachineId> {
    let (client, cause) = (sender.client, now.moment.cause);
    let me = Peer::Client(client);
    let mut arrived = None;
    match now.moment.event {
        Event::Deliver { from, to: Peer::Member(member), kind: PacketKind::Request, .. }
            if from == me && cause == trail.sent =>
        {
            trail.after_cause(now, StepKind::Arrived { client, member });
            arrived = Some(member);
        }
        Event::Lost { from, to, kind: PacketKind::Request, why, .. }
            if from == me && cause == trail.sent =>
        {
            trail.after_cause(now, StepKind::Lost { from, to, why });
        }
        _ => {}
    }
    trail.timer(now, sender);
    for trace in &now.moment.traces {
        trail.connects(now, &trace.what, sender);
        if sender.ends_with(&trace.what) && !trail.over {
            if let Event::Deliver { from: Peer::Member(member), kind: PacketKind::Reply, .. } =
                now.moment.event
            {
                links(trail, now.timeline, cause);
                trail.after_cause(now, StepKind::Replied { client, member });
            }
            trail.over = true;
        }
    }
    arrived
}

/// Adds what happened between the arrival of the request and the moment when the answer was sent.
fn links(trail: &mut Trail, timeline: &Timeline, answered: MomentId) {
    let arrived = trail.steps.last().map_or(trail.sent, |step| step.moment);
    let cause_of = |at: &MomentId| timeline.moment(*at).map(|it| it.cause).filter(|it| it < at);
    let causes = std::iter::successors(Some(answered), cause_of);
    let chain: Vec<MomentId> = causes.take_while(|at| *at >= arrived).take(LINKS).collect();
    for id in chain.into_iter().rev() {
        let Some(now) = Now::new(timeline, id) else { continue };
        if let Some(trace) = weightiest(&now.moment.traces) {
            let since =
                if id == arrived { now.moment.at } else { now.timeline.time_of(now.moment.cause) };
            trail.step(now, since, StepKind::Link { trace: Box::new(trace.clone()) });
        }
    }
}

/// The most links that are shown.
const LINKS: usize = 20;
