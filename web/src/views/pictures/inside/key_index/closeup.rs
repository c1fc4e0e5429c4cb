//! The key index's close-up: a read finds its key, then its revision, and then its row.

use super::tree;
use crate::views::pictures::inside::closeup::{CloseUp, CloseUpBuilder, Source};
use engine::{
    etcd::{
        mvcc::{KeyIndex, Revision, Row, Store, key_index::KeyVersion},
        server::{RangeRequest, Request},
    },
    lab::script::syntax::print,
};
use figures::{
    options::Choice,
    read::entry::{
        label::{self, Label},
        short_names::ShortNames,
    },
    scene::{
        Anchor, Axis, Beat, Control, Element, ElementKind, Em, Exit, Hue, Layer, Point, Rect,
        Shape, Style, Text, Theme, Tone, columns::Column,
    },
    text::measure::count,
    widgets::blue_if,
};
use model::{
    present::pictures::closeup::{focus::short_names, key_read::KeyRead},
    text::Words,
};

/// The column of the three steps. A narrow stage has them above their pictures.
const STEPS_WIDTH: Em = Em(13.5);
const COLUMN_WIDTH: Em = Em(6.9);
const NARROW_COLUMN_WIDTH: Em = Em(5.6);
const MIN_COLUMNS: usize = 4;
/// With more, a few changes would look lost.
const RESERVED_COLUMNS: usize = 5;

const DOT_SIZE: Em = Em(2.7);

struct History<'a> {
    read: &'a KeyRead<'a>,
    columns: Vec<Column>,
    capacity: usize,
    rows: Vec<Option<Row>>,
    /// False while a read of yours is still on its way.
    is_walked: bool,
    compaction: Option<i64>,
}

pub fn draw(source: &Source, store: &Store) -> CloseUp {
    let (text, theme, focus) = (&source.words.closeup, source.theme, source.focus);
    let Some(read) = &KeyRead::new(store, source.choice, focus) else {
        return draw_empty(source, store);
    };

    let width = source.size.0
        - 2 * theme.line_height
        - if source.is_narrow() { 0 } else { theme.px(STEPS_WIDTH) };
    let room = MIN_COLUMNS.max(
        (width / theme.px(if source.is_narrow() { NARROW_COLUMN_WIDTH } else { COLUMN_WIDTH }))
            as usize,
    );
    let columns = read.columns(focus.last_revision(store), room);
    // a read that finds no key or no such revision lights nothing
    let is_followed = focus.is_read() && *source.choice == Choice::default();
    let missing = focus.key.as_ref().filter(|key| is_followed && **key != read.key);
    let is_open = focus.is_pending || missing.is_some() || focus.reads_at > Some(store.revision());
    let history = History {
        read,
        capacity: columns.len().max(room.min(RESERVED_COLUMNS)),
        rows: columns.iter().map(|column| read.row_in(column)).collect(),
        columns,
        is_walked: !(is_followed && is_open),
        compaction: focus.coming_compaction(store),
    };
    let found = read.found.and_then(|it| store.row(it.modified));
    let labels = Vec::from_iter(history.rows.iter().flatten().chain(&found).map(Label::of_row));
    let path = read.path();
    let names = short_names(source.timeline, &labels, path.iter().flat_map(tree::drawn_keys));
    let mut out = CloseUpBuilder::new(source, &names);

    let [mut upper, middle, lower] = frames(&mut out, store, path.len());
    upper.take_bottom(if out.is_tall() { theme.tile_height } else { theme.margin });
    let key = tree::draw(&mut out, &path, history.is_walked, upper);
    out.funnel("key", key, middle, Hue::You);
    let element = out.shape(Layer::Lines, "history", middle, Shape::Box(0), Style::Veil);
    out.add(element.hue(Hue::You).classes("pale"));
    history.draw(&mut out, middle, lower);

    let range =
        RangeRequest { key: read.key.clone(), revision: read.at, ..RangeRequest::default() };
    out.result.command = Some(print::request(&Request::Range(range)));
    out.result.neighbours = Some([read.at - 1, read.at + 1].map(|at| history.read_at(at)));
    if let Some(key) = missing {
        return out.finish(text.not_in_index(&label::key(key)), text.index_more);
    }
    let (answer, more) = answer(source.words, read, &names, found.as_ref());
    out.finish(answer, more)
}

