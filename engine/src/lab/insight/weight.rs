//! Ranks the decisions of one moment by how much they explain.

use crate::{
    etcd::{
        raft::{self, trace as of},
        server::{
            self,
            trace::{Propose, Row},
        },
    },
    sim::{Trace, What},
};

/// Returns the decision that explains most. If several explain the same, returns the last one.
pub fn weightiest(traces: &[Trace]) -> Option<&Trace> {
    traces.iter().max_by_key(|trace| weight(&trace.what)).filter(|it| weight(&it.what) > 0)
}

/// Returns true if a decision says more than that the cluster is working. Decisions that come with every heartbeat and every
/// write to disk don't.
pub fn is_a_story(trace: &Trace) -> bool {
    weight(&trace.what) > 3
}

fn weight(what: &What) -> u8 {
    match what {
        What::Server(trace) => match trace {
            server::Trace::Propose(Propose::Refused { .. } | Propose::RequestTimedOut { .. }) => 8,
            server::Trace::Alarm(_) => 9,
            server::Trace::Propose(Propose::Handled { .. }) => 0,
            server::Trace::Row(
                Row::ZombiesChecked { .. }
                | Row::AttributesSkipped { .. }
                | Row::RowUnchecked { .. }
                | Row::MembersRecovered { .. },
            ) => 3,
            server::Trace::Membership(_)
            | server::Trace::Row(
                Row::RowKept { .. }
                | Row::RowRewritten { .. }
                | Row::RowCorrected { .. }
                | Row::ZombieRemoved { .. },
            )
            | server::Trace::Stop(_)
            | server::Trace::Snapshot(_) => 6,
            server::Trace::Apply(_) | server::Trace::Leader(_) | server::Trace::Lease(_) => 5,
            server::Trace::Wal(_) | server::Trace::Fsync(_) => 1,
            server::Trace::Raft(trace) => of_raft(trace),
            server::Trace::Mvcc(_)
            | server::Trace::Boot(_)
            | server::Trace::Propose(
                Propose::Proposed { .. }
                | Propose::ProposalWaits { .. }
                | Propose::ProposalLeft { .. }
                | Propose::ProposalForsaken { .. },
            )
            | server::Trace::Read(_)
            | server::Trace::Forward(_)
            | server::Trace::Publish(_)
            | server::Trace::Version(_)
            | server::Trace::Watch(_)
            | server::Trace::Database(_)
            | server::Trace::Auth(_)
            | server::Trace::Switch(_) => 4,
        },
        What::Machine(_) => 7,
        What::Network(_) => 2,
        // these say no more than the command that caused the request
        What::Client(_) => 0,
    }
}

fn of_raft(trace: &raft::Trace) -> u8 {
    match trace {
        raft::Trace::Role(role) => match role {
            of::Role::BecameLeader { .. } | of::Role::SteppedDown { .. } => 10,
            of::Role::BecameCandidate { .. } => 8,
            of::Role::BecamePreCandidate { .. } | of::Role::HigherTerm { .. } => 7,
            of::Role::BecameFollower { .. } => 5,
            of::Role::NewRaft { .. }
            | of::Role::LowerTerm { .. }
            | of::Role::OldLeaderAnswered { .. }
            | of::Role::LeaderFollowed { .. }
            | of::Role::LeaderForgotten { .. }
            | of::Role::ForgetLeaderIgnored
            | of::Role::QuorumChecked { .. } => 4,
        },
        raft::Trace::Election(election) => match election {
            of::Election::ElectionTimeout { .. } => 9,
            of::Election::VoteCast { .. } | of::Election::VoteRejected { .. } => 6,
            of::Election::ElectionStarted { .. }
            | of::Election::HupIgnoredByLeader { .. }
            | of::Election::Unpromotable { .. }
            | of::Election::UnpromotableCampaign { .. }
            | of::Election::CampaignHeldByConfChange { .. }
            | of::Election::VoteRequested { .. }
            | of::Election::VoteIgnored { .. }
            | of::Election::VoteReceived { .. }
            | of::Election::VoteTally { .. } => 3,
        },
        raft::Trace::Log(log) => match log {
            of::Log::ConflictFound { .. } => 8,
            of::Log::CommitAdvanced { .. } => 7,
            of::Log::UnstableReplaced { .. }
            | of::Log::UnstableTruncated { .. }
            | of::Log::StableMissing { .. }
            | of::Log::StableIsSnapshot { .. }
            | of::Log::StableMismatch { .. }
            | of::Log::StableOfLowerTerm { .. }
            | of::Log::CommitHeldOldTerm { .. }
            | of::Log::CommitLearned { .. } => 5,
        },
        raft::Trace::Transfer(_) | raft::Trace::Membership(_) => 7,
        raft::Trace::Proposal(_) | raft::Trace::Snapshot(_) => 6,
        raft::Trace::Append(_) | raft::Trace::Read(_) => 5,
    }
}
