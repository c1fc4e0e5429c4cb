//! Finds what happens between members: elections, the end of a leadership, and the repair of a log.

#![expect(clippy::wildcard_enum_match_arm, reason = "it picks its steps out of all decisions")]

use super::{Commitment, Refusal, StepKind, reader::Findings};
use engine::{
    base::{Index, MachineId, Name, NodeId, Term, Time},
    etcd::{
        raft::{
            self, MessageType,
            trace::{Append, Ballot, Election, Log, Role, Transfer},
        },
        server::{
            self,
            trace::{Boot, Membership, Snapshot},
        },
    },
    sim::{
        Event, Loss, Moment, PacketKind, Peer,
        trace::{Machine, What},
    },
};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Default)]
pub(super) struct ConsensusReader {
    members: BTreeMap<MachineId, MemberNotes>,
    /// The machine on which each member has last run.
    machines: BTreeMap<NodeId, MachineId>,
    /// The members that know no other voter.
    only_voters: BTreeSet<MachineId>,
    /// The term that each member has last asked to lead.
    wanted_terms: BTreeMap<MachineId, Term>,
    /// The term of the last election that was won.
    term: Term,
    committed: Index,
    /// The last entry that has changed the members.
    reconfigured: Index,
}

#[derive(Clone, Default)]
struct MemberNotes {
    is_down: bool,
    is_leader: bool,

    /// When it last heard a leader, and which one, until that's overdue.
    heard: Option<(Time, MachineId)>,
    /// It has missed messages of the leader, and has had none since.
    is_away: bool,
    /// It's back, and has caught up once it has this entry.
    owed: Option<Index>,
    /// Who has said yes in its current round.
    voters: Vec<MachineId>,
}

impl ConsensusReader {
    pub fn read(&mut self, moment: &Moment, heartbeat: Time, found: &mut Findings) {
        let sender = match moment.event {
            Event::Deliver { from: Peer::Member(from), .. } => Some(from),
            _ => None,
        };
        let of_event = self.read_event(moment, heartbeat);

        for trace in &moment.traces {
            let member = trace.member;
            let kind = match &trace.what {
                What::Server(server::Trace::Raft(decision)) => {
                    self.read_raft(member, sender, decision)
                }
                What::Server(decision) => self.read_server(member, decision),
                // a restored cluster counts its terms and indexes from the start
                What::Machine(Machine::DiskRestored { .. }) => {
                    (self.term, self.committed, self.reconfigured) = (0, 0, 0);
                    None
                }
                What::Machine(Machine::CrashLost { .. } | Machine::Died(_) | Machine::Exited) => {
                    *self.notes(member) = MemberNotes { is_down: true, ..MemberNotes::default() };
                    None
                }
                _ => None,
            };
            found.extend(kind.map(|kind| (member, kind)));
        }
        found.extend(of_event);
    }

    pub fn is_only_voter(&self, member: MachineId) -> bool {
        self.only_voters.contains(&member)
    }

    fn notes(&mut self, member: MachineId) -> &mut MemberNotes {
        self.members.entry(member).or_default()
    }

    /// Follows the leader's messages. No decision says that one didn't come.
    fn read_event(&mut self, moment: &Moment, heartbeat: Time) -> Option<(MachineId, StepKind)> {
        use MessageType::{App, Heartbeat};
        match moment.event {
            Event::Lost {
                from: Peer::Member(from),
                to: Peer::Member(to),
                kind: PacketKind::Raft(kind @ (Heartbeat | App)),
                why: Loss::Cut,
                ..
            } => {
                // a follower of another leader misses nothing
                let notes = self.notes(to);
                notes.is_away |= notes.heard.is_none_or(|(_, leader)| leader == from);
                (kind == Heartbeat).then_some((from, StepKind::HeartbeatLost))
            }
            Event::Deliver {
                from: Peer::Member(leader),
                to: Peer::Member(to),
                kind: PacketKind::Raft(Heartbeat | App),
                ..
            } if !is_turned_away(moment) => {
                let committed = self.committed;
                let notes = self.notes(to);
                notes.heard = Some((moment.at, leader));
                if !std::mem::take(&mut notes.is_away) {
                    return None;
                }
                notes.owed = Some(committed);
                Some((to, StepKind::Follows { leader }))
            }
            Event::Tick { member } => {
                // the network's jitter is much less than half an interval
                let is_overdue = |(at, _): &mut (Time, MachineId)| {
                    moment.at.since(*at).us() > heartbeat.us() * 3 / 2
                };
                let notes = self.notes(member);
                let (_, leader) = notes.heard.take_if(is_overdue)?;
                notes.is_away = true;
                Some((member, StepKind::Silence { is_leader_down: self.notes(leader).is_down }))
            }
            _ => None,
        }
    }

