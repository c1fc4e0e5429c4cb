//! The page without a browser: its state, its words, and the values that its views draw.
//!
//! `state` is all that the page knows. From that, `present` computes what to show, and `explain`
//! the rule behind each decision. `text` has the words.
//!
//! The crate `web` has the views. `web/src/lib.rs` lists the rules of the page.

// a new variant must make the compiler ask what it means
#![cfg_attr(not(test), warn(clippy::wildcard_enum_match_arm))]

pub mod explain;
pub mod present;
pub mod state;
pub mod text;

pub use engine::base::stable_sort;
