//! Puts the rows on the page: the line of controls, the player with the right pace, and the entry that you've chosen.

use super::{
    geometry::{Geometry, Stack},
    member, scene,
    store::room_for_keys,
    summary, tables,
};
use crate::{
    browser::dom,
    present::{
        cluster::{frame::Frame, members::foremost},
        member::{Disks, label},
        rows::{Rows, Source, log::Chosen},
    },
    scene::{Axis, Id, Pace, Point, Rect, Scene, What},
    state::{
        State,
        lab::Selection,
        look::{
            Room,
            level::Level,
            options::{Choice, Half, Options},
        },
        msg::Msg,
    },
    text::{Words, measure::middle, names},
    ui::{icon, save::Save, send},
    views::{
        closeup,
        cluster::{geometry::Layout, switch},
        player::{Player, Timing},
        tools::content,
    },
};
use engine::{base::Bytes, sim::MomentId};
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// What the rows keep from one picture to the next.
#[derive(Default)]
pub struct RowsCache {
    disks: Disks,
    shown: Option<Shown>,
    /// The ring's circles, if the ring was the last thing on the stage.
    ring: Option<(Rc<Layout>, Rc<Frame>)>,
    /// When the rows took its place, by the real clock.
    opened_ms: Option<f64>,
}

/// The scene on the stage, and what it was drawn for.
struct Shown {
    scene: Rc<Scene>,
    pace: Pace,
    place: Place,
}

#[derive(Clone, PartialEq)]
struct Place {
    record_id: u32,
    moment: MomentId,
    /// The steps of the open story that have happened.
    done: Option<usize>,
    is_playing: bool,
    key: Option<Bytes>,
    size: (i32, i32),
}

impl Place {
    /// Returns how to get here from another place.
    fn pace(&self, before: &Place) -> Pace {
        let is_same_run = self.record_id == before.record_id && self.moment >= before.moment;
        let is_next_step = self.done.is_some() && self.done == before.done.map(|done| done + 1);
        let is_running = self.is_playing || before.is_playing;
        if !is_same_run || self.key != before.key || self.size != before.size {
            Pace::Snap
        } else if is_next_step && !is_running {
            Pace::Step
        } else if is_running || self.moment <= before.moment + 1 {
            Pace::Live
        } else {
            Pace::Snap
        }
    }
}

impl RowsCache {
    /// Notes that another level is on the stage. The ring comes with its layout, so that it can unroll.
    pub fn leave(&mut self, ring: Option<(Rc<Layout>, Rc<Frame>)>) {
        self.shown = None;
        self.ring = ring;
        self.opened_ms = None;
    }

    /// Takes the next scene. One that hasn't changed keeps its pace, so that a step plays to its end.
    fn show(&mut self, scene: Scene, place: Place, can_move: bool) -> (Rc<Scene>, Pace) {
        let before = self.shown.take();
        let pace =
            before.as_ref().filter(|_| can_move).map_or(Pace::Snap, |it| place.pace(&it.place));
        let same = before.filter(|before| *before.scene == scene);
        let (scene, pace) = same.map_or_else(|| (Rc::new(scene), pace), |it| (it.scene, it.pace));
        self.shown = Some(Shown { scene: scene.clone(), pace, place });
        (scene, pace)
    }

    /// Returns the ring's circles, where they were on the screen. Both pictures end at the stage's right edge.
    fn opening(&mut self, stage: Room, now_ms: f64) -> Option<Rc<Scene>> {
        let is_recent = now_ms - *self.opened_ms.get_or_insert(now_ms) < SETTLING_MS;
        let (layout, frame) = self.ring.as_ref().filter(|_| is_recent)?;
        let left = f64::from(stage.width) - layout.width;
        let size = 2 * layout.radius as i32;
        let circles = layout.members.iter().filter_map(|(id, at)| {
            let rect = Rect::around((left + at.x) as i32, at.y as i32 - HEAD, size, size);
            Some(member::body(frame.member(*id)?, rect))
        });
        Some(Rc::new(Scene { things: circles.collect(), ..Scene::default() }))
    }
}

/// The rows, in the room that the stage has.
pub fn stage(
    words: Words,
    state: &State,
    frame: &Frame,
    cache: &mut RowsCache,
    on: &Callback<Msg>,
) -> Html {
    let State { lab, look, guide, .. } = state;
    let Options { choice, half, tables: is_table, .. } = &look.options;
    if look.stage.width == 0 {
        return Html::default();
    }
    let width = (look.stage.width as i32 - MARGIN).max(NARROWEST);
    let height = look.stage.height as i32 - HEAD - MARGIN;
    let geometry = Geometry::new(width, *half);
    let timeline = lab.timeline();
    let source = Source {
        timeline,
        frame,
        choice,
        followed: guide.followed(),
        capacity: geometry.capacity(),
    };
    let rows = Rows::read(&source, cache.disks.of_record(lab.record_id));
    let body = if *is_table {
        cache.leave(None);
        let tables = tables(words, &rows, timeline, &mut cache.disks);
        html! {
            <div class="details" role="region" aria-label={words.rows.name} tabindex="0">
                { for tables.iter().map(|table| closeup::detail(table, words.rows.name)) }
            </div>
        }
    } else {
        drawn(words, state, &rows, geometry, height, cache, on)
    };
    html! {
        <section class="rows-view" aria-label={words.rows.name}>
            <header>
                { switch(words, Level::Rows, on) }
                <h2>{ summary(words, rows.agreement) }</h2>
                if !is_table { { pickers(words, state, &rows, geometry, height, on) } }
                { forms(words, &look.options, on) }
            </header>
            { body }
            if let Some(at) = choice.at.filter(|_| !is_table) { { card(words, &rows, at, &look.options, on) } }
        </section>
    }
}

