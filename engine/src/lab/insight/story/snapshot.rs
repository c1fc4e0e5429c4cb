//! The stories of a segment that fills, of a snapshot with all that it frees, and of a snapshot that is sent to a follower.

use super::{
    Kind, apply,
    builder::{Builder, find},
};
use crate::{
    base::{Index, NodeId},
    etcd::server::{EtcdServer, Trace, trace::Snapshot},
    sim::MomentId,
};

/// Adds the steps of the segment that is cut at the story's first moment.
pub(super) fn segment(builder: &mut Builder<'_>) -> Option<()> {
    let (me, moment) = (builder.story.member, builder.story.id);
    let server = builder.server_at(moment)?;
    let [.., full, next] = server.wal().segments() else { return None };
    (builder.story.focus.segment, builder.story.focus.index) =
        (Some(full.seq), Some(next.index - 1));
    let title = text!("A segment fills");
    let headline = text!("Each write makes the last segment fuller.");
    let text = text!(
        "The WAL is a series of files called segments. In this run, one holds {} bytes, so you can watch it fill. In etcd it's 64 MB.",
        server.wal().segment_bytes()
    );
    builder.step(moment - 1, Kind::Filling, [title, headline, text]);
    let title = text!("It's full");
    let headline = text!("This write fills the segment.");
    let text = text!(
        "It ends with entry {}. {} closes it during the write, and never changes it again.",
        next.index - 1,
        me
    );
    builder.step(moment, Kind::Cut, [title, headline, text]);
    let title = text!("A new segment starts");
    let headline = text!("Entry {} will go into a new segment.", next.index);
    let text = text!(
        "The file was allocated in advance. Its name is its number and its first index, in hex: {}.",
        format!("`0…{:02x}-0…{:02x}.wal`", next.seq, next.index)
    );
    builder.step(moment, Kind::NextSegment, [title, headline, text]);
    builder.story.over = true;
    Some(())
}

/// Adds the steps of the snapshot that is begun at the story's first moment.
pub(super) fn take(builder: &mut Builder<'_>, index: Index, count: u64) {
    let (me, moment) = (builder.story.member, builder.story.id);
    (builder.story.focus.index, builder.story.over) = (Some(index), true);
    let title = text!("A snapshot is due");
    let headline = text!("At entry {}, a snapshot is due.", index);
    let text = text!(
        "The log can't grow forever. In this run, a member takes a snapshot after more than \
         {} {entry|entries}.",
        count
    );
    builder.step(moment, Kind::SnapshotDue, [title, headline, text]);
    let Some(written) = apply::batch_written(builder, moment, index) else { return };
    let title = text!("The batch is written");
    let headline = text!("First, the database file gets everything up to entry {}.", index);
    let text = text!(
        "After the snapshot, those entries will never be applied again. So their changes must be on disk."
    );
    builder.step(written, Kind::Flushed, [title, headline, text]);
    let taken = find!(builder.since(written), Trace::Snapshot(Snapshot::SnapshotTaken { index: at }) if at == index => ());
    builder.story.over = taken.is_some();
    let Some((taken, ())) = taken else { return };
    let title = text!("A snapshot at entry {}", index);
    let headline = text!("The snapshot is a small file.");
    let text = text!(
        "It holds the index, the term and the members. Your keys aren't in it, because the database has them."
    );
    builder.step(taken, Kind::SnapshotSaved, [title, headline, text]);
    segments_go(builder, taken);
    let cut = find!(builder.during(taken), Trace::Snapshot(Snapshot::RaftLogCompacted { index, .. }) => index);
    if let Some((_, cut)) = cut {
        let title = text!("The log is cut at {}", cut);
        let headline = text!("{} drops the entries up to {} from memory.", me, cut);
        let text = text!(
            "It keeps the last {} for slow followers; etcd keeps 5,000. A follower that's further behind gets the whole database.",
            index - cut
        );
        builder.step(taken, Kind::LogCut, [title, headline, text]);
    }
}

/// Adds the steps of the segments that a snapshot releases and deletes.
fn segments_go(builder: &mut Builder<'_>, taken: MomentId) -> Option<()> {
    let first = |server: EtcdServer| {
        let segments = server.wal().segments();
        Some((segments.first()?.seq, segments.iter().find(|it| it.locked)?.seq))
    };
    let (oldest, needed) = first(builder.server_at(taken - 1)?)?;
    let (oldest_now, needed_now) = first(builder.server_at(taken)?)?;
    if needed_now > needed {
        builder.story.focus.segment = Some(needed_now - 1);
        let title = text!("A segment is released");
        let headline = text!("{} no longer needs the older segments.", builder.story.member);
        let text = text!(
            "A restart now begins at the snapshot. A released segment is still full: only its lock is gone."
        );
        builder.step(taken, Kind::Released, [title, headline, text]);
    }
    if oldest_now > oldest {
        builder.story.focus.segment = Some(oldest);
        let title = text!("A segment is deleted");
        let headline = match oldest_now - oldest {
            1 => text!("The oldest released segment is deleted."),
            count => text!("The {} oldest released segments are deleted.", count),
        };
        let text = text!(
            "That only happens while there are more than `--max-wals` of them, usually five. etcd checks every 30 s; here it's done with the snapshot."
        );
        builder.step(taken, Kind::Purged, [title, headline, text]);
    }
    Some(())
}

/// Adds the steps of a snapshot that the leader begins to send. The story plays in the follower.
pub(super) fn send(builder: &mut Builder<'_>, to: NodeId, index: Index) -> Option<()> {
    let (leader, moment) = (builder.story.member, builder.story.id);
    let me = builder.timeline.world().machine_of(to)?;
    builder.story.member = me;
    let last = builder.server_at(moment)?.raft().raft.raft_log.last_index();
    builder.story.focus.index = Some(last);
    let title = text!("{} is too far behind", me);
    let headline = text!("{} needs entry {}, but the leader no longer has it.", me, last + 1);
    let text = text!(
        "{} has cut its log since. So it can't send entries, and sends a snapshot instead.",
        leader
    );
    builder.step(moment, Kind::Needed, [title, headline, text]);
    let stored = find!(builder.since(moment), Trace::Snapshot(Snapshot::SnapshotStored { index: at, .. }) if at == index => ());
    let Some((stored, ())) = stored else { return Some(()) };
    let title = text!("The whole database arrives");
    let headline = text!("{} gets the leader's whole database.", me);
    let text = text!(
        "It has everything up to entry {}. {} saves it beside its own, as a second file.",
        index,
        me
    );
    builder.step(stored, Kind::Sent, [title, headline, text]);
    let applied = find!(builder.since(stored), Trace::Snapshot(Snapshot::SnapshotApplied { index: at, revision, .. }) if at == index => revision);
    if let Some((applied, revision)) = applied {
        let title = text!("It replaces the store");
        let headline = text!("{}'s store jumps to revision {}.", me, revision);
        let text = text!(
            "The new file replaces the old one, and the key index is rebuilt from it. {} never sees the entries in between.",
            me
        );
        builder.step(applied, Kind::Installed, [title, headline, text]);
        builder.story.over = true;
    }
    Some(())
}
