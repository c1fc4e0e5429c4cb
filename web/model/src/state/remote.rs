//! A presentation remote, which has only two keys.

use super::{
    State,
    guide::{Guide, Plot, cluster_story::ClusterStory, lesson_session::LessonSession, stories},
    msg::{GestureMsg, LessonMsg, Msg, StoryMsg},
    ui::{level::Level, options::Options},
};
use engine::etcd::etcdctl::example::Side;

impl State {
    /// Returns what a key of the remote does now. With `None`, a frame passes the key on to the slides around it.
    pub fn remote(&self, is_forward: bool) -> Option<Msg> {
        let turn = Msg::Story(if is_forward { StoryMsg::Next } else { StoryMsg::Back });
        let can_turn = self
            .guide
            .following()
            .is_some_and(|it| if is_forward { it.has_more() } else { it.done > 1 });
        // a slide that shows a member didn't ask for the whole menu
        let walks_menu = self.ui.presenting || !self.is_embedded && !self.device.is_framed();
        let beside = |story_id| {
            let next = stories::beside(story_id, is_forward).filter(|_| walks_menu)?;
            Some(Msg::Story(StoryMsg::Begin(next)))
        };
        let in_rows = |story: Option<ClusterStory>| {
            Some(Msg::Story(StoryMsg::BeginInRows(story.filter(|_| walks_menu)?)))
        };
        match &self.guide {
            _ if self.guide.detour().is_some() && !self.is_embedded => {
                Some(Msg::Gesture(GestureMsg::Return))
            }
            Guide::Lesson { reading, .. } => self.remote_in_lesson(reading, is_forward),
            Guide::Story(_) if can_turn && self.shows_story() => Some(turn),
            Guide::Story(telling) if telling.back.guide.has_text() => {
                Some(Msg::Story(StoryMsg::Close))
            }
            Guide::Story(telling) => match telling.plot {
                Plot::Menu { story_id, .. } => beside(Some(story_id)),
                Plot::Recorded(_) => beside(None),
                Plot::Cluster(story) => in_rows(story.beside(is_forward)),
            },
            Guide::Visitor if matches!(self.ui.level, Level::Rows | Level::Terms) => {
                in_rows(is_forward.then_some(ClusterStory::Partition))
            }
            Guide::Visitor if self.ui.presenting || self.ui.level == Level::Member => beside(None),
            Guide::Visitor | Guide::Tour { .. } | Guide::Rehearsal { .. } => None,
        }
    }

    /// Forward is the story's next step, or else the bet's result, or else the lesson's next step. In a lecture hall, the solution of
    /// an exercise comes before that. Back is the other way round.
    fn remote_in_lesson(&self, reading: &LessonSession, is_forward: bool) -> Option<Msg> {
        let answers = &reading.answers;
        let story = reading.following.as_ref().filter(|_| self.ui.level == Level::Member);
        // each state of the programs has two slides, one for each version
        let wanted = if is_forward { Side::B } else { Side::A };
        if self.program_version().is_some_and(|shown| shown != wanted)
            && reading.is_at_rest(&self.lab)
        {
            return Some(Msg::InspectAt(Options {
                version: Some(wanted),
                ..self.ui.options.clone()
            }));
        }
        if reading.can_walk(is_forward) {
            return Some(Msg::Lesson(if is_forward { LessonMsg::On } else { LessonMsg::Back }));
        }
        if !is_forward {
            let has_result =
                answers.correct_choices.is_some() || reading.is_shown() || answers.is_solved;
            // outside a lecture, a key for going back must not discard the reader's commands
            let may_restart = self.ui.presenting || !answers.has_acted;
            return if answers.is_rewound && story.is_some_and(|it| it.done > 1) {
                Some(Msg::Story(StoryMsg::Back))
            } else if has_result && may_restart {
                Some(Msg::Lesson(LessonMsg::Again))
            } else {
                (reading.challenge.unwrap_or(reading.step) > 0)
                    .then_some(Msg::Lesson(LessonMsg::Back))
            };
        }
        // a story doesn't go beyond what has happened, because that may be the bet's result, nor beyond a step that the lesson names
        let has_more = !reading.step().tells_story() && story.is_some_and(|it| it.has_more());
        let has_solution = reading.step().goal.as_ref().is_some_and(|it| !it.solution.is_empty());
        if reading.is_before_trouble() {
            Some(Msg::Lesson(LessonMsg::Cause))
        } else if has_more && !reading.is_shown() {
            Some(Msg::Story(StoryMsg::Next))
        } else if reading.is_undecided() {
            Some(Msg::Lesson(LessonMsg::See))
        } else if self.ui.presenting && has_solution && !reading.is_done() && !answers.is_solved {
            Some(Msg::Lesson(LessonMsg::Solve))
        } else if self.ui.presenting && reading.is_replaying(&self.lab) {
            Some(Msg::Lesson(LessonMsg::Replay))
        } else if reading.is_last()
            && (self.is_embedded || reading.lesson.is_lecture() || reading.plays())
        {
            // one press too many mustn't end a lecture or a demo
            None
        } else {
            Some(Msg::Lesson(LessonMsg::On))
        }
    }
}
