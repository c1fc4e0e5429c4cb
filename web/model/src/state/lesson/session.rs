//! The open step of a lesson: the reader's answers, the result of its question, and the parts of
//! the goal that are reached. The lessons' content, and whether it's true, is up to
//! [`engine::lab::lesson`].

use super::{
    clip::Clip,
    question::{Plan, play_next_step},
    shot::seek_first,
};
use crate::state::{
    demo::deck::Deck,
    lab::{Excerpt, Lab, clock::pace::Cue},
    story::cursor::{PlayStart, StoryCursor, newest_request},
    ui::{UiState, Why, level::Level, panes::TerminalPane},
};
use account::survey::has_story;
use engine::{
    lab::{
        lesson::{
            Choice, Lesson, LessonKind, Paragraph, Step, View,
            judge::Judge,
            play,
            read::{Mistake, read},
        },
        script::Clause,
    },
    sim::{
        MomentId,
        timeline::{MOMENTS_MAX, Timeline},
    },
};
use figures::options::Half;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The lesson that is open.
#[derive(Clone, Debug)]
pub struct LessonSession {
    pub lesson: Rc<Lesson>,
    /// The lesson came with the page.
    pub is_ours: bool,
    /// The lesson is a demo, which the page can edit.
    pub deck: Option<Rc<Deck>>,
    pub step: usize,
    /// The number of the step's side figure that is open, from 1. Its own figure is 0.
    pub side: usize,
    /// The cluster from which each position of its knob runs.
    pub(crate) knob_start: Option<Rc<Timeline>>,
    /// What the step plays, once it has its cluster.
    pub clip: Option<Clip>,
    pub answers: Answers,
    /// The step is open as the challenge with this index.
    pub challenge: Option<usize>,
    /// Our tasks as earlier releases had them.
    pub earlier_tasks: Option<Rc<Lesson>>,
    /// The index of the one in which the run on the stage began.
    pub earlier_task: Option<usize>,
    /// It has seen the run on the stage up to some moment.
    pub(crate) judge: Option<Rc<Judge>>,
    /// A presentation and a frame only show the text on request.
    pub shows_text: bool,
    pub story_cursor: Option<StoryCursor>,
    /// The reader has done something since the step was last stored.
    pub is_changed: bool,
    /// The stamp of the stored work that this continues.
    pub stamp: Option<u32>,
    /// The step came with a run in a link, so it may be another person's work.
    pub is_linked: bool,
    /// The lesson's name and the step at which the reader was before they looked this up.
    pub looked_up_from: Option<(String, usize)>,
}

/// Two readings are equal if the column shows the same for both.
impl PartialEq for LessonSession {
    fn eq(&self, other: &LessonSession) -> bool {
        Rc::ptr_eq(&self.lesson, &other.lesson)
            && (self.step, self.side) == (other.step, other.side)
            && self.earlier_task == other.earlier_task
            && self.answers == other.answers
            && self.walked() == other.walked()
            && self.shows_text == other.shows_text
    }
}

/// What the reader has done at a step. Browsers store this, so a field keeps its name and its meaning.
#[derive(Clone, Default, PartialEq, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct Answers {
    /// The answer that the reader chose.
    #[serde(rename = "bet")]
    pub guess: Option<usize>,
    /// Which answers came true, once the reader has seen it happen.
    #[serde(rename = "came")]
    pub correct_choices: Option<Vec<bool>>,
    /// The question's outcome, while it's being shown.
    pub outcome: Option<Outcome>,
    /// The moments of the question's result. They stay after it has played.
    pub plan: Option<Plan>,
    /// The clock is stopped until the reader acts.
    pub waits: bool,
    /// The reader has given a command of their own in the run on the stage.
    pub has_acted: bool,
    /// Which parts of the goal are reached.
    pub reached: Vec<bool>,
    pub hint: bool,
    /// The solution was shown.
    pub is_solved: bool,
    /// Only events after this moment count for the goal.
    pub since: MomentId,
    /// The moment after which the step's own commands run. Earlier releases didn't store it.
    pub began: Option<MomentId>,
    /// The moment at which the whole goal was reached.
    pub reached_at: Option<MomentId>,
    /// The step's story was put back to its start, for a presentation remote.
    pub is_rewound: bool,
    /// The step's own commands have played to their end.
    pub has_played: bool,
    /// The reader is trying something that the text isn't about, after this many steps of its story.
    pub detour: Option<usize>,
    /// The index of the position to which the reader has moved the knob.
    pub position: Option<usize>,
}

