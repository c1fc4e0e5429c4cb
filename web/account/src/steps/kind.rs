//! What can happen in a step. “It” is the step's member.
//!
//! # Adding a step of a run
//!
//! Add its `StepKind` here, and the code that finds it to this folder. The compiler asks for its
//! words in `text/steps.rs`, and for its check in `web/model/tests/steps/truth.rs`.

use super::rounds::Vote;
use crate::Part;
use engine::{
    base::{ClientId, Index, MachineId, Term},
    etcd::lease::LeaseId,
    lab::script::TERMINAL,
    sim::check::Property,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StepKind {
    // Actions. A process can also end by itself.
    Started {
        members: u64,
    },
    Crashed,
    /// It was asked to stop, and then it has stopped cleanly.
    Stopping,
    Stopped,
    Restarted,
    Reconnected,
    Fault(String),
    Request(String),
    /// A repair or a setting.
    Command(String),

    // The newest request.
    /// The client has chosen it for the request.
    Sent {
        client: ClientId,
    },
    NoLeader,
    Forwarded,
    Discarded(Discard),
    /// The whole way through Raft, for a request that is about what happens afterwards.
    Proposed,
    Appended {
        index: Index,
    },
    Synced {
        index: Index,
    },
    Committed {
        index: Index,
    },
    /// There's no revision if no key has changed.
    Applied {
        index: Index,
        revision: Option<i64>,
    },
    Flushed {
        index: Index,
    },
    AsksReadIndex,
    Confirming {
        index: Index,
    },
    Confirmed {
        index: Index,
    },
    /// It gives a read index without asking the others.
    Trusted {
        index: Index,
    },
    Behind {
        index: Index,
    },
    Served {
        index: Index,
    },
    ServedLocally,
    Answered {
        client: ClientId,
    },
    Failed {
        client: ClientId,
    },

    // Who leads.
    HeartbeatLost,
    /// A heartbeat is overdue at it.
    Silence {
        is_leader_down: bool,
    },
    PreVote,
    Candidate {
        term: Term,
        has_pre_votes: bool,
    },
    Refused {
        candidate: MachineId,
        vote: Vote,
    },
    /// It began its try during that of another member, and a majority has now said yes.
    Supported,
    /// The voters that are left to it are no majority. There's no refusal if lost messages alone
    /// have decided that.
    Unelected {
        refusal: Option<Vote>,
    },
    Elected {
        term: Term,
    },
    /// It has heard from no majority.
    SteppedDown,
    /// It was a leader, and has seen this higher term in a message of `by`.
    Deposed {
        term: Term,
        by: MachineId,
    },
    HandsOver,
    Reconfigured {
        index: Index,
    },

    // A member that was away.
    /// The file has the effect of the entries up to this one.
    DatabaseLoaded {
        index: Index,
    },
    WalRead {
        last: Index,
        commit: Index,
    },
    /// It applies the entries from this one on, which were in its WAL and not in its database.
    Reapplied {
        index: Index,
    },
    Follows {
        leader: MachineId,
    },
    /// It rejects entries, because it lacks the one before them or has another one there.
    Mismatch {
        index: Index,
        is_missing: bool,
    },
    /// It drops its entries from this index on.
    Dropped {
        index: Index,
    },
    SnapshotSent {
        to: MachineId,
        index: Index,
    },
    CaughtUp {
        index: Index,
        by_snapshot: bool,
    },

    // Watchers.
    Watching {
        client: ClientId,
        /// The revision that the client has asked for or 0, and that of the member's store.
        start: i64,
        revision: i64,
    },
    Unsynced {
        client: ClientId,
        start: i64,
    },
    Notified {
        client: ClientId,

        has_caught_up: bool,
    },
    Received {
        client: ClientId,
    },
    /// A client has learned that a compaction ended its watcher.
    WatcherCancelled {
        client: ClientId,
        compact_revision: i64,
    },
    WatchLost {
        client: ClientId,
    },
    /// A watch that had lost its connection goes on from the revision `start`.
    WatchResumed {
        client: ClientId,
        start: i64,
    },
    Victim,

    // Leases and storage.
    LeaseRenewed,
    LeaseExpired {
        lease: LeaseId,
    },
    LeaseRevoked {
        keys: u64,
    },
    LeasesRestarted,
    Compacted {
        revision: i64,
    },
    SegmentCut,
    /// A commit of the database writes its pages, and then its meta page is on disk.
    PagesCopied,
    MetaSwitched {
        txid: u64,
    },
    Defragmenting,
    /// The bytes of the file before and after.
    Defragmented {
        old_size: u64,
        size: u64,
    },

    Violated(Property),
}

/// Why Raft drops a proposal. If that was forwarded, no one tells the member that waits for it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Discard {
    Handover,
    NoLeader,
    TooLarge,
}

