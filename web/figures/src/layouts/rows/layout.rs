//! Places the rows: first the columns, which only depend on the width, and then each row at the
//! highest level of detail that fits. `docs/layout.svg` shows the names of the boxes.

use super::plan::{Detail, Plan, choose_plan};
use crate::{
    layouts::{FormFactor, LayoutHints},
    options::Half,
    read::{Capacity, Rows},
    scene::{Anchor, Em, Flex, Point, Rect, Scale, Theme},
    widgets::{FOLD_WIDTH, INTERNAL_WIDTH},
};
use engine::base::MachineId;

const MEMBER_WIDTH: Em = Em(5.8);
const NARROW_MEMBER_WIDTH: Em = Em(3.9);
const GUTTER_WIDTH: Em = Em(4.8);
const NARROW_GUTTER_WIDTH: Em = Em(3.0);
/// How the log and the store share the rest of the width.
const LOG_SHARE: i32 = 13;
const WIDE_LOG_SHARE: i32 = 19;
const STORE_SHARE: i32 = 15;
/// The room for the newest revision, which has the present values.
const PRESENT_WIDTH: Em = Em(6.6);
const GROWN_PRESENT_WIDTH: Em = Em(4.6);
const LONG_PRESENT_WIDTH: Em = Em(10.0);
const MIN_STORE_FOR_LONG_VALUES: Em = Em(30.0);
const SHORT_REVISION_WIDTH: Em = Em(4.0);
/// From this many keys on, a value seldom has the next change of its key right beside it.
const MANY_KEYS: usize = 3;
const REVISION_WIDTH_OF_MANY_KEYS: Em = Em(2.95);
const SMALL_CIRCLE: Em = Em(2.3);
/// How the rows share the spare height. A tear has a share of 1.
const FULL_ROW_SHARE: i32 = 4;
const THIN_ROW_SHARE: i32 = 2;

/// What all rows have at the same place, from left to right.
pub struct Columns {
    pub form_factor: FormFactor,
    pub capacity: Capacity,
    pub(super) member: Rect,
    /// Messages pass here, and notes stand here.
    pub(super) gutter: Rect,
    /// On a narrow stage, these two are the same.
    pub(super) log: Rect,
    pub(super) store: Rect,
    pub(super) present_width: i32,
}

#[derive(Clone, Copy, PartialEq)]
enum ColumnName {
    Member,
    Gutter,
    Log,
    Store,
}

impl Columns {
    pub fn new(hints: &LayoutHints) -> Columns {
        let theme = &hints.theme;
        let form_factor = hints.form_factor(Half::Log);
        let fixed = |name, width| Flex::leaf(name).width(theme.px(width));
        let boxes = match form_factor {
            FormFactor::Wide => vec![
                fixed(ColumnName::Member, MEMBER_WIDTH),
                fixed(ColumnName::Gutter, GUTTER_WIDTH),
                Flex::leaf(ColumnName::Log).grow(if hints.omitted.revisions {
                    WIDE_LOG_SHARE
                } else {
                    LOG_SHARE
                }),
                Flex::space().width(if hints.has_grown() {
                    2 * theme.margin
                } else {
                    theme.padding
                }),
                Flex::leaf(ColumnName::Store).grow(STORE_SHARE),
                Flex::space().width(theme.padding),
            ],
            FormFactor::Narrow(_) => vec![
                fixed(ColumnName::Member, NARROW_MEMBER_WIDTH),
                fixed(ColumnName::Gutter, NARROW_GUTTER_WIDTH),
                Flex::leaf(ColumnName::Log).grow(1),
                Flex::space().width(theme.gap),
            ],
        };
        let frames = Flex::row(boxes).place(hints.stage);
        let log = frames.of(ColumnName::Log);
        let store = frames.get(ColumnName::Store).unwrap_or(log);

        // long keys have already taken the room that long values would get
        let has_room = form_factor == FormFactor::Wide
            && !hints.has_long_keys
            && store.width() >= theme.px(MIN_STORE_FOR_LONG_VALUES);
        let present_width = theme.px(if hints.has_long_values && has_room {
            LONG_PRESENT_WIDTH
        } else if hints.has_grown() {
            GROWN_PRESENT_WIDTH
        } else {
            PRESENT_WIDTH
        });
        let past_width = hints.beside_keys(theme, store).width() - present_width;
        let revision_width = if hints.key_count >= MANY_KEYS {
            REVISION_WIDTH_OF_MANY_KEYS
        } else if hints.has_long_keys || hints.has_long_values {
            hints.entry_width()
        } else {
            SHORT_REVISION_WIDTH
        };
        let capacity = Capacity {
            indexes: hints.columns(theme, log.width() - theme.px(FOLD_WIDTH), hints.entry_width()),
            revisions: hints.columns(theme, past_width, revision_width),
            fold_step: hints.fold_step(),
            has_one_key: false,
        };
        Columns {
            form_factor,
            capacity,
            present_width,
            member: frames.of(ColumnName::Member),
            gutter: frames.of(ColumnName::Gutter),
            log,
            store,
        }
    }

