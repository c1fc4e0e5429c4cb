//! Which branch a transaction took, and why. That's decided when its entry is applied, so it's read from the recorded moments and
//! not from the present world.

use super::Question;
use crate::{
    base::Text,
    etcd::server::{
        self, Request, RpcError,
        api::error::Code,
        trace::{Alarm, Apply},
    },
    sim::{Action, ClientError, Moment, timeline::Timeline},
};

/// The branch that a transaction took.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum TxnBranch {
    /// It did its "then" after this many comparisons.
    Then { compares: u64 },
    /// It did its "else" because a comparison didn't hold: what was compared, and what was found.
    Else { compare: String, found: Text },
}

/// Returns the branches of the last transaction in these moments, followed by those of its nested transactions.
pub(crate) fn last(moments: &[Moment]) -> Vec<TxnBranch> {
    let ways = |moment: &Moment| -> Vec<TxnBranch> {
        moment.traces.iter().filter_map(|trace| way(trace.server()?)).collect()
    };
    moments.iter().rev().map(ways).find(|ways| !ways.is_empty()).unwrap_or_default()
}

/// Returns the error with which the last transaction was refused as a whole, if it was.
pub(crate) fn refusal(timeline: &Timeline) -> Option<&RpcError> {
    let moments = &timeline.moments()[..=timeline.cursor() as usize];
    let is_txn = |action: &Action| matches!(action.request(), Some(Request::Txn(_)));
    // a command such as `lock` sends transactions of its own
    let is_program =
        |action: &Action| matches!(action, Action::Call { call, .. } if call.task.is_some());
    let past = timeline.acts().iter().filter(|act| act.moment <= timeline.cursor());
    let act = past.rev().find(|act| is_txn(&act.action) || is_program(&act.action))?;

    // Only the client knows of every refusal, because some leave no trace where they're applied.
    let since = &moments[act.moment as usize..];
    let outcome = since[0].event.request().and_then(|(client, id)| timeline.outcome(client, id));
    match outcome {
        Some(Err(ClientError::Rpc(error))) if is_txn(&act.action) => {
            has_changed_nothing(error, since).then_some(error)
        }
        Some(_) | None => failed_when_applied(moments),
    }
}

/// Returns true if a transaction gets this error after it has chosen its branch.
pub(crate) fn is_about_branch(error: &RpcError) -> bool {
    use RpcError::{Compacted, FutureRev, KeyNotFound, LeaseNotFound};
    matches!(error, Compacted | FutureRev | KeyNotFound | LeaseNotFound)
}

/// Returns true if the error rules out that a request was carried out. A timeout doesn't.
fn has_changed_nothing(error: &RpcError, since: &[Moment]) -> bool {
    // the write that exceeds the quota is carried out, although it gets the same error
    let mut traces = since.iter().flat_map(|moment| &moment.traces).filter_map(|it| it.server());
    let is_over_quota = *error == RpcError::NoSpace
        && traces.any(|it| matches!(it, server::Trace::Alarm(Alarm::QuotaExceeded { .. })));
    !is_over_quota
        && !matches!(error.code(), Code::Unknown | Code::Unavailable | Code::DeadlineExceeded)
}

/// Returns the error of the last transaction that chose a branch, if that branch was refused.
fn failed_when_applied(moments: &[Moment]) -> Option<&RpcError> {
    let traces = moments.iter().flat_map(|moment| &moment.traces).filter_map(|it| it.server());
    let mut error: Option<&RpcError> = None;
    for trace in traces.rev() {
        let server::Trace::Apply(decision) = trace else { continue };
        if let Apply::TxnDecided { .. } = decision {
            return error.filter(|error| is_about_branch(error));
        }
        // any other decision begins another entry
        error = pick!(decision, Apply::ApplyFailed { error, .. } => error);
    }
    None
}

fn way(what: &server::Trace) -> Option<TxnBranch> {
    let server::Trace::Apply(Apply::TxnDecided { compares, failed }) = what else { return None };
    Some(match failed.as_deref() {
        None => TxnBranch::Then { compares: *compares },
        Some((compare, kv)) => {
            TxnBranch::Else { compare: compare.to_string(), found: compare.found(kv) }
        }
    })
}

/// Returns the question why the last transaction did its "else", if it did.
pub fn question(moments: &[Moment]) -> Option<Question> {
    last(moments).into_iter().find_map(|way| match way {
        TxnBranch::Then { .. } => None,
        TxnBranch::Else { compare, found } => Some(Question::Txn { compare, found }),
    })
}
