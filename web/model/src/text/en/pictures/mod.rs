//! The words in the pictures of the whole cluster.

pub mod lanes;
pub mod programs;
