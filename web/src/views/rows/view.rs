//! Puts the rows on the page: the player with the right pace, and the entry that you've chosen.

use super::{geometry::Geometry, scene, summary, tables, wish};
use crate::{
    ui::{icon, send},
    views::{
        closeup,
        hands::Hands,
        pace::{Pacer, Playing},
        player::Player,
        tools::content,
    },
};
use model::{
    present::{
        cluster::frame::Frame,
        member::Disks,
        play::subject,
        rows::{Opened, Rows, Source, log::Chosen},
    },
    scene::{Axis, Gestures, Id, Inner, Point, Scene, What},
    state::{
        State,
        guide::ideas::Idea,
        lab::Selection,
        msg::{HandMsg, Msg},
        ui::{
            level::Level,
            options::{Choice, Half, Options},
        },
    },
    text::{Words, names},
};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The rows as the stage shows them.
pub struct Picture {
    pub rows: Rows,
    pub scene: Scene,
    pub gestures: Gestures,
    geometry: Geometry,
}

impl Picture {
    pub fn new(words: Words, state: &State, frame: &Frame, disks: &mut Disks) -> Picture {
        let State { lab, ui, guide, .. } = state;
        let timeline = lab.timeline();
        let opened = opened(state);
        let geometry = geometry(state, opened);
        let height = ui.stage.height as i32;
        let choice = &Choice {
            key: ui.options.choice.key.clone().or(lab.composer.key.clone()),

            ..ui.options.choice
        };
        let source = Source {
            timeline,
            frame,
            choice,
            revision: lab.composer.revision(timeline.world()),
            followed: guide.followed(),
            opened,
            capacity: geometry.capacity(),
        };
        let rows = Rows::read(&source, disks.of_record(lab.record_id));
        let prompt = ui.stage.prompt.filter(|(x, _)| *x <= 0).map(|(x, y)| Point { x, y });
        let mut hands = Hands::new(words, state, frame);
        let scene = scene(words, &rows, geometry, height, prompt, hands.as_mut());
        let mut gestures = hands.map(|hands| hands.gestures).unwrap_or_default();
        if let [Chosen { index, term, .. }] = rows.chosen[..] {
            gestures.chosen = Some(subject::of_entry(timeline, index, term));
        }
        Picture { rows, scene, gestures, geometry }
    }
}

/// The rows, in the room that the stage has.
pub fn stage(
    words: Words,
    state: &State,
    frame: &Frame,
    disks: &mut Disks,
    pacer: &mut Pacer,
    on: &Callback<Msg>,
) -> Html {
    let State { lab, ui, .. } = state;
    let Options { choice, tables: is_table, .. } = &ui.options;
    if ui.stage.width == 0 {
        return Html::default();
    }
    let Picture { rows, scene, gestures, geometry } = Picture::new(words, state, frame, disks);
    let open = rows.inside.as_ref().map(|inside| inside.member);
    let body = if *is_table {
        let tables = tables(words, &rows, lab.timeline(), disks);
        html! {
            <div class="details" role="region" aria-label={words.rows.name} tabindex="0">
                { for tables.iter().map(|table| closeup::detail(table, words.rows.name)) }
            </div>
        }
    } else {
        let Playing { scene, pace, timing, .. } = pacer.show(words, scene, state);
        let name =
            open.map_or_else(|| summary(words, rows.agreement), |member| words.map.name(member));
        html! {
            <div class={classes!("drawn", (scene.height > ui.stage.height as i32 || scene.width > ui.stage.width as i32).then_some("scrolls"))}>
                // in a presentation the column narrows as the rows open, so the player for the new size unrolls the ring
                <Player key={geometry.width} {scene} {name} {pace} opening={pacer.circles()} {timing} member_attribute="data-row"
                    open={on.reform(|member| Msg::Select(Selection::Member(member)))}
                    choose={choose(&rows, &ui.options, on)} gestures={Rc::new(gestures)} on_gesture={on.reform(Msg::Hand)} />
            </div>
        }
    };
    html! {
        <section class="rows-view" aria-label={words.rows.name} data-open={open.map(|member| member.to_string())}>
            if !is_table && !geometry.has_both_halves() { { halves(words, &ui.options, geometry, on) } }
            { body }
            if let Some(at) = choice.at.filter(|_| !is_table) { { card(words, &rows, at, state, on) } }
        </section>
    }
}

