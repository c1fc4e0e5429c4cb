//! Key presses as from a real keyboard. They go to the element that has the focus.

use crate::{Browser, browser::Answer};
use serde_json::json;

impl Browser {
    /// Presses and releases a key, such as `Tab`, `Shift+Tab` or `+`. It works only in Chromium.
    pub async fn press(&self, keys: &str) -> Answer {
        self.press_without_waiting(keys).await?;
        self.drawn().await
    }

    /// Does the same, but returns before the page is drawn.
    pub async fn press_without_waiting(&self, keys: &str) -> Answer {
        let key = keys.strip_prefix("Shift+").unwrap_or(keys);
        let (code, text) = code(key);
        // 8 is Shift's bit
        let modifiers = if key == keys { 0 } else { 8 };
        for kind in [if text.is_empty() { "rawKeyDown" } else { "keyDown" }, "keyUp"] {
            let event = json!({
                "type": kind, "key": key, "code": key, "text": text,
                "windowsVirtualKeyCode": code, "modifiers": modifiers,
            });
            self.cdp("Input.dispatchKeyEvent", event).await?;
        }
        Ok(())
    }

    /// Presses a key for each character, as fast as the browser takes them.
    pub async fn type_text(&self, text: &str) -> Answer {
        for character in text.chars() {
            self.press_without_waiting(&character.to_string()).await?;
        }
        self.drawn().await
    }

    /// Panics unless the focus is on such an element now.
    pub async fn assert_focus(&self, selector: &str) -> Answer {
        let other = format!(
            "(it => it.matches({}) ? null : it.cloneNode().outerHTML)(document.activeElement)",
            json!(selector)
        );
        assert_eq!(self.eval(&other).await?, json!(null), "the focus should be on {selector}");
        Ok(())
    }
}

/// Returns a key's virtual code and the text that it types.
fn code(key: &str) -> (u32, &str) {
    let named = [
        ("Tab", 9, ""),
        ("Enter", 13, "\r"),
        ("Escape", 27, ""),
        (" ", 32, " "),
        ("/", 191, "/"),
        ("?", 191, "?"),
        ("PageUp", 33, ""),
        ("PageDown", 34, ""),
        ("End", 35, ""),
        ("Home", 36, ""),
        ("ArrowLeft", 37, ""),
        ("ArrowUp", 38, ""),
        ("ArrowRight", 39, ""),
        ("ArrowDown", 40, ""),
        ("+", 187, "+"),
    ];
    if let Some((_, code, text)) = named.into_iter().find(|(name, ..)| *name == key) {
        return (code, text);
    }
    match key.as_bytes() {
        [letter] if letter.is_ascii_alphanumeric() => (letter.to_ascii_uppercase().into(), key),
        _ => panic!("add the code of {key:?} to {}", file!()),
    }
}
