//! The visitor's runs: the open one, and all that were replaced. A run stays until the visitor
//! removes it, or brings it back to its step of a lesson. An edited demo is kept as a run, too.
//!
//! Each run has its own name in the storage, and a tab only writes names that it made up. When it goes on with a run that it found,
//! the run moves to a new name. If another tab still works on the old one, that tab stores it again, and there are two runs.

use super::{
    demos::KeptDemo,
    device::{Device, NotStored, Shelf},
    examples::is_released_example,
    work::{Origin, WORK, Work},
};
use crate::{
    stable_sort::Order,
    state::{
        address::link::{self, pack_to_keep, share_text, unpack_kept},
        demo::deck::Deck,
        lab::{Keeping, Lab, stand_ins::StandIns},
        lesson::session::LessonSession,
    },
};
use account::survey::is_private;
use engine::{
    base::hash::sum::fnv1a,
    lab::script::share::{is_same_work, spelled_out},
    sim::timeline::Timeline,
};
use serde::{Deserialize, Serialize};
use std::{borrow::Cow, cmp::Reverse, rc::Rc};

/// A run that can be restored, with all its branches.
#[derive(Clone, Debug)]
pub struct Kept {
    /// Each tab makes up its own IDs, also for the runs that it finds stored. So two tabs never write to the same run.
    pub id: u32,
    /// When the run was last changed, in milliseconds since 1970, or 0 if that isn't known.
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
    /// For a reader's work on the step of a lesson.
    pub origin: Option<Origin>,
    /// For an edited demo.
    pub demo: Option<KeptDemo>,
}

/// A run that the lasting shelf has refused. The visit takes it through a reload.
#[derive(Serialize, Deserialize)]
pub struct RefusedRun {
    /// The packed share text.
    run: String,
    at: u64,
    origin: Option<Origin>,
    /// The checksum of what that shelf still has of the run.
    replaces: Option<u64>,
}

/// What a menu shows of a [`Kept`] run.
#[derive(Clone, PartialEq, Debug)]
pub struct EarlierRun {
    pub id: u32,
    pub at: f64,
    pub actions: usize,
    pub step: Option<StepLabel>,
    pub demo: Option<DemoLabel>,
}

/// What a menu shows of a [`KeptDemo`].
#[derive(Clone, PartialEq, Debug)]
pub struct DemoLabel {
    pub title: String,
    /// Another version of it is open.
    pub is_other_version: bool,
}

/// What a menu shows of a run's [`Origin`].
#[derive(Clone, PartialEq, Debug)]
pub struct StepLabel {
    pub lesson_title: String,
    /// Counted from 1.
    pub number: usize,
    /// The reader has reached the step's goal without its solution.
    pub is_solved: bool,
}

/// How a run is kept.
#[derive(Clone, Debug)]
pub enum Run {
    /// As its share text or its demo's lesson, which can be stored beyond this visit.
    Text(Rc<str>),
    /// A run that is private, or too long for a text. It's lost when the page closes.
    Here(Rc<Timeline>),
}

impl Run {
    /// The passwords in the `public` commands stay.
    pub fn new(timeline: Cow<Timeline>, public: &[&str]) -> Run {
        match link::write(&timeline, &mut StandIns::new(&timeline, public)) {
            Ok(text) if !is_private(&timeline) => Run::Text(text.into()),
            Ok(_) | Err(_) => Run::Here(Rc::new(timeline.into_owned())),
        }
    }
}

impl Kept {
    pub fn is_from(&self, session: &LessonSession) -> bool {
        self.origin.as_ref().is_some_and(|origin| origin.fits(session))
    }

    /// Returns true if a share text has the same actions.
    pub fn has_actions_of(&self, text: &str) -> bool {
        self.text().is_some_and(|known| is_same_work(known, text))
    }

    /// Returns true if the run has this text. An older one differs in the short name of its release, and so in its checksum.
    fn has_text(&self, text: &str) -> bool {
        let is_compared = |line: &&str| !line.starts_with("end ");
        self.text().is_some_and(|own| {
            let [own, other] =
                [&**own, text].map(|it| it.lines().filter(is_compared).map(spelled_out));
            own.eq(other)
        })
    }

    /// The run's share text, if it has one.
    pub fn text(&self) -> Option<&Rc<str>> {
        if let Run::Text(text) = &self.run { Some(text) } else { None }
    }

    /// Returns true if closing the page would lose something.
    pub fn is_fleeting(&self) -> bool {
        self.text().is_none() || self.is_work && !self.is_stored
    }

    /// Returns true for a demo with messages of real programs, which is never stored.
    pub(super) fn is_private_demo(&self) -> bool {
        self.demo.as_ref().is_some_and(|demo| demo.deck.has_real_messages())
    }

    /// Returns the name under which the browser has the run, or had it last.
    pub(super) fn stored_name(&self) -> String {
        self.found.as_ref().map_or_else(|| self.own_name(), |(name, _)| name.clone())
    }

    fn own_name(&self) -> String {
        format!("{}{}", if self.demo.is_some() { DEMO } else { RUN }, self.id)
    }

