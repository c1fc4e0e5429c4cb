//! Compares what each member has logged in each step: the set of messages with their levels, and the order of the main lines.

use super::{
    Score,
    recording::{Logged, Step, text},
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

/// Who may log a message that the other side lacks.
#[derive(Clone, Copy)]
enum Side {
    Real,
    /// Chance decides here as it does there. The two directions are counted apart.
    Either,
}

/// In which steps a message may be on one side only.
#[derive(Clone, Copy)]
enum When {
    Always,
    /// The member itself starts in this step.
    ItStarts,
    /// A process starts or ends in this step or in the one before, whose last lines may come late.
    NearStartOrStop,
    /// The same, or a member was added and hasn't started.
    MemberIsDown,
}

/// Messages that may be on one side only, as patterns, and the reason.
const ASIDE: &[(&str, Side, When, &str)] = &[
    (
        "took too long|^trace|^request stats|heartbeat on time|^slow fdatasync",
        Side::Real,
        When::Always,
        "the recording machine was slow",
    ),
    (
        "^raft.node: |^n (became|is starting|received|has received|sends|\\[term|\\[logterm|no leader|stepped down)",
        Side::Either,
        When::NearStartOrStop,
        "who votes, and which votes arrive in time, is chance",
    ),
    (
        "^closed TCP",
        Side::Either,
        When::NearStartOrStop,
        "we only estimate whether a stream's writer has noticed that its peer is gone",
    ),
    ("^prober detected", Side::Either, When::MemberIsDown, "the phase of the prober's timers"),
    (
        "^(established|lost) TCP streaming connection|^peer became|^set message encoder|^added new remote peer|^failed to find remote peer|^failed to process Raft",
        Side::Either,
        When::NearStartOrStop,
        "a race between a stream and the start or the end of a process",
    ),
    (
        "^rejecting member add request; local",
        Side::Either,
        When::NearStartOrStop,
        "an attempt that came too early, by the clock",
    ),
    (
        "^Failed to detect schema version|^failed to update storage version",
        Side::Real,
        When::ItStarts,
        "a race between the storage monitor and the first commit of the database",
    ),
    (
        "election tick",
        Side::Either,
        When::NearStartOrStop,
        "a race between the first tick, the replay and the connections",
    ),
    (
        "^failed to (reach the peer URL|get version)",
        Side::Either,
        When::MemberIsDown,
        "whether the leader's check falls into the time in which a member is down",
    ),
];

impl When {
    /// Returns true if it applies to a member in the last of these steps.
    fn holds(self, steps: &[Step], member: &str) -> bool {
        let starts = |step: &Step, name: &str| step.starts().any(|it| it["member"] == name);
        match self {
            When::Always => true,
            When::ItStarts => steps.last().is_some_and(|step| starts(step, member)),
            When::NearStartOrStop => {
                let mut events = steps.iter().rev().take(2).flat_map(|step| &step.events);
                events.any(|it| ["start", "stop", "exit"].contains(&text(it, "event")))
            }
            When::MemberIsDown => {
                let done = steps.iter().flat_map(|step| &step.commands).filter(|it| it["rc"] == 0);
                let mut added = done.filter_map(|it| {
                    text(it, "command").split_once("member add ")?.1.split(' ').next()
                });
                When::NearStartOrStop.holds(steps, member)
                    || added.any(|name| !steps.iter().any(|step| starts(step, name)))
            }
        }
    }
}

/// Messages that a timer of 4 or 5 s causes. The timer's phase is chance, so they may be a step earlier or later.
const TIMED: [&str; 3] =
    ["leader found higher", "remotes server has mismatching", "the cluster has been downgraded"];

/// Messages of the member that gets a request about a downgrade. The client picks any of its endpoints.
const ANYWHERE: [&str; 2] = ["failed to cancel downgrade", "reject downgrade request"];

/// Returns the reason why a message that only one side has may be in another place. `other` is the other side's log of each step.
fn misplaced(
    other: &[&Logged],
    at: usize,
    member: &str,
    line: &(String, String),
) -> Option<&'static str> {
    let mut near = other.iter().skip(at.saturating_sub(1)).take(if at == 0 { 2 } else { 3 });
    if ANYWHERE.contains(&&*line.1) {
        let is_there = near.any(|logged| logged.values().any(|lines| lines.contains(line)));
        return is_there.then_some("the client picks any endpoint");
    }
    let is_there = near.any(|logged| logged.get(member).is_some_and(|lines| lines.contains(line)));
    (is_there && is_timed(&line.1)).then_some(PHASE)
}

