//! `cargo xtask soak` starts this: many seeded fault runs, on all processors, with progress, and one line at
//! the end. A run that fails is named by its seed, and its text opens in the page.
#![allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "whoever runs the runs has a clock and threads; what runs has neither"
)]

use engine::{
    base::encoding::base64,
    etcd::server::Rule,
    lab::script::study::{
        Plan,
        soak::{Run, Totals},
    },
};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::{Duration, Instant};

/// What all threads share.
struct Soak {
    next: AtomicU64,
    end: u64,
    /// Disks are lost, and what breaks must say so.
    wipes: bool,
    done: Mutex<(Totals, u64, Instant)>,
    start: Instant,
}

fn main() -> ExitCode {
    let (runs, first, wipes, off) = match arguments() {
        Ok(arguments) => arguments,
        Err(mistake) => {
            eprintln!(
                "{mistake}\nusage: cargo xtask soak [--runs N] [--seed FIRST] [--wipes | --rule NAME=off]"
            );
            return ExitCode::FAILURE;
        }
    };
    if let Some(rule) = off {
        return smallest(rule, first..first + runs);
    }
    let start = Instant::now();
    let soak = Soak {
        next: AtomicU64::new(first),
        end: first + runs,
        wipes,
        done: Mutex::new((Totals::default(), 0, start)),
        start,
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| soak.work());
        }
    });
    let (totals, failures, _) = *soak.done.lock().expect("a panic is caught in the run");
    println!(
        "soak: {totals}; {failures} other violations or differences; seeds {first} to {}, {:.0} s on {threads} threads",
        first + runs.max(1) - 1,
        start.elapsed().as_secs_f64()
    );
    if failures == 0 && totals.runs == runs { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

impl Soak {
    fn work(&self) {
        loop {
            let seed = self.next.fetch_add(1, Relaxed);
            if seed >= self.end {
                return;
            }
            let mut run = if self.wipes { Run::with_wipes(seed) } else { Run::new(seed) };
            let outcome = catch_unwind(AssertUnwindSafe(|| run.go())).unwrap_or_else(|panic| {
                let text = panic.downcast_ref::<String>().map(String::as_str);
                let text = text.or(panic.downcast_ref::<&str>().copied());
                Err(format!("panic: {}", text.unwrap_or("without a word")))
            });
            let mut done = self.done.lock().expect("a panic is caught in the run");
            let (totals, failures, told) = &mut *done;
            match outcome {
                Ok(one) => *totals += one,
                Err(why) => {
                    *failures += 1;
                    println!("seed {seed} FAILED: {why}\n{}\n{}", run.parameters(), run.text());
                }
            }
            if told.elapsed() >= PROGRESS {
                *told = Instant::now();
                let seconds = self.start.elapsed().as_secs_f64();
                println!("{seconds:6.0} s: {totals}, {failures} failed");
            }
        }
    }
}

/// Shrinks the first failures with a rule off, and prints the smallest as a link. It fails if the rule doesn't seem to matter.
fn smallest(rule: Rule, seeds: std::ops::Range<u64>) -> ExitCode {
    let shrunk = seeds.filter_map(|seed| {
        let plan = Plan::new(seed, Some(rule));
        let (first, failure) = (plan.play()?, plan.shrink()?);
        let [before, after] = [first.size(), failure.size()].map(|(members, actions, time)| {
            format!("{members} members, {actions} actions, {time}")
        });
        println!("seed {seed}: {}: from {before} to {after}", failure.violation.property.name());
        Some(failure)
    });
    let mut all: Vec<_> = shrunk.take(20).collect();
    all.sort_by_key(|failure| failure.acts.len());
    let Some(smallest) = all.iter().min_by_key(|failure| failure.size()) else {
        println!("no run broke a promise");
        return ExitCode::FAILURE;
    };
    let (median, most) = (all[all.len() / 2].acts.len(), all[all.len() - 1].acts.len());
    println!(
        "{} failures; actions: median {median}, at most {most}\n\n{}\n{}",
        all.len(),
        smallest.violation,
        smallest.text()
    );
    println!(
        "http://127.0.0.1:8080/#{}{}",
        engine::lab::script::share::open::LINK_KEY,
        base64::URL.encode(smallest.text().as_bytes())
    );
    ExitCode::SUCCESS
}

/// How many runs, the first seed, whether disks are lost, and the rule that's off.
fn arguments() -> Result<(u64, u64, bool, Option<Rule>), String> {
    let (mut runs, mut first, mut wipes, mut off) = (10_000, 0, false, None);
    let mut words = std::env::args().skip(1);
    while let Some(word) = words.next() {
        if word == "--wipes" {
            wipes = true;
            continue;
        }
        let (name, value) = match word.split_once('=') {
            Some((name, value)) => (name.to_string(), Some(value.to_string())),
            None => (word, words.next()),
        };
        if name == "--rule" {
            let rule = Rule::named(value.unwrap_or_default().trim_end_matches("=off"));
            off = Some(rule.ok_or_else(|| {
                format!("--rule needs one of {}", Rule::ALL.map(Rule::name).join(", "))
            })?);
            continue;
        }
        let number = value.and_then(|value| value.parse().ok());
        match (name.as_str(), number) {
            ("--runs", Some(n)) => runs = n,
            ("--seed", Some(n)) => first = n,
            ("--runs" | "--seed", None) => return Err(format!("{name} needs a whole number")),
            _ => return Err(format!("there's no flag {name}")),
        }
    }
    Ok((runs, first, wipes, off))
}

const PROGRESS: Duration = Duration::from_secs(15);
