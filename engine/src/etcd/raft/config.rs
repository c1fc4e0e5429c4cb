//! The parameters of a member, after `Config` in etcd's raft.go.

use super::error::RaftError;
use crate::base::{Index, NONE, NodeId};

/// The value for a size without a limit.
pub const NO_LIMIT: u64 = u64::MAX;

/// How a linearizable read is confirmed.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub enum ReadOnlyOption {
    /// The leader asks a quorum whether it's still the leader. etcd uses this option.
    #[default]
    Safe,
    /// The leader trusts its lease. That's correct only as long as all clocks run at the same speed. Needs
    /// CheckQuorum.
    LeaseBased,
}

/// Rules that are always on in etcd. Learners may switch them off to see what they're for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Rules {
    /// With CheckQuorum, a member that has a live leader ignores vote requests (thesis 4.2.3).
    pub vote_lease: bool,
    /// A leader counts replicas only for entries of its own term (thesis 3.6.2, figure 3.7).
    pub commit_current_term_only: bool,
    /// A leader confirms with a quorum that it's still the leader before it answers a read (thesis 6.4).
    pub read_index_quorum: bool,
    /// An answer to a heartbeat only confirms reads that arrived before the heartbeat was sent. etcd 3.5.16 breaks this rule.
    pub unique_read_numbers: bool,
}

impl Default for Rules {
    fn default() -> Rules {
        Rules {
            vote_lease: true,
            commit_current_term_only: true,
            read_index_quorum: true,
            unique_read_numbers: true,
        }
    }
}

/// The parameters of one member. The defaults are those of etcd's server, but without an ID.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Config {
    /// The ID of this member. Must not be 0.
    pub id: NodeId,
    /// The minimum number of ticks without a leader before a follower campaigns. The actual timeout is random
    /// and less than twice this value.
    pub election_tick: u32,
    /// Ticks between two heartbeats.
    pub heartbeat_tick: u32,
    /// The last index that the application had applied before a restart.
    pub applied: Index,
    /// The maximum size in bytes of the entries in one `MsgApp`. 0 means one entry per message.
    pub max_size_per_msg: u64,
    /// The maximum size in bytes of the entries that are being applied at a time. 0 means `max_size_per_msg`.
    pub max_committed_size_per_ready: u64,
    /// The maximum size in bytes of the proposals that aren't applied yet. Above this size, the leader drops
    /// proposals. 0 means no limit.
    pub max_uncommitted_entries_size: u64,
    /// The maximum number of unanswered `MsgApp` with entries per follower.
    pub max_inflight_msgs: u32,
    /// The maximum size in bytes of the unanswered entries per follower. 0 means no limit.
    pub max_inflight_bytes: u64,
    /// A leader steps down if it doesn't hear from a quorum, and voters respect their leader's lease.
    pub check_quorum: bool,
    /// A candidate asks whether it could win before it increases its term (thesis 9.6).
    pub pre_vote: bool,
    /// How reads are confirmed.
    pub read_only_option: ReadOnlyOption,
    /// Followers drop proposals instead of passing them on.
    pub disable_proposal_forwarding: bool,
    /// Proposed configuration changes aren't checked against the current configuration.
    pub disable_conf_change_validation: bool,
    /// A leader steps down when it is removed or demoted.
    pub step_down_on_removal: bool,
    /// The rules that learners may switch off.
    pub rules: Rules,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            id: NONE,
            election_tick: 10,
            heartbeat_tick: 1,
            applied: 0,
            max_size_per_msg: 1 << 20,
            max_committed_size_per_ready: 0,
            max_uncommitted_entries_size: 0,
            max_inflight_msgs: 512,
            max_inflight_bytes: 0,
            check_quorum: true,
            pre_vote: true,
            read_only_option: ReadOnlyOption::Safe,
            disable_proposal_forwarding: false,
            disable_conf_change_validation: false,
            step_down_on_removal: false,
            rules: Rules::default(),
        }
    }
}

impl Config {
    /// Replaces zeros with the values that they stand for. Returns an error if a parameter isn't valid.
    pub(crate) fn validated(mut self) -> Result<Config, RaftError> {
        let wrong = |why| Err(RaftError::Config(why));
        if self.id == NONE {
            return wrong("cannot use none as id");
        }
        if self.heartbeat_tick == 0 {
            return wrong("heartbeat tick must be greater than 0");
        }
        if self.election_tick <= self.heartbeat_tick {
            return wrong("election tick must be greater than heartbeat tick");
        }
        if self.max_inflight_msgs == 0 {
            return wrong("max inflight messages must be greater than 0");
        }
        if self.max_inflight_bytes != 0 && self.max_inflight_bytes < self.max_size_per_msg {
            return wrong("max inflight bytes must be >= max message size");
        }
        if self.read_only_option == ReadOnlyOption::LeaseBased && !self.check_quorum {
            return wrong("CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased");
        }
        for (size, zero) in [
            (&mut self.max_uncommitted_entries_size, NO_LIMIT),
            (&mut self.max_committed_size_per_ready, self.max_size_per_msg),
            (&mut self.max_inflight_bytes, NO_LIMIT),
        ] {
            if *size == 0 {
                *size = zero;
            }
        }
        Ok(self)
    }
}
