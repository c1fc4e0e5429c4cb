//! What the page shows, as plain values made from a world. There's no yew, no web-sys and nothing
//! to click here.

pub mod alerts;
pub mod branches;
pub mod clients;
pub mod cluster;
pub mod entry;
pub mod frame;
pub mod group;
pub mod headline;
pub mod history;
pub mod inspect;
pub mod journal;
pub mod journal_index;
pub mod lanes;
pub mod member;
pub(crate) mod members;
pub mod message;
pub mod metrics;
pub mod news;
pub mod notice;
pub mod odds;
pub mod pages;
pub mod path;
pub mod programs;
pub mod queues;
pub mod scrollback;
pub mod start;
pub mod suggest;
pub mod users;
pub mod versions;
pub mod wal;
pub mod wal_index;
pub mod watch;
pub mod why;

/// Calls a function that few visitors need and keeps its code in a function of its own. A browser
/// compiles each function as a whole at its first call, so inlined code would make every visitor
/// wait.
#[cold]
#[inline(never)]
pub fn seldom<T>(does: impl FnOnce() -> T) -> T {
    does()
}
