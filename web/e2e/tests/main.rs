//! The page in real browsers. All tests are in one program. `cargo xtask test page NAME` builds the page and runs the tests with
//! that text in their name. `cargo xtask bench page` runs those of `speed`, which print figures and never fail.

mod picture;
mod speed;
mod stage;
mod teaching;
mod tools;
mod whole;
