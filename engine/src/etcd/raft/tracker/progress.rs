//! What a leader knows about a follower's log, after etcd's tracker/progress.go and tracker/state.go.
//!
//! - **Probe**: the leader doesn't know where the logs agree. It sends one append and waits for the answer.
//! - **Replicate**: the leader knows where they agree. It sends appends without waiting, as far as the window
//!   allows.
//! - **Snapshot**: the follower needs entries that the leader no longer has, so a snapshot is on its way.

use super::inflights::Inflights;
use crate::base::Index;
use std::fmt;

/// How the leader sends to a follower.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ProgressState {
    /// One append at a time.
    #[default]
    Probe,
    /// A stream of appends.
    Replicate,
    /// Nothing until the snapshot has arrived.
    Snapshot,
}

/// A follower as the leader sees it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Progress {
    /// The last index up to which the follower's log is known to agree.
    pub matched: Index,
    /// The index of the next entry to send.
    pub next: Index,
    /// The highest commit index that was sent.
    pub sent_commit: Index,
    /// How the leader sends.
    pub state: ProgressState,
    /// The index of the snapshot that is on its way, or 0.
    pub pending_snapshot: Index,
    /// True if the follower has sent anything since the last quorum check.
    pub recent_active: bool,
    /// True if appends with entries have to wait, because a probe is unanswered or the window is full.
    pub msg_app_flow_paused: bool,
    /// Appends that were sent and aren't answered yet.
    pub inflights: Inflights,
    /// True if the follower is a learner: it receives the log but doesn't vote.
    pub is_learner: bool,
}

impl Progress {
    /// Creates the progress of a follower about which nothing is known yet. The first append starts at
    /// `next`.
    pub(crate) fn new(next: Index, inflights: Inflights, is_learner: bool) -> Progress {
        Progress {
            matched: 0,
            next,
            sent_commit: 0,
            state: ProgressState::Probe,
            pending_snapshot: 0,
            recent_active: false,
            msg_app_flow_paused: false,
            inflights,
            is_learner,
        }
    }

    fn reset_state(&mut self, state: ProgressState) {
        self.msg_app_flow_paused = false;
        self.pending_snapshot = 0;
        self.state = state;
        self.inflights.reset();
    }

    /// Goes back to probing. Starts after the last known match, or after the snapshot that was sent.
    pub(crate) fn become_probe(&mut self) {
        let snapshot = self.pending_snapshot;
        let after_snapshot = self.state == ProgressState::Snapshot;
        self.reset_state(ProgressState::Probe);
        self.next = self.matched + 1;
        if after_snapshot {
            // Probing before the snapshot would hit compacted entries and send the snapshot again.
            self.next = self.next.max(snapshot + 1);
        }
        self.sent_commit = self.sent_commit.min(self.next - 1);
    }

    /// Starts streaming, because the logs are known to agree.
    pub(crate) fn become_replicate(&mut self) {
        self.reset_state(ProgressState::Replicate);
        self.next = self.matched + 1;
    }

    /// Records that a snapshot at `index` is on its way.
    pub(crate) fn become_snapshot(&mut self, index: Index) {
        self.reset_state(ProgressState::Snapshot);
        self.pending_snapshot = index;
        self.next = index + 1;
        self.sent_commit = index;
    }

    /// Records that an append with `count` entries of `bytes` bytes was sent.
    #[inline]
    pub(crate) fn sent_entries(&mut self, count: u64, bytes: u64) {
        if self.state == ProgressState::Replicate {
            if count > 0 {
                self.next += count;
                self.inflights.add(self.next - 1, bytes);
            }
            self.msg_app_flow_paused = self.inflights.is_full();
        } else if count > 0 {
            // A probe is a guess. Until it's answered, further entries would probably be rejected
            // too.
            self.msg_app_flow_paused = true;
        }
    }

    /// Returns true if an append, even an empty one, would tell the follower about a later commit.
    pub(crate) fn can_bump_commit(&self, commit: Index) -> bool {
        commit > self.sent_commit && self.sent_commit < self.next - 1
    }

    /// Records that the follower has everything up to `index`. Returns false if that was already known.
    pub fn maybe_update(&mut self, index: Index) -> bool {
        if index <= self.matched {
            // Answers can overtake each other. A late one must not take back what a newer one has
            // confirmed.
            return false;
        }
        self.matched = index;
        self.next = self.next.max(index + 1);
        self.msg_app_flow_paused = false;
        true
    }

    /// Handles a rejection of the append after index `rejected`. The follower suggests trying again after
    /// `hint`. Returns false if the rejection is outdated because the leader has learned more in the
    /// meantime.
    pub(crate) fn maybe_decrease(&mut self, rejected: Index, hint: Index) -> bool {
        if self.state == ProgressState::Replicate {
            if rejected <= self.matched {
                // The follower has confirmed this index since. Going back would resend entries for
                // nothing.
                return false;
            }
            self.next = self.matched + 1;
        } else {
            if self.next - 1 != rejected {
                // This isn't the answer to the current probe. Following it could undo the search so
                // far.
                return false;
            }
            self.next = rejected.min(hint + 1).max(self.matched + 1);
            self.msg_app_flow_paused = false;
        }
        self.sent_commit = self.sent_commit.min(self.next - 1);
        true
    }

    /// Returns true if no append may be sent now.
    pub fn is_paused(&self) -> bool {
        self.state == ProgressState::Snapshot || self.msg_app_flow_paused
    }

    /// Returns the short form as traces hold it. The box keeps all other traces small.
    pub(crate) fn boxed(&self) -> Box<ProgressBrief> {
        Box::new(self.brief())
    }

    /// Returns a short form for traces and status lines.
    pub fn brief(&self) -> ProgressBrief {
        ProgressBrief {
            state: self.state,
            matched: self.matched,
            next: self.next,
            is_learner: self.is_learner,
            is_paused: self.is_paused(),
            pending_snapshot: self.pending_snapshot,
            recent_active: self.recent_active,
            inflight: self.inflights.count(),
            is_full: self.inflights.is_full(),
        }
    }
}

/// A [`Progress`] without its window, for traces and status lines.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ProgressBrief {
    /// How the leader sends.
    pub state: ProgressState,
    /// The last index up to which the follower's log is known to agree.
    pub matched: Index,
    /// The index of the next entry to send.
    pub next: Index,
    /// True if the follower is a learner.
    pub is_learner: bool,
    /// True if no append may be sent now.
    pub is_paused: bool,
    /// The index of the snapshot that is on its way, or 0.
    pub pending_snapshot: Index,
    /// True if the follower has sent anything since the last quorum check.
    pub recent_active: bool,
    /// The number of appends that aren't answered yet.
    pub inflight: u32,
    /// True if the window is full.
    pub is_full: bool,
}

impl fmt::Display for ProgressState {
    /// `StateProbe`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "State{self:?}")
    }
}

impl fmt::Display for ProgressBrief {
    /// `StateReplicate match=5 next=6 inflight=1`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} match={} next={}", self.state, self.matched, self.next)?;
        if self.is_learner {
            write!(f, " learner")?;
        }
        if self.is_paused {
            write!(f, " paused")?;
        }
        if self.pending_snapshot > 0 {
            write!(f, " pendingSnap={}", self.pending_snapshot)?;
        }
        if !self.recent_active {
            write!(f, " inactive")?;
        }
        if self.inflight > 0 {
            write!(f, " inflight={}{}", self.inflight, if self.is_full { "[full]" } else { "" })?;
        }
        Ok(())
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.brief().fmt(f)
    }
}
