//! Where an upgrade stands: each member's release, where the members go next, and which of them wouldn't start there.

use crate::base::stable_sort::Order;
use crate::{
    base::{MachineId, Release},
    etcd::server::{ClusterVersion, Fatal, Refusal, membership::rows},
    sim::{Machine, Replacement, World},
};

/// The releases of a cluster at one moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Upgrade {
    /// The release that members go to: the target of a downgrade, else the newest one that a member has, else the next one. `None` if
    /// there's none to go to.
    pub target: Option<&'static Release>,
    pub cluster: Option<ClusterVersion>,
    pub is_downgrade: bool,
    pub members: Vec<MemberRelease>,
}

/// One member in an [`Upgrade`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MemberRelease {
    pub id: MachineId,
    pub release: &'static Release,
    /// The release before this one, if the member has had another.
    pub before: Option<&'static Release>,
    pub serves: bool,
    pub is_up: bool,
    pub is_leader: bool,
    /// Why its own release has refused to run.
    pub refused: Option<Refusal>,
    /// Why the target wouldn't start.
    pub obstacle: Option<Refusal>,
    /// The members that its database calls learners, although they vote.
    pub wrong_rows: Vec<MachineId>,
}

impl Upgrade {
    /// Finds the obstacles with a trial start from each member's disk, so it takes as long as reading their logs.
    pub fn new(world: &World) -> Upgrade {
        let machines: Vec<&Machine> = world.serving_machines().collect();
        let downgrade = world.cluster().and_then(|cluster| cluster.downgrade());
        let releases = || machines.iter().map(|machine| machine.release());
        let target = match (downgrade, releases().min(), releases().max()) {
            (Some(version), ..) => Release::last_patch_of(version),
            (None, Some(oldest), Some(newest)) if oldest < newest => Some(newest),
            (None, oldest, _) => oldest.and_then(Release::next),
        };
        let members =
            machines.iter().map(|machine| MemberRelease::new(world, machine, target)).collect();
        let cluster = world.cluster().and_then(|cluster| cluster.version());
        Upgrade { target, cluster, is_downgrade: downgrade.is_some(), members }
    }

    /// Returns the members that don't have the target yet.
    pub fn pending(&self) -> impl Iterator<Item = &MemberRelease> {
        self.members
            .iter()
            .filter(|member| self.target.is_some_and(|target| target != member.release))
    }

    /// Returns true if a release may start, as far as the cluster version is concerned.
    pub fn allows(&self, release: &Release) -> bool {
        self.cluster.is_none_or(|version| version <= release.cluster_version)
    }
}

impl MemberRelease {
    fn new(world: &World, machine: &Machine, target: Option<&'static Release>) -> MemberRelease {
        let refusal = |release| {
            let fatal = world.try_replacement(machine, &Replacement::to(release)).err()?;
            pick!(fatal, Fatal::Refused { why, .. } => why)
        };
        let (release, server) = (machine.release(), machine.server.as_ref());
        let refused = machine.died.as_ref().and_then(|_| refusal(release));
        let learners = match &refused {
            Some(Refusal::TooManyLearners { learners, .. }) => learners.clone(),
            _ => server.map(|it| rows::read(it.store().backend()).learners()).unwrap_or_default(),
        };
        let votes =
            |id: &u64| world.configuration().is_some_and(|config| config.voters.contains(*id));
        let mut wrong_rows: Vec<MachineId> =
            learners.into_iter().filter(votes).filter_map(|id| world.machine_of(id)).collect();
        wrong_rows.order();
        MemberRelease {
            id: machine.id,
            release,
            before: machine.releases.iter().rev().nth(1).map(|(_, release)| *release),
            serves: machine.serves() && !machine.is_stopping(),
            is_up: machine.is_up(),
            is_leader: world.leader() == Some(machine.id),
            refused,
            obstacle: target.filter(|target| *target != release).and_then(refusal),
            wrong_rows,
        }
    }
}
