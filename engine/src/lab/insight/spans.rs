//! Keeps everything that lasts: the state of each member over time, open requests, and packets that took long. With these, any
//! part of the past can be shown without reading all moments before it.
//!
//! The record grows with every moment and is never rebuilt. Only a fork removes a part of it.

use super::faults::Faults;
use crate::{
    base::{MachineId, SmallMap, SmallSet, Term, Time},
    etcd::{
        raft::{
            self,
            trace::{Membership, Role},
        },
        server::{self, trace::Boot},
    },
    sim::{
        ClientId, Event, Moment, MomentId, RequestId, Trace, What,
        timeline::Timeline,
        trace::{Client, Machine, Network},
    },
};
use std::collections::BTreeMap;

/// The past, reduced to what rarely changes.
#[derive(Clone, Debug)]
pub struct Spans {
    /// The number of moments that were read.
    moments_read: MomentId,
    members: SmallMap<MachineId, Vec<Change>>,
    /// The members that are learners according to their own configuration.
    learners: SmallSet<MachineId>,
    requests: Vec<SentRequest>,
    /// Requests without an answer, as indexes into `requests`.
    open: BTreeMap<(ClientId, RequestId), usize>,
    /// The last request of each client that has sent any.
    last_requests: BTreeMap<ClientId, RequestId>,
    slow: Vec<Slow>,
    faults: Faults,
}

/// The state of a member, as seen from outside.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum MemberState {
    Follower,
    Learner,
    PreCandidate,
    Candidate,
    Leader,
    Crashed,
    /// The process ended because the member was removed from the cluster.
    Removed,
}

/// A member's state or term changed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Change {
    pub moment: MomentId,
    pub at: Time,
    pub state: MemberState,
    pub term: Term,
    pub learner: bool,
}

/// A client's request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SentRequest {
    pub client: ClientId,
    pub request: RequestId,
    /// The action that sent the request, as an index into [`Timeline::acts`].
    pub act: u32,
    pub moment: MomentId,
    pub from: Time,
    pub end: Option<Answered>,
}

/// The end of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Answered {
    pub moment: MomentId,
    pub at: Time,
    /// True if the request succeeded.
    pub ok: bool,
}

/// A packet that was in flight for longer than [`FLIGHT`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Slow {
    /// The moment when the flight ended, and its time.
    pub moment: MomentId,
    pub at: Time,
    pub sent: Time,
}

impl Spans {
    /// Reads everything that a timeline has recorded.
    pub fn new(timeline: &Timeline) -> Spans {
        let mut spans = Spans {
            moments_read: 0,
            members: SmallMap::new(),
            learners: SmallSet::new(),
            requests: Vec::new(),
            open: BTreeMap::new(),
            last_requests: BTreeMap::new(),
            slow: Vec::new(),
            faults: Faults::new(timeline.scenario()),
        };
        spans.update(timeline);
        spans
    }

    /// Reads the new moments. The moments before them cost nothing.
    pub fn update(&mut self, timeline: &Timeline) {
        let end = timeline.head() + 1;
        self.drop_from(end);
        for id in self.moments_read..end {
            if let Some(moment) = timeline.moment(id) {
                self.read_moment(timeline, id, moment);
            }
        }
        self.moments_read = end;
        self.faults.update(timeline.acts());
    }

    /// Forgets everything that was recorded from this moment on.
    pub fn drop_from(&mut self, id: MomentId) {
        if id >= self.moments_read {
            return;
        }
        self.moments_read = id;
        for changes in self.members.values_mut() {
            changes.truncate(changes.partition_point(|change| change.moment < id));
        }
        self.members.retain(|_, changes| !changes.is_empty());
        let learners = self.members.iter().filter(|(_, c)| c.last().is_some_and(|c| c.learner));
        self.learners = learners.map(|(id, _)| *id).collect();
        self.slow.truncate(self.slow.partition_point(|slow| slow.moment < id));
        self.requests.truncate(self.requests.partition_point(|sent| sent.moment < id));
        self.open.clear();
        self.last_requests.clear();
        for (at, sent) in self.requests.iter_mut().enumerate() {
            sent.end = sent.end.filter(|end| end.moment < id);
            self.last_requests.insert(sent.client, sent.request);
            if sent.end.is_none() {
                self.open.insert((sent.client, sent.request), at);
            }
        }
        self.faults.forget();
    }

