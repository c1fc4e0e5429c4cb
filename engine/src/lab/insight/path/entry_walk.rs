//! Follows a write step by step: from the client that sent it, or the lessor that ends a lease, into the log, onto the disks of a
//! quorum, and into the store.

#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{
    Begun, Followed, Path, Round,
    read_walk::{ends, has},
    step::{PathStep, StepKind},
    trail::{Now, Sender, Trail, store_steps},
};
use crate::{
    base::{Index, MachineId, SmallSet},
    etcd::{
        lease,
        raft::{
            self, MessageType,
            trace::{Append, Log, Proposal},
        },
        server::{self, api::codec::written_id, trace as of},
        wal,
    },
    lab::insight::{Answer, Question, fate::fate, why::answer::answer},
    sim::{
        Event, Moment, MomentId, PacketKind, Peer, Trace, What, timeline::Timeline, trace::Client,
    },
};
use std::ops::RangeInclusive;

/// Returns the path of a request that becomes a log entry, or of a lease that its leader revokes.
pub(crate) fn follow(timeline: &Timeline, begun: Begun) -> Path {
    let (sender, member) = match begun.what {
        Followed::Request { client, number, .. } => (Some(Sender { client, number }), None),
        Followed::Expiry { leader, .. } => (None, Some(leader)),
        Followed::Events { member, .. } => (None, Some(member)),
    };
    let mut walk = EntryWalk { member, looks_ahead: true, ..EntryWalk::new(begun.id, sender) };
    if let (&Followed::Expiry { leader, lease }, Some(now)) =
        (&begun.what, Now::new(timeline, begun.id))
    {
        walk.expire(now, leader, lease);
    }

    // the values that identify its messages, as of the playhead
    let mut shown = Round::default();
    for now in Now::after(timeline, begun.id) {
        walk.read(now);
        if now.id <= timeline.cursor() {
            shown = walk.round();
        }
        if walk.trail.over {
            break;
        }
    }
    if walk.member.is_none() && shown.proposed.is_none() {
        shown.proposed = walk.late_proposal(timeline);
    }

    let waits = walk.waits(timeline);
    let path = walk.trail.end(timeline, begun, shown, waits);
    Path { fate: fate(timeline, &path), ..path }
}

#[derive(Clone)]
pub(super) struct EntryWalk {
    pub trail: Trail,
    /// It may search later moments and the logs for its entry.
    looks_ahead: bool,
    /// The client's request. None for a lease that expired.
    sender: Option<Sender>,
    /// The member that received the request and will answer it.
    member: Option<MachineId>,
    request_id: Option<u64>,
    index: Option<Index>,
    /// The leader that appended the entry.
    leader: Option<MachineId>,
    /// The moment when the leader started to write the entry to its disk, and the number of bytes.
    saved: Option<(MomentId, u64)>,
    /// The members whose logs have the entry. An index alone isn't enough, because another entry may have the same index.
    holders: SmallSet<MachineId>,
    /// The followers that reported the entry as on disk.
    matched: SmallSet<MachineId>,
    committed: bool,
    /// The moment when the answer was sent.
    replying: Option<MomentId>,
    /// The moment when a member last passed the proposal on, until that arrives.
    forwarded: Option<MomentId>,
}

impl EntryWalk {
    pub fn new(sent: MomentId, sender: Option<Sender>) -> EntryWalk {
        EntryWalk {
            trail: Trail::new(sent),
            looks_ahead: false,
            sender,
            member: None,
            request_id: None,
            index: None,
            leader: None,
            saved: None,
            holders: SmallSet::new(),
            matched: SmallSet::new(),
            committed: false,
            replying: None,
            forwarded: None,
        }
    }

    fn round(&self) -> Round {
        let (member, proposed) = (self.member.unwrap_or_default(), self.request_id);
        let entry = self.leader.and(self.index);
        Round { member, proposed, entry, ..Round::default() }
    }

