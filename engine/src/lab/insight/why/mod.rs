//! Explains why something hasn't happened yet.

pub mod answer;
pub(crate) mod between;
pub(crate) mod entry;
pub(crate) mod lately;
pub mod leader;
pub(crate) mod lease;
pub mod read;
pub(crate) mod reason;
pub mod voters;
pub mod waiting;
pub(crate) mod watch;
