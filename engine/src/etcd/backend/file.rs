//! Writes the buckets to a file and reads them back. A running member's backend has a file under it. Writes
//! go into a batch first, and a commit turns the batch into one transaction (`batch_tx.go`).

use super::{Backend, Bucket};
use crate::base::stable_sort::Order;
use crate::{
    base::{Bytes, SharedVec},
    etcd::bolt::{self, Db, Written},
};
use std::{fmt, rc::Rc};

/// The file under a backend.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Live {
    db: Rc<Db>,
    /// The changes that the file doesn't have yet, in the order in which they were made.
    pub(super) batch: SharedVec<Change>,
    /// True if one of these changes deletes a row (etcd `pendingDeleteOperations`).
    pub(super) has_deletion: bool,
}

/// A row that was written or deleted since the last commit.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Change {
    pub bucket: Bucket,
    pub key: Bytes,
    /// `None` if the row was deleted.
    pub value: Option<Bytes>,
}

/// Why a file isn't an etcd database.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FileError {
    /// The file isn't a complete database file.
    Bolt(bolt::Error),
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FileError::Bolt(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for FileError {}

impl Backend {
    /// Creates a backend with a new file that contains all buckets.
    pub(crate) fn create() -> Backend {
        let mut db = Db::create(false).mapped(MAP);
        db.update(|tx| {
            Bucket::ALL.iter().for_each(|bucket| tx.bucket(bucket.name().as_bytes(), None));
        });
        let mut backend = Backend { live: Some(Live::new(db)), ..Backend::default() };
        // etcd's auth store writes this row before there are any users.
        backend.put(Bucket::Auth, "authRevision".into(), Bytes::from(1u64.to_be_bytes()));
        backend.commit();
        backend
    }

    /// Opens a database file. The backend keeps using it.
    ///
    /// # Errors
    /// The same as for [`Backend::decode`].
    pub fn open(file: &[u8]) -> Result<Backend, FileError> {
        let (db, file) = Db::open(file, false).map_err(FileError::Bolt)?;
        Ok(Backend { live: Some(Live::new(db.mapped(MAP))), ..Backend::from_file(file) })
    }

    /// Turns the batch into a transaction and returns what has to be written to disk. Returns `None` if there
    /// is no file.
    pub fn commit(&mut self) -> Option<Written> {
        let live = self.live.as_mut()?;
        let batch = std::mem::take(&mut live.batch);
        live.has_deletion = false;
        Some(Rc::make_mut(&mut live.db).update(|tx| {
            let mut open = None;
            for Change { bucket, key, value } in batch.iter() {
                // Revisions only increase, so nothing is ever inserted into a page that is already full.
                let fill = (*bucket == Bucket::Key).then_some(bolt::FULL);
                let name = bucket.name().as_bytes();
                if open.replace(bucket) != Some(bucket) {
                    tx.bucket(name, fill);
                }
                match value {
                    Some(value) => tx.put(name, key.clone(), value.clone()),
                    None => tx.delete(name, key),
                }
            }
        }))
    }

    /// Starts a read of the file as it is now, for example to copy it. The pages that the reader sees are
    /// kept until the read ends. Returns `None` if there is no file.
    pub(crate) fn begin_read(&mut self) -> Option<Rc<Db>> {
        let live = self.live.as_mut()?;
        Some(Rc::new(Rc::make_mut(&mut live.db).begin_read()))
    }

    /// Ends a read. If the file was replaced in the meantime, there are no pages to release.
    pub(crate) fn end_read(&mut self, reader: &Db) {
        if let Some(live) = &mut self.live {
            Rc::make_mut(&mut live.db).end_read(reader);
        }
    }

    /// Continues with another file. It must have the same rows, except for the batch.
    ///
    /// # Errors
    /// The file isn't a complete database file.
    pub(crate) fn replace_file(&mut self, file: &[u8]) -> Result<(), FileError> {
        let (db, _) = Db::open(file, false).map_err(FileError::Bolt)?;
        if let Some(live) = &mut self.live {
            live.db = Rc::new(db.mapped(MAP));
        }
        Ok(())
    }

    /// Returns the changes since the last commit, in order. Reads already see them, but the file doesn't have
    /// them yet.
    pub fn batch(&self) -> impl Iterator<Item = &Change> {
        self.live.iter().flat_map(|live| live.batch.iter())
    }

    /// Returns the number of changes since the last commit.
    pub fn pending(&self) -> usize {
        self.live.as_ref().map_or(0, |live| live.batch.len())
    }

    /// Returns true if a row was deleted since the last commit.
    pub(crate) fn has_pending_deletion(&self) -> bool {
        self.live.as_ref().is_some_and(|live| live.has_deletion)
    }

    /// Returns the file, if there is one.
    pub fn file(&self) -> Option<&Db> {
        self.live.as_ref().map(|live| &*live.db)
    }

    /// Returns the size of the file's pages in bytes.
    pub(crate) fn size(&self) -> u64 {
        self.file().map_or(0, |db| db.page_count() * db.page_size())
    }

    /// Returns the size of the file's pages in bytes, and how many of these bytes are in use. Pages that the
    /// last transaction replaced still count as in use.
    pub fn sizes(&self) -> (u64, u64) {
        let Some(db) = self.file() else { return (0, 0) };
        let free = db.freelist().free_pages().len() as u64;
        (db.page_count() * db.page_size(), (db.page_count() - free) * db.page_size())
    }

    /// Copies all rows to a new file (`defragdb`), bucket by bucket. This takes several transactions, and
    /// each of them replaces the pages at the end of the previous one. The new file has all buckets, even
    /// those without rows. Also returns the number of fsyncs that this takes.
    pub fn copy_to_new_file(&self) -> (Db, usize) {
        let mut buckets = Bucket::ALL;
        buckets.order_by_key(|bucket| bucket.name());
        let of = |bucket: Bucket| self.rows(bucket).map(move |row| (bucket, Some(row)));
        let steps = buckets
            .into_iter()
            .flat_map(|of_rows| std::iter::once((of_rows, None)).chain(of(of_rows)));
        let (mut steps, mut room, mut db) = (steps.peekable(), COPY_ROWS, Db::create(false));
        // the first pages share one fsync
        let mut fsyncs = 1;
        while steps.peek().is_some() {
            let written = db.update(|tx| {
                while let Some((bucket, row)) = steps.next_if(|(_, row)| row.is_none() || room > 0)
                {
                    let name = bucket.name().as_bytes();
                    tx.bucket(name, Some(bolt::FULL));
                    if let Some((key, value)) = row {
                        tx.put(name, key.clone(), value.clone());
                        room -= 1;
                    }
                }
            });
            fsyncs += written.fsyncs();
            // as in etcd, the row that exceeded the limit isn't counted in the next transaction
            room = COPY_ROWS + 1;
        }
        (db, fsyncs)
    }

    /// Returns the bytes of a new file with all rows.
    pub fn encode(&self) -> Bytes {
        Bytes::from(self.copy_to_new_file().0.new_file())
    }

    /// Reads the rows in a file.
    ///
    /// # Errors
    /// [`FileError`] if the file is damaged or isn't an etcd database.
    pub fn decode(file: &[u8]) -> Result<Backend, FileError> {
        Ok(Backend::from_file(bolt::read(file).map_err(FileError::Bolt)?))
    }

    /// Takes the rows from a file that was already read. Like etcd, ignores unknown buckets.
    pub(crate) fn from_file(file: bolt::File) -> Backend {
        let mut backend = Backend::default();
        for (name, rows) in file.buckets {
            let known = Bucket::ALL.into_iter().find(|bucket| bucket.name().as_bytes() == &*name);
            let Some(bucket) = known else { continue };
            for (key, value) in rows {
                backend.put(bucket, key, value);
            }
        }
        backend
    }
}

impl Live {
    fn new(db: Db) -> Live {
        Live { db: Rc::new(db), batch: SharedVec::new(), has_deletion: false }
    }
}

/// The number of rows that one transaction copies (etcd `defragLimit`).
const COPY_ROWS: usize = 10_000;
/// etcd's `initialMmapSize` in bytes.
const MAP: u64 = 10 << 30;

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[test]
    fn a_commit_brings_the_batch_into_the_file() {
        let mut backend = Backend::create();
        let row = |n: u8| Bytes::from([n; 17]);
        (1..40).for_each(|n| backend.put(Bucket::Key, row(n), "value".into()));
        backend.delete(Bucket::Key, &row(7));
        backend.delete(Bucket::Key, &row(99));
        assert_eq!(backend.pending(), 40, "what was not there is not deleted");
        let before = backend.file().expect("it has one").image();
        assert_eq!(Backend::decode(&before).expect("a file").count(Bucket::Key), 0);
        let written = backend.commit().expect("it has a file");
        assert_eq!((backend.pending(), written.txid), (0, 4));
        let again = Backend::open(&backend.file().expect("it has one").image()).expect("a file");
        assert_eq!(again.buckets, backend.buckets);
        let (size, in_use) = backend.sizes();
        assert!(in_use <= size, "{in_use} of {size}");
    }

    #[test]
    fn a_new_file_is_written_in_transactions_of_ten_thousand_rows() {
        let mut backend = Backend::default();
        let row = |n: u32| Bytes::from(n.to_be_bytes());
        // 10 000 rows, and then twice one more
        (0..30_002).for_each(|n| backend.put(Bucket::Key, row(n), row(n)));
        let (file, fsyncs) = backend.copy_to_new_file();
        assert_eq!(file.txid(), 4, "a file begins with the first");
        assert!(fsyncs > 2 * 3, "three transactions have two each: {fsyncs}");
        assert_eq!(Backend::decode(&file.new_file()), Ok(backend.clone()));
        // up to 16 MiB, a file is as long as its map, which doubles in size
        let (len, pages) = (file.file_len(), file.page_count() * file.page_size());
        assert!(len.is_power_of_two() && (pages..2 * pages).contains(&len), "{len} for {pages}");
        backend.put(Bucket::Key, row(30_002), row(0));
        assert_eq!(backend.copy_to_new_file().0.txid(), 5);
    }

    #[test]
    fn a_backend_is_read_from_its_file_without_unknown_buckets() {
        let mut backend = Backend::default();
        for i in 0..2_000u64 {
            backend.put(Bucket::Key, Bytes::from(i.to_be_bytes()), "some value".into());
        }
        backend.put(Bucket::Meta, "consistent_index".into(), Bytes::from([0, 7]));
        assert_eq!(Backend::decode(&backend.encode()), Ok(backend));
        let strange = bolt::write(&BTreeMap::from([(&b"other"[..], BTreeMap::new())]));
        assert_eq!(Backend::decode(&strange), Ok(Backend::default()));
    }
}
