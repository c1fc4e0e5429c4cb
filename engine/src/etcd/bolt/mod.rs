//! etcd's database file, after `bbolt` (file format version 2): a B+ tree of pages.
//!
//! The file consists of pages of 4096 bytes. The first two are *meta pages*. Each has the place of the tree's root, and a
//! checksum. Writers change the two in turn, and the newer one that is valid counts. So a crash in the middle of a write does no
//! harm: the old meta page still leads to the old tree, because pages in use are never overwritten.
//!
//! The other pages form trees. A *leaf page* has keys with their values, in order. A *branch page* has the first key of each page
//! below it. Data that is too long for one page continues on the pages right after it. A *bucket* is a tree of its own, stored as
//! a value in the root tree. That value has the number of the bucket's root page or, if the bucket is very small, the whole leaf
//! page (an *inline* bucket).
//!
//! A [`Db`] is such a file that can be changed. A transaction copies the pages that it changes, and the old pages become free
//! when no reader uses them any more. [`read()`] trusts nothing in a file and checks every page. Buckets inside buckets, which
//! etcd doesn't use, are refused.

pub(crate) mod db;
pub mod error;
pub(crate) mod freelist;
pub(crate) mod map;
mod node;
mod page;
pub mod read;
mod room;
mod space;
mod tree;

pub use db::{Db, FULL, Tx, Written, write};
pub use error::Error;
pub use freelist::Freelist;
pub use map::{ItemContent, MetaPage, PageItem, PageKind, PageView, items_in_file, metas};
pub use read::{File, is_database, read};

#[cfg(test)]
mod live_tests;
#[cfg(test)]
mod tests;
