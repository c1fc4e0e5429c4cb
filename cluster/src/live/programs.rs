//! Which client on the stage a connection belongs to. A program usually has several connections, and Linux says which process has
//! opened each one. Where the system doesn't say that, each connection is a client of its own.

use engine::{lab::script::TERMINAL, sim::ClientId};
use std::{
    collections::{HashMap, HashSet},
    fs,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Instant,
};

/// The clients that stand for real programs. The first one comes after the terminal's.
#[derive(Default)]
pub struct Programs {
    all: Mutex<Vec<Arc<Program>>>,
    sockets: Mutex<Sockets>,
}

/// A real program. Its number is free again when it has no connection, and its process has ended.
pub struct Program {
    pub client: ClientId,
    process: Option<u32>,
}

impl Programs {
    /// Returns the program that has opened a connection. This reads files, so it blocks.
    pub fn find(&self, ports: Ports, accepted: Instant) -> Arc<Program> {
        let known: Vec<u32> = self.alive().iter().filter_map(|program| program.process).collect();
        let process = self
            .sockets
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .owner(ports, accepted, known);
        let mut all = self.alive();
        if let Some(program) = all.iter().find(|it| process.is_some() && it.process == process) {
            return program.clone();
        }
        let is_free = |client: &ClientId| all.iter().all(|program| program.client != *client);
        let client = (TERMINAL + 1..ClientId::MAX).find(is_free).unwrap_or_default();
        all.push_mut(Arc::new(Program { client, process })).clone()
    }

    /// Returns a line for each program, with its client, and the ID and the name of its process.
    pub fn list(&self) -> String {
        let line = |program: &Arc<Program>| match program.process {
            Some(process) => {
                let name = fs::read_to_string(format!("/proc/{process}/comm")).unwrap_or_default();
                format!("c{} {process} {}\n", program.client, name.trim_end())
            }
            None => format!("c{} - -\n", program.client),
        };
        self.alive().iter().map(line).collect()
    }

    fn alive(&self) -> MutexGuard<'_, Vec<Arc<Program>>> {
        let mut all = self.all.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|it| Arc::strong_count(it) > 1 || it.process.is_some_and(is_running));
        all
    }
}

fn is_running(process: u32) -> bool {
    Path::new(&format!("/proc/{process}")).exists()
}

/// The two ends of a connection on loopback.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Ports {
    pub from: u16,
    pub to: u16,
}

/// What the system has said about its sockets. Asking is slow, so one answer serves all connections that were open by then.
#[derive(Default)]
struct Sockets {
    asked: Option<Instant>,
    /// The name that a process has for its end of each connection.
    names: HashMap<Ports, PathBuf>,
    /// The names of the open files of each process that was looked at.
    files: HashMap<u32, HashSet<PathBuf>>,
}

impl Sockets {
    /// Returns the process that has opened a connection. It's probably one of the known ones.
    fn owner(&mut self, ports: Ports, accepted: Instant, known: Vec<u32>) -> Option<u32> {
        if self.asked.is_none_or(|asked| asked < accepted) {
            let asked = Some(Instant::now());
            let tables = ["/proc/net/tcp", "/proc/net/tcp6"]
                .map(|it| fs::read_to_string(it).unwrap_or_default());
            let names = tables.concat().lines().filter_map(socket).collect();
            *self = Sockets { asked, names, files: HashMap::new() };
        }
        let name = self.names.get(&ports)?;
        let mut candidates = known.into_iter().chain(processes());
        candidates.find(|process| {
            self.files.entry(*process).or_insert_with(|| open_files(*process)).contains(name)
        })
    }
}

/// Reads a line of `/proc/net/tcp`. A socket that its process has closed has no inode.
fn socket(line: &str) -> Option<(Ports, PathBuf)> {
    let mut columns = line.split_ascii_whitespace().skip(1);
    let mut port = || u16::from_str_radix(columns.next()?.split_once(':')?.1, 16).ok();
    let ports = Ports { from: port()?, to: port()? };
    let inode = columns.nth(6).filter(|inode| *inode != "0")?;
    Some((ports, format!("socket:[{inode}]").into()))
}

/// Returns all processes, the newest first. They're only listed once the first one is needed.
fn processes() -> impl Iterator<Item = u32> {
    std::iter::once(()).flat_map(|()| {
        let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
        let all: Vec<u32> =
            entries.filter_map(|it| it.file_name().to_str()?.parse().ok()).collect();
        all.into_iter().rev()
    })
}

fn open_files(process: u32) -> HashSet<PathBuf> {
    let files = fs::read_dir(format!("/proc/{process}/fd")).into_iter().flatten().flatten();
    files.filter_map(|file| fs::read_link(file.path()).ok()).collect()
}
