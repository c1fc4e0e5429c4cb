//! The logs alone: the election or the repair that they decide, as far as it has come at the playhead.

use super::{
    Capacity, Rows, Source,
    disks::Disks,
    log::{Agreement, agreement},
};
use crate::options::Section;
use account::{
    Playhead,
    cluster::{
        frame,
        tally::{Tally, Topic},
    },
    steps::{
        StepKind,
        rounds::{Decision, Probe, Round, Vote},
    },
};
use engine::{
    base::{Index, MachineId, SmallMap},
    etcd::raft::{EntryId, MessageType, Raft, Role},
    lab::script::Clause,
    sim::{Body, MomentId, PacketId, Peer, World},
};

/// How many of the newest probes are looked at.
const SEARCHED: usize = 500;

/// What a candidate or a leader has asked the others, and their answers.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Exchange {
    /// The candidate, or else the leader.
    pub subject: Option<MachineId>,
    /// `None` once the winner has begun to repair the logs.
    pub round: Option<Round>,
    pub tally: Option<Tally>,
    /// So many have refused that the others are no majority.
    pub is_lost: bool,
    pub repairs: SmallMap<MachineId, Repair>,
    /// The appends on their way that don't fit their receiver's log.
    pub misfits: Vec<PacketId>,
    /// The members whose link to the subject is cut in either direction.
    pub cut_off: Vec<MachineId>,
}

/// The leader's search for the last entry that one follower shares with it.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Repair {
    /// The oldest first. All but the last one were rejected.
    pub probes: Vec<Probe>,
    /// The index of a probe that is on its way.
    pub coming: Option<Index>,
}

impl Exchange {
    pub fn of_source(source: &Source) -> Exchange {
        source.playhead.map(|playhead| Exchange::new(playhead, source.section)).unwrap_or_default()
    }

    pub fn new(playhead: Playhead, section: Section) -> Exchange {
        let (world, cursor) = (playhead.nearby.timeline.world(), playhead.nearby.timeline.cursor());
        let acted = playhead.nearby.steps.of_action(cursor)[0].moment;
        let leader = world.leader();
        let elected =
            playhead.nearby.steps.elections(cursor + 1).rfind(|it| Some(it.member) == leader);
        let elected = elected.map_or(0, |step| step.moment);

        let mut exchange = Exchange { subject: leader, ..Exchange::default() };
        exchange.read_probes(playhead, acted.max(elected));
        // a question about the winner ends once the others follow it, but its proof is the votes
        let proves_winner = section.is_at_rest && matches!(section.proven, Some(Clause::Leader(_)));
        let is_repairing = !exchange.repairs.is_empty() && !proves_winner;
        exchange.read_appends(world);

        let won = if elected >= acted {
            rounds(playhead).find(|it| Some(it.candidate) == leader)
        } else {
            None
        };
        if let Some(round) = told_round(playhead).or_else(|| open_round(playhead, acted, elected)) {
            exchange.show_round(world, round, cursor);
        } else if let Some(round) = won {
            if is_repairing {
                exchange.tally = Tally::of_round(world, round, cursor);
            } else {
                exchange.show_round(world, round, cursor);
            }
        }

        if let Some(subject) = exchange.subject {
            let is_cut = |from, to| world.network().is_cut(Peer::Member(from), Peer::Member(to));
            exchange.cut_off = world
                .machine_ids()
                .filter(|id| is_cut(subject, *id) || is_cut(*id, subject))
                .collect();
        }
        exchange
    }

    /// Returns a member's last answer. Its yes stands, even if it refuses a late copy of the request.
    pub fn vote(&self, voter: MachineId) -> Option<&Vote> {
        let answers = self.round.as_ref()?.votes.iter().filter(|vote| vote.voter == voter);
        answers.max_by_key(|vote| vote.reason.decision() == Decision::Yes)
    }

    /// Returns the entry of a member that was compared in the round.
    pub fn compared(&self, member: MachineId) -> Option<EntryId> {
        let round = self.round.as_ref()?;
        if round.candidate == member { round.last } else { self.vote(member)?.last }
    }

    fn show_round(&mut self, world: &World, round: &Round, cursor: MomentId) {
        let mut round = round.clone();
        round.votes.retain(|vote| vote.moment <= cursor);
        let candidate = round.candidate;
        self.subject = Some(candidate);
        self.tally = Tally::of_round(world, &round, cursor);
        self.round = Some(round);
        self.repairs.clear();

        let may_agree =
            |id: &MachineId| self.vote(*id).is_none_or(|it| it.reason.decision() == Decision::Yes);
        let hopes =
            Vec::from_iter(world.machine_ids().filter(may_agree).map(|id| world.member_at(id)));
        self.is_lost = !world.machine_ids().all(|id| may_agree(&id))
            && Tally::new(world, candidate, Topic::Votes, &hopes).is_some_and(|it| !it.is_full());
    }

