//! Reasons why something hasn't happened, each with its sentence.
//!
//! # Adding an answer of `why`
//!
//! Add the reason here, and the code that finds it to this folder.

use super::voters::{Half, counted};
use crate::{
    base::{Index, Name, Term, Text, decisions::decisions, name_list},
    etcd::raft::EntryId,
    sim::ClientId,
};

decisions! {
    /// One reason. Times are in milliseconds.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Fact {
        Missing { member: Name, why: Missing } = text!("{}: {}.", member, why),
        /// Only an entry of the leader's own term is committed by counting.
        OlderTerm { index: Index, term: Term, now: Term } =
            text!("A quorum has entry {}, but it's from term {}. Only an entry from term {} can commit it.", index, term, now),
        /// `passes`: the leader passes one more check first, because that check still counts earlier answers.
        Lonely { leader: Name, ms: Option<u64>, passes: bool } = match ms {
            Some(ms) if *passes => text!("{} can't reach a quorum; its next check still counts earlier answers, so it \
                only steps down at the one after that, in {} ms.", leader, ms),
            Some(ms) => text!("{} can't reach a quorum; it finds out in {} ms and steps down.", leader, ms),
            None => text!("{} can't reach a quorum, but doesn't step down, because check-quorum is off or its clock is \
                stopped.", leader),
        },
        TooFew = text!("Too few voters are running to elect a leader."),
        Parted { best: Vec<Name> } =
            text!("No group of connected members is a quorum; the largest one is {}.", name_list(best)),
        Campaigns { member: Name, term: Term, votes: Vec<Half> } =
            text!("{} is asking for votes in term {}; granted: {}.", member, term, counted(votes)),
        /// It asks for votes that aren't binding (etcd's PreVote).
        PreCampaigns { member: Name, term: Term, votes: Vec<Half> } =
            text!("{} in term {} is asking whether it could win the next term; granted: {}.", member, term, counted(votes)),
        NoVote { voter: Name, candidate: Name, why: NoVote } =
            text!("{}, asked by {}: {}.", voter, candidate, why),
        Timer { member: Name, ms: u64 } = text!("{}: its election timer runs out in {} ms.", member, ms),
        Behind { member: Name, last: EntryId, ahead: Vec<Name> } =
            text!("{} can't win, because its log ends at {}, before that of {}.", member, last, name_list(ahead)),
        MemberDown { member: Name } = text!("{} isn't running.", member),
        NotConnected { client: ClientId } =
            text!("No endpoint has answered c{} yet: a new etcdctl first waits for a connection.", client),
        RequestOnTheWay { member: Name, ms: u64 } = text!("The request reaches {} in {} ms.", member, ms),
        ReplyOnTheWay { member: Name, ms: u64 } = text!("The answer from {} arrives in {} ms.", member, ms),
        Queued { member: Name } =
            text!("{} is still confirming earlier reads, so this one waits for the next round.", member),
        InTheLog { index: Index } =
            text!("It goes through the log as entry {}, and gets its answer when that entry is applied.", index),
        NoLeaderToAsk { member: Name, term: Term } =
            text!("{} doesn't know which leader to ask in term {}.", member, term),
        Asking { member: Name, leader: Name, why: Missing } = text!("{} asks {}: {}.", member, leader, why),
        NoLongerLeads { member: Name, leader: Name } =
            text!("{} still follows {}, which isn't the leader any more.", member, leader),
        Held { leader: Name, term: Term, committed: Index, of: Term } =
            text!("{} leads term {} but hasn't committed anything in it yet, so its commit index {} \
                (from term {}) may be out of date.", leader, term, committed, of),
        Round { leader: Name, index: Index } =
            text!("{} can answer with index {} once a quorum has answered its heartbeat, because there may \
                already be a newer leader.", leader, index),
        /// What a transaction compared.
        CompareFailed { compare: String, found: Text } = text!("{} is false: {}.", compare, found),
        NothingWritten { since: i64 } =
            text!("Nothing that it watches has changed since revision {}, so it hasn't missed anything.", since),
        BeginsLater { start: i64, revision: i64 } =
            text!("It starts at revision {}, and the store is only at {}.", start, revision),
        CatchesUp { member: Name, next: i64, revision: i64 } =
            text!("{} is still sending it revisions {} to {} from its store, a batch every 100 ms.", member, next, revision),
        TooSlow { client: ClientId } = text!("c{} isn't reading its events.", client),
        OldStore { member: Name, revision: i64, newest: i64 } =
            text!("{} has applied revision {}, and another member is already at {}.", member, revision, newest),
        TimeLeft { leader: Name, ms: u64 } =
            text!("{} tracks its time: it expires in {} ms unless it's renewed.", leader, ms),
        KeptAlive { client: ClientId, member: Name } = text!("c{} keeps renewing it at {}.", client, member),
        TimeStandsStill = text!(
            "There's no leader, so no lease expires for now. But a client gives up its lease after one TTL without a renewal."
        ),
        Ending { leader: Name } =
            text!("{} has found that it's expired, but the entry that ends it isn't applied yet.", leader),
        Apply { member: Name, index: Index, applied: Index, commit: Index } = match commit < index {
            true => text!("{} can answer once it has applied entry {}. It has applied {}, and knows of \
                commits up to {}.", member, index, applied, commit),
            false => text!("{} can answer once it has applied entry {}. It has applied {}.", member, index, applied),
        },
    }
}

decisions! {
    /// Why one member hasn't done its part.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    pub enum Missing {
        Down = text!("isn't running"),
        CutTo = text!("cut off, nothing gets there"),
        CutFrom = text!("cut off, its answers don't get through"),
        Held = text!("messages are held on the link"),
        OnTheWay { ms: u64 } = text!("the message arrives in {} ms", ms),
        AnswerOnTheWay { ms: u64 } = text!("its answer arrives in {} ms", ms),
        Fsync = text!("its disk is still writing"),
        Probing = text!("the leader is still finding out where the logs agree"),
        Snapshot = text!("needs a snapshot first"),
        Window = text!("too many messages to it haven't been answered"),
        NotYet = text!("finds out with the next heartbeat"),
    }
}

decisions! {
    /// Why a voter hasn't voted for a candidate.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    pub enum NoVote {
        Missing { why: Missing } = text!("{}", why),
        LogBehind { theirs: EntryId, ours: EntryId } =
            text!("its log is newer: it ends at {}, and the candidate's ends at {}", theirs, ours),
        VotedFor { other: Name } = text!("has already voted for {} in this term", other),
        Lease { leader: Name, ms: u64 } = text!("still takes {} for the leader, so it won't vote for another {} ms \
            (vote-lease)", leader, ms),
        Refused = text!("refused"),
    }
}
