//! Building blocks that know nothing about etcd.

pub mod by_hand;
pub mod dialog;
mod event;
pub mod icon;
pub mod menu;
pub mod outlet;
pub mod pager;
pub mod popover;
pub mod prose;
pub mod qr;
pub mod splitter;
pub mod table;
mod translatable;

pub use event::{send, set, use_element};
pub use translatable::translatable;
