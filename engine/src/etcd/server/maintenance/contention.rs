//! Checks that a leader's heartbeats are sent on time, after `pkg/contention` and `server/etcdserver/raft.go`, `processMessages`.
//! Late heartbeats are a sign of a slow disk, because the loop that sends them also writes to the disk.

use crate::{
    base::{NodeId, SmallMap, Time},
    etcd::{
        raft::{Message, MessageType},
        server::{Cx, trace},
    },
};
use std::hash::{Hash, Hasher};

/// The time of the last heartbeat to each receiver (etcd `TimeoutDetector`). Only a warning depends on these times, so the hash
/// of the state doesn't include them.
#[derive(Clone, Debug)]
pub(crate) struct TimeoutDetector {
    /// Twice the heartbeat interval.
    max: Time,
    records: SmallMap<NodeId, Time>,
}

impl Hash for TimeoutDetector {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl TimeoutDetector {
    /// Creates a detector for a leader with this heartbeat interval.
    pub(crate) fn new(heartbeat: Time) -> TimeoutDetector {
        TimeoutDetector { max: heartbeat + heartbeat, records: SmallMap::new() }
    }

    /// Records a heartbeat, and returns by how much it was late, if it was.
    fn observe(&mut self, which: NodeId, now: Time) -> Option<Time> {
        let before = self.records.insert(which, now)?;
        let exceeded = now.since(before).since(self.max);
        (exceeded > Time(0)).then_some(exceeded)
    }

    /// Forgets all recorded times, because the leader has changed.
    pub(crate) fn reset(&mut self) {
        self.records.clear();
    }

    /// Checks the heartbeats that a leader is about to send.
    pub(crate) fn observe_heartbeats(&mut self, cx: &mut Cx<'_>, messages: &[Message]) {
        for message in messages.iter().filter(|m| m.msg_type == MessageType::Heartbeat) {
            let to = message.to;
            if let Some(exceeded) = self.observe(to, cx.now) {
                cx.trace(|| trace::Leader::HeartbeatLate { to, exceeded });
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_late_heartbeat_is_reported_with_its_delay() {
        let ms = Time::from_ms;
        let mut detector = TimeoutDetector::new(ms(100));
        let mut observe = |at| detector.observe(2, ms(at));
        assert_eq!(observe(100), None);
        assert_eq!(observe(300), None);
        assert_eq!(observe(501), Some(ms(1)));
        detector.reset();
        assert_eq!(detector.observe(2, ms(9000)), None);
    }
}
