//! Majorities, single and joint, after etcd's quorum/majority.go and quorum/joint.go.
//!
//! This is pure arithmetic. Given what each member has acknowledged, what is committed? Given the votes so
//! far, is the election won, lost or still open? In a joint configuration, both halves must agree.

use crate::base::{Index, NodeId};
use std::fmt;

/// The result of the votes so far.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum VoteResult {
    /// The election is still open.
    Pending,
    /// A majority is no longer possible.
    Lost,
    /// A majority voted yes.
    Won,
}

/// A set of members that decides by majority. The IDs are in ascending order, without duplicates.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Majority(Vec<NodeId>);

/// Two majorities. The second one is empty except during a joint configuration.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Joint {
    /// The voters. In a joint configuration, the new ones.
    pub incoming: Majority,
    /// The old voters of a joint configuration.
    pub outgoing: Majority,
}

impl FromIterator<NodeId> for Majority {
    fn from_iter<I: IntoIterator<Item = NodeId>>(ids: I) -> Majority {
        let mut ids: Vec<NodeId> = ids.into_iter().collect();
        ids.sort_unstable();
        ids.dedup();
        Majority(ids)
    }
}

impl Majority {
    /// Adds a member unless it's already there.
    pub(crate) fn insert(&mut self, id: NodeId) {
        if let Err(at) = self.0.binary_search(&id) {
            self.0.insert(at, id);
        }
    }

    /// Removes a member if it's there.
    pub(crate) fn remove(&mut self, id: NodeId) {
        if let Ok(at) = self.0.binary_search(&id) {
            self.0.remove(at);
        }
    }

    /// Returns true if `id` is a member.
    pub fn contains(&self, id: NodeId) -> bool {
        self.0.binary_search(&id).is_ok()
    }

    /// Returns the members in ascending order.
    pub fn ids(&self) -> &[NodeId] {
        &self.0
    }

    /// Returns the number of members.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns true if there are no members.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the highest index that a majority has acknowledged. Without members that's [`Index::MAX`], so
    /// that the empty half of a joint configuration doesn't count.
    pub fn committed_index(&self, acked: impl Fn(NodeId) -> Option<Index>) -> Index {
        let n = self.0.len();
        if n == 0 {
            return Index::MAX;
        }
        let mut on_stack = [0; 9];
        let mut on_heap = Vec::new();
        let sorted: &mut [Index] = if n <= on_stack.len() {
            &mut on_stack[..n]
        } else {
            on_heap.resize(n, 0);
            &mut on_heap
        };
        for (slot, id) in sorted.iter_mut().zip(&self.0) {
            *slot = acked(*id).unwrap_or(0);
        }
        sorted.sort_unstable();
        sorted[n - (n / 2 + 1)]
    }

    /// Returns the result of the votes so far. Without members, the election is won.
    pub fn vote_result(&self, vote: impl Fn(NodeId) -> Option<bool>) -> VoteResult {
        if self.0.is_empty() {
            return VoteResult::Won;
        }
        let (mut yes, mut open) = (0, 0);
        for id in &self.0 {
            match vote(*id) {
                Some(true) => yes += 1,
                Some(false) => {}
                None => open += 1,
            }
        }
        let quorum = self.0.len() / 2 + 1;
        if yes >= quorum {
            VoteResult::Won
        } else if yes + open >= quorum {
            VoteResult::Pending
        } else {
            VoteResult::Lost
        }
    }

    /// Draws a bar chart of the acknowledged indexes, with one line per member.
    pub fn describe(&self, acked: impl Fn(NodeId) -> Option<Index>) -> String {
        if self.0.is_empty() {
            return "<empty majority quorum>".to_string();
        }
        let n = self.0.len();
        let mut chart = format!("{}    idx\n", " ".repeat(n));
        for id in &self.0 {
            let index = acked(*id);
            let value = index.unwrap_or(0);
            // The bar is as long as the number of members that are behind this one.
            let behind = self.0.iter().filter(|o| acked(**o).unwrap_or(0) < value).count();
            chart += &match index {
                Some(_) => format!("{}>{}", "x".repeat(behind), " ".repeat(n - behind)),
                None => format!("?{}", " ".repeat(n)),
            };
            chart += &format!(" {value:>5}    (id={id:x})\n");
        }
        chart
    }
}

impl Joint {
    /// Returns true during a joint configuration.
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Returns every member that votes in either half.
    pub fn ids(&self) -> Majority {
        self.incoming.ids().iter().chain(self.outgoing.ids()).copied().collect()
    }

    /// Returns true if `id` votes in either half.
    pub fn contains(&self, id: NodeId) -> bool {
        self.incoming.contains(id) || self.outgoing.contains(id)
    }

    /// Returns the highest index that both halves have committed.
    pub fn committed_index(&self, acked: impl Fn(NodeId) -> Option<Index>) -> Index {
        // During the change, a member may know only the old voters or only the new ones. An entry
        // that one half lacks could be lost to a leader that this half elects.
        self.incoming.committed_index(&acked).min(self.outgoing.committed_index(&acked))
    }

    /// Returns the result of the votes so far: won if both halves are won, lost if either is lost.
    pub fn vote_result(&self, vote: impl Fn(NodeId) -> Option<bool>) -> VoteResult {
        let (a, b) = (self.incoming.vote_result(&vote), self.outgoing.vote_result(&vote));
        if a == b {
            a
        } else if a == VoteResult::Lost || b == VoteResult::Lost {
            VoteResult::Lost
        } else {
            VoteResult::Pending
        }
    }
}

impl fmt::Display for Majority {
    /// `(1 2 3)`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "(")?;
        for (i, id) in self.0.iter().enumerate() {
            write!(f, "{}{id:x}", if i == 0 { "" } else { " " })?;
        }
        write!(f, ")")
    }
}

impl fmt::Display for Joint {
    /// `(1 2 3)`, or `(1 2 4)&&(1 2 3)` while joint.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.incoming)?;
        if self.is_joint() { write!(f, "&&{}", self.outgoing) } else { Ok(()) }
    }
}
same_in_every_language!(Joint);

impl fmt::Display for VoteResult {
    /// `VoteWon`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Vote{self:?}")
    }
}
