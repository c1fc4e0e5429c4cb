//! The values that the tools and Why are drawn from.

pub mod alerts;
pub mod because;
pub mod inspect;
pub mod journal;
pub mod journal_index;
pub mod metrics;
pub mod odds;
pub mod users;
pub mod versions;
pub mod why;
