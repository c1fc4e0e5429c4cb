//! How the cluster is doing: why it can't write, or what else is unusual about it.

use super::{Headline, HeadlineCache, watcher};
use crate::{stable_sort::Order, state::lab::Lab};
use account::{
    cluster::frame::{Frame, MemberView, Standing},
    steps::{Step, StepKind},
    survey::{has_one_history, is_isolated, is_quorum, reaches, runs, servers},
};
use engine::{
    base::{MachineId, NONE, NodeId, Term},
    etcd::{
        lease::LeaseId,
        raft::{
            Raft, Role,
            tracker::quorum::{Joint, Majority},
        },
        server::EtcdServer,
    },
    sim::{Machine, Peer, World, check::Property, timeline::Timeline},
};
use std::cmp::Reverse;

/// What a follower does that is cut off alone.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Loner {
    /// Its election timer is still running.
    Waits,
    PreVotes {
        term: Term,
    },
    /// PreVote is off.
    Campaigns {
        term: Term,
    },
}

/// A link on which nothing arrives, while the leader keeps its majority.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CutLink {
    pub from: Peer,
    pub to: Peer,
    pub is_both_ways: bool,
    /// Its messages wait, and aren't lost.
    pub is_held: bool,
    /// The client at one end, if all its other links are cut too.
    pub isolated: Option<Peer>,
    /// `to` asks for pre-votes, and the vote lease holds off those who still hear the leader.
    pub is_pre_vote_ignored: bool,
    pub leader: MachineId,
}

/// A term in which no candidate can still get a majority.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SplitVote {
    pub term: Term,
    /// Each candidate, and how many running voters have voted for it. The one with the most is first.
    pub votes: Vec<(MachineId, usize)>,
    /// The voters that can't vote.
    pub down: Vec<MachineId>,
    pub paused: Vec<MachineId>,
}

impl SplitVote {
    pub fn candidates(&self) -> Vec<MachineId> {
        self.votes.iter().map(|(candidate, _)| *candidate).collect()
    }
}

/// The cluster at the playhead, and the steps up to there.
pub(super) struct Situation<'a> {
    pub lab: &'a Lab,
    pub timeline: &'a Timeline,
    pub world: &'a World,
    pub frame: &'a Frame,
    pub steps: &'a [Step],
    pub cache: &'a HeadlineCache,
    /// The voters that the frame shows. One that was never started may be missing.
    voters: Vec<MachineId>,
    /// The voters that are running, and not paused.
    pub running: Vec<(&'a Machine, &'a Raft)>,
    /// The newest configuration that a running member has applied. If too few members run for that
    /// one and for a later one, it's the later one.
    config: Joint,
}

/// Returns true if the members that run, and aren't paused, are a majority of these voters.
fn has_running_majority(world: &World, config: &Joint) -> bool {
    is_quorum(config, |voter| world.machines().any(|it| it.member() == voter && runs(it)))
}

/// Returns the machines of the voters, by a member's list.
fn voters(frame: &Frame, server: &EtcdServer, config: &Joint) -> Vec<MachineId> {
    let votes = |view: &&MemberView| {
        // a machine that waits to be replaced still has the disk of an earlier member
        let listed = server.cluster().members().find(|it| it.machine() == Some(view.id));
        let id = listed.map_or(view.member, |member| member.id);
        view.cluster.is_some() && config.contains(id)
    };
    frame.members.iter().filter(votes).map(|view| view.id).collect()
}

/// Returns a member's term, or the next one if it asks whether it could win that.
fn wanted_term(raft: &Raft) -> u64 {
    raft.term + u64::from(raft.role == Role::PreCandidate)
}

