//! Four ways to serve a linearizable read. Etcd has used the first and the third. The second is common in other systems, and
//! raft's library offers the fourth.

use crate::etcd::raft::ReadOnlyOption;

/// How a member serves a linearizable read.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ReadMode {
    /// The read becomes a log entry and is answered when the entry is applied (etcd before 3.1). This is as expensive as a write,
    /// including an fsync on a quorum.
    Log,
    /// The member forwards the whole read to the leader. The leader confirms with a quorum that it's still the leader, and
    /// answers from its own store (thesis 6.4, without the follower's help). This is correct, but the leader has to do the work
    /// for all reads. Without the confirmation, an old leader would return outdated data.
    Forward,
    /// The member only asks the leader for its commit index. The leader confirms with a quorum that it's still the leader, and
    /// the member answers from its own store once it has applied that index (etcd since 3.1).
    #[default]
    ReadIndex,
    /// Like `ReadIndex`, but the leader doesn't ask a quorum. It trusts that no other leader can have been elected since it last
    /// heard from one (thesis 6.4.1). This is only correct while all clocks run at the same speed, and in raft's library not even
    /// then. The library checks the quorum once per election timeout, so an isolated leader may trust itself for almost two
    /// timeouts, while another leader can be elected after one. Etcd's server never uses this mode.
    Lease,
}

impl ReadMode {
    /// All modes, oldest first.
    pub const ALL: [ReadMode; 4] =
        [ReadMode::Log, ReadMode::Forward, ReadMode::ReadIndex, ReadMode::Lease];

    /// Returns the mode's name, as used after `--reads` and `reads`.
    pub fn name(self) -> &'static str {
        ["log", "forward", "read-index", "lease"][self as usize]
    }

    /// Returns the mode with this name.
    pub(crate) fn named(name: &str) -> Option<ReadMode> {
        ReadMode::ALL.into_iter().find(|mode| mode.name() == name)
    }

    /// Returns raft's option for this mode. Lease-based reads aren't safe without CheckQuorum, so in that case raft asks a quorum
    /// anyway. (`sim::act` and `script::scenario` already refuse this combination.)
    pub(crate) fn option(self, check_quorum: bool) -> ReadOnlyOption {
        if self == ReadMode::Lease && check_quorum {
            ReadOnlyOption::LeaseBased
        } else {
            ReadOnlyOption::Safe
        }
    }
}
