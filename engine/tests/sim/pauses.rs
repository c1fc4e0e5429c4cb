//! What a member does with the input that has piled up while it was paused.

use crate::support::typed::{after, printed};

/// Returns the value after a follower has forwarded `on` to a frozen leader, and a later write was confirmed by the next leader.
fn value_after_waking(seed: u64) -> String {
    let mut timeline =
        after(&format!("cluster 3 --version=3.7 --seed={seed}; run until leader; run 6s"));
    let leader = timeline.world().leader().expect("there is one");
    let at_follower = format!("--endpoints={}", leader.next_of(3));
    let late = format!("pause {leader}; put lamp on {at_follower} --command-timeout=20s");
    assert!(printed(&mut timeline, &late).contains("request timed out"));
    assert_eq!(printed(&mut timeline, &format!("put lamp newer {at_follower}")), "OK");
    printed(&mut timeline, &format!("resume {leader}; run 3s"));
    let value = printed(&mut timeline, "get lamp --print-value-only");
    assert!(timeline.violations().is_empty(), "{:?}", timeline.violations());
    value
}

/// It's a race in etcd too, which the late write wins in most runs.
#[test]
fn a_write_that_waited_at_a_frozen_leader_often_comes_back() {
    let values: Vec<String> = (1..=20).map(value_after_waking).collect();
    let count = |value: &str| values.iter().filter(|it| *it == value).count();
    assert_eq!(count("on") + count("newer"), values.len(), "{values:?}");
    assert!(count("on") > count("newer") && count("newer") > 0, "{values:?}");
}
