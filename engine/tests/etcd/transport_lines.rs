//! What the transport logs when a peer stops, comes back or stays away. The prober's intervals are those in etcd's source.

use engine::{
    base::MachineId,
    lab::{
        insight::journal::{self, Setting},
        script::run_line,
    },
    sim::{Scenario, timeline::Timeline},
};

/// Types lines in a cluster that n1 leads, from its tenth second on.
fn after(lines: &str) -> Timeline {
    let mut timeline = Timeline::new(Scenario::default());
    assert!(run_line(&mut timeline, "cluster 3 --seed=7; run 10s").ok);
    assert_eq!(timeline.world().leader(), Some(MachineId(1)));
    assert!(run_line(&mut timeline, lines).ok, "{lines}");
    timeline
}

/// Returns the second of each line of a member whose message begins with `start`.
fn seconds(timeline: &Timeline, member: u64, start: &str) -> Vec<u64> {
    let setting = Setting::new(timeline.world());
    let mut found = Vec::new();
    for (at, moment) in timeline.moments().iter().enumerate() {
        let lines = journal::lines(&setting, at as u32, moment).into_iter();
        let own =
            lines.filter(|it| it.member == MachineId(member) && it.said.msg.starts_with(start));
        found.extend(own.map(|_| moment.at.us() / 1_000_000));
    }
    found
}

const PROBER: &str = "prober detected unhealthy status";
const CLOSED: &str = "closed TCP streaming connection";

#[test]
fn the_prober_warns_at_its_next_probe_and_then_every_five_seconds() {
    for fault in ["crash n3", "isolate n3", "pause n3"] {
        let timeline = after(&format!("{fault}; run 38s"));
        assert_eq!(seconds(&timeline, 1, PROBER), [35, 35, 40, 40, 45, 45], "{fault}");
    }
}

#[test]
fn the_prober_is_quiet_once_the_peer_is_back() {
    let quick = after("crash n3; run 3s; restart n3; run 60s");
    assert!(seconds(&quick, 1, PROBER).is_empty());
    let slow = after("crash n3; run 28s; restart n3; run 60s");
    assert_eq!(seconds(&slow, 1, PROBER), [35, 35]);
}

#[test]
fn only_a_follower_still_has_the_old_streams_of_a_peer_that_restarts_at_once() {
    let quick = after("crash n3; run 1s; restart n3; run 1s");
    assert_eq!(seconds(&quick, 2, CLOSED), [11, 11]);
    assert!(seconds(&quick, 1, CLOSED).is_empty());
    let slow = after("crash n3; run 4s; restart n3; run 1s");
    assert!(seconds(&slow, 2, CLOSED).is_empty());
}

#[test]
fn a_clean_stop_breaks_the_streams_of_connected_peers() {
    for (lines, connected) in
        [("shutdown n2; run 1s", 2), ("crash n3; run 5s; shutdown n2; run 1s", 1)]
    {
        let timeline = after(lines);
        assert_eq!(seconds(&timeline, 2, "stopped remote peer").len(), 2);
        assert_eq!(seconds(&timeline, 2, "failed to find remote peer").len(), connected);
        // a peer that has crashed became inactive before
        assert_eq!(seconds(&timeline, 2, "peer became inactive").len(), 2);
    }
}
