//! The page's explanations: each question is asked in a cluster where it comes up, and reads are followed on all their paths.

use engine::{
    base::{MachineId, Time},
    etcd::{
        raft::{self, trace::Role},
        server,
    },
    lab::{
        insight::{
            Answer, Fact, Missing, Question, answer,
            causes::causes,
            path::{Path, PathStep, StepKind, begun, follow},
            questions,
            why::{
                leader::{Standing, standing},
                voters::Half,
            },
        },
        script,
    },
    sim::{Action, Event, Moment, Scenario, Trace, What, timeline::Timeline},
};

fn led(lines: &str) -> (Timeline, MachineId) {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    run(&mut timeline, "run until leader\nrun 1s");
    let leader = timeline.world().leader().expect("one leads");
    run(&mut timeline, &lines.replace("LEADER", &leader.to_string()));
    (timeline, leader)
}

/// Runs commands, and lets 70 ms pass for each.
fn run(timeline: &mut Timeline, lines: &str) {
    for line in lines.lines() {
        let command = script::parse(line).expect(line).expect(line);
        match command.actions().as_slice() {
            [] => drop(script::run::run(timeline, &command)),
            acts => {
                for act in acts {
                    timeline.act(act.clone()).expect(line);
                }
                timeline.advance(timeline.now() + Time::from_ms(70));
            }
        }
    }
}

fn first(timeline: &Timeline, is_it: impl Fn(&Question) -> bool) -> Answer {
    let all = questions(timeline.world());
    let question = all.iter().find(|question| is_it(question)).expect("it can be asked");
    answer(timeline.world(), question)
}

#[test]
fn a_cluster_at_rest_has_no_open_questions() {
    let (timeline, _) = led("put a 1\nget a\nrun 300ms");
    assert_eq!(questions(timeline.world()), []);
}

#[test]
fn an_entry_of_an_isolated_leader_waits_for_the_unreachable_members() {
    let (timeline, leader) = led("isolate LEADER\nput a 1 --endpoints=LEADER");
    let answer = first(&timeline, |asked| matches!(asked, Question::Entry { .. }));
    assert_eq!((answer.halves.as_slice(), answer.short()), (&[Half { have: 1, of: 3 }][..], 1));
    let named = |id| timeline.world().name_at(id);
    let cut = |id| Fact::Missing { member: named(id), why: Missing::CutTo };
    let others = MachineId::first(3).filter(|id| *id != leader);
    assert!(others.map(cut).all(|fact| answer.facts.contains(&fact)), "{answer:?}");
    assert!(matches!(answer.facts[0], Fact::Lonely { ms: Some(_), .. }), "{answer:?}");
}

#[test]
fn a_read_at_an_isolated_leader_waits_for_heartbeat_responses() {
    let (timeline, leader) = led("isolate LEADER\nget a --endpoints=LEADER");
    let answer = first(&timeline, |asked| matches!(asked, Question::Read { .. }));
    let round =
        |fact: &Fact| matches!(fact, Fact::Round { leader: of, .. } if of.machine == Some(leader));
    assert!(round(&answer.facts[0]), "{answer:?}");
    assert_eq!(answer.tally.iter().filter(|(_, acked)| *acked).count(), 1);
    assert_eq!(answer.short(), 1);
}

#[test]
fn one_member_of_three_cannot_elect_a_leader() {
    let (timeline, _) = led("crash n1\ncrash n2");
    let timeline = &mut timeline.clone();
    timeline.advance(timeline.now() + Time::from_ms(4000));
    let answer = first(timeline, |asked| *asked == Question::Leader);
    assert_eq!(answer.facts[0], Fact::TooFew);
    let tally: Vec<_> = answer.tally.iter().map(|(of, there)| (of.to_string(), *there)).collect();
    assert_eq!(tally, [("n1", false), ("n2", false), ("n3", true)].map(|(of, at)| (of.into(), at)));
}

