//! The visitor's runs: the one on the stage, and all that were replaced. Links, files, lessons and commands all replace a run
//! through [`Lab::replace`](super::Lab), so the previous run can be restored. Only the visitor removes a run.

use super::Lab;
use crate::state::look::notice::Noticed;
use engine::{lab::script::share::is_same_work, sim::timeline::Timeline};
use std::rc::Rc;

/// A run that can be restored, with all its branches.
#[derive(Clone, Debug)]
pub struct Kept {
    /// Each tab makes up its own IDs, also for the runs that it finds stored. So two tabs never write to the same run.
    pub id: u32,
    /// When the run was last changed, in milliseconds since 1970.
    pub at: f64,
    /// The number of actions in the run.
    pub actions: usize,
    pub run: Run,
    /// The name and the text under which this tab found the run stored, until it stores the run itself.
    pub found: Option<(String, Rc<str>)>,
    /// The browser has the run as it is now.
    pub is_stored: bool,
    /// The run has something that its lesson, link or file doesn't have.
    pub is_work: bool,
}

/// What a menu shows of a [`Kept`] run.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct EarlierRun {
    pub id: u32,
    pub at: f64,
    pub actions: usize,
}

/// How a run is kept.
#[derive(Clone, Debug)]
pub enum Run {
    /// As its share text, which can be stored beyond this visit.
    Text(Rc<str>),
    /// A run that began with the visitor's own files, or is too long for a text. It's lost when the page closes.
    Here(Rc<Timeline>),
}

impl Kept {
    /// Returns a run with a new ID that isn't stored yet.
    pub fn new(at: f64, actions: usize, run: Run) -> Kept {
        let id = getrandom::u32().unwrap_or_default();
        Kept { id, at, actions, run, found: None, is_stored: false, is_work: false }
    }

    pub fn entry(&self) -> EarlierRun {
        EarlierRun { id: self.id, at: self.at, actions: self.actions }
    }

    /// The run's share text, if it has one.
    pub fn text(&self) -> Option<&Rc<str>> {
        if let Run::Text(text) = &self.run { Some(text) } else { None }
    }

    /// Returns true if closing the page would lose something.
    pub fn is_fleeting(&self) -> bool {
        self.text().is_none() || self.is_work && !self.is_stored
    }
}

/// All kept runs.
#[derive(Default, Debug)]
pub struct Runs {
    /// Newest first, with the one on the stage.
    pub all: Vec<Kept>,
    /// The ID of the run on the stage, once there's something to keep.
    pub now: Option<u32>,
    /// How many actions the run on the stage had when it was opened.
    given: usize,
    /// The run that a line at the top of the page offers to restore.
    pub offered: Option<u32>,
    /// The last warning that a run may get lost.
    pub warning: Option<Noticed>,
    /// Returns the current time. Without a browser there is no clock.
    pub clock: Option<fn() -> f64>,
}

impl Runs {
    /// Adds the runs kept on earlier visits and offers the newest.
    pub fn remember(&mut self, kept: Vec<Kept>) {
        self.offered = kept.first().map(|kept| kept.id);
        self.all = kept;
    }

    /// Returns the runs that can be restored, newest first.
    pub fn list(&self) -> impl Iterator<Item = &Kept> {
        self.all.iter().filter(|kept| Some(kept.id) != self.now)
    }

    /// Takes a run out of the list.
    pub fn remove(&mut self, id: u32) -> Option<Kept> {
        self.offered = self.offered.filter(|offered| *offered != id);
        Some(self.all.remove(self.all.iter().position(|kept| kept.id == id)?))
    }

    /// Writes down the run on the stage as it is now.
    fn note(&mut self, run: Run, actions: usize, is_lent: bool) {
        let mut kept = Kept::new(self.clock.map_or(0.0, |clock| clock()), actions, run);
        kept.is_work = !is_lent && actions > self.given;
        if let Some(old) = self.now.and_then(|id| self.remove(id)) {
            kept.is_stored = old.is_stored && old.text() == kept.text();
            kept.is_work |= old.is_work;
            (kept.id, kept.found) = (old.id, old.found);
        }
        self.now = Some(kept.id);
        self.all.insert(0, kept);
    }
}

impl Lab {
    /// Returns true if the visitor did something in this run. A lesson's cluster can be opened again, so it counts only if there
    /// is no other run.
    fn is_worth_keeping(&self) -> bool {
        let is_spare = self.is_aside()
            || self.is_live()
            || self.is_lent() && self.runs.list().next().is_some();
        self.timeline.has_files() || self.has_actions() && !is_spare
    }

