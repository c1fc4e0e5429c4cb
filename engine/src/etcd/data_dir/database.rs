//! Reads a database file: how much space its keys take up, and how much a compaction and a defragmentation would free.

use crate::{
    base::{
        Bytes, Index, Json, Term, Text, Time, ToText, encoding::wire::Fields, hash::sum::crc32c,
        stable_sort::Order,
    },
    etcd::{
        backend::{Backend, Bucket, schema, split_sum},
        bolt,
        lease::{LeaseId, Lessor, LessorConfig},
        mvcc::{KeyValue, Revision, Store},
        server::AuthStore,
    },
};
use std::collections::BTreeMap;

/// The content of a database file.
#[derive(Clone, PartialEq, Debug)]
pub struct Database {
    /// The size of the file.
    pub bytes: u64,
    pub page_size: u32,
    pub pages: u64,
    pub in_use: u64,
    /// Whether the hash at the end of a saved snapshot matches the database. `None` if the file has no hash.
    pub sum: Option<bool>,
    pub revision: i64,
    /// The revision of the last compaction. `None` if there was none.
    pub compacted: Option<i64>,
    /// The index and the term of the last log entry that the database has applied.
    pub consistent: (Index, Term),
    /// The hash that `etcdctl endpoint hashkv` prints.
    pub hash: u32,
    /// The revision and the checksum of each row of the `key` bucket. They show whether two databases share their history.
    pub sums: Vec<(Revision, u32)>,
    /// The cluster's version, such as `3.5.0`.
    pub version: Option<String>,
    /// The number of keys that exist at the current revision.
    pub keys: u64,
    /// Rows that survive a compaction at the current revision, and rows that don't.
    pub kept: Amount,
    pub old: Amount,
    /// The prefixes that take up the most space, largest first. Like the other lists, it has at most `LINES_MAX` lines.
    pub prefixes: Vec<Prefix>,
    /// The keys with the largest values.
    pub largest: Vec<Key>,
    /// The keys that were written most often.
    pub busiest: Vec<Key>,
    pub members: Vec<MemberLine>,
    pub leases: Vec<LeaseLine>,
    /// Each alarm's member and kind: `NOSPACE`, `CORRUPT`.
    pub alarms: Vec<(u64, &'static str)>,
    pub is_auth_enabled: bool,
    /// The numbers of users and roles.
    pub users: usize,
    pub roles: usize,
}

/// Some rows of the `key` bucket.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Amount {
    pub rows: u64,
    pub bytes: u64,
}

/// One of the operator's keys.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Key {
    pub key: Bytes,
    /// The size of the newest value.
    pub value_bytes: u64,
    /// All rows of this key.
    pub all: Amount,
    /// How often the key was written, at least. A compaction removes rows, but the key's version keeps counting.
    pub writes: u64,
    pub is_there: bool,
}

/// Keys with the same prefix.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Prefix {
    pub prefix: Bytes,
    /// The number of these keys that exist at the current revision.
    pub keys: u64,
    pub all: Amount,
}

/// A member as the database knows it.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct MemberLine {
    pub id: u64,
    pub name: String,
    pub peer_urls: Vec<String>,
    pub is_learner: bool,
    /// True if the row has client addresses, which early 3.5 releases never write.
    pub has_published: bool,
}

/// A lease. Its remaining time isn't in the database because only the leader knows it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeaseLine {
    pub id: LeaseId,
    /// The lease's TTL in seconds.
    pub ttl: i64,
    pub keys: u64,
}

impl Database {
    /// Reads a `db` file or one that `etcdctl snapshot save` wrote.
    ///
    /// # Errors
    /// A description of the damage, with its page.
    pub fn read(file: &[u8]) -> Result<Database, Text> {
        let (db, sums) = split_sum(file);
        let sum = sums.map(|(there, ours)| there == ours);
        let pages = bolt::read(db).map_err(|error| {
            pick!(&error, bolt::Error::NoMeta(why) => text!("page 0: {}", why))
                .unwrap_or(error.to_text())
        })?;
        let (page_size, count, in_use) = (pages.page_size, pages.pages, pages.in_use);
        let backend = Backend::from_file(pages);
        let compacted = schema::finished_compact(&backend);
        let store = Store::restore(backend).map_err(|error| error.to_text())?;
        let (backend, revision) = (store.backend(), store.revision());
        let (kept, old, keys) = keys(&store);
        let config = LessorConfig::default();
        let lessor = Lessor::recover(config, backend, store.leased_keys(), Time(0));
        let lessor = lessor.map_err(|error| error.to_text())?;
        let lease = |lease: &crate::etcd::lease::Lease| LeaseLine {
            id: lease.id,
            ttl: lease.ttl,
            keys: lease.keys.len() as u64,
        };
        let version = backend.get(Bucket::Cluster, b"clusterVersion");
        Ok(Database {
            bytes: db.len() as u64,
            page_size,
            pages: count,
            in_use,
            sum,
            revision,
            compacted,
            consistent: schema::consistent_index(backend),
            hash: store.hash_of_rows(revision).hash,
            sums: backend
                .rows(Bucket::Key)
                .filter_map(|(at, row)| Some((Revision::of_row_key(at)?.0, crc32c(0, row))))
                .collect(),
            version: version.map(|version| String::from_utf8_lossy(version).into_owned()),
            keys: keys.iter().filter(|key| key.is_there).count() as u64,
            kept,
            old,
            prefixes: prefixes(&keys),
            largest: first(&keys, |key| if key.is_there { key.value_bytes } else { 0 }),
            busiest: first(&keys, |key| key.writes),
            members: backend.rows(Bucket::Members).filter_map(|(_, row)| member(row)).collect(),
            leases: lessor.leases().into_iter().map(lease).collect(),
            alarms: backend.rows(Bucket::Alarm).map(|(row, _)| alarm(row)).collect(),
            is_auth_enabled: AuthStore(backend).is_enabled(),
            users: AuthStore(backend).users().len(),
            roles: AuthStore(backend).roles().len(),
        })
    }

