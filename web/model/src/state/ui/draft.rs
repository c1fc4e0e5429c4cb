//! The text at the card's prompt, which *Run* sends.

/// Stands for a line end, because the input field has only one line.
pub const LINE_END: &str = "␊";

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Draft {
    text: String,
    /// The composer has written the text, and the visitor hasn't changed it.
    is_composed: bool,
    /// The text is a password.
    is_secret: bool,
    replacements: u32,
}

impl Draft {
    /// Returns the text for the screen and the browser's storage, where a password doesn't belong.
    pub fn text(&self) -> &str {
        if self.is_secret { "" } else { &self.text }
    }

    pub fn is_composed(&self) -> bool {
        self.is_composed
    }

    /// Returns how often the page has changed the text. The field starts again each time.
    pub fn replacements(&self) -> u32 {
        self.replacements
    }

    /// Takes over what the visitor has made of the text.
    pub fn edit(&mut self, text: String) {
        self.is_composed &= text == self.text;
        self.text = text;
    }

    pub fn replace(&mut self, text: String) {
        *self = Draft { text, is_composed: false, replacements: self.replacements + 1, ..*self };
    }

    pub fn compose(&mut self, command: String) {
        // *Run* would send the command as the password
        if !self.is_secret {
            self.replace(command);
            self.is_composed = true;
        }
    }

    /// Begins or ends a password, with an empty prompt.
    pub fn set_secret(&mut self, is_secret: bool) {
        if self.is_secret != is_secret {
            self.is_secret = is_secret;
            self.replace(String::new());
        }
    }

    /// Makes room for a new suggestion. What the visitor has typed stays.
    pub fn drop_composed(&mut self) {
        if self.is_composed {
            self.replace(String::new());
        }
    }

    /// Empties the prompt. Returns its lines, or `None` if nothing was typed or pasted.
    pub fn take(&mut self) -> Option<String> {
        let lines = (!self.text.trim().is_empty()).then(|| self.text.replace(LINE_END, "\n"));
        self.replace(String::new());
        lines
    }
}
