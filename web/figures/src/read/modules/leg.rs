//! The modules that each step of a story passes, after `etcdserver/v3_server.go` and `etcdserver/raft.go`.

#![expect(clippy::wildcard_enum_match_arm, reason = "it follows one request, and ignores the rest")]

use super::Module::{self, *};
use engine::{
    base::MachineId,
    etcd::server::{Gate, Gates, RpcError},
    lab::insight::{
        path::{PathStep, StepKind},
        story::{Kind, Step, Story},
    },
    sim::{Body, Event, MomentId, PacketKind, timeline::Timeline},
};

/// One step of a story, as a way through the modules.
#[derive(Clone, PartialEq, Debug)]
pub struct Leg {
    pub kind: Kind,
    /// `None` if the step's own headline says all there is.
    pub hop: Option<Hop>,
    /// The ID, the index, the revision or the leader that the caption names.
    pub subject: String,
    pub route: &'static [Module],
    /// A second way that is taken at the same time.
    pub branch: &'static [Module],
    pub cargo: Cargo,
    /// How the request has fared at the appliers, if this is the step that takes it there.
    pub gates: Option<Gates>,
}

/// What travels along a leg's route.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cargo {
    Request,
    /// A read itself stays in the server, and Raft never sees its key.
    ReadIndex,
    Answer,
    /// Word about the request, which stays where it is.
    News,
}

/// The steps that have a caption of their own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hop {
    ReachesApi,
    ReachesServer,
    Registered,
    OverQuota,
    Proposed,
    Forwarded,
    Saved,
    SavedAndSent,
    Replicated,
    Synced,
    Acknowledged,
    CommittedAlone,
    CommittedElsewhere,
    Learned,
    Applied,
    Corrupt,
    Capped,
    Forbidden,
    Full,
    Stored,
    AsksLeader,
    AsksPeers,
    Confirmed,
    IndexKnown,
    Behind,
    Answered,
    Failed,
}

const OUT: &[Module] = &[Server, Raft, RaftNode, Transport, Peers];
const IN: &[Module] = &[Peers, Transport, Raft];

impl Leg {
    /// Returns the legs of a story's first `done` steps.
    pub fn all(timeline: &Timeline, story: &Story, done: usize) -> Vec<Leg> {
        // an earlier attempt may have gone to another member
        let arrival = story.steps.first().map_or(0, |step| step.moment);
        let details = story.steps.iter().flat_map(|step| &step.details);
        let details = details.filter(|it| it.moment >= arrival).collect();

        let mut reader = LegReader { timeline, story, details, legs: Vec::new() };
        for step in story.steps.iter().take(done) {
            reader.legs.push(reader.leg(step));
        }
        reader.legs
    }

    pub fn has(&self, module: Module) -> bool {
        self.route.contains(&module) || self.branch.contains(&module)
    }

    /// Returns the arrows that it takes, each as its start and its end.
    pub fn links(&self) -> impl Iterator<Item = [Module; 2]> + use<> {
        self.route.array_windows().chain(self.branch.array_windows()).copied()
    }
}

struct LegReader<'a> {
    timeline: &'a Timeline,
    story: &'a Story,
    /// The steps of the request's path.
    details: Vec<&'a PathStep>,
    legs: Vec<Leg>,
}

