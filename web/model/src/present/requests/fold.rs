//! Chooses the requests that get a row. Each program is folded on its own, so a flood never hides another program's requests.

use super::{Item, Program, Requests, Row};
use crate::stable_sort::Order;
use engine::sim::{ClientId, MomentId, timeline::Timeline};
use std::{collections::BTreeMap, ops::Range};

/// Consecutive requests of one program.
#[derive(Clone, PartialEq, Debug)]
pub struct Fold {
    pub began: MomentId,
    pub client: ClientId,
    pub count: usize,
    pub failed: usize,
    /// The requests of the page, if this fold is unfolded.
    pub rows: Vec<Row>,
}

/// The part of a fold that is unfolded.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Page {
    /// The fold's `began`.
    pub fold: MomentId,
    pub is_failed_only: bool,
    /// How many requests come before the page.
    pub skipped: usize,
}

/// One call that gets a row, or several that are folded.
pub(super) struct Part {
    began: MomentId,
    client: ClientId,
    calls: Range<usize>,
}

/// Returns the parts of all programs, oldest first.
pub(super) fn parts(programs: &BTreeMap<ClientId, Program>) -> Vec<Part> {
    let mut room = PROGRAM_ROWS;
    loop {
        let mut parts = Vec::new();
        for (&client, program) in programs {
            let part = |calls: Range<usize>| Part {
                began: program.calls[calls.start].began,
                client,
                calls,
            };
            parts.extend(program.ranges(room).into_iter().map(part));
        }
        if parts.len() <= LIST_ROWS || room == 1 {
            parts.order_by_key(|part| part.began);
            return parts;
        }
        room /= 2;
    }
}

impl Program {
    /// Splits the calls into at most `room` single ones, and the folds between them.
    fn ranges(&self, mut room: usize) -> Vec<Range<usize>> {
        let mut ranges = Vec::new();
        let mut end = self.calls.len();
        for &start in self.bursts.iter().rev() {
            let length = end - start;
            let shown = room.min(if length > PROGRAM_ROWS { FLOOD_ROWS } else { length });
            ranges.extend((end - shown..end).map(|index| index..index + 1));
            room -= shown;
            if room == 0 {
                ranges.push(0..end - shown);
                break;
            }
            ranges.push(start..end - shown);
            end = start;
        }
        ranges.retain(|range| !range.is_empty());
        ranges
    }
}

impl Requests {
    pub(super) fn item(
        &mut self,
        timeline: &Timeline,
        part: Part,
        page: Option<Page>,
    ) -> Option<Item> {
        let Part { began, client, calls } = part;
        let count = calls.len();
        if count == 1 {
            return self.row(timeline, client, calls.start).map(Item::Row);
        }
        let all = &self.programs.get(&client)?.calls;
        let cursor = timeline.cursor();
        let has_failed = |index: &usize| all[*index].error(cursor).is_some();
        let failed = calls.clone().filter(has_failed).count();
        let mut shown = Vec::new();
        if let Some(page) = page.filter(|page| page.fold == began) {
            let wanted = calls.filter(|index| !page.is_failed_only || has_failed(index));
            shown.extend(wanted.skip(page.skipped).take(PAGE_ROWS));
        }
        let rows =
            shown.into_iter().filter_map(|index| self.row(timeline, client, index)).collect();
        Some(Item::Fold(Fold { began, client, count, failed, rows }))
    }
}

/// The most rows of one program. A burst with more requests is a flood.
const PROGRAM_ROWS: usize = 100;
/// How many of a flood's last requests get a row.
const FLOOD_ROWS: usize = 5;
/// With more rows than this, the programs with the most rows get fewer.
const LIST_ROWS: usize = 600;
pub const PAGE_ROWS: usize = 50;