#[test]
fn an_isolated_leader_raises_a_question_about_its_quorum() {
    let (timeline, leader) = led("isolate LEADER");
    assert!(!questions(timeline.world()).contains(&Question::Leader));
    let answer = first(&timeline, |asked| *asked == Question::Quorum { leader });
    let lonely =
        |fact: &Fact| matches!(fact, Fact::Lonely { leader: of, .. } if of.machine == Some(leader));
    assert!(lonely(&answer.facts[0]), "{answer:?}");
    assert_eq!((answer.missing().len(), answer.short()), (2, 1));
    let is_cut = |fact: &Fact| matches!(fact, Fact::Missing { why: Missing::CutTo, .. });
    assert_eq!(answer.facts.iter().filter(|fact| is_cut(fact)).count(), 2, "{answer:?}");
}

#[test]
fn an_entry_of_an_older_term_waits_for_one_of_this_term() {
    // each message holds one entry, so that a quorum has the old entry before the new one
    let start = script::parse("cluster 3 --seed=1 --max-size-per-msg=1").unwrap().unwrap();
    let script::Command::Cluster(scenario) = start else { panic!("it is one") };
    let mut timeline = Timeline::new(scenario);
    run(&mut timeline, "run until leader\nrun 1s");
    let leader = timeline.world().leader().expect("one leads");
    let lacks = leader.next_of(3);
    run(&mut timeline, &format!("cut {leader} {lacks}"));
    let put = script::parse(&format!("put a 1 --endpoints={leader}")).unwrap().unwrap();
    timeline.act(put.actions().remove(0)).unwrap();
    timeline.advance(timeline.now() + Time::from_ms(68));
    run(&mut timeline, &format!("isolate {leader}"));
    let older = |fact: &Fact| matches!(fact, Fact::OlderTerm { term, now, .. } if term < now);
    let seen = (0..2000).any(|_| {
        timeline.step();
        let world = timeline.world();
        let all = questions(world);
        all.iter().any(|question| answer(world, question).facts.iter().any(older))
    });
    assert!(seen, "the next leader has the entry on a quorum and may not count it");
}

#[test]
fn no_side_of_a_three_way_partition_has_a_quorum() {
    let (mut timeline, _) = led("partition n1 | n2 | n3");
    timeline.advance(timeline.now() + Time::from_ms(4000));
    let answer = first(&timeline, |asked| *asked == Question::Leader);
    assert!(matches!(&answer.facts[0], Fact::Parted { best } if best.len() == 1), "{answer:?}");
}

/// Runs each command to its end.
fn played(timeline: &mut Timeline, lines: &str) {
    for line in lines.lines() {
        let command = script::parse(line).expect(line).expect(line);
        script::run::run(timeline, &command);
    }
}

fn newest(timeline: &Timeline) -> Path {
    follow(timeline, begun(timeline).next().expect("something was asked"))
}

fn path(lines: &str) -> Path {
    let mut timeline = Timeline::new(Scenario::new(5, 3));
    played(&mut timeline, lines);
    newest(&timeline)
}

fn kinds(path: &Path) -> Vec<&'static str> {
    let name = |step: &PathStep| match step.what {
        StepKind::Arrived { .. } => "arrived",
        StepKind::Queued { .. } => "queued",
        StepKind::Asked { .. } => "asked",
        StepKind::Forwarded { .. } => "forwarded",
        StepKind::Held { .. } => "held",
        StepKind::Noted { .. } => "noted",
        StepKind::Acknowledged { .. } => "ack",
        StepKind::Lost { .. } => "lost",
        StepKind::Confirmed { .. } => "confirmed",
        StepKind::Answered { .. } => "answered",
        StepKind::Known { .. } => "known",
        StepKind::Applied { .. } => "applied",
        StepKind::Served { .. } => "served",
        StepKind::Replied { .. } => "replied",
        StepKind::Trusted { .. } => "trusted",
        StepKind::Proposed { .. } => "proposed",
        StepKind::Appended { .. } => "appended",
        StepKind::Committed { .. } => "committed",
        StepKind::PassedOn { .. } => "passed on",
        StepKind::HandedBack { .. } => "handed back",
        _ => "other",
    };
    // the connection of a new etcdctl comes before all other steps
    let connects = |step: &&PathStep| matches!(step.what, StepKind::Connected { .. });
    path.steps.iter().filter(|step| !connects(step)).map(name).collect()
}

