//! *Learn*, the lessons and presentation mode.

mod article;
mod barriers;
mod challenges;
mod class;
mod course;
mod demo;
mod export;
mod first;
mod learn;
mod lessons;
mod place;
mod presentation;
mod visit;
