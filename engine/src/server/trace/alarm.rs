//! Traces of the quota, of alarms, and of the checks for corruption.

use crate::base::{NodeId, decisions};
use crate::mvcc::KeyHash;
use crate::server::{AlarmType, HashCheck};

decisions! {
    /// A decision about the quota or an alarm.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Alarm {
        /// A request wouldn't fit into the quota, so the member raises the alarm and doesn't propose the request.
        QuotaRefuses { size: u64, cost: u64, quota: u64 } =
            text!("the file has {} bytes and the request needs {}, but the quota is {}", size, cost, quota),
        /// A request didn't fit into the quota when it was applied. It was carried out anyway, and the member raises the alarm.
        QuotaExceeded { size: u64, quota: u64 } = "message exceeded backend quota; raising alarm",
        /// The first alarm of its type was applied.
        AlarmRaised { alarm: AlarmType, from: NodeId } = format!("alarm raised: {} from {from:x}", alarm.name()),
        /// The last alarm of its type was cleared.
        AlarmDisarmed { alarm: AlarmType, from: NodeId } = format!("alarm disarmed: {} from {from:x}", alarm.name()),
        /// `/health` says no because of an alarm.
        HealthFails { alarm: AlarmType, from: NodeId } = "serving /health false due to an alarm",
        /// A member asks the others for the hash of their keys.
        HashesAsked { check: HashCheck, revision: i64 } =
            text!("asks the other members for their hash at revision {}", revision),
        /// A peer has other keys than this member.
        HashesDiffer { check: HashCheck, peer: NodeId, ours: KeyHash, theirs: u32 } =
            text!("member {} has hash {} at revision {}, and this member has {}", format!("{peer:x}"), theirs, ours.revision, ours.hash),
        /// All peers that could be compared have the same keys.
        HashesMatch { check: HashCheck, peers: u64 } = text!("the hashes match; members compared: {}", peers),
    }
}
