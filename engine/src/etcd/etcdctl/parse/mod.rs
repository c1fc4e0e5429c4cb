//! Turns the words of a command line into a call.

pub(crate) mod auth;
pub(crate) mod call;
pub mod flags;
mod go_int;
pub mod kv;
pub(crate) mod line;
mod member;
pub(crate) mod near;
pub(crate) mod task;
pub(crate) mod txn;
pub mod value;
