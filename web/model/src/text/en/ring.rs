//! The ring's cards, tags and messages.

use crate::{present::pictures::ring::Phrase, words};
use engine::{base::Name, sim::ClientId};

words! {
    /// What the rows also say is in their group.
    pub struct RingWords {
        log: "log";
        index(index: i64): "index {index}";
        no_keys: "no keys";
        deleted: "is deleted";
        absent: "isn’t stored";
        store_is_old: "its store is old";
        compacted(revision: i64): "compacted at {revision}";
        old_revision(revision: i64): "revision {revision}, old";
        timer: "election timer";
        timer_more: "runs down";
        voted_for(member: Name): "voted for {member}";
        client(client: ClientId): "client c{client}";
        got: "got";
        lease: "lease";
        event: "event";

        entries(n: usize): { 1 => "{n} entry", _ => "{n} entries" };
        /// These travel between two circles, so they have to be short.
        phrase(Phrase): {
            PreVote => "would you vote?",
            Vote => "vote for me?",
            Yes => "yes",
            No => "no",
            Heartbeat => "heartbeat",
            StillLeader => "still leader?",
            AskReadIndex => "read index?",
            Stored => "have it",
            Mismatch => "doesn’t fit",
            Committed => "committed",
            Snapshot => "snapshot",
            TakeOver => "take over",
        };
    }
}
