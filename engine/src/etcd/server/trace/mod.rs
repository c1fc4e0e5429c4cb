//! The reasons for a server's decisions, with one enum per subject. `Display` gives a log line in etcd's style, and in etcd's own
//! words where etcd logs the same event.

mod cluster;
mod request;
mod storage;

pub use cluster::{Leader, MemberRequest, Membership, Publish, Row, Then, Version};
pub use request::{Alarm, Apply, Auth, Forward, Propose, Read, TimeoutReason, Watch};
pub use storage::{Boot, Database, Fsync, Snapshot, Stop, Stored, Switch};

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
