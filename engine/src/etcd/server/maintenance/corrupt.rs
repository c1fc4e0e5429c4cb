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
        server::{
            AlarmType, Cx, Effect, EtcdServer, Fatal, HashKVRequest, Request, Response, RpcError,
            Timer, TimerToken, Upkeep, trace,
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
}

impl CorruptionChecker {
    pub fn new(upkeep: &Upkeep) -> CorruptionChecker {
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
        interval
            .into_iter()
            .for_each(|interval| _ = cx.set_timer(Timer::CheckHashes(check), interval));
    }
}

impl EtcdServer {
    /// Starts the checks, and publishes this member once the initial one has passed.
    pub(crate) fn start_checks(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        self.corruption.check_later(cx, HashCheck::Periodic);
        self.corruption.check_later(cx, HashCheck::Compaction);
        let has_data = self.applied.consistent.0 > 0;
        if self.corruption.is_initial_on && has_data {
            self.check_hashes(cx, HashCheck::Initial)
        } else {
            self.publish(cx)
        }
    }

    /// Asks the other members for their hashes.
    pub(crate) fn check_hashes(&mut self, cx: &mut Cx<'_>, check: HashCheck) -> Result<(), Fatal> {
        let store = &self.applied.store;
        let ours = match check {
            HashCheck::Periodic | HashCheck::Compaction if !self.is_leader() => None,
            HashCheck::Initial | HashCheck::Periodic => store.hash(0).ok(),
            HashCheck::Compaction => store
                .compaction_hashes()
                .last()
                .copied()
                .filter(|hash| hash.revision > self.corruption.checked_revision),
        };
        let Some(ours) = ours else {
            if check == HashCheck::Compaction && self.is_leader() {
                cx.trace(|| trace::Alarm::HashesMatch { check, matched: [].into(), asked: 0 });
            }
            self.corruption.check_later(cx, check);
            return Ok(());
        };
        // the database knows the members even before the log is applied again
        let ids = store
            .backend()
            .rows(Bucket::Members)
            .filter_map(|(id, _)| NodeId::from_str_radix(std::str::from_utf8(id).ok()?, 16).ok());
        let waiting: Vec<NodeId> = ids.filter(|id| *id != self.id).collect();
        let (request_id, revision, timeout) = (cx.next_id(), ours.revision, self.request_timeout);
        cx.trace(|| trace::Alarm::HashesAsked { check, revision });
        for to in &waiting {
            cx.effect(Effect::Forward {
                to: *to,
                request_id,
                request: Request::HashKV(HashKVRequest { revision }),
                timeout,
            });
        }
        let (peers, deadline) =
            (waiting.len() as u64, cx.set_timer(Timer::EndHashCheck(check), timeout));
        self.corruption.rounds.push(Round {
            check,
            request_id,
            ours,
            waiting,
            peers,
            matched: Vec::new(),
            differing: Vec::new(),
            deadline,
        });
        self.end_hash_checks(cx, None)
    }

    /// Compares a peer's hash with this member's. Hashes only count if both members have compacted up to the same revision.
    pub(crate) fn hash_answered(
        &mut self,
        cx: &mut Cx<'_>,
        (peer, request_id): (NodeId, u64),
        result: &Result<Response, RpcError>,
    ) -> Result<(), Fatal> {
        let own = self.applied.header();
        let is_current =
            self.is_leader() && self.applied.index == self.node.raft.raft_log.committed;
        let term = self.term();
        let is_it =
            |round: &&mut Round| round.request_id == request_id && round.waiting.contains(&peer);
        let Some(round) = self.corruption.rounds.iter_mut().find(is_it) else { return Ok(()) };
        round.waiting.retain(|id| *id != peer);
        let Round { check, ours, .. } = *round;
        let Ok(Response::HashKV(theirs)) = result else { return self.end_hash_checks(cx, None) };
        let is_comparable = theirs.compact_revision == ours.compact_revision;
        let is_ahead = theirs.header.revision > own.revision && theirs.header.raft_term == term;
        if check == HashCheck::Periodic && is_current && is_ahead {
            round.differing.push((peer, theirs.hash));
            cx.trace(|| trace::Alarm::FollowerAhead {
                peer,
                ours: own.revision,
                theirs: theirs.header.revision,
            });
        } else if is_comparable && theirs.hash == ours.hash {
            round.matched.push(peer);
        } else if is_comparable {
            round.differing.push((peer, theirs.hash));
            cx.trace(|| trace::Alarm::HashesDiffer { check, peer, ours, theirs: theirs.hash });
        }
        self.end_hash_checks(cx, None)
    }

    /// Stops waiting for a peer whose process is down.
    pub(crate) fn hash_unreachable(&mut self, cx: &mut Cx<'_>, peer: NodeId) -> Result<(), Fatal> {
        for round in self.corruption.rounds.iter_mut().filter(|round| round.waiting.contains(&peer))
        {
            round.waiting.retain(|id| *id != peer);
            cx.trace(|| trace::Alarm::HashMissing {
                check: round.check,
                peer,
                revision: round.ours.revision,
            });
        }
        self.end_hash_checks(cx, None)
    }

    /// Ends the checks that have all their answers, and the one that has `timed_out`.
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
            for peer in round.waiting.iter().copied() {
                cx.trace(|| trace::Alarm::HashMissing {
                    check,
                    peer,
                    revision: round.ours.revision,
                });
            }
            if !differs {
                cx.trace(|| trace::Alarm::HashesMatch {
                    check,
                    matched: round.matched.clone().into(),
                    asked: round.peers,
                });
            }
            match (check, differs) {
                (HashCheck::Initial, true) => {
                    return Err(Fatal::Start(format!(
                        "{:x} found data inconsistency with peers",
                        self.id
                    )));
                }
                (HashCheck::Initial, false) => self.publish(cx)?,
                (HashCheck::Periodic | HashCheck::Compaction, true) => {
                    for suspect in round.suspects(self.id, self.release) {
                        self.raise_alarm(cx, AlarmType::Corrupt, suspect, None)?;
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
