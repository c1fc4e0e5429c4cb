//! The values of the Path panel: what can be followed, the path that is followed, and where on a
//! member's map the path has been.

use super::{inspect::Options, path_map::PathMap};
use crate::explain::{self, Decision};
use engine::{
    base::{MachineId, Names, Time},
    insight::{
        journal::Setting,
        path::{Begun, Followed, Path, StepKind, begun, begun_at, follow},
    },
    lease, raft,
    server::{self, trace as of},
    sim::{Trace, What},
    timeline::Timeline,
};

/// The Path panel.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct PathView {
    /// Newest first, at most `CHOICES`.
    pub choices: Vec<Begun>,
    pub followed: Option<FollowedPath>,
}

/// A path as it is shown.
#[derive(Clone, PartialEq, Debug)]
pub struct FollowedPath {
    pub path: Path,
    pub map: PathMap,
    /// The last step up to the playhead.
    pub now: Option<usize>,
    /// The decision made at that step.
    pub why: Option<Decision>,
    /// How much longer the client waits. None if it isn't waiting.
    pub left: Option<Time>,
    /// The names of the members that the path mentions.
    pub names: Names,
}

impl PathView {
    /// Builds the panel. `member` is the selected one.
    pub fn new(timeline: &Timeline, member: MachineId, options: &Options) -> PathView {
        PathView {
            choices: begun(timeline).take(CHOICES).collect(),
            followed: chosen(timeline, options)
                .map(|path| FollowedPath::new(timeline, member, path)),
        }
    }
}

/// Returns the path that the visitor chose, or else the path of the newest request.
pub fn chosen(timeline: &Timeline, options: &Options) -> Option<Path> {
    let pinned = options.followed.and_then(|id| begun_at(timeline, id));
    let newest = || begun(timeline).find(|begun| matches!(begun.what, Followed::Request { .. }));
    pinned.or_else(newest).map(|begun| follow(timeline, begun))
}

impl FollowedPath {
    fn new(timeline: &Timeline, member: MachineId, path: Path) -> FollowedPath {
        let now = path.steps.iter().rposition(|step| !step.later);
        let setting = Setting::new(timeline.world());
        let why = now.and_then(|at| {
            let step = &path.steps[at];
            let traces = &timeline.moment(step.moment)?.traces;
            let trace = traces.iter().find(|trace| decides(&step.what, trace))?;
            Some(explain::explain(&setting, step.moment, trace))
        });
        let map = PathMap::new(timeline.world(), member, &path, now);
        let left = match path.what {
            Followed::Request { client, number, .. } => {
                let client = timeline.world().client(client);
                let waits = client.and_then(|client| client.requests.get(&number));
                waits.map(|waits| waits.deadline.since(timeline.now()))
            }
            Followed::Events { .. } | Followed::Expiry { .. } => None,
        };
        FollowedPath { path, map, now, why, left, names: timeline.world().names() }
    }
}

/// Returns true if a step is about this decision.
#[expect(clippy::wildcard_enum_match_arm, reason = "only a few of all decisions are steps")]
fn decides(step: &StepKind, trace: &Trace) -> bool {
    use StepKind as S;
    use raft::trace::{Append, Log, Proposal, Read};
    if let S::Link { trace: of } = step {
        return **of == *trace;
    }
    let What::Server(trace) = &trace.what else { return false };
    match trace {
        server::Trace::Raft(trace) => match trace {
            raft::Trace::Log(Log::CommitAdvanced { .. }) => matches!(step, S::Committed { .. }),
            raft::Trace::Log(Log::CommitLearned { .. }) => matches!(step, S::Learned { .. }),
            raft::Trace::Proposal(Proposal::EntriesAppended { .. }) => {
                matches!(step, S::Appended { .. } | S::PassedToLeader { .. })
            }
            raft::Trace::Append(Append::AppendAccepted { .. }) => matches!(step, S::Sent { .. }),
            raft::Trace::Read(Read::ReadHeld { .. }) => matches!(step, S::Held { .. }),
            raft::Trace::Read(Read::ReadRequested { .. }) => matches!(step, S::Noted { .. }),
            raft::Trace::Read(Read::ReadTrusted { .. }) => matches!(step, S::Trusted { .. }),
            raft::Trace::Read(_) => matches!(step, S::Confirmed { .. } | S::Acknowledged { .. }),
            _ => false,
        },
        server::Trace::Propose(of::Propose::Proposed { .. }) => {
            matches!(step, S::Checked { .. } | S::Handed { .. } | S::Proposed { .. })
        }
        server::Trace::Propose(_) => matches!(step, S::Denied { .. } | S::Waits { .. }),
        server::Trace::Apply(of::Apply::Applied { .. }) => matches!(step, S::Applied { .. }),
        server::Trace::Apply(of::Apply::TxnDecided { .. }) => matches!(step, S::Decided { .. }),
        server::Trace::Mvcc(_) => matches!(step, S::Stored { .. }),
        server::Trace::Lease(lease::Trace::Expired { .. }) => matches!(step, S::Expired { .. }),
        server::Trace::Lease(_) => matches!(step, S::Granted { .. } | S::Revoked { .. }),
        server::Trace::Watch(of::Watch::CaughtUp { .. }) => matches!(step, S::CaughtUp { .. }),
        server::Trace::Watch(_) => matches!(step, S::Notified { .. }),
        server::Trace::Read(_) => {
            matches!(step, S::Queued { .. } | S::Asked { .. } | S::Known { .. } | S::Served { .. })
        }
        _ => false,
    }
}

/// How many paths there are to choose from.
const CHOICES: usize = 8;
