//! The page's forecasts come true. Each is recorded in many random runs and compared with what happens later.

use engine::{
    base::{MachineId, Time},
    etcd::{
        raft::{
            self,
            trace::{Election, Role},
        },
        server::{self, trace::Fsync},
    },
    lab::insight::{
        Fact,
        fate::Fate,
        path::{begun, follow},
        why::leader::no_leader,
    },
    sim::{Event, Moment, MomentId, Nemesis, Peer, Scenario, Trace, What, timeline::Timeline},
};
use std::collections::BTreeMap;

/// Runs a cluster with faults of all kinds. `each` looks at it after every action. At the end everything is repaired, and time
/// passes.
fn wild(seed: u64, actions: usize, mut each: impl FnMut(&Timeline)) -> Timeline {
    let mut timeline =
        Timeline::new(Scenario::new(if seed.is_multiple_of(2) { 3 } else { 5 }, seed));
    let mut nemesis = Nemesis::new(seed);
    for _ in 0..actions {
        timeline.advance(timeline.now() + nemesis.pause());
        let action = nemesis.next(timeline.world());
        let _ = timeline.act(action);
        each(&timeline);
    }
    for action in Nemesis::mend(timeline.world()) {
        let _ = timeline.act(action);
    }
    timeline.advance(timeline.now() + Time::from_ms(12_000));
    timeline
}

/// If the page says "it will never be written", no member ever applies the write. If it says "it is committed", the write stays
/// as the same entry.
#[test]
fn the_reported_fate_of_a_write_never_changes() {
    let (mut lost, mut committed) = (0, 0);
    for seed in 1..=runs() {
        // a client may repeat some requests, so each claim is about the entry at that moment
        let mut claims: BTreeMap<MomentId, (Fate, Option<u64>)> = BTreeMap::new();
        let end = wild(seed, ACTIONS, |timeline| {
            for begun in begun(timeline).take(12) {
                let id = begun.id;
                let path = follow(timeline, begun);
                if let Some(fate) = path.fate().cloned()
                    && fate.may_repeat().is_some()
                {
                    claims.entry(id).or_insert((fate, path.round.proposed));
                }
            }
        });
        for (id, (claim, proposed)) in claims {
            let is = proposed.and_then(|write| end.carried_out(write));
            let place = || format!("seed {seed}, moment {id}: {claim:?}, but it is {is:?}");
            match claim {
                Fate::Committed { index } => {
                    assert_eq!(is, Some(index), "{}", place());
                    committed += 1;
                }
                _ => {
                    assert_eq!(is, None, "{}", place());
                    lost += 1;
                }
            }
        }
    }
    println!("claims that hold: {lost} lost, {committed} committed");
    assert!(
        lost >= min_claims() && committed >= min_claims(),
        "{lost} lost, {committed} committed"
    );
}

/// Returns the first time at which a member made this decision.
fn when(later: &[Moment], member: MachineId, is_it: fn(&raft::Trace) -> bool) -> Option<Time> {
    let decided = |trace: &Trace| match &trace.what {
        What::Server(server::Trace::Raft(trace_of)) => trace.member == member && is_it(trace_of),
        _ => false,
    };
    later.iter().find(|moment| moment.traces.iter().any(decided)).map(|moment| moment.at)
}

/// Returns true if a member receives a packet at this moment.
fn reaches(moment: &Moment, member: MachineId) -> bool {
    let me = Peer::Member(member);
    matches!(moment.event, Event::Deliver { to, .. } if to == me)
}

/// Returns true if the member's ticks wait for its disk or are lost.
fn held_up(moment: &Moment, member: MachineId) -> bool {
    moment.traces.iter().filter(|trace| trace.member == member).any(|trace| {
        matches!(
            trace.what,
            What::Server(server::Trace::Fsync(Fsync::TickWaits { .. } | Fsync::TickDropped { .. }))
        )
    })
}

/// Forecasts such as "it steps down in … ms" and "its timer runs out then" come true, unless something is done or a message
/// reaches the member meanwhile.
#[test]
fn step_downs_and_election_timeouts_happen_at_the_forecast_time() {
    let stepped =
        |trace: &raft::Trace| matches!(trace, raft::Trace::Role(Role::SteppedDown { .. }));
    let ran_out = |trace: &raft::Trace| {
        matches!(trace, raft::Trace::Election(Election::ElectionTimeout { .. }))
    };
    let (mut lonely, mut timers) = (0, 0);
    for seed in 1..=runs() {
        let mut places = Vec::new();
        wild(seed, ACTIONS, |timeline| {
            let facts = no_leader(timeline.world()).facts;
            let alone = facts.iter().any(|fact| matches!(fact, Fact::Lonely { ms: Some(_), .. }));
            if alone || seed % 10 == 0 && timeline.world().leader().is_none() {
                places.push((timeline.world().clone(), timeline.now(), facts));
            }
        });
        for (world, now, facts) in places {
            for fact in facts {
                let (member, ms, is_it, count): (_, _, fn(&raft::Trace) -> bool, _) = match fact {
                    Fact::Lonely { leader, ms: Some(ms), .. } => (leader, ms, stepped, &mut lonely),
                    Fact::Timer { member, ms } => (member, ms, ran_out, &mut timers),
                    _ => continue,
                };
                let Some(machine) = member.machine else { continue };
                let (mut then, end) = (world.clone(), now + Time::from_ms(ms + SLACK_MS));
                let later: Vec<Moment> = std::iter::from_fn(|| then.advance(end)).collect();
                if then.machine(machine).is_none_or(|machine| !machine.is_up()) {
                    continue; // its process has ended by itself
                }
                if later.iter().any(|moment| reaches(moment, machine) || held_up(moment, machine)) {
                    continue;
                }
                let at = when(&later, machine, is_it).map(|at| at.since(world.now()));
                let near = at.is_some_and(|at| at.us().abs_diff(ms * 1000) <= SLACK_MS * 1000);
                assert!(near, "seed {seed}, at {now:?}: {member} in {ms} ms, but {at:?}");
                *count += 1;
            }
        }
    }
    println!("forecasts that hold: {lonely} step down, {timers} timers");
    assert!(
        lonely >= min_claims() && timers >= min_claims(),
        "{lonely} step down, {timers} timers"
    );
}

const SLACK_MS: u64 = 20;
const ACTIONS: usize = 200;

fn runs() -> u64 {
    sweep::size(30, 300)
}

/// Returns how many claims of each kind those runs must have checked.
fn min_claims() -> u64 {
    sweep::size(80, 1000)
}
