//! Every rule under which the page files a decision has its words, and there are no words without a rule. The compiler checks
//! that the other languages have the same ones.

use engine::sim::What;
use std::{collections::BTreeSet, fs, path::Path};

/// Collects quoted texts that look like the name of a rule. Names of etcd's functions look the same.
fn quoted_in(folder: &Path, names: &mut BTreeSet<String>) {
    for entry in fs::read_dir(folder).expect("a folder of the source") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            quoted_in(&path, names);
        } else if path.extension().is_some_and(|end| end == "rs") && !path.ends_with("refusal.rs") {
            let source = fs::read_to_string(&path).expect("a source file");
            let quoted = source.split('"').skip(1).step_by(2);
            let is_name = |text: &&str| {
                text.starts_with(|c: char| c.is_ascii_uppercase())
                    && text.chars().all(|c| c.is_ascii_alphanumeric())
            };
            names.extend(quoted.filter(is_name).map(str::to_string));
        }
    }
}

/// Decisions that are always filed under a rule with another name.
const FILED_ELSEWHERE: &str = "\
    AppliedConfChange AppliedConfChangeV2 FastForwarded KeyPut LeaderChanged LeaderMoved LearnerMeasured MembersRecovered \
    ReadIndexKnown ReadModeSwitched ReadServed Refused RequestEnded RestoreStarted Restored \
    RuleSwitched Saved SnapshotHandled SnapshotNotNeeded SnapshotReported SnapshotSendEnded StableIsSnapshot StableMismatch \
    StableMissing TimeoutNowSent TimeoutNowSentAtOnce TxnDecided WatcherCreated";

#[test]
fn every_rule_has_its_words() {
    let mut named: BTreeSet<String> =
        ["SwitchedOn", "SwitchedOff", "ReadsSwitched"].map(String::from).into();
    let has_own_rule = |name: &&&str| !FILED_ELSEWHERE.split(' ').any(|other| other == **name);
    named.extend(What::VARIANTS.iter().filter(has_own_rule).map(|name| name.to_string()));
    quoted_in(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/explain"), &mut named);
    let text = include_str!("../src/text/en/rules.txt");
    let said = text.lines().filter_map(|line| line.split_once(" = "));
    let said: BTreeSet<String> = said.map(|(name, _)| name.to_string()).collect();
    assert!(said.len() > 250);
    let wordless: Vec<_> = named.difference(&said).collect();
    let unused: Vec<_> = said.difference(&named).collect();
    assert!(
        wordless.is_empty() && unused.is_empty(),
        "without words: {wordless:?}; unused: {unused:?}"
    );
}
