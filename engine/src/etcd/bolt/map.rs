//! The pages of a database for a picture: the kind of each page, and the bucket that it belongs to.

use super::{
    db::Db,
    node::{Item, Node},
    page::{
        BRANCH_PAGE, BUCKET, FIRST_PAGE, Header, IS_BUCKET, LEAF_PAGE, Meta, NO_FREELIST,
        PAGE_SIZE, u64_at,
    },
};
use crate::base::Bytes;

/// The kind of a page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PageKind {
    Meta,
    Freelist,
    Branch,
    Leaf,
    /// The data that didn't fit on the page before it.
    Overflow,
    /// Replaced by a transaction, but still part of an older tree.
    Pending,
    /// Nothing leads to this page, so the next transaction may use it.
    Free,
}

/// One page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PageView {
    pub kind: PageKind,
    /// The bucket that the page belongs to. Empty for the tree of bucket names, and for pages that are in no tree.
    pub bucket: Bytes,
    /// The number of its rows, or of the pages below it.
    pub count: u16,
}

/// An item on a page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PageItem {
    pub key: Bytes,
    pub content: ItemContent,
}

/// The content under a key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ItemContent {
    Value(Bytes),
    /// A bucket, with the number of its root page.
    Bucket(u64),
    /// A bucket that is small enough to be stored here, with its rows.
    Inline(Vec<(Bytes, Bytes)>),
    /// The page with the keys from this one on.
    Page(u64),
}

/// The content of a meta page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MetaPage {
    pub txid: u64,
    /// The root page of the tree.
    pub root: u64,
    /// The number of pages in the file.
    pub pages: u64,
}

impl Db {
    /// Returns every page, in the order of page numbers.
    pub fn map(&self) -> Vec<PageView> {
        let page = |kind| PageView { kind, bucket: Bytes::new(), count: 0 };
        let mut all = vec![page(PageKind::Free); self.meta.high_water as usize];
        (0..FIRST_PAGE).for_each(|id| all[id as usize] = page(PageKind::Meta));
        for id in self.freelist().pending_pages() {
            all[id as usize] = page(PageKind::Pending);
        }
        if self.meta.freelist != NO_FREELIST {
            self.put(self.meta.freelist, PageKind::Freelist, &Bytes::new(), &mut all);
        }
        self.walk(self.meta.root, &Bytes::new(), &mut all);
        all
    }

    /// Enters a page and its overflow pages.
    fn put(&self, id: u64, kind: PageKind, bucket: &Bytes, all: &mut [PageView]) {
        let Some(header) = self.pages.get(&id).and_then(|page| Header::decode(page)) else {
            return;
        };
        let part = |kind, count| PageView { kind, bucket: bucket.clone(), count };
        let run = all.iter_mut().skip(id as usize);
        for (n, view) in run.take(header.overflow as usize + 1).enumerate() {
            *view = if n == 0 { part(kind, header.count) } else { part(PageKind::Overflow, 0) };
        }
    }

    fn walk(&self, id: u64, bucket: &Bytes, all: &mut [PageView]) {
        let Some(page) = self.pages.get(&id) else { return };
        let is_branch = Header::decode(page).is_some_and(|header| !header.is_leaf());
        self.put(id, if is_branch { PageKind::Branch } else { PageKind::Leaf }, bucket, all);
        // the leaves of a bucket have no pages below them
        if !is_branch && !bucket.is_empty() {
            return;
        }
        for item in Node::decode(page).items {
            if is_branch {
                self.walk(item.page, bucket, all);
            } else if let Some(root) = u64_at(&item.value, 0).filter(|root| *root != 0) {
                self.walk(root, &item.key, all);
            }
        }
    }

    /// Returns the bytes of a page with its overflow pages. A free page still has its old content.
    pub fn page(&self, id: u64) -> Option<&Bytes> {
        self.pages.get(&id)
    }

    /// Returns the items on a leaf or branch page.
    pub fn items(&self, id: u64) -> Vec<PageItem> {
        self.pages.get(&id).map(|page| items(page)).unwrap_or_default()
    }
}

fn inline(value: &[u8]) -> Vec<(Bytes, Bytes)> {
    let node = Node::decode(value.get(BUCKET..).unwrap_or_default());
    node.items.into_iter().map(|item| (item.key, item.value)).collect()
}

fn items(page: &[u8]) -> Vec<PageItem> {
    let node = Node::decode(page);
    let content = |item: &Item| match (node.is_leaf, item.flags) {
        (false, _) => ItemContent::Page(item.page),
        (true, IS_BUCKET) => match u64_at(&item.value, 0).unwrap_or(0) {
            0 => ItemContent::Inline(inline(&item.value)),
            root => ItemContent::Bucket(root),
        },
        (true, _) => ItemContent::Value(item.value.clone()),
    };
    let item = |item| PageItem { content: content(item), key: item.key.clone() };
    node.items.iter().map(item).collect()
}

/// Returns the items on a page of a file, also if no tree has that page. `read` returns the bytes
/// between two offsets. Anything but a leaf or a branch has none.
pub fn items_in_file(read: impl Fn(u64, u64) -> Vec<u8>, id: u64) -> Vec<PageItem> {
    let offset = |page: u64| page.saturating_mul(PAGE_SIZE as u64);
    let header = Header::decode(&read(offset(id), offset(id.saturating_add(1))));
    match header.filter(|it| it.id == id && [LEAF_PAGE, BRANCH_PAGE].contains(&it.flags)) {
        Some(header) => items(&read(offset(id), offset(id + 1 + u64::from(header.overflow)))),
        None => Vec::new(),
    }
}

/// Reads the two meta pages at the start of a file, as far as they are valid. `head` has the first bytes of the file.
pub fn metas(head: &[u8]) -> [Option<MetaPage>; 2] {
    [0, PAGE_SIZE].map(|at| {
        let meta = Meta::decode(head.get(at..)?).ok()?;
        Some(MetaPage { txid: meta.txid, root: meta.root, pages: meta.high_water })
    })
}
