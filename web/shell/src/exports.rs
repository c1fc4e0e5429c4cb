//! The functions of the WebAssembly module. The page writes a request into the buffer, calls `exchange`, and reads the reply
//! from the buffer. `web/src/browser/shell_module.rs` is the other side.

#![expect(unsafe_code, reason = "an exported name counts as unsafe, but no pointer is read here")]

use crate::Shells;
use std::cell::RefCell;

thread_local! {
    static BUFFER: RefCell<Vec<u8>> = RefCell::default();
    static SHELLS: RefCell<Shells> = RefCell::default();
}

/// Gives the buffer this length and returns its address.
#[unsafe(no_mangle)]
extern "C" fn buffer(length: usize) -> *mut u8 {
    BUFFER.with_borrow_mut(|buffer| {
        buffer.resize(length, 0);
        buffer.as_mut_ptr()
    })
}

/// Replaces the request in the buffer with the reply, and returns the reply's length.
#[unsafe(no_mangle)]
extern "C" fn exchange() -> usize {
    BUFFER.with_borrow_mut(|buffer| {
        *buffer = SHELLS.with_borrow_mut(|shells| shells.exchange(buffer));
        buffer.len()
    })
}
