//! Traces of roles and terms: a member's role, and why it changed. The texts follow the logger calls of
//! etcd-io/raft; see `trace`.

use super::Level;
use crate::{
    base::{Index, NodeId, Term},
    etcd::raft::{log::EntryId, message::MessageType},
};

lines! {
    /// One decision of one member, `id`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Role {
        NewRaft { id: NodeId, peers: Vec<NodeId>, term: Term, commit: Index, applied: Index, last: EntryId } = Info {
            let EntryId { term: lt, index } = last;
            let peers: Vec<String> = peers.iter().map(|peer| format!("{peer:x}")).collect();
            format!("newRaft {id:x} [peers: [{}], term: {term}, commit: {commit}, applied: {applied}, lastindex: {index}, \
                lastterm: {lt}]", peers.join(","))
        },
        BecameFollower { id: NodeId, term: Term } = Info format!("{id:x} became follower at term {term}"),
        BecamePreCandidate { id: NodeId, term: Term } = Info format!("{id:x} became pre-candidate at term {term}"),
        BecameCandidate { id: NodeId, term: Term } = Info format!("{id:x} became candidate at term {term}"),
        BecameLeader { id: NodeId, term: Term } = Info format!("{id:x} became leader at term {term}"),
        HigherTerm { id: NodeId, term: Term, kind: MessageType, from: NodeId, theirs: Term } = Info
            format!("{id:x} [term: {term}] received a {kind} message with higher term from {from:x} [term: {theirs}]"),
        LowerTerm { id: NodeId, term: Term, kind: MessageType, from: NodeId, theirs: Term } = Info
            format!("{id:x} [term: {term}] ignored a {kind} message with lower term from {from:x} [term: {theirs}]"),
        /// An old leader gets an answer with the current term, which makes it step down.
        OldLeaderAnswered { id: NodeId, term: Term, from: NodeId, theirs: Term } = Ours
            format!("{id:x} [term: {term}] informs {from:x} [term: {theirs}] of the newer term"),
        /// The first message from a new leader has arrived.
        LeaderFollowed { id: NodeId, lead: NodeId, term: Term } = Ours format!("{id:x} follows leader {lead:x} at term {term}"),
        LeaderForgotten { id: NodeId, lead: NodeId, term: Term } = Info
            format!("{id:x} forgetting leader {lead:x} at term {term}"),
        ForgetLeaderIgnored = Error "ignoring MsgForgetLeader due to ReadOnlyLeaseBased",
        /// A leader checks which members have answered since the last check.
        QuorumChecked { id: NodeId, active: Vec<(NodeId, bool)> } = Ours {
            let heard: Vec<String> = active
                    .iter()
                    .filter(|(_, a)| *a)
                    .map(|(peer, _)| format!("{peer:x}"))
                    .collect();
            format!("{id:x} checked its quorum: heard from [{}] of {}", heard.join(","),
                    active.len())
        },
        SteppedDown { id: NodeId } = Warn format!("{id:x} stepped down to follower since quorum is not active"),
    }
}
