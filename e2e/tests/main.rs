//! The page in real browsers. All tests are in one program. `cargo xtask test page NAME` builds the page and runs the tests with
//! that text in their name. `cargo xtask bench page` runs those of `speed`, which print figures and never fail.

mod class;
mod closeups;
mod cluster;
mod course;
mod engines;
mod files;
mod first;
mod hall;
mod holds;
mod inside;
mod journal;
mod kept;
mod lanes;
mod lessons;
mod levels;
mod member;
mod members;
mod monkey;
mod opened;
mod own_logs;
mod packets;
mod page;
mod picture;
mod runbooks;
mod screens;
mod sound;
mod speed;
mod stories;
mod terminal;
mod tour;
mod upgrade;
mod views;
mod watches;
mod what_if;
mod words;
