//! What became of a write that has no good answer. Committed doesn't mean written: an entry can be
//! refused when it's applied, a comparison can be false, and a delete can match no key.

use super::Situation;
use crate::{
    present::entry::short,
    state::lab::survey::{has_one_history, recent_acts},
};
use engine::{
    base::{Index, Text},
    etcd::{
        mvcc::{self, KeyValue},
        raft::{self, trace::Proposal},
        server::{self, Compare, Gate, Operand, RpcError, trace::Apply},
    },
    lab::insight::{
        fate::Fate,
        path::{Path, StepKind, begun_at, follow},
    },
    sim::{Action, MomentId, Trace, What, timeline::Act, trace::Client},
};

/// What the page knows about a write, and its client doesn't.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct WriteStatus {
    pub fate: Option<Fate>,
    pub effect: Option<Effect>,
    /// A follower has sent it on to its leader.
    pub was_forwarded: bool,
}

/// What an entry did when a member applied it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Effect {
    pub moment: MomentId,
    pub index: Index,
    /// The revision that it made, if it changed a key.
    pub revision: Option<i64>,
    pub refusal: Option<RpcError>,
    pub mismatch: Option<Mismatch>,
}

/// A transaction's comparison that was false.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mismatch {
    pub compare: String,
    /// What the key had instead.
    pub found: Text,
    /// Both values are digits, so you might expect them to be compared as numbers.
    pub looks_numeric: bool,
}

impl WriteStatus {
    pub fn refusal(&self) -> Option<&RpcError> {
        self.effect.as_ref()?.refusal.as_ref()
    }

    /// Returns true if no member can ever apply the write.
    pub fn is_lost(&self) -> bool {
        matches!(self.fate, Some(Fate::Doomed { .. } | Fate::Lost { .. }))
    }
}

impl Mismatch {
    /// Reads a decision, if one of these comparisons was false in it.
    pub(super) fn new(decision: &server::Trace, own: &[Compare]) -> Option<Mismatch> {
        let server::Trace::Apply(Apply::TxnDecided { failed: Some(failed), .. }) = decision else {
            return None;
        };
        let (compare, kv) = &**failed;
        let is_number = |value: &[u8]| !value.is_empty() && value.iter().all(u8::is_ascii_digit);
        let value = short(&String::from_utf8_lossy(&kv.value), VALUE_MAX).replace('`', "'");

        own.contains(compare).then(|| Mismatch {
            compare: compare.to_string(),
            found: compare.found(&KeyValue { value: value.as_str().into(), ..kv.clone() }),
            looks_numeric: is_number(&kv.value)
                && matches!(&compare.operand, Some(Operand::Value(it)) if is_number(it)),
        })
    }
}

