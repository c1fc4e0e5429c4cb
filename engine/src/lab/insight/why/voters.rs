//! Counts voters: they are one group that needs a majority, or two groups in a joint configuration.

use crate::{
    base::{NodeId, Text},
    etcd::raft::tracker::quorum::Joint,
};

/// One group of voters that needs a majority. `have` of its `of` members are there.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Half {
    pub have: usize,
    pub of: usize,
}

impl Half {
    /// Returns the size of a majority.
    pub(crate) fn needed(self) -> usize {
        self.of / 2 + 1
    }

    /// Returns how many more members are needed.
    pub(crate) fn short(self) -> usize {
        self.needed().saturating_sub(self.have)
    }
}

/// Formats the counts: `2 of 3`, or `2 of 3 and 1 of 3` while the configuration is joint.
pub(crate) fn counted(halves: &[Half]) -> Text {
    let each = halves.iter().map(|half| text!("{} of {}", half.have, half.of));
    each.reduce(|one, other| text!("{} and {}", one, other)).unwrap_or_default()
}

/// Counts the members of each half for which `has` is true. Learners never count.
pub(crate) fn halves(voters: &Joint, has: impl Fn(NodeId) -> bool) -> Vec<Half> {
    let half =
        |ids: &[NodeId]| Half { have: ids.iter().filter(|id| has(**id)).count(), of: ids.len() };
    let all = [voters.incoming.ids(), voters.outgoing.ids()];
    all.into_iter().filter(|ids| !ids.is_empty()).map(half).collect()
}

/// Returns how many more members are needed at least for a quorum. Each half needs its own majority.
pub(crate) fn short(voters: &Joint, has: impl Fn(NodeId) -> bool) -> usize {
    halves(voters, has).into_iter().map(Half::short).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_half_of_a_joint_configuration_counts_for_itself() {
        let joint = Joint {
            incoming: [1, 2, 3].into_iter().collect(),
            outgoing: [3, 4, 5].into_iter().collect(),
        };
        let has = |id: NodeId| id <= 2;
        let counted: Vec<_> =
            halves(&joint, has).iter().map(|h| (h.have, h.of, h.needed())).collect();
        assert_eq!(counted, [(2, 3, 2), (0, 3, 2)]);
        assert_eq!(short(&joint, has), 2);
        assert_eq!(short(&joint, |id| id >= 2), 0);
        let simple = Joint { incoming: [1, 2, 3].into_iter().collect(), ..Joint::default() };
        assert_eq!((short(&simple, |id| id == 1), halves(&simple, |_| true).len()), (1, 1));
    }
}