    pub(crate) fn read(device: &dyn Device, name: String) -> Option<Kept> {
        let stored = device.get(Shelf::Lasting, &name)?;
        let is_demo = name.starts_with(DEMO);
        let (at, actions, text, details) = if name == OLD {
            // an older version of the page kept only one run
            (0, count_actions(&stored), stored.clone(), "")
        } else if name.starts_with(WORK) {
            // an older version kept an example's run with its step, without a date
            let text = Work::load(device, &name)?.own_text()?;
            (0, count_actions(&text), text, "")
        } else if is_demo && !stored.contains('\n') {
            // an older version kept one demo of each run, without a date
            (0, 0, unpack_kept(&stored)?, "")
        } else {
            let (head, text) =
                stored.split_once('\n').filter(|_| is_demo || name.starts_with(RUN))?;
            let (at, actions) = head.split_once(' ')?;
            let (text, details) = text.split_once('\n').unwrap_or((text, ""));
            // whole milliseconds
            (at.parse::<u64>().ok()?, actions.parse().ok()?, unpack_kept(text)?, details)
        };
        let demo = if is_demo {
            Some(KeptDemo { deck: Rc::new(Deck::parse(&text)?), is_offered: details != DECLINED })
        } else {
            None
        };

        let origin: Option<Origin> = serde_json::from_str(details).ok();
        let text: Rc<str> = text.into();
        Some(Kept {
            id: device.random(),
            at: at as f64,
            actions,
            run: Run::Text(text.clone()),
            found: Some((name, text)),
            is_stored: true,
            is_work: false,
            origin: origin.filter(|origin| !is_released_example(&origin.lesson)),
            demo,
        })
    }

    fn store(&mut self, device: &dyn Device) -> Result<(), NotStored> {
        if self.is_stored || self.is_private_demo() {
            return Ok(());
        }
        let Some(text) = self.text() else { return Ok(()) };
        let mut text = format!("{} {}\n{}", self.at, self.actions, pack_to_keep(text));
        if let Some(origin) = &self.origin {
            text.push('\n');
            text += &serde_json::to_string(origin).expect("it's plain data");
        } else if self.demo.as_ref().is_some_and(|demo| !demo.is_offered) {
            text.push('\n');
            text += DECLINED;
        }

        // a new mark on the same text isn't worth the risk that neither can be stored
        if self.found.as_ref().is_some_and(|(_, found)| self.has_text(found)) {
            device.set(Shelf::Lasting, &self.own_name(), &text)?;
        }

        // the run contains the one that was found, and there may not be room for both
        let found = self.take_found(device);
        let stored = device.set(Shelf::Lasting, &self.own_name(), &text);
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
    pub(super) device: Rc<dyn Device>,
    /// Newest first, with the open one.
    pub all: Vec<Kept>,
    /// The run that a line at the top of the page offers to restore.
    pub offered: Option<u32>,
}

impl Runs {
    /// Reads the runs of earlier visits, and offers the one that was last open in this tab, or else the newest.
    pub fn load(device: Rc<dyn Device>) -> Runs {
        let names = device.names(Shelf::Lasting).into_iter().filter(|it| !it.starts_with(WORK));
        let mut all: Vec<Kept> = names.filter_map(|name| Kept::read(&*device, name)).collect();
        let own = device.get(Shelf::Tab, OWN).map(|id| format!("{RUN}{id}"));
        let is_own = |kept: &Kept| kept.found.as_ref().map(|(name, _)| name) == own.as_ref();
        all.order_by_key(|kept| Reverse((is_own(kept), kept.at as u64)));
        Runs { device, offered: all.first().map(|kept| kept.id), all }
    }

    /// Adds the demos and the work on lessons that other tabs have kept since this one was opened.
    pub fn load_new_work(&mut self) {
        self.follow_moved_demos();
        for name in self.device.names(Shelf::Lasting) {
            let is_run = name.starts_with(RUN) || name.starts_with(DEMO);
            if !is_run || self.is_stored_as(&name) {
                continue;
            }

            // a run that another tab has moved to a new name is still the same run
            if let Some(new) = Kept::read(&*self.device, name)
                && (new.origin.is_some() || new.demo.is_some())
                && !self.all.iter().any(|kept| kept.at == new.at && kept.text() == new.text())
            {
                let older = self.all.iter().position(|kept| kept.at <= new.at);
                self.all.insert(older.unwrap_or(self.all.len()), new);
            }
        }
    }

    /// Returns true if a kept run is stored under this name.
    pub fn is_stored_as(&self, name: &str) -> bool {
        self.all.iter().any(|kept| kept.stored_name() == name)
    }

    pub fn get(&self, id: u32) -> Option<&Kept> {
        self.all.iter().find(|kept| kept.id == id)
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
            self.device.remove(Shelf::Lasting, &kept.own_name());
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
            origin: None,
            demo: None,
        };
        if let Some(old) = keeping.id.and_then(|id| self.take(id)) {
            kept.is_stored = old.is_stored && old.text().is_some_and(|text| kept.has_text(text));
            kept.is_work |= old.is_work;
            kept.id = old.id;
            kept.found = old.found;
        }
        self.all.insert(0, kept);
        self.all[0].id
    }

