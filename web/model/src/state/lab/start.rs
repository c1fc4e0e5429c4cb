//! Where a new cluster starts for the visitor.
//!
//! The first screen has an **opening**: a real run with an election and one put in its past. That
//! put is given, like a lesson's commands. It's recognised by the run alone, so it stays given
//! after a reload, in a link and among the earlier runs.

use account::survey::recent_acts;
use engine::{
    base::{MachineId, Release, Time},
    etcd::server::Request,
    lab::{
        insight::{Fact, why::leader::no_leader},
        lesson::play,
        script::Command,
    },
    sim::{
        MomentId, Scenario,
        timeline::{Act, Timeline},
    },
};

/// With this seed, the first election has a single candidate.
pub const HOME_SEED: u64 = 23;
/// By then, the members have written all their entries about themselves.
const GIVEN_AT: Time = Time::from_ms(6000);
const GIVEN_PUT: &str = "put pet cat --endpoints=n1";
/// Its member. This seed sends the visitor's first request there too, so the wire stays.
pub const GIVEN_ENDPOINT: MachineId = MachineId(1);

/// Returns the run of the first screen, once every member has stored the cat.
pub fn opening() -> Timeline {
    let mut timeline = Timeline::new(newest(5, HOME_SEED));
    timeline.advance(GIVEN_AT);
    play::run(&mut timeline, GIVEN_PUT);
    play::run(&mut timeline, "run 500ms");
    timeline
}

/// Returns the moment of the given put, if this run began as the opening.
pub fn given_put(timeline: &Timeline) -> Option<MomentId> {
    let act = timeline.acts().first().filter(|act| act.at == GIVEN_AT)?;
    let is_cat = matches!(act.action.request(), Some(Request::Put(put)) if *put.key == *b"pet" && *put.value == *b"cat");
    (is_cat && *timeline.scenario() == newest(5, HOME_SEED)).then_some(act.moment)
}

/// Returns true if a run's share text begins with that put.
pub fn has_given_put(text: &str) -> bool {
    let (cluster, put) =
        (Command::Cluster(newest(5, HOME_SEED)), format!(" {} {GIVEN_PUT}", GIVEN_AT.us()));
    let mut lines = text.lines().skip(1);
    lines.next() == Some(&cluster.to_string())
        && lines.next().is_some_and(|line| line.ends_with(&put))
}

/// Returns the visitor's last actions up to the playhead, the newest first.
pub fn own_acts(timeline: &Timeline) -> impl Iterator<Item = &Act> {
    let given = given_put(timeline);
    recent_acts(timeline).filter(move |act| Some(act.moment) != given)
}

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
