//! What *Run* sends. The state decides that, because the screen may be a click behind.

use crate::state::{
    State,
    lab::terminal::scrollback::{Awaited, FIRST},
};

impl State {
    /// Returns the command that the empty prompt offers.
    pub fn suggestion(&self, advised: Option<String>) -> Option<String> {
        // an empty line is an answer too
        if self.lab.terminals.is_reading_input(FIRST) {
            return None;
        }

        if self.mode().card.is_quoting {
            advised
        } else {
            advised.or_else(|| Some(self.composed()))
        }
    }

    pub(crate) fn submit(&mut self, advised: Option<String>) {
        let line = self.ui.draft.take().or_else(|| self.suggestion(advised));
        self.type_line(FIRST, &line.unwrap_or_default());
    }

    /// Removes a composed command from the prompt once the composer would write another one, and half a password once no command
    /// waits for it.
    pub(crate) fn drop_outdated_draft(&mut self) {
        self.ui.draft.set_secret(self.lab.terminals.awaited(FIRST) == Some(Awaited::Password));
        if self.ui.draft.is_composed() && self.ui.draft.text() != self.composed() {
            self.ui.draft.drop_composed();
        }
    }
}
