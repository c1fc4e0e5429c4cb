//! Where the widgets stand in each view.

pub mod closeup;
mod hints;
pub mod inside;
pub mod lanes;
pub mod members;
pub mod modules;
pub mod programs;
pub mod ring;
pub mod roles;
pub mod rows;
pub mod store;
pub mod terms;

pub use hints::{FormFactor, LayoutHints};
