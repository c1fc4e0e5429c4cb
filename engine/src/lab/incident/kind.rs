//! What a line can say about the cluster, and the names of these kinds in the table of [known](super::known) messages.

use super::known::{Known, TABLE};
use crate::lab::insight::spans::MemberState;

/// What a line says about the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// The process has started.
    Started,
    /// The process was asked to stop.
    Signal,
    /// The process has stopped as it was asked to.
    Stopped,
    /// The process ends because of an error.
    Fatal,
    Removed,
    Became(MemberState),
    /// The member has learned which member is the leader.
    Elected,
    LostLeader,
    /// The leader hasn't heard from a quorum.
    SteppedDown,
    Transfer,
    /// A peer has closed its connection. The operating system does this for a process that ends.
    PeerClosed,
    /// The connection to a peer has timed out.
    PeerSilent,
    SlowDisk,
    LateHeartbeat,
    SlowApply,
    /// The database has reached its quota.
    NoSpace,
    /// The members' hashes differ.
    Corrupt,
    Disarmed,
    Certificate,
    OtherCluster,
    ClockDrift,
    Other,
    /// A peer can't be reached. Such lines repeat for as long as that lasts.
    PeerDown,
    PeerActive,
    /// The member can't register with the cluster.
    Unpublished,
    Published,
    /// Any other known sign of trouble.
    Warning,
}

/// How much a wording counts if a line has several.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Weight {
    /// It comes with many causes, such as `context deadline exceeded`.
    Vague,
    /// An error for a client, or the message of another program.
    Foreign,
    /// A message of etcd's server.
    Logged,
    /// It names the cause, whichever message has it.
    Cause,
}

/// What a warning means for the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Impact {
    /// It concerns one client or one request, and the cluster keeps working.
    Minor,
    /// The member can't serve requests. That's a symptom of something else.
    Unserved,
    /// Something is wrong with the member or its peers, which may cause an outage.
    Fault,
    /// The wording doesn't tell.
    Unclear,
}

impl Impact {
    pub(super) fn named(name: &str) -> Option<Impact> {
        match name {
            "minor" => Some(Impact::Minor),
            "unserved" => Some(Impact::Unserved),
            _ => None,
        }
    }
}

impl Kind {
    pub(super) fn named(name: &str) -> Option<(Kind, Weight)> {
        use {
            Kind::*,
            MemberState::{Candidate, Follower, Leader, PreCandidate},
            Weight::*,
        };
        Some(match name {
            "vague" => (Warning, Vague),
            "" => (Warning, Foreign),
            "warning" => (Warning, Logged),
            // the error in the line says why, so its wording has to win
            "failed" => (Fatal, Logged),
            "routine" => (Other, Logged),
            "started" => (Started, Logged),
            "unpublished" => (Unpublished, Logged),
            "published" => (Published, Logged),
            "signal" => (Signal, Logged),
            "stopped" => (Stopped, Logged),
            "follower" => (Became(Follower), Logged),
            "pre-candidate" => (Became(PreCandidate), Logged),
            "candidate" => (Became(Candidate), Logged),
            "leader" => (Became(Leader), Logged),
            "elected" => (Elected, Logged),
            "lost-leader" => (LostLeader, Logged),
            "stepped-down" => (SteppedDown, Logged),
            "transfer" => (Transfer, Logged),
            "peer-closed" => (PeerClosed, Logged),
            "peer-silent" => (PeerSilent, Logged),
            "peer-down" => (PeerDown, Logged),
            "peer-active" => (PeerActive, Logged),
            "slow-disk" => (SlowDisk, Logged),
            "late-heartbeat" => (LateHeartbeat, Logged),
            "slow-apply" => (SlowApply, Logged),
            "clock-drift" => (ClockDrift, Logged),
            "disarmed" => (Disarmed, Cause),
            "fatal" => (Fatal, Cause),
            "removed" => (Removed, Cause),
            "no-space" => (NoSpace, Cause),
            "corrupt" => (Corrupt, Cause),
            "certificate" => (Certificate, Cause),
            "other-cluster" => (OtherCluster, Cause),
            _ => return None,
        })
    }
}

/// Returns the names of all rules that lines can have.
pub fn rules() -> impl Iterator<Item = &'static str> {
    let rules: Vec<_> = Known::read(TABLE).wordings().iter().filter_map(|it| it.rule).collect();
    rules.into_iter()
}
