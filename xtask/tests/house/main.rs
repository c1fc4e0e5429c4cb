//! The house rules: `cargo test -p xtask`.
//!
//! They check which folder imports which, how large a file and a folder may be, that every file has
//! a description, that no table of decisions has a catch-all arm, that every file of tests is
//! declared, that the styles avoid what Safari 17.5 lacks, and that the docs name only what exists.

mod catch_alls;
mod components;
mod crates;
mod docs;
mod imports;
mod programs;
mod sizes;
mod source;
mod styles;
