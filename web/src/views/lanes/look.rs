//! What the visitor has chosen to see in the space-time diagram. Links don't include it.

use super::detail::Detail;
use crate::{
    browser::dom,
    present::{
        cluster::path,
        lanes::{Asks, LanesView, Line},
    },
    state::{
        lab::Lab,
        look::{
            options::Options,
            window::{self, Window},
        },
    },
};
use engine::base::Time;
use std::rc::Rc;

/// What a visitor can change in the diagram.
#[derive(Clone, PartialEq, Debug)]
pub enum LanesMsg {
    /// The diagram has this size in CSS pixels; 0 while it's hidden.
    Size(u32, u32),
    /// Show this part of time.
    Show(Window),
    /// Show a window of this length. If the diagram follows the playhead, it continues to.
    Zoom(Window),
    Follow,
    Heartbeats,
    Table,
    Choose(Option<Line>),
}

/// What the visitor has chosen to see.
#[derive(Clone, PartialEq, Debug)]
pub struct LanesLook {
    pub size: (u32, u32),
    pub table: bool,
    pub heartbeats: bool,
    pub chosen: Option<Line>,
    /// Where the window begins. `None` follows the playhead.
    from: Option<Time>,
    span: Time,
    last: Time,
}

/// Everything that the diagram is drawn from, at one moment.
#[derive(Clone, PartialEq, Debug)]
pub struct Scene {
    pub view: LanesView,
    pub detail: Option<Detail>,
    pub follows: bool,
}

impl Default for LanesLook {
    fn default() -> LanesLook {
        LanesLook {
            size: (0, 0),
            table: false,
            heartbeats: true,
            chosen: None,
            from: None,
            span: window::SPAN,
            last: Time(0),
        }
    }
}

impl LanesLook {
    pub fn change(&mut self, msg: LanesMsg) {
        match msg {
            LanesMsg::Size(width, height) => self.size = (width, height),
            LanesMsg::Show(window) => (self.from, self.span) = (Some(window.from), window.span()),
            LanesMsg::Zoom(window) => {
                (self.from, self.span) = (self.from.map(|_| window.from), window.span());
            }
            LanesMsg::Follow => self.from = None,
            LanesMsg::Heartbeats => self.heartbeats = !self.heartbeats,
            LanesMsg::Table => self.table = !self.table,
            LanesMsg::Choose(line) => self.chosen = line,
        }
    }

    /// Returns what to draw, or `None` while the diagram is hidden. `options` contain the request that is followed.
    pub fn scene(&mut self, lab: &Lab, options: &Options) -> Option<Rc<Scene>> {
        let now = lab.timeline().now();
        let before = std::mem::replace(&mut self.last, now);
        if self.size.0 == 0 || self.size.1 == 0 {
            return None;
        }
        // follow the playhead again if it leaves the window, or if another cluster ends before the window
        if let Some(window) = self.from.map(|from| Window::new(from, self.span)) {
            let left = window.contains(before) && !window.contains(now);
            if left || window.from > lab.end() {
                self.from = None;
            }
        }
        let known = |line: &Line| {
            lab.timeline().moment(line.cause).is_some_and(|moment| moment.at == line.sent)
        };
        self.chosen = self.chosen.filter(known);
        let window = match self.from {
            Some(from) => Window::new(from, self.span),
            None => {
                let still = dom::media("(prefers-reduced-motion: reduce)");
                Window::following(now, self.span, still)
            }
        };
        let mut view = lab.lanes(Asks { window, heartbeats: self.heartbeats });
        let path = if view.has_requests() { path::path(lab.timeline(), options) } else { None };
        if let Some(path) = path {
            view.follow(lab.timeline(), &path);
        }
        if let Some(line) = &mut self.chosen {
            // the message may have arrived in the meantime
            *line = view.line(line.packet).copied().unwrap_or(*line);
        }
        let detail = self.chosen.map(|line| Detail::new(lab.timeline(), &line, lab.words));
        Some(Rc::new(Scene { view, detail, follows: self.from.is_none() }))
    }
}

impl Scene {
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
