//! The observers notice a watch that misses a change, or gets one twice.

use super::{Checks, Property, ask, others, put, server, world};
use crate::{
    base::{MachineId, Sink, Time},
    etcd::server::{Request, WatchCreateRequest, WatchRequest, WatchSay},
    sim::{Action, Rule, World},
};

const BROKEN: [Property; 1] = [Property::Watch];

fn watch(start_revision: i64) -> Request {
    let create =
        WatchCreateRequest { key: "a".into(), start_revision, ..WatchCreateRequest::default() };
    let says = vec![WatchSay::Create(create)];
    Request::Watch(WatchRequest { says, require_leader: false })
}

/// Watches `a` at the leader from a revision on.
fn watched(start_revision: i64, rule: bool) -> (World, Checks, MachineId) {
    let (mut world, mut checks) = world();
    let (leader, _) = others(&world);
    for value in ["2", "3"] {
        assert_eq!(ask(&mut world, &mut checks, 1, Some(leader), put("a", value)), []);
    }
    if !rule {
        let off = Action::Rule { rule: Rule::WatchCatchUp, on: false };
        let now = world.now();
        let moment = world.act(now, off).expect("a rule can be switched");
        assert_eq!(checks.observe(&world, 1, &moment), []);
    }
    assert_eq!(ask(&mut world, &mut checks, 2, Some(leader), watch(start_revision)), []);
    (world, checks, leader)
}

#[test]
fn a_watch_that_hears_everything_keeps_its_promise() {
    for start in [0, 2, 3, 9] {
        let (mut world, mut checks, leader) = watched(start, true);
        assert_eq!(ask(&mut world, &mut checks, 1, Some(leader), put("a", "4")), [], "{start}");
    }
}

#[test]
fn without_catching_up_a_watch_misses_what_was_before() {
    let (mut world, mut checks, leader) = watched(2, false);
    assert_eq!(ask(&mut world, &mut checks, 1, Some(leader), put("a", "4")), BROKEN);
}

#[test]
fn a_change_that_nobody_is_told_of_is_seen() {
    let (mut world, mut checks, leader) = watched(0, true);
    let store = server(&mut world, leader).store_mut();
    store.write(&mut Sink::off()).put(&"a".into(), &"unheard".into(), 0);
    let found = ask(&mut world, &mut checks, 1, Some(leader), put("a", "4"));
    assert!(found.contains(&Property::Watch), "{found:?}");
}

#[test]
fn a_watch_goes_on_at_another_member() {
    let (mut world, mut checks) = world();
    let (leader, follower) = others(&world);
    let request = watch(2);
    let endpoints = vec![follower, leader];
    let act = |world: &mut World, checks: &mut Checks, action: Action| {
        let now = world.now();
        let moment = world.act(now, action).expect("it makes sense");
        let mut found = checks.observe(world, 1, &moment);
        while let Some(moment) = world.advance(now + Time::from_ms(1_500)) {
            found.extend(checks.observe(world, 1, &moment));
        }
        assert_eq!(found, []);
    };
    act(&mut world, &mut checks, Action::Request { client: 2, request, endpoints, timeout: None });
    act(&mut world, &mut checks, Action::Crash { member: follower });
    for value in ["4", "5"] {
        assert_eq!(ask(&mut world, &mut checks, 1, Some(leader), put("a", value)), []);
    }
    let client = world.client(2).expect("it watches");
    let stream = client.requests.values().next().map(|waiting| &waiting.stream);
    assert_eq!(stream.map(|stream| stream.watches()[0].create.start_revision), Some(5));
}
