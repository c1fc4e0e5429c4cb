//! Explains a server's decisions about the requests of clients.

use super::refusal;
use crate::explain::{
    compare::{Operand, one, request, two, who},
    rule::{Parts, Rule, by_rule},
};
use engine::etcd::server::trace::{Apply, Forward, Propose, Read, TimeoutReason, Watch};

pub(super) fn propose(trace: &Propose) -> Parts {
    use Propose::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Refused { error } => {
            let reason = vec![one(Operand::Reason, error)];
            return (Rule::Of("ProposalRefused"), reason, refusal::cites(error));
        }
        Proposed { request_id, bytes } => vec![request(*request_id), one(Operand::Bytes, bytes)],
        ProposalWaits { request_id }
        | ProposalLeft { request_id }
        | ProposalForsaken { request_id } => vec![request(*request_id)],
        Handled { took, .. } => vec![one(Operand::Took, took)],
        RequestTimedOut { since, why, .. } => {
            let since = one(Operand::ProposedAt, since);
            match why {
                TimeoutReason::Unknown => vec![since],
                TimeoutReason::LeaderFailed { elected } => {
                    rule = "LeaderFailed";
                    vec![since, one(Operand::LeaderElected, elected)]
                }
                TimeoutReason::ConnectionLost { lead } => {
                    rule = "ConnectionLost";
                    vec![since, who(Operand::LeaderKnown, *lead)]
                }
            }
        }
    };
    by_rule(rule, compared)
}

pub(super) fn apply(trace: &Apply) -> Parts {
    use Apply::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Applied { index, term, request_id, revision, .. } => vec![
            one(Operand::Index, index),
            one(Operand::Term, term),
            request(*request_id),
            one(Operand::Revision, revision),
        ],
        ApplyFailed { error, .. } => {
            return (Rule::Of(rule), vec![one(Operand::Reason, error)], refusal::cites(error));
        }
        ApplySlow { took, .. } => vec![two(Operand::Took, took, ">", "100ms", Operand::WarnsAfter)],
        AppliedEmpty { index, term } => vec![one(Operand::Index, index), one(Operand::Term, term)],
        ReadEntrySkipped { index, term, request_id } => {
            vec![one(Operand::Index, index), one(Operand::Term, term), request(*request_id)]
        }
        TxnDecided { compares, failed: None } => {
            rule = "TxnSucceeds";
            vec![one(Operand::Compares, compares)]
        }
        TxnDecided { failed: Some(failed), .. } => {
            let (compare, kv) = &**failed;
            rule = "TxnFails";
            vec![one(Operand::Compare, compare), one(Operand::Found, compare.found(kv))]
        }
    };
    by_rule(rule, compared)
}

pub(super) fn read(trace: &Read) -> Parts {
    use Read::*;
    let mut rule = trace.variant();
    let compared = match trace {
        ReadIndexAsked { reads, .. } | ReadFailedLeaderChanged { reads } => {
            vec![one(Operand::Reads, reads)]
        }
        ReadQueued { behind } => vec![one(Operand::Reads, behind)],
        ReadIndexKnown { index, applied, .. } => {
            let relation = if applied >= index { "≥" } else { "<" };
            rule = if applied >= index { "IndexApplied" } else { "IndexAhead" };
            vec![two(Operand::Applied, applied, relation, index, Operand::ReadIndex)]
        }
        ReadServed { applied, needed, linearizable } => {
            if *linearizable {
                rule = "LinearizableServed";
                vec![two(Operand::Applied, applied, "≥", needed, Operand::ReadIndex)]
            } else {
                rule = "SerializableServed";
                vec![one(Operand::Applied, applied)]
            }
        }
        ReadIndexRetried { context } => vec![request(*context)],
        ReadProposed { request_id, bytes } => {
            vec![request(*request_id), one(Operand::Bytes, bytes)]
        }
        ReadIndexTimedOut { context, reads, .. } => {
            vec![request(*context), one(Operand::Reads, reads)]
        }
        LeadershipAsked { leases } | RevokeIgnored { leases, .. } => {
            vec![one(Operand::Leases, leases)]
        }
        ReadLeft { waited } => vec![one(Operand::Wait, waited)],
    };
    by_rule(rule, compared)
}

pub(super) fn forward(trace: &Forward) -> Parts {
    use Forward::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Forwarded { request_id, to } | ForwardRetried { request_id, to } => {
            vec![request(*request_id), who(Operand::Leader, *to)]
        }
        ForwardWaits { request_id } | ForwardGivenUp { request_id } => vec![request(*request_id)],
        ForwardAnswered { request_id, from, error } => {
            let mut all = vec![request(*request_id), who(Operand::Member, *from)];
            all.extend(error.as_ref().map(|error| one(Operand::Reason, error)));
            rule = if error.is_some() { "ForwardRefused" } else { "ForwardAnswered" };
            all
        }
        ForwardFailedLeaderChanged { requests } => vec![one(Operand::Request, requests)],
    };
    by_rule(rule, compared)
}

pub(super) fn watch(trace: &Watch) -> Parts {
    use Watch::*;
    let mut rule = trace.variant();
    let compared = match trace {
        WatcherCreated { watch_id, refused: Some(why), .. } => {
            rule = "WatchRefused";
            vec![one(Operand::Watcher, watch_id), one(Operand::Error, why.text())]
        }
        WatcherCreated { watch_id, start: 0, revision, .. } => {
            rule = "BeginsNow";
            vec![one(Operand::Watcher, watch_id), one(Operand::StoreRevision, revision)]
        }
        WatcherCreated { watch_id, start, revision, .. } => {
            rule = if start > revision { "BeginsLater" } else { "BeginsInThePast" };
            let relation = if start > revision { ">" } else { "≤" };
            let compared =
                two(Operand::AskedRevision, start, relation, revision, Operand::StoreRevision);
            vec![one(Operand::Watcher, watch_id), compared]
        }
        WatcherCancelled { watch_id } => vec![one(Operand::Watcher, watch_id)],
        WatcherCompacted { watch_id, compact_revision } => {
            vec![one(Operand::Watcher, watch_id), one(Operand::CompactedRevision, compact_revision)]
        }
        EventsSent { watch_id, events, revision, .. } => vec![
            one(Operand::Watcher, watch_id),
            one(Operand::Events, events),
            one(Operand::Revision, revision),
        ],
        CaughtUp { watchers, left, revision } => vec![
            one(Operand::Watchers, watchers),
            one(Operand::Behind, left),
            one(Operand::StoreRevision, revision),
        ],
        ClientTooSlow { victims } => vec![one(Operand::Victims, victims)],
    };
    by_rule(rule, compared)
}
