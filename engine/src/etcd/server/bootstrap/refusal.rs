//! Why a release refuses its flags or a member's files. Each refusal has etcd's words, its exit code, and a plain sentence with the
//! remedy.

use crate::{
    base::{NodeId, Release, Text},
    etcd::server::{ClusterVersion, Fatal},
};

/// A reason to end the process that depends on its release.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Refusal {
    /// The release doesn't have this flag.
    UnknownFlag { name: String },
    /// The release doesn't accept this value, for this reason.
    BadFlag { name: String, value: String, reason: String },
    /// More rows say learner than `--max-learners` allows.
    TooManyLearners { learners: Vec<NodeId>, max: u64 },
    /// The database has the format of a later release.
    StorageIsNewer { storage: ClusterVersion },
    /// The cluster version is above the release's own.
    ClusterIsNewer { cluster: ClusterVersion },
    /// A new member can't join a cluster of this version.
    Incompatible { cluster: ClusterVersion },
    /// The cluster is being downgraded to another version.
    NotTheTarget { target: ClusterVersion },
    /// The snapshot has keys of etcd 2.
    V2Keys,
    /// The log has a request of etcd 2.
    V2Entry { method: String },
    /// A member is removed that only has a row, and that the v2 store doesn't know.
    ZombieRemoved { member: NodeId },
    /// Checkpoints of leases are to be kept on disk, but there are none.
    PersistAlone,
}

impl Refusal {
    /// Returns the end of a process of this release.
    pub(crate) fn by(self, release: &'static Release) -> Fatal {
        Fatal::Refused { release, why: self }
    }

    /// Returns the message or the error in etcd's words.
    pub fn words(&self, release: &Release) -> String {
        const DOWNGRADE: &str = "invalid downgrade; server version is";
        const STAGE: &str = "for stage --v2-deprecation=write-only";
        match self {
            Refusal::UnknownFlag { name } => format!("flag provided but not defined: -{name}"),
            Refusal::BadFlag { name, value, reason } => {
                format!("invalid value \"{value}\" for flag -{name}: {reason}")
            }
            Refusal::TooManyLearners { .. } => {
                "membership: too many learner members in cluster".into()
            }
            Refusal::StorageIsNewer { storage } => {
                format!("version \"{}\" is not supported", storage.semver())
            }
            Refusal::ClusterIsNewer { .. } => {
                format!("{DOWNGRADE} lower than determined cluster version")
            }
            Refusal::Incompatible { .. } => "incompatible with current running cluster".into(),
            Refusal::NotTheTarget { .. } => {
                format!("{DOWNGRADE} not allowed to join when downgrade is enabled")
            }
            Refusal::V2Keys => format!("detected disallowed custom content in v2store {STAGE}"),
            Refusal::V2Entry { .. } if release.has_v2_store() => {
                format!("detected disallowed v2 WAL {STAGE}")
            }
            Refusal::V2Entry { .. } => "unexpected non-metadata legacy v2 request".into(),
            Refusal::PersistAlone if release.has_storage_version() => "enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint".into(),
            Refusal::PersistAlone => "setting experimental-enable-lease-checkpoint-persist requires experimental-enable-lease-checkpoint".into(),
            Refusal::ZombieRemoved { .. } => "failed to delete member from store".into(),
        }
    }

    /// Returns 2 for a wrong flag or a panic, and 1 for a fatal error.
    pub fn exit_code(&self, release: &Release) -> u8 {
        use Refusal::*;
        match self {
            UnknownFlag { .. } | BadFlag { .. } | V2Entry { .. } | ZombieRemoved { .. } => 2,
            ClusterIsNewer { .. } if release.leads_downgrades() => 2,
            ClusterIsNewer { .. }
            | TooManyLearners { .. }
            | StorageIsNewer { .. }
            | Incompatible { .. }
            | NotTheTarget { .. }
            | PersistAlone
            | V2Keys => 1,
        }
    }

    /// Returns the reason in a few words.
    pub fn title(&self) -> Text {
        use Refusal::*;
        match self {
            UnknownFlag { .. } | BadFlag { .. } | PersistAlone => text!("a flag is refused"),
            TooManyLearners { .. } => text!("too many learners"),
            StorageIsNewer { .. } | ClusterIsNewer { .. } | Incompatible { .. } => {
                text!("the cluster is newer")
            }
            NotTheTarget { .. } => text!("a downgrade is under way"),
            V2Keys | V2Entry { .. } => text!("leftovers of etcd 2"),
            ZombieRemoved { .. } => text!("a zombie member"),
        }
    }

    /// Explains the refusal. `name` returns the name of a member.
    pub fn reason(&self, release: &Release, name: &dyn Fn(NodeId) -> String) -> Text {
        use Refusal::*;
        let release = release.version;
        match self {
            UnknownFlag { name } => text!("etcd {} has no flag --{}.", release, name),
            BadFlag { name, value, .. } => {
                text!("etcd {} doesn't accept --{}={}.", release, name, value)
            }
            TooManyLearners { learners, max } => {
                let learners: Vec<String> = learners.iter().map(|id| name(*id)).collect();
                text!(
                    "Its database lists {} as learners, and etcd {} allows only {}.",
                    learners.join(", "),
                    release,
                    max
                )
            }
            StorageIsNewer { storage: cluster }
            | ClusterIsNewer { cluster }
            | Incompatible { cluster } => {
                text!(
                    "The cluster has moved on to {}, which etcd {} doesn't know.",
                    cluster.to_string(),
                    release
                )
            }
            PersistAlone => text!("It can't keep checkpoints of leases without making them."),
            NotTheTarget { target } => {
                text!("The cluster is being downgraded to {}.", target.to_string())
            }
            V2Keys => {
                text!(
                    "Its v2 store has keys or users of etcd 2, which etcd {} no longer serves.",
                    release
                )
            }
            V2Entry { .. } => text!(
                "Its log has a request of etcd 2. With --enable-v2, one probe of /health is enough for that."
            ),
            ZombieRemoved { member } => {
                text!("{} was removed long ago, and only its row was left.", name(*member))
            }
        }
    }

    /// Says what to do about the refusal on a real machine, which has no `--without`.
    pub(crate) fn real_remedy(&self) -> Text {
        match matches!(self, Refusal::V2Entry { .. }) {
            true => text!(
                "Start it on 3.5 without --enable-v2 and with --snapshot-count=1, so that a snapshot replaces the entry."
            ),
            false => self.remedy(),
        }
    }

    /// Says what to do about the refusal here.
    pub fn remedy(&self) -> Text {
        use Refusal::*;
        match self {
            UnknownFlag { name } | BadFlag { name, .. } => {
                text!("Start it without that flag: --without={}.", name)
            }
            TooManyLearners { learners, .. } => text!(
                "On 3.5.36, a row is corrected when its member restarts, or by member update. Or start it once with --max-learners={}.",
                learners.len()
            ),
            StorageIsNewer { .. } | ClusterIsNewer { .. } | Incompatible { .. } => {
                text!(
                    "Start it with the newer release. To go back, run downgrade enable first, or restore your backup."
                )
            }
            NotTheTarget { .. } => {
                text!("Start it with that release, or run downgrade cancel first.")
            }
            PersistAlone => text!("Switch both on, or neither."),
            V2Keys => text!("Delete them on 3.5, and wait for the next snapshot."),
            V2Entry { .. } => text!(
                "Start it on 3.5 with --without=enable-v2 --snapshot-count=1, so that a snapshot replaces the entry."
            ),
            ZombieRemoved { .. } => {
                text!("Start all members with 3.5.36, which deletes the row. Then upgrade again.")
            }
        }
    }
}
