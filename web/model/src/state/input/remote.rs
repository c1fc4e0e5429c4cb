//! A presentation remote, which has only two keys.

use crate::state::{
    address::PARTITION,
    guide::Guide,
    learn::{LearnMsg, library::Library, topics::Example},
    lesson::session::{LessonSession, Phase},
    msg::{LessonMsg, Msg, StoryMsg},
    stage::{
        Stage,
        example::{ExampleView, NextUp},
    },
    story::stories::StoryId,
    ui::level::Level,
};

/// Turns the keys into messages.
pub(crate) struct Remote<'a> {
    pub stage: &'a Stage,
    pub library: &'a Library,
}

impl Remote<'_> {
    /// Returns what a key of the remote does now. With `None`, a frame passes the key on to the slides around it.
    pub fn press(&self, is_forward: bool) -> Option<Msg> {
        // there, the keys scroll
        if self.stage.is_article() {
            return None;
        }
        // a teacher returns from a “what if” in an example too
        let has_way_back = !self.stage.guide.is_example() || self.stage.ui.presenting;
        if self.stage.guide.detour().is_some() && has_way_back && !self.stage.ui.is_embedded {
            return Some(Msg::Lesson(LessonMsg::Return));
        }
        if let Some(example) = ExampleView::new(self.stage, self.library) {
            return self.press_in_example(example, is_forward);
        }

        let first = match &self.stage.guide {
            Guide::Lesson { session, .. } => return self.press_in_lesson(session, is_forward),
            Guide::Visitor if matches!(self.stage.ui.level, Level::Rows | Level::Terms) => {
                Example::File(PARTITION.into(), 0)
            }
            Guide::Visitor if self.stage.ui.presenting || self.stage.ui.level == Level::Member => {
                Example::Story(StoryId::Put)
            }
            Guide::Visitor | Guide::Story(_) | Guide::Rehearsal { .. } => return None,
        };
        (is_forward && self.stage.has_other_examples()).then_some(Msg::Learn(LearnMsg::Open(first)))
    }

    /// The keys go through an example's steps, and then to the next example or the one before.
    fn press_in_example(&self, view: ExampleView, is_forward: bool) -> Option<Msg> {
        let is_within_lesson =
            self.stage.guide.story_session().is_some_and(|it| it.back.guide.has_text());
        if is_forward {
            let stays = matches!(view.next, NextUp::Step(_)) || is_within_lesson;
            // one press too many mustn't put a list on the projector
            let goes_on = self.stage.has_other_examples() && view.next != NextUp::Learn;
            return (stays || goes_on).then(|| view.next.msg());
        }

        let has_earlier_scene = |it: &LessonSession| !it.lesson.apart && it.figure_index() > 0;
        if self.stage.guide.story_session().is_some()
            && self.stage.guide.story_cursor().is_some_and(|it| it.done > 1)
        {
            Some(Msg::Story(StoryMsg::Back))
        } else if self.stage.guide.session().is_some_and(has_earlier_scene) {
            Some(Msg::Lesson(LessonMsg::Back))
        } else if is_within_lesson {
            Some(Msg::Story(StoryMsg::Close))
        } else if self.stage.has_other_examples() {
            Some(Msg::Learn(LearnMsg::Open(self.library.example_beside(&view.example?, false)?)))
        } else {
            None
        }
    }

    /// Forward is the story's next step, or else the question's result, or else the lesson's next step. In a presentation, the solution of
    /// an exercise comes before that. Back is the other way round.
    fn press_in_lesson(&self, session: &LessonSession, is_forward: bool) -> Option<Msg> {
        let answers = &session.answers;
        let story = session.story_cursor.as_ref().filter(|_| self.stage.ui.level == Level::Member);
        if session.can_walk(is_forward) || session.position_beside(is_forward).is_some() {
            return Some(Msg::Lesson(if is_forward { LessonMsg::On } else { LessonMsg::Back }));
        }
        if !is_forward {
            let has_result = answers.correct_choices.is_some()
                || session.phase() == Phase::ShowingResult
                || answers.is_solved;
            // outside a lecture, a key for going back must not discard the reader's commands
            let may_restart = self.stage.ui.presenting || !answers.has_acted;
            return if answers.is_rewound && story.is_some_and(|it| it.done > 1) {
                Some(Msg::Story(StoryMsg::Back))
            } else if has_result && may_restart {
                Some(Msg::Lesson(LessonMsg::Again))
            } else {
                (session.challenge.unwrap_or(session.figure_index()) > 0)
                    .then_some(Msg::Lesson(LessonMsg::Back))
            };
        }
        // a story doesn't go beyond what has happened, because that may be the question's result, nor beyond a step that the lesson names
        let has_more = !session.step().tells_story() && story.is_some_and(|it| it.has_more());
        let has_solution = session.step().goal.as_ref().is_some_and(|it| !it.solution.is_empty());
        let phase = session.phase();
        if phase == Phase::BeforeTrouble {
            Some(Msg::Lesson(LessonMsg::Cause))
        } else if has_more && phase != Phase::ShowingResult {
            Some(Msg::Story(StoryMsg::Next))
        } else if matches!(phase, Phase::Guessing | Phase::ShowingResult) {
            Some(Msg::Lesson(LessonMsg::See))
        } else if self.stage.ui.presenting
            && has_solution
            && phase == Phase::AtTask
            && !answers.is_solved
        {
            Some(Msg::Lesson(LessonMsg::Solve))
        } else if self.stage.ui.presenting && session.is_replaying(&self.stage.lab) {
            Some(Msg::Lesson(LessonMsg::Replay))
        } else if session.is_last()
            && (self.stage.ui.is_embedded || session.is_lecture() || session.plays())
        {
            // one press too many mustn't end a lecture or a demo
            None
        } else {
            Some(Msg::Lesson(LessonMsg::On))
        }
    }
}
