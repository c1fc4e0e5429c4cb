//! The views: each draws values, and reports what the visitor does as a message. `page` puts the others together.

pub mod export;
pub mod figure;
pub mod files;
pub mod learn;
pub mod lesson;
pub mod page;
pub mod pictures;
pub mod story;
pub mod terminal;
pub mod timeline;
pub mod tools;
