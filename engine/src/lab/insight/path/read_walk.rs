//! Follows one read through the recorded moments, step by step.

#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{
    Begun, Path, Round,
    step::{PathStep, StepKind},
    trail::{Now, Sender, Trail},
};
use crate::{
    base::{Index, MachineId, Name, NodeId, Time},
    etcd::{
        raft::{self, MessageType},
        server::{self, trace as of},
        wal,
    },
    lab::insight::why::voters::halves,
    sim::{Event, Moment, MomentId, PacketKind, Peer, Trace, timeline::Timeline},
};

/// Ten times the usual.
const SLOW_FSYNC: Time = Time::from_ms(100);

/// Returns the path of a read.
pub(super) fn follow(timeline: &Timeline, begun: Begun, sender: Sender) -> Path {
    let (mut walk, mut shown) = (ReadWalk::new(begun.id, sender), Round::default());
    for now in Now::after(timeline, begun.id) {
        walk.read(now);
        if now.id <= timeline.cursor() {
            shown.clone_from(&walk.round);
        }
        if walk.trail.over {
            break;
        }
    }
    walk.trail.end(timeline, begun, shown, sender.waits(timeline.world()))
}

#[derive(Clone)]
pub(super) struct ReadWalk {
    pub trail: Trail,
    sender: Sender,
    round: Round,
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

impl ReadWalk {
    pub fn new(sent: MomentId, sender: Sender) -> ReadWalk {
        ReadWalk {
            trail: Trail::new(sent),
            sender,
            round: Round::default(),
            read_index_at: None,
            proposed_at: None,
            held: None,
            acked: Vec::new(),
            index: None,
            replying: None,
        }
    }

    pub fn read(&mut self, now: Now) {
        self.event(now);
        for trace in &now.moment.traces {
            if self.trail.connects(now, &trace.what, self.sender) {
                self.start_over();
            }
            self.trace(now, trace);
        }
    }

    fn event(&mut self, now: Now) {
        let (client, cause) = (self.sender.client, now.moment.cause);
        let me = Peer::Client(client);
        match now.moment.event {
            Event::Deliver {
                from, to: Peer::Member(member), kind: PacketKind::Request, ..
            } if from == me && cause == self.trail.sent => {
                self.round = Round { member, ..Round::default() };
                self.trail.after_cause(now, StepKind::Arrived { client, member });
            }
            Event::Deliver {
                from, to: Peer::Member(leader), kind: PacketKind::Request, ..
            } if self.passed_by(from) && self.round.member != leader => {
                let member = self.round.member;
                self.round.member = leader;
                self.trail.after_cause(now, StepKind::PassedOn { member, leader });
            }
            Event::Deliver { from: Peer::Member(leader), to, kind: PacketKind::Reply, .. }
                if self.passed_by(to) && Some(cause) == self.replying =>
            {
                let member = self.round.passed.map_or(leader, |(member, _)| member);
                self.round.member = member;
                self.replying = Some(now.id);
                self.trail.after_cause(now, StepKind::HandedBack { member, leader });
            }
            Event::Deliver {
                to: Peer::Member(leader),
                kind: PacketKind::Raft(MessageType::Prop),
                ..
            } if self.proposed_at.is_some_and(|at| cause >= at) => {
                self.append(now, leader);
            }
            Event::Deliver { from, to, kind: PacketKind::Raft(MessageType::ReadIndex), .. } => {
                self.forwarded(now, from, to);
            }
            Event::Deliver { to, from: Peer::Member(member), kind: PacketKind::Reply, .. }
                if to == me && Some(cause) == self.replying =>
            {
                self.trail.after_cause(now, StepKind::Replied { client, member });
                self.trail.over = self.index.is_some() || ends(now.moment, self.sender);
            }
            Event::Deliver {
                to, from: Peer::Member(member), kind: PacketKind::Refused, ..
            } if to == me && member == self.round.member => {
                self.trail.after_cause(now, StepKind::Refused { client, member });
            }
            Event::DiskDone { member } if member == self.round.member => self.synced(now),
            Event::Lost { from, to, kind: PacketKind::Raft(kind), why, .. } => {
                self.lost(now, kind, StepKind::Lost { from, to, why });
            }
            _ => {}
        }
        if self.trail.timer(now, self.sender) {
            self.start_over();
        }
    }

