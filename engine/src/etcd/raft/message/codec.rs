//! The bytes of entries (`raftpb.Entry`), in the WAL and in messages. What the table in [`crate::etcd::raft::message`] says about them stands
//! here a second time, because entries are written, measured and read most often: without a detour, and without copying their
//! data.

use super::Entry;
use crate::base::encoding::{
    message::{self, ReadField},
    wire::{Fields, WireError, put_bytes_nonempty, put_uint, varint_size},
};

/// Appends an entry.
pub(crate) fn put_entry(out: &mut Vec<u8>, entry: &Entry) {
    put_uint(out, 1, entry.entry_type as u64);
    put_uint(out, 2, entry.term);
    put_uint(out, 3, entry.index);
    put_bytes_nonempty(out, 4, &entry.data);
}

/// Returns the number of bytes that `put_entry` writes. Raft's size limits count these bytes
/// (`raftpb.Entry.Size`).
pub fn entry_size(entry: &Entry) -> u64 {
    let data = entry.data.len() as u64;
    let payload = if data == 0 { 0 } else { 1 + varint_size(data) as u64 + data };
    let numbers = [entry.entry_type as u64, entry.term, entry.index];
    numbers.into_iter().map(|n| 1 + varint_size(n) as u64).sum::<u64>() + payload
}

/// Reads an entry without copying its data. The returned entry has no data; the second value is the data,
/// still inside `message`.
///
/// # Errors
/// [`WireError`] at the first field that can't be read.
pub(crate) fn entry_and_data(message: &[u8]) -> Result<(Entry, &[u8]), WireError> {
    let (mut entry, mut data) = (Entry::default(), &[][..]);
    for field in Fields::new(message) {
        match field? {
            (1, value) => entry.entry_type.take("Type", value)?,
            (2, value) => entry.term.take("Term", value)?,
            (3, value) => entry.index.take("Index", value)?,
            (4, value) => data = message::bytes("Data", value)?,
            _ => {}
        }
    }
    Ok((entry, data))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Bytes;
    use crate::base::encoding::message::{Message, decode, encode};
    use crate::etcd::raft::message::*;
    use proptest::prelude::*;

    #[test]
    fn zeros_are_written_and_empty_data_is_not() {
        let cases: [(&dyn Message, &[u8]); 3] = [
            (&Entry { term: 2, index: 3, ..Entry::default() }, &[0x08, 0, 0x10, 2, 0x18, 3]),
            (&HardState { term: 2, vote: 0, commit: 300 }, &[0x08, 2, 0x10, 0, 0x18, 0xac, 2]),
            (&ConfState { voters: vec![1, 2], ..ConfState::default() }, &[8, 1, 8, 2, 0x28, 0]),
        ];
        for (message, bytes) in cases {
            assert_eq!(encode(message), bytes);
        }
    }

    #[test]
    fn packed_lists_are_read() {
        let conf = decode::<ConfState>(&[0x0a, 3, 1, 0xac, 2]).unwrap();
        assert_eq!(conf.voters, [1, 300]);
    }

    #[test]
    fn a_wrong_wire_type_names_the_field() {
        let error = decode::<HardState>(&[0x0a, 0]).unwrap_err();
        assert_eq!(error.to_string(), "proto: wrong wireType = 2 for field Term");
    }

    fn entries() -> impl Strategy<Value = Entry> {
        (any::<u64>(), any::<u64>(), 0..3u8, proptest::collection::vec(any::<u8>(), 0..300))
            .prop_map(|(term, index, kind, data)| Entry {
                term,
                index,
                entry_type: [EntryType::Normal, EntryType::ConfChange, EntryType::ConfChangeV2]
                    [usize::from(kind)],
                data: data.into(),
            })
    }

    fn change_types() -> impl Strategy<Value = ConfChangeType> {
        use ConfChangeType::*;
        proptest::sample::select(vec![AddNode, RemoveNode, UpdateNode, AddLearnerNode])
    }

    proptest! {
        #[test]
        fn entries_survive_encoding(written in entries()) {
            let mut out = Vec::new();
            put_entry(&mut out, &written);
            prop_assert_eq!(out.len() as u64, entry_size(&written));
            prop_assert_eq!(&out, &encode(&written));
            let (entry, data) = entry_and_data(&out).unwrap();
            prop_assert_eq!(Entry { data: data.into(), ..entry }, written.clone());
            prop_assert_eq!(decode(&out), Ok(written));
        }

        #[test]
        fn snapshots_survive_encoding(
            ids in proptest::collection::vec(proptest::collection::vec(any::<u64>(), 0..4), 4),
            data in proptest::collection::vec(any::<u8>(), 0..40),
            (index, term, auto_leave) in any::<(u64, u64, bool)>(),
        ) {
            let conf_state = ConfState {
                voters: ids[0].clone(),
                learners: ids[1].clone(),
                voters_outgoing: ids[2].clone(),
                learners_next: ids[3].clone(),
                auto_leave,
            };
            let metadata = SnapshotMetadata { conf_state, index, term };
            let written = Snapshot { data: data.into(), metadata };
            prop_assert_eq!(decode(&encode(&written)), Ok(written));
        }

        #[test]
        fn configuration_changes_survive_encoding(
            (id, node_id) in any::<(u64, u64)>(),
            kinds in proptest::collection::vec(change_types(), 1..5),
        ) {
            let one = ConfChange { id, change_type: kinds[0], node_id, context: "ctx".into() };
            prop_assert_eq!(decode(&encode(&one)), Ok(one));
            let single = |change_type| ConfChangeSingle { change_type, node_id };
            let many = ConfChangeV2 {
                transition: ConfChangeTransition::JointExplicit,
                changes: kinds.into_iter().map(single).collect(),
                context: Bytes::new(),
            };
            prop_assert_eq!(decode(&encode(&many)), Ok(many));
        }

        #[test]
        fn any_bytes_are_an_error_or_a_value(noise in proptest::collection::vec(any::<u8>(), 0..60)) {
            let _ = (decode::<Entry>(&noise), decode::<Snapshot>(&noise));
            let _ = (decode::<ConfChangeV2>(&noise), entry_and_data(&noise));
        }
    }
}
