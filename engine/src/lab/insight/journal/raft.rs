//! Raft's lines. They all go through `etcdserver/zap_raft.go` and have no fields.

use super::{Level, LogLine, LogWriter};
use crate::etcd::raft::{
    Trace,
    message::MessageType::{PreVoteResp, VoteResp},
    trace::{Election, Role},
};
use std::fmt;

pub(super) fn log(writer: &mut LogWriter<'_>, trace: &Trace) {
    let is_early = writer.release.counts_own_vote_at_once();
    if let Some(level) = trace.level().filter(|_| !(is_early && is_own_vote(trace))) {
        log_line(writer, level.into(), trace);
    }
    if let Some(vote) = own_vote(trace).filter(|_| is_early) {
        log_line(writer, Level::Info, Trace::from(vote));
    }
}

/// Returns the vote that a member gives itself when it begins a campaign.
fn own_vote(trace: &Trace) -> Option<Election> {
    let pre_vote = pick!(*trace, Trace::Role(Role::BecamePreCandidate { id, term }) => (id, term, PreVoteResp));
    let vote =
        pick!(*trace, Trace::Role(Role::BecameCandidate { id, term }) => (id, term, VoteResp));
    let (id, term, kind) = pre_vote.or(vote)?;
    Some(Election::VoteReceived { id, kind, from: id, term, granted: true })
}

/// Returns true if a candidate counts its own vote.
fn is_own_vote(trace: &Trace) -> bool {
    matches!(trace, Trace::Election(Election::VoteReceived { id, from, .. }) if id == from)
        || matches!(trace, Trace::Election(Election::VoteTally { granted: 1, rejected: 0, .. }))
}

/// Logs a line through raft's logger.
pub(super) fn log_line(writer: &mut LogWriter<'_>, level: Level, msg: impl fmt::Display) {
    let caller = match level {
        Level::Debug => "etcdserver/zap_raft.go:61",
        Level::Info => "etcdserver/zap_raft.go:77",
        Level::Warn => "etcdserver/zap_raft.go:85",
        Level::Error => "etcdserver/zap_raft.go:69",
        Level::Fatal => "etcdserver/zap_raft.go:93",
        Level::Panic => "etcdserver/zap_raft.go:101",
    };
    let (logger, msg) = (Some("raft"), msg.to_string());
    writer.lines.push(LogLine { level, logger, caller, msg, fields: Vec::new() });
}
