//! Where the widgets stand in each view.

mod hints;
pub mod members;
pub mod ring;
pub mod roles;
pub mod rows;

pub use hints::{FormFactor, LayoutHints};
