//! The frames inside a member. They depend on the stage and on which parts there are, and not on
//! what those hold.

use crate::{
    layouts::LayoutHints,
    omitted::Omitted,
    read::{Capacity, Rows, Source, staging::MemberPart},
    scene::{Em, Point, Rect, TYPE_SIZE, Theme},
    widgets::{Numbers, Painter},
};
use engine::base::MachineId;

const MAX_TYPE_SIZE: i32 = 17;
const FIGURE_TYPE_SIZE: i32 = 15;
const PHONE_TYPE_SIZE: i32 = 14;
/// A narrower stage has the clients above the member, and short labels.
const WIDE_WIDTH: Em = Em(48.0);
const PHONE_WIDTH: Em = Em(26.0);
/// The type only grows while the stage stays this wide.
const GROWN_WIDTH: Em = Em(52.0);
const MAX_WIDTH: Em = Em(64.0);
const CLIENTS_WIDTH: Em = Em(8.4);

const TOP_HEIGHT: Em = Em(3.7);
const TITLE_HEIGHT: Em = Em(1.7);
const NUMBERS_HEIGHT: Em = Em(1.5);
const REQUEST_HEIGHT: Em = Em(2.3);
const KEY_HEIGHT: Em = Em(3.1);
const FLAGS_HEIGHT: Em = Em(2.0);
const LEASES_HEIGHT: Em = Em(2.0);
/// The room of the arrow that applies an entry: above it, and below it.
const ABOVE_LANE: Em = Em(1.7);
const BELOW_LANE: Em = Em(1.0);
const TILE: Em = Em(2.9);
/// Where a lesson leaves out the log, the tiles are larger.
const LARGE_TILE: Em = Em(3.9);
/// A higher stage stretches the picture by at most this.
const MAX_STRETCH: Em = Em(7.0);
const MAX_KEYS: usize = 3;
/// The newest entry is at least this far from the left, so that its arrows have room for their words.
const NEWEST_X: Em = Em(12.5);
const LONG_ROW_WIDTH: Em = Em(5.6);

/// What a picture of a member has.
#[derive(Clone, Copy)]
pub(super) struct Parts {
    omitted: Omitted,
    pub has_peers: bool,
    has_watchers: bool,
    has_leases: bool,
    keys: usize,
}

impl Parts {
    pub fn read(source: &Source, member: MachineId) -> Parts {
        let machine = source.timeline.world().machine(member);
        let server = machine.and_then(|machine| machine.server.as_ref());
        // a story's parts have their room from its first step on
        let story = source.opened.and_then(|it| it.story).map(|(story, _)| &story.focus);
        Parts {
            has_watchers: story.is_some_and(|it| it.watcher.is_some())
                || server.is_some_and(|it| it.watches().watchable().watchers().next().is_some()),
            has_leases: story.is_some_and(|it| it.lease.is_some())
                || server.is_some_and(|it| !it.lessor().is_empty()),
            keys: match (&source.figure.cast.keys, story) {
                (Some(listed), _) => listed.len(),
                (None, Some(story)) => story.keys.len(),
                (None, None) => server.map_or(1, |it| it.store().tree().len()),
            },
            ..Parts::new(source.omitted, source.frame.members.len())
        }
    }

    fn new(omitted: Omitted, members: usize) -> Parts {
        let has_peers = omitted.shown_members(members) > 1 && !omitted.part(MemberPart::Log);
        Parts { omitted, has_peers, has_watchers: false, has_leases: false, keys: 1 }
    }

    pub fn has(self, part: MemberPart) -> bool {
        let is_listed = |part| !self.omitted.part(part);
        match part {
            // before a lesson has come to the batch, the store's memory only has "newest changes"
            MemberPart::Keys => is_listed(MemberPart::Keys) && is_listed(MemberPart::Batch),
            MemberPart::Batch => is_listed(MemberPart::Keys) || is_listed(MemberPart::Batch),
            MemberPart::Watchers => {
                self.has_watchers && is_listed(part) && self.has(MemberPart::Keys)
            }
            MemberPart::Leases => self.has_leases && is_listed(part),
            MemberPart::Requests | MemberPart::Log | MemberPart::Wal | MemberPart::Database => {
                is_listed(part)
            }
        }
    }

