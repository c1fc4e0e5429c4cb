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
        (RESTORED, "put a X --endpoints=n1; path", "1 of 1 have confirmed it"),
        (FORCED, "put a Y --endpoints=n3; path", "2 of 3 have confirmed it"),
        (FORCED, "why n2 not-leader", "n2 follows n3"),
        (FORCED, "why", "separate clusters"),
    ] {
        let (_, output) = after(setup, lines);
        assert!(output.contains(expected), "{setup}; {lines}: {output}");
    }
}
