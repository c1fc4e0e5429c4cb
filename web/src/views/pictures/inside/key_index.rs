//! The key index as tables: one key's changes, and the first keys.

use super::Tables;
use crate::views::pictures::details::{
    Detail::{self, Line, Table, Title},
    ROWS, cells,
};
use engine::{etcd::mvcc::Store, lab::insight::kubernetes};
use figures::read::closeup::key_read::KeyRead;
use figures::read::entry::content as entry;
use model::state::lab::composer::requests;

impl Tables<'_> {
    pub(super) fn of_keys(&self, store: &Store) -> Vec<Detail> {
        let text = &self.words.storage;
        let Some(KeyRead { key, at, changes, .. }) =
            KeyRead::new(store, self.choice, requests(self.timeline).next())
        else {
            return vec![Line(self.words.closeup.no_keys_hint.into())];
        };
        let value = |revision| {
            store.row(revision).map_or(String::new(), |row| entry::text(&row.kv.value, 48))
        };
        let changes = changes.into_iter().rev().take(ROWS).map(|change| match change {
            (revision, Some(version)) => cells![revision, version, value(revision)],
            (revision, None) => cells![revision, "", text.tombstone],
        });
        let keys = store.key_indices().filter(|_| at >= store.compact_revision()).take(100 * ROWS);
        let keys = keys.filter_map(|(key, index)| Some((key, index.get(at)?))).take(ROWS).map(
            |(key, it)| {
                cells![
                    entry::text(key, 48),
                    value(it.modified),
                    it.created.main,
                    it.modified.main,
                    it.version
                ]
            },
        );
        let mut details = vec![
            Title(text.changes(&entry::text(&key, 48))),
            Table(vec![text.revision, text.version, text.value], changes.collect()),
            Title(text.first_keys(at)),
            Table(
                vec![text.key, text.value, text.create, text.modified, text.version],
                keys.collect(),
            ),
        ];
        details.splice(2..2, self.of_objects(store, at).into_iter().flatten());
        details
    }

    /// Groups the keys below `/registry/` by kind and namespace. Returns `None` if there are none.
    fn of_objects(&self, store: &Store, at: i64) -> Option<[Detail; 2]> {
        let keys = store
            .key_indices()
            .filter(|(_, index)| at >= store.compact_revision() && index.get(at).is_some());
        let places: Vec<[&str; 3]> = keys.filter_map(|(key, _)| kubernetes::place(key)).collect();
        let row = |group: &[[&str; 3]]| {
            let names: Vec<&str> = group.iter().take(ROWS).map(|[.., name]| *name).collect();
            let shown = |text: &str| entry::text(text.as_bytes(), 60);
            cells![shown(group[0][0]), shown(group[0][1]), group.len(), shown(&names.join(", "))]
        };
        let rows = places.chunk_by(|one, other| one[..2] == other[..2]).take(4 * ROWS).map(row);
        let text = &self.words.storage;
        (!places.is_empty())
            .then(|| [Title(text.objects(at)), Table(text.object_columns.to_vec(), rows.collect())])
    }
}
