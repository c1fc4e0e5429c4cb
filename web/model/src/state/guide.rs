//! Who's in charge of the stage, and what you return to.
//!
//! A `Guide` is the visitor, a lesson file, a story, or the rehearsal of an upgrade. Every guide
//! but the visitor has a run of its own. Meanwhile the visitor's run waits inside the guide, where
//! no command reaches it. The `Navigator` swaps the two.
//!
//! Views never ask the guide. They read `PageMode` in `state/stage/mode.rs`, which says what's shown and
//! what's allowed.
//!
//! - Lessons, challenges, demos and most examples are lesson files.
//! - Outside a task, a gesture begins a **detour**: you play with the step's cluster until you
//!   return. On a slide, that's a "what if" (`state/stage/slide.rs`).
//! - A lesson's step stores the reader's work. An example's doesn't: its run joins the visitor's
//!   earlier runs, as a story's does (`state/persistence/examples.rs`).
//! - A narrated example has its own sentences in place of the headlines, and is drawn as a lesson's
//!   figure (`state/lesson/narrated.rs`).

use super::{
    demo::deck::{Deck, Slide},
    lab::{Lab, clock::playback::Playhead},
    lesson::{clip::Clip, session::LessonSession},
    story::{
        cursor::StoryCursor,
        stories::{Plot, StandIn},
    },
    ui::{Viewpoint, panes::TerminalPane},
};
use engine::lab::insight::rehearsal::Setup;

/// Who's in charge.
#[derive(Default)]
pub enum Guide {
    #[default]
    Visitor,
    /// A story interrupts any other guide.
    Story(Box<StorySession>),
    /// A step of a lesson's file, which may also be a challenge, a demo or an example.
    Lesson {
        session: Box<LessonSession>,
        home: Box<Home>,
    },
    Rehearsal {
        setup: Setup,
        home: Box<Home>,
    },
}

/// The visitor's run and view, as they left them.
pub struct Home {
    pub lab: Lab,
    pub viewpoint: Viewpoint,
    pub terminal: TerminalPane,
}

/// A story that the visitor has opened.
pub struct StorySession {
    pub plot: Plot,
    pub cursor: StoryCursor,
    /// `None` if everything in the story has happened in the visitor's own run.
    pub stand_in: Option<StandIn>,
    /// While the visitor plays with the story's cluster: how many steps had happened.
    pub detour: Option<usize>,
    pub back: Interrupted,
}

/// What a story returns to.
pub struct Interrupted {
    /// Never a story.
    pub guide: Guide,
    /// `None` if the run can't be copied, because it's live or very long. It then stays on the stage.
    pub lab: Option<Lab>,
    pub playhead: Playhead,
    /// `None` for what that guide shows by itself.
    pub viewpoint: Option<Viewpoint>,
}

impl Guide {
    /// Returns true if the column has the text of a lesson or a rehearsal, in place of the headline.
    pub fn has_text(&self) -> bool {
        self.lesson().is_some() || matches!(self, Guide::Rehearsal { .. })
    }

    /// Returns true for an example, be it a story or a file.
    pub fn is_example(&self) -> bool {
        self.session().is_some_and(LessonSession::is_example)
            || self.story_session().is_some_and(|it| matches!(it.plot, Plot::Example { .. }))
    }

    /// Returns the guide that a story has interrupted, or else this one.
    pub fn below_story(&self) -> &Guide {
        self.story_session().map_or(self, |session| &session.back.guide)
    }

    pub fn story_session(&self) -> Option<&StorySession> {
        if let Guide::Story(session) = self { Some(session) } else { None }
    }

    /// During a detour, returns how many steps of its story had happened.
    pub fn detour(&self) -> Option<usize> {
        self.story_session().and_then(|it| it.detour).or_else(|| self.session()?.answers.detour)
    }

    pub fn session(&self) -> Option<&LessonSession> {
        if let Guide::Lesson { session, .. } = self { Some(session) } else { None }
    }

    /// Returns the open step, unless it's an example's.
    pub fn lesson(&self) -> Option<&LessonSession> {
        self.session().filter(|session| !session.is_example())
    }

    /// Returns the lesson that arranges the picture. A demo looks as its run did.
    pub fn director(&self) -> Option<&LessonSession> {
        let session = self.lesson().or(self.narration());
        session.filter(|session| session.deck.is_none())
    }

    /// Returns the example that is telling its own story.
    pub fn narration(&self) -> Option<&LessonSession> {
        self.session().filter(|session| session.is_narrating())
    }

    /// Returns the open demo.
    pub fn deck(&self) -> Option<&Deck> {
        self.session()?.deck.as_deref()
    }

    /// Returns the visitor's own run, if it's waiting.
    pub fn waiting_run(&self) -> Option<&Lab> {
        match self {
            Guide::Visitor => None,
            Guide::Story(session) => session.back.guide.waiting_run().or(session.back.lab.as_ref()),
            Guide::Lesson { home, .. } | Guide::Rehearsal { home, .. } => Some(&home.lab),
        }
    }

    /// Returns all labs that are waiting, the visitor's own first.
    pub fn waiting_labs(&mut self) -> Vec<&mut Lab> {
        match self {
            Guide::Visitor => Vec::new(),
            Guide::Story(session) => {
                let Interrupted { guide, lab, .. } = &mut session.back;
                guide.waiting_labs().into_iter().chain(lab).collect()
            }
            Guide::Lesson { home, .. } | Guide::Rehearsal { home, .. } => vec![&mut home.lab],
        }
    }

    /// The open story. A lesson shows stories too, and stays in charge.
    pub fn story_cursor(&self) -> Option<&StoryCursor> {
        match self {
            Guide::Visitor | Guide::Rehearsal { .. } => None,
            Guide::Story(session) => session.detour.is_none().then_some(&session.cursor),
            Guide::Lesson { session, .. } => session.story_cursor.as_ref(),
        }
    }

    pub fn story_cursor_mut(&mut self) -> Option<&mut StoryCursor> {
        match self {
            Guide::Visitor | Guide::Rehearsal { .. } => None,
            Guide::Story(session) => session.detour.is_none().then_some(&mut session.cursor),
            Guide::Lesson { session, .. } => session.story_cursor.as_mut(),
        }
    }

    pub fn open_slide(&self) -> Option<usize> {
        self.deck()?.shown().nth(self.session()?.step)
    }

    /// Returns the lesson that an export is made of, untouched and at its open step.
    pub fn exported_step(&self) -> Option<LessonSession> {
        self.session().map(LessonSession::untouched)
    }

    pub(crate) fn clip(&self) -> Option<Clip> {
        self.session()?.open_clip()
    }

    /// Returns the commands of the open file. Their passwords are no secret.
    pub fn public_commands(&self) -> Vec<&str> {
        self.session().map(LessonSession::commands).unwrap_or_default()
    }

    /// Returns the open slide, until a “what if” takes its place.
    pub fn played_slide(&self) -> Option<&Slide> {
        self.session()?.open_clip()?;
        self.deck()?.slides.get(self.open_slide()?)
    }
}
