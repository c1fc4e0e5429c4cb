//! The timers of a process: when they end, and that they end together with their request.

use engine::{
    base::{MachineId, Time},
    etcd::{
        raft::MessageType,
        server::{LeaseGrantRequest, PutRequest, RangeRequest, Request},
    },
    sim::{Action, Due, Event, PacketKind, Peer, Scenario, World},
};

const SEED: u64 = 7;
const FOREVER: Time = Time::from_ms(60_000);
const SHORT: Time = Time::from_ms(100);

/// Returns a cluster of three with a leader, the leader, and one of the followers.
fn led() -> (World, MachineId, MachineId) {
    let (mut world, _) = World::new(&Scenario::new(3, SEED), false);
    while world.advance(Time::from_ms(5_000)).is_some() {}
    let leader = world.leader().expect("five seconds are enough for an election");
    let follower = MachineId::first(3).find(|id| *id != leader).expect("three members");
    (world, leader, follower)
}

fn act(world: &mut World, action: Action) {
    let now = world.now();
    world.act(now, action).expect("it makes sense");
}

/// Sends a request with this timeout to a member. Returns the time at which the member has received it.
fn ask(world: &mut World, member: MachineId, request: Request, patience: Time) -> Time {
    let (endpoints, timeout) = (vec![member], Some(patience));
    act(world, Action::Request { client: 1, request, endpoints, timeout });
    loop {
        let moment = world.advance(FOREVER).expect("a minute has not passed");
        if let Event::Deliver { from: Peer::Client(1), .. } = moment.event {
            return moment.at;
        }
    }
}

fn read() -> Request {
    Request::Range(RangeRequest { key: "a".into(), ..RangeRequest::default() })
}

fn put() -> Request {
    Request::Put(PutRequest { key: "a".into(), value: "1".into(), ..PutRequest::default() })
}

/// Sends a request to a follower whose messages don't reach the leader. For a read, use a short timeout, because the client would
/// otherwise retry when the member gives up.
fn unheard(request: Request, patience: Time) -> (World, MachineId, Time) {
    let (mut world, leader, follower) = led();
    act(&mut world, Action::Cut { from: Peer::Member(follower), to: Peer::Member(leader) });
    let since = ask(&mut world, follower, request, patience);
    (world, follower, since)
}

/// Returns when this member's timers end, in milliseconds after `since`.
fn ends(world: &mut World, member: MachineId, since: Time) -> Vec<u64> {
    let until = since + Time::from_ms(30_000);
    let moments = std::iter::from_fn(|| world.advance(until));
    let timers = moments.filter(|moment| moment.event == Event::Timer { member });
    timers.map(|moment| moment.at.since(since).us() / 1000).collect()
}

/// Counts the running timers, except the one with which the leader checks its members' versions.
fn timers(world: &World) -> usize {
    let due = world.queue().iter().filter(|(_, _, due)| matches!(due, Due::Timer { .. }));
    due.count() - 1
}

#[test]
fn an_unanswered_read_is_retried_every_half_second_until_its_timeout() {
    let (mut world, follower, since) = unheard(read(), SHORT);
    assert_eq!(timers(&world), 3, "to ask again, to end the round, and the client's own time");
    // the client's timer ends the read, but its round continues; 5 s and two election timeouts are 7 s
    let rounds = (1..=13).map(|n| 500 * n);
    let expected: Vec<u64> = rounds.chain([7_000]).collect();
    let [left, others @ ..] = &ends(&mut world, follower, since)[..] else { panic!("no timer") };
    assert_eq!(others, expected);
    assert!((1..=100).contains(left), "{left} ms after it came, of 100 ms after it was sent");
    assert_eq!(timers(&world), 0);
}

#[test]
fn an_unanswered_write_fails_after_the_request_timeout() {
    let (mut world, follower, since) = unheard(put(), FOREVER);
    assert_eq!(timers(&world), 1);
    assert_eq!(ends(&mut world, follower, since), [7_000]);
    let (_, told) = world.client(1).and_then(|client| client.last()).expect("it was told");
    let told = told.as_ref().expect_err("the write was never heard of").to_string();
    assert_eq!(told, "etcdserver: request timed out, possibly due to connection lost");
}

