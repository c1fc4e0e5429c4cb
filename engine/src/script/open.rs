//! Replays a share text into a timeline. This happens in steps, so that the page can show the progress.
//!
//! Actions are repeated at their recorded times. If the engine still behaves as it did then, the moments in between
//! are the same too. If the engine has been corrected since then, the run takes a different course, and [`Drift`]
//! says how it differs.

use super::print;
use super::share::{RunSummary, ShareError, Shared, brief, from_text, to_text};
use crate::base::{Text, Time, ToText};
use crate::sim::{ActionError, MomentId};
use crate::timeline::{Act, Timeline};

/// In the fragment of a link, this comes before a share text in base64.
pub const LINK_KEY: &str = "s=";

/// Writes a timeline as a share text. `None` if the timeline began with a user's own files, because these are never
/// shared.
pub fn write(timeline: &Timeline) -> Option<String> {
    let at = |moment: MomentId| timeline.moment(moment).map_or(Time(0), |moment| moment.at);
    let shared = || Shared {
        scenario: timeline.scenario().clone(),
        actions: timeline.acts().to_vec(),
        cursor: timeline.cursor(),
        head: timeline.head(),
        times: Some((at(timeline.cursor()), at(timeline.head()))),
        seen: Some(RunSummary::new(timeline.world())),
    };
    (!timeline.has_files()).then(|| to_text(&shared()))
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
    shared: Shared,
    timeline: Timeline,
    /// How many of the actions have been repeated or left out.
    done: usize,
    drift: Drift,
    /// The recorded moment of the last action, and the moment at which the action happened now.
    same: (MomentId, MomentId),
}

impl Opening {
    /// Parses the text, but doesn't replay anything yet.
    ///
    /// # Errors
    /// [`ShareError`] if the text is damaged.
    pub fn parse(text: &str) -> Result<Opening, ShareError> {
        Ok(Opening::new(from_text(text)?))
    }

    /// Prepares the replay of a text that has been parsed.
    pub fn new(shared: Shared) -> Opening {
        let timeline = Timeline::new(shared.scenario.clone());
        Opening { timeline, shared, done: 0, drift: Drift::default(), same: (0, 0) }
    }

    /// Replays at most this many moments. Returns true if the replay is complete.
    ///
    /// # Errors
    /// [`ShareError`] if an action can't be reached.
    pub fn replay(&mut self, moments: MomentId) -> Result<bool, ShareError> {
        for _ in 0..moments {
            let next = self.shared.actions.get(self.done).cloned();
            let is_due = next.as_ref().is_some_and(|act| self.is_due(act));
            match next {
                Some(act) if is_due => self.act(act)?,
                None if self.is_over() => return Ok(true),
                _ if self.timeline.next_at().is_none() => {
                    return Err(self.misfit(text!("nothing more happens there")));
                }
                _ if self.timeline.head() >= self.most() => {
                    return Err(self.misfit(text!("the cluster was in another state at that time")));
                }
                _ => _ = self.timeline.step(),
            }
        }
        Ok(self.done == self.shared.actions.len() && self.is_over())
    }

    /// Returns true if it's time for an action. An action comes after everything else that is due by its time, unless
    /// it was recorded in the middle of that.
    fn is_due(&self, act: &Act) -> bool {
        let (due, is_next) = (self.timeline.next_at(), act.moment == self.timeline.head() + 1);
        due.is_none_or(|due| due > act.at || is_next && due == act.at)
    }

    fn act(&mut self, Act { moment, at, action }: Act) -> Result<(), ShareError> {
        let is_the_same = moment == self.timeline.head() + 1 && self.timeline.now() <= at;
        self.drift.is_elsewhere |= !is_the_same;
        match self.timeline.act_at(at, action.clone()) {
            Ok(acted) => self.same = (moment, acted.moment),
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
        let head = self.timeline.head();
        match self.shared.times {
            // the run ends at the recorded time, but not always at the recorded moment
            Some((_, end)) => {
                let at = self.timeline.moment(head).map_or(Time(0), |moment| moment.at);
                let is_there = head >= self.shared.head && at >= end;
                is_there || self.timeline.next_at().is_none_or(|due| due > end)
            }
            None => head >= self.now_at(self.shared.head),
        }
    }

    /// Returns where a moment is now that was recorded after the last action. It's as far from that action as it was
    /// then.
    fn now_at(&self, recorded: MomentId) -> MomentId {
        let (then, now) = self.same;
        if then == now || recorded < then {
            return recorded;
        }
        // adjust the distance, because the engine may now do more or fewer things in the same time
        let behind = u64::from(recorded - then) * u64::from(now.max(1));
        now + behind.div_ceil(u64::from(then.max(1))) as MomentId
    }

    /// Returns the most moments to replay, so that a run without end is given up.
    fn most(&self) -> MomentId {
        self.shared.head.saturating_mul(3).saturating_add(1000)
    }

    /// Returns the timeline, at the moment that was looked at, and how it differs from the recorded run.
    pub fn finish(mut self) -> (Timeline, Drift) {
        match self.shared.times.filter(|_| self.drift.is_elsewhere) {
            Some((cursor, _)) => self.timeline.seek_time(cursor),
            None => self.timeline.seek(self.now_at(self.shared.cursor)),
        }
        let now = RunSummary::new(self.timeline.world());
        self.drift.seen = self.shared.seen.filter(|then| *then != now).map(|then| (then, now));
        (self.timeline, self.drift)
    }

    /// Returns how many moments have been replayed, and how many there are in all.
    pub fn progress(&self) -> (MomentId, MomentId) {
        (self.timeline.head(), self.shared.head.max(self.timeline.head()))
    }

    fn misfit(&self, message: Text) -> ShareError {
        ShareError {
            // the lines with the version and the cluster come first
            line: self.done + 3,
            message,
            remedy: text!("the text was changed, or written by another version of this page"),
        }
    }
}
