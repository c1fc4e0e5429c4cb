//! Clicks that give several commands, such as the [`Shortcut`] that leads on from a headline.

mod aging;
mod click;
mod figure_7;
mod shortcut;

pub use click::Click;
pub use shortcut::Shortcut;
