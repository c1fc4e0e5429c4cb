//! The open example: how far it has played, and what comes after it. A visitor can't tell if it's a story or a file.

use super::{LearnMsg, topics::Example};
use crate::state::{
    State,
    address::TWO_MINUTES,
    guide::Guide,
    msg::{LessonMsg, Msg, StoryMsg},
    story::stories::{Plot, StandIn},
    ui::learn::LearnPage,
};
use engine::lab::lesson::{Step, course::FIRST_LESSON};

/// What the column has of an example, or of a look at your own request.
pub struct ExampleView<'a> {
    /// `None` for your own request.
    pub example: Option<Example>,
    /// The title of a teacher's own file, which isn't in the library.
    pub own_title: Option<&'a str>,
    /// The step whose title and paragraph stand in place of the headline.
    pub own_words: Option<&'a Step>,
    /// Why a story plays in another cluster than the visitor's.
    pub stand_in: Option<StandIn>,
    pub next: NextUp,
    pub close: Msg,
}

/// Where an example leads on to.
#[derive(Clone, PartialEq, Debug)]
pub enum NextUp {
    /// It hasn't ended yet.
    Step(Box<Msg>),
    Example(Example),
    FirstLesson,
    Learn,
    OwnRun,
}

impl NextUp {
    pub fn msg(self) -> Msg {
        match self {
            NextUp::Step(msg) => *msg,
            NextUp::Example(example) => Msg::Learn(LearnMsg::Open(example)),
            NextUp::FirstLesson => Msg::Lesson(LessonMsg::Visit(FIRST_LESSON.into(), 0)),
            NextUp::Learn => Msg::Learn(LearnMsg::Show(LearnPage::Topics)),
            NextUp::OwnRun => Msg::Story(StoryMsg::Close),
        }
    }
}

impl State {
    pub fn example(&self) -> Option<ExampleView<'_>> {
        let (example, close) = match &self.guide {
            Guide::Story(session) => match session.plot {
                Plot::Example { story_id, .. } => {
                    (Some(Example::Story(story_id)), Msg::Story(StoryMsg::Close))
                }
                Plot::Recorded(_) => (None, Msg::Story(StoryMsg::Close)),
            },
            Guide::Lesson { session, .. } if session.is_example() => {
                let first = if session.lesson.apart { session.step } else { 0 };
                (
                    Some(Example::File(session.lesson.name.clone(), first)),
                    Msg::Lesson(LessonMsg::Leave),
                )
            }
            Guide::Visitor | Guide::Lesson { .. } | Guide::Rehearsal { .. } => return None,
        };

        let has_played = self.guide.clip().is_some_and(|clip| clip.is_over(&self.lab));
        let step = self.guide.session().map(|session| session.step());
        let is_narrated = self.guide.narration().is_some();
        let own_words = step.filter(|step| is_narrated || has_played && !step.text.is_empty());
        let next = match self.next_step_of_example() {
            Some(msg) => NextUp::Step(msg.into()),
            None => self.after(example.as_ref()),
        };
        let stand_in = self.guide.story_session().and_then(|it| it.stand_in);
        let own_file = self.file_session().filter(|file| file.is_example() && !file.is_ours);
        let own_title = own_file.map(|file| &*file.lesson.title);
        Some(ExampleView { example, own_title, own_words, stand_in, next, close })
    }

    /// Returns what leads on within the example, until it has ended or the visitor has taken over.
    pub(crate) fn next_step_of_example(&self) -> Option<Msg> {
        if self.guide.story_session().is_some() {
            let open = self.guide.story_cursor()?;
            return (open.has_more() || !open.story.over).then_some(Msg::Story(StoryMsg::Next));
        }

        if !self.guide.clip()?.is_over(&self.lab) {
            Some(Msg::Lesson(LessonMsg::Skip))
        } else {
            self.is_between_scenes().then_some(Msg::Lesson(LessonMsg::On))
        }
    }

    fn after(&self, example: Option<&Example>) -> NextUp {
        match example {
            _ if self.guide.story_session().is_some_and(|it| it.back.guide.has_text()) => {
                NextUp::OwnRun
            }
            None => NextUp::OwnRun,
            Some(Example::File(name, _)) if name == TWO_MINUTES => NextUp::FirstLesson,
            Some(example) => {
                self.library.example_beside(example, true).map_or(NextUp::Learn, NextUp::Example)
            }
        }
    }

    /// Returns false in another page's slide, which has only asked for this one.
    pub(crate) fn has_other_examples(&self) -> bool {
        self.ui.presenting || !self.is_embedded && !self.device.is_framed()
    }

    /// Returns true if your commands go on in the example's cluster. In a frame, its page decides what plays.
    pub(crate) fn leaves_its_cluster(&self) -> bool {
        self.guide.is_example() && !self.is_embedded
    }
}
