//! One change as a watcher gets it, after `mvccpb.Event`.

use super::{KeyValue, Revision, Store};
use crate::{
    base::encoding::{
        message::{Item, ReadField, WriteField, messages},
        wire::{Value, WireError},
    },
    etcd::backend::Bucket,
};

/// What happened to a key.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum EventKind {
    #[default]
    Put,
    Delete,
}

impl WriteField for EventKind {
    fn each(&self, show: &mut dyn FnMut(Item<'_>)) {
        (*self as i32).each(show);
    }
}

impl ReadField for EventKind {
    fn take(&mut self, name: &'static str, value: Value<'_>) -> Result<(), WireError> {
        let mut number = 0;
        number.take(name, value)?;
        *self = if number == 0 { EventKind::Put } else { EventKind::Delete };
        Ok(())
    }
}

impl EventKind {
    /// Returns etcd's name for the event.
    pub(crate) fn name(self) -> &'static str {
        ["PUT", "DELETE"][self as usize]
    }
}

impl Store {
    /// Calls `found` with every change from one revision on and before another, in order, as far as the rows still exist.
    pub(crate) fn changes(&self, from: i64, before: i64, mut found: impl FnMut(Event)) {
        let [from, before] = [from, before].map(|main| Revision { main, sub: 0 }.row_key(false));
        if from >= before {
            return;
        }
        for (key, row) in self.backend().range(Bucket::Key, &from, &before) {
            let Some((at, tombstone)) = Revision::of_row_key(key) else { continue };
            let Ok(kv) = KeyValue::decode(row) else { continue };
            let kind = if tombstone { EventKind::Delete } else { EventKind::Put };
            let kv = KeyValue { mod_revision: at.main, ..kv };
            found(Event { kind, kv, prev_kv: None });
        }
    }
}

messages! {
    /// A key was written or deleted.
    pub struct Event {
        1 "type" kind: EventKind = ["PUT" "DELETE"],
        /// The key after the change. If the key was deleted, only `key` and `mod_revision` are set.
        2 kv: KeyValue,
        /// The key before the change, if the watcher asked for it and it's still known.
        3 prev_kv: Option<KeyValue>,
    }
}

impl Event {
    /// Returns true if the change created the key.
    pub(crate) fn is_create(&self) -> bool {
        self.kind == EventKind::Put && self.kv.create_revision == self.kv.mod_revision
    }
}
