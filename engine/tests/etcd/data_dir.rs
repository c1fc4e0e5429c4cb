//! The report on a data directory says the same as the running member, and names the place of any damage.

use engine::{
    base::{Bytes, MachineId},
    etcd::{
        backend::{Backend, Bucket, schema},
        data_dir::{Files, Report, Start, for_3_4, gather},
        mvcc::{KeyValue, Revision},
        snap, wal,
    },
    lab::script::{commands::report, run_line},
    sim::{Scenario, timeline::Timeline},
};
use proptest::prelude::*;

/// Returns the disk of a member that has written its database, with its timeline.
fn member() -> (Timeline, Files) {
    let scenario = Scenario { snapshot_count: 20, catch_up_entries: 3, ..Scenario::new(3, 7) };
    let mut timeline = Timeline::new(scenario);
    run_line(&mut timeline, "run until leader; run 2s; lease grant 60");
    for round in 0..6 {
        let line = format!(
            "put /registry/pods/a {round}; put /registry/pods/b{round} long-value-{round}; put color {round}"
        );
        run_line(&mut timeline, &line);
    }
    run_line(&mut timeline, "run 1s; del /registry/pods/b0; run 20ms");
    let world = timeline.world();
    let leader = world.machine(world.leader().expect("it leads")).expect("it is there");
    let files = leader.data_dir();
    assert!(files.contains_key(snap::DB), "it has made a snapshot");
    (timeline, files)
}

#[test]
fn a_report_agrees_with_the_running_member() {
    let (timeline, files) = member();
    let world = timeline.world();
    let server = world.machine(world.leader().expect("it leads")).and_then(|m| m.server.as_ref());
    let server = server.expect("it runs");
    let report = Report::read(&files);
    let log = report.log.as_ref().expect("there is a log");
    assert_eq!(report.start, Some(Start::Whole));
    assert_eq!(
        (log.last, log.commit),
        (server.raft().raft.raft_log.last_index(), server.applied())
    );
    assert_eq!(report.snapshots.len(), 1);

    let database = report.database.clone().expect("there is one").expect("it is whole");
    assert_eq!(database.members.len(), 3);
    let hash = server.store().hash_of_rows(database.revision).hash;
    assert_eq!(database.hash, hash, "as the member itself says at that revision");
    assert_eq!(report.replayed(), Some(log.commit - database.consistent.0));
    assert!(report.replayed() > Some(0), "the newest writes are in the log only");
    let pods = database.prefixes.iter().find(|prefix| &*prefix.prefix == b"/registry/pods/");
    let pods = pods.expect("they take up most");
    assert!(pods.keys >= 3 && pods.all.rows > pods.keys, "{pods:?}");
    assert_eq!(&*database.largest[0].key, b"/registry/pods/b0");
    assert!(database.busiest[0].all.rows >= 4, "{:?}", database.busiest[0]);
    assert_eq!(database.kept.rows, database.keys, "a compaction leaves one row a key");
    let rows = server.store().rows().filter(|row| row.revision.main <= database.revision).count();
    assert_eq!(database.kept.rows + database.old.rows, rows as u64);
    let text = report::print(&report);
    for part in ["/registry/pods/", "etcd starts", "revision", "snapshots"] {
        assert!(text.contains(part), "{part} is missing:\n{text}");
    }
}

#[test]
fn a_report_names_the_damage_and_still_reads_the_rest() {
    let (_, whole) = member();
    let segment = whole.keys().find(|path| path.ends_with(".wal")).expect("a log").clone();

    let mut torn = whole.clone();
    let bytes = torn.get_mut(&segment).expect("it is there");
    let written = bytes.iter().rposition(|byte| *byte != 0).expect("records");
    bytes.truncate(written - 3);
    let report = Report::read(&torn);
    let log = report.log.expect("there is a log");
    let damage = log.segments[0].damage.as_ref().expect("it is torn");
    assert!(matches!(report.start, Some(Start::Repaired { offset, .. }) if offset == damage.0));

    let mut flipped = whole.clone();
    flipped.get_mut(&segment).expect("it is there")[70] ^= 1;
    let start = Report::read(&flipped).start;
    assert!(matches!(start, Some(Start::Refused(_))), "{start:?}");

    let mut short = whole.clone();
    short.get_mut(snap::DB).expect("it is there").truncate(9000);
    let report = Report::read(&short);
    assert!(matches!(report.database, Some(Err(_))) && report.log.is_some());
    assert!(report::print(&report).contains("cannot be read"));
    let Some(Start::Refused(why)) = report.start else { panic!("{:?}", report.start) };
    assert!(why.starts_with("failed to open database: "), "{why}");
}

