//! Measures the peak memory of a piece of work with an allocator that counts separately for each thread.

use std::{
    alloc::{GlobalAlloc, Layout, System},
    cell::Cell,
};

/// The system's allocator with a count of the memory in use.
struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

thread_local! {
    /// The number of bytes in use, and its maximum.
    static IN_USE: Cell<i64> = const { Cell::new(0) };
    static MOST: Cell<i64> = const { Cell::new(0) };
}

/// Adds to the number of bytes in use, or subtracts from it.
fn count(bytes: i64) {
    // a thread that is ending still frees memory
    let _ = IN_USE.try_with(|in_use| {
        in_use.set(in_use.get() + bytes);
        // not with `max`, which isn't inlined here and would take 3% of the tests' time
        if in_use.get() > MOST.get() {
            MOST.set(in_use.get());
        }
    });
}

#[allow(unsafe_code, reason = "an allocator is unsafe by its nature; this one hands on and counts")]
// SAFETY: every call is passed on to the system's allocator unchanged.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count(layout.size() as i64);
        unsafe { System.alloc(layout) }
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        count(layout.size() as i64);
        unsafe { System.alloc_zeroed(layout) }
    }

    unsafe fn dealloc(&self, at: *mut u8, layout: Layout) {
        count(-(layout.size() as i64));
        unsafe { System.dealloc(at, layout) }
    }

    unsafe fn realloc(&self, at: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        // the old and the new block may both exist for a moment
        count(size as i64);
        count(-(layout.size() as i64));
        unsafe { System.realloc(at, layout, size) }
    }
}

/// Returns the bytes that this thread has in use.
pub fn in_use() -> i64 {
    IN_USE.get()
}

/// Runs the work and returns its result with the peak memory in bytes, beyond what was in use before.
pub fn measured<T>(work: impl FnOnce() -> T) -> (T, u64) {
    let before = IN_USE.get();
    MOST.set(before);
    let result = work();
    (result, (MOST.get() - before).max(0) as u64)
}