    /// Returns the ID of a write that reached its member after the client had given up. The path has
    /// ended by then, but the member proposes the write anyway, so it isn't lost.
    fn late_proposal(&self, timeline: &Timeline) -> Option<u64> {
        use of::Propose::{ProposalWaits, Proposed};
        let sent = self.trail.sent;
        let client = Peer::Client(self.sender?.client);
        // without a connection, nothing was sent, and the search would never end early
        timeline
            .moment(sent)?
            .traces
            .iter()
            .find(|it| matches!(it.what, What::Client(Client::RequestSent { .. })))?;

        let since = timeline.moments().get(sent as usize..=timeline.cursor() as usize)?;
        let end_of_trip = since.iter().find(|moment| {
            let (Event::Deliver { from, kind, .. } | Event::Lost { from, kind, .. }) = moment.event
            else {
                return false;
            };
            moment.cause == sent && from == client && matches!(kind, PacketKind::Request)
        })?;
        end_of_trip.traces.iter().find_map(|trace| match *trace.server()? {
            server::Trace::Propose(Proposed { request_id, .. } | ProposalWaits { request_id }) => {
                Some(request_id)
            }
            _ => None,
        })
    }

    /// Returns why the entry isn't committed yet. None if it is, if no leader has appended it, or if the playhead is in the past.
    fn waits(&self, timeline: &Timeline) -> Option<Answer> {
        let (leader, index) = (self.leader?, self.index?);
        let at_end = timeline.cursor() == timeline.head();
        (at_end && !self.committed)
            .then(|| answer(timeline.world(), &Question::Entry { leader, index }))
    }

    /// Adds the steps of the moment in which the leader's lessor finds the expired lease and proposes to revoke it.
    fn expire(&mut self, now: Now, leader: MachineId, lease: lease::LeaseId) {
        for trace in &now.moment.traces {
            match trace.what {
                What::Server(server::Trace::Lease(lease::Trace::Expired { id: of, since }))
                    if of == lease =>
                {
                    self.trail.step(now, now.moment.at, StepKind::Expired { leader, lease, since });
                }
                What::Server(server::Trace::Publish(of::Publish::OwnProposed {
                    request_id,
                    own: server::ServerRequest::Revoke(of),
                })) if of == lease => self.hand(now, leader, request_id),
                _ => {}
            }
        }
        self.traces(now);
    }

    pub fn read(&mut self, now: Now) {
        if let Some(sender) = self.sender {
            self.client(now, sender);
        }
        match now.moment.event {
            Event::Deliver { to, kind: PacketKind::Raft(MessageType::Prop), from, .. } => {
                self.passed_on(now, from, to);
            }
            Event::DiskDone { member } if Some(member) == self.leader => {
                self.synced(now, member);
            }
            Event::Deliver {
                from: Peer::Member(from),
                to: Peer::Member(leader),
                kind: PacketKind::Raft(MessageType::AppResp),
                ..
            } if Some(leader) == self.leader => self.answered(now, from, leader),
            Event::Lost {
                from,
                to,
                kind: PacketKind::Raft(MessageType::App | MessageType::Prop),
                why,
                ..
            } if self.lost(now, from) => {
                self.trail.after_cause(now, StepKind::Lost { from, to, why });
            }
            _ => {}
        }
        self.traces(now);
    }

    /// Follows the request at its client: it arrives, is answered or refused, is sent again, or times out.
    fn client(&mut self, now: Now, sender: Sender) {
        let client = sender.client;
        let me = Peer::Client(client);

        match now.moment.event {
            Event::Deliver {
                from, to: Peer::Member(member), kind: PacketKind::Request, ..
            } if from == me && now.moment.cause == self.trail.sent && self.member.is_none() => {
                self.member = Some(member);
                self.trail.after_cause(now, StepKind::Arrived { client, member });
                self.take_in(now, member);
            }
            Event::Deliver { from: Peer::Member(member), to, kind: PacketKind::Reply, .. }
                if to == me
                    && (Some(now.moment.cause) == self.replying || ends(now.moment, sender)) =>
            {
                self.trail.after_cause(now, StepKind::Replied { client, member });
                self.trail.over = true;
            }
            Event::Deliver {
                from: Peer::Member(member), to, kind: PacketKind::Refused, ..
            } if to == me && Some(member) == self.member => {
                self.trail.after_cause(now, StepKind::Refused { client, member });
            }
            _ => {}
        }
        let retries = self.trail.timer(now, sender);
        if retries || now.moment.traces.iter().any(|it| self.trail.connects(now, &it.what, sender))
        {
            self.start_over();
        }
    }

