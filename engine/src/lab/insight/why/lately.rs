//! Finds what was refused, ignored or ended since the last action. Nothing is pending then, so no question leads there.

use crate::{
    base::{Text, ToText},
    etcd::{
        lease, mvcc,
        raft::{self, trace::Election},
        server::{
            self,
            membership::HEALTH_INTERVAL,
            trace::{Membership, Propose, Watch},
        },
    },
    sim::{Event, Trace, World, timeline::Timeline},
};
use std::collections::BTreeSet;

/// Returns a sentence for each such decision, the oldest first. If a member has repeated one, only the newest counts.
pub(crate) fn decisions(timeline: &Timeline) -> Vec<Text> {
    let past = &timeline.moments()[..=timeline.cursor() as usize];
    let near = &past[past.len().saturating_sub(MOMENTS_MAX)..];
    let last_action = near.iter().rposition(|moment| matches!(moment.event, Event::Act { .. }));
    let traces = near[last_action.unwrap_or(0)..].iter().flat_map(|moment| &moment.traces);

    let mut seen = BTreeSet::new();
    let mut sentences = Vec::new();
    for trace in traces.rev() {
        if let Some(sentence) = sentence(timeline.world(), trace)
            && seen.insert((trace.member, trace.what.variant()))
        {
            sentences.push(sentence);
        }
    }
    sentences.reverse();
    sentences
}

#[expect(clippy::wildcard_enum_match_arm, reason = "any other decision is routine")]
fn sentence(world: &World, trace: &Trace) -> Option<Text> {
    let member = trace.member;
    match trace.server()? {
        server::Trace::Raft(raft::Trace::Election(Election::VoteIgnored { ballot, .. }))
            if ballot.lead == ballot.id =>
        {
            Some(text!(
                "{}: ignored the election of {}, because it thought that it still led (vote-lease)",
                member,
                world.name(ballot.from)
            ))
        }
        server::Trace::Raft(raft::Trace::Election(Election::VoteIgnored { ballot, .. })) => {
            Some(text!(
                "{}: ignored the election of {}, because it still heard from leader {} (vote-lease)",
                member,
                world.name(ballot.from),
                world.name(ballot.lead)
            ))
        }
        server::Trace::Membership(Membership::Unhealthy { active, needed, .. }) => Some(text!(
            "{}: a change of members needs {} {voter that has|voters that have} been \
             connected for {}, and there {4:was|were} {}",
            member,
            needed,
            HEALTH_INTERVAL,
            active
        )),
        server::Trace::Propose(Propose::Refused { .. })
        | server::Trace::Watch(Watch::WatcherCompacted { .. })
        | server::Trace::Mvcc(
            mvcc::Trace::CompactedRevision { .. } | mvcc::Trace::FutureRevision { .. },
        )
        | server::Trace::Lease(
            lease::Trace::Expired { .. } | lease::Trace::Promoted { leases: 1.., .. },
        ) => Some(member.to_text() + ": " + trace.to_text()),
        _ => None,
    }
}

/// How far back the last action is looked for.
const MOMENTS_MAX: usize = 20_000;
