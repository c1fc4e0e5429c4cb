//! Safety rules and ways to serve reads, in words.

use engine::sim::{ReadMode, Rule};
use figures::words;

words! {
    /// The dialog with the safety rules, and the line that names those that are off.
    pub struct SafetyWords {
        title: "Safety rules and ways to read";
        menu: "Safety rules, ways to read…";
        about: "Each rule prevents one kind of failure. Switch one off at every member and see what breaks. \
            The checks then stop the clock and show the proof. The page always shows which rules are off, and \
            so does every link you share.";
        off: "Rule off:";
        switch_on: "Switch on";
        all: "All rules";
        reads(mode: &str): "Linearizable reads by {mode}";
        reads_title: "How a linearizable read is served";
        needs_check_quorum: "Lease reads need CheckQuorum, so you can’t use them while it’s off.";
        violated(property: &str): "Violated: {property}.";
        proof: "See the proof";
        /// A rule's name, and what the rule guards.
        rule(Rule): {
            PreVote => (
                "PreVote",
                "A member asks whether it could win before it raises its term. So being cut off doesn’t \
                 give it a higher term, with which it would depose a healthy leader."
            ),
            CheckQuorum => (
                "CheckQuorum",
                "A leader that doesn’t hear from a quorum steps down. Otherwise its clients would wait for \
                 answers that never come."
            ),
            VoteLease => (
                "Vote lease",
                "With CheckQuorum on, a member that still hears from a leader ignores requests for votes."
            ),
            CommitCurrentTerm => (
                "Commit in the current term",
                "An entry from an earlier term can still be replaced, even if a quorum has it. So a leader \
                 only counts copies of entries from its own term."
            ),
            PersistBeforeAnswer => (
                "Persist before answer",
                "A vote or an acknowledgement is a promise, so it must be on disk before any other member counts on it."
            ),
            ReadIndex => (
                "ReadIndex",
                "Before a leader answers a read, it asks a quorum whether it’s still the leader. If it had \
                 been replaced without noticing, it would return old data."
            ),
            LeaseFullTtl => (
                "Full TTL after an election",
                "Only the leader knows when a lease was last kept alive. So a new leader gives every lease its \
                 full time again, and none ends too early."
            ),
            WatchCatchUp => (
                "Catch up before synced",
                "A watcher that starts in the past gets the events it missed before it gets new ones."
            ),
            LockFencing => (
                "Lock fencing",
                "Every write under a lock checks that the lock is still yours. You may have been paused for \
                 longer than your lease without noticing."
            ),
        };
        /// What breaks without the rule.
        without(Rule): {
            PreVote =>
                "Without it, a member that was cut off can come back with a higher term and \
                    depose a working leader.",
            CheckQuorum => "Without it, a leader that’s cut off keeps leading, and its clients keep waiting.",
            VoteLease => "Without it, a member that misses a few heartbeats can depose a working leader.",
            CommitCurrentTerm => "Without it, a committed entry can be replaced (Figure 8 in the Raft paper).",
            PersistBeforeAnswer => "Without it, a crash at the wrong moment loses a vote or a confirmed write.",
            LeaseFullTtl => "Without it, a lease can end although its owner kept it alive, and its keys are deleted.",
            WatchCatchUp => "Without it, a watcher misses the events from before it started.",
            LockFencing =>
                "Without it, a client that was paused for longer than its lease can overwrite \
                    the next owner’s work.",
            ReadIndex =>
                "Without it, a leader that was replaced without noticing can return old data.",
        };
        /// How a way of reading works, and what it costs.
        how(ReadMode): {
            Log => "Through the log, as in etcd before 3.1. Every read becomes an entry and waits for an fsync on a quorum.",
            Forward => "By the leader. Other members forward reads to it, and it asks a quorum whether it’s \
                still the leader. One member does the work for all reads.",
            ReadIndex => "By read index, as in etcd. After a round of heartbeats, the leader says up to which \
                index a member must have applied. Then the member answers from its own store.",
            Lease => "By lease. The leader gives that index at once and trusts that there’s no newer leader. \
                That saves a round of messages. But a leader that’s cut off trusts itself for up to two \
                election timeouts, and a new one can be elected after one.",
        };
    }
}
