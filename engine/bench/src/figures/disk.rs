//! The disk: our BoltDB compared with two Rust crates that also keep a copy-on-write tree in a file, and the speed of reading a
//! log.

use crate::{
    host::now_ms,
    report::{Report, median},
};
use engine::{
    base::{Bytes, Sink, hash::sum::crc32c},
    etcd::{
        backend::Db,
        bolt::FULL,
        raft::{Entry, EntryType},
        wal::{self, Metadata, Snapshot, Trace, Wal},
    },
    sim::Disk,
};
use std::{
    fs::{self, File},
    hint::black_box,
    io::{Seek, SeekFrom, Write},
    path::{Path, PathBuf},
};

/// The number of transactions. Each has [`PUTS`] puts, with revisions as keys.
const TRANSACTIONS: u64 = 1_000;
const PUTS: u64 = 100;
const ROUNDS: usize = 3;
const ENTRIES: u64 = 100_000;

/// A name, and the function that writes the rows into a file.
type Side = (&'static str, fn(&Path));

pub fn measure(report: &mut Report) {
    let sides: [Side; 3] = [("bolt", ours), ("redb", redb), ("jammdb", jammdb)];
    let mut rounds = [Vec::new(), Vec::new(), Vec::new()];
    for _ in 0..ROUNDS {
        for ((name, side), rounds) in sides.iter().zip(&mut rounds) {
            rounds.push(puts_a_second(name, *side));
        }
    }
    for ((name, _), rounds) in sides.iter().zip(rounds) {
        report.line(&format!("{name}_puts"), median(rounds), "/s");
    }
    let (plain, open) = read_a_log();
    report.line("wal_read", open, "MB/s");
    report.line("wal_read_vs_plain", open / plain, "ratio");
}

/// Returns a folder in memory if the system has one, because the comparison isn't about the disk itself.
fn folder() -> PathBuf {
    let memory = PathBuf::from("/dev/shm");
    if memory.is_dir() { memory } else { std::env::temp_dir() }
}

fn puts_a_second(name: &str, side: fn(&Path)) -> f64 {
    let path = folder().join(format!("etcdscope-bench-{}-{name}", std::process::id()));
    let start = now_ms();
    side(&path);
    let seconds = (now_ms() - start) / 1e3;
    fs::remove_file(&path).expect("it was written");
    (TRANSACTIONS * PUTS) as f64 / seconds
}

/// Returns a row with a revision as etcd encodes it, and a value.
fn row(n: u64) -> ([u8; 16], [u8; 128]) {
    let mut key = [0; 16];
    key[..8].copy_from_slice(&n.to_be_bytes());
    (key, [n as u8; 128])
}

fn ours(path: &Path) {
    let file = File::create(path).expect("a file");
    let mut db = Db::create(false);
    for transaction in 0..TRANSACTIONS {
        let written = db.update(|tx| {
            tx.bucket(b"key", Some(FULL));
            for n in 0..PUTS {
                let (key, value) = row(transaction * PUTS + n);
                tx.put(b"key", Bytes::from(key), Bytes::from(value));
            }
        });
        let write = |(offset, data): &(u64, Bytes)| {
            (&file).seek(SeekFrom::Start(*offset))?;
            (&file).write_all(data)
        };
        written.pages.iter().try_for_each(write).expect("room");
        file.sync_data().expect("a disk");
        write(&written.meta).expect("room");
        file.sync_data().expect("a disk");
    }
}

fn redb(path: &Path) {
    let table = redb::TableDefinition::<&[u8], &[u8]>::new("key");
    let db = redb::Database::create(path).expect("a file");
    for transaction in 0..TRANSACTIONS {
        let tx = db.begin_write().expect("nobody else writes");
        {
            let mut table = tx.open_table(table).expect("a table");
            for n in 0..PUTS {
                let (key, value) = row(transaction * PUTS + n);
                table.insert(&key[..], &value[..]).expect("room");
            }
        }
        tx.commit().expect("a disk");
    }
}

fn jammdb(path: &Path) {
    let db = jammdb::DB::open(path).expect("a file");
    for transaction in 0..TRANSACTIONS {
        let tx = db.tx(true).expect("nobody else writes");
        let bucket = tx.get_or_create_bucket("key").expect("a bucket");
        for n in 0..PUTS {
            let (key, value) = row(transaction * PUTS + n);
            bucket.put(key.to_vec(), value.to_vec()).expect("room");
        }
        tx.commit().expect("a disk");
    }
}

/// Returns megabytes per second for a checksum of a whole log, and for reading the log as a start does.
fn read_a_log() -> (f64, f64) {
    let (mut disk, mut ops) = (Disk::default(), Vec::new());
    let metadata = Metadata { node_id: 1, cluster_id: 2 };
    let mut log = Wal::create(metadata, 64_000_000, &mut ops, &mut Sink::<Trace>::off());
    for index in 1..=ENTRIES {
        let data = Bytes::from([index as u8; 100]);
        let entry = Entry { term: 1, index, entry_type: EntryType::Normal, data };
        log.save(None, &[entry], false, &mut ops, &mut Sink::<Trace>::off());
        ops.drain(..).for_each(|op| disk.apply(&op));
    }
    let path = log.path().to_string();
    disk.apply(&engine::base::DiskOp::Truncate { path: path.clone(), len: log.tail_len() });
    let files = [(path.clone(), disk.read(&path))].into();
    let megabytes = log.tail_len() as f64 / 1e6;
    let a_second = |work: &dyn Fn()| {
        let rounds = (0..ROUNDS * 3).map(|_| {
            let start = now_ms();
            work();
            megabytes / ((now_ms() - start) / 1e3)
        });
        median(rounds.collect())
    };
    let bytes = disk.read(&path);
    let plain = a_second(&|| {
        black_box(crc32c(0, &black_box(bytes.clone())));
    });
    let open = a_second(&|| {
        let (_, read) = wal::open(&files, &Snapshot::default(), &mut Vec::new()).expect("a log");
        assert_eq!(read.entries.len() as u64, ENTRIES);
    });
    (plain, open)
}
