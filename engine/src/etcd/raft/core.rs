//! The state of one member and its changes of role, after `type raft struct`, `newRaft` and the `become…`
//! functions in etcd's raft.go.
//!
//! The design is flat on purpose: there's one struct, and the other files say what happens to it. Messages
//! come in only through `step`, and time only through `tick`. The work that results collects in `msgs`,
//! `msgs_after_append`, `read_states` and the log until a `Ready` takes it out.

use super::{
    Config, Entry, Fault, HardState, MemoryStorage, Message, MessageType, Progress, RaftError,
    RaftLog, ReadState, Trace,
    read_index::ReadOnly,
    trace,
    tracker::{ProgressTracker, confchange},
};
use crate::base::{Index, NONE, NodeId, Rng, Sink, Term};
use std::fmt;

/// The role of a member.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Role {
    /// Follows a leader or waits for one.
    #[default]
    Follower,
    /// Asks for votes in a new term.
    Candidate,
    /// Leads its term.
    Leader,
    /// Asks whether it would get votes, without starting a new term.
    PreCandidate,
}

/// The state that a member may lose in a crash.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct SoftState {
    /// The leader, as far as the member knows.
    pub lead: NodeId,
    /// The member's role.
    pub role: Role,
}

/// One member of the group.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Raft {
    /// The member's ID.
    pub id: NodeId,
    /// The latest term that the member has seen.
    pub term: Term,
    /// The member that got this member's vote in this term.
    pub vote: NodeId,
    /// The leader of this term, as far as the member knows.
    pub lead: NodeId,
    /// The member's role.
    pub role: Role,
    /// True if the member is a learner, so it doesn't vote.
    pub is_learner: bool,
    /// The log.
    pub raft_log: RaftLog,
    /// The configuration of the group, and the progress of each member.
    pub tracker: ProgressTracker,
    /// Ticks since the last message from the leader. On a leader: ticks since the last quorum check.
    pub election_elapsed: u32,
    /// Ticks since the last heartbeat that this leader sent.
    pub heartbeat_elapsed: u32,
    /// The member starts an election when `election_elapsed` reaches this value.
    pub randomized_election_timeout: u32,
    /// Reads that may be answered once `applied` has reached their index.
    pub read_states: Vec<ReadState>,
    /// Reads that are waiting for a quorum.
    pub read_only: ReadOnly,
    /// Reads that are waiting for the leader's first commit in its term.
    pub pending_reads: Vec<Message>,
    /// The member that is about to take over leadership.
    pub lead_transferee: NodeId,
    /// A new configuration change may be proposed only after this index is applied.
    pub pending_conf_index: Index,
    /// The approximate size in bytes of the proposals in the log that aren't applied yet.
    pub uncommitted_size: u64,
    /// Messages that may be sent before the disk write.
    pub msgs: Vec<Message>,
    /// Messages that may be sent only after the disk write, because they contain promises that a crash must
    /// not undo.
    pub msgs_after_append: Vec<Message>,
    /// The parameters.
    pub config: Config,
    /// The trace, which explains why the member did what it did.
    pub tracer: Sink<Trace>,
    rng: Rng,
}

impl Raft {
    /// Creates a member that starts, or restarts, with the contents of `storage`. `tracing` turns the trace on from the start.
    pub(crate) fn new(
        config: Config,
        storage: MemoryStorage,
        rng: Rng,
        tracing: bool,
    ) -> Result<Raft, RaftError> {
        let config = config.validated()?;
        let raft_log = RaftLog::new(storage, config.max_committed_size_per_ready);
        let tracker = ProgressTracker::new(config.max_inflight_msgs, config.max_inflight_bytes);
        let mut raft = Raft {
            id: config.id,
            term: 0,
            vote: NONE,
            lead: NONE,
            role: Role::Follower,
            is_learner: false,
            raft_log,
            tracker,
            election_elapsed: 0,
            heartbeat_elapsed: 0,
            randomized_election_timeout: 0,
            read_states: Vec::new(),
            read_only: ReadOnly::default(),
            pending_reads: Vec::new(),
            lead_transferee: NONE,
            pending_conf_index: 0,
            uncommitted_size: 0,
            msgs: Vec::new(),
            msgs_after_append: Vec::new(),
            config,
            tracer: Sink::new(tracing),
            rng,
        };
        raft.load()?;
        Ok(raft)
    }

