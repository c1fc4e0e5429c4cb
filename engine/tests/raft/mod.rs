//! Raft alone, without a server or a simulator around it.

mod flow_control;
mod log;
mod paper;
mod properties;
mod quorum_twin;
mod ready;
mod rules;
mod snapshots;
mod traces;
mod transcripts;
