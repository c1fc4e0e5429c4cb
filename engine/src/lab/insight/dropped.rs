//! The entries that a member drops when a leader's entries replace them: what each one was, which client asked for it, and what
//! answer that client got.

use super::member_log::MemberLog;
use crate::{
    base::{Index, MachineId},
    etcd::{
        raft::Entry,
        server::{self, api::codec::written_id, trace::Propose},
    },
    sim::{
        ClientError, ClientId, Event, Moment, MomentId, PacketKind, Peer, RequestId, Trace, What,
        timeline::Timeline, trace,
    },
};

/// An entry that a member has dropped.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Dropped {
    pub entry: Entry,
    /// The client that asked for the entry, if there was one.
    pub client: Option<ClientId>,
    pub told: ClientOutcome,
}

/// The answer that a client got for its request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientOutcome {
    /// No answer yet.
    Nothing,
    Failed(ClientError),
    /// The client got a success. That should never happen for an entry that can be dropped.
    Done,
}

/// Returns the entries that a member drops at a moment, from an index on: the first `most` of them, and how many there are. The
/// clients' answers are those at the playhead.
pub fn dropped(
    timeline: &Timeline,
    id: MomentId,
    member: MachineId,
    from: Index,
    most: usize,
) -> (Vec<Dropped>, usize) {
    let Some(before) = id.checked_sub(1) else { return (Vec::new(), 0) };
    let world = timeline.world_at(before);
    let Some(machine) = world.machine(member) else { return (Vec::new(), 0) };
    let log = MemberLog::new(machine);
    let all = from..=log.last();
    let entries = all.clone().take(most).filter_map(|index| log.entry(index).cloned());
    let dropped = entries.map(|entry| {
        let request = asker(timeline, &entry, before);
        let told = match request.and_then(|(client, number)| timeline.outcome(client, number)) {
            None => ClientOutcome::Nothing,
            Some(Ok(_)) => ClientOutcome::Done,
            Some(Err(error)) => ClientOutcome::Failed(error.clone()),
        };
        Dropped { entry, client: request.map(|(client, _)| client), told }
    });
    (dropped.collect(), all.count())
}

/// Returns the client request that became this entry, up to a moment.
pub fn asker(
    timeline: &Timeline,
    entry: &Entry,
    before: MomentId,
) -> Option<(ClientId, RequestId)> {
    let write = written_id(entry)?;
    let takes_in = |trace: &Trace| {
        matches!(trace.what,
        What::Server(server::Trace::Propose(Propose::Proposed { request_id, .. } | Propose::ProposalWaits { request_id }))
            if request_id == write)
    };
    let from_client = |moment: &&Moment| {
        matches!(moment.event,
        Event::Deliver { from: Peer::Client(_), kind: PacketKind::Request, .. }
            if moment.traces.iter().any(takes_in))
    };
    let taken_in = timeline.moments()[..=before as usize].iter().rev().find(from_client)?;
    let sent = timeline.moment(taken_in.cause)?;
    sent.traces.iter().find_map(|trace| {
        pick!(trace.what,
        What::Client(trace::Client::RequestSent { client, request, .. }) => (client, request))
    })
}
