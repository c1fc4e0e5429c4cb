//! The plain values that every other folder uses.
//!
//! `types` has the units. `encoding` has protobuf, a little JSON and base64. `quote` writes bytes
//! as text, and `pasted` reads text that other programs have changed. `url` checks addresses, and
//! `date` writes virtual time as in logs. `text` holds what the lab says, in a form that the page
//! can translate. A `verdict` is a conclusion about real files, with its evidence.
//!
//! `hash` has the checksums and hashes, `rng` the labelled random streams, and `digest` the
//! fingerprint of a whole world. `disk` has the operations on a disk, as data, and `release` what
//! differs between releases of etcd.
//!
//! `collections` has a list and an ordered map whose clones share what they have in common, and a
//! map and a set for a few entries. `decisions` gives the enums of decisions their names, and a
//! `sink` collects the decisions.

/// Like `matches!`, but returns values from the pattern: `pick!(event, Event::Tick { member } => member)`. Use it to look for one
/// variant, because a `match` must name them all.
macro_rules! pick {
    ($value:expr, $pattern:pat $(if $guard:expr)? => $picked:expr) => {
        match $value {
            $pattern $(if $guard)? => Some($picked),
            _ => None,
        }
    };
}

// first, because the other modules use its macros

#[macro_use]
pub mod text;

pub mod collections;
mod date;
pub(crate) mod decisions;
pub(crate) mod digest;
pub(crate) mod disk;
pub mod encoding;
pub mod hash;
pub mod pasted;
pub mod quote;
pub(crate) mod release;
pub(crate) mod rng;
pub(crate) mod sink;
#[doc(hidden)]
pub mod stable_sort;
pub(crate) mod types;
pub(crate) mod url;
pub(crate) mod verdict;

pub use collections::cow_set::CowSet;
pub use collections::cow_tree::CowTree;
pub(crate) use collections::shared_vec::SharedVec;
pub use collections::small::{SmallMap, SmallSet};
pub use date::timestamp;
pub(crate) use date::utc;
pub(crate) use decisions::decisions;
pub use digest::Digest;
pub use disk::DiskOp;
pub use encoding::json::{Json, JsonError};
pub use release::{Release, V3_5_16, V3_5_36, V3_6_17, V3_7_4};
pub use rng::Rng;
pub use sink::Sink;
pub use text::{Text, ToText};
pub use types::{
    Bytes, ClientId, Index, MachineId, NONE, NOWHERE, Name, Names, NodeId, Peer, RequestId, Term,
    Time,
};
pub(crate) use types::{EPOCH, name_list};
pub use verdict::{Outcome, Verdict};
