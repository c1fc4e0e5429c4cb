//! Looks at the screen as a reader does. `faults.js` says what counts as broken.

use crate::{Browser, Viewport, browser::Answer};

/// A projector, and the smallest type that can be read from the last row.
pub const HALL: (Viewport, u32) = (Viewport { width: 1920, height: 1080, mobile: false }, 28);
/// The smallest type anywhere else.
pub const LEAST: u32 = 12;

/// Returns an expression for the faults of the screen, if no type may be smaller than `least` pixels.
pub fn faults(least: u32) -> String {
    format!("(\n{})({least})", include_str!("faults.js"))
}

/// Waits until the page has measured its stage and has drawn it again.
pub const SETTLED: &str =
    "(async () => { for (let n = 0; n < 4; n++) await new Promise(requestAnimationFrame); })()";

impl Browser {
    /// Returns the faults of the screen. It looks a second time if there are any, because the layout may still have been moving.
    pub async fn faults(&self, least: u32) -> Answer<Vec<String>> {
        let look = format!("{SETTLED}.then(() => {})", faults(least));
        let found: Vec<String> = serde_json::from_value(self.eval(&look).await?)?;
        if found.is_empty() {
            Ok(found)
        } else {
            Ok(serde_json::from_value(self.eval(&look).await?)?)
        }
    }
}
