//! Leases: keys that live only as long as a client keeps them alive, after `server/lease`.
//!
//! A lease has a TTL in seconds. A put can attach its key to a lease. If no client keeps the lease alive for
//! that long, the lease is revoked and its keys are deleted in one revision. That's how a lock becomes free
//! when its holder dies, and how a service disappears from a list when it stops answering.
//!
//! Every member knows which leases there are, because grants and revocations go through the log. Only the
//! leader knows how much time is left, because keepalives don't go through the log. It keeps the time by its
//! own clock and is called the *primary*. A new leader doesn't know about earlier keepalives, so it gives
//! each lease its whole time again. A lease may therefore live longer than its TTL, but never shorter.
//!
//! Start reading at [`lessor`].

pub mod lessor;
pub(crate) mod primary;
pub mod trace;

pub use lessor::{Error, Lease, LeaseId, Lessor, LessorConfig};
pub use primary::Checkpoint;
pub use trace::Trace;
