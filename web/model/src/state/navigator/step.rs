//! Finds a step of a lesson file, and opens it: untouched, with the reader's work, or with a link's run.

use super::Navigator;
use crate::state::{
    address::{Activity, Address, OWN, Place, StoryStep, TWO_MINUTES},
    guide::Guide,
    lab::{Owner, composer::Composer},
    lesson::{
        figure::FigureRun,
        session::{Answers, LessonSession, Phase},
    },
    persistence::homework::Removal,
    stage::navigation::{Cause, Navigation},
    storage::{
        progress::{self, Progress},
        work::{self, Work, name_in_address},
    },
    story::{cursor::StoryCursor, stories::Plot},
    ui::notice::Noticed,
};
use engine::{
    base::Time,
    lab::lesson::{View, course::CHALLENGES},
    sim::timeline::Timeline,
};
use figures::gesture::Verb;

impl Navigator<'_> {
    /// Returns the step with this address.
    pub(crate) fn find_step(&self, name: &str, step: usize) -> Option<LessonSession> {
        // the lesson may have had more steps when the link was made
        if name == OWN {
            let own = self.storage.visit.own_lesson.as_ref()?;
            let first = LessonSession::of_file(&own.name, &own.text).ok()?;
            return Some(first.at(step.min(first.lesson.steps.len() - 1)));
        }
        let (lesson, step) = self.library.find(name, step)?;
        let step = step.min(lesson.steps.len() - 1);
        self.library.open(lesson, step)
    }

    /// Returns one of that step's figures. If the lesson has lost it, that's the step's own.
    pub(crate) fn find_figure(
        &self,
        name: &str,
        step: usize,
        side: usize,
    ) -> Option<LessonSession> {
        let own = self.find_step(name, step)?;
        Some(own.beside(side).unwrap_or(own))
    }

    /// Returns the step that a kept run comes from, with its answers then, unless it has changed.
    pub(crate) fn step_of_run(&self, id: u32) -> Option<LessonSession> {
        let origin = self.storage.runs.get(id)?.origin.as_ref()?;
        let session = self.find_step(&origin.lesson, origin.step)?.beside(origin.side);
        let session = session.filter(|it| origin.fits(it) && !it.is_example())?;
        // the run opens paused, so the reader's next command starts the clock
        Some(LessonSession {
            answers: Answers { waits: true, ..origin.answers.clone() },
            challenge: self
                .stage
                .guide
                .session()
                .filter(|open| origin.fits(open))
                .and_then(|open| open.challenge),
            ..session
        })
    }

    /// Opens a figure now, or else once the lessons have arrived.
    pub(crate) fn open_figure(&mut self, name: String, step: usize, side: usize) {
        match self.find_figure(&name, step, side) {
            Some(session) => self.open_step(session, None),
            None => self.visit_figure(name, step, side),
        }
    }

    /// Goes to a figure as a link does, which waits for the lessons.
    pub(crate) fn visit_figure(&mut self, name: String, step: usize, side: usize) {
        let activity = Activity::Lesson { name, step };
        let place =
            Place { activity, side, is_presenting: self.stage.ui.presenting, ..Place::default() };
        let address = Address { place, ..Address::default() };
        self.stage.ui.dialog = None;
        self.begin_navigation(Navigation {
            needs_entry: true,
            ..Navigation::new(address, None, Cause::History)
        });
    }

    /// Opens the figure after this one, or else the first.
    pub(crate) fn open_next_figure(&mut self) {
        if let Some(session) = self.stage.guide.session() {
            let next = session.next_figure().unwrap_or_else(|| session.at(0));
            self.open_step(next, None);
        }
    }

    /// Opens a step as it was `before_reload`, or with the reader's work on it, or else untouched.
    /// An example's step has no stored work.
    pub(crate) fn open_step(&mut self, session: LessonSession, before_reload: Option<Work>) {
        // the next step may continue with the cluster of a solved task
        if let Some(open) = self.stage.guide.session() {
            open.skip_replay(&mut self.stage.lab);
        }

        let is_figure = self.stage.shows_as_section(&session);
        let left = if is_figure { self.stage.article.take_figure(&session) } else { None };
        let before_reload = before_reload.or(left);
        let lesson = session.lesson.clone();
        let before = self.enter_step(session);
        if before.as_ref().is_none_or(|before| before.lesson.name != lesson.name) {
            self.storage.recover_displaced_work(self.stage);
        }
        let stored = self.storage.stored_work(self.stage);
        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return };
        let lab = &mut self.stage.lab;
        // a clip begins again, unless its cluster has gone on
        let plays = session.plays();
        let mut kept = before_reload
            .iter()
            .chain(&stored)
            .filter(|work| !plays || work.answers.has_acted || work.answers.plan.is_some());
        let resumed = kept.find(|work| work.resume(session, lab));
        if resumed.is_none() {
            if !is_figure && before.is_some_and(|before| before.hands_over_to(session)) {
                session.answers.since = lab.timeline().cursor();
                lab.play();
            } else {
                session.set_up(lab);
            }
            if let Some(work) = before_reload.iter().chain(&stored).find(|work| work.fits(session))
            {
                session.answers.guess = work.answers.guess;
                session.stamp = work.stamp;
            }
        }
        session.show(&mut self.stage.ui);
        if let Some(work) = resumed.filter(|_| self.stage.guide.is_example()) {
            self.storage.resume_guest_run(self.stage, &work.bookmark);
        }
        self.storage.withdraw_offer_of_open_work(self.stage);
        if !self.stage.is_editing() {
            self.play_clip();
        }
        let has_button = self.stage.guide.session().is_some_and(|it| it.figure().button.is_some());
        let keeps_playhead = is_figure || has_button || self.stage.guide.is_example();
        if let Some(work) = before_reload.filter(|it| keeps_playhead || it.answers.has_played) {
            self.resume_clip(&work);
        }
    }

    /// Goes to where the open step's commands had played to.
    fn resume_clip(&mut self, work: &Work) {
        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return };
        let Some(clip) = session.open_clip() else { return };
        session.answers.has_played = work.answers.has_played;

        let playhead = work.bookmark.playhead;
        // the clock may have run past the end of the step's commands
        if playhead.moment > self.stage.lab.timeline().head() {
            self.stage.lab.record_until(Time(playhead.time_us));
        }
        self.stage.lab.return_to(playhead);
        self.stage.autoplay.is_paused = !playhead.playing && session.is_example();
        if playhead.playing {
            clip.play(&mut self.stage.lab);
        }
    }

    /// Opens a step beside the run that came with it in a link. Today's goal judges that run.
    pub(crate) fn open_linked_step(
        &mut self,
        session: LessonSession,
        timeline: Timeline,
        address: &Address,
    ) {
        self.enter_step(session);
        let since = address.since.unwrap_or(timeline.cursor());
        // a student who opens the link to their homework again wants to go on with it
        let is_untouched = timeline.acts_in_all() == timeline.acts().len()
            && timeline.acts().last().is_none_or(|act| act.moment <= since);
        let begun = self.storage.stored_work(self.stage).filter(|work| {
            is_untouched
                && work.stamp.is_some()
                && work.answers.has_acted
                && work.answers.since == since
        });
        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return };
        let lab = &mut self.stage.lab;
        if session.step().goal.is_some() && begun.is_some_and(|work| work.resume(session, lab)) {
            self.stage.ui.inform(Noticed::WorkIsBack);
        } else {
            session.answers.since = since;
            session.answers.reached_at = address.reached_at;
            session.adopt_run(&timeline);
            lab.put(timeline);
            lab.keeping.owner = Owner::Guide;
            lab.recall();
            session.is_linked = true;
            session.answers.is_solved = address.is_solved;
            // go to the moment of success, because later actions may have undone it
            if let Some(moment) = session.answers.reached_at.or(address.reached_at) {
                lab.seek(moment);
            }
            if let Some(StoryStep { plot: Plot::Recorded(began), step }) = address.lesson_story {
                session.story_cursor = StoryCursor::at(began, step + 1, lab);
            }
        }
        session.show(&mut self.stage.ui);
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
        self.storage.runs.withdraw_offers(|kept| kept.is_from(&session));
        self.enter_step(LessonSession { is_changed: true, ..session });
        if !self.stage.ui.presenting {
            self.storage.retire_work(self.stage, &name, Removal::Replaced);
        }

        self.stage.lab.put(timeline);
        self.stage.lab.terminals.clear();
        self.stage.lab.recall();
        self.stage.lab.keeping.owner = Owner::Reader;
        self.stage.show_viewpoint(None);

        let is_stored =
            self.storage.store_work(self.stage) && !self.storage.visit.work.contains_key(&name);
        if is_stored && let Some(id) = id {
            self.storage.runs.remove(id);
        }
    }

    /// Puts a step in charge, still without its cluster. Returns the step that was open before.
    fn enter_step(&mut self, mut next: LessonSession) -> Option<LessonSession> {
        self.stage.cancel_navigation();
        self.leave_story();
        self.storage.leave_guided_run(self.stage);
        self.stage.ui.dialog = None;
        self.leave_learn();
        self.library.term = None;
        self.library.load(); // the glossary explains the terms of a teacher's lesson, too
        if next.is_ours && next.lesson.name == TWO_MINUTES {
            self.library.progress.note_introduction(&*self.storage.device);
        }
        self.note_progress(&next);
        if next.is_section() {
            self.stage.article.jump_to(&next);
            self.stage.article.take_figure(&next);
        }
        let Guide::Lesson { session, .. } = &mut self.stage.guide else {
            let home = self.leave_home();
            self.stage.guide = Guide::Lesson { session: Box::new(next), home };
            return None;
        };
        if next.is_looked_up() {
            let here = match session.challenge {
                Some(challenge) => (CHALLENGES.into(), challenge),
                None => (name_in_address(session).to_string(), session.step),
            };
            let from = session.looked_up_from.take().unwrap_or(here);
            next.looked_up_from = (from.0 != next.lesson.name).then_some(from);
        }
        Some(std::mem::replace(session, next))
    }

    pub(crate) fn start_step_again(&mut self) {
        self.storage.leave_guided_run(self.stage);
        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return };
        let name = work::name(session);
        let looked_up_from = session.looked_up_from.take();
        **session = LessonSession { looked_up_from, ..session.untouched() };
        session.set_up(&mut self.stage.lab);
        session.show(&mut self.stage.ui);
        self.stage.article.take_figure(session);
        self.library.term = None;
        if !self.stage.ui.presenting {
            self.storage.retire_work(self.stage, &name, Removal::Abandoned);
        }
    }

    /// Plays the open step, unless it waits for its button.
    pub(crate) fn play_clip(&mut self) {
        match self.stage.guide.clip() {
            _ if self.stage.is_article() => self.hold_figure(),
            Some(clip)
                if self
                    .stage
                    .guide
                    .session()
                    .is_some_and(|it| it.phase() == Phase::BeforeTrouble) =>
            {
                clip.rewind(&mut self.stage.lab)
            }
            Some(clip) => clip.play(&mut self.stage.lab),
            None => {}
        }
    }

    /// Stops a figure that has just opened, because it waits for its button or for the reader's first command.
    fn hold_figure(&mut self) {
        self.stage.lab.clock.stop_beats();
        let Some(session) = self.stage.guide.session() else { return };
        if let Some(clip) = session.open_clip() {
            return clip.rewind(&mut self.stage.lab);
        }
        if let Some(end) = self.stage.lab.clock.excerpt_end() {
            self.stage.lab.seek(end);
        }
        if session.figure_run() == Some(FigureRun::Own) {
            self.stage.lab.stop_here();
        }

        self.keep_up();
        self.prepare_task();
    }

    /// Puts the first request that an untouched task needs into the composer.
    fn prepare_task(&mut self) {
        let Some(session) = self.stage.guide.session().filter(|it| !it.answers.has_acted) else {
            return;
        };
        let Some(&verb) = session.needed_verbs().first() else { return };

        let is_write = matches!(verb, Verb::Put | Verb::Txn);
        let write =
            if is_write { self.stage.prompt().wanted_writes().into_iter().next() } else { None };
        let (key, value) = write.unzip();
        // a store alone only shows what happens at its own member
        let member = if session.shows(View::Store) {
            session.viewpoint().member
        } else {
            self.stage.lab.composer.member
        };
        self.stage.lab.composer =
            Composer { key, value, member, ..self.stage.lab.composer.with_verb(verb) };
    }

    pub(crate) fn note_progress(&mut self, session: &LessonSession) {
        if !session.is_ours || !session.is_in_course() || session.challenge.is_some() {
            return;
        }
        if session.step < session.end() {
            progress::reach(&*self.storage.device, &session.lesson.name, session.step);
        } else {
            progress::finish(&*self.storage.device, &session.lesson.name);
        }
        self.library.progress = Progress::load(&*self.storage.device);
    }
}
