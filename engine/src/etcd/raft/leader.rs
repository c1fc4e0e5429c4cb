//! How a leader handles messages and ticks, after `tickHeartbeat` and `stepLeader` in etcd's raft.go.

use super::{Message, MessageType, ProgressState, Raft, RaftError, Role, trace};
use crate::base::NONE;
use std::mem::take;

impl Raft {
    /// Handles a tick on the leader. Checks the quorum once per election timeout and sends heartbeats at the
    /// heartbeat interval.
    pub(super) fn tick_heartbeat(&mut self) {
        self.heartbeat_elapsed = self.heartbeat_elapsed.saturating_add(1);
        self.election_elapsed = self.election_elapsed.saturating_add(1);
        if self.election_elapsed >= self.config.election_tick {
            self.election_elapsed = 0;
            if self.config.check_quorum {
                self.check_quorum();
            }
            // A transfer that takes this long has failed. If the leader waited on, it would drop
            // proposals for as long as the chosen member is down.
            self.lead_transferee = NONE;
        }
        if self.role == Role::Leader && self.heartbeat_elapsed >= self.config.heartbeat_tick {
            self.heartbeat_elapsed = 0;
            self.broadcast_heartbeat();
        }
    }

    /// Steps down if no quorum has answered since the last check.
    #[cold]
    fn check_quorum(&mut self) {
        let id = self.id;
        let members = self.tracker.progress.iter();
        let active = members.map(|(peer, pr)| (*peer, pr.recent_active || *peer == id));
        self.tracer.push(|| trace::Role::QuorumChecked { id, active: active.collect() });
        if !self.tracker.quorum_active() {
            // A leader that is cut off can't commit, and may never hear of its successor. Its
            // clients would keep waiting here instead of trying another member.
            self.tracer.push(|| trace::Role::SteppedDown { id });
            self.become_follower(self.term, NONE);
        }
        for (peer, pr) in &mut self.tracker.progress {
            if *peer != id {
                // Otherwise one answer would count for every later check.
                pr.recent_active = false;
            }
        }
    }

    /// Handles a message to the leader.
    pub(super) fn step_leader(&mut self, message: &mut Message) -> Result<(), RaftError> {
        use MessageType::*;
        match (message.msg_type, self.tracker.position(message.from)) {
            (Beat, _) => self.broadcast_heartbeat(),
            (CheckQuorum, _) => self.check_quorum(),
            (Prop, _) => return self.propose(message),
            (ReadIndex, _) => self.read_index_as_leader(take(message)),
            (ForgetLeader, _) => {}
            (_, None) => {
                let (id, from) = (self.id, message.from);
                self.tracer.push(|| trace::Append::NoProgress { id, from });
            }
            (AppResp, Some(at)) => return self.handle_append_response(at, message),
            (HeartbeatResp, Some(at)) => self.handle_heartbeat_response(at, message),
            (SnapStatus, Some(at)) => self.handle_snapshot_status(at, message.reject),
            (Unreachable, Some(at)) => self.handle_unreachable(at),
            (TransferLeader, Some(at)) => self.transfer_leader(at),
            (
                Hup | App | Vote | VoteResp | Snap | Heartbeat | TimeoutNow | ReadIndexResp
                | PreVote | PreVoteResp | StorageAppend | StorageAppendResp | StorageApply
                | StorageApplyResp,
                Some(_),
            ) => {}
        }
        Ok(())
    }

    /// Appends entries that a client proposed, directly or through a follower.
    fn propose(&mut self, message: &mut Message) -> Result<(), RaftError> {
        // A leader that was removed would otherwise go on writing to a group that it's no part of.
        if message.entries.is_empty() || self.tracker.position(self.id).is_none() {
            return Err(RaftError::ProposalDropped);
        }
        if self.lead_transferee != NONE {
            // Each new entry would put the chosen follower behind again, and the transfer might
            // never finish.
            let (id, term, to) = (self.id, self.term, self.lead_transferee);
            self.tracer.push(|| trace::Proposal::ProposalDuringTransfer { id, term, to });
            return Err(RaftError::ProposalDropped);
        }
        self.check_conf_changes(&mut message.entries)?;
        self.append_entries(take(&mut message.entries))?;
        self.broadcast_append();
        Ok(())
    }

