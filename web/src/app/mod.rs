//! The application: the one component with state. It hands each [`Msg`] to the [`State`], does what
//! needs a browser, and draws. Between two moments it does nothing: the browser moves the messages,
//! and a timer wakes it when the next event is due.
//!
//! While the clock runs, most moments only redraw the picture. The page around it follows when its
//! headline or an answer changes, and otherwise a few times a second (`app/draw.rs`).

mod draw;
mod effects;
mod export;
mod files;
mod focus;
mod gif_writer;
mod live;
mod notes;
pub mod saved;
mod stills;
mod window;

use crate::{
    browser::{
        self, device, dom, embed::LessonPlace, first_screen::EarlyInput, focus::When, js, language,
        saved_article::EarlyReading, shell_module, workers::Workers,
    },
    ui::translatable,
    views::{
        files::Opened,
        page::{Places, slots::Slots},
    },
};
use draw::RenderCache;
use focus::FocusMove;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use model::{
    present::{deck, tools::because::Because},
    state::{
        State,
        lab::{FRAME_MS, terminal::scrollback::FIRST},
        learn::library::Course,
        msg::{ArticleMsg, LiveMsg, Msg},
        ui::{level::Level, notice::Notice},
    },
    text::Words,
};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The page's initial properties.
#[derive(Clone, Properties, PartialEq)]
pub struct AppProps {
    pub words: Words,
    pub early_input: EarlyInput,
    pub early_reading: Option<EarlyReading>,
    /// The lessons, if a saved article needs them for the first picture.
    pub course: Option<Rc<Course>>,
}

/// The page.
pub struct App {
    /// `window.lab` and the listeners share it, because they have to answer at once.
    state: Rc<RefCell<State>>,
    words: Words,
    on: Callback<Msg>,
    drawn: RenderCache,
    places: Places,
    slots: Slots,
    stills: stills::Stills,
    /// In CSS pixels.
    window_width: i32,
    /// The files that were opened last.
    files: Option<Rc<Opened>>,
    /// The explanation of the headline that the visitor last asked about.
    because: Option<Rc<Because>>,
    workers: Workers,
    export: Option<export::ExportHandle>,
    /// The root element has the styles of presentation mode.
    is_presented: bool,
    /// It has those of an article.
    is_reading: bool,
    live: Option<live::Link>,
    notes: Option<notes::NotesWindow>,
    /// Wakes the page when the next event is due.
    timer: Option<Timeout>,
    /// The run will be saved soon.
    saving: Option<Timeout>,
    /// A confirmation that will disappear by itself.
    fading: Option<(Notice, Timeout)>,
    /// What the page around this one was last told.
    posted_place: LessonPlace,
    _listeners: Vec<EventListener>,
    /// The stage that is being measured. An article has none.
    observed: Option<(web_sys::Node, [Option<browser::SizeObserver>; 2])>,
}

impl Component for App {
    type Message = Msg;
    type Properties = AppProps;

    fn create(ctx: &Context<App>) -> App {
        let AppProps { words, ref early_input, ref early_reading, ref course } = *ctx.props();
        let mut state = State::new(Rc::new(device::Browser), device::entry(), words.code());
        state.stage.lab.terminals.load_shell_with(shell_module::load);
        if let Some(course) = course {
            state.reader().begin_with_lessons(course.clone());
        }
        state.stage.ui.theme = browser::stored_theme();
        state.stage.ui.width = browser::width();
        browser::speak(words);
        browser::apply_theme(state.stage.ui.theme);
        let state = Rc::new(RefCell::new(state));
        let on = ctx.link().callback(|msg| msg);
        js::install(&state, &on);
        let link = ctx.link().clone();
        let mut app = App {
            words,
            drawn: RenderCache::default(),
            places: Places::default(),
            slots: Slots::new(&state, &on),
            stills: stills::Stills::default(),
            window_width: 0,
            files: None,
            because: None,
            workers: Workers::default(),
            export: None,
            is_presented: false,
            is_reading: false,
            live: None,
            notes: None,
            timer: None,
            saving: None,
            fading: None,
            posted_place: LessonPlace::default(),
            _listeners: browser::listen(&state, &on)
                .into_iter()
                .chain(window::listen(&state))
                .chain([dom::on_visibility(move || link.send_message(Msg::Refresh))])
                .chain([window::on_resize(&on)])
                .collect(),
            observed: None,
            state,
            on,
        };
        app.measure_window();
        app.find_live();
        Component::update(&mut app, ctx, Msg::Refresh);

        if let Some(reading) = early_reading {
            app.make_stills_now(reading.figures());
        }
        if let Some(lines) = &early_input.submitted {
            Component::update(&mut app, ctx, Msg::Type(FIRST, lines.clone()));
        }
        // After a reload, the prompt may already have its earlier text back.
        if !early_input.draft.is_empty() {
            app.state.borrow_mut().stage.ui.draft.replace(early_input.draft.clone());
        }
        app
    }

