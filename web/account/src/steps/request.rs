//! Follows the newest request, and finds the end of every request of the visitor.
//!
//! These are the steps of the engine's stories that show between members. A story searches the
//! recording in both directions, but this has to decide at once. So where the decisions leave open
//! whose entry is meant, it leaves a step out.

#![expect(clippy::wildcard_enum_match_arm, reason = "it follows one request")]

use super::{Discard, StepKind, reader::Findings};
use crate::decisions::member::applied_entries;
use engine::{
    base::{ClientId, Index, MachineId, NONE, NOWHERE, RequestId},
    etcd::{
        raft::{
            self, MessageType,
            trace::{Log, Proposal, Role},
        },
        server::{
            self, Request,
            trace::{Apply, Database, Forward, Fsync, Leader, Membership, Propose, Read},
        },
    },
    lab::script::TERMINAL,
    sim::{
        Action, Event, Moment, MomentId, PacketKind, Peer,
        trace::{Client, Trace, What},
    },
};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Default)]
pub(super) struct RequestReader {
    newest: Option<(ClientId, RequestId)>,
    is_brief: bool,
    attempt: Attempt,
    /// The members that know a leader, and whether each is that leader.
    led: BTreeMap<MachineId, bool>,
    /// The open requests that belong to no command, so that no command's end reports them.
    bare: BTreeSet<(ClientId, RequestId)>,
}

/// The newest request at the member that it was last sent to.
#[derive(Clone, Default)]
struct Attempt {
    member: MachineId,
    phase: Phase,
    /// The ID in its entry, or the context of its round of ReadIndex.
    proposal: Option<u64>,
    context: Option<u64>,
    /// Its entry, until the member has that in its WAL, and then in its database.
    unsynced: Option<Index>,
    unflushed: Option<Index>,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Phase {
    #[default]
    Unknown,
    Sent(MomentId),
    /// Only during the moment in which it arrives.
    Arrived,
    /// A member that has just lost its leadership passes it on once more.
    Forwarded(MomentId, MachineId),
    Appended {
        leader: MachineId,
        index: Index,
    },
    /// It waits for the next round of ReadIndex.
    Queued,
    AskedIndex(MomentId),
    Confirming {
        leader: MachineId,
        number: u64,
    },
    KnowsIndex(Index),
}

impl RequestReader {
    pub fn begin(&mut self, action: &Action, request: Option<(ClientId, RequestId)>) {
        if request.is_none() {
            return;
        }
        if matches!(action, Action::Request { .. }) {
            self.bare.extend(request);
        }

        // a load is one step
        self.newest = action.request().and(request);
        self.attempt = Attempt::default();
        self.is_brief = !matches!(
            action.request(),
            Some(Request::Put(_) | Request::DeleteRange(_) | Request::Txn(_) | Request::Range(_))
        );
    }

    /// Returns true if the newest request's way through Raft is only one step.
    pub fn is_brief(&self) -> bool {
        self.is_brief
    }

    pub fn read(&mut self, id: MomentId, moment: &Moment, found: &mut Findings) {
        for trace in &moment.traces {
            match trace.what {
                What::Client(ref decision) => found.extend(self.read_client(id, decision)),
                What::Server(
                    server::Trace::Boot(_)
                    | server::Trace::Leader(Leader::LeaderChanged { lead: NONE, .. }),
                ) => _ = self.led.remove(&trace.member),
                What::Server(server::Trace::Leader(Leader::LeaderChanged { id, lead, .. })) => {
                    _ = self.led.insert(trace.member, id == lead)
                }
                _ => {}
            }
        }

        let Some((client, _)) = self.newest else { return };
        let attempt = &mut self.attempt;
        if attempt.phase == Phase::Sent(moment.cause)
            && delivers(moment, Peer::Client(client), PacketKind::Request)
            && moment.event.member() == Some(attempt.member)
        {
            attempt.phase = Phase::Arrived;
        }

        for trace in &moment.traces {
            let What::Server(decision) = &trace.what else { continue };
            let kind = match decision {
                server::Trace::Raft(decision) => {
                    attempt.read_raft(moment, id, trace.member, decision)
                }
                _ if trace.member != attempt.member => None,
                server::Trace::Read(decision) if !matches!(decision, Read::ReadProposed { .. }) => {
                    attempt.read_round(id, decision, self.led.get(&trace.member).copied())
                }
                _ => attempt.read_write(moment, id, decision),
            };
            if self.is_brief
                && trace.member == attempt.member
                && matches!(kind, Some(StepKind::Forwarded | StepKind::Appended { .. }))
                && attempt.proposal.is_some()
            {
                found.push((trace.member, StepKind::Proposed));
            }
            found.extend(kind.map(|kind| (trace.member, kind)));
        }
        if attempt.phase == Phase::Arrived {
            attempt.phase = Phase::Unknown;
        }
    }

