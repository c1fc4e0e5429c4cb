//! What's on the disks of members that aren't running. Reading one takes time, so it's kept while the member is down. So is what
//! a member has dropped from its log, and what the clients have done, which only earlier worlds know.

use super::{
    closeup::wal_index::WalIndex, log::dropped::Dropped, programs::history::ClientHistory,
};
use account::survey::has_story;
use engine::{
    base::{MachineId, SmallMap},
    etcd::{backend::Backend, mvcc::Store, snap},
    lab::insight::member_log::MemberLog,
    sim::{Machine, MomentId, timeline::Timeline},
};
use std::rc::Rc;

/// One disk.
#[derive(Debug)]
pub struct Stopped {
    pub log: MemberLog<'static>,
    pub store: Option<Store>,
}

impl Stopped {
    /// Reads the disk. Returns `None` if the member is running.
    fn read(machine: &Machine) -> Option<Stopped> {
        let log = match MemberLog::up_to(machine, READ_MAX) {
            MemberLog::Live(_) => return None,
            MemberLog::Disk(start, read) => MemberLog::Disk(start, read),
            MemberLog::Unread => MemberLog::Unread,
        };

        // bbolt grows its file by megabytes at a time, and the rest of that is only zeros
        let written = machine.disk.written(snap::DB);
        let file = (written <= READ_MAX).then(|| machine.disk.read_range(snap::DB, 0, written));
        let backend = file.and_then(|file| Backend::open(&file).ok());
        Some(Stopped { log, store: backend.and_then(|backend| Store::restore(backend).ok()) })
    }
}

/// The disks that were read from one recording, each with the last moment that may have changed it.
#[derive(Default)]
pub struct Disks {
    record_id: u32,
    /// It checks by itself how much of it still holds.
    pub wal: WalIndex,
    pub clients: ClientHistory,
    known: SmallMap<MachineId, (MomentId, Rc<Stopped>)>,
    dropped: SmallMap<MachineId, (MomentId, Option<Dropped>)>,
}

impl Disks {
    /// Forgets what was read from any other recording.
    pub fn of_record(&mut self, record_id: u32) -> &mut Disks {
        if std::mem::replace(&mut self.record_id, record_id) != record_id {
            self.known.clear();
            self.dropped.clear();
            self.clients = ClientHistory::default();
        }
        self
    }

    /// Returns what a member has dropped at a moment, and only calls `read` the first time.
    pub(crate) fn dropped(
        &mut self,
        member: MachineId,
        moment: MomentId,
        read: impl FnOnce() -> Option<Dropped>,
    ) -> Option<Dropped> {
        if self.dropped.get(&member).is_none_or(|(known, _)| *known != moment) {
            self.dropped.insert(member, (moment, read()));
        }
        self.dropped.get(&member)?.1.clone()
    }

    /// Returns the disk of a machine as it is after a moment, unless its member is running.
    pub fn read(
        &mut self,
        timeline: &Timeline,
        machine: &Machine,
        moment: MomentId,
    ) -> Option<Rc<Stopped>> {
        if machine.is_up() {
            return None;
        }
        // only an action changes such a disk, and no put or get does
        let acts = timeline.acts();
        let mut past = acts[..acts.partition_point(|act| act.moment <= moment)].iter();
        let acted = past.rfind(|act| !act.action.request().is_some_and(has_story));
        let changed = acted.map_or(0, |act| act.moment).max(machine.started);
        if self.known.get(&machine.id).is_none_or(|(known, _)| *known != changed) {
            self.known.insert(machine.id, (changed, Rc::new(Stopped::read(machine)?)));
        }
        self.known.get(&machine.id).map(|(_, stopped)| stopped.clone())
    }
}

/// The size up to which the files of a stopped member are read, in bytes.
const READ_MAX: u64 = 16 << 20;
