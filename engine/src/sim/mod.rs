//! The world around all processes: network, disks, clocks, clients, and the queue of due events.
//!
//! A distributed system is hard to observe because everything happens at once, somewhere else. Not here: one queue holds
//! everything that's due, and one event happens after the other. Each step is a [`Moment`] that knows which moment made it
//! possible, so causes form a tree back to an outsider's action. Latencies, losses and timeouts are drawn from labelled random
//! streams of one seed. The same [`Scenario`] and [`Action`]s always give the same [`World`].

pub mod act;
mod act_check;
pub mod action;
pub mod action_error;
mod attempt;
mod boot;
mod certificate;
pub mod channel;
pub mod client;
mod command;
mod configuration;
mod connections;
pub mod content;
pub mod disk;
pub mod flag_names;
pub mod flags;
mod foreign_files;
pub mod happen;
pub mod ids;
mod inbox;
mod keepalive;
pub mod load;
mod login;
pub mod machine;
pub mod moment;
pub mod nemesis;
mod nemesis_admin;
mod nemesis_store;
pub mod network;
pub mod packet;
mod pause;
mod prober;
mod program;
pub mod queue;
mod replace;
mod requests;
pub mod reseed;
mod scenario;
pub mod storage;
pub mod stream;
pub mod trace;
mod transport;
pub mod world;

pub use crate::server::{AutoCompaction, Failpoint, ReadMode, Rule, Rules, Upkeep};
pub use act_check::CLOCK_RATES;
pub use action::{Action, Meaning, Reach};
pub use action_error::ActionError;
pub use certificate::Certificate;
pub use channel::{Channel, ChannelId, Connection, ConnectionState};
pub use client::{Client, ClientError, Outcome, Outstanding};
pub use disk::{CHUNK, Disk, SyncPoint, Torn};
pub use foreign_files::FoundDisk;
pub use ids::{ClientId, MomentId, PacketId, Peer, RequestId};
pub use load::{Load, LoadKind, LoadResult};
pub use machine::{Machine, RIGHT_CLOCK, clock_after};
pub use moment::{Event, Loss, Moment, PacketKind};
pub use nemesis::Nemesis;
pub use network::Network;
pub use packet::{Body, Packet};
pub use queue::{Due, Queue};
pub use replace::Replacement;
pub use scenario::{Scenario, Timings};
pub use storage::DiskFile;
pub use stream::Stream;
pub use trace::{Trace, What};
pub use world::World;
