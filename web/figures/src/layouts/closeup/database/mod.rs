//! The database's close-up: the two trees of a commit, then the file beside its quota, and the buckets.

mod buckets;
mod file;
mod trees;

use super::{CloseUp, CloseUpBuilder, PartSource};
use crate::{
    read::{
        closeup::pages::{CrashState, Database},
        disks::Disks,
    },
    text::{Words, size},
};
use engine::{base::Index, etcd::server::Request, lab::lesson::CloseUpLayer};

/// A quota that is more than this many times the file's size isn't worth a word.
const FAR_QUOTA: u64 = 8;

pub(super) fn draw(source: &PartSource, disks: &mut Disks) -> CloseUp {
    let (text, choice) = (&source.words.closeup, source.choice);
    let Some(db) = &Database::read(source.machine, choice) else {
        return source.draw_empty(text.no_database.into(), "", text.no_rows);
    };
    let quota =
        source.timeline.world().quota_at(source.machine.id, source.timeline.cursor()).bytes();
    let near = quota.filter(|quota| quota / FAR_QUOTA <= db.size);

    // the trees don't show what these are about
    let is_about_size =
        matches!(source.read.your_request(), Some(Request::Compact(_) | Request::Defragment(_)))
            || near.is_some()
            || source.read.omitted.details && quota.is_some_and(file::is_in_reach);
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other layer belongs to another part")]
    let layer = match choice.layer {
        layer @ (CloseUpLayer::Tree | CloseUpLayer::File | CloseUpLayer::Buckets) => layer,
        _ if is_about_size => CloseUpLayer::File,
        _ => CloseUpLayer::Tree,
    };
    let close_up = if layer == CloseUpLayer::File {
        file::draw(source, db, near.or(quota.filter(|it| file::is_in_reach(*it))))
    } else if layer == CloseUpLayer::Buckets {
        buckets::draw(source, db, disks)
    } else {
        trees::draw(source, db, disks)
    };

    let answer = match (db.state, quota) {
        (_, Some(quota)) if db.size > quota => text.over_quota(&size(db.size)),
        _ if db.pending > 0 => text.not_in_file(db.pending),
        (CrashState::Pages { txid, .. } | CrashState::Meta { txid }, _) => text.writing(txid),
        _ if layer == CloseUpLayer::Tree && !db.copied.is_empty() => {
            text.copied_pages(db.copied.len())
        }
        _ => text.in_use(&size(db.in_use), &size(db.size)),
    };
    let is_about_quota = layer == CloseUpLayer::File && matches!(db.state, CrashState::Safe);
    let more =
        if is_about_quota { text.quota_hint.into() } else { after_a_crash(source.words, db.state) };
    CloseUp { answer, more, ..close_up }
}

fn links(out: &mut CloseUpBuilder, open: CloseUpLayer) {
    use CloseUpLayer::{Buckets, File, Tree};
    let text = &out.words.closeup;
    out.links(open, &[(Tree, text.b_tree), (File, text.file), (Buckets, text.buckets)]);
}

/// Says what would be left after a crash now.
pub fn after_a_crash(words: Words, state: CrashState) -> String {
    let text = &words.closeup;
    let entries =
        |from: Index, to| if from >= to { words.inside.entry(to) } else { text.entries(from, to) };
    match state {
        CrashState::Safe => text.copies.into(),
        CrashState::Behind { from, to } => text.behind(&entries(from, to)),
        CrashState::Pages { txid, from, to } => text.writing_pages(txid, &entries(from, to)),
        CrashState::Meta { txid } => text.writing_meta(txid),
        CrashState::Defrag { size: new } => text.defrag(&size(new)),
        CrashState::Down { consistent } => text.database_down(consistent + 1),
    }
}
