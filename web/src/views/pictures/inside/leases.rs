//! The leases as a table.

use super::Tables;
use crate::views::pictures::details::{
    Detail::{self, Line, Table},
    ROWS, cells,
};
use engine::etcd::server::EtcdServer;
use figures::layouts::closeup::time_left;
use figures::read::entry::content as entry;

impl Tables<'_> {
    pub(super) fn of_leases(&self, server: &EtcdServer) -> Vec<Detail> {
        let (words, clock) = (self.words, self.machine.clock(self.timeline.now()));
        let (text, all) = (&words.leases, server.lessor().leases());
        let rows = all.iter().take(ROWS).map(|lease| {
            let mut left = time_left(words.pictures(), lease, clock).unwrap_or(text.unknown.into());
            if lease.remaining_ttl > 0 {
                left = [left, text.checkpoint(lease.remaining_ttl)].join(words.rows.comma);
            }
            let mut keys: Vec<String> =
                lease.keys.iter().take(6).map(|it| entry::text(it, 32)).collect();
            keys.extend((lease.keys.len() > 6).then(|| text.more_keys(lease.keys.len() - 6)));
            cells![format!("{:016x}", lease.id), lease.ttl, left, keys.join(words.rows.comma)]
        });
        let more = (all.len() > ROWS).then(|| Line(text.more(all.len() - ROWS)));
        [Table(vec![text.id, text.ttl, text.left, text.keys], rows.collect())]
            .into_iter()
            .chain(more)
            .collect()
    }
}