/// A leg's caption, its route and its cargo.
type Way = (Option<Hop>, &'static [Module], Cargo);

impl LegReader<'_> {
    fn leg(&self, step: &Step) -> Leg {
        let gates = self.gates(step);
        let (hop, route, cargo) = match (gates, step.kind) {
            (Some(gates), _) => {
                (Some(applied(gates)), &[Raft, RaftNode, Appliers][..], Cargo::Request)
            }
            (_, Kind::Arrives | Kind::ReadArrives) => self.arrival(step),
            (_, Kind::Refused | Kind::Answered | Kind::GaveUp) => self.outcome(step),
            _ => self.write(step).unwrap_or_else(|| self.read(step)),
        };

        let focus = &self.story.focus;
        let subject = match hop {
            // long IDs only differ at their end
            Some(Hop::Registered) => format!("..{:04x}", focus.request_id.unwrap_or(0) & 0xffff),
            Some(Hop::Stored) => focus.revision.unwrap_or(0).to_string(),
            Some(Hop::Forwarded | Hop::CommittedElsewhere | Hop::AsksLeader) => {
                self.leader(step).to_string()
            }
            _ => focus.index.unwrap_or(0).to_string(),
        };
        let branch = if hop == Some(Hop::SavedAndSent) { &OUT[2..] } else { &[] };
        Leg { kind: step.kind, hop, subject, route, branch, cargo, gates }
    }

    fn arrival(&self, step: &Step) -> Way {
        if self.any_detail(step, is_refusal_of_api) {
            return (Some(Hop::ReachesApi), &[Client, Api], Cargo::Request);
        }
        let has_id = self.story.focus.request_id.is_some();
        let hop = if has_id { Hop::Registered } else { Hop::ReachesServer };
        (Some(hop), &[Client, Api, Server], Cargo::Request)
    }

    fn write(&self, step: &Step) -> Option<Way> {
        use Cargo::{News, Request};
        let (hop, route, cargo): (_, &[Module], _) = match step.kind {
            Kind::Appended => (Hop::Proposed, &[Server, Raft], Request),
            Kind::PassedToLeader => (Hop::Forwarded, OUT, Request),
            Kind::Ready if self.has_sent(step.moment) => {
                (Hop::SavedAndSent, &[Raft, RaftNode, Wal], Request)
            }
            Kind::Ready => (Hop::Saved, &[Raft, RaftNode, Wal], Request),
            Kind::Replicated => {
                (Hop::Replicated, &[Peers, Transport, Raft, RaftNode, Wal], Request)
            }
            Kind::Synced => (Hop::Synced, &[Wal], News),
            Kind::Committed if !self.leads(step) => (Hop::CommittedElsewhere, &[Peers], News),
            Kind::Committed if self.has_peer_ack(step) => (Hop::Acknowledged, IN, News),
            Kind::Committed => (Hop::CommittedAlone, &[Raft], News),
            Kind::Learned => (Hop::Learned, IN, News),
            Kind::Put | Kind::Deleted => (Hop::Stored, &[Appliers, Store, Database], Request),
            _ => return None,
        };
        Some((Some(hop), route, cargo))
    }

    fn read(&self, step: &Step) -> Way {
        use Cargo::{News, ReadIndex, Request};
        let has_asked = self.legs.iter().any(|leg| leg.hop == Some(Hop::AsksLeader));
        let back: &[Module] = if has_asked {
            &[Peers, Transport, Raft, RaftNode, Server]
        } else {
            &[Raft, RaftNode, Server]
        };
        match step.kind {
            Kind::ReadIndex => (Some(Hop::AsksLeader), OUT, ReadIndex),
            Kind::Heartbeats | Kind::Confirmed | Kind::Trusted if !self.leads(step) => {
                (None, &[Peers], News)
            }
            Kind::Heartbeats if self.has_sent(step.moment) => {
                (Some(Hop::AsksPeers), OUT, ReadIndex)
            }
            Kind::Heartbeats | Kind::Trusted => (None, &[Server, Raft], ReadIndex),
            Kind::Confirmed if self.has_peer_ack(step) => (Some(Hop::Confirmed), IN, ReadIndex),
            Kind::IndexKnown => (Some(Hop::IndexKnown), back, News),
            Kind::Behind => (Some(Hop::Behind), back, News),
            Kind::CaughtUp => (None, &[Server], News),
            Kind::Lookup | Kind::TooOld => (None, &[Server, Store], Request),
            Kind::Fetch => (None, &[Store, Database], Request),
            Kind::Batch => (None, &[Database], News),
            _ => (None, &[], News),
        }
    }

    /// Returns the way of a refusal, of an answer, or of a client that gives up.
    fn outcome(&self, step: &Step) -> Way {
        let has_passed = |module| self.legs.iter().any(|leg| leg.has(module));
        if step.kind == Kind::Refused {
            let is_full = self.any_detail(step, |it| matches!(it, StepKind::OverQuota { .. }));
            let route: &[Module] = if has_passed(Server) { &[Server] } else { &[Api] };
            return (is_full.then_some(Hop::OverQuota), route, Cargo::News);
        }
        if !self.any_detail(step, |it| matches!(it, StepKind::Replied { .. })) {
            return (None, &[Client], Cargo::Answer);
        }

        let route: &[Module] = if has_passed(Appliers) {
            &[Appliers, Server, Api, Client]
        } else if has_passed(Store) {
            &[Store, Server, Api, Client]
        } else if has_passed(Server) {
            &[Server, Api, Client]
        } else {
            &[Api, Client]
        };
        let hop = if step.kind == Kind::Answered { Hop::Answered } else { Hop::Failed };
        (Some(hop), route, Cargo::Answer)
    }

    /// Returns the appliers' verdicts, if this is the first step of applying the entry.
    fn gates(&self, step: &Step) -> Option<Gates> {
        use Kind::*;
        let applies = matches!(
            step.kind,
            Compared | Applied | Unchanged | Refused | Granted | Revoked | Line
        ) && self.any_detail(step, |it| matches!(it, StepKind::Applied { .. }));
        if !applies || self.legs.iter().any(|leg| leg.gates.is_some()) {
            return None;
        }
        let gates = self.details_of(step).find_map(|it| match it {
            StepKind::Gated { gates, .. } => Some(*gates),
            _ => None,
        });
        Some(gates.unwrap_or_default())
    }

    fn details_of(&self, step: &Step) -> impl Iterator<Item = &StepKind> {
        let moment = step.moment;
        self.details.iter().filter(move |it| it.moment == moment).map(|it| &it.what)
    }

    fn any_detail(&self, step: &Step, is_it: fn(&StepKind) -> bool) -> bool {
        self.details_of(step).any(is_it)
    }

    /// Returns the member that acts as the leader in a step.
    fn leader(&self, step: &Step) -> MachineId {
        use StepKind::*;
        let leader = self.details_of(step).find_map(|it| match *it {
            Appended { leader, .. }
            | Committed { leader, .. }
            | Forwarded { leader, .. }
            | Noted { leader, .. }
            | Confirmed { leader, .. }
            | Trusted { leader, .. } => Some(leader),
            _ => None,
        });
        leader.unwrap_or(self.story.member)
    }

    fn leads(&self, step: &Step) -> bool {
        self.leader(step) == self.story.member
    }

    fn has_peer_ack(&self, step: &Step) -> bool {
        step.acks.iter().any(|member| *member != self.story.member)
    }

    /// Returns true if a moment has sent a message of Raft. A leader may have no peer that can take one.
    fn has_sent(&self, moment: MomentId) -> bool {
        let world = self.timeline.world();
        let mut on_way = world.packets().chain(world.held());
        let mut later = self.timeline.moments().iter().skip(moment as usize);
        on_way.any(|it| it.cause == moment && matches!(it.body, Body::Raft(_)))
            || later.any(|it| match it.event {
                Event::Deliver { kind, .. } | Event::Lost { kind, .. } => {
                    it.cause == moment && matches!(kind, PacketKind::Raft(_))
                }
                _ => false,
            })
    }
}

fn applied(gates: Gates) -> Hop {
    match gates.closed {
        None => Hop::Applied,
        Some(Gate::Corrupt) => Hop::Corrupt,
        Some(Gate::Capped) => Hop::Capped,
        Some(Gate::Auth) => Hop::Forbidden,
        Some(Gate::Quota) => Hop::Full,
    }
}

/// Returns true for the checks of gRPC and of `api/v3rpc`, which come before the server.
fn is_refusal_of_api(detail: &StepKind) -> bool {
    use RpcError::*;
    matches!(
        detail,
        StepKind::OverQuota { .. }
            | StepKind::Denied {
                error: MessageTooLarge { .. }
                    | EmptyKey
                    | ValueProvided
                    | LeaseProvided
                    | TooManyOps
                    | DuplicateKey
                    | InvalidSortOption
                    | NoLeader
                    | NotCapable
                    | RefusedByLearner
                    | NotSupportedForLearner,
                ..
            }
    )
}
