//! The page as a whole: header, the column of words with the prompt, the stage, and time.

mod disks;
pub mod header;
mod rules;
pub(crate) mod slots;
pub mod view;

mod composer;
mod crumbs;
mod dialogs;
mod next;
mod notices;
mod nudge;
mod pointed;
mod rehearsal;
mod say;
mod tour;
mod twin;

use crate::{
    browser::embed,
    ui::{icon, send},
    views::{
        cluster::Stage,
        lesson,
        page::{header::Header, slots::LevelParts, view::View},
        timeline::{self, Transport},
        tools::versions::ladder,
    },
};
use engine::sim::check::Property;
use model::{
    present::cluster::frame::{MemberView, Standing},
    state::{
        guide::{following::Following, reading::Reading},
        lab::news::News,
        msg::{HandMsg, Msg},
        ui::{level::Level, panes},
    },
};
use yew::prelude::*;

/// The elements that the application reads sizes from.
#[derive(Clone, Default, PartialEq)]
pub struct Places {
    pub stage: NodeRef,
    pub canvas: NodeRef,
}

/// Draws the page around the terminal, the lanes and the parts of the open level.
pub fn draw(
    view: &View,
    places: &Places,
    [terminal, lanes]: [Html; 2],
    level: LevelParts,
    on: &Callback<Msg>,
) -> Html {
    let words = view.words;
    let LevelParts { headline, stage: picture, column: below, why, tools, .. } = level;
    let in_lesson = view.state.guide.reading().is_some();
    let has_prompt = view.state.guide.reading().is_some_and(Reading::needs_prompt);
    let (tour, rehearsed) = (view.state.guide.tour(), view.rehearsal.as_deref());
    let at_cluster = view.ui.level == Level::Cluster;
    let quotes = lesson::quotes(words, view.state);
    let is_walking = view.state.guide.reading().is_some_and(|it| it.walked().is_some());
    let twin = view.twin.as_ref().filter(|_| at_cluster);
    html! {
        <div class={classes!("page", open(view), in_lesson.then_some("in-lesson"),
            quotes.as_ref().map(|_| "quoting"), is_walking.then_some("walking"),
            has_prompt.then_some("has-prompt"),
            tour.map(|_| "in-tour"), rehearsed.map(|_| "in-rehearsal"), twin.map(|_| "comparing"))}>
            { header(view, tools, on) }
            <div class="notices" aria-live="polite">
                if let Some(is_fleeting) = view.outdated { { notices::outdated(view, is_fleeting) } }
                if let Some(what) = &view.ui.notice { { notices::notice(view, what, on) } }
                if let Some(run) = view.offered {
                    { notices::before(view, run, on) }
                }
                if let Some(live) = &view.live { { notices::live(view, live.as_deref(), on) } } else { { notices::recorded(view, on) } }
                if view.full { { notices::full(view, on) } }
            </div>
            { rules::line(view, on) }
            <main>
                { column(view, [headline, terminal, below, why], on) }
                <div class="middle" ref={places.stage.clone()}>
                    { stage(view, places, &picture, on) }
                    // `for` would change the number of children, and Yew would rebuild the stage whose size is watched
                    if let Some(twin) = twin { { twin::beside(words, twin, &view.state.lab, on) } }
                    if let Some(versions) = rehearsed.filter(|_| at_cluster) { { ladder(words, versions, on) } }
                    if !at_cluster { { picture } }
                    if let Some(it) = view.ui.pointed { { pointed::card(view, it, on) } }
                </div>
                { quotes.unwrap_or_default() }
                <div class="lanes-place" id="lanes">{ lanes }</div>
            </main>
            <div>{ for view.branches.as_ref().map(|branches| timeline::tree(words, branches, on)) }</div>
            <Transport {words} playback={view.playback} moment={view.frame.moment} head={view.frame.head}
                zoom={view.state.guide.following().and_then(Following::moments).filter(|_| !in_lesson)} now={view.frame.now} marks={view.marks.clone()} panes={view.ui.panes.clone()}
                can_undo={nudge::can_undo(view)} can_replay={view.state.lab.last_request().is_some()}
                width={view.ui.width} breakpoints={view.breakpoints.clone()} way_out={view.state.is_embedded.then(embed::way_out)} {on} />
            if view.ui.dialog.is_some() { { dialogs::dialog(view, on) } }
            <p class="unseen" role="status" aria-live="polite"
                translate={view.spoken.and_then(News::translate)}>
                { view.spoken.map(|news| timeline::news_text(words, news)) }
            </p>
        </div>
    }
}

