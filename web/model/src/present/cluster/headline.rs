//! The sentence above the cluster: what just happened, or how the cluster is doing. Each is a claim about the engine, and
//! `tests/claims/mod.rs` checks it. Where the page can't be sure, it chooses a sentence that says less.

use super::frame::{Frame, MemberView};
use crate::state::lab::{
    marks::Mark,
    news::News,
    survey::{foremost_peer, recent_acts},
};
use engine::{
    base::{Index, MachineId, NONE, Time},
    etcd::{
        raft::{ProgressState, Raft, Role},
        server::{AlarmType, EtcdServer, Request, Response},
    },
    lab::{
        insight::{
            dropped::{asker, dropped},
            why::{answer::is_linearizable, between::stands_between},
        },
        script::{TERMINAL, syntax::print},
    },
    sim::{
        Machine, MomentId, Outstanding, Peer, ReadMode, World, check::Property, timeline::Timeline,
    },
};
use std::cell::RefCell;

/// What the sentence says. The page has the words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Headline {
    /// The visitor is looking at an earlier moment.
    Past {
        later: u32,
    },
    Violated(Property),
    Full {
        moments: MomentId,
    },
    /// The running machines are separate clusters. `broken` is a rule that was just broken.
    Clusters {
        clusters: Vec<Vec<MachineId>>,
        broken: Option<Property>,
    },
    /// The configuration is joint, so no single number is a majority.
    Joint,
    /// So few voters are running that no leader can be elected. A paused one isn't running.
    TooFew {
        running: usize,
    },
    /// Enough voters are running, but none of them reaches a majority.
    NoMajority,
    /// This member campaigns, and it reaches a majority.
    AsksForVotes {
        member: MachineId,
    },
    /// No member leads.
    NoLeader {
        is_first: bool,
    },
    /// This member thinks that it leads, but it can't commit anything new.
    Stranded {
        leader: MachineId,
        is_paused: bool,
    },
    Elected {
        leader: MachineId,
        is_first: bool,
    },
    /// The visitor's request isn't answered yet.
    Sent {
        what: Sent,
        is_late: bool,
    },
    /// The visitor's last write was answered. These voters have its entry on disk.
    Written {
        index: Index,
        by: Vec<MachineId>,
    },
    /// `yours` is the visitor's command, if its entry was among the dropped ones.
    Dropped {
        member: MachineId,
        yours: Option<String>,
    },
    /// The visitor read at `revision`, although `newest` existed when they asked.
    Stale {
        member: MachineId,
        revision: i64,
        newest: i64,
    },
    /// Nothing passes between `most`, who are a majority, and `rest`, who can't write.
    Split {
        sides: usize,
        most: Vec<MachineId>,
        rest: Vec<MachineId>,
        writes: Writes,
    },
    /// These voters are down, and a majority is running.
    Down {
        members: Vec<MachineId>,
        running: usize,
    },
    /// An alarm is raised, so the cluster refuses writes.
    Alarm(AlarmType),
    Leads {
        leader: MachineId,
    },
}

/// The kind of request that the visitor waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Sent {
    Write,
    /// A read that waits for a read index.
    Read,
    Other,
}

/// Whether the majority of a split network can write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Writes {
    Now,
    /// None of them leads.
    AfterElection,
    /// One of them leads, but something else may be in the way.
    Perhaps,
}

/// A headline, with the number of voters that its words count with.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Claim {
    pub headline: Headline,
    pub voters: usize,
}

impl Claim {
    /// Returns how many votes or copies make a majority.
    pub fn majority(&self) -> usize {
        self.voters / 2 + 1
    }
}

/// The last headline that needed the world of an earlier moment, which is too slow to get for every picture.
pub type Recalled = RefCell<Option<(MomentId, Option<Headline>)>>;

/// The cluster at the playhead, and the marks up to there.
struct Situation<'a> {
    timeline: &'a Timeline,
    world: &'a World,
    frame: &'a Frame,
    marks: &'a [Mark],
    recalled: &'a Recalled,
    voters: Vec<MachineId>,
    /// The voters that are running, and not paused.
    running: Vec<(&'a Machine, &'a Raft)>,
}

