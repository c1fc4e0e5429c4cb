//! Would these members start with the next minor version, and in which order should they be replaced?
//!
//! A trial start answers the first question. The order matters because of rows that wrongly say learner
//! (`etcd/server/membership/member_stores.rs`): each member that restarts corrects its own row in the databases of the others.

use super::{Database, Files, Report, compare::Named};
use crate::{
    base::{NodeId, Outcome, Release, Text, V3_5_16, V3_5_36, Verdict},
    etcd::server::{ClusterVersion, Fatal, Refusal, try_files},
};

/// The result of a trial start with the next minor version.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NextStart {
    pub release: &'static Release,
    /// `None` if the release starts.
    pub refusal: Option<Refusal>,
}

/// Returns the release here that's closest to the one that wrote a database. Only the rows tell an early 3.5 from a late one:
/// an early one writes no client addresses, although rows from 3.4 have them.
pub(super) fn release_of(database: Option<&Database>) -> &'static Release {
    let version = database.and_then(|it| ClusterVersion::from_semver(it.version.as_deref()?));
    let is_late = database.is_some_and(|it| it.members.iter().any(|member| member.has_published));
    match version.filter(|version| *version > ClusterVersion::V3_5) {
        Some(version) => Release::last_patch_of(version).unwrap_or(Release::PREFERRED),
        None if is_late => &V3_5_36,
        None => &V3_5_16,
    }
}

impl NextStart {
    /// Returns `None` if there's no later version, or if the files have a fault that no release would accept.
    pub(super) fn new(from: &Release, files: &Files) -> Option<NextStart> {
        let release = Release::last_patch_of(from.cluster_version)?.next()?;
        let refusal = match try_files(release, files) {
            Ok(_) => None,
            Err(fatal) => Some(pick!(fatal, Fatal::Refused { why, .. } => why)?),
        };
        Some(NextStart { release, refusal })
    }
}

impl Report {
    /// Says whether the next minor version would start from these files.
    pub(super) fn upgrade(&self) -> Option<Text> {
        let Some(NextStart { release, refusal }) = &self.next_start else {
            return self.step_to_3_5();
        };
        Some(match refusal {
            None if self.disagreement().is_some() => text!(
                "Don't upgrade to etcd {} while the list of members is wrong.",
                release.version
            ),
            None => text!(
                "etcd {} would start from these files, with its default flags. Open all members together for a plan.",
                release.version
            ),
            Some(why) => text!(
                "etcd {} wouldn't start from these files. {} {}",
                release.version,
                why.reason(release, &|id| format!("{id:x}")),
                why.real_remedy()
            ),
        })
    }

    pub(super) fn version(&self) -> Option<ClusterVersion> {
        ClusterVersion::from_semver(self.readable()?.version.as_deref()?)
    }

    /// Names the next step for files from before 3.5. The engine can't try it.
    fn step_to_3_5(&self) -> Option<Text> {
        let version = self
            .version()
            .filter(|it| ClusterVersion::LEAST < *it && *it < ClusterVersion::V3_5)?;
        let next = ClusterVersion { minor: version.minor + 1, ..version };
        let step = text!(
            "The cluster version is {}, and etcd is upgraded one minor version at a time. Save a backup, go to the newest patch of that version, and then to {}, one member at a time. Skipping a version can destroy the cluster. This step can't be tried here.",
            version.to_string(),
            next.to_string()
        );
        Some(match self.readable()?.is_auth_enabled {
            true => text!(
                "{} Authentication is on, and with it etcd doesn't support a rolling upgrade to 3.5.",
                step
            ),
            false => step,
        })
    }

    pub(super) fn id(&self) -> Option<NodeId> {
        self.log.as_ref().map(|log| log.node)
    }

    /// Returns true if the next version starts from these files, once the members in `restarted` have corrected their rows.
    fn starts_after(&self, restarted: &[NodeId]) -> bool {
        match self.next_start.as_ref().and_then(|next| next.refusal.as_ref()) {
            Some(Refusal::TooManyLearners { learners, max }) => {
                learners.iter().filter(|id| !restarted.contains(id)).count() as u64 <= *max
            }
            refusal => refusal.is_none(),
        }
    }

    /// Returns true if the member's own row says learner, so the member has joined as one.
    fn has_joined_as_learner(&self) -> bool {
        let rows = self.database.iter().flatten().flat_map(|database| &database.members);
        rows.into_iter().any(|row| Some(row.id) == self.id() && row.is_learner)
    }
}

