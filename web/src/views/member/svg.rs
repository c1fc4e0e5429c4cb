//! Turns the shapes of the map into SVG. Each close-up's shapes are one button, which is only redrawn when they change.

use super::{
    canvas::{Form, Shape},
    geometry::{Area, Geometry},
    light::{Light, Line},
    scene::Picture,
};
use crate::{
    scene::{Anchor, Rect},
    state::{
        look::level::{Level, MapPart},
        msg::Msg,
    },
    text::Words,
};
use std::fmt::Write;
use yew::{prelude::*, virtual_dom::VTag};

/// The whole map. `name` is what screen readers call it.
pub(super) fn map(words: Words, picture: &Picture, name: String, on: &Callback<Msg>) -> Html {
    let Picture { geometry, shapes, faded, light, .. } = picture;
    let of = |areas: &[Area]| {
        shapes.iter().filter(|it| areas.contains(&it.area)).cloned().collect::<Vec<_>>()
    };
    let frame = of(&[Area::Frame]);
    let (sheets, names) = frame.split_at(SHEETS);
    let parts = Area::OF.iter().map(|(level, areas)| {
        let areas: Vec<(Area, bool)> =
            areas.iter().map(|area| (*area, faded.contains(area))).collect();
        let shapes = of(&areas.iter().map(|it| it.0).collect::<Vec<_>>());
        html! { <PartView {words} level={*level} {areas} {shapes} geometry={*geometry} {on} /> }
    });
    let (width, height) = (geometry.width.to_string(), geometry.height.to_string());
    html! {
        <svg class="member-map drawing" role="group" aria-label={name} viewBox={format!("0 0 {width} {height}")}
            {width} {height}>
            <g>{ for sheets.iter().map(shape) }</g>
            <g class="trail">{ for light.trail.iter().map(way) }</g>
            // with a new key, the light fades in again
            <g><g key={light.number}>
                { for light.places.iter().map(|place| rect(*place, 8, "glow".into())) }
                { for light.ways.iter().map(way) }
            </g></g>
            <g aria-hidden="true">{ for names.iter().map(shape) }</g>
            { for parts }
            <g>{ caption(light) }</g>
        </svg>
    }
}

#[derive(Properties, PartialEq)]
struct PartProps {
    words: Words,
    /// What a click opens.
    level: Level,
    /// Each with whether it's faded.
    areas: Vec<(Area, bool)>,
    shapes: Vec<Shape>,
    geometry: Geometry,
    on: Callback<Msg>,
}

#[component]
fn PartView(PartProps { words, level, areas, shapes, geometry, on }: &PartProps) -> Html {
    let open = Msg::Show(*level);
    let name = MapPart::opening(*level).map_or("", |part| part.name);
    let id = format!("map-{name}");
    let title = if let Level::Part(part) = level {
        words.map.open(words.inspect.part(*part))
    } else {
        words.rows.name.into()
    };
    let onclick = crate::ui::send(on, open.clone());
    let onkeydown = {
        let on = on.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                on.emit(open.clone());
            }
        }
    };
    let areas = areas.iter().map(|(area, is_faded)| {
        html! {
            <g class={is_faded.then_some("faded")} data-area={format!("{area:?}")}>
                { rect(geometry.bounds(*area), 8, "hit".into()) }
                { for shapes.iter().filter(|shape| shape.area == *area).map(shape) }
            </g>
        }
    });
    html! {
        <g data-part={name} role="link" tabindex="0" aria-describedby={id.clone()} {onclick} {onkeydown}>
            <title>{ title }</title>
            <g {id}>{ for areas }</g>
        </g>
    }
}

fn element(name: &'static str, class: String, attributes: &[(&'static str, i32)]) -> VTag {
    let mut tag = VTag::new(name);
    tag.add_attribute("class", class);
    attributes.iter().for_each(|(name, value)| tag.add_attribute(name, value.to_string()));
    tag
}

