//! Machines, and the life of the etcd process on each: start, pause, stop and replacement.

pub(crate) mod boot;
pub(super) mod clusters;
pub(super) mod configuration;
pub mod flag_names;
pub mod flags;
pub(crate) mod machine;
pub(crate) mod pause;
pub(crate) mod replace;
