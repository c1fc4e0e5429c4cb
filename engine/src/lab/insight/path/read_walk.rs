//! Follows one read through the recorded moments, step by step.

#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{
    Begun, Path, Round,
    step::{PathStep, StepKind},
    trail::{Sender, Trail},
};
use crate::{
    base::{Index, MachineId, Name, NodeId, Time},
    etcd::{
        raft::{self, MessageType},
        server::{self, trace as of},
        wal,
    },
    lab::insight::why::voters::halves,
    sim::{Event, Moment, MomentId, PacketKind, Peer, Trace, What, timeline::Timeline},
};

/// Ten times the usual.
const SLOW_FSYNC: Time = Time::from_ms(100);

/// Returns the path of a read.
pub(super) fn follow(timeline: &Timeline, begun: Begun, sender: Sender) -> Path {
    let mut walk = ReadWalk {
        trail: Trail::new(timeline, begun.id),
        sender,
        now: Round::default(),
        shown: Round::default(),
        read_index_at: None,
        proposed_at: None,
        held: None,
        acked: Vec::new(),
        index: None,
        replying: None,
    };
    for (id, moment) in walk.trail.moments() {
        walk.event(id, moment);
        for trace in moment.traces.iter() {
            if let What::Server(what) = &trace.what {
                walk.trace(id, moment, trace.member, what);
            } else if walk.trail.connects(id, &trace.what, sender) {
                walk.start_over();
            }
        }
        if id <= timeline.cursor() {
            walk.shown.clone_from(&walk.now);
        }
        if walk.trail.over {
            break;
        }
    }

    walk.trail.end(begun, walk.shown, sender.waits(timeline.world()))
}

struct ReadWalk<'a> {
    trail: Trail<'a>,
    sender: Sender,
    now: Round,
    /// The value of `now` at the playhead.
    shown: Round,
    /// The moment when the member asked for a read index.
    read_index_at: Option<MomentId>,
    /// The moment when the read was proposed, if it goes through the log.
    proposed_at: Option<MomentId>,
    /// The leader that holds the read back until its first commit.
    held: Option<MachineId>,
    acked: Vec<NodeId>,
    index: Option<Index>,
    /// The moment when the answer was sent.
    replying: Option<MomentId>,
}

