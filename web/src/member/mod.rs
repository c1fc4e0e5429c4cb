//! An opened member: its map on the stage, and the stories that play on it.
//!
//! [`crate::present::member`] reads the member. `scene` lays it out as plain shapes, with `geometry`'s measures, `light` adds what
//! a step lights, and `svg` draws the result. [`following`] keeps the open story and its step, and [`ideas`] makes stories happen.

pub mod canvas;
mod column;
pub mod following;
pub mod geometry;
pub mod ideas;
pub mod kinds;
pub mod light;
mod log_half;
pub mod reader;
pub mod scene;
mod store_half;
mod svg;

use crate::{lab::Lab, look::Look, msg::Msg, present::frame::Frame};
pub use column::{column, headline, suggestion};
use geometry::Geometry;
use yew::prelude::*;

/// The map, in the room that the stage has.
pub fn stage(lab: &Lab, look: &Look, frame: &Frame, on: &Callback<Msg>) -> Html {
    let is_ready = look.words.is_whole() && look.stage.0 > 0;
    let Some(member) = look.shown(frame).filter(|_| is_ready) else { return Html::default() };
    let room = (look.stage.0.saturating_sub(MARGIN), look.stage.1.saturating_sub(MARGIN));
    let (geometry, inside) = (Geometry::new(room), &look.inside);
    let story = inside.story.as_ref().map(|it| (&it.story, it.done));
    let picture = inside.reader.borrow_mut().picture(lab, member.id, story, geometry);
    // where the view goes if the map doesn't fit: to the half and the height of the lit place
    let lit = picture.light.places.first().map(|place| {
        let left = if place.x() > geometry.middle() { geometry.width } else { 0 };
        (left, place.y() - look.stage.1 as i32 / 2)
    });
    let map = svg::map(look.words, &picture, look.words.map.name(member.id), on);
    html! { <Window {lit}>{ map }</Window> }
}

#[derive(Properties, PartialEq)]
struct WindowProps {
    lit: Option<(i32, i32)>,
    children: Html,
}

/// Shows as much of the map as fits, and follows the step.
#[component]
fn Window(WindowProps { lit, children }: &WindowProps) -> Html {
    let place = use_node_ref();
    let scrolled = place.clone();
    use_effect_with(*lit, move |lit| {
        if let Some((window, (left, top))) = scrolled.cast::<web_sys::Element>().zip(*lit) {
            window.scroll_to_with_x_and_y(left.into(), top.into());
        }
    });
    html! { <div class="member-place" data-pans="" ref={place}>{ children.clone() }</div> }
}

/// The pixels that stay free to the right of the map and below it.
const MARGIN: u32 = 12;
