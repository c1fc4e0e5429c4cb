//! The Raft consensus algorithm, after go.etcd.io/raft: it keeps the same log on several machines.
//!
//! Every member has a log of entries, and all members apply the same entries in the same order. That's the
//! whole purpose. One member at a time decides the order: the *leader* of a *term*. Terms are numbers that
//! only increase. A message with a lower term is outdated and is ignored. A message with a higher term turns
//! its receiver into a follower. A member votes only once per term, so two leaders in one term would need two
//! majorities, and any two majorities have a member in common.
//!
//! # How it flows
//!
//! ```text
//!  tick ─┐                         ┌─▶ entries, hard state ─▶ disk ─┐
//!  step ─┼─▶ Raft ─▶ Ready ────────┼─▶ messages ─▶ network          ├─▶ advance ─▶ Raft
//!  propose ┘                       └─▶ committed entries ─▶ apply ──┘
//! ```
//!
//! Nothing in this module waits, sends or writes. Time and messages go in, and the work to do comes out as
//! one [`Ready`]. The caller reports with [`RawNode::advance`] that the work is done. A member also sends
//! messages to itself: its own vote and its own acknowledgements. They take effect only in `advance`, because
//! a promise counts only once it's on disk.
//!
//! # Where to read
//!
//! - `core` is the state, and how it changes from role to role. `step` is the entry point for every message.
//! - `election` holds the votes: first a pre-vote, which asks without increasing the term, then the real
//!   vote. [`tracker::quorum`] counts them.
//! - `leader`, `append` and `follower` replicate the log. The leader keeps a [`Progress`] for each member. It
//!   *probes* until it knows where the logs agree. Then it *replicates*, which means that it sends ahead as
//!   far as a window of [`tracker::inflights`] allows. A follower accepts entries only if it has the entry before
//!   them. So if two logs have an entry in common, they have everything before it in common.
//! - `append` also commits. Entries on a quorum are safe, but only if the last of them is of the leader's own
//!   term. An entry of an older term can be on a quorum and still be replaced by a log that never had it
//!   (figure 3.7 of the thesis; switch the rule off to see it happen).
//! - [`read_index`] reads without writing to the log. `transfer` transfers leadership. [`tracker::confchange`] and
//!   [`membership`] change the members. `snapshot` helps followers that are too far behind.
//! - [`log`] combines the stable part ([`log::memory`]) with the tail that isn't on disk yet ([`log::unstable`]).
//! - [`trace`] explains each decision, in etcd's words where etcd logs it.
//!
//! # Differences from the paper
//!
//! Heartbeats are separate messages without entries. A voter with a live leader ignores candidates, and a
//! leader that hears from no quorum steps down ([`Config::check_quorum`]). The commit index is stored on
//! disk. Followers pass proposals and reads on to their leader.
//!
//! Left out: asynchronous storage writes, which etcd's server doesn't use.

mod append;
pub mod config;
pub mod core;
pub mod describe;
mod election;
pub(crate) mod error;
mod follower;
mod leader;
pub mod log;
pub mod membership;
pub mod message;
pub(crate) mod rawnode;
pub mod read_index;
pub(crate) mod ready;
mod snapshot;
pub(crate) mod status;
mod step;
pub mod trace;
pub mod tracker;
mod transfer;

pub use self::{
    config::{Config, ReadOnlyOption, Rules},
    core::{Raft, Role, SoftState},
    error::{Fault, RaftError},
    log::{
        EntryId, RaftLog,
        memory::{MemoryStorage, StorageError},
    },
    message::{
        ConfChange, ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2,
        ConfState, Entry, EntryType, HardState, Message, MessageType, Snapshot, SnapshotMetadata,
    },
    rawnode::{Peer, RawNode},
    read_index::ReadState,
    ready::Ready,
    status::Status,
    trace::{Level, Trace},
    tracker::progress::{Progress, ProgressBrief, ProgressState},
};
