//! The write-ahead log (WAL): the promises of a member, which it can still read after a crash.
//!
//! A raft member may answer "I have your entry" or "you have my vote" only if it will still know that after a
//! crash. So before it answers, it appends the promise to a file and waits until the disk reports that the
//! write is safe. The file is only ever appended to. Nothing in it changes. If raft replaces an entry later,
//! the new entry simply follows the old one, and the reader uses the later one.
//!
//! The file is a sequence of records. Each record has a length, a type, a checksum and data. The data is an
//! entry, a hard state (term, vote, commit), the position of a snapshot, or the IDs of the member and its
//! cluster. The checksums form a chain: each of them covers the data of its record and all data before it. So
//! a record that was lost, swapped or taken from another log is noticed, even if the record itself is intact.
//! The chain doesn't cover the type and the length, nor the padding that makes every record start at a
//! multiple of eight.
//!
//! If the power fails during a write, the file ends in the middle of a record. That does no harm. An
//! incomplete record was never synced, and what wasn't synced wasn't promised. So the reader cuts it off
//! ([`open()`]) and continues. It's different if a record in the middle doesn't fit the chain. The records
//! after it *were* promised, but they can't be trusted any more, so the process refuses to start. The
//! difficult part is to tell the two cases apart. etcd considers a record incomplete if the file ends inside
//! it, or if one of its sectors is all zeros.
//!
//! When a segment has reached 64 MB, the next one starts. Old segments can then be deleted once a snapshot
//! has replaced them. The file of the next segment is reserved ahead and filled with zeros. Later writes
//! don't change its length, so an fsync has less to do, and a full disk is noticed early. That's also why a
//! record with the length 0 marks the end.
//!
//! [`Wal`] appends. It only emits [`DiskOp`](crate::base::DiskOp)s and doesn't touch a disk itself.
//! [`open()`] reads a whole folder. [`inspect()`] shows the bytes of a file with their meaning. Everything
//! follows `server/wal` in etcd 3.5, byte for byte.

pub mod error;
pub mod inspect;
pub mod open;
pub mod record;
mod rewrite;
pub mod segment;
pub(crate) mod trace;
pub(crate) mod writer;

pub use error::{OpenError, ReadStage, WalError};
pub use inspect::{FieldSpan, Position, RecordView, Records, inspect};
pub use open::{ReadAll, Repair, discover, open};
pub use record::{Decoded, Metadata, Record, RecordType, Snapshot};
pub(crate) use rewrite::rewrite;
pub use segment::{DIR, Segment};
pub(crate) use segment::{Decoder, written};
pub use trace::{SLOW_SYNC, Trace};
pub use writer::{Held, Wal};

#[cfg(test)]
mod tests;