    /// Adds a slow write to the WAL that the read has waited for. The path would have a gap there.
    fn synced(&mut self, now: Now) {
        let Some(cause) = now.timeline.moment(now.moment.cause) else { return };
        let is_save = |trace: &&Trace| {
            matches!(trace.server(), Some(server::Trace::Wal(wal::Trace::Saved { .. })))
        };
        let since = cause.at.max(self.trail.before(now));
        if self.replying.is_none()
            && now.moment.at.since(since) >= SLOW_FSYNC
            && let Some(save) = cause.traces.iter().find(is_save)
        {
            self.trail.step(now, since, StepKind::Link { trace: Box::new(save.clone()) });
        }
    }

    /// Handles a lost message between members. Only heartbeats that ask for this read's quorum matter, and the answers to them.
    fn lost(&mut self, now: Now, kind: MessageType, lost: StepKind) {
        let (Some((leader, _)), StepKind::Lost { from, to, .. }) = (self.round.noted, &lost) else {
            return;
        };
        let leader = Peer::Member(leader);
        let mine = *from == leader && kind == MessageType::Heartbeat
            || *to == leader && kind == MessageType::HeartbeatResp;
        // later heartbeats ask again, so the same loss is only shown once
        let is_known = || self.trail.steps.iter().any(|step| step.what == lost);
        if !self.round.confirmed && mine && now.moment.cause >= self.noted_at() && !is_known() {
            self.trail.after_cause(now, lost);
        }
    }

    /// Starts over because the request is sent again. Nothing that happened before counts.
    fn start_over(&mut self) {
        self.round = Round::default();
        (self.read_index_at, self.index, self.replying) = (None, None, None);
        (self.held, self.proposed_at) = (None, None);
        self.acked.clear();
    }

    fn passed_by(&self, peer: Peer) -> bool {
        self.round.passed.is_some_and(|(member, _)| Peer::Member(member) == peer)
    }

    /// A leader appends the read to its log.
    fn append(&mut self, now: Now, leader: MachineId) {
        let appended = now.moment.traces.iter().find_map(|trace| {
            pick!(trace.raft()?,
            raft::Trace::Proposal(raft::trace::Proposal::EntriesAppended { first, .. }) => *first)
        });
        if let (Some(index), None) = (appended, self.round.entry) {
            self.round.entry = Some(index);
            self.trail.after_last(now, StepKind::Appended { leader, index });
        }
    }

    fn forwarded(&mut self, now: Now, from: Peer, to: Peer) {
        let member = self.round.member;
        let (Some(read_index_at), Some(context), Peer::Member(leader)) =
            (self.read_index_at, self.round.context, to)
        else {
            return;
        };
        let open = self.round.noted.is_none() && self.held.is_none() && self.index.is_none();
        if open && from == Peer::Member(member) && now.moment.cause >= read_index_at {
            self.trail.after_cause(now, StepKind::Forwarded { member, leader, context });
            self.note(now, leader);
        }
    }

    /// Handles what the leader decides about the read index request that arrives at this moment.
    fn note(&mut self, now: Now, leader: MachineId) {
        for trace in now.moment.traces.iter().filter(|trace| trace.member == leader) {
            if let Some(raft::Trace::Read(trace)) = trace.raft() {
                self.at_leader(now, leader, trace);
            }
        }
    }

