//! The values of the pictures. Each folder has the name of the view that draws it.

pub mod highlight;
pub mod lanes;
pub mod offers;
pub mod programs;