impl<'a> Situation<'a> {
    pub fn new(
        lab: &'a Lab,
        frame: &'a Frame,
        steps: &'a [Step],
        cache: &'a HeadlineCache,
    ) -> Self {
        let (timeline, world) = (lab.timeline(), lab.timeline().world());
        let first = world.running_clusters().first().map(|cluster| cluster[0]);
        let informed = first.and_then(|member| world.most_applied(member));
        let config = informed.map(|server| {
            // Members elect by the list that they know. But if they can't elect at all, an
            // outdated list would count a removed member as a voter.
            let known = &server.raft().raft.tracker.config.voters;
            if has_running_majority(world, known) || !has_one_history(world) {
                return known;
            }
            let later = world.later_configuration().map(|config| &config.voters);
            later.filter(|later| !has_running_majority(world, later)).unwrap_or(known)
        });
        let voters = match informed.zip(config) {
            Some((server, config)) => voters(frame, server, config),
            None => frame.ids(false),
        };

        let running = voters.iter().filter_map(|id| {
            let machine = world.machine(*id).filter(|it| !it.is_paused())?;
            let server =
                machine.server.as_ref().filter(|it| config.is_none_or(|of| of.contains(it.id())));
            Some((machine, &server?.raft().raft))
        });
        let running = running.collect();
        let config = config.cloned().unwrap_or_else(|| Joint {
            incoming: voters.iter().map(|id| world.member_at(*id)).collect(),
            ..Joint::default()
        });
        Situation { lab, timeline, world, frame, steps, cache, voters, running, config }
    }

    /// Returns the number of voters, including those that have no machine yet.
    pub fn voter_count(&self) -> usize {
        // if no member runs, the IDs come from the disks, and an empty disk has none
        self.config.ids().len().max(self.voters.len())
    }

    pub fn only_voter(&self) -> Option<MachineId> {
        let [only] = self.voters[..] else { return None };
        (self.voter_count() == 1).then_some(only)
    }

    /// Returns true if the running voters that count are a majority.
    pub fn is_majority(&self, counts: impl Fn(&Machine, &Raft) -> bool) -> bool {
        let counts = |voter| {
            self.running.iter().any(|(machine, raft)| raft.id == voter && counts(machine, raft))
        };
        !self.running.is_empty() && is_quorum(&self.config, counts)
    }

    /// Returns the old and the new voters, if the configuration is joint.
    pub fn joint(&self) -> Option<(Vec<MachineId>, Vec<MachineId>)> {
        let machines = |half: &Majority| {
            let machine = |id: &NodeId| self.world.machine_of(*id);
            let mut machines: Vec<MachineId> = half.ids().iter().filter_map(machine).collect();
            machines.order();
            machines
        };
        self.config
            .is_joint()
            .then(|| (machines(&self.config.outgoing), machines(&self.config.incoming)))
    }

    /// Returns true if a member reaches a majority of voters whose term is at most `term`.
    pub fn has_support(&self, member: &Machine, term: Term) -> bool {
        self.is_majority(|other, raft| raft.term <= term && reaches(self.world, member, other))
    }

    /// Returns how many elections there have been, up to two.
    pub fn elections(&self) -> usize {
        self.lab.steps().elections(self.frame.moment + 1).take(2).count()
    }

    /// Returns false after a broken rule, when the usual promises can't be made.
    pub fn is_sound(&self) -> bool {
        self.timeline.violations().iter().all(|it| !it.property.rests_on_disks())
    }

    /// Returns a lease, if there's one but no member counts its time.
    pub fn uncounted_lease(&self) -> Option<LeaseId> {
        if servers(self.world).any(|server| server.lessor().is_primary()) {
            return None;
        }
        let informed = servers(self.world).max_by_key(|server| server.applied())?;
        informed.lessor().leases().first().map(|lease| lease.id)
    }

