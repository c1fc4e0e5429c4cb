//! Would these members start with the next minor version, and in which order should they be replaced?
//!
//! A trial start answers the first question. The order matters because of rows that wrongly say learner
//! (`server/member_stores.rs`): each member that restarts corrects its own row in the databases of the others.

use super::{Database, Files, Report};
use crate::base::{NodeId, Release, Text, V3_5_16, V3_5_36};
use crate::server::{ClusterVersion, Fatal, Refusal, try_files};

/// The result of a trial start with the next minor version.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NextStart {
    pub release: &'static Release,
    /// `None` if the release starts.
    pub refusal: Option<Refusal>,
}

/// Returns the release here that's closest to the one that wrote a database. Only the rows tell an early 3.5 from a late one.
pub(super) fn release_of(database: Option<&Database>) -> &'static Release {
    let version = database.and_then(|it| ClusterVersion::from_semver(it.version.as_deref()?));
    let is_late = database.is_some_and(|it| it.members.iter().any(|member| member.has_published));
    match version.filter(|version| *version > ClusterVersion::V3_5) {
        Some(version) => Release::named(&version.to_string()).unwrap_or(Release::NEWEST),
        None if is_late => &V3_5_36,
        None => &V3_5_16,
    }
}

impl NextStart {
    /// Returns `None` if there's no later version, or if the files have a fault that no release would accept.
    pub(super) fn new(from: &Release, files: &Files) -> Option<NextStart> {
        let release =
            Release::ALL.into_iter().find(|it| it.cluster_version > from.cluster_version)?;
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
        let NextStart { release, refusal } = self.next_start.as_ref()?;
        Some(match refusal {
            None => text!("etcd {} would start from these files.", release.version),
            Some(why) => text!(
                "etcd {} wouldn't start from these files. {} {}",
                release.version,
                why.reason(release, &|id| format!("{id:x}")),
                why.remedy()
            ),
        })
    }

    fn id(&self) -> Option<NodeId> {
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

/// Says in which order to replace the members of one cluster. Returns `None` unless all of them have had a trial start.
pub(super) fn plan(reports: &[(&str, &Report)]) -> Option<Text> {
    let starts: Vec<&NextStart> =
        reports.iter().map(|(_, it)| it.next_start.as_ref()).collect::<Option<_>>()?;
    let release = starts.first()?.release;
    let is_early = reports.iter().all(|(_, it)| it.release == &V3_5_16);
    // a founder has no row of its own to correct, so it must see all others restart
    let (joined, founders): (Vec<_>, Vec<_>) =
        reports.iter().partition(|(_, it)| it.has_joined_as_learner());
    let mut left: Vec<&(&str, &Report)> = [founders, joined].concat();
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
        return Some(text!(
            "Don't upgrade to etcd {} yet, because {} wouldn't start. {} {}",
            release.version,
            name,
            why.reason(release, &name_of),
            why.remedy()
        ));
    }
    let order = order.join(", ");
    Some(if is_early {
        text!(
            "An early 3.5 wrote these rows, so go to 3.5.36 before 3.6. Replace the members in this order, both times: {}.",
            order
        )
    } else if starts.iter().all(|start| start.refusal.is_none()) {
        text!("You can upgrade to etcd {} in any order.", release.version)
    } else {
        text!(
            "To upgrade to etcd {}, replace the members in this order: {}. Each start corrects that member's row in the other databases.",
            release.version,
            order
        )
    })
}
