//! What each kind of message looks like: paths in a square of 24 pixels around the origin.

use model::{
    present::cluster::message::Class,
    scene::{Element, Id, Rect, Shape, Style},
};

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

/// Returns the symbol of a message. A `marked` answer refuses, and a `marked` heartbeat carries a read's context.
pub fn sign(class: Class, marked: bool) -> Sign {
    let (path, filled) = match class {
        Class::Heartbeat if marked => (STAR_IN_CIRCLE, true),
        Class::HeartbeatAnswer if marked => (STAR_IN_CIRCLE, false),
        Class::AppendAnswer if marked => ("M-6 -6H6V6H-6Z M-6 6L6 -6", false),
        Class::VoteAnswer | Class::PreVoteAnswer if marked => ("M0 8L-8 -6H8Z M-5 4L5 -4", false),
        Class::Reply if marked => (CROSS, false),
        Class::Append => (SQUARE, true),
        Class::AppendAnswer => (SQUARE, false),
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

const SQUARE: &str =
    "M-5 -7H5A2 2 0 0 1 7 -5V5A2 2 0 0 1 5 7H-5A2 2 0 0 1 -7 5V-5A2 2 0 0 1 -5 -7Z";
const CIRCLE: &str = "M-6 0A6 6 0 1 1 6 0A6 6 0 1 1 -6 0Z";
const UP: &str = "M0 -8L8 6H-8Z";
const DOWN: &str = "M0 8L-8 -6H8Z";
const STAR: &str =
    "M0 -11L2.8 -3.8L10.5 -3.4L4.5 1.5L6.5 8.9L0 4.7L-6.5 8.9L-4.5 1.5L-10.5 -3.4L-2.8 -3.8Z";
/// The two run in opposite directions, so the star is a hole.
const STAR_IN_CIRCLE: &str = "M-10 0A10 10 0 1 0 10 0A10 10 0 1 0 -10 0Z\
    M0 -7.9L2 -2.7L7.6 -2.4L3.2 1.1L4.7 6.4L0 3.4L-4.7 6.4L-3.2 1.1L-7.6 -2.4L-2 -2.7Z";
const PILL: &str = "M-5 -5H5A5 5 0 0 1 5 5H-5A5 5 0 0 1 -5 -5Z";
const CROSS: &str = "M-5 -5L5 5M5 -5L-5 5";
