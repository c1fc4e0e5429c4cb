//! How a leader replicates and commits entries, after `maybeSendAppend`, `sendHeartbeat`, `appendEntry` and
//! `maybeCommit` in etcd's raft.go.

use super::{Entry, EntryId, Message, MessageType, ProgressState, Raft, RaftError, Role, trace};
use crate::base::{Index, Term};

impl Raft {
    /// Appends entries of this term to the leader's own log. The leader acknowledges them with a message to
    /// itself, which arrives after the disk write.
    pub(super) fn append_entries(&mut self, mut entries: Vec<Entry>) -> Result<(), RaftError> {
        debug_assert_eq!(self.role, Role::Leader, "only a leader creates entries");
        let last = self.raft_log.last_index();
        for (index, entry) in (last + 1..).zip(&mut entries) {
            entry.term = self.term;
            entry.index = index;
        }
        if !self.increase_uncommitted_size(&entries) {
            // A leader without a quorum would otherwise pile up proposals until its memory is full.
            self.tracer.push(|| trace::Proposal::UncommittedTooLarge { id: self.id });
            return Err(RaftError::ProposalDropped);
        }
        let index = self.raft_log.append(&entries, &mut self.tracer)?;
        self.tracer.push(|| trace::Proposal::EntriesAppended {
            id: self.id,
            first: last + 1,
            last: index,
        });
        let to = self.id;
        self.send(Message { msg_type: MessageType::AppResp, to, index, ..Message::default() });
        Ok(())
    }

    /// Returns false if the entries would exceed the limit for unapplied proposals. Empty entries are always
    /// accepted, and so is anything while there are no unapplied proposals.
    fn increase_uncommitted_size(&mut self, entries: &[Entry]) -> bool {
        let size: u64 = entries.iter().map(|entry| entry.data.len() as u64).sum();
        let new = self.uncommitted_size.saturating_add(size);
        let limit = self.config.max_uncommitted_entries_size;
        // Without the exceptions, a proposal above the limit could never be made, and a new leader
        // might not be able to append its empty entry.
        if self.uncommitted_size > 0 && size > 0 && new > limit {
            return false;
        }
        self.uncommitted_size = new;
        true
    }

    /// Sends every follower the entries that it lacks, or only the commit index.
    pub(super) fn broadcast_append(&mut self) {
        self.send_appends(true);
    }

    /// Sends every follower the entries that it lacks. One that lacks none gets a message only if `even_if_empty`.
    pub(super) fn send_appends(&mut self, even_if_empty: bool) {
        for at in 0..self.tracker.progress.len() {
            if self.tracker.progress[at].0 != self.id {
                self.maybe_send_append(at, even_if_empty);
            }
        }
    }

    /// Sends the next entries to the follower at position `at`, unless sending is paused. Without entries,
    /// sends only if `even_if_empty`. Returns true if a message was sent.
    #[inline]
    pub(super) fn maybe_send_append(&mut self, at: usize, even_if_empty: bool) -> bool {
        debug_assert_eq!(self.role, Role::Leader, "only a leader replicates");
        let (to, pr) = &self.tracker.progress[at];
        let (id, to) = (self.id, *to);
        if pr.is_paused() {
            // More appends would only pile up in front of a follower that is slow or down, or that
            // is going to reject them.
            self.tracer.push(|| trace::Append::SendPaused { id, to, progress: pr.boxed() });
            return false;
        }
        (even_if_empty || pr.next <= self.raft_log.last_index())
            && self.send_append(at, even_if_empty)
    }

