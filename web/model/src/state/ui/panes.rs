//! Terminal and Lanes: which of the two panes are open. The browser remembers them, and links carry them.

use serde::{Deserialize, Serialize};

/// The open panes.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Panes {
    /// The pane that was opened last comes last.
    open: Vec<Pane>,
    /// On a narrow screen, the last pane covers the cluster.
    covers: bool,
}

/// Whether the panes fit next to the stage.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Width {
    /// A pane covers the stage.
    Narrow,
    #[default]
    Wide,
}

impl Panes {
    /// Opens a closed pane and closes an open one. On a narrow screen, an open pane that is hidden comes to the front.
    pub fn toggle(&mut self, pane: Pane, width: Width) {
        match self.is_visible(pane, width) {
            false => self.show(pane),
            true if width == Width::Narrow => self.covers = false,
            true => self.open.retain(|open| *open != pane),
        }
    }

    /// Opens a pane and brings it to the front.
    pub fn show(&mut self, pane: Pane) {
        self.open.retain(|open| *open != pane);
        self.open.push(pane);
        self.covers = true;
    }

    /// On a narrow screen, shows the cluster again.
    pub fn uncover(&mut self) {
        self.covers = false;
    }

    /// True if the pane is open and nothing hides it.
    pub fn is_visible(&self, pane: Pane, width: Width) -> bool {
        match width {
            Width::Narrow => self.front() == Some(pane),
            Width::Wide => self.is_open(pane),
        }
    }

    pub fn is_open(&self, pane: Pane) -> bool {
        self.open.contains(&pane)
    }

    /// The pane that covers the cluster on a narrow screen.
    pub fn front(&self) -> Option<Pane> {
        self.open.last().copied().filter(|_| self.covers)
    }

    /// The panes that a link asks for.
    pub fn in_link(link: &str) -> Option<Panes> {
        let parts = link.trim_start_matches('#').split('&');
        parts.filter_map(|part| part.strip_prefix(LINK)).map(Panes::read).next()
    }

    /// The part of a link that names the open panes.
    pub fn to_link(&self) -> String {
        match self.open.is_empty() {
            true => String::new(),
            false => format!("&{LINK}{}", self.write()),
        }
    }

    /// `terminal.lanes`, for links and for the browser's storage.
    pub fn write(&self) -> String {
        self.open.iter().map(|pane| name(*pane)).collect::<Vec<_>>().join(".")
    }

    /// The opposite of [`Panes::write`]. Ignores unknown names.
    pub fn read(text: &str) -> Panes {
        let mut panes = Panes::default();
        let names = text.split('.');
        names.filter_map(named).for_each(|pane| panes.show(pane));
        panes.uncover();
        panes
    }
}

pub const ALL: [Pane; 1] = [Pane::Terminal];

/// The name of a pane in links and style sheets.
pub fn name(pane: Pane) -> &'static str {
    match pane {
        Pane::Terminal => "terminal",
        Pane::Lanes => "lanes",
    }
}

fn named(text: &str) -> Option<Pane> {
    ALL.into_iter().find(|pane| name(*pane) == text)
}

const LINK: &str = "panes=";

/// The panes that can be opened next to the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Pane {
    Terminal,
    Lanes,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_switch_opens_and_closes_its_pane() {
        let mut panes = Panes::default();
        panes.toggle(Pane::Terminal, Width::Wide);
        panes.toggle(Pane::Lanes, Width::Wide);
        assert_eq!(panes.write(), "terminal.lanes");
        panes.toggle(Pane::Terminal, Width::Wide);
        assert_eq!(panes.write(), "lanes");
    }

    #[test]
    fn a_narrow_screen_shows_one_pane_and_keeps_the_others() {
        let mut panes = Panes::read("terminal.lanes");
        assert_eq!(panes.front(), None, "a link doesn't cover the cluster");
        panes.toggle(Pane::Terminal, Width::Narrow);
        assert_eq!(panes.front(), Some(Pane::Terminal));
        panes.toggle(Pane::Terminal, Width::Narrow);
        assert_eq!((panes.front(), panes.is_open(Pane::Lanes)), (None, true));
    }

    #[test]
    fn a_link_opens_the_same_panes() {
        let panes = Panes::read("lanes.terminal");
        let link = format!("#s=abc{}&lang=zh", panes.to_link());
        assert_eq!(Panes::in_link(&link), Some(panes));
        assert_eq!(Panes::in_link("#s=abc&lang=zh"), None, "an older link leaves them as they are");
    }

    #[test]
    fn unknown_names_in_a_link_are_ignored() {
        assert_eq!(Panes::read("terminal.<b>.x.lanes.inside.terminal").write(), "lanes.terminal");
        assert_eq!(Panes::read(""), Panes::default());
    }
}
