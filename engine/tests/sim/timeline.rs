//! A timeline restores its past, bit for bit.

use engine::{
    base::{MachineId, Time},
    etcd::server::{PutRequest, Request},
    lab::{insight::causes::causes, script::run_line},
    sim::{Action, Event, Nemesis, Scenario, timeline::Timeline},
};

fn eventful(seed: u64) -> Timeline {
    let mut timeline = Timeline::new(Scenario::new(5, seed));
    let mut nemesis = Nemesis::new(seed);
    while timeline.now() < Time::from_ms(60_000) {
        let pause = nemesis.pause();
        assert!(pause > Time(0), "time stands still at {}", timeline.now());
        timeline.advance(timeline.now() + pause);
        let action = nemesis.next(timeline.world());
        let _ = timeline.act(action);
    }
    timeline
}

fn put(value: &str) -> Action {
    let request = PutRequest { key: "a".into(), value: value.into(), ..Default::default() };
    Action::Request {
        client: 1,
        request: Request::Put(request),
        endpoints: Vec::new(),
        timeout: None,
    }
}

#[test]
fn going_back_and_forth_gives_the_same_digest() {
    let mut timeline = eventful(3);
    let head = timeline.head();
    assert!(head > 5000, "long enough for several keyframes: {head}");
    let places: Vec<u32> = (0..=10).map(|tenth| head / 10 * tenth).collect();
    let digests: Vec<u64> = places
        .iter()
        .map(|at| {
            timeline.seek(*at);
            timeline.digest()
        })
        .collect();
    for (at, digest) in places.iter().zip(&digests).rev() {
        timeline.seek(*at);
        assert_eq!(timeline.digest(), *digest, "at moment {at}");
        assert_eq!(timeline.cursor(), *at);
    }
}

#[test]
fn two_worlds_of_one_scenario_are_the_same_at_every_moment() {
    let (one, other) = (eventful(4), eventful(4));
    assert_eq!(one.moments(), other.moments());
    assert_eq!(one.digest(), other.digest());
    assert_ne!(eventful(5).digest(), one.digest());
}

#[test]
fn acting_in_the_past_drops_only_the_later_moments() {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    timeline.advance(Time::from_ms(4000));
    timeline.act(put("first")).expect("a put is always possible");
    timeline.advance(Time::from_ms(6000));
    let before: Vec<_> = timeline.moments()[..200].to_vec();
    timeline.seek(199);
    timeline.act(put("other")).expect("a put is always possible");
    assert_eq!(timeline.head(), 200);
    assert_eq!(timeline.moments()[..200], before[..]);
    assert!(matches!(timeline.moments()[200].event, Event::Act { action: 0, .. }));
    assert_eq!(timeline.acts().len(), 1);
}

#[test]
fn a_refused_action_in_the_past_drops_nothing() {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    timeline.advance(Time::from_ms(3000));
    let head = timeline.head();
    timeline.seek(50);
    let refused = timeline.act(Action::Crash { member: MachineId(9) });
    assert_eq!(
        refused.map_err(|error| error.to_string()),
        Err("there's no member n9: this cluster has n1 to n3".to_string())
    );
    assert_eq!(timeline.head(), head);
}

#[test]
fn causes_lead_back_to_the_action() {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    timeline.advance(Time::from_ms(4000));
    let action = timeline.act(put("x")).expect("a put is always possible");
    assert_eq!(action.request, Some(1));
    let action = action.moment;
    timeline.advance(Time::from_ms(5000));
    assert!(matches!(timeline.outcome(1, 1), Some(Ok(_))), "{:?}", timeline.outcome(1, 1));
    let answered = (action..=timeline.head())
        .find(|id| {
            let event = timeline.moments()[*id as usize].event;
            matches!(event, Event::Deliver { kind: engine::sim::PacketKind::Reply, .. })
        })
        .expect("an answer");
    let chain = causes(&timeline, answered);
    assert_eq!(chain.last().map(|cause| cause.moment), Some(action), "{chain:?}");
    assert!(chain.len() >= 3, "commit, acknowledgement, …, action: {chain:?}");
}

#[test]
fn samples_do_not_depend_on_a_dropped_future() {
    let run = |detour: &str| {
        let mut timeline = Timeline::new(Scenario::new(3, 7));
        timeline.advance(Time::from_ms(4000));
        assert!(run_line(&mut timeline, "put a 1; put b 2").ok);
        let here = timeline.cursor();
        assert!(run_line(&mut timeline, detour).ok);
        timeline.seek(here);
        assert!(run_line(&mut timeline, "put d 4; run 1s").ok);
        timeline.samples().to_vec()
    };
    let samples = run("version");
    assert_eq!(samples, run("put c 3; crash n1; run 30s"));
    let last = samples.last().expect("it began with one");
    let leader = last.members.values().find(|member| member.counts.commits > 0);
    let counts = leader.expect("somebody leads").counts;
    assert_eq!(counts.puts, 3);
    assert!(counts.waited > Time(0) && counts.waited < Time::from_ms(1000), "{counts:?}");
}

/// Every way to let time pass stops at the end of a full record with a message. Going back and continuing from there still works.
#[test]
fn a_full_record_stops_time_but_can_continue_from_the_past() {
    let mut timeline = Timeline::new(Scenario::new(3, 7)).with_room(2_000);
    let full = "the recording is full, with 2000 moments";
    let lines = ["run 1h", "run 1h", "step 5", "put a 1", "crash n1", "run until became-leader"];
    for line in lines {
        let output = run_line(&mut timeline, line);
        assert!(!output.ok && output.text.contains(full), "{line}: {output}");
        assert_eq!(timeline.head(), 2_000, "{line}");
    }
    let at = timeline.now();
    assert!(timeline.step_until(Time(u64::MAX)).is_none());
    assert_eq!(timeline.advance(Time::from_ms(9_999_999)), 0);
    assert_eq!(timeline.now(), at, "nothing happens, so no time passes");
    timeline.seek(1_500);
    assert!(run_line(&mut timeline, "put a 1").ok);
    assert!(timeline.head() < 2_000);
}