    /// Starts over because the request is sent again. Nothing that happened before counts.
    fn start_over(&mut self) {
        (self.member, self.request_id, self.index) = (None, None, None);
        (self.leader, self.saved, self.replying) = (None, None, None);
        self.forwarded = None;
        self.holders.clear();
    }

    /// The member checks the request, then hands it to raft, lets it wait for a leader, or refuses it.
    fn take_in(&mut self, now: Now, member: MachineId) {
        use of::Propose::{ProposalWaits, Proposed, Refused};
        for trace in now.moment.traces.iter().filter(|trace| trace.member == member) {
            let What::Server(what) = &trace.what else { continue };
            match *what {
                server::Trace::Propose(Refused { ref error }) => {
                    let error = error.clone();
                    self.trail.step(now, now.moment.at, StepKind::Denied { member, error });
                    self.replying = Some(now.id);
                    return;
                }
                server::Trace::Alarm(of::Alarm::QuotaRefuses { size, cost, quota }) => {
                    let step = StepKind::OverQuota { member, size, cost, quota };
                    return self.trail.step(now, now.moment.at, step);
                }
                server::Trace::Propose(ProposalWaits { request_id }) => {
                    self.request_id = Some(request_id);
                    self.trail.step(now, now.moment.at, StepKind::Waits { member });
                    return;
                }
                server::Trace::Propose(Proposed { request_id, bytes }) => {
                    self.trail.step(now, now.moment.at, StepKind::Checked { member, bytes });
                    return self.hand(now, member, request_id);
                }
                server::Trace::Membership(of::Membership::ConfChangeProposed {
                    request_id,
                    ..
                }) => {
                    return self.hand(now, member, request_id);
                }
                server::Trace::Forward(of::Forward::Forwarded { .. }) => {
                    return self.trail.link(now, trace);
                }
                _ => {}
            }
        }
    }

    /// Returns the step in which raft got the proposal with this request ID.
    fn handed(&self, id: u64) -> Option<&PathStep> {
        let is_it = |step: &&PathStep| matches!(step.what, StepKind::Handed { request_id, .. } if request_id == id);
        self.trail.steps.iter().find(is_it)
    }

    fn hand(&mut self, now: Now, member: MachineId, request_id: u64) {
        self.request_id = Some(request_id);
        self.index = self.looks_ahead.then(|| find(now, request_id)).flatten();
        self.trail.after_last(now, StepKind::Handed { member, request_id });
        self.propose(now, member);
    }

    /// Notes what a member's raft does with the proposal. If the moment has several, it's open which is meant.
    fn propose(&mut self, now: Now, member: MachineId) {
        self.forwarded = None;
        let own = now.moment.traces.iter().filter(|trace| trace.member == member);
        let mut proposals =
            own.filter_map(|trace| pick!(trace.raft()?, raft::Trace::Proposal(it) => (trace, it)));
        let (Some((trace, proposal)), None) = (proposals.next(), proposals.next()) else { return };
        match *proposal {
            Proposal::ProposalForwarded { .. } => self.forwarded = Some(now.id),
            // an entry that was replaced is no longer in any log, but this moment tells its index
            Proposal::EntriesAppended { first, last, .. } => {
                self.index = self.index.or((first == last).then_some(first))
            }
            Proposal::ProposalWithoutLeader { .. }
            | Proposal::ForwardingDisabled { .. }
            | Proposal::ProposalDuringTransfer { .. }
            | Proposal::UncommittedTooLarge { .. } => self.trail.link(now, trace),
        }
    }

