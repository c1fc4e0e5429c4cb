//! The WAL panel.

use crate::{present::wal::RecordKind, text::Span, words};
use engine::base::{Index, Term};

words! {
    later:
    /// The WAL panel.
    pub struct WalWords {
        empty: "Nothing is written yet.";
        segment: "Write-ahead log";
        size(bytes: u64, records: usize): "{bytes} bytes, {records} records";
        size_open(bytes: u64, room: u64, records: usize): "{bytes} of {room} bytes written, \
            {records} records";
        /// The list of segments. Each one is named by its number and its first entry.
        segments: "Segments";
        segment_short(seq: u64, index: Index): "{seq}: from e{index}";
        segment_title(file: &str, bytes: u64): "{file}, {bytes} bytes written";
        segment_released(file: &str): "{file}: a snapshot covers its entries, so it’s no longer needed. Only \
            the five newest files are kept.";
        room(bytes: u64): "{bytes} zeros";
        room_title: "Space that was reserved ahead. Writing into it doesn’t change the file’s length, so an \
            fsync has less to do. Segments are small here, so you can see one fill up. In etcd, a segment has \
            64 MB.";
        ahead_title: "The file for the next segment already exists.";
        window(from: usize, to: usize, total: usize): "records {from}–{to} of {total}";
        all_safe: "Everything written is synced. A crash now would lose nothing.";
        syncing(bytes: u64): "An fsync is running. A crash now would lose the last {bytes} bytes.";
        not_synced(bytes: u64): "The last {bytes} bytes aren’t synced, so a crash now would lose them. That’s \
            fine, because the member hasn’t confirmed any entry, term or vote in there.";
        start(at: &str): "Its last start, at {at}";
        start_new: "The disk was empty, so it started with a new log and a new database.";
        start_broken(path: &str): "{path} can’t be read. It’s set aside, and the member looks for an older one.";
        start_snapshot(index: Index, term: Term): "The newest snapshot covers all entries up to {index}, term {term}.";
        start_repaired(dropped: u64, offset: u64): "The log ends in the middle of a record, so {dropped} bytes \
            from {offset} on are cut off. The member had never confirmed them.";
        start_log(entries: u64, last: Index, commit: Index): "The log has {entries} more entries, up to \
            {last}. The member knows that entries up to {commit} are committed.";
        start_log_empty: "The log has no other entries.";
        start_alone(removed: u64): "--force-new-cluster: {removed} other members were removed.";
        start_database(consistent: Index): "The database has everything up to entry {consistent}, so no entry \
            is applied again.";
        start_again(consistent: Index, first: Index, last: Index): "The database has everything up to entry \
            {consistent}. Entries {first} to {last} are applied again.";
        start_serves(after: Span): "It took {after} to find a leader and register. Then it served clients. \
            Reading the disk takes no time here.";
        safe: "kept";
        lost: "lost";
        record(kind: &str, offset: u64, len: u64, state: &str, content: &str):
            "{kind} at offset {offset}, {len} bytes, {state} if it crashes now: {content}";
        line: "fsync line: a crash loses everything to the right of it";
        kinds(RecordKind): {
            Metadata => "metadata",
            Entry => "entry",
            State => "hard state",
            Crc => "crc",
            Snapshot => "snapshot",
            Damaged => "damaged",
        };
        /// A record's kind in at most five letters.
        kinds_short(RecordKind): {
            Metadata => "meta",
            Entry => "entry",
            State => "state",
            Crc => "crc",
            Snapshot => "snap",
            Damaged => "✕",
        };
        /// An entry, named by its index and just as short.
        entry_short(index: Index): "e{index}";
        crc: "crc";
        offset: "offset";
        kind: "record";
        content: "content";
        on_crash: "in a crash";
        dump: "The entries as etcd-dump-logs prints them, with their request IDs";
        copy: "copy";
        copy_title: "Copy the entries of all segments as this text";
        open_hint: "Choose a record to see its bytes.";
        opened(number: usize, offset: u64, len: usize): "Record {number}: offset {offset}, {len} \
            bytes";
        fields: "Fields";
        bytes: "Bytes";
        more_bytes(more: usize): { 1 => "and {more} more byte", _ => "and {more} more bytes" };
        byte_count(n: u64): { 1 => "{n} byte", _ => "{n} bytes" };
        chain(before: &str, after: &str): "Checksum chain: the CRC-32C was {before}. With this record’s data it’s {after}.";
        chain_kept(after: &str): "Checksum chain: this record adds no data, so it’s still {after}.";
    }
}
