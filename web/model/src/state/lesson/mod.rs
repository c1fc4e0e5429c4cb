//! A reader's way through the lessons, from step to step and with the work that they've left at each.

pub mod article;
pub(super) mod autoplay;
pub mod clip;
mod detour;
mod displaced;
pub mod figure;
mod homework;
mod knob;
mod narrated;
pub mod question;
pub mod session;
mod shot;
mod side;
pub mod task;
mod tour;

use super::{
    State,
    address::{Address, OWN, StoryStep, TWO_MINUTES, lesson_file::LessonFile},
    guide::Guide,
    lab::Owner,
    learn::library,
    msg::LessonMsg,
    storage::work::{self, Work, name_in_address},
    story::{cursor::StoryCursor, stories::Plot},
    ui::{learn::LearnPage, notice::Noticed},
};
use account::survey::foremost;
use engine::{
    base::{Bytes, Time, pasted::decode_whole},
    lab::lesson::course::{CHALLENGES, LECTURE},
    sim::timeline::Timeline,
};
use figures::gesture::Verb;
use homework::Removal;
use session::{LessonSession, Phase};
use std::rc::Rc;

impl State {
    /// Returns the step whose text the page has. Only the views of lessons, challenges, demos and slides may ask.
    pub fn lesson_session(&self) -> Option<&LessonSession> {
        self.guide.lesson()
    }

    /// The same for any file, also for an example, and even while a story interrupts it.
    pub fn file_session(&self) -> Option<&LessonSession> {
        self.guide.below_story().session()
    }

    /// Returns the title of the lesson or the example on the screen.
    pub fn open_title(&self) -> Option<&str> {
        self.file_session().filter(|_| self.ui.learn.is_none()).map(|it| &*it.lesson.title)
    }

    /// Returns the commands of the open file. Their passwords are no secret.
    pub fn public_commands(&self) -> Vec<&str> {
        self.guide.session().map(LessonSession::commands).unwrap_or_default()
    }

    /// Returns the lesson that the browser prints. *For teachers* prints the notes for the lecture.
    pub fn printed_lesson(&self) -> Option<LessonSession> {
        if self.ui.learn == Some(LearnPage::Teachers) {
            return self.library.open(self.library.named(LECTURE)?.clone(), 0);
        }
        self.lesson_session().cloned()
    }

    /// Returns true if a demo is open, even behind a story.
    pub fn has_demo(&self) -> bool {
        self.guide.below_story().deck().is_some()
    }

    /// Returns the keys and values that the open task still asks for.
    pub fn wanted_writes(&self) -> Vec<(Bytes, Bytes)> {
        let wanted = self.guide.lesson().into_iter().flat_map(LessonSession::wanted_writes);
        let open = wanted.map(|(key, value)| (Bytes::from(key), Bytes::from(value)));
        let store = foremost(self.lab.timeline().world()).map(|server| server.store());
        let stored =
            |key: &Bytes| Some(store?.row(store?.key_index(key)?.modified())?.kv.value.clone());
        // a value that only has to survive mustn't be written again
        open.filter(|(key, value)| stored(key).as_ref() != Some(value)).collect()
    }

    /// Returns the verbs that the composer has in sight. The others are in a list.
    pub fn offered_verbs(&self) -> Vec<Verb> {
        let needed = self.guide.lesson().map(LessonSession::needed_verbs);
        match needed {
            Some(needed) if self.is_article() && !needed.is_empty() => needed,
            // a lesson may ask for any request
            Some(_) => Verb::ALL.into(),
            None => vec![Verb::Put, Verb::Get, Verb::Delete, Verb::Watch, Verb::Compact],
        }
    }

    /// Returns true if a task's clock is stopped until the reader acts.
    pub fn waits_for_reader(&self) -> bool {
        self.guide.session().is_some_and(|session| session.answers.waits) && !self.is_playing()
    }

