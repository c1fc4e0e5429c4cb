//! The engine's tests. They're one program, which links only once and runs its tests in parallel.
//!
//! `cargo test -p engine some_name` runs the tests with that text in their name, which includes the module's name. Recorded
//! answers of real servers have a program of their own, `conformance`.

// used by several modules
#[path = "conformance/help.rs"]
mod help;
mod lab;
mod lone;
#[path = "conformance/message_json.rs"]
mod message_json;
#[path = "conformance/printed_like.rs"]
mod printed_like;
mod scenarios;
mod started;

mod alerts;
mod branches;
mod claims;
mod corruption;
mod course;
mod data_dir;
mod data_dir_answers;
mod digests;
mod drills;
mod etcdctl_releases;
mod failpoints;
mod faults;
mod fixes;
mod followed;
mod found_disks;
mod goldens;
mod hostile;
mod incident;
mod incident_damage;
mod insight;
mod interop;
mod journal;
mod later_releases;
mod lessons;
mod limits;
mod linearizable;
mod lines;
mod links;
mod odds;
mod programs;
mod quorum_twin;
mod raft_flow_control;
mod raft_log;
mod raft_paper;
mod raft_properties;
mod raft_ready;
mod raft_rules;
mod raft_snapshots;
mod raft_traces;
mod ranges;
mod reads;
mod rehearsal;
mod room;
mod share;
mod slow_disks;
mod smallest;
mod snapshot_files;
mod snapshots;
mod spans;
mod stories;
mod terminal;
mod timeline;
mod timeline_checks;
mod timers;
mod transcripts;
mod transport_lines;
