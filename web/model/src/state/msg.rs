//! Everything that can happen to the page. Views send messages, and `State::update` routes each to its owner.

use super::{
    article::Quote,
    files::FilesMsg,
    lab::{
        clock::{playback::PauseWhen, wait::Wait},
        composer::Composer,
        experiment::Shortcut,
        terminal::scrollback::{Block, Found, TerminalId},
    },
    learn::LearnMsg,
    storage::device::Entry,
    story::stories::StoryId,
    ui::{
        Dialog, Room, Theme,
        lanes::LanesMsg,
        level::Level,
        notice::{ExportError, Notice},
        options::Options,
    },
};
use account::Part;
use engine::{
    base::{MachineId, Time},
    lab::{
        insight::rehearsal::Setup,
        lesson::{CloseUpLayer, Lesson},
        script::Command,
    },
    sim::{ClientId, MomentId},
};
use figures::{
    gesture::{Gesture, pointed::Pointed},
    options::{Choice, Selection},
};
use std::rc::Rc;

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
    /// Go one step back or forward, and pause.
    Back,
    Forward,
    /// The same for one moment.
    MomentBack,
    MomentForward,
    /// Go to the step that begins at this moment.
    GoToStep(MomentId, Time),
    /// Run at full speed until the answer of this block of the terminal is there.
    ToAnswer(Block),
    Learn(LearnMsg),
    Lesson(LessonMsg),
    Article(ArticleMsg),
    Deck(super::demo::DeckMsg),
    /// Move the playhead to a moment and explain it in the column.
    Explain(MomentId),
    /// Open your member and follow the request that was sent at this moment.
    Follow(MomentId),
    Story(StoryMsg),
    /// Move the playhead to a moment.
    Seek(MomentId),
    /// Move the playhead to a time.
    SeekTime(Time),
    /// Index into [`crate::state::lab::clock::playback::SPEEDS`].
    Speed(usize),
    PauseWhen(PauseWhen),

    // Actions.
    /// End the command of this block of the terminal without its answer.
    Cancel(Block),
    /// Run a command and echo its text in the terminal.
    Run(Command),
    Gesture(GestureMsg),
    /// A line typed at the prompt of a terminal.
    Type(TerminalId, String),
    /// A line that a button offers. It doesn't become part of an open transaction.
    RunLine(TerminalId, String),
    /// The visitor has changed the text at the card's prompt.
    Draft(String),
    /// Run that text, or else the suggestion. A close-up or a rehearsal may have `advised` one.
    Submit {
        advised: Option<String>,
    },
    /// The lessons have an answer to the line that begins this block.
    Found(Block, Option<Vec<Found>>),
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
    /// Open a member's menu, or close it.
    MemberMenu(Option<MachineId>),
    /// Put a level on the stage.
    Show(Level),
    /// Go back to all members, in the view that was shown last.
    Overview,
    /// Open or close the explanation of the current moment.
    Why(bool),
    /// Explain the headline, which is shown as this sentence. The playhead and the clock stay as they are.
    Because(String),
    /// Change what the visitor has chosen within a close-up or a tool.
    InspectAt(Options),
    /// Opens or closes a pane.
    ToggleTerminal,
    /// Switch the stage between picture and table.
    AsTable,
    /// Change what the lanes show.
    Lanes(LanesMsg),
    Theme(Theme),
    /// Load another language.
    Language(&'static str),
    /// The words of this language are loaded.
    Speak(&'static str),
    Dialog(Option<Dialog>),
    /// Switch the presentation mode for lecture halls on or off.
    Present,
    /// The size of the cluster's picture or the prompt's position changed.
    Resize(Room),
    /// The same for the whole stage.
    ResizeStage(Room),
    /// The window has another size.
    ResizeWindow,
    /// It's time to work on the still of an article's figure.
    MakeStill,
    /// A script has changed the lab.
    Refresh,

    // Keeping and sharing.
    /// Copy or save the lines that a panel shows.
    Keep(Keep),
    /// Save pictures, or print them.
    Export(ExportMsg),
    /// Copy a link to the current moment. In a lesson, it only leads to the section.
    Share,
    /// Copy a link to a lesson's figure, with the reader's run in it.
    ShareWork,
    /// Copy the HTML that shows this moment in another page.
    Embed,
    /// The same for a demo that plays by itself.
    EmbedPlaying,
    /// Show a notice.
    Notify(Notice),
    /// Restore an earlier run. `None` closes the offer to restore one.
    BringBack(Option<u32>),
    RemoveRun(u32),
    /// Store the run in the browser.
    Remember,
    /// Save the scenario and all actions as a file.
    Save,
    /// Turn the run into a demo, and open the editor.
    MakeDemo,
    /// Save the open demo's lesson file.
    SaveDemo,
    /// Open a saved run: the file's name, which is empty for pasted text, and its bytes.
    Load(String, Vec<u8>),
    /// The browser went to another entry of its history: back, forward, or to a new address.
    Navigate(Entry),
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

/// What the visitor does in the picture, or with the buttons around the prompt.
#[derive(Clone, PartialEq, Debug)]
pub enum GestureMsg {
    /// Run commands in the cluster that is shown, even if that's a story's.
    Run(Vec<Command>),
    /// Put this request into the prompt.
    Compose(Composer),
    /// The same, but a text that was typed stays.
    Adjust(Composer),
    /// Put this request into the prompt, and open the options of its verb.
    ChooseVerb(Composer),
    ShowOptions(bool),
    /// Send this request at once.
    Send(Composer),
    /// Explain a thing, or close the explanation.
    Point(Option<Pointed>),
    Skip(Wait),
    /// Lets this much time pass in a few seconds.
    Hurry(Time),
    Shortcut(Shortcut),
    /// Something was clicked or dragged in a picture.
    Picture(Gesture),
    /// Opens a close-up at something in it.
    Choose(Part, Choice),
    /// Opens the other figure of programs.
    OpenLayer(CloseUpLayer),
    /// Commands that run at once, and then a line that plays step by step.
    Script {
        setup: String,
        line: String,
    },
    Undo,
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

/// What a reader can do.
#[derive(Clone, PartialEq, Debug)]
pub enum LessonMsg {
    /// Load the lessons, because they may soon be needed.
    Load,
    /// The lessons of this language have arrived, or couldn't be loaded.
    Loaded(&'static str, Option<Rc<super::learn::library::Course>>),
    /// Open a lesson at this step.
    Open(Rc<Lesson>, usize),
    /// Open the lesson with this name at this step, once the lessons have arrived.
    Visit(String, usize),
    /// The same, at a sentence that the search has found.
    VisitQuote(Quote),
    /// Open the visitor's own lesson: the file's name, and its bytes.
    File(String, Vec<u8>),
    /// Forget what was read, and the work on every step.
    Forget,
    UndoForget,
    /// Explain this term, or close the explanation.
    Term(Option<String>),
    /// Go to a step of the lesson, if it exists.
    Go(usize),
    /// The same from the page around a frame, which may count as an earlier release did.
    Posted(usize),
    /// Go to the next step. After the last one, the lesson is over.
    On,
    Back,
    /// End the detour, in a lesson or in a story.
    Return,
    /// Start the open step again.
    Again,
    /// Play the step's own commands, or skip to their end.
    Cause,
    /// Go to the end of what the step plays.
    Skip,
    /// Play the way to the goal once more, or skip to its end while it plays.
    Replay,
    Guess(usize),
    /// Move the knob to the position with this index.
    Knob(usize),
    /// Show what the question is about, or skip to the end if it's being shown.
    See,
    /// Open the next lesson.
    Next,
    Hint,
    /// Reach the goal automatically.
    Solve,
    /// Show or hide the step's text, in a frame. A presentation has a second window for it.
    Text,
    Leave,
}

/// What a reader does in an article. All but the first two are about the figure in use.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ArticleMsg {
    /// The reader is at the section of the figure with this index now.
    Scrolled(usize),
    /// Give the stage to the figure with this index in the article.
    Use(usize),
    /// Play, pause, or play again.
    Press,
    /// Go to the slider's stop with this index.
    Slide(usize),
    /// Choose an answer or none, and see the result.
    Guess(Option<usize>),
    Reset,
    TakeToPlay,
}

/// What the visitor does with a story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoryMsg {
    /// Make a story happen, and play it.
    Begin(StoryId),
    /// Open the story of the write with this ID, or else an example.
    About {
        write: Option<u64>,
        otherwise: StoryId,
    },
    /// Go to a step, counted from 0.
    Go(usize),
    Next,
    Back,
    /// Open or close the reason for the step.
    Why,
    Close,
}

/// Saving pictures, and printing them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExportMsg {
    /// Save the picture on the stage.
    Svg,
    Png,
    GifOfStep,
    GifOfAll,
    /// Print a page for each step.
    Print,
    Cancel,
    /// This many percent are done.
    Progress(u8),
    Finished(Result<(), ExportError>),
}