    pub(super) fn change_lesson(&mut self, msg: LessonMsg) {
        match msg {
            LessonMsg::Load => self.library.load(),
            LessonMsg::Loaded(language, all) if language == self.language => {
                self.receive_lessons(all)
            }
            // the visitor has chosen another language in the meantime
            LessonMsg::Loaded(..) => {}
            LessonMsg::Term(name) => {
                self.library.term =
                    name.and_then(|name| library::term(self.library.lessons(), &name))
            }
            LessonMsg::Forget => self.forget_lessons(),
            LessonMsg::UndoForget => self.undo_forgetting(),
            LessonMsg::Open(lesson, step) => match self.library.open(lesson.clone(), step) {
                Some(session) => self.open_step(session, None),
                None => self.visit_figure(lesson.name.clone(), step, 0),
            },
            LessonMsg::Visit(name, step) => self.open_figure(name, step, 0),
            LessonMsg::VisitQuote(quote) => self.open_quote(quote),
            LessonMsg::File(name, bytes) => match decode_whole(&bytes) {
                Ok(text) => self.open_file(name, LessonFile::from_text(&text)),
                Err(why) => self.refuse_file(name, why),
            },
            LessonMsg::Go(step) => self.turn(|_| Some(step)),
            LessonMsg::Posted(step) => self.open_posted_step(step),
            LessonMsg::Cause if self.cause_tour() => {}
            LessonMsg::Cause => self.cause_trouble(),
            LessonMsg::Skip => {
                if let Some(clip) = self.guide.clip() {
                    clip.skip(&mut self.lab);
                }
            }
            LessonMsg::Replay => self.replay_task(),
            LessonMsg::Knob(position) => self.turn_knob(Some(position)),
            LessonMsg::Back | LessonMsg::On
                if let Some(position) = self
                    .guide
                    .session()
                    .and_then(|it| it.position_beside(msg == LessonMsg::On)) =>
            {
                self.turn_knob(Some(position))
            }
            LessonMsg::Back if self.walk(false) => {}
            LessonMsg::On if self.walk(true) => {}
            LessonMsg::Back => self.turn_back(),
            // one press too many mustn't end a demo
            LessonMsg::On
                if self.guide.session().is_some_and(|it| {
                    it.is_last() && it.deck.is_none() && it.challenge.is_none()
                }) =>
            {
                self.finish_lesson(false)
            }
            LessonMsg::On => self.turn_page(true),
            LessonMsg::Next => self.finish_lesson(true),
            LessonMsg::Again => {
                self.start_step_again();
                self.play_clip();
            }
            LessonMsg::Leave => self.leave_lesson(),
            LessonMsg::Text => {
                if let Guide::Lesson { session, .. } = &mut self.guide {
                    session.shows_text ^= true;
                }
            }
            LessonMsg::Guess(_) | LessonMsg::Hint | LessonMsg::See => self.answer(&msg),
            LessonMsg::Solve => {
                self.answer(&msg);
                self.replay_task();
            }
        }
    }

    /// Plays the way to the reached goal. A second call skips to its end.
    fn replay_task(&mut self) {
        // a solution may have opened another view, which has other steps
        self.lab.clock.viewing = self.viewing();
        if let Some(session) = self.guide.session()
            && !session.skip_replay(&mut self.lab)
        {
            session.replay_task(&mut self.lab);
        }
    }

    /// Opens the step before this one. Whatever it plays or leads through opens at its end.
    fn turn_back(&mut self) {
        if self.guide.below_story().session().is_some_and(|session| session.figure_index() > 0) {
            self.turn_page(false);
            if let Guide::Lesson { session, .. } = &mut self.guide {
                session.walk_to_end(&mut self.lab);
            }
            self.change_lesson(LessonMsg::Skip);
        }
    }

    /// Turns the story that the open step leads through. Returns false at that story's ends.
    fn walk(&mut self, is_forward: bool) -> bool {
        let Guide::Lesson { session, .. } = &mut self.guide else { return false };
        session.walk(is_forward, &mut self.lab)
    }

    /// Handles a button of the step's question or task.
    fn answer(&mut self, msg: &LessonMsg) {
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
        let before = session.answers.clone();
        let was_off_task = session.is_off_task();
        session.is_changed = true;
        session.answers.hint |= *msg == LessonMsg::Hint && session.step().goal.is_some();
        if let LessonMsg::Guess(choice) = msg
            && session.is_undecided()
            && session.phase() != Phase::ShowingResult
        {
            session.answers.guess = Some(*choice);
        } else if *msg == LessonMsg::See {
            session.see(&mut self.lab, &mut self.ui);
        } else if *msg == LessonMsg::Solve {
            session.solve(&mut self.lab, &mut self.ui);
        }

        if !was_off_task {
            self.set_homework_aside(before);
        } else if !session.is_off_task() && !self.ui.presenting {
            // the stage had the detour, and the reader's work was waiting at its step
            let name = work::name(session);
            self.retire_work(&name, Removal::Replaced);
        }
    }

    /// Takes the lessons before the page has asked for them.
    pub fn begin_with_lessons(&mut self, course: Rc<library::Course>) {
        self.library.load();
        self.library.take_request();
        self.receive_lessons(Some(course));
    }

