//! The layout of the logs alone. All rows are equally high, and keep the order of their names.

use crate::{
    layouts::{FormFactor, LayoutHints},
    options::Half,
    read::Rows,
    scene::{Anchor, Em, Point, Rect, Scale, Text, Theme},
};
use engine::base::MachineId;

/// From this width on, the answers leave the logs enough room beside them.
const WIDE_STAGE: Em = Em(56.0);
/// The widths of a member with its term, and of the gutter for its messages.
const MEMBER_WIDTH: Em = Em(7.8);
const NARROW_MEMBER_WIDTH: Em = Em(4.2);
const GUTTER_WIDTH: Em = Em(2.0);
const ANSWER_WIDTH: Em = Em(22.0);
/// The corner of a narrow stage that has the way back to the stores.
const SWITCH_WIDTH: Em = Em(9.0);
/// The paper's Figure 7 needs this many, with the setup and the winner's first entry.
const MAX_COLUMNS: i32 = 14;
/// With so few columns, they're wide enough for values.
const FEW_COLUMNS: usize = 6;
const MAX_PITCH: Em = Em(6.0);
const MIN_ROW_HEIGHT: Em = Em(3.0);
const MAX_ROW_HEIGHT: Em = Em(7.7);
const MAX_ENTRY_HEIGHT: Em = Em(4.0);
const MAX_CIRCLE: Em = Em(3.1);
/// An entry has this share of its row's height. The probes pass above it.
const ENTRY_PERCENT: i32 = 56;

/// How the width is divided.
pub struct Columns {
    pub capacity: usize,
    pub(super) stage: Rect,
    member: Rect,
    pub(super) log: Rect,
    pub(super) title: Rect,
    /// `None` on a narrow stage, where each answer is below its log.
    pub(super) answers: Option<Rect>,
}

impl Columns {
    pub fn new(hints: &LayoutHints) -> Columns {
        let (theme, stage) = (&hints.theme, hints.stage);
        let is_wide = stage.width() >= theme.px(WIDE_STAGE);
        let mut log = stage;
        let member =
            log.take_left(theme.px(if is_wide { MEMBER_WIDTH } else { NARROW_MEMBER_WIDTH }));
        log.take_left(if is_wide { theme.px(GUTTER_WIDTH) } else { theme.padding });
        log.take_right(theme.gap);
        let answers = is_wide.then(|| log.take_right(theme.px(ANSWER_WIDTH)));

        let mut title = log;
        if is_wide {
            log.take_right(theme.margin);
        } else {
            title = Rect { left: theme.gap, right: stage.right - theme.px(SWITCH_WIDTH), ..stage };
        }

        // a log may be a digit ahead of what's applied
        let digits = if hints.digits > 2 { hints.digits + 1 } else { 2 };
        let pitch = theme.width(&Text::literal("0".repeat(digits))) + theme.gap;
        let capacity = (log.width() / pitch).min(MAX_COLUMNS) as usize;
        Columns { capacity, stage, member, log, title, answers }
    }

    pub fn form_factor(&self) -> FormFactor {
        if self.answers.is_some() { FormFactor::Wide } else { FormFactor::Narrow(Half::Log) }
    }

    pub(super) fn scale<'a>(&self, theme: &Theme, rows: &'a Rows) -> Scale<'a> {
        let count = if rows.index_count <= FEW_COLUMNS {
            FEW_COLUMNS.min(self.capacity)
        } else {
            self.capacity
        };
        let right = self.log.right.min(self.log.left + theme.px(MAX_PITCH) * count as i32);
        Scale::new(&rows.indexes, count, Rect { right, ..self.log })
    }
}

pub(super) struct Layout {
    pub titles: Rect,
    pub axis: Rect,
    pub sheet: Rect,
    pub rows: Vec<RowFrames>,
}

pub(super) struct RowFrames {
    pub member: MachineId,
    pub whole: Rect,
    pub circle: Rect,
    pub entries: Rect,
    pub answer: Rect,
}

impl Layout {
    pub fn new(theme: &Theme, rows: &Rows, columns: &Columns) -> Layout {
        let mut rest = columns.stage;
        let titles = rest.take_top(theme.axis_height());
        let axis = rest.take_top(theme.axis_height());

        let below = if columns.answers.is_some() { 0 } else { theme.line_height + theme.stroke };
        let least = theme.px(MIN_ROW_HEIGHT).max(theme.margin + theme.chip_height + below);
        let count = rows.rows.len().max(1) as i32;
        let height = (rest.height() / count).clamp(least, theme.px(MAX_ROW_HEIGHT));
        let sheet = Rect { bottom: rest.top + height * count, ..rest };
        let entry_height = ((height - below) * ENTRY_PERCENT / 100)
            .clamp(theme.chip_height, theme.px(MAX_ENTRY_HEIGHT));
        let diameter = (height - theme.margin)
            .min(theme.px(MAX_CIRCLE))
            .min(columns.member.width() - theme.button_height - theme.gap);

        let frames = rows.rows.iter().enumerate().map(|(position, row)| {
            let whole = sheet.row(position, count as usize);
            let mut entries = whole.with_x_of(columns.log).with_height(entry_height + below);
            let answer = match columns.answers {
                Some(answers) => whole.with_x_of(answers),
                None => {
                    entries = entries.translate(Point { x: 0, y: theme.gap });
                    entries.take_bottom(below)
                }
            };
            let circle = whole.with_x_of(columns.member).align(diameter, diameter, Anchor::End);
            RowFrames { member: row.member.id, whole, circle, entries, answer }
        });
        Layout { titles, axis, sheet, rows: frames.collect() }
    }

    pub fn row(&self, member: MachineId) -> Option<&RowFrames> {
        self.rows.iter().find(|frames| frames.member == member)
    }
}
