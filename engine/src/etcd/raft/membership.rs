//! Configuration changes, after `applyConfChange`, `switchToConfig` and the checks of proposed changes in
//! `stepLeader` in etcd's raft.go. `confchange` computes the next configuration. This file decides when a
//! change may be proposed, and what a member does when the configuration switches.

use super::{
    ConfChange, ConfChangeV2, ConfState, Entry, EntryType, Fault, Message, MessageType, Raft,
    RaftError, Role, trace,
    tracker::{GroupConfig, ProgressMap, confchange::Changer},
};
use crate::base::{Index, NONE, encoding::message::decode};

/// Why a proposed change is replaced by an empty entry.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ChangeRefused {
    /// An earlier change may not be applied yet.
    Pending { index: Index, applied: Index },
    /// The group is in a joint configuration.
    Joint,
    /// There is no joint configuration to leave.
    NotJoint,
}

impl Raft {
    /// Applies a committed configuration change to this member.
    pub(crate) fn apply_conf_change(
        &mut self,
        change: &ConfChangeV2,
    ) -> Result<ConfState, RaftError> {
        let last_index = self.raft_log.last_index();
        let changer = Changer { tracker: &self.tracker, last_index };
        let changed = if change.leave_joint() {
            changer.leave_joint()
        } else if let Some(auto_leave) = change.enter_joint() {
            changer.enter_joint(auto_leave, &change.changes)
        } else {
            changer.simple(&change.changes)
        };
        let (config, progress) = changed.map_err(Fault::ConfChange)?;
        self.switch_to_config(config, progress)
    }

    /// Switches to the new configuration.
    pub(super) fn switch_to_config(
        &mut self,
        config: GroupConfig,
        progress: ProgressMap,
    ) -> Result<ConfState, RaftError> {
        self.tracker.config = config;
        self.tracker.progress = progress;
        debug_assert!(self.tracker.is_consistent(), "{:?}", self.tracker);
        let id = self.id;
        let config = || Box::new(self.tracker.config.clone());
        self.tracer.push(|| trace::Membership::SwitchedConfig { id, config: config() });
        let state = self.tracker.conf_state();
        let own = self.tracker.get(id);
        let is_member = own.is_some();
        self.is_learner = own.is_some_and(|pr| pr.is_learner);
        if (!is_member || self.is_learner) && self.role == Role::Leader {
            if self.config.step_down_on_removal {
                self.become_follower(self.term, NONE);
            }
            return Ok(state);
        }
        if self.role != Role::Leader || state.voters.is_empty() {
            return Ok(state);
        }
        // A smaller quorum may already have entries, which would otherwise stay uncommitted until
        // the next answer. And a new member shouldn't have to wait for the next heartbeat.
        let has_committed = self.maybe_commit()?;
        self.send_appends(has_committed);
        if !self.tracker.config.voters.contains(self.lead_transferee) {
            // The chosen member can't take over any more, so waiting for it would only block
            // proposals.
            self.lead_transferee = NONE;
        }
        Ok(state)
    }

    /// Checks the configuration changes among the proposed entries. If a change isn't allowed now, it becomes
    /// an empty entry, so that the other entries keep their indexes.
    pub(super) fn check_conf_changes(&mut self, entries: &mut [Entry]) -> Result<(), RaftError> {
        let last = self.raft_log.last_index();
        for (index, entry) in (last + 1..).zip(entries) {
            let change = match entry.entry_type {
                EntryType::Normal => continue,
                EntryType::ConfChange => decode::<ConfChange>(&entry.data).map(|c| c.as_v2()),
                EntryType::ConfChangeV2 => decode::<ConfChangeV2>(&entry.data),
            };
            let change = change.map_err(RaftError::ConfChangeData)?;
            match self.refuse_conf_change(&change) {
                Some(why) if !self.config.disable_conf_change_validation => {
                    self.tracer.push(|| trace::Membership::ConfChangeIgnored {
                        id: self.id,
                        change: Box::new(change),
                        config: Box::new(self.tracker.config.clone()),
                        why,
                    });
                    *entry = Entry::default();
                }
                Some(_) | None => self.pending_conf_index = index,
            }
        }
        Ok(())
    }

    fn refuse_conf_change(&self, change: &ConfChangeV2) -> Option<ChangeRefused> {
        let (index, applied) = (self.pending_conf_index, self.raft_log.applied);
        let is_joint = self.tracker.config.voters.is_joint();
        let leaves = change.changes.is_empty();
        if index > applied {
            // Majorities are only sure to overlap if their configurations are one change apart.
            // With two changes under way, two leaders could each have a majority.
            Some(ChangeRefused::Pending { index, applied })
        } else if is_joint && !leaves {
            // Such a change can't be applied. Once committed, it would stop every member.
            Some(ChangeRefused::Joint)
        } else if !is_joint && leaves {
            // Neither can this one.
            Some(ChangeRefused::NotJoint)
        } else {
            None
        }
    }

    /// Proposes to leave the joint configuration once the change that entered it is applied. Only the leader
    /// does this. The caller has checked that the configuration is to be left automatically.
    #[cold]
    pub(super) fn maybe_leave_joint(&mut self, applied: Index) -> Result<(), RaftError> {
        if applied < self.pending_conf_index || self.role != Role::Leader {
            return Ok(());
        }
        let entry = Entry { entry_type: EntryType::ConfChangeV2, ..Entry::default() };
        let msg_type = MessageType::Prop;
        let result = self.step(Message { msg_type, entries: vec![entry], ..Message::default() });
        let dropped = match result {
            Ok(()) => None,
            Err(RaftError::Fault(fault)) => return Err(fault.into()),
            Err(error) => Some(error),
        };
        let config = || Box::new(self.tracker.config.clone());
        self.tracer.push(|| match dropped {
            None => trace::Membership::LeavingJoint { config: config() },
            Some(error) => trace::Membership::NotLeavingJoint { config: config(), error },
        });
        Ok(())
    }
}
