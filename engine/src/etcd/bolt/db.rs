//! A database that can be changed. Each transaction writes new pages beside the old ones, and then one of the two meta pages,
//! which makes the new pages count (`db.go`, `tx.go`).

use super::{
    error::Error,
    freelist::Freelist,
    node::{Item, Node},
    page::{FIRST_PAGE, FREELIST_PAGE, HEADER, Header, IS_BUCKET, Meta, NO_FREELIST, PAGE_SIZE},
    read::{File, meta_of, read},
    room::Room,
    space::Space,
    tree::Tree,
};
use crate::base::{Bytes, CowTree, SmallMap};
use std::{
    collections::BTreeMap,
    hash::{Hash, Hasher},
};

/// One database. Clones share their pages. A reader keeps a clone, and sees what was committed when it began.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Db {
    /// Each page together with its overflow pages. Free pages still have their old content, as on the disk.
    pub(super) pages: CowTree<u64, Bytes>,
    pub(super) meta: Meta,
    /// The content of the other meta page, if the file is new.
    older: Meta,
    freelist: Freelist,
    /// True if the list of free pages is in the file. etcd leaves the list out, and searches for free pages when it starts.
    syncs_freelist: bool,
    /// The transactions that readers are looking at, ascending, once per reader.
    readers: Vec<u64>,
    room: Room,
}

/// The writes of a transaction: first these pages, then the meta page, with a disk sync after each of the two.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Written {
    /// The ID of the transaction.
    pub txid: u64,
    /// The new length of the file in bytes, which is set first and has a sync of its own. None if the file has enough room.
    pub grow: Option<u64>,
    /// Offsets in the file with their bytes, ascending.
    pub pages: Vec<(u64, Bytes)>,
    pub meta: (u64, Bytes),
}

impl Written {
    /// Returns the number of syncs: one for the pages, one for the meta page, and one more if the file grows.
    pub(crate) fn fsyncs(&self) -> usize {
        2 + usize::from(self.grow.is_some())
    }
}

/// A transaction that writes.
pub struct Tx {
    space: Space,
    root: Tree,
    buckets: SmallMap<Bytes, Tree>,
}

impl Db {
    /// Creates a new file with two meta pages, an empty list of free pages, and an empty root bucket.
    pub fn create(syncs_freelist: bool) -> Db {
        let (freelist, root) = (FIRST_PAGE, FIRST_PAGE + 1);
        let meta = Meta { root, freelist, high_water: root + 1, txid: 1, ..Meta::EMPTY };
        let mut empty = Vec::new();
        Header { id: freelist, flags: FREELIST_PAGE, count: 0, overflow: 0 }.put(&mut empty);
        empty.resize(PAGE_SIZE, 0);
        let leaf = Node { is_leaf: true, ..Node::default() }.encode(root, PAGE_SIZE);
        let mut pages = CowTree::default();
        pages.insert(freelist, Bytes::from(empty));
        pages.insert(root, Bytes::from(leaf));
        let room = Room::new(meta.high_water * PAGE_SIZE as u64, 0);
        let older = Meta { txid: 0, ..meta };
        Db { pages, meta, older, room, ..Db::blank(syncs_freelist) }
    }

    /// Gives the database a memory map of at least `bytes` bytes (`InitialMmapSize`). How the file grows depends on the map.
    pub(crate) fn mapped(self, bytes: u64) -> Db {
        Db { room: Room::new(self.room.file, bytes), ..self }
    }

    /// Returns a database without any pages. Only its first transaction makes a file of it.
    pub(super) fn blank(syncs_freelist: bool) -> Db {
        let (pages, freelist) = (CowTree::default(), Freelist::default());
        let (meta, older, readers, room) = (Meta::EMPTY, Meta::EMPTY, Vec::new(), Room::default());
        Db { pages, meta, older, freelist, syncs_freelist, readers, room }
    }

