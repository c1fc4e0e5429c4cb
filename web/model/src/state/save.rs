//! Decides what the browser keeps, and warns if it can't.

use super::{
    State,
    address::{Venue, link::share_text},
    guide::{Guide, reading::Answers},
    lab::Edition,
    storage::{
        device::NotStored,
        runs::{EarlierRun, Kept, Run},
        visit::{Details, LastSeen},
        work::{self, Bookmark, Work},
    },
    ui::notice::Noticed,
};
use engine::lab::script::share::BYTES_MAX;

/// What has come of the last save.
#[derive(Default)]
pub(super) struct Saved {
    /// The run on the stage, the address and the answers then.
    edition: Option<Edition>,
    fragment: String,
    answers: Option<Answers>,
    /// Why the work on a step was last refused.
    refusal: Option<NotStored>,
    /// The last warning that work may get lost.
    warning: Option<Noticed>,
}

impl State {
    /// Returns true if more has changed since the last save than the time.
    pub fn has_unsaved_changes(&self) -> bool {
        let answers = self.guide.reading().map(|reading| &reading.answers);
        self.saved.edition != Some(self.lab.edition())
            || self.saved.fragment != self.bar.fragment
            || self.saved.answers.as_ref() != answers
    }

    /// Returns true if closing the page would lose work, because a run began with the visitor's own files or the browser doesn't
    /// keep it.
    pub fn is_fleeting(&self) -> bool {
        self.own_run().timeline().has_files()
            || self.saved.warning == Some(Noticed::TooLong)
            || self.runs.all.iter().any(Kept::is_fleeting)
            || self.refused_work().is_some()
    }

    fn refused_work(&self) -> Option<NotStored> {
        // a frame can't show the warning, and mustn't hold up the page around it
        self.saved.refusal.filter(|_| {
            !self.is_embedded && self.visit.work.values().any(|work| work.answers.has_acted)
        })
    }

    /// Returns the runs that can be restored, newest first.
    pub fn earlier_runs(&self) -> Vec<EarlierRun> {
        let open = [self.lab.keeping.id, self.own_run().keeping.id];
        self.runs
            .all
            .iter()
            .filter(|kept| !open.contains(&Some(kept.id)))
            .map(Kept::entry)
            .collect()
    }

    /// Stores the visitor's runs, their work on the open step, and what a reload needs.
    pub fn save(&mut self) {
        self.keep_guided_run();
        let mut warning = None;
        for lab in self.guide.waiting_labs().into_iter().chain([&mut self.lab]) {
            if !lab.is_worth_keeping() || lab.timeline().has_files() {
                continue;
            }
            let Ok(text) = share_text(lab.timeline()) else {
                warning = Some(Noticed::TooLong);
                continue;
            };
            if text.len() > BYTES_MAX / 5 * 4 {
                warning.get_or_insert(Noticed::NearlyTooLong);
            }
            let actions = lab.timeline().acts_in_all();
            lab.keeping.id = Some(self.runs.note(Run::Text(text.into()), actions, lab.keeping));
        }
        let refusal = self.runs.store(self.own_run().keeping.id).err().or(self.refused_work());
        self.warn_once(match refusal {
            Some(_) if warning == Some(Noticed::TooLong) => warning,
            Some(NotStored::Forbidden) => Some(Noticed::NoStorage),
            Some(NotStored::Full) => Some(Noticed::NotKept),
            None => warning,
        });
        // until a reload is through, the stored visit knows better than the page
        if self.arrival.is_none() {
            self.visit.last = Some(self.last_seen());
            self.visit.store(&*self.device);
        }
        self.saved.edition = Some(self.lab.edition());
        self.saved.fragment.clone_from(&self.bar.fragment);
        self.saved.answers = self.guide.reading().map(|reading| reading.answers.clone());
    }

    /// Shows each warning only once, and only as long as it's true.
    fn warn_once(&mut self, warning: Option<Noticed>) {
        let old = std::mem::replace(&mut self.saved.warning, warning.clone());
        match warning {
            _ if warning == old => {}
            Some(warning) => self.ui.warn(warning),
            None => _ = self.ui.notice.take_if(|notice| Some(&notice.what) == old.as_ref()),
        }
    }

    fn last_seen(&self) -> LastSeen {
        let interrupted = self.guide.telling().map(|telling| &telling.back);
        let guide = self.guide.below_story();
        let lab = interrupted.and_then(|back| back.lab.as_ref()).unwrap_or(&self.lab);
        let playhead = interrupted.map_or(lab.playhead(), |back| back.playhead);
        let own = self.own_run();
        LastSeen {
            fragment: self.bar.fragment.clone(),
            place: self.place().to_string(),
            run: Bookmark::new(
                &*self.device,
                own,
                if guide.has_text() { own.playhead() } else { playhead },
                None,
            ),
            is_live: own.is_live(),
            offers_run: self.runs.offered.is_some(),
            draft: if own.timeline().has_files() { String::new() } else { self.ui.draft.clone() },
            step: guide
                .reading()
                .and_then(|reading| Work::new(&*self.device, reading, lab, playhead)),
            looked_up_from: guide.reading().and_then(|reading| reading.looked_up_from.clone()),
            in_story: interrupted
                .filter(|_| self.guide.detour().is_none())
                .map(|_| self.lab.playhead()),
            details: Details::new(&self.ui, own.timeline().has_files()),
        }
    }

    /// Keeps the run of the tour, a lesson or a rehearsal, so that the visitor finds it again at its address.
    pub(super) fn keep_guided_run(&mut self) {
        let bookmark =
            || Bookmark::new(&*self.device, &self.lab, self.lab.playhead(), self.guide.following());
        match &self.guide {
            Guide::Visitor | Guide::Story(_) => {}
            Guide::Tour { tour, .. } => {
                if let Some(bookmark) = bookmark() {
                    self.visit.stops.insert(tour.stop.number(), ((**tour).clone(), bookmark));
                }
            }
            Guide::Rehearsal { setup, .. } => {
                if let Some(bookmark) = bookmark() {
                    self.visit.rehearsals.insert(Venue::Rehearsal(*setup).to_string(), bookmark);
                }
            }
            Guide::Lesson { .. } => self.keep_work(),
        }
    }

    /// Stores the work on the open step. An untouched step has none, and a lecture leaves none behind.
    fn keep_work(&mut self) {
        let Guide::Lesson { reading, .. } = &mut self.guide else { return };
        let is_changed = std::mem::take(&mut reading.is_changed);
        if self.ui.presenting || !(is_changed || reading.is_linked || reading.stamp.is_some()) {
            return;
        }
        let name = work::name(reading);
        let stored = Work::load(&*self.device, &name);
        let continues = stored.is_some_and(|work| work.stamp == reading.stamp);
        if is_changed {
            reading.stamp = Some(self.device.random());
            reading.is_linked = false;
        }
        let Some(work) = Work::new(&*self.device, reading, &self.lab, self.lab.playhead()) else {
            return;
        };
        if reading.is_linked {
            self.visit.work.insert(name, work);
            return;
        }
        let was_refused = self.visit.work.remove(&name).is_some();
        if !continues {
            if !is_changed && !was_refused {
                return; // another tab has gone on with this step, or the reader had it forgotten
            }
            self.retire_work(&name);
        }
        if let Err(why) = work.store(&*self.device, &name) {
            self.saved.refusal = Some(why);
            self.visit.work.insert(name, work);
        }
    }
}
