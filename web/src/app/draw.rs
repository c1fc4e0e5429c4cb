//! Turns the state into the values to draw, and keeps those that are shared from one picture to the next.

use super::App;
use crate::{
    browser::{device, dom, loaded},
    views::page::{self, view::View},
};
use account::{
    cluster::{self, frame::Frame},
    steps::Step,
};
use engine::{base::Time, sim::MomentId};
use figures::options::Selection;
use model::{
    present::{
        branches::{BranchesView, TwinView},
        headline::{self, Claim, HeadlineCache},
    },
    state::{
        State,
        lab::terminal::scrollback::Scrollback,
        stage::Stage,
        ui::{Dialog, Why, level::Level},
    },
    text::Words,
};
use std::{cell::RefCell, rc::Rc};
use yew::prelude::*;

/// The values of the last picture.
#[derive(Default)]
pub(super) struct RenderCache {
    /// When it was drawn, by the real clock.
    pub at_ms: f64,
    frame: Rc<Frame>,
    /// The run beside yours.
    twin: Option<Rc<TwinView>>,

    /// What the headline has looked up in a recording, and the ID of that recording.
    headline_cache: HeadlineCache,
    record_id: u32,
    /// What screen readers announce, and when the next announcement may come.
    spoken: Option<Step>,
    calm_until_ms: f64,
    /// True until the page shows `spoken`.
    is_spoken_pending: bool,
    /// When the whole page was last drawn, and what it said.
    page: RefCell<Option<(f64, PageWords)>>,
}

/// What the page has to show as soon as the picture does.
#[derive(PartialEq)]
struct PageWords {
    level: Level,
    /// The step at the end of the trail.
    step: (MomentId, Time),
    claim: Claim,
    scrollback: Scrollback,
}

impl PageWords {
    fn of(view: &View) -> PageWords {
        let step = view.state.stage.lab.playhead().said_step();
        PageWords {
            level: view.ui.level,
            step: (step.moment, step.at),
            claim: view.claim.clone(),
            scrollback: view.state.stage.lab.terminals.scrollback.clone(),
        }
    }
}

impl RenderCache {
    pub(super) fn update(&mut self, state: &State) {
        let lab = &state.stage.lab;
        self.at_ms = dom::clock_ms();
        if std::mem::replace(&mut self.record_id, lab.record_id) != lab.record_id {
            self.headline_cache = HeadlineCache::default();
        }
        let frame = cluster::frame(lab.timeline());
        if *self.frame != frame {
            self.frame = Rc::new(frame);
        }
        self.twin =
            lab.session.twin.as_ref().map(|twin| Rc::new(TwinView::new(lab.timeline(), twin)));

        let may_speak = !self.is_spoken_pending && self.at_ms >= self.calm_until_ms;
        if self.spoken != lab.clock.announced && (!lab.clock.playback.playing || may_speak) {
            self.spoken = lab.clock.announced.clone();
            self.is_spoken_pending = true;
        }
    }

    /// Starts the pause after an announcement. Any earlier, and slow drawing would use it up.
    pub(super) fn page_rendered(&mut self) {
        if std::mem::take(&mut self.is_spoken_pending) {
            self.calm_until_ms = dom::clock_ms() + CALM_MS;
        }
    }

    /// The sentence above the cluster.
    pub(super) fn claim(&self, state: &State) -> Claim {
        headline::claim(
            &state.stage.lab,
            &self.frame,
            &self.headline_cache,
            state.stage.mode().excused_until,
        )
    }

