//! The three places where a process keeps the members, and how each release writes them, after `api/membership/cluster.go`.
//!
//! | | in memory, for `member list` | v2 store: snapshot and log | rows in the database |
//! | --- | --- | --- | --- |
//! | 3.5.16 | the v2 store | always right | written when a member is added, never corrected |
//! | 3.5.36 | the v2 store | always right | rewritten at each change, and when a member publishes its name |
//! | 3.6 | read from the rows | only corrects rows of promoted learners | as in 3.5.36 |
//! | 3.7 | read from the rows | gone | as in 3.5.36 |
//!
//! So an upgrade brings rows to light that 3.5 never read. The learner trap, the gaps in `member list` and zombie members all follow
//! from this table. An entry is *new* if the database doesn't have it yet (etcd `shouldApplyV3`). The others are replayed after a
//! restart.

use super::rows;
use crate::{
    base::{NodeId, Release, Sink},
    etcd::{
        raft::ConfState,
        server::{
            Applied, Cluster, Cx, Fatal, Member, MemberAttributes, MemberChange, Refusal, RpcError,
            Trace,
            trace::{Row, Then},
        },
    },
};

impl Applied {
    /// Reads the members at a start, or after a snapshot from the leader (`RaftCluster.Recover`). `v2` is the snapshot's v2 store.
    pub(crate) fn recover_members(
        &mut self,
        release: &Release,
        mut v2: Cluster,
        traces: &mut Sink<Trace>,
    ) {
        if !release.reads_member_rows() {
            v2.set_downgrade(rows::read(self.store.backend()).downgrade());
            self.cluster = v2;
        } else {
            if release.has_v2_store() {
                self.correct_learner_rows(&v2, traces);
            }
            self.cluster = rows::read(self.store.backend());
            self.v2 = release.has_v2_store().then_some(v2);
        }
    }

    /// Traces the members that have just been read.
    pub(crate) fn trace_members(&self, release: &Release, then: Then, traces: &mut Sink<Trace>) {
        if self.cluster.members().next().is_some() {
            let (cluster, from_rows) =
                (|| Box::new(self.cluster.clone()), release.reads_member_rows());
            traces.push(|| Row::MembersRecovered { cluster: cluster(), from_rows, then });
        }
    }

    /// Corrects the rows of learners that the v2 store knows as voters (`SyncLearnerPromotionIfNeeded`).
    pub(crate) fn correct_learner_rows(&mut self, v2: &Cluster, traces: &mut Sink<Trace>) {
        for row in rows::read(self.store.backend()).members() {
            match v2.member(row.id) {
                None => traces.push(|| Row::RowUnchecked { member: row.id }),
                Some(known) if row.is_learner && !known.is_learner => {
                    traces.push(|| Row::RowCorrected { member: row.id, by_snapshot: true });
                    let voter = Member { is_learner: false, ..row.clone() };
                    rows::save_member(self.store.backend_mut(), &voter);
                }
                Some(_) => {}
            }
        }
    }

    /// Deletes the rows of members that the v2 store doesn't have (`CleanupZombieMembersIfNeeded`). Only late 3.5 releases do that.
    pub(crate) fn remove_zombies(&mut self, cx: &mut Cx<'_>, after: &'static str) {
        if !cx.release.rewrites_member_rows() || cx.release.reads_member_rows() {
            return;
        }
        cx.trace(|| Row::ZombiesChecked { after });
        for row in rows::read(self.store.backend()).members() {
            if self.cluster.member(row.id).is_none() {
                cx.trace(|| Row::ZombieRemoved { member: row.id });
                rows::remove_member(self.store.backend_mut(), row.id);
            }
        }
    }

    /// Checks a change against the members as they were at its entry. 3.7 no longer knows them if it's replaying the entry.
    pub(crate) fn validate(
        &self,
        cx: &Cx<'_>,
        change: &MemberChange,
        is_new: bool,
    ) -> Result<(), RpcError> {
        let is_current = is_new || !cx.release.reads_member_rows();
        let then = if is_current { Some(&self.cluster) } else { self.v2.as_ref() };
        then.map_or(Ok(()), |cluster| cluster.validate(change, self.max_learners))
    }

