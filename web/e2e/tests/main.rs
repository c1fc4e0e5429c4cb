//! The page in real browsers. All tests are in one program. `cargo xtask test page NAME` builds the page and runs the tests with
//! that text in their name, or all without a name. A plain `cargo xtask test` only runs those of `core.txt`.
//! `cargo xtask bench page` runs those of `speed`, which print figures and never fail.
//!
//! Most run in Chromium, and `whole::engines` in Firefox and WebKitGTK. `teaching::visit` has a
//! real pointer and a running clock. In `whole`, `screens` finds broken screens, `words` undeclared
//! words, and `links` dead links, and `loading` tries bad networks and new deployments.

mod core_list;
mod picture;
mod speed;
mod stage;
mod teaching;
mod tools;
mod whole;