    pub fn state(&self) -> Headline {
        if self.config.is_joint() {
            return Headline::Joint;
        }
        let running = self.running.len();
        if !self.is_majority(|_, _| true) {
            return Headline::TooFew { running };
        }
        let able = self.running.iter().filter(|(machine, _)| self.has_support(machine, Term::MAX));
        if able.clone().next().is_none() {
            return Headline::NoMajority;
        }
        let mut leaders = able.clone().filter(|(machine, raft)| {
            raft.role == Role::Leader && self.has_support(machine, raft.term)
        });
        match (leaders.next(), leaders.next()) {
            (Some((_, one)), Some((_, other))) if one.term == other.term => {
                return Headline::Violated(Property::ElectionSafety);
            }
            (Some((machine, raft)), _) => return self.led(machine, raft),
            (None, _) => {}
        }

        // a leader that has made itself a learner goes on leading
        if let Some(machine) = self.frame.leader().and_then(|view| self.world.machine(view.id))
            && let Some(raft) = machine.server.as_ref().map(|server| &server.raft().raft)
            && raft.tracker.config.learners.contains(raft.id)
            && self.has_support(machine, raft.term)
        {
            return self.led(machine, raft);
        }

        if let Some(split) = self.split_vote() {
            return split;
        }
        let asks = |raft: &Raft| matches!(raft.role, Role::Candidate | Role::PreCandidate);
        let candidates = able.filter(|(_, raft)| asks(raft));
        if let Some((machine, _)) = candidates.rev().max_by_key(|(_, raft)| wanted_term(raft)) {
            return Headline::AsksForVotes { member: machine.id };
        }
        self.split(false).unwrap_or_else(|| match self.frame.leader() {
            Some(view) => Headline::Stranded { leader: view.id, is_paused: view.paused },
            None => Headline::NoLeader { is_first: self.elections() == 0 },
        })
    }

    /// Returns the candidates of the newest term, if there are several and too few votes are left for any of them. One that a
    /// majority has rejected is a follower again, so this goes by the votes and not by the roles.
    fn split_vote(&self) -> Option<Headline> {
        let term = self.running.iter().map(|(_, raft)| wanted_term(raft)).max()?;
        let candidates =
            || self.running.iter().filter(|(_, raft)| raft.term == term && raft.vote == raft.id);

        let is_running = |id| self.running.iter().any(|(_, raft)| raft.id == id);
        let can_win = |candidate: &Raft| {
            let may_vote =
                |voter: &Raft| voter.term < term || [NONE, candidate.id].contains(&voter.vote);
            // the vote of a member that has stopped since still counts
            let mut votes = candidate.tracker.votes.iter();
            self.is_majority(|_, voter| may_vote(voter))
                || votes.any(|(voter, is_granted)| *is_granted && !is_running(*voter))
        };
        // its winner may be among those that have stopped
        let has_winner = self
            .steps
            .iter()
            .any(|it| matches!(it.kind, StepKind::Elected { term: won, .. } if won == term));

        if candidates().count() < 2 || has_winner || candidates().any(|(_, raft)| can_win(raft)) {
            return None;
        }

        let votes_for = |candidate: NodeId| {
            self.running.iter().filter(|(_, it)| it.term == term && it.vote == candidate).count()
        };
        let mut votes =
            Vec::from_iter(candidates().map(|(machine, raft)| (machine.id, votes_for(raft.id))));
        votes.order_by_key(|(_, count)| Reverse(*count));
        let (down, paused) = self.absent_voters();
        Some(Headline::SplitVote(SplitVote { term, votes, down, paused }))
    }

    /// Returns the state while a leader has its majority.
    fn led(&self, machine: &Machine, raft: &Raft) -> Headline {
        if let Some((alarm, _)) = self.frame.alarms.first() {
            return Headline::Alarm(*alarm);
        }
        let leader = machine.id;
        let is_deposed = |other: &Raft| other.role == Role::Leader && other.term < raft.term;
        // one that's connected will hear of the new term in a moment
        let is_apart = |other: &Machine| !reaches(self.world, machine, other);
        if let Some((old, _)) =
            self.running.iter().find(|(other, it)| is_deposed(it) && is_apart(other))
        {
            return Headline::TwoLeaders { leader, term: raft.term, old: old.id };
        }

        watcher::in_trouble(self.world)
            .map(Headline::Watcher)
            .or_else(|| self.split(true))
            .or_else(|| self.cut_link(leader).map(Headline::Cut))
            .or_else(|| self.absent())
            .unwrap_or(Headline::Leads { leader })
    }

