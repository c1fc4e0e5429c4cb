//! The watchers as a table.

use crate::views::pictures::{
    details::{
        Detail::{self, Line, Table},
        ROWS, cells,
    },
    inside::closeup::Source,
};
use engine::etcd::server::EtcdServer;
use model::present::pictures::closeup::watch;

impl Source<'_> {
    pub(crate) fn of_watchers(&self, server: &EtcdServer) -> Vec<Detail> {
        let (text, all) = (&self.words.watch, watch::watchers(server));
        let rows = all.iter().take(ROWS).map(|it| {
            cells![it.client, it.watch_id, it.keys, text.group_name(it.group), it.next, it.queued]
        });
        let columns = vec![text.client, text.id, text.keys, text.group, text.next, text.queued];
        let more = (all.len() > ROWS).then(|| Line(text.more(all.len() - ROWS)));
        [Table(columns, rows.collect())].into_iter().chain(more).collect()
    }
}
