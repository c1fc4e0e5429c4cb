//! Calm: a healthy leader isn't disturbed, and a leader without followers steps down.
//!
//! These two properties aren't promises to clients. PreVote, the vote lease and CheckQuorum exist for them. They're judged from
//! what the world knows: which packets arrived when, which processes run, and whose clock is right.
//!
//! **A healthy leader isn't disturbed.** A member *follows closely* while less than an election timeout minus one tick passes
//! between messages from its leader, its process doesn't end, its clock is right, and nothing tells it to campaign. A leader is
//! *healthy* while a quorum of the configuration in force (itself included) follows it closely. A term is *uncalled for* if three
//! things are true:
//!
//! - its candidate first asked for it, or for the term before (late answers still count), after that quorum began to follow;
//! - all members of that quorum were still following when it became a candidate;
//! - without them, there's no quorum in the configuration by which it counts votes.
//!
//! If such a term deposes a leader that heard from its followers within the last election timeout, the leader was disturbed. A
//! term that an outsider or the leader itself asked for (campaign, leader transfer) isn't judged.
//!
//! With all rules on this can't happen, because all members of that quorum have a lease and ignore requests for votes.
//!
//! **A leader without followers steps down.** This is broken if a member still believes it leads a term, although for more than
//! two election timeouts too few members have answered its heartbeats and appends to form a quorum with it. Once per election
//! timeout, CheckQuorum looks at which members were heard since the last look, so two timeouts always contain a whole one between
//! two looks. They're counted on raft's clock, which stands still while the leader saves to its disk. The leader isn't judged
//! while its clock is wrong or while it hands over (which delays the next look) or stops. After a change of its configuration the count
//! starts again, because new members count as heard.

use super::{
    Found, Property, broken,
    group::{Group, is_quorum, names},
};
use crate::{
    base::{MachineId, NONE, NodeId, SmallMap, Term, Time},
    etcd::{
        raft::{Role, message::MessageType, tracker::quorum::Joint},
        server::{DiskToken, EtcdServer},
    },
    sim::{Event, Machine, Moment, PacketKind, Peer, World},
};
use std::collections::BTreeMap;

/// What was seen of leaders and their followers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Calm {
    /// The incarnation, term and role of each running process when it was last looked at.
    seen: SmallMap<MachineId, (u32, Term, Role)>,
    leads: SmallMap<MachineId, Lead>,
    follows: SmallMap<MachineId, Follows>,
    /// When a member first asked for votes for a term; `None` if it was told to.
    asked: BTreeMap<(Term, NodeId), Option<Time>>,
    /// The terms that were uncalled for.
    uncalled: BTreeMap<Term, Uncalled>,
}

/// A member that leads a term.
#[derive(Clone, Debug, Default)]
struct Lead {
    term: Term,
    since: Time,
    /// When each follower was last heard.
    heard: SmallMap<NodeId, Time>,
    /// The voters that the leader knows, and since when they and its clock have been as they are.
    voters: Joint,
    judged_since: Time,
    /// When the leader was last looked at. A running leader's clock ticks, so a gap means that it was stopped.
    looked: Time,
    told: bool,
    /// How long raft's clock has stood still, because ticks were dropped while the leader saved.
    stood_still: Time,
    /// The save that a tick is waiting for.
    waits_for: Option<DiskToken>,
}

/// A member that follows another one closely.
#[derive(Clone, Debug)]
struct Follows {
    leader: NodeId,
    term: Term,
    incarnation: u32,
    since: Time,
    last: Time,
}

/// A term that wasn't needed.
#[derive(Clone, Debug)]
struct Uncalled {
    by: NodeId,
    asked: Time,
    leader: NodeId,
    led: Term,
    quorum: Vec<NodeId>,
}

/// A member after a moment, and the world around it.
#[derive(Clone, Copy)]
pub(crate) struct MemberView<'a> {
    pub world: &'a World,
    pub machine: &'a Machine,
    /// The configuration in force.
    pub group: &'a Group,
    pub moment: &'a Moment,
}

impl Calm {
    /// Looks at one member.
    pub(crate) fn observe(&mut self, at: &MemberView, found: &mut Found) {
        let (machine, id) = (at.machine, at.machine.id);
        if !machine.keeps_time() {
            self.follows.remove(&id);
        }
        let Some(server) = machine.server.as_ref() else {
            self.seen.remove(&id);
            self.leads.remove(&id);
            self.follows.remove(&id);
            return;
        };
        let now = (machine.incarnation, server.term(), server.raft().raft.role);
        let before = self.seen.insert(id, now);
        if before != Some(now) {
            self.role_changed(at, server, found);
        }
        if let Event::Deliver { from: Peer::Member(from), kind: PacketKind::Raft(kind), .. } =
            at.moment.event
        {
            self.note_packet(at, server, at.world.member_at(from), kind);
        }
        if let Some(lead) = self.leads.get_mut(&id) {
            if at.moment.event == (Event::Tick { member: id }) {
                lead.ticked(at.world, server);
            }
            lead.check_quorum_contact(at, server, found);
        }
    }

