//! The switch between the two sizes of the tests.
//!
//! A sweep repeats one check over seeds, visits, sizes or languages. By default it runs a fixed
//! sample. With `cargo xtask test --full`, or `FULL_SWEEPS=1`, it runs whole.
//!
//! Recordings, saved links, regression seeds and negative controls aren't sweeps. Each of their
//! cases is there for a reason of its own, so don't sample them.
//!
//! Choose the sample with `sweep::size` or `sweep::rotate`. Every lesson step, view, size and
//! language must still occur in it.

use std::env;

/// The environment variable that switches to the full sweeps.
pub const VARIABLE: &str = "FULL_SWEEPS";

/// Returns true if the sweeps run whole.
pub fn is_full() -> bool {
    env::var(VARIABLE).is_ok_and(|value| !["", "0", "false"].contains(&value.as_str()))
}

/// Returns the size of a sweep, such as its number of seeds.
pub fn size<T>(sample: T, full: T) -> T {
    if is_full() { full } else { sample }
}

/// Returns the variants, such as windows, in which to check the case with this index. A full sweep
/// has all of them. In a sample they take turns, so every case and every variant still occurs.
pub fn rotate<T>(variants: &[T], case: usize) -> &[T] {
    let turn = case % variants.len();
    size(&variants[turn..=turn], variants)
}
