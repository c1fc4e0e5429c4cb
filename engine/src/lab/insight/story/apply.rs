//! The steps in which a committed entry changes the store, the leases and the database.

use super::{
    Kind,
    builder::{Builder, KEYS, find, short},
    lease,
};
use crate::{
    base::{Bytes, Index, Peer, Text, ToText},
    etcd::{
        mvcc,
        server::{
            Compare, Request, Trace,
            trace::{Apply, Database, Watch},
        },
    },
    sim::MomentId,
};

/// What one entry did to one key.
struct Change<'a> {
    key: &'a Bytes,
    revision: i64,
    /// The key's new version, or `None` for a tombstone.
    version: Option<i64>,
}

/// Adds everything that follows from applying an entry, down to the database.
pub(super) fn add_steps(builder: &mut Builder<'_>, moment: MomentId, index: Index) {
    builder.story.focus.index = Some(index);
    let decisions = of_entry(builder, moment, index);
    let changes = store(builder, moment, index, &decisions);
    let is_stored = lease::applied(builder, moment, &decisions) || changes;
    if compaction(builder, moment, &decisions) {
        return;
    }
    let failed = |what: &&Trace| pick!(what, Trace::Apply(Apply::ApplyFailed { error, .. }) => error.to_text());
    if let Some(error) = decisions.iter().find_map(failed).filter(|_| !is_stored) {
        let headline = text!("Your request fails at {}.", builder.story.member);
        builder.step(moment, Kind::Refused, [text!("It fails"), headline, error]);
        return;
    }
    if !is_stored {
        let title = text!("Applied, with no revision");
        let headline = text!("Entry {} is applied, but changes no key.", index);
        let text = text!("Only a change to a key makes a new revision.");
        builder.step(moment, Kind::Unchanged, [title, headline, text]);
        return;
    }
    notified(builder, moment, &decisions);
    let Some(written) = batch_written(builder, moment, index) else { return };
    let text = match builder.has(Kind::Revoked) {
        true => text!("The lease's row is deleted too, so this batch doesn't wait for its 100 ms."),
        false if builder.has(Kind::Deleted) => {
            text!("A tombstone is a row too. The old values stay until a compaction removes them.")
        }
        false => text!(
            "That happens every 100 ms, in one BoltDB transaction for all changes since the last one."
        ),
    };
    let headline = text!("The batch goes into the database file.");
    builder.step(written, Kind::Batch, [text!("The batch is written"), headline, text]);
}

/// Returns the moment at which the database file has an entry. Until then, the story isn't over.
pub(super) fn batch_written(
    builder: &mut Builder<'_>,
    from: MomentId,
    entry: Index,
) -> Option<MomentId> {
    let written = find!(builder.since(from), Trace::Database(Database::BatchCommitted { index, .. }) if index >= entry => ());
    builder.story.over &= written.is_some();
    written.map(|(moment, ())| moment)
}

/// Returns the member's decisions from applying this entry up to the next one.
pub(super) fn of_entry<'a>(
    builder: &Builder<'a>,
    moment: MomentId,
    entry: Index,
) -> Vec<&'a Trace> {
    let applied = |what: &Trace| pick!(*what, Trace::Apply(Apply::Applied { index, .. }) => index);
    let all = builder.during(moment).map(|(_, what)| what);
    let all = all.skip_while(|what| applied(what) != Some(entry));
    all.take_while(|what| applied(what).is_none_or(|index| index == entry)).collect()
}

/// Adds the steps of the keys that change. Returns false if there are none.
pub(super) fn store(
    builder: &mut Builder<'_>,
    moment: MomentId,
    index: Index,
    decisions: &[&Trace],
) -> bool {
    let mut changes = Vec::new();
    for what in decisions {
        match what {
            Trace::Apply(Apply::TxnDecided { failed, compares }) if *compares > 0 => {
                compared(builder, moment, failed.as_deref().map(|(compare, _)| compare));
            }
            Trace::Mvcc(mvcc::Trace::KeyPut { key, revision, version, .. }) => {
                changes.push(Change { key, revision: revision.main, version: Some(*version) });
            }
            Trace::Mvcc(mvcc::Trace::Tombstoned { key, revision, .. }) => {
                changes.push(Change { key, revision: revision.main, version: None });
            }
            _ => {}
        }
    }
    let Some(&Change { revision, .. }) = changes.first() else { return false };
    let (count, focus) = (changes.len(), &mut builder.story.focus);
    (focus.revision, focus.changes) = (Some(revision), count as i64);
    focus.keys = changes.iter().take(KEYS).map(|change| change.key.clone()).collect();
    let (headline, text) = match count {
        1 => (
            text!("Entry {} becomes revision {}.", index, revision),
            text!(
                "A revision is a version of the whole store. It only counts changes to keys, while the index counts every entry."
            ),
        ),
        _ => (
            text!("{} changes share revision {}.", count, revision),
            text!(
                "They're numbered {}.0 to {}.{}: main revision, then sub revision. Readers see all of them or none.",
                revision,
                revision,
                count - 1
            ),
        ),
    };
    let title = text!("{} becomes revision {}", index, revision);
    builder.step(moment, Kind::Applied, [title, headline, text]).revision = Some(revision);
    let kind =
        if changes.iter().any(|it| it.version.is_some()) { Kind::Put } else { Kind::Deleted };
    builder.step(moment, kind, indexed(&changes, kind)).revision = Some(revision);
    true
}

