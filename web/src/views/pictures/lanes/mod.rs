//! Puts the lanes on the page, with their tools, their tables and the card of a chosen message.

mod card;
pub mod table;
mod view;

pub use view::{compare_reads, stage};
