//! Releases of etcd, and what differs between them. Each member holds the release it runs. So far there's only one.

use std::{
    fmt,
    hash::{Hash, Hasher},
};

/// A release of etcd.
#[derive(PartialEq, Eq, Debug)]
pub struct Release {
    /// The version that `endpoint status`, logs and metrics show.
    pub version: &'static str,
    /// The newest version of a cluster that this release can be part of. etcdctl calls it the API version.
    pub cluster_version: ClusterVersion,
    /// The most learners that a cluster may have. 3.6 makes this a flag, `--max-learners`.
    pub max_learners: u64,
    /// True if `member update` leaves a learner a learner. Before 3.5.31 the proposal doesn't say that the member is one, so the
    /// member list no longer shows it as a learner, although raft still treats it as one (etcd-io/etcd 21719).
    pub update_keeps_learner: bool,
    /// True if a member's row in the database follows its changes. In 3.5.16 the row keeps the state from the entry that added
    /// the member, so a promoted learner's row still has `isLearner`.
    pub rewrites_member_rows: bool,
    /// True if a transaction's puts are all checked before its reads. 3.6 reports the first fault in order.
    pub checks_puts_first: bool,
    /// True if only the member with the waiting client checks and runs a transaction's reads. Fixed in 3.7.
    pub removes_needless_ranges: bool,
}

/// The release that this engine follows.
pub static V3_5_16: Release = Release {
    version: "3.5.16",
    cluster_version: ClusterVersion { major: 3, minor: 5 },
    max_learners: 1,
    update_keeps_learner: false,
    rewrites_member_rows: false,
    checks_puts_first: true,
    removes_needless_ranges: true,
};

impl Hash for Release {
    /// Adds nothing, because digests compare the states that members have reached, and digests of older runs must stay valid.
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// The major and minor version that a cluster speaks. All its members must know it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClusterVersion {
    pub major: u32,
    pub minor: u32,
}

impl ClusterVersion {
    /// The version of a new cluster while some members can't be asked for theirs (`version.MinClusterVersion`).
    pub const LEAST: ClusterVersion = ClusterVersion { major: 3, minor: 0 };

    /// Returns the form that the log and the disk have: `3.5.0`.
    pub fn semver(self) -> String {
        format!("{self}.0")
    }

    /// Reads the form that the log and the disk have.
    pub fn from_semver(text: &str) -> Option<ClusterVersion> {
        let mut numbers = text.split('.').map(|number| number.parse().ok());
        let (major, minor, _patch) = (numbers.next()??, numbers.next()??, numbers.next()??);
        let version = ClusterVersion { major, minor };
        (numbers.next().is_none() && version.semver() == text).then_some(version)
    }
}

impl fmt::Display for ClusterVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}

#[cfg(test)]
mod tests {
    use super::{ClusterVersion, V3_5_16};

    #[test]
    fn a_version_is_written_with_its_patch() {
        let version = V3_5_16.cluster_version;
        assert_eq!(version.semver(), "3.5.0");
        assert_eq!(ClusterVersion::from_semver("3.5.0"), Some(version));
        for wrong in ["", "3", "3.5", "3.5.1", "3.5.0.0", "03.5.0", "3.-5.0", "a.b.c"] {
            assert_eq!(ClusterVersion::from_semver(wrong), None, "{wrong}");
        }
    }
}