    fn load(&mut self) -> Result<(), RaftError> {
        let last = self.raft_log.last_id();
        let (hard_state, conf_state) = self.raft_log.storage.initial_state();
        let changed = confchange::restore(&self.tracker, last.index, conf_state);
        let (config, progress) = changed.map_err(Fault::ConfChange)?;
        self.switch_to_config(config, progress)?;
        if hard_state != HardState::default() {
            self.load_state(hard_state)?;
        }
        if self.config.applied > 0 {
            // The application already has these entries, and would otherwise get them a second
            // time.
            self.raft_log.applied_to(self.config.applied, 0)?;
        }
        self.become_follower(self.term, NONE);
        self.tracer.push(|| trace::Role::NewRaft {
            id: self.id,
            peers: self.tracker.config.voters.ids().ids().to_vec(),
            term: self.term,
            commit: self.raft_log.committed,
            applied: self.raft_log.applied,
            last,
        });
        Ok(())
    }

    fn load_state(&mut self, state: HardState) -> Result<(), RaftError> {
        let (committed, last) = (self.raft_log.committed, self.raft_log.last_index());
        if state.commit < committed || state.commit > last {
            // The files contradict each other. A member that started anyway could vote without
            // entries that it once knew to be committed.
            let (id, commit) = (self.id, state.commit);
            return Err(Fault::HardStateOutOfRange { id, commit, committed, last }.into());
        }
        self.raft_log.committed = state.commit;
        self.term = state.term;
        self.vote = state.vote;
        Ok(())
    }

    /// Advances the member's clock by one tick.
    pub(crate) fn tick(&mut self) {
        if self.role == Role::Leader {
            self.tick_heartbeat();
        } else {
            self.tick_election();
        }
    }

    /// Draws a new random election timeout: at least `election_tick`, and less than twice that.
    fn reset_randomized_election_timeout(&mut self) {
        let base = self.config.election_tick;
        // With equal timeouts, members would campaign at the same moment and split the vote every
        // time.
        self.randomized_election_timeout = base + self.rng.below(u64::from(base)) as u32;
    }

    /// Takes random numbers from `rng` from now on. The election timeout is drawn again, from the ticks that haven't passed yet.
    pub(crate) fn reseed(&mut self, rng: Rng) {
        self.rng = rng;
        let base = self.config.election_tick;
        let (least, most) = (base.max(self.election_elapsed + 1), 2 * base - 1);
        if least <= most {
            self.randomized_election_timeout =
                self.rng.at_least(least.into(), (base.into(), most.into())) as u32;
        }
    }

    /// Returns the state that the member may lose in a crash.
    pub(crate) fn soft_state(&self) -> SoftState {
        SoftState { lead: self.lead, role: self.role }
    }

    /// Returns the state that the member must remember.
    pub fn hard_state(&self) -> HardState {
        HardState { term: self.term, vote: self.vote, commit: self.raft_log.committed }
    }

    /// Returns true if this member may become leader. It must be a voter, and no snapshot may be waiting for
    /// its disk.
    pub(crate) fn is_promotable(&self) -> bool {
        self.raft_log.unstable.snapshot.is_none()
            && self.tracker.get(self.id).is_some_and(|pr| !pr.is_learner)
    }

