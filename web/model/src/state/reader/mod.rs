//! A reader's way through a lesson: turning its pages, answering its questions, and returning from a detour.

mod article;
mod course;
pub(super) mod embed;

use super::{
    address::lesson_file::LessonFile,
    editor::Editor,
    guide::Guide,
    learn::library::{self, Library},
    lesson::session::Phase,
    msg::{LessonMsg, StoryMsg},
    navigator::Navigator,
    persistence::{Storage, homework::Removal},
    stage::Stage,
    storage::work,
};
use engine::{base::pasted::decode_whole, lab::lesson::course::CHALLENGES};

/// Handles what a reader does in a lesson file.
pub struct Reader<'a> {
    pub(super) stage: &'a mut Stage,
    pub(super) storage: &'a mut Storage,
    pub(super) library: &'a mut Library,
}

impl Reader<'_> {
    fn navigator(&mut self) -> Navigator<'_> {
        Navigator { stage: self.stage, storage: self.storage, library: self.library }
    }

    fn editor(&mut self) -> Editor<'_> {
        Editor { stage: self.stage, storage: self.storage, library: self.library }
    }

    pub(crate) fn update_lesson(&mut self, msg: LessonMsg) {
        match msg {
            LessonMsg::Load => self.library.load(),
            LessonMsg::Loaded(language, all) if language == self.stage.ui.language => {
                self.receive_lessons(all)
            }
            // the visitor has chosen another language in the meantime
            LessonMsg::Loaded(..) => {}
            LessonMsg::Term(name) => {
                self.library.term =
                    name.and_then(|name| library::term(self.library.lessons(), &name))
            }
            LessonMsg::Forget => self.storage.forget_lessons(self.stage, self.library),
            LessonMsg::UndoForget => self.storage.undo_forgetting(self.library),
            LessonMsg::Open(lesson, step) => match self.library.open(lesson.clone(), step) {
                Some(session) => self.navigator().open_step(session, None),
                None => self.navigator().visit_figure(lesson.name.clone(), step, 0),
            },
            LessonMsg::Visit(name, step) => self.navigator().open_figure(name, step, 0),
            LessonMsg::VisitQuote(quote) => self.open_quote(quote),
            LessonMsg::File(name, bytes) => match decode_whole(&bytes) {
                Ok(text) => self.editor().open_file(name, LessonFile::from_text(&text)),
                Err(why) => self.stage.ui.refuse_file(name, why),
            },
            LessonMsg::Go(step) => self.turn(|_| Some(step)),
            LessonMsg::Posted(step) => self.open_posted_step(step),
            LessonMsg::Cause if self.stage.is_between_scenes() => self.play_next_scene(),
            LessonMsg::Cause => self.stage.player().cause_trouble(),
            LessonMsg::Skip => self.stage.player().skip_clip(),
            LessonMsg::Replay => self.stage.player().replay_task(),
            LessonMsg::Knob(position) => self.turn_knob(Some(position)),
            LessonMsg::Back | LessonMsg::On
                if let Some(position) = self
                    .stage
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
                if self.stage.guide.session().is_some_and(|it| {
                    it.is_last() && it.deck.is_none() && it.challenge.is_none()
                }) =>
            {
                self.finish_lesson(false)
            }
            LessonMsg::On => self.turn_page(true),
            LessonMsg::Next => self.finish_lesson(true),
            LessonMsg::Again => {
                self.navigator().start_step_again();
                self.navigator().play_clip();
            }
            LessonMsg::Return => self.end_detour(),
            LessonMsg::Leave => self.leave_lesson(),
            LessonMsg::Text => {
                if let Guide::Lesson { session, .. } = &mut self.stage.guide {
                    session.shows_text ^= true;
                }
            }
            LessonMsg::Guess(_) | LessonMsg::Hint | LessonMsg::See => self.answer(&msg),
            LessonMsg::Solve => {
                self.answer(&msg);
                self.stage.player().replay_task();
            }
        }
    }

    /// Goes on with an example whose step has played.
    pub(crate) fn play_next_scene(&mut self) {
        self.stage.autoplay.is_paused = false;
        self.update_lesson(LessonMsg::On);
    }

    /// Opens the step before this one. Whatever it plays or leads through opens at its end.
    fn turn_back(&mut self) {
        if self
            .stage
            .guide
            .below_story()
            .session()
            .is_some_and(|session| session.figure_index() > 0)
        {
            self.turn_page(false);
            if let Guide::Lesson { session, .. } = &mut self.stage.guide {
                session.walk_to_end(&mut self.stage.lab);
            }
            self.stage.player().skip_clip();
        }
    }

    /// Turns the story that the open step leads through. Returns false at that story's ends.
    fn walk(&mut self, is_forward: bool) -> bool {
        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return false };
        session.walk(is_forward, &mut self.stage.lab)
    }

    /// Handles a button of the step's question or task.
    fn answer(&mut self, msg: &LessonMsg) {
        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return };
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
            session.see(&mut self.stage.lab, &mut self.stage.ui);
        } else if *msg == LessonMsg::Solve {
            session.solve(&mut self.stage.lab, &mut self.stage.ui);
        }

        if !was_off_task {
            self.storage.set_homework_aside(self.stage, before);
        } else if !session.is_off_task() && !self.stage.ui.presenting {
            // the stage had the detour, and the reader's work was waiting at its step
            let name = work::name(session);
            self.storage.retire_work(self.stage, &name, Removal::Replaced);
        }
    }

    /// Shows the outcome of the position with this index, or of the one at which the knob opens.
    pub(crate) fn turn_knob(&mut self, position: Option<usize>) {
        let Some(session) = self.stage.guide.session().filter(|it| it.knob().is_some()) else {
            return;
        };
        if session.is_taken_over() {
            self.navigator().start_step_again();
        }

        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return };
        let before = session.position_index();
        session.answers.position = position;
        if session.position_index() != before {
            session.set_up(&mut self.stage.lab);
        }
    }

    /// Opens the next figure or challenge, or the one before. A knob opens at its nearer end, so that a remote passes all of it.
    fn turn_page(&mut self, is_forward: bool) {
        let Some(open) = self.stage.guide.below_story().session() else { return };
        let beside = |index: usize| index.checked_add_signed(if is_forward { 1 } else { -1 });
        if open.challenge.is_some() {
            return self.turn(beside);
        }

        let Some(mut next) = beside(open.figure_index()).and_then(|at| open.nth_figure(at)) else {
            return;
        };
        next.answers.position =
            next.knob().map(|knob| if is_forward { 0 } else { knob.positions.len() - 1 });
        self.navigator().open_step(next, None);
    }

    /// Opens another step of the lesson or another challenge, if it exists.
    pub(crate) fn turn(&mut self, to: impl FnOnce(usize) -> Option<usize>) {
        let Some(open) = self.stage.guide.below_story().session() else { return };
        if let Some(challenge) = open.challenge {
            let next = self.library.named(CHALLENGES).zip(to(challenge));
            if let Some(next) = next.and_then(|(all, at)| self.library.open(all.clone(), at)) {
                self.navigator().open_step(next, None);
            }
        } else if let Some(step) = to(open.step).filter(|step| *step < open.lesson.steps.len()) {
            let next = open.at(step);
            self.navigator().open_step(next, None);
        }
    }

    fn end_detour(&mut self) {
        let Some(done) = self.stage.guide.detour() else { return };
        match self.stage.guide.story_session().map(|session| session.plot) {
            Some(plot) => _ = self.navigator().open_story(plot),
            None => self.return_to_step(),
        }
        self.navigator().keep_up();
        if let Some(step) = done.checked_sub(1) {
            self.navigator().update_story(StoryMsg::Go(step));
        }
    }

    /// Ends a detour. The guess and its result are as they were.
    pub(crate) fn return_to_step(&mut self) {
        let Some(session) = self.stage.guide.session() else { return };
        if session.is_off_task() {
            let untouched = session.untouched();
            return self.navigator().open_step(untouched, None);
        }

        let before = session.answers.clone();
        self.navigator().start_step_again();
        let waits_for_button = self.stage.is_article()
            || self.stage.guide.session().is_some_and(|it| it.phase() == Phase::BeforeTrouble);
        if waits_for_button && (!before.has_played || self.stage.guide.clip().is_none()) {
            self.navigator().play_clip();
        }
        if before.has_played
            && !self.stage.is_article()
            && let Guide::Lesson { session, .. } = &mut self.stage.guide
        {
            session.finish_tour(&mut self.stage.lab);
        }
        self.turn_knob(before.position);
        if let Some(choice) = before.guess {
            self.answer(&LessonMsg::Guess(choice));
        }
        if before.correct_choices.is_some() {
            self.answer(&LessonMsg::See);
            if let Some(plan) = self.stage.guide.session().and_then(|session| session.answers.plan)
            {
                self.stage.lab.seek(plan.end);
            }
        }
    }

    /// Goes on to the next lesson, or leaves.
    fn finish_lesson(&mut self, goes_on: bool) {
        let Some(session) = self.stage.guide.session() else { return };
        if self.stage.ui.is_embedded && !goes_on {
            return; // a frame in another page has nothing else to show
        }

        let next = self.library.after(&session.lesson.name).filter(|_| goes_on);
        match next.and_then(|next| self.library.open(next.clone(), 0)) {
            Some(next) => self.navigator().open_step(next, None),
            None => self.leave_lesson(),
        }
    }

    /// Returns to the step from which the reader looked something up, or else to where they came from.
    fn leave_lesson(&mut self) {
        let Some(session) = self.stage.guide.session() else { return };
        let from = session.looked_up_from.clone();
        match from.and_then(|(name, step)| self.navigator().find_step(&name, step)) {
            Some(step) => self.navigator().open_step(step, None),
            None => {
                self.navigator().go_home();
                self.navigator().return_to_learn();
            }
        }
    }
}