    /// Carries out a valid change.
    pub(crate) fn change_member(
        &mut self,
        cx: &mut Cx<'_>,
        change: &MemberChange,
        is_new: bool,
    ) -> Result<(), Fatal> {
        let member = change.member();
        if let Some(v2) = &mut self.v2 {
            if matches!(change, MemberChange::Removed(_)) && v2.member(member).is_none() {
                return Err(Refusal::ZombieRemoved { member }.by(cx.release));
            }
            v2.carry_out(change.clone());
        }
        let is_promotion = matches!(change, MemberChange::Promoted(_));
        if is_new || !cx.release.reads_member_rows() {
            self.cluster.carry_out(change.clone());
        } else if is_promotion && self.v2.is_some() && self.cluster.is_learner(member) {
            cx.trace(|| Row::RowCorrected { member, by_snapshot: false });
            self.cluster.carry_out(change.clone());
            self.save_row(member);
        }
        match change {
            _ if !is_new => {}
            MemberChange::Added(_) => self.save_row(member),
            MemberChange::Removed(_) => rows::remove_member(self.store.backend_mut(), member),
            MemberChange::Promoted(_) | MemberChange::Updated(_) => self.rewrite_row(cx, member),
        }
        Ok(())
    }

    /// Follows raft's configuration after a change of several members at once.
    ///
    /// Only such a change can turn a voter into a learner. etcd has none, so no release would ever correct a row that misses it.
    pub(crate) fn follow(
        &mut self,
        cx: &mut Cx<'_>,
        state: &ConfState,
        joining: &[Member],
        is_new: bool,
    ) {
        let earlier = self.v2.clone();
        self.v2.iter_mut().for_each(|v2| v2.follow(state, joining));
        if !is_new && cx.release.reads_member_rows() {
            return earlier.iter().for_each(|earlier| self.replay_roles(earlier, state));
        }
        let before = self.cluster.clone();
        self.cluster.follow(state, joining);
        let after = self.cluster.clone();
        for member in before.members().chain(after.members()).filter(|_| is_new) {
            match (before.member(member.id), after.member(member.id)) {
                (_, None) => rows::remove_member(self.store.backend_mut(), member.id),
                (None, _) => self.save_row(member.id),
                (Some(old), Some(new)) if new.is_learner && !old.is_learner => {
                    self.save_row(member.id)
                }
                (old, new) if old != new && old == Some(member) => self.rewrite_row(cx, member.id),
                _ => {}
            }
        }
    }

    /// Writes the roles that a replayed change has given. At its start, 3.6 makes a voter of every learner that was one in the
    /// snapshot ([`Applied::correct_learner_rows`]). If that stayed, it would judge later changes differently from the others.
    fn replay_roles(&mut self, earlier: &Cluster, state: &ConfState) {
        for Member { id, is_learner: was_learner, .. } in earlier.members() {
            let is_learner = state.learners.contains(id);
            if let Some(row) = self.cluster.member(*id).filter(|_| is_learner != *was_learner) {
                self.cluster.carry_out(MemberChange::Updated(Member { is_learner, ..row.clone() }));
                self.save_row(*id);
            }
        }
    }

    /// Records the name and the client addresses that a member has published (`UpdateAttributes`).
    pub(crate) fn set_attributes(
        &mut self,
        cx: &mut Cx<'_>,
        attributes: MemberAttributes,
        is_new: bool,
    ) {
        let MemberAttributes { member, name, client_urls } = attributes;
        if self.cluster.member(member).is_none() && self.cluster.is_removed(member) {
            return cx.trace(|| Row::AttributesSkipped { member });
        }
        self.cluster.set_attributes(member, name, client_urls);
        if is_new && cx.release.rewrites_member_rows() {
            self.rewrite_row(cx, member);
            if member == cx.id {
                self.remove_zombies(cx, "after attribute update");
            }
        }
    }

    /// Rewrites a member's row if this release does that, and traces what becomes of a row that wrongly says learner.
    fn rewrite_row(&mut self, cx: &mut Cx<'_>, member: NodeId) {
        let is_rewritten = cx.release.rewrites_member_rows();
        if cx.out.traces.on
            && !self.cluster.is_learner(member)
            && rows::read(self.store.backend()).is_learner(member)
        {
            cx.trace(|| {
                if is_rewritten { Row::RowRewritten { member } } else { Row::RowKept { member } }
            });
        }
        if is_rewritten {
            self.save_row(member);
        }
    }

    fn save_row(&mut self, member: NodeId) {
        if let Some(member) = self.cluster.member(member) {
            rows::save_member(self.store.backend_mut(), member);
        }
    }
}
