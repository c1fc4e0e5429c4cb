//! Replays a share text into a timeline. This happens in steps, so that the page can show the progress.
//!
//! Actions are repeated at their recorded times. If the engine still behaves as it did then, the moments in between
//! are the same too. If the engine has been corrected since then, the run takes a different course, and [`Drift`]
//! says how it differs.
//!
//! Branches are replayed in the order in which they were made, each from its fork on.

use super::{RunSummary, ShareError, Shared, SharedBranch, SharedTree, brief};
use crate::{
    base::{Text, Time, ToText},
    etcd::etcdctl::{Task, example::Recipe},
    lab::script::syntax::print,
    sim::{
        Action, ActionError, MomentId,
        timeline::{Act, Branch, Timeline},
    },
};

/// In the fragment of a link, this comes before a share text in base64.
pub const LINK_KEY: &str = "s=";

/// Writes a timeline as a share text, with all its branches. `None` if the timeline began with a user's own files, because
/// these are never shared.
pub fn write(timeline: &Timeline) -> Option<String> {
    if timeline.has_files() {
        return None;
    }
    let mut branches = Vec::new();
    for (at, Branch { origin, head, end }) in timeline.branches().into_iter().enumerate() {
        let (parent, actions) = (origin.map(|(parent, _)| parent), timeline.own_acts(at).to_vec());
        let times = Some((end, end));
        branches.push(SharedBranch { parent, actions, cursor: head, head, times });
    }
    let (open, cursor) = (timeline.branch(), timeline.cursor());
    let at = |moment: MomentId| timeline.moments()[moment as usize].at;
    (branches[open].cursor, branches[open].times) =
        (cursor, Some((at(cursor), at(timeline.head()))));
    let (scenario, seen) = (timeline.scenario().clone(), Some(RunSummary::new(timeline.world())));
    Some(SharedTree { scenario, branches, open, seen }.to_text())
}

/// Reads a share text into a timeline, in one go.
///
/// # Errors
/// [`ShareError`] if the text is damaged or doesn't describe a world.
pub fn read(text: &str) -> Result<Timeline, ShareError> {
    let mut opening = Opening::parse(text)?;
    while !opening.replay(MomentId::MAX)? {}
    Ok(opening.finish().0)
}

/// Returns true if the open branch starts the right election or the right lock. In 0.1.0, these two gave up or waited forever
/// after some faults, so a run from then can end differently.
pub fn has_corrected_program(timeline: &Timeline) -> bool {
    timeline.acts().iter().any(|act| {
        let Action::Call { call, .. } = &act.action else { return false };
        let Some(Task::Example { example, .. }) = &call.task else { return false };
        !example.is_wrong() && matches!(example.recipe, Recipe::Election | Recipe::Lock)
    })
}

/// How a run differs from the recorded one because the engine has changed.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Drift {
    /// True if things now happen at other moments.
    pub is_elsewhere: bool,
    /// Actions that were left out because they no longer fit. For example, a packet doesn't exist, or a member is
    /// down already.
    pub skipped: Vec<Text>,
    /// The recorded summary and the current one, if they differ.
    pub seen: Option<(RunSummary, RunSummary)>,
}

/// A share text that is being replayed.
#[derive(Clone, Debug)]
pub struct Opening {
    shared: SharedTree,
    timeline: Timeline,
    /// The branches that are begun. The last one is being replayed.
    replayed: Vec<Replayed>,
    /// How many actions of that one have been repeated or left out.
    done: usize,
    /// Until that one has left its parent: the last moment at which it can, because the parent acts after it.
    leaves_by: Option<MomentId>,
    drift: Drift,
}

/// What has become of a recorded branch.
#[derive(Clone, Default, Debug)]
struct Replayed {
    /// Its index in the timeline. If none of its actions fits any more, that's its parent's.
    index: usize,
    /// The recorded moment of each action, and the moment at which the action happened now.
    moments: Vec<(MomentId, MomentId)>,
}