fn leader_of_five(seed: u64) -> MachineId {
    let mut timeline = Timeline::new(Scenario::new(5, seed));
    played(&mut timeline, "run until leader");
    timeline.world().leader().expect("one leads")
}

#[test]
fn a_read_at_a_follower_passes_through_the_leader_and_its_quorum() {
    let follower = leader_of_five(3).next_of(5);
    let lines = format!("run until leader\nrun 1s\nput a 1\nget a --endpoints={follower}");
    let path = path(&lines);
    let kinds = kinds(&path);
    let way = ["arrived", "asked", "forwarded", "noted", "ack", "ack", "confirmed"];
    assert_eq!(kinds[..way.len()], way, "{path:#?}");
    assert_eq!(kinds[way.len()..], ["answered", "known", "served", "replied"]);
    assert!(path.over && path.steps.iter().all(|step| step.since <= step.at));
    let acks = path.steps.iter().filter_map(|step| match &step.what {
        StepKind::Acknowledged { halves, .. } => Some(halves.clone()),
        _ => None,
    });
    let counted: Vec<_> = acks.flatten().map(|half| (half.have, half.of)).collect();
    assert_eq!(counted, [(2, 5), (3, 5)]);
}

#[test]
fn each_read_mode_has_its_own_steps() {
    let follower = leader_of_five(3).next_of(5);
    let way = |mode: &str| {
        let get = format!("get a --endpoints={follower}");
        kinds(&path(&format!("run until leader\nrun 1s\nreads {mode}\nput a 1\n{get}")))
    };
    let log = ["arrived", "proposed", "appended", "committed", "applied", "served", "replied"];
    assert_eq!(way("log"), log);
    let lease = ["arrived", "asked", "forwarded", "trusted", "answered", "known", "served"];
    assert_eq!(way("lease")[..7], lease);
    let forward = way("forward");
    assert_eq!(forward[..5], ["arrived", "other", "passed on", "asked", "noted"]);
    let end = ["confirmed", "known", "served", "handed back", "replied"];
    assert_eq!(forward[forward.len() - 5..], end);
}

#[test]
fn a_read_through_the_log_is_not_taken_for_another_request_that_waits_beside_it() {
    let member = leader_of_five(3).next_of(5);
    let mut timeline = Timeline::new(Scenario::new(5, 3));
    let others: Vec<_> = MachineId::first(5).filter(|id| *id != member).collect();
    played(&mut timeline, "run until leader\nrun 1s\nreads log");
    others.iter().for_each(|id| played(&mut timeline, &format!("crash {id}")));
    played(&mut timeline, "run 3s");
    run(&mut timeline, &format!("c2: put a 1 --endpoints={member}"));
    run(&mut timeline, &format!("c3: get a --endpoints={member}"));
    run(&mut timeline, &format!("c4: get b --endpoints={member}"));
    others.iter().for_each(|id| played(&mut timeline, &format!("restart {id}")));
    played(&mut timeline, "run until leader\nrun 1s");
    let served = |path: &Path| {
        path.steps.iter().find_map(|step| match step.what {
            StepKind::Served { index, .. } => Some(index),
            _ => None,
        })
    };
    let reads: Vec<Path> = begun(&timeline).take(2).map(|id| follow(&timeline, id)).collect();
    let way =
        ["arrived", "other", "proposed", "appended", "committed", "applied", "served", "replied"];
    reads.iter().for_each(|read| assert_eq!(kinds(read), way, "{read:#?}"));
    assert_eq!(served(&reads[0]), served(&reads[1]).map(|index| index + 1));
}

