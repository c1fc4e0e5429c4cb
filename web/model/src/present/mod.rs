//! What the page shows, as plain values made from a world. Here, "present" is the verb.
//!
//! `cluster` makes a `Frame`, which is the cluster at one moment. `headline` chooses the sentence
//! above the picture, and `pictures` and `tools` have the values of those views. `deck` makes a
//! demo's slides from a run, and `search` ranks the course for a question.

pub mod branches;
pub mod caption;
pub mod compaction;
pub mod deck;
pub mod experiment;
pub mod figure;
pub mod headline;
pub mod last_command;
pub mod menus;
pub mod pictures;
pub mod prepared;
pub mod quote;
pub mod requests;
pub mod restore;
pub mod search;
pub mod stage;
pub mod suggest;
pub mod time_axis;
pub mod tools;
