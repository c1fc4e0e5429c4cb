//! The stories of a member: how each is made to happen, and the step that an open one is at.

pub mod cursor;
mod recipes;
pub mod stories;
