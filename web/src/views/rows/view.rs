//! Puts the rows on the page: the line of controls, the player with the right pace, and the entry that you've chosen.

use super::{geometry::Geometry, scene, stack::Stack, store::room_for_keys, summary, tables, wish};
use crate::{
    ui::{icon, save::Save, send},
    views::{
        closeup,
        cluster::switch,
        hands::Hands,
        pace::{Pacer, Playing},
        player::Player,
        tools::content,
    },
};
use engine::base::Bytes;
use model::{
    present::{
        cluster::frame::Frame,
        member::{Disks, label},
        play::subject,
        rows::{Opened, Rows, Source, log::Chosen},
    },
    scene::{Axis, Gestures, Id, Inner, Point, Scene, What},
    state::{
        State,
        guide::ideas::Idea,
        lab::{Selection, survey::foremost},
        msg::{HandMsg, Msg},
        ui::{
            level::Level,
            options::{Choice, Half, Options},
        },
    },
    text::{Words, measure::middle, names},
};
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The rows as the stage shows them.
pub struct Picture {
    pub rows: Rows,
    pub scene: Scene,
    pub gestures: Gestures,
    geometry: Geometry,
    /// The heights of the line above the scene, and of the room below that.
    head: i32,
    height: i32,
}

impl Picture {
    pub fn new(words: Words, state: &State, frame: &Frame, disks: &mut Disks) -> Picture {
        let State { lab, ui, guide, .. } = state;
        let timeline = lab.timeline();
        let opened = opened(state);
        let geometry = geometry(state, opened);
        let is_low = opened.is_some() && ui.stage.height < LOW;
        let has_head = !is_low || !geometry.has_both_halves() || ui.options.tables;
        let head = if has_head { HEAD } else { 0 };
        let height = ui.stage.height as i32 - MARGIN - head;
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
        let prompt =
            ui.stage.prompt.filter(|(x, _)| *x <= 0).map(|(x, y)| Point { x, y: y - head });
        let mut hands = Hands::new(words, state, frame);
        let scene = scene(words, &rows, geometry, height, prompt, hands.as_mut());
        let mut gestures = hands.map(|hands| hands.gestures).unwrap_or_default();
        if let [Chosen { index, term, .. }] = rows.chosen[..] {
            gestures.chosen = Some(subject::of_entry(timeline, index, term));
        }
        Picture { rows, scene, gestures, geometry, head, height }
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
    let Picture { rows, scene, gestures, geometry, head, height } =
        Picture::new(words, state, frame, disks);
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
            <div class={classes!("drawn", (scene.height > height).then_some("scrolls"))}>
                // the column narrows as the rows open, so the player for the new size unrolls the ring
                <Player key={geometry.width} {scene} {name} {pace} opening={pacer.circles(-head)} {timing} member_attribute="data-row"
                    choose={choose(&rows, &ui.options, on)} gestures={Rc::new(gestures)} on_gesture={on.reform(Msg::Hand)} />
            </div>
        }
    };
    html! {
        <section class="rows-view" aria-label={words.rows.name} data-open={open.map(|member| member.to_string())}>
            <header hidden={head == 0}>
                { switch(words, ui.level, on) }
                <h2>{ summary(words, rows.agreement) }</h2>
                if !is_table { { pickers(words, state, &rows, geometry, height, on) } }
                { forms(words, &ui.options, on) }
            </header>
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
    let width = (ui.stage.width as i32 - MARGIN).max(NARROWEST);
    let half = ui.options.half;
    let Some(opened) = opened else { return Geometry::new(width, half.unwrap_or_default()) };
    // without a story, a lesson is about keys and revisions, because closed rows show the logs better
    let is_about_store = guide.reading().is_some_and(|reading| !reading.shows("path"));
    Geometry::opened(width, wish(lab.timeline().world(), opened, half, is_about_store))
}