/// The picture, in a player that gets there at the right pace.
fn drawn(
    words: Words,
    state: &State,
    rows: &Rows,
    geometry: Geometry,
    height: i32,
    cache: &mut RowsCache,
    on: &Callback<Msg>,
) -> Html {
    let State { lab, look, guide, .. } = state;
    let prompt = look.stage.prompt.filter(|(x, _)| *x <= 0).map(|(x, y)| Point { x, y: y - HEAD });
    let rate = if lab.playback.playing { lab.playback.rate() } else { 0.0 };
    // beyond real time, a message would arrive within one frame
    let can_move = !rows.is_flood && rate <= 1.0 && !dom::media("(prefers-reduced-motion: reduce)");
    let place = Place {
        record_id: lab.record_id,
        moment: lab.timeline().cursor(),
        done: guide.following().map(|following| following.done),
        is_playing: lab.playback.playing,
        key: look.options.choice.key.clone(),
        size: (geometry.width, height),
    };
    let mut scene = scene(words, rows, geometry, height, prompt);
    if !lab.playback.playing || !can_move {
        scene.freeze();
    }
    let (scene, pace) = cache.show(scene, place, can_move);
    let timing =
        Timing { now: rows.now, real_ms: dom::clock_ms(), rate: if can_move { rate } else { 0.0 } };
    let opening = cache.opening(look.stage, timing.real_ms).filter(|_| can_move);
    let name = summary(words, rows.agreement);
    let choose = choose(rows, &look.options, on);
    html! {
        <div class={classes!("drawn", (scene.height > height).then_some("scrolls"))}>
            // the column narrows as the rows open, so the player for the new size unrolls the ring
            <Player key={geometry.width} {scene} {name} {pace} {opening} {timing} {choose} />
        </div>
    }
}

/// Returns what a click on a thing does.
fn choose(rows: &Rows, options: &Options, on: &Callback<Msg>) -> Callback<Id> {
    let indexes = rows.indexes.clone();
    let options = options.clone();
    on.reform(move |Id { member, what }| {
        let last_of = |index: i64| indexes.iter().find(|column| column.has(index)).map(|it| it.to);
        #[expect(clippy::wildcard_enum_match_arm, reason = "only these things are controls")]
        let at = match what {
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
    let options = &state.look.options;
    let halves = [Half::Log, Half::Store].map(|half| {
        let onclick = send(on, Msg::InspectAt(Options { half, ..options.clone() }));
        html! { <button aria-pressed={(half == options.half).to_string()} {onclick}>{ words.rows.half(half) }</button> }
    });
    let all =
        foremost(state.lab.timeline().world()).into_iter().flat_map(|it| it.store().key_indices());
    let others = all.map(|(key, _)| key).filter(|key| !rows.keys.contains(key));
    let keys: Vec<Bytes> = rows.keys.iter().chain(others).take(PICKED).cloned().collect();
    let stack = Stack::new(&rows.network.sheets, geometry, height);
    let shown =
        stack.bands.first().map_or(0, |band| room_for_keys(band.height).min(rows.keys.len()));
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
fn card(words: Words, rows: &Rows, at: i64, options: &Options, on: &Callback<Msg>) -> Html {
    let last = rows.indexes.last().map_or(1, |column| column.to);
    let typed = options.clone();
    let show = on.clone();
    let oninput = move |event: InputEvent| {
        if let Ok(index) = event.target_unchecked_into::<HtmlInputElement>().value().parse::<i64>()
        {
            show.emit(at_index(&typed, Some(index.clamp(1, last))));
        }
    };
    let entries = rows.chosen.iter().map(|Chosen { term, members, content, revision, .. }| {
        html! {
            <li>
                <span>{ words.rows.held_by(*term, &names(words, members)) }</span>{ " " }
                <code translate="no">{ content::entry(words, content) }</code>{ " " }
                <span>{ content::purpose(words, content, *revision) }</span>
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
const HEAD: i32 = 40;
const MARGIN: i32 = 8;
/// How long it may take until the stage has been measured again.
const SETTLING_MS: f64 = 500.0;
const NARROWEST: i32 = 340;
/// The most keys to choose from. A `get` brings up any other.
const PICKED: usize = 50;
