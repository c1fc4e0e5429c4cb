//! The answers in each round of votes, and to each probe of a leader. Raft keeps neither, and the
//! steps leave out what repeats itself.

#![expect(clippy::wildcard_enum_match_arm, reason = "it picks its answers out of all decisions")]

use engine::{
    base::{Index, MachineId, NONE, NodeId, Term},
    etcd::{
        raft::{
            self, EntryId, MessageType,
            trace::{Append, Ballot, Election, Log, Role},
        },
        server::{self, trace::Snapshot},
    },
    sim::{Event, Moment, MomentId, Peer, trace::What},
};
use std::{cmp::Ordering, collections::BTreeSet};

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
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Vote {
    pub moment: MomentId,
    pub voter: MachineId,
    pub reason: Reason,
    /// The end of the voter's log, if that has decided.
    pub last: Option<EntryId>,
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
    matched: BTreeSet<MachineId>,
}

impl RoundLog {
    pub fn rounds(&self, up_to: MomentId) -> &[Round] {
        &self.rounds[..self.rounds.partition_point(|it| it.moment <= up_to)]
    }

    pub fn probes(&self, up_to: MomentId) -> &[Probe] {
        &self.probes[..self.probes.partition_point(|it| it.moment <= up_to)]
    }

    pub(super) fn read(&mut self, id: MomentId, moment: &Moment) {
        let mut conflict = None;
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
                    self.read_candidate(id, member, decision);
                    self.read_voter(id, moment, member, decision);
                }
            }
        }
    }

    fn add_probe(&mut self, probe: Probe) {
        if probe.result.is_rejection() {
            self.matched.remove(&probe.follower);
        } else {
            self.matched.insert(probe.follower);
        }
        self.probes.push(probe);
    }

    fn read_candidate(&mut self, moment: MomentId, candidate: MachineId, decision: &raft::Trace) {
        let begin = |term, is_pre_vote| Round {
            moment,
            candidate,
            term,
            is_pre_vote,
            last: None,
            votes: Vec::new(),
            counted: Vec::new(),
        };
        match *decision {
            raft::Trace::Role(Role::BecamePreCandidate { term, .. }) => {
                self.rounds.push(begin(term + 1, true))
            }
            raft::Trace::Role(Role::BecameCandidate { term, .. }) => {
                self.rounds.push(begin(term, false))
            }
            raft::Trace::Election(ref election) => match *election {
                Election::VoteRequested { last, .. }
                    if let Some(round) = self.rounds_of(candidate).next() =>
                {
                    round.last = Some(last);
                }
                Election::VoteReceived { from, granted: true, .. }
                    if let Some(round) = self.rounds_of(candidate).next() =>
                {
                    round.counted.push((moment, from));
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn read_voter(
        &mut self,
        id: MomentId,
        moment: &Moment,
        voter: MachineId,
        decision: &raft::Trace,
    ) {
        use Election::{VoteCast, VoteIgnored, VoteRejected};
        let Event::Deliver { from: Peer::Member(candidate), .. } = moment.event else { return };
        // a slow request may arrive after its sender has begun another round
        let mut rounds = self.rounds_of(candidate).filter(|it| it.moment <= moment.cause);

        match *decision {
            raft::Trace::Role(Role::LowerTerm { kind: MessageType::Vote, theirs, .. }) => {
                let Some(round) = rounds.find(|it| !it.is_pre_vote && it.term == theirs) else {
                    return;
                };
                round.votes.push(Vote {
                    moment: id,
                    voter,
                    reason: Reason::StaleRequest,
                    last: None,
                });
            }
            raft::Trace::Election(
                ref election @ (VoteCast { ballot }
                | VoteRejected { ballot }
                | VoteIgnored { ballot, .. }),
            ) => {
                let is_pre_vote = ballot.kind == MessageType::PreVote;
                let keeps_its_term = is_pre_vote || matches!(election, VoteIgnored { .. });
                let Some(round) = rounds.find(|it| {
                    it.is_pre_vote == is_pre_vote
                        && it.last == Some(ballot.theirs)
                        && (keeps_its_term || it.term == ballot.term)
                }) else {
                    return;
                };

                let of_logs = Reason::of_logs(ballot);
                let reason = match election {
                    VoteCast { .. } => of_logs,
                    VoteIgnored { .. } => Reason::VoteLease,
                    _ if ballot.term > round.term => Reason::LaterTerm,
                    _ if of_logs.decision() == Decision::No => of_logs,
                    _ if ballot.vote != NONE => Reason::HasVoted,
                    _ => Reason::HasLeader,
                };
                let last = (reason == of_logs).then_some(ballot.last);
                round.votes.push(Vote { moment: id, voter, reason, last });
            }
            _ => {}
        }
    }

    /// Returns a member's rounds, the newest first.
    fn rounds_of(&mut self, candidate: MachineId) -> impl Iterator<Item = &mut Round> {
        self.rounds.iter_mut().rev().filter(move |it| it.candidate == candidate)
    }
}
