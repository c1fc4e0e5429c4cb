//! The allocator of the page, and of the figures that are measured in WebAssembly. `use heap as _;` chooses it there.
//!
//! A put makes dozens of small allocations, and Rust's own allocator for WebAssembly splits and joins blocks for each of them. Here,
//! a small block comes from a slab of equal blocks. Slabs and large blocks come from Rust's allocator, and an empty slab goes back.
#![expect(unsafe_code, reason = "an allocator hands out raw memory")]
#![deny(clippy::undocumented_unsafe_blocks)]

use std::{
    alloc::{GlobalAlloc, Layout, System},
    cell::Cell,
    ptr::{self, null_mut},
};

#[cfg(all(target_arch = "wasm32", not(target_feature = "atomics")))]
#[global_allocator]
static HEAP: Heap = Heap::empty();

#[cfg(all(target_arch = "wasm32", not(target_feature = "atomics")))]
// SAFETY: without atomics, there's only one thread. Each Web Worker has a memory of its own.
unsafe impl Sync for Heap {}

/// An allocator for one thread.
pub struct Heap {
    /// For each size of block, the first in a list of the slabs that have a free block. A full slab is in no list.
    open: [Cell<*mut Slab>; SMALL_MAX / STEP],
}

/// The header of a slab. Its blocks lie before and behind it: see [`header_at`].
#[repr(align(8))]
struct Slab {
    /// The first free block. Each free block begins with the address of the next one.
    free: *mut u8,
    used: usize,
    previous: *mut Slab,
    next: *mut Slab,
}

/// Sizes are rounded up to this, and blocks are aligned to it.
const STEP: usize = 8;
const SMALL_MAX: usize = 1536;
/// The alignment leads from a block to its slab. The size leaves room for the system's header, so slabs can lie side by side.
const SLAB: Layout = match Layout::from_size_align((32 << 10) - 4, 32 << 10) {
    Ok(layout) => layout,
    Err(_) => panic!("the alignment is a power of two"),
};

impl Heap {
    /// Returns a heap without any slabs.
    pub const fn empty() -> Heap {
        Heap { open: [const { Cell::new(null_mut()) }; _] }
    }

    /// Returns the list of slabs for a block, or `None` if the block comes from the system.
    #[inline(always)]
    fn list(&self, size: usize, align: usize) -> Option<&Cell<*mut Slab>> {
        if align <= STEP { self.open.get(size.wrapping_sub(1) / STEP) } else { None }
    }
}

// SAFETY: a block is either in its slab's list of free blocks or handed out, and a slab lives as long as one is handed out.
unsafe impl GlobalAlloc for Heap {
    #[inline(never)]
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let Some(list) = self.list(layout.size(), layout.align()) else {
            // SAFETY: the caller promises a size above zero
            return with_spare_memory(|| unsafe { System.alloc(layout) });
        };
        if list.get().is_null() {
            list.set(new_slab(layout.size().next_multiple_of(STEP)));
        }
        let slab = list.get();
        if slab.is_null() {
            return null_mut();
        }
        // SAFETY: a slab in a list is alive and has a free block
        unsafe {
            let block = (*slab).free;
            (*slab).free = block.cast::<*mut u8>().read();
            (*slab).used += 1;
            if (*slab).free.is_null() {
                unlink(list, slab);
            }
            block
        }
    }

    #[inline(never)]
    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        // SAFETY: the layout is the one that `alloc` got, so it says where the block came from
        unsafe {
            let Some(list) = self.list(layout.size(), layout.align()) else {
                return System.dealloc(block, layout);
            };
            let start = block.addr() & !(SLAB.align() - 1);
            let slab: *mut Slab = ptr::with_exposed_provenance_mut(start + header_at(start));
            if (*slab).free.is_null() {
                ((*slab).previous, (*slab).next) = (null_mut(), list.replace(slab));
                if let Some(next) = (*slab).next.as_mut() {
                    next.previous = slab;
                }
            }
            // the caller's pointer may only be good for the size that it asked for
            let block = slab.cast::<u8>().with_addr(block.addr());
            block.cast::<*mut u8>().write((*slab).free);
            (*slab).free = block;
            (*slab).used -= 1;
            // The last slab of a list stays. Otherwise one block that comes and goes would need a new slab each time.
            if (*slab).used == 0 && !(*slab).next.is_null() {
                unlink(list, slab);
                System.dealloc(slab.cast::<u8>().with_addr(start), SLAB);
            }
        }
    }

    #[inline(never)]
    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        // SAFETY: the caller promises that the new size makes a layout, and that the block has the old one
        unsafe {
            if self.list(layout.size().min(size), layout.align()).is_none() {
                // the system can often extend a block where it is, and a visitor's file may not fit twice
                return with_spare_memory(|| System.realloc(block, layout, size));
            }
            let new = self.alloc(Layout::from_size_align_unchecked(size, layout.align()));
            if !new.is_null() {
                new.copy_from_nonoverlapping(block, layout.size().min(size));
                self.dealloc(block, layout);
            }
            new
        }
    }
}

