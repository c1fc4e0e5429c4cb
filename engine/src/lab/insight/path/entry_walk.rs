//! Follows a write step by step: from the client that sent it, or the lessor that ends a lease, into the log, onto the disks of a
//! quorum, and into the store.

#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{
    Begun, Followed, Path, Round,
    read_walk::{ends, has},
    step::{PathStep, StepKind},
    trail::{Sender, Trail, store_steps},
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
    let mut walk = EntryWalk {
        trail: Trail::new(timeline, begun.id),
        sender,
        member,
        request_id: None,
        index: None,
        leader: None,
        saved: None,
        holders: SmallSet::new(),
        matched: SmallSet::new(),
        committed: false,
        replying: None,
        shown: Round::default(),
    };
    if let Followed::Expiry { leader, lease } = begun.what {
        walk.expire(begun.id, leader, lease);
    }
    for (id, moment) in walk.trail.moments() {
        walk.moment(id, moment);
        if id <= timeline.cursor() {
            walk.shown = walk.round();
        }
        if walk.trail.over {
            break;
        }
    }
    if walk.member.is_none() && walk.shown.proposed.is_none() {
        walk.shown.proposed = walk.late_proposal();
    }
    let waits = walk.waits();
    let EntryWalk { trail, shown, .. } = walk;
    let path = trail.end(begun, shown, waits);
    Path { fate: fate(timeline, &path), ..path }
}

struct EntryWalk<'a> {
    trail: Trail<'a>,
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
    /// The values that identify the messages of this write, as of the playhead.
    shown: Round,
}

