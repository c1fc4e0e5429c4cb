//! *Learn*, the lessons and the lecture hall.

mod article;
mod barriers;
mod challenges;
mod class;
mod course;
mod demo;
mod export;
mod first;
mod hall;
mod learn;
mod lessons;
mod place;
mod visit;
