//! Keeps the reader's place and the window's position in line with each other.

use crate::browser::{
    device::{self, Browser},
    dom,
    focus::{self, When},
    render,
};
use gloo_events::EventListener;
use model::state::{
    article::Edition,
    msg::{ArticleMsg, Msg},
    storage::device::{Device, Shelf},
};
use std::cell::Cell;
use web_sys::Element;
use yew::prelude::*;

/// Each has one figure, so a figure's index is that of its section.
const SECTIONS: &str = ".article .section";
/// The reader is at the section that crosses this part of the window, from its top.
const READING_LINE: f64 = 0.35;
/// Between the header and the heading that a link leads to.
const HEADING_GAP_PX: f64 = 18.0;
/// The tab stores the reader's line under this name. `static/scripts/saved-article.js` reads it too.
const STORED_LINE: &str = "etcdscope-line";
/// Marks the paragraph that the search has quoted.
const QUOTED: &str = "data-quoted";
/// This many letters tell a quoted sentence from the others.
const QUOTE_LETTERS: usize = 40;

#[derive(Clone, PartialEq)]
pub(super) struct Place {
    pub figure: usize,
    /// A sentence in that figure's section, if the search has led there.
    pub quote: Option<String>,
    /// The page scrolls to the place whenever this changes.
    pub jumps: u32,
    /// A translation has other heights, so the page has to find the reader's line again.
    pub text: Option<Edition>,
}

/// Where the reader is, described so that it's found again in another language.
#[derive(Clone, Copy)]
struct Line {
    figure: usize,
    /// The index of a paragraph, or of another child of the section.
    child: usize,
    /// From the top of the window to that child.
    top_px: f64,
}

thread_local! {
    /// The line since the jump with this number. It outlasts the article, so that the reader returns to it from Play or from *Learn*.
    static LAST: Cell<Option<(u32, Line)>> = const { Cell::new(None) };
}

/// Scrolls to the place when a link has chosen it, and reports the sections that the reader scrolls to.
#[hook]
pub(super) fn use_place(place: &Place, on: &Callback<Msg>) {
    let latest = use_mut_ref(|| place.clone());
    latest.replace(place.clone());

    // the place that the window has been put at
    let reached = use_mut_ref(|| None);
    let (target, on_arrival) = (place.clone(), reached.clone());
    use_effect_with((place.jumps, place.text.clone()), move |goal| {
        go_to(&target);
        on_arrival.replace(Some(goal.clone()));
    });
    use_effect_with(place.jumps, |_| focus::request(focus::TEXT, When::Idle));
    use_effect_with(on.clone(), move |on| {
        let on = on.clone();
        let scrolls = EventListener::new(&dom::window(), "scroll", move |_| {
            let Place { figure: known, jumps, text, .. } = latest.borrow().clone();
            // Another text moves the window before the page has gone to its place there.
            if *reached.borrow() == Some((jumps, text))
                && let Some(figure) = follow().filter(|figure| *figure != known)
            {
                on.emit(Msg::Article(ArticleMsg::Scrolled(figure)));
            }
        });
        let leaves = EventListener::new(&dom::window(), "pagehide", |_| Line::store());
        move || {
            drop((scrolls, leaves));
            dom::window().scroll_to_with_x_and_y(0.0, 0.0);
        }
    });
}

fn go_to(place: &Place) {
    let earlier = match LAST.get() {
        Some((jumps, line)) => (jumps == place.jumps).then_some(line),
        None => Line::before_reload(),
    };
    match earlier.and_then(Line::moved_px) {
        Some(moved_px) => dom::window().scroll_by_with_x_and_y(0.0, moved_px),
        None => jump(place),
    }
    LAST.set(Line::read().map(|line| (place.jumps, line)));
}

fn jump(place: &Place) {
    for paragraph in dom::all(&format!("[{QUOTED}]")) {
        let _ = paragraph.remove_attribute(QUOTED);
    }
    let Some(section) = dom::all(SECTIONS).into_iter().nth(place.figure) else { return };

    let distance_px = match place.quote.as_ref().and_then(|it| show_quote(&section, it)) {
        // just above the reading line, so that this counts as its section
        Some(paragraph) => top(&paragraph) - window_height() * READING_LINE + HEADING_GAP_PX,
        None if place.figure == 0 => -scrolled_px(),
        None => {
            let is_side = section.matches(".side-figure") == Ok(true);
            let heading = section.first_element_child().filter(|_| !is_side);
            top(&heading.unwrap_or(section)) - header_height() - HEADING_GAP_PX
        }
    };
    dom::window().scroll_by_with_x_and_y(0.0, distance_px);
}

