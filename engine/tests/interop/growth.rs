//! Compares the database file with that of a real etcd 3.5: it has the same length after each write, and the same pages after it
//! was written from scratch. The real etcd runs with `freelist-type=array`, with which it takes the first free pages that fit, as
//! ours does.

use super::{
    etcd::{self, Etcd, Folder, PATIENCE},
    gateway, number,
};
use engine::{
    base::MachineId,
    etcd::{
        backend::{Backend, Bucket, Db},
        bolt,
        server::{PutRequest, Request},
        snap,
    },
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};
use serde_json::json;
use std::{
    fs,
    path::Path,
    thread,
    time::{Duration, Instant},
};

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn the_database_file_grows_like_a_real_one() {
    let folder = Folder::new("growth");
    let mut etcd = Etcd::fresh_3_5_with(folder.path(), &IN_ORDER);
    etcd.wait_until("first answer", gateway::serves);
    let mut timeline = Timeline::new(Scenario::new(1, number("INTEROP_SEED", 1)));
    run_ok(&mut timeline, "run until leader; run 1s");
    let db = folder.path().join("data").join(snap::DB);
    let mut lengths = Vec::new();
    for n in 0..WRITES {
        // every fourth value fits on a page
        let (key, len) = (format!("k{n}"), if n % 4 == 3 { 100 } else { 1_400_000 });
        let value = "v".repeat(len);
        run_ok(&mut timeline, &format!("put {key} {value}"));
        run_ok(&mut timeline, "run 300ms");
        let ours = our_sizes(&timeline);
        let (key, value) = (key.as_str().into(), value.as_str().into());
        let put = PutRequest { key, value, ..PutRequest::default() };
        lengths.push(write(etcd.port, &db, put, ours)[0]);
    }
    lengths.dedup();
    assert!(lengths.len() > 1, "it has grown: {lengths:?}");
    println!("interop: {WRITES} sizes of the database alike, whose file grew to {lengths:?}");
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn a_defragmented_database_has_the_pages_of_a_real_one() {
    let folder = Folder::new("defragmented");
    let mut etcd = Etcd::fresh_3_5_with(folder.path(), &IN_ORDER);
    etcd.wait_until("first answer", gateway::serves);
    for first in (0..KEYS).step_by(PUTS_MAX) {
        let put = |n: usize| {
            let (key, value) = (format!("/registry/{n:06}"), "v".repeat(n % 90));
            let put = PutRequest {
                key: key.as_str().into(),
                value: value.as_str().into(),
                ..PutRequest::default()
            };
            json!({ "requestPut": gateway::body(&put) })
        };
        let puts: Vec<_> = (first..KEYS.min(first + PUTS_MAX)).map(put).collect();
        let (status, answer) =
            gateway::post(etcd.port, "/v3/kv/txn", &json!({ "success": puts })).expect("an answer");
        assert_eq!(status, 200, "{answer}");
    }
    etcd::etcdctl(etcd.port, &["defrag"]);
    etcd.stop();
    let theirs = fs::read(folder.path().join("data").join(snap::DB)).expect("its database");
    let rows = Backend::decode(&theirs).expect("it is whole");
    assert!(rows.count(Bucket::Key) == KEYS);
    let (copy, _) = rows.copy_to_new_file();
    let ours = copy.new_file();
    assert_eq!((copy.file_len(), copy.txid()), (theirs.len() as u64, txid(&theirs)));
    let [our_map, their_map] =
        [&ours, &theirs].map(|file| Db::open(file, false).expect("it is whole").0.map());
    for (n, (ours, theirs)) in our_map.iter().zip(&their_map).enumerate() {
        assert_eq!(ours, theirs, "page {n} of {} and {}", our_map.len(), their_map.len());
    }
    assert_eq!(our_map.len(), their_map.len());
    for (n, (ours, theirs)) in ours.chunks(4096).zip(theirs.chunks(4096)).enumerate() {
        assert!(ours == theirs, "page {n}: {:?}", their_map[n]);
    }
    println!(
        "interop: {KEYS} keys defragmented, all {} pages and {} bytes are those of a real one",
        our_map.len(),
        theirs.len()
    );
}

fn run_ok(timeline: &mut Timeline, line: &str) {
    let output = run_line(timeline, line);
    assert!(output.ok, "{output}");
}

/// The length of the file, the size that the member reports, and how much of it is in use.
type Sizes = [u64; 3];

fn our_sizes(timeline: &Timeline) -> Sizes {
    let machine = timeline.world().machine(MachineId(1)).expect("a member");
    let (size, in_use) = machine.server.as_ref().expect("it runs").store().backend().sizes();
    [machine.disk.len(snap::DB), size, in_use]
}

fn their_sizes(port: u16, db: &Path) -> Sizes {
    let (_, status) = gateway::post(port, "/v3/maintenance/status", &json!({})).expect("an answer");
    let told = |name: &str| gateway::number(&status[name]) as u64;
    [fs::metadata(db).expect("it is there").len(), told("dbSize"), told("dbSizeInUse")]
}

/// Puts a key, and returns the sizes once the real etcd has committed it.
fn write(port: u16, db: &Path, put: PutRequest, ours: Sizes) -> Sizes {
    let key = put.key.clone();
    assert!(matches!(gateway::ask(port, &Request::Put(put)), Ok(Ok(_))), "{key:?}");
    let start = Instant::now();
    loop {
        let theirs = their_sizes(port, db);
        if are_alike(ours, theirs) {
            return theirs;
        }
        assert!(start.elapsed() < PATIENCE, "{key:?}: {ours:?} here, {theirs:?} there");
        thread::sleep(Duration::from_millis(20));
    }
}

/// Compares the sizes. The speed of the disk decides how many transactions the real etcd makes at its start. They leave a few
/// free pages, so the file may be longer by those.
fn are_alike(ours: Sizes, theirs: Sizes) -> bool {
    let [len, size, in_use] = [0, 1, 2].map(|at| ours[at].abs_diff(theirs[at]));
    [len, size, in_use].iter().all(|apart| *apart <= SPARE)
}

/// Returns the ID of the last transaction in a file.
fn txid(file: &[u8]) -> u64 {
    bolt::metas(file).into_iter().flatten().map(|meta| meta.txid).max().expect("a meta page")
}

const IN_ORDER: [&str; 1] = ["--backend-bbolt-freelist-type=array"];
const WRITES: usize = 20;
/// The size of four pages.
const SPARE: u64 = 4 * 4096;
/// More keys than two transactions of a defragmentation can hold.
const KEYS: usize = 25_000;
/// etcd's `--max-txn-ops`.
const PUTS_MAX: usize = 128;
