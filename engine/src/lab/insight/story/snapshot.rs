//! The stories of a segment that fills, of a snapshot with all that it frees, and of a snapshot that is sent to a follower.

use super::{
    Kind, apply,
    teller::{Teller, find},
};
use crate::{
    base::{Index, NodeId},
    etcd::server::{EtcdServer, Trace, trace::Snapshot},
    sim::MomentId,
};

/// Tells of the segment that is cut at the story's first moment.
pub(super) fn segment(teller: &mut Teller<'_>) -> Option<()> {
    let (me, moment) = (teller.story.member, teller.story.id);
    let server = teller.server_at(moment)?;
    let [.., full, next] = server.wal().segments() else { return None };
    (teller.story.focus.segment, teller.story.focus.index) = (Some(full.seq), Some(next.index - 1));
    let words = [
        text!("A segment fills"),
        text!("Each write makes the last segment fuller."),
        text!(
            "The WAL is a series of files called segments. In this run, one holds {} bytes, so you can watch it fill. In etcd it's 64 MB.",
            server.wal().segment_bytes()
        ),
    ];
    teller.step(moment - 1, Kind::Filling, words);
    let words = [
        text!("It's full"),
        text!("This write fills the segment."),
        text!(
            "It ends with entry {}. {} closes it during the write, and never changes it again.",
            next.index - 1,
            me
        ),
    ];
    teller.step(moment, Kind::Cut, words);
    let words = [
        text!("A new segment starts"),
        text!("Entry {} will go into a new segment.", next.index),
        text!(
            "The file was allocated in advance. Its name is its number and its first index, in hex: {}.",
            format!("`0…{:02x}-0…{:02x}.wal`", next.seq, next.index)
        ),
    ];
    teller.step(moment, Kind::NextSegment, words);
    teller.story.over = true;
    Some(())
}

/// Tells of the snapshot that is begun at the story's first moment.
pub(super) fn take(teller: &mut Teller<'_>, index: Index, count: u64) {
    let (me, moment) = (teller.story.member, teller.story.id);
    (teller.story.focus.index, teller.story.over) = (Some(index), true);
    let words = [
        text!("A snapshot is due"),
        text!("At entry {}, a snapshot is due.", index),
        text!(
            "The log can't grow forever. In this run, a member takes a snapshot after more than {} entries.",
            count
        ),
    ];
    teller.step(moment, Kind::SnapshotDue, words);
    let Some(written) = apply::batch_written(teller, moment, index) else { return };
    let words = [
        text!("The batch is written"),
        text!("First, the database file gets everything up to entry {}.", index),
        text!(
            "After the snapshot, those entries will never be applied again. So their changes must be on disk."
        ),
    ];
    teller.step(written, Kind::Flushed, words);
    let taken = find!(teller.since(written), Trace::Snapshot(Snapshot::SnapshotTaken { index: at }) if at == index => ());
    teller.story.over = taken.is_some();
    let Some((taken, ())) = taken else { return };
    let words = [
        text!("A snapshot at entry {}", index),
        text!("The snapshot is a small file."),
        text!(
            "It holds the index, the term and the members. Your keys aren't in it, because the database has them."
        ),
    ];
    teller.step(taken, Kind::SnapshotSaved, words);
    segments_go(teller, taken);
    let cut = find!(teller.during(taken), Trace::Snapshot(Snapshot::RaftLogCompacted { index, .. }) => index);
    if let Some((_, cut)) = cut {
        let words = [
            text!("The log is cut at {}", cut),
            text!("{} drops the entries up to {} from memory.", me, cut),
            text!(
                "It keeps the last {} for slow followers; etcd keeps 5,000. A follower that's further behind gets the whole database.",
                index - cut
            ),
        ];
        teller.step(taken, Kind::LogCut, words);
    }
}

/// Adds the steps of the segments that a snapshot releases and deletes.
fn segments_go(teller: &mut Teller<'_>, taken: MomentId) -> Option<()> {
    let first = |server: EtcdServer| {
        let segments = server.wal().segments();
        Some((segments.first()?.seq, segments.iter().find(|it| it.locked)?.seq))
    };
    let (oldest, needed) = first(teller.server_at(taken - 1)?)?;
    let (oldest_now, needed_now) = first(teller.server_at(taken)?)?;
    if needed_now > needed {
        teller.story.focus.segment = Some(needed_now - 1);
        let words = [
            text!("A segment is released"),
            text!("{} no longer needs the older segments.", teller.story.member),
            text!(
                "A restart now begins at the snapshot. A released segment is still full: only its lock is gone."
            ),
        ];
        teller.step(taken, Kind::Released, words);
    }
    if oldest_now > oldest {
        teller.story.focus.segment = Some(oldest);
        let words = [
            text!("A segment is deleted"),
            text!("The oldest released segment is deleted."),
            text!(
                "That only happens while there are more than five. etcd checks every 30 s; here it's done with the snapshot."
            ),
        ];
        teller.step(taken, Kind::Purged, words);
    }
    Some(())
}

/// Tells of a snapshot that the leader begins to send. The story plays in the follower.
pub(super) fn send(teller: &mut Teller<'_>, to: NodeId, index: Index) -> Option<()> {
    let (leader, moment) = (teller.story.member, teller.story.id);
    let me = teller.timeline.world().machine_of(to)?;
    teller.story.member = me;
    let last = teller.server_at(moment)?.raft().raft.raft_log.last_index();
    teller.story.focus.index = Some(last);
    let words = [
        text!("{} is too far behind", me),
        text!("{} needs entry {}, but the leader no longer has it.", me, last + 1),
        text!(
            "{} has cut its log since. So it can't send entries, and sends a snapshot instead.",
            leader
        ),
    ];
    teller.step(moment, Kind::Needed, words);
    let stored = find!(teller.since(moment), Trace::Snapshot(Snapshot::SnapshotStored { index: at, .. }) if at == index => ());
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
    teller.step(stored, Kind::Sent, words);
    let applied = find!(teller.since(stored), Trace::Snapshot(Snapshot::SnapshotApplied { index: at, revision, .. }) if at == index => revision);
    if let Some((applied, revision)) = applied {
        let words = [
            text!("It replaces the store"),
            text!("{}'s store jumps to revision {}.", me, revision),
            text!(
                "The new file replaces the old one, and the key index is rebuilt from it. {} never sees the entries in between.",
                me
            ),
        ];
        teller.step(applied, Kind::Installed, words);
        teller.story.over = true;
    }
    Some(())
}
