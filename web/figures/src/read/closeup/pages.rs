//! A member's database file as its close-up shows it: its pages, which of the two trees is the
//! current one, and which changes still have to be written.

use crate::{
    options::Choice,
    read::entry::{content as entry, label::Label},
};
use engine::{
    base::{Index, encoding::wire::Fields},
    etcd::{
        backend::{Backend, Bucket, schema},
        bolt::{Db, ItemContent, PageItem, PageKind, PageView, metas},
        mvcc::{KeyValue, Revision, store},
        server::EtcdServer,
        snap,
    },
    sim::Machine,
};
use std::collections::BTreeSet;

/// A database file, and the changes that are waiting for it.
pub struct Database {
    pub pages: Vec<PageView>,
    /// The pages that the last commit wrote.
    pub copied: BTreeSet<u64>,
    /// The size of the file, and how much of it is in use, in bytes.
    pub size: u64,
    pub in_use: u64,
    pub metas: Vec<Meta>,
    pub state: CrashState,
    /// The last changes that aren't in the file yet, oldest first, and the number of all.
    pub batch: Vec<Row>,
    pub pending: usize,
    /// The way down the tree: the buckets, then the pages of the chosen one.
    pub levels: Vec<Level>,
    /// The offset and the first bytes of the last page on that way.
    pub bytes: (u64, Vec<u8>),
}

/// What one page holds: buckets, links to other pages, or rows.
#[derive(Default)]
pub struct Level {
    /// None for a bucket that's small enough to be stored beside its name.
    pub page: Option<u64>,
    pub rows: Vec<Row>,
    /// The row that the way goes through.
    pub chosen: Option<usize>,
}

/// One of the two meta pages.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Meta {
    pub page: usize,
    pub txid: u64,
    pub root: u64,
    pub state: MetaState,
}

/// Whether a meta page points to the current tree.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MetaState {
    Counts,
    Writing,
    Older,
}

/// What would be left after a crash now.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum CrashState {
    /// Everything that was applied.
    #[default]
    Safe,
    /// Everything except these entries, which the log brings back.
    Behind { from: Index, to: Index },
    /// The old tree, because the pages of the new one are still being written.
    Pages { txid: u64, from: Index, to: Index },
    /// The old tree or the new one, because the meta page is being written.
    Meta { txid: u64 },
    /// The old file, because a defragmentation is writing a new one of this size in bytes.
    Defrag { size: u64 },
    /// The process has crashed. The next start finds everything up to this entry.
    Down { consistent: Index },
}

/// A row of a bucket in readable form.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Row {
    pub bucket: String,
    pub name: String,
    /// None if the row was deleted or leads to a page.
    pub value: Option<String>,
    /// The change, if it's a row of the bucket `key`.
    pub label: Option<Label>,
    /// The page that the row leads to.
    pub page: Option<u64>,
}

/// Rows of the batch that are read.
const ROWS: usize = 100;
/// Bytes of a page that are shown.
const BYTES: usize = 512;
/// Characters of a key or value that are shown.
const TEXT: usize = 40;

/// What a page of the file is there for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum PageUse {
    Kept,
    /// The last commit has replaced it. etcd counts it as in use until the next one.
    Replaced,
    Free,
}

impl Database {
    pub fn use_of(&self, page: usize) -> PageUse {
        use PageKind::*;
        match self.pages[page].kind {
            Meta | Freelist | Branch | Leaf | Overflow => PageUse::Kept,
            Pending => PageUse::Replaced,
            Free => PageUse::Free,
        }
    }

    /// Reads the database of a machine, whether or not its process is running. Returns None if there's no complete database.
    pub fn read(machine: &Machine, choice: &Choice) -> Option<Database> {
        let (server, disk) = (machine.server.as_ref(), &machine.disk);
        let found;
        let backend = match server {
            Some(server) => server.store().backend(),
            None => {
                found =
                    Backend::open(&disk.read_range(snap::DB, 0, disk.written(snap::DB))).ok()?;
                &found
            }
        };
        let (db, (size, in_use)) = (backend.file()?, backend.sizes());
        let pages = db.map();
        let root = root(db, &pages)?;
        let metas = meta_pages(machine);
        let levels = levels(db, &pages, root, choice);

        let last = levels.iter().rev().find_map(|level| level.page).unwrap_or(root);
        let bytes = db.page(last).map_or(Vec::new(), |page| page[..page.len().min(BYTES)].to_vec());
        let batch = backend.batch().skip(backend.pending().saturating_sub(ROWS));
        Some(Database {
            copied: copied(db, &pages, root),
            pages,
            size,
            in_use,
            metas,
            state: match server {
                Some(server) => CrashState::read(server),
                None => CrashState::Down { consistent: schema::consistent_index(backend).0 },
            },
            batch: batch
                .map(|it| row(it.bucket.name().as_bytes(), &it.key, it.value.as_deref()))
                .collect(),
            pending: backend.pending(),
            levels,
            bytes: (last * db.page_size(), bytes),
        })
    }
}

