//! What the panels share: their member, and what the visitor has chosen in them.

use super::{journal::JournalOptions, journal_index::JournalIndex, metrics::Stretch};
use crate::present::{closeup::wal_index::WalIndex, cluster::frame::Role};
use engine::{
    base::{Bytes, MachineId, NodeId},
    lab::insight::{Question, monitor::Monitor},
    sim::timeline::Timeline,
};

/// What the visitor has chosen in the panels. The owner of the selection keeps these options. By
/// default, the panels follow the newest state.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Options {
    pub choice: Choice,
    /// How many keys Users leaves out before the first one shown.
    pub keys_before: usize,
    /// The moment at which the followed request or event began; None for the newest request.
    pub followed: Option<u32>,
    /// Which lines of the journal to show.
    pub journal: JournalOptions,
    /// Go from one decision to the next, whichever member made it.
    pub everybody: bool,
    /// The question that the visitor asks; None for the most pressing one.
    pub ask: Option<Question>,
    /// The answer to the “why?” behind a headline, while Why shows it.
    pub because: Option<std::rc::Rc<super::why::Because>>,
    /// How much time the metrics show.
    pub stretch: Stretch,
    /// The clause that's typed into the Odds panel.
    pub outcome: String,
    /// The key whose history is shown.
    pub history_key: Option<Bytes>,
    /// Show tables instead of pictures.
    pub tables: bool,
}

/// What the visitor has chosen in the open close-up. Without a choice, it follows what's newest.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Choice {
    /// A key, or a bucket.
    pub key: Option<Bytes>,
    /// A revision, an index, a record or a page.
    pub at: Option<i64>,
    /// The record's segment.
    pub of: Option<u64>,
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