fn draw_empty(source: &Source, store: &Store) -> CloseUp {
    let (text, names) = (&source.words.closeup, ShortNames::default());
    let mut out = CloseUpBuilder::new(source, &names);
    let hints = [text.no_keys_hint, text.no_revisions, text.no_rows];
    for (frame, hint) in frames(&mut out, store, 1).into_iter().zip(hints) {
        out.placeholder(hint, hint, frame.with_height(frame.height() - source.theme.margin));
    }
    out.finish(text.no_keys(store.revision()), text.index_more)
}

fn answer(
    words: Words,
    read: &KeyRead,
    names: &ShortNames,
    found: Option<&Row>,
) -> (String, String) {
    let (text, at, compacted) = (&words.closeup, read.at, read.store.compact_revision());
    let key = names.key(&read.key).first().map_or("", String::as_str);
    match found {
        Some(Row { kv, .. }) => {
            let value = names
                .value(&kv.key, &kv.value)
                .first()
                .cloned()
                .unwrap_or_else(|| label::value(&kv.value));
            (
                if kv.value.is_empty() {
                    text.was_empty(at, key)
                } else {
                    text.was(at, key, &value)
                },
                text.last_change(kv.mod_revision),
            )
        }
        None if at < compacted => (text.too_old(at), text.too_old_more(compacted)),
        None => (text.was_not(at, key), text.index_more.into()),
    }
}

/// Draws both sheets and the three steps, and returns the room of each step.
fn frames(out: &mut CloseUpBuilder, store: &Store, levels: usize) -> [Rect; 3] {
    let (theme, words, text, is_narrow) =
        (out.theme, out.words, &out.words.closeup, out.source.is_narrow());

    let title = if is_narrow { theme.button_height } else { 0 };
    let [keys, revisions, _, disk] = out.stage.bands([
        (title + levels.min(2) as i32 * theme.tile_height, levels.min(tree::MAX_LEVELS) as i32 + 3),
        (title + 3 * theme.tile_height, 4),
        (theme.padding, 0),
        (title + theme.request_height + theme.tile_height - theme.padding, 2),
    ]);
    // a phone scrolls to the rows of a deep tree
    out.stage.bottom = disk.bottom;
    let memory = out.ground("main", keys.union(revisions));
    let mut frames =
        [keys.with_x_of(memory), Rect { top: revisions.top, ..memory }, out.ground("disk", disk)];
    if out.is_tall() && !is_narrow {
        let mut corner = frames[0];
        out.cause(&mut corner.take_top(theme.button_height + theme.padding));
        frames[0].take_top(if levels > 1 {
            theme.button_height + theme.gap
        } else {
            theme.tile_height
        });
    }

    let notes =
        [text.tree_of(store.tree().len()), text.in_generations.into(), text.in_database.into()];
    let homes = [words.inside.memory, "", words.inside.disk];
    for (at, title) in [text.find_key, text.find_revision, text.read_row].into_iter().enumerate() {
        let frame = &mut frames[at];
        let mut block = if is_narrow {
            frame.take_top(theme.button_height)
        } else {
            frame.take_left(theme.px(STEPS_WIDTH)).with_height(theme.request_height + theme.gap)
        };
        let mut line = block.take_top(theme.button_height);
        let badge = line.take_left(theme.button_height + theme.gap).align(
            theme.chip_height,
            theme.chip_height,
            Anchor::Start,
        );
        out.add(
            theme
                .tile(
                    out.id(Layer::Elements, format!("step {at}")),
                    &[Text::literal(at + 1).bold()],
                    Style::Solid,
                    badge,
                )
                .shape(Shape::Round)
                .hue(Hue::You),
        );
        out.heading(title, line, title, "", if is_narrow { homes[at] } else { "" });
        if !is_narrow {
            let place = block.row(0, 2).with_x_of(line);
            out.note(format!("how {at}"), &notes[at], place, Anchor::Start);
            let words = [text.in_memory, "", words.inside.on_disk][at];
            out.note(format!("home {at}"), words, block.row(1, 2).with_x_of(line), Anchor::Start);
        }
    }
    frames
}

