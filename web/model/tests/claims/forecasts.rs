//! Writes under every pair of faults. What the words say about the write is compared with the stores,
//! and each forecast is played out on a copy of the run.

use super::{claim, judge, three};
use crate::support::words::{EN, has_phrase};
use account::survey::servers;
use model::{
    present::headline::request::Asked,
    state::lab::{Lab, terminal::scrollback::FIRST},
    text::Words,
};
use std::collections::BTreeSet;

const FAULTS: [&str; 21] = [
    "crash n1",
    "crash n2",
    "crash n3",
    "pause n1",
    "pause n2",
    "shutdown n1",
    "isolate n1",
    "isolate n2",
    "cut n1 -> n2",
    "cut n2 -> n1",
    "cut n1 n3",
    "hold n1 -> n2",
    "hold n2 -> n1",
    "hold c1 -> n2",
    "cut n2 -> c1",
    "fsync n1 700ms",
    "fsync n2 700ms",
    "slow c1 250ms",
    "loss 100%",
    "duplicate 100%",
    "rule check-quorum off",
];

/// Some of these are committed without writing `k`.
const WRITES: [&str; 6] = [
    "put k 1 --endpoints=n2",
    "put k 1 --endpoints=n1",
    "put k 1 --endpoints=n2 --user=ann:secret",
    "put k 1 --lease=7b --endpoints=n2",
    "only-if mod k = 9 then put k 1 --endpoints=n2",
    "del k --endpoints=n1",
];

fn written() -> [&'static str; 3] {
    [EN.outcome.written, EN.outcome.after_all, EN.outcome.made_revision]
}

/// Each literal stands for all sentences with those words.
fn never_written() -> [&'static str; 8] {
    let text = &EN.outcome;
    [
        text.lost(Asked::Write),
        text.unwritten,
        text.never_logged,
        text.doomed,
        EN.headline.dropped_yours,
        "made no revision",
        "refused",
        "never committed",
    ]
}

/// The oracle plays these out.
fn of_cluster() -> [&'static str; 3] {
    ["can’t write", EN.headline.stranded_more, EN.headline.two_leaders_more]
}

fn repair(lab: &mut Lab) {
    for command in ["resume all", "restart all", "fsync n1 5ms", "fsync n2 5ms", "heal"] {
        lab.run_to_end(command);
    }
}

/// Repairs everything on a copy of the run, and looks for the key.
fn is_written_in_the_end(lab: &Lab) -> bool {
    let mut copy = Lab::paused(lab.timeline().clone());
    repair(&mut copy);
    copy.run_to_end("run 5s");
    servers(copy.timeline().world()).any(|server| server.store().key_index(b"k").is_some())
}

#[derive(Default)]
struct Checker {
    seen: BTreeSet<&'static str>,
    wrong: Vec<String>,
    last: String,
}

impl Checker {
    fn look(&mut self, lab: &Lab, context: &str) {
        let claim = claim(lab);
        let sentences = Words::EN.claim(&claim);
        let said = format!("{context}: {} {}", sentences.title, sentences.reason);
        // playing it out is slow
        if said == self.last {
            return;
        }

        let mut says = |phrases: &[&'static str]| {
            let found: Vec<&str> =
                phrases.iter().copied().filter(|it| has_phrase(&said, it)).collect();
            self.seen.extend(&found);
            !found.is_empty()
        };
        says(&of_cluster());
        let is_false = says(&written()) && !is_written_in_the_end(lab)
            || says(&never_written()) && is_written_in_the_end(lab);
        let verdict = judge(lab.timeline(), &claim);
        if is_false || verdict.is_err() {
            self.wrong.push(format!("{said} {verdict:?}"));
        }
        self.last = said;
    }

    /// The second fault meets the write on its way.
    fn play(&mut self, mut lab: Lab, [first, second]: [&str; 2], write: &str, after_ms: usize) {
        let context = format!("{first}; {write}; after {after_ms} ms {second}");
        lab.run_to_end(first);
        lab.type_line(FIRST, &format!("{write} --command-timeout=600ms"));
        lab.run_to_end(&format!("run {after_ms}ms; {second}"));
        for span in ["0ms", "450ms", "250ms", "1s", "1s"] {
            lab.run_to_end(&format!("run {span}"));
            self.look(&lab, &context);
        }

        repair(&mut lab);
        for span in ["300ms", "2s"] {
            lab.run_to_end(&format!("run {span}"));
            self.look(&lab, &format!("{context}; repaired"));
        }
    }
}

#[test]
fn outcomes_and_forecasts_hold_under_two_faults_at_once() {
    let (cluster, mut checker) = (three(), Checker::default());
    let pairs = FAULTS.iter().flat_map(|first| FAULTS.map(|second| [*first, second]));
    for (number, faults) in pairs.filter(|[first, second]| first != second).enumerate() {
        for variant in number..number + sweep::size(1, 30) {
            let (write, after_ms) =
                (WRITES[variant % WRITES.len()], [0, 15, 30, 45, 70][variant % 5]);
            checker.play(Lab::paused(cluster.timeline().clone()), faults, write, after_ms);
        }
    }

    // only a client that waits until the next leader has committed sees its entry doomed
    let mut lab = cluster;
    lab.run_to_end("isolate n1; fsync n2 100ms; put k 1 --endpoints=n1");
    checker.look(&lab, "a long wait");

    assert!(checker.wrong.is_empty(), "{}", checker.wrong.join("\n"));
    let all = written().into_iter().chain(never_written()).chain(of_cluster());
    let missing: Vec<_> = all.filter(|it| !checker.seen.contains(it)).collect();
    assert!(missing.is_empty(), "no headline says {missing:?}");
}
