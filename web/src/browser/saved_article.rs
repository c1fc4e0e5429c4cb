//! Takes over from the saved article: the reader keeps their line, and the buttons that they've pressed
//! do their work, in order. `static/scripts/saved-article.js` is in charge until then.

use super::{dom, focus, render};
use model::stable_sort::Order;
use std::ops::Range;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

const SAVED: &str = "#app > .saved";
/// Each has one figure, so a figure's index is that of its section.
const SECTIONS: &str = ".article .section";
const CONTROLS: &str = "button, a[href], summary";

/// Returns true if the reader is looking at a saved article.
pub fn is_shown() -> bool {
    dom::find(SAVED).is_some()
}

/// Where the reader was in the saved article, and what they did there.
#[derive(Clone, PartialEq, Debug)]
pub struct EarlyReading {
    /// The indexes of the figures whose sections are in the window.
    in_sight: Range<usize>,
    /// From the top of the window to that of the first of these sections.
    top_px: f64,
    /// The first press comes first.
    pressed: Vec<Control>,
    focused: Option<Control>,
}

/// A button or a link, described so that it's found again in the running page.
#[derive(Clone, PartialEq, Debug)]
struct Control {
    /// The header and the end of the article are in none.
    section: Option<usize>,
    class: String,
    text: Option<String>,
}

impl EarlyReading {
    pub fn read() -> Option<EarlyReading> {
        if !is_shown() {
            return None;
        }

        let boxes =
            Vec::from_iter(dom::all(SECTIONS).iter().map(Element::get_bounding_client_rect));
        let height = dom::window().inner_height().ok()?.as_f64()?;
        // at the article's end, the last section may be above the window
        let first = boxes.partition_point(|it| it.bottom() <= 0.0).min(boxes.len().checked_sub(1)?);
        let end = boxes.partition_point(|it| it.top() < height);

        let mut pressed = dom::all(&format!("{SAVED} [data-pressed]"));
        pressed.order_by_key(|it| {
            it.get_attribute("data-pressed").and_then(|it| it.parse::<u32>().ok())
        });
        Some(EarlyReading {
            in_sight: first..end.max(first + 1),
            top_px: boxes[first].top(),
            pressed: pressed.iter().map(Control::describe).collect(),
            focused: Control::find(":focus-visible"),
        })
    }

    /// Returns the indexes of the figures that have to be drawn at once.
    pub fn figures(&self) -> impl Iterator<Item = usize> {
        let pressed = self.pressed.iter().filter_map(|control| control.section);
        self.in_sight.clone().chain(pressed.filter(|figure| !self.in_sight.contains(figure)))
    }

    /// Goes on in the running page, once that has been drawn.
    pub fn resume(&self) {
        // after a reload, the visit may have been somewhere else
        let Some(first) = dom::all(SECTIONS).into_iter().nth(self.in_sight.start) else { return };
        let keep_line = || {
            let moved_px = first.get_bounding_client_rect().top() - self.top_px;
            dom::window().scroll_by_with_x_and_y(0.0, moved_px);
        };
        keep_line();

        if let Some(control) = self.focused.as_ref().and_then(Control::element) {
            focus::move_to_element(&control);
        }
        for control in &self.pressed {
            let Some(element) = control.element() else { continue };
            element.click();
            render::finish();
            // an answer above the window has made its section higher
            if control.section.is_some_and(|it| it < self.in_sight.start) && first.is_connected() {
                keep_line();
            }
        }
    }
}

impl Control {
    fn find(selector: &str) -> Option<Control> {
        dom::find(&format!("{SAVED} {selector}")).as_ref().map(Control::describe)
    }

    fn describe(element: &Element) -> Control {
        Control {
            section: dom::all(SECTIONS).iter().position(|it| it.contains(Some(element))),
            class: element.class_name(),
            text: element.text_content(),
        }
    }

    /// Returns `None` if the reader's stored work has replaced the control.
    fn element(&self) -> Option<HtmlElement> {
        let mut all = dom::all(CONTROLS).into_iter();
        all.find(|it| it.text_content() == self.text && Control::describe(it) == *self)?
            .dyn_into()
            .ok()
    }
}
