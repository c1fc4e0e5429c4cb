//! The values of the pictures. Each folder has the name of the view that draws it.

pub mod closeup;
pub mod highlight;
pub mod lanes;
pub mod modules;
pub mod programs;
