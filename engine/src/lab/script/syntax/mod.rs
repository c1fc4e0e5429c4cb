//! Turns a line into a command, and a command back into a line.

mod grpc;
mod only_if;
pub mod parse;
pub mod print;
pub mod quoted;
pub(crate) mod restart;
pub mod scenario;
mod settings;
pub mod token;
mod unknown;
pub(crate) mod value;
pub(crate) mod what_if;
