//! The measures of the map, for the room that the stage has. With less room the map has fewer columns and rows, but its type never
//! shrinks.
//!
//! Names stand in the two gutters, ways run in columns and lanes, and captions sit on empty strips. So they can't collide.

use crate::{
    present::member::Capacity,
    scene::Rect,
    state::look::level::{Level, Part},
};

/// A place on the map.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Area {
    /// The member's outline, its name, and the names of the halves and bands.
    Frame,
    Peers,
    Requests,
    Log,
    Leases,
    Wal,
    Segments,
    Snapshot,
    Received,
    Watchers,
    Revisions,
    Keys,
    Batch,
    Rows,
    Pages,
    Stored,
}

impl Area {
    /// The areas that lead to each level, in the order in which Tab visits them.
    pub const OF: [(Level, &[Area]); 7] = [
        (Level::Part(Part::Raft), &[Area::Peers, Area::Requests]),
        (Level::Rows, &[Area::Log]),
        (Level::Part(Part::Leases), &[Area::Leases]),
        (Level::Part(Part::Wal), &[Area::Wal, Area::Segments, Area::Snapshot]),
        (Level::Part(Part::Watchers), &[Area::Received, Area::Watchers]),
        (Level::Part(Part::KeyIndex), &[Area::Revisions, Area::Keys]),
        (Level::Part(Part::Database), &[Area::Batch, Area::Rows, Area::Pages, Area::Stored]),
    ];
}

/// One half of the map, from left to right.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Half {
    /// Where the names begin.
    pub gutter: i32,
    /// Where the first column begins, and where the last one ends.
    pub start: i32,
    pub end: i32,
    pub pitch: i32,
}

impl Half {
    /// The middle of a column.
    pub fn x(self, column: usize) -> i32 {
        self.start + self.pitch * column as i32 + self.pitch / 2
    }

    /// The width of a cell.
    pub fn cell(self) -> i32 {
        self.pitch - 4
    }

    /// The room for a name.
    pub fn names(self) -> i32 {
        self.start - self.gutter - 2
    }
}

/// The heights on the map. Each is the middle of its row.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Y {
    Titles,
    /// The first of the other members, and the second.
    Peer,
    NextPeer,
    /// The member's top.
    Wall,
    Watchers,
    Synced,
    Unsynced,
    Requests,
    /// The empty strip above the axes.
    Strip,
    Axis,
    Log,
    Limits,
    Keys,
    Key,
    NextKey,
    Lease,
    Batch,
    /// Where the disk begins.
    Ground,
    Disk,
    DiskLimits,
    Segments,
    Snapshot,
    Bottom,
}

/// The least heights, in the order of [`Y`]: with titles and captions, and without.
const FULL: [i32; 23] = [
    9, 32, 51, 116, 134, 152, 174, 164, 221, 248, 286, 320, 276, 298, 322, 362, 384, 420, 462, 501,
    530, 568, 588,
];
const LOW: [i32; 23] = [
    0, 8, 24, 63, 76, 92, 112, 104, 0, 156, 190, 220, 178, 195, 217, 247, 251, 276, 306, 341, 367,
    400, 416,
];

/// The measures of one map.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Geometry {
    pub width: i32,
    pub height: i32,
    pub log: Half,
    pub store: Half,
    pub capacity: Capacity,
    /// There's room for titles and captions.
    pub is_full: bool,
}

impl Geometry {
    /// Returns the measures for a stage of this size. If the map doesn't fit, it's larger, and the view follows the step.
    pub fn new((width, height): (u32, u32)) -> Geometry {
        // a phone shows one half at a time
        let width = if (width as i32) < NARROWEST {
            TWO_PHONES
        } else {
            (width as i32).clamp(SEVEN_COLUMNS, WIDEST)
        };
        let is_full = height as i32 >= FULL[Y::Bottom as usize];
        let height = (height as i32).clamp(LOW[Y::Bottom as usize], HIGHEST);
        let (margin, gutter, gap) = if width < 860 { (12, 80, 56) } else { (16, 90, 80) };
        let room = width - 2 * margin - 2 * gutter - gap - 4;
        let columns = (room / PITCH).min(13);
        let (pitch, entries) = ((room / columns).min(72), (columns - 5).min(columns / 2).max(3));
        let half = |left: i32, columns: i32| Half {
            gutter: left,
            start: left + gutter,
            end: left + gutter + columns * pitch,
            pitch,
        };
        let log = half(margin, entries);
        let store = half(log.end + gap + room - columns * pitch, columns - entries);
        let (keys, peers) = if is_full { (3, 4) } else { (2, 3) };
        let (entries, revisions) = (entries as usize, (columns - entries) as usize);
        Geometry {
            width,
            height,
            log,
            store,
            capacity: Capacity { entries, revisions, keys, peers },
            is_full,
        }
    }

