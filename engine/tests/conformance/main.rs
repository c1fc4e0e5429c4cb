//! Compares the engine with real input: cases that weren't written in this project.
//!
//! `CONFORMANCE_DIR` names the folder of the cases. Without it, the test uses our own recordings in `tests/recorded`, where a
//! missing file is a failure, and other recordings in `../shared/conformance` beside the repository, if that folder exists. The
//! output has a line for each file with the number of equal cases, and a line for each folder with the number of equal files.
//! A case that differs for a known reason is set aside: see `aside.rs`. Arguments without a dash select files by a part of their
//! name.

mod aside;
mod cases;
mod diff;
mod disks;
mod etcdctl;
mod etcdctl_lines;
mod fixtures;
mod help;
mod histories;
mod message_json;
mod orders;
mod outcome;
mod printed_like;
mod raft;
mod release_lines;
mod runbooks;
mod session;
mod trouble;
mod upgrade;
mod wal_matrix;

use aside::Ledger;
use engine::base::{V3_5_16, V3_5_36, V3_6_17, V3_7_4};
pub use outcome::Outcome;
use raft::{confchange, interaction, quorum};
use rayon::prelude::*;
use session::{cluster, requests};
use std::{
    collections::BTreeSet,
    fs,
    panic::{AssertUnwindSafe, catch_unwind},
    path::{Path, PathBuf},
    process::ExitCode,
};