/// Returns the pages that a page links to.
fn children(db: &Db, page: u64) -> Vec<u64> {
    db.items(page).into_iter().filter_map(link).collect()
}

fn link(item: PageItem) -> Option<u64> {
    match item.content {
        ItemContent::Page(page) | ItemContent::Bucket(page) => Some(page),
        ItemContent::Value(_) | ItemContent::Inline(_) => None,
    }
}

/// Returns the root of the newest tree, which the meta pages on the disk may not know yet.
fn root(db: &Db, pages: &[PageView]) -> Option<u64> {
    let is_of_buckets = |it: &PageView| {
        it.bucket.is_empty() && matches!(it.kind, PageKind::Branch | PageKind::Leaf)
    };
    let all: Vec<u64> = (0..).zip(pages).filter(|it| is_of_buckets(it.1)).map(|it| it.0).collect();
    let below: Vec<u64> = all.iter().flat_map(|page| children(db, *page)).collect();
    all.into_iter().find(|page| !below.contains(page))
}

/// Returns the pages that the last commit wrote: those of the tree that no replaced page links to.
fn copied(db: &Db, pages: &[PageView], root: u64) -> BTreeSet<u64> {
    let (replaced, mut kept, mut copied) =
        (db.freelist().pending_pages(), BTreeSet::new(), BTreeSet::new());
    kept.extend(replaced.iter().flat_map(|page| children(db, *page)));
    let mut next = if replaced.is_empty() { Vec::new() } else { vec![root] };
    while let Some(page) = next.pop() {
        let more =
            pages.iter().skip(page as usize + 1).take_while(|it| it.kind == PageKind::Overflow);
        copied.extend(page..=page + more.count() as u64);
        next.extend(children(db, page).into_iter().filter(|child| !kept.contains(child)));
    }
    copied
}

/// Returns the way from the root to the chosen page of the chosen bucket, or else to the newest keys.
fn levels(db: &Db, pages: &[PageView], root: u64, choice: &Choice) -> Vec<Level> {
    let is_branch =
        |page: u64| pages.get(page as usize).is_some_and(|it| it.kind == PageKind::Branch);
    let (mut buckets, mut next) = (Vec::new(), vec![root]);
    while let Some(page) = next.pop() {
        match is_branch(page) {
            true => next.extend(children(db, page).into_iter().rev()),
            false => buckets.extend(db.items(page)),
        }
    }
    let name = choice.key.as_deref().unwrap_or(Bucket::Key.name().as_bytes());
    let chosen = buckets.iter().position(|it| *it.key == *name);
    let page_of = |item: &PageItem| {
        if let ItemContent::Bucket(page) = item.content { Some(page) } else { None }
    };
    let rows = buckets.iter().map(|it| Row {
        bucket: entry::text(&it.key, TEXT),
        page: page_of(it),
        ..Row::default()
    });
    let mut levels = vec![Level { page: Some(root), rows: rows.collect(), chosen }];
    let Some(bucket) = chosen.map(|at| &buckets[at]) else { return levels };
    if let ItemContent::Inline(inside) = &bucket.content {
        let rows = inside.iter().map(|(key, value)| row(name, key, Some(value)));
        levels.push(Level { rows: rows.collect(), ..Level::default() });
    }
    // a page is found by its first key, as every row is
    let wanted = choice.at.and_then(|page| Some(db.items(page as u64).first()?.key.clone()));
    let mut next = page_of(bucket);
    while let Some(page) = next {
        let items = db.items(page);
        let before = items.partition_point(|it| wanted.as_ref().is_none_or(|key| it.key <= *key));
        let rows = rows_of(name, &items);
        let chosen = is_branch(page).then_some(before.saturating_sub(1));
        next = chosen.and_then(|at| rows.get(at)?.page);
        levels.push(Level { page: Some(page), rows, chosen });
    }
    levels
}

