//! Experiments that take a click: the [`Classic`] ones of the menu, and the [`Shortcut`] that leads on from a headline.

mod aging;
mod classic;
mod click;
mod figure_7;
mod shortcut;

pub use classic::Classic;
pub use click::Click;
pub use shortcut::Shortcut;
