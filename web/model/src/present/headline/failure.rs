//! A request that has ended with an error, and the member's grounds for it.

use super::{Situation, effect::WriteStatus, obstacle::Obstacle, record::Record, request::Asked};
use crate::{present::pictures::rows::request::has_no_verdict, state::lab::survey::reaches};
use engine::{
    base::MachineId,
    etcd::{
        mvcc,
        server::{self, RpcError, trace::Membership},
    },
    sim::ClientError,
};

/// A request that has ended with an error.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    pub asked: Asked,
    /// The member that it was last sent to.
    pub member: Option<MachineId>,
    pub error: ClientError,
    pub grounds: Option<Grounds>,
    /// What would still stop such a request.
    pub obstacle: Option<Obstacle>,
    pub write: WriteStatus,
    /// The command asks each endpoint separately, so others may have answered.
    pub is_per_endpoint: bool,
    /// The client sent it again by itself, without knowing what the try before had done.
    pub was_repeated: bool,
}

/// The values that a member compared before it refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Grounds {
    Compacted {
        asked: i64,
        compacted: i64,
    },
    Future {
        asked: i64,
        current: i64,
    },
    /// Of the `needed` voters, only `active` had been connected for long enough. If `is_too_soon`, waiting helps.
    Unhealthy {
        active: u64,
        needed: u64,
        is_too_soon: bool,
    },
}

impl Failure {
    /// Returns the error of the applied entry if that's known, and otherwise the member's answer.
    pub fn refusal(&self) -> Option<&RpcError> {
        if self.write.effect.is_some() {
            return self.write.refusal();
        }
        if let ClientError::Rpc(error) = &self.error { Some(error) } else { None }
    }

    pub fn has_no_verdict(&self) -> bool {
        has_no_verdict(&self.error)
    }
}

/// Returns what a member compared before it refused with this error.
pub(super) fn grounds(
    situation: &Situation,
    record: &Record,
    member: MachineId,
    error: &ClientError,
) -> Option<Grounds> {
    let ClientError::Rpc(error) = error else { return None };
    record.decided(member, |decision| match (error, decision) {
        (
            RpcError::Compacted,
            &server::Trace::Mvcc(mvcc::Trace::CompactedRevision { asked, compacted }),
        ) => Some(Grounds::Compacted { asked, compacted }),
        (
            RpcError::FutureRev,
            &server::Trace::Mvcc(mvcc::Trace::FutureRevision { asked, current }),
        ) => Some(Grounds::Future { asked, current }),
        (
            RpcError::ClusterUnhealthy,
            &server::Trace::Membership(Membership::Unhealthy { active, needed, .. }),
        ) => {
            let machine = situation.world.machine(member)?;
            let connected = situation
                .running
                .iter()
                .filter(|(it, _)| reaches(situation.world, machine, it))
                .count();
            Some(Grounds::Unhealthy { active, needed, is_too_soon: connected as u64 >= needed })
        }
        _ => None,
    })
}

/// Returns the error within one that etcd passes on without converting it for gRPC.
pub fn unwrapped(error: &RpcError) -> &RpcError {
    if let RpcError::Unconverted { error } = error { error } else { error }
}
