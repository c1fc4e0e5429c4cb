//! The pictures of a cluster, as values. [`draw`] turns a run, a figure and a size into a scene. Play, articles, slides, paper and
//! exports all call it, and only differ in what they pass.
//!
//! ```text
//! layouts    place the widgets: the ring, the rows, the lanes, a member and its close-ups, programs, and the diagrams of lessons
//! handles    what can be clicked or dragged, and the `gesture` that it makes
//! widgets    one drawing of each thing, from its data and a rectangle
//! read       as much of each member as the picture has room for, as plain values
//! scene      elements with an identity, and the way from one scene to the next
//! text       the pictures' words, in English and Chinese
//! ```
//!
//! A layout first works out how many indexes and revisions have room, and reads that much. A text comes in several wordings, and
//! the first that fits is drawn. An icon within a text is a `Glyph`, and keeps the word that it stands for. Labels take the room that
//! is left, and messages come last, clear of all labels.
//!
//! The crate knows neither the page's state nor a browser. `Theme` measures text with a function that it's given.

// a new variant must make the compiler ask what it means
#![cfg_attr(not(test), warn(clippy::wildcard_enum_match_arm))]

pub mod gesture;
pub mod handles;
pub mod layouts;
pub mod omitted;
pub mod options;
mod picture;
pub mod read;
pub mod scene;
pub mod text;
pub mod widgets;

pub use picture::{Picture, draw};
