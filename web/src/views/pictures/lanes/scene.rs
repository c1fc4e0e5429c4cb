//! What the space-time diagram is drawn from.

use super::detail::Detail;
use crate::browser::dom;
use model::{
    present::{
        cluster::path,
        pictures::lanes::{Asks, LanesView, Line},
    },
    state::{State, ui::window::Window},
    text::Words,
};

/// Everything that the diagram is drawn from, at one moment.
#[derive(Clone, PartialEq, Debug)]
pub struct Scene {
    pub view: LanesView,
    pub detail: Option<Detail>,
    pub follows: bool,
}

impl Scene {
    /// Returns what to draw, or `None` while the diagram is hidden. The scene `before` knows a chosen message that has left the window.
    pub fn new(words: Words, state: &State, before: Option<&Scene>) -> Option<Scene> {
        let ui = &state.ui.lanes;
        let timeline = state.lab.timeline();
        if ui.size.0 == 0 || ui.size.1 == 0 {
            return None;
        }
        let window = match ui.from {
            Some(from) => Window::new(from, ui.span),
            None => {
                let still = dom::media("(prefers-reduced-motion: reduce)");
                Window::following(timeline.now(), ui.span, still)
            }
        };
        let mut view =
            LanesView::new(timeline, state.lab.spans(), Asks { window, heartbeats: ui.heartbeats });
        if view.has_requests()
            && let Some(path) = path::path(timeline, state.guide.followed())
        {
            view.follow(timeline, &path);
        }
        let chosen = ui.chosen.and_then(|packet| {
            let known = before.and_then(|scene| scene.detail.as_ref()).map(|detail| detail.line);
            view.line(packet).copied().or(known.filter(|line| line.packet == packet))
        });
        let is_recorded =
            |line: &Line| timeline.moment(line.cause).is_some_and(|moment| moment.at == line.sent);
        let detail = chosen.filter(is_recorded).map(|line| Detail::new(timeline, &line, words));
        Some(Scene { view, detail, follows: ui.from.is_none() })
    }

    /// Returns the window with its length multiplied by `factor`. The chosen message stays in place, or else the playhead, if
    /// it's visible.
    pub fn zoomed(&self, factor: f64) -> Window {
        let window = self.view.window;
        let chosen = self.detail.as_ref().map(|detail| detail.line.sent);
        let mut places = chosen.into_iter().chain([self.view.now]);
        let visible = places.find(|at| window.contains(*at));
        window.zoomed(visible.map_or(0.5, |at| window.part(at)), factor)
    }
}
