//! The close-ups of the watchers and of the leases.

use figures::{read::inside::watchers::Group, words};

words! {
    /// The Watch panel.
    pub struct WatchWords {
        empty: "A watcher lives in the member that its client talks to.";
        client: "client";
        id: "watch id";
        keys: "keys";
        group: "group";
        next: "next revision";
        queued: "queue";
        group_name(Group): { Synced => "synced", Unsynced => "unsynced", Victim => "victim" };
        group_hint(Group): {
            Synced => "A synced watcher isn’t behind this member’s store. It only hears of a write once this member has applied it.",
            Unsynced => "It still needs older events. Every 100 ms, a loop reads them from the store.",
            Victim => "Its client isn’t reading. The events it missed are set aside and sent again later, so \
                writes don’t have to wait."
        };
        more(n: usize): { 1 => "and {n} more watcher", _ => "and {n} more watchers" };
    }
}

words! {
    /// The Leases panel.
    pub struct LeasesWords {
        empty: "A lease is a timer that deletes its keys when it runs out.";
        leader_knows: "Only the leader knows how much time is left.";
        from_ttl: "A new leader gives each lease its full time again.";
        from_checkpoint: "A new leader starts each lease from its last checkpoint, or else from its TTL.";
        from_grant: "A rule is off, so a new leader counts each lease from its grant.";
        id: "lease";
        ttl: "TTL";
        left: "time left";
        seconds(seconds: &str): "{seconds} s";
        unknown: "only the leader knows";
        checkpoint(seconds: i64): "checkpoint: {seconds} s";
        keys: "keys";
        more_keys(n: usize): "and {n} more";
        more(n: usize): { 1 => "and {n} more lease", _ => "and {n} more leases" };
    }
}
