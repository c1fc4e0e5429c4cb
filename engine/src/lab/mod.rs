//! What explains and teaches: the command language, the answers to "why?", and the lessons.

pub mod incident;
pub mod insight;
pub mod lesson;
pub mod script;
