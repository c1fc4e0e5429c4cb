//! Explains Raft's decisions, with one function for each subject.

use super::{
    compare::{
        Compared, Operand, Value, each, message, one, ordered, place, progress, several, two, who,
        yes_no,
    },
    rule::{Parts, by_rule},
};
use engine::{
    base::NodeId,
    etcd::raft::{
        Trace,
        trace::{
            Append, Ballot, Election, Log, Membership, Proposal, Read, Role, Snapshot, Transfer,
        },
    },
};

/// Returns the rule, the values and the sources of a Raft decision.
pub(super) fn explain(trace: &Trace) -> Parts {
    match trace {
        Trace::Role(trace) => role(trace),
        Trace::Election(trace) => election(trace),
        Trace::Proposal(trace) => proposal(trace),
        Trace::Append(trace) => append(trace),
        Trace::Log(trace) => log(trace),
        Trace::Read(trace) => read(trace),
        Trace::Transfer(trace) => transfer(trace),
        Trace::Snapshot(trace) => snapshot(trace),
        Trace::Membership(trace) => membership(trace),
    }
}

/// Shows how many of the voters count. A decision doesn't record whether the configuration was
/// joint, and then no single number is the quorum.
fn share(name: Operand, count: usize, voters: usize) -> Compared {
    one(name, format!("{count} / {voters}"))
}

fn role(trace: &Role) -> Parts {
    use Role::*;
    let compared = match trace {
        NewRaft { term, commit, applied, last, .. } => vec![
            one(Operand::Term, term),
            one(Operand::Commit, commit),
            one(Operand::Applied, applied),
            one(Operand::Last, last.index),
        ],
        BecameFollower { term, .. }
        | BecamePreCandidate { term, .. }
        | BecameCandidate { term, .. }
        | BecameLeader { term, .. } => vec![one(Operand::Term, term)],
        HigherTerm { term, theirs, from, kind, .. } => vec![
            two(Operand::TermMessage, theirs, ">", term, Operand::TermHere),
            message(kind, *from),
        ],
        LowerTerm { term, theirs, from, kind, .. } => vec![
            two(Operand::TermMessage, theirs, "<", term, Operand::TermHere),
            message(kind, *from),
        ],
        OldLeaderAnswered { term, theirs, from, .. } => vec![
            two(Operand::TermMessage, theirs, "<", term, Operand::TermHere),
            who(Operand::Member, *from),
        ],
        LeaderFollowed { lead, term, .. } | LeaderForgotten { lead, term, .. } => {
            vec![who(Operand::Leader, *lead), one(Operand::Term, term)]
        }
        ForgetLeaderIgnored | SteppedDown { .. } => vec![],
        QuorumChecked { active, .. } => {
            let answering: Vec<NodeId> =
                active.iter().filter(|(_, a)| *a).map(|(id, _)| *id).collect();
            vec![
                share(Operand::HeardFrom, answering.len(), active.len()),
                several(Operand::Members, &answering),
            ]
        }
    };
    by_rule(trace.variant(), compared)
}

fn election(trace: &Election) -> Parts {
    use Election::*;
    let compared = match trace {
        ElectionTimeout { lead, elapsed, drawn, .. } => vec![
            two(Operand::Ticks, elapsed, "≥", drawn, Operand::TicksDrawn),
            who(Operand::LeaderKnown, *lead),
        ],
        ElectionStarted { term, .. } | CampaignHeldByConfChange { term, .. } => {
            vec![one(Operand::Term, term)]
        }
        HupIgnoredByLeader { .. } | Unpromotable { .. } | UnpromotableCampaign { .. } => vec![],
        VoteRequested { last, to, term, kind, .. } => vec![
            message(kind, *to),
            one(Operand::Term, term),
            one(Operand::LastTermHere, last.term),
            one(Operand::LastIndexHere, last.index),
        ],
        VoteIgnored { ballot, remaining } => vec![
            two(Operand::RemainingTicks, remaining, ">", 0, Operand::LeaseOver),
            who(Operand::LeaderKnown, ballot.lead),
            who(Operand::Candidate, ballot.from),
        ],
        VoteCast { ballot } | VoteRejected { ballot } => both(ballot),
        VoteReceived { from, granted, term, .. } => vec![
            who(Operand::Member, *from),
            yes_no(Operand::Granted, *granted),
            one(Operand::Term, term),
        ],
        VoteTally { granted, rejected, .. } => {
            vec![one(Operand::Granted, granted), one(Operand::Refused, rejected)]
        }
    };
    by_rule(trace.variant(), compared)
}

