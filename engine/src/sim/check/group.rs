//! The configuration in force: the voters, as known to the member that has applied most.
//!
//! A change of the configuration takes effect at a member when it applies the entry. The member that has applied most knows the
//! latest configuration, and no member can know a later one.

use crate::{
    base::{Index, NodeId, Text},
    etcd::{
        raft::tracker::{
            GroupConfig,
            quorum::{Joint, Majority, VoteResult},
        },
        server::EtcdServer,
    },
    sim::World,
};

/// The configuration in force.
#[derive(Clone, Debug, Default)]
pub(crate) struct Group {
    /// The index that the member had applied when the configuration was read from it.
    applied: Option<Index>,
    config: GroupConfig,
    changes: u64,
}

impl Group {
    /// Looks at one process.
    pub(crate) fn observe(&mut self, server: &EtcdServer) {
        if self.applied.is_some_and(|applied| server.applied() <= applied) {
            return;
        }
        let first = self.applied.replace(server.applied()).is_none();
        let config = &server.raft().raft.tracker.config;
        if self.config != *config {
            self.config = config.clone();
            self.changes += u64::from(!first);
        }
    }

    /// The voters; empty before any member has started.
    pub(crate) fn voters(&self) -> &Joint {
        &self.config.voters
    }

    /// Voters and learners, ascending.
    pub(crate) fn members(&self) -> Vec<NodeId> {
        let voters = self.config.voters.ids();
        let learners = self.config.learners.ids();
        let all: Majority = voters.ids().iter().chain(learners).copied().collect();
        all.ids().to_vec()
    }

    /// How often the configuration has changed.
    pub(crate) fn changes(&self) -> u64 {
        self.changes
    }
}

/// Returns true if the members for which `is_in` is true are a quorum of `voters`. Without voters there's no quorum.
pub(crate) fn is_quorum(voters: &Joint, is_in: impl Fn(NodeId) -> bool) -> bool {
    let known = !voters.incoming.is_empty();
    known && voters.vote_result(|id| Some(is_in(id))) == VoteResult::Won
}

/// `n1, n2`
pub(crate) fn names(world: &World, ids: impl IntoIterator<Item = NodeId>) -> Text {
    let names: Vec<String> = ids.into_iter().map(|id| world.name(id).to_string()).collect();
    if names.is_empty() { text!("no member") } else { names.join(", ").into() }
}
