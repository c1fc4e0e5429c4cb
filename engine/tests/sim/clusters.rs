//! After a restore or `--force-new-cluster`, machines aren't all one cluster.

use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

const RESTORED: &str = "crash n1; restart n1 --data-dir=r; run 4s";
const FORCED: &str = "isolate n1; crash n1; restart n1 --force-new-cluster; run 4s; run 4s";

/// Runs commands on three members that n3 leads, and returns what the last ones print.
fn after(setup: &str, lines: &str) -> (Timeline, String) {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    let start = "cluster 3 --version=3.7; run until leader; run 1s; put a 1
        snapshot save s.db --endpoints=n3; etcdutl snapshot restore s.db --data-dir=r";
    run_line(&mut timeline, &format!("{start}; {setup}"));
    let output = run_line(&mut timeline, lines).text.to_string();
    (timeline, output)
}

#[test]
fn machines_are_grouped_by_their_cluster_even_if_the_ids_are_equal() {
    let join = "crash n2; crash n3; heal
        member add n4 --peer-urls=http://127.0.0.1:23804 --endpoints=n1; start n4; run 1s";
    for (setup, lines, expected) in [
        ("isolate n1", "", "[[1, 2, 3]]"),
        (RESTORED, "", "[[1], [2, 3]]"),
        (RESTORED, "crash n2; restart n2 --data-dir=r", "[[1], [2], [3]]"),
        (FORCED, "crash n1; restart n1", "[[1], [2, 3]]"),
        (FORCED, join, "[[1, 4]]"),
    ] {
        let clusters = after(setup, lines).0.world().running_clusters();
        let numbers = clusters.iter().map(|it| Vec::from_iter(it.iter().map(|id| id.0)));
        assert_eq!(format!("{:?}", Vec::from_iter(numbers)), expected, "{setup}; {lines}");
    }
}

#[test]
fn stories_and_why_count_within_one_cluster() {
    for (setup, lines, expected) in [
        (RESTORED, "put a X --endpoints=n1; path", "1 of 1 has confirmed it"),
        (FORCED, "put a Y --endpoints=n3; path", "2 of 3 have confirmed it"),
        (FORCED, "why n2 not-leader", "n2 follows n3"),
        (FORCED, "why", "separate clusters"),
    ] {
        let (_, output) = after(setup, lines);
        assert!(output.contains(expected), "{setup}; {lines}: {output}");
    }
}

/// Returns the proofs of all broken promises after these commands.
fn proofs(lines: &str) -> Vec<String> {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    run_line(&mut timeline, "cluster 3 --version=3.7; run until leader; run 6s; put a 1; run 1s");
    for line in lines.split("; ") {
        run_line(&mut timeline, line);
    }
    timeline.violations().iter().map(|violation| violation.proof.to_string()).collect()
}

const JOIN: &str = "run 8s; member add n4 --peer-urls=http://127.0.0.1:23804 --endpoints=n1; \
    start n4; run 5s; put z 1 --endpoints=n4; crash n1; restart n1; run 5s";

#[test]
fn a_forced_start_reports_a_replaced_entry_once() {
    let found =
        proofs(&format!("crash leader; run 4s; crash n1; restart n1 --force-new-cluster; {JOIN}"));
    let [proof] = &found[..] else { panic!("{found:?}") };
    assert!(proof.contains("the empty entry of an election"), "{proof}");
    assert!(proof.ends_with("no key was lost"), "{proof}");
}

#[test]
fn a_forced_start_of_a_member_that_lags_reports_the_lost_writes() {
    let lag = "crash n1; put b 2; put c 3; crash n3; restart n1 --force-new-cluster";
    let found = proofs(&format!("{lag}; {JOIN}"));
    let replaced: Vec<_> = found.iter().filter(|proof| proof.contains("applied")).collect();
    let [proof] = &replaced[..] else { panic!("{found:?}") };
    assert!(proof.ends_with("the changes to keys after revision 2 were lost"), "{proof}");
    assert!(!found.iter().any(|proof| proof.contains("n4")), "{found:?}");
}

#[test]
fn a_leader_that_stops_cleanly_keeps_the_commit_index_of_its_successor() {
    for (seed, latency) in (1..=8).flat_map(|seed| [(seed, "1ms"), (seed, "14ms 22ms")]) {
        let mut timeline = Timeline::new(Scenario::default());
        let start = format!("cluster 3 --version=3.7 --seed={seed}; latency {latency}");
        run_line(
            &mut timeline,
            &format!("{start}; run until leader; run 2s; crash leader; run 5s"),
        );
        let leader = timeline.world().leader().expect("two of three elect one");
        run_line(&mut timeline, &format!("shutdown {leader}; run 1s"));

        let output = run_line(&mut timeline, &format!("restart {leader} --force-new-cluster"));
        assert!(output.text.contains("; 0 uncommitted entries"), "{start}: {output}");
        assert_eq!(timeline.violations(), [], "{start}");
    }
}

#[test]
fn a_member_starts_from_its_own_directory() {
    for dir in ["/var/lib/etcd", "/var/lib/etcd/", "n1.etcd", "./n1.etcd"] {
        let lines = format!("restart n1 --data-dir={dir}; run 2s; get a --endpoints=n1");
        let (timeline, output) = after("shutdown n1", &lines);
        assert!(output.ends_with("a\n1"), "{dir}: {output}");
        assert_eq!(timeline.world().running_clusters().len(), 1, "{dir}");
    }
}