/// Compares both sides of a vote. The indices matter only if the terms are equal.
fn both(ballot: &Ballot) -> Vec<Compared> {
    let Ballot { last, vote, lead, from, theirs, .. } = ballot;
    let mut all =
        vec![ordered(Operand::LastTermCandidate, theirs.term, last.term, Operand::LastTermHere)];
    if theirs.term == last.term {
        let (theirs, ours) = (theirs.index, last.index);
        all.push(ordered(Operand::LastIndexCandidate, theirs, ours, Operand::LastIndexHere));
    }
    all.push(who(Operand::Candidate, *from));
    all.push(who(Operand::VotedFor, *vote));
    all.push(who(Operand::LeaderKnown, *lead));
    all
}

fn proposal(trace: &Proposal) -> Parts {
    use Proposal::*;
    let compared = match trace {
        ProposalWithoutLeader { term, .. } => vec![one(Operand::Term, term)],
        ForwardingDisabled { lead, .. } => vec![who(Operand::Leader, *lead)],
        ProposalForwarded { lead, count, .. } => {
            vec![who(Operand::Leader, *lead), one(Operand::Entries, count)]
        }
        ProposalDuringTransfer { to, .. } => vec![who(Operand::Member, *to)],
        UncommittedTooLarge { .. } => vec![],
        EntriesAppended { first, last, .. } => {
            vec![one(Operand::Entries, format!("{first}–{last}"))]
        }
    };
    by_rule(trace.variant(), compared)
}

fn append(trace: &Append) -> Parts {
    use Append::*;
    let compared = match trace {
        SendPaused { to, progress: p, .. }
        | ProgressDecreased { to, progress: p, .. }
        | PeerUnreachable { to, progress: p, .. } => progress(*to, p),
        AppendAccepted { prev, last, from, .. } => vec![
            who(Operand::Leader, *from),
            one(Operand::EntryBefore, place(prev.index, prev.term)),
            one(Operand::Last, last),
        ],
        AppendStale { prev, committed, .. } => {
            vec![two(Operand::Index, prev, "<", committed, Operand::Commit)]
        }
        AppendRejected { ours, prev, .. } => vec![
            two(Operand::TermEntryMessage, prev.term, "≠", ours, Operand::TermEntryHere),
            one(Operand::Index, prev.index),
        ],
        AppendRejectionReceived { hint, hint_term, from, index, .. } => vec![
            who(Operand::Member, *from),
            one(Operand::RefusedIndex, index),
            one(Operand::Hint, format!("{hint} · {hint_term}")),
        ],
        ReplicateStarted { to, matched, .. } => {
            vec![who(Operand::Member, *to), one(Operand::MatchIndex, matched)]
        }
        NoProgress { from, .. } => vec![who(Operand::Member, *from)],
    };
    by_rule(trace.variant(), compared)
}

fn log(trace: &Log) -> Parts {
    use Log::*;
    let mut rule = trace.variant();
    let compared = match trace {
        ConflictFound { index, existing, term } => vec![
            one(Operand::Index, index),
            two(Operand::TermEntryMessage, term, "≠", existing, Operand::TermEntryHere),
        ],
        UnstableReplaced { index } | UnstableTruncated { index } => {
            vec![one(Operand::Index, index)]
        }
        StableMissing { index } | StableIsSnapshot { index } => {
            rule = "StaleWrite";
            vec![one(Operand::Index, index)]
        }
        StableMismatch { index, term, ours } => {
            rule = "StaleWrite";
            vec![
                one(Operand::Index, index),
                two(Operand::TermEntryMessage, term, "≠", ours, Operand::TermEntryHere),
            ]
        }
        StableOfLowerTerm { term, theirs, .. } => {
            vec![two(Operand::TermMessage, theirs, "<", term, Operand::TermHere)]
        }
        CommitAdvanced { from, to, matches, .. } => {
            let have = matches.iter().filter(|(_, matched)| matched >= to).count();
            let all = matches.iter().map(|(id, matched)| (*id, matched.to_string()));
            vec![
                share(Operand::HaveIt, have, matches.len()),
                two(Operand::CommitBefore, from, "<", to, Operand::CommitNow),
                each(Operand::MatchIndex, all.collect()),
            ]
        }
        CommitHeldOldTerm { index, term, current, .. } => vec![
            two(Operand::TermEntry, term, "<", current, Operand::TermHere),
            one(Operand::Index, index),
        ],
        CommitLearned { from, to, lead, .. } => vec![
            two(Operand::CommitBefore, from, "<", to, Operand::CommitNow),
            who(Operand::Leader, *lead),
        ],
    };
    by_rule(rule, compared)
}

