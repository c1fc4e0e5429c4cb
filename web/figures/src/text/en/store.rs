//! The words of a store that is drawn large.

use crate::words;
use engine::base::MachineId;

words! {
    /// Where a text has a short form, the picture takes that if the long one doesn't fit.
    pub struct StoreWords {
        title(member: MachineId): "{member}’s store";
        in_file: "down, so this is its file";
        unloaded: "not loaded yet";
        not_yet: "not yet";
        show(member: MachineId): "Show {member}’s store";
        revision: ["revision", "rev"];
        changes(count: usize): { 1 => "{count} change", _ => "{count} changes" };
        more_keys(count: usize): { 1 => "({count} more key)", _ => "({count} more keys)" };
        countless_keys: "(many more keys)";
        compacted: "compacted";
        read_at(revision: i64): "read at revision {revision}";
        your_watcher: "your watcher";
        waits_for(revision: i64): "waits for {revision}";
        needs(revision: i64): "needs revision {revision}";
        sending: "events on their way";
        more_watchers(count: usize): { 1 => "+{count} watcher", _ => "+{count} watchers" };
        lease: "lease";
        lease_left(seconds: i64, leader: MachineId): "{seconds} s left at {leader}";
        lease_short(seconds: i64): "{seconds} s left";
        lease_named(seconds: i64): "lease: {seconds} s left";
        lease_untimed: "Only a leader counts a lease’s time.";
        version(version: i64): "version {version}";
        generations: ["first generation", "second generation", "third generation"];
        ordinals: ["first", "second", "third"];
        /// What a client below a store says.
        refused: ["watch refused: compacted", "compacted"];
        renews: ["keeps the lease alive", "keepalive"];

        /// What it says of the other members.
        all_equal(count: usize): {
            1 => "The other member has the same.",
            _ => "The other {count} members have the same.",
        };
        equal(members: &str): "Same revision at {members}.";
        behind(members: &str, revision: i64): "Still at revision {revision}: {members}.";
        ahead(members: &str, revision: i64): "The newest revision is {revision}, at {members}.";
        compacted_at(members: &str, revision: i64): "Compacted at {revision}: {members}.";
        not_compacted(members: &str): "Not compacted: {members}.";
        starting(members: &str): "Still starting: {members}.";
        not_running(members: &str): "Not running: {members}.";
        other_cluster(members: &str): "In another cluster: {members}.";
        differ(count: usize): { 1 => "{count} differs", _ => "{count} differ" };
        old(member: MachineId, revision: i64): "Old: {member} is at revision {revision}.";
        kept_alive: "keepalive";
        watch_from(revision: i64): "watch from {revision}";
    }
}
