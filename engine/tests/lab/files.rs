//! What an operator reads on a member's machine: its database with etcdutl, and its metrics with curl.

use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

fn ok(timeline: &mut Timeline, line: &str) -> String {
    let output = run_line(timeline, line);
    assert!(output.ok, "{line}: {output}");
    output.text.to_string()
}

fn cluster() -> Timeline {
    let mut timeline = Timeline::new(Scenario::default());
    ok(
        &mut timeline,
        "cluster 1 --version=3.7; run until leader; run 5s; put a 1; put b 2; run 1s",
    );
    timeline
}

#[test]
fn etcdutl_opens_the_database_once_its_member_has_stopped() {
    let timeline = &mut cluster();
    let online = ok(timeline, "endpoint hashkv");
    let locked = run_line(timeline, "etcdutl snapshot status n1.etcd/member/snap/db");
    assert!(!locked.ok && locked.text.contains("shutdown n1"), "{locked}");
    ok(timeline, "shutdown n1");
    for dir in ["n1.etcd", "./n1.etcd/", "/root/n1.etcd", "/var/lib/etcd"] {
        let offline = ok(timeline, &format!("etcdutl hashkv {dir}/member/snap/db"));
        assert_eq!(offline.split(", ").next(), online.split(", ").nth(1), "{dir}");
    }
    assert!(run_line(timeline, "etcdutl hashkv n1.etcd").text.contains("is a folder"));
    assert!(run_line(timeline, "etcdutl hashkv n2.etcd/member/snap/db").text.contains("no such"));
    ok(timeline, "restart n1; run until leader");
    assert_eq!(ok(timeline, "get b"), "b\n2");
}

#[test]
fn a_member_starts_from_a_database_that_etcdutl_has_defragmented() {
    let timeline = &mut cluster();
    let size = |timeline: &Timeline| {
        let files = timeline.world().list_files(1);
        files.iter().find(|file| file.path.ends_with("/db")).expect("a database").allocated
    };
    ok(timeline, &format!("put big {}; run 1s; del big; put b 3", "x".repeat(50_000)));
    ok(timeline, "compaction 6 --physical; run 1s; shutdown n1");
    let before = size(timeline);
    ok(timeline, "etcdutl defrag --data-dir n1.etcd");
    assert!(size(timeline) + 50_000 < before);
    ok(timeline, "restart n1; run until leader; put c 4; run 1s; crash n1; restart n1; run 5s");
    assert_eq!(ok(timeline, "get b d"), "b\n3\nc\n4");
}

#[test]
fn a_members_database_has_no_checksum_to_restore_with() {
    let timeline = &mut cluster();
    let restore = "etcdutl snapshot restore n1.etcd/member/snap/db --data-dir=new";
    assert!(run_line(timeline, restore).text.contains("snapshot missing hash"));
    ok(timeline, &format!("{restore} --skip-hash-check"));
    let status = ok(timeline, "etcdutl snapshot status ./new/member/snap/db -w json");
    assert!(status.contains("\"revision\":3,\"totalKey\":2"), "{status}");
}

#[test]
fn metrics_have_types_and_count_what_clients_did() {
    let timeline = &mut cluster();
    let granted = ok(timeline, "lease grant 2");
    let lease = granted.split(' ').nth(1).expect("an ID");
    ok(timeline, &format!("put x 1 --lease={lease}; put y 1 --lease={lease}"));
    ok(timeline, &format!("lease keep-alive --once {lease}; run 4s"));
    ok(timeline, "get a; get z; del '' --prefix; del z; watch a --rev=1; run 1s");
    let metrics = ok(timeline, "curl -sN n1/metrics");
    for (name, kind, value) in [
        ("debugging_lease_granted_total", "counter", 1),
        ("debugging_lease_renewed_total", "counter", 1),
        ("debugging_lease_revoked_total", "counter", 1),
        ("debugging_server_lease_expired_total", "counter", 1),
        ("debugging_mvcc_events_total", "counter", 2),
        ("debugging_mvcc_keys_total", "gauge", 0),
        ("mvcc_delete_total", "counter", 4),
        ("mvcc_range_total", "counter", 2),
    ] {
        let lines = format!("# TYPE etcd_{name} {kind}\netcd_{name} {value}\n");
        assert!(metrics.contains(&lines), "{lines}in {metrics}");
    }
    assert_eq!(metrics.matches("# TYPE grpc_server_handling_seconds histogram\n").count(), 1);
}

#[test]
fn curl_refuses_a_watch_however_it_is_written() {
    let timeline = &mut cluster();
    for words in [
        "-sN n1/v3/watch -d {}",
        "--no-buffer -X POST http://localhost:2379/v3beta/watch",
        "--http1.1 -iv --url 'http://127.0.0.1:23791/v3/watch?x=1' --data-binary {}",
    ] {
        let output = run_line(timeline, &format!("curl {words}"));
        assert!(!output.ok && output.text.contains("curl can't watch here"), "{output}");
    }
}
