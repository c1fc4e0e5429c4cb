//! Releases of etcd, and what differs between them. Each member and each etcdctl holds the release
//! that it runs.
//!
//! A difference is a method of [`Release`], declared with the release that brought it or ended it.
//! There's one file for each subject.
//!
//! # Adding a difference between releases
//!
//! Add a line such as `has_v2_store: before V3_7_4` to a `differences!` table in this folder. Where
//! the behaviour is, call that method on the member's or the client's `release`. Never compare with
//! one exact release, because the next patch would then behave like another version.
//!
//! A fix that came with a patch of several versions names each of them, as in
//! `since V3_5_36 | V3_6_17`. A difference that has ended again is `since V3_6_17, before V3_7_4`.
//!
//! Three lists have files of their own: the server's flags in `sim/process/flag_names.rs`,
//! etcdctl's commands and flags in `etcd/etcdctl/commands/changes.rs`, and the source files of log
//! lines in `lab/insight/journal/moved.rs`.
//!
//! # Adding a release of etcd
//!
//! A new release gets a place beside the others. Don't replace one, because links and lessons name
//! it.
//!
//! 1. **Record it.** Build it with `engine/recorder/build-etcd`, and record its requests and
//!    command lines as `engine/recorder/README.md` says. Put the results into
//!    `engine/tests/recorded/versions/`, named like those of 3.7.4, and list them in
//!    `engine/tests/recorded/files.txt`.
//! 2. **Declare it** here: a static, its place in `Release::ALL`, and `Release::PREFERRED` if the
//!    page should open with it. Export it from `base/mod.rs`. A patch now behaves like the previous
//!    patch of its minor version. The first release of a minor version behaves like the last one
//!    before it. It also goes into `SHORT_NAMES`, and needs a column in the tables of log lines:
//!    see `Release::column`.
//! 3. **Replay the recordings.** Add its folder to `SUITES` in `engine/tests/conformance/main.rs`,
//!    and run `cargo test --test conformance`. Each failure is a difference. Read etcd's changelog
//!    and the diff of its source too, because recordings don't show what happens on disk or after a
//!    crash.
//! 4. **Add each difference**, as above.
//! 5. **Link its source.** Add it to `VERSIONS` in `xtask/src/sources.rs`, and run
//!    `cargo xtask sources`. If a cited function has moved, say where in
//!    `web/model/src/explain/moved.txt`.
//! 6. **Try the real server.** Add it to `VERSIONS` in `xtask/src/releases.rs`, and to the versions
//!    in `engine/tests/interop/releases.rs` and `engine/tests/interop/advice.rs`. Then run
//!    `cargo xtask releases` and `cargo xtask programs`.
//! 7. **Update the words.** `git grep -F 3.7.4` finds the help and the docs that list the releases,
//!    and `lab/script/syntax/scenario.rs` has the completions of `--version`. If the release fixes
//!    a fault that you can show here, add it to `docs/fixes.md`. Finish with `cargo xtask test`.
//!
//! Runs are saved with a release's full number. A short name such as `3.7` never changes its
//! meaning, because older runs and lessons have it.

