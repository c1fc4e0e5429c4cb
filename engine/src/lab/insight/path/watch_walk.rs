//! Follows the events that a member sends to its watchers at one moment: from how the member learned of them to the clients that
//! get them.

#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{
    Begun, Followed, Path, Round,
    step::StepKind,
    trail::{Now, Trail, store_steps},
};
use crate::{
    base::MachineId,
    etcd::{
        raft::{self, trace::Log},
        server::{self, trace as of},
    },
    sim::{ClientId, Event, PacketKind, Peer, What, timeline::Timeline},
};
use std::collections::BTreeSet;

/// Returns the path of events.
pub(crate) fn follow(timeline: &Timeline, begun: Begun) -> Path {
    let Followed::Events { member, .. } = begun.what else { unreachable!("these are events") };
    let mut trail = Trail::new(begun.id);
    let mut left = Now::new(timeline, begun.id)
        .map(|now| walk_moment(&mut trail, now, member))
        .unwrap_or_default();
    for now in Now::after(timeline, begun.id) {
        if left.is_empty() {
            break;
        }
        match now.moment.event {
            Event::Deliver { from, to: Peer::Client(client), kind: PacketKind::Push, .. }
                if from == Peer::Member(member)
                    && now.moment.cause == begun.id
                    && left.remove(&client) =>
            {
                trail.step(
                    now,
                    now.timeline.time_of(begun.id),
                    StepKind::EventsArrived { client, member },
                );
            }
            Event::Lost {
                from,
                to: to @ Peer::Client(client),
                kind: PacketKind::Push,
                why,
                ..
            } if now.moment.cause == begun.id && left.remove(&client) => {
                trail.step(now, now.timeline.time_of(begun.id), StepKind::Lost { from, to, why });
            }
            _ => {}
        }
    }
    trail.over = left.is_empty();
    trail.end(timeline, begun, Round::default(), None)
}

/// Adds the steps of the moment itself. Returns the clients that will get events.
fn walk_moment(trail: &mut Trail, now: Now, member: MachineId) -> BTreeSet<ClientId> {
    let (at, since) = (now.moment.at, now.timeline.time_of(now.moment.cause));
    let mut clients = BTreeSet::new();
    let mut entry = None;
    for (place, trace) in now.moment.traces.iter().enumerate() {
        let What::Server(what) = &trace.what else { continue };
        match *what {
            server::Trace::Raft(raft::Trace::Log(Log::CommitLearned { to, .. })) => {
                trail.step(now, since, StepKind::Learned { member, index: to });
            }
            server::Trace::Raft(raft::Trace::Log(Log::CommitAdvanced {
                to, ref matches, ..
            })) => {
                let (leader, index) = (trace.member, to);
                let has = super::read_walk::has(now.timeline, matches, index);
                trail.step(now, since, StepKind::Committed { leader, index, has });
            }
            server::Trace::Apply(of::Apply::Applied { index, revision, .. }) => {
                entry = Some((place, index, revision));
            }
            server::Trace::Watch(of::Watch::CaughtUp { watchers, revision, .. }) => {
                trail.step(now, since, StepKind::CaughtUp { member, watchers, revision });
            }
            server::Trace::Watch(of::Watch::EventsSent { client, watch_id, events, revision }) => {
                if let Peer::Client(client) = client {
                    clients.insert(client);
                }
                match entry.take() {
                    // the traces after the entry also say which watchers get its events
                    Some((place, index, revision)) => {
                        trail.step(now, at, StepKind::Applied { member, index, revision });
                        store_steps(trail, now, member, &now.moment.traces[place + 1..]);
                    }
                    None if knows(trail, client, watch_id, revision) => {}
                    None => {
                        let step =
                            StepKind::Notified { member, client, watch_id, events, revision };
                        trail.step(now, at, step);
                    }
                }
            }
            _ => {}
        }
    }
    clients
}

/// Returns true if the trail already has the step of this watcher.
fn knows(trail: &Trail, whose: Peer, number: i64, at: i64) -> bool {
    trail.steps.iter().any(|step| {
        matches!(step.what, StepKind::Notified { client, watch_id, revision, .. }
            if (client, watch_id, revision) == (whose, number, at))
    })
}
