//! The visitor's runs: the open one, and all that were replaced. Only the visitor removes a run.
//!
//! Each run has its own name in the storage, and a tab only writes names that it made up. When it goes on with a run that it found,
//! the run moves to a new name. If another tab still works on the old one, that tab stores it again, and there are two runs.

use super::device::{Device, NotStored, Shelf};
use crate::state::{
    address::link::{pack_to_keep, share_text, unpack_kept},
    lab::{Keeping, Lab},
};
use engine::{lab::script::share::is_same_work, sim::timeline::Timeline};
use std::{cmp::Reverse, rc::Rc};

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

    fn read(device: &dyn Device, name: String) -> Option<Kept> {
        let stored = device.get(Shelf::Lasting, &name)?;
        let (at, actions, text) = if name == OLD {
            // an older version of the page kept only one run
            (0, count_actions(&stored), stored)
        } else {
            let (head, text) = stored.split_once('\n').filter(|_| name.starts_with(RUN))?;
            let (at, actions) = head.split_once(' ')?;
            // whole milliseconds
            (at.parse::<u64>().ok()?, actions.parse().ok()?, unpack_kept(text)?)
        };
        let text: Rc<str> = text.into();
        Some(Kept {
            id: device.random(),
            at: at as f64,
            actions,
            run: Run::Text(text.clone()),
            found: Some((name, text)),
            is_stored: true,
            is_work: false,
        })
    }

    fn store(&mut self, device: &dyn Device) -> Result<(), NotStored> {
        let Some(text) = self.text().filter(|_| !self.is_stored) else { return Ok(()) };
        let text = format!("{} {}\n{}", self.at, self.actions, pack_to_keep(text));
        // the run contains the one that was found, and there may not be room for both
        let found = self.take_found(device);
        let stored = device.set(Shelf::Lasting, &format!("{RUN}{}", self.id), &text);
        self.is_stored = stored.is_ok();
        if self.is_stored {
            self.found = None;
        } else if let Some(((name, _), old)) = self.found.as_ref().zip(found) {
            let _ = device.set(Shelf::Lasting, name, &old);
        }
        stored
    }

    /// Removes the run from where it was found, unless another tab has gone on with it since. Returns what was stored there.
    fn take_found(&self, device: &dyn Device) -> Option<String> {
        let (name, text) = self.found.as_ref()?;
        Kept::read(device, name.clone()).filter(|now| now.text() == Some(text))?;
        let stored = device.get(Shelf::Lasting, name);
        device.remove(Shelf::Lasting, name);
        stored
    }
}

/// All kept runs.
pub struct Runs {
    device: Rc<dyn Device>,
    /// Newest first, with the open one.
    pub all: Vec<Kept>,
    /// The run that a line at the top of the page offers to restore.
    pub offered: Option<u32>,
}

impl Runs {
    /// Reads the runs of earlier visits, and offers the one that was last open in this tab, or else the newest.
    pub fn load(device: Rc<dyn Device>) -> Runs {
        let names = device.names(Shelf::Lasting).into_iter();
        let mut all: Vec<Kept> = names.filter_map(|name| Kept::read(&*device, name)).collect();
        let own = device.get(Shelf::Tab, OWN).map(|id| format!("{RUN}{id}"));
        let is_own = |kept: &Kept| kept.found.as_ref().map(|(name, _)| name) == own.as_ref();
        all.sort_by_key(|kept| Reverse((is_own(kept), kept.at as u64)));
        Runs { device, offered: all.first().map(|kept| kept.id), all }
    }

    /// Stores every run that has changed. `own` is the ID of the visitor's open one.
    ///
    /// # Errors
    /// The browser has refused a run that would be lost with the page.
    pub fn store(&mut self, own: Option<u32>) -> Result<(), NotStored> {
        let mut result = Ok(());
        for kept in &mut self.all {
            let stored = kept.store(&*self.device);
            if kept.is_fleeting() {
                result = result.and(stored);
            }
            if kept.is_stored && Some(kept.id) == own {
                let _ = self.device.set(Shelf::Tab, OWN, &kept.id.to_string());
            }
        }
        result
    }

    /// Removes a run for good.
    pub fn remove(&mut self, id: u32) {
        if let Some(kept) = self.take(id) {
            kept.take_found(&*self.device);
            self.device.remove(Shelf::Lasting, &format!("{RUN}{id}"));
        }
    }

    fn take(&mut self, id: u32) -> Option<Kept> {
        self.offered.take_if(|offered| *offered == id);
        Some(self.all.remove(self.all.iter().position(|kept| kept.id == id)?))
    }

    /// Writes down a run as it is now, and returns its ID.
    pub fn note(&mut self, run: Run, actions: usize, keeping: Keeping) -> u32 {
        let mut kept = Kept {
            id: self.device.random(),
            at: self.device.date(),
            actions,
            run,
            found: None,
            is_stored: false,
            is_work: actions > keeping.given,
        };
        if let Some(old) = keeping.id.and_then(|id| self.take(id)) {
            kept.is_stored = old.is_stored && old.text() == kept.text();
            kept.is_work |= old.is_work;
            kept.id = old.id;
            kept.found = old.found;
        }
        self.all.insert(0, kept);
        self.all[0].id
    }

    /// Keeps a run of which there's only the text.
    pub fn add(&mut self, text: &str) {
        self.note(Run::Text(text.into()), count_actions(text), Keeping::default());
    }

    /// Keeps runs that have left the stage, and offers to restore the last one.
    pub fn put_away(&mut self, runs: Vec<(Timeline, Keeping)>) {
        for (timeline, keeping) in runs {
            let actions = timeline.acts_in_all();
            let run = match share_text(&timeline) {
                Ok(text) => Run::Text(text.into()),
                Err(_) => Run::Here(Rc::new(timeline)),
            };
            self.offered = Some(self.note(run, actions, keeping));
        }
    }

    /// Connects a run that was just opened to the kept one with this ID, or else to one with the same actions. Going on with it then
    /// makes no copy.
    pub fn recognize(&mut self, lab: &mut Lab, id: Option<u32>) {
        self.put_away(std::mem::take(&mut lab.replaced));
        let text = share_text(lab.timeline()).unwrap_or_default();
        let is_it = |kept: &&mut Kept| match id {
            Some(id) => kept.id == id,
            None => kept.text().is_some_and(|known| is_same_work(known, &text)),
        };
        lab.keeping.given = lab.timeline().acts_in_all();
        if let Some(kept) = self.all.iter_mut().find(is_it) {
            lab.keeping.id = Some(kept.id);
            kept.is_stored = false;
            self.offered.take_if(|offered| *offered == kept.id);
        }
    }
}

fn count_actions(text: &str) -> usize {
    text.lines().filter(|line| line.starts_with('@')).count()
}

const RUN: &str = "etcdscope-run-";
const OLD: &str = "etcdscope-run";
const OWN: &str = "etcdscope-own-run";
