//! The rows as a figure in an article: a low card for each member, and the clients beside them.
//!
//! ```text
//!  (OK)                log                store
//!  you ─────── (n1)[ [cat] [dog] [fox]     fox ]
//!                    on disk (n1)(n2) a majority ✓
//!              (n2)[ [cat] [dog] ┆fox┆     dog ]
//! ```
//!
//! Its boxes have the same names as those of the rows in free play, and it shares their messages
//! and handles.

mod clients;
mod layout;
mod log;
mod machine;
mod notes;
mod store;

use super::{Drawing, layout::RowFrames};
use crate::{
    handles::HandleBuilder,
    layouts::LayoutHints,
    omitted::Omitted,
    read::{Capacity, Row, Rows, Source, disks::Disks},
    scene::{
        Anchor, Axis, Control, CubicBezier, Element, ElementKind, Hue, Layer, Point, Rect, Ring,
        Scale, Scene, Style, Text, Tone,
    },
    text::Words,
    widgets::{Painter, tear},
};
use account::cluster::frame::Role;
use layout::Sizes;
pub use layout::figure_height;
pub use machine::{is_machine, machine_height};
use std::ops::Deref;

/// What's followed needs a column between two folds.
const MIN_COLUMNS: usize = 3;
const MAX_COLUMNS: usize = 8;

struct Figure<'a> {
    drawing: Drawing<'a>,
    sizes: Sizes,
    /// The lesson says which keys are drawn, so the others aren't counted.
    lists_keys: bool,
}

impl<'a> Deref for Figure<'a> {
    type Target = Drawing<'a>;

    fn deref(&self) -> &Drawing<'a> {
        &self.drawing
    }
}

/// Reads as much of the members as the stage has room for, and draws it. The scene is never larger than the stage.
pub fn draw(
    words: Words,
    source: &Source,
    hints: &LayoutHints,
    disks: &mut Disks,
    handles: Option<&mut HandleBuilder>,
) -> (Rows, Scene) {
    let (omitted, width) = (hints.omitted, hints.stage.width());
    if let Some(opened) = source.opened.filter(|it| it.story.is_none()) {
        let hints = &hints.filling_slide(|theme| machine_height(theme, omitted, width));
        return machine::draw(words, source, opened.member, hints, disks, handles);
    }

    let members = omitted.shown_members(source.frame.members.len());
    let mut hints = hints.filling_slide(|theme| figure_height(theme, members, omitted, width));
    // in a member's story, it's only the card of the log that is left out
    hints.omitted.log &= source.opened.is_none();
    let hints = &hints;

    let (rows, sizes) = read(words, source, hints, disks);
    let names = rows.short_names();
    let painter = Painter { theme: sizes.small, words, names: &names };
    let (columns, layout) = (sizes.columns(), sizes.layout(&rows));

    let [log_edges, store_edges] = [
        edges(log::widths(&painter, &sizes, &rows), sizes.log),
        edges(
            store::widths(&painter, &sizes, &rows),
            store::history_frame(&painter, &sizes, &rows),
        ),
    ];
    let drawing = Drawing {
        painter,
        theme: painter.theme,
        rows: &rows,
        columns: &columns,
        layout,
        indexes: (!hints.omitted.log)
            .then(|| Scale::new(&rows.indexes, 1, sizes.log).with_edges(&log_edges)),
        revisions: Scale::new(&rows.revisions, 1, sizes.store).with_edges(&store_edges),
        hints,
    };
    let scene = Figure { drawing, sizes, lists_keys: source.figure.cast.keys.is_some() }
        .scene(source, handles);
    (rows, scene)
}

