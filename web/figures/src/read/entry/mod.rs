//! What an entry or a request says: whole, as a label, and with the short names of one picture.

pub mod content;
pub mod label;
mod names;
pub mod short_names;
