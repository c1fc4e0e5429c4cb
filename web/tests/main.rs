//! The tests of the views that need no browser: `cargo test --test web`.
//!
//! `rows`, `closeups` and `programs` check that pictures are whole and agree with the engine, and `proofs` that
//! each question ends with its subject lit. `headline` tries every action, and `panels` renders the tools as HTML.
//! `challenges` tries to cheat with the moves that the page offers, and `motion` times the messages at Auto speed.

#[path = "../figures/tests/checks/mod.rs"]
pub mod checks;
mod render;
#[path = "../model/tests/support/mod.rs"]
pub mod support;

mod article;
mod challenges;
mod closeups;
mod diagrams;
mod drawing;
mod editor;
mod export;
mod figure_subjects;
mod first_lesson;
mod hands;
mod headline;
mod incident;
mod lanes;
mod lecture;
mod modules;
mod motion;
mod panels;
mod paper;
mod programs;
mod proofs;
mod ring;
mod rows;
mod still;
mod store_figure;
