//! Behaviour that changed after 3.5.16, each with the last answer before it and the first one after it.

use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

/// Runs lines on a new cluster of a version, and returns what the last one printed.
fn last(version: &str, lines: &str) -> String {
    let mut timeline = Timeline::new(Scenario::default());
    let lines =
        lines.replacen("; ", &format!(" --version={version}; run until leader; run 6s; "), 1);
    lines
        .split("; ")
        .map(|line| run_line(&mut timeline, line).to_string())
        .last()
        .unwrap_or_default()
}

#[test]
fn each_release_has_its_own_answer() {
    let full =
        "cluster 1 --quota-backend-bytes=100000; load 50/s put --keys=1 --size=10000 --for=1s";
    let nested = r#"{"success":[{"request_txn":{"success":[{"request_put":{"key":"YQ=="}}]}}]}"#;
    let forced = "cluster 3; put a 1; run 1s; crash all; restart n1 --force-new-cluster; run 8s; \
        member add n4 --peer-urls=http://127.0.0.1:23804; start n4; run 5s; get a --endpoints=n4";
    let idle = "cluster 1 --auto-compaction-mode=periodic --auto-compaction-retention=2s; put a 1; run 9s; run 9s; journal n1 compact --last=all";
    for (lines, (old, new), words) in [
        (
            &*format!("{full}; curl n1/v3/kv/txn -d '{nested}'"),
            ("3.5.16", "3.5.36"),
            "space exceeded",
        ),
        (forced, ("3.5.16", "3.5.36"), "a\n1"),
        (
            "cluster 1; role add root; role get root -w json",
            ("3.5.36", "3.6.17"),
            r#"{"permType":2,"range_end":"AA=="}"#,
        ),
        ("cluster 3; crash n3; run 12s; alerts", ("3.5.36", "3.6.17"), "etcdMembersDown (warning)"),
        (&*format!("{full}; run 3s; alerts"), ("3.5.36", "3.7.4"), "etcdDatabaseQuotaLowSpace"),
        ("cluster 1; journal n1 leader --last=all", ("3.6.17", "3.7.4"), "v3@v3.7.0/node.go"),
        (
            "cluster 3; crash n2; crash n3; member add n4 --peer-urls=http://n4:1; journal n1 rejecting",
            ("3.5.16", "3.5.36"),
            "majority peers",
        ),
    ] {
        assert!(!last(old, lines).contains(words), "{old}: {lines}");
        assert!(last(new, lines).contains(words), "{new}: {lines}: {}", last(new, lines));
    }
    let rounds = |version| last(version, idle).matches("starting auto periodic").count();
    assert!(rounds("3.7.4") <= 2 && rounds("3.5.36") > 8, "{}", last("3.7.4", idle));
}

#[test]
fn from_3_6_on_a_checkpoint_survives_a_restart() {
    let lines = "cluster 1 --experimental-enable-lease-checkpoint --snapshot-count=1; curl n1/v3/lease/grant -d '{\"TTL\":1000,\"ID\":1}'; \
        run 320s; put a 1; put a 2; put a 3; shutdown n1; run 1s; restart n1; run 3s; lease timetolive 1";
    assert!(
        last("3.5.36", lines).contains("remaining(99")
            && last("3.7.4", lines).contains("remaining(69")
    );
    let alone = last(
        "3.7.4",
        "cluster 1; restart n1 --feature-gates=LeaseCheckpointPersist=true; run 1s; journal n1 verify",
    );
    assert!(alone.contains("requires enabling feature gate LeaseCheckpoint"), "{alone}");
}

#[test]
fn mistakes_of_a_client_fail_on_every_release() {
    for version in ["3.5.16", "3.7.4"] {
        assert!(
            last(version, "cluster 1; ETCDCTL_WATCH_KEY=k1 etcdctl watch k3")
                .contains("conflicting environment key")
        );
        assert!(
            last(version, "cluster 1; etcdctl put x 7 --endpoints=nowhere:1")
                .contains("deadline exceeded")
        );
    }
}

#[test]
fn a_stale_read_is_not_linearizable_behind_a_lease_or_a_prefix() {
    let lease = "curl n3/v3/lease/grant -d '{\"TTL\":1000,\"ID\":1}'; put a 1 --lease=1 --endpoints=n3; get a";
    for lines in [lease, "put a 1 --endpoints=n3; get a --prefix"] {
        let said = last(
            "3.7.4",
            &format!(
                "cluster 3; isolate n1; run 5s; {lines} --consistency=s --endpoints=n1; history"
            ),
        );
        assert!(said.contains("not linearizable"), "{lines}: {said}");
    }
    let expired = "cluster 3; curl n3/v3/lease/grant -d '{\"TTL\":2,\"ID\":1}'; put a 1 --lease=1; run 5s; get a --prefix; history";
    assert!(!last("3.7.4", expired).contains("not linearizable"));
}
