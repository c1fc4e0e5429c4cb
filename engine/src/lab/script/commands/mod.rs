//! What the lab's own commands do and print.

pub(crate) mod act;
pub mod dump;
pub(crate) mod history;
pub(crate) mod load;
pub(crate) mod logs;
pub mod metrics;
pub mod path;
pub mod report;
pub mod state_output;
pub mod why;
pub(crate) mod work;
