//! Every rule under which the page files a decision has its words, and there are no words without a rule. The compiler checks
//! that the other languages have the same ones. Every citation is in the table of places that the page reads.

use engine::{
    base::{Release, V3_5_16, V3_5_36, V3_6_17, V3_7_4},
    sim::What,
};
use model::explain::rule::{Source, sources};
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

const RULES: &str = include_str!("../src/explain/sources.txt");
const STEPS: &str = include_str!("../src/explain/steps.txt");

/// Returns each name with its citations.
fn cited(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once(" = "))
}

/// Writes a source as `sources.txt` does.
fn citation(source: &Source) -> String {
    let label = source.to_string().replace(" · ", " ").replace('§', "");
    label.trim_start_matches("etcd-io/").trim_start_matches("Raft ").into()
}

#[test]
fn the_table_of_places_has_every_citation_and_no_other() {
    let mut names = BTreeSet::new();
    for (name, all) in cited(RULES).chain(cited(STEPS)) {
        assert!(names.insert(name), "{name} has two lines");
        let found = Vec::from_iter(Release::ALL.iter().map(|release| sources(name, release)));
        for cite in all.split(" | ") {
            let is_there = found.iter().flatten().any(|source| citation(source) == cite);
            assert!(is_there, "{name} = {cite}: run `cargo xtask sources`");
        }
        let has_more = found.iter().any(|sources| sources.len() > all.split(" | ").count());
        assert!(!has_more, "{name}: run `cargo xtask sources`");
    }
    let rows = include_str!("../src/explain/places.txt").lines();
    let rows = rows.filter(|row| !row.starts_with('@')).filter_map(|row| row.split(';').nth(1));
    for name in rows.flat_map(|names| names.split(' ')) {
        assert!(names.contains(name), "{name} is gone: run `cargo xtask sources`");
    }
}

#[test]
fn every_step_has_one_link_in_every_release() {
    assert!(cited(STEPS).count() > 50);
    for (name, _) in cited(STEPS) {
        for &release in Release::ALL {
            let found = sources(name, release);
            let [source] = found[..] else { panic!("{name} in {release}: {found:?}") };
            let url = source.url().expect("a link");
            let is_etcd = url.starts_with("https://github.com/etcd-io/etcd/");
            assert!(!is_etcd || url.contains(&format!("/blob/v{release}/")), "{release}: {url}");
        }
    }
}

#[test]
fn every_refusal_has_a_source_in_every_release() {
    for name in include_str!("../src/explain/server/refusal.rs").split('"').skip(1).step_by(2) {
        for &release in Release::ALL {
            assert!(!sources(name, release).is_empty(), "{name} in {release}");
        }
    }
}

#[test]
fn a_link_follows_its_function_through_the_releases() {
    let links = |name| {
        let url = |release| sources(name, release).first().and_then(Source::url);
        [&V3_5_16, &V3_5_36, &V3_6_17, &V3_7_4].map(|release| {
            url(release).unwrap_or_default().replace("https://github.com/etcd-io/", "")
        })
    };
    assert_eq!(
        links("StepReadIndex"),
        [
            "etcd/blob/v3.5.16/server/etcdserver/v3_server.go#L814",
            "etcd/blob/v3.5.36/server/etcdserver/v3_server.go#L911",
            "etcd/blob/v3.6.17/server/etcdserver/v3_server.go#L902",
            "etcd/blob/v3.7.4/server/etcdserver/read/read.go#L96"
        ]
    );
    assert_eq!(
        links("StepAppended"),
        [
            "etcd/blob/v3.5.16/raft/raft.go#L621",
            "etcd/blob/v3.5.36/raft/raft.go#L621",
            "raft/blob/v3.6.0/raft.go#L815",
            "raft/blob/v3.7.0/raft.go#L812"
        ]
    );
    assert_eq!(
        links("StepFreePages"),
        [
            "bbolt/blob/v1.3.11/freelist.go#L153",
            "bbolt/blob/v1.3.12/freelist.go#L153",
            "bbolt/blob/v1.4.3/internal/freelist/shared.go#L56",
            "bbolt/blob/v1.5.0/internal/freelist/shared.go#L56"
        ]
    );
    assert_eq!(links("ZombieRemoved").map(|link| link.is_empty()), [true, false, true, true]);
    let paper = sources("BecameLeader", Release::PREFERRED)[1];
    assert_eq!((paper.to_string(), paper.url()), ("Raft paper §5.2".into(), None));
}
