//! The page's state and its messages.

pub mod address;
pub mod files;
pub mod ideas;
pub mod lab;
pub mod look;
pub mod msg;
