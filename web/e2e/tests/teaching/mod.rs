//! The tour, the lessons and the lecture hall.

mod challenges;
mod class;
mod course;
mod demo;
mod export;
mod first;
mod hall;
mod lessons;
mod tour;
mod visit;
