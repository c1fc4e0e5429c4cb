//! All members side by side: a card for each, with its log and its store.
//!
//! ```text
//!                     log by index               store by revision
//!  (OK)               1–12  13    14                    2    3
//!  you ─────── (n1)[   …  [cat] [dog]  term 2     pet ( cat  dog >  ]
//!                            on disk (n1)(n2) a majority ✓
//!              (n2)[   …  [cat] ┆dog┆             pet ( cat >   old ]
//! ```
//!
//! `layout` places the cards, and the other files put widgets on them.
//!
//! # Adding an element to the rows
//!
//! 1. Give it an identity in `web/figures/src/scene/id.rs`, and a value in `web/figures/src/read/`.
//! 2. Draw it in `web/figures/src/widgets/`, and place it in this folder.
//! 3. Check it against the engine in `web/figures/tests/checks/truth.rs`.

mod arrows;
mod clients;
mod handles;
mod layout;
mod messages;
mod notes;
mod store;

use super::LayoutHints;
use crate::{
    handles::HandleBuilder,
    omitted::Omitted,
    options::Options,
    read::{Capacity, Row, Rows, Source, disks::Disks, log::Safety},
    scene::{
        Anchor, Axis, Beat, CubicBezier, Element, ElementKind, Hue, Point, Rect, Ring, Scale,
        Scene, Shape, Style, Text, Theme,
    },
    widgets::{Faces, Log, Member, Numbers, Painter, tear},
};
use account::{cluster::frame::Role, request::Flag};
pub use layout::figure_height;
use layout::{Layout, MIN_COLUMNS, RowFrames, Sizes};

struct Drawing<'a> {
    painter: Painter<'a>,
    theme: Theme,
    source: &'a Source<'a>,
    options: &'a Options<'a>,
    hints: &'a LayoutHints,
    rows: &'a Rows,
    sizes: Sizes,
    layout: Layout,
    /// `None` if the logs are left out.
    indexes: Option<Scale<'a>>,
    revisions: Scale<'a>,
}

/// Reads as much of the members as the stage has room for, and draws it. The scene is never larger than the stage.
pub fn draw(
    source: &Source,
    hints: &LayoutHints,
    options: &Options,
    disks: &mut Disks,
    handles: Option<&mut HandleBuilder>,
) -> (Rows, Scene) {
    let (omitted, width) = (hints.omitted, hints.stage.width());

    let members = omitted.shown_members(source.frame.members.len());
    let mut hints = hints.grown(|theme| figure_height(theme, members, omitted, width));
    // in a member's story, it's only the card of the log that is left out
    hints.omitted.log &= source.opened.is_none();
    let keys = source.figure.cast.keys.as_ref().map_or(1, Vec::len);
    let mut capacity = Sizes::new(&hints, members, keys).capacity(&hints);

    // how wide the columns are only shows once they're read
    loop {
        let rows = Rows::read_figure(source, capacity, disks);
        let (sizes, names) = (Sizes::new(&hints, rows.rows.len(), keys), rows.short_names());
        let painter = Painter { theme: sizes.small, words: options.words, names: &names };
        let history = store::history_frame(&painter, &sizes, &rows);
        let (log, stores) =
            (log_widths(&painter, &sizes, &rows), store::widths(&painter, &sizes, &rows));
        let fitting = Capacity {
            indexes: fewer(capacity.indexes, &log, sizes.log, sizes.tile),
            revisions: fewer(capacity.revisions, &stores, history, sizes.tile),
            ..capacity
        };
        if fitting != capacity {
            capacity = fitting;
            continue;
        }

        let (log, stores) = (edges(log, sizes.log), edges(stores, history));
        let drawing = Drawing {
            painter,
            theme: painter.theme,
            source,
            options,
            hints: &hints,
            rows: &rows,
            sizes,
            layout: Layout::new(&sizes, &rows),
            indexes: (!hints.omitted.log)
                .then(|| Scale::new(&rows.indexes, 1, sizes.log).with_edges(&log)),
            revisions: Scale::new(&rows.revisions, 1, history).with_edges(&stores),
        };
        let scene = drawing.scene(handles);
        return (rows, scene);
    }
}