    fn at_leader(&mut self, now: Now, leader: MachineId, trace: &raft::trace::Read) {
        use raft::trace::Read::{ReadHeld, ReadRequested, ReadTrusted};
        if self.round.noted.is_some() || self.round.confirmed {
            return;
        }
        match *trace {
            ReadHeld { committed, term, current, .. } if self.held.is_none() => {
                self.held = Some(leader);
                self.trail.step(
                    now,
                    now.moment.at,
                    StepKind::Held { leader, committed, term, current },
                );
            }
            ReadRequested { index, number, .. } => {
                let since = self.held.map_or(now.moment.at, |_| self.trail.before(now));
                self.held = None;
                self.round.noted = Some((leader, number));
                self.acked.clear();
                self.trail.step(now, since, StepKind::Noted { leader, index, number });
            }
            ReadTrusted { index, .. } => {
                self.held = None;
                self.round.confirmed = true;
                self.trail.step(now, now.moment.at, StepKind::Trusted { leader, index });
            }
            _ => {}
        }
    }

    fn trace(&mut self, now: Now, whole: &Trace) {
        use server::Trace::*;
        let (member, Some(trace)) = (whole.member, whole.server()) else { return };
        if let Raft(trace) = trace {
            self.raft(now, member, trace);
        }
        if member != self.round.member || self.replying.is_some() {
            return;
        }
        let here = self.trail.steps.last().is_some_and(|step| {
            step.moment == now.id
                && matches!(step.what, StepKind::Arrived { .. } | StepKind::PassedOn { .. })
        });
        let waits = self.read_index_at.is_none();
        match *trace {
            Read(of::Read::ReadServed { linearizable: false, .. }) if here => {
                self.trail.link(now, whole)
            }
            Read(ref trace) => self.server_read(now, here, trace),
            Propose(of::Propose::Refused { ref error })
                if here || error.is_of_auth() && self.index.is_some() =>
            {
                self.replying = Some(now.id);
                self.trail.after_last(now, StepKind::Denied { member, error: error.clone() });
            }
            Propose(of::Propose::ProposalWaits { request_id })
            | Forward(of::Forward::ForwardWaits { request_id })
                if here && waits =>
            {
                self.round.proposed = Some(request_id);
                self.trail.step(now, now.moment.at, StepKind::Waits { member });
            }
            Propose(of::Propose::Proposed { request_id, .. })
                if Some(request_id) == self.round.proposed =>
            {
                self.propose(now, request_id);
            }
            Forward(of::Forward::Forwarded { request_id, .. })
                if here || self.round.proposed == Some(request_id) =>
            {
                self.round.passed = Some((member, request_id));
                self.trail.link(now, whole);
            }
            Forward(of::Forward::ForwardFailedLeaderChanged { .. })
                if self.round.passed.is_some() =>
            {
                self.replying = Some(now.id);
                self.trail.after_last(now, StepKind::LeaderChanged { member });
            }
            Apply(of::Apply::Applied { index, request_id, revision, .. })
                if Some(request_id) == self.round.proposed =>
            {
                self.index = Some(index);
                self.trail.after_last(now, StepKind::Applied { member, index, revision });
            }
            _ => {}
        }
    }

    /// Handles what the member's server decides about reads. `here` is true if the read has just arrived.
    fn server_read(&mut self, now: Now, here: bool, trace: &of::Read) {
        use of::Read::*;
        let member = self.round.member;
        let waits = self.read_index_at.is_none();
        match *trace {
            ReadQueued { behind } if here && waits => {
                self.trail.step(now, now.moment.at, StepKind::Queued { member, behind });
            }
            ReadIndexAsked { context, reads } if waits => {
                self.read_index_at = Some(now.id);
                self.round.context = Some(context);
                let since = if here { now.moment.at } else { self.trail.before(now) };
                self.trail.step(now, since, StepKind::Asked { member, context, reads });
            }
            ReadProposed { request_id, .. } if here && waits => {
                self.propose(now, request_id);
            }
            ReadIndexRetried { context } if Some(context) == self.round.context => {
                self.trail.after_last(now, StepKind::AskedAgain { member });
            }
            ReadIndexKnown { context, index, applied } if Some(context) == self.round.context => {
                self.index = Some(index);
                self.trail.step(now, now.moment.at, StepKind::Known { member, index, applied });
            }
            ReadServed { applied, needed, linearizable: true } if Some(needed) == self.index => {
                self.replying = Some(now.id);
                let served = StepKind::Served { member, index: needed, applied };
                self.trail.after_last(now, served);
            }
            ReadFailedLeaderChanged { .. } if !waits && self.index.is_none() => {
                self.replying = Some(now.id);
                self.trail.after_last(now, StepKind::LeaderChanged { member });
            }
            _ => {}
        }
    }

