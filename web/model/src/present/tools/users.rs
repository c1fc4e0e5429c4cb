//! The Users panel as values: a row for each key and each range of a permission, in the order of the keys, and a column for each user.

use crate::{stable_sort::Order, state::ui::options::Options};
use engine::etcd::server::{Access, EtcdServer};
use figures::read::entry::content as entry;

/// The Users panel.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct UsersView {
    pub is_enabled: bool,
    /// Each user's name and roles.
    pub users: Vec<(String, String)>,
    pub users_hidden: usize,
    pub rows: Vec<AccessRow>,
    pub ranges_hidden: usize,
    /// How many stored keys come before those that are shown, how many are shown, and how many there are.
    pub keys_before: usize,
    pub keys_shown: usize,
    pub keys_total: usize,
}

/// A key or a range of keys, and what each user may do with it.
#[derive(Clone, PartialEq, Debug)]
pub struct AccessRow {
    pub keys: String,
    /// True if a role has a permission for exactly these keys. Other rows are stored keys.
    pub is_granted: bool,
    /// For each user, whether it may read and whether it may write.
    pub access: Vec<(bool, bool)>,
}

impl UsersView {
    /// Reads the users and roles that a member has applied.
    pub fn new(server: &EtcdServer, options: &Options) -> UsersView {
        let (auth, store) = (server.auth_store(), server.store());
        let mut users = auth.users();
        let users_hidden = users.len().saturating_sub(USERS);
        users.truncate(USERS);
        let permissions: Vec<_> = users.iter().flat_map(|user| auth.permissions(user)).collect();
        let mut ranges: Vec<(&[u8], &[u8])> = Vec::new();
        for range in permissions.iter().map(|it| (&it.key[..], &it.range_end[..])) {
            ranges.extend((!ranges.contains(&range)).then_some(range));
        }
        let ranges_hidden = ranges.len().saturating_sub(RANGES);
        ranges.truncate(RANGES);
        let keys_total = store.tree().len();
        let keys_before = if options.keys_before < keys_total { options.keys_before } else { 0 };
        let stored = store.key_indices().skip(keys_before).take(KEYS);
        let stored = stored.map(|(key, _)| (&key[..], &[][..])).filter(|it| !ranges.contains(it));
        let mut all: Vec<(&[u8], &[u8])> = ranges.iter().copied().chain(stored).collect();
        // a range comes before the keys in it
        all.order_by_key(|(key, end)| (*key, end.is_empty()));
        let row = |(key, end)| {
            let may = |user, access| auth.covers(user, access, key, end);
            let access = users.iter().map(|it| (may(it, Access::Read), may(it, Access::Write)));
            let is_granted = ranges.contains(&(key, end));
            AccessRow { keys: label(key, end), is_granted, access: access.collect() }
        };
        UsersView {
            is_enabled: auth.is_enabled(),
            users: users
                .iter()
                .map(|it| (entry::text(&it.name, TEXT), it.roles.join(", ")))
                .collect(),
            users_hidden,
            rows: all.into_iter().map(row).collect(),
            ranges_hidden,
            keys_before,
            keys_shown: KEYS.min(keys_total - keys_before),
            keys_total,
        }
    }
}

/// Writes a key as `a`, a prefix as `a…`, and any other range as `[a, c)`.
fn label(key: &[u8], end: &[u8]) -> String {
    let first = entry::text(key, TEXT);
    let is_prefix = key
        .split_last()
        .zip(end.split_last())
        .is_some_and(|(key, end)| key.1 == end.1 && key.0.checked_add(1) == Some(*end.0));
    match (key, end) {
        (_, []) => first,
        ([0], [0]) => "…".into(),
        (_, [0]) => format!("[{first}, …)"),
        _ if is_prefix => first + "…",
        _ => format!("[{first}, {})", entry::text(end, TEXT)),
    }
}

/// How many stored keys, users and ranges are shown.
pub const KEYS: usize = 12;
const USERS: usize = 12;
const RANGES: usize = 24;
/// How many characters of a name or a key are shown.
const TEXT: usize = 32;
