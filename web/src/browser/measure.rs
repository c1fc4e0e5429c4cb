//! The width of a text in the visitor's own typeface.

use super::dom;
use figures::scene::{Font, TYPE_SIZE, Theme};
use std::{cell::RefCell, collections::BTreeMap};
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// A long run has ever new numbers, so the cache starts again at this size.
const MAX_CACHED: usize = 4000;
/// As in `static/styles/levels/scene.css`.
const BOLD_WEIGHT: u32 = 650;
const NORMAL_WEIGHT: u32 = 400;

thread_local! {
    static MEASURER: RefCell<Option<Measurer>> = RefCell::new(Measurer::new());
}

struct Measurer {
    context: CanvasRenderingContext2d,
    family: String,
    widths: BTreeMap<Font, BTreeMap<String, i32>>,
}

pub fn theme() -> Theme {
    if dom::HAS_WINDOW { Theme::new(text_width) } else { Theme::estimated() }
}

/// Looks whether the page has another typeface. That makes the browser compute its styles, which is
/// too slow for every picture.
pub fn check_typeface() {
    MEASURER.with_borrow_mut(|measurer| {
        if let (Some(measurer), Some(family)) = (measurer, family())
            && measurer.family != family
        {
            measurer.family = family;
            measurer.widths.clear();
        }
    });
}

fn family() -> Option<String> {
    let style = dom::window().get_computed_style(&dom::document().document_element()?).ok()??;
    style.get_property_value("--sans").ok()
}

/// Measures a text at [`TYPE_SIZE`]. A browser that refuses a canvas gets the estimate.
fn text_width(font: Font, text: &str) -> i32 {
    let measured = MEASURER.with_borrow_mut(|measurer| measurer.as_mut()?.width(font, text));
    measured.unwrap_or_else(|| font.width(text))
}

impl Measurer {
    fn new() -> Option<Measurer> {
        let canvas: HtmlCanvasElement =
            dom::document().create_element("canvas").ok()?.dyn_into().ok()?;
        Some(Measurer {
            context: canvas.get_context("2d").ok()??.dyn_into().ok()?,
            family: family()?,
            widths: BTreeMap::new(),
        })
    }

    fn width(&mut self, font: Font, text: &str) -> Option<i32> {
        let weight = match font {
            Font::Word | Font::Literal => NORMAL_WEIGHT,
            Font::BoldWord | Font::BoldLiteral => BOLD_WEIGHT,
            // letters of equal width are simply counted
            Font::Mono | Font::Glyph(..) => return None,
        };
        let widths = self.widths.entry(font).or_default();
        if let Some(width) = widths.get(text) {
            return Some(*width);
        }
        if widths.len() >= MAX_CACHED {
            widths.clear();
        }

        self.context.set_font(&format!("{weight} {TYPE_SIZE}px {}", self.family));
        let width = self.context.measure_text(text).ok()?.width().ceil() as i32;
        widths.insert(text.into(), width);
        Some(width)
    }
}