    /// Opens the database in a file, and also returns its rows. Pages that nothing leads to are free.
    ///
    /// # Errors
    /// Returns an [`Error`] if the file isn't a database, or is damaged anywhere.
    pub fn open(bytes: &[u8], syncs_freelist: bool) -> Result<(Db, File), Error> {
        let (file, meta) = (read(bytes)?, meta_of(bytes)?);
        let size = u64::from(meta.page_size);
        let at = |page: u64, count: u64| {
            Bytes::from(&bytes[(page * size) as usize..((page + count) * size) as usize])
        };
        let (mut pages, mut free, mut page) = (CowTree::default(), Vec::new(), FIRST_PAGE);
        while page < meta.high_water {
            if !file.used.contains_key(&page) {
                free.push(page);
            }
            let count = file.used.get(&page).copied().unwrap_or(1);
            pages.insert(page, at(page, count));
            page += count;
        }
        let (freelist, room) = (Freelist::new(free), Room::new(0, bytes.len() as u64));
        Ok((Db { pages, meta, freelist, room, ..Db::blank(syncs_freelist) }, file))
    }

    /// Changes the database, all at once or not at all. Returns what has to be written.
    pub fn update(&mut self, change: impl FnOnce(&mut Tx)) -> Written {
        self.freelist.release(&self.readers);
        let mut tx = Tx {
            space: Space {
                page_size: self.meta.page_size as usize,
                txid: self.meta.txid + 1,
                high_water: self.meta.high_water,
                pages: std::mem::take(&mut self.pages),
                freelist: std::mem::take(&mut self.freelist),
                room: self.room,
                written: BTreeMap::new(),
            },
            root: if self.meta.root == 0 { Tree::empty() } else { Tree::at(self.meta.root) },
            buckets: SmallMap::new(),
        };
        change(&mut tx);
        self.commit(tx)
    }

    fn commit(&mut self, mut tx: Tx) -> Written {
        tx.spill();
        let space = &mut tx.space;
        let mut meta = Meta { root: tx.root.root, txid: space.txid, ..self.meta };
        if meta.freelist != NO_FREELIST {
            space.free(meta.freelist);
        }
        meta.freelist = if self.syncs_freelist { write_freelist(space) } else { NO_FREELIST };
        meta.high_water = space.high_water;
        let is_longer = meta.high_water > self.meta.high_water;
        let grow = if is_longer { space.room.grow(space.end()) } else { None };
        let size = space.page_size as u64;
        let written = std::mem::take(&mut space.written);
        for (id, bytes) in &written {
            (1..bytes.len() as u64 / size).for_each(|n| drop(space.pages.remove(&(id + n))));
            space.pages.insert(*id, bytes.clone());
        }
        let id = meta.txid % 2;
        self.older = std::mem::replace(&mut self.meta, meta);
        (self.pages, self.freelist) = (tx.space.pages, tx.space.freelist);
        self.room = tx.space.room;
        Written {
            txid: meta.txid,
            grow,
            pages: written.into_iter().map(|(id, bytes)| (id * size, bytes)).collect(),
            meta: (id * size, Bytes::from(meta.encode(id))),
        }
    }

    /// Starts a reader. The pages that it sees are kept until it ends.
    pub(crate) fn begin_read(&mut self) -> Db {
        let at = self.readers.partition_point(|txid| *txid <= self.meta.txid);
        self.readers.insert(at, self.meta.txid);
        self.clone()
    }

    /// Ends a reader.
    pub(crate) fn end_read(&mut self, reader: &Db) {
        if let Ok(at) = self.readers.binary_search(&reader.meta.txid) {
            self.readers.remove(at);
        }
    }

    /// Returns the bytes of a file that began with this database. Each transaction has written its own of the two meta pages.
    pub fn new_file(&self) -> Vec<u8> {
        let (newer, older) = (self.meta, self.older);
        self.bytes(if newer.txid % 2 == 0 { [newer, older] } else { [older, newer] })
    }

    /// Returns the bytes of the file as a reader copies them (`Tx.WriteTo`). The first meta page is the newer one, and both lead
    /// to the same tree.
    pub fn image(&self) -> Vec<u8> {
        self.bytes([self.meta, Meta { txid: self.meta.txid.saturating_sub(1), ..self.meta }])
    }

    fn bytes(&self, metas: [Meta; 2]) -> Vec<u8> {
        let size = self.meta.page_size as usize;
        let mut out = vec![0; self.meta.high_water as usize * size];
        for (id, meta) in (0..).zip(metas) {
            out[id as usize * size..][..size].copy_from_slice(&meta.encode(id));
        }
        // a run of free pages may be partly overwritten, and then the pages later in the file are newer
        for (id, bytes) in self.pages.iter() {
            out[*id as usize * size..][..bytes.len()].copy_from_slice(bytes);
        }
        out
    }

