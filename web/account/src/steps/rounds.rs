//! The answers in each round of votes, and to each probe of a leader. Raft keeps neither. Steps,
//! tallies and the headline all take their votes from here.

#![expect(clippy::wildcard_enum_match_arm, reason = "it picks its answers out of all decisions")]

use super::{StepKind, reader::Findings};
use crate::survey::is_quorum;
use engine::base::{SmallMap, SmallSet};
use engine::{
    base::{Index, MachineId, NONE, Name, NodeId, Term},
    etcd::{
        raft::{
            self, EntryId, MessageType,
            trace::{Append, Ballot, Election, Log, Membership, Role, Transfer},
            tracker::quorum::Joint,
        },
        server::{self, trace::Snapshot},
    },
    sim::{Event, Moment, MomentId, PacketKind, Peer, trace::What},
};
use std::{cmp::Ordering, ops::RangeInclusive};

/// One attempt of a member to get votes or pre-votes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Round {
    pub moment: MomentId,
    pub candidate: MachineId,
    /// The term that it wants to lead.
    pub term: Term,
    pub is_pre_vote: bool,
    /// The end of its log, if there was another member to ask.
    pub last: Option<EntryId>,
    pub votes: Vec<Vote>,
    /// Each yes that has reached it, including its own.
    pub counted: Vec<(MomentId, NodeId)>,
    pub origin: Origin,
    /// The leader that it has heard from before it had won.
    pub outrun: Option<(MomentId, MachineId)>,
    /// The members whose request or answer was lost.
    unreached: Vec<MachineId>,
    has_failed: bool,
}

/// What has made a member begin a round.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin {
    Timer,
    /// It has won the round before.
    PreVote,
    /// This leader has told it to.
    Handover(MachineId),
    Command,
}

/// Why a member that was told to campaign hasn't begun a round.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Declined {
    AlreadyLeads,
    NotVoter,
    ChangePending,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Vote {
    pub moment: MomentId,
    pub voter: MachineId,
    pub reason: Reason,
    /// The end of the voter's log, if that has decided.
    pub last: Option<EntryId>,
    /// The voter's term, and the member that it has voted for or follows.
    pub term: Term,
    pub backs: Name,
}

impl Vote {
    pub fn backs_itself(&self) -> bool {
        self.backs.machine == Some(self.voter)
    }
}

/// Why a voter has decided as it did. The first six compare its log with the candidate's.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Reason {
    LowerLastTerm,
    LongerButLower,
    Shorter,
    SameLog,
    Longer,
    HigherLastTerm,
    HasVoted,
    HasLeader,
    /// It rejects a pre-vote for a term that is over.
    LaterTerm,
    /// It ignores a request for a vote in such a term.
    StaleRequest,
    VoteLease,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Decision {
    Yes,
    No,
    Ignored,
}

impl Reason {
    pub fn decision(self) -> Decision {
        use Reason::*;
        match self {
            LowerLastTerm | LongerButLower | Shorter | SameLog => Decision::Yes,
            Longer | HigherLastTerm | HasVoted | HasLeader | LaterTerm => Decision::No,
            StaleRequest | VoteLease => Decision::Ignored,
        }
    }

    fn of_logs(Ballot { last, theirs, .. }: Ballot) -> Reason {
        match (last.term.cmp(&theirs.term), last.index.cmp(&theirs.index)) {
            (Ordering::Less, Ordering::Greater) => Reason::LongerButLower,
            (Ordering::Less, _) => Reason::LowerLastTerm,
            (Ordering::Equal, Ordering::Less) => Reason::Shorter,
            (Ordering::Equal, Ordering::Equal) => Reason::SameLog,
            (Ordering::Equal, Ordering::Greater) => Reason::Longer,
            (Ordering::Greater, _) => Reason::HigherLastTerm,
        }
    }
}

/// What a follower has found at the index after which its leader wants to append.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Probe {
    pub moment: MomentId,
    pub follower: MachineId,
    /// `None` for a snapshot, which is applied after its message has arrived.
    pub leader: Option<NodeId>,
    pub index: Index,
    pub result: ProbeResult,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProbeResult {
    Missing,
    Differs,
    /// It has taken the entries up to `last`, and dropped its own from `conflict` on.
    Matches {
        last: Index,
        conflict: Option<Index>,
    },
    /// It has got a snapshot up to that index instead.
    Snapshot,
}

