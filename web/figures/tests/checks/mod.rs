//! What any scene is checked for. The page's tests use these too.

pub mod commands;
pub mod legible;
pub mod ring;
pub mod truth;

use figures::scene::Element;

pub fn text(element: &Element) -> String {
    Vec::from_iter(element.texts()).join(" ")
}
