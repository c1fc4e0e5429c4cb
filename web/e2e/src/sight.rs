//! Looks at the screen as a reader does. `faults.js` says what counts as broken.

use crate::{Browser, Viewport, browser::Answer};

/// A projector, and the smallest type that can be read from the last row.
pub const PROJECTOR: (Viewport, u32) = (Viewport { width: 1920, height: 1080, mobile: false }, 28);
/// The smallest type anywhere else.
pub const LEAST: u32 = 12;

/// Returns an expression for the faults of the screen, if no type may be smaller than `least` pixels.
pub fn faults(least: u32) -> String {
    format!("(\n{})({least})", include_str!("faults.js"))
}

/// A promise that the page has drawn its state. Any other document has nothing to wait for.
pub const DRAWN: &str = "Promise.resolve(window.lab?.drawn())";

impl Browser {
    /// Waits until the page has drawn its state. Every helper that acts ends with this.
    pub async fn drawn(&self) -> Answer {
        self.eval(DRAWN).await.map(drop)
    }

    /// Runs a script that changes the page, and waits until that's drawn.
    pub async fn act(&self, expression: &str) -> Answer {
        self.eval(&format!("{expression}, {DRAWN}")).await.map(drop)
    }

    /// Returns the faults of the screen.
    pub async fn faults(&self, least: u32) -> Answer<Vec<String>> {
        let look = format!("{DRAWN}.then(() => {})", faults(least));
        Ok(serde_json::from_value(self.eval(&look).await?)?)
    }
}