impl ProbeResult {
    pub fn is_rejection(self) -> bool {
        matches!(self, ProbeResult::Missing | ProbeResult::Differs)
    }
}

#[derive(Default)]
pub struct RoundLog {
    rounds: Vec<Round>,
    probes: Vec<Probe>,
    /// The followers whose last append has fitted. Their next one is no probe.
    matched: SmallSet<MachineId>,
    declined: Vec<(MomentId, MachineId, Declined)>,
    /// The machine on which each member has last run.
    machines: SmallMap<NodeId, MachineId>,
    /// The voters by each member's own configuration.
    voters: SmallMap<MachineId, Joint>,
}

/// How many of the newest rounds may still get an answer, or be shown.
const RECENT_ROUNDS: usize = 500;

impl RoundLog {
    pub fn rounds(&self, up_to: MomentId) -> &[Round] {
        &self.rounds[..self.rounds.partition_point(|it| it.moment <= up_to)]
    }

    /// Returns the recent rounds up to a moment, the newest first.
    pub fn newest(&self, up_to: MomentId) -> impl Iterator<Item = &Round> {
        self.rounds(up_to).iter().rev().take(RECENT_ROUNDS)
    }

    /// Returns the round in which a member has asked for the votes or the pre-votes of a term.
    pub fn of_term(
        &self,
        member: MachineId,
        term: Term,
        is_pre_vote: bool,
        up_to: MomentId,
    ) -> Option<&Round> {
        self.newest(up_to)
            .find(|it| (it.candidate, it.term, it.is_pre_vote) == (member, term, is_pre_vote))
    }

    pub fn declined(
        &self,
        member: MachineId,
        moments: RangeInclusive<MomentId>,
    ) -> Option<(MomentId, Declined)> {
        let found = self.declined.iter().find(|it| it.1 == member && moments.contains(&it.0));
        found.map(|&(moment, _, why)| (moment, why))
    }

    pub(super) fn machine(&self, member: NodeId) -> Option<MachineId> {
        self.machines.get(&member).copied()
    }

    /// Returns as much of the record as it takes to read on from its end.
    pub(super) fn tail(&self) -> RoundLog {
        RoundLog {
            rounds: self.rounds[self.rounds.len().saturating_sub(RECENT_ROUNDS)..].to_vec(),
            machines: self.machines.clone(),
            voters: self.voters.clone(),
            ..RoundLog::default()
        }
    }

    pub fn probes(&self, up_to: MomentId) -> &[Probe] {
        &self.probes[..self.probes.partition_point(|it| it.moment <= up_to)]
    }

    /// Returns the step of a voter that decides in this moment, after that of a try that fails in it.
    pub(super) fn read(&mut self, id: MomentId, moment: &Moment) -> Findings {
        let (mut conflict, mut answer) = (None, None);
        let mut origin = Origin::Command;
        for trace in &moment.traces {
            let member = trace.member;
            let probe = |leader, index, result| Probe {
                moment: id,
                follower: member,
                leader,
                index,
                result,
            };
            if let What::Server(server::Trace::Snapshot(Snapshot::SnapshotApplied {
                index, ..
            })) = trace.what
            {
                self.add_probe(probe(None, index, ProbeResult::Snapshot));
            }

            let Some(decision) = trace.raft() else { continue };
            match *decision {
                raft::Trace::Role(Role::NewRaft { .. } | Role::BecameFollower { .. }) => {
                    self.matched.remove(&member);
                    if let Some((round, leader)) =
                        self.rounds_of(member).next().zip(sending_leader(moment))
                    {
                        round.outrun.get_or_insert((id, leader));
                    }
                }
                raft::Trace::Membership(Membership::SwitchedConfig { id, ref config }) => {
                    self.machines.insert(id, member);
                    self.voters.insert(member, config.voters.clone());
                }
                raft::Trace::Election(Election::ElectionTimeout { .. }) => origin = Origin::Timer,
                raft::Trace::Transfer(Transfer::TimeoutNowReceived { from, .. }) => {
                    origin = self.machine(from).map_or(origin, Origin::Handover);
                }
                raft::Trace::Log(Log::ConflictFound { index, .. }) => conflict = Some(index),
                raft::Trace::Append(Append::AppendRejected { ours, prev, from, .. }) => {
                    let result =
                        if ours == 0 { ProbeResult::Missing } else { ProbeResult::Differs };
                    self.add_probe(probe(Some(from), prev.index, result));
                }
                raft::Trace::Append(Append::AppendAccepted { prev, last, from, .. })
                    if conflict.is_some() || !self.matched.contains(&member) =>
                {
                    let result = ProbeResult::Matches { last, conflict: conflict.take() };
                    self.add_probe(probe(Some(from), prev.index, result));
                }
                _ => {
                    self.read_candidate(id, member, origin, decision);
                    answer = answer.or(self.read_voter(id, moment, member, decision));
                }
            }
        }

        let candidate = match answer {
            Some((_, StepKind::Refused { candidate, .. })) => Some(candidate),
            _ => self.read_loss(moment),
        };
        candidate.and_then(|it| self.verdict(it)).into_iter().chain(answer).collect()
    }