/// Returns the verdict on an upgrade of these members, or `None` if there's no data directory or no later version.
pub(super) fn plan(all: &[Named<'_>], differs: bool, missing: Option<Text>) -> Option<Verdict> {
    // a backup, or a second copy of a member, isn't replaced
    let mut reports: Vec<Named<'_>> = Vec::new();
    for named in all.iter().filter(|(_, it)| it.start.is_some()) {
        if reports.iter().all(|(_, it)| it.id() != named.1.id()) {
            reports.push(*named);
        }
    }
    let (_, oldest) = reports
        .iter()
        .filter(|(_, it)| it.version().is_some())
        .min_by_key(|(_, it)| it.version())?;
    let version = oldest.version()?;
    if Release::ALL.iter().all(|release| release.cluster_version <= version) {
        return None;
    }
    let no_plan = |why: Text| text!("No plan for an upgrade yet. {}", why);
    let has_problem = |(name, it): &Named<'_>| {
        let verdict = it.verdict(false);
        (verdict.outcome() == Outcome::Problem).then(|| text!("{}: {}", name, verdict.sentence()))
    };
    let is_untried =
        |(_, it): &&Named<'_>| it.next_start.is_none() || it.version() != oldest.version();
    let (outcome, sentence) = if differs {
        (Outcome::Problem, no_plan(text!("First replace the members whose data is wrong.")))
    } else if let Some(problem) = reports.iter().find_map(has_problem) {
        (Outcome::Problem, no_plan(problem))
    } else if let Some(missing) = missing {
        (Outcome::CantTell, no_plan(missing))
    } else if let Some(step) = oldest.step_to_3_5() {
        (Outcome::CantTell, step)
    } else if let Some((name, _)) = reports.iter().find(is_untried) {
        let why = text!("{} has another cluster version, or its trial start gave no answer.", name);
        (Outcome::CantTell, no_plan(why))
    } else {
        order(&reports, oldest)?
    };
    let mut checked = texts!["the members' data", "the list of members"];
    let is_tried = reports.iter().all(|(_, it)| it.next_start.is_some());
    checked
        .extend(is_tried.then(|| text!("a trial start of the next version from each directory")));
    let unchecked = texts![
        "your flags, of which a removed one stops the next version",
        "the patch release",
        "whether the cluster is healthy now"
    ];
    Some(Verdict::new(outcome, sentence, checked, unchecked))
}

/// Says in which order to replace all members of a cluster, each of which has had a trial start.
fn order(reports: &[Named<'_>], oldest: &Report) -> Option<(Outcome, Text)> {
    let release = oldest.next_start.as_ref()?.release;
    let is_early = reports.iter().all(|(_, it)| !it.release.rewrites_member_rows());
    // a founder has no row of its own to correct, so it must see all others restart
    let (joined, founders): (Vec<_>, Vec<_>) =
        reports.iter().partition(|(_, it)| it.has_joined_as_learner());
    let mut left: Vec<&Named<'_>> = [founders, joined].concat();
    let mut restarted: Vec<NodeId> =
        reports.iter().filter(|_| is_early).filter_map(|(_, it)| it.id()).collect();
    let mut order = Vec::new();
    while let Some(at) = left.iter().position(|(_, it)| it.starts_after(&restarted)) {
        let (name, report) = left.remove(at);
        restarted.extend(report.id());
        order.push(*name);
    }
    if let Some((name, report)) = left.first() {
        let why = report.next_start.as_ref()?.refusal.as_ref()?;
        let name_of = |id| {
            reports
                .iter()
                .find(|(_, it)| it.id() == Some(id))
                .map_or(format!("{id:x}"), |(name, _)| name.to_string())
        };
        let (reason, remedy) = (why.reason(release, &name_of), why.real_remedy());
        let sentence = text!(
            "Don't upgrade to etcd {} yet, because {} wouldn't start. {} {}",
            release.version,
            name,
            reason,
            remedy
        );
        return Some((Outcome::Problem, sentence));
    }
    // the files don't name a patch release, so the last one always comes first
    let patch = Release::last_patch_of(oldest.version()?)?.version;
    let first = text!(
        "Save a backup with `etcdctl snapshot save`. Replace one member at a time, and wait until it's healthy. Go to {} before {}.",
        patch,
        release.version
    );
    let (order, is_free) = (order.join(", "), reports.iter().all(|(_, it)| it.starts_after(&[])));
    let then = if is_free {
        text!("Then you can upgrade to etcd {} in any order.", release.version)
    } else if is_early {
        text!(
            "An early 3.5 wrote these rows. Replace the members in this order, both times: {}.",
            order
        )
    } else {
        text!(
            "Replace the members in this order: {}. Each start corrects that member's row in the other databases.",
            order
        )
    };
    let outcome = if is_free { Outcome::NothingFound } else { Outcome::Problem };
    Some((outcome, text!("{} {}", first, then)))
}
