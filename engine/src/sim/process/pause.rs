//! Pauses and resumes a process (`SIGSTOP`, `SIGCONT`), like a virtual machine that stalls or a node that swaps.
//!
//! A paused process doesn't tick, read or write. Its kernel keeps working: connections stay open, what arrives waits in the
//! sockets' buffers, and a disk write that's in progress finishes. When the process continues, it finds all of this at once: what
//! arrived, the timers that are overdue, and one tick, because a `time.Ticker` keeps no more. Meanwhile its peers receive
//! nothing, and they give up their connections after 5 s.
//!
//! What has arrived is read in order, except for writes that followers have forwarded. rafthttp passes those to raft in a goroutine
//! of their own (`peer.go`, `propc`), so the new leader's messages can overtake them. A deposed leader then forwards such a write
//! again, and it takes effect long after its client got a timeout.
//!
//! A client is paused in the same way, with all its programs. A program that holds a lock still believes it has the lock when it
//! continues.
//!
//! Left out: buffers that fill up, which would make a real sender wait.

use crate::{
    base::MachineId,
    etcd::raft::MessageType,
    sim::{Body, ClientId, Due, Event, Peer, World, trace},
};

impl World {
    /// Pauses a member's process.
    pub(crate) fn pause_member(&mut self, member: MachineId) {
        self.machine_mut(member).owed = Some(Vec::new());
        self.trace(member, trace::Machine::Paused);
    }

    /// Resumes a member's process. Its packets continue as on a released link, and everything else that it missed happens now.
    pub(crate) fn resume_member(&mut self, member: MachineId) {
        let now = self.now;
        let owed = self.machine_mut(member).owed.take().unwrap_or_default();
        self.trace(member, trace::Machine::Resumed { owed: owed.len() as u64 });
        self.race_proposals(member);
        for due in owed {
            let timer = if let Due::Timer { token, .. } = due { Some(token) } else { None };
            if matches!(due, Due::Tick { .. }) {
                self.machine_mut(member).next_tick = now;
            }
            let slot = self.queue.push(now, self.moment, due);
            if let Some(token) = timer {
                self.machine_mut(member).set_timer(token, slot);
            }
        }
        self.accept_sockets(member);
    }

    /// Decides by chance whether the forwarded writes that waited for a member come after the news of a later term.
    fn race_proposals(&mut self, member: MachineId) {
        let Some(term) = self.server_at(member).map(|server| server.term()) else { return };
        let (mut proposals, mut is_behind) = (Vec::new(), false);
        for packet in self.queue.packets().take_while(|packet| packet.due <= self.now) {
            if let Body::Raft(message) = &packet.body
                && packet.to == Peer::Member(member)
            {
                proposals.extend((message.msg_type == MessageType::Prop).then_some(packet.id));
                is_behind |= message.term > term;
            }
        }

        // Within one term, the order makes no difference to a write.
        let Some(first) = proposals.first() else { return };
        if !is_behind || !self.network.luck_of(*first).chance(OVERTAKEN_PER_MILLE) {
            return;
        }
        for id in proposals {
            if let Some(packet) = self.queue.take_packet(id) {
                self.queue.push(self.now, packet.cause, Due::Packet(Box::new(packet)));
            }
        }
    }

    /// Resumes a client's programs. What they missed happens now.
    pub(crate) fn resume_client(&mut self, client: ClientId) {
        for timer in self.client_or_new(client).owed.take().unwrap_or_default() {
            self.queue.push(self.now, self.moment, timer.into());
        }
    }

    /// Keeps an event for a paused process until the process is resumed. Only an fsync is a moment already now, because the
    /// kernel does it.
    pub(crate) fn owe(&mut self, member: MachineId, mut due: Due) -> Option<Event> {
        let machine = self.machine_mut(member);
        let owed = machine.owed.as_mut()?;
        let mut event = None;
        if let Due::Fsync { incarnation, file, written, .. } = &mut due {
            if *incarnation != machine.incarnation {
                return None;
            }
            // a disk that fails makes nothing durable in the meantime
            if let (Some(_), Ok(points)) = (machine.fsync, written) {
                std::mem::take(points).iter().for_each(|point| machine.disk.finish_sync(*point));
            }
            event = Some(file.done(member));
        }
        owed.push(due);
        event
    }
}

/// How often a forwarded write loses that race. With real servers of 3.7.4 on one machine, it did in 16 of 18 runs.
const OVERTAKEN_PER_MILLE: u32 = 800;
