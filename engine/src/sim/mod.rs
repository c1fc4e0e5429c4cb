//! The world around all processes: network, disks, clocks, clients, and the queue of due events.
//!
//! A distributed system is hard to observe because everything happens at once, somewhere else. Not
//! here: one queue holds everything that's due, and one event happens after the other. Each event
//! is a [`Moment`] that knows which moment made it possible, so causes form a tree back to an
//! action from outside. Latencies, losses and timeouts are drawn from labelled random streams of
//! one seed. The same [`Scenario`] and [`Action`]s always give the same [`World`].

pub(crate) mod action;
pub mod check;
pub(crate) mod clients;
pub(crate) mod disk;
pub(crate) mod happen;
pub mod history;
pub(crate) mod ids;
pub(crate) mod moment;
pub(crate) mod nemesis;
pub(crate) mod network;
pub mod process;
pub mod queue;
pub(crate) mod reseed;
mod scenario;
pub mod timeline;
pub mod trace;
pub(crate) mod world;

pub use crate::etcd::clientv3::channel::{Connection, ConnectionState};
pub use crate::etcd::clientv3::client::{Client, ClientError, Outcome, Outstanding};
pub use crate::etcd::clientv3::load::{Load, LoadKind, LoadResult};
pub use crate::etcd::clientv3::stream::Stream;
pub use crate::etcd::server::{AutoCompaction, Failpoint, ReadMode, Rule, Rules, Upkeep};
pub(crate) use action::check::CLOCK_RATES;
pub use action::error::ActionError;
pub use action::{Action, Meaning, Reach};
pub(crate) use disk::Torn;
pub use disk::foreign_files::FoundDisk;
pub use disk::paths::ListedFile;
pub use disk::storage::DiskFile;
pub use disk::{CHUNK, Disk, SyncPoint};
pub use ids::{ClientId, MomentId, PacketId, Peer, RequestId};
pub use moment::{Event, Loss, Moment, PacketKind};
pub use nemesis::Nemesis;
pub use network::Network;
pub use network::certificate::Certificate;
pub use network::packet::{Body, Packet};
pub(crate) use process::machine::clock_after;
pub use process::machine::{Machine, RIGHT_CLOCK};
pub use process::replace::Replacement;
pub use queue::{Due, Queue};
pub use scenario::{Scenario, Timings};
pub use trace::{Trace, What};
pub use world::World;