    fn propose(&mut self, now: Now, request_id: u64) {
        let member = self.round.member;
        self.round.proposed = Some(request_id);
        self.proposed_at = Some(now.id);
        self.trail.after_last(now, StepKind::Proposed { member });
        self.append(now, member);
    }

    fn raft(&mut self, now: Now, member: MachineId, trace: &raft::Trace) {
        use raft::{
            Trace,
            trace::{Log, Read},
        };
        let me = self.round.member;
        match trace {
            Trace::Read(Read::ReadWithoutLeader { term, .. })
                if member == me && self.read_index_at.is_some() =>
            {
                self.trail.step(now, now.moment.at, StepKind::NoLeader { member, term: *term });
            }
            // the member is the leader itself, or the leader has held the read back until now
            Trace::Read(
                trace @ (Read::ReadHeld { .. }
                | Read::ReadRequested { .. }
                | Read::ReadTrusted { .. }),
            ) if self.read_index_at == Some(now.id) && member == me
                || self.held == Some(member) =>
            {
                self.at_leader(now, member, trace);
            }
            Trace::Read(Read::ReadAcknowledged { from, number, acks, voters, .. }) => {
                let Some((leader, mine)) = self.round.noted else { return };
                let counts = leader == member && *number >= mine && !self.round.confirmed;
                if counts && !self.acked.contains(from) {
                    self.acked.push(*from);
                    let mut acks = acks.clone();
                    acks.extend(&self.acked);
                    let (from, number) = (now.timeline.world().name(*from), *number);
                    let halves = halves(voters, |id| acks.contains(&id));
                    let what = StepKind::Acknowledged { from, number, halves };
                    self.trail.step(now, self.heartbeat_sent(now), what);
                }
            }
            Trace::Log(Log::CommitAdvanced { from, to, matches, .. }) => {
                // another leader may have another entry there
                let is_own = |index: &Index| {
                    let appended = StepKind::Appended { leader: member, index: *index };
                    from < index
                        && index <= to
                        && self.trail.steps.iter().any(|step| step.what == appended)
                };
                let Some(index) = self.round.entry.filter(is_own) else { return };
                let (leader, has) = (member, has(now.timeline, matches, index));
                self.trail.after_last(now, StepKind::Committed { leader, index, has });
            }
            Trace::Read(Read::ReadConfirmed { number, index, acks, .. })
                if self.round.noted == Some((member, *number)) && !self.round.confirmed =>
            {
                self.round.confirmed = true;
                let (leader, index) = (member, *index);
                let world = now.timeline.world();
                let acks = acks.iter().map(|id| world.name(*id)).collect();
                self.trail.step(now, now.moment.at, StepKind::Confirmed { leader, index, acks });
            }
            Trace::Read(Read::ReadAnswered { index, .. })
                if member == me
                    && self.round.confirmed
                    && self.index.is_none()
                    && self.replying.is_none() =>
            {
                self.trail.after_cause(now, StepKind::Answered { member, index: *index });
            }
            _ => {}
        }
    }

    /// Returns when the leader sent the heartbeat that is answered at this moment, but no time before the leader noted the read.
    fn heartbeat_sent(&self, now: Now) -> Time {
        let received = now.timeline.moment(now.moment.cause);
        let heartbeat = received.filter(|moment| {
            matches!(
                moment.event,
                Event::Deliver { kind: PacketKind::Raft(MessageType::Heartbeat), .. }
            )
        });
        let noted = now.timeline.time_of(self.noted_at());
        heartbeat.map_or(noted, |moment| now.timeline.time_of(moment.cause)).max(noted)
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