#[test]
fn an_answered_request_leaves_no_timer_and_causes_no_later_moment() {
    for request in [put(), read()] {
        let (mut world, leader, follower) = led();
        for member in [leader, follower] {
            let since = ask(&mut world, member, request.clone(), FOREVER);
            assert!(timers(&world) > 0, "{member}");
            let mut ends = ends(&mut world, member, since);
            if matches!(request, Request::Put(_)) {
                let commit = ends.remove(0);
                assert!(commit <= 200, "what was written goes to the database soon: {commit} ms");
            }
            let every_4_s = ends.windows(2).all(|pair| pair[1] - pair[0] == 4_000);
            let looks = if member == leader { 7..=8 } else { 0..=0 };
            assert!(every_4_s && looks.contains(&ends.len()), "{member}: {ends:?}");
            assert_eq!(timers(&world), 0, "{member}");
        }
    }
}

#[test]
fn timers_end_with_their_process() {
    let (mut world, follower, since) = unheard(read(), SHORT);
    // the client has given up and doesn't retry
    while world.advance(since + Time::from_ms(250)).is_some() {}
    assert_eq!(timers(&world), 2, "the round goes on");
    act(&mut world, Action::Crash { member: follower });
    act(&mut world, Action::restart(follower));
    let restarted = world.now();
    let publishes = [7_000, 14_000, 21_000, 28_000];
    assert_eq!(ends(&mut world, follower, restarted), publishes, "nobody hears its name");
}

#[test]
fn a_timer_runs_by_its_machines_clock() {
    let (mut world, follower, since) = unheard(read(), SHORT);
    while world.advance(since + Time::from_ms(1_250)).is_some() {}
    let now = world.now();
    let left = |since: Time| Time::from_ms(7_000).us() - now.since(since).us();
    act(&mut world, Action::ClockRate { member: follower, per_mille: 2000 });
    let last = ends(&mut world, follower, since).pop().expect("it gives up");
    let expected = now.since(since).us() + left(since) / 2;
    assert_eq!(last, expected / 1000, "what was left passes in half the time");
}

#[test]
fn raft_does_not_tick_while_the_leader_saves_and_keeps_one_pending_tick() {
    let (mut world, leader, _) = led();
    let (min, max) = (Time::from_ms(750), Time::from_ms(750));
    act(&mut world, Action::Fsync { member: leader, min, max });
    let asked = ask(&mut world, leader, put(), FOREVER);
    let heartbeats = |world: &World, at: Time| {
        let sent = world.packets().filter(|p| p.from == Peer::Member(leader) && p.sent == at);
        sent.filter(|p| p.kind() == PacketKind::Raft(MessageType::Heartbeat)).count()
    };
    let mut rounds = Vec::new();
    while let Some(moment) = world.advance(asked + Time::from_ms(1_000)) {
        if moment.event.member() == Some(leader) {
            let done = matches!(moment.event, Event::DiskDone { .. });
            rounds.push((done, moment.at.since(asked).us() / 1000, heartbeats(&world, moment.at)));
        }
    }
    let beating: Vec<_> = rounds.into_iter().filter(|(_, _, sent)| *sent > 0).collect();
    let [(true, 750, 2), later @ ..] = beating.as_slice() else { panic!("{beating:?}") };
    assert!(later.iter().all(|(done, ms, sent)| !done && *ms > 750 && *sent == 2), "{later:?}");
    assert!((2..=3).contains(&later.len()), "then as ever: {later:?}");
}

#[test]
fn a_leader_revokes_at_most_500_expired_leases_every_half_second() {
    let (mut world, _) = World::new(&Scenario::new(1, SEED), true);
    while world.advance(Time::from_ms(5_000)).is_some() {}
    for id in 1..=1100 {
        let request = Request::LeaseGrant(LeaseGrantRequest { id, ttl: 5 });
        act(&mut world, Action::Request { client: 1, request, endpoints: vec![], timeout: None });
    }
    let (mut times, mut counts) = (Vec::new(), Vec::new());
    while let Some(moment) = world.advance(Time::from_ms(20_000)) {
        let expired = moment.traces.iter().filter(|it| it.what.variant() == "Expired").count();
        if expired > 0 {
            times.push(moment.at);
            counts.push(expired);
        }
    }
    assert_eq!(counts, [500, 500, 100]);
    assert_eq!(times[2].since(times[0]), Time::from_ms(1000));
}
