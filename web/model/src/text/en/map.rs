//! The map of a member, and the stories that play on it. The steps' own sentences are the engine's.

use crate::{
    present::member::staging::{Module, Zone},
    state::guide::{cluster_story::ClusterStory, ideas::Idea},
    words,
};
use engine::base::MachineId;

words! {
    /// The words in an opened row. A part's summary is left out if it doesn't fit.
    pub struct MapWords {
        name(member: MachineId): "The inside of {member}";
        open(part: &str): "Open the close-up: {part}";
        zone(Zone): {
            Requests => "Requests",
            Log => "Raft log",
            Leases => "Leases",
            Wal => "WAL",
            Snapshot => "Snapshot",
            Watchers => "Watchers",
            Keys => "Key index",
            Batch => "Batch",
            Database => "Database",
            Pages => "Pages",
        };
        /// For screen readers.
        spoken(zone: &str, summary: &str, action: &str): "{zone}: {summary}. {action}";
        module(Module): {
            Server => "gRPC → EtcdServer",
            RaftNode => "raft node",
            Transport => "transport",
            Appliers => "appliers",
            Backend => "backend",
        };
        gates: "appliers: alarms, permissions, quota";
        bands: ["memory", "disk"];
        none: "none";
        gone: "gone";
        requests_waiting(n: usize): "{n} waiting";
        committed_to(index: u64): "committed {index}";
        applied_to(index: u64): "applied {index}";
        synced_to(index: u64): "on disk up to {index}";
        syncing(index: u64): "writing {index}";
        replaced: "replaced";
        files(n: usize): { 1 => "{n} file", _ => "{n} files" };
        bookmark(index: u64): "bookmark at {index}, no keys";
        free: "free";
        filled(percent: u64): "{percent}% full";
        due(index: u64): "due at entry {index}";
        wanted(index: u64): "needs {index}: cut at the leader";
        kept_event: "kept event";
        file_size(size: &str): "the file stays {size}";
        full: "full";
        needed: "needed";
        rows(n: usize): { 1 => "{n} row", _ => "{n} rows" };
        many_rows: "many rows";
        no_revisions: "no new revision";
        sent_to(client: u64): "to c{client}";
        reading(client: u64): "c{client} reads again";
        asks_no_one: "asks no one";
        on_its_way: "sent, not yet received";
        next(client: u64, revision: i64): "c{client}: next {revision}";
        next_of(client: u64, key: &str, revision: i64): "c{client}: {key}, next {revision}";
        cancelled(client: u64): "c{client}: cancelled";
        leader: "leader";
        waiting: "waiting";
        index: "Index";
        log: "Raft log";
        term(term: u64): "term {term}";
        committed: "committed";
        applied: "applied";
        committed_and_applied: "committed, applied";
        leases: "Leases";
        in_all(n: usize): "{n} in all";
        expired: "expired";
        left_of(left: i64, ttl: i64): "{left} of {ttl} s left";
        seconds(left: i64): "{left} s";
        ttl(ttl: i64): "TTL {ttl} s";
        no_keys: "no keys";
        wal: "WAL";
        on_disk: "on disk";
        entries(span: &str): "entries {span}";
        released: "released";
        deleted: "deleted";
        empty: "empty";
        snapshot: "Snapshot";
        up_to(index: u64): "up to entry {index}";
        database_at(index: u64): "database at {index}";
        received: "received";
        not_reading(client: u64): "c{client} isn’t reading";
        watchers: "Watchers";
        groups: ["synced", "unsynced", "victims"];
        buffer(used: usize, all: usize): "buffer: {used} of {all}";
        revision: "Revision";
        more_keys(n: usize): { 1 => "{n} more key", _ => "{n} more keys" };
        since(revision: i64): "since {revision}";
        batch: "Batch";
        compacted_at(revision: i64): "compacted at {revision}";
        pages_used(used: u64, free: u64): "{used} in use, {free} free";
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
        choose: "Stories";
        groups: ["Write", "Read", "Watch", "Lease", "Compaction", "Segments and snapshots", "Crash"];
        network: "Network";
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
        recorded: "From your run";
        ahead: "This story runs ahead on a copy of your cluster.";
        /// Why a story doesn't play in the visitor's cluster.
        tiny_segments: "This story needs tiny segments and frequent snapshots, so it has its own cluster.";
        many_writes: "This story needs hundreds of writes, so it has its own cluster.";
        five_members: "This story has its own cluster of five.";
        cannot: "Your cluster can’t play this story as it is now, so the story has its own.";
        beside_live: "Your programs are using the live cluster, so this story has its own.";
    }
}
