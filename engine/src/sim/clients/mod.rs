//! The clients of a world, and what they have open.

mod attempt;
pub mod channel;
pub mod client;
mod command;
mod keepalive;
pub mod load;
mod login;
mod program;
mod requests;
pub mod stream;
