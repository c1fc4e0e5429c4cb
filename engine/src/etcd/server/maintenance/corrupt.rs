//! The three checks that compare the members' keys by their hashes, after `etcdserver/corrupt.go` of 3.5.16. All are off by default.
//!
//! Raft only makes sure that the members have the same log. If a disk changes a value, or a bug applies an entry twice, the members
//! answer differently from then on, and only these checks notice.
//!
//! Simplified: the peers are asked at once, not in turn. During the initial check, raft is already running, and only clients wait.
//! The periodic check makes no linearizable read. Instead, it only compares revisions with followers of the leader's own term.

use crate::{
    base::{NONE, NodeId, Release, Time},
    etcd::{
        backend::Bucket,
        mvcc::KeyHash,
        raft::{RawNode, Role},
        server::{
            AlarmType, Applied, Cx, Effect, EtcdServer, Fatal, HashKVRequest, Request, Response,
            RpcError, Timer, TimerToken, Upkeep, membership::rows, trace,
        },
    },
};

/// One of the checks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum HashCheck {
    /// A member that restarts compares all its keys, and ends if they differ.
    Initial,
    /// The leader compares all its keys, and raises the alarm if they differ.
    Periodic,
    /// The leader compares the hash of its last compaction, which costs nothing to compute.
    Compaction,
}

/// The checks of one process.
#[derive(Clone, Default, Hash, Debug)]
pub(crate) struct CorruptionChecker {
    is_initial_on: bool,
    periodic: Option<Time>,
    compaction: Option<Time>,
    /// The last compaction whose hash all peers have confirmed.
    checked_revision: i64,
    rounds: Vec<Round>,
}

/// A check that is waiting for the peers' hashes.
#[derive(Clone, Hash, Debug)]
struct Round {
    check: HashCheck,
    request_id: u64,
    ours: KeyHash,
    waiting: Vec<NodeId>,
    peers: u64,
    matched: Vec<NodeId>,
    /// The peers whose keys differ, each with its hash.
    differing: Vec<(NodeId, u32)>,
    deadline: TimerToken,
}

impl Round {
    /// Returns the members that an alarm names after a difference. [`NONE`] means that the leader can't tell.
    fn suspects(&self, leader: NodeId, release: &Release) -> Vec<NodeId> {
        if !release.names_corrupt_members() {
            return vec![NONE];
        }
        if self.check == HashCheck::Periodic {
            return self.differing.iter().take(1).map(|(peer, _)| *peer).collect();
        }
        let same = self.matched.iter().chain([&leader]).map(|id| (*id, self.ours.hash));
        let all: Vec<_> = same.chain(self.differing.iter().copied()).collect();
        let has_quorum = |hash: &u32| {
            all.iter().filter(|(_, it)| it == hash).count() as u64 * 2 > self.peers + 1
        };
        match all.iter().map(|(_, hash)| *hash).find(has_quorum) {
            Some(right) => {
                all.iter().filter(|(_, hash)| *hash != right).map(|(id, _)| *id).collect()
            }
            None => vec![NONE],
        }
    }

    fn trace_missing(&self, cx: &mut Cx<'_>, peer: NodeId) {
        let (check, revision) = (self.check, self.ours.revision);
        cx.trace(|| trace::Alarm::HashMissing { check, peer, revision });
    }
}

impl CorruptionChecker {
    pub(crate) fn new(upkeep: &Upkeep) -> CorruptionChecker {
        CorruptionChecker {
            is_initial_on: upkeep.initial_corrupt_check,
            periodic: upkeep.corrupt_check_time,
            compaction: upkeep.compact_hash_check_time,
            ..CorruptionChecker::default()
        }
    }

    fn check_later(&self, cx: &mut Cx<'_>, check: HashCheck) {
        let interval = match check {
            HashCheck::Initial => None,
            HashCheck::Periodic => self.periodic,
            HashCheck::Compaction => self.compaction,
        };
        if let Some(interval) = interval {
            cx.set_timer(Timer::CheckHashes(check), interval);
        }
    }

    /// Starts the checks. Returns true if the member has to wait for the initial one before it's published.
    pub(crate) fn start(&mut self, cx: &mut Cx<'_>, applied: &Applied) -> bool {
        self.check_later(cx, HashCheck::Periodic);
        self.check_later(cx, HashCheck::Compaction);
        let waits = self.is_initial_on && applied.consistent.index > 0;
        if waits {
            self.begin(cx, applied, false, HashCheck::Initial);
        }
        waits
    }

