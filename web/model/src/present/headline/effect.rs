//! What became of a write that has no good answer. Committed doesn't mean written: an entry can be
//! refused when it's applied, a comparison can be false, and a delete can match no key.

use super::Situation;
use account::{
    decisions::member::{TxnDecision, applied_entries},
    steps::{Step, StepKind},
    survey::{has_one_history, recent_acts},
};
use engine::{
    base::{Index, Text},
    etcd::{
        mvcc::KeyValue,
        server::{self, Compare, Operand, RpcError},
    },
    lab::insight::{
        fate::{Doubt, Fate},
        path::{Path, begun_at, follow},
    },
    sim::{Action, MomentId, timeline::Act},
};
use figures::read::entry::content::short;

/// What the page knows about a write, and its client doesn't.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct WriteStatus {
    pub fate: Option<Fate>,
    pub doubt: Option<Doubt>,
    pub effect: Option<Effect>,
    /// A follower has sent it on to its leader.
    pub was_forwarded: bool,
    /// The step in which Raft has dropped it.
    pub discarded: Option<Step>,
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
    pub(super) fn new(decision: TxnDecision, own: &[Compare]) -> Option<Mismatch> {
        let (compare, kv) = decision.failed?;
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
        let Some(path) = self.path(act) else { return WriteStatus::default() };
        if let Some(doubt) = path.doubt() {
            return WriteStatus { doubt: Some(doubt), ..WriteStatus::default() };
        }

        // if it was applied with different results, a change of the store counts most
        let effects = self.effects(act, &path);
        let effect = effects.iter().find(|it| it.revision.is_some()).or(effects.first()).cloned();

        // the steps only follow a request until the next one is sent
        let later = self.actions_after(act).filter(|it| it.action.client().is_some()).last();
        let until = later.map_or(self.frame.moment, |it| it.moment - 1);
        let steps =
            self.lab.steps().up_to(until).iter().rev().take_while(|it| it.moment > act.moment);
        let mut attempt = steps.take_while(|it| !matches!(it.kind, StepKind::Sent { .. }));
        WriteStatus {
            fate: path.fate().cloned(),
            doubt: None,
            effect,
            was_forwarded: attempt.clone().any(|it| it.kind == StepKind::Forwarded),
            discarded: attempt.find(|it| matches!(it.kind, StepKind::Discarded(_))).cloned(),
        }
    }

    /// Following a request reads every moment since it began, so an old one has no path.
    fn path(&self, act: &Act) -> Option<Path> {
        if self.frame.moment - act.moment >= FOLLOWED_MOMENTS {
            return None;
        }
        Some(follow(self.timeline, begun_at(self.timeline, act.moment)?))
    }

    fn actions_after(&self, act: &Act) -> impl Iterator<Item = &Act> {
        recent_acts(self.timeline).take_while(|it| it.moment > act.moment)
    }

    pub(super) fn actions_since(&self, act: &Act) -> impl Iterator<Item = &Action> {
        self.actions_after(act).map(|it| &it.action)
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
        if !is_possible {
            return None;
        }

        let path = self.path(act)?;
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
            let own = applied_entries(moment).filter(|entry| entry.request_id == write);
            effects.extend(own.map(|entry| Effect {
                moment: id,
                index: entry.index,
                revision: entry.made,
                mismatch: entry.txns.iter().find_map(|it| Mismatch::new(*it, compares)),
                refusal: entry.refusal,
            }));
        }
        effects
    }
}

/// A write that began longer ago has no known fate.
pub(super) const FOLLOWED_MOMENTS: MomentId = 10_000;
/// Longer values are cut.
const VALUE_MAX: usize = 20;
