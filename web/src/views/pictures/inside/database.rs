//! The database as tables: the batch, one page, and all pages.

use super::Tables;
use crate::views::pictures::details::{
    Detail::{self, Line, Printed, Table, Title},
    ROWS, cells, hex,
};
use figures::{layouts::closeup::after_a_crash, read::closeup::pages::Database};
use figures::{read::entry::content as entry, text::size};

impl Tables<'_> {
    pub(super) fn of_database(&self) -> Vec<Detail> {
        let (words, text) = (self.words, &self.words.pages);
        let Some(db) = Database::read(self.machine, self.choice) else {
            return vec![Line(words.closeup.no_database.into())];
        };
        let mut details = vec![Line(after_a_crash(words.pictures(), db.state))];
        let quota = self.timeline.world().quota_at(self.machine.id, self.timeline.cursor()).bytes();
        let sizes = cells![size(db.in_use), size(db.size), quota.map_or("–".into(), size)];
        details.push(Table(vec![text.in_use, text.file, words.closeup.quota], vec![sizes]));
        let metas = db
            .metas
            .iter()
            .map(|it| text.meta(it.page, it.txid, it.root, text.meta_state(it.state)));
        details.extend(metas.map(Line));
        let leaf = db.levels.last().map_or(&[][..], |level| &level.rows);
        for (title, rows) in
            [(words.inside.batch, &db.batch[..]), (words.closeup.chosen_rows, leaf)]
        {
            let rows = rows.iter().rev().take(ROWS);
            let rows = rows
                .map(|it| cells![it.bucket, it.name, it.value.as_deref().unwrap_or(text.deleted)]);
            details.extend([
                Title(title.into()),
                Table(vec![text.bucket, text.row, text.value], rows.collect()),
            ]);
        }
        details.extend([Title(text.bytes.into()), Printed(hex(db.bytes.0, &db.bytes.1))]);
        let pages = db.pages.iter().enumerate().take(4 * ROWS).map(|(id, page)| {
            cells![
                id,
                text.kinds(page.kind),
                entry::text(&page.bucket, 40),
                page.count,
                text.kinds_hint(page.kind)
            ]
        });
        let columns = vec![text.number, text.kind, text.bucket, text.count, text.state];
        details.extend([Title(text.pages(db.pages.len() as u64)), Table(columns, pages.collect())]);
        details
    }
}
