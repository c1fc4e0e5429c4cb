//! Traces of snapshots, which are sent when entries are gone. The texts follow the logger calls of
//! etcd-io/raft; see `trace`.

use super::Level;
use crate::{
    base::{Index, NodeId},
    etcd::raft::{log::EntryId, message::ConfState, tracker::progress::ProgressBrief},
};

lines! {
    /// One decision of one member, `id`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Snapshot {
        SnapshotToInactive { to: NodeId } = Debug format!("ignore sending snapshot to {to:x} since it is not recently active"),
        SnapshotUnavailable { id: NodeId, to: NodeId } = Debug
            format!("{id:x} failed to send snapshot to {to:x} because snapshot is temporarily unavailable"),
        SnapshotSent { id: NodeId, first: Index, commit: Index, snapshot: EntryId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} [firstindex: {first}, commit: {commit}] sent snapshot{} to {to:x} [{progress}]", at(snapshot)),
        ReplicationPaused { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} paused sending replication messages to {to:x} [{progress}]"),
        SnapshotNotNeeded { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} recovered from needing snapshot, resumed sending replication messages to {to:x} [{progress}]"),
        SnapshotReported { id: NodeId, to: NodeId, failed: bool, progress: Box<ProgressBrief> } = Debug {
            let word = if *failed { "failed" } else { "succeeded" };
            format!("{id:x} snapshot {word}, resumed sending replication messages to {to:x} [{progress}]")
        },
        SnapshotHandled { id: NodeId, commit: Index, snapshot: EntryId, restored: bool } = Info {
            let word = if *restored { "restored" } else { "ignored" };
            format!("{id:x} [commit: {commit}] {word} snapshot {}", at(snapshot))
        },
        SnapshotAsLeader { id: NodeId } = Warn format!("{id:x} attempted to restore snapshot as leader; should never happen"),
        SnapshotWithoutUs { id: NodeId, state: ConfState } = Warn
            format!("{id:x} attempted to restore snapshot but it is not in the ConfState {}; should never happen", bare(state)),
        FastForwarded { id: NodeId, commit: Index, last: EntryId, snapshot: EntryId } = Info
            format!("{id:x} [commit: {commit}, lastindex: {}, lastterm: {}] fast-forwarded commit to snapshot {}",
                last.index, last.term, at(snapshot)),
        RestoreStarted { log: String, snapshot: EntryId } = Info
            format!("log [{log}] starts to restore snapshot {}", at(snapshot)),
        Restored { id: NodeId, commit: Index, last: EntryId, snapshot: EntryId } = Info
            format!("{id:x} [commit: {commit}, lastindex: {}, lastterm: {}] restored snapshot {}",
                last.index, last.term, at(snapshot)),
    }
}

fn at(id: &EntryId) -> String {
    format!("[index: {}, term: {}]", id.index, id.term)
}

/// Prints `{[1 2 3] [] [] [] false}`: voters, learners, outgoing voters, next learners, and whether the group
/// leaves the joint configuration automatically. Only one of etcd's log lines uses this format.
fn bare(state: &ConfState) -> String {
    let list = |ids: &[NodeId]| {
        let ids: Vec<String> = ids.iter().map(NodeId::to_string).collect();
        format!("[{}]", ids.join(" "))
    };
    let ConfState { voters, learners, voters_outgoing, learners_next, auto_leave } = state;
    let lists = [voters, learners, voters_outgoing, learners_next].map(|ids| list(ids)).join(" ");
    format!("{{{lists} {auto_leave}}}")
}
