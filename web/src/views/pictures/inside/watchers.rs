//! The watchers as a table.

use super::Tables;
use crate::views::pictures::details::{
    Detail::{self, Line, Table},
    ROWS, cells,
};
use engine::etcd::server::EtcdServer;
use figures::read::inside::watchers::Cursor;

impl Tables<'_> {
    pub(super) fn of_watchers(&self, server: &EtcdServer) -> Vec<Detail> {
        let (text, all) = (&self.words.watch, server.watches().watchable());
        let rows = all.watchers().take(ROWS).filter_map(|(id, watcher)| {
            let Cursor { client, key, group, next, .. } = Cursor::new(server, id)?;
            let queued = all.stream(watcher.stream).map_or(0, |stream| stream.queue.len());
            Some(cells![
                format!("c{client}"),
                watcher.watch_id,
                key,
                text.group_name(group),
                next,
                queued
            ])
        });
        let count = all.watchers().count();
        let columns = vec![text.client, text.id, text.keys, text.group, text.next, text.queued];
        let more = (count > ROWS).then(|| Line(text.more(count - ROWS)));
        [Table(columns, rows.collect())].into_iter().chain(more).collect()
    }
}