fn compared(builder: &mut Builder<'_>, moment: MomentId, failed: Option<&Compare>) {
    let first = pick!(&builder.story.focus.request, Some(Request::Txn(txn)) => txn.compare.first());
    let shown = |compare: &Compare| format!("`{compare}`");
    let title = match (failed.map(shown), first.flatten().map(shown)) {
        (Some(compare), _) if compare.len() <= COMPARE => text!("{} is false", compare),
        (None, Some(compare)) if compare.len() <= COMPARE => text!("{} is true", compare),
        _ => text!("The comparisons"),
    };
    let headline = match failed.is_none() {
        true => text!("The comparisons are true, so the first branch runs."),
        false => text!("A comparison is false, so the second branch runs."),
    };
    let text = text!(
        "Every member decides that by itself, when it applies the entry. Nothing can come in between."
    );
    builder.step(moment, Kind::Compared, [title, headline, text]);
}

/// Returns the words for what the key index and the batch get.
fn indexed(changes: &[Change<'_>], kind: Kind) -> [Text; 3] {
    let Change { key, revision, version } = changes[0];
    let (key, count) = (short(key), changes.len());
    let ends = text!(
        "A tombstone ends a generation: a key's life from its first put to its delete. You can still read the old values."
    );
    let (headline, text) = match (count, kind, version) {
        (1, _, None) => (text!("{} gets a tombstone.", key), ends),
        (_, Kind::Deleted, _) => (text!("{} keys get a tombstone.", count), ends),
        (1, _, Some(1)) => (
            text!("{} begins a generation at revision {}.", key, revision),
            text!(
                "A generation is a key's life from its first put to its delete. The key index only notes the revision; the value goes into the batch."
            ),
        ),
        (1, ..) => (
            text!("The key index notes that {} changed at {}.", key, revision),
            text!(
                "The value goes into the batch, under that revision. Nothing is overwritten, so you can still read the old value."
            ),
        ),
        _ => (
            text!("The key index notes each change."),
            text!("Each one also goes into the batch, as a row of its own under its sub revision."),
        ),
    };
    [text!("Key index and batch"), headline, text]
}

/// Adds the step in which a watcher is sent the event: the one that is followed, or else the first.
pub(super) fn notified(builder: &mut Builder<'_>, moment: MomentId, decisions: &[&Trace]) {
    let (me, wanted) = (builder.story.member, builder.story.focus.watcher);
    let watcher = decisions.iter().find_map(|what| {
        pick!(**what, Trace::Watch(Watch::EventsSent { client: Peer::Client(client), .. })
            if wanted.is_none_or(|wanted| wanted == client) => client)
    });
    let Some(client) = watcher else { return };
    builder.story.focus.watcher = Some(client);
    let title = text!("An event for c{}", client);
    let headline = text!("{} sends c{} the event.", me, client);
    let text = text!(
        "A watcher reports a key's changes to a client. This one is synced, so it gets each change as soon as it's applied."
    );
    builder.step(moment, Kind::Notified, [title, headline, text]);
}

/// Adds the steps of a compaction. Returns false if the entry isn't one.
fn compaction(builder: &mut Builder<'_>, moment: MomentId, decisions: &[&Trace]) -> bool {
    let line = |what: &&Trace| pick!(**what, Trace::Mvcc(mvcc::Trace::CompactionScheduled { revision, .. }) => revision);
    let Some(line) = decisions.iter().find_map(line) else { return false };
    builder.story.focus.revision = Some(line);
    let title = text!("No reads before {}", line);
    let headline = text!("Revisions before {} can't be read any more.", line);
    let text = text!("No key changes, so there's no new revision. What's left is cleaning up.");
    builder.step(moment, Kind::Line, [title, headline, text]);
    let title = text!("The key index is trimmed");
    let headline = text!("The key index forgets what no read can reach.");
    let text = text!(
        "Generations that ended before {} go. Each living key keeps the value that it had at {}, however old, and all later ones.",
        line,
        line
    );
    builder.step(moment, Kind::Trimmed, [title, headline, text]);
    let finished = find!(builder.since(moment), Trace::Mvcc(mvcc::Trace::CompactionFinished { revision, deleted, .. }) if revision == line => deleted);
    builder.story.over &= finished.is_some();
    let Some((finished, deleted)) = finished else { return true };
    let title = text!("Rows are deleted");
    let headline = text!("The old rows are deleted: {} in all.", deleted);
    let text = text!(
        "A row stays only if the key index still knows its revision. The log and the WAL aren't touched."
    );
    builder.step(finished, Kind::Swept, [title, headline, text]);
    let txid = builder.during(finished).filter_map(|(_, what)| pick!(*what, Trace::Database(Database::BatchCommitting { txid, .. }) => txid)).last();
    let written = find!(builder.since(finished), Trace::Database(Database::BatchCommitted { txid: done, .. }) if Some(done) >= txid => ());
    builder.story.over &= written.is_some();
    if let Some((written, ())) = written {
        let title = text!("The file doesn't shrink");
        let headline = text!("The file doesn't get smaller.");
        let text = text!(
            "BoltDB keeps free pages and uses them for later writes. Only `defrag` gives them back."
        );
        builder.step(written, Kind::Pages, [title, headline, text]);
    }
    true
}

/// The longest comparison that fits into a title.
const COMPARE: usize = 32;
