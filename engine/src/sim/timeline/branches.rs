//! Branches: an action in the past begins a new future, and the old one is kept.
//!
//! A branch is its actions, which are never dropped. What was recorded on it is only kept to switch back quickly. If all that takes
//! more than a quarter of the timeline's room, the branch that was left longest ago loses its record, and is replayed when it's needed.

use super::{Act, Sample, Timeline, WorldState, again, keyframes::Keyframes, operations::Ended};
use crate::{
    base::Time,
    sim::{Action, ActionError, Moment, MomentId, check::Violation},
};
use std::rc::Rc;

/// One future of a run.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Branch {
    /// The index of the branch that it leaves, and the action with which it does. The first branch has neither.
    pub origin: Option<(usize, Act)>,
    /// The last moment, and the time up to which it has run.
    pub head: MomentId,
    pub end: Time,
}

impl Branch {
    /// The last moment that the branch shares with the one that it leaves.
    fn fork(&self) -> MomentId {
        self.origin.as_ref().map_or(0, |(_, act)| act.moment - 1)
    }
}

/// All branches of a timeline. The open one's actions and record are in the timeline itself.
#[derive(Clone, Debug)]
pub(super) struct Branches {
    /// Each branch, with its actions after the fork.
    all: Vec<(Branch, Vec<Act>)>,
    open: usize,
    /// The records of other branches, the one that was left first at the start.
    records: Vec<(usize, Rc<Record>)>,
}

impl Default for Branches {
    fn default() -> Branches {
        Branches { all: vec![Default::default()], open: 0, records: Vec::new() }
    }
}

/// What was recorded after a moment.
#[derive(Clone, Debug)]
pub(super) struct Record {
    after: MomentId,
    moments: Vec<Moment>,
    keyframes: Keyframes<WorldState>,
    samples: Vec<Sample>,
    violations: Vec<Violation>,
    ended: Vec<Ended>,
}

impl Branches {
    /// Returns all actions that lead to the end of a branch.
    fn acts(&self, branch: usize) -> Vec<Act> {
        let (mut acts, mut next, mut until) = (Vec::new(), Some(branch), MomentId::MAX);
        while let Some((branch, own)) = next.map(|at| &self.all[at]) {
            acts.extend(own.iter().rev().filter(|act| act.moment <= until).cloned());
            (next, until) = (branch.origin.as_ref().map(|(parent, _)| *parent), branch.fork());
        }
        acts.reverse();
        acts
    }
}

impl Timeline {
    /// Returns all branches, the oldest first.
    pub fn branches(&self) -> Vec<Branch> {
        let mut all: Vec<Branch> =
            self.branches.all.iter().map(|(branch, _)| branch.clone()).collect();
        (all[self.branch()].head, all[self.branch()].end) = (self.head(), self.end());
        all
    }

    /// The index of the branch that the playhead is on.
    pub fn branch(&self) -> usize {
        self.branches.open
    }

    /// Returns the actions of a branch from its fork on.
    pub fn own_acts(&self, branch: usize) -> &[Act] {
        match self.branches.all.get(branch) {
            Some((open, _)) if branch == self.branch() => {
                &self.acts[self.acts.partition_point(|act| act.moment <= open.fork())..]
            }
            Some((_, own)) => own,
            None => &[],
        }
    }

    /// The number of actions on all branches together.
    pub fn acts_in_all(&self) -> usize {
        (0..self.branches.all.len()).map(|branch| self.own_acts(branch).len()).sum()
    }

    /// How many moments are kept for the other branches.
    pub fn moments_set_aside(&self) -> usize {
        self.branches.records.iter().map(|(_, record)| record.moments.len()).sum()
    }

    /// Begins a branch with an action after a moment, even if that's the last one. `at` must be before the next moment.
    ///
    /// # Errors
    /// As for [`Timeline::act`].
    pub(crate) fn branch_off(
        &mut self,
        moment: MomentId,
        at: Time,
        action: Action,
    ) -> Result<(), ActionError> {
        self.seek(moment);
        self.now = self.now.max(at);
        self.carry_out(action, true).map(drop)
    }

