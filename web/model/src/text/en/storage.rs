//! The close-up of the key index, and the tables of a store.

use figures::words;

words! {
    /// The Storage panel.
    pub struct StorageWords {
        key: "key";
        value: "value";
        revision: "revision";
        create: "create";
        modified: "mod";
        version: "version";
        tombstone: "tombstone";
        changes(key: &str): "The changes of {key}";
        objects(revision: i64): "Kubernetes objects at revision {revision}";
        object_columns: ["kind", "namespace", "objects", "names"];
        first_keys(revision: i64): "The first keys at revision {revision}";
    }
}
