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
    let words = [
        text!("A segment fills"),
        text!("Each write makes the last segment fuller."),
        text!(
            "The WAL is a series of files called segments. In this run, one holds {} bytes, so you can watch it fill. In etcd it's 64 MB.",
            server.wal().segment_bytes()
        ),
    ];
    builder.step(moment - 1, Kind::Filling, words);
    let words = [
        text!("It's full"),
        text!("This write fills the segment."),
        text!(
            "It ends with entry {}. {} closes it during the write, and never changes it again.",
            next.index - 1,
            me
        ),
    ];
    builder.step(moment, Kind::Cut, words);
    let words = [
        text!("A new segment starts"),
        text!("Entry {} will go into a new segment.", next.index),
        text!(
            "The file was allocated in advance. Its name is its number and its first index, in hex: {}.",
            format!("`0…{:02x}-0…{:02x}.wal`", next.seq, next.index)
        ),
    ];
    builder.step(moment, Kind::NextSegment, words);
    builder.story.over = true;
    Some(())
}

/// Adds the steps of the snapshot that is begun at the story's first moment.
pub(super) fn take(builder: &mut Builder<'_>, index: Index, count: u64) {
    let (me, moment) = (builder.story.member, builder.story.id);
    (builder.story.focus.index, builder.story.over) = (Some(index), true);
    let words = [
        text!("A snapshot is due"),
        text!("At entry {}, a snapshot is due.", index),
        text!(
            "The log can't grow forever. In this run, a member takes a snapshot after more than {} entries.",
            count
        ),
    ];
    builder.step(moment, Kind::SnapshotDue, words);
    let Some(written) = apply::batch_written(builder, moment, index) else { return };
    let words = [
        text!("The batch is written"),
        text!("First, the database file gets everything up to entry {}.", index),
        text!(
            "After the snapshot, those entries will never be applied again. So their changes must be on disk."
        ),
    ];
    builder.step(written, Kind::Flushed, words);
    let taken = find!(builder.since(written), Trace::Snapshot(Snapshot::SnapshotTaken { index: at }) if at == index => ());
    builder.story.over = taken.is_some();
    let Some((taken, ())) = taken else { return };
    let words = [
        text!("A snapshot at entry {}", index),
        text!("The snapshot is a small file."),
        text!(
            "It holds the index, the term and the members. Your keys aren't in it, because the database has them."
        ),
    ];
    builder.step(taken, Kind::SnapshotSaved, words);
    segments_go(builder, taken);
    let cut = find!(builder.during(taken), Trace::Snapshot(Snapshot::RaftLogCompacted { index, .. }) => index);
    if let Some((_, cut)) = cut {
        let words = [
            text!("The log is cut at {}", cut),
            text!("{} drops the entries up to {} from memory.", me, cut),
            text!(
                "It keeps the last {} for slow followers; etcd keeps 5,000. A follower that's further behind gets the whole database.",
                index - cut
            ),
        ];
        builder.step(taken, Kind::LogCut, words);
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
        let words = [
            text!("A segment is released"),
            text!("{} no longer needs the older segments.", builder.story.member),
            text!(
                "A restart now begins at the snapshot. A released segment is still full: only its lock is gone."
            ),
        ];
        builder.step(taken, Kind::Released, words);
    }
    if oldest_now > oldest {
        builder.story.focus.segment = Some(oldest);
        let words = [
            text!("A segment is deleted"),
            text!("The oldest released segment is deleted."),
            text!(
                "That only happens while there are more than five. etcd checks every 30 s; here it's done with the snapshot."
            ),
        ];
        builder.step(taken, Kind::Purged, words);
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
    let words = [
        text!("{} is too far behind", me),
        text!("{} needs entry {}, but the leader no longer has it.", me, last + 1),
        text!(
            "{} has cut its log since. So it can't send entries, and sends a snapshot instead.",
            leader
        ),
    ];
    builder.step(moment, Kind::Needed, words);
    let stored = find!(builder.since(moment), Trace::Snapshot(Snapshot::SnapshotStored { index: at, .. }) if at == index => ());
    let Some((stored, ())) = stored else { return Some(()) };
    let words = [
        text!("The whole database arrives"),
        text!("{} gets the leader's whole database.", me),
        text!(
            "It has everything up to entry {}. {} saves it beside its own, as a second file.",
            index,
            me
        ),
    ];
    builder.step(stored, Kind::Sent, words);
    let applied = find!(builder.since(stored), Trace::Snapshot(Snapshot::SnapshotApplied { index: at, revision, .. }) if at == index => revision);
    if let Some((applied, revision)) = applied {
        let words = [
            text!("It replaces the store"),
            text!("{}'s store jumps to revision {}.", me, revision),
            text!(
                "The new file replaces the old one, and the key index is rebuilt from it. {} never sees the entries in between.",
                me
            ),
        ];
        builder.step(applied, Kind::Installed, words);
        builder.story.over = true;
    }
    Some(())
}
