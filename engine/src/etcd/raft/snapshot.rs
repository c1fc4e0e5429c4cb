//! Sends a follower the whole state if the entries that it needs are gone. After `maybeSendSnapshot`,
//! `handleSnapshot` and `restore` in etcd's raft.go.

use super::{
    EntryId, Fault, Message, MessageType, ProgressState, Raft, RaftError, Role, Snapshot, trace,
    tracker::{ProgressTracker, confchange},
};
use crate::base::NONE;
use std::rc::Rc;

impl Raft {
    /// Sends the latest snapshot to the follower at position `at`. Returns true if it was sent.
    #[cold]
    pub(super) fn maybe_send_snapshot(&mut self, at: usize) -> bool {
        let (to, pr) = &mut self.tracker.progress[at];
        let (id, to) = (self.id, *to);
        if !pr.recent_active {
            // Each try reads the whole database, which is wasted on a member that is down.
            self.tracer.push(|| trace::Snapshot::SnapshotToInactive { to });
            return false;
        }
        let unstable = self.raft_log.unstable.snapshot.as_ref();
        let snapshot = Rc::clone(unstable.unwrap_or(self.raft_log.storage.snapshot()));
        if snapshot.is_empty() {
            self.tracer.push(|| trace::Snapshot::SnapshotUnavailable { id, to });
            return false;
        }
        let metadata = &snapshot.metadata;
        self.tracer.push(|| trace::Snapshot::SnapshotSent {
            id,
            first: self.raft_log.first_index(),
            commit: self.raft_log.committed,
            snapshot: EntryId { term: metadata.term, index: metadata.index },
            to,
            progress: pr.boxed(),
        });
        pr.become_snapshot(metadata.index);
        self.tracer.push(|| trace::Snapshot::ReplicationPaused { id, to, progress: pr.boxed() });
        let (msg_type, snapshot) = (MessageType::Snap, Some(snapshot));
        self.send(Message { msg_type, to, snapshot, ..Message::default() });
        true
    }

    /// Handles the transport's report about a snapshot.
    pub(super) fn handle_snapshot_status(&mut self, at: usize, failed: bool) {
        let (to, pr) = &mut self.tracker.progress[at];
        if pr.state != ProgressState::Snapshot {
            // The follower's answer came first. Probing again would throw away what the leader has
            // learned from it.
            return;
        }
        if failed {
            // Otherwise probing would start after a snapshot that the follower never got.
            pr.pending_snapshot = 0;
        }
        pr.become_probe();
        let (id, to) = (self.id, *to);
        self.tracer.push(|| trace::Snapshot::SnapshotReported {
            id,
            to,
            failed,
            progress: pr.boxed(),
        });
        // An append now would be rejected while the follower is still installing the snapshot, and
        // a failed snapshot would be sent again at once. The follower's next answer resumes
        // sending.
        pr.msg_app_flow_paused = true;
    }

    /// Handles a snapshot from the leader.
    #[cold]
    pub(super) fn handle_snapshot(&mut self, message: Message) -> Result<(), RaftError> {
        let snapshot = message.snapshot.unwrap_or_default();
        let metadata = &snapshot.metadata;
        let at = EntryId { term: metadata.term, index: metadata.index };
        let restored = self.restore(snapshot)?;
        let (id, commit) = (self.id, self.raft_log.committed);
        self.tracer.push(|| trace::Snapshot::SnapshotHandled {
            id,
            commit,
            snapshot: at,
            restored,
        });
        let index = if restored { self.raft_log.last_index() } else { commit };
        let (msg_type, to) = (MessageType::AppResp, message.from);
        self.send(Message { msg_type, to, index, ..Message::default() });
        Ok(())
    }