    fn read_server(&mut self, member: MachineId, decision: &server::Trace) -> Option<StepKind> {
        match *decision {
            server::Trace::Boot(ref boot) => {
                let is_away = matches!(boot, Boot::Restarted { .. } | Boot::Joining);
                *self.notes(member) = MemberNotes { is_away, ..MemberNotes::default() };
                None
            }
            server::Trace::Snapshot(Snapshot::SnapshotApplied { index, .. }) => {
                self.notes(member).owed = None;
                Some(StepKind::CaughtUp { index, by_snapshot: true })
            }
            server::Trace::Membership(
                Membership::AppliedConfChange { index, .. }
                | Membership::AppliedConfChangeV2 { index, .. },
            ) if index > self.reconfigured => {
                self.reconfigured = index;
                // the founding members are added before the first election
                (self.term > 0).then_some(StepKind::Reconfigured { index })
            }
            _ => None,
        }
    }

    fn read_raft(
        &mut self,
        member: MachineId,
        sender: Option<MachineId>,
        decision: &raft::Trace,
    ) -> Option<StepKind> {
        match *decision {
            raft::Trace::Role(ref role) => self.read_role(member, role),
            raft::Trace::Election(ref election) => self.read_vote(member, sender, election),
            raft::Trace::Transfer(
                Transfer::TimeoutNowSent { .. } | Transfer::TimeoutNowSentAtOnce { .. },
            ) => Some(StepKind::HandsOver),
            raft::Trace::Membership(raft::trace::Membership::SwitchedConfig { id, ref config }) => {
                self.machines.insert(id, member);
                if config.voters.contains(id) && config.voters.ids().len() == 1 {
                    self.only_voters.insert(member);
                } else {
                    self.only_voters.remove(&member);
                }
                None
            }
            raft::Trace::Log(Log::CommitAdvanced { to, .. }) => {
                self.committed = to;
                None
            }
            raft::Trace::Log(Log::ConflictFound { index, .. }) => Some(StepKind::Dropped { index }),
            raft::Trace::Append(Append::AppendRejected { ours, prev, .. }) => {
                self.notes(member).owed.get_or_insert(prev.index);
                Some(StepKind::Mismatch { index: prev.index, is_missing: ours == 0 })
            }
            raft::Trace::Append(Append::AppendAccepted { prev, last, .. }) => {
                let owed = self.notes(member).owed.take_if(|owed| last >= *owed)?;
                (prev.index < owed)
                    .then_some(StepKind::CaughtUp { index: last, by_snapshot: false })
            }
            _ => None,
        }
    }

    fn read_role(&mut self, member: MachineId, decision: &Role) -> Option<StepKind> {
        let notes = self.members.entry(member).or_default();
        match *decision {
            // a campaign for a term that already has its leader can't change anything
            Role::BecamePreCandidate { term, .. } => {
                notes.heard = None;
                self.wanted_terms.insert(member, term + 1);
                (term >= self.term).then_some(StepKind::PreVote)
            }
            Role::BecameCandidate { term, .. } => {
                self.wanted_terms.insert(member, term);
                let pre_voters = std::mem::take(notes).voters;
                (term > self.term).then_some(StepKind::Candidate { term, pre_voters })
            }
            Role::BecameLeader { term, .. } => {
                let voters = std::mem::take(notes).voters;
                notes.is_leader = true;
                self.term = term;
                // those that hear the new leader at once weren't away from it
                for notes in self.members.values_mut() {
                    notes.is_away = false;
                }
                Some(StepKind::Elected { term, voters })
            }
            Role::HigherTerm { theirs, .. } if notes.is_leader => {
                Some(StepKind::Deposed { term: theirs })
            }
            Role::SteppedDown { .. } => Some(StepKind::SteppedDown),
            Role::BecameFollower { .. } => {
                notes.is_leader = false;
                None
            }
            _ => None,
        }
    }

    fn read_vote(
        &mut self,
        member: MachineId,
        sender: Option<MachineId>,
        decision: &Election,
    ) -> Option<StepKind> {
        let why = match *decision {
            Election::VoteReceived { id, from, granted: true, .. } => {
                let voter = if from == id { member } else { sender? };
                let voters = &mut self.notes(member).voters;
                if !voters.contains(&voter) {
                    voters.push(voter);
                }
                return None;
            }
            Election::ElectionStarted { .. } => {
                self.notes(member).voters.clear();
                return None;
            }
            Election::VoteIgnored { ballot, .. } => {
                Refusal::VoteLease { is_leader: ballot.lead == ballot.id }
            }
            Election::VoteRejected { ballot: Ballot { last, theirs, .. } }
                if (last.term, last.index) > (theirs.term, theirs.index) =>
            {
                Refusal::NewerLog
            }
            Election::VoteRejected { ballot } => {
                let wanted = self.wanted_terms.get(&sender?).copied().unwrap_or(ballot.term);
                let name = |id| Name { machine: self.machines.get(&id).copied(), id };
                Refusal::Taken(Commitment::new(ballot, wanted, name))
            }
            _ => return None,
        };
        Some(StepKind::Refused { candidate: sender?, why })
    }
}

/// Returns true if the message of a moment comes from a leader that its receiver doesn't accept.
fn is_turned_away(moment: &Moment) -> bool {
    moment.traces.iter().any(|trace| {
        matches!(
            trace.raft(),
            Some(raft::Trace::Role(Role::LowerTerm { .. } | Role::OldLeaderAnswered { .. }))
        ) || matches!(
            trace.what,
            What::Server(server::Trace::Membership(Membership::RejectedRemoved { .. }))
        )
    })
}
