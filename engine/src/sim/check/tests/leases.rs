//! The observers notice a lease that ends too early, and one that doesn't end.

use super::{Checks, Property, ask, broken, others, server, world_of};
use crate::{
    base::{MachineId, Time},
    etcd::server::{LeaseGrantRequest, LeaseKeepAliveRequest, Request, Rules},
    sim::{Action, Scenario, World},
};

/// Keeps a lease of 4 s alive after 3 s, and crashes its leader at once. Returns what the observers report in the next 8 s.
fn after_an_election(lease_full_ttl: bool) -> Vec<Property> {
    let rules = Rules { lease_full_ttl, ..Rules::default() };
    let (mut world, mut checks) = world_of(&Scenario { rules, ..Scenario::new(3, 1) });
    let (leader, _) = others(&world);
    let grant = Request::LeaseGrant(LeaseGrantRequest { ttl: 4, id: 7 });
    assert_eq!(ask(&mut world, &mut checks, 1, Some(leader), grant), []);
    let mut found = pass(&mut world, &mut checks, 2_500);
    let renewal = Request::LeaseKeepAlive(LeaseKeepAliveRequest { id: 7, require_leader: false });
    found.extend(ask(&mut world, &mut checks, 2, Some(leader), renewal));
    crash(&mut world, &mut checks, leader);
    found.extend(pass(&mut world, &mut checks, 8_000));
    let machines = world.machines().filter_map(|machine| machine.server.as_ref());
    assert!(machines.map(|server| server.lessor().len()).all(|leases| leases == 0));
    found
}

fn crash(world: &mut World, checks: &mut Checks, member: MachineId) {
    let now = world.now();
    let moment = world.act(now, Action::Crash { member }).expect("it runs");
    assert_eq!(checks.observe(world, 1, &moment), []);
}

fn pass(world: &mut World, checks: &mut Checks, ms: u64) -> Vec<Property> {
    let until = world.now() + Time::from_ms(ms);
    let mut found = Vec::new();
    while let Some(moment) = world.advance(until) {
        found.extend(checks.observe(world, 1, &moment).into_iter().map(|v| v.property));
    }
    found
}

#[test]
fn a_new_leader_gives_a_lease_its_whole_time_again() {
    assert_eq!(after_an_election(true), []);
}

#[test]
fn without_that_a_lease_ends_though_it_was_kept_alive() {
    assert_eq!(after_an_election(false), [Property::Lease]);
}

#[test]
fn a_member_that_does_not_lead_any_more_must_not_end_a_lease_early() {
    let (mut world, mut checks) = world_of(&Scenario::new(3, 1));
    let (leader, follower) = others(&world);
    let grant = Request::LeaseGrant(LeaseGrantRequest { ttl: 60, id: 7 });
    assert_eq!(ask(&mut world, &mut checks, 1, Some(leader), grant), []);
    let now = world.now();
    server(&mut world, follower).pretend_to_revoke(7, now);
    assert_eq!(broken(&world, &mut checks), [Property::Lease]);
}
