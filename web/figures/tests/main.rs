//! The tests of the pictures, which need neither the page's state nor a browser: `cargo test -p figures`.

pub mod checks;
mod random;
mod run;
mod store;
