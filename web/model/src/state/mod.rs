//! The page's state and its messages. It's plain Rust, so tests run it without a browser.
//!
//! [`State::update`] routes a message to the type that owns its concern, and [`State::advance`]
//! gives the real time to the clock. The application calls the second after every message, so no
//! message can start the clock and forget its timer.
//!
//! | type | folder | its concern |
//! | --- | --- | --- |
//! | `Stage` | `state/stage/` | who's in charge, their run, and how it's shown |
//! | `Input` | `state/input/` | commands and gestures |
//! | `Storage` | `state/persistence/` | what the browser keeps, and when |
//! | `Navigator` | `state/navigator/` | opening and closing a step, a story or free play |
//! | `Editor` | `state/editor/` | a teacher's demo |
//! | `Reader` | `state/reader/` | what you do in a lesson |
//! | `Router` | `state/router/` | the address and the browser's history |
//!
//! Each only uses those above it. `State` owns the stage, the storage, the library and the address
//! bar, and the other types borrow the ones that they may change. They work on these values:
//!
//! | folder | what |
//! | --- | --- |
//! | `state/ui/` | what the visitor has opened and chosen |
//! | `state/lab/` | one run: a `Lab` with its `Clock`, `Steps` and `Terminals` |
//! | `state/story/` | the examples inside a member, and the `StoryCursor` that goes through one |
//! | `state/demo/` | a demo's `Deck`. Each edit rewrites its file, so you see what a link plays |
//! | `state/lesson/` | the open step of a lesson file: its `LessonSession`, `Phase` and task |
//! | `state/guide.rs` | whose run is on the stage |
//! | `state/address/` | places, links, and the repair of damaged runs and demos |
//! | `state/storage/` | the formats in which the browser stores things |
//! | `state/learn/` | the `Library` of lessons, and its topics |

pub mod address;
pub mod article;
pub mod demo;
mod editor;
pub mod export;
pub mod files;
pub mod guide;
mod input;
pub mod lab;
pub mod learn;
pub mod lesson;
pub mod msg;
mod navigator;
mod persistence;
mod reader;
mod router;
pub mod stage;
pub mod storage;
pub mod story;
pub mod ui;
mod update;

use address::repair;
use editor::Editor;
use input::{Input, remote::Remote};
use lab::{Lab, Owner};
use learn::library::Library;
use msg::Msg;
use navigator::Navigator;
use persistence::Storage;
use reader::Reader;
use router::{AddressBar, Router, links::Links};
use stage::{Stage, example::ExampleView};
use std::rc::Rc;
use storage::{
    device::{Device, Entry, Shelf},
    progress::Progress,
};
use ui::{UiState, panes::TerminalPane};

/// Everything that the page knows.
pub struct State {
    pub stage: Stage,
    pub storage: Storage,
    pub library: Library,
    pub bar: AddressBar,
}

/// Links and frames that bring no run of their own count on this cluster.
const LINK_SEED: u64 = 1;

impl State {
    /// Opens the page at an entry of the browser's history.
    pub fn new(device: Rc<dyn Device>, entry: Entry, language: &'static str) -> State {
        let fragment = repair::clean(&entry.fragment);
        let ui = UiState {
            language,
            is_embedded: address::has(&fragment, address::EMBED),
            is_framed: device.is_framed(),
            hides_notes: address::has(&fragment, address::WITHOUT_NOTES),
            terminal: TerminalPane::read(
                &device.get(Shelf::Lasting, storage::PANES).unwrap_or_default(),
            ),
            ..UiState::default()
        };
        let mut stage = Stage::new(first_lab(&*device, &fragment), ui);
        let storage = Storage::load(device, entry.visit);
        stage.lab.keeping.owner = Owner::Visitor;
        stage.autoplay.loops = address::has(&fragment, address::AUTOPLAY);
        stage.wants_editor = storage.visit.is_editing;

        let mut library = Library::default();
        library.progress = Progress::load(&*storage.device);
        library.can_undo_forgetting = storage.visit.forgotten.is_some();

        let mut state = State { stage, storage, library, bar: AddressBar::default() };
        state.router().start(fragment);
        state
    }