/// Checks the file's lengths against those of a real 3.5.16 after the same writes.
#[test]
fn a_database_grows_by_sixteen_mebibytes_more_than_it_needs() {
    let mut timeline = Timeline::new(Scenario::new(1, 3));
    run_line(&mut timeline, "run until leader; run 1s");
    let mut lengths = vec![];
    for n in 0..18 {
        let len = if n % 4 == 3 { 100 } else { 1_400_000 };
        run_line(&mut timeline, &format!("put k{n} {}", "v".repeat(len)));
        run_line(&mut timeline, "run 300ms");
        let machine = timeline.world().machine(MachineId(1)).expect("there is one");
        lengths.push(machine.disk.len(snap::DB));
    }
    lengths.dedup();
    assert_eq!(lengths, [16_801_792, 36_413_440]);
}

#[test]
fn dropped_files_are_sorted_into_members() {
    let (_, files) = member();
    let db = files[snap::DB].clone();
    let archive =
        files.iter().map(|(path, bytes)| (format!("backup/n1.etcd/{path}"), bytes.clone()));
    let notes = ("backup/notes.txt".to_string(), b"hello".to_vec());
    let gathered = gather(archive.chain([notes]));
    assert_eq!(
        gathered.members.into_iter().collect::<Vec<_>>(),
        [("backup/n1.etcd".into(), files)]
    );
    assert_eq!(gathered.unknown, ["backup/notes.txt"]);

    // a database is recognised by its bytes, and a saved one ends with its hash
    let sum = engine::base::hash::sha256::sha256(&db);
    for (sum, agrees) in [(sum.to_vec(), Some(true)), (vec![7; 32], Some(false)), (vec![], None)] {
        let saved = [db.clone(), sum].concat();
        let gathered = gather([("monday.backup".to_string(), saved)]);
        let report = Report::read(&gathered.members[""]);
        assert_eq!(report.database.expect("it is one").expect("it is whole").sum, agrees);
        assert_eq!(report.log, None);
    }
}

/// Two members of one cluster with logs in other folders (`--wal-dir`), all in one archive.
#[test]
fn a_log_in_another_folder_is_matched_with_its_database() {
    let mut timeline = Timeline::new(Scenario::new(3, 7));
    run_line(&mut timeline, "run until leader; run 1s; put a 1; run 1s");
    let data_dir = |id| {
        let mut files = timeline.world().machine(MachineId(id)).expect("it is there").data_dir();
        // the file prepared for the next segment isn't needed
        files.retain(|path, _| !path.ends_with(".tmp"));
        files
    };
    let spread = |id: u64, logs: &str| {
        let moved = data_dir(id).into_iter().map(move |(path, bytes)| {
            let name = path.rsplit('/').next().unwrap_or_default();
            match path.starts_with(wal::DIR) {
                true => (format!("{logs}/{name}"), bytes),
                false => (format!("data/n{id}/{path}"), bytes),
            }
        });
        moved.collect::<Vec<_>>()
    };
    for spread in [vec![spread(1, "elsewhere")], vec![spread(1, "wal/n1"), spread(2, "wal/n2")]] {
        let count = spread.len();
        let found = gather(spread.concat()).members;
        assert_eq!(found.keys().collect::<Vec<_>>(), ["data/n1", "data/n2"][..count].to_vec());
        for (id, files) in (1..).zip(found.values()) {
            assert!(*files == data_dir(id), "n{id}");
        }
    }
}

#[test]
fn two_snapshots_and_a_second_download_are_found() {
    let (_, files) = member();
    let db = &files[snap::DB];
    let two = gather([("a.db".to_string(), db.clone()), ("b.db".to_string(), db.clone())]);
    assert_eq!(two.members.keys().collect::<Vec<_>>(), ["a.db", "b.db"]);
    let again = gather([("0000000000000003-00000000000000a8 (1).snap".to_string(), vec![])]);
    assert_eq!(
        again.members[""].keys().collect::<Vec<_>>(),
        ["member/snap/0000000000000003-00000000000000a8.snap"]
    );
}

#[test]
fn converting_a_disk_for_3_4_keeps_its_data_and_changes_its_version() {
    let (_, files) = member();
    let older = for_3_4(&files).expect("a whole disk");
    assert_eq!(older.keys().collect::<Vec<_>>(), files.keys().collect::<Vec<_>>());
    let [ours, theirs] = [&files, &older].map(Report::read);
    let [before, after] = [&ours, &theirs].map(|report| report.database.clone().unwrap().unwrap());
    assert_eq!(
        (before.version.as_deref(), after.version.as_deref()),
        (Some("3.5.0"), Some("3.4.0"))
    );
    assert_eq!(
        (before.hash, before.consistent, before.members),
        (after.hash, after.consistent, after.members)
    );
    assert_eq!(theirs.start, Some(Start::Whole));
    let [before, after] = [ours.log, theirs.log].map(|log| log.expect("there is a log"));
    assert_eq!((before.last, before.commit, before.node), (after.last, after.commit, after.node));
    let holds = |files: &Files, text: &[u8]| -> Vec<String> {
        let holds = |bytes: &[u8]| bytes.windows(text.len()).any(|part| part == text);
        let log = files.iter().filter(|(path, _)| **path != *snap::DB);
        log.filter(|(_, bytes)| holds(bytes)).map(|(path, _)| path.clone()).collect()
    };
    let places = holds(&files, b"3.5.0");
    assert_eq!(places.len(), 2, "the log and the snapshot: {places:?}");
    assert_eq!((holds(&older, b"3.5.0"), holds(&older, b"3.4.0")), (vec![], places));
    assert_eq!(for_3_4(&older), Ok(older), "nothing is left to do");
}

