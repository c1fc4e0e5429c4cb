//! The two short lines in the cell of an entry or a row.

use crate::present::entry::{EntryContent, text};
use engine::{
    base::Names,
    etcd::{
        etcdctl::parse::kv::prefix_end,
        mvcc::{interval_tree::End, store::Row, watcher::Watched},
        raft::Entry,
        server::{EntryData, Request, RequestOp},
    },
    lab::insight::kubernetes::Object,
};

/// What a cell says. Both lines are keys, values or etcd's own names, so they're the same in every language.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Label {
    /// A key, or what kind of entry it is.
    pub top: String,
    /// The value or another detail. `None` for a tombstone.
    pub bottom: Option<String>,
    pub purpose: Purpose,
}

/// What an entry is there for.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Purpose {
    #[default]
    Put,
    /// Any other request of a client.
    Request,
    NewLeader,
    /// Members join, and publish their names and their version.
    Setup,
}

impl Label {
    /// Returns both lines as one.
    pub fn line(&self) -> String {
        let between = if self.purpose == Purpose::Put { '=' } else { ' ' };
        format!("{}{between}{}", self.top, self.bottom.as_deref().unwrap_or_default())
            .trim_end()
            .into()
    }

    pub fn new(top: &str, bottom: impl ToString) -> Label {
        Label { top: top.into(), bottom: Some(bottom.to_string()), purpose: Purpose::Request }
    }

    pub fn of_row(row: &Row) -> Label {
        let bottom = (!row.tombstone).then(|| value(&row.kv.value));
        Label { top: key(&row.kv.key), bottom, purpose: Purpose::Put }
    }

    pub fn of_entry(names: &Names, entry: &Entry) -> Label {
        if let Ok(EntryData::Request(internal)) = EntryData::decode(entry) {
            return Label::of_request(&internal.request);
        }
        let content = EntryContent::new(names, entry);
        let purpose =
            if content == EntryContent::Empty { Purpose::NewLeader } else { Purpose::Setup };
        let label = match content {
            EntryContent::Empty => Label::new("no-op", ""),
            EntryContent::Publish(name) => Label::new("name", name),
            EntryContent::Version(version) => Label::new("version", version),
            EntryContent::Change { changes, .. } => {
                Label::new("member", changes.first().map(|it| it.1.to_string()).unwrap_or_default())
            }
            EntryContent::LeaveJoint => Label::new("member", ""),
            EntryContent::Command(_) => Label::new("version", ""),
            EntryContent::Unreadable(_) => Label::new("?", ""),
        };
        Label { purpose, ..label }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "every request has a command to name it by")]
    pub fn of_request(request: &Request) -> Label {
        match request {
            Request::Put(put) if put.ignore_value => Label::new(&key(&put.key), "--ignore-value"),
            Request::Put(put) => {
                Label { purpose: Purpose::Put, ..Label::new(&key(&put.key), value(&put.value)) }
            }
            // that's how a client says "all keys"
            Request::DeleteRange(delete) if *delete.key == [0] && *delete.range_end == [0] => {
                Label::new("del", "*")
            }
            Request::DeleteRange(delete) => Label::new("del", key(&delete.key)),
            Request::Range(range) => Label::new("get", key(&range.key)),
            Request::Txn(txn) => {
                let object = |op: &RequestOp| {
                    if let RequestOp::Put(put) = op { Object::read(&put.value) } else { None }
                };
                Label::new(
                    "txn",
                    txn.success.iter().find_map(object).map(|it| it.kind).unwrap_or_default(),
                )
            }
            Request::Compact(compaction) => Label::new("compact", compaction.revision),
            Request::LeaseGrant(grant) => Label::new("lease", format!("{} s", grant.ttl)),
            Request::LeaseRevoke(revoke) => Label::new("revoke", lease(revoke.id)),
            other => {
                let command = crate::present::entry::request(other.clone());
                let mut words = command.split(' ');
                Label::new(words.next().unwrap_or_default(), words.next().unwrap_or_default())
            }
        }
    }
}

/// A key as text. Of a very long one, only the end is kept, because that's where keys differ.
pub fn key(key: &[u8]) -> String {
    text(&key[key.len().saturating_sub(KEY_MAX)..], 4 * KEY_MAX)
}

/// The keys of a watcher: `a`, `a*` for a prefix, or `[b, d)`.
pub fn watched(watched: &Watched) -> String {
    match watched {
        Watched::Key(only) => key(only),
        Watched::Range(from, End::Before(end)) if *end == prefix_end(from) => key(from) + "*",
        Watched::Range(from, End::Before(end)) => format!("[{}, {})", key(from), key(end)),
        Watched::Range(from, End::Never) if matches!(**from, [] | [0]) => "*".into(),
        Watched::Range(from, End::Never) => format!("[{}, ∞)", key(from)),
    }
}

/// A value as text, or its size if it's too long to be recognised by its start.
pub fn value(value: &[u8]) -> String {
    if let Some(object) = Object::read(value) {
        return object.kind;
    }
    match value.len() {
        0..=VALUE_MAX => text(value, VALUE_MAX),
        bytes @ ..10_000 => format!("{bytes} B"),
        bytes => format!("{} kB", bytes / 1000),
    }
}

/// The start and the end of a lease's ID, in hex. The start says which member chose the ID, and the end counts its requests.
pub fn lease(id: i64) -> String {
    format!("{:02x}…{:02x}", id as u64 >> 56, id & 0xff)
}

const KEY_MAX: usize = 96;
const VALUE_MAX: usize = 16;
