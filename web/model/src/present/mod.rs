//! What the page shows, as plain values made from a world.

pub mod bidi;
pub mod branches;
pub mod caption;
pub mod cluster;
pub mod deck;
pub mod entry;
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
pub mod suggest;
pub mod time_axis;
pub mod tools;
