//! Counts work, so that a long line gives way to the page. A unit is about what a simple loop does with one byte. There is no
//! clock, so a line is cut into the same slices everywhere.

use crate::Text;
use std::{cell::Cell, future::poll_fn, task::Poll};

/// The shell gives way after this much work.
pub const SLICE: usize = 1 << 20;

/// The most work that can't be interrupted, such as one search in one line.
pub const AT_ONCE: usize = 12 * SLICE;

/// The work of a command, apart from its text.
pub const STEP: usize = 2_000;

/// The work of a line or a word, apart from its bytes.
pub const ITEM: usize = 60;

thread_local! {
    /// The work of the current slice. Only one job is polled at a time.
    static SPENT: Cell<usize> = const { Cell::new(0) };
}

/// Begins a new slice.
pub fn reset() {
    SPENT.set(0);
}

pub fn spent() -> usize {
    SPENT.get()
}

/// Counts work. The shell gives way at the next [`spend`].
pub fn add(units: usize) {
    SPENT.set(spent().saturating_add(units));
}

/// Counts work that is about to be done. If the slice has no room for it, the shell gives way first.
pub async fn spend(units: usize) {
    if spent() > 0 && spent().saturating_add(units) > SLICE {
        let mut has_waited = false;
        let mut is_over = || std::mem::replace(&mut has_waited, true);
        poll_fn(|_| if is_over() { Poll::Ready(()) } else { Poll::Pending }).await;
    }
    add(units);
}

/// Does the same as [`spend`], but refuses work that would block the page.
pub async fn at_once(units: usize) -> Result<(), Text> {
    if units > AT_ONCE {
        return Err(too_much());
    }
    spend(units).await;
    Ok(())
}

pub fn too_much() -> Text {
    text!("this is too much work for one step: use less input, shorter lines or a simpler filter")
}