impl Replayed {
    /// Returns where a moment is now that was recorded after the last action. It's as far from that action as it was
    /// then.
    fn now_at(&self, recorded: MomentId) -> MomentId {
        let (then, now) = self.moments.last().copied().unwrap_or_default();
        if then == now || recorded < then {
            return recorded;
        }
        // adjust the distance, because the engine may now do more or fewer things in the same time
        let behind = u64::from(recorded - then) * u64::from(now.max(1));
        now.saturating_add(behind.div_ceil(u64::from(then.max(1))) as MomentId)
    }
}

impl Opening {
    /// Parses the text, but doesn't replay anything yet.
    ///
    /// # Errors
    /// [`ShareError`] if the text is damaged.
    pub fn parse(text: &str) -> Result<Opening, ShareError> {
        SharedTree::from_text(text).map(Opening::of_tree)
    }

    /// Prepares the replay of a run of one branch.
    pub fn new(shared: Shared) -> Opening {
        Opening::of_tree(shared.into())
    }

    fn of_tree(shared: SharedTree) -> Opening {
        let (timeline, replayed) =
            (Timeline::new(shared.scenario.clone()), vec![Replayed::default()]);
        Opening { timeline, shared, replayed, done: 0, leaves_by: None, drift: Drift::default() }
    }

    /// The index of the recorded branch that is being replayed.
    fn at(&self) -> usize {
        self.replayed.len() - 1
    }

    fn branch(&self) -> &SharedBranch {
        &self.shared.branches[self.at()]
    }

    /// Replays at most this many moments, and stops where a branch begins. Returns true if the replay is complete.
    ///
    /// # Errors
    /// [`ShareError`] if an action can't be reached.
    pub fn replay(&mut self, moments: MomentId) -> Result<bool, ShareError> {
        for _ in 0..moments {
            match self.branch().actions.get(self.done) {
                Some(act) if self.is_due(act) => self.act(act.clone())?,
                None if self.is_over() => break,
                _ if self.timeline.next_at().is_none() => {
                    return Err(self.misfit(text!("nothing more happens there")));
                }
                _ if self.timeline.cursor() >= self.most() || self.timeline.is_full() => {
                    return Err(self.misfit(text!("the cluster was in another state at that time")));
                }
                _ => _ = self.timeline.step(),
            }
        }
        Ok(self.done == self.branch().actions.len() && self.is_over() && !self.begin_next())
    }

    /// Goes to where the next branch leaves its parent, or shortly before. Returns false if there's no next one.
    fn begin_next(&mut self) -> bool {
        let Some(next) = self.shared.branches.get(self.replayed.len()) else { return false };
        // time may have passed after a branch's last moment
        if let Some((_, end)) = self.branch().times
            && self.timeline.next_at().is_none_or(|due| due > end)
        {
            self.timeline.advance(end);
        }
        let parent = &self.replayed[next.parent.unwrap_or(0)];
        let (moment, at) = next.actions.first().map_or((0, Time(0)), |act| (act.moment, act.at));
        let shared = parent.moments.partition_point(|(then, _)| *then < moment);
        let first = parent.moments[..shared].last().map_or(0, |(_, now)| *now);
        let last = parent.moments.get(shared).map_or(MomentId::MAX, |(_, now)| now - 1);
        self.timeline.switch(parent.index);
        let earlier = self.timeline.moments().partition_point(|moment| moment.at < at);
        self.timeline.seek((earlier.saturating_sub(1) as MomentId).max(first).min(last));
        self.replayed.push(Replayed { index: parent.index, moments: Vec::new() });
        (self.done, self.leaves_by) = (0, Some(last));
        true
    }

