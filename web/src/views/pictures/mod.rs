//! Puts the scenes of the crate `figures` on the page, and turns the pointer's input into messages.
//!
//! ```text
//! stage   inside   lanes   programs   put a picture on the page, with its tables and its tools
//! menus   legend   spotlight          what works the same in all of them
//! pace   player                       show a scene, and the way to the next one
//! ```
//!
//! `views/pictures/player/` draws a scene's elements as SVG, at the pace that `views/pictures/pace.rs` chooses. It hands each
//! movement to the browser once, as keyframes of transforms and opacity, so it plays without a script.
//!
//! The charts of metrics and odds aren't scenes.

pub mod content;
pub mod details;
pub mod inside;
pub mod lanes;
pub mod legend;
pub mod menus;
pub mod pace;
pub mod player;
pub mod programs;
pub mod spotlight;
pub mod stage;
