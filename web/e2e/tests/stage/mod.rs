//! The three levels of the stage: the cluster, a member, and the close-ups.

mod closeups;
mod cluster;
mod holds;
mod inside;
mod levels;
pub mod member;
mod members;
mod packets;
mod stories;
mod views;
mod watches;
