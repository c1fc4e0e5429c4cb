//! Clients that get no renewal for a whole TTL. Case 155 has the same from a real etcd.

use crate::support::typed::{after, printed};
use engine::sim::timeline::Timeline;

/// Runs c2's program behind c1's, through an outage of the majority.
fn through_outage(seed: u64, programs: [&str; 2], outage_seconds: u64) -> Timeline {
    let [first, second] = programs;
    after(&format!(
        "cluster 3 --version=3.7 --seed={seed}; run until leader; run 6s; \
         {first} --endpoints=n1; c2: {second} --endpoints=n1; \
         crash n2; crash n3; run {outage_seconds}s; restart n2; restart n3"
    ))
}

/// Returns the output of a client's first command, which has to be over.
fn end_of(timeline: &Timeline, client: u64) -> String {
    let client = timeline.world().client(client).expect("it has run a command");
    assert_eq!(client.commands().count(), 0, "c{} is still running", client.id);
    client.last_printed().expect("its output is kept").text()
}

#[test]
fn a_waiter_gives_up_its_lease_and_never_gets_the_lock() {
    for seed in 1..=5 {
        let mut timeline = through_outage(seed, ["lock kiln --ttl=5"; 2], 15);
        printed(&mut timeline, "run 25s");
        assert_eq!(printed(&mut timeline, "lease list"), "found 0 leases", "seed {seed}");
        assert_eq!(end_of(&timeline, 2), "Error: mutex: session is expired\n", "seed {seed}");
    }
}

#[test]
fn a_waiter_that_gave_up_ends_at_once_if_its_key_is_still_there_at_its_turn() {
    let mut timeline = through_outage(1, ["lock kiln --ttl=5", "lock kiln --ttl=30"], 35);
    printed(&mut timeline, "run 20s");
    let output = end_of(&timeline, 2);
    assert!(
        output.starts_with("kiln/") && output.ends_with("Error: session expired\n"),
        "{output}"
    );
}

#[test]
fn a_candidate_and_an_observer_give_up_their_leases_too() {
    for (second, has_ended) in [("elect chief bob", true), ("elect chief --listen", false)] {
        let mut timeline = through_outage(1, ["elect chief ann", second], 65);
        printed(&mut timeline, "run 80s");
        assert_eq!(printed(&mut timeline, "lease list"), "found 0 leases", "{second}");
        if has_ended {
            assert!(end_of(&timeline, 2).ends_with("Error: elect: session expired\n"));
        }
    }
}

#[test]
fn a_waiter_keeps_its_lease_through_an_outage_that_is_shorter_than_its_ttl() {
    let mut timeline = through_outage(1, ["lock kiln --ttl=30"; 2], 5);
    printed(&mut timeline, "run 60s");
    assert!(printed(&mut timeline, "lease list").starts_with("found 2 leases"));
}
