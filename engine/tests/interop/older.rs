//! An etcd 3.4 starts from the disk of a member of ours that was converted for it, and has the same keys with the same hash.

use super::{
    disks::{await_peer_ports, keeps_running},
    etcd::{self, Etcd, Folder},
    gateway, number,
};
use engine::{
    base::MachineId,
    etcd::{
        data_dir::{Files, Report, for_3_4},
        snap, wal,
    },
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};
use serde_json::{Value, json};
use std::{fs, path::Path};

/// Writes of every kind. They're repeated until the log has been cut and begins after a snapshot.
const ROUND: [&str; 7] = [
    "put color red",
    "put /a/one 1",
    "txn <<<$'\n\nput color green\nput /a/two 2\n\n'",
    "del /a/one",
    "put empty \"\"",
    "put color blue",
    "put \"/a/long\" aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa",
];

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn an_etcd_3_4_starts_from_a_disk_that_was_converted_for_it() {
    let seed = number("INTEROP_SEED", 1);
    let (small, all) = (Scenario::new(1, seed), Scenario::new(3, seed));
    let (small, all) = (
        Scenario { snapshot_count: 20, catch_up_entries: 3, segment_bytes: 3_000, ..small },
        Scenario { snapshot_count: 1_000, segment_bytes: 3_000, ..all },
    );
    let _peers = await_peer_ports();
    for (name, scenario) in [("snapshot", small), ("log", all)] {
        let (files, keys, hash) = session(scenario);
        let log = Report::read(&files).log.expect("there is a log");
        assert!(log.segments.len() > 1, "{name}: {:?}", log.segments);
        let folder = Folder::new(&format!("older-{name}"));
        write(&folder, &for_3_4(&files).unwrap_or_else(|error| panic!("{error}")));
        let mut etcd = Etcd::start_3_4(folder.path(), &["--force-new-cluster"]);
        etcd.wait_until("first answer", gateway::serves);
        let printed = etcd::etcdctl(etcd.port, &["get", "--prefix", "", "-w", "json"]);
        let theirs: Value = serde_json::from_str(&printed).expect("JSON");
        for part in ["/kvs", "/count", "/header/revision", "/header/member_id"] {
            assert_eq!(theirs.pointer(part), keys.pointer(part), "{name}: {part}");
        }
        let told = etcd::etcdctl(etcd.port, &["endpoint", "hashkv"]);
        assert_eq!(sum(&told), hash, "{name}");
        keeps_running(etcd.port, keys["header"]["revision"].as_i64().expect("a number"));
        println!(
            "interop: a 3.4 goes on from our {name}, {} segments, hash {hash}",
            log.segments.len()
        );
    }
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn an_etcd_3_4_starts_from_the_converted_disk_of_a_real_3_5() {
    let folder = Folder::new("older-real");
    let mut etcd = Etcd::fresh_3_5_with(folder.path(), &["--snapshot-count", "10"]);
    etcd.wait_until("first answer", gateway::serves);
    let words = |line: &'static str| -> Vec<&str> { line.split(' ').collect() };
    for line in ["put a 1", "put b 2", "del a", "lease grant 600", "put a 3", "compaction 3"] {
        (0..if line == "put a 3" { 12 } else { 1 })
            .for_each(|_| drop(etcd::etcdctl(etcd.port, &words(line))));
    }
    let told = |port| {
        ["get --prefix a -w json", "endpoint hashkv"].map(|line| etcd::etcdctl(port, &words(line)))
    };
    let before = told(etcd.port);
    // this request only reads, but it's still in the log and not yet in the database, and a 3.4 exits when it finds it there
    let (status, answer) =
        gateway::post(etcd.port, "/v3/auth/status", &json!({})).expect("an answer");
    assert_eq!(status, 200, "{answer}");
    etcd.stop();
    let data = folder.path().join("data");
    let files = read(&data);
    assert!(files.keys().any(|path| path.ends_with(".snap")), "{:?}", files.keys());
    fs::remove_dir_all(&data).expect("a folder of this test");
    write(&folder, &for_3_4(&files).unwrap_or_else(|error| panic!("{error}")));
    let mut etcd = Etcd::start_3_4(folder.path(), &["--force-new-cluster"]);
    etcd.wait_until("first answer", gateway::serves);
    // the term and the port are different
    let same = |[keys, hash]: [String; 2]| {
        let keys: Value = serde_json::from_str(&keys).expect("JSON");
        let revision = keys["header"]["revision"].clone();
        (keys["kvs"].clone(), revision, sum(&hash))
    };
    assert_eq!(same(told(etcd.port)), same(before));
    println!("interop: a 3.4 goes on where a real 3.5 has ended");
}

/// Returns the disk of the first member after a session, with its keys and their hash.
fn session(scenario: Scenario) -> (Files, Value, String) {
    let mut timeline = Timeline::new(scenario);
    let mut say = |line: &str| {
        let output = run_line(&mut timeline, line);
        assert!(output.ok, "{line}: {output}");
        output.to_string()
    };
    say("run until leader");
    say("lease grant 600");
    (0..8).for_each(|_| ROUND.iter().for_each(|line| drop(say(line))));
    say("compact 20");
    ROUND.iter().for_each(|line| drop(say(line)));
    say("run 2s");
    let keys = say("get --prefix \"\" -w json --endpoints=n1");
    let hash = sum(&say("endpoint hashkv --endpoints=n1"));
    let machine = timeline.world().machine(MachineId(1)).expect("a member");
    let keys = serde_json::from_str(&keys).unwrap_or_else(|error| panic!("{error}: {keys}"));
    (machine.disk.read_all("member/"), keys, hash)
}

fn sum(told: &str) -> String {
    told.trim_end().rsplit(", ").next().unwrap_or_default().to_string()
}

fn read(data: &Path) -> Files {
    let mut files = Files::new();
    for folder in [wal::DIR, snap::DIR] {
        for file in fs::read_dir(data.join(folder)).expect("a data directory").flatten() {
            let name = file.file_name().to_string_lossy().into_owned();
            files.insert(format!("{folder}{name}"), fs::read(file.path()).expect("a file"));
        }
    }
    files
}

fn write(folder: &Folder, files: &Files) {
    for (path, bytes) in files {
        let path = folder.path().join("data").join(path);
        let parent = path.parent().expect("a file is in a folder");
        fs::create_dir_all(parent)
            .and_then(|()| fs::write(&path, bytes))
            .expect("a folder of this test");
    }
}
