//! Compares a live database with plain maps. Whatever is written or deleted, the file is valid after each transaction, and every
//! page of it is accounted for.

use super::{Db, FULL, File, PageKind, PageView, Tx, Written, read, read::Rows};
use crate::base::Bytes;
use proptest::prelude::*;
use std::collections::BTreeMap;

type Model = BTreeMap<Vec<u8>, BTreeMap<Vec<u8>, Vec<u8>>>;

fn apply(file: &mut Vec<u8>, written: &Written) {
    for (offset, bytes) in written.pages.iter().chain([&written.meta]) {
        let (from, to) = (*offset as usize, *offset as usize + bytes.len());
        file.resize(file.len().max(to), 0);
        file[from..to].copy_from_slice(bytes);
    }
}

fn rows(file: &File) -> Model {
    let bucket = |(name, rows): (&Bytes, &Rows)| {
        (name.to_vec(), rows.iter().map(|(key, value)| (key.to_vec(), value.to_vec())).collect())
    };
    file.buckets.iter().map(bucket).collect()
}

/// Checks that the file has these rows, and that no page is lost.
fn check(db: &Db, file: &[u8], model: &Model) {
    let found = read(file).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(rows(&found), *model);
    let free = db.freelist().all();
    assert_eq!(found.in_use + free.len() as u64, db.page_count(), "free: {free:?}");
    assert_eq!((found.pages, found.txid), (db.page_count(), db.txid()));
    let map = db.map();
    let used = |page: &&PageView| !matches!(page.kind, PageKind::Free | PageKind::Pending);
    assert_eq!(map.iter().filter(used).count() as u64, found.in_use);
}

#[derive(Clone, Debug)]
struct Op {
    bucket: u8,
    key: u16,
    /// None deletes the key.
    value: Option<(u8, usize)>,
}

fn op() -> impl Strategy<Value = Op> {
    let sizes = prop_oneof![4 => 0..60usize, 2 => 60..900usize, 1 => 3_000..9_000usize];
    let value = prop::option::weighted(0.6, (any::<u8>(), sizes));
    (0..3u8, 0..600u16, value).prop_map(|(bucket, key, value)| Op { bucket, key, value })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(60))]

    #[test]
    fn a_file_is_valid_after_each_transaction(
        txns in prop::collection::vec(prop::collection::vec(op(), 0..120), 1..25),
        syncs_freelist in any::<bool>(),
        then in prop::collection::vec(0..5u8, 25),
    ) {
        let mut db = Db::create(syncs_freelist);
        let mut file = db.image();
        let (mut model, mut readers) = (Model::new(), Vec::<(Db, Model)>::new());
        check(&db, &file, &model);
        for (ops, then) in txns.into_iter().zip(then) {
            let written = db.update(|tx| ops.into_iter().for_each(|op| carry_out(tx, op, &mut model)));
            apply(&mut file, &written);
            check(&db, &file, &model);
            match then {
                0 => readers.push((db.begin_read(), model.clone())),
                1 if !readers.is_empty() => {
                    let (reader, before) = readers.remove(0);
                    let file = read(&reader.image()).unwrap_or_else(|error| panic!("{error}"));
                    prop_assert_eq!(rows(&file), before);
                    db.end_read(&reader);
                }
                2 => {
                    // a process that starts finds the file, but no readers
                    let (again, found) = Db::open(&file, syncs_freelist).unwrap();
                    prop_assert_eq!(rows(&found), model.clone());
                    prop_assert_eq!(again.freelist().all(), db.freelist().all());
                    let image = again.image();
                    prop_assert_eq!(&image[8192..], &file[8192..image.len()]);
                    (db, readers) = (again, Vec::new());
                }
                _ => {}
            }
        }
    }
}

fn carry_out(tx: &mut Tx, Op { bucket, key, value }: Op, model: &mut Model) {
    let (bucket, key) = (vec![b'a' + bucket], key.to_be_bytes());
    tx.bucket(&bucket, (bucket == b"a").then_some(FULL));
    let rows = model.entry(bucket.clone()).or_default();
    match value {
        Some((byte, len)) => {
            tx.put(&bucket, key.into(), vec![byte; len].into());
            rows.insert(key.to_vec(), vec![byte; len]);
        }
        None => {
            tx.delete(&bucket, &key);
            rows.remove(&key[..]);
        }
    }
}

#[test]
fn the_pages_of_a_reader_are_not_overwritten() {
    let mut db = Db::create(false);
    let mut file = db.image();
    let write = |db: &mut Db, file: &mut Vec<u8>, value: u8| {
        let written = db.update(|tx| {
            tx.bucket(b"key", None);
            (0..200u16)
                .for_each(|key| tx.put(b"key", key.to_be_bytes().into(), [value; 100].into()));
        });
        apply(file, &written);
    };
    write(&mut db, &mut file, 1);
    let reader = db.begin_read();
    let before = file.clone();
    (2..9).for_each(|value| write(&mut db, &mut file, value));
    let end = reader.page_count() as usize * 4096;
    // the meta pages change, and the list of free pages that the file began with
    assert!(file[4 * 4096..end] == before[4 * 4096..end], "its pages are as they were");
    let (count, pending) = (db.page_count(), db.freelist().pending_pages().len());
    db.end_read(&reader);
    (9..19).for_each(|value| write(&mut db, &mut file, value));
    assert!(pending > 0 && db.page_count() == count, "free pages are used again");
}
