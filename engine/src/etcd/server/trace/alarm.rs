//! Traces of the quota, of alarms, and of the checks for corruption.

use crate::{
    base::{NodeId, decisions},
    etcd::{
        mvcc::KeyHash,
        server::{AlarmType, HashCheck},
    },
};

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
        /// `/readyz` or `/livez` says no.
        ProbeFails { path: Box<str>, reason: Box<str> } = format!("Health check error at {path}"),
        /// A member asks the others for the hash of their keys.
        HashesAsked { check: HashCheck, revision: i64 } =
            text!("asks the other members for their hash at revision {}", revision),
        /// A peer has other keys than this member.
        HashesDiffer { check: HashCheck, peer: NodeId, ours: KeyHash, theirs: u32 } =
            text!("member {} has hash {} at revision {}, and this member has {}", format!("{peer:x}"), theirs, ours.revision, ours.hash),
        /// A follower has a revision that its leader doesn't have, although the leader has applied every committed entry.
        FollowerAhead { peer: NodeId, ours: i64, theirs: i64 } =
            text!("member {} is at revision {}, but its leader is only at {}", format!("{peer:x}"), theirs, ours),
        /// A peer doesn't answer the question for its hash.
        HashMissing { check: HashCheck, peer: NodeId, revision: i64 } =
            text!("member {} doesn't answer with its hash", format!("{peer:x}")),
        /// All peers that could be compared have the same keys. `asked` is 0 if there was no new compaction to ask about.
        HashesMatch { check: HashCheck, matched: Box<[NodeId]>, asked: u64 } =
            text!("the hashes match; members compared: {}", matched.len()),
    }
}
