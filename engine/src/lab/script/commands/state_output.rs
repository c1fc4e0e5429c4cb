//! What `status`, `log` and `wal` print.

use crate::{
    base::{NodeId, Text, ToText},
    etcd::{
        data_dir::{Files, for_3_4},
        raft::{ConfChangeSingle, ConfChangeV2, Entry, EntryType, RaftLog, Role},
        server::{ClusterChange, EntryData, EtcdServer},
        wal::{self, Decoded, RecordView, inspect},
    },
    lab::script::syntax::print,
    sim::{Disk, Machine, World},
};

/// Returns one line for each member.
pub fn status(world: &World) -> Text {
    let head =
        texts!["", "role", "term", "vote", "leader", "commit", "applied", "last", "revision"];
    let rows = world.machines().map(|machine| match &machine.server {
        Some(server) => member(world, machine, server),
        None => {
            let why = machine.died.as_ref().map(|why| text!("crashed: {}", why));
            vec![machine.id.to_text(), why.unwrap_or(text!("crashed"))]
        }
    });
    table(head, rows)
}

fn member(world: &World, machine: &Machine, server: &EtcdServer) -> Vec<Text> {
    let status = server.raft().status();
    let role = Text::phrase(role(status.soft_state.role), &[]);
    let name = |id: NodeId| if id == 0 { "-".into() } else { world.name(id).to_text() };
    vec![
        machine.id.to_text(),
        if machine.is_paused() { text!("{} (paused)", role) } else { role },
        status.hard_state.term.to_text(),
        name(status.hard_state.vote),
        name(server.leader().unwrap_or(0)),
        status.hard_state.commit.to_text(),
        server.applied().to_text(),
        server.raft().raft.raft_log.last_index().to_text(),
        server.store().revision().to_text(),
    ]
}

/// Returns a role in lower case.
pub fn role(role: Role) -> &'static str {
    match role {
        Role::Follower => "follower",
        Role::PreCandidate => "pre-candidate",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
    }
}

/// Returns one line for each entry, or an error if there is no log to read.
pub(crate) fn log(machine: &Machine) -> Result<Text, Text> {
    let Some(server) = &machine.server else {
        let id = machine.id;
        return Err(text!("{} is down: `restart {}`, or look at `wal {}`", id, id, id));
    };
    let log = &server.raft().raft.raft_log;
    let mut entries = Vec::new();
    let read = log.entries_from(log.first_index(), u64::MAX, &mut entries);
    read.map_err(|error| error.to_string())?;
    let mut before = log.term_or_zero(log.first_index().saturating_sub(1));
    let rows = entries.iter().map(|entry| {
        let state = state(server, log, entry);
        let opens_term = std::mem::replace(&mut before, entry.term) != entry.term;
        let what = match is_empty(entry) && !opens_term {
            true => text!("empty: replaces a change that was refused"),
            false => describe(entry),
        };
        vec![entry.index.to_text(), entry.term.to_text(), state, what]
    });
    Ok(table(texts!["index", "term", "state", "entry"], compacted(log).into_iter().chain(rows)))
}

/// Returns the line for the entries that a snapshot has replaced.
fn compacted(log: &RaftLog) -> Option<Vec<Text>> {
    let gone = log.first_index() - 1;
    let term = log.term(gone).unwrap_or(0).to_text();
    let first = if gone == 1 { "" } else { "1.." };
    let why = text!("no longer in memory: a snapshot replaces them");
    (gone > 0).then(|| vec![format!("{first}{gone}").into(), term, text!("compacted"), why])
}

fn state(server: &EtcdServer, log: &RaftLog, entry: &Entry) -> Text {
    if entry.index <= server.applied() {
        text!("applied")
    } else if entry.index <= log.committed {
        text!("committed")
    } else if entry.index <= server.stable_index() {
        text!("on disk")
    } else {
        text!("in memory")
    }
}

fn is_empty(entry: &Entry) -> bool {
    entry.entry_type == EntryType::Normal && entry.data.is_empty()
}

/// Describes an entry, as a command if possible.
pub fn describe(entry: &Entry) -> Text {
    match EntryData::decode(entry) {
        Ok(EntryData::Empty) => text!("empty: a new leader's first"),
        Ok(EntryData::Request(internal)) => print::request(&internal.request).into(),
        Ok(EntryData::Cluster(request)) => match request.change {
            ClusterChange::Attributes(attributes) => text!("publish {}", attributes.name),
            ClusterChange::Version(version) => text!("cluster version {}", version.to_string()),
            ClusterChange::Downgrade(Some(target)) => text!("downgrade to {}", target.to_string()),
            ClusterChange::Downgrade(None) => text!("end of the downgrade"),
            ClusterChange::Other { method, .. } => {
                text!("{}, a request of etcd 2: no key changes", method)
            }
        },
        Ok(EntryData::ConfChange(change)) => {
            format!("{:?} {:x}", change.change_type, change.node_id).into()
        }
        Ok(EntryData::ConfChangeV2(change)) => conf_change(&change),
        Err(error) => error.to_string().into(),
    }
}