    /// Gives the names of keys one column more, if the store can spare it.
    pub fn with_long_names(mut self) -> Geometry {
        if self.capacity.revisions > 5 {
            self.store.start += self.store.pitch;
            self.capacity.revisions -= 1;
        }
        self
    }

    pub fn y(&self, row: Y) -> i32 {
        let least = if self.is_full { &FULL } else { &LOW };
        least[row as usize] * self.height / least[Y::Bottom as usize]
    }

    /// The height of one in a series of rows, such as the third key.
    pub fn nth(&self, first: Y, second: Y, n: usize) -> i32 {
        self.y(first) + (self.y(second) - self.y(first)) * n as i32
    }

    /// The middle between the two halves.
    pub fn middle(&self) -> i32 {
        (self.log.end + self.store.gutter) / 2
    }

    /// Everything that belongs to an area.
    pub fn bounds(&self, area: Area) -> Rect {
        let y = |row| self.y(row);
        let last_key = self.nth(Y::Key, Y::NextKey, self.capacity.keys - 1);
        let (is_store, top, bottom) = match area {
            Area::Frame => return Rect { left: 0, top: 0, right: self.width, bottom: self.height },
            Area::Peers => (false, y(Y::Peer) - 10, y(Y::Wall) - 15),
            Area::Requests => (false, y(Y::Requests) - 24, y(Y::Requests) + 20),
            Area::Log => (false, y(Y::Axis) - 16, y(Y::Limits) + 22),
            Area::Leases => (false, y(Y::Lease) - 11, y(Y::Lease) + 30),
            Area::Wal => (false, y(Y::Disk) - 31, y(Y::DiskLimits) + 8),
            Area::Segments => (false, y(Y::Segments) - 19, y(Y::Segments) + 19),
            Area::Snapshot => (false, y(Y::Snapshot) - 13, y(Y::Snapshot) + 13),
            Area::Received => (true, y(Y::Peer) - 10, y(Y::Wall) - 15),
            Area::Watchers => (true, y(Y::Watchers) - 9, self.nth(Y::Synced, Y::Unsynced, 2) + 11),
            Area::Revisions => (true, y(Y::Axis) - 19, y(Y::Axis) + 15),
            Area::Keys => (true, y(Y::Keys) - 9, last_key + 12),
            Area::Batch => (true, y(Y::Batch) - 23, y(Y::Batch) + 23),
            Area::Rows => (true, y(Y::Disk) - 31, y(Y::DiskLimits) + 8),
            Area::Pages => (true, y(Y::Segments) - 19, y(Y::Segments) + 19),
            Area::Stored => (true, y(Y::Snapshot) - 13, y(Y::Snapshot) + 13),
        };
        match is_store {
            // heartbeats travel beside the other members' logs
            false if area == Area::Peers => {
                Rect { left: self.log.gutter - 4, top, right: self.log.end + 36, bottom }
            }
            true => Rect { left: self.store.gutter - 4, top, right: self.store.end + 6, bottom },
            false => Rect { left: self.log.gutter - 4, top, right: self.log.end + 22, bottom },
        }
    }
}

/// The least width of a column. Its cell holds six letters.
const PITCH: i32 = 56;
/// The least width at which the whole map is in sight.
const NARROWEST: i32 = 624;
/// Three entries and four revisions, as beside a bet in a lecture hall. This uses up the stage's margin.
const SEVEN_COLUMNS: i32 = 636;
const TWO_PHONES: i32 = 748;
const WIDEST: i32 = 1280;
const HIGHEST: i32 = 860;