    /// Returns the store's share of the width.
    fn store_percent(self) -> i32 {
        let has_log = self.has(MemberPart::Log) || self.has(MemberPart::Wal);
        let has_store =
            [MemberPart::Batch, MemberPart::Database, MemberPart::Leases].map(|it| self.has(it));
        match (has_log, has_store.contains(&true)) {
            (false, _) => 100,
            (true, false) => 0,
            (true, true) if self.omitted.revisions && !self.has(MemberPart::Keys) => 38,
            (true, true) => 53,
        }
    }

    /// Returns true if the memory has neither the log nor the key index.
    pub fn is_plain(self) -> bool {
        !self.has(MemberPart::Log) && !self.has(MemberPart::Keys)
    }
}

/// The heights of the bands, from the top.
struct Heights {
    top: i32,
    /// The memory above the arrow that applies an entry, and below it.
    upper: i32,
    lower: i32,
    disk: i32,
    tile: i32,
}

impl Heights {
    fn new(theme: &Theme, parts: Parts, is_narrow: bool, keys: usize) -> Heights {
        let px = |part, height| if parts.has(part) { theme.px(height) } else { 0 };
        let tile = theme.px(if parts.is_plain() && !is_narrow { LARGE_TILE } else { TILE });
        let (title, numbers) = (theme.px(TITLE_HEIGHT), theme.px(NUMBERS_HEIGHT));
        let log = theme.px(REQUEST_HEIGHT) + title + numbers + tile / 2;
        let lines = title + keys as i32 * theme.px(KEY_HEIGHT) + theme.px(ABOVE_LANE);
        let store = px(MemberPart::Leases, LEASES_HEIGHT)
            + px(MemberPart::Watchers, FLAGS_HEIGHT)
            + if parts.has(MemberPart::Keys) { lines } else { title };
        let has_numbers = !(parts.omitted.indexes && parts.omitted.revisions);
        Heights {
            top: if parts.has_peers || is_narrow { theme.px(TOP_HEIGHT) } else { theme.stroke },
            upper: theme.gap + store.max(if parts.has(MemberPart::Log) { log } else { 0 }),
            lower: theme.px(BELOW_LANE) + tile + theme.margin,
            disk: theme.gap
                + title
                + tile
                + 3 * theme.padding
                + if has_numbers { numbers - theme.gap } else { 0 },
            tile,
        }
    }

    fn sum(&self) -> i32 {
        self.top + self.upper + self.lower + self.disk
    }
}

/// Returns the height of the stage that a figure asks for.
pub fn height(theme: &Theme, omitted: Omitted, members: usize, width: i32) -> i32 {
    let is_narrow = width < theme.px(WIDE_WIDTH);
    let theme = theme.with_type_size(if is_narrow { PHONE_TYPE_SIZE } else { FIGURE_TYPE_SIZE });
    let parts = Parts::new(omitted, members);
    // at the smallest type, there's still room for a watcher
    Heights::new(&theme, parts, is_narrow, 1).sum()
        + if parts.is_plain() { theme.margin } else { 0 }
}

#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub theme: Theme,
    pub parts: Parts,
    pub is_narrow: bool,
    pub tile: i32,
    pub clients: Rect,
    /// The line of the other members.
    pub top: Rect,
    pub circle: Rect,
    pub memory: Rect,
    pub disk: Rect,

    pub request: Rect,
    pub log_title: Rect,
    pub log: Rect,
    pub wal_title: Rect,
    pub wal_file: Rect,

    pub leases: Rect,
    pub keys_title: Rect,
    pub keys: Rect,
    pub key_count: usize,
    pub flags: Rect,
    pub batch: Rect,
    pub database_title: Rect,
    pub database_file: Rect,
}

