//! Raft's lines. They all go through `etcdserver/zap_raft.go` and have no fields.

use super::{Level, LogLine, LogWriter};
use crate::raft::Trace;
use std::fmt;

pub(super) fn log(writer: &mut LogWriter<'_>, trace: &Trace) {
    if let Some(level) = trace.level() {
        say(writer, level.into(), trace);
    }
}

/// Logs a line through raft's logger.
pub(super) fn say(writer: &mut LogWriter<'_>, level: Level, msg: impl fmt::Display) {
    let caller = match level {
        Level::Debug => "etcdserver/zap_raft.go:61",
        Level::Info => "etcdserver/zap_raft.go:77",
        Level::Warn => "etcdserver/zap_raft.go:85",
        Level::Error => "etcdserver/zap_raft.go:69",
        Level::Fatal => "etcdserver/zap_raft.go:93",
        Level::Panic => "etcdserver/zap_raft.go:101",
    };
    let (logger, msg) = (Some("raft"), msg.to_string());
    writer.said.push(LogLine { level, logger, caller, msg, fields: Vec::new() });
}
