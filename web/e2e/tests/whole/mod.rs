//! What holds for the whole page, whatever it shows.

mod addresses;
mod browsers;
#[cfg(unix)]
mod cleanup;
mod engines;
mod first_screen;
mod frame;
mod hurry;
mod kept;
mod links;
mod live;
mod loading;
mod menu_paths;
mod monkey;
mod page;
mod saved_article;
mod screens;
mod sound;
mod translation;
mod typing;
mod words;
