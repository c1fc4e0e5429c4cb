//! Everything that can happen to the page. Panels receive values and a `Callback<Msg>`. Only the application turns a message into
//! a change.

use crate::{
    present::cluster::headline::Headline,
    state::{
        files::FilesMsg,
        lab::{
            Selection,
            playback::PauseWhen,
            scrollback::{Block, Found, TerminalId},
        },
        look::{Dialog, Room, Theme, level::Level, notice::Notice, options::Options, panes::Pane},
    },
    text::Words,
    views::{lanes::LanesMsg, lesson::LessonMsg, member::following::StoryMsg, tour::TourMsg},
};
use engine::{
    base::{MachineId, Time},
    lab::{insight::rehearsal::Setup, script::Command},
    sim::{ClientId, MomentId},
};

/// One thing that happened to the page.
#[derive(Clone, PartialEq, Debug)]
pub enum Msg {
    // Time.
    /// The playback's timer is due.
    Wake,
    /// Play if paused, pause if playing.
    Toggle,
    Play,
    Pause,
    /// Go one moment back or forward, and pause.
    Back,
    Forward,
    /// Run at full speed until the answer of this block of the terminal is there.
    ToAnswer(Block),
    /// The tour of the cluster.
    Tour(TourMsg),
    Lesson(LessonMsg),
    /// Move the playhead to a moment and explain it in the column.
    Explain(MomentId),
    /// Open your member and follow the request that was sent at this moment.
    Follow(MomentId),
    Story(StoryMsg),
    /// Move the playhead to a moment.
    Seek(MomentId),
    /// Move the playhead to a time.
    SeekTime(Time),
    /// Index into [`crate::state::lab::playback::SPEEDS`].
    Speed(usize),
    PauseWhen(PauseWhen),

    // Actions.
    /// End the command of this block of the terminal without its answer.
    Cancel(Block),
    /// Run a command and echo its text in the terminal. Every click that changes the cluster comes through here.
    Run(Command),
    /// A line typed at the prompt of a terminal.
    Type(TerminalId, String),
    /// The lessons have an answer to the line that begins this block.
    Found(Block, Found),
    /// Clear a terminal.
    Clear(TerminalId),
    /// Open another terminal next to the others.
    OpenTerminal,
    CloseTerminal(TerminalId),
    /// Open a run of the study as a branch: the moment at which it begins, and its seed.
    OpenRun(MomentId, u64),
    /// Show the study's run next to one that ends the other way.
    ShowJump,
    /// Give up the study.
    CancelStudy,
    Worker(WorkerMsg),
    Live(LiveMsg),
    /// Start a new cluster with this many members.
    NewCluster(u64),
    /// Rehearse an upgrade in a new cluster; `None` ends the rehearsal.
    Rehearse(Option<Setup>),

    // Looking.
    Select(Selection),
    /// Put a level on the stage.
    Show(Level),
    /// Open or close the explanation of the current moment.
    Why(bool),
    /// Explain a headline, which was shown as this sentence. The playhead and the clock stay as they are.
    Because(String, Headline),
    /// The Tools menu was opened or closed.
    Tools(bool),
    /// Change what the visitor has chosen within a close-up or a tool.
    InspectAt(Options),
    /// Opens or closes a pane.
    Pane(Pane),
    /// Switch the stage between picture and table.
    AsTable,
    /// Change what the space-time diagram shows.
    Lanes(LanesMsg),
    Theme(Theme),
    /// Load another language.
    Language(&'static str),
    /// The other language is loaded.
    Speak(Words),
    Dialog(Option<Dialog>),
    /// Switch the presentation mode for lecture halls on or off.
    Present,
    /// The size of the cluster's picture or the prompt's position changed.
    Resize(Room),
    /// The stage's width and height changed.
    ResizeStage(u32, u32),
    /// A script has changed the lab.
    Refresh,

    // Keeping and sharing.
    /// Copy or save the lines that a panel shows.
    Keep(Keep),
    /// Copy a link to the current moment.
    Share,
    /// Copy the HTML that shows this moment in another page.
    Embed,
    /// Show a notice.
    Notify(Notice),
    /// Restore an earlier run. `None` closes the offer to restore one.
    BringBack(Option<u32>),
    RemoveRun(u32),
    /// Store the run in the browser.
    Remember,
    /// Save the scenario and all actions as a file.
    Save,
    /// Save the scenario and all actions as a lesson whose text is still to be written.
    SaveLesson,
    /// Open a saved run or a lesson: the file's name, which is empty for pasted text, and its text.
    Load(String, String),
    /// The address's fragment changed. It may be one of our links.
    Fragment,
    /// Closes the notice at the top of the page.
    Dismiss,
    /// Closes this notice if it's still the one that is shown.
    Fade(Notice),
    /// Close whatever was opened last.
    Escape,
    /// Move the focus to the prompt.
    Prompt,
    /// Choose files to open, or a folder of them.
    Choose {
        folder: bool,
    },
    Files(FilesMsg),
    /// Start a member from the opened files at this index of the list, in its own cluster.
    Begin(usize),
    /// Restore all members from the snapshot that this client saved under this name.
    Restore(ClientId, String),
}

/// What the page does after it has handled a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Then {
    /// Redraw the page.
    Redraw,
    /// Also advance virtual time.
    Wake,
    /// Also store the run, in the browser and for the panic message.
    Keep,
}