/// One moment of the engine can hold a majority, a commit and a new value. The picture shows them in
/// turn, in this order, while the clock holds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Turn {
    /// The tally is full, and nothing else has changed yet.
    Tally,
    /// The entries that will be replaced are struck out.
    Strike,
    /// The member's role and its log change.
    Log,
    /// The revisions that a compaction will remove are marked, or a watcher's events are about to leave.
    Mark,
    Store,
    /// A read's two indexes are compared.
    Compare,
    /// Something travels from the disk into memory.
    Load,
    /// Nothing changes, so that there's time to read why a candidate gets no vote.
    Verdict,
}

impl Turn {
    pub(super) const ALL: [Turn; 8] = {
        use Turn::*;
        [Tally, Strike, Log, Mark, Store, Compare, Load, Verdict]
    };
}

impl StepKind {
    /// Returns true for what's worth a tick on the slider, and an announcement to screen readers.
    pub fn is_landmark(&self) -> bool {
        use StepKind::*;
        self.command().is_some()
            || self.is_loss()
            || matches!(
                self,
                Crashed
                    | Stopped
                    | Restarted
                    | Reconnected
                    | Elected { .. }
                    | SteppedDown
                    | Dropped { .. }
                    | SnapshotSent { .. }
                    | WatchResumed { .. }
                    | LeasesRestarted
                    | SegmentCut
                    | Violated(_)
            )
    }

    /// Returns true for what you may want to prevent, so that time mustn't hurry towards it.
    pub fn is_loss(&self) -> bool {
        use StepKind::*;
        matches!(self, Failed { .. } | LeaseExpired { .. } | WatcherCancelled { .. } | Victim)
    }

    /// Returns true for the steps towards an election. They recur for as long as a fault lasts.
    pub fn is_unrest(&self) -> bool {
        use StepKind::*;
        self.begins_try()
            || matches!(
                self,
                HeartbeatLost | Silence { .. } | Refused { .. } | Supported | Unelected { .. }
            )
    }

    /// Returns true if its member asks for votes or pre-votes.
    pub fn begins_try(&self) -> bool {
        matches!(self, StepKind::PreVote | StepKind::Candidate { .. })
    }

    /// Returns true for the steps in which a process gets its state back from its disk.
    pub fn is_recovery(&self) -> bool {
        use StepKind::*;
        matches!(self, DatabaseLoaded { .. } | WalRead { .. } | Reapplied { .. })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step shows in its messages")]
    pub fn turns(&self) -> &'static [Turn] {
        use StepKind::*;

        match self {
            Candidate { has_pre_votes: true, .. } | Confirmed { .. } => &[Turn::Tally],
            Refused { .. } | Unelected { .. } => &[Turn::Verdict],
            Elected { .. } => &[Turn::Tally, Turn::Log],
            Committed { .. } => &[Turn::Tally, Turn::Log, Turn::Store],
            Dropped { .. } => &[Turn::Strike, Turn::Log, Turn::Store],
            CaughtUp { .. } => &[Turn::Log, Turn::Store],
            Compacted { .. } => &[Turn::Mark, Turn::Store],
            Notified { has_caught_up: true, .. } => &[Turn::Mark],
            Served { .. } => &[Turn::Compare],
            Applied { .. }
            | ServedLocally
            | LeaseRevoked { .. }
            | LeaseRenewed
            | LeaseExpired { .. } => &[Turn::Store],
            PagesCopied | MetaSwitched { .. } | Defragmented { .. } => &[Turn::Store],
            DatabaseLoaded { .. } | WalRead { .. } => &[Turn::Load],
            Reapplied { .. } => &[Turn::Log, Turn::Load],
            _ => &[],
        }
    }

    /// Returns the turn in which the picture shows what the sentence says.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step is seen from its start")]
    pub fn proof(&self) -> Option<Turn> {
        use StepKind::*;

        match self {
            Candidate { has_pre_votes: true, .. } => Some(Turn::Tally),
            CaughtUp { by_snapshot: true, .. }
            | Applied { .. }
            | Compacted { .. }
            | LeaseRevoked { .. } => Some(Turn::Store),
            Elected { .. }
            | Committed { .. }
            | Dropped { .. }
            | CaughtUp { .. }
            | Reapplied { .. } => Some(Turn::Log),
            _ => None,
        }
    }

