//! The visitor's runs: the one on the stage, and the last few that were replaced. Links, files, lessons and commands all replace
//! a run through [`Lab::replace`](super::Lab), so the previous run can be restored.

use super::Lab;
use crate::present::notice::Noticed;
use engine::timeline::Timeline;
use std::rc::Rc;

/// A run that can be restored.
#[derive(Clone, Debug)]
pub struct Kept {
    /// No other run has this ID, not even in another tab.
    pub id: u32,
    /// When the run was last changed, in milliseconds since 1970.
    pub at: f64,
    /// The number of actions in the run.
    pub actions: usize,
    pub run: Run,
}

/// How a run is kept.
#[derive(Clone, Debug)]
pub enum Run {
    /// As its share text, which can be stored beyond this visit.
    Text(Rc<str>),
    /// A run that began with the visitor's own files. These are never stored, so the run is lost when the page closes.
    Here(Rc<Timeline>),
}

/// All kept runs.
#[derive(Default, Debug)]
pub struct Runs {
    /// Newest first.
    kept: Vec<Kept>,
    /// The ID of the run on the stage, once there's something to keep.
    now: Option<u32>,
    /// The run that a line at the top of the page offers to restore.
    pub offered: Option<u32>,
    /// A run was added that isn't in the browser's storage yet.
    pub is_new: bool,
    /// The last warning about the length of the run on the stage.
    pub warning: Option<Noticed>,
    /// Returns the current time. Without a browser there is no clock.
    pub clock: Option<fn() -> f64>,
}

/// How many runs are kept. Beyond this, the oldest are dropped.
pub const RUNS_MAX: usize = 5;

impl Runs {
    /// Adds the runs kept on earlier visits and offers the newest.
    pub fn remember(&mut self, kept: Vec<Kept>) {
        self.offered = kept.first().map(|kept| kept.id);
        self.kept = kept;
    }

    /// Returns the runs that can be restored, newest first.
    pub fn list(&self) -> impl Iterator<Item = &Kept> {
        self.kept.iter().filter(|kept| Some(kept.id) != self.now)
    }

    fn numbered(&mut self, run: Run, actions: usize) -> Kept {
        let id = *self.now.get_or_insert_with(|| getrandom::u32().unwrap_or_default());
        Kept { id, at: self.clock.map_or(0.0, |clock| clock()), actions, run }
    }

    /// Keeps the run that leaves the stage and offers to restore it.
    pub(super) fn put_away(&mut self, run: Option<Run>, actions: usize) {
        if let Some(run) = run {
            let kept = self.numbered(run, actions);
            (self.offered, self.is_new) = (Some(kept.id), true);
            self.kept.retain(|known| known.id != kept.id);
            self.kept.insert(0, kept);
            self.kept.truncate(RUNS_MAX);
        }
        self.now = None;
    }
}

impl Lab {
    /// Returns true if the visitor did something in this run. A lesson's cluster can be opened again, so it counts only if there
    /// is no other run.
    pub(super) fn is_worth_keeping(&self) -> bool {
        self.has_actions()
            && !self.is_aside()
            && !(self.is_lent() && self.runs.list().next().is_some())
    }

    /// Returns the run on the stage as text, if there is something to keep.
    pub fn to_keep(&mut self) -> Option<Kept> {
        let text = self.is_worth_keeping().then(|| self.to_share().ok()).flatten()?;
        let actions = self.timeline.acts().len();
        Some(self.runs.numbered(Run::Text(text.into()), actions))
    }

    /// Keeps a copy of the run before an action in the past sets its later actions aside. Branches only last as long as the visit.
    pub(super) fn keep_future(&mut self) {
        let acts = self.timeline.acts();
        let is_dropped = acts.last().is_some_and(|act| act.moment > self.timeline.cursor());
        if is_dropped && self.is_worth_keeping() {
            let run = match self.to_share() {
                Ok(text) => Run::Text(text.into()),
                Err(_) => Run::Here(Rc::new(self.timeline.clone())),
            };
            let offered = self.runs.offered;
            self.runs.put_away(Some(run), self.timeline.acts().len());
            self.runs.offered = offered;
        }
    }

    /// Restores a kept run. If it was kept as text, this returns the text, and the caller opens it.
    pub fn bring_back(&mut self, id: u32) -> Option<Rc<str>> {
        let run = self.runs.list().find(|kept| kept.id == id)?.run.clone();
        match run {
            Run::Text(text) => Some(text),
            Run::Here(timeline) => {
                self.put(Rc::unwrap_or_clone(timeline));
                self.is_back(id);
                None
            }
        }
    }

    /// Records that the run on the stage is this kept run.
    pub fn is_back(&mut self, id: u32) {
        self.runs.now = Some(id);
        self.runs.offered = self.runs.offered.filter(|offered| *offered != id);
    }

    /// Checks whether the run on the stage, from a link or file, is one that is already kept.
    pub fn recognize(&mut self) {
        let Ok(text) = self.to_share() else { return };
        let is_it = |kept: &&Kept| matches!(&kept.run, Run::Text(known) if **known == *text);
        let known = self.runs.list().find(is_it).map(|kept| kept.id);
        known.into_iter().for_each(|id| self.is_back(id));
    }

    /// Returns true if closing the page would lose work, because a run began with the visitor's own files or the browser has no
    /// room for it.
    pub fn is_fleeting(&self) -> bool {
        let is_here = |kept: &Kept| matches!(kept.run, Run::Here(_));
        self.timeline.has_files() && self.has_actions()
            || self.runs.warning == Some(Noticed::NotKept)
            || self.runs.list().any(is_here)
            || self.aside.as_ref().is_some_and(|own| own.is_fleeting())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{present::scrollback::FIRST, text::Words};
    use engine::sim::Scenario;

    fn actions(lab: &Lab) -> Vec<usize> {
        lab.runs.list().map(|kept| kept.actions).collect()
    }

    #[test]
    fn whatever_takes_its_place_a_run_can_be_had_back() {
        let mut lab = Lab::new(Words::EN, Scenario::new(3, 7));
        lab.type_line(FIRST, "cluster 3");
        assert_eq!(actions(&lab), [0; 0], "nothing was done");
        let _ = lab.run_to_end("run until leader; put a 1; put b 2");
        lab.type_line(FIRST, "cluster 5");
        assert_eq!(actions(&lab), [2]);
        // one command in the new run doesn't replace an hour's work
        let _ = lab.run_to_end("crash n1");
        lab.put(Timeline::new(Scenario::new(1, 1)));
        assert_eq!(actions(&lab), [1, 2]);
        let id = lab.runs.list().last().map(|kept| kept.id).expect("it is there");
        let text = lab.bring_back(id).expect("it is a text");
        lab.put(engine::script::open::read(&text).expect("it was just written"));
        lab.is_back(id);
        assert_eq!((actions(&lab), lab.timeline().acts().len()), (vec![1], 2));
        // acting in the past keeps what was done later
        let _ = lab.run_to_end("crash n1; run 1s; crash n2");
        let before = actions(&lab).len();
        lab.seek(1);
        lab.type_line(FIRST, "crash n3");
        assert_eq!((actions(&lab).len(), lab.timeline().acts().len()), (before + 1, 1));
        for _ in 0..2 * RUNS_MAX {
            let _ = lab.run_to_end("run 1s; crash n1");
            lab.type_line(FIRST, "cluster 3");
        }
        assert_eq!(lab.runs.list().count(), RUNS_MAX);
    }
}
