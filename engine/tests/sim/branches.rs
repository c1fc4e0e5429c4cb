//! Branches, two runs side by side, and breakpoints.

use engine::{
    base::{Rng, Time},
    lab::{
        insight::difference::MILESTONES,
        script::{
            Other, Session, Twin, parse,
            run::run_in,
            run_line,
            share::{self, open},
        },
    },
    sim::{Nemesis, Scenario, What, timeline::Timeline},
};

fn after(lines: &str) -> Timeline {
    let mut timeline = Timeline::new(Scenario::new(3, 7));
    let output = run_line(&mut timeline, &format!("run until leader; run 1s; {lines}"));
    assert!(output.ok, "{output}");
    timeline
}

/// Returns the same run, played from its share text without ever going back.
fn straight(timeline: &Timeline) -> Timeline {
    let text = open::write(timeline).expect("it has no files");
    let mut opening = open::Opening::new(share::from_text(&text).expect("it was just written"));
    while !opening.replay(1000).expect("it fits") {}
    opening.finish().0
}

/// Returns a run with many branches. Some leave at the time of another action, or between two moments of one time.
fn bushy(seed: u64) -> Timeline {
    let mut timeline = Timeline::new(Scenario::new(3, seed));
    let (mut rng, mut nemesis) = (Rng::stream(seed, "bushy", 0), Nemesis::new(seed));
    for _ in 0..20 {
        timeline.switch(rng.below(timeline.branches().len() as u64) as usize);
        let acts = timeline.acts();
        let near_act = acts
            .get(rng.below(2 * acts.len() as u64 + 1) as usize)
            .map(|act| act.moment - rng.below(2) as u32);
        timeline.seek(near_act.unwrap_or(rng.below(u64::from(timeline.head()) + 1) as u32));
        for _ in 0..4 {
            let _ = timeline.act(nemesis.next(timeline.world()));
            if rng.chance(600) {
                timeline.advance(timeline.now() + nemesis.pause());
            }
        }
    }
    timeline.switch(rng.below(timeline.branches().len() as u64) as usize);
    timeline.seek(timeline.head() / 2);
    timeline
}

fn opened(text: &str) -> (Timeline, open::Drift) {
    let mut opening = open::Opening::parse(text).expect(text);
    while !opening.replay(100).expect(text) {}
    opening.finish()
}

#[test]
fn a_share_text_has_every_branch() {
    for seed in 0..12 {
        let mut ours = bushy(seed);
        let text = open::write(&ours).expect("it has no files");
        let (mut theirs, drift) = opened(&text);
        assert_eq!(drift, open::Drift::default(), "{text}");
        assert_eq!((ours.branch(), ours.cursor()), (theirs.branch(), theirs.cursor()));
        assert!(ours.branches().len() > 8 && ours.branches().len() == theirs.branches().len());
        for (at, (one, other)) in ours.branches().iter().zip(theirs.branches()).enumerate() {
            assert_eq!((&one.origin, one.head), (&other.origin, other.head), "{text}");
            for timeline in [&mut ours, &mut theirs] {
                timeline.switch(at);
                timeline.seek(timeline.head());
            }
            assert_eq!((ours.acts(), ours.digest()), (theirs.acts(), theirs.digest()), "{text}");
        }
    }
}

#[test]
fn shared_branches_still_open_after_a_change_of_the_engine() {
    for seed in 0..12 {
        let ours = bushy(seed);
        let mut tree = share::SharedTree::from_text(&open::write(&ours).expect("it has no files"))
            .expect("it's whole");
        tree.scenario.timings.fsync = (Time::from_ms(9), Time::from_ms(14));
        let (mut theirs, drift) = opened(&tree.to_text());
        assert!(drift.is_elsewhere);
        assert_eq!(
            theirs.acts_in_all() + drift.skipped.len(),
            ours.acts_in_all(),
            "none is lost without a word"
        );
        for at in 0..theirs.branches().len() {
            theirs.switch(at);
            theirs.seek(theirs.head());
            assert_eq!(theirs.digest(), straight(&theirs).digest(), "seed {seed}, branch {at}");
        }
    }
}

