//! The WAL's close-up: its segments, then one segment's records, and then one record's bytes.

mod bytes;
mod records;
mod segments;

use super::{CloseUp, PartSource};
use crate::{
    options::Choice,
    read::{
        Rows,
        closeup::records::{RecordKind, Segment, SegmentView},
        disks::Disks,
    },
};
use account::Part;
use engine::{base::Names, etcd::server::EtcdServer, lab::lesson::CloseUpLayer};

/// After a load, several hard states follow the last entry.
const SEARCHED_RECORDS: usize = 8;

pub(super) fn draw(source: &PartSource, disks: &mut Disks) -> (Rows, CloseUp) {
    let (text, machine, choice) = (&source.words.closeup, source.machine, source.choice);
    let (rows, all) = (source.rows(3, (&[], &[]), disks), SegmentView::all(machine));
    let names = source.timeline.world().names();
    let is_open = matches!(choice.layer, CloseUpLayer::Records | CloseUpLayer::Bytes);
    let Some(segment) = Segment::read(machine, &all, choice.of.filter(|_| is_open), &mut disks.wal)
    else {
        return (
            rows,
            source.draw_empty(text.no_wal(machine.id), text.wal_more, text.nothing_written),
        );
    };

    let last = segment.total.saturating_sub(1);
    let is_damaged =
        segment.record(last, &names).is_some_and(|it| it.kind() == RecordKind::Damaged);
    let unsynced =
        |it: &EtcdServer| it.raft().raft.raft_log.last_index().saturating_sub(it.stable_index());
    let (answer, more) = match machine.server.as_ref().map(unsynced) {
        _ if is_damaged => (text.damaged(last, segment.view.seq), text.damaged_more),
        Some(0) if !is_open && let Some(state) = segments::state(source, &rows) => state,
        Some(0) => (text.nothing_to_lose.into(), text.wal_more),
        Some(entries) => (text.could_lose(entries), text.could_lose_more),
        None => (text.wal_stays(machine.id), text.read_back(Part::Wal)),
    };

    // only the records show a damage
    let close_up = match rows.inside.as_ref().map(|inside| &inside.wal) {
        Some(Ok(wal)) if !is_open && !is_damaged => {
            segments::draw(source, &rows, wal, &mut disks.wal)
        }
        _ => records::draw(source, &rows, (&all, &segment), is_damaged),
    };
    (rows, CloseUp { answer, more: more.into(), ..close_up })
}

/// Returns the number of the chosen record. At first, the newest entry is more telling than the hard state after it.
pub fn chosen_record(segment: &Segment, choice: &Choice, names: &Names) -> usize {
    let last = segment.total.saturating_sub(1);
    let has_content =
        |n: &usize| segment.record(*n, names).is_some_and(|it| it.kind() != RecordKind::State);
    let newest = || (0..=last).rev().take(SEARCHED_RECORDS).find(has_content).unwrap_or(last);
    choice.at.map_or_else(newest, |at| (at as usize).min(last))
}
