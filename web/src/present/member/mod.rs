//! What the map of one member shows, as values.
//!
//! A [`Plan`] chooses the entries, revisions and keys that get a place of their own. [`Contents`] has what's in those places at one
//! moment. Both look at a bounded part of the member, however many keys it has.

pub mod axis;
mod contents;
mod disks;
pub mod label;
mod log;
mod plan;
mod store;

pub use contents::{Contents, Facet};
pub use disks::{Disks, Stopped};
pub use label::Label;
pub use log::{Entry, Lease, Peer, Segment, Slot, Snapshot};
pub use plan::{Capacity, Plan};
pub(super) use store::key_cell;
pub use store::{COUNTED, KeyCell, KeyRow, Received, Rows, WatcherGroup};
