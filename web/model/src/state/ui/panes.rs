//! The pane of the terminals. The browser remembers whether it's open, and links carry that.

/// Its name in a list of panes. Earlier releases had more of them.
const NAME: &str = "terminal";

#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct TerminalPane {
    pub is_open: bool,
    /// On a narrow screen, it's in front of the stage.
    pub covers: bool,
}

/// Whether the pane fits next to the stage.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Width {
    /// It covers the stage.
    Narrow,
    #[default]
    Wide,
}

impl TerminalPane {
    /// On a narrow screen, it only goes behind the stage, and stays open for a wider one.
    pub fn toggle(&mut self, width: Width) {
        if !self.is_visible(width) {
            self.show();
        } else if width == Width::Narrow {
            self.uncover();
        } else {
            self.is_open = false;
        }
    }

    pub fn show(&mut self) {
        *self = TerminalPane { is_open: true, covers: true };
    }

    pub fn uncover(&mut self) {
        self.covers = false;
    }

    pub fn is_visible(self, width: Width) -> bool {
        self.is_open && (self.covers || width == Width::Wide)
    }

    pub fn in_link(link: &str) -> Option<TerminalPane> {
        let mut parts = link.trim_start_matches('#').split('&');
        parts.find_map(|part| part.strip_prefix("panes=")).map(TerminalPane::read)
    }

    pub fn to_link(self) -> String {
        if self.is_open { format!("&panes={NAME}") } else { String::new() }
    }

    /// Returns the list of open panes, for the browser's storage.
    pub fn write(self) -> &'static str {
        if self.is_open { NAME } else { "" }
    }

    pub fn read(panes: &str) -> TerminalPane {
        TerminalPane { is_open: panes.split('.').any(|name| name == NAME), covers: false }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn on_a_narrow_screen_it_only_goes_behind_the_stage() {
        let mut pane = TerminalPane::read("terminal");
        assert!(!pane.is_visible(Width::Narrow), "a link doesn't cover the cluster");
        pane.toggle(Width::Narrow);
        assert!(pane.is_visible(Width::Narrow));
        pane.toggle(Width::Narrow);
        assert!(!pane.is_visible(Width::Narrow) && pane.is_visible(Width::Wide));
        pane.toggle(Width::Wide);
        assert_eq!(pane.write(), "");
    }

    #[test]
    fn a_link_opens_it_whatever_else_its_list_names() {
        let pane = TerminalPane::read("<b>.lanes.terminal.inside");
        assert_eq!(TerminalPane::in_link(&format!("#s=abc{}&lang=zh", pane.to_link())), Some(pane));
        assert_eq!(
            TerminalPane::in_link("#s=abc&lang=zh"),
            None,
            "an older link leaves it as it is"
        );
        assert!(!TerminalPane::read("lanes").is_open);
    }
}
