//! The command language. You type it in the terminal, tests, lessons and share links are written in
//! it, and every click on the page shows the line that does the same.
//!
//! The language works in two directions. [`syntax::parse`](syntax::parse::parse) turns a line into
//! a [`Command`]. It points at every mistake and says what to write instead. `Display` turns a
//! command, or the action of a click, back into the line that does the same. Because both
//! directions agree, you learn the commands by clicking, and a history of actions is a text that
//! you can read and change.
//!
//! Half of the language comes from etcdctl: `put`, `get`, `member add` and their flags are parsed
//! by [`crate::etcd::etcdctl`]. The other half is what you could do by hand to a real cluster in a
//! rack: pull a cable (`cut`), pull a plug (`crash`), and wait (`run`).

mod breakpoints;
pub mod clause;
pub(crate) mod command;
pub mod commands;
pub mod complete;
pub(crate) mod error;
pub mod help;
pub mod hint;
mod ids;
pub mod jobs;
pub mod member_action;
pub(crate) mod output;
pub mod run;
mod session;
pub mod share;
pub mod study;
pub mod syntax;
#[cfg(test)]
mod tests;
mod verbs;

pub use breakpoints::Breakpoints;
pub use clause::Clause;
pub use clause::goal::leader;
pub use command::{Command, Goal, LinkAction, TERMINAL, Which, Why};
pub use commands::history::STEPS as HISTORY_STEPS;
pub use error::ParseError;
pub use ids::with_ids;
pub use member_action::{MemberAction, Who};
pub use output::Output;
pub use run::{Started, Waiting, finish, run, run_line, start};
pub use session::Session;
pub use study::twin::{Other, Twin};
pub use syntax::parse::{commands, parse, parse_in};
pub use syntax::what_if::WhatIf;