    /// Returns the cut or held link that matters most.
    fn cut_link(&self, leader: MachineId) -> Option<CutLink> {
        let network = self.world.network();
        let is_there = |peer: Peer| match peer {
            Peer::Member(id) => self
                .frame
                .member(id)
                .is_some_and(|it| it.standing == Standing::Member && !it.is_down()),
            Peer::Client(_) => true,
        };
        let links = network.cuts().chain(network.holds());
        let links = links.filter(|(from, to)| is_there(*from) && is_there(*to));
        let leading = Peer::Member(leader);
        let (from, to) = links.min_by_key(|(from, to)| (*from != leading, *to != leading))?;

        let is_held = !network.is_cut(from, to);
        let is_both_ways =
            if is_held { network.is_held(to, from) } else { network.is_cut(to, from) };
        let is_pre_vote_ignored = self.running.iter().any(|(machine, raft)| {
            let has_vote_lease = raft.config.check_quorum && raft.config.rules.vote_lease;
            Peer::Member(machine.id) == to && raft.role == Role::PreCandidate && has_vote_lease
        });
        let isolated = [from, to]
            .into_iter()
            .find(|end| matches!(*end, Peer::Client(id) if is_isolated(self.world, id)));
        Some(CutLink { from, to, is_both_ways, is_held, isolated, is_pre_vote_ignored, leader })
    }

    /// Returns the voters that are down, and those that are paused.
    fn absent_voters(&self) -> (Vec<MachineId>, Vec<MachineId>) {
        let voters_that = |is_it: fn(&MemberView) -> bool| -> Vec<MachineId> {
            let is_it = |id: &MachineId| self.frame.member(*id).is_some_and(is_it);
            self.voters.iter().copied().filter(is_it).collect()
        };
        (voters_that(MemberView::is_down), voters_that(|it| it.paused))
    }

    /// Returns the members that are down, or else paused, or else not started yet.
    fn absent(&self) -> Option<Headline> {
        let (down, paused) = self.absent_voters();
        let running = self.running.len();

        if !down.is_empty() {
            Some(Headline::Down { members: down, are_paused: false, running })
        } else if !paused.is_empty() {
            Some(Headline::Down { members: paused, are_paused: true, running })
        } else {
            self.world.awaited().map(|(member, _)| Headline::Awaited { member })
        }
    }

    /// Returns the sides of the network, if one has a majority and nothing passes between that and the others.
    fn split(&self, has_leader: bool) -> Option<Headline> {
        let side = self.frame.groups.iter().find(|group| group.quorum)?;
        let (mut most, mut rest) = (Vec::new(), Vec::new());
        for (machine, _) in &self.running {
            if side.members.contains(&machine.id) { &mut most } else { &mut rest }.push(machine.id);
        }
        let is_cut = |a, b| self.world.network().is_cut(Peer::Member(a), Peer::Member(b));
        let is_apart = |a: &MachineId| most.iter().all(|b| is_cut(*a, *b) && is_cut(*b, *a));
        let mut inside = self.running.iter().filter(|(machine, _)| most.contains(&machine.id));
        if inside.any(|(_, raft)| raft.role == Role::Leader) != has_leader {
            return None;
        }

        let is_split = !rest.is_empty()
            && rest.iter().all(is_apart)
            && self.is_majority(|it, _| most.contains(&it.id));
        let loner = self.loner(&rest);
        is_split.then_some(Headline::Split {
            sides: self.frame.groups.len(),
            most,
            rest,
            has_leader,
            loner,
        })
    }

    fn loner(&self, rest: &[MachineId]) -> Option<Loner> {
        let (_, raft) = self.running.iter().find(|(machine, _)| rest == [machine.id])?;
        match raft.role {
            Role::Follower => Some(Loner::Waits),
            Role::PreCandidate => Some(Loner::PreVotes { term: raft.term }),
            Role::Candidate if !raft.config.pre_vote => Some(Loner::Campaigns { term: raft.term }),
            Role::Candidate | Role::Leader => None,
        }
    }
}
