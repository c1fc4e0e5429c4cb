//! Explains why a member did what it did. Each decision is a value with its operands, and there's one file
//! per topic.
//!
//! For each logger call in etcd there is a variant here, and its `Display` is exactly etcd's line. More
//! variants cover decisions that etcd doesn't log but that a learner would ask about. These have no
//! [`Trace::level`]. A trace never influences the state.

/// Declares decisions like [`decisions!`], with the level at which etcd's raft logs each of them, as in
/// `= Info format!("…")`. `Ours` marks the decisions that etcd doesn't log.
macro_rules! lines {
    (
        $(#[$attribute:meta])*
        pub enum $name:ident { $(
            $(#[$of_variant:meta])*
            $variant:ident $({ $($fields:tt)* })? = $level:ident $said:expr
        ),* $(,)? }
    ) => {
        $crate::base::decisions! {
            $(#[$attribute])*
            pub enum $name { $( $(#[$of_variant])* $variant $({ $($fields)* })? = $said ),* }
        }

        impl $name {
            /// Returns the level at which raft logs this, or `None` if raft doesn't log it.
            pub fn level(&self) -> Option<Level> {
                match self { $( $name::$variant { .. } => lines!($level) ),* }
            }
        }
    };
    (Ours) => { None };
    ($level:ident) => { Some(Level::$level) };
}

mod append;
mod election;
mod log;
mod membership;
mod proposal;
mod read;
mod role;
mod snapshot;
mod transfer;

use crate::base::decisions;
pub use append::Append;
pub use election::{Ballot, Election};
pub use log::Log;
pub use membership::Membership;
pub use proposal::Proposal;
pub use read::Read;
pub use role::Role;
pub use snapshot::Snapshot;
use std::fmt;
pub use transfer::Transfer;

/// The log level in etcd.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Level {
    /// Details for developers.
    Debug,
    /// Normal events.
    Info,
    /// Unusual events.
    Warn,
    /// Errors.
    Error,
}

decisions! {
    /// A decision, grouped by topic.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Trace of {
        /// Roles and terms.
        Role(Role),
        /// Votes and elections.
        Election(Election),
        /// Proposed entries.
        Proposal(Proposal),
        /// Replication from the leader to its followers.
        Append(Append),
        /// The state of entries: replaced, on disk, committed.
        Log(Log),
        /// Linearizable reads.
        Read(Read),
        /// Leadership transfers.
        Transfer(Transfer),
        /// Snapshots for followers that are too far behind.
        Snapshot(Snapshot),
        /// Configuration changes.
        Membership(Membership),
    }
}

impl Trace {
    /// Returns the level at which raft logs this, or `None` if raft doesn't log it.
    pub fn level(&self) -> Option<Level> {
        match self {
            Trace::Role(trace) => trace.level(),
            Trace::Election(trace) => trace.level(),
            Trace::Proposal(trace) => trace.level(),
            Trace::Append(trace) => trace.level(),
            Trace::Log(trace) => trace.level(),
            Trace::Read(trace) => trace.level(),
            Trace::Transfer(trace) => trace.level(),
            Trace::Snapshot(trace) => trace.level(),
            Trace::Membership(trace) => trace.level(),
        }
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Level::Debug => "DEBUG",
            Level::Info => "INFO",
            Level::Warn => "WARN",
            Level::Error => "ERROR",
        })
    }
}