/// Returns the width of each index's column. A fold has room for its range, and for the word "snapshot".
fn log_widths(painter: &Painter, sizes: &Sizes, rows: &Rows) -> Vec<i32> {
    let mut widths = Log::widths(painter, rows, Faces::Keys, sizes.tile);
    for (width, column) in widths.iter_mut().zip(&rows.indexes) {
        let is_numbered = *width > 0 && !rows.omitted.indexes;
        if is_numbered
            && (!column.is_fold()
                || !sizes.is_phone && !column.is_internal
                || column.from == 1 && !sizes.is_phone)
        {
            *width = Numbers::width(painter, column).max(*width);
        }
    }

    let mut firsts = rows.rows.iter().flat_map(|row| &row.log).filter_map(|log| log.cells.first());
    if !sizes.is_phone && firsts.any(|cell| cell.safety == Safety::Cut) {
        let snapshot = painter.theme.width(&Text::note(painter.words.rows.snapshot));
        widths[0] = widths[0].max(snapshot + painter.theme.margin);
    }
    widths
}

/// Returns how many columns to read, so that those of these widths would fit a frame.
pub(super) fn fewer(count: usize, widths: &[i32], frame: Rect, tile: i32) -> usize {
    let excess = widths.iter().sum::<i32>() - frame.width();
    if excess <= 0 {
        return count;
    }
    let surplus = 1 + excess / (tile * 3 / 2).max(1);
    count.min(widths.len()).saturating_sub(surplus as usize).max(MIN_COLUMNS)
}

/// Returns the edges of columns in a frame. If they don't fit, the widest ones get less.
pub(super) fn edges(widths: Vec<i32>, frame: Rect) -> Vec<i32> {
    let capped = |most: i32| widths.iter().map(move |width| most.min(*width));
    let most = (0..=frame.width()).rev().find(|most| capped(*most).sum::<i32>() <= frame.width());
    Scale::edges(frame.left, capped(most.unwrap_or(0)))
}

