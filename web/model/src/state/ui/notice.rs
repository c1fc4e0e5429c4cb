//! Messages from the page itself: about sharing, and about links and files that are opened.

use engine::{base::Text, lab::script::share::open::Drift};

/// A line at the top of the page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Notice {
    pub what: Noticed,
    pub bad: bool,
}

impl Notice {
    /// True for "copied" and the like, which need no reaction.
    pub fn is_confirmation(&self) -> bool {
        let confirms = matches!(
            self.what,
            Noticed::Shared
                | Noticed::SharedHere
                | Noticed::SharedSection
                | Noticed::SharedFrame
                | Noticed::Copied
                | Noticed::Began
                | Noticed::LiveReset
                | Noticed::WorkIsBack
                | Noticed::Loaded(_)
        );
        confirms && !self.bad
    }
}

/// What a notice says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Noticed {
    Shared,
    /// The copied link leads to a file on this computer.
    SharedHere,
    /// The code of a frame was copied, with a link in it.
    SharedFrame,
    /// The saved file has messages of real programs.
    SavedSecrets,
    /// The copied link leads to a lesson's section, and has no run.
    SharedSection,
    /// The run has messages of real programs, so the browser doesn't keep it.
    SecretsNotKept,
    /// The users of an opened run, each with the stand-in for their password.
    StandIns(Vec<(String, String)>),
    /// The browser doesn't let the page copy this link, so the visitor has to do it.
    ByHand(String),
    /// A claim in a lesson that isn't true.
    Untrue(Text),
    /// Words that the page needs couldn't be loaded, such as those of another language.
    NoWords,
    /// Whether text could be copied to the clipboard.
    Copied,
    CopyFailed,
    NotExported(ExportError),
    Loaded(Source),
    /// The engine was corrected after the run was recorded, so the run has a different result now.
    Drifted {
        source: Source,
        drift: Drift,
        has_corrected_program: bool,
    },
    /// A member now runs on files from the visitor.
    Began,
    /// The run can't be shared or saved because a member runs on files from the visitor.
    HasFiles,
    /// A run can't become a demo, or a demo can't grow.
    DemoHasFiles,
    DemoTooLong,
    DemoNotKept,
    CaptionTooLong,
    /// A lesson file isn't as the page has saved it.
    Flawed(Vec<Flaw>),
    /// The run is longer than a saved run may be.
    TooLong,
    /// The run will soon be longer than a saved run may be.
    NearlyTooLong,
    /// The run is too long for a link, but not for a file.
    NoLink,
    /// The browser has no room left to keep the run for the next visit.
    NotKept,
    /// The browser lets the page store nothing.
    NoStorage,
    Opening {
        source: Source,
        done: u32,
        all: u32,
    },
    /// The source can't be opened. The text is the engine's reason.
    Refused(Source, Text),
    /// The live cluster's recording has reached its limit, or its program no longer answers.
    LiveFull,
    LiveGone,
    /// The page has joined the live cluster's new run.
    LiveReset,
    /// A link can't be opened.
    Torn(Torn),
    /// The lesson in a link has a mistake. The text is the engine's reason.
    BadLesson(Text),
    /// A link led to a task that the reader has already worked on.
    WorkIsBack,
}

/// Where a cluster is opened from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Source {
    Link,
    /// An earlier run of the visitor, by its number.
    Before(u32),
    File(String),
    /// The visitor's run from before a reload.
    Reload,
}

/// Why a picture or a GIF wasn't saved.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExportError {
    TooLong,
    StepTooLong,
    /// The browser has refused to draw it.
    Failed,
}

/// Why files can't be opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    TooLarge,
    /// The page's memory is nearly full.
    NoRoom,
    /// The engine's own reason.
    Engine(Text),
}

/// What the teacher has to know about a file. Lines are counted from 1.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Flaw {
    Cut {
        line: usize,
    },
    /// A command with curly quotes could be read in two ways, and this one was taken.
    Guessed {
        line: usize,
        command: String,
    },
    /// The editor would lose this line.
    NotEditable {
        line: usize,
    },
}

/// What is wrong with a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Torn {
    /// Its end is missing.
    Cut,
    /// The link was changed to capitals.
    Capitals,
    /// The text after `#` is unknown here.
    Unknown,
    /// It names a teacher's own lesson, and doesn't have the text.
    NoLesson,
    /// The course has no lesson with that name.
    UnknownLesson,
    /// A part that the page knows has a value that it can't read.
    Garbled,
}