/// A folder or a file, and the function that runs each of its files. The function gets the file's name and text.
type Suite = (&'static str, fn(&str, &str) -> Outcome);

const SUITES: &[Suite] = &[
    ("etcd-raft/quorum", quorum::run),
    ("raft-walks/quorum", quorum::run),
    ("etcd-raft/interaction", interaction::run),
    ("raft-walks/interaction", interaction::run),
    ("etcd-raft/confchange", confchange::run),
    ("raft-walks/confchange", confchange::run),
    ("transcripts/3.5.16", transcript),
    ("versions/requests/3.5.16", |name, text| requests::run(&V3_5_16, name, text)),
    ("versions/requests/3.5.36", |name, text| requests::run(&V3_5_36, name, text)),
    ("versions/requests/3.6.17", |name, text| requests::run(&V3_6_17, name, text)),
    ("versions/requests/3.7.4", |name, text| requests::run(&V3_7_4, name, text)),
    ("etcdctl-lines.jsonl", etcdctl_lines::run),
    ("versions/lines", release_lines::run),
    ("cases", case),
    ("runbooks", runbooks::run),
    ("wal_matrix.jsonl", wal_matrix::run),
    ("fixtures", fixture),
    ("versions/upgrade/disks", disks),
    ("versions/upgrade/logs", upgrade),
    ("versions/upgrade/orders.json", orders::run),
    ("histories", history),
    ("trouble/logs/expected.json", |_, text| {
        trouble::run(&folder("trouble/logs"), text, trouble::log)
    }),
    ("trouble/second/logs/expected.json", |_, text| {
        trouble::run(&folder("trouble/second/logs"), text, trouble::log)
    }),
    ("trouble/files/expected.json", |_, text| {
        trouble::run(&folder("trouble/files"), text, trouble::files)
    }),
    ("as-saved/second", trouble::saved_log),
];

fn transcript(name: &str, text: &str) -> Outcome {
    match name {
        "etcdctl.jsonl" => etcdctl::run(text),
        _ => cluster::run(text).unwrap_or_else(|| requests::run(&V3_5_16, name, text)),
    }
}

/// Runs one fixture. The other files of this folder are packed, and the test of the file that describes them unpacks them.
fn fixture(name: &str, text: &str) -> Outcome {
    fixtures::run(&folder("fixtures"), name, text)
}

/// Runs data directories of several releases.
fn disks(name: &str, text: &str) -> Outcome {
    disks::run(&folder("versions/upgrade/disks"), name, text)
}

/// Runs a recorded upgrade: its logs, and the tables of the same name.
fn upgrade(name: &str, text: &str) -> Outcome {
    let tables = folder("versions/upgrade/logs").with_file_name("tables").join(name);
    upgrade::run(name, text, &fs::read_to_string(tables).unwrap_or_default())
}

/// Judges a history. The verdicts are in a file beside it.
fn history(name: &str, text: &str) -> Outcome {
    histories::run(
        name,
        text,
        &fs::read_to_string(folder("histories").join("linearizable.json")).unwrap_or_default(),
    )
}

/// Runs a recorded session with the files beside it.
fn case(name: &str, text: &str) -> Outcome {
    cases::run(&folder("cases"), name, text)
}

/// Returns the folder of our own recordings.
fn recorded() -> PathBuf {
    PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/recorded"))
}

/// Returns the path of a folder or a file, as described above.
fn folder(name: &str) -> PathBuf {
    let ours = recorded().join(name);
    match std::env::var_os("CONFORMANCE_DIR") {
        Some(chosen) => PathBuf::from(chosen).join(name),
        None if ours.exists() => ours,
        None => PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../../shared/conformance"))
            .join(name),
    }
}

/// Returns files that are in `files.txt` but not on disk, and files that are on disk but not in the list.
fn astray() -> Vec<String> {
    let root = recorded();
    let list = fs::read_to_string(root.join("files.txt")).unwrap_or_default();
    let listed: BTreeSet<&str> = list.lines().collect();
    let mut there = BTreeSet::new();
    let mut folders = vec![root.clone()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
            let path = entry.path();
            let name =
                path.strip_prefix(&root).map(|name| name.display().to_string().replace('\\', "/"));
            match path.is_dir() {
                true => folders.push(path),
                false => drop(there.insert(name.unwrap_or_default())),
            }
        }
    }
    let missing = listed.iter().filter(|name| !there.contains(**name));
    let missing = missing.map(|name| format!("tests/recorded/{name} is missing"));
    let new = there.iter().filter(|name| !listed.contains(&***name) && *name != "files.txt");
    missing.chain(new.map(|name| format!("tests/recorded/files.txt lacks {name}"))).collect()
}

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if arguments.iter().any(|argument| argument == "--list") {
        return ExitCode::SUCCESS;
    }
    let wanted: Vec<&String> = arguments.iter().filter(|a| !a.starts_with('-')).collect();
    let mut all = Count::default();
    for why in astray() {
        println!("{why}");
        all.failed += 1;
        all.different.push((why, Vec::new()));
    }
    // the committed counts are those of our own recordings
    let mut ledger = std::env::var_os("CONFORMANCE_DIR").is_none().then(Ledger::read);
    for (folder, run) in SUITES {
        let Some(paths) = files(&self::folder(folder)) else {
            println!(
                "not run: {folder}: these files aren't in the repository. CONFORMANCE_DIR names their folder"
            );
            continue;
        };
        if *folder == "cases" && !cases::bash::is_there() {
            println!("not run: cases: their lines need Linux with bash, awk, flock and jq");
            all.failed += u64::from(cfg!(target_os = "linux") && std::env::var_os("CI").is_some());
            continue;
        }

        let mut here = Count::default();
        let inherited = requests::release_of(folder).map(requests::inherited);
        let paths: Vec<_> = paths.into_iter().chain(inherited.into_iter().flatten()).collect();
        for (name, outcome) in run_files((folder, *run), &paths, &wanted) {
            here.add(&name, outcome, ledger.as_mut());
        }
        if here.files() > 0 {
            let Count { equal, compared, passed, failed, waiting, .. } = &here;
            let rest =
                if *waiting > 0 { format!(" ({waiting} not compared)") } else { String::new() };
            println!(
                "{folder}: {passed} of {} files equal{rest}, {equal} of {compared} cases",
                passed + failed
            );
        }
        all.sum(here);
    }
    ledger.iter().for_each(Ledger::save);
    let Count { equal, compared, aside, passed, failed, waiting, different } = all;
    println!("total: {equal} of {compared}, and {aside} set aside ({waiting} files not compared)");
    print_failures(&different);
    let verdict = if failed == 0 { "ok" } else { "FAILED" };
    println!("\ntest result: {verdict}. {passed} passed; {failed} failed; {waiting} ignored");
    if failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Runs the wanted files of a suite side by side. Returns their names and outcomes, in order.
