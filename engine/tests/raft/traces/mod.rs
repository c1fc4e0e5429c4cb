//! Every trace that raft emits, caused by a situation, and the text and level of etcd's log line if there is one. The lines come
//! from the logger calls in etcd-io/raft raft.go, log.go and log_unstable.go. Lines that only a bug can cause (etcd panics there)
//! are faults, and their text is in `raft::Fault`.

mod groups;
mod logs;

use crate::support::lone::Lone;
use engine::etcd::raft::{Config, Trace};
use std::collections::BTreeSet;

/// The traces of a situation, and lines of etcd that must be among them, in this order.
struct Situation {
    traces: Vec<Trace>,
    lines: Vec<&'static str>,
}

fn plain(_: &mut Config) {}

/// Returns the traces since the last call.
fn take_traces(member: &mut Lone) -> Vec<Trace> {
    member.node.take_traces()
}

/// Returns the traces of this situation with the lines that must be among them.
fn expect(member: &mut Lone, lines: &[&'static str]) -> Situation {
    Situation { traces: take_traces(member), lines: lines.to_vec() }
}

/// Returns a leader of three in term 1 whose first entry all members have acknowledged. Its traces so far are discarded.
fn leader(adjust: impl FnOnce(&mut Config)) -> Lone {
    let mut leader = Lone::new(3, &[], adjust).elected();
    [2, 3].into_iter().for_each(|id| leader.acknowledged(id, 1));
    leader.work();
    take_traces(&mut leader);
    leader
}

fn follower(terms: &[u64], adjust: impl FnOnce(&mut Config)) -> Lone {
    let mut follower = Lone::new(3, terms, adjust);
    take_traces(&mut follower);
    follower
}

fn situations() -> Vec<Situation> {
    groups::situations().into_iter().chain(logs::situations()).collect()
}

#[test]
fn traces_have_the_text_and_level_of_etcds_log_lines() {
    for Situation { traces, lines } in situations() {
        let upstream: Vec<String> =
            traces.iter().filter_map(|trace| Some(format!("{} {trace}", trace.level()?))).collect();
        let mut rest = upstream.iter();
        for line in lines {
            assert!(rest.any(|logged| logged == line), "missing: {line}\nin: {upstream:#?}");
        }
    }
}

#[test]
fn every_trace_is_caused_by_a_situation_and_has_a_text() {
    let all: Vec<Trace> = situations().into_iter().flat_map(|situation| situation.traces).collect();
    for trace in &all {
        assert_ne!(trace.to_string(), format!("{trace:?}"), "it has no words");
    }
    let seen: BTreeSet<&str> = all.iter().map(Trace::variant).collect();
    let missing: Vec<&str> =
        Trace::VARIANTS.iter().copied().filter(|name| !seen.contains(name)).collect();
    // Raft sends snapshots only to followers, so a unit test beside that code covers this trace.
    assert_eq!(missing, ["SnapshotAsLeader"]);
    assert!(Trace::VARIANTS.len() > 70, "the list is whole");
}