fn opened(state: &State) -> Option<Opened<'_>> {
    let member = state.member().filter(|_| state.ui.level == Level::Member)?;
    let following =
        state.guide.following().filter(|it| it.level == Level::Member && it.story.member == member);
    Some(Opened { member, story: following.map(|it| (&it.story, it.done)) })
}

fn geometry(State { lab, ui, guide, .. }: &State, opened: Option<Opened>) -> Geometry {
    let width = (ui.stage.width as i32).max(NARROWEST);
    let half = ui.options.half;
    let Some(opened) = opened else { return Geometry::new(width, half.unwrap_or_default()) };
    // without a story, a lesson is about keys and revisions, because closed rows show the logs better
    let is_about_store = guide.reading().is_some_and(|reading| !reading.shows("path"));
    Geometry::opened(width, wish(lab.timeline().world(), opened, half, is_about_store))
}

/// Returns what a click on a thing does.
fn choose(rows: &Rows, options: &Options, on: &Callback<Msg>) -> Callback<Id> {
    let indexes = rows.indexes.clone();
    let options = options.clone();
    on.reform(move |Id { member, what }| {
        let last_of = |index: i64| indexes.iter().find(|column| column.has(index)).map(|it| it.to);
        #[expect(clippy::wildcard_enum_match_arm, reason = "only these things are controls")]
        let at = match what {
            What::MoreRows => return Msg::Show(Level::Rows),
            What::Inner(Inner::Zone(zone)) => return Msg::Show(zone.level()),
            What::Member => return Msg::MemberMenu(member),
            What::Request(began) => return Msg::Follow(began),
            What::Cuts => return Msg::Show(Level::Cluster),
            What::Number(Axis::Index, index) | What::Span(Axis::Index, index) => last_of(index),
            What::Entry { index, .. } | What::Entries { from: index } => last_of(index as i64),
            _ => None,
        };
        at_index(&options, at)
    })
}

fn at_index(options: &Options, at: Option<i64>) -> Msg {
    Msg::InspectAt(Options { choice: Choice { at, ..options.choice.clone() }, ..options.clone() })
}

/// The choice between log and store, if only one fits.
fn halves(words: Words, options: &Options, geometry: Geometry, on: &Callback<Msg>) -> Html {
    let halves = [Half::Log, Half::Store].map(|half| {
        let onclick = send(on, Msg::InspectAt(Options { half: Some(half), ..options.clone() }));
        html! { <button aria-pressed={(geometry.log.is_some() == (half == Half::Log)).to_string()} {onclick}>{ words.rows.half(half) }</button> }
    });
    html! { <span class="switch halves">{ for halves }</span> }
}

/// The whole of each entry at the chosen index, and a field for any other index.
fn card(words: Words, rows: &Rows, at: i64, state: &State, on: &Callback<Msg>) -> Html {
    let options = &state.ui.options;
    let timeline = state.lab.timeline();
    let last = rows.indexes.last().map_or(1, |column| column.to);
    let typed = options.clone();
    let show = on.clone();
    let oninput = move |event: InputEvent| {
        if let Ok(index) = event.target_unchecked_into::<HtmlInputElement>().value().parse::<i64>()
        {
            show.emit(at_index(&typed, Some(index.clamp(1, last))));
        }
    };
    let entries = rows.chosen.iter().map(|Chosen { index, term, members, content, revision }| {
        let write = subject::write(timeline.world(), subject::of_entry(timeline, *index, *term));
        let story = send(on, Msg::Hand(HandMsg::Story { write, otherwise: Idea::Put }));
        html! {
            <li>
                <span>{ words.rows.held_by(*term, &names(words, members)) }</span>{ " " }
                <code translate="no">{ content::entry(words, content) }</code>{ " " }
                <span>{ content::purpose(words, content, *revision) }</span>{ " " }
                if write.is_some() { <button class="link" onclick={story}>{ words.play.story }</button> }
            </li>
        }
    });
    html! {
        <div class="chosen-entry">
            <label>{ words.map.index }<input type="number" min="1" max={last.to_string()} value={at.to_string()} {oninput} /></label>
            <ul aria-live="polite">
                { for entries }
                if rows.chosen.is_empty() { <li>{ words.rows.no_entry }</li> }
            </ul>
            { icon::button(words.page.close, icon::cross(), send(on, at_index(options, None))) }
        </div>
    }
}

const NARROWEST: i32 = 340;