    /// Handles a follower's answer to an append. It says either which entries the follower has, or that the
    /// follower lacks the entry before the new ones.
    fn handle_append_response(&mut self, at: usize, m: &Message) -> Result<(), RaftError> {
        self.tracker.progress[at].1.recent_active = true;
        if m.reject {
            self.handle_append_rejection(at, m);
            return Ok(());
        }
        let first_index = self.raft_log.first_index();
        let (id, to) = (self.id, m.from);
        let pr = &mut self.tracker.progress[at].1;
        // An answer with an index that is already known is a late duplicate, unless it answers a
        // probe. Ignoring that one would leave the follower at one append at a time.
        let probe_answered = pr.matched == m.index && pr.state == ProgressState::Probe;
        if !pr.maybe_update(m.index) && !probe_answered {
            return Ok(());
        }
        match pr.state {
            ProgressState::Probe => {
                pr.become_replicate();
                self.tracer.push(|| trace::Append::ReplicateStarted {
                    id,
                    to,
                    matched: pr.matched,
                });
            }
            ProgressState::Snapshot if pr.matched + 1 >= first_index => {
                // The log reaches back far enough for this follower again. Waiting for the
                // transport's report would only keep it paused.
                self.tracer.push(|| trace::Snapshot::SnapshotNotNeeded {
                    id,
                    to,
                    progress: pr.boxed(),
                });
                pr.become_probe();
                pr.become_replicate();
            }
            ProgressState::Snapshot => {}
            ProgressState::Replicate => pr.inflights.free_to(m.index),
        }
        let can_bump = pr.can_bump_commit(self.raft_log.committed);
        if self.maybe_commit()? {
            self.release_pending_reads();
            self.broadcast_append();
        } else if to != id && can_bump {
            // The commit may have happened while sending to this follower was paused. It couldn't
            // apply the entries until the next heartbeat.
            self.maybe_send_append(at, true);
        }
        // The window may have room for several messages now.
        if to != id {
            while self.maybe_send_append(at, false) {}
        }
        self.finish_transfer(at);
        Ok(())
    }

    /// Goes back to an index where the logs may agree. The follower's hint skips the entries that it can't
    /// share with a log of the leader's terms. In the same way, the leader skips the entries that it can't
    /// share with the follower.
    #[cold]
    fn handle_append_rejection(&mut self, at: usize, m: &Message) {
        self.tracer.push(|| trace::Append::AppendRejectionReceived {
            id: self.id,
            hint: m.reject_hint,
            hint_term: m.log_term,
            from: m.from,
            index: m.index,
        });
        let mut next_probe = m.reject_hint;
        if m.log_term > 0 {
            // Going back one entry per round trip could take minutes if the logs have diverged a
            // lot.
            next_probe = self.raft_log.find_conflict_by_term(m.reject_hint, m.log_term).index;
        }
        let pr = &mut self.tracker.progress[at].1;
        if pr.maybe_decrease(m.index, next_probe) {
            let (id, to) = (self.id, m.from);
            self.tracer.push(|| trace::Append::ProgressDecreased { id, to, progress: pr.boxed() });
            if pr.state == ProgressState::Replicate {
                // Appends sent ahead of a gap would all be rejected too.
                pr.become_probe();
            }
            self.maybe_send_append(at, true);
        }
    }

    /// Handles a heartbeat response, which shows that the follower is alive. Sends the entries that the
    /// follower lacks. The response may also confirm a read.
    fn handle_heartbeat_response(&mut self, at: usize, message: &Message) {
        let last = self.raft_log.last_index();
        let pr = &mut self.tracker.progress[at].1;
        pr.recent_active = true;
        // The append that the leader is waiting for may be lost. Without this, it would wait
        // forever.
        pr.msg_app_flow_paused = false;
        // A probed follower gets an append even if it lacks nothing, because only an answer to one
        // ends the probing.
        if pr.matched < last || pr.state == ProgressState::Probe {
            self.maybe_send_append(at, true);
        }
        self.read_acknowledged(message);
    }

    /// Handles a failed delivery. Appends that were sent ahead may be lost, so the leader probes again.
    fn handle_unreachable(&mut self, at: usize) {
        let (to, pr) = &mut self.tracker.progress[at];
        if pr.state == ProgressState::Replicate {
            pr.become_probe();
        }
        let (id, to) = (self.id, *to);
        self.tracer.push(|| trace::Append::PeerUnreachable { id, to, progress: pr.boxed() });
    }
}
