//! The words inside a member.

use crate::{
    read::{inside::watchers::Group, staging::MemberPart},
    words,
};
use engine::base::MachineId;

words! {
    /// The words on the cards inside a member.
    pub struct InsideWords {
        name(member: MachineId): "The inside of {member}";
        open(part: &str): "Open the close-up: {part}";
        part_name(MemberPart): {
            Requests => "Requests",
            Log => "Raft log",
            Leases => "Leases",
            Wal => "WAL",
            Watchers => "Watchers",
            Keys => "Key index",
            Batch => "Batch",
            Database => "Database",
        };
        memory: "memory";
        disk: "disk";
        memory_gone: "memory is gone";
        newest_changes: "Newest changes";
        segment(seq: u64): "segment {seq}";
        snapshot_at(index: u64): "snapshot at {index}";
        trimmed_up_to(index: i64): "trimmed up to {index}";
        segments(first: i64, last: i64): "segments {first}–{last}";
        buffer_name: "buffer";
        group(Group): { Synced => "synced", Unsynced => "unsynced", Victim => "victim" };
        filled(percent: u64): "{percent}% full";
        due(index: u64): "snapshot due at entry {index}";
        wanted(index: u64): "needs {index}: cut at the leader";
        file_size(size: &str): "the file stays {size}";
        rows(n: usize): { 1 => "{n} row", _ => "{n} rows" };
        row_name: "rows";
        waiting: "waiting";
        index: "Index";
        term(term: u64): "term {term}";
        in_all(n: usize): "{n} in all";
        expired: "expired";
        seconds(left: i64): "{left} s";
        extended(ttl: i64, extra: i64): "{ttl} + {extra} s left";
        ttl(ttl: i64): "TTL {ttl} s";
        no_keys: "no keys";
        released: "released";
        deleted: "deleted";
        empty: "empty";
        /// The consistent index, in ever shorter wordings.
        saved_up_to(index: u64): "saved up to index {index}";
        up_to_index(index: u64): "up to index {index}";
        index_at_most(index: u64): "index ≤ {index}";
        groups: ["synced", "unsynced", "victims"];
        more_keys(n: usize): { 1 => "{n} more key", _ => "{n} more keys" };
        batch: "Batch";
        compacted_at(revision: i64): "compacted at {revision}";
        not_saved: "not saved yet";
        entry(index: u64): "entry {index}";
        new_entry: "a new entry";
        forwards: ["forward to the leader", "to the leader", "forward"];
        asks_leader: ["ask for the read index", "read index"];
        sends: ["send to all", "send"];
        persists: ["write, and fsync", "fsync"];
        applies_when_told: ["apply, once the leader says that it’s committed", "apply, once committed", "apply"];
        applies_with_majority: ["apply, once a majority has it on disk", "apply, once committed", "apply"];
        saved: "saved";
        saved_later: "saved later";
        looks_up: ["find the key’s revision", "look it up"];
        fetches: ["read that row", "read"];
        reads_back: ["read back from the WAL", "read back"];
        rebuilds: ["rebuilt from the rows", "rebuilt"];
        commits: ["committed", "commit"];
    }
}
