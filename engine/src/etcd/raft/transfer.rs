//! Leadership transfer, after the handling of `MsgTransferLeader` in etcd's raft.go (thesis 3.10). The leader
//! stops accepting proposals, waits until the chosen follower has the whole log, and then tells it to
//! campaign at once.

use super::{Message, MessageType, Raft, trace};
use crate::base::NONE;

impl Raft {
    /// Starts to transfer leadership to the member at position `at`.
    pub(super) fn transfer_leader(&mut self, at: usize) {
        let (to, pr) = &self.tracker.progress[at];
        let (id, term, to) = (self.id, self.term, *to);
        let has_all = pr.matched == self.raft_log.last_index();
        if pr.is_learner {
            // A learner can't campaign, so the leader would drop proposals for nothing.
            self.tracer.push(|| trace::Transfer::TransferToLearner { id });
            return;
        }
        let earlier = self.lead_transferee;
        if earlier == to {
            // Starting again would reset the time limit, so repeated requests could block proposals
            // forever.
            self.tracer.push(|| trace::Transfer::TransferRepeated { id, term, to });
            return;
        }
        if earlier != NONE {
            self.lead_transferee = NONE;
            self.tracer.push(|| trace::Transfer::TransferAborted { id, term, to: earlier });
        }
        if to == id {
            self.tracer.push(|| trace::Transfer::TransferToSelf { id });
            return;
        }
        self.tracer.push(|| trace::Transfer::TransferStarted { id, term, to });
        // The transfer may take one election timeout. After that, the leader accepts proposals again.
        self.election_elapsed = 0;
        self.lead_transferee = to;
        // A follower that campaigns without the whole log may lose, and the group would be left
        // without a leader.
        if has_all {
            self.send(Message { msg_type: MessageType::TimeoutNow, to, ..Message::default() });
            self.tracer.push(|| trace::Transfer::TimeoutNowSentAtOnce { id, to });
        } else {
            self.maybe_send_append(at, true);
        }
    }

    /// Handles an answer from the chosen follower. If the follower has the whole log, tells it to campaign.
    pub(super) fn finish_transfer(&mut self, at: usize) {
        let (to, pr) = &self.tracker.progress[at];
        let (id, to) = (self.id, *to);
        if to == self.lead_transferee && pr.matched == self.raft_log.last_index() {
            self.tracer.push(|| trace::Transfer::TimeoutNowSent { id, to });
            self.send(Message { msg_type: MessageType::TimeoutNow, to, ..Message::default() });
        }
    }
}
