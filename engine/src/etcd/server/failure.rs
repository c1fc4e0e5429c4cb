//! The two ways in which a step of a process can fail. A refusal is an answer for the caller. A fault means that the process's
//! own state is broken, and ends the process. Neither is ever ignored.

use super::{Cx, Fatal, ReplyTo, RpcError, trace};
use crate::etcd::raft::RaftError;

/// The reason why a request can't continue.
#[derive(Debug)]
pub enum Failure {
    /// The client gets this error.
    Refused(RpcError),
    /// The process ends.
    Fatal(Fatal),
}

impl From<RpcError> for Failure {
    fn from(error: RpcError) -> Failure {
        Failure::Refused(error)
    }
}

impl From<Fatal> for Failure {
    fn from(fatal: Fatal) -> Failure {
        Failure::Fatal(fatal)
    }
}

/// Returns true if raft accepted its input. Raft may refuse it, and that isn't a fault.
pub(super) fn taken(result: Result<(), RaftError>) -> Result<bool, Fatal> {
    match result {
        Ok(()) => Ok(true),
        Err(RaftError::Fault(fault)) => Err(Fatal::Raft(fault.to_string())),
        Err(_) => Ok(false),
    }
}

/// Does the same where a refusal makes no difference.
pub(super) fn fault(result: Result<(), RaftError>) -> Result<(), Fatal> {
    taken(result).map(|_| ())
}

/// Returns the result for the client, unless the process has to end.
pub(super) fn refused<T>(done: Result<T, Failure>) -> Result<Result<T, RpcError>, Fatal> {
    match done {
        Ok(done) => Ok(Ok(done)),
        Err(Failure::Refused(error)) => Ok(Err(error)),
        Err(Failure::Fatal(fatal)) => Err(fatal),
    }
}

/// Answers with the error if the request was refused. Otherwise the request is under way, and its answer comes later.
pub(super) fn settle(cx: &mut Cx<'_>, to: ReplyTo, done: Result<(), Failure>) -> Result<(), Fatal> {
    if let Err(error) = refused(done)? {
        cx.trace(|| trace::Propose::Refused { error: error.clone() });
        cx.answer(to, Err(error));
    }
    Ok(())
}
