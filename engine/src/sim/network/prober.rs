//! The prober of a member's transport, after `rafthttp/probing_status.go`. It asks each peer every 4 seconds, but looks at the last
//! answer only every 30 seconds, or every 5 after a failure. So a quick restart usually leaves no warning.
//!
//! It only writes log lines, so it isn't part of a world's state.

use crate::{
    base::{MachineId, NodeId, SmallMap, Time},
    sim::{Trace, World, trace::Network},
};

/// The timers of one process.
#[derive(Clone, Debug)]
pub(crate) struct Prober {
    /// Every timer is a whole number of seconds, so nothing is due before this time.
    next_second: Time,
    peers: SmallMap<NodeId, Probe>,
}

#[derive(Clone, Copy, Debug)]
struct Probe {
    /// The seconds until the next question, and until the next look at the answer.
    asks_in: u32,
    looks_in: u32,
    answer: Answer,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Answer {
    Healthy,
    Refused,
    TimedOut,
}

/// `proberInterval`, `statusErrorInterval` and `statusMonitoringInterval`, in seconds.
const ASK: u32 = 4;
const LOOK_SOON: u32 = 5;
const LOOK: u32 = 30;

impl Prober {
    pub(crate) fn new(now: Time) -> Prober {
        Prober { next_second: now, peers: SmallMap::new() }
    }
}

impl World {
    /// Runs a member's prober if a second has passed.
    pub(crate) fn probe_peers(&mut self, member: MachineId) {
        let is_due = self.probers.get(&member).is_some_and(|it| it.next_second <= self.now);
        let server = self.machines[member.place()].server.as_ref();
        let Some(server) = server.filter(|_| is_due && self.traces.on) else { return };
        if server.cluster().members().next().is_none() {
            // the timers begin with the first members that the process learns from its log
            return;
        }
        let ids = server.cluster().members().map(|it| it.id).filter(|id| *id != server.id());
        let answers: Vec<_> = ids.map(|peer| (peer, answer_to_probe(self, member, peer))).collect();
        let Some(prober) = self.probers.get_mut(&member) else { return };
        // a paused process doesn't make up for the seconds that it has missed
        let second = Time::from_ms(1_000);
        prober.next_second = prober.next_second.max(self.now.since(second)) + second;
        prober.peers.retain(|peer, _| answers.iter().any(|(id, _)| id == peer));
        for (peer, answer) in answers {
            let Some(probe) = prober.peers.get_mut(&peer) else {
                prober.peers.insert(peer, Probe { asks_in: ASK, looks_in: LOOK_SOON, answer });
                continue;
            };
            (probe.asks_in, probe.looks_in) = (probe.asks_in - 1, probe.looks_in - 1);
            if probe.asks_in == 0 {
                (probe.asks_in, probe.answer) = (ASK, answer);
            }
            if probe.looks_in == 0 && probe.answer == Answer::Healthy {
                probe.looks_in = LOOK;
            } else if probe.looks_in == 0 {
                probe.looks_in = LOOK_SOON;
                let what = Network::ProbeFailed { peer, refused: probe.answer == Answer::Refused };
                self.traces.push(|| Trace { member, what: what.into() });
            }
        }
    }
}

fn answer_to_probe(world: &World, member: MachineId, peer: NodeId) -> Answer {
    let Some(machine) = world.machine_of(peer).and_then(|id| world.machine(id)) else {
        return Answer::Refused;
    };
    if !world.network.is_open(member, machine.id) || machine.is_paused() {
        Answer::TimedOut
    } else if machine.is_up() {
        Answer::Healthy
    } else {
        Answer::Refused
    }
}