#[test]
fn the_path_of_a_read_finds_its_packets() {
    let follower = leader_of_five(3).next_of(5);
    let mut timeline = Timeline::new(Scenario::new(5, 3));
    let lines = format!("run until leader\nrun 1s\nget a --endpoints={follower}");
    played(&mut timeline, &lines);
    let noted =
        newest(&timeline).steps.into_iter().find(|s| matches!(s.what, StepKind::Noted { .. }));
    timeline.seek(noted.expect("it was noted").moment);
    let path = newest(&timeline);
    assert_eq!(path.packets(&timeline).len(), 4, "a heartbeat to each of four");
    assert!(path.steps.iter().any(|step| step.later), "the rest is yet to come");
}

#[test]
fn a_read_at_an_isolated_leader_never_gets_its_quorum() {
    let leader = leader_of_five(3);
    let lines = format!("run until leader\nrun 1s\nisolate {leader}");
    let mut timeline = Timeline::new(Scenario::new(5, 3));
    played(&mut timeline, &lines);
    let get = script::parse(&format!("get a --endpoints={leader}")).unwrap().unwrap();
    timeline.act(get.actions().remove(0)).unwrap();
    timeline.advance(timeline.now() + Time::from_ms(90));
    let path = newest(&timeline);
    let mut kinds = kinds(&path);
    kinds.retain(|kind| *kind != "lost");
    assert_eq!(kinds, ["arrived", "asked", "noted"]);
    assert!(!path.over);
    assert_eq!(path.steps.len(), 8, "and four heartbeats are lost: {path:#?}");
}

#[test]
fn the_standing_of_a_member_follows_its_state() {
    let (mut timeline, leader) = led("");
    let of = |timeline: &Timeline, id| standing(timeline.world(), id);
    let other = leader.next_of(3);
    assert!(matches!(of(&timeline, leader), Standing::Leads { lonely: None, .. }));
    assert!(
        matches!(of(&timeline, other), Standing::Follows { leader: of, .. } if of.machine == Some(leader))
    );
    assert_eq!(of(&timeline, MachineId(9)), Standing::Unknown);
    timeline.act(Action::Isolate { member: leader }).expect("it is there");
    assert!(matches!(of(&timeline, leader), Standing::Leads { lonely: Some(_), .. }));
    let Standing::Waits { leader: followed, answer, .. } = of(&timeline, other) else {
        panic!("its leader is cut off");
    };
    assert_eq!(followed.and_then(|of| of.machine), Some(leader), "it does not know yet");
    assert!(
        matches!(answer.facts[..], [Fact::Timer { member, .. }] if member.machine == Some(other))
    );
    timeline.act(Action::Crash { member: other }).expect("it runs");
    assert_eq!(of(&timeline, other), Standing::Down);
}

#[test]
fn an_entry_in_the_memory_of_a_member_is_not_acknowledged() {
    let (timeline, leader) =
        led("fsync n1 900ms\nfsync n2 900ms\nfsync n3 900ms\nput a 1 --endpoints=LEADER");
    let answer = first(&timeline, |asked| matches!(asked, Question::Entry { .. }));
    let named = |id| timeline.world().name_at(id);
    let fsync = |id| Fact::Missing { member: named(id), why: Missing::Fsync };
    assert!(
        MachineId::first(3).all(|id| answer.facts.contains(&fsync(id))),
        "{leader}: {answer:?}"
    );
    assert_eq!(answer.halves, [Half { have: 0, of: 3 }]);
}

