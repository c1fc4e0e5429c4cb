//! The open step of a lesson file: what the reader has answered, and what its figure plays.

pub mod clip;
pub mod figure;
mod knob;
mod narrated;
pub mod question;
pub mod session;
mod shot;
mod side;
pub mod task;
mod tour;
