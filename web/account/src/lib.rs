//! The account of a run: what has happened, as plain values without words.
//!
//! It only reads the engine's recording, and knows nothing of the page's state. So the headline, the captions and the pictures
//! can't disagree about a fact that they get from here.
//!
//! [`steps`] divides a run into stretches that one sentence can tell, and [`decisions`] looks up single events. [`survey`]
//! answers questions about one moment, such as who reaches a majority, [`request`] says what has become of a request and why it
//! waits, and [`answer`] what its client was told.

// a new variant must make the compiler ask what it means
#![cfg_attr(not(test), warn(clippy::wildcard_enum_match_arm))]

pub mod answer;
pub mod cluster;
pub mod decisions;
mod part;
mod playhead;
pub mod request;
pub mod steps;
pub mod survey;

use cluster::frame::Frame;
use engine::sim::timeline::Timeline;
pub use part::Part;
pub use playhead::{Motion, Playhead};

/// A run, as far as it has come.
#[derive(Clone, Copy)]
pub struct Account<'a> {
    pub timeline: &'a Timeline,
    /// The cluster at the timeline's cursor.
    pub frame: &'a Frame,
    /// `None` for a run that isn't divided into steps.
    pub playhead: Option<Playhead<'a>>,
}
