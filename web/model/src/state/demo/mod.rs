//! A demo: a teacher's run as slides, and the edits that can be made to it.

pub mod deck;

use deck::{Deck, Position};
use std::rc::Rc;

/// A slide is named by its index in the deck. Without one, a message is about the open slide.
#[derive(Clone, PartialEq, Debug)]
pub enum DeckMsg {
    /// A run has been turned into this deck.
    Made(Rc<Deck>),
    /// The run has gone on after the last slide, and this is all of it.
    Extended(Rc<Deck>),
    Edit,
    Present,
    Open(usize),
    Toggle(usize),
    Title(String),
    Caption(String),
    Notes(String),
    /// Give every slide the view of the open one.
    SameView,
}

/// What has happened after a demo's last slide.
#[derive(Clone, Copy)]
pub enum Addition {
    Steps,
    /// Only time has passed since the slide's end, which is here.
    Wait(Position),
}
