//! What holds for the whole page, whatever it shows.

mod engines;
mod kept;
mod live;
mod monkey;
mod page;
mod screens;
mod sound;
mod words;
