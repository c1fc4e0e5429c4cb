//! The close-ups of the watchers and of the leases.

use figures::{read::inside::watchers::Group, words};

words! {
    /// The Watch panel.
    pub struct WatchWords {
        client: "client";
        id: "watch id";
        keys: "keys";
        group: "group";
        next: "next revision";
        queued: "queue";
        group_name(Group): { Synced => "synced", Unsynced => "unsynced", Victim => "victim" };
        more(n: usize): { 1 => "and {n} more watcher", _ => "and {n} more watchers" };
    }
}

words! {
    /// The Leases panel.
    pub struct LeasesWords {
        id: "lease";
        ttl: "TTL";
        left: "time left";
        unknown: "only the leader knows";
        checkpoint(seconds: i64): "checkpoint: {seconds} s";
        keys: "keys";
        more_keys(n: usize): "and {n} more";
        more(n: usize): { 1 => "and {n} more lease", _ => "and {n} more leases" };
    }
}