/// Reads the rows with the most columns that fit. How wide those are only shows once they're read.
fn read(words: Words, source: &Source, hints: &LayoutHints, disks: &mut Disks) -> (Rows, Sizes) {
    let members = hints.omitted.shown_members(source.frame.members.len());
    let mut capacity = Sizes::new(hints, members).columns().capacity;
    if hints.omitted.housekeeping {
        // there may be a hidden column between any two entries
        capacity.indexes *= 2;
    }
    loop {
        let rows = Rows::read_figure(source, capacity, disks);
        let sizes = Sizes::new(hints, rows.rows.len());
        let painter = Painter { theme: sizes.small, words, names: &rows.short_names() };
        let fewer = |count: usize, widths: Vec<i32>, frame: Rect| {
            let excess = widths.iter().sum::<i32>() - frame.width();
            if excess <= 0 {
                return count;
            }
            let surplus = 1 + excess / (sizes.tile * 3 / 2).max(1);
            count.min(widths.len()).saturating_sub(surplus as usize).max(MIN_COLUMNS)
        };
        let history = store::history_frame(&painter, &sizes, &rows);
        let next = Capacity {
            indexes: fewer(capacity.indexes, log::widths(&painter, &sizes, &rows), sizes.log),
            revisions: fewer(capacity.revisions, store::widths(&painter, &sizes, &rows), history),
            ..capacity
        };
        if next == capacity {
            return (rows, sizes);
        }
        capacity = next;
    }
}

/// Returns the edges of columns in a frame. If they don't fit, the widest ones get less.
fn edges(widths: Vec<i32>, frame: Rect) -> Vec<i32> {
    let capped = |most: i32| widths.iter().map(move |width| most.min(*width));
    let most = (0..=frame.width()).rev().find(|most| capped(*most).sum::<i32>() <= frame.width());
    Scale::edges(frame.left, capped(most.unwrap_or(0)))
}