impl Msg {
    /// Returns what the page does after this message.
    pub fn then(&self) -> Then {
        match self {
            Msg::Wake | Msg::Toggle | Msg::Play | Msg::Pause | Msg::Back | Msg::Forward => {
                Then::Wake
            }
            Msg::ToAnswer(_) | Msg::Explain(_) | Msg::Live(_) => Then::Wake,
            Msg::Seek(_) | Msg::SeekTime(_) | Msg::Speed(_) | Msg::PauseWhen(_) => Then::Wake,
            Msg::Run(_) | Msg::Cancel(_) | Msg::Type(..) | Msg::NewCluster(_) => Then::Keep,
            Msg::CloseTerminal(_) | Msg::Tour(_) | Msg::Lesson(_) => Then::Keep,
            Msg::Refresh | Msg::Fragment | Msg::RemoveRun(_) => Then::Keep,
            Msg::Clear(_) | Msg::OpenTerminal | Msg::Escape => Then::Wake,
            Msg::OpenRun(..) | Msg::ShowJump => Then::Keep,
            Msg::Prompt | Msg::CancelStudy | Msg::Worker(_) => Then::Redraw,
            Msg::Select(_) | Msg::Show(_) | Msg::InspectAt(_) | Msg::Pane(_) => Then::Redraw,
            Msg::Follow(_) | Msg::Story(_) => Then::Keep,
            Msg::Because(..) | Msg::Found(..) => Then::Redraw,
            Msg::Why(_) | Msg::Tools(_) | Msg::ResizeStage(..) => Then::Redraw,
            Msg::AsTable | Msg::Lanes(_) | Msg::Theme(_) | Msg::Dialog(_) => Then::Redraw,
            Msg::Language(_) | Msg::Speak(_) | Msg::Present => Then::Redraw,
            Msg::Resize(_) | Msg::Dismiss | Msg::Fade(_) | Msg::Notify(_) => Then::Redraw,
            Msg::Share | Msg::Embed | Msg::Save | Msg::SaveLesson | Msg::Keep(_) => Then::Redraw,
            Msg::Choose { .. } | Msg::Files(_) => Then::Redraw,
            Msg::Begin(_) | Msg::Restore(..) | Msg::Rehearse(_) => Then::Keep,
            Msg::Load(..) | Msg::BringBack(_) | Msg::Remember => Then::Wake,
        }
    }
}

/// What to do with the lines that a panel shows for this member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Keep {
    /// Copy the journal to the clipboard.
    Copy(MachineId),
    /// Save the journal as a file.
    Save(MachineId),
    /// Copy the log's entries, as `etcd-dump-logs` prints them, to the clipboard.
    CopyWal(MachineId),
}

/// Returns the message that opens a text as a log.
pub fn pasted(text: &str) -> Msg {
    Msg::Files(FilesMsg::Chosen(vec![("etcd".into(), text.into())]))
}

/// What happens between the page and a live cluster.
#[derive(Clone, PartialEq, Debug)]
pub enum LiveMsg {
    /// Show the live cluster's present, also in place of another run.
    Join,
    /// Keep its recording as an ordinary run.
    Leave,
    /// It's time to ask for more.
    Ask,
    /// The answer about the actions after so many, or `None` if none came. Without a number, it's for [`LiveMsg::Join`].
    Fed(Option<usize>, Option<String>),
    /// The answer to the command with this number.
    Ran(u32, Result<(), String>),
}

/// What happens to the workers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WorkerMsg {
    /// The worker with this index has started, or has answered its batch.
    Answered(usize, String),
    Failed,
    /// Without workers: it's time for the next batch.
    Turn,
}