/// How far the reader has got in a step. A step goes through those that it has, in this order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Phase {
    /// A button causes the step's trouble, and that hasn't played yet.
    BeforeTrouble,
    /// The step's question is open.
    Guessing,
    /// The cluster plays the answer.
    ShowingResult,
    AtTask,
    /// The whole goal is reached.
    Solved,
    /// Nothing is asked of the reader.
    Reading,
}

/// How a question ends.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Outcome {
    pub end: MomentId,
    #[serde(rename = "came")]
    correct_choices: Vec<bool>,
}

impl LessonSession {
    /// Returns a step that has no cluster yet.
    pub fn new(lesson: Rc<Lesson>, step: usize, is_ours: bool) -> LessonSession {
        let waits = lesson.steps[step].goal.is_some();
        LessonSession {
            lesson,
            is_ours,
            deck: None,
            step,
            side: 0,
            knob_start: None,
            clip: None,
            challenge: None,
            earlier_tasks: None,
            earlier_task: None,
            judge: None,
            answers: Answers { waits, ..Answers::default() },
            shows_text: false,
            story_cursor: None,
            is_changed: false,
            stamp: None,
            is_linked: false,
            looked_up_from: None,
        }
    }

    /// Returns an untouched step of the same lesson.
    pub fn at(&self, step: usize) -> LessonSession {
        LessonSession {
            deck: self.deck.clone(),
            challenge: if step == self.step { self.challenge } else { None },
            earlier_tasks: self.earlier_tasks.clone(),
            ..LessonSession::new(self.lesson.clone(), step, self.is_ours)
        }
    }

    /// Returns the first step of a teacher's own lesson.
    ///
    /// # Errors
    /// The text's first mistake.
    pub fn of_file(name: &str, text: &str) -> Result<LessonSession, Mistake> {
        let lesson = read(name, text)?;
        let deck = Deck::parse(text).filter(|deck| deck.shown().count() == lesson.steps.len());
        let first = LessonSession::new(Rc::new(lesson), 0, false);
        Ok(LessonSession { deck: deck.map(Rc::new), ..first })
    }

    /// Returns the step with which the lesson counts as read. Those after it go deeper.
    pub fn end(&self) -> usize {
        let last = self.lesson.steps.len() - 1;
        (0..last).find(|step| self.lesson.is_free(*step)).unwrap_or(last)
    }

    /// Returns true in our own references, where readers look up a single step.
    pub fn is_looked_up(&self) -> bool {
        self.lesson.kind == LessonKind::Reference && self.is_ours
    }

    pub fn is_example(&self) -> bool {
        self.lesson.kind == LessonKind::Example
    }

    pub fn is_lecture(&self) -> bool {
        self.lesson.kind == LessonKind::Lecture
    }

    /// Returns true if the step is a section of an article.
    pub fn is_section(&self) -> bool {
        self.lesson.kind == LessonKind::Lesson && self.deck.is_none() && self.challenge.is_none()
    }

    /// Returns true if an example goes on after this step.
    pub fn has_next_scene(&self) -> bool {
        self.is_example() && !self.lesson.apart && !self.is_last()
    }

    /// Returns true for the step that leaves the cluster to the reader.
    fn is_free(&self) -> bool {
        self.lesson.is_free(self.step)
            && self.side == 0
            && self.knob().is_none()
            && !self.plays()
            && (!self.is_ours || self.step == self.end() && !self.is_lecture())
    }