fn read(trace: &Read) -> Parts {
    use Read::*;
    let compared = match trace {
        ReadWithoutLeader { term, .. } => vec![one(Operand::Term, term)],
        ReadHeld { committed, term, current, .. } => vec![
            two(Operand::TermCommit, term, "<", current, Operand::TermHere),
            one(Operand::Commit, committed),
        ],
        ReadsReleasedTooEarly => vec![],
        ReadRequested { index, number, .. } => {
            vec![one(Operand::ReadIndex, index), one(Operand::ReadNumber, number)]
        }
        ReadAcknowledged { number, acks, voters, .. } => {
            let confirmations = Compared {
                name: Operand::HeardFrom,
                value: Value::Members(acks.clone()),
                with: Some(("/", Value::Plain(voters.to_string()), Operand::Voters)),
            };
            vec![one(Operand::ReadNumber, number), confirmations]
        }
        ReadConfirmed { index, acks, .. } => {
            vec![several(Operand::HeardFrom, acks), one(Operand::ReadIndex, index)]
        }
        ReadTrusted { index, .. } => vec![one(Operand::ReadIndex, index)],
        ReadAnswered { from, index, .. } => {
            vec![who(Operand::Leader, *from), one(Operand::ReadIndex, index)]
        }
        BadReadAnswer { from, count, .. } => {
            vec![who(Operand::Member, *from), one(Operand::Entries, count)]
        }
    };
    by_rule(trace.variant(), compared)
}

fn transfer(trace: &Transfer) -> Parts {
    use Transfer::*;
    let mut rule = trace.variant();
    let compared = match trace {
        TransferStarted { to, .. } | TransferAborted { to, .. } | TransferRepeated { to, .. } => {
            vec![who(Operand::Member, *to)]
        }
        TransferToSelf { .. } | TransferToLearner { .. } | TransferWithoutLeader { .. } => vec![],
        TimeoutNowSent { to, .. } | TimeoutNowSentAtOnce { to, .. } => {
            rule = "SuccessorTold";
            vec![who(Operand::Member, *to)]
        }
        TimeoutNowReceived { from, .. } | TimeoutNowIgnored { from, .. } => {
            vec![who(Operand::Member, *from)]
        }
    };
    by_rule(rule, compared)
}

fn snapshot(trace: &Snapshot) -> Parts {
    use Snapshot::*;
    let mut rule = trace.variant();
    let compared = match trace {
        SnapshotToInactive { to } | SnapshotUnavailable { to, .. } => {
            vec![who(Operand::Member, *to)]
        }
        SnapshotSent { first, snapshot, to, .. } => vec![
            who(Operand::Member, *to),
            one(Operand::FirstKept, first),
            one(Operand::Snapshot, place(snapshot.index, snapshot.term)),
        ],
        ReplicationPaused { to, progress: p, .. } => progress(*to, p),
        SnapshotNotNeeded { to, progress: p, .. } | SnapshotReported { to, progress: p, .. } => {
            rule = "AfterSnapshot";
            progress(*to, p)
        }
        SnapshotHandled { commit, snapshot, .. } | FastForwarded { commit, snapshot, .. } => {
            rule = "SnapshotReceived";
            vec![ordered(Operand::Snapshot, snapshot.index, *commit, Operand::Commit)]
        }
        SnapshotAsLeader { .. } | SnapshotWithoutUs { .. } => vec![],
        RestoreStarted { snapshot, .. } | Restored { snapshot, .. } => {
            rule = "SnapshotReceived";
            vec![one(Operand::Snapshot, place(snapshot.index, snapshot.term))]
        }
    };
    by_rule(rule, compared)
}

fn membership(trace: &Membership) -> Parts {
    use Membership::*;
    let compared = match trace {
        SwitchedConfig { config, .. } | LeavingJoint { config } => {
            vec![one(Operand::Members, config)]
        }
        ConfChangeIgnored { why, .. } => vec![one(Operand::Reason, why)],
        NotLeavingJoint { error, .. } => vec![one(Operand::Reason, error)],
    };
    by_rule(trace.variant(), compared)
}
