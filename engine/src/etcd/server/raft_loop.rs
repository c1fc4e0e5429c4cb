//! From one `Ready` to effects, after `server/etcdserver/raft.go`, `raftNode.start`.
//!
//! The order of two steps in this file is the central lesson of a replicated log. A leader may send its entries while its own
//! disk is still writing them, because sending them promises nothing. A follower mustn't answer before its disk has written the
//! entries, because its answer is a promise that must survive a crash.

use super::{
    Cx, DiskError, DiskToken, Effect, EtcdServer, Failpoint, Fatal, LeaseKeepAliveRequest, Request,
    RpcError, Write, apply::applied::Position, trace,
};
use crate::{
    base::{NONE, Time},
    etcd::raft::{Entry, Message, Ready},
};

/// A `Ready` whose fsync is under way. Meanwhile, raft accepts messages but provides no further `Ready`.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct InFsync {
    pub token: DiskToken,
    pub ready: Ready,
    /// Messages that mustn't be sent before the disk has written the entries.
    pub held: Vec<Message>,
    /// When the write was issued.
    pub since: Time,
    /// True if the clock has ticked at least once since the write began.
    pub tick: bool,
}

impl EtcdServer {
    /// Handles everything that raft has ready, until it has to wait for an fsync.
    pub(super) fn drive(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        while self.in_fsync.is_none() && self.node.has_ready() {
            let ready = self.node.ready();
            self.begin_ready(cx, ready)?;
        }
        self.drain_raft_traces(cx);
        Ok(())
    }

    fn begin_ready(&mut self, cx: &mut Cx<'_>, mut ready: Ready) -> Result<(), Fatal> {
        self.drain_raft_traces(cx);
        let leader_changed =
            ready.soft_state.as_ref().is_some_and(|state| state.lead != self.known_leader);
        for state in std::mem::take(&mut ready.read_states) {
            let applied = self.applied.index;
            if let Some(expired) = self.reads.index_known(cx, &self.node, &state, applied) {
                self.proposer().revoke(cx, expired)?;
                self.serve_confirmed(cx)?;
            }
        }
        if leader_changed {
            self.leader_changed(cx)?;
        }
        let applied = self.apply_committed(cx, &ready.committed_entries);

        if ready.soft_state.is_some() {
            self.contention.reset();
        }
        let mut messages = std::mem::take(&mut ready.messages);
        self.snapshots.transfers.take_requests(&mut messages);
        let durable_first = ready.must_sync || ready.snapshot.is_some();
        if self.is_leader() {
            if durable_first && !messages.is_empty() {
                let messages = messages.len() as u64;
                cx.trace(|| trace::Fsync::SentBeforeFsync { messages });
            }
            cx.reach(Failpoint::RaftBeforeLeaderSend);
            self.contention.observe_heartbeats(cx, &messages);
            send(cx, std::mem::take(&mut messages));
        }
        // etcd applies in another goroutine, so the followers learn of the commit even if the entry makes their leader panic
        applied?;

        let mut ops = Vec::new();
        if let Some(snapshot) = &ready.snapshot {
            cx.reach(Failpoint::RaftBeforeSaveSnap);
            self.storage().save_leaders_snapshot(cx, snapshot, &mut ops);
        }
        cx.reach(Failpoint::RaftBeforeSave);
        let (state, traces) = (ready.hard_state.as_ref(), &mut cx.out.traces);
        let full = self.wal.save(state, &ready.entries, durable_first, &mut ops, traces);
        let token = cx.next_token(Write::Log);
        if !ops.is_empty() {
            cx.effect(Effect::Disk(token, ops));
        }
        if durable_first || full {
            cx.reach(Failpoint::WalBeforeSync);
            if !messages.is_empty() {
                let count = messages.len() as u64;
                if self.rules.persist_before_answer {
                    cx.trace(|| trace::Fsync::HeldUntilFsync { messages: count });
                } else {
                    // The rule is off, so the promises are sent early. A crash before the fsync ends breaks them.
                    cx.trace(|| trace::Fsync::AnsweredBeforeFsync { messages: count });
                    send(cx, std::mem::take(&mut messages));
                }
            }
            let (held, since) = (messages, cx.now);
            self.in_fsync = Some(InFsync { token, ready, held, since, tick: false });
        } else {
            cx.reach(Failpoint::RaftAfterSave);
            self.end_ready(cx, &ready, messages)?;
        }
        Ok(())
    }

    /// Handles a finished disk write.
    pub(super) fn disk_done(&mut self, cx: &mut Cx<'_>, token: DiskToken) -> Result<(), Fatal> {
        match token.what {
            Write::Log => self.log_written(cx, token)?,
            Write::SnapshotFile => self.storage().snapshot_file_written(cx),
            Write::SnapshotRecord => self.storage().snapshot_saved(cx)?,
            Write::ReceivedDatabase => self.storage().snapshot_stored(cx, token)?,
            Write::Batch => self.storage().batch_written(cx, token),
            Write::NewDatabase => self.defrag_written(cx, token)?,
            Write::Names => {}
        }
        Ok(())
    }