    fn read_client(&mut self, id: MomentId, decision: &Client) -> Option<(MachineId, StepKind)> {
        let (client, request, is_ok) = match *decision {
            Client::RequestSent { client, request, member }
                if self.newest == Some((client, request)) =>
            {
                self.attempt = Attempt { member, phase: Phase::Sent(id), ..Attempt::default() };
                return Some((member, StepKind::Sent { client }));
            }
            Client::CommandEnded { client, command, code } => (client, command, code == 0),
            Client::RequestEnded { client, request, ref error }
                if self.bare.remove(&(client, request)) =>
            {
                (client, request, error.is_none())
            }
            _ => return None,
        };

        let is_newest = self.newest == Some((client, request));
        let member = if is_newest { self.attempt.member } else { NOWHERE };
        if !is_ok {
            return Some((member, StepKind::Failed { client }));
        }
        (is_newest || client == TERMINAL).then_some((member, StepKind::Answered { client }))
    }
}

impl Attempt {
    /// Reads what the request's own member decides about its entry.
    fn read_write(
        &mut self,
        moment: &Moment,
        id: MomentId,
        decision: &server::Trace,
    ) -> Option<StepKind> {
        let has_arrived = self.phase == Phase::Arrived;
        match *decision {
            server::Trace::Propose(Propose::ProposalWaits { request_id }) if has_arrived => {
                self.proposal = Some(request_id);
                Some(StepKind::NoLeader)
            }
            server::Trace::Forward(Forward::Forwarded { .. }) if has_arrived => {
                Some(StepKind::Forwarded)
            }
            server::Trace::Propose(Propose::Proposed { request_id, .. })
            | server::Trace::Read(Read::ReadProposed { request_id, .. })
            | server::Trace::Membership(Membership::ConfChangeProposed { request_id, .. })
                if has_arrived || self.proposal == Some(request_id) =>
            {
                self.proposal = Some(request_id);
                self.propose(moment, id, self.member)
            }
            server::Trace::Fsync(Fsync::ReleasedByFsync { stable, .. }) => {
                Some(StepKind::Synced { index: self.unsynced.take_if(|index| *index <= stable)? })
            }
            server::Trace::Apply(Apply::Applied { index, request_id, .. })
                if self.proposal == Some(request_id) =>
            {
                self.proposal = None;
                self.unflushed = Some(index);
                Some(StepKind::Applied {
                    index,
                    revision: applied_entries(moment).find(|it| it.index == index)?.made,
                })
            }
            server::Trace::Database(Database::BatchCommitted { index: last, .. }) => {
                Some(StepKind::Flushed { index: self.unflushed.take_if(|index| *index <= last)? })
            }
            server::Trace::Boot(_) => {
                *self = Attempt { member: self.member, ..Attempt::default() };
                None
            }
            _ => None,
        }
    }