    /// Returns every member that ever existed, with its changes.
    pub fn members(&self) -> &SmallMap<MachineId, Vec<Change>> {
        &self.members
    }

    /// Returns every client that has sent a request.
    pub fn clients(&self) -> impl Iterator<Item = ClientId> + '_ {
        self.last_requests.keys().copied()
    }

    /// Returns the state of a member after a moment. None before its process started for the first time.
    pub fn member_at(&self, member: MachineId, moment: MomentId) -> Option<&Change> {
        let changes = self.members.get(&member)?;
        let after = changes.partition_point(|change| change.moment <= moment);
        changes.get(after.checked_sub(1)?)
    }

    /// Returns all requests, ordered by their start.
    pub fn requests(&self) -> &[SentRequest] {
        &self.requests
    }

    /// Returns all packets that took long, ordered by their end.
    pub fn slow(&self) -> &[Slow] {
        &self.slow
    }

    /// Returns the faults of links and clocks.
    pub fn faults(&self) -> &Faults {
        &self.faults
    }

    fn read_moment(&mut self, timeline: &Timeline, id: MomentId, moment: &Moment) {
        if let Event::Act { action, request: Some((client, request)) } = moment.event {
            let (act, from) = (action, moment.at);
            self.begin(SentRequest { client, request, act, moment: id, from, end: None });
        }
        let sent = matches!(moment.event, Event::Deliver { .. } | Event::Lost { .. })
            .then_some(moment.cause);
        for trace in &moment.traces {
            self.trace(id, moment.at, trace);
        }
        let dropped = moment.traces.iter().find_map(|trace| {
            pick!(trace.what,
            What::Network(Network::PacketDropped { sent, .. }) => sent)
        });
        let sent = sent.or(dropped).and_then(|sent| timeline.moment(sent)).map(|sent| sent.at);
        if let Some(sent) = sent.filter(|sent| moment.at.since(*sent) > FLIGHT) {
            self.slow.push(Slow { moment: id, at: moment.at, sent });
        }
    }

    fn trace(&mut self, moment: MomentId, at: Time, trace: &Trace) {
        let member = trace.member;
        if let What::Client(Client::RequestBegun { client, request, command: Some(command) }) =
            trace.what
        {
            return self.add_request(client, command, request, moment, at);
        }
        // a load has no request of its own, so it ends when its last request does
        let ended = pick!(&trace.what,
            What::Client(Client::RequestEnded { client, request, error }) => (*client, *request, error.is_none()));
        let ended = ended.or(pick!(trace.what,
            What::Client(Client::CommandEnded { client, command, code }) => (client, command, code == 0)));
        if let Some((client, request, ok)) = ended {
            if let Some(sent) = self.open.remove(&(client, request)) {
                self.requests[sent].end = Some(Answered { moment, at, ok });
            }
            return;
        }
        if let Some(raft::Trace::Membership(Membership::SwitchedConfig { id, config })) =
            trace.raft()
        {
            self.learns(member, moment, at, config.learners.contains(*id));
            return;
        }
        if let What::Server(server::Trace::Boot(boot)) = &trace.what {
            let learner = matches!(boot, Boot::Restarted { learner: true, .. });
            self.learns(member, moment, at, learner);
        }
        let last = self.last(member);
        if let Some((state, term)) = becomes(&trace.what, last.as_ref()) {
            let learner = self.learners.contains(&member);
            let state = as_learner(state, learner);
            if last.is_none_or(|last| (last.state, last.term) != (state, term)) {
                self.push(member, Change { moment, at, state, term, learner });
            }
        }
    }

    /// Adds one more request of a command. The first request was recorded with the action.
    fn add_request(
        &mut self,
        client: ClientId,
        command: RequestId,
        request: RequestId,
        moment: MomentId,
        from: Time,
    ) {
        let is_first = |sent: &&SentRequest| (sent.client, sent.request) == (client, command);
        if let Some(&SentRequest { act, .. }) =
            self.requests.iter().rev().find(is_first).filter(|_| request != command)
        {
            self.begin(SentRequest { client, request, act, moment, from, end: None });
        }
    }

    fn begin(&mut self, sent: SentRequest) {
        self.last_requests.insert(sent.client, sent.request);
        self.open.insert((sent.client, sent.request), self.requests.len());
        self.requests.push(sent);
    }

    fn last(&self, member: MachineId) -> Option<Change> {
        self.members.get(&member).and_then(|changes| changes.last()).copied()
    }

    fn learns(&mut self, member: MachineId, moment: MomentId, at: Time, learner: bool) {
        let is_news =
            if learner { self.learners.insert(member) } else { self.learners.remove(&member) };
        let Some(last) = self.last(member).filter(|_| is_news) else { return };
        let state = as_learner(last.state, learner);
        self.push(member, Change { moment, at, state, learner, ..last });
    }

    /// Adds a change. If a member changes twice in one moment, only the last change is kept.
    fn push(&mut self, member: MachineId, change: Change) {
        let changes = self.members.get_or_default(member);
        if changes.last().is_some_and(|last| last.moment == change.moment) {
            changes.pop();
        }
        let same = |last: &Change| {
            (last.state, last.term, last.learner) == (change.state, change.term, change.learner)
        };
        if !changes.last().is_some_and(same) {
            changes.push(change);
        }
    }
}

