//! A member's database file as its close-up shows it: its pages, which of the two trees is the
//! current one, and which changes still have to be written.

use super::{entry, inspect::Options};
use engine::{
    backend::{Backend, Bucket, schema},
    base::{Index, wire::Fields},
    bolt::{Db, ItemContent, PageKind, metas},
    mvcc::{KeyValue, Revision},
    server::{EtcdServer, Quota},
    sim::Machine,
    snap,
};

/// The Pages panel.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct PagesView {
    /// The number of pages in the file, and the first page that is shown.
    pub total: u64,
    pub first: u64,
    pub cells: Vec<Cell>,
    /// The size of the file, and how much of it is in use, in bytes.
    pub size: u64,
    pub in_use: u64,
    /// The most bytes that the file may have, if there's a limit.
    pub quota: Option<u64>,
    pub metas: Vec<Meta>,
    pub state: CrashState,
    /// The changes that aren't in the file yet, newest first. If there are many, only the newest are listed.
    pub batch: Vec<Row>,
    pub pending: usize,
    pub open: Option<OpenPage>,
}

/// One page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cell {
    pub id: u64,
    pub kind: PageKind,
    /// The bucket's name. Empty for the root page, which holds the names of all buckets.
    pub bucket: String,
    pub count: u16,
    /// The page belongs to the transaction that is being written.
    pub is_new: bool,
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
    /// The page that the row leads to.
    pub page: Option<u64>,
}

/// One page in full.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OpenPage {
    pub cell: Cell,
    pub rows: Vec<Row>,
    /// How many rows aren't shown.
    pub more: usize,
    /// Buckets on this page that have no rows.
    pub empty: Vec<String>,
    /// The first bytes of the page.
    pub bytes: Vec<u8>,
}

/// Pages shown at once.
pub const PAGES: u64 = 96;
/// Rows of a page, and of the batch, that are shown.
const ROWS: usize = 24;
/// Bytes of a page that are shown.
const BYTES: usize = 512;
/// Characters of a key or value that are shown.
const TEXT: usize = 40;

impl PagesView {
    /// Reads the database on a machine's disk, whether or not its process is running. Returns None
    /// if there's no complete database.
    pub fn new(machine: &Machine, quota: Quota, options: &Options) -> Option<PagesView> {
        let server = machine.server.as_ref();
        let found;
        let backend = match server {
            Some(server) => server.store().backend(),
            None => {
                let disk = &machine.disk;
                let file = disk.read_range(snap::DB, 0, disk.written(snap::DB));
                found = Backend::open(&file).ok()?;
                &found
            }
        };
        let db = backend.file()?;
        let cells = cells(db, server);
        let total = cells.len() as u64;
        let first = options.pages_from.min(total.saturating_sub(1)) / PAGES * PAGES;
        let (size, in_use) = backend.sizes();
        let batch: Vec<Row> = backend
            .batch()
            .skip(backend.pending().saturating_sub(ROWS))
            .map(|change| {
                let value = change.value.as_deref();
                row(change.bucket.name().as_bytes(), &change.key, value)
            })
            .collect();
        Some(PagesView {
            total,
            first,
            size,
            in_use,
            quota: quota.bytes(),
            metas: meta_pages(machine),
            state: match server {
                Some(server) => CrashState::read(server),
                None => CrashState::Down { consistent: schema::consistent_index(backend).0 },
            },
            batch: batch.into_iter().rev().collect(),
            pending: backend.pending(),
            open: options.page.and_then(|id| open(db, cells.get(id as usize)?)),
            cells: cells.into_iter().skip(first as usize).take(PAGES as usize).collect(),
        })
    }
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

fn cells(db: &Db, server: Option<&EtcdServer>) -> Vec<Cell> {
    let writing = server.and_then(|server| server.commits().current());
    let is_new = |id: u64| {
        let at = id * db.page_size();
        writing.is_some_and(|commit| {
            let pages = &commit.written.pages;
            pages.binary_search_by_key(&at, |(offset, _)| *offset).is_ok()
        })
    };
    let cell = |(id, page): (u64, engine::bolt::PageView)| Cell {
        id,
        kind: page.kind,
        bucket: entry::text(&page.bucket, TEXT),
        count: page.count,
        is_new: is_new(id),
    };
    (0..).zip(db.map()).map(cell).collect()
}

/// Returns the two meta pages as they are on disk.
fn meta_pages(machine: &Machine) -> Vec<Meta> {
    let found = metas(&machine.disk.read_range(snap::DB, 0, HEAD));
    let current = machine.server.as_ref().and_then(|server| server.commits().current());
    let writing = current.filter(|commit| commit.pages_safe).map(|commit| commit.written.txid);
    let whole = found.iter().flatten().map(|meta| meta.txid);
    let counts = whole.filter(|txid| Some(*txid) != writing).max();
    let card = |(page, meta): (usize, Option<engine::bolt::MetaPage>)| {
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

fn open(db: &Db, cell: &Cell) -> Option<OpenPage> {
    let bytes = db.page(cell.id)?;
    let is_tree = matches!(cell.kind, PageKind::Branch | PageKind::Leaf | PageKind::Pending);
    let items = if is_tree { db.items(cell.id) } else { Vec::new() };
    let (mut rows, mut empty) = (Vec::new(), Vec::new());
    for item in &items {
        let (key, of) = (&item.key, cell.bucket.as_bytes());
        match &item.content {
            ItemContent::Value(value) => rows.push(row(of, key, Some(value))),
            ItemContent::Page(page) => rows.push(Row { page: Some(*page), ..row(of, key, None) }),
            ItemContent::Bucket(root) => {
                let bucket = entry::text(key, TEXT);
                rows.push(Row { bucket, page: Some(*root), ..Row::default() });
            }
            ItemContent::Inline(inside) if inside.is_empty() => empty.push(entry::text(key, TEXT)),
            ItemContent::Inline(inside) => {
                rows.extend(inside.iter().map(|(name, value)| row(key, name, Some(value))));
            }
        }
    }
    let more = rows.len().saturating_sub(ROWS);
    rows.truncate(ROWS);
    let bytes = bytes[..bytes.len().min(BYTES)].to_vec();
    Some(OpenPage { cell: cell.clone(), rows, more, empty, bytes })
}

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
    let said = value.map(|value| {
        let known = match () {
            () if is(Bucket::Key) => key_value(key, value),
            () if is(Bucket::Lease) => ttl(value),
            () if is(Bucket::Meta) || is(Bucket::Auth) => number(value)
                .map(|number| number.to_string())
                .or(revision(value).map(|revision| revision.main.to_string())),
            () => None,
        };
        known.unwrap_or_else(|| plain(value))
    });
    let name = name.unwrap_or_else(|| plain(key));
    Row { bucket: plain(bucket), name, value: said, page: None }
}

fn key_value(key: &[u8], value: &[u8]) -> Option<String> {
    let (_, is_tombstone) = Revision::of_row_key(key)?;
    let kv = KeyValue::decode(value).ok()?;
    let name = entry::text(&kv.key, TEXT);
    Some(if is_tombstone {
        format!("✕ {name}")
    } else {
        format!("{name} = {}", entry::text(&kv.value, TEXT))
    })
}

fn ttl(value: &[u8]) -> Option<String> {
    let mut fields = Fields::new(value).filter_map(Result::ok);
    fields.find(|(number, _)| *number == 2).map(|(_, ttl)| format!("TTL {} s", ttl.uint()))
}
