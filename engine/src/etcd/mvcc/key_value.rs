//! `mvccpb.KeyValue` and its bytes.

use crate::base::{
    Bytes,
    encoding::{
        message::{self, messages},
        wire::{self, WireError},
    },
};

messages! {
    /// One version of one key (`mvccpb.KeyValue`).
    pub struct KeyValue {
        1 key: Bytes,
        /// Main revision at which this generation of the key began.
        2 create_revision: i64,
        /// Main revision of this write.
        3 mod_revision: i64,
        /// 1 for the first write of a generation.
        4 version: i64,
        5 value: Bytes,
        /// The attached lease, 0 for none.
        6 lease: i64,
    }
}

impl KeyValue {
    /// Returns the bytes of a row, as etcd writes them into the `key` bucket.
    pub fn encode(&self) -> Bytes {
        // Every member does this for every put, so it doesn't take the slower way of `message::encode`.
        let mut row = Vec::with_capacity(self.key.len() + self.value.len() + 32);
        wire::put_bytes_nonempty(&mut row, 1, &self.key);
        for (number, n) in [(2, self.create_revision), (3, self.mod_revision), (4, self.version)] {
            wire::put_uint_nonzero(&mut row, number, n as u64);
        }
        wire::put_bytes_nonempty(&mut row, 5, &self.value);
        wire::put_uint_nonzero(&mut row, 6, self.lease as u64);
        row.into()
    }

    /// Reads the bytes of a row.
    ///
    /// # Errors
    /// Returns a [`WireError`] if they aren't a key-value pair.
    pub fn decode(row: &[u8]) -> Result<KeyValue, WireError> {
        message::decode(row)
    }
}

#[cfg(test)]
mod tests {
    use super::KeyValue;

    #[test]
    fn a_row_has_the_bytes_of_a_real_etcd() {
        let kv = KeyValue {
            key: "foo".into(),
            create_revision: 2,
            mod_revision: 300,
            version: 1,
            value: "bar".into(),
            lease: -1,
        };
        let row = b"\x0a\x03foo\x10\x02\x18\xac\x02\x20\x01\x2a\x03bar\
            \x30\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01";
        assert_eq!(*kv.encode(), row[..]);
        assert_eq!(super::message::encode(&kv), row);
        assert_eq!(KeyValue::decode(row), Ok(kv));
    }

    #[test]
    fn a_tombstone_row_has_the_key_only() {
        let tombstone = KeyValue { key: "k".into(), ..KeyValue::default() };
        assert_eq!(*tombstone.encode(), b"\x0a\x01k"[..]);
    }
}