/// Returns the headline for a frame. `marks` are the events on the timeline, oldest first. A violation up to the moment
/// `excused` isn't reported again.
pub fn headline(
    timeline: &Timeline,
    frame: &Frame,
    (marks, recalled): (&[Mark], &Recalled),
    excused: MomentId,
) -> Claim {
    let world = timeline.world();
    let marks = &marks[..marks.partition_point(|mark| mark.moment <= frame.moment)];
    let clusters = world.running_clusters();
    let informed = clusters.first().and_then(|cluster| world.most_applied(cluster[0]));
    let config = informed.map(|server| &server.raft().raft.tracker.config.voters);
    let voters = informed.map_or_else(|| frame.ids(false), |server| voters(frame, server));
    let running = voters.iter().filter_map(|id| {
        let machine = world.machine(*id).filter(|it| !it.is_paused())?;
        let server =
            machine.server.as_ref().filter(|it| config.is_none_or(|of| of.contains(it.id())));
        Some((machine, &server?.raft().raft))
    });
    let running = running.collect();
    let situation = Situation { timeline, world, frame, marks, recalled, voters, running };

    let broken = match marks.last() {
        Some(&Mark { moment, what: News::Violated(rule) }) if moment > excused => Some(rule),
        Some(_) | None => None,
    };
    let headline = if frame.moment < frame.head {
        Headline::Past { later: frame.head - frame.moment }
    } else if timeline.is_out_of_room() {
        Headline::Full { moments: frame.moment }
    } else if clusters.len() > 1 {
        // every sentence below is about one cluster
        Headline::Clusters { clusters, broken }
    } else if let Some(rule) = broken {
        Headline::Violated(rule)
    } else if config.is_some_and(|config| config.is_joint()) {
        Headline::Joint
    } else {
        situation.cluster()
    };
    Claim { headline, voters: situation.voters.len() }
}

/// Returns the machines of the voters that a member knows.
fn voters(frame: &Frame, server: &EtcdServer) -> Vec<MachineId> {
    let votes = |view: &&MemberView| {
        // a machine that waits to be replaced still has the disk of an earlier member
        let listed = server.cluster().members().find(|it| it.machine() == Some(view.id));
        let id = listed.map_or(view.member, |member| member.id);
        view.cluster.is_some() && server.raft().raft.tracker.config.voters.contains(id)
    };
    frame.members.iter().filter(votes).map(|view| view.id).collect()
}

