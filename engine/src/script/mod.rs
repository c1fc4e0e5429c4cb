//! The command language. You type it in the terminal, goldens and lessons are written in it, share texts consist of
//! it, and every click on the page shows the line that does the same.
//!
//! The language works in two directions. [`parse`](parse::parse) turns a line into a [`Command`]. It points at every
//! mistake and says what to write instead. `Display` turns a command, or the action of a click, back into the line
//! that does the same. Because both directions agree, you learn the commands by clicking, and a history of actions is
//! a text that you can read and change.
//!
//! Half of the language comes from etcdctl: `put`, `get`, `member add` and their flags are parsed by
//! [`crate::client`]. The other half is what you could do by hand to a real cluster in a rack: pull a cable (`cut`),
//! pull a plug (`crash`), and wait (`run`).

mod act;
mod asked;
mod breakpoints;
pub mod clause;
mod clause_holds;
pub mod command;
pub mod complete;
pub mod dump;
pub mod error;
mod goal;
pub mod help;
mod help_etcdctl;
mod help_output;
pub mod hint;
mod history;
mod ids;
pub mod jobs;
mod load;
mod logs;
pub mod member_action;
pub mod metrics;
mod only_if;
pub mod open;
pub mod output;
pub mod parse;
pub mod path;
pub mod print;
mod quoted;
pub mod report;
mod restart;
pub mod run;
pub mod scenario;
mod seen;
mod session;
mod settings;
pub mod share;
mod sign;
pub mod soak;
pub mod state_output;
pub mod study;
#[cfg(test)]
mod tests;
pub mod token;
mod twin;
pub mod value;
mod verbs;
mod wait;
mod what_if;
pub mod why;
mod work;

pub use breakpoints::Breakpoints;
pub use clause::Clause;
pub use command::{Command, Goal, LinkAction, TERMINAL, Which, Why};
pub use error::ParseError;
pub use goal::leader;
pub use history::STEPS as HISTORY_STEPS;
pub use ids::with_ids;
pub use member_action::{MemberAction, Who};
pub use output::Output;
pub use parse::{commands, parse, parse_in};
pub use run::{Started, Waiting, finish, run, run_line, start};
pub use session::Session;
pub use twin::{Other, Twin};
pub use what_if::WhatIf;