/// Describes a change of several members, in the words of `propose-conf-change`.
fn conf_change(change: &ConfChangeV2) -> Text {
    if change.leave_joint() {
        return text!("leave the joint configuration");
    }
    let single = |c: &ConfChangeSingle| format!("{}{:x}", print::sign(c.change_type), c.node_id);
    let changes = change.changes.iter().map(single).collect::<Vec<_>>().join(" ");
    match change.enter_joint() {
        None => text!("change {}", changes),
        Some(true) => text!("enter joint: {}, leave by itself", changes),
        Some(false) => text!("enter joint: {}", changes),
    }
}

/// Returns the files of a member's data directory. If `older` is true, etcd 3.4 can start from them.
///
/// # Errors
/// A file is damaged, so it can't be written for an older server.
pub fn data_dir(machine: &Machine, older: bool) -> Result<Files, Text> {
    let files = machine.data_dir();
    match older {
        true => for_3_4(&files).map_err(|error| error.to_string().into()),
        false => Ok(files),
    }
}

/// Returns one line for each file in a member's data directory, with the file's name in the archive.
pub(crate) fn files(machine: &Machine, older: bool) -> Result<Text, Text> {
    let id = machine.id;
    let files = data_dir(machine, older)?;
    let rows = files
        .iter()
        .map(|(path, bytes)| vec![format!("{id}.etcd/{path}").into(), bytes.len().to_text()]);
    match files.is_empty() {
        true => Err(text!("the disk of {} is empty", id)),
        false => Ok(table(texts!["file", "bytes"], rows)),
    }
}

/// Returns one line for each record of each segment, and shows which records a crash would lose. Files that are
/// prepared for later segments come last.
pub(crate) fn wal(machine: &Machine) -> Text {
    let segments: Vec<&str> =
        machine.disk.paths("").filter(|path| path.ends_with(".wal")).collect();
    if segments.is_empty() {
        return text!("{} has no write-ahead log", machine.id) + "\n";
    }
    let ahead = machine.disk.paths(wal::DIR).filter(|path| path.ends_with(".tmp"));
    let ahead = ahead.map(|path| {
        let len = machine.disk.len(path);
        text!("{}: allocated for the next segment, {} {byte|bytes}", path, len) + "\n"
    });
    segments.into_iter().map(|path| segment(&machine.disk, path)).chain(ahead).collect()
}

fn segment(disk: &Disk, path: &str) -> Text {
    let (written, synced, len) = (disk.written(path), disk.durable(path), disk.len(path));
    let bytes = disk.read(path);
    let head = match len > written {
        true => text!("{}: {} {byte|bytes}, {} synced, {} allocated", path, written, synced, len),
        false => text!("{}: {} {byte|bytes}, {} synced", path, written, synced),
    };
    let rows = inspect(&bytes).into_iter().map(|record| {
        let lost =
            if record.offset + record.len > synced { text!("not synced") } else { text!("synced") };
        let (kind, text) = decoded(&record);
        vec![record.offset.to_text(), kind, lost, text]
    });
    head + "\n" + table(texts!["offset", "record", "disk", "content"], rows)
}

fn decoded(record: &RecordView) -> (Text, Text) {
    let hex = |id: u64| format!("{id:x}");
    match &record.decoded {
        Ok(Decoded::Metadata(data)) => (
            text!("metadata"),
            text!("member {} of cluster {}", hex(data.node_id), hex(data.cluster_id)),
        ),
        Ok(Decoded::Entry(entry)) => {
            (text!("entry"), text!("{}/{} {}", entry.term, entry.index, describe(entry)))
        }
        Ok(Decoded::State(state)) => (
            text!("state"),
            text!("term {} vote {} commit {}", state.term, hex(state.vote), state.commit),
        ),
        Ok(Decoded::Crc(crc)) => ("crc".into(), format!("{crc:08x}").into()),
        Ok(Decoded::Snapshot(mark)) => {
            (text!("snapshot"), text!("term {} index {}", mark.term, mark.index))
        }
        Ok(Decoded::Unknown(number)) => (text!("unknown"), text!("type {}", number)),
        Err(error) => (text!("damaged"), error.to_string().into()),
    }
}

/// Formats rows under their headings. Each column is as wide as it needs to be.
pub(crate) fn table(head: Vec<Text>, rows: impl Iterator<Item = Vec<Text>>) -> Text {
    Text::table(std::iter::once(head).chain(rows).collect())
}
