//! The terminals: the lines of each, and a prompt.
//!
//! Apart from the terminals' width, this module's only state is the text being typed. Lines come in as a value, and a finished
//! command goes out through a callback. The lab runs it and adds its answer to the lines. A click elsewhere can therefore put its
//! command into the same scrollback, which teaches the command line.

pub mod edit;
mod line;
mod prompt;
mod requests;
mod view;
mod width;

pub use edit::Completion;
pub use requests::RequestList;
pub use view::{Terminals, TerminalsProps};
