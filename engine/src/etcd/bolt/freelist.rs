//! Keeps the pages that aren't in use (`freelist.go`, in its array form).
//!
//! A page that a transaction has replaced is *pending*. It must not be overwritten while a reader may still look at the tree that
//! it belongs to. After that the page is free, and the next write can use it.

use std::collections::BTreeMap;

/// Free and pending pages.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Freelist {
    /// The free pages, ascending.
    free: Vec<u64>,
    /// Pending pages by the transaction that replaced them.
    pending: BTreeMap<u64, Vec<Pending>>,
    /// The transaction that wrote each page, for pages that were written since the file was opened.
    written: BTreeMap<u64, u64>,
}

/// A page that was replaced.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Pending {
    page: u64,
    /// The transaction that wrote it, or 0 if that isn't known.
    written_by: u64,
}

impl Freelist {
    /// Returns a list with these free pages, which must be ascending.
    pub(crate) fn new(free: Vec<u64>) -> Freelist {
        Freelist { free, ..Freelist::default() }
    }

    /// Takes `count` free pages in a row, and returns the first. None if there aren't that many in a row.
    pub(crate) fn allocate(&mut self, txid: u64, count: u64) -> Option<u64> {
        let count = count as usize;
        let mut runs = self.free.windows(count.max(1));
        let at = runs.position(|run| run[count - 1] - run[0] == count as u64 - 1)?;
        let first = self.free[at];
        self.free.drain(at..at + count);
        self.written.insert(first, txid);
        Some(first)
    }

    /// Makes a page and its overflow pages pending, because a transaction has replaced them.
    pub(crate) fn free(&mut self, txid: u64, page: u64, overflow: u64) {
        let written_by = self.written.remove(&page).unwrap_or(0);
        let pages = (page..=page + overflow).map(|page| Pending { page, written_by });
        self.pending.entry(txid).or_default().extend(pages);
    }

    /// Frees the pending pages that no reader can see. `readers` are the transactions that readers are looking at, ascending.
    pub(crate) fn release(&mut self, readers: &[u64]) {
        let oldest = readers.first().copied().unwrap_or(u64::MAX);
        let mut freed: Vec<u64> = Vec::new();
        // pages that were replaced before the oldest reader began, and pages that were written and replaced between two readers
        let between = readers.iter().map(|reader| reader + 1);
        let ends = readers.iter().skip(1).map(|reader| reader - 1).chain([u64::MAX]);
        let gaps: Vec<_> = between.zip(ends).map(|(from, to)| from..=to).collect();
        self.pending.retain(|by, pages| {
            let is_unused = |pending: &mut Pending| {
                let mut gaps = gaps.iter().filter(|gap| gap.contains(by));
                *by < oldest || gaps.any(|gap| gap.contains(&pending.written_by))
            };
            freed.extend(pages.extract_if(.., is_unused).map(|pending| pending.page));
            !pages.is_empty()
        });
        self.free.extend(freed);
        self.free.sort_unstable();
    }

    /// Returns the pages that can be overwritten.
    pub(crate) fn free_pages(&self) -> &[u64] {
        &self.free
    }

    /// Returns the pages that were replaced but may still be read, ascending.
    pub fn pending_pages(&self) -> Vec<u64> {
        let mut pages: Vec<u64> = self.pending.values().flatten().map(|old| old.page).collect();
        pages.sort_unstable();
        pages
    }

    /// Returns the free and the pending pages, because there are no readers after a crash.
    pub(crate) fn all(&self) -> Vec<u64> {
        let mut pages = [self.free.clone(), self.pending_pages()].concat();
        pages.sort_unstable();
        pages
    }
}
