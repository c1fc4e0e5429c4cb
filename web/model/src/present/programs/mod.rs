//! What stands beside the picture of programs: its menus, and the Go code.

pub mod actions;
pub mod code;
