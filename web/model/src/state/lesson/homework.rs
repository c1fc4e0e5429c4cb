//! A reader's work on a step. It's stored with that step, and joins their earlier runs if something
//! takes its place. From there it can return to its step. An example's steps keep no work.

use super::session::{Answers, LessonSession};
use crate::state::{
    State,
    address::link,
    guide::Guide,
    lab::{Keeping, Owner, stand_ins::StandIns},
    storage::{
        device::Shelf,
        progress,
        runs::Run,
        work::{self, Origin, Work},
    },
};
use engine::{
    lab::lesson::Goal,
    sim::timeline::{Act, Timeline},
};
use std::borrow::Cow;

/// Why work leaves its step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Removal {
    /// Something else takes its place, so the step says so and offers to bring it back.
    Replaced,
    /// The reader has started again or moved on.
    Abandoned,
}

impl State {
    /// Stores the work on the open step. Returns false if the step doesn't keep the run on the
    /// stage: an untouched step has no work, and a lecture, a demo or an example leaves none.
    pub(crate) fn store_work(&mut self) -> bool {
        let Guide::Lesson { session, .. } = &mut self.guide else { return false };
        let is_changed = std::mem::take(&mut session.is_changed);
        let is_touched = is_changed || session.is_linked || session.stamp.is_some();
        let keeps_work = !self.ui.presenting && session.deck.is_none() && !session.is_example();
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
            &self.lab,
            self.lab.clock.playhead(self.lab.timeline()),
        ) else {
            return false;
        };
        if session.is_linked {
            // the link may take the place of own work that the browser has refused
            let own = self.visit.work.insert(name, work).filter(|old| old.stamp.is_some());
            self.add_to_runs(own, Removal::Replaced);
            return true;
        }