    /// Looks at all leaders again after time has passed. No member has changed.
    pub(crate) fn time_passes(
        &mut self,
        world: &World,
        group: &Group,
        moment: &Moment,
        found: &mut Found,
    ) {
        for (id, lead) in &mut self.leads {
            let Some(machine) = world.machine(*id) else { continue };
            if let Some(server) = machine.server.as_ref() {
                let at = MemberView { world, machine, group, moment };
                lead.check_quorum_contact(&at, server, found);
            }
        }
    }

    fn role_changed(&mut self, at: &MemberView, server: &EtcdServer, found: &mut Found) {
        let (id, term, role) = (server.id(), server.term(), server.raft().raft.role);
        match role {
            Role::PreCandidate => self.asks(at, id, term + 1),
            Role::Candidate => {
                self.asks(at, id, term);
                self.begins(at, server);
            }
            Role::Follower | Role::Leader => {}
        }
        let machine = at.machine.id;
        let led = self.leads.get(&machine).map(|lead| lead.term);
        if role == Role::Leader && led != Some(term) {
            let since = at.moment.at;
            let voters = server.raft().raft.tracker.config.voters.clone();
            let lead =
                Lead { term, since, voters, judged_since: since, looked: since, ..Lead::default() };
            self.leads.insert(machine, lead);
        } else if role != Role::Leader
            && let Some(lead) = self.leads.remove(&machine)
            && term > lead.term
        {
            self.deposed(at, &lead, term, found);
        }
    }

    /// Notes that a member asks for votes, or asks whether it would get them.
    fn asks(&mut self, at: &MemberView, id: NodeId, term: Term) {
        let moment = at.moment;
        let told = matches!(
            moment.event,
            Event::Act { .. }
                | Event::Deliver { kind: PacketKind::Raft(MessageType::TimeoutNow), .. }
        );
        let first = self.asked.entry((term, id)).or_insert_with(|| Some(moment.at));
        if told {
            *first = None;
            // While it campaigns, it knows no leader and has no lease either.
            self.follows.remove(&at.machine.id);
        }
        while self.asked.len() > ASKED_KEPT {
            self.asked.pop_first();
        }
    }

    /// Judges whether a term that begins is called for.
    fn begins(&mut self, at: &MemberView, server: &EtcdServer) {
        let (by, term, now) = (server.id(), server.term(), at.moment.at);
        let first = |term| self.asked.get(&(term, by)).copied();
        let (Some(Some(asked)), Some(before)) = (first(term), first(term - 1).unwrap_or(Some(now)))
        else {
            return;
        };
        let since = asked.min(before);
        let theirs = &server.raft().raft.tracker.config.voters;
        let disturbed = self.leads.iter().find_map(|(machine, lead)| {
            let leader = at.world.member_at(*machine);
            let quorum = self.close(at, leader, lead, since);
            let healthy = lead.term < term
                && is_quorum(at.group.voters(), |id| quorum.contains(&id))
                && !is_quorum(theirs, |id| !quorum.contains(&id));
            healthy.then_some(Uncalled { by, asked, leader, led: lead.term, quorum })
        });
        if let Some(uncalled) = disturbed {
            self.uncalled.entry(term).or_insert_with(|| uncalled);
        }
        while self.uncalled.len() > UNCALLED_KEPT {
            self.uncalled.pop_first();
        }
    }

    /// Returns the leader and the members that have followed it closely from before `asked` until now.
    fn close(&self, at: &MemberView, leader: NodeId, lead: &Lead, asked: Time) -> Vec<NodeId> {
        let (gap, now) = (closely(at.world), at.moment.at);
        let follows = self.follows.iter().filter(|(id, follows)| {
            let machine = at.world.machine(**id);
            let same = |m: &Machine| {
                let term = m.server.as_ref().map(EtcdServer::term);
                m.incarnation == follows.incarnation && term == Some(lead.term)
            };
            (follows.leader, follows.term) == (leader, lead.term)
                && follows.since < asked
                && now.since(follows.last) < gap
                && machine.is_some_and(same)
        });
        let own = (lead.since < asked).then_some(leader);
        own.into_iter().chain(follows.map(|(id, _)| at.world.member_at(*id))).collect()
    }

