//! Who's in charge of the stage, and what you return to.
//!
//! Every guide but the visitor has a run of its own. The visitor's run waits inside the guide, where no command reaches it.

use super::{
    demo::deck::Deck,
    lab::{Lab, clock::playback::Playhead},
    lesson::session::LessonSession,
    story::{
        cursor::StoryCursor,
        stories::{Plot, StandIn},
    },
    ui::{Sight, panes::TerminalPane},
};
use engine::lab::insight::rehearsal::Setup;

/// Who's in charge.
#[derive(Default)]
pub enum Guide {
    #[default]
    Visitor,
    /// A story interrupts any other guide, and holds the clock.
    Story(Box<StorySession>),
    /// A step of a lesson's file, which may also be a challenge, a demo or an example.
    Lesson {
        reading: Box<LessonSession>,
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
    pub sight: Sight,
    pub terminal: TerminalPane,
}

/// A story that the visitor has opened.
pub struct StorySession {
    pub plot: Plot,
    pub following: StoryCursor,
    /// `None` if everything in the story has happened in the visitor's own run.
    pub stand_in: Option<StandIn>,
    /// While the story plays by itself: when its next step is due, in real milliseconds.
    pub due_ms: Option<f64>,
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
    pub sight: Option<Sight>,
}

impl Guide {
    /// Returns true if the column has the text of a lesson or a rehearsal, in place of the headline.
    pub fn has_text(&self) -> bool {
        self.lesson().is_some() || matches!(self, Guide::Rehearsal { .. })
    }

    /// Returns true for an example, be it a story or a file.
    pub fn is_example(&self) -> bool {
        self.reading().is_some_and(LessonSession::is_example)
            || self.telling().is_some_and(|it| matches!(it.plot, Plot::Example { .. }))
    }

    /// Returns the guide that a story has interrupted, or else this one.
    pub fn below_story(&self) -> &Guide {
        self.telling().map_or(self, |telling| &telling.back.guide)
    }

    pub fn telling(&self) -> Option<&StorySession> {
        if let Guide::Story(telling) = self { Some(telling) } else { None }
    }

    /// During a detour, returns how many steps of its story had happened.
    pub fn detour(&self) -> Option<usize> {
        self.telling().and_then(|it| it.detour).or_else(|| self.reading()?.answers.detour)
    }

    pub fn reading(&self) -> Option<&LessonSession> {
        if let Guide::Lesson { reading, .. } = self { Some(reading) } else { None }
    }

    /// Returns the open step, unless it's an example's.
    pub fn lesson(&self) -> Option<&LessonSession> {
        self.reading().filter(|reading| !reading.is_example())
    }

    /// Returns the lesson that arranges the picture. A demo looks as its run did.
    pub fn director(&self) -> Option<&LessonSession> {
        self.lesson().filter(|reading| reading.deck.is_none())
    }

    /// Returns the open demo.
    pub fn deck(&self) -> Option<&Deck> {
        self.reading()?.deck.as_deref()
    }

    /// Returns the visitor's own run, if it's waiting.
    pub fn waiting_run(&self) -> Option<&Lab> {
        match self {
            Guide::Visitor => None,
            Guide::Story(telling) => telling.back.guide.waiting_run().or(telling.back.lab.as_ref()),
            Guide::Lesson { home, .. } | Guide::Rehearsal { home, .. } => Some(&home.lab),
        }
    }

    /// Returns all labs that are waiting, the visitor's own first.
    pub fn waiting_labs(&mut self) -> Vec<&mut Lab> {
        match self {
            Guide::Visitor => Vec::new(),
            Guide::Story(telling) => {
                let Interrupted { guide, lab, .. } = &mut telling.back;
                guide.waiting_labs().into_iter().chain(lab).collect()
            }
            Guide::Lesson { home, .. } | Guide::Rehearsal { home, .. } => vec![&mut home.lab],
        }
    }

    /// The open story. A lesson shows stories too, and stays in charge.
    pub fn following(&self) -> Option<&StoryCursor> {
        match self {
            Guide::Visitor | Guide::Rehearsal { .. } => None,
            Guide::Story(telling) => telling.detour.is_none().then_some(&telling.following),
            Guide::Lesson { reading, .. } => reading.following.as_ref(),
        }
    }

    pub fn following_mut(&mut self) -> Option<&mut StoryCursor> {
        match self {
            Guide::Visitor | Guide::Rehearsal { .. } => None,
            Guide::Story(telling) => telling.detour.is_none().then_some(&mut telling.following),
            Guide::Lesson { reading, .. } => reading.following.as_mut(),
        }
    }
}