    fn receive_lessons(&mut self, all: Option<Rc<library::Course>>) {
        self.library.receive(all);
        if self.library.is_lost() && self.arrival.is_some() {
            // that page reports the failure and lets the reader try again
            self.ui.learn = Some(LearnPage::Topics);
        }
        // replace the open lesson by its translation
        let guide = if let Guide::Story(session) = &mut self.guide {
            &mut session.back.guide
        } else {
            &mut self.guide
        };
        if let Guide::Lesson { session, .. } = guide
            && session.is_ours
            && let Some((lesson, _)) = self.library.find(&session.lesson.name, 0)
            && lesson.steps.len() == session.lesson.steps.len()
            && let Some(translated) = self.library.open(lesson, session.step)
            && translated.beside(session.side).is_some()
        {
            session.lesson = translated.lesson;
            session.earlier_tasks = translated.earlier_tasks;
        }
    }

    /// Returns the step with this address.
    pub(super) fn find_step(&self, name: &str, step: usize) -> Option<LessonSession> {
        // the lesson may have had more steps when the link was made
        if name == OWN {
            let own = self.visit.own_lesson.as_ref()?;
            let first = LessonSession::of_file(&own.name, &own.text).ok()?;
            return Some(first.at(step.min(first.lesson.steps.len() - 1)));
        }
        let (lesson, step) = self.library.find(name, step)?;
        let step = step.min(lesson.steps.len() - 1);
        self.library.open(lesson, step)
    }

    /// Returns one of that step's figures. If the lesson has lost it, that's the step's own.
    pub(super) fn find_figure(
        &self,
        name: &str,
        step: usize,
        side: usize,
    ) -> Option<LessonSession> {
        let own = self.find_step(name, step)?;
        Some(own.beside(side).unwrap_or(own))
    }

    /// Opens a figure now, or else once the lessons have arrived.
    fn open_figure(&mut self, name: String, step: usize, side: usize) {
        match self.find_figure(&name, step, side) {
            Some(session) => self.open_step(session, None),
            None => self.visit_figure(name, step, side),
        }
    }

    /// Remembers the open task if the reader has solved it.
    pub(super) fn note_win(&mut self) {
        if let Some(session) = self.guide.session()
            && session.is_ours
            && session.answers.has_acted
            && let Some(moves) = session.moves(self.lab.timeline())
        {
            self.library.progress.solve(&*self.device, session.address(), moves);
        }
    }

    /// Opens the next figure or challenge, or the one before. A knob opens at its nearer end, so that a remote passes all of it.
    fn turn_page(&mut self, is_forward: bool) {
        let Some(open) = self.guide.below_story().session() else { return };
        let beside = |index: usize| index.checked_add_signed(if is_forward { 1 } else { -1 });
        if open.challenge.is_some() {
            return self.turn(beside);
        }

        let Some(mut next) = beside(open.figure_index()).and_then(|at| open.nth_figure(at)) else {
            return;
        };
        next.answers.position =
            next.knob().map(|knob| if is_forward { 0 } else { knob.positions.len() - 1 });
        self.open_step(next, None);
    }

    /// Opens another step of the lesson or another challenge, if it exists.
    fn turn(&mut self, to: impl FnOnce(usize) -> Option<usize>) {
        let Some(open) = self.guide.below_story().session() else { return };
        if let Some(challenge) = open.challenge {
            let next = self.library.named(CHALLENGES).zip(to(challenge));
            if let Some(next) = next.and_then(|(all, at)| self.library.open(all.clone(), at)) {
                self.open_step(next, None);
            }
        } else if let Some(step) = to(open.step).filter(|step| *step < open.lesson.steps.len()) {
            self.open_step(open.at(step), None);
        }
    }

    /// Opens a step as it was `before_reload`, or with the reader's work on it, or else untouched.
    /// An example's step has no stored work.
    pub(super) fn open_step(&mut self, session: LessonSession, before_reload: Option<Work>) {
        // the next step may continue with the cluster of a solved task
        if let Some(open) = self.guide.session() {
            open.skip_replay(&mut self.lab);
        }

        let is_figure = self.shows_as_section(&session);
        let left = if is_figure { self.article.take_figure(&session) } else { None };
        let before_reload = before_reload.or(left);
        let lesson = session.lesson.clone();
        let before = self.enter_step(session);
        if before.as_ref().is_none_or(|before| before.lesson.name != lesson.name) {
            self.recover_displaced_work();
        }
        let stored = self.stored_work();
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
        let lab = &mut self.lab;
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
        session.show(&mut self.ui);
        if let Some(work) = resumed.filter(|_| self.guide.is_example()) {
            self.resume_guest_run(&work.bookmark);
        }
        self.withdraw_offer_of_open_work();
        if !self.is_editing() {
            self.play_clip();
        }
        let has_button = self.guide.session().is_some_and(|it| it.figure().button.is_some());
        let keeps_playhead = is_figure || has_button || self.guide.is_example();
        if let Some(work) = before_reload.filter(|it| keeps_playhead || it.answers.has_played) {
            self.resume_clip(&work);
        }
    }