    /// Writes down the run on the stage, if there is something to keep. Returns its text.
    ///
    /// # Errors
    /// As for [`Lab::to_share`].
    pub fn note_run(&mut self) -> Result<Rc<str>, Noticed> {
        let text: Rc<str> = self.to_share()?.into();
        if self.is_worth_keeping() {
            self.runs.note(Run::Text(text.clone()), self.timeline.acts_in_all(), self.lent);
        }
        Ok(text)
    }

    /// Keeps the run that is about to leave the stage, and offers to restore it.
    pub(super) fn put_away(&mut self) {
        if self.is_worth_keeping() {
            if self.note_run().is_err() {
                let run = Run::Here(Rc::new(self.timeline.clone()));
                self.runs.note(run, self.timeline.acts_in_all(), self.lent);
            }
            self.runs.offered = self.runs.now;
        }
        (self.runs.now, self.runs.given) = (None, 0);
    }

    /// Restores a kept run. If it was kept as text, this returns the text, and the caller opens it.
    pub fn bring_back(&mut self, id: u32) -> Option<Rc<str>> {
        let run = self.runs.list().find(|kept| kept.id == id)?.run.clone();
        match run {
            Run::Text(text) => Some(text),
            Run::Here(timeline) => {
                self.put(Rc::unwrap_or_clone(timeline));
                self.is_opened(Some(id));
                None
            }
        }
    }

    /// Records that the run on the stage was just opened: the kept run with this ID, or else a link or file. That may be a kept
    /// run, too.
    pub fn is_opened(&mut self, id: Option<u32>) {
        let text = self.to_share().unwrap_or_default();
        let is_it = |kept: &&mut Kept| match id {
            Some(id) => kept.id == id,
            None => kept.text().is_some_and(|known| is_same_work(known, &text)),
        };
        (self.runs.given, self.lent) = (self.timeline.acts_in_all(), false);
        if let Some(kept) = self.runs.all.iter_mut().find(is_it) {
            (self.runs.now, kept.is_stored) = (Some(kept.id), false);
            self.runs.offered = self.runs.offered.filter(|offered| *offered != kept.id);
        }
    }

    /// Returns true if closing the page would lose work, because a run began with the visitor's own files or the browser doesn't
    /// keep it.
    pub fn is_fleeting(&self) -> bool {
        self.timeline.has_files()
            || self.runs.warning == Some(Noticed::TooLong)
            || self.runs.all.iter().any(Kept::is_fleeting)
            || self.aside.as_ref().is_some_and(|own| own.is_fleeting())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{state::lab::scrollback::FIRST, text::Words};
    use engine::{lab::script::share::open::read, sim::Scenario};

    fn actions(lab: &Lab) -> Vec<usize> {
        lab.runs.list().map(|kept| kept.actions).collect()
    }

    fn bring_back_oldest(lab: &mut Lab) {
        let id = lab.runs.list().last().map(|kept| kept.id).expect("it is there");
        let text = lab.bring_back(id).expect("it is a text");
        lab.put(read(&text).expect("it was just written"));
        lab.is_opened(Some(id));
    }

    #[test]
    fn a_replaced_run_can_be_restored() {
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
        bring_back_oldest(&mut lab);
        assert_eq!((actions(&lab), lab.timeline().acts().len()), (vec![1], 2));
        for _ in 0..20 {
            let _ = lab.run_to_end("run 1s; crash n1");
            lab.type_line(FIRST, "cluster 3");
        }
        assert_eq!(lab.runs.list().count(), 21, "no run pushes out another");
    }

    #[test]
    fn a_run_is_kept_with_all_its_branches_whichever_is_open() {
        let mut lab = Lab::new(Words::EN, Scenario::new(5, 7));
        assert!(lab.run_to_end("run until leader; put one 1").ok);
        for member in 1..=5 {
            lab.seek(1);
            assert!(lab.run_to_end(&format!("crash n{member}; run 1s")).ok);
        }
        assert!(lab.run_to_end("branch 1").ok);
        lab.type_line(FIRST, "cluster 3");
        assert_eq!(actions(&lab), [6]);
        bring_back_oldest(&mut lab);
        assert_eq!((lab.timeline().branch(), lab.timeline().branches().len()), (0, 6));
    }

    #[test]
    fn closing_the_page_warns_only_about_unsaved_work() {
        let mut lab = Lab::new(Words::EN, Scenario::new(3, 7));
        lab.put(read("etcdscope 3\ncluster 3\n@1 0 crash n1\nseek 1\nend 1").expect("a run"));
        lab.is_opened(None);
        assert!(lab.note_run().is_ok() && !lab.is_fleeting(), "the link has it");
        let _ = lab.run_to_end("crash n2; cluster 3");
        assert!(lab.is_fleeting(), "nothing has stored it");
    }
}
