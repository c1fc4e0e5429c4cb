//! The opened member's backend: the rows that wait in the batch, and those in the database file.

use super::Reader;
use crate::read::{Blank, Piece, entry::label::Label, pieces, staging::Facet, store::COUNTED};
use engine::{
    base::Index,
    etcd::{
        backend::{Bucket, schema},
        mvcc::{Revision, Store, store::Row},
        server::EtcdServer,
        snap,
    },
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Backend {
    pub batch: Vec<Tile>,
    pub file: Vec<Tile>,

    /// The last entry that the file has.
    pub index: Index,

    /// The size of the file.
    pub bytes: u64,
}

/// The rows of one revision, or of a fold.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tile {
    pub piece: Piece,
    /// `None` if there are too many to count.
    pub count: Option<usize>,
    /// The first rows of a single revision, each with its sub revision.
    pub rows: Vec<(i64, Label)>,
    /// A compaction that is previewed or under way removes all of these.
    pub is_doomed: bool,
}

impl Reader<'_> {
    pub(super) fn backend(&self) -> Result<Backend, Blank> {
        let owner = self.member.at(Facet::Database);
        let has_file = owner.machine.is_some_and(|machine| machine.disk.exists(snap::DB));
        let store = owner.store().ok_or(if has_file { Blank::Unread } else { Blank::NoFile })?;
        let in_file = owner.server().map_or(store.revision(), EtcdServer::revision_in_file);
        let newest = self.member.revision(Facet::Batch).max(in_file);
        let (file, batch): (Vec<_>, Vec<_>) =
            pieces(self.revisions, &[self.member.compacted() - 1, in_file], newest)
                .into_iter()
                .partition(|piece| piece.to <= in_file);
        let waiting = self.member.at(Facet::Batch).store().unwrap_or(store);
        let batch: Vec<Tile> =
            batch.into_iter().map(|piece| Tile::read(waiting, piece, self.compaction)).collect();
        let mut file: Vec<Tile> =
            file.into_iter().map(|piece| Tile::read(store, piece, self.compaction)).collect();
        count_large_fold(store, &mut file, &batch);
        let index = match owner.server() {
            Some(server) => server.commits().committed.max(server.consistent_index()),
            None => schema::consistent_index(store.backend()).0,
        };
        Ok(Backend { batch, file, index, bytes: store.backend().sizes().0 })
    }
}

impl Tile {
    fn read(store: &Store, piece: Piece, compaction: Option<i64>) -> Tile {
        let [from, to] = [piece.from, piece.to + 1].map(row_key);
        let count = store.backend().range(Bucket::Key, &from, &to).take(COUNTED).count();
        let rows = rows(store, piece.from, piece.to, if piece.is_folded { 0 } else { SUBS });
        let goes = |row: &Row, at: i64| {
            piece.to <= at
                && store.key_index(&row.kv.key).and_then(|it| it.kept(at)) != Some(row.revision)
        };
        Tile {
            is_doomed: compaction
                .is_some_and(|at| rows.len() == count && rows.iter().all(|row| goes(row, at))),
            piece,
            count: (count < COUNTED).then_some(count),
            rows: rows.iter().map(|row| (row.revision.sub, Label::of_row(row))).collect(),
        }
    }
}

fn row_key(main: i64) -> Vec<u8> {
    Revision { main, sub: 0 }.row_key(false).to_vec()
}

/// Returns the first rows from one main revision to another.
pub fn rows(store: &Store, from: i64, to: i64, most: usize) -> Vec<Row> {
    let [from, to] = [from, from.max(to + 1)].map(row_key);
    let rows = store.backend().range(Bucket::Key, &from, &to).take(most);
    rows.filter_map(|(key, _)| store.row(Revision::of_row_key(key)?.0)).collect()
}

/// Works out the size of a large fold of the file from the number of all rows, if it's the only large one.
fn count_large_fold(store: &Store, file: &mut [Tile], batch: &[Tile]) {
    let counts = || file.iter().chain(batch).map(|tile| tile.count);
    let large = counts().filter(Option::is_none).count();
    let counted: usize = counts().flatten().sum();
    if let Some(fold) = file.iter_mut().find(|tile| tile.count.is_none() && large == 1) {
        fold.count = store.backend().count(Bucket::Key).checked_sub(counted);
    }
}

/// The most rows of one revision that are named.
const SUBS: usize = 3;
