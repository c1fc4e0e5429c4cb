//! Traces of writing to the database. The `Display` texts are our own, because etcd doesn't log these steps.

use crate::base::{Index, Time, decisions};

decisions! {
    /// One step of a database transaction or a defragmentation.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Database {
        /// The changes since the last commit become one transaction, and its pages are being written.
        BatchCommitting { txid: u64, changes: u64, pages: u64, index: Index } =
            text!("committing database transaction {}: changes {}, new pages {}, up to entry {}", txid, changes, pages, index),
        /// The pages are safe, and the meta page that leads to them is being written.
        MetaWriting { txid: u64, meta: u64 } = text!("pages of transaction {} are safe, writing meta page {}", txid, meta),
        /// The transaction is complete. After a crash, the database has everything up to entry `index`.
        BatchCommitted { txid: u64, index: Index, took: Time, sizes: (u64, u64) } =
            text!("committed database transaction {}: it has everything up to entry {}", txid, index),
        /// All rows are being copied to a new file. The member pauses until that file has replaced the old one.
        DefragStarted { size: u64, in_use: u64 } = text!("defragmenting: {} bytes, {} in use", size, in_use),
        /// A read is waiting for the new file.
        ReadStalled = text!("a read is waiting for the defragmentation"),
        /// The new file has replaced the database. `before` is the old file's size, and how much of it was in use.
        DefragFinished { before: (u64, u64), size: u64, in_use: u64, took: Time } =
            text!("finished defragmenting: {} bytes, {} before, took {}", size, before.0, took),
        /// The disk has no room for the new file, so the old one stays.
        DefragFailed = text!("there's no room for a smaller file"),
        /// A client gets a copy of the database.
        CopySent { bytes: u64 } = text!("sending database snapshot to client: {} bytes", bytes),
    }
}
