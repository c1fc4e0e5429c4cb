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
        let title = text!("Revision {} is only in memory", revision);
        let headline = text!("What if the power fails now?");
        let text = text!(
            "{} has applied revision {}, but hasn't written its batch. The database file ends at revision {}.",
            me,
            revision,
            in_file
        );
        builder.step(moment - 1, Kind::AtRisk, [title, headline, text]);
    }
    let title = text!("Memory is gone");
    let headline = text!("Only the disk is left.");
    let text = text!(
        "The WAL has every entry up to {}, because the member syncs an entry before it confirms it.",
        before.stable_index()
    );
    builder.step(moment, Kind::Crashed, [title, headline, text]);
    let boot = find!(builder.since(moment), Trace::Boot(Boot::Restarted { commit, last, ref stored, .. }) => (commit, last, stored.consistent));
    let Some((boot, (commit, last, consistent))) = boot else { return Some(()) };
    let title = text!("The log is read back");
    let headline = text!("{} starts again, and reads its log from the WAL.", me);
    let text = text!(
        "It finds entries up to {}, and a note that those up to {} are committed.",
        last,
        commit
    );
    builder.step(boot, Kind::Replayed, [title, headline, text]);
    let restored = builder.server_at(boot)?.revision_in_file();
    let title = text!("The key index is rebuilt");
    let headline = text!("It rebuilds the key index from the database.");
    let text = text!(
        "It has to read every row, so a large database starts slowly. Entries up to {} are in there and aren't applied again.",
        consistent
    );
    builder.step(boot, Kind::Restored, [title, headline, text]).revision = Some(restored);
    builder.story.over = true;
    let Some(index) = index.filter(|index| *index > consistent) else { return Some(()) };
    let applied = find!(builder.since(boot), Trace::Apply(Apply::Applied { index: at, .. }) if at == index => ());
    builder.story.over = applied.is_some();
    if let Some((applied, ())) = applied {
        let title = text!("Entry {} is applied again", index);
        let headline = text!("Revision {} is back.", revision);
        let text = text!(
            "Once {} knows that entry {} is committed, it applies it again, with the same result. Nothing was lost.",
            me,
            index
        );
        builder.step(applied, Kind::Reapplied, [title, headline, text]);
    }
    Some(())
}
