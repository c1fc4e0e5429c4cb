//! Lets chance decide again: election timers, latencies, lost packets and the time that disks take.
//!
//! The engine draws a timeout or a latency when it begins, but no one inside the cluster knows it before it ends. So those that are
//! still running are drawn again too, from the values that are still possible.

use super::{Body, Due, Peer, World};
use crate::base::{Rng, Time};
use std::collections::BTreeMap;

impl World {
    pub(crate) fn reseed(&mut self, seed: u64) {
        // mixing in the old seed gives new numbers even if the two are the same
        let seed = Rng::stream(seed, "reseed", self.scenario.seed).next_u64();
        self.scenario.seed = seed;
        self.network.reseed(seed);
        for machine in &mut self.machines {
            for (label, (rng, _)) in ["machine", "database"].into_iter().zip(&mut machine.fsyncs) {
                *rng = Rng::stream(seed, label, machine.id.0);
            }
            let rng = machine.process_rng(seed);
            if let Some(server) = &mut machine.server {
                server.reseed(rng);
            }
        }
        self.redraw_latencies();
        self.redraw_fsyncs();
    }

    /// Gives the packets in flight new times of arrival. Those on one link keep their order, and those sent together stay together.
    fn redraw_latencies(&mut self) {
        let (now, network) = (self.now, &mut self.network);
        let mut last: BTreeMap<(Peer, Peer), (Time, Time)> = BTreeMap::new();
        self.queue.move_events(|at, due| {
            let Due::Packet(packet) = due else { return at };
            let link = (packet.from, packet.to);
            let (min, max) = network.usual_latency(packet.from, packet.to);
            let (earliest, latest) = ((packet.sent + min).max(now), packet.sent + max);
            if matches!(packet.body, Body::Snapshot { .. }) {
                return packet.due;
            }
            let (was, is) = last.get(&link).copied().unwrap_or_default();
            let due = if packet.due == was {
                is
            } else if packet.due > now && (earliest..=latest).contains(&packet.due) {
                let latency = network
                    .luck_of(packet.id)
                    .at_least(earliest.since(packet.sent).us(), (min.us(), max.us()));
                (packet.sent + Time(latency)).max(is)
            } else {
                packet.due.max(is)
            };
            last.insert(link, (packet.due, due));
            network.moved(link, packet.due, due);
            due
        });
    }

    /// Gives the fsyncs that have begun new ends. One that waits for another, or that another waits for, keeps its end.
    fn redraw_fsyncs(&mut self) {
        let (now, machines, mut seen) = (self.now, &mut self.machines, Vec::new());
        self.queue.move_events(|at, due| {
            let Due::Fsync { member, incarnation, file, since, .. } = *due else { return at };
            let machine = &mut machines[member.place()];
            let ((min, max), (rng, free)) =
                (machine.fsync.unwrap_or_default(), &mut machine.fsyncs[file as usize]);
            let is_alone = incarnation == machine.incarnation
                && *free == at
                && !seen.contains(&(member, file));
            seen.push((member, file));
            if is_alone && at > now && (min..=max).contains(&at.since(since)) {
                *free = since
                    + Time(rng.at_least(now.since(since).max(min).us(), (min.us(), max.us())));
                return *free;
            }
            at
        });
    }
}
