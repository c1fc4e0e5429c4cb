//! The warnings of a member's transport, after `etcdserver/api/rafthttp`: a peer's clock is behind, or messages pile up for a peer
//! that can't be reached. They only explain what happens, so nothing here is part of a world's state.

use crate::{
    base::{MachineId, SmallMap, Time},
    etcd::raft::MessageType,
    sim::{World, trace::Network},
};

/// For each link without a connection: when its pipeline will have given up all the messages that it holds.
pub(crate) type Pipelines = SmallMap<(MachineId, MachineId), Time>;

impl World {
    /// Compares clocks with all connected peers, if that's due at this tick (`monitorProbingStatus`). Only a member whose clock is
    /// ahead notices a difference.
    pub(crate) fn probe_clocks(&mut self, member: MachineId) {
        let clock = |world: &World, id: MachineId| world.machines[id.place()].clock(world.now);
        let own = clock(self, member);
        if !self.traces.on || own.us() % PROBE.us() >= self.scenario.timings.heartbeat.us() {
            return;
        }
        for peer in self.connections.connected_to(member, self.now).keys() {
            let (by, peer) = (own.since(clock(self, *peer)), self.member_at(*peer));
            if by > DRIFT_MAX {
                self.trace(member, Network::ClockAhead { peer, by });
            }
        }
    }

    /// Returns true if a peer's process is back before the member has noticed that it can't write to the old one. A leader notices
    /// at once, because it writes all the time. A follower only notices at the stream's own heartbeat.
    pub(crate) fn replaces_stream(&mut self, member: MachineId, peer: MachineId) -> bool {
        let ended = self.ended_peers.remove(&(member, peer));
        let is_leader =
            self.machines[member.place()].server.as_ref().is_some_and(|it| it.is_leader());
        !is_leader && ended.is_some_and(|at| self.now.since(at) < STREAM_HEARTBEAT)
    }

    /// Counts a message on a cut link. Once the streams have broken, messages go through a pipeline, and a full pipeline drops them
    /// (`peer.send`).
    pub(crate) fn queue_in_pipeline(&mut self, from: MachineId, to: MachineId, kind: MessageType) {
        if !self.traces.on || self.connections.connected_to(from, self.now).contains_key(&to) {
            return;
        }
        let (now, peer) = (self.now, self.member_at(to));
        let empty_at = self.pipelines.get_or_default((from, to));
        if empty_at.since(now).us() < PIPELINE_SIZE * GIVE_UP_EVERY.us() {
            *empty_at = now.max(*empty_at) + GIVE_UP_EVERY;
        } else {
            self.trace(from, Network::SendBufferFull { peer, kind });
        }
    }
}

/// `statusMonitoringInterval`
const PROBE: Time = Time::from_ms(30_000);
/// A third of `ConnReadTimeout`.
const STREAM_HEARTBEAT: Time = Time::from_ms(5_000 / 3);
const DRIFT_MAX: Time = Time::from_ms(1_000);
/// `pipelineBufSize`, and the four messages that are being sent (`connPerPipeline`).
const PIPELINE_SIZE: u64 = 64 + 4;
/// Each of the four connections waits 2 s for an answer (`PeerDialTimeout`).
const GIVE_UP_EVERY: Time = Time::from_ms(2_000 / 4);