    /// Returns the ID of the last transaction.
    pub fn txid(&self) -> u64 {
        self.meta.txid
    }

    /// Returns the number of pages that the file counts.
    pub(crate) fn page_count(&self) -> u64 {
        self.meta.high_water
    }

    /// Returns the size of a page in bytes.
    pub fn page_size(&self) -> u64 {
        u64::from(self.meta.page_size)
    }

    /// Returns the length of the file in bytes. Once this database has made the file longer, that includes the room after its
    /// pages.
    pub fn file_len(&self) -> u64 {
        self.room.file.max(self.page_count() * self.page_size())
    }

    /// Returns the free and the pending pages.
    pub fn freelist(&self) -> &Freelist {
        &self.freelist
    }
}

// The content of the pages follows from the rows, and is also on a disk, so a digest doesn't need to read it.
impl Hash for Db {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.meta, &self.readers, self.room).hash(state);
    }
}

impl Tx {
    /// Opens the bucket with this name, and creates it if it doesn't exist. A name must have at least one byte. `fill` says how
    /// full the bucket's pages become when a page is split, in percent.
    pub fn bucket(&mut self, name: &[u8], fill: Option<usize>) {
        if !self.buckets.contains_key(name) && !name.is_empty() {
            let tree = match self.root.get(&self.space, name) {
                Some(item) => Tree::of_value(&item.value),
                None => {
                    let item = Item { flags: IS_BUCKET, key: name.into(), ..Item::default() };
                    self.root.put(&self.space, item);
                    Tree::empty()
                }
            };
            self.buckets.insert(name.into(), tree);
        }
        let tree = self.buckets.get_mut(name);
        tree.into_iter().zip(fill).for_each(|(tree, fill)| tree.fill = fill);
    }

    /// Writes a row of a bucket that was opened before. The key must have at least one byte.
    pub fn put(&mut self, bucket: &[u8], key: Bytes, value: Bytes) {
        if let Some(tree) = self.buckets.get_mut(bucket).filter(|_| !key.is_empty()) {
            tree.put(&self.space, Item { key, value, ..Item::default() });
        }
    }

    /// Deletes a row if it exists.
    pub(crate) fn delete(&mut self, bucket: &[u8], key: &[u8]) {
        if let Some(tree) = self.buckets.get_mut(bucket) {
            tree.delete(&self.space, key);
        }
    }

    /// Writes everything that was changed onto new pages.
    fn spill(&mut self) {
        let space = &mut self.space;
        self.root.rebalance(space);
        self.buckets.values_mut().for_each(|tree| tree.rebalance(space));
        for (name, tree) in &mut self.buckets {
            if let Some(value) = tree.spill_bucket(space) {
                self.root.put(space, Item { flags: IS_BUCKET, key: name.clone(), value, page: 0 });
            }
        }
        self.root.spill(space);
    }
}

/// Writes the list of all pages that are free after a crash onto pages of its own.
fn write_freelist(space: &mut Space) -> u64 {
    let count = space.freelist.all().len();
    let listed = count + usize::from(count >= usize::from(u16::MAX));
    let pages = (HEADER + 8 * listed) / space.page_size + 1;
    let id = space.allocate(pages as u64);
    let free = space.freelist.all();
    let is_long = free.len() >= usize::from(u16::MAX);
    let header = Header {
        id,
        flags: FREELIST_PAGE,
        count: if is_long { u16::MAX } else { free.len() as u16 },
        overflow: pages as u32 - 1,
    };
    let mut out = Vec::with_capacity(pages * space.page_size);
    header.put(&mut out);
    let first = is_long.then_some(free.len() as u64);
    first.into_iter().chain(free).for_each(|n| out.extend_from_slice(&n.to_le_bytes()));
    out.resize(pages * space.page_size, 0);
    space.write(id, out);
    id
}

/// Returns the bytes of a new file with these buckets. Every page is in use. Names and keys must have at least one byte.
pub fn write(buckets: &BTreeMap<&[u8], BTreeMap<&[u8], &[u8]>>) -> Vec<u8> {
    let mut db = Db::blank(false);
    db.update(|tx| {
        for (name, rows) in buckets {
            tx.bucket(name, Some(FULL));
            rows.iter().for_each(|(key, value)| tx.put(name, (*key).into(), (*value).into()));
        }
    });
    db.image()
}

/// How full pages become when no changes are expected, in percent.
pub const FULL: usize = 90;
