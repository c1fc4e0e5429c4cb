//! What the page shows, and what it lets you do. Views read this value, so they needn't know who's in charge.

use super::Stage;
use crate::state::{
    demo::deck::Deck,
    guide::Guide,
    lab::{
        composer::{Composer, has_write},
        given_put,
    },
    lesson::session::{LessonSession, Phase},
    story::{cursor::StoryCursor, stories::Plot},
    ui::{level::Level, panes::Width},
};
use account::survey::recent_acts;
use engine::{lab::lesson::Lesson, sim::MomentId};
use figures::options::HandleVisibility;

#[derive(Clone, Copy)]
pub struct PageMode<'a> {
    pub narrator: Narrator,
    /// The page scrolls through a lesson, and the stage is one of its figures.
    pub is_article: bool,
    /// The page is one sentence, a picture and a strip, for a projector.
    pub is_slide: bool,
    /// The stage is one of a lesson's figures, in its article or on a slide.
    pub is_figure: bool,
    /// Whatever has ended by this moment isn't news: it belongs to an earlier section, or to the opening.
    pub section_start: Option<MomentId>,
    /// The file that the visitor is in, even while a story interrupts it.
    pub file: Option<&'a Lesson>,
    /// What the visitor does here stays with the step, and doesn't join their earlier runs.
    pub keeps_work: bool,
    pub step: StepMode,
    /// An example is telling its own story, so the page has nothing else to say.
    pub narration: Option<NarrationMode>,
    pub demo: Option<&'a Deck>,
    /// The index of the demo's open slide.
    pub slide: Option<usize>,
    /// The story whose step the picture shows.
    pub story: Option<&'a StoryCursor>,
    /// What that story is about, unless a lesson tells it.
    pub plot: Option<Plot>,

    /// `None` where the picture isn't for playing.
    pub handles: Option<HandleVisibility>,
    pub card: CardMode,
    /// The visitor is trying something that the text isn't about, so the column has the way back.
    pub is_on_detour: bool,
    /// A lesson has the column, and the headline tells the visitor's own action below its text.
    pub tells_action: bool,
    /// Actions up to this moment have set the scene, so Undo leaves them.
    pub scene_set_at: MomentId,
    /// A rule that's broken up to this moment raises no alarm, because the text expects it.
    pub excused_until: MomentId,
    pub can_skip_waits: bool,
}

/// What a lesson's open step decides about the page. Without one, all of it is false.
#[derive(Clone, Copy, Default)]
pub struct StepMode {
    /// It has a text beside the picture.
    pub is_open: bool,
    /// It arranges the picture. A demo's step doesn't, because it looks as its run did.
    pub directs_picture: bool,
    pub has_question: bool,
    /// The question is open, so nothing may give its answer away.
    pub hides_outcome: bool,
    pub has_task: bool,
    pub needs_prompt: bool,
    /// It names the steps of a story that it shows, so the story has no buttons of its own.
    pub leads_story: bool,
}

impl StepMode {
    fn new(session: &LessonSession) -> StepMode {
        let (step, directs_picture) = (session.step(), session.deck.is_none());
        StepMode {
            is_open: true,
            directs_picture,
            has_question: directs_picture && step.predict.is_some(),
            hides_outcome: session.is_undecided(),
            has_task: step.goal.is_some(),
            needs_prompt: session.needs_prompt(),
            leads_story: step.tells_story(),
        }
    }
}

/// How far a narrated example has got.
#[derive(Clone, Copy)]
pub struct NarrationMode {
    /// The index of the sentence on the screen.
    pub sentence: usize,
    pub sentence_count: usize,
    pub has_next: bool,
}

impl NarrationMode {
    fn new(session: &LessonSession) -> NarrationMode {
        NarrationMode {
            sentence: session.figure_index(),
            sentence_count: session.figures().count(),
            has_next: session.has_next_scene(),
        }
    }
}