pub(crate) fn rect(rect: Rect, radius: i32, class: String) -> Html {
    let size = [("width", rect.width()), ("height", rect.height())];
    element("rect", class, &[("x", rect.left), ("y", rect.top), size[0], size[1], ("rx", radius)])
        .into()
}

fn path(class: String, outline: String) -> VTag {
    let mut tag = element("path", class, &[]);
    tag.add_attribute("d", outline);
    tag
}

fn text(x: i32, y: i32, class: String, text: &str) -> Html {
    // keys, values and numbers are the same in every language
    let is_verbatim = class.contains("data") || class.contains("number");
    let mut tag = element("text", class, &[("x", x), ("y", y + 4)]);
    if is_verbatim {
        tag.add_attribute("translate", "no");
    }
    tag.add_child(text.into());
    tag.into()
}

pub(crate) fn shape(shape: &Shape) -> Html {
    let (place, class) = (shape.rect, format!("{} {}", shape.class, shape.term));
    let Rect { left, top, right, bottom } = place;
    match &shape.form {
        Form::Box(radius) => rect(place, *radius, class),
        Form::Line => path(class, format!("M{left} {top}L{right} {bottom}")).into(),
        Form::Cross => {
            path(class, format!("M{left} {top}L{right} {bottom}M{right} {top}L{left} {bottom}"))
                .into()
        }
        Form::Tick => {
            path(class, format!("M{left} {}L{} {bottom}L{right} {top}", place.y(), left + 4)).into()
        }
        Form::Text(words, Anchor::Start) => text(left, place.y(), class, words),
        Form::Text(words, Anchor::Middle) => text(place.x(), place.y(), class + " centre", words),
        Form::Text(words, Anchor::End) => text(right, place.y(), class + " end", words),
    }
}

/// A line with round corners and an arrowhead. All its parts are level or upright.
pub(crate) fn way(line: &Line) -> Html {
    let [(x, y), .., (end_x, end_y)] = line[..] else { return Html::default() };
    let towards = |from: (i32, i32), to: (i32, i32), most: i32| {
        let by = |distance: i32| (distance / 2).clamp(-most, most);
        (by(to.0 - from.0), by(to.1 - from.1))
    };
    let mut outline = format!("M{x} {y}");
    for corner in line.windows(3) {
        let ((x, y), back, on) =
            (corner[1], towards(corner[1], corner[0], 8), towards(corner[1], corner[2], 8));
        let _ = write!(outline, "L{} {}Q{x} {y} {} {}", x + back.0, y + back.1, x + on.0, y + on.1);
    }
    let before = line[line.len() - 2];
    let (dx, dy) = ((before.0 - end_x).signum(), (before.1 - end_y).signum());
    let _ = write!(outline, "L{} {}", end_x + 6 * dx, end_y + 6 * dy);
    let mut shaft = path("way".into(), outline);
    shaft.add_attribute("pathLength", "1");
    let head = format!(
        "M{end_x} {end_y}l{} {}l{} {}z",
        9 * dx + 5 * dy,
        9 * dy + 5 * dx,
        -10 * dy,
        -10 * dx
    );
    html! { <>{ Html::from(shaft) }{ Html::from(path("arrow".into(), head)) }</> }
}

/// The step's number and title. The column says the same, so screen readers skip it.
fn caption(light: &Light) -> Html {
    let Some((place, title)) = &light.caption else { return Html::default() };
    let (x, y) = (place.left + 12, place.y());
    html! {
        <g key={light.number} class="caption" aria-hidden="true">
            { rect(*place, 11, "you".into()) }
            { rect(Rect::around(x, y, 18, 18), 9, "blank".into()) }
            { text(x, y, "number bold yours centre".into(), &light.number.to_string()) }
            { text(place.x() + 8, y, "bold on centre".into(), title) }
        </g>
    }
}

/// The frame's first shapes lie below the ways: the disk, the memory, the ground and the outline.
const SHEETS: usize = 5;
