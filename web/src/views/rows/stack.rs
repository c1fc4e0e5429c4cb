//! The heights of the rows, and the gaps between their sheets.

use engine::base::MachineId;
use model::{
    present::{
        cluster::frame::Role,
        rows::{Row, Rows},
    },
    scene::Rect,
};
use std::collections::BTreeMap;

/// The place of one row.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Band {
    pub member: MachineId,
    /// Its sheet, counted from the top.
    pub sheet: usize,
    pub is_first: bool,
    pub top: i32,
    pub height: i32,
}

impl Band {
    pub fn y(self) -> i32 {
        self.top + self.height / 2
    }
}

/// Where the sheets and their rows are, from top to bottom.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stack {
    pub sheets: Vec<Rect>,
    pub bands: Vec<Band>,
    /// Each sheet has a line for its verdict.
    pub has_headings: bool,
}

impl Stack {
    pub fn new(rows: &Rows, width: i32, height: i32) -> Stack {
        let sheets = &rows.network.sheets;
        let open = rows.inside.as_ref().map(|inside| inside.member);
        let members = rows.rows.len().max(1) as i32;
        let room =
            |heading: i32, gap: i32| height - TOP - sheets.len() as i32 * (heading + gap) + gap;
        let needed = members * 34 + if open.is_some() { OPEN_LEAST } else { 0 };
        let has_headings = sheets.len() > 1 && room(HEADING, GAP) >= needed;
        let heading = if has_headings { HEADING } else { 0 };
        let gap = if has_headings { GAP } else { GAP / 3 };
        let room = room(heading, gap);
        let equal = |row: &Row| (row.member.id, (room / members).clamp(LOWEST, 130));
        let heights = match open {
            Some(open) => beside_open(rows, open, room),
            None => rows.rows.iter().map(equal).collect(),
        };
        let mut stack = Stack { sheets: Vec::new(), bands: Vec::new(), has_headings };
        let mut top = TOP;
        for (sheet, members) in sheets.iter().map(|sheet| &sheet.members).enumerate() {
            let mut bottom = top + heading;
            for (at, (&member, &height)) in
                members.iter().filter_map(|id| heights.get_key_value(id)).enumerate()
            {
                stack.bands.push(Band { member, sheet, is_first: at == 0, top: bottom, height });
                bottom += height;
            }
            stack.sheets.push(Rect { left: 1, top, right: width - 1, bottom });
            top = bottom + gap;
        }
        stack
    }

    pub fn bottom(&self) -> i32 {
        self.sheets.last().map_or(0, |sheet| sheet.bottom)
    }

    pub fn band(&self, member: MachineId) -> Option<Band> {
        self.bands.iter().copied().find(|band| band.member == member)
    }

    /// Returns the middle of the first gap on the way from one row to another, if they're on different sheets.
    pub fn gap(&self, from: Band, to: Band) -> Option<i32> {
        let above = if from.sheet < to.sheet { from.sheet } else { from.sheet.checked_sub(1)? };
        (from.sheet != to.sheet)
            .then(|| (self.sheets[above].bottom + self.sheets[above + 1].top) / 2)
    }
}

/// Returns the height of each row while one is open. The others share what it can spare, and may not all find room.
fn beside_open(rows: &Rows, open: MachineId, room: i32) -> BTreeMap<MachineId, i32> {
    let mut others: Vec<&Row> = rows.rows.iter().filter(|row| row.member.id != open).collect();
    // healthy followers are the first to go
    others.sort_by_key(|row| (row.member.role != Role::Leader, row.member.role == Role::Follower));
    let share = ((room - OPEN_USUAL) / others.len().max(1) as i32).clamp(LOWEST, 52);
    let mut heights = BTreeMap::new();
    let mut left = room;
    for row in others {
        // a leader needs room for its tally
        let height = if row.member.role == Role::Leader { share.max(38) } else { share };
        if left - height >= OPEN_LEAST {
            left -= height;
            heights.insert(row.member.id, height);
        }
    }
    heights.insert(open, left.clamp(OPEN_LEAST, OPEN_MOST));
    heights
}

/// Where the first sheet begins.
const TOP: i32 = 51;
pub const HEADING: i32 = 18;
const GAP: i32 = 28;
const LOWEST: i32 = 26;
/// The heights of an opened row.
const OPEN_LEAST: i32 = 228;
const OPEN_USUAL: i32 = 480;
const OPEN_MOST: i32 = 620;
