//! Explains decisions about watchers and their streams: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, two};
use crate::explain::rule::{Parts, by_rule};
use engine::server::trace::Watch;

pub(super) fn explain(trace: &Watch) -> Parts {
    use Watch::*;
    let mut rule = trace.variant();
    let compared = match trace {
        WatcherCreated { watch_id, refused: Some(why), .. } => {
            rule = "WatchRefused";
            vec![one(Operand::Watcher, watch_id), one(Operand::Error, why.text())]
        }
        WatcherCreated { watch_id, start: 0, revision, .. } => {
            rule = "BeginsNow";
            vec![one(Operand::Watcher, watch_id), one(Operand::StoreRevision, revision)]
        }
        WatcherCreated { watch_id, start, revision, .. } => {
            rule = if start > revision { "BeginsLater" } else { "BeginsInThePast" };
            let relation = if start > revision { ">" } else { "≤" };
            let compared =
                two(Operand::AskedRevision, start, relation, revision, Operand::StoreRevision);
            vec![one(Operand::Watcher, watch_id), compared]
        }
        WatcherCancelled { watch_id } => vec![one(Operand::Watcher, watch_id)],
        WatcherCompacted { watch_id, compact_revision } => {
            vec![one(Operand::Watcher, watch_id), one(Operand::CompactedRevision, compact_revision)]
        }
        EventsSent { watch_id, events, revision, .. } => vec![
            one(Operand::Watcher, watch_id),
            one(Operand::Events, events),
            one(Operand::Revision, revision),
        ],
        CaughtUp { watchers, left, revision } => vec![
            one(Operand::Watchers, watchers),
            one(Operand::Behind, left),
            one(Operand::StoreRevision, revision),
        ],
        ClientTooSlow { victims } => vec![one(Operand::Victims, victims)],
    };
    by_rule(rule, compared)
}
