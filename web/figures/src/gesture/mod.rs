//! What a visitor can do in a picture, as plain data. The page decides what comes of it.

mod drag;
pub mod pointed;
pub mod subject;

pub use drag::{Drag, Gestures, Handle, Target};
use engine::{base::MachineId, etcd::server::Request, lab::script::Command};
use pointed::Pointed;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug)]
pub enum Gesture {
    /// Runs commands, such as those that cut the network.
    Run(Vec<Command>),
    /// Sends your next requests to this member, or to any.
    Plug(Option<MachineId>),
    /// Chooses the revision at which your next request reads, watches or compacts.
    ChooseRevision(Verb, i64),
    /// Sends a request at once, to this member or else to the usual one.
    Send(Verb, Option<MachineId>),
    /// Opens the fold that ends with this revision.
    Unfold(i64),
    /// Asks what an element is.
    Point(Pointed),
    /// Draws this member's store large. A second time, the ring chooses again.
    ShowStore(MachineId),
}

/// A kind of request that can be sent without typing.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Verb {
    Put,
    Get,
    Delete,
    Txn,
    Watch,
    /// Without a chosen lease, it grants one, and then puts a key with it.
    Lease,
    Compact,
}

impl Verb {
    pub const ALL: [Verb; 7] =
        [Verb::Put, Verb::Get, Verb::Delete, Verb::Txn, Verb::Watch, Verb::Lease, Verb::Compact];

    /// Returns the verb that composes such a request, if there is one.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other request has to be typed")]
    pub fn of_request(request: &Request) -> Option<Verb> {
        match request {
            Request::Put(_) => Some(Verb::Put),
            Request::Range(_) => Some(Verb::Get),
            Request::DeleteRange(_) => Some(Verb::Delete),
            Request::Txn(_) => Some(Verb::Txn),
            Request::Watch(_) => Some(Verb::Watch),
            Request::LeaseGrant(_) | Request::LeaseRevoke(_) => Some(Verb::Lease),
            Request::Compact(_) => Some(Verb::Compact),
            _ => None,
        }
    }
}