    /// Keeps work that has left the open step, in place of an earlier copy. Without an `origin`, it
    /// opens outside the lesson.
    pub fn add_work(&mut self, run: Run, session: &LessonSession, origin: Option<Origin>) {
        let (actions, copy, origin) = match &run {
            Run::Text(text) => {
                let copy =
                    self.all.iter().find(|it| it.is_from(session) && it.has_actions_of(text));
                (count_actions(text), copy.map(|kept| kept.id), origin)
            }
            // a step can't store such a run
            Run::Here(timeline) => (timeline.acts_in_all(), None, None),
        };

        self.note(run, actions, Keeping { id: copy, ..Keeping::default() });
        self.all[0].origin = origin;
        self.all[0].is_stored = false;
    }

    /// Returns the newest run that a step offers to bring back.
    pub fn offered_at(&self, session: &LessonSession) -> Option<u32> {
        let is_offered =
            |kept: &Kept| kept.origin.as_ref().is_some_and(|it| it.is_offered_at(session));
        self.all.iter().find(|kept| is_offered(kept)).map(|kept| kept.id)
    }

    /// Stops offering some runs at their steps.
    pub fn withdraw_offers(&mut self, is_withdrawn: impl Fn(&Kept) -> bool) {
        for kept in self.all.iter_mut().filter(|kept| is_withdrawn(kept)) {
            if let Some(origin) = kept.origin.as_mut().filter(|origin| origin.is_offered) {
                origin.is_offered = false;
                kept.is_stored = false;
            }
        }
    }

    /// Keeps runs that have left the stage, and offers to restore the last one.
    pub fn put_away(&mut self, runs: Vec<(Timeline, Keeping)>) {
        for (timeline, keeping) in runs {
            let actions = timeline.acts_in_all();
            self.offered = Some(self.note(Run::new(Cow::Owned(timeline), &[]), actions, keeping));
        }
    }

    /// Keeps runs without an offer, because they haven't replaced the visitor's own.
    pub fn put_aside(&mut self, runs: Vec<(Timeline, Keeping)>) {
        let offered = self.offered;
        self.put_away(runs);
        self.offered = offered;
    }

    /// Returns the runs that would be lost with the page, apart from demos, oldest first.
    pub fn refused_runs(&self) -> Vec<RefusedRun> {
        let refused = self.all.iter().rev().filter(|it| it.demo.is_none() && it.is_fleeting());
        let refused = refused.filter_map(|kept| {
            Some(RefusedRun {
                run: pack_to_keep(kept.text()?),
                at: kept.at as u64,
                origin: kept.origin.clone(),
                replaces: self.stored_sum(kept),
            })
        });
        refused.collect()
    }

    /// Takes them back after a reload.
    pub fn restore_runs(&mut self, refused: Vec<RefusedRun>) {
        for RefusedRun { run, at, origin, replaces } in refused {
            let Some(text) = unpack_kept(&run) else { continue };
            let keeping = Keeping { id: self.stored_with(replaces), ..Keeping::default() };
            let actions = count_actions(&text);
            self.note(Run::Text(text.into()), actions, keeping);
            self.all[0].at = at as f64;
            self.all[0].origin = origin;
        }
    }

    /// Returns the checksum of what the lasting shelf has of a run.
    pub(super) fn stored_sum(&self, kept: &Kept) -> Option<u64> {
        Some(fnv1a(self.device.get(Shelf::Lasting, &kept.stored_name())?.as_bytes()))
    }

    /// Returns the ID of the stored run that has this checksum.
    pub(super) fn stored_with(&self, sum: Option<u64>) -> Option<u32> {
        let sum = sum?;
        let has_sum = |kept: &&Kept| kept.is_stored && self.stored_sum(kept) == Some(sum);
        self.all.iter().find(has_sum).map(|kept| kept.id)
    }

    /// Connects a run that was just opened to the kept one with this ID, or else to one with the same actions. Going on with it then
    /// makes no copy.
    pub fn recognize(&mut self, lab: &mut Lab, id: Option<u32>) {
        self.put_away(std::mem::take(&mut lab.replaced));
        let text = share_text(lab.timeline()).unwrap_or_default();
        let is_it = |kept: &&mut Kept| match id {
            Some(id) => kept.id == id,
            None => kept.has_actions_of(&text),
        };
        lab.keeping.given = lab.timeline().acts_in_all();
        // outside its lesson, work is only copied, so that it can still return to its step
        if let Some(kept) = self.all.iter_mut().filter(|kept| kept.origin.is_none()).find(is_it) {
            lab.keeping.id = Some(kept.id);
            kept.is_stored = false;
            self.offered.take_if(|offered| *offered == kept.id);
        }
    }
}

pub(crate) fn count_actions(text: &str) -> usize {
    text.lines().filter(|line| line.starts_with('@')).count()
}

const RUN: &str = "etcdscope-run-";
const DEMO: &str = "etcdscope-demo-";
/// Follows the text of a demo whose offer the visitor has closed.
const DECLINED: &str = "declined";
const OLD: &str = "etcdscope-run";
const OWN: &str = "etcdscope-own-run";
