//! The views: each draws values, and reports what the visitor does as a message. `page` puts the others together.

pub mod closeup;
pub mod cluster;
pub mod files;
pub mod handles;
pub mod inside;
pub mod lanes;
pub mod lesson;
pub mod pace;
pub mod page;
pub mod parts;
pub mod picture;
pub mod player;
pub mod rows;
pub mod spotlight;
pub mod story;
pub mod terminal;
pub mod timeline;
pub mod tools;