        let was_refused = self.visit.work.remove(&name).is_some();
        if !continues {
            if !is_changed && !was_refused {
                return true; // another tab has gone on with this step, or the reader had it forgotten
            }
            self.retire_work(&name, Removal::Replaced);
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
    pub(crate) fn stored_work(&mut self) -> Option<Work> {
        // a step that has moved has other commands, so what was done there joins the earlier runs
        for name in self.guide.session().map(work::old_names).unwrap_or_default() {
            self.retire_work(&name, Removal::Abandoned);
        }
        self.runs.load_new_work();

        let session = self.guide.session().filter(|_| !self.ui.presenting)?;
        let name = work::name(session);
        let work =
            self.visit.work.get(&name).cloned().or_else(|| Work::load(&*self.device, &name))?;
        if work.fits(session) && !session.is_example() {
            return Some(work);
        }
        self.retire_work(&name, Removal::Abandoned);
        None
    }

    /// Takes the work off its step. If it has commands of the reader, it stays among their earlier runs.
    pub(crate) fn retire_work(&mut self, name: &str, removal: Removal) {
        if self.guide.is_example() {
            return self.migrate_example(name);
        }

        let unstored = self.visit.work.remove(name);
        let stored = Work::load(&*self.device, name);
        self.device.remove(Shelf::Lasting, name);
        self.add_to_runs(unstored, removal);
        self.add_to_runs(stored, removal);
    }

    fn add_to_runs(&mut self, work: Option<Work>, removal: Removal) {
        let Some(session) = self.guide.session() else { return };
        let Some(work) = work else { return };
        if !work.fits(session) {
            return self.offer_displaced(&work, &session.without_run());
        }
        if let Some(text) = work.own_text() {
            self.keep_with_origin(Run::Text(text.into()), work.answers, removal);
        }
    }

    fn keep_with_origin(&mut self, run: Run, answers: Answers, removal: Removal) {
        let Some(session) = self.guide.session() else { return };
        let is_offered = removal == Removal::Replaced && !self.ui.presenting;
        let origin = Origin::new(session, answers, &self.visit, is_offered);
        self.runs.add_work(run, session, Some(origin));
    }

    /// Keeps the work on the open step before its run leaves the stage: with the step, or else among
    /// the earlier runs.
    pub(crate) fn leave_work(&mut self) {
        self.keep_work();
        self.leave_figure();
    }

    fn keep_work(&mut self) {
        if self.guide.is_example() {
            if self.lab.is_worth_keeping() {
                self.runs.put_aside(vec![(self.lab.timeline().clone(), self.lab.keeping)]);
            }
            self.lab.keeping = Keeping::default();
            return;
        }

        let Some(session) = self.guide.session().filter(|it| !it.is_off_task()) else { return };
        let answers = session.answers.clone();
        if !self.store_work() && self.lab.is_worth_keeping() {
            let run = Run::new(Cow::Borrowed(self.lab.timeline()), &self.public_commands());
            self.keep_with_origin(run, answers, Removal::Abandoned);
        }
        self.lab.keeping.owner = Owner::Guide;
    }

    /// If the reader's run has just been replaced, offers to bring it back with these answers.
    pub(crate) fn set_homework_aside(&mut self, answers: Answers) {
        if !self.lab.replaced.is_empty() && !self.guide.is_example() {
            let (timeline, _) = self.lab.replaced.remove(0);
            let run = Run::new(Cow::Owned(timeline), &self.public_commands());
            self.keep_with_origin(run, answers, Removal::Replaced);
        }
    }

    /// Stops offering work that is on the stage again, as it is after a detour in a new cluster.
    pub(crate) fn withdraw_offer_of_open_work(&mut self) {
        if let Some(session) = self.guide.session()
            && self.runs.offered_at(session).is_some()
            && let mut stand_ins = StandIns::new(self.lab.timeline(), &session.commands())
            && let Ok(text) = link::write(self.lab.timeline(), &mut stand_ins)
            && Work::load(&*self.device, &work::name(session))
                .is_none_or(|stored| stored.stamp == session.stamp)
        {
            self.runs.withdraw_offers(|kept| kept.is_from(session) && kept.has_actions_of(&text));
        }
    }

    /// Returns the step that a kept run comes from, with its answers then, unless it has changed.
    pub(crate) fn step_of_run(&self, id: u32) -> Option<LessonSession> {
        let origin = self.runs.get(id)?.origin.as_ref()?;
        let session = self.find_step(&origin.lesson, origin.step)?.beside(origin.side);
        let session = session.filter(|it| origin.fits(it) && !it.is_example())?;
        // the run opens paused, so the reader's next command starts the clock
        Some(LessonSession {
            answers: Answers { waits: true, ..origin.answers.clone() },
            challenge: self
                .guide
                .session()
                .filter(|open| origin.fits(open))
                .and_then(|open| open.challenge),
            ..session
        })
    }

    /// Opens a step with a kept run, which changes places with the step's work. `id` is the kept
    /// run, if the timeline has all of it.
    pub(crate) fn resume_homework(
        &mut self,
        mut session: LessonSession,
        timeline: Timeline,
        id: Option<u32>,
    ) {
        session.adopt_run(&timeline);
        let name = work::name(&session);
        self.runs.withdraw_offers(|kept| kept.is_from(&session));
        self.enter_step(LessonSession { is_changed: true, ..session });
        if !self.ui.presenting {
            self.retire_work(&name, Removal::Replaced);
        }

        self.lab.put(timeline);
        self.lab.terminals.clear();
        self.lab.recall();
        self.lab.keeping.owner = Owner::Reader;
        self.show_viewpoint(None);

        let is_stored = self.store_work() && !self.visit.work.contains_key(&name);
        if is_stored && let Some(id) = id {
            self.runs.remove(id);
        }
    }

    /// Returns the actions that have led to the open task.
    pub(crate) fn start_of_task(&self) -> Vec<Act> {
        let Some(session) = self.guide.session().filter(|it| it.step().goal.is_some()) else {
            return Vec::new();
        };
        let acts = self.lab.timeline().acts().iter();
        acts.take_while(|act| act.moment <= session.answers.since).cloned().collect()
    }

    /// Begins a detour if the reader has gone back and acted before the task's start. Otherwise
    /// they could win by undoing its fault.
    pub(crate) fn leave_task_with_other_start(&mut self, before: &[Act]) {
        // `note_new_cluster` takes care of a new cluster
        if !self.lab.has_new_cluster
            && self.start_of_task() != before
            && let Guide::Lesson { session, .. } = &mut self.guide
        {
            session.answers.detour = Some(0);
        }
    }

    /// Handles a cluster that the reader has started. In a task that doesn't ask for one, it's a
    /// detour, and the step keeps the work from before.
    pub(crate) fn note_new_cluster(&mut self) {
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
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
        self.set_homework_aside(before);
    }
}
