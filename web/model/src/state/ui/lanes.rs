//! What the visitor has chosen to see in the space-time diagram. Links don't include it.

use super::window::{self, Window};
use engine::{
    base::Time,
    sim::{PacketId, timeline::Timeline},
};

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
    Choose(Option<PacketId>),
}

/// What the visitor has chosen to see.
#[derive(Clone, PartialEq, Debug)]
pub struct LanesState {
    pub size: (u32, u32),
    pub table: bool,
    pub heartbeats: bool,
    pub chosen: Option<PacketId>,
    /// Where the window begins. `None` follows the playhead.
    pub from: Option<Time>,
    pub span: Time,
    last: Time,
}

impl Default for LanesState {
    fn default() -> LanesState {
        LanesState {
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

impl LanesState {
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
            LanesMsg::Choose(packet) => self.chosen = packet,
        }
    }

    /// Follows the playhead again if it leaves the window, or if another cluster ends before the window.
    pub fn keep_up(&mut self, timeline: &Timeline) {
        let before = std::mem::replace(&mut self.last, timeline.now());
        let Some(from) = self.from else { return };
        let window = Window::new(from, self.span);
        let has_left = window.contains(before) && !window.contains(timeline.now());
        if has_left || from > timeline.end() {
            self.from = None;
        }
    }
}
