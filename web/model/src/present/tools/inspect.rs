//! What the panels share: their member, and what the visitor has chosen in them.

use super::journal_index::JournalIndex;
use account::cluster::frame::Role;
use engine::{lab::insight::monitor::Monitor, sim::timeline::Timeline};
use figures::read::history::HistoryCache;

/// What was read for the last picture. It's kept only to avoid reading it again.
#[derive(Clone, Default, Debug)]
pub struct Read {
    pub journal: JournalIndex,
    pub warnings: JournalIndex,
    pub versions: super::versions::VersionsCache,
    pub history: HistoryCache,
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
    pub role: Role,
    pub term: u64,
}