    /// Returns true if the lesson's summary is all that the step has to show.
    pub fn is_recap(&self) -> bool {
        let step = self.step();
        let is_plain = step.predict.is_none() && step.goal.is_none() && !step.tells_story();
        (self.step, self.side) == (self.end(), 0)
            && !self.lesson.learned.is_empty()
            && is_plain
            && self.knob().is_none()
            && !self.plays()
            && !self.is_taken_over()
    }

    /// Returns the right answer, once the reader has seen it come true.
    pub fn right_choice(&self) -> Option<&Choice> {
        let choices = self.step().predict.as_ref()?.choices.iter();
        let mut marked = choices.zip(self.answers.correct_choices.as_ref()?);
        marked.find(|(_, is_correct)| **is_correct).map(|(choice, _)| choice)
    }

    /// Returns that answer's clause.
    pub fn proven(&self) -> Option<&Clause> {
        self.right_choice().map(|choice| &choice.clause)
    }

    pub fn step(&self) -> &Step {
        match self.earlier_tasks.as_ref().zip(self.earlier_task) {
            Some((earlier, at)) => &earlier.steps[at],
            None => self.written(),
        }
    }

    /// Returns the step's paragraphs above its figure, and those below it.
    pub fn paragraphs(&self) -> (&[Paragraph], &[Paragraph]) {
        let text = &self.step().text;
        let above = self.written().paragraphs_above;
        text.split_at(above.map_or(text.len(), |count| count.min(text.len())))
    }

    /// Returns true if the run on the stage has commands of the reader's, or is about to.
    pub fn is_taken_over(&self) -> bool {
        self.answers.has_acted || self.answers.detour.is_some()
    }

    pub fn phase(&self) -> Phase {
        let Answers { outcome, reached, .. } = &self.answers;
        if self.trouble().is_some() {
            Phase::BeforeTrouble
        } else if outcome.is_some() {
            Phase::ShowingResult
        } else if self.is_undecided() {
            Phase::Guessing
        } else if !reached.is_empty() && !reached.contains(&false) {
            Phase::Solved
        } else if self.step().goal.is_some() {
            Phase::AtTask
        } else {
            Phase::Reading
        }
    }

    /// Returns true if the step has a question whose result isn't known yet.
    pub fn is_undecided(&self) -> bool {
        self.step().predict.is_some() && self.answers.correct_choices.is_none()
    }

    /// Returns which answers come true, as soon as the result begins to play.
    pub fn verdict(&self) -> Option<&Vec<bool>> {
        let Answers { correct_choices, outcome, .. } = &self.answers;
        correct_choices.as_ref().or(outcome.as_ref().map(|it| &it.correct_choices))
    }

    /// Returns true for an exercise, and for the last step, which has things to try.
    pub fn needs_prompt(&self) -> bool {
        self.step().goal.is_some() || self.is_in_course() && self.is_free()
    }

    /// Returns true if readers go through the lesson by themselves, from its first step to its last.
    pub fn is_in_course(&self) -> bool {
        self.lesson.kind == LessonKind::Lesson
            && (!self.lesson.apart || self.lesson.borrows_steps())
    }

    /// Notes that the reader is about to change the cluster. In a task, that's what they're asked to do.
    pub fn begin_detour(&mut self) {
        if !self.needs_prompt() {
            self.answers.detour.get_or_insert(self.story_cursor.as_ref().map_or(0, |it| it.done));
            self.is_changed = true;
        }
    }

    /// Returns true while a new cluster or an experiment stands in for the reader's work.
    pub fn is_off_task(&self) -> bool {
        self.answers.detour.is_some() && self.needs_prompt()
    }

    /// Returns true if `next` continues with the reader's cluster. That's the case after a solved exercise, if `next` has no
    /// commands and no goal of its own.
    pub fn hands_over_to(&self, next: &LessonSession) -> bool {
        let step = next.step();
        let is_plain = step.lab.is_empty() && step.goal.is_none() && step.story_steps[0].is_none();
        Rc::ptr_eq(&self.lesson, &next.lesson)
            && self.step + 1 == next.step
            && (self.side, next.side) == (0, 0)
            && next.knob().is_none()
            && self.phase() == Phase::Solved
            && !self.is_off_task()
            && self.earlier_task.is_none()
            && is_plain
    }