    /// Returns true if it's time for an action. An action comes after everything else that is due by its time, unless
    /// it was recorded in the middle of that.
    fn is_due(&self, act: &Act) -> bool {
        let (due, cursor) = (self.timeline.next_at(), self.timeline.cursor());
        let is_next = act.moment == cursor + 1;
        self.leaves_by == Some(cursor)
            || due.is_none_or(|due| due > act.at || is_next && due == act.at)
    }

    fn act(&mut self, Act { moment, at, action }: Act) -> Result<(), ShareError> {
        let (cursor, current) = (self.timeline.cursor(), self.at());
        let is_the_same = moment == cursor + 1 && self.timeline.now() <= at;
        self.drift.is_elsewhere |= !is_the_same;
        let acted = match self.leaves_by {
            Some(_) => {
                let at = self.timeline.next_at().map_or(at, |due| due.min(at));
                self.timeline.branch_off(cursor, at, action.clone())
            }
            None => self.timeline.act_at(at, action.clone()).map(drop),
        };
        match acted {
            Ok(()) => {
                self.leaves_by = None;
                self.replayed[current].index = self.timeline.branch();
                self.replayed[current].moments.push((moment, cursor + 1));
            }
            Err(error @ ActionError::RecordIsFull { .. }) => {
                return Err(self.misfit(error.to_text()));
            }
            Err(error) => {
                let line = brief(&print::action(&action));
                self.drift.skipped.push(text!("{}: {}", line, error));
            }
        }
        self.done += 1;
        Ok(())
    }

    fn is_over(&self) -> bool {
        let (head, branch) = (self.timeline.head(), self.branch());
        match branch.times {
            // none of its actions fits any more, so there's nothing to go on with
            _ if self.leaves_by.is_some() => true,
            // the run ends at the recorded time, but not always at the recorded moment
            Some((_, end)) => {
                let is_there = head >= branch.head && self.timeline.time_of(head) >= end;
                is_there || self.timeline.next_at().is_none_or(|due| due > end)
            }
            None => head >= self.replayed[self.at()].now_at(branch.head),
        }
    }

    /// Returns the most moments to replay, so that a run without end is given up.
    fn most(&self) -> MomentId {
        self.branch().head.saturating_mul(3).saturating_add(1000)
    }

    /// Returns the timeline, at the moment that was looked at, and how it differs from the recorded run.
    pub fn finish(mut self) -> (Timeline, Drift) {
        let open = self.shared.open.min(self.at());
        let (branch, replayed) = (&self.shared.branches[open], &self.replayed[open]);
        self.timeline.switch(replayed.index);
        // a program may only begin to differ after the last action
        self.drift.is_elsewhere |=
            self.timeline.head() != branch.head && has_corrected_program(&self.timeline);
        match branch.times.filter(|_| self.drift.is_elsewhere) {
            Some((cursor, _)) => self.timeline.seek_time(cursor),
            None => self.timeline.seek(replayed.now_at(branch.cursor)),
        }
        let now = RunSummary::new(self.timeline.world());
        self.drift.seen = self.shared.seen.filter(|then| *then != now).map(|then| (then, now));
        (self.timeline, self.drift)
    }

    /// Returns how many moments have been replayed, and how many there are in all. Each branch counts from the start.
    pub fn progress(&self) -> (MomentId, MomentId) {
        let moments =
            |of: &[SharedBranch]| of.iter().fold(0, |sum, it| it.head.saturating_add(sum));
        let done =
            moments(&self.shared.branches[..self.at()]).saturating_add(self.timeline.cursor());
        (done, moments(&self.shared.branches).max(done))
    }

    fn misfit(&self, message: Text) -> ShareError {
        // a branch has two lines besides its actions
        let earlier = self.shared.branches[..self.at()].iter().map(|it| it.actions.len() + 2);
        ShareError {
            // the lines with the version and the cluster come first
            line: earlier.sum::<usize>() + self.done + 3,
            message,
            remedy: text!("the text was changed, or written by another version of this page"),
        }
    }
}