    pub(super) fn index_scale<'a>(&self, rows: &'a Rows, hints: &LayoutHints) -> Option<Scale<'a>> {
        let scale = Scale::new(
            &rows.indexes,
            hints.reserved(rows.index_count, self.capacity.indexes),
            self.log,
        );
        let scale = scale.with_fold_width(hints.theme.px(FOLD_WIDTH));
        self.shows(Half::Log)
            .then(|| scale.with_internal_width(hints.theme.px(INTERNAL_WIDTH), hints.is_guided))
    }

    pub(super) fn revision_scale<'a>(&self, rows: &'a Rows, hints: &LayoutHints) -> Scale<'a> {
        let frame = hints.beside_keys(&hints.theme, self.store);
        Scale::new(
            &rows.revisions,
            hints.reserved(rows.revision_count, self.capacity.revisions),
            frame,
        )
        .with_last_width(self.present_width)
    }

    /// Returns true if every row has this half.
    pub(super) fn shows(&self, half: Half) -> bool {
        [FormFactor::Wide, FormFactor::Narrow(half)].contains(&self.form_factor)
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Slot {
    Titles,
    Axes,
    Sheet(usize),
    Row(MachineId),
    Requests(MachineId),
    Entries(MachineId),
    Captions(MachineId),
}

/// The frames, from top to bottom.
#[derive(PartialEq, Eq, Debug)]
pub struct Layout {
    pub(super) titles: Rect,
    pub(super) axes: Rect,
    /// One for each side of the network, with a tear between them.
    pub(super) sheets: Vec<Rect>,
    pub(super) rows: Vec<RowFrames>,
}

#[derive(PartialEq, Eq, Debug)]
pub(super) struct RowFrames {
    pub member: MachineId,
    /// Counted from the top.
    pub sheet: usize,
    pub detail: Detail,
    pub whole: Rect,
    pub circle: Rect,
    pub requests: Option<Rect>,
    pub entries: Rect,
    pub captions: Option<Rect>,
}

impl Layout {
    pub fn new(rows: &Rows, columns: &Columns, hints: &LayoutHints) -> Layout {
        let plan = choose_plan(rows, columns, hints);
        let frames = tree(&plan, hints).place(hints.stage);

        let mut layout = Layout {
            titles: frames.of(Slot::Titles),
            axes: frames.of(Slot::Axes),
            sheets: Vec::new(),
            rows: Vec::new(),
        };
        for (sheet, rows) in plan.into_iter().enumerate() {
            layout.sheets.push(frames.of(Slot::Sheet(sheet)));
            for (member, detail) in rows {
                let (whole, entries) =
                    (frames.of(Slot::Row(member)), frames.of(Slot::Entries(member)));
                layout.rows.push(RowFrames {
                    member,
                    sheet,
                    detail,
                    whole,
                    circle: circle(detail, whole, entries, columns, &hints.theme),
                    requests: frames.get(Slot::Requests(member)),
                    entries,
                    captions: frames.get(Slot::Captions(member)),
                });
            }
        }
        layout
    }

    pub(super) fn bottom(&self) -> i32 {
        self.sheets.last().map_or(0, |sheet| sheet.bottom)
    }

    pub(super) fn row(&self, member: MachineId) -> Option<&RowFrames> {
        self.rows.iter().find(|row| row.member == member)
    }

    /// Returns the gap below a sheet, if another one follows.
    pub(super) fn tear_below(&self, sheet: usize) -> Option<Rect> {
        let next = self.sheets.get(sheet + 1)?;
        Some(Rect { top: self.sheets[sheet].bottom, bottom: next.top, ..*next })
    }

    /// Returns the first tear on the way from one row to another.
    pub(super) fn tear_between(&self, from: &RowFrames, to: &RowFrames) -> Option<Rect> {
        if from.sheet == to.sheet {
            return None;
        }
        self.tear_below(if from.sheet < to.sheet { from.sheet } else { from.sheet - 1 })
    }
}

pub(super) fn min_height(plan: &Plan, hints: &LayoutHints) -> i32 {
    tree(plan, hints).min_height()
}

/// Returns true if there's room for so many compact rows, even once the network is cut.
pub fn fits(hints: &LayoutHints, members: usize) -> bool {
    let rows = (1..=members as u64).map(|id| (MachineId(id), Detail::Compact));
    min_height(&vec![rows.collect(), Vec::new()], hints) <= hints.stage.height()
}

fn tree(plan: &Plan, hints: &LayoutHints) -> Flex<Slot> {
    let theme = &hints.theme;
    // on a narrow stage, the switch between the halves needs the axes' room
    let has_axes = !(hints.omitted.indexes && hints.omitted.revisions)
        || hints.form_factor(Half::Log) != FormFactor::Wide;
    let mut boxes = vec![
        Flex::leaf(Slot::Titles).height(theme.chip_height),
        Flex::space().height(theme.stroke),
        Flex::leaf(Slot::Axes).height(if has_axes { theme.axis_height() } else { 0 }),
    ];
    let share = |detail: Detail| if detail.is_thin() { THIN_ROW_SHARE } else { FULL_ROW_SHARE };

    for (sheet, rows) in plan.iter().enumerate() {
        if sheet > 0 {
            boxes.push(Flex::space().height(theme.button_height + theme.stroke).grow(1));
        }
        let shares = rows.iter().map(|(_, detail)| share(*detail)).sum();
        let rows = rows
            .iter()
            .map(|&(member, detail)| row_tree(member, detail, hints).grow(share(detail)));
        boxes.push(Flex::column(rows.collect()).named(Slot::Sheet(sheet)).grow(shares));
    }
    Flex::column(boxes)
}

fn row_tree(member: MachineId, detail: Detail, hints: &LayoutHints) -> Flex<Slot> {
    let theme = &hints.theme;
    let space = |height| Flex::space().height(height);
    let requests = |height| Flex::leaf(Slot::Requests(member)).height(height);
    let entries = |height| Flex::leaf(Slot::Entries(member)).height(height);
    let thin = theme.line_height + theme.gap;
    let lines = match detail {
        Detail::Full => vec![
            space(theme.padding),
            requests(theme.request_height),
            space(theme.padding),
            entries(theme.tile_height),
            space(theme.gap + theme.stroke),
            Flex::leaf(Slot::Captions(member)).height(thin),
        ],
        // without indexes, a log has no captions, and the only key goes without saying
        Detail::Compact if hints.omitted.indexes => vec![
            space(theme.gap),
            requests(theme.button_height + theme.stroke),
            space(theme.padding),
            entries(if hints.key_count <= 1 {
                theme.button_height + theme.padding
            } else {
                theme.tile_height
            }),
            space(theme.margin + theme.gap),
        ],
        Detail::Compact => vec![
            space(theme.stroke),
            requests(theme.button_height),
            space(theme.gap),
            entries(2 * theme.line_height + theme.stroke),
            space(theme.gap + theme.stroke),
            Flex::leaf(Slot::Captions(member)).height(theme.line_height),
        ],
        Detail::ThinWithRequests => vec![
            space(theme.stroke),
            requests(theme.button_height),
            space(theme.gap),
            entries(thin),
            space(theme.padding),
        ],
        Detail::FullWithoutRequests => vec![
            space(theme.padding),
            entries(theme.tile_height),
            space(theme.gap + theme.stroke),
            Flex::leaf(Slot::Captions(member)).height(thin),
        ],
        Detail::Thin => vec![space(theme.stroke), entries(thin), space(theme.gap + theme.stroke)],
    };
    Flex::column(vec![Flex::space().grow(1), Flex::column(lines), Flex::space().grow(1)])
        .named(Slot::Row(member))
}

fn circle(detail: Detail, row: Rect, entries: Rect, columns: &Columns, theme: &Theme) -> Rect {
    let frame = row.with_x_of(columns.member);
    let small = theme.px(SMALL_CIRCLE).min(row.height() - theme.gap);
    if columns.form_factor != FormFactor::Wide {
        // the term needs the room to its left
        return frame.align(small, small, Anchor::End);
    }
    if detail.is_thin() {
        return Rect::square(frame.center(), small);
    }
    // it stands beside its log, as far as its role has room below it
    let lowest = row.bottom - theme.line_height - theme.padding - theme.tile_height / 2;
    let middle = frame.center_y() - theme.gap;
    let y =
        if detail == Detail::Compact { entries.center_y().min(lowest).max(middle) } else { middle };
    Rect::square(Point { x: frame.center_x(), y }, theme.tile_height)
}