/// Whose words are at the top of the column.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Narrator {
    /// The headline alone, in the visitor's own run.
    FreePlay,
    /// The headline below a name. That's also a look at your own request.
    Example,
    Lesson,
    Editor,
    Rehearsal,
}

/// What the client's card has.
#[derive(Clone, Copy)]
pub struct CardMode {
    /// False where a lesson's text gets its room.
    pub is_shown: bool,
    /// The prompt has the command that's being played, and suggests none.
    pub is_quoting: bool,
    /// False while they would give a result away.
    pub has_answers: bool,
    pub has_composer: bool,
    /// A lesson may ask for any request, so its composer has the options in sight.
    pub is_complete: bool,
}

impl CardMode {
    fn new(stage: &Stage, handles: Option<HandleVisibility>) -> CardMode {
        let Stage { guide, lab, ui, .. } = stage;
        let has_taken_over = guide.detour().is_some();
        let is_playing_example = guide.is_example() && stage.next_step_of_example().is_some();
        let has_ended = stage.leaves_its_cluster() && !is_playing_example;
        let is_story = guide.story_session().is_some() && !has_taken_over;

        let has_picture = !matches!(ui.level, Level::Tool(_));
        let wants_composer = match guide.lesson() {
            // there, it only appears under the pointer
            _ if stage.is_slide() => has_picture,
            Some(_) if ui.presenting => false,
            // a task that takes only faults has the picture for that
            Some(lesson) if stage.is_article() => {
                let has_solution = lesson.step().goal.iter().any(|it| !it.solution.is_empty());
                lesson.needs_prompt() && (!has_solution || !lesson.needed_verbs().is_empty())
            }
            // the last step needs the room for its summary
            Some(lesson) => lesson.step().goal.is_some() || has_taken_over,
            None => {
                has_picture
                    && (ui.knows_composer || ui.level.part().is_some() || has_write(lab.timeline()))
            }
        };
        let is_composed = has_picture && lab.composer != Composer::default();
        let may_compose = handles
            .is_some_and(|it| it != HandleVisibility::OnHover || has_ended && !ui.presenting);

        let is_result_hidden = is_story
            || guide.is_example() && !has_taken_over
            || guide.director().is_some_and(|it| !it.answers.has_acted);
        CardMode {
            is_shown: guide.lesson().or(guide.narration()).is_none_or(LessonSession::needs_prompt)
                || ui.has_typed
                || has_taken_over
                || stage.is_at_end_of_demo(),
            is_quoting: is_playing_example || is_story && !has_ended,
            has_answers: ui.has_typed || !is_result_hidden,
            has_composer: (wants_composer || is_composed) && may_compose && ui.why.is_none(),
            is_complete: guide.lesson().is_some(),
        }
    }
}