/// The column: breadcrumb, headline or lesson, prompt, and what is below the prompt.
fn column(view: &View, [headline, terminal, below, why]: [Html; 4], on: &Callback<Msg>) -> Html {
    let (words, ui, rehearsed) = (view.words, view.ui, view.rehearsal.as_deref());
    let in_lesson = view.state.guide.reading().is_some();
    html! {
        <div class="column">
            { crumbs::crumbs(view, on) }
            if let Some(versions) = rehearsed {
                { rehearsal::headline(words, versions) }
            } else if !in_lesson {
                { say::headline(view, headline, on) }
            }
            { lesson::panel(words, view.state, on) }
            <div class="terminal-place" id="terminal">
                { nudge::detour(view, on) }
                { terminal }
                if composer::is_shown(view.state) { { composer::composer(view, on) } }
                // the hall hides the bar that has this button
                if ui.presenting && nudge::can_undo(view) {
                    <button class="link undo" onclick={send(on, Msg::Hand(HandMsg::Undo))}>{ words.play.undo }</button>
                }
            </div>
            if ui.why.is_some() {
                <div class="below why-place">
                    { icon::button(words.page.close, icon::cross(), send(on, Msg::Why(false))) }
                    { why }
                </div>
            } else if ui.level == Level::Member {
                <div class="below">{ below }</div>
            } else if let Some(versions) = rehearsed {
                { rehearsal::record(words, versions, on) }
            } else if ui.level == Level::Rows {
                if !in_lesson && view.state.guide.following().is_none() { { next::next(view, on) } }
                <div class="below">{ below }</div>
            } else if !in_lesson && ui.level == Level::Cluster {
                { next::next(view, on) }
            } else if !in_lesson && matches!(ui.level, Level::Part(_)) {
                { below }
                { crumbs::parts(view, on) }
            }
        </div>
    }
}

/// The picture of the cluster. At other levels and during a rehearsal it's hidden, but stays in the page, because its size is
/// being watched.
fn stage(view: &View, places: &Places, picture: &Html, on: &Callback<Msg>) -> Html {
    let picture = if view.ui.level == Level::Cluster { picture.clone() } else { Html::default() };
    let tour = view.state.guide.tour();
    html! {
        <Stage words={view.words} frame={view.drawn.clone()} layout={view.layout.clone()}
               selection={view.selection} as_table={view.ui.as_table}
               notes={view.fresh && view.twin.is_none() && tour.is_none() && view.state.guide.reading().is_none()}
               canvas={places.canvas.clone()} {picture} {on} />
    }
}

/// The classes of the level and of each pane that can be seen.
fn open(view: &View) -> Classes {
    let level = match view.ui.level {
        Level::Cluster => "at-cluster",
        Level::Rows => "off-cluster at-rows",
        Level::Member => "off-cluster at-member",
        Level::Part(_) => "off-cluster at-part",
        Level::Tool(_) => "off-cluster at-tool",
    };
    let visible =
        panes::ALL.into_iter().filter(|pane| view.ui.panes.is_visible(*pane, view.ui.width));
    let panes: Classes = visible.map(|pane| format!("{}-open", panes::name(pane))).collect();
    classes!(
        level,
        panes,
        view.ui.why.is_some().then_some("why-open"),
        composer::is_shown(view.state).then_some("composing"),
        view.state.guide.detour().map(|_| "on-detour"),
        view.ui.has_typed.then_some("has-typed")
    )
}

fn header(view: &View, answers: Vec<Html>, on: &Callback<Msg>) -> Html {
    let frame = &view.frame;
    let down = frame.members.iter().filter(|view| MemberView::is_down(view));
    let awaited = frame.members.iter().any(|member| member.standing == Standing::Awaited);
    let checks = (Property::ALL.len() - view.broken.len(), view.violations.len());
    html! {
        <Header words={view.words} members={frame.ids(false)} runs={view.runs.clone()}
            learners={frame.ids(true)} next={(frame.next, awaited)}
            down={down.map(|m| m.id).collect::<Vec<_>>()}
            leader={view.frame.leader().map(|m| m.id)} {checks} theme={view.ui.theme}
            presenting={view.ui.presenting} as_table={view.ui.as_table} level={view.ui.level} {answers}
            fresh={view.fresh && view.state.guide.reading().is_none()} {on} />
    }
}
