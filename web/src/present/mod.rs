//! What the page shows, as plain values made from a world. There's no yew, no web-sys and nothing
//! to click here.

pub mod branches;
pub mod closeup;
pub mod cluster;
pub mod entry;
pub mod lanes;
pub mod member;
pub mod suggest;
pub mod tools;

/// Calls a function that few visitors need and keeps its code in a function of its own. A browser
/// compiles each function as a whole at its first call, so inlined code would make every visitor
/// wait.
#[cold]
#[inline(never)]
pub fn seldom<T>(does: impl FnOnce() -> T) -> T {
    does()
}