#[test]
fn seeking_branching_and_running_on_gives_the_digest_of_the_straight_run() {
    // with the small room, most records are thinned out and have to be replayed
    for (seed, room) in [(1, 1_000_000), (2, 1_000_000), (3, 16_000), (4, 16_000)] {
        let mut timeline = Timeline::new(Scenario::new(3, seed)).with_room(room);
        let (mut rng, mut nemesis) = (Rng::stream(seed, "branches", 0), Nemesis::new(seed));
        let mut left = vec![None];
        for _ in 0..24 {
            if rng.chance(600) {
                timeline.seek(rng.below(u64::from(timeline.head()) + 1) as u32);
            }
            for _ in 0..12 {
                let _ = timeline.act(nemesis.next(timeline.world()));
                timeline.advance(timeline.now() + nemesis.pause() + nemesis.pause());
            }
            timeline.seek(timeline.head());
            left.resize(timeline.branches().len(), None);
            left[timeline.branch()] = Some((timeline.acts().to_vec(), timeline.digest()));
            timeline.switch(rng.below(left.len() as u64) as usize);
            if let Some(before) = &left[timeline.branch()] {
                assert_eq!(
                    &(timeline.acts().to_vec(), timeline.digest()),
                    before,
                    "a branch is as it was left"
                );
            }
            let other = straight(&timeline);
            assert_eq!(timeline.digest(), other.digest(), "seed {seed}");
            assert_eq!(
                (timeline.head(), timeline.samples().len()),
                (other.head(), other.samples().len())
            );
            timeline
                .moments()
                .iter()
                .zip(other.moments())
                .for_each(|(ours, theirs)| assert_eq!(ours, theirs));
            timeline
                .samples()
                .iter()
                .zip(other.samples())
                .for_each(|(ours, theirs)| assert_eq!(ours, theirs));
            assert_eq!(
                (timeline.violations(), timeline.operations(&"a".into())),
                (other.violations(), other.operations(&"a".into()))
            );
            assert!(timeline.moments_set_aside() <= room as usize / 4);
        }
        assert!(left.len() > 8 && timeline.moments_set_aside() > 0);
    }
}

#[test]
fn branches_are_named_after_their_first_action_and_hang_where_they_fork() {
    let mut timeline = after(
        "put a 1; run 1s; seek 2000ms; crash n2; run 1s; seek 2500ms; crash n3; seek 1800ms; isolate n1",
    );
    let listed = run_line(&mut timeline, "branches").to_string();
    let rows: Vec<String> = listed
        .lines()
        .skip(1)
        .map(|row| row.split_whitespace().collect::<Vec<_>>().join(" "))
        .collect();
    let begins = [
        "1 the first run",
        "2 crash n2 1 at 2000ms",
        "3 crash n3 2 at 2500ms",
        "* 4 isolate n1 1 at 1800ms",
    ];
    assert!(
        rows.len() == 4 && rows.iter().zip(begins).all(|(row, begin)| row.starts_with(begin)),
        "{listed}"
    );
    assert!(
        run_line(
            &mut timeline,
            "branch 1; expect key a = 1; branch 2; expect role n2 down; expect key a gone"
        )
        .ok
    );
    assert_eq!(
        run_line(&mut timeline, "branch 5").text,
        "Error: there's no branch 5; branches lists them"
    );
}

#[test]
fn a_violation_on_another_branch_is_not_reported_again() {
    let mut timeline = after("rule check-quorum off; isolate n1").with_room(2_000);
    assert!(!run_line(&mut timeline, "run 5s").ok);
    run_line(&mut timeline, "run 5s; seek 10; put a 1");
    assert_eq!(timeline.moments_set_aside(), 0, "the first branch has to be replayed");
    assert!(run_line(&mut timeline, "expect kept; branch 1; expect broken").ok);
}

