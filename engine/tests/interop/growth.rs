//! Compares the database file with that of a real etcd 3.5: it has the same length after each write, and the same pages after it
//! was written from scratch. The real etcd runs with `freelist-type=array`, with which it takes the first free pages that fit, as
//! ours does.
//!
//! A real file's growth also depends on a race. At each commit, etcd closes its old read
//! transaction in a goroutine, and doesn't wait for that (`batchTxBuffered.unsafeCommit`). If the
//! next write transaction begins first, it can't reuse the pages that this reader still sees, and
//! the file is laid out differently from then on. Ours follows the usual order.

use super::{
    etcd::{self, Etcd, Folder},
    gateway, number,
};
use engine::{
    base::MachineId,
    etcd::{
        backend::{Backend, Bucket, Db},
        bolt,
        server::{PutRequest, RangeRequest, Request},
        snap,
    },
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};
use serde_json::json;
use std::{fs, path::Path};

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn the_database_file_grows_like_a_real_one() {
    let mut timeline = Timeline::new(Scenario::new(1, number("INTEROP_SEED", 1)));
    run_ok(&mut timeline, "run until leader; run 1s");
    let mut ours = Vec::new();
    for (key, value) in writes() {
        run_ok(&mut timeline, &format!("put {key} {value}"));
        run_ok(&mut timeline, "run 300ms");
        ours.push(our_sizes(&timeline));
    }

    let starts = (1..=STARTS_MAX).find(|_| compare_growth(&ours) == Growth::Alike);
    let starts = starts.expect("every real etcd closed a reader late: the machine is too busy");
    let mut lengths = Vec::from_iter(ours.iter().map(|[length, ..]| length));
    lengths.dedup();
    assert!(lengths.len() > 1, "it has grown: {lengths:?}");
    println!("interop: {WRITES} sizes alike at start {starts}, and the file grew to {lengths:?}");
}

/// Returns keys and their values. Every fourth value fits on a page.
fn writes() -> impl Iterator<Item = (String, String)> {
    (0..WRITES).map(|n| (format!("k{n}"), "v".repeat(if n % 4 == 3 { 100 } else { 1_400_000 })))
}

#[derive(PartialEq)]
enum Growth {
    Alike,
    /// The sizes differ after etcd has itself reported a reader that was closed late.
    LostRace,
}

/// Sends the writes to a new real etcd. Fails at a difference that the race doesn't explain.
fn compare_growth(ours: &[Sizes]) -> Growth {
    let folder = Folder::new("growth");
    let mut etcd = Etcd::fresh_3_5_with(folder.path(), &IN_ORDER);
    etcd.wait_until("first answer", gateway::serves);
    let db = folder.path().join("data").join(snap::DB);

    let mut had_late_reader = false;
    for (((key, value), ours), revisions) in writes().zip(ours).zip(1..) {
        // etcd counts them right after each commit, when only the new one should be open
        had_late_reader |= gateway::metric(etcd.port, "etcd_mvcc_db_open_read_transactions") > 1;
        write_and_commit(&mut etcd, &db, &key, &value, revisions);

        let theirs = their_sizes(etcd.port, &db);
        if !are_alike(*ours, theirs) {
            assert!(had_late_reader, "{key:?}: {ours:?} here, {theirs:?} there");
            return Growth::LostRace;
        }
    }
    Growth::Alike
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

/// Puts a key and waits for its commit. The sizes can't tell, because some commits hardly change
/// them, and the next write would then join the same batch.
fn write_and_commit(etcd: &mut Etcd, db: &Path, key: &str, value: &str, revisions: usize) {
    let put = PutRequest { key: key.into(), value: value.into(), ..PutRequest::default() };
    assert!(matches!(gateway::ask(etcd.port, &Request::Put(put)), Ok(Ok(_))), "{key:?}");

    // a read would hold up the old reader during the commit, so this only looks at the file
    etcd.wait_until("commit", |_| committed_revisions(db) == Some(revisions));

    // this read waits until the commit is over, and etcd has counted its pages and readers
    let request = RangeRequest { key: key.into(), count_only: true, ..RangeRequest::default() };
    assert_eq!(gateway::range(etcd.port, request).count, 1);
}

/// Returns the number of revisions in a file, or `None` if it was read in the middle of a commit.
fn committed_revisions(db: &Path) -> Option<usize> {
    let rows = Backend::decode(&fs::read(db).expect("it is there")).ok()?;
    Some(rows.count(Bucket::Key))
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
/// How many real etcds may lose the race, which is rare unless the machine is busy.
const STARTS_MAX: usize = 30;
const WRITES: usize = 20;
/// The size of four pages.
const SPARE: u64 = 4 * 4096;
/// More keys than two transactions of a defragmentation can hold.
const KEYS: usize = 25_000;
/// etcd's `--max-txn-ops`.
const PUTS_MAX: usize = 128;