    /// Returns what a member's Raft does with the proposal, if that's the only one of the moment.
    fn propose(&mut self, moment: &Moment, id: MomentId, member: MachineId) -> Option<StepKind> {
        self.phase = Phase::Unknown;
        let mut proposals = moment
            .traces
            .iter()
            .filter_map(Trace::raft)
            .filter(|it| matches!(it, raft::Trace::Proposal(_)));
        let (Some(raft::Trace::Proposal(only)), None) = (proposals.next(), proposals.next()) else {
            return None;
        };
        match *only {
            Proposal::ProposalForwarded { .. } => {
                self.phase = Phase::Forwarded(id, member);
                Some(StepKind::Forwarded)
            }
            Proposal::EntriesAppended { first: index, .. } => {
                self.phase = Phase::Appended { leader: member, index };
                self.unsynced = Some(index);
                Some(StepKind::Appended { index })
            }
            Proposal::ProposalDuringTransfer { .. } => Some(StepKind::Discarded(Discard::Handover)),
            Proposal::ProposalWithoutLeader { .. } => Some(StepKind::Discarded(Discard::NoLeader)),
            Proposal::UncommittedTooLarge { .. } => Some(StepKind::Discarded(Discard::TooLarge)),
            Proposal::ForwardingDisabled { .. } => None,
        }
    }

    /// Reads what the request's own member decides about reads.
    fn read_round(
        &mut self,
        id: MomentId,
        decision: &Read,
        is_leader: Option<bool>,
    ) -> Option<StepKind> {
        match (decision, self.phase) {
            (Read::ReadServed { linearizable: false, .. }, Phase::Arrived) => {
                Some(StepKind::ServedLocally)
            }
            (Read::ReadQueued { .. }, Phase::Arrived) => {
                self.phase = Phase::Queued;
                None
            }
            (&Read::ReadIndexAsked { context, .. }, Phase::Arrived | Phase::Queued) => {
                self.context = Some(context);
                self.phase = Phase::AskedIndex(id);
                match is_leader {
                    None => Some(StepKind::NoLeader),
                    Some(false) => Some(StepKind::AsksReadIndex),
                    Some(true) => None,
                }
            }
            (&Read::ReadIndexKnown { context, index, applied }, _)
                if self.context == Some(context) =>
            {
                self.phase = Phase::KnowsIndex(index);
                (applied < index).then_some(StepKind::Behind { index })
            }
            (&Read::ReadServed { needed, linearizable: true, .. }, Phase::KnowsIndex(index))
                if needed == index =>
            {
                self.phase = Phase::Unknown;
                Some(StepKind::Served { index })
            }
            _ => None,
        }
    }

    /// Reads a decision of any member's Raft.
    fn read_raft(
        &mut self,
        moment: &Moment,
        id: MomentId,
        member: MachineId,
        decision: &raft::Trace,
    ) -> Option<StepKind> {
        use raft::trace::Read::{ReadConfirmed, ReadRequested, ReadTrusted};
        let brings = |from, kind| delivers(moment, Peer::Member(from), PacketKind::Raft(kind));
        match (decision, self.phase) {
            (raft::Trace::Proposal(_), Phase::Forwarded(sent, from))
                if moment.cause == sent && brings(from, MessageType::Prop) =>
            {
                self.propose(moment, id, member)
            }
            (
                &raft::Trace::Log(Log::CommitAdvanced { to, .. }),
                Phase::Appended { leader, index },
            ) if member == leader && to >= index => {
                self.phase = Phase::Unknown;
                Some(StepKind::Committed { index })
            }
            // from here on, its index may have another entry
            (
                raft::Trace::Role(Role::BecameLeader { .. }),
                Phase::Appended { .. } | Phase::Confirming { .. },
            ) => {
                self.phase = Phase::Unknown;
                self.unsynced = None;
                None
            }
            (raft::Trace::Read(decision), Phase::AskedIndex(asked))
                if id == asked
                    || moment.cause >= asked && brings(self.member, MessageType::ReadIndex) =>
            {
                match *decision {
                    ReadRequested { index, number, .. } => {
                        self.phase = Phase::Confirming { leader: member, number };
                        Some(StepKind::Confirming { index })
                    }
                    ReadTrusted { index, .. } => Some(StepKind::Trusted { index }),

                    _ => None,
                }
            }
            (&raft::Trace::Read(ReadConfirmed { index, number, .. }), phase)
                if phase == Phase::Confirming { leader: member, number } =>
            {
                Some(StepKind::Confirmed { index })
            }
            _ => None,
        }
    }
}

fn delivers(moment: &Moment, sender: Peer, wanted: PacketKind) -> bool {
    matches!(moment.event, Event::Deliver { from, kind, .. } if from == sender && kind == wanted)
}
