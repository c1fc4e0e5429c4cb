//! What the visitor types, clicks and drags, and the keys of a remote.

mod command;
mod gesture;
mod prompt;
mod remote;
