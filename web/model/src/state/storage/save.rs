//! Decides what the browser keeps, and warns if it can't.

use super::{
    device::NotStored,
    runs::{DemoLabel, EarlierRun, Run, StepLabel},
    visit::{Details, LastSeen},
    work::{Bookmark, Origin, Work},
};
use crate::state::{
    State,
    address::{Activity, link::share_text},
    guide::Guide,
    lab::{Edition, Owner, composer::Composer, stand_ins::StandIns},
    learn::library::Library,
    lesson::session::{Answers, LessonSession},
    ui::notice::Noticed,
};
use account::survey::is_private;
use engine::lab::script::share::BYTES_MAX;

/// What has come of the last save.
#[derive(Default)]
pub(crate) struct Saved {
    /// The run on the stage, its composer, the address and the answers then.
    edition: Option<Edition>,
    composer: Composer,
    fragment: String,
    answers: Option<Answers>,
    /// Something else has changed since, such as a demo.
    pub has_new_edits: bool,
    /// Why the work on a step was last refused.
    pub refusal: Option<NotStored>,
    /// The last warning that work may get lost.
    warning: Option<Noticed>,
    is_warning_closed: bool,
    has_asked_for_lasting_storage: bool,
}

impl State {
    /// Returns true if more has changed since the last save than the time.
    pub fn has_unsaved_changes(&self) -> bool {
        let answers = self.guide.session().map(|session| &session.answers);
        self.saved.edition != Some(self.lab.edition())
            || self.saved.has_new_edits
            || self.saved.composer != self.lab.composer
            || self.saved.fragment != self.bar.fragment
            || self.saved.answers.as_ref() != answers
    }

    /// Returns true if closing the page would lose work, because a run is private or the browser doesn't keep it.
    pub fn is_fleeting(&self) -> bool {
        self.own_run().timeline().has_files()
            || matches!(self.saved.warning, Some(Noticed::TooLong | Noticed::SecretsNotKept))
            || self.runs.all.iter().any(|kept| {
                // a frame can't show the warning, and mustn't hold up the page around it
                kept.is_fleeting() && (!self.is_embedded || kept.text().is_none())
            })
            || self.refused_work().is_some()
    }

    fn refused_work(&self) -> Option<NotStored> {
        self.saved.refusal.filter(|_| {
            !self.is_embedded && self.visit.work.values().any(|work| work.answers.has_acted)
        })
    }

    /// Returns the runs that can be restored, newest first.
    pub fn earlier_runs(&self) -> Vec<EarlierRun> {
        let open = [self.lab.keeping.id, self.own_run().keeping.id, self.open_demo()];
        let deck = self.guide.below_story().deck();
        let earlier = self.runs.all.iter().filter(|kept| !open.contains(&Some(kept.id)));
        let entries = earlier.map(|kept| EarlierRun {
            id: kept.id,
            at: kept.at,
            actions: kept.actions,
            step: kept.origin.as_ref().map(|origin| step_label(&self.library, origin)),
            demo: kept.demo.as_ref().map(|demo| DemoLabel {
                title: demo.deck.title.clone(),
                is_other_version: deck.is_some_and(|open| open.begins_like(&demo.deck)),
            }),
        });
        entries.collect()
    }

    /// Returns the earlier run that the page offers to restore. Beside a text, that's only the
    /// reader's work on the open step, or an edited demo.
    pub fn offered_run(&self) -> Option<u32> {
        match self.guide.below_story() {
            _ if self.is_arriving() => None,
            Guide::Visitor | Guide::Story(_) => self.runs.offered,
            Guide::Lesson { session, .. } if session.is_example() && !self.ui.presenting => {
                self.runs.offered
            }
            Guide::Lesson { session, .. } if !self.ui.presenting => {
                self.offered_demo().or_else(|| self.offered_work(session))
            }
            Guide::Lesson { .. } | Guide::Rehearsal { .. } => None,
        }
    }

