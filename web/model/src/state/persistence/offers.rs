//! The earlier runs, and which of them the page offers to restore.

use super::Storage;
use crate::state::{
    address::link,
    guide::Guide,
    lab::{has_given_put, stand_ins::StandIns},
    learn::library::Library,
    lesson::session::LessonSession,
    stage::Stage,
    storage::{
        runs::{DemoLabel, EarlierRun, StepLabel},
        work::{self, Origin, Work},
    },
};

impl Storage {
    /// Returns the runs that can be restored, newest first.
    pub fn earlier_runs(&self, stage: &Stage, library: &Library) -> Vec<EarlierRun> {
        let open = [stage.lab.keeping.id, stage.own_run().keeping.id, self.open_demo(stage)];
        let deck = stage.guide.below_story().deck();
        let earlier = self.runs.all.iter().filter(|kept| !open.contains(&Some(kept.id)));
        let entries = earlier.map(|kept| EarlierRun {
            id: kept.id,
            at: kept.at,
            actions: kept.actions
                - usize::from(kept.text().is_some_and(|text| has_given_put(text))),
            step: kept.origin.as_ref().map(|origin| step_label(library, origin)),
            demo: kept.demo.as_ref().map(|demo| DemoLabel {
                title: demo.deck.title.clone(),
                is_other_version: deck.is_some_and(|open| open.begins_like(&demo.deck)),
            }),
        });
        entries.collect()
    }

    /// Returns the earlier run that the page offers to restore. Beside a text, that's only the
    /// reader's work on the open step, or an edited demo.
    pub fn offered_run(&self, stage: &Stage) -> Option<u32> {
        match stage.guide.below_story() {
            _ if stage.is_navigating() => None,
            Guide::Visitor | Guide::Story(_) => self.runs.offered,
            Guide::Lesson { session, .. } if session.is_example() && !stage.ui.presenting => {
                self.runs.offered
            }
            Guide::Lesson { session, .. } if !stage.ui.presenting => {
                self.offered_demo(stage).or_else(|| self.offered_work(stage, session))
            }
            Guide::Lesson { .. } | Guide::Rehearsal { .. } => None,
        }
    }

    /// In an article, the reader may have scrolled to a step without using its figure.
    fn offered_work(&self, stage: &Stage, open: &LessonSession) -> Option<u32> {
        let in_sight = || self.runs.offered_at(&open.nth_figure(stage.figure_in_sight()?)?);
        let is_any_offered = self.runs.all.iter().any(|kept| kept.origin.is_some());
        self.runs
            .offered_at(open)
            .or_else(|| (is_any_offered && stage.is_article()).then(in_sight)?)
    }

    /// Returns the demo to offer beside the open one: another version of it, or else the demo that
    /// it has replaced in the editor.
    fn offered_demo(&self, stage: &Stage) -> Option<u32> {
        let deck = stage.guide.below_story().deck().filter(|_| !stage.ui.is_embedded)?;
        let open = self.open_demo(stage);
        let others = || self.runs.demos().filter(|(id, _)| Some(*id) != open);

        let version = others().find(|(_, it)| it.is_offered && deck.begins_like(&it.deck));
        let replaced =
            others().find(|(id, _)| stage.is_editing() && self.runs.offered == Some(*id));
        version.or(replaced).map(|(id, _)| id)
    }

    pub(crate) fn decline_offer(&mut self, stage: &Stage) {
        let offered = self.offered_run(stage);
        self.runs.offered = None;
        if let Some(session) = stage.guide.below_story().session() {
            match session.deck.as_ref().filter(|_| self.offered_demo(stage).is_some()) {
                Some(deck) => self.runs.withdraw_versions(deck, self.open_demo(stage)),
                None => {
                    self.runs.withdraw_offers(|it| it.is_from(session) || Some(it.id) == offered)
                }
            }
        }
    }

    /// Offers the way back to the open demo, which is about to leave the stage.
    pub(crate) fn offer_open_demo(&mut self, stage: &Stage) {
        self.runs.offered = self.open_demo(stage).or(self.runs.offered);
    }

    /// Stops offering work that is on the stage again, as it is after a detour in a new cluster.
    pub(crate) fn withdraw_offer_of_open_work(&mut self, stage: &Stage) {
        if let Some(session) = stage.guide.session()
            && self.runs.offered_at(session).is_some()
            && let mut stand_ins = StandIns::new(stage.lab.timeline(), &session.commands())
            && let Ok(text) = link::write(stage.lab.timeline(), &mut stand_ins)
            && Work::load(&*self.device, &work::name(session))
                .is_none_or(|stored| stored.stamp == session.stamp)
        {
            self.runs.withdraw_offers(|kept| kept.is_from(session) && kept.has_actions_of(&text));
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
