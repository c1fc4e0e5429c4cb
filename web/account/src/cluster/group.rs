//! How decisions are made at one member: the configuration in force with its quorums, the voters'
//! answers so far (to a vote, or to the heartbeats of a read), and, at a leader, its Progress for
//! each peer. A joint configuration has two halves, and both must agree.

use crate::survey::quorum_size;
use engine::{
    base::{Index, Name, Names, NodeId, stable_sort::Order},
    etcd::raft::{self, ProgressState, Raft, tracker::quorum::Majority},
};

/// The configuration in force.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Group {
    /// One half, or two while the configuration is joint: the incoming voters first.
    pub halves: Vec<VoterHalf>,
    pub learners: Vec<Name>,
    /// Outgoing voters that will be learners once the joint configuration is left.
    pub learners_next: Vec<Name>,
    /// The leader leaves the joint configuration by itself.
    pub auto_leave: bool,
}

/// Voters that decide by majority.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct VoterHalf {
    pub voters: Vec<Name>,
    pub quorum: usize,
    /// At a leader: the last index that is on the disks of a quorum of these voters.
    pub agreed: Option<Index>,
}

/// The answers of one half to one question.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Count {
    pub yes: Vec<Name>,
    pub no: Vec<Name>,
    pub open: Vec<Name>,
    /// How many voters must say yes.
    pub quorum: usize,
}

/// Votes so far.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Tally {
    /// One count for each of the [`Group::halves`].
    pub halves: Vec<Count>,
    /// True for pre-votes, which don't change any member's term.
    pub pre: bool,
}

/// A linearizable read that waits at the leader.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct WaitingRead {
    /// The member that asked for it.
    pub from: Name,
    /// The commit index when the read arrived, the number that its heartbeats carry, and which
    /// voters have answered them. None while the leader hasn't committed an entry of its own term.
    pub round: Option<(Index, u64, Vec<Count>)>,
}

/// A leadership transfer in progress.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Transfer {
    pub to: Name,
    /// Ticks since the transfer began. At `timeout`, the leader gives it up.
    pub elapsed: u64,
    pub timeout: u64,
    /// The new leader's log (`matched`) must reach `last` first.
    pub matched: Index,
    pub last: Index,
}

/// What a leader knows about one member.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct PeerProgress {
    pub id: Name,
    pub learner: bool,
    pub sending: ProgressState,
    pub matched: Index,
    pub next: Index,
    /// The last index of each append that was sent and isn't answered yet.
    pub inflight: Vec<Index>,
    pub inflight_max: u64,
    /// Nothing more is sent until an answer arrives.
    pub paused: bool,
    /// The index of the snapshot that is being sent; 0 for none.
    pub snapshot: Index,
}

impl Group {
    /// Reads the configuration that a member knows.
    pub fn new(raft: &Raft, names: &Names) -> Group {
        let leads = raft.role == raft::Role::Leader;
        let config = &raft.tracker.config;
        let matched = |id| raft.tracker.get(id).map(|progress| progress.matched);
        let half = |voters: &Majority| VoterHalf {
            voters: named(names, voters),
            quorum: quorum_size(voters.len()),
            agreed: leads.then(|| voters.committed_index(matched)),
        };
        Group {
            halves: halves(raft).map(half).collect(),
            learners: named(names, &config.learners),
            learners_next: named(names, &config.learners_next),
            auto_leave: config.auto_leave,
        }
    }

    /// Returns true if two halves decide.
    pub fn is_joint(&self) -> bool {
        self.halves.len() > 1
    }
}

/// Returns the votes of a member that campaigns, or None if it doesn't.
pub fn tally(raft: &Raft, names: &Names) -> Option<Tally> {
    let pre = match raft.role {
        raft::Role::PreCandidate => true,
        raft::Role::Candidate => false,
        raft::Role::Follower | raft::Role::Leader => return None,
    };
    let vote = |id| raft.tracker.votes.iter().find(|(voter, _)| *voter == id).map(|vote| vote.1);
    Some(Tally { halves: count(raft, names, vote), pre })
}

/// Returns the reads that wait at a leader, oldest first. Reads that wait for the leader's first
/// commit come last.
pub fn reads(raft: &Raft, names: &Names) -> Vec<WaitingRead> {
    let queue = &raft.read_only;
    let read = |message: &raft::Message, round| WaitingRead {
        from: names.name(if message.from == 0 { raft.id } else { message.from }),
        round,
    };
    let unconfirmed =
        queue.unconfirmed.iter().zip(queue.confirmed + 1..).map(|((message, index), n)| {
            let acked = |id| queue.acks.iter().any(|(member, acked)| *member == id && *acked >= n);
            read(message, Some((*index, n, count(raft, names, |id| acked(id).then_some(true)))))
        });
    unconfirmed.chain(raft.pending_reads.iter().map(|message| read(message, None))).collect()
}

/// Returns the leadership transfer in progress.
pub fn transfer(raft: &Raft, names: &Names) -> Option<Transfer> {
    let to = raft.lead_transferee;
    let progress = raft.tracker.get(to)?;
    Some(Transfer {
        to: names.name(to),
        elapsed: raft.election_elapsed.into(),
        timeout: raft.config.election_tick.into(),
        matched: progress.matched,
        last: raft.raft_log.last_index(),
    })
}

/// Returns what a leader knows about all members, including itself.
pub fn peers(raft: &Raft, names: &Names) -> Vec<PeerProgress> {
    let all = raft.tracker.progress.iter().map(|(id, progress)| PeerProgress {
        id: names.name(*id),
        learner: progress.is_learner,
        sending: progress.state,
        matched: progress.matched,
        next: progress.next,
        inflight: progress.inflights.indexes().collect(),
        inflight_max: raft.tracker.max_inflight_msgs.into(),
        paused: progress.is_paused(),
        snapshot: progress.pending_snapshot,
    });
    let mut all: Vec<PeerProgress> = all.collect();
    all.order_by_key(|peer| peer.id);
    all
}

/// Counts the answers to a question in each half.
pub(super) fn count(
    raft: &Raft,
    names: &Names,
    answer: impl Fn(NodeId) -> Option<bool>,
) -> Vec<Count> {
    let half = |voters: &Majority| {
        let mut count = Count { quorum: quorum_size(voters.len()), ..Count::default() };
        for id in voters.ids() {
            match answer(*id) {
                Some(true) => count.yes.push(names.name(*id)),
                Some(false) => count.no.push(names.name(*id)),
                None => count.open.push(names.name(*id)),
            }
        }
        for names in [&mut count.yes, &mut count.no, &mut count.open] {
            names.order();
        }
        count
    };
    halves(raft).map(half).collect()
}

fn halves(raft: &Raft) -> impl Iterator<Item = &Majority> {
    let voters = &raft.tracker.config.voters;
    [&voters.incoming].into_iter().chain(voters.is_joint().then_some(&voters.outgoing))
}

fn named(names: &Names, ids: &Majority) -> Vec<Name> {
    let mut named: Vec<Name> = ids.ids().iter().map(|id| names.name(*id)).collect();
    named.order();
    named
}