/// Returns the state and term that a member has after a decision. None if the decision changes neither.
fn becomes(what: &What, last: Option<&Change>) -> Option<(MemberState, Term)> {
    let term = last.map_or(0, |last| last.term);
    match what {
        What::Machine(Machine::Died(server::Fatal::Removed)) => Some((MemberState::Removed, term)),
        What::Machine(Machine::Died(_)) => Some((MemberState::Crashed, term)),
        // a removed member's process loses its cache too when it ends, but the member stays removed
        What::Machine(Machine::CrashLost { .. } | Machine::Exited) => last
            .filter(|last| last.state != MemberState::Removed)
            .map(|last| (MemberState::Crashed, last.term)),
        // raft only reports its start with the first tick, and a bootstrap is term 1
        What::Server(server::Trace::Boot(boot)) => match boot {
            Boot::Booted { .. } => Some((MemberState::Follower, 1)),
            Boot::Joining => Some((MemberState::Follower, 0)),
            Boot::Restarted { term, .. } | Boot::ForcedAlone { term, .. } => {
                Some((MemberState::Follower, *term))
            }
        },
        What::Server(server::Trace::Raft(raft::Trace::Role(role))) => match role {
            Role::NewRaft { term, .. } | Role::BecameFollower { term, .. } => {
                Some((MemberState::Follower, *term))
            }
            Role::BecamePreCandidate { term, .. } => Some((MemberState::PreCandidate, *term)),
            Role::BecameCandidate { term, .. } => Some((MemberState::Candidate, *term)),
            Role::BecameLeader { term, .. } => Some((MemberState::Leader, *term)),
            Role::HigherTerm { .. }
            | Role::LowerTerm { .. }
            | Role::OldLeaderAnswered { .. }
            | Role::LeaderFollowed { .. }
            | Role::LeaderForgotten { .. }
            | Role::ForgetLeaderIgnored
            | Role::QuorumChecked { .. }
            | Role::SteppedDown { .. } => None,
        },
        What::Server(_) | What::Client(_) | What::Network(_) | What::Machine(_) => None,
    }
}

/// Turns a follower without a vote into a learner, and a learner with a vote into a follower. Other states stay the same.
fn as_learner(state: MemberState, learner: bool) -> MemberState {
    let follower = if learner { MemberState::Learner } else { MemberState::Follower };
    if matches!(state, MemberState::Follower | MemberState::Learner) { follower } else { state }
}

/// Most packets arrive within this time. Slower packets have a list of their own.
pub const FLIGHT: Time = Time::from_ms(100);