impl<'a> PageMode<'a> {
    pub(super) fn new(stage: &'a Stage) -> PageMode<'a> {
        let guide = &stage.guide;
        let narrator = match guide {
            Guide::Visitor => Narrator::FreePlay,
            Guide::Story(_) => Narrator::Example,
            Guide::Lesson { .. } if stage.is_editing() => Narrator::Editor,
            Guide::Lesson { session, .. } if session.is_example() => Narrator::Example,
            Guide::Lesson { .. } => Narrator::Lesson,
            Guide::Rehearsal { .. } => Narrator::Rehearsal,
        };

        let has_taken_over = guide.detour().is_some();
        let file = guide.below_story().session();
        let is_at_work =
            guide.session().is_some_and(|it| it.answers.has_acted && it.phase() != Phase::Solved);
        // before that, a sentence about the run could give an answer or a solution away
        let last_action = recent_acts(stage.lab.timeline()).next().map(|act| act.moment);
        // a picture may rest before its step's end, or still be playing
        let is_what_if = has_taken_over && stage.lab.has_more_than_given();
        let is_own_action =
            is_what_if || guide.lesson().is_some_and(|it| last_action > Some(it.answers.since));
        let has_acted = guide.lesson().is_some_and(|it| it.answers.has_acted) && is_own_action;
        let adds_slide = stage.is_at_end_of_demo();
        let handles = handle_visibility(stage);
        let section_start = match file {
            Some(session) if stage.is_figure() => session.answers.began,
            // the opening's put isn't the visitor's, so the picture has no answer to it
            _ if matches!(stage.ui.level, Level::Cluster | Level::Rows)
                && stage.lab.is_at_opening() =>
            {
                Some(stage.lab.timeline().cursor())
            }
            _ => None,
        };
        PageMode {
            narrator,
            is_article: stage.is_article(),
            is_slide: stage.is_slide(),
            is_figure: stage.is_figure(),
            section_start,
            file: file.map(|session| &*session.lesson),
            keeps_work: file.is_some_and(|session| !session.is_example()),
            step: guide.lesson().map(StepMode::new).unwrap_or_default(),
            narration: guide.narration().map(NarrationMode::new),
            demo: guide.deck(),
            slide: guide.open_slide(),
            story: guide.story_cursor(),
            plot: guide.story_session().map(|it| it.plot),
            handles,
            card: CardMode::new(stage, handles),
            is_on_detour: has_taken_over && !guide.is_example() && !adds_slide,
            tells_action: has_acted && (is_at_work || has_taken_over) && !adds_slide,
            scene_set_at: guide
                .lesson()
                .map(|session| session.answers.since)
                .or(given_put(stage.lab.timeline()))
                .unwrap_or(0),
            excused_until: if file.is_some_and(|it| it.step().quiet) {
                MomentId::MAX
            } else {
                stage.lab.excused
            },
            can_skip_waits: narrator == Narrator::FreePlay || has_taken_over || is_at_work,
        }
    }

    /// Returns true if a text stands in place of the headline.
    pub fn has_text(&self) -> bool {
        !matches!(self.narrator, Narrator::FreePlay | Narrator::Example)
    }

    pub fn is_free_play(&self) -> bool {
        self.narrator == Narrator::FreePlay
    }

    /// The moment at which the story on the map began.
    pub fn followed(&self) -> Option<MomentId> {
        self.story.map(|it| it.story.id)
    }

    /// Returns true if the picture is there to be played with, and not only to be looked at.
    pub fn invites_play(&self) -> bool {
        self.handles.is_some_and(|it| it != HandleVisibility::OnHover)
    }

    /// Returns true if the picture is laid out for a text or a story, and not for the visitor's requests.
    pub fn is_staged(&self) -> bool {
        !self.is_on_detour && (self.story.is_some() || self.step.directs_picture)
    }
}

impl Stage {
    /// Returns true if the page is laid out as a slide. A phone and a frame stay as they are.
    pub fn is_slide(&self) -> bool {
        let ui = &self.ui;
        ui.presenting && ui.learn.is_none() && ui.width == Width::Wide && !self.ui.is_embedded
    }

    /// Returns true if the column offers the ways to begin. If you've acted twice, you came to play, and *Learn* has them too.
    pub fn offers_ways_to_begin(&self) -> bool {
        matches!(self.guide, Guide::Visitor)
            && !self.ui.is_embedded
            && !self.is_slide()
            && !self.lab.is_live()
            && self.lab.action_count() < 2
    }
}

fn handle_visibility(stage: &Stage) -> Option<HandleVisibility> {
    let is_fresh = stage.ui.level == Level::Cluster && !stage.lab.has_actions();
    match &stage.guide {
        _ if stage.ui.is_embedded || stage.lab.session.twin.is_some() => None,
        guide if guide.detour().is_some() => Some(HandleVisibility::Shown),
        Guide::Rehearsal { .. } => None,
        Guide::Lesson { session, .. } if session.is_narrating() => None,
        Guide::Lesson { session, .. } if session.needs_prompt() => Some(HandleVisibility::Shown),
        Guide::Lesson { .. } | Guide::Story(_) => Some(HandleVisibility::OnHover),
        Guide::Visitor if is_fresh => Some(HandleVisibility::Unseen),
        Guide::Visitor => Some(HandleVisibility::Shown),
    }
}
