//! An opened member: its map on the stage, and the stories that play on it.
//!
//! [`crate::present::member`] reads the member. `scene` lays it out as plain shapes, with `geometry`'s measures, `light` adds what
//! a step lights, and `svg` draws the result.

pub mod canvas;
mod column;
pub mod geometry;
pub mod kinds;
pub mod light;
mod log_half;
pub mod reader;
pub mod scene;
mod store_half;
pub(crate) mod svg;

use crate::{
    browser::dom,
    state::{State, msg::Msg},
    text::Words,
};
pub use column::{cluster_stories, column, headline, suggestion, why_down};
use engine::{base::MachineId, sim::MomentId};
use geometry::{Area, Geometry};
use scene::Picture;
use std::rc::Rc;
use yew::prelude::*;

/// The map, in the room that the stage has.
pub fn stage(words: Words, state: &State, cache: &mut MapCache, on: &Callback<Msg>) -> Html {
    let State { lab, look, guide, .. } = state;
    let MapCache { reader, drawn } = cache;
    let is_ready = look.stage.width > 0;
    let Some(member) = state.member().filter(|_| is_ready) else { return Html::default() };
    let room = (look.stage.width.saturating_sub(MARGIN), look.stage.height.saturating_sub(MARGIN));
    let geometry = Geometry::new(room);
    let story = guide.following().map(|it| (&it.story, it.done));
    let (cursor, now) = (lab.timeline().cursor(), dom::clock_ms());
    let rests = |it: &Drawn| {
        let (passed, is_same) = (now - it.at, (it.member, it.stage) == (member, look.stage.size()));
        let is_busy = f64::from(cursor.saturating_sub(it.moment)) > passed * BUSY_MOMENTS;
        is_same && is_busy && passed < BUSY_REST_MS && lab.playback.playing && story.is_none()
    };
    let Drawn { picture, .. } = match drawn.take().filter(rests) {
        Some(resting) => drawn.insert(resting),
        None => {
            let picture = Rc::new(reader.picture(words, lab, member, story, geometry));
            drawn.insert(Drawn {
                picture,
                member,
                stage: look.stage.size(),
                moment: cursor,
                at: now,
            })
        }
    };
    html! {
        <Window {words} picture={picture.clone()} {member} stage={look.stage.size()}
            is_about_store={guide.reading().is_some_and(|it| !it.shows("path")) && story.is_none()} {on} />
    }
}

/// What the map keeps from one picture to the next.
#[derive(Default)]
pub struct MapCache {
    reader: reader::Reader,
    drawn: Option<Drawn>,
}

/// The picture that is shown, and what it was drawn for.
struct Drawn {
    picture: Rc<Picture>,
    member: MachineId,
    stage: (u32, u32),
    moment: MomentId,
    /// By the real clock, in milliseconds.
    at: f64,
}

#[derive(Properties, PartialEq)]
struct WindowProps {
    words: Words,
    picture: Rc<Picture>,
    member: MachineId,
    stage: (u32, u32),
    /// A lesson shows the map without a story. It's about keys and revisions then, because the log has a close-up for its lessons.
    is_about_store: bool,
    on: Callback<Msg>,
}

/// Shows as much of the map as fits. If that isn't all of it, the view goes to the half and the height of the lit place.
#[component]
fn Window(props: &WindowProps) -> Html {
    let WindowProps { words, picture, member, stage, is_about_store, on } = props;
    let (place, geometry) = (use_node_ref(), picture.geometry);
    let store = is_about_store.then(|| geometry.bounds(Area::Keys));
    let lit = picture.light.places.first().copied().or(store).map(|place| {
        let left = if place.x() > geometry.middle() { geometry.width } else { 0 };
        (left, place.y() - stage.1 as i32 / 2)
    });
    let scrolled = place.clone();
    use_effect_with((lit, *stage), move |(lit, _)| {
        if let Some((window, (left, top))) = scrolled.cast::<web_sys::Element>().zip(*lit) {
            window.scroll_to_with_x_and_y(left.into(), top.into());
        }
    });
    let map = svg::map(*words, picture, words.map.name(*member), on);
    html! { <div class="member-place" data-pans="" ref={place}>{ map }</div> }
}

/// With more moments than this in a real millisecond, the numbers on the map change faster than anyone can read. A picture then
/// stays for `BUSY_REST_MS`, which leaves the time to the cluster.
const BUSY_MOMENTS: f64 = 0.3;
const BUSY_REST_MS: f64 = 1000.0;
/// The pixels that stay free to the right of the map and below it.
const MARGIN: u32 = 12;