impl Situation<'_> {
    fn is_majority(&self, count: usize) -> bool {
        count > self.voters.len() / 2
    }

    /// Returns true if a member exchanges messages with a majority of running voters whose term is at most `term`.
    fn reaches_majority(&self, raft: &Raft, term: u64) -> bool {
        let near = self.running.iter().filter(|(_, other)| {
            other.term <= term
                && (raft.id == other.id || stands_between(self.world, raft.id, other.id).is_none())
        });
        self.is_majority(near.count())
    }

    fn elections(&self) -> usize {
        self.marks.iter().filter(|mark| matches!(mark.what, News::Elected { .. })).take(2).count()
    }

    fn cluster(&self) -> Headline {
        let running = self.running.len();
        if !self.is_majority(running) {
            return Headline::TooFew { running };
        }
        let mut able =
            self.running.iter().filter(|(_, raft)| self.reaches_majority(raft, u64::MAX));
        if able.clone().next().is_none() {
            return Headline::NoMajority;
        }
        let mut leaders = able.clone().filter(|(_, raft)| {
            raft.role == Role::Leader && self.reaches_majority(raft, raft.term)
        });
        match (leaders.next(), leaders.next()) {
            (Some((_, one)), Some((_, other))) if one.term == other.term => {
                return Headline::Violated(Property::ElectionSafety);
            }
            (Some((machine, _)), _) => return self.led(machine),
            (None, _) => {}
        }
        let asks = |raft: &Raft| matches!(raft.role, Role::Candidate | Role::PreCandidate);
        if let Some((machine, _)) = able.find(|(_, raft)| asks(raft)) {
            return Headline::AsksForVotes { member: machine.id };
        }
        self.split(None).unwrap_or_else(|| match self.frame.leader() {
            Some(view) => Headline::Stranded { leader: view.id, is_paused: view.paused },
            None => Headline::NoLeader { is_first: self.elections() == 0 },
        })
    }

    /// Returns the headline while a leader has its majority.
    fn led(&self, machine: &Machine) -> Headline {
        if let Some((alarm, _)) = self.frame.alarms.first() {
            return Headline::Alarm(*alarm);
        }
        let server = machine.server.as_ref();
        let event = self.news(machine.id);
        // a client keeps waiting for a write that was dropped
        let loss =
            event.clone().filter(|it| matches!(it, Headline::Dropped { yours: Some(_), .. }));
        let news = loss.or_else(|| self.waiting()).or_else(|| self.answered(server?));
        let news = news.or(event).or_else(|| self.split(server));
        news.unwrap_or_else(|| {
            let mut members = self.voters.clone();
            members.retain(|id| self.frame.member(*id).is_some_and(|view| view.is_down()));
            match members.is_empty() {
                true => Headline::Leads { leader: machine.id },
                false => Headline::Down { members, running: self.running.len() },
            }
        })
    }

    /// Returns the last event, unless it was long ago.
    fn news(&self, leader: MachineId) -> Option<Headline> {
        let Mark { moment, what } = self.marks.last()?;
        if self.frame.now.since(self.timeline.moment(*moment)?.at) > NEWS {
            return None;
        }
        if let News::Dropped { member, index } = *what {
            return self.recall(*moment, &|| {
                let (entries, _) = dropped(self.timeline, *moment, member, index, DROPPED);
                let request = entries.iter().find(|it| it.client == Some(TERMINAL));
                let request = request.and_then(|it| asker(self.timeline, &it.entry, *moment));
                let act = self.timeline.acts().iter().rfind(|act| {
                    let sent = self.timeline.moment(act.moment).map(|it| it.event.request());
                    request.is_some() && sent == Some(request)
                });
                Some(Headline::Dropped { member, yours: act.map(|it| print::readable(&it.action)) })
            });
        }
        let is_first = self.elections() == 1 && self.running.len() == self.voters.len();
        matches!(what, News::Elected { member, .. } if *member == leader)
            .then_some(Headline::Elected { leader, is_first })
    }

    /// Returns what `find` says about the past. After a broken rule, the usual promises can't be made.
    fn recall(&self, moment: MomentId, find: &dyn Fn() -> Option<Headline>) -> Option<Headline> {
        let mut recalled = self.recalled.borrow_mut();
        recalled.take_if(|(known, _)| *known != moment);
        recalled.get_or_insert_with(|| (moment, find())).1.clone().filter(|_| self.is_sound())
    }

    fn is_sound(&self) -> bool {
        self.timeline.violations().iter().all(|it| !it.property.rests_on_disks())
    }

    /// Returns the visitor's newest request, if it has no answer. A watch, a lock or a load isn't waited for.
    fn waiting(&self) -> Option<Headline> {
        let you = self.world.client(TERMINAL)?;
        let is_single = |waiting: &&Outstanding| {
            let of = waiting.command.and_then(|(id, _)| you.commands().find(|it| it.0 == id));
            !waiting.request.is_stream()
                && of.is_none_or(|(_, running)| {
                    running.program().is_none() && running.load().is_none()
                })
        };
        let Outstanding { request, since, .. } = you.requests.values().rfind(is_single)?;
        let mut later = recent_acts(self.timeline).take_while(|act| act.at > *since);
        if later.any(|act| act.action.client() == Some(TERMINAL) && act.action.request().is_some())
        {
            return None;
        }
        let has_index = self.frame.reads == ReadMode::ReadIndex && self.frame.rules.read_index;
        let what = match matches!(request, Request::Put(_) | Request::DeleteRange(_)) {
            true => Sent::Write,
            false if has_index && is_linearizable(request) => Sent::Read,
            false => Sent::Other,
        };
        Some(Headline::Sent { what, is_late: self.frame.now.since(*since) > USUAL })
    }

    /// Returns what the answer to the visitor's last request means, unless something else has happened since they sent it.
    fn answered(&self, leader: &EtcdServer) -> Option<Headline> {
        let calm = self.marks.iter().rev().take_while(|mark| matches!(mark.what, News::Did(_)));
        let (moment, id) = calm.take(REQUESTS).find_map(|mark| {
            let (client, id) = self.timeline.moment(mark.moment)?.event.request()?;
            (client == TERMINAL).then_some((mark.moment, id))
        })?;
        let response = self.timeline.outcome(TERMINAL, id)?.as_ref().ok()?;
        let revision = response.header().revision;
        if let Response::Range(_) = response {
            return self.recall(moment, &|| {
                let then = self.timeline.world_at(moment);
                let mut up = self.world.machines().filter(|machine| machine.is_up());
                let member = up.find(|it| it.member() == response.header().member_id)?.id;
                let newest = foremost_peer(&then, member)?.store().revision();
                (revision < newest).then_some(Headline::Stale { member, revision, newest })
            });
        }
        let has_written = matches!(response, Response::Put(_))
            || matches!(response, Response::DeleteRange(del) if del.deleted > 0);
        let index = leader.index_of_revision(revision).filter(|_| has_written)?;
        let term = leader.raft().raft.raft_log.term_or_zero(index);
        let has_it = |(machine, raft): &&(&Machine, &Raft)| {
            // a member that's cut off may have another entry there
            let log = &raft.raft_log;
            machine.server.as_ref().is_some_and(|server| server.stable_index() >= index)
                && (log.committed >= index || term != 0 && log.term_or_zero(index) == term)
        };
        let by: Vec<MachineId> = self.running.iter().filter(has_it).map(|it| it.0.id).collect();
        let is_safe = self.is_majority(by.len()) && self.is_sound();
        (is_safe && self.frame.rules.persist_before_answer)
            .then_some(Headline::Written { index, by })
    }

    /// Returns the sides of the network, if one has a majority and nothing passes between that and the others.
    fn split(&self, leader: Option<&EtcdServer>) -> Option<Headline> {
        let side = self.frame.groups.iter().find(|group| group.quorum)?;
        let (mut most, mut rest) = (Vec::new(), Vec::new());
        for (machine, _) in &self.running {
            if side.members.contains(&machine.id) { &mut most } else { &mut rest }.push(machine.id);
        }
        let is_cut = |a, b| self.world.network().is_cut(Peer::Member(a), Peer::Member(b));
        let is_apart = |a: &MachineId| most.iter().all(|b| is_cut(*a, *b) && is_cut(*b, *a));
        let mut inside = self.running.iter().filter(|(machine, _)| most.contains(&machine.id));
        let writes = match leader {
            Some(leader) if inside.clone().all(|it| self.is_ready(it.0, leader)) => Writes::Now,
            Some(_) => Writes::Perhaps,
            None if inside.any(|(_, raft)| raft.role == Role::Leader) => return None,
            None => Writes::AfterElection,
        };
        let is_split =
            !rest.is_empty() && rest.iter().all(is_apart) && self.is_majority(most.len());
        is_split.then_some(Headline::Split { sides: self.frame.groups.len(), most, rest, writes })
    }

    /// Returns true if nothing that the page knows of would stop a write at this member.
    fn is_ready(&self, machine: &Machine, leader: &EtcdServer) -> bool {
        let Some(server) = &machine.server else { return false };
        let (own, lead, network) = (&server.raft().raft, &leader.raft().raft, self.world.network());
        let is_well = machine.serves() && machine.keeps_time() && !machine.is_stopping();
        let is_on_time = |due: Time| due.since(self.frame.now) < USUAL;
        let has_disk = machine.fsync.is_some_and(|(_, most)| most < USUAL) && !machine.full;
        let follows = (own.lead, own.term) == (lead.id, lead.term)
            && (server.is_leader() || own.election_elapsed * 2 < own.config.election_tick)
            && lead.tracker.get(own.id).is_some_and(|it| it.state == ProgressState::Replicate);
        let is_near = stands_between(self.world, lead.id, own.id).is_none()
            && network.loss_per_mille == 0
            && self.world.packets().all(|packet| is_on_time(packet.due));
        let is_calm = lead.lead_transferee == NONE && lead.pending_conf_index <= leader.applied();
        is_well && has_disk && machine.failpoint.is_none() && follows && is_near && is_calm
    }
}

/// A request across three distant cities takes less than this if all is well.
pub const USUAL: Time = Time::from_ms(400);
/// How long an event is news.
const NEWS: Time = Time::from_ms(5000);
/// How many commands are searched for the visitor's last one, and how many dropped entries for theirs.
const REQUESTS: usize = 20;
const DROPPED: usize = 8;