    /// Notes a packet that has arrived at a member and was accepted.
    fn note_packet(
        &mut self,
        at: &MemberView,
        server: &EtcdServer,
        from: NodeId,
        kind: MessageType,
    ) {
        use MessageType::{App, AppResp, Heartbeat, HeartbeatResp, Snap};
        let MemberView { machine, world, moment, .. } = *at;
        let (id, term, at) = (machine.id, server.term(), moment.at);
        if matches!(kind, AppResp | HeartbeatResp)
            && let Some(lead) = self.leads.get_mut(&id)
        {
            lead.heard.insert(from, lead.clock(at));
        }
        // The election timer was reset, so this was no message from an earlier term.
        if matches!(kind, App | Heartbeat | Snap)
            && server.leader() == Some(from)
            && server.raft().raft.election_elapsed == 0
            && machine.keeps_time()
        {
            let (leader, incarnation) = (from, machine.incarnation);
            let new = Follows { leader, term, incarnation, since: at, last: at };
            let follows = self.follows.get_or_insert_with(id, || new.clone());
            let same = (follows.leader, follows.term) == (leader, term)
                && follows.incarnation == incarnation
                && at.since(follows.last) < closely(world);
            if same { follows.last = at } else { *follows = new }
        }
    }

    fn deposed(&mut self, at: &MemberView, lead: &Lead, term: Term, found: &mut Found) {
        let (id, now) = (at.machine.member(), at.moment.at);
        let timeout = election_timeout(at.world);
        let heard = |other: &NodeId| {
            let since = |last: &Time| lead.clock(now).since(*last);
            *other == id || lead.heard.get(other).is_some_and(|last| since(last) <= timeout)
        };
        let terms = self.uncalled.range(lead.term + 1..).filter(|(later, _)| **later <= term);
        let mut by_this = terms
            .filter(|(_, u)| (u.leader, u.led) == (id, lead.term) && u.quorum.iter().all(heard));
        if let Some((uncalled, u)) = by_this.next_back() {
            let (id, by) = (at.machine.id, at.world.name(u.by));
            broken(found, Property::LeaderDisturbed, || {
                text!(
                    "{} had led term {} since {}, and a quorum ({}) was following it closely; {} still asked for \
                     votes in term {} at {}, and term {} deposed {}",
                    id,
                    lead.term,
                    lead.since,
                    names(at.world, u.quorum.iter().copied()),
                    by,
                    uncalled,
                    u.asked,
                    term,
                    id
                )
            });
        }
    }
}

impl Lead {
    /// Converts a time to the time on raft's clock.
    fn clock(&self, at: Time) -> Time {
        at.since(self.stood_still)
    }

    /// Notes a tick of the machine's clock, and whether raft's clock stood still.
    fn ticked(&mut self, world: &World, server: &EtcdServer) {
        let waits_for = server.in_fsync().filter(|flight| flight.tick).map(|flight| flight.token);
        if waits_for.is_some() && waits_for == self.waits_for {
            self.stood_still = self.stood_still + world.scenario().timings.heartbeat;
        }
        self.waits_for = waits_for;
    }

    /// Checks whether the leader has heard from a quorum recently.
    fn check_quorum_contact(&mut self, at: &MemberView, server: &EtcdServer, found: &mut Found) {
        let MemberView { machine, world, moment, .. } = *at;
        let (id, at) = (server.id(), self.clock(moment.at));
        let raft = &server.raft().raft;
        let voters = &raft.tracker.config.voters;
        let hands_over = raft.lead_transferee != NONE || server.is_stopping();
        let beat = world.scenario().timings.heartbeat;
        let gap = moment.at.since(std::mem::replace(&mut self.looked, moment.at));
        let was_stopped = !machine.keeps_time() || gap > beat + beat + beat;
        if self.voters != *voters || was_stopped || hands_over {
            self.voters = voters.clone();
            self.judged_since = at;
        }
        let timeouts = election_timeout(world) + election_timeout(world);
        let window = timeouts + beat + beat + beat;
        if self.told || at.since(self.judged_since) <= window {
            return;
        }
        let heard = |other: NodeId| {
            other == id || self.heard.get(&other).is_some_and(|last| at.since(*last) <= window)
        };
        if is_quorum(voters, heard) {
            return;
        }
        self.told = true;
        let all = voters.ids();
        let others = all.ids().iter().copied().filter(|other| *other != id && heard(*other));
        broken(found, Property::LeaderOfNobody, || {
            text!(
                "{} still leads term {} of {} at {}, but in the {} before that it heard from {}. That's no \
                 quorum, and two election timeouts are {}",
                machine.id,
                self.term,
                voters,
                moment.at,
                window,
                names(world, others),
                timeouts
            )
        });
    }
}

/// The shortest time after which a follower that hears nothing campaigns.
fn election_timeout(world: &World) -> Time {
    let timings = &world.scenario().timings;
    Time(timings.heartbeat.us() * timings.election_ticks)
}

/// If a lease is renewed in less than this time, it never ends. A tick may come at any time in between.
fn closely(world: &World) -> Time {
    let timings = &world.scenario().timings;
    Time(timings.heartbeat.us() * timings.election_ticks.saturating_sub(1))
}

/// How many requests for votes are remembered. A candidate asks for one term after the other, and old ones can't depose a leader.
const ASKED_KEPT: usize = 256;
const UNCALLED_KEPT: usize = 64;
