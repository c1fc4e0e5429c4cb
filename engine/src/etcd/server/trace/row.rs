//! Traces of the members' rows in the database, after `api/membership/cluster.go`.

use crate::{
    base::{NodeId, decisions},
    etcd::server::Cluster,
};

/// What a process does after it has read the members.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Then {
    /// It completes its start.
    Starts,
    /// Its release refuses what it has read.
    Ends,
    /// The members came with the leader's snapshot, so it connects to them again.
    Reconnects,
}

decisions! {
    /// A decision about the members' rows.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Row {
        /// The process has read the members, from their rows or from the snapshot's v2 store.
        MembersRecovered { cluster: Box<Cluster>, from_rows: bool, then: Then } =
            format!("recovered {} member(s) from {}", cluster.members().count(), if *from_rows { "the database" } else { "the snapshot" }),
        /// A learner is a voter now, but this release doesn't rewrite its row.
        RowKept { member: NodeId } = format!("the row of {member:x} still says learner"),
        /// A voter's row said learner, and has been rewritten.
        RowRewritten { member: NodeId } = format!("the row of {member:x} no longer says learner"),
        /// A row that said learner has been corrected from the snapshot, or from a promotion in the log.
        RowCorrected { member: NodeId, by_snapshot: bool } = format!("the row of {member:x} is corrected: it's a voter"),
        /// A row can't be checked, because no snapshot knows its member.
        RowUnchecked { member: NodeId } = format!("member {member:x} is only in v3store but missing in v2store"),
        /// An entry has the name and the addresses of a member that's been removed since.
        AttributesSkipped { member: NodeId } = format!("skipped attributes update of removed member {member:x}"),
        /// The process has looked for rows without a member.
        ZombiesChecked { after: &'static str } = format!("checking and cleaning up zombie members {after}"),
        /// The row of a member that's long gone has been deleted.
        ZombieRemoved { member: NodeId } = format!("Removing zombie member {member:x} from v3store"),
    }
}