    fn send_append(&mut self, at: usize, even_if_empty: bool) -> bool {
        let (to, pr) = &self.tracker.progress[at];
        let (to, next, state, last) = (*to, pr.next, pr.state, self.raft_log.last_index());
        let prev = next - 1;
        let Ok(log_term) = self.raft_log.term(prev) else {
            // The entry before the new ones is compacted. Without its term, the follower can't
            // check that the logs agree.
            return self.maybe_send_snapshot(at);
        };
        let mut entries = Vec::new();
        // A full window holds back entries, but not an empty append. Only answers free the window,
        // so if every append in it was lost, replication would stop for good. The empty append goes
        // out after the next heartbeat response, and the follower's answer to it either frees the
        // window or sends the leader back to probing.
        let room = state != ProgressState::Replicate || !pr.inflights.is_full();
        if room && next <= last {
            entries = Vec::with_capacity((last + 1 - next).min(64) as usize);
            let limit = self.config.max_size_per_msg;
            if self.raft_log.entries_from(next, limit, &mut entries).is_err() {
                return self.maybe_send_snapshot(at);
            }
        }
        if entries.is_empty() && !even_if_empty {
            return false;
        }
        let (count, commit) = (entries.len() as u64, self.raft_log.committed);
        let bytes = entries.iter().map(|entry| entry.data.len() as u64).sum();
        let pr = &mut self.tracker.progress[at].1;
        pr.sent_entries(count, bytes);
        pr.sent_commit = commit;
        self.send(Message {
            msg_type: MessageType::App,
            to,
            index: prev,
            log_term,
            entries,
            commit,
            ..Message::default()
        });
        true
    }

    /// Sends a heartbeat to every follower. The heartbeat carries the commit index, at most up to what the
    /// follower is known to have, and the number of the last read that is waiting for a quorum.
    pub(super) fn broadcast_heartbeat(&mut self) {
        let context = self.read_only.heartbeat_context();
        for at in 0..self.tracker.progress.len() {
            let (to, pr) = &mut self.tracker.progress[at];
            if *to != self.id {
                // Beyond `matched`, the follower may have entries of a deposed leader, or none.
                // With the full commit index, it would apply the wrong ones.
                let commit = pr.matched.min(self.raft_log.committed);
                pr.sent_commit = commit;
                let (to, msg_type, context) = (*to, MessageType::Heartbeat, context.clone());
                self.send(Message { msg_type, to, commit, context, ..Message::default() });
            }
        }
    }

    /// Commits the entries that a quorum has, if the last of them is of this term (thesis 3.6.2).
    #[inline]
    pub(super) fn maybe_commit(&mut self) -> Result<bool, RaftError> {
        debug_assert_eq!(self.role, Role::Leader, "only a leader counts replicas");
        let from = self.raft_log.committed;
        if !self.tracker.may_commit_after(from) {
            return Ok(false);
        }
        let index = self.tracker.committed();
        if index <= from {
            return Ok(false);
        }
        let Ok(term) = self.raft_log.term(index) else { return Ok(false) };
        let (id, current) = (self.id, self.term);
        if term != current && self.config.rules.commit_current_term_only {
            // A member whose log ends with a later term than this entry's can still be elected, and
            // would replace the entry. The entry is safe once one of this term is on a quorum after
            // it.
            self.tracer.push(|| trace::Log::CommitHeldOldTerm { id, index, term, current });
            return Ok(false);
        }
        self.raft_log.commit_to(index)?;
        let matches = || self.tracker.matches();
        self.tracer.push(|| trace::Log::CommitAdvanced { id, from, to: index, matches: matches() });
        Ok(true)
    }

    /// Records that the log up to `id` is on disk. The write was handed out in `term`. If the term has
    /// changed since then, the log may have changed too, so the report is ignored.
    pub(super) fn stable_to(&mut self, term: Term, id: EntryId) {
        if term < self.term {
            let (term, theirs) = (self.term, term);
            self.tracer.push(|| trace::Log::StableOfLowerTerm { id: self.id, term, theirs });
        } else {
            self.raft_log.unstable.stable_to(id, &mut self.tracer);
        }
    }

    /// Records that the application has applied the entries up to `index`.
    #[inline]
    pub(super) fn applied_to(&mut self, index: Index, size: u64) -> Result<(), RaftError> {
        let index = index.max(self.raft_log.applied);
        self.raft_log.applied_to(index, size)?;
        if self.tracker.config.auto_leave { self.maybe_leave_joint(index) } else { Ok(()) }
    }
}
