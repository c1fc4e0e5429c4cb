//! The errors of a step. Most are rejections, which the caller has to handle. After a fault, the process must
//! stop. etcd panics on a fault; here it's a value, and the simulated member crashes.

use super::{log::memory::StorageError, tracker::confchange::ConfChangeError};
use crate::base::{Index, NodeId, encoding::wire::WireError};
use std::fmt;

/// Why a step failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RaftError {
    /// The proposal can't be accepted now. There's no leader, too much is uncommitted, or a leadership
    /// transfer is in progress.
    ProposalDropped,
    /// A local message came from the network.
    StepLocalMsg,
    /// A response came from a sender that isn't a member.
    StepPeerNotFound,
    /// The parameters aren't valid.
    Config(&'static str),
    /// The storage returned an error.
    Storage(StorageError),
    /// A proposed configuration change can't be decoded.
    ConfChangeData(WireError),
    /// The process must stop.
    Fault(Fault),
}

/// An impossible state, in etcd's words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fault {
    /// The leader wants to replace a committed entry.
    ConflictWithCommitted { index: Index, committed: Index },
    /// An append would replace a committed entry.
    AppendBeforeCommitted { after: Index, committed: Index },
    /// The leader's commit index is beyond the end of this log.
    CommitOutOfRange { index: Index, last: Index },
    /// The application reported an applied index that isn't committed, or that is lower than before.
    AppliedOutOfRange { index: Index, applied: Index, committed: Index },
    /// The hard state on disk doesn't match the log on disk.
    HardStateOutOfRange { id: NodeId, commit: Index, committed: Index, last: Index },
    /// A committed configuration change can't be applied.
    ConfChange(ConfChangeError),
}

impl From<Fault> for RaftError {
    fn from(fault: Fault) -> RaftError {
        RaftError::Fault(fault)
    }
}

impl From<StorageError> for RaftError {
    fn from(error: StorageError) -> RaftError {
        RaftError::Storage(error)
    }
}

impl fmt::Display for RaftError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RaftError::ProposalDropped => write!(f, "raft proposal dropped"),
            RaftError::StepLocalMsg => write!(f, "raft: cannot step raft local message"),
            RaftError::StepPeerNotFound => write!(f, "raft: cannot step as peer not found"),
            RaftError::Config(why) => write!(f, "{why}"),
            RaftError::Storage(error) => write!(f, "{error}"),
            RaftError::ConfChangeData(error) => write!(f, "{error}"),
            RaftError::Fault(fault) => write!(f, "{fault}"),
        }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fault::ConflictWithCommitted { index, committed } => {
                write!(f, "entry {index} conflict with committed entry [committed({committed})]")
            }
            Fault::AppendBeforeCommitted { after, committed } => {
                write!(f, "after({after}) is out of range [committed({committed})]")
            }
            Fault::CommitOutOfRange { index, last } => write!(
                f,
                "tocommit({index}) is out of range [lastIndex({last})]. \
                 Was the raft log corrupted, truncated, or lost?"
            ),
            Fault::AppliedOutOfRange { index, applied, committed } => write!(
                f,
                "applied({index}) is out of range [prevApplied({applied}), committed({committed})]"
            ),
            Fault::HardStateOutOfRange { id, commit, committed, last } => {
                write!(f, "{id:x} state.commit {commit} is out of range [{committed}, {last}]")
            }
            Fault::ConfChange(error) => write!(f, "{error}"),
        }
    }
}

impl std::error::Error for RaftError {}
