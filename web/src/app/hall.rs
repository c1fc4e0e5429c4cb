//! The lecture hall: presentation mode enlarges the page until it's as large as a slide. `static/styles/hall.css` has the layout.

use crate::browser::dom;
use model::state::{State, ui::panes::Width};

/// What the page was last set to.
#[derive(Default, PartialEq)]
pub(super) struct Hall {
    /// `None` on a phone and in a frame, where the page stays as it is.
    zoom: Option<f64>,
}

impl Hall {
    /// Fits the page to the window.
    pub(super) fn fit(&mut self, state: &State) {
        let has_room = state.ui.presenting && state.ui.width == Width::Wide && !state.is_embedded;
        let now = Hall { zoom: has_room.then(zoom) };
        if now == *self {
            return;
        }
        dom::mark_root("data-present", now.zoom.map(|_| ""));
        dom::style_root("--zoom", now.zoom.map(|zoom| zoom.to_string()).as_deref());
        *self = now;
    }
}

/// Returns the largest zoom at which a slide fits into the window.
fn zoom() -> f64 {
    let window = dom::window();
    let [width, height] =
        [window.inner_width(), window.inner_height()].map(|it| it.ok().and_then(|it| it.as_f64()));
    (width.unwrap_or(0.0) / SLIDE.0).min(height.unwrap_or(0.0) / SLIDE.1).max(1.0)
}

/// The least room of the page, in CSS pixels. At 1920×1080, the smallest type of 12 pixels then has 28.
const SLIDE: (f64, f64) = (822.0, 462.0);
