//! Where a new cluster starts for the visitor.

use engine::{
    base::{Release, Time},
    lab::insight::{Fact, why::leader::no_leader},
    sim::{Scenario, timeline::Timeline},
};

/// Returns a cluster that the page starts by itself. Its command names the release, because in a saved run `cluster` without a
/// version means 3.5.16.
pub fn newest(members: u64, seed: u64) -> Scenario {
    Scenario { release: Release::PREFERRED, ..Scenario::new(members, seed) }
}

/// Starts a cluster shortly before its first election, because not much happens before the first election timeout.
pub fn before_first_election(scenario: Scenario) -> Timeline {
    let mut timeline = Timeline::new(scenario);
    // the timer that ends first starts the first election
    let timers = no_leader(timeline.world()).facts.into_iter().filter_map(|fact| {
        if let Fact::Timer { ms, .. } = fact { Some(Time::from_ms(ms)) } else { None }
    });
    let first = timers.min().unwrap_or_default();
    timeline.advance(first.since(LEAD));
    timeline
}

/// How long before the first election the visitor joins.
const LEAD: Time = Time::from_ms(160);

#[cfg(test)]
mod tests {
    use super::*;
    use engine::etcd::raft::Role;

    #[test]
    fn the_first_election_is_near() {
        for (seed, members) in (1..40).zip([1, 2, 3, 5, 7, 9].into_iter().cycle()) {
            let scenario = Scenario { seed, members, ..Scenario::default() };
            let mut timeline = before_first_election(scenario);
            let begun = timeline.now();
            let campaigns = |timeline: &Timeline| {
                let mut servers = timeline.world().machines().filter_map(|m| m.server.as_ref());
                servers.any(|server| server.raft().raft.role != Role::Follower)
            };
            while !campaigns(&timeline) {
                timeline.step();
            }
            // forecasts are in whole milliseconds
            let left = timeline.now().since(begun);
            assert!((LEAD..LEAD + Time::from_ms(1)).contains(&left), "{seed}: {left}");
        }
    }
}
