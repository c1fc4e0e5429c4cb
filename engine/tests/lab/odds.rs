//! Studies of many seeds: shares, histograms, and the moment at which an outcome was decided.

use engine::{
    base::Time,
    lab::script::{
        Clause, Command, WhatIf, parse, run_line,
        study::{Study, Worker},
    },
    sim::{Scenario, timeline::Timeline},
};

fn story(flags: &str, lines: &str) -> Timeline {
    let mut timeline = Timeline::new(Scenario::default());
    run_line(
        &mut timeline,
        &format!("cluster {flags} --seed=7; run until leader; run 1s; {lines}"),
    );
    timeline
}

fn planned(timeline: &Timeline, line: &str) -> Study {
    let Ok(Some(Command::WhatIf(WhatIf::Study(question)))) = parse(line) else {
        panic!("{line} is no study")
    };
    Study::new(timeline, question).expect("it can be asked")
}

fn study(timeline: &Timeline, line: &str) -> Study {
    let mut study = planned(timeline, line);
    study.finish();
    study
}

fn cut_off_after(ms: u64) -> Timeline {
    story(
        "3 --client-latency=10ms..10ms",
        &format!(
            "request c2 put color red --endpoints=n1; run {ms}ms; isolate n1; run 4s; heal; run 2s"
        ),
    )
}

#[test]
fn the_odds_of_a_write_jump_once_when_a_follower_gets_it_or_no_longer_can() {
    for (ms, end, turn) in [(27, 100, "accepted MsgApp"), (25, 0, "isolate n1")] {
        let timeline = cut_off_after(ms);
        let study = study(&timeline, "decided key color = red");
        let (jump, report) = (study.jump().expect("a jump"), study.report(&timeline).to_string());
        assert!(jump.before.moment + 1 == jump.after.moment && report.contains(turn), "{report}");
        assert!(jump.before.percent().abs_diff(end) > 15, "{report}");
        for point in &study.points {
            let (level, noise) = if point.moment < jump.after.moment {
                (jump.before.percent(), 5)
            } else {
                (end, 0)
            };
            assert!(point.percent().abs_diff(level) <= noise, "{report}");
        }
    }
}

#[test]
fn an_opened_run_has_the_outcome_that_the_study_reported() {
    let lossy = story(
        "3",
        "loss 30%; request c2 put color red --endpoints=n2; run 100ms; crash leader; run 2s; heal; run 1s",
    );
    for clause in [
        "key color = red",
        "leader n2",
        "happened became-leader n3",
        "logged became leader at term 3",
        "changed color",
        "kept",
    ] {
        let study = study(&lossy, &format!("decided 6 {clause}"));
        let (point, clause) = (
            &study.points[0],
            Clause::parse(&clause.split(' ').collect::<Vec<_>>()).expect("a clause"),
        );
        let mut timeline = lossy.clone();
        for (seed, held) in &point.results {
            study.open(&mut timeline, point.moment, *seed);
            assert_eq!(
                clause.holds(&timeline, point.moment + 1),
                held.is_some(),
                "{clause} with seed {seed}"
            );
        }
        assert_eq!(timeline.branches().len(), 7);
        timeline.switch(0);
        assert_eq!(timeline.digest(), lossy.digest());
    }
}

#[test]
fn the_result_does_not_depend_on_the_workers() {
    let timeline = cut_off_after(27);
    let (alone, mut shared) = (
        study(&timeline, "decided 25 key color = red"),
        planned(&timeline, "decided 25 key color = red"),
    );
    let mut workers = [Worker::default(), Worker::default(), Worker::default()];
    while !shared.is_done() {
        let batches: Vec<_> = (0..3).map_while(|_| shared.next_batch()).collect();
        for ((batch, request), worker) in batches.into_iter().zip(&mut workers).rev() {
            assert!(shared.progress() < 100);
            shared.take(batch, &worker.answer(&request));
        }
    }
    assert_eq!(shared.points, alone.points);
}

#[test]
fn each_survivor_is_about_as_likely_to_win() {
    let timeline = story("5", "crash n4");
    let percents = ["n1", "n2", "n3", "n4", "n5"]
        .map(|id| study(&timeline, &format!("odds 100 --for=5s leader {id}")).points[0].percent());
    assert!(percents[3] == 0 && percents.iter().sum::<u64>() == 100, "{percents:?}");
    assert!([0, 1, 2, 4].iter().all(|at| (10..=45).contains(&percents[*at])), "{percents:?}");
}

#[test]
fn a_histogram_counts_every_run_once_and_knows_the_election_timeout() {
    let timeline = story("3", "status");
    let crash = study(&timeline, "odds 100 --do=\"crash leader\" until leader");
    let (times, bars) = (crash.points[0].times(), crash.points[0].bars());
    assert!(
        times.len() == 100 && times[0] > Time::from_ms(900) && times[50] < Time::from_ms(1600),
        "{times:?}"
    );
    assert!(bars.len() > 2 && bars.iter().map(|bar| bar.seeds.len()).sum::<usize>() == 100);
    // lesson 9 says so
    let one_way = study(
        &story("3", "put color blue; run 200ms; cut n2 -> n1; cut n3 -> n1"),
        "odds 50 until term > 2",
    );
    assert!((2_500..3_500).contains(&(one_way.points[0].times()[25].us() / 1000)));
    let late = study(&timeline, "odds 10 --for=20ms --do=\"put a 1\" until answered");
    assert_eq!(late.report(&timeline), "it didn't happen within 20ms, with any of 10 seeds");
}

#[test]
fn in_lesson_24_the_odds_of_the_write_drop_when_the_switch_fails() {
    let lesson = engine::lab::lesson::read::read(
        "24",
        include_str!("../../../static/lessons/en/24-the-last-copy.md"),
    )
    .expect("a lesson");
    let timeline = engine::lab::lesson::play::at(&lesson, 2);
    let study = study(&timeline, "decided key pet = dog");
    let report = study.report(&timeline).to_string();
    assert!(
        report.contains("to 0%\nthat's the command isolate n3") && study.contrary().is_some(),
        "{report}"
    );
}