    /// The size that `etcdctl endpoint status` prints. The file is longer because etcd reserves space ahead.
    pub fn size(&self) -> u64 {
        self.pages * u64::from(self.page_size)
    }

    /// Estimates the size of the file after a compaction and a defragmentation.
    pub fn bytes_after_both(&self) -> u64 {
        let used = self.in_use * u64::from(self.page_size);
        let (kept, all) = (self.kept.bytes, self.kept.bytes + self.old.bytes);
        // the share of the rows that survive, but at least the pages that every file has
        let left =
            (used * (kept >> 10) / (all >> 10).max(1)).max(PAGES_MIN * u64::from(self.page_size));
        (left + u64::from(self.page_size)).min(self.size())
    }

    /// The bytes that a defragmentation would free, which are the free pages.
    pub fn free_bytes(&self) -> u64 {
        (self.pages - self.in_use) * u64::from(self.page_size)
    }
}

impl Amount {
    fn add(&mut self, other: Amount) {
        self.rows += other.rows;
        self.bytes += other.bytes;
    }
}

/// Collects every key with its rows. The first two results are the rows that survive a compaction and those that don't.
fn keys(store: &Store) -> (Amount, Amount, Vec<Key>) {
    let (mut kept, mut old) = (Amount::default(), Amount::default());
    let mut keys: BTreeMap<Bytes, Key> = BTreeMap::new();
    for (at, row) in store.backend().rows(Bucket::Key) {
        let Some((revision, tombstone)) = Revision::of_row_key(at) else { continue };
        let Ok(kv) = KeyValue::decode(row) else { continue };
        let one = Amount { rows: 1, bytes: (at.len() + row.len()) as u64 };
        let survivor = store.key_index(&kv.key).and_then(|index| index.kept(store.revision()));
        if survivor == Some(revision) {
            kept.add(one)
        } else {
            old.add(one)
        }
        let key = keys.entry(kv.key).or_default();
        key.all.add(one);
        key.writes = (key.writes + 1).max(u64::try_from(kv.version).unwrap_or(0));
        (key.value_bytes, key.is_there) = (kv.value.len() as u64, !tombstone);
    }
    let keys = keys.into_iter().map(|(key, of)| Key { key, ..of });
    (kept, old, keys.collect())
}

/// Returns the length of a key's prefix up to the second slash, such as `/registry/pods/`. A slash at the very start doesn't count.
pub(super) fn prefix_len(key: &[u8]) -> usize {
    let slashes = key.iter().enumerate().skip(1).filter(|(_, byte)| **byte == b'/');
    slashes.take(2).last().map_or(0, |(at, _)| at + 1)
}

/// Groups keys by their prefix.
fn prefixes(keys: &[Key]) -> Vec<Prefix> {
    let mut found: BTreeMap<&[u8], Prefix> = BTreeMap::new();
    for key in keys {
        let prefix = found.entry(&key.key[..prefix_len(&key.key)]).or_default();
        prefix.keys += u64::from(key.is_there);
        prefix.all.add(key.all);
    }
    let found = found.into_iter().map(|(prefix, of)| Prefix { prefix: prefix.into(), ..of });
    greatest(found.collect(), |prefix| prefix.all.bytes)
}

/// Returns the keys with the greatest values of `by`, greatest first.
fn first(keys: &[Key], by: impl Fn(&Key) -> u64) -> Vec<Key> {
    let counted = keys.iter().filter(|key| by(key) > 0).collect();
    greatest(counted, |key| by(key)).into_iter().cloned().collect()
}

/// Returns the [`LINES_MAX`] lines with the greatest values of `by`, greatest first.
pub(super) fn greatest<T>(mut lines: Vec<T>, by: impl Fn(&T) -> u64) -> Vec<T> {
    lines.order_by_key(|line| std::cmp::Reverse(by(line)));
    lines.truncate(LINES_MAX);
    lines
}

fn member(row: &[u8]) -> Option<MemberLine> {
    let json = Json::parse(row).ok()?;
    let urls = json.get("peerURLs").and_then(Json::list).unwrap_or_default();
    Some(MemberLine {
        id: json.get("id")?.number()?,
        name: json.get("name").and_then(Json::text).unwrap_or_default().into(),
        peer_urls: urls.iter().filter_map(|url| url.text().map(str::to_string)).collect(),
        is_learner: json.get("isLearner") == Some(&Json::Bool(true)),
        has_published: json.get("clientURLs").is_some(),
    })
}

/// Decodes an `etcdserverpb.AlarmMember`.
fn alarm(row: &[u8]) -> (u64, &'static str) {
    let numbers = Fields::new(row).flatten().map(|(number, value)| (number, value.uint()));
    let numbers: BTreeMap<_, u64> = numbers.collect();
    let kind = match numbers.get(&2) {
        Some(1) => "NOSPACE",
        Some(2) => "CORRUPT",
        _ => "NONE",
    };
    (numbers.get(&1).copied().unwrap_or(0), kind)
}

/// Two meta pages, the list of free pages, and the root.
const PAGES_MIN: u64 = 4;
/// The most lines in each list.
pub(crate) const LINES_MAX: usize = 12;