impl Layout {
    /// Chooses the largest type that fits. On a stage that's too low, the picture scrolls.
    pub fn new(hints: &LayoutHints, parts: Parts) -> Layout {
        let (stage, base) = (hints.stage, hints.theme.with_type_size(TYPE_SIZE));
        let is_narrow = stage.width() < base.px(WIDE_WIDTH);
        let fits = |theme: &Theme, keys| {
            let width = theme.px(if is_narrow { PHONE_WIDTH } else { GROWN_WIDTH });
            width <= stage.width()
                && Heights::new(theme, parts, is_narrow, keys).sum() <= stage.height()
        };
        let most = if is_narrow { PHONE_TYPE_SIZE } else { MAX_TYPE_SIZE.max(hints.max_type_size) };
        let mut themes = (TYPE_SIZE..=most).rev().map(|size| base.with_type_size(size));
        let theme = themes.find(|theme| fits(theme, 1)).unwrap_or(base);
        let keys = (1..=parts.keys.min(MAX_KEYS)).rfind(|keys| fits(&theme, *keys)).unwrap_or(1);

        let mut heights = Heights::new(&theme, parts, is_narrow, keys);
        let stretch = (stage.height() - heights.sum()).clamp(0, theme.px(MAX_STRETCH));
        heights.upper += stretch * 2 / 5;
        heights.lower += stretch * 2 / 5;
        heights.disk += stretch / 5;
        let top = (stage.height() - heights.sum()).max(0) / 2;
        let whole = Rect { top, bottom: top + heights.sum(), ..stage };
        let whole = whole.at_most(theme.px(MAX_WIDTH), whole.height()).shrink_x(theme.stroke / 2);
        Layout::place(theme, parts, hints.has_clients, is_narrow, keys, &heights, whole)
    }

    fn place(
        theme: Theme,
        parts: Parts,
        has_clients: bool,
        is_narrow: bool,
        key_count: usize,
        &Heights { top, upper, lower, tile, .. }: &Heights,
        mut whole: Rect,
    ) -> Layout {
        let px = |part, height| if parts.has(part) { theme.px(height) } else { 0 };
        let (title, side) = (theme.px(TITLE_HEIGHT), theme.tile_height);
        let beside = if has_clients { theme.px(CLIENTS_WIDTH) } else { theme.margin + side / 2 };
        let column = whole.take_left(if is_narrow { 0 } else { beside });
        let (top, memory, disk) = (whole.take_top(top), whole.take_top(upper + lower), whole);
        let (clients, circle) = if is_narrow {
            super::clients::frames_above(&theme, top, has_clients)
        } else {
            let y = if parts.has_peers { memory.top + theme.margin } else { memory.center_y() };
            (column, Rect::square(Point { x: memory.left, y }, side))
        };

        // the two halves
        let mut left =
            memory.union(disk).shrink_x(if is_narrow { theme.padding } else { theme.line_height });
        left.take_left(if is_narrow { 0 } else { theme.margin });
        let percent = parts.store_percent();
        let right = left.take_right(left.width() * percent / 100);
        left.take_right(if percent % 100 == 0 {
            0
        } else if is_narrow {
            theme.padding
        } else {
            theme.chip_height
        });

        let lane = memory.top + upper;
        let log = Rect::between(left.left, left.right, lane, tile)
            .shrink_x(theme.padding.min(left.width() / 30));
        let mut above =
            Rect { top: memory.top + theme.gap, bottom: lane - theme.px(ABOVE_LANE), ..right };
        let (leases, flags) = (
            above.take_top(px(MemberPart::Leases, LEASES_HEIGHT)),
            above.take_bottom(px(MemberPart::Watchers, FLAGS_HEIGHT)),
        );
        let keys = above.take_bottom(key_count as i32 * theme.px(KEY_HEIGHT));
        let batch_y = (lane + theme.px(BELOW_LANE)).midpoint(disk.top - theme.margin);
        let mut files =
            Rect { top: disk.top + theme.gap, bottom: disk.bottom - theme.padding, ..disk };
        let titles = files.take_top(
            title
                + (files.height() - title - tile - theme.px(NUMBERS_HEIGHT) - theme.margin).max(0)
                    / 2,
        );
        let titles = Rect { top: titles.bottom - title, ..titles };
        Layout {
            theme,
            parts,
            is_narrow,
            tile,
            clients,
            top,
            circle,
            memory,
            disk,
            request: Rect { top: memory.top + theme.gap, ..log }.take_top(theme.px(REQUEST_HEIGHT)),
            log_title: log.above(theme.px(NUMBERS_HEIGHT)).above(title),
            log,
            wal_title: titles.with_x_of(log),
            wal_file: files.with_x_of(left),
            leases,
            keys_title: keys.above(title),
            keys,
            key_count,
            flags,
            batch: Rect::between(right.left, right.right, batch_y, tile),
            database_title: titles.with_x_of(right),
            database_file: files.with_x_of(right),
        }
    }

