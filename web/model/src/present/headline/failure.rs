//! A request that has ended with an error, and the member's grounds for it.

use super::{Situation, effect::WriteStatus, request::Asked};
use account::{
    answer::has_no_verdict, decisions::command::Grounds, request::obstacle::Obstacle,
    survey::reaches,
};
use engine::{base::MachineId, etcd::server::RpcError, sim::ClientError};

/// A request that has ended with an error.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    pub asked: Asked,
    /// The member that it was last sent to.
    pub member: Option<MachineId>,
    pub error: ClientError,
    pub grounds: Option<Grounds>,
    /// The cluster was refused as unhealthy, and waiting helps.
    pub is_too_soon: bool,
    /// What would still stop such a request.
    pub obstacle: Option<Obstacle>,
    pub write: WriteStatus,
    /// The command asks each endpoint separately, so others may have answered.
    pub is_per_endpoint: bool,
    /// The client sent it again by itself, without knowing what the try before had done.
    pub was_repeated: bool,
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

impl Situation<'_> {
    /// Returns true if a member has found too few voters healthy, although it reaches enough of them.
    pub(super) fn is_too_soon(&self, member: MachineId, grounds: Option<Grounds>) -> bool {
        let (Some(Grounds::Unhealthy { needed, .. }), Some(machine)) =
            (grounds, self.world.machine(member))
        else {
            return false;
        };
        let connected = self.running.iter().filter(|(it, _)| reaches(self.world, machine, it));
        connected.count() as u64 >= needed
    }
}

/// Returns the error within one that etcd passes on without converting it for gRPC.
pub fn unwrapped(error: &RpcError) -> &RpcError {
    if let RpcError::Unconverted { error } = error { error } else { error }
}