impl History<'_> {
    fn read_at(&self, at: i64) -> Choice {
        Choice {
            key: Some(self.read.key.clone()),
            at: Some(at.clamp(1, self.read.store.revision())),
            ..Choice::default()
        }
    }

    fn cell_of(&self, revision: i64, line: Rect) -> Rect {
        line.column(self.columns.iter().position(|it| it.has(revision)).unwrap_or(0), self.capacity)
    }

    fn is_found(&self, revision: Revision) -> bool {
        self.is_walked && self.read.found.is_some_and(|it| it.modified == revision)
    }

    fn is_doomed(&self, index: &KeyIndex, revision: Revision) -> bool {
        self.compaction.is_some_and(|at| revision.main <= at && index.kept(at) != Some(revision))
    }

    fn draw(&self, out: &mut CloseUpBuilder, frame: Rect, mut disk: Rect) {
        let (theme, read) = (out.theme, self.read);
        let line = (theme.line_height + theme.stroke, 1);
        let [handle, axis, _, band, versions, titles] = frame.bands([
            (theme.button_height, 1),
            line,
            (theme.gap, 1),
            (theme.button_height + theme.padding, 1),
            line,
            line,
        ]);
        let band = band.at_most(band.width(), theme.request_height);
        self.axis(out, axis, handle.union(band));
        self.generations(out, band, titles);
        self.changes(out, band, versions);
        self.compacted(out, frame, handle);

        let facts = disk.take_bottom(theme.line_height);
        let rows = disk.at_most(
            disk.width(),
            (disk.height() - theme.margin).min(theme.request_height + theme.line_height),
        );
        self.rows(out, rows);

        let from = self.cell_of(read.at, axis).center_bottom();
        let words = Text::words(out.words.closeup.read_at);
        let knob = out.pill("read at", words, Style::Solid, from.x, handle);
        out.result.scene.remove_labels_at(knob.rect);
        out.add(knob.hue(Hue::You));
        let Some(KeyVersion { modified, created, version, .. }) =
            read.found.filter(|it| self.is_found(it.modified))
        else {
            return;
        };

        let dot = dot(&theme, self.cell_of(modified.main, band)).expand(theme.stroke);
        let corners = if from.x > dot.right {
            vec![from, Point { y: dot.center_y(), ..from }, dot.right_center()]
        } else {
            vec![from, Point { y: dot.top, ..from }]
        };
        let name = format!("to revision {modified}");
        let shape = Shape::Connector(corners);
        let stroke = out.line(name, shape, Style::Line);
        out.add(stroke.hue(Hue::You).beat(Beat::Apply).changes(Beat::Room));
        let down =
            vec![dot.center_bottom(), Point { x: dot.center_x(), y: rows.top - theme.stroke }];
        let name = format!("to row {modified}");
        let shape = Shape::Connector(down);
        let stroke = out.line(name, shape, Style::Line);
        out.add(stroke.hue(Hue::You).beat(Beat::Store).changes(Beat::Room));
        let wordings = ["_revision", ""].map(|it| {
            Text::literal(format!(
                "create{it} {} · mod{it} {} · version {version}",
                created.main, modified.main
            ))
        });
        let mut label =
            out.label("facts", wordings.map(|it| it.tone(Tone::Muted)), facts, Anchor::Middle);
        label.rect = label
            .rect
            .translate(Point { x: dot.center_x() - facts.center_x(), y: 0 })
            .clamp_x(facts);
        out.add(label.beat(Beat::Store));
    }

    fn axis(&self, out: &mut CloseUpBuilder, line: Rect, area: Rect) {
        for column in self.columns.iter().filter(|it| it.from <= self.read.store.revision()) {
            let cell = self.cell_of(column.from, line);
            let number = if column.has(self.read.at) {
                Text::literal(self.read.at).bold().tone(Tone::Hue)
            } else {
                out.painter.range(column.from, column.to, cell.width()).tone(Tone::Muted)
            };
            let name = format!("revision {}", column.from);
            out.add(out.label(name, [number], cell, Anchor::Middle).hue(Hue::You));

            let name = format!("read at {}", column.to);
            let shape = Shape::Box(out.theme.radius);
            let target = out.shape(Layer::Badges, name, area.with_x_of(cell), shape, Style::Clear);
            out.result.choices.insert(target.id.clone(), self.read_at(column.to));
            out.add(target.control(Control::Handle(out.words.closeup.read_at_revision(column.to))));
        }
    }

    /// Draws a band for each generation. A fold can hide several.
    fn generations(&self, out: &mut CloseUpBuilder, line: Rect, titles: Rect) {
        let (theme, text, index) = (out.theme, &out.words.closeup, self.read.index);
        let mut began = None;
        for (at, column) in self.columns.iter().enumerate() {
            began = began.or(self.read.changes_in(column).first().map(|_| column));
            let is_over = index.get(column.to).is_none();
            let ends_gap =
                self.columns.get(at + 1).is_none_or(|it| !self.read.changes_in(it).is_empty());
            if began.is_none()
                && (ends_gap || column.has(self.read.at))
                && (self.read.store.compact_revision()..=self.read.store.revision())
                    .contains(&column.from)
            {
                let place = self.cell_of(column.from, line);
                out.note(format!("gap {}", column.from), text.no_such_key, place, Anchor::Middle);
            }
            let Some(first) = began.take_if(|_| is_over || at + 1 == self.columns.len()) else {
                continue;
            };

            let [start, end] = [first, column].map(|it| self.cell_of(it.from, line).center_x());
            let reach = line.height() / 2;
            let rect = Rect {
                left: start - reach,
                right: if is_over { end + reach } else { line.right - theme.gap },
                ..line
            };
            let all = Vec::from_iter(index.generations_within(first.from, column.to).take(2));
            let since = all.first().map_or(first.from, |it| it.created().main);
            let shape = Shape::Capsule { is_start_open: since < first.from, is_end_open: !is_over };
            let is_doomed = is_over && self.compaction.is_some_and(|at| column.to < at);
            let style = if is_doomed { Style::Wash } else { Style::Band };
            let band = out.shape(Layer::Frames, format!("generation {since}"), rect, shape, style);
            out.add(band.hue(if is_doomed { Hue::Alarm } else { Hue::Ink }));

            let [only] = &all[..] else { continue };
            let wordings = match only.tombstone {
                Some(end) => [text.generation_ended(since, end.main), text.generation.into()],
                None => [text.generation_open(since), text.generation.into()],
            };
            let frame = self.beside_arrow(&theme, titles.with_x_of(rect), line);
            let wordings = wordings.map(|it| Text::words(it).bold());
            out.add(out.label(format!("generation {since}"), wordings, frame, Anchor::Start));
        }
    }

    /// Returns the larger part of a frame that the arrow to the row leaves free.
    fn beside_arrow(&self, theme: &Theme, frame: Rect, line: Rect) -> Rect {
        match self.read.found.map(|it| self.cell_of(it.modified.main, line).center_x()) {
            Some(x) if (frame.left..frame.center_x()).contains(&x) => {
                Rect { left: x + theme.padding, ..frame }
            }
            Some(x) if (frame.left..frame.right).contains(&x) => {
                Rect { right: x - theme.padding, ..frame }
            }
            _ => frame,
        }
    }

    fn changes(&self, out: &mut CloseUpBuilder, line: Rect, captions: Rect) {
        let (theme, member) = (out.theme, out.source.machine.id);
        for column in &self.columns {
            let (cell, changes) = (self.cell_of(column.from, line), self.read.changes_in(column));
            let Some(&(revision, version)) = changes.last() else { continue };
            if changes.len() > 1 && column.is_fold() {
                let wordings =
                    [out.words.closeup.changes(changes.len()), count(changes.len() as i64)]
                        .map(Text::note);
                let name = format!("changes {}", column.from);
                out.add(out.label(name, wordings, captions.with_x_of(cell), Anchor::Middle));
                continue;
            }

            let id = ElementKind::Change { key: self.read.key.clone(), revision: revision.main }
                .of(member);
            let is_found = self.is_found(revision);
            let hue = if self.is_doomed(self.read.index, revision) {
                Hue::Alarm
            } else {
                blue_if(is_found)
            };

            let wordings = if let Some(version) = version {
                let number = out.fit([Text::literal(revision.main).bold().tone(Tone::Hue)], cell);
                let rect = dot(&theme, cell);
                let rect = rect.align(
                    rect.width().max(theme.heading().width(&number) + theme.gap).min(cell.width()),
                    rect.height(),
                    Anchor::Middle,
                );
                let dot = theme.heading().tile(
                    id,
                    &[number],
                    if is_found { Style::Solid } else { Style::Sheet },
                    rect,
                );
                out.add(
                    dot.shape(Shape::Round)
                        .hue(hue)
                        .aliases([format!("v{version}")])
                        .beat(Beat::Apply)
                        .changes(if is_found { Beat::Apply } else { Beat::Room }),
                );
                [format!("version {version}"), format!("v{version}")].map(Text::literal)
            } else {
                out.add(
                    Element::new(
                        id,
                        Rect::square(cell.center(), theme.type_size),
                        Shape::Cross,
                        Style::Line,
                    )
                    .hue(hue)
                    .beat(Beat::Apply)
                    .changes(Beat::Room),
                );
                [out.words.storage.tombstone, out.words.inside.deleted].map(Text::words)
            };

            let (frame, anchor) = if is_found {
                (self.after_middle(&theme, column, captions), Anchor::Start)
            } else {
                (captions.with_x_of(cell), Anchor::Middle)
            };
            let wordings = wordings.map(|it| it.tone(Tone::Muted));
            out.add(out.label(format!("version at {revision}"), wordings, frame, anchor));
        }
    }

    /// Returns the room from the arrow in the middle of a column up to the next change.
    fn after_middle(&self, theme: &Theme, column: &Column, line: Rect) -> Rect {
        let next = self
            .columns
            .iter()
            .find(|it| it.from > column.to && !self.read.changes_in(it).is_empty());
        let right = next.map_or(line.right, |it| self.cell_of(it.from, line).left);
        Rect { left: self.cell_of(column.from, line).center_x() + theme.padding, right, ..line }
    }

    /// Shades the revisions that can't be read any more, or marks those that a compaction is about to remove.
    fn compacted(&self, out: &mut CloseUpBuilder, frame: Rect, line: Rect) {
        let (text, compacted) = (&out.words.closeup, self.read.store.compact_revision());
        let before = |revision| Rect { right: self.cell_of(revision, frame).left, ..frame };
        if compacted > 0 {
            let shade = out
                .shape(
                    Layer::Lines,
                    "compacted",
                    Rect { top: frame.center_y() - out.theme.line_height, ..before(compacted) },
                    Shape::Box(0),
                    Style::Veil,
                )
                .hue(Hue::Grey);
            out.add(shade.takes(Axis::Revision, 0..=compacted, Exit::Compacted).beat(Beat::Apply));
        }

        let (revision, words, tone) = match self.compaction {
            Some(at) => (at, text.will_compact(at), Tone::Alarm),
            None if compacted > 0 => {
                (compacted, out.words.inside.compacted_at(compacted), Tone::Ink)
            }
            None => return,
        };
        out.add(
            out.rule("compaction", before(revision).right, frame).hue(if tone == Tone::Alarm {
                Hue::Alarm
            } else {
                Hue::Grey
            }),
        );
        let place = line.with_x_of(before(revision)).shrink_x(out.theme.padding);
        let wordings = [Text::words(words).bold().tone(tone)];
        out.add(out.label("compaction", wordings, place, Anchor::End));
    }

    /// Draws the row of each revision. Those of other keys are grey.
    fn rows(&self, out: &mut CloseUpBuilder, line: Rect) {
        let (store, unwritten) = (self.read.store, self.read.first_unwritten());
        for (column, row) in self.columns.iter().zip(&self.rows) {
            let (cell, name) = (self.cell_of(column.from, line), format!("row {}", column.from));
            let Some(row) = row else {
                if column.is_fold() {
                    let lines = [Text::literal("…").tone(Tone::Muted)];
                    out.add(out.tile(name, &lines, Style::Folded, cell));
                } else if (2..=store.revision()).contains(&column.from) {
                    let lines = [Text::note(out.words.inside.gone)];
                    out.add(out.tile(name, &lines, Style::Hollow, cell).changes(Beat::Notify));
                }
                continue;
            };

            let (label, is_found) = (Label::of_row(row), self.is_found(row.revision));
            let (style, hue, tone) = if store
                .key_index(&row.kv.key)
                .is_some_and(|it| self.is_doomed(it, row.revision))
            {
                (Style::Wash, Hue::Alarm, Tone::Hue)
            } else if unwritten.is_some_and(|first| first <= row.revision) {
                (Style::Dashed, blue_if(is_found), Tone::Hue)
            } else if row.kv.key == self.read.key {
                (if is_found { Style::Solid } else { Style::Band }, blue_if(is_found), Tone::Ink)
            } else {
                (Style::Folded, Hue::Ink, Tone::Muted)
            };
            let [key, value] = out.row_lines(&label, cell);
            let number = out.fit(
                [format!("rev {}", row.revision), row.revision.to_string()].map(Text::literal),
                cell,
            );
            let tile = out
                .tile(name, &[number, key, value].map(|it| it.emphasis(tone)), style, cell)
                .hue(hue)
                .aliases(label.aliases());
            out.add(tile.beat(Beat::Store).changes(if is_found {
                Beat::Store
            } else {
                Beat::Room
            }));
        }
    }
}

fn dot(theme: &Theme, cell: Rect) -> Rect {
    Rect::square(cell.center(), theme.px(DOT_SIZE).min(cell.height() - theme.padding))
}
