//! Machines, and the life of the etcd process on each: start, pause, stop and replacement.

mod boot;
mod configuration;
pub mod flag_names;
pub mod flags;
pub mod machine;
mod pause;
pub(crate) mod replace;
