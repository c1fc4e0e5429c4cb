//! The two short lines in the cell of an entry or a row.

use super::content::{EntryContent, text};
use engine::{
    base::{Bytes, Names},
    etcd::{
        etcdctl::parse::kv::prefix_end,
        mvcc::{interval_tree::End, store::Row, watcher::Watched},
        raft::{ConfChangeType, Entry},
        server::{EntryData, MemberChange, Request, RequestOp},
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
    /// The whole key and value, from which a picture makes its short names.
    pub key: Option<Bytes>,
    pub value: Option<Bytes>,
    /// The request is about more keys, from that one on.
    pub is_range: bool,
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

impl Purpose {
    /// Returns true for an entry that no client has asked for.
    pub fn is_internal(self) -> bool {
        matches!(self, Purpose::NewLeader | Purpose::Setup)
    }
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
        Label {
            top: top.into(),
            bottom: Some(bottom.to_string()),
            purpose: Purpose::Request,
            key: None,
            value: None,
            is_range: false,
        }
    }

    pub fn of_put(key: &Bytes, value: Option<&Bytes>) -> Label {
        Label {
            top: self::key(key),
            bottom: value.map(|it| self::value(it)),
            purpose: Purpose::Put,
            key: Some(key.clone()),
            value: value.cloned(),
            is_range: false,
        }
    }

    fn of_verb(verb: &str, key: &Bytes, range_end: &[u8]) -> Label {
        Label {
            key: Some(key.clone()),
            is_range: !range_end.is_empty(),
            ..Label::new(verb, self::key(key))
        }
    }

    /// Returns true for an entry that adds, promotes, updates or removes a member.
    pub fn changes_members(&self) -> bool {
        self.purpose == Purpose::Setup
            && ["add", ADD_LEARNER, "promote", "update", "remove"].contains(&self.top.as_str())
    }

    /// Returns what follows its key.
    pub fn range_mark(&self) -> &'static str {
        if self.is_range { " →" } else { "" }
    }

    /// Returns the texts that a lesson may call it by.
    pub fn aliases(&self) -> Vec<String> {
        let whole = self.key.iter().chain(&self.value).filter(|it| it.len() <= ALIAS_MAX);
        // released lessons know these entries as "name n1" and "member n1"
        let released = match self.top.as_str() {
            PUBLISH => Some("name"),
            _ => self.changes_members().then_some("member"),
        };
        let released = released.map(|word| self.line().replace(&self.top, word));
        let no_op = (self.purpose == Purpose::NewLeader).then(|| "no-op".into());
        whole
            .map(|it| String::from_utf8_lossy(it).into_owned())
            .chain([self.line()])
            .chain(released)
            .chain(no_op)
            .collect()
    }

    pub fn of_row(row: &Row) -> Label {
        Label::of_put(&row.kv.key, (!row.tombstone).then_some(&row.kv.value))
    }

    pub fn of_entry(names: &Names, entry: &Entry) -> Label {
        let data = EntryData::decode(entry);
        if let Ok(EntryData::Request(internal)) = &data {
            return Label::of_request(&internal.request);
        }
        // to Raft, a promotion is an addition, and only etcd's own description tells them apart
        let is_promotion = matches!(&data, Ok(EntryData::ConfChange(change))
            if matches!(MemberChange::from_conf_change(change), Ok(MemberChange::Promoted(_))));
        let content = EntryContent::new(names, entry);
        let purpose =
            if content == EntryContent::Empty { Purpose::NewLeader } else { Purpose::Setup };
        let label = match content {
            EntryContent::Empty => Label::new("term", entry.term),
            EntryContent::Publish(name) => Label::new(PUBLISH, name),
            EntryContent::Version(version) => Label::new("version", version),
            EntryContent::Change { ref changes, .. }
                if let Some((change, member)) = changes.first() =>
            {
                let verb = match change {
                    ConfChangeType::AddNode if is_promotion => "promote",
                    ConfChangeType::AddNode => "add",
                    ConfChangeType::AddLearnerNode => ADD_LEARNER,
                    ConfChangeType::RemoveNode => "remove",
                    ConfChangeType::UpdateNode => "update",
                };
                Label::new(verb, member)
            }
            EntryContent::Change { .. } | EntryContent::LeaveJoint => Label::new("member", ""),
            EntryContent::Command(_) => Label::new("version", ""),
            EntryContent::Unreadable(_) => Label::new("?", ""),
        };
        Label { purpose, ..label }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "every request has a command to name it by")]
    pub fn of_request(request: &Request) -> Label {
        match request {
            Request::Put(put) if put.ignore_value => Label::new(&key(&put.key), "--ignore-value"),
            Request::Put(put) => Label::of_put(&put.key, Some(&put.value)),
            // that's how a client says "all keys"
            Request::DeleteRange(delete) if *delete.key == [0] && *delete.range_end == [0] => {
                Label::new("del", "*")
            }
            Request::DeleteRange(delete) => Label::of_verb("del", &delete.key, &delete.range_end),
            Request::Range(range) => Label::of_verb("get", &range.key, &range.range_end),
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
            Request::LeaseKeepAlive(_) => Label::new("keep-alive", ""),
            Request::LeaseRevoke(revoke) => Label::new("revoke", lease(revoke.id)),
            // a request names its member by an ID or an address, which are too long for a label
            Request::MemberPromote(_) => Label::new("promote", ""),
            Request::MemberRemove(_) => Label::new("remove", ""),
            Request::MemberAdd(add) => {
                Label::new(if add.is_learner { ADD_LEARNER } else { "add" }, "")
            }
            other => {
                let command = super::content::request(other.clone());
                let mut words = command.split(' ');
                Label::new(words.next().unwrap_or_default(), words.next().unwrap_or_default())
            }
        }
    }
}

/// The values that have a face. `web/src/views/pictures/player/pets.svg` draws them.
pub const PETS: [&str; 12] =
    ["cat", "dog", "fox", "owl", "bee", "yak", "hen", "pig", "ant", "eel", "elk", "emu"];

/// Returns the name of the pet that a value is.
pub fn pet(value: &[u8]) -> Option<&'static str> {
    PETS.into_iter().find(|name| name.as_bytes() == value)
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

/// Returns true if a text has the whole words of a lesson's `picture light:`. An ellipsis at one of
/// their ends stands for anything.
pub fn mentions(text: &str, light: &str) -> bool {
    let spaced =
        |text: &str| format!(" {} ", text.replace(['=', ':', ',', '，', '：'], " ").trim());
    spaced(text).contains(spaced(light).trim_start_matches(" …").trim_end_matches("… "))
}

/// etcd's word for the entry with which a member tells the others its name.
const PUBLISH: &str = "publish";
pub const ADD_LEARNER: &str = "add learner";
/// No lesson spells out a longer key or value, in bytes.
const ALIAS_MAX: usize = 1024;
const KEY_MAX: usize = 96;
const VALUE_MAX: usize = 16;