    /// Queues a message. Responses that contain a promise wait for the disk write. Where the type is
    /// known, inlining leaves only a push.
    #[inline(always)]
    pub(super) fn send(&mut self, mut message: Message) {
        use MessageType::*;
        if message.from == NONE {
            message.from = self.id;
        }
        if matches!(message.msg_type, Prop | ReadIndex) {
            // A client's request is valid in any term. With this member's term on it, a leader that
            // is already in a later term would drop it.
            message.term = 0;
        } else if !matches!(message.msg_type, Vote | VoteResp | PreVote | PreVoteResp) {
            message.term = self.term;
        }
        // If these went out before the disk write, a crash could make the member forget a vote or
        // an entry that another member has already counted.
        match matches!(message.msg_type, AppResp | VoteResp | PreVoteResp) {
            true => self.msgs_after_append.push(message),
            false => self.msgs.push(message),
        }
    }

    /// Resets everything that belongs to the previous role and term.
    fn reset(&mut self, term: Term) {
        if self.term != term {
            // Only a new term frees the vote. A member that forgot it on every change of role could
            // vote twice in one term.
            self.term = term;
            self.vote = NONE;
        }
        self.lead = NONE;
        self.election_elapsed = 0;
        self.heartbeat_elapsed = 0;
        self.reset_randomized_election_timeout();
        self.lead_transferee = NONE;
        self.tracker.reset_votes();
        let last = self.raft_log.last_index();
        for at in 0..self.tracker.progress.len() {
            let inflights = self.tracker.new_inflights();
            let (id, old) = &mut self.tracker.progress[at];
            // What a follower had in an earlier term may have been replaced since, so it can't
            // count towards a commit.
            let mut new = Progress::new(last + 1, inflights, old.is_learner);
            if *id == self.id {
                new.matched = last;
            }
            *old = new;
        }
        self.pending_conf_index = 0;
        self.uncommitted_size = 0;
        // A waiting read has a commit index of the old term. Confirmed in a later one, it could
        // miss what another leader has committed in between.
        self.read_only = ReadOnly::default();
    }

    /// Becomes a follower of `lead`, or waits for a leader of `term`.
    pub(super) fn become_follower(&mut self, term: Term, lead: NodeId) {
        self.reset(term);
        self.lead = lead;
        self.role = Role::Follower;
        self.tracer.push(|| trace::Role::BecameFollower { id: self.id, term });
    }

    /// Starts a new term and votes for itself.
    pub(super) fn become_candidate(&mut self) {
        assert!(self.role != Role::Leader, "invalid transition [leader -> candidate]");
        self.reset(self.term + 1);
        self.vote = self.id;
        self.role = Role::Candidate;
        self.tracer.push(|| trace::Role::BecameCandidate { id: self.id, term: self.term });
    }

    /// Starts a pre-vote. Neither the term nor the vote changes.
    pub(super) fn become_pre_candidate(&mut self) {
        assert!(self.role != Role::Leader, "invalid transition [leader -> pre-candidate]");
        self.tracker.reset_votes();
        self.lead = NONE;
        self.role = Role::PreCandidate;
        self.tracer.push(|| trace::Role::BecamePreCandidate { id: self.id, term: self.term });
    }

    /// Becomes leader and appends an empty entry, because a leader can commit only through an entry of its
    /// own term.
    pub(super) fn become_leader(&mut self) -> Result<(), RaftError> {
        assert!(self.role != Role::Follower, "invalid transition [follower -> leader]");
        debug_assert_eq!(self.vote, self.id, "a leader has voted for itself");
        self.reset(self.term);
        self.lead = self.id;
        self.role = Role::Leader;
        if let Some(own) = self.tracker.get_mut(self.id) {
            own.become_replicate();
            own.recent_active = true;
        }
        // Any entry that isn't applied yet may be a configuration change. A second change on top of
        // it could create two majorities without a member in common.
        self.pending_conf_index = self.raft_log.last_index();
        self.append_entries(vec![Entry::default()])?;
        self.tracer.push(|| trace::Role::BecameLeader { id: self.id, term: self.term });
        Ok(())
    }
}

impl fmt::Display for Role {
    /// `StateFollower`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "State{self:?}")
    }
}
