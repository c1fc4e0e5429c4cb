//! The story of a crash and the restart after it: what's lost, and how the member gets it back from its disk.

use super::{
    Kind,
    builder::{Builder, find},
};
use crate::etcd::server::{
    Trace,
    trace::{Apply, Boot},
};

pub(super) fn add_steps(builder: &mut Builder<'_>) -> Option<()> {
    let (me, moment) = (builder.story.member, builder.story.id);
    let before = builder.server_at(moment - 1)?;
    let (revision, in_file) = (before.store().revision(), before.revision_in_file());
    let index = before.index_of_revision(revision).filter(|_| revision > in_file);
    (builder.story.focus.revision, builder.story.focus.index) = (Some(revision), index);
    if index.is_some() {
        let words = [
            text!("Revision {} is only in memory", revision),
            text!("What if the power fails now?"),
            text!(
                "{} has applied revision {}, but hasn't written its batch. The database file ends at revision {}.",
                me,
                revision,
                in_file
            ),
        ];
        builder.step(moment - 1, Kind::AtRisk, words);
    }
    let words = [
        text!("Memory is gone"),
        text!("Only the disk is left."),
        text!(
            "The WAL has every entry up to {}, because the member syncs an entry before it confirms it.",
            before.stable_index()
        ),
    ];
    builder.step(moment, Kind::Crashed, words);
    let boot = find!(builder.since(moment), Trace::Boot(Boot::Restarted { commit, last, ref stored, .. }) => (commit, last, stored.consistent));
    let Some((boot, (commit, last, consistent))) = boot else { return Some(()) };
    let words = [
        text!("The log is read back"),
        text!("{} starts again, and reads its log from the WAL.", me),
        text!(
            "It finds entries up to {}, and a note that those up to {} are committed.",
            last,
            commit
        ),
    ];
    builder.step(boot, Kind::Replayed, words);
    let restored = builder.server_at(boot)?.revision_in_file();
    let words = [
        text!("The key index is rebuilt"),
        text!("It rebuilds the key index from the database."),
        text!(
            "It has to read every row, so a large database starts slowly. Entries up to {} are in there and aren't applied again.",
            consistent
        ),
    ];
    builder.step(boot, Kind::Restored, words).revision = Some(restored);
    builder.story.over = true;
    let Some(index) = index.filter(|index| *index > consistent) else { return Some(()) };
    let applied = find!(builder.since(boot), Trace::Apply(Apply::Applied { index: at, .. }) if at == index => ());
    builder.story.over = applied.is_some();
    if let Some((applied, ())) = applied {
        let words = [
            text!("Entry {} is applied again", index),
            text!("Revision {} is back.", revision),
            text!(
                "Once {} knows that entry {} is committed, it applies it again, with the same result. Nothing was lost.",
                me,
                index
            ),
        ];
        builder.step(applied, Kind::Reapplied, words);
    }
    Some(())
}
