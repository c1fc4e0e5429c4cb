//! The tests of the page's state and values: `cargo test --test model`.
//!
//! `claims` judges the headlines of random runs, and `promises` the sentences of stories. `state`
//! uses the page as a visitor does: history, reloads, stories and stored work. `links` opens the
//! runs of earlier releases, `search` asks learners' questions, and `chinese` checks translations.

pub mod support;

mod addresses;
mod chinese;
mod claims;
mod failures;
mod kept_addresses;
mod lab;
mod links;
mod lookalikes;
mod opening;
mod promises;
mod requests;
mod rules;
mod scripts;
mod search;
mod secrets;
mod shell;
mod state;
mod steps;
mod tutorials;