impl Situation<'_> {
    pub(super) fn write_status(&self, act: &Act) -> WriteStatus {
        if self.can_follow(act) && self.is_sound() && self.has_history_of(act) {
            self.follow_write(act)
        } else {
            WriteStatus::default()
        }
    }

    /// Following a write reads every moment since it began.
    pub(super) fn can_follow(&self, act: &Act) -> bool {
        self.frame.moment - act.moment < FOLLOWED_MOMENTS
    }

    pub(super) fn actions_since(&self, act: &Act) -> impl Iterator<Item = &Action> {
        recent_acts(self.timeline).take_while(|it| it.moment > act.moment).map(|it| &it.action)
    }

    /// Returns false if a restore or `--force-new-cluster` may have come after an action. Its index
    /// and its revision could then belong to another write.
    pub(super) fn has_history_of(&self, act: &Act) -> bool {
        has_one_history(self.world) || self.actions_since(act).all(|it| it.client().is_some())
    }

    /// Returns the first two entries of a request that the network has duplicated.
    pub(super) fn duplicates(&self, act: &Act) -> Option<(Index, Index)> {
        let is_possible = self.world.network().duplicate_per_mille > 0
            || recent_acts(self.timeline).any(|it| matches!(it.action, Action::Duplicate { .. }));
        if !is_possible || !self.can_follow(act) {
            return None;
        }

        let path = follow(self.timeline, begun_at(self.timeline, act.moment)?);
        let mut indexes = self.effects(act, &path).into_iter().map(|effect| effect.index);
        let first = indexes.next()?;
        Some((first, indexes.find(|index| *index != first)?))
    }

    /// Returns what a request did each time that a member applied it.
    fn effects(&self, act: &Act, path: &Path) -> Vec<Effect> {
        let Some(write) = path.round.proposed else { return Vec::new() };
        let compares = match act.action.request() {
            Some(server::Request::Txn(txn)) => &txn.compare[..],
            Some(_) | None => &[],
        };

        let mut effects = Vec::new();
        for id in act.moment..=self.frame.moment {
            let Some(moment) = self.timeline.moment(id) else { continue };
            for at in 0..moment.traces.len() {
                effects.extend(Effect::read(id, &moment.traces[at..], write, compares));
            }
        }
        effects
    }

    pub(super) fn follow_write(&self, act: &Act) -> WriteStatus {
        let Some((begun, request)) = begun_at(self.timeline, act.moment).zip(act.action.request())
        else {
            return WriteStatus::default();
        };
        let path = follow(self.timeline, begun);
        if !self.is_whole(&path, request) {
            return WriteStatus::default();
        }

        // if it was applied with different results, a change of the store counts most
        let effects = self.effects(act, &path);
        let effect = effects.iter().find(|it| it.revision.is_some()).or(effects.first()).cloned();

        let handed = path.steps.iter().rfind(|it| matches!(it.what, StepKind::Handed { .. }));
        let forwards = |it: &Trace| {
            matches!(it.raft(), Some(raft::Trace::Proposal(Proposal::ProposalForwarded { .. })))
        };
        let was_forwarded = handed
            .and_then(|step| self.timeline.moment(step.moment))
            .is_some_and(|it| it.traces.iter().any(forwards));
        WriteStatus { fate: path.fate, effect, was_forwarded }
    }

    /// Returns false if the request may have got into a log in a way that its path doesn't show.
    fn is_whole(&self, path: &Path, request: &server::Request) -> bool {
        let count =
            |is_it: fn(&StepKind) -> bool| path.steps.iter().filter(|it| is_it(&it.what)).count();
        let is_committed = matches!(path.fate, Some(Fate::Committed { .. }));
        // the fate is only that of the last attempt
        let attempts = count(|it| matches!(it, StepKind::Handed { .. } | StepKind::Retried { .. }));
        let was_repeated = request.is_repeatable() && attempts > 1 && !is_committed;
        // a member can keep a request for later without giving it an ID
        let is_kept =
            path.round.proposed.is_none() && count(|it| matches!(it, StepKind::Arrived { .. })) > 0;

        // a path ends with the first answer, but a client with an old token tries again
        let reply = path.steps.iter().find(|it| matches!(it.what, StepKind::Replied { .. }));
        let is_end = |it: &Trace| matches!(it.what, What::Client(Client::RequestEnded { .. }));
        let continues = reply
            .and_then(|it| self.timeline.moment(it.moment))
            .is_some_and(|it| !it.traces.iter().any(is_end));
        let is_done = |id| {
            self.timeline.carried_out(id).is_some_and(|it| self.timeline.revision_of(it).is_some())
        };
        path.round.proposed.is_some_and(is_done) || !(was_repeated || is_kept || continues)
    }
}

impl Effect {
    /// Reads the rest of a moment, if it begins by applying the request with the ID `write`.
    fn read(id: MomentId, traces: &[Trace], write: u64, compares: &[Compare]) -> Option<Effect> {
        let (first, rest) = traces.split_first()?;
        let What::Server(server::Trace::Apply(Apply::Applied {
            index,
            request_id,
            revision,
            gates,
            ..
        })) = first.what
        else {
            return None;
        };
        if request_id != write {
            return None;
        }

        let decisions = rest.iter().filter_map(|trace| {
            if let What::Server(decision) = &trace.what { Some(decision) } else { None }
        });

        // an entry's own decisions follow, up to the next entry or a read that has waited for it
        let mut effect =
            Effect { moment: id, index, revision: None, refusal: None, mismatch: None };
        for decision in decisions.take_while(|it| {
            !matches!(it, server::Trace::Apply(Apply::Applied { .. }) | server::Trace::Read(_))
        }) {
            if let server::Trace::Mvcc(
                mvcc::Trace::KeyPut { .. } | mvcc::Trace::Tombstoned { .. },
            ) = decision
            {
                effect.revision = Some(revision);
            } else if let server::Trace::Apply(Apply::ApplyFailed { error, .. }) = decision {
                // the quota only complains after the request was carried out
                effect.refusal = (gates.closed != Some(Gate::Quota)).then(|| error.clone());
            } else if let server::Trace::Mvcc(mvcc::Trace::CompactedRevision { .. }) = decision {
                // etcd doesn't log this one as a failure
                effect.refusal = effect.revision.is_none().then_some(RpcError::Compacted);
            } else if effect.mismatch.is_none() {
                effect.mismatch = Mismatch::new(decision, compares);
            }
        }
        Some(effect)
    }
}

/// A write that began longer ago has no known fate.
pub(super) const FOLLOWED_MOMENTS: MomentId = 10_000;
/// Longer values are cut.
const VALUE_MAX: usize = 20;