/// Returns the offset of the header in the slab that starts at this address. With the same offset in all slabs, the headers would
/// compete for the same few lines of the processor's cache.
#[inline(always)]
fn header_at(start: usize) -> usize {
    start / SLAB.align() % 256 * 64
}

/// Returns a slab whose blocks are all free, or null if there's no memory left.
#[cold]
fn new_slab(block_size: usize) -> *mut Slab {
    // SAFETY: the header and the blocks lie apart within the slab, at multiples of `STEP`, and a block has room for an address
    unsafe {
        let start = with_spare_memory(|| System.alloc(SLAB));
        if start.is_null() {
            return null_mut();
        }
        let header = header_at(start.expose_provenance());
        let mut free = null_mut();
        for room in [header + size_of::<Slab>()..SLAB.size(), 0..header] {
            for at in (0..room.len() / block_size).rev() {
                let block = start.add(room.start + at * block_size);
                block.cast::<*mut u8>().write(free);
                free = block;
            }
        }
        let slab = start.add(header).cast::<Slab>();
        slab.write(Slab { free, used: 0, previous: null_mut(), next: null_mut() });
        slab
    }
}

/// Takes a slab out of its list.
///
/// # Safety
/// The slab must be in that list.
unsafe fn unlink(list: &Cell<*mut Slab>, slab: *mut Slab) {
    // SAFETY: all slabs of a list are alive
    unsafe {
        let Slab { previous, next, .. } = *slab;
        match previous.as_mut() {
            Some(previous) => previous.next = next,
            None => list.set(next),
        }
        if let Some(next) = next.as_mut() {
            next.previous = previous;
        }
    }
}

/// Allocates from the system. If the memory had to grow for that, it grows by a sixteenth more. The system's own steps have 64 KiB,
/// and each of them can start the browser's garbage collector.
#[cfg(target_arch = "wasm32")]
fn with_spare_memory(allocate: impl FnOnce() -> *mut u8) -> *mut u8 {
    let pages = std::arch::wasm32::memory_size::<0>;
    let (before, block) = (pages(), allocate());
    if pages() > before
        && let Ok(layout) = Layout::from_size_align(pages() * ((64 << 10) / 16), STEP)
    {
        // SAFETY: the size is above zero, and the block goes back with its own layout
        unsafe {
            let spare = System.alloc(layout);
            if !spare.is_null() {
                System.dealloc(spare, layout);
            }
        }
    }
    block
}

#[cfg(not(target_arch = "wasm32"))]
fn with_spare_memory(allocate: impl FnOnce() -> *mut u8) -> *mut u8 {
    allocate()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blocks_keep_their_bytes_and_empty_slabs_go_back() {
        let (heap, mut live, mut state) =
            (Heap::empty(), Vec::<(*mut u8, Layout, u8)>::new(), 1u64);
        let mut below = |n: usize| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (state >> 33) as usize % n
        };
        for step in 0..200_000 {
            let size =
                [1, 8, 9, 200, SMALL_MAX - 7, SMALL_MAX, SMALL_MAX + 1, 1 + below(2000)][below(8)];
            // the heap fills up and runs empty, twice
            let choice = below(if step % 100_000 < 40_000 { 5 } else { 2 });
            // SAFETY: each block is used within its size, and goes back once, with its layout
            unsafe {
                let (block, align) = if choice >= 2 {
                    let align = 1 << below(6);
                    (heap.alloc(Layout::from_size_align(size, align).unwrap()), align)
                } else if live.is_empty() {
                    continue;
                } else {
                    let (block, old, mark) = live.swap_remove(below(live.len()));
                    assert_eq!(
                        std::slice::from_raw_parts(block, old.size()),
                        vec![mark; old.size()]
                    );
                    if choice == 0 {
                        heap.dealloc(block, old);
                        continue;
                    }
                    let (block, kept) = (heap.realloc(block, old, size), old.size().min(size));
                    assert_eq!(std::slice::from_raw_parts(block, kept), vec![mark; kept]);
                    (block, old.align())
                };
                assert!(block.addr().is_multiple_of(align));
                block.write_bytes(step as u8, size);
                live.push((block, Layout::from_size_align(size, align).unwrap(), step as u8));
            }
        }
        assert!(live.is_empty());
        for list in &heap.open {
            // SAFETY: a slab in a list is alive
            let last = unsafe { list.get().as_ref() }.expect("every size was used");
            assert_eq!((last.used, last.previous, last.next), (0, null_mut(), null_mut()));
        }
    }
}