/// Returns what a click on a thing does.
fn choose(rows: &Rows, options: &Options, on: &Callback<Msg>) -> Callback<Id> {
    let indexes = rows.indexes.clone();
    let open = rows.inside.as_ref().map(|inside| inside.member);
    let options = options.clone();
    on.reform(move |Id { member, what }| {
        let last_of = |index: i64| indexes.iter().find(|column| column.has(index)).map(|it| it.to);
        #[expect(clippy::wildcard_enum_match_arm, reason = "only these things are controls")]
        let at = match what {
            What::Member if member == open => return Msg::Show(Level::Rows),
            What::MoreRows => return Msg::Show(Level::Rows),
            What::Inner(Inner::Zone(zone)) => return Msg::Show(zone.level()),
            What::Member => return Msg::Select(Selection::Member(member.unwrap_or_default())),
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

/// The choice between log and store if only one fits, and of a key if not all do.
fn pickers(
    words: Words,
    state: &State,
    rows: &Rows,
    geometry: Geometry,
    height: i32,
    on: &Callback<Msg>,
) -> Html {
    let options = &state.ui.options;
    let halves = [Half::Log, Half::Store].map(|half| {
        let onclick = send(on, Msg::InspectAt(Options { half: Some(half), ..options.clone() }));
        html! { <button aria-pressed={(geometry.log.is_some() == (half == Half::Log)).to_string()} {onclick}>{ words.rows.half(half) }</button> }
    });
    let all =
        foremost(state.lab.timeline().world()).into_iter().flat_map(|it| it.store().key_indices());
    let others = all.map(|(key, _)| key).filter(|key| !rows.keys.contains(key));
    let keys: Vec<Bytes> = rows.keys.iter().chain(others).take(PICKED).cloned().collect();
    let stack = Stack::new(rows, geometry.width, height);
    let shown =
        stack.bands.iter().map(|band| room_for_keys(band.height)).fold(rows.keys.len(), usize::min);
    let has_more = geometry.store.is_some() && keys.len() > shown;
    let names = keys.iter().map(|key| {
        let is_chosen = options.choice.key.as_ref() == Some(key);
        html! { <option translate="no" selected={is_chosen}>{ middle(&label::key(key), 200) }</option> }
    });
    let names: Html = names.collect();
    let is_unchosen = options.choice.key.is_none();
    let picked = options.clone();
    let onchange = on.reform(move |event: Event| {
        let at = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        let key = usize::try_from(at - 1).ok().and_then(|at| keys.get(at).cloned());
        Msg::InspectAt(Options {
            choice: Choice { key, ..picked.choice.clone() },
            ..picked.clone()
        })
    });
    html! {
        <>
            if !geometry.has_both_halves() { <span class="switch halves">{ for halves }</span> }
            if has_more {
                <select aria-label={words.rows.choose_key} {onchange}>
                    <option selected={is_unchosen}>{ words.rows.newest_keys }</option>{ names }
                </select>
            }
        </>
    }
}

/// The other forms of the picture: as a file, and as a table.
fn forms(words: Words, options: &Options, on: &Callback<Msg>) -> Html {
    let onclick = send(on, Msg::InspectAt(Options { tables: !options.tables, ..options.clone() }));
    html! {
        <>
            if !options.tables { <Save title={words.storage.save} of=".rows-view .scene" name="rows" /> }
            <button class="quiet" id="close-up-form" {onclick}>
                { if options.tables { words.inspect.as_picture } else { words.inspect.as_table } }
            </button>
        </>
    }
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

/// The height of the line above the picture, and the room beside it, as in `static/styles/levels/rows.css`.
pub const HEAD: i32 = 40;
const MARGIN: i32 = 8;
/// On a lower stage, an opened row needs the room of that line.
const LOW: u32 = 520;
const NARROWEST: i32 = 340;
/// The most keys to choose from. A `get` brings up any other.
const PICKED: usize = 50;
