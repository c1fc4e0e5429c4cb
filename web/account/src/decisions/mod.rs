//! Looks decisions up in the recording, and returns them as plain values. The steps read each moment
//! once, as it comes. This is for what only a few sentences and close-ups ask about, afterwards.

pub mod command;
pub mod member;