#[test]
fn the_first_difference_is_the_decision_that_the_rule_makes() {
    let mut timeline = after("cut n2 -> n1; cut n3 -> n1; run 5s");
    let mut compare =
        |flags: &str| run_line(&mut timeline, &format!("compare {flags}")).to_string();
    let without = compare("--check-quorum=false");
    assert!(
        without.contains("only in this run: n1:") && without.contains("stepped down"),
        "{without}"
    );
    assert!(compare("--lock-fencing=false").starts_with("no difference up to "));
    assert!(compare("--latency=200ms..300ms").starts_with("first difference"));
    assert!(MILESTONES.iter().all(|name| What::VARIANTS.contains(name)));
}

#[test]
fn a_twin_keeps_step_and_repeats_your_actions() {
    let mut main = after("put a 1");
    let mut twin = Twin::new(&main, Other::Flags(vec!["--version=3.6".into()])).expect("a twin");
    for lines in ["put a 2; run 1s", "seek 2s", "crash n2; run 300ms", "branch 1"] {
        run_line(&mut main, lines);
        twin.follow(&main);
        let actions = |run: &Timeline| {
            run.acts().iter().map(|act| (act.at, act.action.clone())).collect::<Vec<_>>()
        };
        assert_eq!(
            (twin.timeline.now(), actions(&twin.timeline)),
            (main.now(), actions(&main)),
            "{lines}"
        );
    }
    assert!(run_line(&mut twin.timeline, "expect runs n1 3.6; expect key a = 2").ok);
}

#[test]
fn switching_to_the_compared_branch_swaps_the_sides() {
    let mut main = after("run 2s; seek 3s; crash n2; run 1s");
    let mut twin = Twin::new(&main, Other::Branch(0)).expect("a twin");
    assert_eq!(twin.difference.as_ref().map(|it| (it.side, it.at)), Some((0, Time::from_ms(3000))));
    main.switch(0);
    twin.follow(&main);
    assert_eq!((twin.other, twin.difference.map(|it| it.side)), (Other::Branch(1), Some(1)));
}

#[test]
fn breakpoints_stop_time_at_a_state_a_decision_a_line_and_a_key() {
    for clause in ["term > 2", "happened became-leader", "logged became candidate", "changed color"]
    {
        let (mut timeline, mut session) = (after("put other 1"), Session::default());
        let mut run = |line: &str| {
            run_in(&mut session, &mut timeline, &parse(line).unwrap().unwrap()).to_string()
        };
        assert_eq!(run(&format!("breakpoint {clause}")), format!("1  {clause}"));
        run(if clause == "changed color" { "request c2 put color red" } else { "crash n1" });
        assert!(
            run("run 10s").ends_with(&format!("stopped at the breakpoint {clause}")),
            "{clause}"
        );
        assert_eq!([run("breakpoint off 1"), run("run 1s")], ["there are no breakpoints", ""]);
        assert!(timeline.now() < Time::from_ms(7_000));
    }
}

#[test]
fn branch_and_breakpoint_commands_print_as_they_are_typed() {
    for line in [
        "branch 2",
        "compare off",
        "compare 3",
        "compare --version=3.6 --pre-vote=false",
        "odds leader n1",
        "reseed 7",
        "history \"a b\"",
        "odds 5 --for=20ms --do=\"crash leader\" until term > 2",
        "odds key a = 1 at n2",
        "decided 5 --from=3 --for=1000ms kept",
        "soak --rule pre-vote=off --runs=5",
        "soak",
        "breakpoint off 2",
        "breakpoint changed a",
        "odds -- key a = -1",
    ] {
        assert_eq!(
            parse(line).unwrap_or_else(|why| panic!("{why}")).expect("a command").to_string(),
            line
        );
    }
    for wrong in [
        "branch 0",
        "odds",
        "odds 0 leader",
        "odds 99999 leader",
        "odds --do=status leader",
        "soak --rule x=off",
        "compare --seed=x",
    ] {
        assert!(parse(wrong).is_err(), "{wrong}");
    }
}
