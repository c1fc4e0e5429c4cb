//! The log of a member, as an observer reads it. If the member isn't running, the log comes from its disk.

use crate::{
    base::Index,
    etcd::{
        raft::Entry,
        server::EtcdServer,
        wal::{self, ReadAll},
    },
    sim::Machine,
};

/// Where a log is read from.
#[derive(Debug)]
pub enum MemberLog<'a> {
    Live(&'a EtcdServer),
    /// What a restart would bring back: the index of a snapshot, and the entries after it.
    Disk(Index, ReadAll),
    /// The log on disk is too long to be read here, or damaged.
    Unread,
}

impl MemberLog<'_> {
    /// Returns the log of the member on a machine, whether it's running or not.
    pub fn new(machine: &Machine) -> MemberLog<'_> {
        MemberLog::up_to(machine, DISK_MAX)
    }

    /// Does the same, but reads a log on disk only if it has at most `bytes` bytes.
    pub fn up_to(machine: &Machine, bytes: u64) -> MemberLog<'_> {
        if let Some(server) = &machine.server {
            return MemberLog::Live(server);
        }
        let paths = machine.disk.paths(wal::DIR);
        if paths.map(|path| machine.disk.written(path)).sum::<u64>() > bytes {
            return MemberLog::Unread;
        }
        let files = machine.disk.read_all(wal::DIR);
        let start = wal::discover(&files).ok().and_then(|all| all.last().cloned());
        let start = start.unwrap_or_default();
        match wal::open(&files, &start, &mut Vec::new()) {
            Ok((_, read)) => MemberLog::Disk(start.index, read),
            Err(_) => MemberLog::Unread,
        }
    }

    /// Returns the index of the first entry that the log still has.
    pub fn first(&self) -> Index {
        match self {
            MemberLog::Live(server) => server.raft().raft.raft_log.first_index(),
            MemberLog::Disk(start, _) => start + 1,
            MemberLog::Unread => 1,
        }
    }

    /// Returns the index of the last entry, or 0 if there is none.
    pub fn last(&self) -> Index {
        match self {
            MemberLog::Live(server) => server.raft().raft.raft_log.last_index(),
            MemberLog::Disk(start, read) => start + read.entries.len() as u64,
            MemberLog::Unread => 0,
        }
    }

    pub fn entry(&self, index: Index) -> Option<&Entry> {
        match self {
            MemberLog::Live(server) => server.raft().raft.raft_log.entry(index).ok(),
            MemberLog::Disk(start, read) => {
                read.entries.get(index.checked_sub(start + 1)? as usize)
            }
            MemberLog::Unread => None,
        }
    }

    /// Returns the index up to which the member knows that its entries are committed.
    pub fn committed(&self) -> Index {
        match self {
            MemberLog::Live(server) => server.raft().raft.raft_log.committed,
            MemberLog::Disk(_, read) => read.hard_state.commit,
            MemberLog::Unread => 0,
        }
    }
}

/// The size in bytes up to which the log of a stopped member is read. Longer logs would have to be read again for every picture.
const DISK_MAX: u64 = 256 << 10;
