//! The files that a terminal sees: those of its client, and each member's data directory as `n1.etcd`, `n2.etcd` and so on.
//! `/var/lib/etcd` is the data directory of the machine on which a command is typed.

use crate::{
    base::{Bytes, DiskOp, MachineId, Text},
    etcd::{
        etcdctl::{Call, FileTask, Printed, Stream, etcdutl::file, exit::EXIT_ERROR},
        snap,
    },
    sim::{ClientId, Machine, RequestId, World},
};

/// The exit code of a command that would wait for a lock. It's the one that `timeout` gives.
const EXIT_GAVE_UP: u8 = 124;

/// A file as `ls` and `du` see it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ListedFile {
    pub path: String,
    pub len: u64,
    /// The bytes that take up space. The WAL reserves its space, while the end of a database is a hole.
    pub allocated: u64,
}

/// What a typed path names.
enum Location {
    /// A file of the client, by the name under which it was written.
    Client(String),
    /// A file on a member's disk.
    Member(MachineId, String),
    Folder,
}

/// Splits a path into its names from the root. Commands run in `/root`.
pub(super) fn components(path: &str) -> Vec<&str> {
    let mut names = if path.starts_with('/') { Vec::new() } else { vec!["root"] };
    for name in path.split('/') {
        match name {
            "" | "." => {}
            ".." => _ = names.pop(),
            _ => names.push(name),
        }
    }
    names
}

impl Machine {
    fn allocated(&self, path: &str) -> u64 {
        if path.starts_with(snap::DIR) { self.disk.written(path) } else { self.disk.len(path) }
    }
}

impl World {
    /// Lists the files of all members, and those that a client has written.
    pub fn list_files(&self, client: ClientId) -> Vec<ListedFile> {
        let of_members = self.machines().flat_map(|machine| {
            machine.disk.paths("member/").map(move |path| ListedFile {
                path: format!("{}.etcd/{path}", machine.id),
                len: machine.disk.len(path),
                allocated: machine.allocated(path),
            })
        });
        let own = self.client(client).into_iter().flat_map(|state| state.files.iter());
        let own = own.map(|(path, bytes)| {
            let len = bytes.len() as u64;
            ListedFile { path: path.clone(), len, allocated: len }
        });
        of_members.chain(own).collect()
    }

    /// Returns `None` if there's no such file, or if the client has one with exactly this name.
    fn locate(&self, client: ClientId, at: Option<MachineId>, path: &str) -> Option<Location> {
        let own = || self.client(client).into_iter().flat_map(|state| state.files.keys());
        if own().any(|name| name == path) {
            return None;
        }
        let names = components(path);
        if let Some(name) = own().find(|name| components(name) == names) {
            return Some(Location::Client(name.clone()));
        }
        let (machine, inside) = match &names[..] {
            ["var", "lib", "etcd", inside @ ..] => {
                (self.machine(at.unwrap_or(MachineId(1)))?, inside)
            }
            ["root", dir, inside @ ..] => {
                (self.machines().find(|it| *dir == format!("{}.etcd", it.id))?, inside)
            }
            _ => return None,
        };
        let path = inside.join("/");
        if machine.disk.exists(&path) {
            return Some(Location::Member(machine.id, path));
        }
        let folder: String = inside.iter().flat_map(|name| [name, "/"]).collect();
        machine.disk.paths(&folder).next().map(|_| Location::Folder)
    }

    /// Runs a command of etcdutl on a file that its client can't find by itself. Returns `None` for all other commands.
    pub(crate) fn run_on_file(&mut self, client: ClientId, call: &Call) -> Option<RequestId> {
        let task = call.file.as_ref().filter(|task| !matches!(task, FileTask::Save(_)))?;
        let location = self.locate(client, call.typed_at, task.path())?;
        let call = call.for_release(self.etcdctl_release()).ok()?;
        let printed = self.open_file(client, &call, location)?;
        Some(self.with_client(client, |it, cx| it.end_at_once(cx, printed)))
    }

    fn open_file(&mut self, client: ClientId, call: &Call, location: Location) -> Option<Printed> {
        let task = call.file.as_ref()?;
        let bytes: Bytes = match &location {
            Location::Client(name) => self.client(client)?.files.get(name.as_str())?.clone(),
            Location::Member(member, path) => {
                let machine = self.machine(*member)?;
                // `snapshot restore` copies the file, and so it needs no lock
                if machine.is_up() && path == snap::DB && !matches!(task, FileTask::Restore(_)) {
                    let why = text!(
                        "{} is running and has locked its database, so etcdutl would wait: type shutdown {} first, or use snapshot save",
                        member,
                        member
                    );
                    return Some(refusal(EXIT_GAVE_UP, why));
                }
                machine.disk.read_range(path, 0, machine.allocated(path)).into()
            }
            Location::Folder => {
                let why = text!(
                    "{} is a folder: a member's database is the file member/snap/db",
                    task.path()
                );
                return Some(refusal(EXIT_ERROR, why));
            }
        };
        Some(match task {
            FileTask::Save(_) => return None,
            FileTask::Status { path, notice } => {
                file::describe(call.show, notice, path, Some(&bytes))
            }
            FileTask::Restore(task) => self.restore(client, task, Some(&bytes)),
            FileTask::Database(task) => {
                let (printed, written) = task.run(call.show, Some(&bytes), self.now);
                if let Some(data) = written {
                    self.replace_file(client, location, data);
                }
                printed
            }
        })
    }

    fn replace_file(&mut self, client: ClientId, location: Location, data: Bytes) {
        match location {
            Location::Client(name) => self.client_or_new(client).files.extend([(name, data)]),
            Location::Member(member, path) => {
                let disk = &mut self.machine_mut(member).disk;
                disk.apply(&DiskOp::Remove { path: path.clone() });
                disk.apply(&DiskOp::Append { path: path.clone(), data });
                disk.apply(&DiskOp::Sync { path });
            }
            Location::Folder => {}
        }
    }
}

fn refusal(code: u8, why: Text) -> Printed {
    Printed { parts: vec![(Stream::Lab, why + "\n")], code }
}
