//! Explains decisions about clients, the network and machines: the rule, the values behind it, and the sources.

use super::{
    compare::{Compared, Operand, at, one, two, who},
    rule::{Parts, by_rule},
};
use engine::{
    etcd::server::{ClusterState, DiskError, Fatal},
    sim::trace::{Client, Machine, Network},
};

pub(super) fn client(trace: &Client) -> Parts {
    use Client::*;
    let mut rule = trace.variant();
    let compared = match trace {
        RequestBegun { request, .. } => vec![one(Operand::Request, request)],
        CommandEnded { command, code, .. } => {
            vec![one(Operand::Request, command), one(Operand::ExitCode, code)]
        }
        LoadEnded { result, .. } => {
            let mut compared = vec![one(Operand::Answered, result.answered())];
            let slowest = result.percentile(99).map(|time| one(Operand::Slowest, time));
            compared.extend(slowest);
            compared
        }
        Connected { member, .. } | Disconnected { member, .. } => {
            vec![at(Operand::Member, *member)]
        }
        ConnectionRefused { member, after, .. } => {
            vec![at(Operand::Member, *member), one(Operand::Wait, after)]
        }
        RequestSent { request, member, .. } => {
            vec![one(Operand::Request, request), at(Operand::Member, *member)]
        }
        RequestEnded { request, error: None, .. } => {
            rule = "ClientAnswered";
            vec![one(Operand::Request, request)]
        }
        RequestEnded { request, error: Some(error), .. } => {
            rule = "Failed";
            vec![one(Operand::Request, request), one(Operand::Error, error)]
        }
        RetryPlanned { request, after, .. } => {
            vec![one(Operand::Request, request), one(Operand::Wait, after)]
        }
    };
    by_rule(rule, compared)
}

pub(super) fn network(trace: &Network) -> Parts {
    use Network::*;
    let compared = match trace {
        PacketDropped { packet, .. } => vec![one(Operand::Message, packet)],
        HandshakeFailed { error, .. } => vec![one(Operand::Reason, error)],
        PeerActive { peer, .. }
        | ProbeFailed { peer, .. }
        | PeerInactive { peer, .. }
        | UnknownPeer { peer }
        | ClockAhead { peer, .. }
        | SendBufferFull { peer, .. } => vec![who(Operand::Member, *peer)],
        ClusterIdMismatch { peer, theirs, ours } | IgnoredByPeer { peer, theirs, ours } => {
            vec![who(Operand::Member, *peer), clusters(*theirs, *ours)]
        }
    };
    by_rule(trace.variant(), compared)
}

/// Compares the IDs of two different clusters.
fn clusters(theirs: u64, ours: u64) -> Compared {
    let [theirs, ours] = [theirs, ours].map(|id| format!("{id:x}"));
    two(Operand::ClusterThere, theirs, "≠", ours, Operand::ClusterHere)
}

pub(super) fn machine(trace: &Machine) -> Parts {
    use Machine::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Died(fatal) => {
            rule = match fatal {
                Fatal::Removed => "Removed",
                Fatal::Start(_) => "NotStarted",
                Fatal::Refused { .. } => "ReleaseRefuses",
                Fatal::Disk { error: DiskError::Io, .. } => "DiskFailed",
                Fatal::Disk { error: DiskError::NoSpace, .. } => "DiskFull",
                Fatal::Wal(_)
                | Fatal::Raft(_)
                | Fatal::Backend(_)
                | Fatal::RowLost { .. }
                | Fatal::NilPointer
                | Fatal::BadEntry { .. } => "Died",
            };
            vec![one(Operand::Reason, fatal)]
        }
        Exited => vec![],
        CrashLost { bytes } => vec![one(Operand::Bytes, bytes)],
        PowerFailed { at } => vec![one(Operand::Failpoint, at.name())],
        NotPreallocated { bytes } => vec![one(Operand::Bytes, bytes)],
        BitFlipped { path, offset } => vec![one(Operand::File, path), one(Operand::Offset, offset)],
        Paused => vec![],
        Resumed { owed } => vec![one(Operand::Owed, owed)],
        ClockSet { per_mille: 0 } => {
            rule = "ClockStopped";
            vec![]
        }
        ClockSet { per_mille } => {
            let rate = format!("{}.{} %", per_mille / 10, per_mille % 10);
            vec![one(Operand::ClockRate, rate)]
        }
        DiskRestored { file } => vec![one(Operand::File, file)],
        DiskReplaced { bytes, state } => {
            rule = match state {
                ClusterState::Existing => "DiskReplaced",
                ClusterState::New => "DiskReplacedAsNew",
            };
            vec![one(Operand::Bytes, bytes)]
        }
    };
    by_rule(rule, compared)
}
