//! The client's card and the terminals: lines, and a prompt.
//!
//! Apart from the terminals' size, this module's only state is the text being typed. Lines come in as a value, and a finished
//! command goes out through a callback. The lab runs it and adds its answer to the lines. A click elsewhere can therefore put its
//! command into the same scrollback, which teaches the command line.

mod card;
pub mod edit;
mod last_command;
mod line;
mod log;
mod prompt;
mod requests;
mod view;

pub use card::{Card, CardProps};
pub use edit::Completion;
pub use log::TerminalsProps;
pub use requests::RequestList;
pub use view::Terminals;
