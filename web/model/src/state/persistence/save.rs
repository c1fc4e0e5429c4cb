//! Decides what the browser keeps, and warns if it can't.

use super::Storage;
use crate::state::{
    address::link::share_text,
    guide::Guide,
    lab::{Edition, Owner, composer::Composer, stand_ins::StandIns},
    lesson::session::{Answers, LessonSession},
    stage::Stage,
    storage::{
        device::NotStored,
        runs::Run,
        visit::{Details, LastSeen},
        work::{Bookmark, Work},
    },
    ui::notice::Noticed,
};
use account::survey::is_private;
use engine::lab::script::share::BYTES_MAX;

/// What has come of the last save.
#[derive(Default)]
pub(super) struct Saved {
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

impl Storage {
    /// Returns true if more has changed since the last save than the time.
    pub fn has_unsaved_changes(&self, stage: &Stage, fragment: &str) -> bool {
        let answers = stage.guide.session().map(|session| &session.answers);
        self.saved.edition != Some(stage.lab.edition())
            || self.saved.has_new_edits
            || self.saved.composer != stage.lab.composer
            || self.saved.fragment != fragment
            || self.saved.answers.as_ref() != answers
    }

    /// Returns true if closing the page would lose work, because a run is private or the browser doesn't keep it.
    pub fn is_fleeting(&self, stage: &Stage) -> bool {
        stage.own_run().timeline().has_files()
            || matches!(self.saved.warning, Some(Noticed::TooLong | Noticed::SecretsNotKept))
            || self.runs.all.iter().any(|kept| {
                // a frame can't show the warning, and mustn't hold up the page around it
                kept.is_fleeting() && (!stage.ui.is_embedded || kept.text().is_none())
            })
            || self.refused_work(stage).is_some()
    }

    fn refused_work(&self, stage: &Stage) -> Option<NotStored> {
        self.saved.refusal.filter(|_| {
            !stage.ui.is_embedded && self.visit.work.values().any(|work| work.answers.has_acted)
        })
    }

