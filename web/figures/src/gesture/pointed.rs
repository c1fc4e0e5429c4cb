//! The thing in the picture that the visitor has asked about.

use engine::{
    base::{Index, MachineId, Term},
    etcd::lease::LeaseId,
    sim::ClientId,
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pointed {
    pub subject: Subject,
    pub form: Form,
    /// The member whose copy was clicked.
    pub member: Option<MachineId>,
}

/// What all copies of a thing have in common.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    /// An entry that hasn't made a revision.
    Entry {
        index: Index,
        term: Term,
    },
    Revision(i64),
    Watcher(ClientId),
    Lease(LeaseId),
}

/// Which kind of copy a thing is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Form {
    Entry,
    Record,
    Revision,
    Change,
    Generation,
    Value,
    Row,
    Event,
    Watcher,
    Lease,
}