/// Declares differences. Each is there `since` some releases, `before` some, or between the two: see `Release::is_since`.
macro_rules! differences {
    (@is $own:ident since $($release:ident)+) => { $own.is_since(&[$(&super::$release),+]) };
    (@is $own:ident before $($release:ident)+) => { !differences!(@is $own since $($release)+) };
    ($( $(#[$doc:meta])* $name:ident: $($when:ident $($release:ident)|+),+; )*) => {
        impl super::Release { $(
            $(#[$doc])*
            pub fn $name(&self) -> bool {
                $(differences!(@is self $when $($release)+))&&+
            }
        )* }

        #[cfg(test)]
        pub(super) const DIFFERENCES: &[super::tests::Difference] =
            &[$((stringify!($name), super::Release::$name)),*];
    };
}

mod answers;
mod etcdctl;
mod server;

use std::fmt;

/// A release of etcd. Later releases compare as greater.
#[derive(PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Release {
    /// The newest version of a cluster that this release can be part of. etcdctl calls it the API version.
    pub cluster_version: ClusterVersion,
    patch: u32,
    /// The version that `endpoint status`, logs and metrics show.
    pub version: &'static str,
}

/// The release of a cluster that names none.
pub static V3_5_16: Release = Release::new(5, 16, "3.5.16");
/// What `3.5` stands for.
pub static V3_5_36: Release = Release::new(5, 36, "3.5.36");
/// What `3.6` stands for.
pub static V3_6_17: Release = Release::new(6, 17, "3.6.17");
/// What `3.7` stands for.
pub static V3_7_4: Release = Release::new(7, 4, "3.7.4");

/// The releases that a name such as `3.6` stands for. A later patch never takes their place.
const SHORT_NAMES: &[&Release] = &[&V3_5_36, &V3_6_17, &V3_7_4];

/// The releases whose log lines were recorded, in the order of their columns in the tables.
const COLUMNS: &[&Release] = &[&V3_5_16, &V3_5_36, &V3_6_17, &V3_7_4];

impl Release {
    /// All releases, the oldest first.
    pub const ALL: &'static [&'static Release] = &[&V3_5_16, &V3_5_36, &V3_6_17, &V3_7_4];

    /// The release that the page and the live cluster start with.
    pub const PREFERRED: &'static Release = &V3_7_4;

    const fn new(minor: u32, patch: u32, version: &'static str) -> Release {
        Release { cluster_version: ClusterVersion { major: 3, minor }, patch, version }
    }

    /// Returns the release with this full number, or the one that a short name such as `3.6` stands for.
    pub fn named(name: &str) -> Option<&'static Release> {
        let name = name.strip_prefix('v').unwrap_or(name);
        let full = Release::ALL.iter().find(|release| release.version == name);
        let short =
            || SHORT_NAMES.iter().find(|release| release.cluster_version.to_string() == name);
        full.or_else(short).copied()
    }

    /// Returns the last patch of a minor version that's available here.
    pub(crate) fn last_patch_of(version: ClusterVersion) -> Option<&'static Release> {
        Release::ALL.iter().copied().rfind(|release| release.cluster_version == version)
    }

    /// Returns the release that an upgrade from this one goes to: the last patch of its own minor version, or else of the next one.
    pub(crate) fn next(&self) -> Option<&'static Release> {
        let later = Release::ALL.iter().find(|later| **later > self)?;
        Release::last_patch_of(later.cluster_version)
    }

    /// Returns the shortest name that [`Release::named`] reads as this release.
    pub fn short_name(&self) -> String {
        let short = self.cluster_version.to_string();
        if Release::named(&short) == Some(self) { short } else { self.version.into() }
    }

    /// Returns this release's column in a table of log lines. A patch without one has that of the previous patch.
    pub(crate) fn column(&self) -> usize {
        COLUMNS.iter().rposition(|recorded| *recorded <= self).unwrap_or(0)
    }

    /// Returns true if this release has a change. `firsts` are the first patches that have it, ascending and at most one for each
    /// minor version. A minor version without one has the change if an earlier minor version got it.
    fn is_since(&self, firsts: &[&Release]) -> bool {
        let own = firsts.iter().rfind(|first| first.cluster_version <= self.cluster_version);
        own.is_some_and(|first| {
            first.cluster_version < self.cluster_version || first.patch <= self.patch
        })
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.version)
    }
}

/// The major and minor version that a cluster speaks. All its members must know it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClusterVersion {
    pub major: u32,
    pub minor: u32,
}

impl ClusterVersion {
    /// The version of a new cluster while some members can't be asked for theirs (`version.MinClusterVersion`).
    pub(crate) const LEAST: ClusterVersion = ClusterVersion { major: 3, minor: 0 };

    /// The version of a database that doesn't name one.
    pub(crate) const V3_5: ClusterVersion = ClusterVersion { major: 3, minor: 5 };

    /// Returns true if a cluster can go back from this version to `target`, which is one minor version lower.
    pub(crate) fn may_fall_to(self, target: ClusterVersion) -> bool {
        self.major == target.major && self.minor.checked_sub(1) == Some(target.minor)
    }

    /// Returns the form that the log and the disk have: `3.5.0`.
    pub(crate) fn semver(self) -> String {
        format!("{self}.0")
    }

    /// Reads the form that the log and the disk have.
    pub(crate) fn from_semver(text: &str) -> Option<ClusterVersion> {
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
    use super::*;

    pub type Difference = (&'static str, fn(&Release) -> bool);

    #[test]
    fn a_new_patch_behaves_like_the_previous_one() {
        for previous in Release::ALL {
            let patch = Release::new(previous.cluster_version.minor, previous.patch + 1, "");
            for (name, has) in
                [answers::DIFFERENCES, etcdctl::DIFFERENCES, server::DIFFERENCES].concat()
            {
                assert_eq!(has(&patch), has(previous), "{name} after {previous}");
            }
            assert_eq!(patch.column(), previous.column(), "after {previous}");
        }
    }

    #[test]
    fn a_fix_in_a_patch_of_one_version_is_not_in_earlier_patches_of_the_next() {
        let [of_3_5, of_3_6] = [Release::new(5, 37, ""), Release::new(6, 18, "")];
        let has_fix = |release: &Release| release.is_since(&[&of_3_5, &of_3_6]);
        let releases = [&V3_5_36, &of_3_5, &V3_6_17, &of_3_6, &V3_7_4];
        assert_eq!(releases.map(has_fix), [false, true, false, true, true]);
    }

    #[test]
    fn short_names_keep_their_meaning() {
        for (short, full) in [("3.5", "3.5.36"), ("3.6", "3.6.17"), ("3.7", "3.7.4")] {
            assert_eq!(Release::named(short).map(|release| release.version), Some(full));
        }
    }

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
