//! Membership traces. The texts follow the logger calls of etcd-io/raft; see `trace`.

use super::Level;
use crate::{
    base::NodeId,
    etcd::raft::{
        describe, error::RaftError, membership::ChangeRefused, message::ConfChangeV2,
        tracker::GroupConfig,
    },
};
use std::fmt;

lines! {
    /// One decision of one member, `id`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Membership {
        SwitchedConfig { id: NodeId, config: Box<GroupConfig> } = Info format!("{id:x} switched to configuration {config}"),
        ConfChangeIgnored { id: NodeId, change: Box<ConfChangeV2>, config: Box<GroupConfig>, why: ChangeRefused } = Info {
            let change = describe::conf_change(change);
            format!("{id:x} ignoring conf change {change} at config {config}: {why}")
        },
        LeavingJoint { config: Box<GroupConfig> } = Info
            format!("initiating automatic transition out of joint configuration {config}"),
        NotLeavingJoint { config: Box<GroupConfig>, error: RaftError } = Debug
            format!("not initiating automatic transition out of joint configuration {config}: {error}"),
    }
}

impl fmt::Display for ChangeRefused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ChangeRefused::Pending { index, applied } => {
                write!(f, "possible unapplied conf change at index {index} (applied to {applied})")
            }
            ChangeRefused::Joint => write!(f, "must transition out of joint config first"),
            ChangeRefused::NotJoint => {
                write!(f, "not in joint state; refusing empty conf change")
            }
        }
    }
}
