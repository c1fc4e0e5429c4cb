//! Drills: the failures that operators fear, on a real cluster of three (with SIGKILL, SIGSTOP and a slowed fdatasync) and on a
//! simulated one. Both must have the same leader afterwards, the same answers of etcdctl and the same exit codes. Times are
//! printed side by side but aren't compared.
//!
//! A drill is a script in the command language. `LINE &` runs in the background until `wait`, and `roles` prints the leader.
//! Warnings that only one side logs are printed too, and aren't compared either.
//!
//! `cargo xtask drills` fetches an etcd 3.5 and runs the drills. `ETCD_3_5` and `ETCDCTL_3_5` name other binaries.
// These tests aren't part of the engine: real processes have a clock and run beside them.
#![allow(clippy::disallowed_types, clippy::disallowed_methods)]

mod ours;
mod side;
mod theirs;

use crate::printed_like::Known;
use ours::Ours;
use side::{LineResult, Player, Side};
use std::collections::BTreeSet;
use theirs::Theirs;

macro_rules! drills {
    ($($name:ident)*) => {$(
        #[test]
        #[ignore = "needs a real etcd 3.5: `cargo xtask drills` fetches one"]
        fn $name() {
            play(stringify!($name), include_str!(concat!(stringify!($name), ".txt")));
        }
    )*};
}

drills! {
    a_leader_is_lost_under_load
    a_stopped_leader_is_killed
    a_learner_is_promoted_too_early
    a_leaders_disk_is_slow
    a_lost_disk_is_replaced
    a_lost_disk_alone_ends_the_member
    a_removed_member_comes_back
    a_stopped_leader_goes_on
    all_are_restarted
    all_disks_are_slow
    two_of_three_are_lost
}

fn play(name: &str, text: &str) {
    let steps = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let steps: Vec<&str> = steps.collect();
    let real = History::of(&mut Theirs::start(), &steps);
    let (seed, ours) = nearest(&real, &steps);
    println!("\n{name}, as with seed {seed}\n     real      ours");
    for (step, (theirs, ours)) in steps.iter().zip(real.results.iter().zip(&ours.results)) {
        println!("{:>9} {:>9}  {step}", seconds(theirs), seconds(ours));
        if is_same(theirs, ours) {
            print!("{}", shown("", theirs));
        } else {
            print!("{}{}", shown("real: ", theirs), shown("ours: ", ours));
        }
    }
    for text in real.logged.difference(&ours.logged) {
        let reason = ALONE.iter().find(|(start, _)| text.starts_with(start));
        let reason = reason.map(|(_, reason)| format!(" ({reason})")).unwrap_or_default();
        println!("  only the real one logs {text}{reason}");
    }
    ours.logged.difference(&real.logged).for_each(|text| println!("  only ours logs {text}"));
    let equal = equal(&real, &ours);
    println!("drills: {name}: {equal} of {} equal", steps.len());
    assert!(equal == steps.len(), "{name}: with none of {SEEDS} seeds all is the same");
}

/// Explains why members here don't log some lines of a real etcd, by the beginning of the line. Lines without a reason come from
/// a busy machine, or are missing here.
const ALONE: &[(&str, &str)] = &[
    ("warn: simple token", "no users here"),
    ("warn: Running http and grpc", "no listeners here"),
    ("warn: apply request took", "the backend's own commits do not hold anybody up yet"),
    ("warn: closed TCP", STREAMS),
    ("warn: failed to find remote peer", STREAMS),
    ("warn: failed to process Raft message", STREAMS),
    ("warn: prober detected", STREAMS),
    ("warn: rejected stream", STREAMS),
];

const STREAMS: &str = "a peer has one connection here, and no streams and probes beside each other";

/// The history of a drill on one side.
#[derive(Default)]
struct History {
    /// The result of each step.
    results: Vec<LineResult>,
    /// The members' log lines at level warning or above.
    logged: BTreeSet<String>,
}

impl History {
    fn of(side: &mut impl Side, steps: &[&str]) -> History {
        History { results: Player::play(side, steps), logged: side.logged() }
    }
}

/// Returns the first of our histories that equals the real one, or else the most similar one, with its seed. The winner of an
/// election and the first answer at a deadline are chance, so the real history must be one of those that are possible here.
fn nearest(real: &History, steps: &[&str]) -> (u64, History) {
    let mut best = (0, 0, History::default());
    for seed in 1..=SEEDS {
        let ours = History::of(&mut Ours::start(seed), steps);
        let right = equal(real, &ours);
        if right > best.0 {
            best = (right, seed, ours);
        }
        if right == steps.len() {
            break;
        }
    }
    (best.1, best.2)
}

/// The number of histories to try.
const SEEDS: u64 = 1000;

/// Counts the steps with equal results.
fn equal(real: &History, ours: &History) -> usize {
    real.results.iter().zip(&ours.results).filter(|(theirs, ours)| is_same(theirs, ours)).count()
}

fn seconds(result: &LineResult) -> String {
    match result.took.as_secs_f64() {
        0.0 => String::new(),
        seconds => format!("{seconds:.3} s"),
    }
}

fn is_same(theirs: &LineResult, ours: &LineResult) -> bool {
    let known = Known::default();
    theirs.exit == ours.exit
        && known.is_like(&theirs.stdout, &ours.stdout, true)
        && known.is_like(&late_once(&theirs.stderr), &late_once(&ours.stderr), true)
}

/// Merges consecutive attempts that exceeded the deadline. If a member reports the client's deadline a moment before the client's
/// own timer ends, the client tries again, and the number of such attempts is chance.
fn late_once(stderr: &str) -> String {
    let is_late = |line: &str| line.contains("DeadlineExceeded desc = context deadline exceeded");
    let mut lines: Vec<&str> = stderr.lines().collect();
    lines.dedup_by(|line, before| is_late(line) && is_late(before));
    lines.iter().map(|line| format!("{line}\n")).collect()
}

/// Returns the new lines of a result, to print below its step.
fn shown(whose: &str, result: &LineResult) -> String {
    let exit = (result.exit != 0).then(|| format!("exit {}", result.exit));
    let lines: Vec<&str> =
        result.stdout.lines().chain(result.stderr.lines()).chain(exit.as_deref()).collect();
    let mut out = String::new();
    for (at, line) in lines.iter().enumerate() {
        let error = line.split_once("\"attempt\":").map_or(*line, |(_, error)| error);
        if at < 4 || at + 4 >= lines.len() {
            out += &format!("{:21}{whose}{error}\n", "");
        } else if at == 4 {
            out += &format!("{:21}{whose}…\n", "");
        }
    }
    out
}
