//! Finds out which member each file belongs to, and its path in the data directory.

use super::{database::Database, log::Log};
use crate::etcd::{bolt, snap, wal};
use std::collections::BTreeMap;

/// Files by their path in a data directory, such as `member/snap/db`.
pub type Files = BTreeMap<String, Vec<u8>>;

/// The result of `gather`.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Gathered {
    /// The files of each member, by the folder they came in. The name is empty for files without a folder.
    pub members: BTreeMap<String, Files>,
    /// The paths of files that aren't etcd's.
    pub unknown: Vec<String>,
}

/// Sorts files into data directories, one for each member. Paths are those in an archive or in a chosen folder. A file outside of
/// a data directory is recognised by its name, and a database by its bytes.
pub fn gather(found: impl IntoIterator<Item = (String, Vec<u8>)>) -> Gathered {
    let mut gathered = Gathered::default();
    let mut loose = Vec::new();
    for (mut path, bytes) in found {
        let Some((mut folder, file)) = place(&path, &bytes) else {
            gathered.unknown.push(path);
            continue;
        };
        let is_loose = file == snap::DB && !path.ends_with(snap::DB);
        if gathered.members.get(&folder).is_some_and(|files| files.contains_key(&file)) {
            // two backups in one folder are two databases
            folder = std::mem::take(&mut path);
        } else if is_loose {
            loose.push((folder.clone(), path));
        }
        gathered.members.entry(folder).or_default().insert(file, bytes);
    }
    join_logs(&mut gathered.members);
    // among several, a backup is known by the name of its file
    for (folder, path) in loose {
        let is_alone = gathered.members.get(&folder).is_some_and(|files| files.len() == 1);
        if is_alone && gathered.members.len() > 1 {
            let files = gathered.members.remove(&folder).unwrap_or_default();
            gathered.members.insert(path, files);
        }
    }
    gathered
}

/// Returns the folder that contains the data directory, and the file's path in the data directory.
fn place(path: &str, bytes: &[u8]) -> Option<(String, String)> {
    for folder in [wal::DIR, snap::DIR] {
        let begins = |at: &usize| *at == 0 || path.as_bytes()[at - 1] == b'/';
        if let Some(at) = path.rfind(folder).filter(begins) {
            return Some((path[..at].trim_end_matches('/').into(), path[at..].into()));
        }
    }
    let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
    let name = &original(name);
    let file = match name {
        _ if wal::segment::parse_name(name).is_some() => format!("{}{name}", wal::DIR),
        _ if snap::parse_name(name).is_some() => format!("{}{name}", snap::DIR),
        _ if bolt::is_database(bytes) => snap::DB.into(),
        _ => return None,
    };
    // these two folders may have been copied without `member`
    let folder = ["snap", "wal"].iter().find_map(|end| folder.strip_suffix(end)).unwrap_or(folder);
    Some((folder.trim_end_matches('/').into(), file))
}

/// Joins logs with their databases. With `--wal-dir`, a member's log is in another folder than its database. The log's first
/// segment names its member, and the database lists all members. If several databases fit, the names of the folders decide.
fn join_logs(members: &mut BTreeMap<String, Files>) {
    let has = |files: &Files, folder: &str| files.keys().any(|path| path.starts_with(folder));
    let (logs, others): (Vec<_>, Vec<_>) = members
        .iter()
        .filter(|(_, files)| has(files, wal::DIR) != files.contains_key(snap::DB))
        .partition(|(_, files)| has(files, wal::DIR));
    if logs.is_empty() || others.is_empty() {
        return;
    }
    let known = |files: &Files| Database::read(&files[snap::DB]).map_or(vec![], |db| db.members);
    let others: Vec<_> = others.into_iter().map(|(name, files)| (name, known(files))).collect();
    let mut joined: Vec<(String, String)> = Vec::new();
    for (log, files) in logs {
        let Some(node) = Log::read(files).map(|log| log.node) else { continue };
        let fits = others.iter().filter(|(_, members)| members.iter().any(|one| one.id == node));
        let mut fits: Vec<&String> = fits.map(|(name, _)| *name).collect();
        if fits.len() > 1 {
            fits.retain(|name| name.split('/').any(|part| log.split('/').any(|it| it == part)));
        }
        if let [name] = fits[..] {
            joined.push((log.clone(), name.clone()));
        }
    }
    for (log, name) in joined {
        let files = members.remove(&log).unwrap_or_default();
        members.entry(name).or_default().extend(files);
    }
}

/// Removes the number that a browser adds to the name of a second download: `… (1).snap`.
fn original(name: &str) -> String {
    let number = name.rfind(" (").and_then(|at| {
        let (digits, rest) = name[at + 2..].split_once(')')?;
        digits.bytes().all(|byte| byte.is_ascii_digit()).then(|| format!("{}{rest}", &name[..at]))
    });
    number.unwrap_or(name.to_string())
}
