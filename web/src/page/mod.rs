//! The page as a whole: header, headline, prompt, cluster, panes and time.

mod dialogs;
mod next;
mod notices;
mod rehearsal;
mod say;
mod twin;

use crate::{
    embed,
    header::Header,
    inspect::versions::ladder,
    lesson,
    msg::{Msg, Pane, Selection},
    panes,
    present::{
        frame::{MemberView, Standing},
        news::News,
        seldom,
    },
    rules,
    stage::{self, Stage},
    timeline::{self, Transport},
    view::View,
};
use engine::check::Property;
use yew::prelude::*;

/// The elements that the application reads sizes from and puts packets into.
#[derive(Clone, Default, PartialEq)]
pub struct Places {
    pub canvas: NodeRef,
    pub layer: NodeRef,
    pub twin_layer: NodeRef,
}

/// Draws the page around the terminal, the inspector and the lanes.
pub fn draw(
    view: &View,
    places: &Places,
    [terminal, inspector, lanes]: [Html; 3],
    on: &Callback<Msg>,
) -> Html {
    let words = view.words;
    let page = &words.page;
    let in_lesson = view.look.lessons.open.is_some();
    let at_goal =
        view.look.lessons.open.as_ref().is_some_and(|reading| reading.step().goal.is_some());
    let (tour, rehearsed) = (view.look.tour.as_ref(), view.rehearsal.as_deref());
    // next to the stage, the actions for a member don't cover anything
    let beside = matches!(view.selection, Selection::Member(_))
        && view.look.panes.is_seen(Pane::Inside, view.width);
    html! {
        <div class={classes!("page", open(view), in_lesson.then_some("in-lesson"),
            at_goal.then_some("at-goal"),
            tour.map(|_| "in-tour"), rehearsed.map(|_| "in-rehearsal"), view.twin.as_ref().map(|_| "comparing"))}>
            { header(view, on) }
            <div class="notices" aria-live="polite">
                if let Some(what) = &view.look.notice { { seldom(|| notices::notice(view, what, on)) } }
                if let Some(run) = view.offered.filter(|_| !in_lesson) {
                    { seldom(|| notices::before(view, run, on)) }
                }
                if view.full { { seldom(|| notices::full(view, on)) } }
            </div>
            { rules::line(view, on) }
            <main>
                if let Some(versions) = rehearsed {
                    { seldom(|| rehearsal::say(words, versions)) }
                } else if !in_lesson || embed::is_on() {
                    { say::say(view, on) }
                }
                { lesson::panel(words, &view.look.lessons, on) }
                <div class="terminal-place" id="terminal">{ terminal }</div>
                if let Some(versions) = rehearsed {
                    { seldom(|| rehearsal::record(words, versions, on)) }
                } else if !in_lesson {
                    { next::next(view, on) }
                }
                <div class="middle">
                    { stage(view, places, beside, on) }
                    // `for` would change the number of children, and Yew would rebuild the stage whose size is watched
                    if let Some(twin) = &view.twin { { seldom(|| twin::beside(words, twin, &places.twin_layer, on)) } }
                    if let Some(versions) = rehearsed { { seldom(|| ladder(words, versions, on)) } }
                </div>
                <div class="lanes-place" id="lanes">{ lanes }</div>
                <aside class="inspect-place" aria-label={page.inspector}>
                    if beside { { stage::offer(words, &view.frame, view.selection, on) } }
                    { inspector }
                </aside>
            </main>
            <div>{ for view.branches.as_ref().map(|branches| seldom(|| timeline::tree(words, branches, on))) }</div>
            <Transport {words} playback={view.playback} moment={view.frame.moment} head={view.frame.head}
                now={view.frame.now} marks={view.marks.clone()} panes={view.look.panes.clone()}
                width={view.width} breakpoints={view.breakpoints.clone()} way_out={embed::way_out()} {on} />
            if view.look.dialog.is_some() { { seldom(|| dialogs::dialog(view, on)) } }
            <p class="unseen" role="status" aria-live="polite"
                translate={view.look.spoken.1.as_ref().and_then(News::translate)}>
                { view.look.spoken.1.as_ref().map(|news| timeline::say(words, news)) }
            </p>
        </div>
    }
}

/// The picture of the cluster. During a rehearsal it's hidden, but stays in the page, because its size is being watched.
fn stage(view: &View, places: &Places, bare: bool, on: &Callback<Msg>) -> Html {
    let tour = view.look.tour.as_ref();
    html! {
        <Stage words={view.words} frame={view.frame.clone()} layout={view.layout.clone()}
               selection={view.selection} as_table={view.look.as_table}
               notes={view.fresh && view.twin.is_none() && tour.is_none() && view.look.lessons.open.is_none()}
               {bare} counts={tour.is_some_and(|tour| tour.asks_who_leads())}
               canvas={places.canvas.clone()} layer={places.layer.clone()} {on} />
    }
}

/// A class for each pane that can be seen.
fn open(view: &View) -> Classes {
    let seen = panes::ALL.into_iter().filter(|pane| view.look.panes.is_seen(*pane, view.width));
    seen.map(|pane| format!("{}-open", panes::name(pane))).collect()
}

fn header(view: &View, on: &Callback<Msg>) -> Html {
    let frame = &view.frame;
    let down = frame.members.iter().filter(|view| MemberView::is_down(view));
    let awaited = frame.members.iter().any(|member| member.standing == Standing::Awaited);
    let checks = (Property::ALL.len(), view.violations.len());
    html! {
        <Header words={view.words} members={frame.ids(false)} runs={view.runs.clone()}
            learners={frame.ids(true)} next={(frame.next, awaited)}
            down={down.map(|m| m.id).collect::<Vec<_>>()}
            leader={view.frame.leader().map(|m| m.id)} {checks} theme={view.look.theme}
            presenting={view.look.presenting} as_table={view.look.as_table}
            fresh={view.fresh && view.look.lessons.open.is_none()} {on} />
    }
}