    /// Sets the future aside, and opens a new branch that begins with this action.
    pub(super) fn fork(&mut self, act: &Act) {
        self.close_branch();
        self.set_record_aside();
        let mut parent = self.branch();
        while let Some((above, first)) = &self.branches.all[parent].0.origin
            && act.moment <= first.moment
        {
            parent = *above;
        }
        self.acts.retain(|earlier| earlier.moment < act.moment);
        self.branches.open = self.branches.all.len();
        let branch = Branch { origin: Some((parent, act.clone())), ..Branch::default() };
        self.branches.all.push((branch, Vec::new()));
    }

    /// Goes to the end of a branch. Does nothing if there's no such branch.
    pub fn switch(&mut self, to: usize) {
        if to == self.branch() || to >= self.branches.all.len() {
            return;
        }
        self.close_branch();
        let (acts, Branch { head, end, .. }) =
            (self.branches.acts(to), self.branches.all[to].0.clone());
        let kept = self.branches.records.extract_if(.., |(branch, _)| *branch == to).next();
        self.seek(last_shared(&self.acts, &acts).min(head));
        self.set_record_aside();
        (self.acts, self.branches.open) = (acts, to);
        // promises that were broken on this branch are no news
        let news = (self.found, self.first);
        for id in self.head() + 1..=kept.as_ref().map_or(head, |(_, record)| record.after) {
            let moment = again(&self.acts, &mut self.state.world, id);
            self.record(id, moment);
        }
        (self.found, self.first) = news;
        kept.into_iter().for_each(|(_, record)| self.attach(Rc::unwrap_or_clone(record)));
        self.seek(head);
        self.now = end;
    }

    /// Writes down the actions and the end of the open branch.
    fn close_branch(&mut self) {
        let (head, end, acts) = (self.head(), self.end(), self.own_acts(self.branch()).to_vec());
        let (branch, own) = &mut self.branches.all[self.branches.open];
        (branch.head, branch.end, *own) = (head, end, acts);
    }

    /// Moves what's recorded after the cursor to the open branch, and makes room for it.
    fn set_record_aside(&mut self) {
        let record = Rc::new(self.cut_record());
        self.branches.records.push((self.branch(), record));
        while self.moments_set_aside() > self.room as usize / 4 {
            self.branches.records.remove(0);
        }
    }

    /// Removes what's recorded after the cursor.
    pub(super) fn cut_record(&mut self) -> Record {
        let after = self.cursor();
        Record {
            after,
            moments: self.moments.split_off(after as usize + 1),
            keyframes: self.keyframes.split_off(after),
            samples: split_off(&mut self.samples, after, |sample| sample.moment),
            violations: split_off(&mut self.violations, after, |violation| violation.moment),
            ended: split_off(&mut self.ended, after, |ended| ended.moment),
        }
    }

    /// Adds the part of a record that comes after the last moment.
    fn attach(&mut self, mut record: Record) {
        let head = self.head();
        self.moments.extend(record.moments.into_iter().skip((head - record.after) as usize));
        self.keyframes.append(record.keyframes.split_off(head));
        self.samples.extend(split_off(&mut record.samples, head, |sample| sample.moment));
        self.violations
            .extend(split_off(&mut record.violations, head, |violation| violation.moment));
        self.ended.extend(split_off(&mut record.ended, head, |ended| ended.moment));
    }
}

fn split_off<T>(items: &mut Vec<T>, after: MomentId, moment: fn(&T) -> MomentId) -> Vec<T> {
    items.split_off(items.partition_point(|item| moment(item) <= after))
}

/// Returns the last moment that two runs of one scenario have in common.
pub fn last_shared(one: &[Act], other: &[Act]) -> MomentId {
    let same = one.iter().zip(other).take_while(|(one, other)| one == other).count();
    let firsts = [one.get(same), other.get(same)].into_iter().flatten();
    firsts.map(|act| act.moment - 1).min().unwrap_or(MomentId::MAX)
}