    /// Returns true if your request or your watch goes to its member.
    pub fn is_your_ask(&self) -> bool {
        use StepKind::*;
        matches!(
            self,
            Sent { client: TERMINAL }
                | Watching { client: TERMINAL, .. }
                | Unsynced { client: TERMINAL, .. }
        )
    }

    pub fn is_election(&self) -> bool {
        matches!(self, StepKind::Elected { .. }) || self.is_unrest()
    }

    /// Returns true for the steps of a request in a healthy cluster.
    pub fn is_routine(&self) -> bool {
        use StepKind::*;
        matches!(
            self,
            Request(_)
                | Sent { .. }
                | Forwarded
                | Proposed
                | Appended { .. }
                | Synced { .. }
                | Committed { .. }
                | Applied { .. }
                | Flushed { .. }
                | AsksReadIndex
                | Confirming { .. }
                | Confirmed { .. }
                | Trusted { .. }
                | Served { .. }
                | ServedLocally
                | Answered { .. }
                | Watching { .. }
                | Unsynced { .. }
                | Notified { .. }
                | Received { .. }
                | Compacted { .. }
                | SegmentCut
                | LeaseRevoked { .. }
                | LeaseRenewed
                | PagesCopied
                | MetaSwitched { .. }
        )
    }

    /// Returns true if there's something to see in a close-up, or else outside of the close-ups.
    #[expect(clippy::wildcard_enum_match_arm, reason = "anything else matters in every picture")]
    pub fn is_visible_in(&self, part: Option<Part>) -> bool {
        use StepKind::*;
        let parts: &[Part] = match self {
            PagesCopied | MetaSwitched { .. } | Defragmenting | Defragmented { .. } => {
                return part == Some(Part::Database);
            }
            LeaseRenewed => return part == Some(Part::Leases),
            Flushed { .. } | Forwarded | AsksReadIndex => &[],
            Appended { .. } | Proposed => &[Part::Raft, Part::Wal, Part::Txn],
            Synced { .. } | SegmentCut => &[Part::Wal],
            Confirming { .. } => &[Part::Raft],
            Received { .. } => &[Part::Watchers],
            _ if self.is_unrest() => &[Part::Raft],
            WalRead { .. } => &[Part::Wal],
            DatabaseLoaded { .. } | Reapplied { .. } => &[],
            _ => return true,
        };
        part.is_none_or(|part| parts.contains(&part))
    }

    /// Returns true for what members settle among themselves, unseen by their clients.
    pub fn is_among_members(&self) -> bool {
        use StepKind::*;
        self.is_unrest()
            || self.is_recovery()
            || matches!(
                self,
                Forwarded
                    | Proposed
                    | Appended { .. }
                    | AsksReadIndex
                    | Confirming { .. }
                    | Confirmed { .. }
                    | Trusted { .. }
                    | Follows { .. }
                    | Mismatch { .. }
                    | Dropped { .. }
                    | SnapshotSent { .. }
                    | CaughtUp { .. }
                    | SegmentCut
            )
    }

    /// Returns the command that is all there is to say. It's the same in every language.
    pub fn command(&self) -> Option<&str> {
        use StepKind::*;
        if let Fault(line) | Request(line) | Command(line) = self { Some(line) } else { None }
    }

    /// Returns the entry that the sentence names.
    pub fn index(&self) -> Option<Index> {
        use StepKind::*;
        let (Appended { index }
        | Synced { index }
        | Committed { index }
        | Applied { index, .. }
        | Flushed { index }
        | Confirming { index }
        | Confirmed { index }
        | Trusted { index }
        | Behind { index }
        | Served { index }
        | Reconfigured { index }
        | Reapplied { index }
        | Mismatch { index, .. }
        | Dropped { index }
        | CaughtUp { index, .. }) = *self
        else {
            return None;
        };
        Some(index)
    }

    /// Returns the revision that the sentence names.
    pub fn revision(&self) -> Option<i64> {
        use StepKind::*;
        let (Applied { revision: Some(revision), .. }
        | Compacted { revision }
        | Unsynced { start: revision, .. }) = *self
        else {
            return None;
        };
        Some(revision)
    }

    /// Returns true if both are the same thing, whatever their members and numbers are.
    pub fn is_like(&self, other: &StepKind) -> bool {
        if let (StepKind::Refused { vote, .. }, StepKind::Refused { vote: other, .. }) =
            (self, other)
        {
            let grounds = |it: &Vote| (it.reason.decision(), it.last.is_some());
            return grounds(vote) == grounds(other);
        }
        std::mem::discriminant(self) == std::mem::discriminant(other)
    }
}
