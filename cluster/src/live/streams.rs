//! What happens to a real program's stream between its messages: it stalls if it isn't read, and may end without a leader.

use super::{
    Live,
    calls::{CallId, Calls, status},
};
use engine::{
    base::MachineId,
    etcd::server::{Relayed, Request, RpcError, Tcp},
    sim::{Action, World},
};

impl Live {
    /// Tells the world which programs have stopped reading a watch stream, and which read again.
    pub fn pace_streams(&mut self) {
        let mut behind = std::mem::take(&mut self.calls.behind);
        behind.retain(|id| self.pace(*id) == Some(true));
        self.calls.behind.append(&mut behind);
    }

    /// Returns true if the stream has to be looked at again.
    fn pace(&mut self, id: CallId) -> Option<bool> {
        let open = self.calls.open.get(&id)?;
        let (stream, _) = *open.request.as_ref()?;
        let client = open.call.client;
        let is_behind = open.call.is_behind();
        if is_behind == self.world.client(client)?.relayed(stream)?.is_stalled() {
            return Some(is_behind);
        }
        let relayed = Relayed {
            member: open.call.member,
            bytes: Vec::new(),
            needs_leader: false,
            stream: Some(stream),
            token: None,
            timeout: None,
            tcp: Some(if is_behind { Tcp::Stalls } else { Tcp::Reads }),
        };
        let request = Request::Watch(Default::default());
        // a paused client can't act
        let is_refused = self.act(Action::Relay { client, request, relayed }).is_err();
        Some(is_behind || is_refused)
    }
}

impl Calls {
    /// At a member's tick: ends its streams that need a leader and have waited too long for one, as etcd's `monitorLeader` does. This
    /// is only for streams without a message, of which the engine knows nothing.
    pub(super) fn check_leader(&mut self, world: &World, member: MachineId) {
        let patience = LEADERLESS_TIMEOUTS * world.scenario().timings.election_ticks;
        let has_leader = has_leader(world, member);
        let mut over = Vec::new();
        for (id, open) in &mut self.open {
            if open.request.is_none()
                && open.call.member == member
                && open.call.metadata.needs_leader
            {
                open.leaderless_ticks =
                    if has_leader { 0 } else { open.leaderless_ticks.saturating_add(1) };
                over.extend((open.leaderless_ticks >= patience).then_some(*id));
            }
        }
        for id in over {
            self.end(id, Some(Err(status(&RpcError::NoLeader))));
        }
    }
}

/// Returns true if a member knows a leader.
pub fn has_leader(world: &World, member: MachineId) -> bool {
    world
        .machine(member)
        .and_then(|machine| machine.server.as_ref())
        .is_some_and(|server| server.leader().is_some())
}

/// A stream stalls when this many bytes wait for the program's HTTP/2 window or for its socket.
pub const BUFFER_BYTES: usize = 128 << 10;
/// etcd's `maxNoLeaderCnt`.
const LEADERLESS_TIMEOUTS: u64 = 3;
