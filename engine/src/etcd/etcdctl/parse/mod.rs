//! Turns the words of a command line into a call.

pub(crate) mod auth;
pub mod call;
pub mod flags;
mod go_int;
pub mod kv;
pub(crate) mod line;
mod member;
pub mod near;
pub mod task;
pub mod txn;
pub mod value;
