//! Compares what each member has logged in each step: the set of messages with their levels, and the order of the main lines.

use super::{
    Score,
    recording::{Logged, Step},
};
use regex::Regex;
use std::collections::BTreeSet;

/// Lines that real servers always log in this order.
const ORDERS: &[&[&str]] = &[
    &[
        "Initialize and start etcd server",
        "starting an etcd server",
        "opened backend db",
        "bootstrapping cluster",
        "bootstrapping storage",
        "bootstrapping raft",
        "starting local member",
        "bootstrap successfully",
        "starting etcd server",
    ],
    &[
        "server has been already initialized",
        "server has already been initialized",
        "restore consistentIndex",
        "No snapshot found. Recovering WAL from scratch!",
        "recovered v2 store from snapshot",
        "recovered v3 backend from snapshot",
        "constructed a snapshot from WAL record",
        "Skipping snapshot backend",
        "recovered v3 backend",
        "Bootstrapping WAL from snapshot",
        "restarting local member",
        "bootstrapping cluster",
        "bootstrapping storage",
        "Detected member only in v3store but missing in v2store",
        "recovered/added member from store",
        "set cluster version from store",
        "Constructed a new raft snapshot from v3 state",
        "bootstrapping raft",
        "bootstrap successfully",
        "bootstrap failed",
        "discovery failed",
    ],
    &["triggering snapshot", "saved snapshot", "saved snapshot to disk"],
    &["restoring v2 store", "restored v2 store"],
    &[
        "setting up initial cluster version using v3 API",
        "cluster version differs from storage version.",
        "updated storage version",
    ],
    &[
        "updating cluster version using v3 API",
        "updated cluster version",
        "enabled capabilities for version",
        "cluster version is updated",
    ],
    &[
        "setting up serving from embedded etcd failed.",
        "server has stopped; stopping cluster version's monitor",
    ],
];

/// Messages that may be on one side only, as patterns, and the reason.
const ASIDE: &[(&str, &str)] = &[
    (
        "took too long|^trace|^request stats|heartbeat on time|^slow fdatasync",
        "the recording machine was slow",
    ),
    (
        "^raft.node: |^n (became|is starting|received|has received|sends|\\[term|\\[logterm|no leader|stepped down)",
        "who votes, and which votes arrive in time, is chance",
    ),
    (
        "TCP streaming connection|^peer became|^set message encoder|^failed to find remote peer|^prober detected|^failed to process Raft",
        "a race between a stream and the start or the end of a process",
    ),
    ("election tick", "a race between the first tick, the replay and the connections"),
    (
        "^failed to (reach the peer URL|get version)",
        "whether the leader's check falls into the second in which a member is down",
    ),
];

/// Messages that a timer of 4 or 5 s causes. The timer's phase is chance, so they may be a step earlier or later.
const TIMED: &str =
    "^leader found higher|^remotes server has mismatching|^the cluster has been downgraded";

pub fn compare(score: &mut Score, steps: &[Step], ours: &[Logged]) {
    let pattern = |pattern: &str| Regex::new(pattern).expect("a pattern");
    let aside: Vec<_> = ASIDE.iter().map(|(it, reason)| (pattern(it), *reason)).collect();
    let (timed, masks) = (pattern(TIMED), MASKS.map(|(it, with)| (pattern(it), with)));
    let plain = |logged: &Logged, member: &str| -> Vec<(String, String)> {
        let mask = |msg: &String| {
            masks.iter().fold(msg.clone(), |msg, (it, with)| it.replace_all(&msg, *with).into())
        };
        logged
            .get(member)
            .into_iter()
            .flatten()
            .map(|(level, msg)| (level.clone(), mask(msg)))
            .collect()
    };
    for (at, (step, logged)) in steps.iter().zip(ours).enumerate() {
        for member in step.logged.keys().chain(logged.keys()).collect::<BTreeSet<_>>() {
            let (real, own) = (plain(&step.logged, member), plain(logged, member));
            for line in real.iter().chain(&own).collect::<BTreeSet<_>>() {
                let (level, msg) = line;
                let is_real = real.contains(line);
                let side = if is_real { "lacks" } else { "adds" };
                let difference = format!("{}: {member} {side} {level} {msg}", step.name);
                let is_near = || {
                    (at.saturating_sub(1)..steps.len().min(at + 2)).any(|near| {
                        let other = if is_real { &ours[near] } else { &steps[near].logged };
                        other.get(member).is_some_and(|lines| lines.contains(line))
                    })
                };
                let is_timed = timed.is_match(msg) && (step.ends - step.begins < 5.0 || is_near());
                let reason = aside.iter().find(|(it, _)| it.is_match(msg)).map(|(_, it)| *it);
                let reason = reason.or(is_timed.then_some("the phase of a timer of 4 or 5 s"));
                let result = (is_real && own.contains(line)).then_some(()).ok_or(difference);
                score.add("log lines", result, reason);
            }
            compare_orders(score, &format!("{}: {member}", step.name), &real, &own);
        }
    }
}

/// Hides IDs, the numbers in raft's lines, and what only a real machine has.
const MASKS: [(&str, &str); 5] = [
    (r"n\d\.etcd/| and with options: .*", ""),
    (r"\b(n\d|[0-9a-f]{15,20})\b", "n"),
    (r"([ =:\[])\d+\b([ ,\]]|$)", "${1}N$2"),
    (r"([ =:\[])\d+\b([ ,\]]|$)", "${1}N$2"),
    (r"^trace\[.*", "trace"),
];

fn compare_orders(
    score: &mut Score,
    place: &str,
    real: &[(String, String)],
    own: &[(String, String)],
) {
    let follows = |lines: &[(String, String)], order: &[&str]| {
        let mut rest = lines.iter();
        order.iter().all(|wanted| rest.any(|(_, msg)| msg == wanted))
    };
    for order in ORDERS {
        let in_both = |msg: &&str| follows(real, &[msg]) && follows(own, &[msg]);
        let order: Vec<&str> = order.iter().copied().filter(in_both).collect();
        // the lines of another order can share some messages with this one
        if order.len() > 1 && follows(real, &order) {
            let result = follows(own, &order).then_some(());
            score.add(
                "orders",
                result.ok_or(format!("{place} doesn't log {order:?} in order")),
                None,
            );
        }
    }
}