/// Returns the last action in the chain of causes of the latest such decision.
fn first_cause(timeline: &Timeline, is_it: fn(&Role) -> bool) -> Option<Action> {
    let decided = |trace: &Trace| match &trace.what {
        What::Server(server::Trace::Raft(raft::Trace::Role(role))) => is_it(role),
        _ => false,
    };
    let all = timeline.moments();
    let at = all.iter().rposition(|moment| moment.traces.iter().any(decided))?;
    let chain = causes(timeline, at as u32);
    assert!(chain.iter().any(|cause| cause.silence.is_some()), "somebody lost patience: {chain:?}");
    let origin = chain.last()?.moment;
    let act = timeline.acts().iter().find(|act| act.moment == origin)?;
    Some(act.action.clone())
}

#[test]
fn an_election_is_traced_to_the_action_that_silenced_the_old_leader() {
    let elected = |role: &Role| matches!(role, Role::BecameLeader { .. });
    for action in
        ["crash LEADER", "isolate LEADER", "pause LEADER", "clock LEADER 0%", "cut LEADER"]
    {
        let (mut timeline, leader) = led("put a 1");
        let action = action.replace("cut LEADER", "partition LEADER | OTHERS");
        let others = MachineId::first(3).filter(|id| *id != leader).map(|id| id.to_string());
        let others = others.collect::<Vec<_>>().join(" ");
        run(
            &mut timeline,
            &action.replace("LEADER", &leader.to_string()).replace("OTHERS", &others),
        );
        let done = timeline.acts().last().expect("it was done").action.clone();
        timeline.advance(timeline.now() + Time::from_ms(4000));
        assert_eq!(first_cause(&timeline, elected), Some(done), "{action}");
    }
}

#[test]
fn a_step_down_is_traced_to_the_isolation_of_the_leader() {
    let (mut timeline, leader) = led("isolate LEADER");
    timeline.advance(timeline.now() + Time::from_ms(4000));
    let stepped_down = |role: &Role| matches!(role, Role::SteppedDown { .. });
    let action = Some(Action::Isolate { member: leader });
    assert_eq!(first_cause(&timeline, stepped_down), action);
}

#[test]
fn a_client_timeout_is_traced_to_the_loss_of_the_leader() {
    let (mut timeline, leader) = led("put a 1");
    let other = MachineId::first(3).find(|id| *id != leader).expect("there are three");
    run(&mut timeline, &format!("crash {leader}\nput a 2 --endpoints={other}"));
    timeline.advance(timeline.now() + Time::from_ms(6000));
    let gave_up = |moment: &Moment| matches!(moment.event, Event::Timeout { .. });
    let at = timeline.moments().iter().rposition(gave_up).expect("it does");
    let chain = causes(&timeline, at as u32);
    let lost = timeline.moment(chain[0].moment).expect("it is there");
    assert!(matches!(lost.event, Event::Lost { .. }), "{lost:?}");
}

#[test]
fn a_write_that_was_answered_has_no_fate_however_long_ago_that_was() {
    let (mut timeline, _) = led("put a 1\nrun 300ms");
    let put = |timeline: &Timeline| {
        let oldest = begun(timeline).last().expect("it can be followed");
        follow(timeline, oldest)
    };
    assert!(put(&timeline).over && put(&timeline).fate().is_none());
    // the client keeps only this many answers
    for _ in 0..200 {
        run(&mut timeline, "get a");
    }
    assert_eq!(put(&timeline).fate(), None);
}

#[test]
fn a_path_ignores_messages_with_another_entry_at_the_same_index() {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    played(&mut timeline, "run until leader\nrun 1s\nput door shut\nrun 1s\nisolate n3");
    played(&mut timeline, "request c2 put door open --endpoints=n3\nrun 3s");
    let path = newest(&timeline);
    // n1 leads the others and sends them an entry 10 of its own
    let lead = timeline.world().leader().expect("one leads beyond the cut");
    run(&mut timeline, &format!("request c3 put door ajar --endpoints={lead}"));
    timeline.advance(timeline.now() + Time::from_ms(5));
    assert!(path.packets(&timeline).is_empty());
}