    /// Notes that a request for a vote or its answer is lost, and returns the candidate.
    fn read_loss(&mut self, moment: &Moment) -> Option<MachineId> {
        use MessageType::{PreVote, PreVoteResp, Vote, VoteResp};
        let Event::Lost {
            from: Peer::Member(from),
            to: Peer::Member(to),
            kind: PacketKind::Raft(kind @ (PreVote | PreVoteResp | Vote | VoteResp)),
            ..
        } = moment.event
        else {
            return None;
        };
        let is_request = matches!(kind, PreVote | Vote);
        let (candidate, voter) = if is_request { (from, to) } else { (to, from) };

        // a slow message may belong to an earlier round
        let round = self.rounds_of(candidate).next()?;
        let is_its = round.is_pre_vote == matches!(kind, PreVote | PreVoteResp)
            && round.moment <= moment.cause
            && (is_request || round.votes.iter().any(|it| it.voter == voter));
        round.unreached.extend(is_its.then_some(voter));
        is_its.then_some(candidate)
    }

    /// Returns the step of a member's newest round, if that has just lost its chance of a majority.
    fn verdict(&mut self, candidate: MachineId) -> Option<(MachineId, StepKind)> {
        let round = self.rounds.iter_mut().rfind(|it| it.candidate == candidate)?;
        let voters = self.voters.get(&candidate)?;
        let refusals = || round.votes.iter().filter(|it| it.reason.decision() != Decision::Yes);
        let can_win_without = |is_out: &dyn Fn(&MachineId) -> bool| {
            is_quorum(voters, |voter| {
                round.counted.iter().any(|it| it.1 == voter)
                    || !self.machines.get(&voter).is_some_and(is_out)
            })
        };
        let is_unreached = |voter: &MachineId| round.unreached.contains(voter);
        if round.has_failed
            || can_win_without(&|voter| {
                is_unreached(voter) || refusals().any(|it| it.voter == *voter)
            })
        {
            return None;
        }

        let refusal =
            if can_win_without(&is_unreached) { refusals().next_back().copied() } else { None };
        round.has_failed = true;
        Some((candidate, StepKind::Unelected { refusal }))
    }

    fn add_probe(&mut self, probe: Probe) {
        if probe.result.is_rejection() {
            self.matched.remove(&probe.follower);
        } else {
            self.matched.insert(probe.follower);
        }
        self.probes.push(probe);
    }

    fn read_candidate(
        &mut self,
        moment: MomentId,
        candidate: MachineId,
        origin: Origin,
        decision: &raft::Trace,
    ) {
        let begin = |term, is_pre_vote, origin| Round {
            moment,
            candidate,
            term,
            is_pre_vote,
            last: None,
            votes: Vec::new(),
            counted: Vec::new(),
            origin,
            outrun: None,
            unreached: Vec::new(),
            has_failed: false,
        };
        let mut decline = |why| {
            if origin == Origin::Command {
                self.declined.push((moment, candidate, why));
            }
        };
        match *decision {
            raft::Trace::Election(Election::HupIgnoredByLeader { .. }) => {
                decline(Declined::AlreadyLeads)
            }
            raft::Trace::Election(Election::Unpromotable { .. }) => decline(Declined::NotVoter),
            raft::Trace::Election(Election::CampaignHeldByConfChange { .. }) => {
                decline(Declined::ChangePending)
            }
            raft::Trace::Role(Role::BecamePreCandidate { term, .. }) => {
                self.rounds.push(begin(term + 1, true, origin))
            }
            raft::Trace::Role(Role::BecameCandidate { term, .. }) => {
                let has_won = self.rounds_of(candidate).next().is_some_and(|round| {
                    round.is_pre_vote && round.counted.last().is_some_and(|(at, _)| *at == moment)
                });
                self.rounds.push(begin(term, false, if has_won { Origin::PreVote } else { origin }))
            }
            raft::Trace::Election(Election::VoteRequested { last, .. })
                if let Some(round) = self.rounds_of(candidate).next() =>
            {
                round.last = Some(last);
            }
            raft::Trace::Election(Election::VoteReceived { from, granted: true, .. })
                if let Some(round) = self.rounds_of(candidate).next() =>
            {
                round.counted.push((moment, from));
            }
            _ => {}
        }
    }

