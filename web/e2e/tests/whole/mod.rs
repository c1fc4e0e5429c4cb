//! What holds for the whole page, whatever it shows.

#[cfg(unix)]
mod browsers;
mod cleanup;
mod engines;
mod frame;
mod kept;
mod links;
mod live;
mod loading;
mod monkey;
mod page;
mod screens;
mod sound;
mod translation;
mod words;
