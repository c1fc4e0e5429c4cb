//! Numbers over time, in English.

use crate::{present::tools::metrics::Measure, state::ui::options::Stretch};
use engine::base::MachineId;
use figures::{text::Span, words};

words! {
    /// The Metrics panel.
    pub struct MetricsWords {
        title: "Metrics of this member";
        stretches: "How much time is shown";
        stretch(Stretch): { TenSeconds => "10 s", Minute => "1 min", All => "all" };
        /// The name of a number, and what it means.
        measure(Measure): {
            CommitLatency => ("Commit latency", "How long entries wait in the leader’s log until a quorum has them on disk"),
            Puts => ("Writes", "Keys that this member writes to its store"),
            Behind => ("Committed, not applied", "Entries that the store doesn’t show yet"),
            SlowWatchers => ("Slow watchers", "Watchers that haven’t received every event yet"),
            PendingEvents => ("Pending events", "Events that wait for a client that isn’t reading"),
            Leases => ("Leases", "Leases that this member knows"),
            Revision => ("Revision", "The store’s current revision"),
            Rows => ("Database rows", "Revisions of keys in the database. A compaction removes some of them")
        };
        no_metric: "etcd has no metric for it";
        ms(value: &str): "{value} ms";
        per_second(value: &str): "{value} /s";
        number: "metric";
        here: "value";
        least: "lowest";
        most: "highest";
        at(time: Span): "values at {time}";
        ends(from: &str, to: &str): "Each chart runs from {from} to {to}. Click it to go to that time.";
        lagging(watchers: u64, member: MachineId): { 1 => "{member} reports {watchers} watcher that’s behind", _ => "{member} reports {watchers} watchers that are behind" };
        behind(entries: u64, member: MachineId): "{member} reports {entries} committed entries that it hasn’t applied";
        slow(ms: u64, member: MachineId): "{member} reports slow commits: they take {ms} ms";
        calm(writes: u64, member: MachineId): { 0 => "{member} reports no writes at the moment, and no backlog", 1 => "{member} reports {writes} write a second, and no backlog", _ => "{member} reports {writes} writes a second, and no backlog" };
        restarted(member: MachineId): "{member} has just started, and hasn’t reported yet";
    }
}