/// Marks and unfolds the paragraph with this sentence, and returns it.
fn show_quote(section: &Element, sentence: &str) -> Option<Element> {
    // the page has other spaces and marks around code and terms
    let letters = |text: &str| String::from_iter(text.chars().filter(|it| it.is_alphanumeric()));
    let start = String::from_iter(letters(sentence).chars().take(QUOTE_LETTERS));
    let has_it = |it: &Element| {
        section.contains(Some(it))
            && letters(&it.text_content().unwrap_or_default()).contains(&start)
    };
    let paragraph = dom::all(".article :is(p, li)").into_iter().find(has_it)?;

    let _ = paragraph.set_attribute(QUOTED, "");
    if let Ok(Some(folded)) = paragraph.closest("details") {
        let _ = folded.set_attribute("open", "");
    }
    Some(paragraph)
}

/// Returns the figure that the reader is at, if it's the reader who has scrolled.
fn follow() -> Option<usize> {
    let (jumps, last) = LAST.get()?;
    // The text stands where it stood after a jump, and when the browser makes up for a change above it.
    if last.moved_px().is_some_and(|it| it.abs() < 1.0) {
        return None;
    }

    let line = Line::read()?;
    LAST.set(Some((jumps, line)));
    Some(line.figure)
}

impl Line {
    fn read() -> Option<Line> {
        let page_height = f64::from(dom::document().document_element()?.scroll_height());
        let is_at_end = scrolled_px() + window_height() >= page_height - 1.0;
        let line_px = window_height() * if is_at_end { 1.0 } else { READING_LINE };
        let last_above =
            |all: &[Element]| all.iter().rposition(|it| top(it) <= line_px).unwrap_or(0);

        let figure = last_above(&dom::all(SECTIONS));
        let children = children_of(figure);
        let child = last_above(&children);
        Some(Line { figure, child, top_px: top(children.get(child)?) })
    }

    /// Returns how far the line is below where it was.
    fn moved_px(self) -> Option<f64> {
        Some(top(children_of(self.figure).get(self.child)?) - self.top_px)
    }

    fn store() {
        if let Some(Line { figure, child, top_px }) = Line::read() {
            let text = format!("{} {figure} {child} {top_px}", entry_name());
            let _ = Browser.set(Shelf::Tab, STORED_LINE, &text);
        }
    }

    fn before_reload() -> Option<Line> {
        let stored = Browser.get(Shelf::Tab, STORED_LINE)?;
        let mut numbers = stored.strip_prefix(&entry_name())?.strip_prefix(' ')?.split(' ');
        Some(Line {
            figure: numbers.next()?.parse().ok()?,
            child: numbers.next()?.parse().ok()?,
            top_px: numbers.next()?.parse().ok()?,
        })
    }
}

/// Names the open entry of the history. A link that's opened again has another visit.
fn entry_name() -> String {
    let entry = device::entry();
    format!("{}#{}", entry.visit.unwrap_or_default(), entry.fragment)
}

fn children_of(figure: usize) -> Vec<Element> {
    dom::all(&format!("{SECTIONS}:nth-child({}) > *", figure + 1))
}

/// Scrolls back to the figure in use, once it's drawn, if its choices have pushed its top out of sight.
pub(super) fn reveal_figure() {
    render::finish_then(|| {
        let Some(figure) = dom::find(".in-use .figure") else { return };
        let hidden_px = header_height() - top(&figure);
        // the reader may have read on since a press that had to wait for the program
        if hidden_px > 0.0 && dom::find(".section.in-use").is_some_and(|it| dom::is_in_sight(&it)) {
            dom::window().scroll_by_with_x_and_y(0.0, -hidden_px);
        }
    });
}

fn top(element: &Element) -> f64 {
    element.get_bounding_client_rect().top()
}

fn scrolled_px() -> f64 {
    dom::window().scroll_y().unwrap_or(0.0)
}

fn window_height() -> f64 {
    dom::document().document_element().map_or(0.0, |root| root.client_height().into())
}

fn header_height() -> f64 {
    dom::find("header.top").map_or(0.0, |header| header.get_bounding_client_rect().height())
}