    /// Finds the last search at each of the leader's followers.
    fn read_probes(&mut self, playhead: Playhead, since: MomentId) {
        let world = playhead.nearby.timeline.world();
        let Some(leader) = self.subject.and_then(|id| raft(world, id)) else { return };
        let probes = playhead.nearby.steps.rounds.probes(playhead.nearby.timeline.cursor());
        let recent = probes.iter().rev().take(SEARCHED).rev().filter(|it| it.moment >= since);
        for probe in recent.filter(|it| it.leader.is_none_or(|id| id == leader.id)) {
            let own = &mut self.repairs.get_or_default(probe.follower).probes;
            if own.last().is_some_and(|it| !it.result.is_rejection()) {
                own.clear();
            }
            // appends that were already on their way are rejected too, but lead no further back
            own.retain(|earlier| earlier.index > probe.index);
            own.push(*probe);
        }
    }

    fn read_appends(&mut self, world: &World) {
        for packet in world.packets() {
            let (Body::Raft(message), Peer::Member(from), Peer::Member(to)) =
                (&packet.body, packet.from, packet.to)
            else {
                continue;
            };
            if message.msg_type != MessageType::App {
                continue;
            }
            if raft(world, to)
                .is_none_or(|it| it.raft_log.term_or_zero(message.index) != message.log_term)
            {
                self.misfits.push(packet.id);
            }
            if let Some(repair) = self.repairs.get_mut(&to)
                && self.subject == Some(from)
                && repair
                    .probes
                    .last()
                    .is_some_and(|it| it.result.is_rejection() && it.index > message.index)
            {
                repair.coming = Some(message.index);
            }
        }
    }
}

impl Rows {
    /// Reads the members with a column for the end of each log and for each probe, as far as they fit.
    pub fn read_terms(
        source: &Source,
        exchange: &Exchange,
        columns: usize,
        disks: &mut Disks,
    ) -> Rows {
        let capacity =
            Capacity { indexes: columns, revisions: columns, fold_step: 1, has_one_key: true };
        let mut rows = Rows::read_with(source, capacity, 0, disks, |members, pins| {
            let ends = members
                .iter()
                .map(|it| exchange.compared(it.view.id).map_or(it.log().last(), |it| it.index));
            let probed = exchange
                .repairs
                .values()
                .flat_map(|it| it.probes.iter().map(|it| it.index).chain(it.coming));
            // a probe will end there, and shouldn't have to unfold it
            let agreed = agreement(members).conflict().map(|index| index - 1);
            pins.indexes.extend(ends.chain(probed).chain(agreed).map(|index| index as i64));
        });

        // in a lesson's still, messages would only lie on the entries that it's about
        if source.section.is_at_rest {
            rows.network.messages.clear();
        }
        rows
    }

    /// Returns true if an election or a repair depends on the logs. Every write makes some shorter for a moment.
    pub fn logs_matter(&self) -> bool {
        let has_leader = self.rows.iter().any(|row| row.member.role == frame::Role::Leader);
        self.agreement.conflict().is_some()
            || self.outlook.repaired.is_some()
            || matches!(self.agreement, Agreement::Shorter { .. }) && !has_leader
    }
}

fn raft(world: &World, member: MachineId) -> Option<&Raft> {
    Some(&world.machine(member)?.server.as_ref()?.raft().raft)
}

/// Returns the rounds up to the playhead, the newest first.
fn rounds(playhead: Playhead<'_>) -> impl Iterator<Item = &Round> {
    playhead.nearby.steps.rounds.newest(playhead.nearby.timeline.cursor())
}

/// Returns the round that the headline's step is about.
#[expect(clippy::wildcard_enum_match_arm, reason = "no other step is part of an election")]
fn told_round(playhead: Playhead<'_>) -> Option<&Round> {
    let step = playhead.told_step()?;
    match step.kind {
        StepKind::Refused { .. } => {
            rounds(playhead).find(|it| it.votes.iter().any(|vote| vote.moment == step.moment))
        }
        StepKind::PreVote | StepKind::Candidate { .. } | StepKind::Elected { .. } => {
            rounds(playhead).find(|it| it.candidate == step.member)
        }
        _ => None,
    }
}

/// Returns the most advanced round that is under way, or that was lost since the last action.
fn open_round(playhead: Playhead<'_>, acted: MomentId, elected: MomentId) -> Option<&Round> {
    let world = playhead.nearby.timeline.world();
    let open = world.machine_ids().filter_map(|member| {
        let (round, raft) =
            (rounds(playhead).find(|it| it.candidate == member)?, raft(world, member)?);
        let is_asking = matches!(raft.role, Role::PreCandidate | Role::Candidate);
        // beside another log, the reasons would make no sense
        let has_same_log = round.last == Some(raft.raft_log.last_id());
        // a follower of the leader has nothing to lose any more, unless you've made it campaign
        let is_news = round.moment == acted || round.moment > acted && world.leader().is_none();
        (round.moment > elected && has_same_log && (is_asking || is_news)).then_some(round)
    });
    open.max_by_key(|it| (it.moment >= acted, it.term, !it.is_pre_vote, it.moment))
}
