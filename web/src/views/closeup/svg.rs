//! Turns the shapes of a close-up into SVG.

use super::canvas::{Form, Line, Shape};
use crate::scene::{Anchor, Rect};
use std::fmt::Write;
use yew::{prelude::*, virtual_dom::VTag};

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