impl Drawing<'_> {
    fn scene(&self, handles: Option<&mut HandleBuilder>) -> Scene {
        let (width, height) = self.hints.stage.size();
        let mut scene = Scene { width, height, elements: Vec::new() };

        self.headings(&mut scene);
        self.network(&mut scene);
        self.cuts(&mut scene);
        for (row, frames) in self.placed_rows() {
            self.member(&mut scene, row, frames);
            let first = scene.elements.len();
            if let Some(scale) = self.indexes {
                Log { rows: self.rows, row, scale, faces: Faces::Keys }.draw(
                    &self.painter,
                    &mut scene,
                    frames.entries,
                );
            }
            if !self.rows.omitted.store {
                self.store(&mut scene, row, frames);
            }
            // what a crashed member has on its disk mustn't seem to answer
            if row.member.role == Role::Crashed {
                for element in
                    scene.elements[first..].iter_mut().filter(|it| !it.classes.contains("faded"))
                {
                    element.classes += " faded";
                }
            }
        }
        let wires = self.clients(&mut scene);
        let mut earlier = Vec::new();
        if let Some(handles) = handles {
            self.handles(&mut scene, handles);
            earlier = self.earlier_answers(handles);
        }

        // these take the room that is left
        self.notes(&mut scene, earlier);
        self.messages(&mut scene, &wires);

        // before a lesson has come to terms, a second colour would be a riddle
        if self.rows.omitted.terms {
            scene.recolor_terms(|_| Omitted::ANY_TERM);
        }
        scene
    }

    fn placed_rows(&self) -> impl Iterator<Item = (&Row, &RowFrames)> {
        self.layout.rows.iter().filter_map(|frames| Some((self.rows.row(frames.member)?, frames)))
    }

    fn headings(&self, scene: &mut Scene) {
        let (words, rows, theme) = (self.painter.words, self.rows, &self.theme);
        let revisions = (!rows.omitted.store).then_some(self.revisions);
        let by_index = if rows.omitted.indexes { "" } else { words.rows.by_index };
        let compacted = rows.rows.iter().flat_map(|row| &row.store).map(|it| it.compacted).min();
        let by_revision = &*match compacted {
            _ if rows.omitted.revisions => String::new(),
            Some(revision @ 1..) => words.inside.compacted_at(revision),
            Some(_) | None => words.rows.by_revision.into(),
        };

        // a key that has no name on the cards is named once
        let is_named = store::names_keys(&self.sizes, rows);
        let key = rows
            .keys
            .first()
            .filter(|_| !is_named)
            .and_then(|key| self.painter.key_wordings(key).next());
        for (axis, scale, name, detail, key) in [
            (Axis::Index, self.indexes, words.ring.log, by_index, None),
            (Axis::Revision, revisions, words.ring.store, by_revision, key),
        ] {
            let Some(scale) = scale else { continue };
            let mut frame = scale.span(self.sizes.titles).shrink_x(theme.stroke);
            if axis == Axis::Revision {
                let whole = self.sizes.titles.with_x_of(self.sizes.store);
                frame.right = whole.right;
                if let Some(count) = self.other_keys(whole) {
                    frame.right = count.rect.left - theme.padding;
                    frame.left = frame
                        .left
                        .min(frame.right - theme.width(&Text::words(name).bold()))
                        .max(whole.left);
                    scene.add(count);
                }
            }
            let name = Text::words(name).bold();
            let keyed = name.clone() + key.map(|it| Text::note("·") + it).unwrap_or_default();
            let title = theme.fit([keyed.clone() + Text::note(detail), keyed, name], frame.width());
            scene.add(theme.label(ElementKind::Title(axis).shared(), &title, frame, Anchor::Start));
            if !detail.is_empty() {
                Numbers::of_rows(rows, axis, scale).draw(&self.painter, scene, self.sizes.axes);
            }
        }

        if let Some(flag) = rows.request.as_ref().and_then(|request| request.flag)
            && let Some(indexes) = self.indexes
        {
            self.flag(scene, flag, indexes);
        }
    }

    /// Draws the flag, with its pole down to the member that has the read index.
    fn flag(&self, scene: &mut Scene, flag: Flag, scale: Scale) {
        let Some(column) = scale.around(flag.index as i64, self.sizes.titles) else { return };
        let Some(row) = self.layout.row(flag.member) else { return };
        let left = column.right - self.theme.stroke / 2;
        let pole = Rect {
            left,
            top: column.center_y(),
            right: left + self.theme.stroke,
            bottom: row.entries.bottom + self.theme.gap,
        };

        let frame = scale.span(column);
        let mut cloth =
            self.painter.flag(flag, frame.with_height(frame.height() - self.theme.stroke));
        cloth.rect =
            cloth.rect.translate(Point { x: pole.right - frame.right, y: 0 }).clamp_x(frame);
        scene.remove_labels_at(cloth.rect);
        scene.add(cloth);
        scene.add(
            Element::new(ElementKind::Pole.shared(), pole, Shape::Round, Style::Solid)
                .hue(Hue::You)
                .beat(Beat::Append),
        );
    }

    /// Draws a link from each member to the next one, or the tear that parts them.
    fn network(&self, scene: &mut Scene) {
        let mut path = String::new();
        for pair in self.layout.rows.windows(2) {
            let (above, below) = (&pair[0], &pair[1]);
            if let Some(gap) = self.layout.tear_between(above, below) {
                // the wires of the clients pass it, because they aren't cut
                let clearance =
                    if self.sizes.is_phone { 0 } else { self.theme.margin + self.theme.padding };
                let left = Point { x: self.sizes.gutter.left + clearance, y: gap.center_y() };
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
        scene.elements.extend(self.painter.row_card(&row.member, frames.card));
        let member =
            Member { has_crown: self.rows.has_roles(), ..Member::button(self.painter.words, row) };
        member.draw(&self.painter, scene, frames.circle);
    }
}
