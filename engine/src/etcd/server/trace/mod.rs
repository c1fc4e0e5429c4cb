//! The reasons for a server's decisions, with one file per subject. `Display` gives a log line in etcd's style, and in etcd's own
//! words where etcd logs the same event.

mod alarm;
mod apply;
mod auth;
mod boot;
mod database;
mod forward;
mod fsync;
mod leader;
mod membership;
mod propose;
mod publish;
mod read;
mod row;
mod snapshot;
mod stop;
mod switch;
mod version;
mod watch;

pub use alarm::Alarm;
pub use apply::Apply;
pub use auth::Auth;
pub use boot::{Boot, Stored};
pub use database::Database;
pub use forward::Forward;
pub use fsync::Fsync;
pub use leader::Leader;
pub use membership::{MemberRequest, Membership};
pub use propose::{Propose, TimeoutReason};
pub use publish::Publish;
pub use read::Read;
pub use row::{Row, Then};
pub use snapshot::Snapshot;
pub use stop::Stop;
pub use switch::Switch;
pub use version::Version;
pub use watch::Watch;

use crate::{
    base::decisions,
    etcd::{lease, mvcc, raft, wal},
};

decisions! {
    /// One decision of one process.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Trace of {
        /// Raft decided something.
        Raft(raft::Trace),
        /// The write-ahead log wrote or read.
        Wal(wal::Trace),
        /// The store changed or was read.
        Mvcc(mvcc::Trace),
        /// A lease was granted, renewed or ended.
        Lease(lease::Trace),
        /// The process started.
        Boot(Boot),
        /// The process stops cleanly.
        Stop(Stop),
        /// The members' rows in the database were read or written.
        Row(Row),
        /// A request was refused or proposed to raft.
        Propose(Propose),
        /// Messages had to wait for the disk, or were sent without waiting.
        Fsync(Fsync),
        /// A committed entry was applied.
        Apply(Apply),
        /// A read was requested, had to wait, or was answered.
        Read(Read),
        /// A request was forwarded to the leader.
        Forward(Forward),
        /// The cluster's members changed, or a change was refused.
        Membership(Membership),
        /// The leader changed, or a leader transfer was requested.
        Leader(Leader),
        /// A server made a proposal of its own, or started to serve clients.
        Publish(Publish),
        /// The leader decided on the cluster version.
        Version(Version),
        /// Watchers were created, cancelled or served.
        Watch(Watch),
        /// A snapshot was taken, sent, received or loaded.
        Snapshot(Snapshot),
        /// The batch was committed to the database, or the database was defragmented.
        Database(Database),
        /// A safety rule or the read mode was switched from outside.
        Switch(Switch),
        /// The quota was reached, an alarm changed, or hashes were compared.
        Alarm(Alarm),
        /// Users or roles changed, or a token was checked.
        Auth(Auth),
    }
}
