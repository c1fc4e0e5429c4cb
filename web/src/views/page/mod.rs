//! The page as a whole: the header, the column with the text and the prompt, the stage with the
//! picture, and the timeline.
//!
//! # Layout
//!
//! `static/styles/frame/grid.css` places these four, by the classes from `views/page/classes.rs`.
//! The stage shows one `Level`, and the terminal opens below it. Only a lesson's article scrolls,
//! and has a stage in each section.
//!
//! Lengths are in `rem`, which grows with the window. In a scene, one `rem` is 14 units, and the
//! smallest font is 13. `browser::dom::scale` gives a unit in pixels.
//!
//! # Presentation mode
//!
//! Whatever is presented becomes a slide: a lesson's step, an example, or free play. Only a narrow
//! window, an iframe and *Learn* keep their usual layout (`Stage::is_slide`).
//!
//! - `static/styles/presentation.css` scales the slide to the window. It has a sentence, a picture, and a
//!   strip for a command or a question's answers. `static/styles/slide.css` adds the rules for a
//!   lesson's step.
//! - `web/model/src/present/last_command.rs` shortens the last command and its output for the
//!   strip.
//! - `web/model/src/state/stage/slide.rs` handles a "what if" on a lesson's slide.
//! - `views/export/slide.rs` repeats the measures of a lesson's slide, so an exported file gets the
//!   same scene.

pub(crate) mod classes;
mod column;
mod composer;
mod dialogs;
mod disks;
mod example;
mod figure;
pub mod header;
mod more;
mod next;
mod notices;
mod picture;
mod pointed;
mod rehearsal;
mod rules;
mod say;
mod share;
mod slide;
pub(crate) mod slots;
mod twin;
pub mod view;

pub use figure::{figure, figure_parts};

use crate::{
    browser::embed,
    ui::splitter::Splitter,
    views::{
        export,
        learn::Learn,
        lesson::{self, article::Figures},
        page::{header::Header, slots::LevelParts, view::View},
        timeline::{self, Transport},
        tools::versions::ladder,
    },
};
use model::state::{msg::Msg, story::cursor::StoryCursor, ui::level::Level};
use yew::prelude::*;

/// The elements that the application reads sizes from.
#[derive(Clone, Default, PartialEq)]
pub struct Places {
    pub stage: NodeRef,
    pub canvas: NodeRef,
}

/// The parts of the page that don't depend on the level.
pub struct PageParts {
    /// `None` while the terminal is open, which is the same card.
    pub card: Option<Html>,
    pub terminal: Html,
}

pub fn draw(
    view: &View,
    places: &Places,
    parts: PageParts,
    level: LevelParts,
    on: &Callback<Msg>,
) -> Html {
    let words = view.words;
    let column = column::column(view, parts.card, &level, on);
    let main = html! {
        // it stays in the page behind *Learn*, because its size is being watched
        <main key="stage">
            if view.ui.learn.is_none() {
                <div class="above-stage">{ run_notices(view, on) }{ rules::line(view, on) }</div>
            }
            { column }
            { stage(view, places, level.stage, on) }
            <div class="under-stage">
                { lesson::time_axis(words, &view.state.stage).unwrap_or_default() }
                { lesson::quotes(words, &view.state.stage).unwrap_or_default() }
                if let Some(branches) = &view.branches { { timeline::tree(words, branches, on) } }
            </div>
            <div class="panes">
                <Splitter label={words.page.pane_height} of=".panes" property="--panes-height"
                    least={PANES_MIN_PX} most={PANES_MAX_PX} />
                { parts.terminal }
            </div>
            { transport(view, on) }
        </main>
    };
    frame(view, main, on)
}

/// The page with a lesson as an article.
pub fn draw_article(view: &View, figures: Figures, on: &Callback<Msg>) -> Html {
    let View { words, state, .. } = *view;
    if view.ui.learn.is_some() {
        return frame(view, Html::default(), on);
    }
    let term = state.library.term.as_ref();
    let main = html! {
        <main key="article">
            <div class="above-stage">{ run_notices(view, on) }</div>
            { lesson::article::article(words, state, figures, on) }
            { term.map(|(glossary, at)| lesson::pieces::meaning(words, glossary, *at, on)).unwrap_or_default() }
        </main>
    };
    frame(view, main, on)
}