    /// Stores the visitor's runs, their work on the open step, and what a reload needs.
    pub fn save(&mut self, stage: &mut Stage, fragment: &str) {
        self.keep_guided_run(stage);
        let mut warning = None;
        let is_off_task =
            stage.guide.below_story().session().is_some_and(LessonSession::is_off_task);
        for lab in stage.guide.waiting_labs().into_iter().chain([&mut stage.lab]) {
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
        let refusal =
            self.runs.store(stage.own_run().keeping.id).err().or(self.refused_work(stage));
        self.ask_for_lasting_storage(stage);
        self.visit.refused_demos = self.runs.refused_demos();
        self.visit.refused_runs = self.runs.refused_runs();
        let is_about_demo = self.is_refusal_about_demo(stage);
        if std::mem::take(&mut self.saved.has_new_edits) && is_about_demo {
            // each edit adds to what would be lost
            self.saved.warning = None;
        }
        self.warn_once(
            stage,
            match refusal {
                Some(_) if is_about_demo => Some(Noticed::DemoNotKept),
                Some(_) if warning == Some(Noticed::TooLong) => warning,
                Some(NotStored::Forbidden) => Some(Noticed::NoStorage),
                Some(NotStored::Full) => Some(Noticed::NotKept),
                None => warning,
            },
        );
        // until a reload is through, the stored visit knows better than the page
        if !stage.is_navigating() {
            self.visit.last = Some(self.last_seen(stage, fragment));
            self.visit.is_editing = stage.wants_editor;
            self.visit.store(&*self.device);
        }
        self.saved.edition = Some(stage.lab.edition());
        self.saved.composer.clone_from(&stage.lab.composer);
        fragment.clone_into(&mut self.saved.fragment);
        self.saved.answers = stage.guide.session().map(|session| session.answers.clone());
    }

    /// Asks once, and only for work of this visit, because some browsers pass the question on to the visitor.
    fn ask_for_lasting_storage(&mut self, stage: &Stage) {
        let has_acted = stage.guide.session().is_some_and(|it| it.answers.has_acted);
        let has_work = has_acted || self.runs.all.iter().any(|it| it.is_work && it.is_stored);
        if has_work && !stage.ui.is_embedded && !self.saved.has_asked_for_lasting_storage {
            self.saved.has_asked_for_lasting_storage = true;
            self.device.ask_to_persist();
        }
    }

    /// Returns true if the browser has refused the open demo, or nothing but demos.
    fn is_refusal_about_demo(&self, stage: &Stage) -> bool {
        let refused = Vec::from_iter(self.runs.all.iter().filter(|kept| kept.is_fleeting()));
        let has_only_demos = self.refused_work(stage).is_none()
            && !refused.is_empty()
            && refused.iter().all(|kept| kept.demo.is_some());
        has_only_demos || refused.iter().any(|kept| Some(kept.id) == self.open_demo(stage))
    }

    /// Shows a warning when it's new, and only as long as it's true.
    fn warn_once(&mut self, stage: &mut Stage, warning: Option<Noticed>) {
        let old = std::mem::replace(&mut self.saved.warning, warning.clone());
        match warning {
            _ if warning == old => {}
            Some(warning) => {
                self.saved.is_warning_closed = false;
                stage.ui.warn(warning);
            }
            None => _ = stage.ui.notice.take_if(|notice| Some(&notice.what) == old.as_ref()),
        }
    }

    /// Shows the warning again once another notice or a presentation no longer takes its place.
    pub(crate) fn repeat_warning(&mut self, stage: &mut Stage) {
        if stage.ui.notice.is_none()
            && !stage.ui.presenting
            && !self.saved.is_warning_closed
            && let Some(warning) = self.saved.warning.clone()
        {
            stage.ui.warn(warning);
        }
    }

    pub(crate) fn close_notice(&mut self, stage: &mut Stage) {
        if let Some(notice) = stage.ui.notice.take() {
            self.saved.is_warning_closed |= Some(notice.what) == self.saved.warning;
        }
    }

    /// Closes the notice, and gives up the place that it's about.
    pub(crate) fn dismiss(&mut self, stage: &mut Stage) {
        stage.cancel_navigation();
        self.close_notice(stage);
    }

    fn last_seen(&self, stage: &Stage, fragment: &str) -> LastSeen {
        let interrupted = stage.guide.story_session().map(|session| &session.back);
        let guide = stage.guide.below_story();
        let lab = interrupted.and_then(|back| back.lab.as_ref()).unwrap_or(&stage.lab);
        let playhead = interrupted.map_or(lab.clock.playhead(lab.timeline()), |back| back.playhead);
        let own = stage.own_run();
        let detour = stage.guide.story_session().and_then(|session| session.detour);
        let on_stage = stage.lab.clock.playhead(stage.lab.timeline());
        LastSeen {
            fragment: fragment.into(),
            place: stage.place().to_string(),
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
            draft: if is_private(own.timeline()) {
                String::new()
            } else {
                self.stored_draft(stage)
            },
            // a reload opens the section that the reader has scrolled to
            step: guide
                .session()
                .filter(|_| stage.section_elsewhere().is_none())
                .and_then(|session| Work::new(&*self.device, session, lab, playhead)),
            looked_up_from: guide.session().and_then(|session| session.looked_up_from.clone()),
            in_story: (interrupted.is_some() && detour.is_none()).then_some(on_stage),
            story_detour: detour.and_then(|done| {
                Some((Bookmark::new(&*self.device, &stage.lab, on_stage, None, &[])?, done))
            }),
            is_example_playing: stage.guide.is_example()
                && stage.guide.detour().is_none()
                && stage.is_playing(),
            details: Details::new(&stage.ui, is_private(own.timeline())),
        }
    }

    fn stored_draft(&self, stage: &Stage) -> String {
        let (draft, timeline) = (stage.ui.draft.text(), stage.lab.timeline());
        if draft.is_empty() {
            return String::new();
        }
        let mut stand_ins = StandIns::new(timeline, &stage.guide.public_commands());
        stand_ins.write(timeline);
        stand_ins.hide_in_typed(draft)
    }
}