impl EntryWalk<'_> {
    fn round(&self) -> Round {
        let (member, proposed) = (self.member.unwrap_or_default(), self.request_id);
        let entry = self.leader.and(self.index);
        Round { member, proposed, entry, ..Round::default() }
    }

    /// Returns the ID of a write that reached its member after the client had given up. The path has
    /// ended by then, but the member proposes the write anyway, so it isn't lost.
    fn late_proposal(&self) -> Option<u64> {
        use of::Propose::{ProposalWaits, Proposed};
        let Trail { timeline, sent, .. } = self.trail;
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
    fn waits(&self) -> Option<Answer> {
        let timeline = self.trail.timeline;
        let (leader, index) = (self.leader?, self.index?);
        let at_end = timeline.cursor() == timeline.head();
        (at_end && !self.committed)
            .then(|| answer(timeline.world(), &Question::Entry { leader, index }))
    }

    /// Adds the steps of the moment in which the leader's lessor finds the expired lease and proposes to revoke it.
    fn expire(&mut self, id: MomentId, leader: MachineId, lease: lease::LeaseId) {
        let Some(moment) = self.trail.timeline.moment(id) else { return };
        for trace in &moment.traces {
            match trace.what {
                What::Server(server::Trace::Lease(lease::Trace::Expired { id: of, since }))
                    if of == lease =>
                {
                    self.trail.step(id, moment.at, StepKind::Expired { leader, lease, since });
                }
                What::Server(server::Trace::Publish(of::Publish::OwnProposed {
                    request_id,
                    own: server::ServerRequest::Revoke(of),
                })) if of == lease => self.hand(id, moment, leader, request_id),
                _ => {}
            }
        }
        self.traces(id, moment);
    }

    fn moment(&mut self, id: MomentId, moment: &Moment) {
        if let Some(sender) = self.sender {
            self.client(id, moment, sender);
        }
        match moment.event {
            Event::Deliver { to, kind: PacketKind::Raft(MessageType::Prop), from, .. } => {
                self.passed_on(id, moment, from, to);
            }
            Event::DiskDone { member } if Some(member) == self.leader => {
                self.synced(id, moment, member);
            }
            Event::Deliver {
                from: Peer::Member(from),
                to: Peer::Member(leader),
                kind: PacketKind::Raft(MessageType::AppResp),
                ..
            } if Some(leader) == self.leader => self.answered(id, moment, from, leader),
            Event::Lost {
                from,
                to,
                kind: PacketKind::Raft(MessageType::App | MessageType::Prop),
                why,
                ..
            } if self.lost(moment, from) => {
                self.trail.after_cause(id, StepKind::Lost { from, to, why });
            }
            _ => {}
        }
        self.traces(id, moment);
    }

    /// Follows the request at its client: it arrives, is answered or refused, is sent again, or times out.
    fn client(&mut self, id: MomentId, moment: &Moment, sender: Sender) {
        let client = sender.client;
        let me = Peer::Client(client);

        match moment.event {
            Event::Deliver {
                from, to: Peer::Member(member), kind: PacketKind::Request, ..
            } if from == me && moment.cause == self.trail.sent && self.member.is_none() => {
                self.member = Some(member);
                self.trail.after_cause(id, StepKind::Arrived { client, member });
                self.take_in(id, moment, member);
            }
            Event::Deliver { from: Peer::Member(member), to, kind: PacketKind::Reply, .. }
                if to == me && (Some(moment.cause) == self.replying || ends(moment, sender)) =>
            {
                self.trail.after_cause(id, StepKind::Replied { client, member });
                self.trail.over = true;
            }
            Event::Deliver {
                from: Peer::Member(member), to, kind: PacketKind::Refused, ..
            } if to == me && Some(member) == self.member => {
                self.trail.after_cause(id, StepKind::Refused { client, member });
            }
            _ => {}
        }
        let retries = self.trail.timer(id, &moment.event, sender);
        if retries || moment.traces.iter().any(|it| self.trail.connects(id, &it.what, sender)) {
            self.start_over();
        }
    }

    /// Starts over because the request is sent again. Nothing that happened before counts.
    fn start_over(&mut self) {
        (self.member, self.request_id, self.index) = (None, None, None);
        (self.leader, self.saved, self.replying) = (None, None, None);
        self.holders.clear();
    }

    /// The member checks the request, then hands it to raft, lets it wait for a leader, or refuses it.
    fn take_in(&mut self, id: MomentId, moment: &Moment, member: MachineId) {
        use of::Propose::{ProposalWaits, Proposed, Refused};
        for trace in moment.traces.iter().filter(|trace| trace.member == member) {
            let What::Server(what) = &trace.what else { continue };
            match *what {
                server::Trace::Propose(Refused { ref error }) => {
                    let error = error.clone();
                    self.trail.step(id, moment.at, StepKind::Denied { member, error });
                    self.replying = Some(id);
                    return;
                }
                server::Trace::Alarm(of::Alarm::QuotaRefuses { size, cost, quota }) => {
                    let step = StepKind::OverQuota { member, size, cost, quota };
                    return self.trail.step(id, moment.at, step);
                }
                server::Trace::Propose(ProposalWaits { request_id }) => {
                    self.request_id = Some(request_id);
                    self.trail.step(id, moment.at, StepKind::Waits { member });
                    return;
                }
                server::Trace::Propose(Proposed { request_id, bytes }) => {
                    self.trail.step(id, moment.at, StepKind::Checked { member, bytes });
                    return self.hand(id, moment, member, request_id);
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

    fn hand(&mut self, id: MomentId, moment: &Moment, member: MachineId, request_id: u64) {
        self.request_id = Some(request_id);
        // an entry that was replaced is no longer in any log, but this moment may still tell its index
        self.index = self.find(id, request_id).or_else(|| appended(moment, member));
        self.trail.after_last(id, StepKind::Handed { member, request_id });
    }

    /// Returns the index of the entry with this request ID. A member that applied the entry knows it, or else a log has it.
    fn find(&self, from: MomentId, wanted: u64) -> Option<Index> {
        let timeline = self.trail.timeline;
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

    fn passed_on(&mut self, id: MomentId, moment: &Moment, from: Peer, to: Peer) {
        let (Some(member), Peer::Member(leader)) = (self.member, to) else { return };
        let handed = self.request_id.and_then(|id| self.handed(id));
        if self.index.is_none() && handed.is_some_and(|step| step.moment == moment.cause) {
            self.index = appended(moment, leader);
        }
        let brings = self
            .index
            .is_some_and(|index| all_appended(moment).any(|(_, entries)| entries.contains(&index)));
        if from == Peer::Member(member) && self.leader.is_none() && brings {
            self.trail.after_cause(id, StepKind::PassedToLeader { member, leader });
        }
    }

    fn synced(&mut self, id: MomentId, moment: &Moment, member: MachineId) {
        let Some((saved, bytes)) = self.saved.filter(|(saved, _)| moment.cause >= *saved) else {
            return;
        };
        let Some(index) = self.index else { return };
        self.saved = None;
        self.trail.step(id, self.trail.at(saved), StepKind::Synced { member, index, bytes });
    }

    /// A follower's answer tells the leader which entries it has on disk.
    fn answered(&mut self, id: MomentId, moment: &Moment, from: MachineId, leader: MachineId) {
        let Some(index) = self.index.filter(|_| !self.committed) else { return };
        let left = self.trail.timeline.moment(moment.cause);
        let promises = |trace: &Trace| match trace.server() {
            Some(server::Trace::Fsync(of::Fsync::ReleasedByFsync { stable, .. })) => {
                *stable >= index
            }
            Some(server::Trace::Fsync(of::Fsync::AnsweredBeforeFsync { .. })) => true,
            _ => false,
        };
        let promised = left.is_some_and(|left| left.traces.iter().any(promises));
        if promised && self.holders.contains(&from) && self.matched.insert(from) {
            self.trail.after_cause(id, StepKind::Matched { leader, from, index });
        }
    }

    /// Returns true if the lost message may have carried the write.
    fn lost(&self, moment: &Moment, from: Peer) -> bool {
        let proposer = self.request_id.map(|_| self.member.unwrap_or_default());
        let brought = self.leader.or(proposer).map(Peer::Member) == Some(from);
        let since = self.trail.steps.last().map_or(0, |step| step.moment);
        brought && !self.committed && moment.cause >= since
    }

    fn traces(&mut self, id: MomentId, moment: &Moment) {
        for (at, trace) in moment.traces.iter().enumerate() {
            let What::Server(what) = &trace.what else { continue };
            match what {
                server::Trace::Propose(of::Propose::Proposed { request_id, .. })
                    if Some(*request_id) == self.request_id
                        && self.handed(*request_id).is_none() =>
                {
                    self.hand(id, moment, trace.member, *request_id);
                }
                server::Trace::Propose(of::Propose::RequestTimedOut {
                    request_id, why, ..
                }) if Some(*request_id) == self.request_id => {
                    let denied = StepKind::Denied { member: trace.member, error: why.error() };
                    self.trail.after_last(id, denied);
                    self.replying = Some(id);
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
                        self.trail.after_last(id, StepKind::Gated { member, gates: *gates });
                    }
                    self.trail.after_last(id, StepKind::Applied { member, index, revision });
                    store_steps(&mut self.trail, id, member, &moment.traces[at + 1..]);
                    self.replying = Some(id);
                    self.trail.over = self.sender.is_none();
                }
                _ => self.entry(id, moment, trace.member, what),
            }
        }
    }

    /// Follows the entry at one member: appended, saved, replaced or committed.
    fn entry(&mut self, id: MomentId, moment: &Moment, member: MachineId, what: &server::Trace) {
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
                self.trail.step(id, moment.at, StepKind::Appended { leader: member, index });
            }
            server::Trace::Wal(wal::Trace::Saved { entries, first, last, bytes, .. })
                if leads && *entries > 0 && (*first..=*last).contains(&index) =>
            {
                self.saved = Some((id, *bytes));
            }
            server::Trace::Raft(raft::Trace::Append(Append::AppendAccepted {
                prev, last, ..
            })) if is_new(prev.index, *last) && !self.committed => {
                let Event::Deliver { from: Peer::Member(from), .. } = moment.event else { return };
                let since = self.trail.at(moment.cause);
                if !self.holders.contains(&from) {
                    // the message has another entry at this index
                    if self.holders.remove(&member) {
                        self.trail.step(id, since, StepKind::Dropped { member, index });
                    }
                } else if let (Some(leader), true) = (self.leader, self.holders.insert(member)) {
                    self.trail.step(id, since, StepKind::Sent { leader, to: member, index });
                }
            }
            server::Trace::Raft(raft::Trace::Log(Log::CommitAdvanced {
                from,
                to,
                matches,
                ..
            })) if is_new(*from, *to) && has_it => {
                self.committed = true;
                let (leader, has) = (member, has(self.trail.timeline, matches, index));
                self.trail.after_last(id, StepKind::Committed { leader, index, has });
            }
            server::Trace::Raft(raft::Trace::Log(Log::CommitLearned { from, to, .. }))
                if is_new(*from, *to) && has_it && self.member == Some(member) =>
            {
                self.trail.after_cause(id, StepKind::Learned { member, index });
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

/// Returns the index of the entry that a leader appends at this moment, if it appends exactly one.
fn appended(moment: &Moment, leader: MachineId) -> Option<Index> {
    let mut all = all_appended(moment).filter(|(member, _)| *member == leader);
    let (first, last) = all.next()?.1.into_inner();
    (first == last && all.next().is_none()).then_some(first)
}

/// How many of a log's newest entries are searched for one that no member has applied yet.
const ENTRIES: Index = 100;
