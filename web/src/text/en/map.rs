//! The map of a member, and the stories that play on it. The steps' own sentences are the engine's.

use crate::{
    state::guide::{cluster_story::ClusterStory, ideas::Idea},
    words,
};
use engine::base::MachineId;

words! {
    /// The names on the map. Those in the gutters have room for about ten letters.
    pub struct MapWords {
        name(member: MachineId): "The inside of {member}";
        open(part: &str): "Open the close-up: {part}";
        halves: [
            ("The log", "what the members agree on, by index"),
            ("The store", "every value of every key, by revision"),
        ];
        bands: ["network", "memory", "disk"];
        memory_gone: ["The log in memory is gone.", "The key index and the batch are gone."];
        leader: "leader";
        cut_off: "cut off";
        not_running: "not running";
        other_members(n: usize): "{n} more members";
        requests: "Requests";
        waiting: "waiting";
        answered: "answered";
        failed: "failed";
        no_answer: "no answer";
        index: "Index";
        log: "Raft log";
        term(term: u64): "term {term}";
        committed: "committed";
        applied: "applied";
        committed_and_applied: "committed, applied";
        leases: "Leases";
        in_all(n: usize): "{n} in all";
        expired: "expired";
        left_of(left: i64, ttl: i64): "{left} of {ttl} s";
        seconds(left: i64): "{left} s";
        ttl(ttl: i64): "TTL {ttl} s";
        no_keys: "no keys";
        its_keys: "keys:";
        wal: "WAL";
        wal_more: "write-ahead";
        on_disk: "on disk";
        unread: "damaged, or too large";
        segments: "Segments";
        entries(span: &str): "entries {span}";
        released: "released";
        deleted: "deleted";
        empty: "empty";
        snapshot: "Snapshot";
        up_to(index: u64): "up to entry {index}";
        database_at(index: u64): "database at {index}";
        watching(client: u64): "c{client}, watching";
        received: "received";
        not_reading: "not reading";
        watchers: "Watchers";
        groups: ["synced", "unsynced", "victims"];
        buffer(used: usize, all: usize): "buffer: {used} of {all}";
        apply: "apply →";
        revision: "Revision";
        key_index: "Key index";
        generations: "each key’s generations";
        more_keys(n: usize): { 1 => "{n} more key", _ => "{n} more keys" };
        since(revision: i64): "since {revision}";
        batch: "Batch";
        batch_more: "for the file";
        database: "Database";
        database_more: "BoltDB file";
        compacted_at(revision: i64): "compacted at {revision}";
        pages: "Pages";
        pages_used(used: u64, free: u64): "{used} in use, {free} free";
        stored: "Metadata";
        applied_up_to(index: u64): "applied up to entry {index}";
        lease_rows(n: usize): { 1 => "{n} lease", _ => "{n} leases" };
    }
}

words! {
    /// The column beside the map.
    pub struct StoryWords {
        holds(member: MachineId, revision: i64): "{member}’s store is at revision {revision}.";
        holds_more: "On the left is the log that the members agree on. Each entry is applied to the store on the right.";
        down(member: MachineId): "{member} isn’t running.";
        down_more: "Its memory is gone. A restart fills it again from the disk.";
        no_disk: "Its disk has no log, so it has nothing to restart from.";
        removed: "It was removed from the cluster, so it can’t join again.";
        decided(member: MachineId, decision: &str): "{member}: {decision}";
        choose: "Watch it work";
        groups: ["Write", "Read", "Watch", "Lease", "Compaction", "Segments and snapshots", "Crash"];
        idea(Idea): {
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
        of_cluster(ClusterStory): {
            Partition => "A partition, from the cut to the repair",
            MinorityRead => "A read in the minority",
        };
        steps: "Steps";
        back: "Back";
        next: "Next step";
        again: "Start over";
        end: "Close the story";
        why: "why?";
        source: "etcd’s source";
        this_moment: "Everything that happened at this moment";
        on_a_copy(name: &str): "{name} (on a copy)";
        copy: "This story plays on a copy of your cluster.";
        ahead: "This story runs ahead on a copy of your cluster.";
        /// Why a story doesn't play in the visitor's cluster.
        tiny_segments: "This story needs tiny segments and frequent snapshots, so it has its own cluster.";
        many_writes: "This story needs hundreds of writes, so it has its own cluster.";
        five_members: "This story has its own cluster of five.";
        cannot: "Your cluster can’t play this story as it is now, so the story has its own.";
        beside_live: "Your programs are using the live cluster, so this story has its own.";
        comes_back: "Close it or type a command to go back to your run.";
    }
}
