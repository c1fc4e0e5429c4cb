//! The pages that a transaction reads, writes and frees (`tx.go`, `db.go`).

use super::{freelist::Freelist, page::Header, room::Room};
use crate::base::{Bytes, CowTree};
use std::collections::BTreeMap;

/// The pages of the file, as a transaction sees them.
#[derive(Clone, Debug)]
pub(super) struct Space {
    pub page_size: usize,
    pub txid: u64,
    /// The first page that was never used.
    pub high_water: u64,
    /// Pages by their number, each with its overflow pages.
    pub pages: CowTree<u64, Bytes>,
    pub freelist: Freelist,
    pub room: Room,
    /// The pages that this transaction has written.
    pub written: BTreeMap<u64, Bytes>,
}

impl Space {
    /// Returns the bytes of a page.
    pub(crate) fn page(&self, id: u64) -> &[u8] {
        self.written.get(&id).or_else(|| self.pages.get(&id)).map_or(&[], |page| page)
    }

    /// Returns the number of the first of `count` pages in a row: free pages, or new ones after the last page.
    pub(crate) fn allocate(&mut self, count: u64) -> u64 {
        if let Some(page) = self.freelist.allocate(self.txid, count) {
            return page;
        }
        let page = self.high_water;
        self.high_water += count;
        self.room.reach(self.end());
        page
    }

    /// Returns where the pages end. Like bbolt, this counts one page more.
    pub(crate) fn end(&self) -> u64 {
        (self.high_water + 1) * self.page_size as u64
    }

    pub(crate) fn write(&mut self, id: u64, bytes: Vec<u8>) {
        self.written.insert(id, Bytes::from(bytes));
    }

    /// Frees a page that nothing leads to any more. 0 means no page.
    pub(crate) fn free(&mut self, id: u64) {
        if id != 0 {
            let overflow = Header::decode(self.page(id)).map_or(0, |header| header.overflow);
            self.freelist.free(self.txid, id, u64::from(overflow));
        }
    }
}
