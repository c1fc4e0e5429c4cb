//! Seeded runs with faults, like those that `cargo xtask soak` runs by the thousand. The default seeds differ from soak's, so
//! that the two cover different runs.
//!
//! `FAULT_RUNS=1000 FAULT_SEED=200` changes the number of runs and the first seed.

use engine::{
    base::MachineId,
    lab::script::{
        run_line,
        share::open,
        study::soak::{Run, Totals},
    },
    sim::{Scenario, timeline::Timeline},
};
use flate2::read::GzDecoder;

const FIRST: u64 = 1_000_000;
const RUNS: u64 = 300;
/// The excused violations in these runs: early watch responses, ignored alarms, raised limits and wiped disks.
const EXCUSED: [u64; 4] = [0; 4];

#[test]
fn members_agree_after_random_faults_and_no_rule_is_violated() {
    let number = |name: &str, default: u64| {
        std::env::var(name).map_or(default, |text| text.parse().expect("a whole number"))
    };
    let (first, runs) = (number("FAULT_SEED", FIRST), number("FAULT_RUNS", sweep::size(40, RUNS)));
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
    if first == FIRST && runs <= RUNS {
        assert_eq!(
            [totals.excused, totals.ignored_alarms, totals.raised_limits, totals.forgot],
            EXCUSED,
            "these counts may only fall"
        );
    }
}

#[test]
fn runs_that_once_failed_pass() {
    let seeds = [
        (813, "a machine that missed an upgrade joins again"),
        (2335, "a leader that's stopping waits for a slow disk"),
        (2635, "3.6 takes a snapshot while it replays its log"),
        (6701, "a client retries just after its deadline"),
        (901_091, "3.6 replays how a voter became a learner, and is asked to promote it"),
        (904_141, "3.6 replays how a voter became a learner, and is asked to add a second one"),
        (7_311_119, "the member with the full database has no client URL in `member list`"),
        (7_404_230, "seven members catch up with one entry in each round trip"),
        (7_506_701, "the power fails while a snapshot from the leader is being synced"),
    ];
    for (seed, story) in seeds {
        Run::new(seed).go().unwrap_or_else(|why| panic!("{story}: {why}"));
    }
}

/// `compaction 0` leads to a false `CORRUPT`, and `NOSPACE` follows. Running members obey the second alarm, and a restarted one both.
#[test]
fn a_run_in_which_3_5_ignores_an_alarm_is_counted() {
    // in the second run, the difference only shows in the repair
    for seed in [7_102_226, 7_506_470] {
        assert_eq!(Run::new(seed).go().map(|totals| totals.ignored_alarms), Ok(1), "{seed}");
    }
}

/// n1 is removed, added again and wiped. It asks n2 for its ID, but n2 has missed both changes and gives it the old one.
#[test]
fn a_replaced_member_that_gets_its_old_id_from_a_lagging_peer_is_named_as_the_cause() {
    let packed: &[u8] = include_bytes!("../scenarios/soak_7229777.etcdscope.gz");
    let text = std::io::read_to_string(GzDecoder::new(packed)).expect("it's whole");
    let timeline = open::read(&text).expect("it opens");
    let broken = timeline.violations().first().expect("a broken promise");
    assert!(broken.names_a_wipe, "{broken}");
    assert!(broken.proof.to_string().contains("n1 voted for n2 in term 5"), "{broken}");
    assert_eq!(Run::new(7_229_777).go().map(|totals| totals.forgot), Ok(1));
}

/// In both runs a voter becomes a learner and a member of 3.6 then replays that change. The texts keep the runs as they were, whatever
/// their seeds give today.
#[test]
fn members_agree_on_the_configuration_after_two_kept_runs() {
    let runs: [&[u8]; 2] = [
        include_bytes!("../scenarios/soak_901091.etcdscope.gz"),
        include_bytes!("../scenarios/soak_904141.etcdscope.gz"),
    ];
    for packed in runs {
        let text = std::io::read_to_string(GzDecoder::new(packed)).expect("it's whole");
        let timeline = open::read(&text).expect("it opens");
        let servers = timeline.world().machines().filter_map(|machine| machine.server.as_ref());
        let joined = servers.filter(|server| server.applied() > 0);
        let configs: Vec<_> = joined.map(|server| &server.raft().raft.tracker.config).collect();
        assert!(configs.len() >= 4 && configs.iter().all(|it| *it == configs[0]), "{configs:#?}");
    }
}

#[test]
fn a_voter_that_became_a_learner_stays_one_after_a_restart_with_3_6() {
    for version in ["3.5.16", "3.5.36", "3.6.17"] {
        let mut timeline = Timeline::new(Scenario::default());
        for line in [
            &format!("cluster 3 --version={version} --snapshot-count=20; campaign n1; run 6s"),
            "load 20/s put --for=1s; run 2s; propose-conf-change n1 l3 --transition=implicit; run 1s",
            "restart n2 --version=3.6.17; run 6s",
        ] {
            let output = run_line(&mut timeline, line);
            assert!(output.ok, "{line}: {output}");
        }
        let world = timeline.world();
        let server =
            world.machine(MachineId(2)).and_then(|it| it.server.as_ref()).expect("it runs");
        assert!(server.cluster().is_learner(world.id_at(MachineId(3))), "{version}");
    }
}

#[test]
fn only_events_from_before_a_forgotten_start_are_excused() {
    let mut timeline = Timeline::new(Scenario::default());
    for line in [
        "cluster 3 --version=3.5.16 --snapshot-count=2 --snapshot-catchup-entries=0",
        "run 10ms; campaign n3; run 1s; c2: watch a --rev=6 --endpoints=n1; run 300ms; isolate n1",
        "put b 1 --endpoints=n3; put b 2 --endpoints=n3; put b 3 --endpoints=n3; heal; run 5s",
        "put a early; run 1s",
        "put a due; run 1s",
        "rule watch-catch-up off; c3: watch a --rev=2 --endpoints=n1; run 1s; put a last; run 1s",
    ] {
        // a broken promise ends a line
        line.split("; ").for_each(|command| drop(run_line(&mut timeline, command)));
    }
    let found: Vec<_> = timeline.violations().iter().map(|it| it.is_forgotten_start).collect();
    assert_eq!(found, [true, false], "{:?}", timeline.violations());
}
