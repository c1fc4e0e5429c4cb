//! What a story or a lesson asks of the cards, as plain values. The cards know neither of those.

use crate::read::{Row, Rows, staging::CardId};
use engine::{lab::insight::story::Kind, sim::ClientId};

#[derive(Clone, Copy)]
pub struct CardCues {
    /// Keys, columns and lanes that are still to come have their room.
    pub has_spare_room: bool,
    /// The clock holds at one thing, and all else stays in the background.
    pub has_one_subject: bool,
    /// The line in the key index.
    pub limit: Option<Limit>,
    pub wal: WalCues,
    pub database: DatabaseCues,
    /// A watcher that a compaction has ended, with the revision that it needed.
    pub cancelled_watcher: Option<(ClientId, i64)>,
    pub is_event_received: bool,
}

/// The revision before which a line stands.
#[derive(Clone, Copy)]
pub enum Limit {
    Read(i64),
    Compaction(i64),
}

#[derive(Clone, Copy)]
pub struct WalCues {
    pub is_segment_full: bool,
    pub shows_snapshot: bool,
    pub shows_deleted_files: bool,
}

#[derive(Clone, Copy)]
pub struct DatabaseCues {
    pub shows_pages: bool,
    pub lights_your_row: bool,
    pub is_from_leader: bool,
}

impl CardCues {
    pub fn new(rows: &Rows, row: &Row, has_subject: bool) -> CardCues {
        let (step, script) = (rows.step(), rows.script.as_ref());
        // a read includes its revision, and a compaction keeps what was there at its own
        let limit = match (rows.request.as_ref().and_then(|it| it.reads_at), &row.store) {
            (Some(revision), _) if rows.has_passed(Kind::Lookup) => Some(Limit::Read(revision + 1)),
            (_, Ok(store)) if rows.has_passed(Kind::Line) => {
                Some(Limit::Compaction(store.compacted))
            }
            _ => None,
        };
        let watcher = rows.focus.watcher.zip(rows.focus.revision);

        CardCues {
            has_spare_room: !has_subject,
            has_one_subject: script.is_some(),
            limit,
            wal: WalCues {
                is_segment_full: step == Some(Kind::Cut),
                shows_snapshot: rows.has_passed(Kind::SnapshotSaved),
                shows_deleted_files: rows.has_passed(Kind::Purged),
            },
            database: DatabaseCues {
                shows_pages: matches!(step, None | Some(Kind::Swept | Kind::Pages)),
                lights_your_row: script.is_none_or(|it| {
                    it.has_reached(CardId::Batch) || it.has_reached(CardId::Database)
                }),
                is_from_leader: step == Some(Kind::Installed),
            },
            cancelled_watcher: if rows.has_passed(Kind::Cancelled) { watcher } else { None },
            is_event_received: step == Some(Kind::Received),
        }
    }
}