    /// Opens the level that the step needs, and closes the terminal.
    pub fn show(&self, ui: &mut UiState) {
        ui.terminal = TerminalPane::default();
        ui.lead_to(self.viewpoint());
        ui.options.choice = self.choice();
        ui.options.half = self.figure().key.as_ref().map(|_| Half::Store);
        ui.why = self.shows(View::Why).then_some(Why::Moment);
    }

    /// Sets up the step's cluster. The clock is stopped so that the text stays true, except at the end of a lesson.
    pub fn set_up(&mut self, lab: &mut Lab) {
        // another step's commands may give this one's answer away
        lab.terminals.clear();
        let (mut timeline, began) = self.run_position().unwrap_or_else(|| self.scene());
        let last_sentence_end = self.end_of_last_sentence(&mut timeline, began);
        let start = last_sentence_end.unwrap_or(began);
        if let Some(clause) = &self.figure().until {
            seek_first(&mut timeline, clause, start);
        }
        // a task's terminal is for the reader's own commands
        let is_recorded =
            self.is_example() || self.step().lab.iter().any(|line| line.starts_with('@'));
        let is_task = self.step().goal.is_some();
        let own_lines = self.position().map_or(&self.step().lab, |position| &position.lab);
        let has_own_scene = !own_lines.is_empty() || last_sentence_end.is_some();
        let echo = if is_task || is_recorded { &[][..] } else { own_lines };
        lab.turn_to(timeline.with_room(MOMENTS_MAX), echo, self.is_free());
        if is_recorded && !is_task {
            lab.recall();
        }
        let end = (lab.timeline().cursor(), lab.timeline().now());
        self.clip = self.playback().map(|it| Clip::new(lab, start, end, it, self.viewpoint()));
        if self.is_still_sentence() {
            self.clip = self.clip.map(Clip::still);
        }
        if let Some(span) = self.deck.as_ref().and_then(|deck| deck.wait_of(self.step)) {
            self.clip = self.clip.map(|clip| clip.of_last(span, lab));
        }
        // a rule that an earlier scene broke isn't news
        lab.excused = began;
        self.answers.since = lab.timeline().cursor();
        self.answers.began =
            Some(if has_own_scene { self.news_start(lab, began) } else { self.answers.since });
        self.open_story(lab);
        self.begin_tour(lab, PlayStart::AfterRest);
    }

    /// Returns the moment after which the picture has the answers of a scene that `began` at a moment. A lecture's question only
    /// has that of the last action, because an earlier OK would look like its result.
    fn news_start(&self, lab: &Lab, began: MomentId) -> MomentId {
        let last_action = lab.timeline().acts().last().map_or(0, |act| act.moment);
        let is_question = self.is_lecture() && self.step().predict.is_some() && !self.plays();
        if is_question { began.max(last_action.saturating_sub(1)) } else { began }
    }

    /// Goes to the step of a story that the lesson names, before the question or after it.
    fn open_story(&mut self, lab: &mut Lab) {
        self.story_cursor = None;
        if let Some((story, at)) =
            self.step().story(lab.timeline(), self.answers.correct_choices.is_some())
        {
            let end = story.steps[at].moment;
            self.story_cursor = Some(StoryCursor::new(story, lab));
            let first = self.walk_ends().map_or(at, |ends| *ends.start());
            self.story_cursor.iter_mut().for_each(|it| it.go(first, lab));
            if self.has_tour() && self.walked().is_none() {
                self.finish_tour(lab);
            } else if lab.timeline().cursor() < end && self.walked().is_none() {
                let steps = self.story_cursor.iter().flat_map(|it| &it.story.steps);
                lab.play_excerpt(Excerpt {
                    cues: steps.map(|step| Cue::at(step.at)).collect(),
                    end,
                    end_at: None,
                });
            }
        }
    }