fn frame(view: &View, main: Html, on: &Callback<Msg>) -> Html {
    let words = view.words;
    // a figure's caption tells its own steps, and a narrated example has its sentences
    let has_own_words = view.mode.is_article || view.mode.narration.is_some();
    let spoken = if has_own_words { None } else { view.spoken };
    html! {
        <div class={classes::of_page(view)}>
            <Header ..header::props(view, on) />
            if let Some(page) = view.ui.learn {
                <Learn {words} {page} library={view.state.library.clone()} notices={page_notices(view, on)} {on} />
            }
            <>{ main }</>
            if view.ui.dialog.is_some() { { dialogs::dialog(view, on) } }
            <p class="unseen" role="status" aria-live="polite" translate={spoken.and_then(timeline::step_translate)}>
                { spoken.map(|step| words.step_headline(step)) }
            </p>
        </div>
    }
}

const PANES_MIN_PX: i32 = 140;
const PANES_MAX_PX: i32 = 900;

/// The notices that aren't about the run, so *Learn* has them too.
fn page_notices(view: &View, on: &Callback<Msg>) -> Html {
    html! {
        <>
            if let Some(is_fleeting) = view.outdated { { notices::outdated(view, is_fleeting) } }
            if let Some(what) = &view.ui.notice { { notices::notice(view, what, on) } }
        </>
    }
}

fn run_notices(view: &View, on: &Callback<Msg>) -> Html {
    html! {
        <div class="notices" aria-live="polite">
            { page_notices(view, on) }
            if let Some(percent) = view.ui.export_percent { { export::progress(view.words, percent, on) } }
            if let Some(run) = view.offered { { notices::before(view, run, on) } }
            if let Some(live) = &view.live { { notices::live(view, live.as_deref(), on) } } else { { notices::recorded(view, on) } }
            if view.state.stage.is_navigating() && view.state.library.is_loading() {
                <p class="loading-lessons">{ view.words.lesson.loading }</p>
            }
            if view.full { { notices::full(view, on) } }
        </div>
    }
}

/// The picture. The ring's frame stays in the page at every level, because its size is being watched.
fn stage(view: &View, places: &Places, picture: Html, on: &Callback<Msg>) -> Html {
    let is_ring = view.ui.level == Level::Cluster;
    let (ring, other) =
        if is_ring { (picture, Html::default()) } else { (Html::default(), picture) };
    html! {
        <div class="middle" ref={places.stage.clone()}>
            { picture::ring(view, places.canvas.clone(), ring, on) }
            if let Some(versions) = view.rehearsal.as_ref().filter(|_| is_ring) { { ladder(view.words, versions, on) } }
            { other }
            if view.state.stage.is_editing() && !matches!(view.ui.level, Level::Tool(_)) { { lesson::slide_frame(view.state) } }
            { picture::overlays(view, on) }
        </div>
    }
}

fn transport(view: &View, on: &Callback<Msg>) -> Html {
    let View { words, state, ui, ref frame, .. } = *view;
    let story = if view.mode.plot.is_some() { view.mode.story } else { None };
    // their crowns stand for terms
    let landmarks = if model::present::stage::omitted(&state.stage).terms {
        &[]
    } else {
        state.stage.lab.steps().all()
    };
    html! {
        <Transport {words} playback={view.playback} moment={frame.moment} head={frame.head} now={frame.now}
            zoom={story.and_then(StoryCursor::moments)} trail={timeline::Trail::new(words, &state.stage)} wait={view.wait()}
            can_undo={view.can_undo()} ticks={timeline::ticks(landmarks, frame.head, ui.width)}
            shows_terminal={ui.shows_terminal()} width={ui.width} breakpoints={view.breakpoints.clone()}
            way_out={state.stage.ui.is_embedded.then(embed::way_out)} {on} />
    }
}