impl Figure<'_> {
    fn scene(&self, source: &Source, handles: Option<&mut HandleBuilder>) -> Scene {
        let (width, height) = self.hints.stage.size();
        let mut scene = Scene { width, height, elements: Vec::new() };
        self.headings(&mut scene);
        self.network(&mut scene);
        for (row, frames) in self.placed_rows() {
            self.member(&mut scene, row, frames);
            let first = scene.elements.len();
            self.log(&mut scene, row, frames);
            if !self.rows.omitted.store {
                self.store(&mut scene, row, frames);
            }
            // what a crashed member has on its disk mustn't seem to answer
            if row.member.role == Role::Crashed {
                for element in &mut scene.elements[first..] {
                    element.classes += " faded";
                }
            }
        }
        self.clients(&mut scene, source);
        if let Some(handles) = handles {
            self.handles(&mut scene, handles);
        }

        // these take the room that is left
        self.notes(&mut scene);
        self.messages(&mut scene, source.timeline.world());

        // before a lesson has come to terms, a second colour would be a riddle
        if self.rows.omitted.terms {
            scene.recolor_terms(|_| Omitted::ANY_TERM);
        }
        scene
    }

    fn headings(&self, scene: &mut Scene) {
        let (words, rows, theme) = (self.painter.words, self.rows, &self.theme);
        let revisions = (!rows.omitted.store).then_some(self.revisions);
        let by_index = if rows.omitted.indexes { "" } else { words.rows.by_index };
        let compacted = rows.rows.iter().flat_map(|row| &row.store).map(|it| it.compacted).min();
        let by_revision = &*match compacted {
            _ if rows.omitted.revisions => String::new(),
            Some(revision @ 1..) => words.inside.compacted_at(revision),
            _ => words.rows.by_revision.into(),
        };
        // the only key is named once
        let key =
            if let [key] = &rows.keys[..] { self.painter.key_wordings(key).next() } else { None };

        for (axis, scale, name, detail, key) in [
            (Axis::Index, self.indexes, words.ring.log, by_index, None),
            (Axis::Revision, revisions, words.ring.store, by_revision, key),
        ] {
            let Some(scale) = scale else { continue };
            let frame = scale.span(self.layout.titles).shrink_x(theme.stroke);
            let name = Text::note(name).bold();
            let keyed = name.clone() + key.map(|it| Text::note("·") + it).unwrap_or_default();
            let wordings = [keyed.clone() + Text::note(detail), keyed, name];
            let title = theme.fit(wordings, frame.width());
            scene.add(theme.label(ElementKind::Title(axis).shared(), &title, frame, Anchor::Start));
            if !detail.is_empty() {
                self.numbers(scene, axis, scale);
            }
        }
        if let Some(flag) = rows.request.as_ref().and_then(|request| request.flag)
            && let Some(indexes) = self.indexes
        {
            self.flag(scene, flag, indexes);
        }
    }

    /// Writes its number above each column that isn't a fold.
    fn numbers(&self, scene: &mut Scene, axis: Axis, scale: Scale) {
        let (theme, rows) = (&self.theme, self.rows);
        let (followed, conflict) = match axis {
            Axis::Index => (rows.focus.index.map(|it| it as i64), rows.agreement.conflict()),
            Axis::Revision => (rows.followed_revision(), None),
        };
        // a jump in the numbers would look like a hole, which a log never has
        let is_left_out = |at: &usize| axis == Axis::Index && rows.is_housekeeping(*at);
        let first =
            (0..scale.columns.len().saturating_sub(1)).rfind(is_left_out).map_or(0, |at| at + 1);
        for (position, column) in
            scale.columns.iter().enumerate().skip(first).filter(|(_, it)| !it.is_fold())
        {
            let frame = scale.column(position, self.layout.axes);
            let tone = if column.is(conflict.map(|it| it as i64)) {
                Tone::Alarm
            } else if column.is(followed) {
                Tone::Hue
            } else {
                Tone::Muted
            };
            let text = theme.fit([Text::literal(column.to).bold().tone(tone)], frame.width());
            let id = ElementKind::Number(axis, column.to).shared();
            let mut number = theme.label(id, &text, frame, Anchor::Middle).hue(Hue::You);
            if axis == Axis::Index {
                number.control =
                    Control::Button(self.painter.words.rows.entry_name(column.to as u64));
            }
            scene.add(number);
        }
    }

    /// Draws a link from each member to the next one, or the tear that parts them.
    fn network(&self, scene: &mut Scene) {
        let mut path = String::new();
        for pair in self.layout.rows.windows(2) {
            let (above, below) = (&pair[0], &pair[1]);
            if let Some(gap) = self.layout.tear_between(above, below) {
                let left = Point { x: self.columns.gutter.left, y: gap.center_y() };
                path += &tear(&self.theme, left, gap.shrink_x(self.theme.stroke).right_center());
            } else {
                let link = CubicBezier::straight(above.circle.center(), below.circle.center());
                let id = ElementKind::Divider.of(above.member);
                let ends = link.until(0.7).reversed().until(0.58);
                scene.add(Element::curve(id, ends, Style::Link).hue(Hue::Grey));
            }
        }
        if !path.is_empty() {
            let line = Element::path(Ring::Rift.shared(), path, Style::Line);
            scene.add(line.hue(Hue::Alarm).classes("tear"));
        }
    }

    fn member(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let card = self.sizes.card(frames);
        for (nth, mut ground) in
            self.painter.raised_card(frames.member, card).into_iter().enumerate()
        {
            // unlike the ring's cards, it lies below the read index's pole
            ground.id.kind = ElementKind::Detail { layer: Layer::Ground, name: "card".into(), nth };
            if row.member.is_down() {
                ground.style =
                    if ground.style == Style::Shadow { Style::Clear } else { Style::Disk };
            }
            scene.add(ground);
        }

        let painter = Painter { theme: self.sizes.large, ..self.painter };
        painter.member(scene, row, frames.circle);
        let room = Rect { top: frames.whole.top - self.sizes.between / 2, ..frames.whole };
        self.painter.crown_or_cross(scene, self.rows, &row.member, frames.circle, room);
    }
}
