//! Files and texts from strangers. Whatever they contain, nothing panics, little memory is used, and errors name the place of the
//! damage. Files and texts of simulated worlds are damaged thousands of times at random from a seed. A case is identified by its
//! target and its number. `HOSTILE_CASES` increases the number of cases.

mod corpus;
mod damage;
mod targets;

use crate::support::memory;
use corpus::Whole;
use engine::base::Rng;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// A kind of input.
struct Target {
    name: &'static str,
    /// Reads the input and returns the first error.
    read: fn(&Whole, &[u8]) -> Result<(), String>,
    /// Corrects the checksums.
    mend: fn(&[u8]) -> Vec<u8>,
    cases: u64,
}

#[test]
fn memory_is_counted() {
    let (bytes, most) = memory::measured(|| drop(vec![1u8; 1 << 20]));
    assert_eq!((bytes, most), ((), 1 << 20));
}

#[test]
fn damaged_wal_segments_are_read_safely() {
    let target = Target { name: "wal", read: targets::wal, mend: damage::mend_wal, cases: 5_000 };
    target.run(&corpus::segments());
}

#[test]
fn damaged_snapshots_are_read_safely() {
    let (read, mend) = (targets::snapshot, damage::mend_snap);
    let target = Target { name: "snap", read, mend, cases: 3_000 };
    target.run(&corpus::files(|path| path.ends_with(".snap")));
}

#[test]
fn damaged_databases_are_read_safely() {
    let target =
        Target { name: "db", read: targets::database, mend: damage::mend_db, cases: 3_000 };
    target.run(&corpus::databases());
}

#[test]
fn damaged_scenarios_are_read_safely() {
    let target =
        Target { name: "scenario", read: targets::scenario, mend: <[u8]>::to_vec, cases: 2_000 };
    target.run(&corpus::scenarios());
}

#[test]
fn damaged_share_texts_are_read_safely() {
    let (read, mend) = (targets::shared, damage::mend_text);
    let target = Target { name: "share text", read, mend, cases: 3_000 };
    target.run(&corpus::shared());
}

#[test]
fn damaged_links_are_read_safely() {
    let target = Target { name: "link", read: targets::link, mend: <[u8]>::to_vec, cases: 3_000 };
    target.run(&corpus::links());
}

#[test]
fn damaged_lessons_are_read_safely() {
    let (read, mend) = (targets::lesson, <[u8]>::to_vec);
    let target = Target { name: "lesson", read, mend, cases: 3_000 };
    target.run(&corpus::lessons());
}

#[test]
fn damaged_logs_are_read_safely() {
    let target = Target { name: "log", read: targets::log, mend: <[u8]>::to_vec, cases: 2_000 };
    target.run(&corpus::logs());
}

impl Target {
    /// Reads the undamaged input, which must succeed, then the damaged cases.
    fn run(&self, corpus: &[Whole]) {
        assert!(!corpus.is_empty(), "{}: there is nothing to damage", self.name);
        for whole in corpus {
            assert_eq!((self.read)(whole, &whole.bytes), Ok(()), "{} {}", self.name, whole.path);
        }

        let usual = sweep::size(self.cases / 10, self.cases);
        let cases = std::env::var("HOSTILE_CASES");
        let cases = cases.map_or(usual, |text| text.parse().expect("a whole number"));
        let (mut refused, mut most, mut wrong) = (0, 0, Vec::new());
        for number in 0..cases {
            let mut rng = Rng::stream(number, self.name, 0);
            let mut pick = || &corpus[rng.below(corpus.len() as u64) as usize];
            let (whole, other) = (pick(), pick());
            let mut bytes = whole.bytes.clone();
            damage::damage(&mut rng, &mut bytes, &other.bytes);
            if rng.chance(600) {
                bytes = (self.mend)(&bytes);
            }
            let read = || catch_unwind(AssertUnwindSafe(|| (self.read)(whole, &bytes)));
            let (result, memory) = memory::measured(read);
            let given = whole.files.values().map(Vec::len).sum::<usize>() + bytes.len();
            most = most.max(memory);
            if memory > MEMORY + MEMORY_PER_BYTE * given as u64 {
                wrong.push(format!("case {number}: {memory} bytes of memory for {given}"));
            }
            match result {
                Err(_) => wrong.push(format!("case {number}: a panic")),
                Ok(Err(error)) if !targets::names_a_place(&error) => {
                    wrong.push(format!("case {number}: no place: {error}"));
                }
                Ok(outcome) => refused += u64::from(outcome.is_err()),
            }
        }
        println!("{}: {cases} cases, {refused} refused, {most} bytes at most", self.name);
        assert!(
            wrong.is_empty(),
            "{}: {} of {cases}:\n{}",
            self.name,
            wrong.len(),
            wrong.join("\n")
        );
        // a log is only refused if not one line of it is left
        let least = if self.name == "log" { cases / 20 } else { cases / 10 };
        assert!(refused > least, "{}: {refused}", self.name);
    }
}

/// The memory that reading may take: enough for a world, and this much for each byte of input.
const MEMORY: u64 = 8 << 20;
const MEMORY_PER_BYTE: u64 = 100;