    fn passed_on(&mut self, now: Now, from: Peer, to: Peer) {
        let (Some(member), Peer::Member(leader)) = (self.member, to) else { return };
        // a member that has just lost its leadership passes it on once more
        if self.forwarded == Some(now.moment.cause) {
            self.propose(now, leader);
        }
        let brings = self.index.is_some_and(|index| {
            all_appended(now.moment).any(|(_, entries)| entries.contains(&index))
        });
        if from == Peer::Member(member) && self.leader.is_none() && brings {
            self.trail.after_cause(now, StepKind::PassedToLeader { member, leader });
        }
    }

    fn synced(&mut self, now: Now, member: MachineId) {
        let Some((saved, bytes)) = self.saved.filter(|(saved, _)| now.moment.cause >= *saved)
        else {
            return;
        };
        let Some(index) = self.index else { return };
        self.saved = None;
        self.trail.step(
            now,
            now.timeline.time_of(saved),
            StepKind::Synced { member, index, bytes },
        );
    }

    /// A follower's answer tells the leader which entries it has on disk.
    fn answered(&mut self, now: Now, from: MachineId, leader: MachineId) {
        let Some(index) = self.index.filter(|_| !self.committed) else { return };
        let left = now.timeline.moment(now.moment.cause);
        let promises = |trace: &Trace| match trace.server() {
            Some(server::Trace::Fsync(of::Fsync::ReleasedByFsync { stable, .. })) => {
                *stable >= index
            }
            Some(server::Trace::Fsync(of::Fsync::AnsweredBeforeFsync { .. })) => true,
            _ => false,
        };
        let promised = left.is_some_and(|left| left.traces.iter().any(promises));
        if promised && self.holders.contains(&from) && self.matched.insert(from) {
            self.trail.after_cause(now, StepKind::Matched { leader, from, index });
        }
    }

    /// Returns true if the lost message may have carried the write.
    fn lost(&self, now: Now, from: Peer) -> bool {
        let proposer = self.request_id.map(|_| self.member.unwrap_or_default());
        let brought = self.leader.or(proposer).map(Peer::Member) == Some(from);
        let since = self.trail.steps.last().map_or(0, |step| step.moment);
        brought && !self.committed && now.moment.cause >= since
    }

    fn traces(&mut self, now: Now) {
        for (at, trace) in now.moment.traces.iter().enumerate() {
            let What::Server(what) = &trace.what else { continue };
            match what {
                server::Trace::Propose(of::Propose::Proposed { request_id, .. })
                | server::Trace::Membership(of::Membership::ConfChangeProposed {
                    request_id,
                    ..
                }) if Some(*request_id) == self.request_id
                    && self.handed(*request_id).is_none() =>
                {
                    self.hand(now, trace.member, *request_id);
                }
                server::Trace::Propose(of::Propose::RequestTimedOut {
                    request_id, why, ..
                }) if Some(*request_id) == self.request_id => {
                    let denied = StepKind::Denied { member: trace.member, error: why.error() };
                    self.trail.after_last(now, denied);
                    self.replying = Some(now.id);
                }
                server::Trace::Apply(of::Apply::Applied {
                    request_id,
                    index,
                    revision,
                    gates,
                    ..
                }) if Some(*request_id) == self.request_id && self.member == Some(trace.member) => {
                    let (member, index, revision) = (trace.member, *index, *revision);
                    if *gates != server::Gates::default() {
                        self.trail.after_last(now, StepKind::Gated { member, gates: *gates });
                    }
                    self.trail.after_last(now, StepKind::Applied { member, index, revision });
                    store_steps(&mut self.trail, now, member, &now.moment.traces[at + 1..]);
                    self.replying = Some(now.id);
                    self.trail.over = self.sender.is_none();
                }
                _ => self.entry(now, trace.member, what),
            }
        }
    }