    /// Does everything that is due when the real clock says `now_ms`. Returns the milliseconds after which to call this again, or
    /// `None` if only a message can change anything. `busy` returns true when it's time to give way to the browser.
    pub fn advance(&mut self, now_ms: f64, busy: impl Fn() -> bool) -> Option<f64> {
        for msg in self.router().continue_navigation() {
            self.update(msg, now_ms);
        }

        let stage = &mut self.stage;
        // the stage waits behind *Learn*, but a live cluster waits for no visitor
        let next_ms =
            if stage.ui.learn.is_some() && !stage.lab.is_live() && !stage.lab.is_computing() {
                stage.lab.clock.playback.jump();
                None
            } else {
                stage.lab.clock.viewing = stage.viewing();
                let next_ms = stage.lab.wake(now_ms, busy);
                if stage.lab.clock.is_read(now_ms) {
                    self.navigator().open_next_figure();
                }
                next_ms
            };
        self.navigator().keep_up();
        self.stage.lab.follow_with_twin();
        self.router().write_address(false);

        let Stage { guide, lab, navigation, .. } = &self.stage;
        let has_work = navigation.as_ref().is_some_and(|it| it.is_ready(&self.library))
            || guide.session().is_some_and(|it| it.is_judging(lab));
        if has_work { Some(0.0) } else { next_ms }
    }

    /// Returns true if more has changed since the last save than the time.
    pub fn has_unsaved_changes(&self) -> bool {
        self.storage.has_unsaved_changes(&self.stage, &self.bar.fragment)
    }

    pub fn save(&mut self) {
        self.storage.save(&mut self.stage, &self.bar.fragment);
    }

    pub fn example(&self) -> Option<ExampleView<'_>> {
        ExampleView::new(&self.stage, &self.library)
    }

    /// Returns what a key of a presentation remote does now.
    pub fn remote(&self, is_forward: bool) -> Option<Msg> {
        Remote { stage: &self.stage, library: &self.library }.press(is_forward)
    }

    /// Returns what a frame reports: the lesson's name, its step counted from 1, and its number of steps.
    pub fn reported_step(&self) -> Option<(String, usize, usize)> {
        reader::embed::reported_step(&self.stage, &self.storage, &self.library)
    }

    pub fn input(&mut self) -> Input<'_> {
        Input::new(&mut self.stage)
    }

    pub fn navigator(&mut self) -> Navigator<'_> {
        let State { stage, storage, library, .. } = self;
        Navigator { stage, storage, library }
    }

    fn editor(&mut self) -> Editor<'_> {
        let State { stage, storage, library, .. } = self;
        Editor { stage, storage, library }
    }

    pub fn reader(&mut self) -> Reader<'_> {
        let State { stage, storage, library, .. } = self;
        Reader { stage, storage, library }
    }

    pub fn router(&mut self) -> Router<'_> {
        let State { stage, storage, library, bar } = self;
        Router { stage, storage, library, bar }
    }

    pub fn links(&self) -> Links<'_> {
        Links { stage: &self.stage, storage: &self.storage, bar: &self.bar }
    }
}

/// Returns the run that an address begins with, until its own is open.
fn first_lab(device: &dyn Device, fragment: &str) -> Lab {
    // in Chinese, the page itself writes the language into its home address
    let is_home = fragment.is_empty() || fragment.starts_with("lang=") && !fragment.contains('&');
    // scripts in the page around a frame count on an empty store
    if is_home && !device.is_framed() && !device.has_live_cluster() {
        return Lab::opening();
    }
    Lab::new(lab::newest(5, if fragment.is_empty() { lab::HOME_SEED } else { LINK_SEED }))
}