    /// Adds a voter's decision to its round, and returns the step of a refusal or a majority.
    fn read_voter(
        &mut self,
        id: MomentId,
        moment: &Moment,
        voter: MachineId,
        decision: &raft::Trace,
    ) -> Option<(MachineId, StepKind)> {
        use Election::{VoteCast, VoteIgnored, VoteRejected};

        let Event::Deliver { from: Peer::Member(candidate), .. } = moment.event else {
            return None;
        };

        // a slow request may arrive after its sender has begun another round
        let rounds = self.rounds.iter_mut().rev();
        let mut rounds = rounds.filter(|it| it.candidate == candidate && it.moment <= moment.cause);
        match *decision {
            raft::Trace::Role(Role::LowerTerm {
                kind: MessageType::Vote, term, theirs, ..
            }) => {
                let round = rounds.find(|it| !it.is_pre_vote && it.term == theirs)?;
                let (reason, backs) = (Reason::StaleRequest, Name::default());
                round.votes.push(Vote { moment: id, voter, reason, last: None, term, backs });
                None
            }
            raft::Trace::Election(
                ref election @ (VoteCast { ballot }
                | VoteRejected { ballot }
                | VoteIgnored { ballot, .. }),
            ) => {
                let is_pre_vote = ballot.kind == MessageType::PreVote;
                let keeps_its_term = is_pre_vote || matches!(election, VoteIgnored { .. });
                let round = rounds.find(|it| {
                    it.is_pre_vote == is_pre_vote
                        && it.last == Some(ballot.theirs)
                        && (keeps_its_term || it.term == ballot.term)
                })?;

                let of_logs = Reason::of_logs(ballot);
                let reason = match election {
                    VoteCast { .. } => of_logs,
                    VoteIgnored { .. } => Reason::VoteLease,
                    _ if ballot.term > round.term => Reason::LaterTerm,
                    _ if of_logs.decision() == Decision::No => of_logs,
                    _ if ballot.vote != NONE => Reason::HasVoted,
                    _ => Reason::HasLeader,
                };
                let backed = if reason == Reason::HasVoted { ballot.vote } else { ballot.lead };
                let backs = Name { machine: self.machines.get(&backed).copied(), id: backed };
                let last = (reason == of_logs).then_some(ballot.last);
                let vote = Vote { moment: id, voter, reason, last, term: ballot.term, backs };
                round.votes.push(vote);
                if reason.decision() != Decision::Yes {
                    return Some((voter, StepKind::Refused { candidate, vote }));
                }
                let is_for = |machine: &MachineId| {
                    let mut yeses =
                        round.votes.iter().filter(|it| it.reason.decision() == Decision::Yes);
                    *machine == candidate || yeses.any(|it| it.voter == *machine)
                };
                let has_majority = is_quorum(self.voters.get(&candidate)?, |voter| {
                    self.machines.get(&voter).is_some_and(is_for)
                });
                (has_majority && !round.has_failed).then_some((candidate, StepKind::Supported))
            }
            _ => None,
        }
    }

    /// Returns a member's rounds, the newest first.
    fn rounds_of(&mut self, candidate: MachineId) -> impl Iterator<Item = &mut Round> {
        self.rounds.iter_mut().rev().filter(move |it| it.candidate == candidate)
    }
}

/// Returns the leader whose heartbeat or entries arrive at a moment.
fn sending_leader(moment: &Moment) -> Option<MachineId> {
    let Event::Deliver { from: Peer::Member(leader), kind: PacketKind::Raft(kind), .. } =
        moment.event
    else {
        return None;
    };
    matches!(kind, MessageType::Heartbeat | MessageType::App).then_some(leader)
}