#[test]
fn converting_a_damaged_disk_for_3_4_names_the_damaged_file() {
    let (_, whole) = member();
    for path in whole.keys().filter(|path| !path.ends_with(".tmp")) {
        let mut files = whole.clone();
        let bytes = files.get_mut(path).expect("it is there");
        match *path == *snap::DB {
            true => bytes.truncate(9000),
            false => bytes[70] ^= 1,
        }
        let error = for_3_4(&files).expect_err("it is damaged");
        assert_eq!(error.path, *path, "{error}");
    }
}

/// Checks that any files get a report that can be printed.
fn survives(files: &Files) {
    if let Err(error) = for_3_4(files) {
        assert!(files.contains_key(&error.path), "{error}");
    }
    let text = report::print(&Report::read(files));
    assert!(!text.is_empty());
}

#[test]
fn a_log_gets_a_report_after_any_cut_or_flipped_bit() {
    let mut timeline = Timeline::new(Scenario::new(1, 3));
    run_line(&mut timeline, "run until leader; put a 1");
    let machine = timeline.world().machines().next().expect("there is one");
    let whole = machine.disk.read_all(wal::DIR);
    let (path, bytes) = whole.iter().next().expect("a segment");
    let with = |bytes: Vec<u8>| Files::from([(path.clone(), bytes)]);
    for len in 0..bytes.len() {
        survives(&with(bytes[..len].to_vec()));
    }

    // an odd step reaches each position within a byte
    for bit in (0..bytes.len() * 8).step_by(sweep::size(15, 1)) {
        let mut flipped = bytes.clone();
        flipped[bit / 8] ^= 1 << (bit % 8);
        survives(&with(flipped));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(400))]

    /// Flips bits that etcd's own checksums don't cover, such as most of the database, so that the damage reaches all readers.
    #[test]
    fn damaged_files_get_a_report(
        damage in prop::collection::vec((0usize..3, any::<u32>(), any::<u8>()), 1..6),
        cut in prop::option::weighted(0.2, (0usize..3, any::<u32>())),
    ) {
        let mut files = DISK.with(Clone::clone);
        let count = files.len();
        for (at, place, byte) in damage {
            let bytes = files.values_mut().nth(at % count).expect("there are some");
            let place = place as usize % bytes.len().max(1);
            bytes.get_mut(place).into_iter().for_each(|old| *old = byte);
        }
        if let Some((at, len)) = cut {
            let bytes = files.values_mut().nth(at % count).expect("there are some");
            bytes.truncate(len as usize % bytes.len().max(1));
        }
        survives(&files);
    }

    /// Reads a valid database with rows that no etcd would write.
    #[test]
    fn a_database_with_arbitrary_rows_gets_a_report(
        rows in prop::collection::vec((number(), number(), 0u8..4, [number(), number(), number(), number()]), 0..12),
        others in prop::collection::vec((0usize..10, prop::collection::vec(any::<u8>(), 1..20),
            prop::collection::vec(any::<u8>(), 0..40)), 0..6),
        compacted in number(),
    ) {
        let mut backend = Backend::default();
        for (main, sub, key, [create_revision, mod_revision, version, lease]) in rows {
            let (key, value) = (Bytes::from([key]), Bytes::from([7; 9]));
            let kv = KeyValue { key, create_revision, mod_revision, version, value, lease };
            backend.put(Bucket::Key, Revision { main, sub }.row_key(version == 0), kv.encode());
        }
        for (bucket, key, value) in others {
            backend.put(Bucket::ALL[bucket], key.into(), value.into());
        }
        schema::set_scheduled_compact(&mut backend, compacted);
        survives(&Files::from([(snap::DB.to_string(), backend.encode().to_vec())]));
    }

    #[test]
    fn a_file_of_arbitrary_bytes_gets_a_report(bytes in prop::collection::vec(any::<u8>(), 0..3000)) {
        for name in ["db", "0000000000000000-0000000000000000.wal", "0000000000000002-0000000000000005.snap"] {
            for files in gather([(name.to_string(), bytes.clone())]).members.values() {
                survives(files);
            }
        }
    }
}

/// Returns small numbers and those at the limits.
fn number() -> impl Strategy<Value = i64> {
    prop_oneof![0..9i64, any::<i64>(), Just(i64::MAX), Just(i64::MIN), Just(-1)]
}

thread_local! {
    static DISK: Files = member().1;
}
