//! What a message looks like where it has no room for words: paths in a square of 24 pixels around the origin.

use crate::scene::{Element, Id, Rect, Shape, Style};
use account::cluster::message::Class;

/// A path, and whether it is filled with the colour of its term or only outlined.
pub struct Sign {
    path: &'static str,
    filled: bool,
}

impl Sign {
    pub fn element(self, id: Id, rect: Rect) -> Element {
        Element::new(
            id,
            rect,
            Shape::Sign(self.path),
            if self.filled { Style::Solid } else { Style::Outlined },
        )
    }
}

/// Returns the symbol of a message. An answer that refuses is struck through.
pub fn sign(class: Class, refuses: bool) -> Sign {
    let (path, filled) = match class {
        Class::AppendAnswer if refuses => ("M-6 -6H6V6H-6Z M-6 6L6 -6", false),
        Class::VoteAnswer | Class::PreVoteAnswer if refuses => ("M0 8L-8 -6H8Z M-5 4L5 -4", false),
        Class::Reply if refuses => (CROSS, false),
        Class::Append => (CIRCLE, true),
        Class::AppendAnswer => (CIRCLE, false),
        Class::Heartbeat => (CIRCLE, true),
        Class::HeartbeatAnswer => ("M-4 0A4 4 0 1 1 4 0A4 4 0 1 1 -4 0Z", false),
        Class::Vote => (UP, true),
        Class::VoteAnswer => (DOWN, true),
        Class::PreVote => (UP, false),
        Class::PreVoteAnswer => (DOWN, false),
        Class::ReadIndex => (STAR, false),
        Class::ReadIndexAnswer => (STAR, true),
        Class::Proposal => ("M0 -8L8 0L0 8L-8 0Z", true),
        Class::Snapshot => ("M-4.5 -8H4.5L9 0L4.5 8H-4.5L-9 0Z", true),
        Class::Other => ("M-7 0A7 7 0 1 1 7 0A7 7 0 1 1 -7 0Z M-1.5 0H1.5", false),
        Class::Request => (PILL, true),
        Class::Reply => (PILL, false),
        Class::Refusal => (CROSS, false),
    };
    Sign { path, filled }
}

const CIRCLE: &str = "M-6 0A6 6 0 1 1 6 0A6 6 0 1 1 -6 0Z";
const UP: &str = "M0 -8L8 6H-8Z";
const DOWN: &str = "M0 8L-8 -6H8Z";
const STAR: &str =
    "M0 -11L2.8 -3.8L10.5 -3.4L4.5 1.5L6.5 8.9L0 4.7L-6.5 8.9L-4.5 1.5L-10.5 -3.4L-2.8 -3.8Z";
const PILL: &str = "M-5 -5H5A5 5 0 0 1 5 5H-5A5 5 0 0 1 -5 -5Z";
const CROSS: &str = "M-5 -5L5 5M5 -5L-5 5";
