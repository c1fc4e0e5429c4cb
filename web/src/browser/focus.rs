//! The one owner of the keyboard's focus. `clippy.toml` keeps all other code from moving it.
//!
//! A key or a click moves it at once, with [`move_to`]. An element that is being drawn has to
//! [`request`] it. Requests are decided together when the drawing is complete, which is before the
//! visitor's next event, so none of them can arrive late.

use super::{dom, render};
use std::{cell::RefCell, ops::Range};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, SvgElement};

/// The prompt in the client's card.
pub const PROMPT: &str = "#terminal input";
/// The column's text.
pub const TEXT: &str = ".say, .lesson-text, .in-use > h2";

/// When a request is granted.
#[derive(Clone, Copy)]
pub enum When {
    /// The visitor has opened the element.
    Always,
    /// The element may appear by itself, so it mustn't close a menu or interrupt typing.
    Idle,
    /// The element that had the focus is gone.
    Lost,
}

impl When {
    fn is_now(self) -> bool {
        match self {
            When::Always => true,
            When::Idle => dom::find(IN_USE).is_none(),
            When::Lost => dom::document().active_element().is_none_or(|it| it.tag_name() == "BODY"),
        }
    }
}

const IN_USE: &str = ".menu[open], .popover, .prompt input:focus:not(:placeholder-shown)";

thread_local! {
    static REQUESTS: RefCell<Vec<(String, When)>> = const { RefCell::new(Vec::new()) };
}

/// Asks for the focus at a selector. The earliest request whose element can take it wins.
pub fn request(selector: &str, when: When) {
    REQUESTS.with_borrow_mut(|requests| requests.push((selector.into(), when)));
    render::finish_then(grant);
}

fn grant() {
    for (selector, when) in REQUESTS.take() {
        if when.is_now() && move_to(&selector) {
            return;
        }
    }
}

/// Moves the focus to the first element that matches a selector. Returns false if that fails.
pub fn move_to(selector: &str) -> bool {
    dom::find(selector).is_some_and(|element| move_to_element(&element))
}

/// Selects a part of the prompt's text, in UTF-16 units. An empty range places the cursor.
pub fn select_in_prompt(range: Range<u32>) {
    if let Some(prompt) = dom::find(PROMPT).and_then(|it| it.dyn_into::<HtmlInputElement>().ok()) {
        let _ = prompt.set_selection_range(range.start, range.end);
    }
}

/// Returns false if the element can't take the focus, because it's hidden or behind a dialog.
#[expect(clippy::disallowed_methods, reason = "this is the owner")]
pub fn move_to_element(element: &Element) -> bool {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        // a lesson's text takes the focus to be read out. Without keys, its mark would look like a scrollbar
        let options = web_sys::FocusOptions::new();
        if element.class_list().contains("lesson-text") && dom::find(":focus-visible").is_none() {
            options.set_focus_visible(false);
        }
        // an article keeps its place
        options.set_prevent_scroll(element.tag_name() == "H2");
        let _ = element.focus_with_options(&options);
    } else if let Some(element) = element.dyn_ref::<SvgElement>() {
        let _ = element.focus();
    }
    dom::document().active_element().as_ref() == Some(element)
}