    /// In an article, the reader may have scrolled to a step without using its figure.
    fn offered_work(&self, open: &LessonSession) -> Option<u32> {
        let in_sight = || self.runs.offered_at(&open.nth_figure(self.figure_in_sight()?)?);
        let is_any_offered = self.runs.all.iter().any(|kept| kept.origin.is_some());
        self.runs
            .offered_at(open)
            .or_else(|| (is_any_offered && self.is_article()).then(in_sight)?)
    }

    pub(crate) fn decline_offer(&mut self) {
        let offered = self.offered_run();
        self.runs.offered = None;
        if let Some(session) = self.guide.below_story().session() {
            match session.deck.as_ref().filter(|_| self.offered_demo().is_some()) {
                Some(deck) => self.runs.withdraw_versions(deck, self.open_demo()),
                None => {
                    self.runs.withdraw_offers(|it| it.is_from(session) || Some(it.id) == offered)
                }
            }
            self.save();
        }
    }

    /// Stores the visitor's runs, their work on the open step, and what a reload needs.
    pub fn save(&mut self) {
        self.keep_guided_run();
        let mut warning = None;
        let is_off_task =
            self.guide.below_story().session().is_some_and(LessonSession::is_off_task);
        for lab in self.guide.waiting_labs().into_iter().chain([&mut self.lab]) {
            let is_with_step = lab.keeping.owner == Owner::Reader && !is_off_task;
            if !lab.is_worth_keeping() {
                continue;
            }
            if lab.has_real_messages() && lab.has_more_than_given() {
                warning = Some(Noticed::SecretsNotKept);
            }
            if is_with_step || is_private(lab.timeline()) {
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
        self.ask_for_lasting_storage();
        self.visit.refused_demos = self.runs.refused_demos();
        self.visit.refused_runs = self.runs.refused_runs();
        let is_about_demo = self.is_refusal_about_demo();
        if std::mem::take(&mut self.saved.has_new_edits) && is_about_demo {
            // each edit adds to what would be lost
            self.saved.warning = None;
        }
        self.warn_once(match refusal {
            Some(_) if is_about_demo => Some(Noticed::DemoNotKept),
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
        self.saved.composer.clone_from(&self.lab.composer);
        self.saved.fragment.clone_from(&self.bar.fragment);
        self.saved.answers = self.guide.session().map(|session| session.answers.clone());
    }

    /// Asks once, and only for work of this visit, because some browsers pass the question on to the visitor.
    fn ask_for_lasting_storage(&mut self) {
        let has_acted = self.guide.session().is_some_and(|it| it.answers.has_acted);
        let has_work = has_acted || self.runs.all.iter().any(|it| it.is_work && it.is_stored);
        if has_work && !self.is_embedded && !self.saved.has_asked_for_lasting_storage {
            self.saved.has_asked_for_lasting_storage = true;
            self.device.ask_to_persist();
        }
    }

    /// Returns true if the browser has refused the open demo, or nothing but demos.
    fn is_refusal_about_demo(&self) -> bool {
        let refused = Vec::from_iter(self.runs.all.iter().filter(|kept| kept.is_fleeting()));
        let has_only_demos = self.refused_work().is_none()
            && !refused.is_empty()
            && refused.iter().all(|kept| kept.demo.is_some());
        has_only_demos || refused.iter().any(|kept| Some(kept.id) == self.open_demo())
    }

    /// Shows a warning when it's new, and only as long as it's true.
    fn warn_once(&mut self, warning: Option<Noticed>) {
        let old = std::mem::replace(&mut self.saved.warning, warning.clone());
        match warning {
            _ if warning == old => {}
            Some(warning) => {
                self.saved.is_warning_closed = false;
                self.ui.warn(warning);
            }
            None => _ = self.ui.notice.take_if(|notice| Some(&notice.what) == old.as_ref()),
        }
    }

    /// Shows the warning again once another notice or a presentation no longer takes its place.
    pub(crate) fn repeat_warning(&mut self) {
        if self.ui.notice.is_none()
            && !self.ui.presenting
            && !self.saved.is_warning_closed
            && let Some(warning) = self.saved.warning.clone()
        {
            self.ui.warn(warning);
        }
    }

    pub(crate) fn close_notice(&mut self) {
        if let Some(notice) = self.ui.notice.take() {
            self.saved.is_warning_closed |= Some(notice.what) == self.saved.warning;
        }
    }

    fn last_seen(&self) -> LastSeen {
        let interrupted = self.guide.story_session().map(|session| &session.back);
        let guide = self.guide.below_story();
        let lab = interrupted.and_then(|back| back.lab.as_ref()).unwrap_or(&self.lab);
        let playhead = interrupted.map_or(lab.clock.playhead(lab.timeline()), |back| back.playhead);
        let own = self.own_run();
        let detour = self.guide.story_session().and_then(|session| session.detour);
        let on_stage = self.lab.clock.playhead(self.lab.timeline());
        LastSeen {
            fragment: self.bar.fragment.clone(),
            place: self.place().to_string(),
            run: Bookmark::new(
                &*self.device,
                own,
                if matches!(guide, Guide::Visitor) {
                    playhead
                } else {
                    own.clock.playhead(own.timeline())
                },
                None,
                &[],
            ),
            is_live: own.is_live(),
            offers_run: self.runs.offered.is_some(),
            draft: if is_private(own.timeline()) { String::new() } else { self.stored_draft() },
            // a reload opens the section that the reader has scrolled to
            step: guide
                .session()
                .filter(|_| self.section_elsewhere().is_none())
                .and_then(|session| Work::new(&*self.device, session, lab, playhead)),
            looked_up_from: guide.session().and_then(|session| session.looked_up_from.clone()),
            in_story: (interrupted.is_some() && detour.is_none()).then_some(on_stage),
            story_detour: detour.and_then(|done| {
                Some((Bookmark::new(&*self.device, &self.lab, on_stage, None, &[])?, done))
            }),
            is_example_playing: self.guide.is_example()
                && self.guide.detour().is_none()
                && self.is_playing(),
            details: Details::new(&self.ui, is_private(own.timeline())),
        }
    }

    fn stored_draft(&self) -> String {
        let (draft, timeline) = (self.ui.draft.text(), self.lab.timeline());
        if draft.is_empty() {
            return String::new();
        }
        let mut stand_ins = StandIns::new(timeline, &self.public_commands());
        stand_ins.write(timeline);
        stand_ins.hide_in_typed(draft)
    }

    /// Keeps the run of a lesson or a rehearsal, so that the visitor finds it again at its address.
    pub(crate) fn keep_guided_run(&mut self) {
        let bookmark = || {
            Bookmark::new(
                &*self.device,
                &self.lab,
                self.lab.clock.playhead(self.lab.timeline()),
                self.guide.story_cursor(),
                &[],
            )
        };
        match &self.guide {
            Guide::Visitor | Guide::Story(_) => {}
            Guide::Rehearsal { setup, .. } => {
                if let Some(bookmark) = bookmark() {
                    self.visit.rehearsals.insert(Activity::Rehearsal(*setup).to_string(), bookmark);
                }
            }
            Guide::Lesson { .. } => _ = self.store_work(),
        }
    }

    /// Does the same before that run leaves the stage.
    pub(crate) fn leave_guided_run(&mut self) {
        if self.guide.session().is_none() {
            self.keep_guided_run();
        } else {
            self.leave_work();
        }
    }
}

fn step_label(library: &Library, origin: &Origin) -> StepLabel {
    // the stored title may be in another language
    let lesson = library.lessons().iter().find(|lesson| lesson.name == origin.lesson);
    StepLabel {
        lesson_title: lesson.map_or(&origin.title, |lesson| &lesson.title).clone(),
        number: origin.step + 1,
        is_solved: origin.answers.reached_at.is_some() && !origin.answers.is_solved,
    }
}