fn is_timed(msg: &str) -> bool {
    TIMED.iter().any(|start| msg.starts_with(start))
}

const PHASE: &str = "the phase of a timer of 4 or 5 s";

fn pattern(pattern: &str) -> Regex {
    Regex::new(pattern).expect("a pattern")
}

fn is_parting(step: &Step, member: &String, msg: &str) -> Option<&'static str> {
    let is_it = msg.starts_with("leader found") && step.leaders().contains(member);
    is_it.then_some("a new leader asks the old one, which needs a second to stop")
}

/// The reasons why a message may be on one side only.
struct Reasons {
    /// The patterns of [`ASIDE`].
    patterns: Vec<Regex>,
    hash_check: Regex,
    quota: Regex,
    after_txn: Regex,
}

impl Reasons {
    fn new() -> Reasons {
        Reasons {
            patterns: ASIDE.iter().map(|(it, ..)| pattern(it)).collect(),
            hash_check: pattern(
                "hash kv|hash KV|hash check|peer corruption check|peer's hash|checked hash",
            ),
            quota: pattern("exceeded backend quota|^failed to apply request"),
            after_txn: pattern("^alarm raised|^revision from follower"),
        }
    }

    /// Returns the reason for a member's message in the last of these steps. `real` has its recorded lines of that step.
    fn of(
        &self,
        steps: &[Step],
        member: &str,
        real: &[(String, String)],
        line: &(String, String),
    ) -> Option<&'static str> {
        let (msg, is_real) = (&line.1, real.contains(line));
        let step = steps.last()?;
        let (seconds, has_stops) =
            (step.ends - step.begins, step.events.iter().any(|it| it["event"] == "stop"));
        let falls_and_rises =
            real.iter().filter(|(_, it)| it.starts_with("cluster version differs")).count() > 1;
        let has_txn = step.commands.iter().any(|it| text(it, "command").ends_with(" txn"));
        let sometimes = [
            (is_timed(msg) && seconds < 5.0, PHASE),
            (
                (has_stops || seconds < 2.5) && self.hash_check.is_match(msg),
                "whether a periodic check of hashes falls into a short step, or between two stops",
            ),
            (
                is_real && falls_and_rises && msg.contains("storage version"),
                "a race between the storage monitor and the replay of an old cluster version",
            ),
            (
                is_real && has_txn && self.after_txn.is_match(msg),
                "it follows from a transaction whose standard input isn't recorded",
            ),
            (
                self.quota.is_match(msg) && steps.iter().any(Step::shows_full_database),
                "which members reach the quota depends on unrecorded writes",
            ),
        ];
        let listed = ASIDE.iter().zip(&self.patterns).map(|((_, side, when, reason), pattern)| {
            let is_its_side = is_real || matches!(side, Side::Either);
            (is_its_side && pattern.is_match(msg) && when.holds(steps, member), *reason)
        });
        listed.chain(sometimes).find(|(applies, _)| *applies).map(|(_, reason)| reason)
    }
}

pub fn compare(score: &mut Score, steps: &[Step], ours: &[Logged]) {
    let reasons = Reasons::new();
    let masks = MASKS.map(|(it, with)| (pattern(it), with));
    let sides: [Vec<&Logged>; 2] =
        [steps.iter().map(|step| &step.logged).collect(), ours.iter().collect()];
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
                let reason = (reasons.of(&steps[..=at], member, &real, line))
                    .or_else(|| is_parting(step, member, msg).filter(|_| is_real))
                    .or_else(|| misplaced(&sides[usize::from(is_real)], at, member, line));
                let result = (is_real && own.contains(line)).then_some(()).ok_or(difference);
                let who = if is_real { "only etcd logs it" } else { "only we log it" };
                let reason = reason.map(|reason| format!("{who}: {reason}"));
                score.add("log lines", result, reason.as_deref());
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
