//! Where the widgets stand in each view.

mod hints;
pub mod members;
pub mod ring;
pub mod roles;
pub mod rows;
pub mod store;
pub mod terms;

pub use hints::{FormFactor, LayoutHints};
