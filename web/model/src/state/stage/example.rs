//! The open example: how far it has played, and what comes after it. A visitor can't tell if it's a story or a file.

use super::Stage;
use crate::state::{
    address::TWO_MINUTES,
    guide::Guide,
    lab::clock::{pace::reading_ms, rest::ReadingTime},
    learn::{LearnMsg, library::Library, topics::Example},
    lesson::session::LessonSession,
    msg::{LessonMsg, Msg, StoryMsg},
    story::stories::{Plot, StandIn},
    ui::learn::LearnPage,
};
use engine::lab::lesson::{Piece, Step, course::FIRST_LESSON};

/// A narrated step's last picture stays at least this long, even if its sentence has been read.
const MIN_REST_MS: u32 = 3000;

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

impl<'a> ExampleView<'a> {
    pub fn new(stage: &'a Stage, library: &Library) -> Option<ExampleView<'a>> {
        let (example, close) = match &stage.guide {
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

        let has_played = stage.guide.clip().is_some_and(|clip| clip.is_over(&stage.lab));
        let step = stage.guide.session().map(|session| session.step());
        let is_narrated = stage.guide.narration().is_some();
        let own_words = step.filter(|step| is_narrated || has_played && !step.text.is_empty());
        let next = match stage.next_step_of_example() {
            Some(msg) => NextUp::Step(msg.into()),
            None => NextUp::after(stage, library, example.as_ref()),
        };
        let stand_in = stage.guide.story_session().and_then(|it| it.stand_in);
        let own_file = stage.file_session().filter(|file| file.is_example() && !file.is_ours);
        let own_title = own_file.map(|file| &*file.lesson.title);
        Some(ExampleView { example, own_title, own_words, stand_in, next, close })
    }
}

impl NextUp {
    fn after(stage: &Stage, library: &Library, example: Option<&Example>) -> NextUp {
        match example {
            _ if stage.guide.story_session().is_some_and(|it| it.back.guide.has_text()) => {
                NextUp::OwnRun
            }
            None => NextUp::OwnRun,
            Some(Example::File(name, _)) if name == TWO_MINUTES => NextUp::FirstLesson,
            Some(example) => {
                library.example_beside(example, true).map_or(NextUp::Learn, NextUp::Example)
            }
        }
    }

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

impl Stage {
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

    /// Returns false in another page's slide, which has only asked for this one.
    pub(crate) fn has_other_examples(&self) -> bool {
        self.ui.presenting || !self.ui.is_embedded && !self.ui.is_framed
    }

    /// Returns true if your commands go on in the example's cluster. In a frame, its page decides what plays.
    pub(crate) fn leaves_its_cluster(&self) -> bool {
        self.guide.is_example() && !self.ui.is_embedded
    }

    /// Returns true if a step of an example has played, and another one follows.
    pub(crate) fn is_between_scenes(&self) -> bool {
        self.guide.session().is_some_and(LessonSession::has_next_scene)
            && self.guide.clip().is_some_and(|clip| clip.is_over(&self.lab))
    }

    /// In front of a class, and in another page's slide, an example doesn't go on by itself.
    pub(crate) fn waits_for_remote(&self) -> bool {
        self.ui.presenting || self.ui.is_embedded
    }

    /// A question waits for the reader, and so does a step that doesn't play.
    pub(crate) fn is_autoplaying(&self) -> bool {
        let goes_on = self.guide.session().is_some_and(LessonSession::has_next_scene)
            && !self.waits_for_remote();
        (self.autoplay.loops || goes_on)
            && !self.autoplay.is_paused
            && !self.is_editing()
            && self.guide.session().is_some_and(|session| !session.is_undecided())
            && self
                .guide
                .clip()
                .is_some_and(|clip| self.lab.clock.playback.playing || clip.is_over(&self.lab))
    }

    /// Returns how long the caption has to stay, if another figure follows by itself.
    pub(crate) fn reading_time(&self) -> Option<ReadingTime> {
        let session = self.guide.session().filter(|_| self.is_autoplaying())?;
        let total_ms = reading_ms(&words_to_read(session)) as u32;
        Some(ReadingTime {
            total_ms,
            rest_ms: if session.is_narrating() { MIN_REST_MS } else { total_ms },
        })
    }
}

/// A demo's paragraphs are the teacher's notes, and an example's are on the screen.
fn words_to_read(session: &LessonSession) -> String {
    let step = session.step();
    let paragraphs = if session.is_example() { &step.text[..] } else { &[] };
    step.title.clone() + &String::from_iter(paragraphs.iter().flatten().map(Piece::text))
}
