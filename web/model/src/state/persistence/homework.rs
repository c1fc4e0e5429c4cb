//! A reader's work on a step. It's stored with that step, and joins their earlier runs if something
//! takes its place. From there it can return to its step. An example's steps keep no work.

use super::Storage;
use crate::state::{
    guide::Guide,
    lab::{Keeping, Owner},
    lesson::session::Answers,
    stage::Stage,
    storage::{
        device::Shelf,
        progress,
        runs::Run,
        work::{self, Origin, Work},
    },
};
use engine::lab::lesson::Goal;
use std::borrow::Cow;

/// Why work leaves its step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Removal {
    /// Something else takes its place, so the step says so and offers to bring it back.
    Replaced,
    /// The reader has started again or moved on.
    Abandoned,
}

impl Storage {
    /// Stores the work on the open step. Returns false if the step doesn't keep the run on the
    /// stage: an untouched step has no work, and a lecture, a demo or an example leaves none.
    pub(crate) fn store_work(&mut self, stage: &mut Stage) -> bool {
        let Guide::Lesson { session, .. } = &mut stage.guide else { return false };
        let is_changed = std::mem::take(&mut session.is_changed);
        let is_touched = is_changed || session.is_linked || session.stamp.is_some();
        let keeps_work = !stage.ui.presenting && session.deck.is_none() && !session.is_example();
        if !keeps_work || session.is_off_task() || !is_touched {
            return false;
        }

        let name = work::name(session);
        let stored = Work::load(&*self.device, &name);
        let continues = stored.is_some_and(|work| work.stamp == session.stamp);
        if is_changed {
            session.stamp = Some(self.device.random());
            session.is_linked = false;
        }
        let Some(work) = Work::new(
            &*self.device,
            session,
            &stage.lab,
            stage.lab.clock.playhead(stage.lab.timeline()),
        ) else {
            return false;
        };
        if session.is_linked {
            // the link may take the place of own work that the browser has refused
            let own = self.visit.work.insert(name, work).filter(|old| old.stamp.is_some());
            self.add_to_runs(stage, own, Removal::Replaced);
            return true;
        }

        let was_refused = self.visit.work.remove(&name).is_some();
        if !continues {
            if !is_changed && !was_refused {
                return true; // another tab has gone on with this step, or the reader had it forgotten
            }
            self.retire_work(stage, &name, Removal::Replaced);
        }
        if work.answers.reached_at.is_some() {
            progress::end_migration(&*self.device);
        }
        if let Err(why) = work.store(&*self.device, &name) {
            self.saved.refusal = Some(why);
            self.visit.work.insert(name, work);
        }
        true
    }

    /// Returns the work that the reader has left at the open step. A lecture always finds its steps untouched.
    pub(crate) fn stored_work(&mut self, stage: &Stage) -> Option<Work> {
        // a step that has moved has other commands, so what was done there joins the earlier runs
        for name in stage.guide.session().map(work::old_names).unwrap_or_default() {
            self.retire_work(stage, &name, Removal::Abandoned);
        }
        self.runs.load_new_work();

        let session = stage.guide.session().filter(|_| !stage.ui.presenting)?;
        let name = work::name(session);
        let work =
            self.visit.work.get(&name).cloned().or_else(|| Work::load(&*self.device, &name))?;
        if work.fits(session) && !session.is_example() {
            return Some(work);
        }
        self.retire_work(stage, &name, Removal::Abandoned);
        None
    }

    /// Takes the work off its step. If it has commands of the reader, it stays among their earlier runs.
    pub(crate) fn retire_work(&mut self, stage: &Stage, name: &str, removal: Removal) {
        if stage.guide.is_example() {
            return self.migrate_example(name);
        }

        let unstored = self.visit.work.remove(name);
        let stored = Work::load(&*self.device, name);
        self.device.remove(Shelf::Lasting, name);
        self.add_to_runs(stage, unstored, removal);
        self.add_to_runs(stage, stored, removal);
    }

    fn add_to_runs(&mut self, stage: &Stage, work: Option<Work>, removal: Removal) {
        let Some(session) = stage.guide.session() else { return };
        let Some(work) = work else { return };
        if !work.fits(session) {
            return self.offer_displaced(&work, &session.without_run());
        }
        if let Some(text) = work.own_text() {
            self.keep_with_origin(stage, Run::Text(text.into()), work.answers, removal);
        }
    }

    fn keep_with_origin(&mut self, stage: &Stage, run: Run, answers: Answers, removal: Removal) {
        let Some(session) = stage.guide.session() else { return };
        let is_offered = removal == Removal::Replaced && !stage.ui.presenting;
        let origin = Origin::new(session, answers, &self.visit, is_offered);
        self.runs.add_work(run, session, Some(origin));
    }

    /// Keeps the work on the open step before its run leaves the stage: with the step, or else among
    /// the earlier runs.
    pub(crate) fn leave_work(&mut self, stage: &mut Stage) {
        self.keep_work(stage);
        self.leave_figure(stage);
    }

    fn keep_work(&mut self, stage: &mut Stage) {
        if stage.guide.is_example() {
            if stage.lab.is_worth_keeping() {
                self.runs.put_aside(vec![(stage.lab.timeline().clone(), stage.lab.keeping)]);
            }
            stage.lab.keeping = Keeping::default();
            return;
        }

        let Some(session) = stage.guide.session().filter(|it| !it.is_off_task()) else { return };
        let answers = session.answers.clone();
        if !self.store_work(stage) && stage.lab.is_worth_keeping() {
            let run = Run::new(Cow::Borrowed(stage.lab.timeline()), &stage.guide.public_commands());
            self.keep_with_origin(stage, run, answers, Removal::Abandoned);
        }
        stage.lab.keeping.owner = Owner::Guide;
    }

    /// Remembers the figure in use before it leaves the stage.
    fn leave_figure(&mut self, stage: &mut Stage) {
        let Some(session) = stage.guide.session().filter(|_| stage.is_article()) else { return };
        let mut playhead = stage.lab.clock.playhead(stage.lab.timeline());
        playhead.playing = false;
        if let Some(work) = Work::new(&*self.device, session, &stage.lab, playhead) {
            stage.article.left.insert(session.figure_index(), work);
        }
    }

    /// If the reader's run has just been replaced, offers to bring it back with these answers.
    pub(crate) fn set_homework_aside(&mut self, stage: &mut Stage, answers: Answers) {
        if !stage.lab.replaced.is_empty() && !stage.guide.is_example() {
            let (timeline, _) = stage.lab.replaced.remove(0);
            let run = Run::new(Cow::Owned(timeline), &stage.guide.public_commands());
            self.keep_with_origin(stage, run, answers, Removal::Replaced);
        }
    }

    /// Handles a cluster that the reader has started. In a task that doesn't ask for one, it's a
    /// detour, and the step keeps the work from before.
    pub(crate) fn note_new_cluster(&mut self, stage: &mut Stage) {
        let Guide::Lesson { session, .. } = &mut stage.guide else { return };
        if session.is_off_task() {
            return;
        }

        let before = session.answers.clone();
        session.begin_detour();
        match session.step().goal.as_ref().map(Goal::needs_new_cluster) {
            Some(true) => session.answers.since = 0,
            Some(false) => session.answers.detour = Some(0),
            None => {}
        }
        self.set_homework_aside(stage, before);
    }
}
