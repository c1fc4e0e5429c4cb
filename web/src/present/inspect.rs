//! What the panels share: their member, and what the visitor has chosen in them.

use super::{
    frame::Role, journal::JournalOptions, journal_index::JournalIndex, metrics::Stretch,
    wal_index::WalIndex,
};
use engine::{
    base::{Bytes, MachineId, NodeId},
    insight::{Question, monitor::Monitor},
    timeline::Timeline,
};

/// What the visitor has chosen in the panels. The owner of the selection keeps these options. By
/// default, the panels follow the newest state.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Options {
    /// The last log index shown; None for the newest.
    pub log_to: Option<u64>,
    /// The last index of the log matrix; None for the newest.
    pub logs_to: Option<u64>,
    /// The entry that is selected in the log matrix: member and index.
    pub entry: Option<(MachineId, u64)>,
    /// The number of the WAL segment that is shown; None for the newest.
    pub segment: Option<u64>,
    /// The number of the open WAL record in its segment.
    pub record: Option<usize>,
    /// The number of the last record shown; None for the newest.
    pub wal_to: Option<usize>,
    /// Show the log's entries as `etcd-dump-logs` prints them, instead of its records.
    pub wal_dump: bool,
    /// The database page that is open, and the first page that is shown.
    pub page: Option<u64>,
    pub pages_from: u64,
    /// The last revision shown; None for the newest.
    pub revision_to: Option<i64>,
    /// The revision at which the store is read; None for the newest.
    pub read_at: Option<i64>,
    /// How many keys are left out before the first one shown.
    pub keys_before: usize,
    /// The moment at which the followed request or event began; None for the newest request.
    pub followed: Option<u32>,
    /// Which lines of the journal to show.
    pub journal: JournalOptions,
    /// Go from one decision to the next, whichever member made it.
    pub everybody: bool,
    /// The question that the visitor asks; None for the most pressing one.
    pub ask: Option<Question>,
    /// How much time the metrics show.
    pub stretch: Stretch,
    /// The clause that's typed into the Odds panel.
    pub outcome: String,
    /// The key whose history is shown.
    pub history_key: Option<Bytes>,
    /// Show tables instead of pictures.
    pub tables: bool,
}

/// What was read for the last picture. It's kept only to avoid reading it again.
#[derive(Clone, Default, Debug)]
pub struct Read {
    pub wal: WalIndex,
    pub journal: JournalIndex,
    pub warnings: JournalIndex,
    pub versions: super::versions::VersionsCache,
    pub history: super::history::HistoryCache,
    monitor: Option<Monitor>,
}

impl Read {
    /// Returns the metrics and alerts, read up to the playhead.
    pub fn monitor(&mut self, timeline: &Timeline) -> &Monitor {
        let monitor = self.monitor.get_or_insert_with(|| Monitor::new(timeline));
        monitor.update(timeline);
        monitor
    }
}

/// The selected member in one line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Header {
    pub id: MachineId,
    /// The member's ID in etcd.
    pub member: NodeId,
    pub role: Role,
    pub term: u64,
}
