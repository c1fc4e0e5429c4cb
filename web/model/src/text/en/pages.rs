//! The close-up of the database and its pages.

use crate::present::pictures::closeup::pages::MetaState;
use engine::{base::Index, etcd::bolt::PageKind};
use figures::words;

words! {
    /// The Pages panel.
    pub struct PagesWords {
        none: "There’s no intact database on this disk.";
        pages(pages: u64): { 1 => "{pages} page of 4 KiB", _ => "{pages} pages of 4 KiB" };
        in_use: "in use";
        file: "file";
        quota: "quota";
        quota_hint: "The quota counts the size of the file, not the part in use. A compaction frees pages, but \
            only a defragmentation makes the file smaller. Beyond the quota, etcd raises the NOSPACE \
            alarm and refuses every put, while deletes still work.";
        kinds(PageKind): {
            Meta => "meta",
            Freelist => "free list",
            Branch => "branch",
            Leaf => "leaf",
            Overflow => "overflow",
            Pending => "replaced",
            Free => "free",
        };
        /// What each kind of page is for, in the legend.
        kinds_hint(PageKind): {
            Meta => "points to the root of the tree",
            Freelist => "lists the free pages",
            Branch => "points to the pages below it",
            Leaf => "has rows",
            Overflow => "continues the page before it",
            Pending => "part of the previous tree",
            Free => "the next transaction can use it",
        };
        meta_state(MetaState): {
            Counts => "this tree is the database",
            Writing => "being written, and next to be the database",
            Older => "the previous tree, overwritten next",
        };
        entry(index: Index): "entry {index}";
        entries(from: Index, to: Index): "entries {from} to {to}";
        behind(entries: &str): "Applied, but not completely in the file yet: {entries}. After a crash now, the \
            log would bring that back.";
        writing_pages(txid: u64, entries: &str): "Transaction {txid} is writing new pages beside those in use. \
            A crash now would leave the old tree, and the log would bring back {entries}.";
        writing_meta(txid: u64): "The pages of transaction {txid} are on disk. Now a meta page makes them the \
            database. A crash would leave the old tree or the new one, never half of one.";
        defrag(size: &str): "All rows are being copied to a new file of {size}. The member applies no entries \
            until that file replaces this one. A crash now would leave this one.";
        down(next: Index): "The process is down. When it starts, it finds this tree and continues in the log \
            at entry {next}.";
        deleted: "deleted";
        bucket: "bucket";
        row: "row";
        value: "value";
        kind: "page";
        count: "entries";
        number: "no.";
        state: "state";
        leads_to(page: u64): "page {page}";
        bytes: "The first bytes of the page";
        meta(page: usize, txid: u64, root: u64, state: &str): "Meta page {page}, transaction {txid}, root at page {root}: {state}.";
    }
}
