//! Finds what happens between members: elections, the end of a leadership, a restart, and the repair of a log.

#![expect(clippy::wildcard_enum_match_arm, reason = "it picks its steps out of all decisions")]

use super::{
    StepKind,
    reader::Findings,
    rounds::{Origin, RoundLog},
};
use engine::base::{SmallMap, SmallSet};
use engine::{
    base::{Index, MachineId, NOWHERE, Term, Time},
    etcd::{
        raft::{
            self, MessageType,
            trace::{Append, Log, Role, Transfer},
        },
        server::{
            self,
            trace::{Apply, Boot, Membership, Snapshot},
        },
    },
    sim::{
        Event, Loss, Moment, MomentId, PacketKind, Peer,
        trace::{Machine, What},
    },
};
use std::ops::RangeInclusive;

#[derive(Clone, Default)]
pub(super) struct ConsensusReader {
    members: SmallMap<MachineId, MemberNotes>,
    /// The members that know no other voter.
    only_voters: SmallSet<MachineId>,
    /// The term of the last election that was won, and its winner.
    term: Term,
    winner: MachineId,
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
    /// It has heard no leader since its restart.
    has_restarted: bool,
    /// It's back, and has caught up once it has this entry.
    owed: Option<Index>,
    /// The entries that its WAL had at its start, and its database didn't.
    unapplied: Option<RangeInclusive<Index>>,
}

impl MemberNotes {
    fn stop_following(&mut self) {
        *self = MemberNotes { unapplied: self.unapplied.take(), ..MemberNotes::default() };
    }
}

impl ConsensusReader {
    /// `rounds` must have read the moment already.
    pub fn read(
        &mut self,
        moment: &Moment,
        rounds: &RoundLog,
        heartbeat: Time,
        found: &mut Findings,
    ) {
        let of_event = self.read_event(moment, heartbeat);

        for trace in &moment.traces {
            let member = trace.member;
            let kind = match &trace.what {
                What::Server(server::Trace::Raft(decision)) => {
                    self.read_raft(member, rounds, decision)
                }
                What::Server(server::Trace::Boot(boot)) => {
                    found.extend(self.read_boot(member, boot).into_iter().map(|it| (member, it)));
                    None
                }
                What::Server(decision) => self.read_server(member, rounds, decision),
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

    pub fn is_leader(&self, member: MachineId) -> bool {
        self.members.get(&member).is_some_and(|it| it.is_leader)
    }

    /// Returns true for a follower that hears the newest leader, so it soon learns of a commit.
    pub fn is_in_touch(&self, member: MachineId) -> bool {
        let notes = self.members.get(&member).filter(|it| !it.is_away);
        notes.and_then(|it| it.heard).is_some_and(|(_, leader)| leader == self.winner)
    }

    fn notes(&mut self, member: MachineId) -> &mut MemberNotes {
        self.members.get_or_default(member)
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
                (notes.heard, notes.has_restarted) = (Some((moment.at, leader)), false);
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

    fn read_boot(&mut self, member: MachineId, boot: &Boot) -> Vec<StepKind> {
        let notes = self.notes(member);
        *notes = MemberNotes { is_away: *boot == Boot::Joining, ..MemberNotes::default() };
        let Boot::Restarted { commit, last, ref stored, .. } = *boot else { return Vec::new() };

        (notes.is_away, notes.has_restarted) = (true, true);
        notes.unapplied = Some(stored.consistent + 1..=last);
        vec![
            StepKind::DatabaseLoaded { index: stored.consistent },
            StepKind::WalRead { last, commit },
        ]
    }

    fn read_server(
        &mut self,
        member: MachineId,
        rounds: &RoundLog,
        decision: &server::Trace,
    ) -> Option<StepKind> {
        match *decision {
            server::Trace::Apply(Apply::Applied { index, .. }) => {
                self.notes(member).unapplied.take_if(|it| it.contains(&index))?;
                Some(StepKind::Reapplied { index })
            }
            server::Trace::Snapshot(Snapshot::SnapshotSending { to, index, .. }) => {
                Some(StepKind::SnapshotSent { to: rounds.machine(to)?, index })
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
        rounds: &RoundLog,
        decision: &raft::Trace,
    ) -> Option<StepKind> {
        match *decision {
            raft::Trace::Role(ref role) => self.read_role(member, rounds, role),
            raft::Trace::Transfer(
                Transfer::TimeoutNowSent { .. } | Transfer::TimeoutNowSentAtOnce { .. },
            ) => Some(StepKind::HandsOver),
            raft::Trace::Membership(raft::trace::Membership::SwitchedConfig { id, ref config }) => {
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
            raft::Trace::Log(Log::ConflictFound { index, .. }) => {
                let unapplied = &mut self.notes(member).unapplied;
                *unapplied = unapplied.take().map(|it| *it.start()..=(index - 1).min(*it.end()));
                Some(StepKind::Dropped { index })
            }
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

    fn read_role(
        &mut self,
        member: MachineId,
        rounds: &RoundLog,
        decision: &Role,
    ) -> Option<StepKind> {
        let notes = self.members.get_or_default(member);
        match *decision {
            // a campaign for a term that already has its leader can't change anything
            Role::BecamePreCandidate { term, .. } => {
                notes.heard = None;
                (term >= self.term).then_some(StepKind::PreVote)
            }
            Role::BecameCandidate { term, .. } => {
                notes.stop_following();
                let round = rounds.of_term(member, term, false, MomentId::MAX);
                let has_pre_votes = round.is_some_and(|it| it.origin == Origin::PreVote);
                (term > self.term).then_some(StepKind::Candidate { term, has_pre_votes })
            }
            Role::BecameLeader { term, .. } => {
                notes.stop_following();
                notes.is_leader = true;
                (self.term, self.winner) = (term, member);
                // those that hear the new leader at once weren't away from it, but a restart ends there
                for notes in self.members.values_mut() {
                    notes.is_away &= notes.has_restarted;
                }
                Some(StepKind::Elected { term })
            }
            Role::HigherTerm { theirs, from, .. } if notes.is_leader => Some(StepKind::Deposed {
                term: theirs,
                by: rounds.machine(from).unwrap_or(NOWHERE),
            }),
            Role::SteppedDown { .. } => Some(StepKind::SteppedDown),
            Role::BecameFollower { .. } => {
                notes.is_leader = false;
                None
            }
            _ => None,
        }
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
