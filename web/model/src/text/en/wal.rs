//! The close-up of the WAL.

use engine::base::{Index, Term};
use figures::{text::Span, words};

words! {
    /// The WAL panel.
    pub struct WalWords {
        start(at: &str): "Its last start, at {at}";
        start_new: "The disk was empty, so it started with a new log and a new database.";
        start_broken(path: &str): "{path} can’t be read. It’s set aside, and the member looks for an older one.";
        start_snapshot(index: Index, term: Term): "The newest snapshot covers all entries up to {index}, term {term}.";
        start_repaired(dropped: u64, offset: u64): {
            1 => "The log ends in the middle of a record, so {dropped} byte from {offset} on is \
                cut off. The member had never confirmed it.",
            _ => "The log ends in the middle of a record, so {dropped} bytes from {offset} on \
                are cut off. The member had never confirmed them.",
        };
        start_log(entries: u64, last: Index, commit: Index): {
            1 => "The log has {entries} more entry, up to {last}. The member knows that entries \
                up to {commit} are committed.",
            _ => "The log has {entries} more entries, up to {last}. The member knows that \
                entries up to {commit} are committed.",
        };
        start_log_empty: "The log has no other entries.";
        start_alone(removed: u64): {
            1 => "--force-new-cluster: {removed} other member was removed.",
            _ => "--force-new-cluster: {removed} other members were removed.",
        };
        start_again(consistent: Index, first: Index, last: Index): "The database has everything up to entry \
            {consistent}. Entries {first} to {last} are applied again.";
        start_serves(after: Span): "It took {after} to find a leader and register. Then it served clients. \
            Reading the disk takes no time here.";
        safe: "kept";
        lost: "lost";
        crc: "crc";
        offset: "offset";
        kind: "record";
        content: "content";
        on_crash: "in a crash";
        dump: "The entries as etcd-dump-logs prints them, with their request IDs";
        copy: "copy";
        copy_title: "Copy the entries of all segments as this text";
        opened(number: usize, offset: u64, len: usize): "Record {number}: offset {offset}, {len} \
            bytes";
        fields: "Fields";
        chain(before: &str, after: &str): "Checksum chain: the CRC-32C was {before}. With this record’s data it’s {after}.";
        chain_kept(after: &str): "Checksum chain: this record adds no data, so it’s still {after}.";
        file_has(records: usize, file: &str, bytes: u64): {
            1 => "{file}: {bytes} bytes, {records} record",
            _ => "{file}: {bytes} bytes, {records} records",
        };
        start_database(consistent: Index): "The database has everything up to entry {consistent}. Later entries stay in the log, and \
            are applied as soon as a leader says that they’re committed.";
    }
}
