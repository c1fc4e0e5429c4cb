//! The world around etcd: its faults, its timeline, and the checks that watch it.

mod branches;
mod clusters;
mod failpoints;
mod faults;
mod linearizable;
mod links;
mod pauses;
mod settings;
mod slow_disks;
mod spans;
mod steady;
mod timeline;
mod timeline_checks;
