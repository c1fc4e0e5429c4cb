//! What the page shows, as plain values made from a world. Here, "present" is the verb.
//!
//! `stage` says what the picture is to draw, `headline` chooses the sentence above it, and `tools`
//! has the values of those views. `deck` makes a
//! demo's slides from a run, and `search` ranks the course for a question.

pub mod branches;
pub mod caption;
pub mod compaction;
pub mod deck;
pub mod experiment;
pub mod figure;
pub mod headline;
pub mod highlight;
pub mod last_command;
pub mod menus;
pub mod offers;
pub mod prepared;
pub mod programs;
pub mod quote;
pub mod requests;
pub mod restore;
pub mod search;
pub mod stage;
pub mod suggest;
pub mod time_axis;
pub mod tools;