fn rows_of(bucket: &[u8], items: &[PageItem]) -> Vec<Row> {
    let rows = items.iter().map(|it| match &it.content {
        ItemContent::Page(page) | ItemContent::Bucket(page) => {
            Row { page: Some(*page), ..row(bucket, &it.key, None) }
        }
        ItemContent::Value(value) => row(bucket, &it.key, Some(value)),
        ItemContent::Inline(_) => row(bucket, &it.key, None),
    });
    rows.collect()
}

impl CrashState {
    fn read(server: &EtcdServer) -> CrashState {
        let (commits, to) = (server.commits(), server.applied());
        let from = commits.committed + 1;
        match commits.current() {
            None if let Some(size) = server.defrag().new_size() => CrashState::Defrag { size },
            Some(commit) if commit.pages_safe => CrashState::Meta { txid: commit.written.txid },
            Some(commit) => CrashState::Pages { txid: commit.written.txid, from, to },
            None if server.store().backend().pending() == 0 => CrashState::Safe,
            None => CrashState::Behind { from, to },
        }
    }
}

/// Returns the two meta pages as they are on disk.
fn meta_pages(machine: &Machine) -> Vec<Meta> {
    let found = metas(&machine.disk.read_range(snap::DB, 0, HEAD));
    let current = machine.server.as_ref().and_then(|server| server.commits().current());
    let writing = current.filter(|commit| commit.pages_safe).map(|commit| commit.written.txid);
    let whole = found.iter().flatten().map(|meta| meta.txid);
    let counts = whole.filter(|txid| Some(*txid) != writing).max();
    let card = |(page, meta): (usize, Option<engine::etcd::bolt::MetaPage>)| {
        let meta = meta?;
        let state = match Some(meta.txid) {
            txid if txid == writing => MetaState::Writing,
            txid if txid == counts => MetaState::Counts,
            _ => MetaState::Older,
        };
        Some(Meta { page, txid: meta.txid, root: meta.root, state })
    };
    found.into_iter().enumerate().filter_map(card).collect()
}

/// The size of two pages, in bytes.
const HEAD: u64 = 8192;

/// Formats a row so that people can read it: a revision and the key that it wrote, a number, or the
/// ID of a lease.
fn row(bucket: &[u8], key: &[u8], value: Option<&[u8]>) -> Row {
    let is = |of: Bucket| of.name().as_bytes() == bucket;
    let number = |bytes: &[u8]| bytes.try_into().ok().map(u64::from_be_bytes);
    let revision = |bytes: &[u8]| Revision::of_row_key(bytes).map(|(revision, _)| revision);
    let plain = |bytes: &[u8]| entry::text(bytes, TEXT);
    let name = match () {
        () if is(Bucket::Key) => revision(key).map(|revision| revision.to_string()),
        () if is(Bucket::Lease) => number(key).map(|id| format!("{id:x}")),
        () => None,
    };
    let stored = if is(Bucket::Key) { value.and_then(|value| key_row(key, value)) } else { None };
    let summary = value.map(|value| {
        let known = match () {
            () if is(Bucket::Key) => stored.as_ref().map(key_value),
            () if is(Bucket::Lease) => ttl(value),
            () if is(Bucket::Meta) || is(Bucket::Auth) => number(value)
                .map(|number| number.to_string())
                .or(revision(value).map(|revision| revision.main.to_string())),
            () => None,
        };
        known.unwrap_or_else(|| plain(value))
    });
    let name = name.unwrap_or_else(|| plain(key));
    let label = stored.as_ref().map(Label::of_row);
    Row { bucket: plain(bucket), name, value: summary, label, page: None }
}

/// Decodes a row of the bucket `key`.
pub(super) fn key_row(key: &[u8], value: &[u8]) -> Option<store::Row> {
    let (revision, tombstone) = Revision::of_row_key(key)?;
    Some(store::Row { revision, tombstone, kv: KeyValue::decode(value).ok()? })
}

fn key_value(row: &store::Row) -> String {
    let name = entry::text(&row.kv.key, TEXT);
    if row.tombstone {
        format!("✕ {name}")
    } else {
        format!("{name} = {}", entry::text(&row.kv.value, TEXT))
    }
}

fn ttl(value: &[u8]) -> Option<String> {
    let mut fields = Fields::new(value).filter_map(Result::ok);
    fields.find(|(number, _)| *number == 2).map(|(_, ttl)| format!("TTL {} s", ttl.uint()))
}
