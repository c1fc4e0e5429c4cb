//! What an opened member has beyond its log and its key index: the WAL, the batch and the database, watchers and leases.

pub mod backend;
pub mod leases;
pub mod wal;
pub mod watchers;

use super::{Blank, Contents, log::Entry, staging::Facet};
use crate::scene::columns::Column;
use engine::{
    base::{Index, MachineId, Time},
    etcd::raft,
    lab::insight::story::Focus,
};

/// The opened member.
#[derive(Clone, PartialEq, Debug)]
pub struct Inside {
    pub member: MachineId,
    pub is_running: bool,
    /// These are false while the member is down, and until a restart has rebuilt them.
    pub has_key_index: bool,
    pub has_log: bool,
    pub wal: Result<wal::Wal, Blank>,
    /// The last entry of its newest snapshot.
    pub snapshot: Option<Index>,
    pub backend: Result<backend::Backend, Blank>,

    pub leases: leases::Leases,
}

/// Reads the opened member into the columns of the rows.
pub(super) struct Reader<'a> {
    pub member: &'a Contents<'a>,
    pub now: Time,
    pub compaction: Option<i64>,
    pub focus: &'a Focus,
    pub indexes: &'a [Column],
    pub revisions: &'a [Column],
    pub describe: &'a dyn Fn(&raft::Entry) -> Entry,
}

impl Reader<'_> {
    pub fn inside(&self) -> Inside {
        Inside {
            member: self.member.view.id,
            is_running: self.member.server().is_some(),
            has_key_index: self.member.at(Facet::KeyIndex).server().is_some(),
            has_log: self.member.at(Facet::Log).server().is_some(),
            wal: self.wal(),
            snapshot: self.member.machine.and_then(wal::snapshot),
            backend: self.backend(),

            leases: self.leases().unwrap_or_default(),
        }
    }
}