    /// Goes to where the open step's commands had played to.
    fn resume_clip(&mut self, work: &Work) {
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
        let Some(clip) = session.open_clip() else { return };
        session.answers.has_played = work.answers.has_played;

        let playhead = work.bookmark.playhead;
        // the clock may have run past the end of the step's commands
        if playhead.moment > self.lab.timeline().head() {
            self.lab.record_until(Time(playhead.time_us));
        }
        self.lab.return_to(playhead);
        self.autoplay.is_paused = !playhead.playing && session.is_example();
        if playhead.playing {
            clip.play(&mut self.lab);
        }
    }

    /// Opens a step beside the run that came with it in a link. Today's goal judges that run.
    pub(super) fn open_linked_step(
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
        let begun = self.stored_work().filter(|work| {
            is_untouched
                && work.stamp.is_some()
                && work.answers.has_acted
                && work.answers.since == since
        });
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
        let lab = &mut self.lab;
        if session.step().goal.is_some() && begun.is_some_and(|work| work.resume(session, lab)) {
            self.ui.inform(Noticed::WorkIsBack);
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
        session.show(&mut self.ui);
    }

    /// Puts a step in charge, still without its cluster. Returns the step that was open before.
    pub(super) fn enter_step(&mut self, mut next: LessonSession) -> Option<LessonSession> {
        self.stop_arrival();
        self.close_story();
        self.leave_guided_run();
        self.ui.dialog = None;
        self.leave_learn();
        self.library.term = None;
        self.library.load(); // the glossary explains the terms of a teacher's lesson, too
        if next.is_ours && next.lesson.name == TWO_MINUTES {
            self.library.progress.note_introduction(&*self.device);
        }
        self.note_progress(&next);
        if next.is_section() {
            self.article.jump_to(&next);
            self.article.take_figure(&next);
        }
        let Guide::Lesson { session, .. } = &mut self.guide else {
            let home = self.leave_home();
            self.guide = Guide::Lesson { session: Box::new(next), home };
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

    pub(super) fn start_step_again(&mut self) {
        self.leave_guided_run();
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
        let name = work::name(session);
        let looked_up_from = session.looked_up_from.take();
        **session = LessonSession { looked_up_from, ..session.untouched() };
        session.set_up(&mut self.lab);
        session.show(&mut self.ui);
        self.article.take_figure(session);
        self.library.term = None;
        if !self.ui.presenting {
            self.retire_work(&name, Removal::Abandoned);
        }
    }

    /// Ends a detour. The guess and its result are as they were.
    pub(super) fn return_to_step(&mut self) {
        let Some(session) = self.guide.session() else { return };
        if session.is_off_task() {
            return self.open_step(session.untouched(), None);
        }

        let before = session.answers.clone();
        self.start_step_again();
        let waits_for_button = self.is_article()
            || self.guide.session().is_some_and(|it| it.phase() == Phase::BeforeTrouble);
        if waits_for_button && (!before.has_played || self.guide.clip().is_none()) {
            self.play_clip();
        }
        if before.has_played
            && !self.is_article()
            && let Guide::Lesson { session, .. } = &mut self.guide
        {
            session.finish_tour(&mut self.lab);
        }
        self.turn_knob(before.position);
        if let Some(choice) = before.guess {
            self.answer(&LessonMsg::Guess(choice));
        }
        if before.correct_choices.is_some() {
            self.answer(&LessonMsg::See);
            if let Some(plan) = self.guide.session().and_then(|session| session.answers.plan) {
                self.lab.seek(plan.end);
            }
        }
    }

    /// Goes on to the next lesson, or leaves.
    fn finish_lesson(&mut self, goes_on: bool) {
        let Some(session) = self.guide.session() else { return };
        if self.is_embedded && !goes_on {
            return; // a frame in another page has nothing else to show
        }

        let next = self.library.after(&session.lesson.name).filter(|_| goes_on);
        match next.and_then(|next| self.library.open(next.clone(), 0)) {
            Some(next) => self.open_step(next, None),
            None => self.leave_lesson(),
        }
    }

    /// Returns to the step from which the reader looked something up, or else to where they came from.
    fn leave_lesson(&mut self) {
        let Some(session) = self.guide.session() else { return };
        match session.looked_up_from.as_ref().and_then(|(name, step)| self.find_step(name, *step)) {
            Some(step) => self.open_step(step, None),
            None => {
                self.go_home();
                self.return_to_learn();
            }
        }
    }
}
