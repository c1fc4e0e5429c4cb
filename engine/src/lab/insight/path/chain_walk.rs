//! Follows a request that neither asks a quorum nor becomes an entry that changes the store. It walks along the causes of the
//! answer, and shows the decision that says most at each moment.

#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{Begun, Followed, Path, Round, step::StepKind, trail::Trail};
use crate::{
    lab::insight::{weight::weightiest, why::read},
    sim::{
        ClientId, Event, Moment, MomentId, PacketKind, Peer, RequestId, What, timeline::Timeline,
        trace::Client as ClientTrace,
    },
};

/// Returns the path of a request, found through its answer.
pub(crate) fn follow(timeline: &Timeline, begun: Begun) -> Path {
    let Followed::Request { client, number, .. } = begun.what else {
        unreachable!("only a request is followed by its answer")
    };
    let mut trail = Trail::new(timeline, begun.id);
    let mut round = Round::default();
    for (id, moment) in trail.moments() {
        let arrived = step(&mut trail, (client, number), id, moment);
        if let Some(member) = arrived.filter(|_| id <= timeline.cursor()) {
            round.member = member;
        }
        if trail.over {
            break;
        }
    }
    let world = timeline.world();
    let waiting = world.client(client).filter(|client| client.requests.contains_key(&number));
    let waits = waiting.map(|client| read::waits(world, client, number));
    trail.end(begun, round, waits)
}

/// Adds what one moment has to do with the request. Returns the member if the request arrives there.
fn step(
    trail: &mut Trail<'_>,
    (client, number): (ClientId, RequestId),
    id: MomentId,
    moment: &Moment,
) -> Option<crate::base::MachineId> {
    let (me, cause) = (Peer::Client(client), moment.cause);
    let mine = |of: ClientId, request: RequestId| (of, request) == (client, number);
    let mut arrived = None;
    match moment.event {
        Event::Deliver { from, to: Peer::Member(member), kind: PacketKind::Request, .. }
            if from == me && cause == trail.sent =>
        {
            trail.step(id, trail.at(cause), StepKind::Arrived { client, member });
            arrived = Some(member);
        }
        Event::Lost { from, to, kind: PacketKind::Request, why, .. }
            if from == me && cause == trail.sent =>
        {
            trail.step(id, trail.at(cause), StepKind::Lost { from, to, why });
        }
        Event::Retry { client: of, request } if mine(of, request) => {
            trail.step(id, trail.before(), StepKind::Retried { client });
            trail.sent = id;
        }
        Event::Timeout { client: of, request } if mine(of, request) => {
            trail.step(id, trail.before(), StepKind::GaveUp { client });
            trail.over = true;
        }
        _ => {}
    }
    for trace in moment.traces.iter() {
        match trace.what {
            What::Client(ClientTrace::RequestSent { client: of, request, member })
                if mine(of, request) && trail.sent != id =>
            {
                trail.step(id, trail.before(), StepKind::Connected { client, member });
                trail.sent = id;
            }
            What::Client(ClientTrace::RequestEnded { client: of, request, .. })
                if mine(of, request) && !trail.over =>
            {
                if let Event::Deliver {
                    from: Peer::Member(member), kind: PacketKind::Reply, ..
                } = moment.event
                {
                    links(trail, cause);
                    trail.step(id, trail.at(cause), StepKind::Replied { client, member });
                }
                trail.over = true;
            }
            _ => {}
        }
    }
    arrived
}

/// Adds what happened between the arrival of the request and the moment when the answer was sent.
fn links(trail: &mut Trail<'_>, answered: MomentId) {
    let timeline = trail.timeline;
    let arrived = trail.steps.last().map_or(trail.sent, |step| step.moment);
    let mut chain = Vec::new();
    let mut at = answered;
    while at >= arrived && chain.len() < LINKS {
        chain.push(at);
        match timeline.moment(at).map(|moment| moment.cause).filter(|cause| *cause < at) {
            Some(cause) => at = cause,
            None => break,
        }
    }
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
