//! The engine's tests. They're one program, which links only once and runs its tests in parallel.
//!
//! `cargo test some_name` runs the tests with that text in their name, which includes the module's name. Recorded
//! answers of real servers have a program of their own, `conformance`.
//!
//! `lab` also checks the course: that lessons are true, that those of earlier releases (in
//! `kept_lessons`) open, that advised commands work, and that only the wrong programs fail.

// used by several modules
#[path = "conformance/diff.rs"]
mod diff;
#[path = "conformance/help.rs"]
mod help;
#[path = "conformance/message_json.rs"]
mod message_json;
#[path = "conformance/printed_like.rs"]
mod printed_like;
mod scenarios;
mod support;

// the parts of the engine
mod etcd;
mod lab;
mod raft;
mod sim;

// the whole engine
mod digests;
mod goldens;
mod hostile;

// beside a real etcd
mod drills;
mod interop;
mod lines;