    pub fn capacity(&self, hints: &LayoutHints) -> Capacity {
        let theme = &self.theme;
        let is_long = hints.has_long_keys || hints.has_long_values;
        let row = if is_long { theme.px(LONG_ROW_WIDTH) } else { self.tile + theme.padding };
        let row = row.max(theme.type_size * hints.digits as i32 * 2 / 3 + theme.padding);
        let names = self.keys.width() / if is_long { 3 } else { 6 };
        // the entries that a lesson leaves out take no room
        let hidden = if self.parts.omitted.housekeeping { 3 } else { 1 };
        Capacity {
            indexes: ((self.log.width() / (self.tile + theme.gap)) as usize + hidden).max(3),
            revisions: (((self.keys.width() - names - theme.margin) / row) as usize).max(3),
            fold_step: 1,
            has_one_key: false,
        }
    }

    /// Gives each number its room. A short log begins with a wider fold.
    pub fn widen_folds(&self, painter: &Painter, rows: &Rows, widths: &mut [i32]) {
        if rows.omitted.indexes {
            return;
        }
        for (width, column) in widths.iter_mut().zip(&rows.indexes) {
            if *width > 0 && !(column.is_fold() && self.is_narrow) {
                *width = Numbers::width(painter, column).max(*width);
            }
        }
        let wanted = (self.theme.px(NEWEST_X) + self.tile / 2).min(self.log.width());
        let lacking = wanted - widths.iter().sum::<i32>();
        if self.parts.has(MemberPart::Log)
            && rows.indexes.first().is_some_and(|it| it.is_fold())
            && widths[0] > 0
        {
            widths[0] += lacking.max(0);
        }
    }

    /// Returns the line of a file's tiles, and that of the numbers above them.
    pub fn in_file(&self, mut file: Rect) -> [Rect; 2] {
        let omitted = self.parts.omitted;
        let numbers =
            if omitted.indexes && omitted.revisions { 0 } else { self.theme.px(NUMBERS_HEIGHT) };
        file = file.with_height(numbers + self.tile + self.theme.gap);
        let numbers = file.take_top(numbers);
        [file.take_top(self.tile), numbers]
    }

    pub fn above_log(&self) -> Rect {
        self.log.above(self.theme.px(NUMBERS_HEIGHT))
    }

    /// Returns each part with the line of its name, and with its whole room.
    pub fn zones(&self) -> impl Iterator<Item = (MemberPart, Rect, Rect)> {
        let line = |frame: Rect| frame.with_height(self.theme.px(TITLE_HEIGHT));
        let batch = if self.parts.has(MemberPart::Keys) {
            line(self.batch)
        } else {
            self.batch.above(self.theme.px(TITLE_HEIGHT))
        };
        let all = [
            (MemberPart::Log, self.log_title, self.log),
            (MemberPart::Wal, self.wal_title, self.wal_file),
            (MemberPart::Leases, line(self.leases), self.leases),
            (MemberPart::Keys, self.keys_title, self.keys),
            (MemberPart::Watchers, line(self.flags), self.flags),
            (MemberPart::Batch, batch, self.batch),
            (MemberPart::Database, self.database_title, self.database_file),
        ];
        let gap = self.theme.gap;
        all.into_iter()
            .map(move |(part, title, body)| (part, title, title.union(body).shrink_x(-gap)))
    }
}