    fn update(&mut self, ctx: &Context<App>, msg: Msg) -> bool {
        let shared = self.state.clone();
        let state = &mut *shared.borrow_mut();
        // these two come many times a second, and mostly change nothing
        if let Msg::Worker(msg) = msg {
            if self.workers.handle(msg, state.stage.studying_lab(), &self.on) {
                // a picture needs the present time, or its messages would jump back
                ctx.link().send_message(Msg::Refresh);
            }
            return false;
        }
        if matches!(msg, Msg::Live(LiveMsg::Ask)) {
            self.change_live(LiveMsg::Ask, state);
            return false;
        }
        // the field already shows what was typed, and drawing the page would slow down each key
        if let Msg::Draft(text) = msg {
            state.stage.ui.draft.edit(text);
            return false;
        }

        // each message of a figure comes after this one
        if matches!(msg, Msg::Article(ArticleMsg::Use(it)) if state.stage.figure_in_use().is_none_or(|used| used == it))
        {
            return false;
        }
        if matches!(msg, Msg::MakeStill) {
            return self.make_still(state);
        }
        if matches!(msg, Msg::ResizeWindow) && !(self.measure_window() && state.stage.is_article())
        {
            return false;
        }

        let mut is_wake = matches!(msg, Msg::Wake);
        if !is_wake {
            let focus = FocusMove::before(&msg, state);
            state.stage.ui.width = browser::width();
            browser::measure::check_typeface();
            let msg = self.carry_out(msg, state);
            state.update(msg, dom::clock_ms());
            if let Some(selector) = focus.target(state) {
                browser::focus::request(&selector, When::Always);
            }
        }
        let mut next_ms = self.advance(state);
        if let Some(msg) = deck::extension(&mut state.stage, |claim| self.words.caption(claim)) {
            state.update(msg, dom::clock_ms());
            (next_ms, is_wake) = (self.advance(state), false);
        }
        if is_wake && self.can_draw_later(state, next_ms) {
            return false;
        }
        self.words = language::known(state.stage.ui.language).unwrap_or(Words::EN);
        self.serve(state);
        self.update_stills(state);
        self.drawn.update(state);
        let is_drawn = is_wake && next_ms.is_some_and(|ms| self.draw_only_picture(state, ms));
        !is_drawn
    }

    fn rendered(&mut self, ctx: &Context<App>, first: bool) {
        self.drawn.page_rendered();
        if first {
            ctx.props().early_input.restore_focus();
            if let Some(reading) = ctx.props().early_reading.clone() {
                // its click has to wait until Yew has finished
                spawn_local(async move {
                    browser::render::finish();
                    reading.resume();
                });
            }
        }

        let stage = self.places.stage.get();
        if stage.as_ref() != self.observed.as_ref().map(|(node, _)| node) {
            self.observed = stage.map(|node| {
                let canvas = browser::watch_stage(&self.places.canvas, self.on.reform(Msg::Resize));
                let whole = self.on.reform(Msg::ResizeStage);
                (node, [canvas, browser::watch_stage(&self.places.stage, whole)])
            });
        }
    }

    fn view(&self, _ctx: &Context<App>) -> Html {
        translatable(self.draw(&self.state.borrow()))
    }
}

impl App {
    /// Lets time pass, and sets the timer for the next event. Returns the milliseconds until then.
    fn advance(&mut self, state: &mut State) -> Option<f64> {
        // asking the browser is only worth it while time could hurry
        state.stage.ui.is_interacting =
            state.stage.lab.has_next_step() && dom::find(INTERACTING).is_some();
        let start = dom::clock_ms();
        let next_ms = state.advance(start, || dom::clock_ms() - start > BUSY_MS);
        // A hidden page only finishes what it's computing, and wakes when it's shown again.
        let sleeps = dom::document().hidden() && !state.stage.is_computing();
        let next_ms = if sleeps { None } else { next_ms };
        self.timer = next_ms.map(|ms| self.after(ms.min(MAX_SLEEP_MS) as u32, Msg::Wake));
        next_ms
    }

    /// Returns true if the page was drawn just now and can wait for the next wake: because the cluster is behind, or because that
    /// comes soon and no packets have to move. A busy cluster then gets the time.
    fn can_draw_later(&self, state: &State, next_ms: Option<f64>) -> bool {
        let level = state.stage.ui.level;
        let soon = if level.is_overview() || level == Level::Member { 0.0 } else { FRAME_MS };
        dom::clock_ms() - self.drawn.at_ms < MAX_PICTURE_GAP_MS
            && next_ms.is_some_and(|ms| ms <= soon)
    }

    /// Sends a message later, unless the timer is dropped.
    fn after(&self, ms: u32, msg: Msg) -> Timeout {
        let on = self.on.clone();
        Timeout::new(ms, move || on.emit(msg))
    }
}

/// An open menu, a drag, or text at a prompt.
const INTERACTING: &str =
    ".menu[open], .scene:active, .terminal-place input:focus:not(:placeholder-shown)";
/// How long the page may compute without a pause for the browser.
const BUSY_MS: f64 = 6.0;
/// The longest time between two pictures of a busy cluster.
const MAX_PICTURE_GAP_MS: f64 = 160.0;
/// The longest sleep, so that the time shown doesn't stand still.
const MAX_SLEEP_MS: f64 = 1000.0;