    /// Replaces the log and the configuration with those of the snapshot. Returns false if the snapshot
    /// wasn't needed.
    fn restore(&mut self, snapshot: Rc<Snapshot>) -> Result<bool, RaftError> {
        let metadata = &snapshot.metadata;
        let at = EntryId { term: metadata.term, index: metadata.index };
        if at.index <= self.raft_log.committed {
            // A late snapshot would take the member back behind entries that it has committed.
            return Ok(false);
        }
        if self.role != Role::Follower {
            // Only followers should get here. If another member does, it must not stay leader.
            self.tracer.push(|| trace::Snapshot::SnapshotAsLeader { id: self.id });
            self.become_follower(self.term + 1, NONE);
            return Ok(false);
        }
        let conf = &metadata.conf_state;
        let lists = [&conf.voters, &conf.learners, &conf.voters_outgoing];
        if !lists.iter().any(|ids| ids.contains(&self.id)) {
            // With this configuration the member would have no progress of its own, which the rest
            // of raft relies on.
            let (id, state) = (self.id, conf.clone());
            self.tracer.push(|| trace::Snapshot::SnapshotWithoutUs { id, state });
            return Ok(false);
        }
        let (id, last) = (self.id, self.raft_log.last_id());
        if self.raft_log.match_term(at) {
            // The log already has everything in the snapshot. Replacing it would also drop the
            // entries after it, which the leader may have counted for a commit.
            let commit = self.raft_log.committed;
            self.tracer.push(|| trace::Snapshot::FastForwarded { id, commit, last, snapshot: at });
            self.raft_log.commit_to(at.index)?;
            return Ok(false);
        }
        if self.tracer.on {
            let log = self.raft_log.to_string();
            self.tracer.push(|| trace::Snapshot::RestoreStarted { log, snapshot: at });
        }
        self.raft_log.committed = at.index;
        self.raft_log.unstable.restore(Rc::clone(&snapshot));
        let (msgs, bytes) = (self.config.max_inflight_msgs, self.config.max_inflight_bytes);
        self.tracker = ProgressTracker::new(msgs, bytes);
        let changed = confchange::restore(&self.tracker, at.index, conf);
        let (config, progress) = changed.map_err(Fault::ConfChange)?;
        self.switch_to_config(config, progress)?;
        let (commit, last) = (self.raft_log.committed, self.raft_log.last_id());
        self.tracer.push(|| trace::Snapshot::Restored { id, commit, last, snapshot: at });
        Ok(true)
    }

    /// Records that the snapshot is on disk and in the application.
    #[cold]
    pub(super) fn applied_snapshot(&mut self, snapshot: &Snapshot) -> Result<(), RaftError> {
        let index = snapshot.metadata.index;
        self.raft_log.unstable.stable_snapshot_to(index);
        self.applied_to(index, 0)
    }
}

#[cfg(test)]
mod tests {
    use crate::{
        base::Rng,
        etcd::raft::{
            Config, MemoryStorage, Message, Peer, RawNode, Role, Snapshot, SnapshotMetadata,
        },
    };

    #[test]
    fn a_leader_that_is_handed_a_snapshot_steps_down() {
        let config = Config { id: 1, ..Config::default() };
        let rng = Rng::stream(1, "snapshot", 1);
        let mut node = RawNode::traced(config, MemoryStorage::new(), rng, true).unwrap();
        node.bootstrap(&[Peer { id: 1, ..Peer::default() }]).unwrap();
        (node.raft.role, node.raft.lead) = (Role::Leader, 1);
        node.take_traces();
        let metadata = SnapshotMetadata { index: 9, term: 1, ..SnapshotMetadata::default() };
        let snapshot = Snapshot { metadata, ..Snapshot::default() };
        let message = Message { snapshot: Some(snapshot.into()), ..Message::default() };
        node.raft.handle_snapshot(message).unwrap();
        assert_eq!((node.raft.role, node.raft.term, node.raft.lead), (Role::Follower, 2, 0));
        let lines: Vec<String> = node.take_traces().iter().map(ToString::to_string).collect();
        let line = "1 attempted to restore snapshot as leader; should never happen";
        assert_eq!(lines[0], line);
    }
}
