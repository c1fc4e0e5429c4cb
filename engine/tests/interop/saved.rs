//! A real etcdctl reads the file that our `snapshot save` writes, and restores a member from it.

use super::{
    disks::await_peer_ports,
    etcd::{self, Etcd, Folder},
    gateway, number,
};
use engine::{
    lab::script::{TERMINAL, run_line},
    sim::{Scenario, timeline::Timeline},
};
use std::fs;

const LINES: [&str; 10] = [
    "run until leader",
    "put color red",
    "lease grant 600",
    "txn <<<$'\n\nput color green\nput size 5\n\n'",
    "del size",
    "put empty \"\"",
    "put color blue",
    "compact 4",
    "run 1s",
    "snapshot save x.db --endpoints=n2",
];

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn a_real_etcdctl_restores_a_member_from_our_snapshot() {
    let mut timeline = Timeline::new(Scenario::new(3, number("INTEROP_SEED", 1)));
    let mut say = |line: &str| {
        let output = run_line(&mut timeline, line);
        assert!(output.ok, "{line}: {output}");
        output.to_string()
    };
    LINES.iter().for_each(|line| drop(say(line)));
    let ours = ["simple", "table", "json", "fields"].map(|format| {
        let told = say(&format!("snapshot status x.db -w {format}"));
        (format, told.split_once("\n\n").expect("a warning first").1.trim_end().to_string())
    });
    let (keys, hash) = (say("get \"\" --prefix"), say("endpoint hashkv --endpoints=n2"));
    let saved = timeline.world().client(TERMINAL).expect("it has asked").files["x.db"].clone();

    let (folder, _peers) = (Folder::new("saved"), await_peer_ports());
    let path = |name: &str| folder.path().join(name).to_string_lossy().to_string();
    fs::write(path("x.db"), &saved).expect("a folder of this test");
    for (format, told) in ours {
        let (code, out, err) =
            etcd::etcdctl_3_5(&["snapshot", "status", &path("x.db"), "-w", format]);
        assert_eq!((code, out.trim_end()), (0, told.as_str()), "{format}: {err}");
    }
    let mut etcd = restored(&folder);
    etcd.wait_until("first answer", gateway::serves);
    assert_eq!(etcd::etcdctl(etcd.port, &["get", "", "--prefix"]).trim_end(), keys.trim_end());
    let theirs = etcd::etcdctl(etcd.port, &["endpoint", "hashkv"]);
    let sum = |told: &str| told.trim_end().rsplit(", ").next().map(str::to_string);
    assert_eq!(sum(&theirs), sum(&hash));
    println!(
        "interop: {} bytes saved, four tables equal, restored with the same hash",
        saved.len()
    );
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn our_users_log_in_at_a_real_etcd_that_is_restored_from_our_snapshot() {
    let mut timeline = Timeline::new(Scenario::new(1, 1));
    let lines = "run until leader; put a 1; put b 2; user add root:r; user add ann:secret; role add app; \
        role grant-permission app read a; user grant-role ann app; auth enable; --user=root:r snapshot save x.db";
    let output = run_line(&mut timeline, lines);
    assert!(output.ok, "{output}");
    let saved = &timeline.world().client(TERMINAL).expect("it has asked").files["x.db"];
    let (folder, _peers) = (Folder::new("saved-users"), await_peer_ports());
    fs::write(folder.path().join("x.db"), saved).expect("a folder of this test");
    let mut etcd = restored(&folder);
    let get = |port, user, key| etcd::run_etcdctl(port, &["--user", user, "get", key]);
    etcd.wait_until("first login", |port| get(port, "root:r", "b").1 == "b\n2\n");
    assert_eq!(get(etcd.port, "ann:secret", "a").1, "a\n1\n");
    assert!(get(etcd.port, "ann:secret", "b").2.contains("permission denied"));
    assert!(get(etcd.port, "ann:wrong", "a").2.contains("authentication failed"));
}

/// Restores a member from the folder's `x.db`, and starts it.
fn restored(folder: &Folder) -> Etcd {
    let path = |name: &str| folder.path().join(name).to_string_lossy().to_string();
    let peer = etcd::free_url();
    let cluster = format!("n1={peer}");
    let flags = ["--initial-cluster", &cluster, "--initial-advertise-peer-urls", &peer];
    let (file, data) = (path("x.db"), path("data"));
    let restore = ["snapshot", "restore", &file, "--name", "n1", "--data-dir", &data];
    let (code, _, err) = etcd::etcdctl_3_5(&[&restore[..], &flags].concat());
    assert_eq!(code, 0, "{err}");
    Etcd::start(folder.path(), "n1", &[&flags[..], &["--listen-peer-urls", &peer]].concat())
}
