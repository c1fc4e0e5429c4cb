//! Seeded runs with faults, like those that `cargo xtask soak` runs by the thousand. The default seeds differ from soak's, so
//! that the two cover different runs.
//!
//! `FAULT_RUNS=1000 FAULT_SEED=200` changes the number of runs and the first seed.

use engine::script::soak::{Run, Totals};

#[test]
fn members_agree_after_any_faults_and_nothing_promised_is_broken() {
    let number = |name: &str, default: u64| {
        std::env::var(name).map_or(default, |text| text.parse().expect("a whole number"))
    };
    let (first, runs) = (number("FAULT_SEED", 1_000_000), number("FAULT_RUNS", 300));
    let mut totals = Totals::default();
    for seed in first..first + runs {
        let mut run = Run::new(seed);
        match run.go() {
            Ok(one) => totals += one,
            Err(why) => panic!("seed {seed}: {why}\n{}\n{}", run.parameters(), run.text()),
        }
    }
    println!("{totals}");
    assert!(totals.elections > runs, "faults must force further elections");
    assert!(totals.alarms > 0 && totals.denials > 0, "quotas and users must come into play");
    assert!(totals.upgrades > 0, "releases must be mixed");
}

#[test]
fn runs_that_once_failed_pass() {
    let seeds = [
        (813, "a machine that missed an upgrade joins again"),
        (2335, "a leader that's stopping waits for a slow disk"),
        (2635, "3.6 takes a snapshot while it replays its log"),
        (6701, "a client retries just after its deadline"),
    ];
    for (seed, story) in seeds {
        Run::new(seed).go().unwrap_or_else(|why| panic!("{story}: {why}"));
    }
}
