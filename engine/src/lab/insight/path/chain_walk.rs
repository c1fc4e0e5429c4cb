//! Follows a request that neither asks a quorum nor becomes an entry that changes the store. It walks along the causes of the
//! answer, and shows the decision that says most at each moment.

#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{
    Begun, Path, Round,
    step::StepKind,
    trail::{Sender, Trail},
};
use crate::{
    base::MachineId,
    lab::insight::weight::weightiest,
    sim::{Event, Moment, MomentId, PacketKind, Peer, timeline::Timeline},
};

/// Returns the path of a request, found through its answer.
pub(super) fn follow(timeline: &Timeline, begun: Begun, sender: Sender) -> Path {
    let mut trail = Trail::new(timeline, begun.id);
    let mut round = Round::default();
    for (id, moment) in trail.moments() {
        let arrived = step(&mut trail, sender, id, moment);
        if let Some(member) = arrived.filter(|_| id <= timeline.cursor()) {
            round.member = member;
        }
        if trail.over {
            break;
        }
    }

    trail.end(begun, round, sender.waits(timeline.world()))
}

/// Adds what one moment has to do with the request. Returns the member if the request arrives there.
fn step(trail: &mut Trail<'_>, sender: Sender, id: MomentId, moment: &Moment) -> Option<MachineId> {
    let (client, cause) = (sender.client, moment.cause);
    let me = Peer::Client(client);
    let mut arrived = None;
    match moment.event {
        Event::Deliver { from, to: Peer::Member(member), kind: PacketKind::Request, .. }
            if from == me && cause == trail.sent =>
        {
            trail.after_cause(id, StepKind::Arrived { client, member });
            arrived = Some(member);
        }
        Event::Lost { from, to, kind: PacketKind::Request, why, .. }
            if from == me && cause == trail.sent =>
        {
            trail.after_cause(id, StepKind::Lost { from, to, why });
        }
        _ => {}
    }
    trail.timer(id, &moment.event, sender);
    for trace in &moment.traces {
        trail.connects(id, &trace.what, sender);
        if sender.ends_with(&trace.what) && !trail.over {
            if let Event::Deliver { from: Peer::Member(member), kind: PacketKind::Reply, .. } =
                moment.event
            {
                links(trail, cause);
                trail.after_cause(id, StepKind::Replied { client, member });
            }
            trail.over = true;
        }
    }
    arrived
}

/// Adds what happened between the arrival of the request and the moment when the answer was sent.
fn links(trail: &mut Trail<'_>, answered: MomentId) {
    let timeline = trail.timeline;
    let arrived = trail.steps.last().map_or(trail.sent, |step| step.moment);
    let cause_of = |at: &MomentId| timeline.moment(*at).map(|it| it.cause).filter(|it| it < at);
    let causes = std::iter::successors(Some(answered), cause_of);
    let chain: Vec<MomentId> = causes.take_while(|at| *at >= arrived).take(LINKS).collect();
    for id in chain.into_iter().rev() {
        let Some(moment) = timeline.moment(id) else { continue };
        if let Some(trace) = weightiest(&moment.traces) {
            let since = if id == arrived { moment.at } else { trail.at(moment.cause) };
            trail.step(id, since, StepKind::Link { trace: Box::new(trace.clone()) });
        }
    }
}

/// The most links that are shown.
const LINKS: usize = 20;