    /// Returns the view of a state alone, without what the application knows besides.
    pub(super) fn view<'a>(&'a self, words: Words, state: &'a State) -> View<'a> {
        let (Stage { lab, ui, .. }, mode) = (&state.stage, state.stage.mode());
        let timeline = lab.timeline();
        let is_current = |moment| moment > mode.excused_until && moment <= timeline.cursor();
        let violations =
            timeline.violations().iter().filter(|violation| is_current(violation.moment));
        View {
            words,
            state,
            ui,
            mode,
            example: state.example(),
            spoken: self.spoken.as_ref(),
            frame: self.frame.clone(),
            selection: lab.selection,
            playback: lab.clock.playback.shown_as(state.stage.is_playing()),
            violations: violations.cloned().collect(),
            broken: lab.broken(),
            offered: state.storage.offered_run(&state.stage),
            runs: state.storage.earlier_runs(&state.stage, &state.library),
            full: timeline.is_out_of_room(),
            branches: BranchesView::new(timeline, lab.session.twin.as_ref()),
            twin: self.twin.clone(),
            breakpoints: lab.session.breakpoints.clauses().map(ToString::to_string).collect(),
            claim: self.claim(state),
            fresh: !lab.has_actions(),

            files: None,
            link: None,
            live: None,
            has_new_run: false,
            requests: 0,
            outdated: None,
            because: None,
            has_real_messages: false,
            rehearsal: None,
        }
    }
}

impl App {
    /// Draws only the picture and returns true, if the rest of the page can wait for the next wake.
    pub(super) fn draw_only_picture(&self, state: &State, next_ms: f64) -> bool {
        let Stage { lab, ui, .. } = &state.stage;
        let has_picture = match ui.level {
            Level::Cluster => !ui.as_table,
            Level::Rows | Level::Terms | Level::Lanes | Level::Member => !ui.options.tables,
            Level::Programs | Level::Part(_) | Level::Tool(_) => false,
        };
        let has_more_motion =
            self.drawn.twin.is_some() || matches!(lab.selection, Selection::Packet(_));
        let Some((drawn_ms, words)) = &*self.drawn.page.borrow() else { return false };
        let is_due = self.drawn.at_ms + next_ms > drawn_ms + PAGE_MS;
        if !has_picture || has_more_motion || is_due || !lab.clock.playback.playing {
            return false;
        }

        let view = self.view_of(state);
        let is_same = *words == PageWords::of(&view);
        if is_same {
            self.slots.redraw_picture(&view);
        }
        is_same
    }

    pub(super) fn draw(&self, state: &State) -> Html {
        let view = self.view_of(state);
        self.drawn.page.replace(Some((self.drawn.at_ms, PageWords::of(&view))));
        if view.mode.is_article {
            return page::draw_article(&view, self.figures(&view), &self.on);
        }

        let level = self.slots.level(&view);
        let advised = view.rehearsal.as_ref().map(|it| it.advice.command());
        let parts = self.slots.parts(&view, advised.or(level.command.clone()));

        page::draw(&view, &self.places, parts, level, &self.on)
    }

    pub(super) fn view_of<'a>(&'a self, state: &'a State) -> View<'a> {
        let Stage { lab, ui, .. } = &state.stage;
        let shows_qr = ui.dialog == Some(Dialog::Qr);
        View {
            files: self.files.as_deref(),
            link: shows_qr
                .then(|| state.links().shortest_link())
                .flatten()
                .as_deref()
                .map(device::address),
            live: self.live.as_ref().map(|link| lab.is_live().then(|| link.endpoints.clone())),
            has_new_run: self.live.as_ref().is_some_and(|link| link.has_new_run),
            requests: self.slots.request_count(state),
            outdated: loaded::is_outdated().then(|| state.storage.is_fleeting(&state.stage)),
            because: self.because.as_ref().filter(|_| ui.why == Some(Why::Headline)),
            has_real_messages: (ui.notice.is_some() || shows_qr) && state.stage.has_real_messages(),
            rehearsal: self.slots.rehearsal(state),
            ..self.drawn.view(self.words, state)
        }
    }
}

/// The least time between two announcements while time passes, in milliseconds.
const CALM_MS: f64 = 1000.0;
/// The clock's digits and whatever else stands around the picture may lag about this far behind it.
const PAGE_MS: f64 = 300.0;
