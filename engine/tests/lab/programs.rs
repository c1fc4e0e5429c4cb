//! The example programs: with its fault, a wrong version fails often and a right one never.

use engine::{
    etcd::etcdctl::example::{Example, Line, Recipe, Side},
    lab::{
        insight::programs,
        script::{commands, run_line},
    },
    sim::{Scenario, timeline::Timeline},
};
use std::{fs, path::Path};

const SEEDS: u64 = 200;

/// Sets a program up and causes its fault.
fn tried(recipe: Recipe, seed: u64) -> Timeline {
    let mut timeline = Timeline::new(Scenario::new(3, seed));
    run_line(&mut timeline, "run until leader; run 1s");
    for part in 0..2 {
        let line = &programs::trial(timeline.world(), recipe)[part];
        for command in commands(line) {
            let output = run_line(&mut timeline, command.expect("a command"));
            assert!(output.ok, "seed {seed}, {line}: {output}");
        }
    }
    timeline
}

fn fails(timeline: &Timeline, example: Example) -> bool {
    let all = programs::all(timeline.world());
    assert!(all.iter().any(|it| it.example == example), "{example:?} isn't running");
    all.iter().any(|it| it.example == example && it.fails)
}

#[test]
fn a_wrong_version_fails_in_a_quarter_of_the_seeds_or_more_and_a_right_one_in_none() {
    for recipe in Recipe::ALL {
        let mut failures = [0, 0];
        for seed in 1..=SEEDS {
            let timeline = tried(recipe, seed);
            for example in [Side::A, Side::B].map(|side| Example { recipe, side }) {
                failures[usize::from(!example.is_wrong())] += u64::from(fails(&timeline, example));
            }
        }
        println!("{}: wrong {}, right {} of {SEEDS}", recipe.name(), failures[0], failures[1]);
        assert!(failures[0] * 4 >= SEEDS && failures[1] == 0, "{recipe:?}: {failures:?}");
    }
}

/// A right version that did nothing would never fail either.
#[test]
fn a_right_version_gets_its_work_done() {
    for (recipe, clauses) in [
        (Recipe::Discovery, &["key web/b = c2", "key web/a gone"][..]),
        (Recipe::Lock, &["key report-a = c3", "key report-b = c2"]),
        (Recipe::Queue, &["key jobs-b/1 gone", "key jobs-b/3 gone"]),
        (Recipe::Transfer, &["key bank-a/bob = 20", "key bank-b/bob = 10"]),
    ] {
        let mut timeline = tried(recipe, 7);
        for clause in clauses {
            assert!(run_line(&mut timeline, &format!("expect {clause}")).ok, "{clause}");
        }
    }
    let beliefs = |recipe, side| -> Vec<String> {
        let all = programs::all(tried(recipe, 7).world()).into_iter();
        all.filter(|it| it.example.side == side).map(|it| it.believes.to_string()).collect()
    };
    assert_eq!(beliefs(Recipe::Cache, Side::A), ["config/mode = fast"]);
    let mut election = tried(Recipe::Election, 7);
    run_line(&mut election, "run 20s");
    let right = programs::all(election.world()).into_iter().filter(|it| !it.example.is_wrong());
    let lines: Vec<Line> = right.map(|it| it.line).collect();
    assert_eq!(lines, [Line::Campaign, Line::Lead], "the old leader is a candidate again");
}

#[test]
fn only_the_wrong_cache_stays_on_a_member_that_is_cut_off() {
    let mut stale = 0;
    for seed in 1..=30 {
        let mut timeline = Timeline::new(Scenario::new(3, seed));
        run_line(&mut timeline, "run until leader; run 1s");
        let [set_up, _] = programs::trial(timeline.world(), Recipe::Cache);
        run_line(&mut timeline, &set_up);
        run_line(&mut timeline, "isolate n3; run 4s; put config/mode fast --endpoints=n1; run 15s");
        assert!(!fails(&timeline, Example { recipe: Recipe::Cache, side: Side::A }), "seed {seed}");
        stale += u64::from(fails(&timeline, Example { recipe: Recipe::Cache, side: Side::B }));
    }
    assert!(stale >= 5, "a third of the watches are on n3, but only {stale} of 30 are stale");
}

#[test]
fn every_line_that_a_program_reaches_is_in_its_go_function() {
    for recipe in Recipe::ALL {
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join(format!("../static/programs/{}.go", recipe.name()));
        let code = fs::read_to_string(path).expect("a Go file");
        let mut timeline = tried(recipe, 7);
        for moment in 0..=timeline.head() {
            timeline.seek(moment);
            for it in programs::all(timeline.world()) {
                let name = match it.example.side {
                    Side::Caller => "Caller".into(),
                    Side::A | Side::B if it.example.is_wrong() => format!("{recipe:?}Wrong"),
                    Side::A | Side::B => format!("{recipe:?}Right"),
                };
                let (_, rest) = code.split_once(&format!("func {name}(")).expect("its function");
                let (body, _) = rest.split_once("\n}\n").expect("its end");
                assert!(body.contains(it.line.code()), "{name} has no {:?}", it.line);
            }
        }
    }
}
