//! The values behind the gestures: what each one would do, and what it has led to.

pub mod compaction;
pub mod reply;
pub mod sides;
pub mod subject;
