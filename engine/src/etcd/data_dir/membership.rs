//! Who the members are according to Raft, and where the database's rows say something else. Up to 3.5, etcd doesn't read the rows,
//! so a wrong one goes unnoticed until the upgrade to 3.6.

use super::{Database, Report};
use crate::{
    base::{Index, NodeId, SmallMap, Text},
    etcd::{
        raft::{
            ConfChangeType,
            message::{ConfState, Entry},
        },
        server::EntryData,
    },
};

/// Raft's configuration: each member, and whether it's a learner.
pub(crate) type Members = SmallMap<NodeId, bool>;

/// Returns the configuration at an index. `entries` follow the snapshot.
pub(super) fn at(index: Index, snapshot: Option<&ConfState>, entries: &[Entry]) -> Members {
    let mut members = Members::new();
    for state in snapshot.iter() {
        members.extend(state.voters.iter().map(|id| (*id, false)));
        members.extend(state.learners.iter().map(|id| (*id, true)));
    }
    for entry in entries.iter().take_while(|entry| entry.index <= index) {
        let Ok(EntryData::ConfChange(change)) = EntryData::decode(entry) else { continue };
        // the log also has the changes that etcd refused when it applied them
        let is_promotion = change.context.windows(PROMOTION.len()).any(|it| it == PROMOTION);
        let is_member = members.contains_key(&change.node_id);
        match change.change_type {
            ConfChangeType::AddNode if is_promotion == is_member => {
                _ = members.insert(change.node_id, false)
            }
            ConfChangeType::AddLearnerNode if !is_member => {
                _ = members.insert(change.node_id, true)
            }
            ConfChangeType::RemoveNode => _ = members.remove(&change.node_id),
            ConfChangeType::AddNode
            | ConfChangeType::AddLearnerNode
            | ConfChangeType::UpdateNode => {}
        }
    }
    members
}

const PROMOTION: &[u8] = b"\"isPromote\":true";

impl Report {
    pub(super) fn readable(&self) -> Option<&Database> {
        self.database.as_ref()?.as_ref().ok()
    }

    /// Returns the members' names, or their IDs where the database has none.
    pub(super) fn names(&self, ids: impl Iterator<Item = NodeId>) -> String {
        let name = |id| {
            let rows = self.readable().map_or(&[][..], |it| &it.members);
            let row = rows.iter().find(|row| row.id == id && !row.name.is_empty());
            row.map_or(format!("{id:x}"), |row| row.name.clone())
        };
        ids.map(name).collect::<Vec<_>>().join(", ")
    }

    /// Says how the rows and Raft disagree about who's a member, if they do.
    pub(super) fn disagreement(&self) -> Option<Text> {
        let (rows, [applied, committed]) = (&self.readable()?.members, self.members.as_ref()?);
        // the database may be anywhere between the two
        let is_member = |id: &NodeId| applied.contains_key(id) || committed.contains_key(id);
        let zombies = self.names(rows.iter().map(|row| row.id).filter(|id| !is_member(id)));
        let lacks =
            |id: &NodeId| committed.contains_key(id) && rows.iter().all(|row| row.id != *id);
        let lacking = self.names(applied.keys().copied().filter(lacks));
        if !zombies.is_empty() {
            Some(text!(
                "The database still has rows of removed members: {}. With 3.6, they come back as zombies that count for the majority. Start all members with 3.5.36 first, which deletes such rows.",
                zombies
            ))
        } else {
            (!lacking.is_empty()).then(|| {
                text!(
                    "Raft has members that have no row in the database: {}. Compare `etcdctl member list` on all members, and replace this one if it differs.",
                    lacking
                )
            })
        }
    }

    /// Says who the learners are, and which rows wrongly say so.
    pub(super) fn learners(&self) -> Vec<Text> {
        let rows =
            self.readable().map_or(&[][..], |it| &it.members).iter().filter(|row| row.is_learner);
        let rows = rows.map(|row| row.id);
        let Some([_, members]) = &self.members else {
            let marked = self.names(rows);
            return Vec::from_iter((!marked.is_empty()).then(|| {
                text!("These rows say learner: {}. Only the log shows whether they were promoted since.", marked)
            }));
        };
        let learners = self.names(members.iter().filter(|(_, is)| **is).map(|(id, _)| *id));
        let stale = self.names(rows.filter(|id| members.get(id) == Some(&false)));
        let first = match learners.is_empty() {
            true => text!("No member is a learner."),
            false => text!("Learners, which don't vote: {}.", learners),
        };
        let stale = (!stale.is_empty()).then(|| {
            text!(
                "These members were promoted and vote, but their rows still say learner: {}.",
                stale
            )
        });
        [first].into_iter().chain(stale).collect()
    }
}
