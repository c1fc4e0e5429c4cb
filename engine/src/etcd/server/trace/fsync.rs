//! Traces of messages, and of the fsync that some of them have to wait for, after `server/etcdserver/raft.go`, `start`.

use crate::base::{Index, Time, decisions};

decisions! {
    /// A decision about when messages are sent.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Fsync {
        /// The leader sends its messages while its own disk is still writing (thesis 10.2.1).
        SentBeforeFsync { messages: u64 } = text!("leader sends {} message(s) in parallel with its own fsync", messages),
        /// Messages that contain a promise wait for the disk, because a vote or an acknowledgement must survive a crash.
        HeldUntilFsync { messages: u64 } = text!("{} message(s) are waiting for the fsync", messages),
        /// The disk write is finished, and the waiting messages are sent.
        ReleasedByFsync { messages: u64, stable: Index } =
            text!("fsync returned, stable up to {}: {} message(s) go out", stable, messages),
        /// Promises are sent before they're on the disk, because the rule against this is off.
        AnsweredBeforeFsync { messages: u64 } =
            text!("{} message(s) go out before the fsync: persist-before-answer is off", messages),
        /// The clock ticked while the disk was writing. Raft gets the tick afterwards.
        TickWaits { since: Time } = text!("a tick is waiting for the fsync that began at {}", since),
        /// The clock ticked again. A ticker keeps one tick and drops the others.
        TickDropped { since: Time } = text!("a tick is dropped, because one is already waiting for the fsync that began at \
            {}", since),
    }
}
