//! Keeps the number of cases that are set aside from growing. `set-aside.txt` has a line for each recording and reason, with the
//! count. A higher count fails. So does a lower one, until `UPDATE=1` has written it down.

use std::{collections::BTreeMap, fs, path::PathBuf};

/// The number of cases for each reason.
pub type Counts = BTreeMap<String, u64>;

/// The committed counts, by the name of the recording.
pub struct Ledger {
    files: BTreeMap<String, Counts>,
    updates: bool,
}

fn path() -> PathBuf {
    crate::recorded().join("set-aside.txt")
}

pub fn count(reasons: &[String]) -> Counts {
    let mut counts = Counts::new();
    reasons.iter().for_each(|reason| *counts.entry(reason.clone()).or_default() += 1);
    counts
}

impl Ledger {
    pub fn read() -> Ledger {
        let mut files = BTreeMap::<String, Counts>::new();
        for line in fs::read_to_string(path()).expect("the counts are committed").lines() {
            let [file, count, reason] = line.split('\t').collect::<Vec<_>>()[..] else {
                panic!("set-aside.txt needs a file, a count and a reason between tabs: {line}")
            };
            let count = count.parse().expect("a count");
            files.entry(file.into()).or_default().insert(reason.into(), count);
        }
        Ledger { files, updates: std::env::var_os("UPDATE").is_some() }
    }

    /// Returns a complaint for each count of a recording that isn't the committed one.
    pub fn check(&mut self, file: &str, found: &Counts) -> Vec<String> {
        let committed = self.files.entry(file.into()).or_default();
        found.keys().for_each(|reason| _ = committed.entry(reason.clone()).or_default());
        let mut complaints = Vec::new();
        for (reason, most) in committed {
            let count = found.get(reason).copied().unwrap_or(0);
            let what = format!("  {count} set aside, and set-aside.txt has {most}: {reason}");
            if count > *most {
                complaints.push(format!("{what}\n  SHOW_ASIDE=1 prints the cases"));
            } else if self.updates {
                *most = count;
            } else if count < *most {
                complaints.push(format!("{what}\n  UPDATE=1 writes down the lower count"));
            }
        }
        complaints
    }

    /// Writes the counts that have fallen, if `UPDATE` is set.
    pub fn save(&self) {
        let mut text = String::new();
        for (file, counts) in &self.files {
            let left = counts.iter().filter(|(_, count)| **count > 0);
            text.extend(left.map(|(reason, count)| format!("{file}\t{count}\t{reason}\n")));
        }
        if self.updates {
            fs::write(path(), text).expect("the folder can be written to");
        }
    }
}

/// Returns the reason, and prints the case that it excuses if `SHOW_ASIDE` is set.
pub fn shown(reason: &str, case: &str) -> String {
    if std::env::var_os("SHOW_ASIDE").is_some() {
        println!("  set aside ({reason}): {case}");
    }
    reason.into()
}