impl ReadWalk<'_> {
    fn event(&mut self, id: MomentId, moment: &Moment) {
        let (client, cause) = (self.sender.client, moment.cause);
        let me = Peer::Client(client);
        match moment.event {
            Event::Deliver {
                from, to: Peer::Member(member), kind: PacketKind::Request, ..
            } if from == me && cause == self.trail.sent => {
                self.now = Round { member, ..Round::default() };
                self.trail.after_cause(id, StepKind::Arrived { client, member });
            }
            Event::Deliver {
                from, to: Peer::Member(leader), kind: PacketKind::Request, ..
            } if self.passed_by(from) && self.now.member != leader => {
                let member = self.now.member;
                self.now.member = leader;
                self.trail.after_cause(id, StepKind::PassedOn { member, leader });
            }
            Event::Deliver { from: Peer::Member(leader), to, kind: PacketKind::Reply, .. }
                if self.passed_by(to) && Some(cause) == self.replying =>
            {
                let member = self.now.passed.map_or(leader, |(member, _)| member);
                self.now.member = member;
                self.replying = Some(id);
                self.trail.after_cause(id, StepKind::HandedBack { member, leader });
            }
            Event::Deliver {
                to: Peer::Member(leader),
                kind: PacketKind::Raft(MessageType::Prop),
                ..
            } if self.proposed_at.is_some_and(|at| cause >= at) => {
                self.append(id, moment, leader);
            }
            Event::Deliver { from, to, kind: PacketKind::Raft(MessageType::ReadIndex), .. } => {
                self.forwarded(id, moment, from, to);
            }
            Event::Deliver { to, from: Peer::Member(member), kind: PacketKind::Reply, .. }
                if to == me && Some(cause) == self.replying =>
            {
                self.trail.after_cause(id, StepKind::Replied { client, member });
                self.trail.over = self.index.is_some() || ends(moment, self.sender);
            }
            Event::Deliver {
                to, from: Peer::Member(member), kind: PacketKind::Refused, ..
            } if to == me && member == self.now.member => {
                self.trail.after_cause(id, StepKind::Refused { client, member });
            }
            Event::DiskDone { member } if member == self.now.member => self.synced(id, moment),
            Event::Lost { from, to, kind: PacketKind::Raft(kind), why, .. } => {
                self.lost(id, cause, kind, StepKind::Lost { from, to, why });
            }
            _ => {}
        }
        if self.trail.timer(id, &moment.event, self.sender) {
            self.start_over();
        }
    }

    /// Adds a slow write to the WAL that the read has waited for. The path would have a gap there.
    fn synced(&mut self, id: MomentId, moment: &Moment) {
        let Some(cause) = self.trail.timeline.moment(moment.cause) else { return };
        let is_save = |trace: &&Trace| {
            matches!(trace.server(), Some(server::Trace::Wal(wal::Trace::Saved { .. })))
        };
        let since = cause.at.max(self.trail.before());
        if self.replying.is_none()
            && moment.at.since(since) >= SLOW_FSYNC
            && let Some(save) = cause.traces.iter().find(is_save)
        {
            self.trail.step(id, since, StepKind::Link { trace: Box::new(save.clone()) });
        }
    }

    /// Handles a lost message between members. Only heartbeats that ask for this read's quorum matter, and the answers to them.
    fn lost(&mut self, id: MomentId, cause: MomentId, kind: MessageType, lost: StepKind) {
        let (Some((leader, _)), StepKind::Lost { from, to, .. }) = (self.now.noted, &lost) else {
            return;
        };
        let leader = Peer::Member(leader);
        let mine = *from == leader && kind == MessageType::Heartbeat
            || *to == leader && kind == MessageType::HeartbeatResp;
        // later heartbeats ask again, so the same loss is only shown once
        let is_known = || self.trail.steps.iter().any(|step| step.what == lost);
        if !self.now.confirmed && mine && cause >= self.noted_at() && !is_known() {
            self.trail.after_cause(id, lost);
        }
    }

    /// Starts over because the request is sent again. Nothing that happened before counts.
    fn start_over(&mut self) {
        self.now = Round::default();
        (self.read_index_at, self.index, self.replying) = (None, None, None);
        (self.held, self.proposed_at) = (None, None);
        self.acked.clear();
    }

    fn passed_by(&self, peer: Peer) -> bool {
        self.now.passed.is_some_and(|(member, _)| Peer::Member(member) == peer)
    }

    /// A leader appends the read to its log.
    fn append(&mut self, id: MomentId, moment: &Moment, leader: MachineId) {
        let appended = moment.traces.iter().find_map(|trace| {
            pick!(trace.raft()?,
            raft::Trace::Proposal(raft::trace::Proposal::EntriesAppended { first, .. }) => *first)
        });
        if let (Some(index), None) = (appended, self.now.entry) {
            self.now.entry = Some(index);
            self.trail.after_last(id, StepKind::Appended { leader, index });
        }
    }

    fn forwarded(&mut self, id: MomentId, moment: &Moment, from: Peer, to: Peer) {
        let member = self.now.member;
        let (Some(read_index_at), Some(context), Peer::Member(leader)) =
            (self.read_index_at, self.now.context, to)
        else {
            return;
        };
        let open = self.now.noted.is_none() && self.held.is_none() && self.index.is_none();
        if open && from == Peer::Member(member) && moment.cause >= read_index_at {
            self.trail.after_cause(id, StepKind::Forwarded { member, leader, context });
            self.note(id, moment, leader);
        }
    }

    /// Handles what the leader decides about the read index request that arrives at this moment.
    fn note(&mut self, id: MomentId, moment: &Moment, leader: MachineId) {
        for trace in moment.traces.iter().filter(|trace| trace.member == leader) {
            if let Some(raft::Trace::Read(trace)) = trace.raft() {
                self.at_leader(id, moment, leader, trace);
            }
        }
    }

    fn at_leader(
        &mut self,
        id: MomentId,
        moment: &Moment,
        leader: MachineId,
        trace: &raft::trace::Read,
    ) {
        use raft::trace::Read::{ReadHeld, ReadRequested, ReadTrusted};
        if self.now.noted.is_some() || self.now.confirmed {
            return;
        }
        match *trace {
            ReadHeld { committed, term, current, .. } if self.held.is_none() => {
                self.held = Some(leader);
                self.trail.step(id, moment.at, StepKind::Held { leader, committed, term, current });
            }
            ReadRequested { index, number, .. } => {
                let since = self.held.map_or(moment.at, |_| self.trail.before());
                self.held = None;
                self.now.noted = Some((leader, number));
                self.acked.clear();
                self.trail.step(id, since, StepKind::Noted { leader, index, number });
            }
            ReadTrusted { index, .. } => {
                self.held = None;
                self.now.confirmed = true;
                self.trail.step(id, moment.at, StepKind::Trusted { leader, index });
            }
            _ => {}
        }
    }

    fn trace(&mut self, id: MomentId, moment: &Moment, member: MachineId, trace: &server::Trace) {
        use server::Trace::*;
        if let Raft(trace) = trace {
            self.raft(id, moment, member, trace);
        }
        if member != self.now.member || self.replying.is_some() {
            return;
        }
        let here = self.trail.steps.last().is_some_and(|step| {
            step.moment == id
                && matches!(step.what, StepKind::Arrived { .. } | StepKind::PassedOn { .. })
        });
        let waits = self.read_index_at.is_none();
        match *trace {
            Read(ref trace) => self.server_read(id, moment, here, trace),
            Propose(of::Propose::Refused { ref error })
                if here || error.is_of_auth() && self.index.is_some() =>
            {
                self.replying = Some(id);
                self.trail.after_last(id, StepKind::Denied { member, error: error.clone() });
            }
            Propose(of::Propose::ProposalWaits { request_id })
            | Forward(of::Forward::ForwardWaits { request_id })
                if here && waits =>
            {
                self.now.proposed = Some(request_id);
                self.trail.step(id, moment.at, StepKind::Waits { member });
            }
            Propose(of::Propose::Proposed { request_id, .. })
                if Some(request_id) == self.now.proposed =>
            {
                self.propose(id, moment, request_id);
            }
            Forward(of::Forward::Forwarded { request_id, .. })
                if here || self.now.proposed == Some(request_id) =>
            {
                self.now.passed = Some((member, request_id));
            }
            Forward(of::Forward::ForwardFailedLeaderChanged { .. })
                if self.now.passed.is_some() =>
            {
                self.replying = Some(id);
                self.trail.after_last(id, StepKind::LeaderChanged { member });
            }
            Apply(of::Apply::Applied { index, request_id, .. })
                if Some(request_id) == self.now.proposed =>
            {
                self.index = Some(index);
            }
            _ => {}
        }
    }

    /// Handles what the member's server decides about reads. `here` is true if the read has just arrived.
    fn server_read(&mut self, id: MomentId, moment: &Moment, here: bool, trace: &of::Read) {
        use of::Read::*;
        let member = self.now.member;
        let waits = self.read_index_at.is_none();
        match *trace {
            ReadQueued { behind } if here && waits => {
                self.trail.step(id, moment.at, StepKind::Queued { member, behind });
            }
            ReadIndexAsked { context, reads } if waits => {
                self.read_index_at = Some(id);
                self.now.context = Some(context);
                let since = if here { moment.at } else { self.trail.before() };
                self.trail.step(id, since, StepKind::Asked { member, context, reads });
            }
            ReadProposed { request_id, .. } if here && waits => {
                self.propose(id, moment, request_id);
            }
            ReadIndexRetried { context } if Some(context) == self.now.context => {
                self.trail.after_last(id, StepKind::AskedAgain { member });
            }
            ReadIndexKnown { context, index, applied } if Some(context) == self.now.context => {
                self.index = Some(index);
                self.trail.step(id, moment.at, StepKind::Known { member, index, applied });
            }
            ReadServed { applied, needed, linearizable: true } if Some(needed) == self.index => {
                self.replying = Some(id);
                let served = StepKind::Served { member, index: needed, applied };
                self.trail.after_last(id, served);
            }
            ReadFailedLeaderChanged { .. } if !waits && self.index.is_none() => {
                self.replying = Some(id);
                self.trail.after_last(id, StepKind::LeaderChanged { member });
            }
            _ => {}
        }
    }

    fn propose(&mut self, id: MomentId, moment: &Moment, request_id: u64) {
        let member = self.now.member;
        self.now.proposed = Some(request_id);
        self.proposed_at = Some(id);
        self.trail.after_last(id, StepKind::Proposed { member });
        self.append(id, moment, member);
    }

    fn raft(&mut self, id: MomentId, moment: &Moment, member: MachineId, trace: &raft::Trace) {
        use raft::{
            Trace,
            trace::{Log, Read},
        };
        let me = self.now.member;
        match trace {
            Trace::Read(Read::ReadWithoutLeader { term, .. })
                if member == me && self.read_index_at.is_some() =>
            {
                self.trail.step(id, moment.at, StepKind::NoLeader { member, term: *term });
            }
            // the member is the leader itself, or the leader has held the read back until now
            Trace::Read(
                trace @ (Read::ReadHeld { .. }
                | Read::ReadRequested { .. }
                | Read::ReadTrusted { .. }),
            ) if self.read_index_at == Some(id) && member == me || self.held == Some(member) => {
                self.at_leader(id, moment, member, trace);
            }
            Trace::Read(Read::ReadAcknowledged { from, number, acks, voters, .. }) => {
                let Some((leader, mine)) = self.now.noted else { return };
                let counts = leader == member && *number >= mine && !self.now.confirmed;
                if counts && !self.acked.contains(from) {
                    self.acked.push(*from);
                    let mut acks = acks.clone();
                    acks.extend(&self.acked);
                    let (from, number) = (self.trail.timeline.world().name(*from), *number);
                    let halves = halves(voters, |id| acks.contains(&id));
                    let what = StepKind::Acknowledged { from, number, halves };
                    self.trail.step(id, self.heartbeat_sent(moment), what);
                }
            }
            Trace::Log(Log::CommitAdvanced { from, to, matches, .. }) => {
                let Some(index) = self.now.entry.filter(|index| from < index && index <= to) else {
                    return;
                };
                let (leader, has) = (member, has(self.trail.timeline, matches, index));
                self.trail.after_last(id, StepKind::Committed { leader, index, has });
            }
            Trace::Read(Read::ReadConfirmed { number, index, acks, .. })
                if self.now.noted == Some((member, *number)) && !self.now.confirmed =>
            {
                self.now.confirmed = true;
                let (leader, index) = (member, *index);
                let world = self.trail.timeline.world();
                let acks = acks.iter().map(|id| world.name(*id)).collect();
                self.trail.step(id, moment.at, StepKind::Confirmed { leader, index, acks });
            }
            Trace::Read(Read::ReadAnswered { index, .. })
                if member == me
                    && self.now.confirmed
                    && self.index.is_none()
                    && self.replying.is_none() =>
            {
                self.trail.after_cause(id, StepKind::Answered { member, index: *index });
            }
            _ => {}
        }
    }

    /// Returns when the leader sent the heartbeat that is answered at this moment, but no time before the leader noted the read.
    fn heartbeat_sent(&self, answer: &Moment) -> Time {
        let received = self.trail.timeline.moment(answer.cause);
        let heartbeat = received.filter(|moment| {
            matches!(
                moment.event,
                Event::Deliver { kind: PacketKind::Raft(MessageType::Heartbeat), .. }
            )
        });
        let noted = self.trail.at(self.noted_at());
        heartbeat.map_or(noted, |moment| self.trail.at(moment.cause)).max(noted)
    }

    /// Returns the moment when the leader noted the read.
    fn noted_at(&self) -> MomentId {
        let noted = |step: &&PathStep| matches!(step.what, StepKind::Noted { .. });
        self.trail.steps.iter().rev().find(noted).map_or(0, |step| step.moment)
    }
}

/// Returns the members that have an entry, as far as its leader knows.
pub(super) fn has(timeline: &Timeline, matches: &[(NodeId, Index)], index: Index) -> Vec<Name> {
    let has = matches.iter().filter(|(_, matched)| *matched >= index);
    has.map(|(id, _)| timeline.world().name(*id)).collect()
}

/// Returns true if a client's request ends in this moment.
pub(super) fn ends(moment: &Moment, sender: Sender) -> bool {
    moment.traces.iter().any(|trace| sender.ends_with(&trace.what))
}