    /// Replays the outcome that the reader was asked about, in the picture of its step. A second call skips to the end.
    pub fn see(&mut self, lab: &mut Lab, ui: &mut UiState) {
        let is_stepwise = ui.presenting && self.is_stepwise();
        if let Some(outcome) = &self.answers.outcome {
            if is_stepwise {
                return play_next_step(lab, outcome.end);
            }
            lab.seek(outcome.end);
            return self.finish_tour(lab);
        }
        let step = self.written().clone();
        let Some(predict) = step.predict.as_ref().filter(|_| self.is_undecided()) else { return };
        let (mut timeline, _) = self.scene();
        let since = timeline.cursor();
        // a story plays from the step before the question to the one after it
        let start =
            step.story(&timeline, false).map_or(since, |(story, at)| story.steps[at].moment);
        predict.then.iter().for_each(|line| play::run(&mut timeline, line));
        let correct_choices: Vec<bool> =
            predict.choices.iter().map(|choice| choice.clause.holds(&timeline, since)).collect();
        let proven =
            predict.choices.iter().zip(&correct_choices).find(|(_, is_correct)| **is_correct);
        let mut plan = self.plan(&mut timeline, since, proven.map(|(choice, _)| &choice.clause));
        let story = step.story(&timeline, true);
        if let Some((story, at)) = &story {
            plan.end = story.steps[*at].moment;
            plan.decisive = plan.end;
        }
        plan.start = start.min(plan.end);

        self.answers.detour = None;
        self.answers.has_acted = false;
        self.answers.outcome = Some(Outcome { end: plan.end, correct_choices });
        self.answers.plan = Some(plan);
        lab.turn_to(timeline.with_room(MOMENTS_MAX), &predict.then, false);
        lab.seek(plan.start);
        if is_stepwise {
            play_next_step(lab, plan.end);
        } else {
            self.replay_outcome(lab);
        }
        self.story_cursor = story.map(|(story, _)| StoryCursor::new(story, lab));
        self.begin_tour(lab, PlayStart::Now);
        self.show(ui);
    }

    /// Moves the playhead from the end of the question's commands to where its result stops.
    fn plan(&self, timeline: &mut Timeline, since: MomentId, proven: Option<&Clause>) -> Plan {
        let (step, last) = (self.step(), timeline.cursor());
        let result = &self.written().result;
        if let Some(clause) = &result.until {
            seek_first(timeline, clause, since);
            return Plan { start: since, decisive: timeline.cursor(), end: timeline.cursor() };
        }
        let Some(clause) = proven else { return Plan { start: since, decisive: last, end: last } };

        let mut plan = Plan::new(timeline, since, clause, result);
        let is_tool = matches!(Level::from(self.view_of(true).0), Level::Tool(_) | Level::Programs);
        // a task and a story go on from the end of the commands, and a tool sums up all of them
        if step.goal.is_some() || step.story_steps[1].is_some() || is_tool {
            plan.end = last;
        }
        timeline.seek(plan.end);
        timeline.forget_later();
        plan
    }

    /// Plays from the playhead to the end of the question's outcome, if that's being shown.
    pub fn replay_outcome(&self, lab: &mut Lab) {
        let Some(Outcome { end, .. }) = self.answers.outcome else { return };
        // earlier releases stored no plan
        let plain = Plan { start: lab.timeline().cursor(), decisive: end, end };
        lab.play_excerpt(self.answers.plan.unwrap_or(plain).excerpt(lab));
    }

