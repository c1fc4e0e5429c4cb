//! Election traces: vote requests and votes. The texts follow the logger calls of etcd-io/raft; see `trace`.

use super::Level;
use crate::{
    base::{NodeId, Term},
    etcd::raft::{log::EntryId, message::MessageType},
};

/// Both sides of a vote request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Ballot {
    /// The voter.
    pub id: NodeId,
    /// The last entry of the voter's log.
    pub last: EntryId,
    /// The member that the voter has voted for in its term.
    pub vote: NodeId,
    /// The leader, as far as the voter knows.
    pub lead: NodeId,
    /// The type of the request: a vote or a pre-vote.
    pub kind: MessageType,
    /// The candidate.
    pub from: NodeId,
    /// The last entry of the candidate's log.
    pub theirs: EntryId,
    /// The voter's term.
    pub term: Term,
}

lines! {
    /// One decision of one member, `id`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Election {
        /// The member hasn't heard from a leader during its election timeout of `drawn` ticks.
        ElectionTimeout { id: NodeId, lead: NodeId, elapsed: u32, drawn: u32 } = Ours
            format!("{id:x} heard nothing from leader {lead:x} for {elapsed} ticks"),
        ElectionStarted { id: NodeId, term: Term } = Info format!("{id:x} is starting a new election at term {term}"),
        HupIgnoredByLeader { id: NodeId } = Debug format!("{id:x} ignoring MsgHup because already leader"),
        Unpromotable { id: NodeId } = Warn format!("{id:x} is unpromotable and can not campaign"),
        /// The member has won the pre-vote, but in the meantime it's no longer allowed to become leader.
        UnpromotableCampaign { id: NodeId } = Warn format!("{id:x} is unpromotable; campaign() should have been called"),
        CampaignHeldByConfChange { id: NodeId, term: Term } = Warn
            format!("{id:x} cannot campaign at term {term} since there are still pending configuration changes to apply"),
        VoteRequested { id: NodeId, last: EntryId, kind: MessageType, to: NodeId, term: Term } = Info {
            let EntryId { term: lt, index } = last;
            format!("{id:x} [logterm: {lt}, index: {index}] sent {kind} request to {to:x} at term {term}")
        },
        VoteIgnored { ballot: Ballot, remaining: u32 } = Info
            format!("{}: lease is not expired (remaining ticks: {remaining})", vote(ballot, "ignored", "from")),
        VoteCast { ballot: Ballot } = Info vote(ballot, "cast", "for"),
        VoteRejected { ballot: Ballot } = Info vote(ballot, "rejected", "from"),
        VoteReceived { id: NodeId, kind: MessageType, from: NodeId, term: Term, granted: bool } = Info {
            let word = if *granted { "" } else { " rejection" };
            format!("{id:x} received {kind}{word} from {from:x} at term {term}")
        },
        VoteTally { id: NodeId, kind: MessageType, granted: u64, rejected: u64 } = Info
            format!("{id:x} has received {granted} {kind} votes and {rejected} vote rejections"),
    }
}

fn vote(ballot: &Ballot, verb: &str, preposition: &str) -> String {
    let Ballot { id, last, vote, kind, from, theirs, term, .. } = ballot;
    format!(
        "{id:x} [logterm: {}, index: {}, vote: {vote:x}] {verb} {kind} {preposition} {from:x} \
         [logterm: {}, index: {}] at term {term}",
        last.term, last.index, theirs.term, theirs.index
    )
}