fn run_files(
    (folder, run): Suite,
    paths: &[PathBuf],
    wanted: &[&String],
) -> Vec<(String, Outcome)> {
    let outcomes = paths.par_iter().filter_map(|path| {
        let file = path.file_name().unwrap_or_default().to_string_lossy();
        let name =
            if folder.ends_with(&*file) { folder.to_string() } else { format!("{folder}/{file}") };
        let is_wanted = wanted.is_empty() || wanted.iter().any(|part| name.contains(*part));
        is_wanted.then(|| (name, outcome(path, &file, run)))
    });
    outcomes.collect()
}

/// Prints the differences in the format of Rust's test runner, so that `cargo xtask test` repeats them at its end.
fn print_failures(different: &[(String, Vec<String>)]) {
    if different.is_empty() {
        return;
    }
    println!("\nfailures:");
    for (name, differences) in different {
        println!("\n---- {name} stdout ----");
        differences.iter().take(SHOWN).for_each(|text| println!("{text}"));
        if differences.len() > SHOWN {
            println!("  and {} more", differences.len() - SHOWN);
        }
    }
    println!("\nfailures:");
    different.iter().for_each(|(name, _)| println!("    {name}"));
}

/// Returns the files of a folder in the order of their names, or the one file.
fn files(place: &Path) -> Option<Vec<PathBuf>> {
    if place.is_file() {
        return Some(vec![place.to_path_buf()]);
    }
    let entries = fs::read_dir(place).ok()?.flatten().map(|entry| entry.path());
    let is_packed = |path: &PathBuf| path.extension().is_some_and(|end| end == "gz");
    let mut paths: Vec<PathBuf> =
        entries.filter(|path| path.is_file() && !is_packed(path)).collect();
    paths.sort();
    Some(paths)
}

/// Runs one file. If it can't be read, or if the engine panics, that counts as a difference.
fn outcome(path: &Path, file: &str, run: fn(&str, &str) -> Outcome) -> Outcome {
    let outcome = match fs::read_to_string(path) {
        Ok(text) => catch_unwind(AssertUnwindSafe(|| run(file, &text)))
            .map_err(|_| "  it panicked: see above".to_string()),
        Err(error) => Err(format!("  {error}")),
    };
    outcome.unwrap_or_else(|why| Outcome::Compared {
        equal: 0,
        compared: 1,
        aside: Vec::new(),
        differences: vec![why],
    })
}

/// Counts cases that are equal, compared or set aside, and files that are equal, different, or not compared.
#[derive(Default)]
struct Count {
    equal: u64,
    compared: u64,
    aside: u64,
    passed: u64,
    failed: u64,
    waiting: u64,
    /// The names of files with differences, and the differences.
    different: Vec<(String, Vec<String>)>,
}

impl Count {
    /// Counts a file, and prints its line and its differences.
    fn add(&mut self, name: &str, outcome: Outcome, ledger: Option<&mut Ledger>) {
        let (equal, compared, aside, mut differences) = match outcome {
            Outcome::NotYet => {
                self.waiting += 1;
                return println!("{name}: not yet");
            }
            Outcome::OutOfScope(why) => {
                self.waiting += 1;
                return println!("{name}: out of scope: {why}");
            }
            Outcome::Compared { equal, compared, aside, differences } => {
                (equal, compared, aside, differences)
            }
        };
        println!("{name}: {equal} of {compared}");
        let counts = aside::count(&aside);
        counts.iter().for_each(|(reason, count)| println!("  {count:4} set aside: {reason}"));
        let complaints = ledger.map(|ledger| ledger.check(name, &counts)).unwrap_or_default();
        let is_equal = equal == compared && complaints.is_empty();
        differences.extend(complaints);
        self.aside += aside.len() as u64;
        self.equal += equal;
        self.compared += compared;
        if is_equal {
            self.passed += 1;
        } else {
            self.failed += 1;
            self.different.push((name.to_string(), differences));
        }
    }

    fn sum(&mut self, other: Count) {
        self.equal += other.equal;
        self.compared += other.compared;
        self.aside += other.aside;
        self.passed += other.passed;
        self.failed += other.failed;
        self.waiting += other.waiting;
        self.different.extend(other.different);
    }

    fn files(&self) -> u64 {
        self.passed + self.failed + self.waiting
    }
}

/// The most differences of a file that are printed.
const SHOWN: usize = 3;