    /// Reaches the goal with the commands of its solution. The clock then waits for the reader's next command.
    pub fn solve(&mut self, lab: &mut Lab, ui: &mut UiState) {
        let step = self.written().clone();
        let Some(goal) = &step.goal else { return };
        let (mut timeline, _) = self.scene();
        for line in step.predict.iter().flat_map(|predict| &predict.then) {
            play::run(&mut timeline, line);
        }
        self.answers.since = if goal.needs_new_cluster() { 0 } else { timeline.cursor() };
        self.answers.detour = None;
        self.answers.has_acted = false;
        self.earlier_task = None;
        self.answers.is_solved = true;
        self.answers.waits = true;
        goal.solution.iter().for_each(|line| play::run(&mut timeline, line));
        lab.turn_to(timeline.with_room(MOMENTS_MAX), &goal.solution, false);

        // its picture is that of the solution's end, even if the goal is reached before
        self.answers.reached_at = Some(lab.timeline().cursor());
        self.review_win(lab.timeline());
        self.show(ui);
    }

    /// Notes what has come true by now, and keeps the step's story up to date.
    pub fn keep_up(&mut self, lab: &mut Lab, ui: &mut UiState) {
        if self.open_clip().is_some_and(|clip| clip.is_over(lab)) {
            self.answers.has_played = true;
            lab.point_at_step();
        }
        self.answers.has_played |= self.has_toured();
        self.mark_result(lab, ui);
        if !self.is_off_task() {
            self.mark_goal(lab);
        }
        self.follow(lab);
        let Some(story_cursor) = &self.story_cursor else { return };
        if !ui.is_chosen && !story_cursor.story.steps.is_empty() {
            ui.member = Some(story_cursor.story.member);
        }
        // in a presentation, the remote goes through the story from its start, but a question comes first
        let is_walked =
            !self.step().tells_story() && !self.is_undecided() && self.step().goal.is_none();
        if ui.presenting
            && ui.level == Level::Member
            && is_walked
            && !(self.shows(View::Modules) && (self.plays() || self.knob().is_some()))
            && !self.answers.is_rewound
            && let Some(story_cursor) = &mut self.story_cursor
        {
            self.answers.is_rewound = true;
            story_cursor.go(0, lab);
        }
    }

    /// Returns true if the picture follows a request through a member.
    pub fn follows_request(&self) -> bool {
        self.shows(View::Path) || self.shows(View::Modules)
    }

    /// With `show: path` or `show: modules`, follows the newest request, unless the step names a story.
    fn follow(&mut self, lab: &Lab) {
        // a story would hide all other traffic, which the modules don't draw anyway
        let is_modules = self.shows(View::Modules);
        if self.answers.detour.is_some() && lab.clock.playback.playing && !is_modules {
            self.story_cursor = None;
            return;
        }
        self.story_cursor.take_if(|it| !it.keep_up(lab));
        let is_named = self.step().story_steps[usize::from(self.is_after())].is_some()
            && (!is_modules || self.has_tour());
        if !self.follows_request() || is_named && self.story_cursor.is_some() {
            return;
        }
        let newest = newest_request(lab.timeline()).map(|begun| begun.id);
        if newest != self.story_cursor.as_ref().map(|it| it.story.id) {
            // a step that names a member isn't about an earlier request to another one
            let named = self.view_of(self.is_after()).1;
            let story_cursor = newest.and_then(|began| StoryCursor::at(began, 0, lab));
            self.story_cursor = story_cursor.filter(|StoryCursor { story, .. }| {
                named.is_none_or(|named| named == story.member)
                    && (!is_modules || story.focus.request.as_ref().is_some_and(has_story))
            });
        }
    }

    /// Marks the answers once the reader has seen the outcome.
    fn mark_result(&mut self, lab: &mut Lab, ui: &mut UiState) {
        let cursor = lab.timeline().cursor();
        let head = lab.timeline().head();
        // a tour may have more steps in its last moment
        let is_touring = lab.clock.has_beats();
        let is_over = |it: &mut Outcome| !is_touring && cursor >= it.end || head < it.end;
        if let Some(outcome) = self.answers.outcome.take_if(is_over) {
            self.answers.correct_choices = Some(outcome.correct_choices);
            self.answers.since = cursor;
            lab.pause();
            // the story was read when the replay began, so it doesn't know how its request ended
            self.open_story(lab);
            self.show(ui);
        }
    }
}
