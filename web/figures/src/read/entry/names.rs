//! Collects the keys and values of a picture, for their short names.

use super::short_names::{Drawn, ShortNames, WrittenAt};
use crate::read::{
    Rows,
    entry::label::Label,
    store::{Change, Keys, view::StoreView},
};
use engine::base::Bytes;

impl Rows {
    pub fn short_names(&self) -> ShortNames {
        self.short_names_with([], [])
    }

    /// Also names what a close-up draws besides the rows.
    pub fn short_names_with<'a>(
        &self,
        labels: impl IntoIterator<Item = &'a Label>,
        keys: impl IntoIterator<Item = &'a Bytes>,
    ) -> ShortNames {
        let mut drawn = Drawn::default();
        for label in labels {
            drawn.add_label(label, WrittenAt::Unknown);
        }
        for key in keys {
            drawn.add(key, None, WrittenAt::Unknown);
        }
        // a key keeps its name in a picture that has no room for the others
        for key in &self.keys {
            drawn.add(key, None, WrittenAt::Unknown);
        }
        for event in self.clients.iter().flat_map(|client| &client.events).flatten() {
            drawn.add_label(event, WrittenAt::Unknown);
        }
        for request in self.requests().chain(self.clients.iter().flat_map(|it| &it.request)) {
            drawn.add_label(&Label::of_request(&request.asked), WrittenAt::Unknown);
            if let Some(key) = &request.key {
                drawn.add(key, request.found_value(), WrittenAt::Unknown);
            }
        }

        let cells = self.rows.iter().flat_map(|row| &row.log).flat_map(|log| &log.cells);
        let records = self.inside.iter().flat_map(|it| &it.wal).flat_map(|wal| &wal.records);
        for entry in cells.flat_map(|cell| &cell.entry).chain(records.flat_map(|(_, it)| it)) {
            drawn.add_label(&entry.label, WrittenAt::Index(entry.index));
        }

        let stores = self.rows.iter().flat_map(|row| &row.store);
        for keys in stores {
            drawn.add_keys(keys);
        }
        for store in &self.stores {
            drawn.add_store(store);
        }

        if let Some(inside) = &self.inside {
            for tile in inside.backend.iter().flat_map(|it| it.file.iter().chain(&it.batch)) {
                for (_, label) in &tile.rows {
                    drawn.add_label(label, WrittenAt::Revision(tile.piece.to));
                }
            }
        }
        ShortNames::new(&drawn).with_clients(&self.client_names)
    }
}

impl Drawn {
    pub fn add_store(&mut self, store: &StoreView) {
        if let Ok(keys) = &store.keys {
            self.add_keys(keys);
        }
        for (revision, label) in &store.removed {
            self.add_label(label, WrittenAt::Revision(*revision));
        }
    }

    fn add_keys(&mut self, keys: &Keys) {
        for history in &keys.histories {
            let key = &history.key;
            self.add(key, history.value.as_ref(), WrittenAt::Revision(history.modified));
            for (piece, change) in &history.changes {
                if let Change::Put(value) = change {
                    self.add(key, Some(value), WrittenAt::Revision(piece.to));
                }
            }
        }
    }
}
