//! The levels of the stage: the ring, the rows, a member, and the close-ups.

mod closeups;
mod cluster;
mod hands;
mod holds;
mod inside;
mod levels;
mod member;
mod members;
mod packets;
mod rows;
mod steps;
mod stories;
mod terms;
mod views;
mod watches;