    /// Asks the other members for their hashes.
    pub(crate) fn begin(
        &mut self,
        cx: &mut Cx<'_>,
        applied: &Applied,
        is_leader: bool,
        check: HashCheck,
    ) {
        let store = &applied.store;
        let is_new = |hash: &KeyHash| hash.revision > self.checked_revision;
        let ours = match check {
            HashCheck::Periodic | HashCheck::Compaction if !is_leader => None,
            HashCheck::Initial | HashCheck::Periodic => store.hash(0).ok(),
            HashCheck::Compaction => store.compaction_hashes().last().copied().filter(is_new),
        };
        let Some(ours) = ours else {
            if check == HashCheck::Compaction && is_leader {
                cx.trace(|| trace::Alarm::HashesMatch { check, matched: [].into(), asked: 0 });
            }
            return self.check_later(cx, check);
        };
        // the database knows the members even before the log is applied again
        let ids = rows::ids(store.backend(), Bucket::Members);
        let waiting: Vec<NodeId> = ids.filter(|id| *id != cx.id).collect();
        let (request_id, revision, timeout) = (cx.next_id(), ours.revision, cx.request_timeout);
        cx.trace(|| trace::Alarm::HashesAsked { check, revision });
        for &to in &waiting {
            let request = Request::HashKV(HashKVRequest { revision });
            cx.effect(Effect::Forward { to, request_id, request, timeout });
        }
        let deadline = cx.set_timer(Timer::EndHashCheck(check), timeout);
        let (peers, matched, differing) = (waiting.len() as u64, Vec::new(), Vec::new());
        let round = Round { check, request_id, ours, waiting, peers, matched, differing, deadline };
        self.rounds.push(round);
    }

    /// Compares a peer's hash with this member's. Hashes only count if both members have compacted up to the same revision.
    pub(crate) fn answered(
        &mut self,
        cx: &mut Cx<'_>,
        applied: &Applied,
        node: &RawNode,
        (peer, request_id): (NodeId, u64),
        result: &Result<Response, RpcError>,
    ) {
        let (revision, term) = (applied.store.revision(), node.raft.term);
        let is_current =
            node.raft.role == Role::Leader && applied.index == node.raft.raft_log.committed;
        let is_it =
            |round: &&mut Round| round.request_id == request_id && round.waiting.contains(&peer);
        let Some(round) = self.rounds.iter_mut().find(is_it) else { return };
        round.waiting.retain(|id| *id != peer);
        let Round { check, ours, .. } = *round;
        let Ok(Response::HashKV(theirs)) = result else { return };
        let is_comparable = theirs.compact_revision == ours.compact_revision;
        let is_ahead = theirs.header.revision > revision && theirs.header.raft_term == term;
        if check == HashCheck::Periodic && is_current && is_ahead {
            round.differing.push((peer, theirs.hash));
            let theirs = theirs.header.revision;
            cx.trace(|| trace::Alarm::FollowerAhead { peer, ours: revision, theirs });
        } else if is_comparable && theirs.hash == ours.hash {
            round.matched.push(peer);
        } else if is_comparable {
            round.differing.push((peer, theirs.hash));
            cx.trace(|| trace::Alarm::HashesDiffer { check, peer, ours, theirs: theirs.hash });
        }
    }

    /// Stops waiting for a peer whose process is down.
    pub(crate) fn unreachable(&mut self, cx: &mut Cx<'_>, peer: NodeId) {
        for round in self.rounds.iter_mut().filter(|round| round.waiting.contains(&peer)) {
            round.waiting.retain(|id| *id != peer);
            round.trace_missing(cx, peer);
        }
    }
}

impl EtcdServer {
    /// Ends the checks that have all their answers, and the one that has `timed_out`. Must follow every step of the checker.
    pub(crate) fn end_hash_checks(
        &mut self,
        cx: &mut Cx<'_>,
        timed_out: Option<HashCheck>,
    ) -> Result<(), Fatal> {
        let is_over =
            |round: &mut Round| round.waiting.is_empty() || Some(round.check) == timed_out;
        for round in self.corruption.rounds.extract_if(.., is_over).collect::<Vec<_>>() {
            let (check, differs) = (round.check, !round.differing.is_empty());
            cx.stop_timer(Some(round.deadline));
            self.corruption.check_later(cx, check);
            round.waiting.iter().for_each(|peer| round.trace_missing(cx, *peer));
            if !differs {
                cx.trace(|| trace::Alarm::HashesMatch {
                    check,
                    matched: round.matched.clone().into(),
                    asked: round.peers,
                });
            }
            match (check, differs) {
                (HashCheck::Initial, true) => {
                    let why = format!("{:x} found data inconsistency with peers", self.id);
                    return Err(Fatal::Start(why));
                }
                (HashCheck::Initial, false) => self.proposer().publish(cx)?,
                (HashCheck::Periodic | HashCheck::Compaction, true) => {
                    for suspect in round.suspects(self.id, self.release) {
                        self.proposer().raise_alarm(cx, AlarmType::Corrupt, suspect, None)?;
                    }
                }
                (HashCheck::Compaction, false) if round.matched.len() as u64 == round.peers => {
                    self.corruption.checked_revision = round.ours.revision
                }
                (HashCheck::Periodic | HashCheck::Compaction, false) => {}
            }
        }
        Ok(())
    }
}
