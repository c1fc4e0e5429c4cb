//! The views of a lesson, a challenge and a demo.
//!
//! `article` shows a whole lesson as one page. The same components are rendered to HTML for
//! `dist/lessons/`, and once more for the printer. `web/model/src/state/article.rs` says how
//! its figures work. Slides, iframes, challenges and references show one step at a time, in
//! `panel`.

pub mod article;
mod challenge;
mod editor;
mod knob;
mod light;
mod panel;
pub(super) mod pieces;
pub(super) mod prose;
mod question;
pub(super) mod quotes;
mod task;
mod time_axis;

pub use editor::editor;
pub use panel::{classes, panel, slide_frame};
pub use quotes::quotes;
pub use time_axis::time_axis;
