//! Takes over what the visitor has done in the saved first screen, before the program replaces it.
//! `static/scripts/first-screen.js` is in charge until then.

use super::{
    dom,
    focus::{self, When},
};
use model::state::ui::draft::LINE_END;
use std::ops::Range;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;

/// The saved screen that's in sight. There's one for each language.
const SCREEN: &str = "#boot .page.shown";

/// The controls that work in the saved screen. The same selectors find them in the running page.
const CONTROLS: [&str; 6] =
    [".prompt input", ".prompt .run", ".to-learn", ".language", ".door.primary", ".two-minutes"];

/// What the visitor has typed before the program ran, and where the focus was.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct EarlyInput {
    /// The lines that were sent with Enter or *Run*.
    pub submitted: Option<String>,
    /// The rest of the prompt's text.
    pub draft: String,
    /// The selected part of the draft, in UTF-16 units.
    selection: Range<u32>,
    /// The selector of the control that had the focus.
    focused: Option<&'static str>,
}

impl EarlyInput {
    /// Reads the saved screen. The result is empty if the page has only shown a progress bar.
    pub fn read() -> EarlyInput {
        let prompt = dom::find(&format!("{SCREEN} .prompt input"));
        let Some(prompt) = prompt.and_then(|it| it.dyn_into::<HtmlInputElement>().ok()) else {
            return EarlyInput::default();
        };

        let text = prompt.value();
        let (submitted, draft) =
            split_submitted(&text, &prompt.get_attribute("data-submitted").unwrap_or_default());
        let draft_start = submitted.encode_utf16().count() as u32;
        let [start, end] = [prompt.selection_start(), prompt.selection_end()]
            .map(|at| at.ok().flatten().unwrap_or(u32::MAX).saturating_sub(draft_start));

        // A button that was clicked doesn't keep the focus, because Space must play and pause.
        let mut focused = CONTROLS
            .into_iter()
            .find(|control| dom::find(&format!("{SCREEN} {control}:focus-visible")).is_some());
        if !draft.is_empty() {
            // The rest of an unfinished command would turn into shortcuts.
            focused = focused.or(Some(focus::PROMPT));
        }

        EarlyInput {
            submitted: submitted.strip_suffix(LINE_END).map(|it| it.replace(LINE_END, "\n")),
            draft: draft.into(),
            selection: start..end,
            focused,
        }
    }

    /// Puts the focus and the cursor where they were, once the page has been drawn.
    pub fn restore_focus(&self) {
        if let Some(selector) = self.focused {
            focus::select_in_prompt(self.selection.clone());
            focus::request(selector, When::Always);
        }
    }
}

/// Splits the prompt's text into the submitted lines and the rest. If the visitor has changed those
/// lines since, they wait for another Enter.
fn split_submitted<'a>(text: &'a str, submitted: &str) -> (&'a str, &'a str) {
    text.split_at(if text.starts_with(submitted) { submitted.len() } else { 0 })
}

#[cfg(test)]
mod tests {
    use super::split_submitted;

    #[test]
    fn a_line_that_was_changed_after_enter_waits_for_another_one() {
        assert_eq!(split_submitted("put a 1␊get", "put a 1␊"), ("put a 1␊", "get"));
        assert_eq!(split_submitted("put b 1␊get", "put a 1␊"), ("", "put b 1␊get"));
        assert_eq!(split_submitted("put a 1", "put a 1␊"), ("", "put a 1"));
        assert_eq!(split_submitted("put a 1␊put b 2", ""), ("", "put a 1␊put b 2"));
    }
}