    /// Continues with everything that had to wait until the log was on the disk.
    fn log_written(&mut self, cx: &mut Cx<'_>, token: DiskToken) -> Result<(), Fatal> {
        let Some(flight) = self.in_fsync.take_if(|flight| flight.token == token) else {
            return Ok(());
        };
        cx.reach(Failpoint::WalAfterSync);
        self.wal.synced(cx.now.since(flight.since), &mut cx.out.traces);
        cx.reach(Failpoint::RaftAfterSave);
        let messages = flight.held.len() as u64;
        let snapshot = flight.ready.snapshot.as_ref().map(|snapshot| snapshot.metadata.index);
        let last = flight.ready.entries.last().map(|entry| entry.index).or(snapshot);
        let stable = last.unwrap_or(self.stable_index());
        cx.trace(|| trace::Fsync::ReleasedByFsync { messages, stable });
        self.end_ready(cx, &flight.ready, flight.held)?;
        if flight.tick {
            self.last_tick = cx.now;
            self.node.tick();
        }
        Ok(())
    }

    /// Handles a failed disk write. The kernel forgets the data that it couldn't write, so a second attempt would wrongly report
    /// success. So the process ends, unless nothing depends on the file yet.
    pub(super) fn disk_failed(
        &mut self,
        cx: &mut Cx<'_>,
        token: DiskToken,
        error: DiskError,
    ) -> Result<(), Fatal> {
        let what = match token.what {
            Write::NewDatabase if error == DiskError::NoSpace => {
                return self.defrag_failed(cx, token);
            }
            Write::Batch => "failed to commit tx",
            Write::SnapshotFile => "failed to save snapshot",
            Write::Log
            | Write::SnapshotRecord
            | Write::ReceivedDatabase
            | Write::NewDatabase
            | Write::Names => "failed to save Raft hard state and entries",
        };
        Err(Fatal::Disk { what, error })
    }

    /// Advances raft's clock. In etcd, the same goroutine waits for the ticker and saves to the disk (`raftNode.start`). So
    /// raft's time stands still while the disk is writing, and `time.Ticker` keeps only one tick.
    pub(super) fn tick_raft(&mut self, cx: &mut Cx<'_>) {
        let Some(flight) = &mut self.in_fsync else {
            self.last_tick = cx.now;
            return self.node.tick();
        };
        let since = flight.since;
        match std::mem::replace(&mut flight.tick, true) {
            false => cx.trace(|| trace::Fsync::TickWaits { since }),
            true => cx.trace(|| trace::Fsync::TickDropped { since }),
        }
    }

    fn end_ready(
        &mut self,
        cx: &mut Cx<'_>,
        ready: &Ready,
        messages: Vec<Message>,
    ) -> Result<(), Fatal> {
        if let Some(state) = ready.hard_state {
            self.node.storage_mut().set_hard_state(state);
        }
        if let Some(snapshot) = &ready.snapshot {
            cx.reach(Failpoint::RaftBeforeApplySnap);
            self.apply_snapshot(cx, snapshot)?;
            cx.reach(Failpoint::RaftAfterApplySnap);
        }
        self.node.storage_mut().append(&ready.entries)?;
        if !self.is_leader() && !messages.is_empty() {
            cx.reach(Failpoint::RaftBeforeFollowerSend);
        }
        send(cx, messages);
        cx.reach(Failpoint::RaftBeforeAdvance);
        self.node.advance()?;
        self.storage().trigger_snapshot(cx)?;
        self.storage().send_snapshot(cx);
        Ok(())
    }

    fn leader_changed(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let (id, before, term) = (self.id, self.known_leader, self.node.raft.term);
        self.known_leader = self.node.raft.lead;
        let lead = self.known_leader;
        if lead == self.id {
            self.lead_elected = Some(cx.now);
        } else {
            for (id, to) in self.leases.demote(cx, &mut self.applied.lessor) {
                let renewal = LeaseKeepAliveRequest { id, require_leader: false };
                self.forwards.forward(cx, lead, to, Request::LeaseKeepAlive(renewal));
            }
        }
        cx.trace(|| trace::Leader::LeaderChanged { id, before, lead, term });
        // while there's no leader, the reads keep waiting
        if lead != NONE {
            self.reads.fail_round(cx, &mut self.node, RpcError::LeaderChanged)?;
        }
        for (_, waited) in self.forwards.leader_changed(cx, lead) {
            let (to, request) = waited.end(cx);
            self.request(cx, to, request)?;
        }
        if lead != NONE {
            self.proposer().propose_parked(cx)?;
        }
        Ok(())
    }

    pub(super) fn apply_committed(
        &mut self,
        cx: &mut Cx<'_>,
        entries: &[Entry],
    ) -> Result<(), Fatal> {
        if self.defrag.is_under_way() {
            self.defrag.held.extend_from_slice(entries);
            return Ok(());
        }
        for entry in entries {
            if entry.index <= self.applied.index {
                continue;
            }
            self.apply_entry(cx, entry)?;
            (self.applied.index, self.applied.term) = (entry.index, entry.term);
            self.applied.reported = Position { index: entry.index, term: entry.term };
            cx.reported_term = entry.term;
        }
        if !entries.is_empty() {
            if self.versions.has_changed {
                self.versions.follow(cx, &mut self.applied);
            }
            self.serve_confirmed(cx)?;
            for (waiter, request) in self.early_tokens.take_due(self.applied.index) {
                let to = waiter.end(cx);
                self.request(cx, to, request)?;
            }
        }
        Ok(())
    }
}

fn send(cx: &mut Cx<'_>, messages: Vec<Message>) {
    cx.out.effects.extend(messages.into_iter().map(|message| Effect::Send(Box::new(message))));
}
