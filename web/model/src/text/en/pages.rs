//! The close-up of the database and its pages.

use engine::etcd::bolt::PageKind;
use figures::read::closeup::pages::MetaState;
use figures::words;

words! {
    /// The Pages panel.
    pub struct PagesWords {
        pages(pages: u64): { 1 => "{pages} page of 4 KiB", _ => "{pages} pages of 4 KiB" };
        in_use: "in use";
        file: "file";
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
        deleted: "deleted";
        bucket: "bucket";
        row: "row";
        value: "value";
        kind: "page";
        count: "entries";
        number: "no.";
        state: "state";
        bytes: "The first bytes of the page";
        meta(page: usize, txid: u64, root: u64, state: &str): "Meta page {page}, transaction {txid}, root at page {root}: {state}.";
    }
}
