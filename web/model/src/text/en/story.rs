//! The stories that play inside a member. The steps' own sentences are the engine's.

use crate::state::story::stories::StoryId;
use engine::base::MachineId;
use figures::words;

words! {
    /// The column beside the map.
    pub struct StoryWords {
        holds(member: MachineId, revision: i64): "{member}’s store is at revision {revision}.";
        holds_more:
            "Each member has its own log, and applies the committed entries to its own store.";
        down(member: MachineId): "{member} isn’t running.";
        down_more: "Its memory is gone. A restart fills it again from the disk.";
        no_disk: "Its disk has no log, so it has nothing to restart from.";
        removed: "It was removed from the cluster, so it can’t join again.";
        decided(member: MachineId, decision: &str): "{member}: {decision}";
        of_part: "See it in an example";
        of_member(StoryId): {
            Put => "A put at the leader",
            PutAtFollower => "A put through a follower",
            Delete => "A delete",
            Txn => "A transaction",
            Lost => "A write that’s lost",
            Get => "A get, with ReadIndex",
            Behind => "A get at a follower that’s behind",
            Serializable => "A serializable read",
            Past => "A read of the past",
            ThroughLog => "A read through the log",
            Forwarded => "A read that the leader answers",
            Trusting => "A read without heartbeats",
            Synced => "A synced watcher",
            Unsynced => "A watcher that starts in the past",
            Victim => "A watcher that falls behind",
            Cancelled => "A watcher that a compaction cancels",
            Grant => "A lease is granted",
            KeepAlive => "A lease is kept alive",
            Expiry => "A lease expires",
            Compaction => "A compaction",
            Segment => "A segment fills",
            Snapshot => "A snapshot cuts the log",
            Purge => "A segment is deleted",
            Transfer => "A snapshot goes to a follower",
            Crash => "A crash and a restart",
        };
        back: "Back";
        next: "Next step";
        why: "why?";
        source: "etcd’s source";
        this_moment: "Everything that happened at this moment";
        on_a_copy: "This plays on a copy of your cluster.";
        recorded: "From your run";
        ahead: "This runs ahead on a copy of your cluster.";
        /// Why a story doesn't play in the visitor's cluster.
        tiny_segments: "This example needs tiny segments and frequent snapshots, so it has its own cluster.";
        many_writes: "This example needs hundreds of writes, so it has its own cluster.";
        cannot: "Your cluster can’t play this example as it is now, so the example has its own.";
        beside_live: "Your programs are using the live cluster, so this example has its own.";
    }
}