    /// Follows the entry at one member: appended, saved, replaced or committed.
    fn entry(&mut self, now: Now, member: MachineId, what: &server::Trace) {
        let Some(index) = self.index else { return };
        let is_new = |from: Index, to: Index| from < index && index <= to;
        let has_it = self.holders.contains(&member);
        let leads = self.leader == Some(member) && has_it;
        match what {
            server::Trace::Raft(raft::Trace::Proposal(Proposal::EntriesAppended {
                first,
                last,
                ..
            })) if self.leader.is_none() && (*first..=*last).contains(&index) => {
                self.leader = Some(member);
                self.holders = SmallSet::from([member]);
                self.trail.step(now, now.moment.at, StepKind::Appended { leader: member, index });
            }
            server::Trace::Wal(wal::Trace::Saved { entries, first, last, bytes, .. })
                if leads && *entries > 0 && (*first..=*last).contains(&index) =>
            {
                self.saved = Some((now.id, *bytes));
            }
            server::Trace::Raft(raft::Trace::Append(Append::AppendAccepted {
                prev, last, ..
            })) if is_new(prev.index, *last) && !self.committed => {
                let Event::Deliver { from: Peer::Member(from), .. } = now.moment.event else {
                    return;
                };
                let since = now.timeline.time_of(now.moment.cause);
                if !self.holders.contains(&from) {
                    // the message has another entry at this index
                    if self.holders.remove(&member) {
                        self.trail.step(now, since, StepKind::Dropped { member, index });
                    }
                } else if let (Some(leader), true) = (self.leader, self.holders.insert(member)) {
                    self.trail.step(now, since, StepKind::Sent { leader, to: member, index });
                }
            }
            server::Trace::Raft(raft::Trace::Log(Log::CommitAdvanced {
                from,
                to,
                matches,
                ..
            })) if is_new(*from, *to) && has_it => {
                self.committed = true;
                let (leader, has) = (member, has(now.timeline, matches, index));
                self.trail.after_last(now, StepKind::Committed { leader, index, has });
            }
            server::Trace::Raft(raft::Trace::Log(Log::CommitLearned { from, to, .. }))
                if is_new(*from, *to) && has_it && self.member == Some(member) =>
            {
                self.trail.after_cause(now, StepKind::Learned { member, index });
            }
            _ => {}
        }
    }
}

/// Returns the entries that leaders append at this moment, each range with its leader.
fn all_appended(moment: &Moment) -> impl Iterator<Item = (MachineId, RangeInclusive<Index>)> {
    moment.traces.iter().filter_map(|trace| {
pick!(*trace.raft()?,
            raft::Trace::Proposal(Proposal::EntriesAppended { first, last, .. }) => (trace.member, first..=last))
})
}

/// How many of a log's newest entries are searched for one that no member has applied yet.
const ENTRIES: Index = 100;

/// Returns the index of the entry with this request ID. A member that applied the entry knows it, or else a log has it.
fn find(now: Now, wanted: u64) -> Option<Index> {
    let (timeline, from) = (now.timeline, now.id);
    let applied = |trace: &Trace| {
        pick!(trace.what,
            What::Server(server::Trace::Apply(of::Apply::Applied { index, request_id, .. }))
                if request_id == wanted => index)
    };
    let moments = timeline.moments().get(from as usize..).unwrap_or_default();
    let known = moments.iter().flat_map(|moment| &moment.traces).find_map(applied);
    known.or_else(|| {
        timeline.world().servers().find_map(|server| {
            let log = &server.raft().raft.raft_log;
            let last = log.last_index();
            let newest = (last.saturating_sub(ENTRIES)..=last).rev();
            let is_it =
                |index: &Index| log.entry(*index).is_ok_and(|e| written_id(e) == Some(wanted));
            newest.into_iter().find(is_it)
        })
    })
}
