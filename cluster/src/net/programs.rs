//! Which client on the stage a connection belongs to. A program usually has several connections, and Linux says which process has
//! opened each one. Where the system doesn't say that, each connection is a client of its own.

use engine::{lab::script::TERMINAL, sim::ClientId};
use std::{
    fs,
    path::Path,
    sync::{Arc, Mutex, PoisonError},
};

/// The clients that stand for real programs. The first one comes after the terminal's.
#[derive(Default)]
pub struct Programs(Mutex<Vec<Arc<Program>>>);

/// A real program. Its number is free again when it has no connection, and its process has ended.
pub struct Program {
    pub client: ClientId,
    process: Option<u32>,
}

impl Programs {
    /// Returns the program whose connection goes from one port to the other. This reads files, so it blocks.
    pub fn find(&self, from: u16, to: u16) -> Arc<Program> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|it| Arc::strong_count(it) > 1 || it.process.is_some_and(is_running));
        let known = all.iter().filter_map(|program| program.process);
        let process = socket(from, to)
            .and_then(|socket| known.chain(processes()).find(|process| has(*process, &socket)));
        if let Some(program) = all.iter().find(|it| process.is_some() && it.process == process) {
            return program.clone();
        }
        let is_free = |client: &ClientId| all.iter().all(|program| program.client != *client);
        let client = (TERMINAL + 1..ClientId::MAX).find(is_free).unwrap_or_default();
        all.push_mut(Arc::new(Program { client, process })).clone()
    }
}

fn is_running(process: u32) -> bool {
    Path::new(&format!("/proc/{process}")).exists()
}

/// Returns the name that a process has for its end of a connection.
fn socket(from: u16, to: u16) -> Option<String> {
    let (from, to) = (format!(":{from:04X}"), format!(":{to:04X}"));
    ["/proc/net/tcp", "/proc/net/tcp6"].into_iter().find_map(|table| {
        fs::read_to_string(table).ok()?.lines().find_map(|line| {
            let columns: Vec<&str> = line.split_whitespace().collect();
            let [_, local, remote, _, _, _, _, _, _, inode, ..] = columns[..] else { return None };
            (local.ends_with(&from) && remote.ends_with(&to)).then(|| format!("socket:[{inode}]"))
        })
    })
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

fn has(process: u32, socket: &str) -> bool {
    let mut files = fs::read_dir(format!("/proc/{process}/fd")).into_iter().flatten().flatten();
    files.any(|file| fs::read_link(file.path()).is_ok_and(|name| name == Path::new(socket)))
}
