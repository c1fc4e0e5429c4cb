//! The chain of causes of a moment, back to an action or to the start. Most moments are caused by an earlier moment. But a
//! timeout is caused by something that did *not* happen. Then the chain continues with the last message that arrived, and with
//! the action that silenced its sender.

use super::path::{StepKind, begun_at, follow};
use crate::{
    base::{MachineId, Time},
    etcd::raft::{
        self, MessageType,
        trace::{Election, Role},
    },
    sim::{
        Event, Moment, MomentId, PacketKind, Peer, Trace, clock_after,
        timeline::{Act, Timeline},
    },
};

/// One link of the chain.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cause {
    pub moment: MomentId,
    pub silence: Option<Silence>,
}

/// A member got no more messages from another. The link's moment is the one at which the last message arrived.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Silence {
    /// The member that waited, and the member that it waited for.
    pub member: MachineId,
    pub of: MachineId,
    /// When the last message arrived.
    pub since: Time,
}

/// Returns the causes of a moment, from the nearest to the first, without the moment itself.
pub fn causes(timeline: &Timeline, id: MomentId) -> Vec<Cause> {
    let (mut chain, mut at) = (Vec::new(), id);
    // a tick is caused by the tick before it, even if that earlier tick also brought a timeout
    let mut ticks = false;
    while let Some(moment) = timeline.moment(at) {
        let ticked = std::mem::replace(&mut ticks, matches!(moment.event, Event::Tick { .. }));
        if let Some((silence, action)) = silence(timeline, at, moment).filter(|_| !ticked) {
            chain.push(silence);
            chain.push(Cause { moment: action, silence: None });
            break;
        }
        let next = lost_on_its_way(timeline, at, moment).unwrap_or(moment.cause);
        if next == at {
            break;
        }
        chain.push(Cause { moment: next, silence: None });
        at = next;
    }
    chain
}

/// Returns the silence behind a member's timeout, and the moment of the action that caused the silence.
fn silence(timeline: &Timeline, id: MomentId, moment: &Moment) -> Option<(Cause, MomentId)> {
    use MessageType::{App, AppResp, Heartbeat, HeartbeatResp};
    let Event::Tick { member } = moment.event else { return None };
    // a follower waits for its leader's messages, and a leader for the answers to them
    let awaited = moment.traces.iter().filter_map(Trace::raft).find_map(|raft| {
        let of_follower = pick!(raft,
            raft::Trace::Election(Election::ElectionTimeout { .. }) => [App, Heartbeat]);
        let of_leader =
            pick!(raft, raft::Trace::Role(Role::SteppedDown { .. }) => [AppResp, HeartbeatResp]);
        of_follower.or(of_leader)
    })?;
    let first = id.saturating_sub(SEARCHED);
    let (last_arrival, of, sent) = (first..id).rev().find_map(|at| {
        let moment = timeline.moment(at)?;
        pick!(moment.event,
            Event::Deliver { from: Peer::Member(from), to, kind: PacketKind::Raft(kind), .. }
                if to == Peer::Member(member) && awaited.contains(&kind) => (at, from, moment.cause))
    })?;
    // messages in flight still arrived, so the action came after the last message was sent
    let acts = timeline.acts();
    let acts = &acts[..acts.partition_point(|act| act.moment < id)];
    let mut since = acts[acts.partition_point(|act| act.moment <= sent)..].iter();
    let silencing = since.find(|act| act.action.silences(of, member));
    let action = silencing.or_else(|| stopped_clock(acts, of))?;
    let since = timeline.moment(last_arrival)?.at;
    let silence = Some(Silence { member, of, since });
    Some((Cause { moment: last_arrival, silence }, action.moment))
}

/// Returns the action that stopped a member's clock, if the clock is still stopped. Such a member sends no heartbeats, but it
/// still answers, so the last message from it may be newer than the action.
fn stopped_clock(acts: &[Act], member: MachineId) -> Option<&Act> {
    let rate = |act: &&Act| clock_after(member, 1, &act.action) != 1;
    acts.iter().rfind(rate).filter(|act| clock_after(member, 1, &act.action) == 0)
}

/// Returns the moment at which the request of a client that gives up was last lost, if it was.
fn lost_on_its_way(timeline: &Timeline, id: MomentId, moment: &Moment) -> Option<MomentId> {
    let Event::Timeout { client, request } = moment.event else { return None };
    let sends_it = |at: &MomentId| {
        timeline.moment(*at).and_then(|it| it.event.request()) == Some((client, request))
    };
    let begun =
        timeline.acts().iter().rev().map(|act| act.moment).filter(|at| *at < id).find(sends_it)?;
    let path = follow(timeline, begun_at(timeline, begun)?);
    let lost = path.steps.iter().rfind(|step| matches!(step.what, StepKind::Lost { .. }));
    lost.map(|step| step.moment).filter(|at| *at < id)
}

/// How many moments are searched for the last message.
const SEARCHED: MomentId = 20_000;
