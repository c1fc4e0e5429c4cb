//! The end of a log on a card. The cards of one side show the same indexes, and one of them names them.

use super::{
    Drawing,
    layout::CardFrame,
    seating::{Outward, Seat, SheetFrame},
    space::FreeSpace,
};
use crate::{
    read::{
        Row, Rows,
        entry::label::Purpose,
        log::{Cell, Entry, Log, Safety},
    },
    scene::{
        Anchor, Axis, Control, Element, ElementKind, Em, Hue, Id, Origin, Rect, Ring, Scale, Scene,
        Style, Text, Theme, Tone, columns::Column,
    },
    widgets::Painter,
};
use engine::base::{Index, SmallSet};
use std::ops::Range;

/// No entry is wider, however long its value.
const MAX_ENTRY_WIDTH: Em = Em(6.6);
const FOLD_WIDTH: Em = Em(1.5);
/// With more members, one of them says what holds for all.
pub(super) const FEW_MEMBERS: usize = 5;

/// Returns the smallest entry and the drum beside a circle of this radius.
pub(super) fn entry_sizes(radius: i32, theme: &Theme) -> (Rect, Rect) {
    let side = (2 * radius - theme.gap).max(theme.line_height);
    (Rect::from_size(side, side), Rect::from_size(side * 6 / 11, side * 7 / 11))
}

/// The columns that the cards have room for.
pub(super) struct LogColumns {
    theme: Theme,
    /// The smallest entry.
    pub tile: Rect,
    sides: Vec<SideColumns>,
    /// The picture has several keys, and an entry is high enough to name its own.
    names_keys: bool,
    is_crowd: bool,
}

/// The columns on one side of the network.
struct SideColumns {
    /// One for each index of the rows, and for those that the action will add. A hidden one is 0.
    widths: Vec<i32>,
    /// The room that a card keeps for them.
    width: i32,
    /// The part of that before the first column, which stands for the earlier entries.
    spare: i32,
}

impl LogColumns {
    pub fn new(
        painter: &Painter,
        rows: &Rows,
        tile: Rect,
        room: i32,
        sheets: &[SheetFrame],
    ) -> LogColumns {
        let members: usize = sheets.iter().map(|sheet| sheet.members.len()).sum();
        let is_high = tile.height() >= painter.theme.tile_height;
        let theme = if is_high { painter.theme.heading() } else { painter.theme };
        let cells = || rows.rows.iter().flat_map(|row| &row.log).flat_map(|log| &log.cells);
        let logged = cells().flat_map(|cell| &cell.entry).flat_map(|entry| &entry.label.key);
        let mut keys = logged.chain(&rows.keys);
        let names_keys = is_high && keys.next().is_some_and(|first| keys.any(|it| it != first));

        let narrow = theme.px(FOLD_WIDTH) + theme.gap;
        // in a crowd, each card would repeat too much
        let tiles = if members > FEW_MEMBERS { 2 } else { 3 };
        let room = room.min(tiles * (tile.width() + theme.gap) + narrow);

        let (small, painter) = (painter.theme, Painter { theme, ..*painter });
        let most = theme.px(MAX_ENTRY_WIDTH).min(room - theme.gap);
        let width_of = |entry: &Entry| {
            let names_key = names_keys && entry.label.key.is_some();
            let lines = painter.entry_lines(entry, names_key, most - theme.padding);
            let mut lines = lines.into_iter().rev();
            let action = lines.next().map_or(0, |it| theme.width(&it.bold()) + theme.padding);
            let key = lines.next().map_or(0, |it| small.width(&it) + theme.padding + theme.gap);
            tile.width().max(action).max(key).min(most).max(theme.line_height) + theme.gap
        };

        // your request has its room before it has its entry
        let coming = rows.request.as_ref().filter(|it| it.index.is_none() && it.flag.is_none());
        let coming = match coming {
            Some(request) => width_of(&Entry::unlogged(request.label.clone())),
            // a member that starts announces itself with one of etcd's own entries
            None if rows.outlook.restarted.is_some() => narrow,
            None => tile.width() + theme.gap,
        };
        let mut widths = vec![coming; rows.index_count.max(rows.indexes.len())];
        for (width, column) in widths.iter_mut().zip(&rows.indexes) {
            *width = if column.is_fold() { narrow } else { tile.width() };
        }

        let mut measured = SmallSet::default();
        for cell in cells().filter(|cell| measured.insert((cell.piece.to, cell.term))) {
            let Some(entry) = &cell.entry else { continue };
            let width = &mut widths[cell.piece.column];
            *width = width_of(entry).max(*width);
        }

        for (position, width) in widths.iter_mut().enumerate() {
            if rows.omitted.log || rows.is_housekeeping(position) {
                *width = 0;
            }
        }

        let (tile, room) =
            if rows.omitted.log { (Rect { right: tile.left, ..tile }, 0) } else { (tile, room) };
        let sides = sheets.iter().map(|it| on_sheet(rows, it, &widths, room)).collect();
        LogColumns { theme, tile, sides, names_keys, is_crowd: members > FEW_MEMBERS }
    }

    /// Returns the width of a log on a sheet. An empty one has room for one entry.
    pub fn width(&self, sheet: usize) -> i32 {
        self.sides[sheet].width.max(self.tile.width())
    }
}

fn on_sheet(rows: &Rows, sheet: &SheetFrame, widths: &[i32], room: i32) -> SideColumns {
    let logs = sheet.members.iter().filter_map(|id| rows.row(*id)?.log.as_ref().ok());
    let last = logs.map(|log| log.last as i64).max().unwrap_or(0);
    let own = &rows.indexes[..rows.indexes.partition_point(|column| column.from <= last)];
    // a side that is too few doesn't know of the other side's entries, so it keeps no room for them
    let is_stranded = rows.network.sheets[sheet.number].verdict.is_some_and(|it| !it.is_majority);
    let shown =
        shown_columns(rows, own, if is_stranded { &widths[..own.len()] } else { widths }, room);

    // once a log scrolls, its card keeps one size, whichever entries come
    let is_scrolling = !is_stranded && (shown.start > 1 || shown.start == 0 && own.len() > 1);
    let used = widths[shown.clone()].iter().sum();
    let width = if is_scrolling { room } else { used };
    let widths =
        widths.iter().enumerate().map(|(at, it)| if shown.contains(&at) { *it } else { 0 });
    let starts_with_fold = rows.indexes.get(shown.start).is_some_and(Column::is_fold);
    let spare = if starts_with_fold { 0 } else { width - used };
    SideColumns { widths: widths.collect(), width, spare }
}

/// Returns the neighbouring columns that fit, around the one that matters most: where the logs differ, your request's, or the newest.
fn shown_columns(rows: &Rows, columns: &[Column], widths: &[i32], room: i32) -> Range<usize> {
    let wanted = [rows.agreement.conflict(), rows.focus.index].into_iter().flatten();
    let mut own =
        wanted.filter_map(|index| columns.iter().position(|it| it.is(Some(index as i64))));
    let coming = (widths.len() > rows.indexes.len()).then(|| widths.len() - 1);
    let newest = columns.iter().rposition(|it| !it.is_fold());
    let is_asked = rows.request.as_ref().is_some_and(|it| it.label.purpose == Purpose::Put);
    let subject = own.next().or(coming.filter(|_| is_asked)).or(newest).or(coming);
    let Some(subject) = subject else { return 0..columns.len().min(1) };

    let fits = |range: Range<usize>| widths[range].iter().sum::<i32>() <= room;
    let end = (subject + 1..=widths.len()).rfind(|end| fits(subject..*end)).unwrap_or(subject + 1);
    // the entries with which a cluster sets itself up aren't worth a sign
    let setup_end = rows.rows.iter().flat_map(|row| &row.log).map(|it| it.setup_end).max();
    let is_setup =
        columns.first().is_some_and(|it| it.is_fold() && Some(it.to as Index) <= setup_end);
    let start = (usize::from(is_setup)..subject).find(|start| fits(*start..end)).unwrap_or(subject);
    start..end
}

impl Drawing<'_> {
    /// Returns the place of a cell on a card, if its column is shown.
    fn entry_place(&self, card: &CardFrame, cell: &Cell) -> Option<Rect> {
        let SideColumns { widths, spare, .. } = &self.layout.columns.sides[card.sheet];
        let edges = Scale::edges(card.log.left + spare, widths.iter().copied());
        let scale =
            Scale::new(&self.rows.indexes, widths.len().max(1), card.log).with_edges(&edges);
        // a fold is too narrow to be divided, so it shows how safe its last entry is
        let place = self.painter.in_column(scale.column(cell.piece.column, card.log));
        (widths[cell.piece.column] > 0).then_some(place)
    }

    /// Returns the cells that a card has room for, with their places.
    fn placed_cells<'a>(&self, card: &CardFrame, log: &'a Log) -> Vec<(&'a Cell, Rect)> {
        let ends = log.cells.chunk_by(|one, next| one.piece.column == next.piece.column);
        let ends = ends.filter_map(<[Cell]>::last);
        ends.filter_map(|cell| Some((cell, self.entry_place(card, cell)?))).collect()
    }

    pub(super) fn log(&self, scene: &mut Scene, row: &Row, seat: &Seat, card: &CardFrame) {
        let (columns, member) = (&self.layout.columns, row.member.id);
        let log = match &row.log {
            Ok(log) => log,
            Err(blank) => {
                let wordings = [Text::note(self.painter.why_blank(*blank)), Text::literal("–")];
                return self.log_note(
                    scene,
                    ElementKind::Blank(Axis::Index).of(member),
                    wordings,
                    card.log,
                );
            }
        };

        let names_keys = columns.names_keys && (!columns.is_crowd || self.is_labelled(seat));
        let reveal = self.rows.reveal.as_ref().filter(|it| it.is_about(member));
        let struck = reveal.and_then(|it| it.struck());
        let mut rest = card.log;
        for (cell, rect) in self.placed_cells(card, log) {
            rest.left = rect.right;
            let mut element = match &cell.entry {
                Some(entry) => {
                    let names_key = names_keys && entry.label.key.is_some();
                    let theme = if names_key { self.theme } else { columns.theme };
                    let painter = Painter { theme, ..self.painter };
                    let lines = painter.tile_lines(entry, names_key, rect.width());
                    painter.cell_with(self.rows, row, (entry, cell.safety), lines, rect)
                }
                None => {
                    let fold = self.painter.fold_with(row, cell, vec![ellipsis()], rect);
                    // grey would suggest that a compaction has removed them
                    let is_past = cell.safety == Safety::Committed;
                    Element { style: if is_past { Style::Clear } else { fold.style }, ..fold }
                }
            };
            // the rows open an index on a click. Here, the handles explain the entry
            element.control = Control::None;
            // its message has already crossed the ring, so it only has to get from the circle into the log
            if let Origin::Copy(_) = element.origin {
                let start = Rect::around(seat.center.x, seat.center.y, rect.width(), rect.height());
                element.origin =
                    if element.hue.is_yours() { Origin::Within(start) } else { Origin::InPlace };
            }
            // blue dashes would hide the term, and in a crowd, the outlines would drown the rest
            if let Hue::Yours(term) = element.hue
                && (columns.is_crowd || cell.safety != Safety::Committed)
            {
                element.hue = Hue::Term(term);
            }
            if struck.is_some_and(|first| cell.piece.from >= first as i64) {
                element.hue = Hue::Alarm;
                scene.add(self.painter.strike(member, cell.piece.from as usize, rect));
            }
            scene.add(element);
        }

        // one entry that is on its way is no news
        if log.behind > 1 {
            let wordings = [self.painter.words.rows.behind(log.behind), format!("−{}", log.behind)];
            let wordings = wordings.map(|it| Text::words(it).tone(Tone::Alarm));
            self.log_note(scene, ElementKind::Missing.of(member), wordings, rest);
        }

        // that note says enough for a log with nothing in sight
        if rest != card.log || log.behind <= 1 {
            self.earlier_entries(scene, log, seat, card);
        }
    }

    /// Stands in for the entries that are out of sight, so that the log doesn't seem to lack them.
    fn earlier_entries(&self, scene: &mut Scene, log: &Log, seat: &Seat, card: &CardFrame) {
        if log.last <= log.setup_end {
            return;
        }
        let spare = self.layout.columns.sides[card.sheet].spare;
        let (frame, last) = match self.placed_cells(card, log).first() {
            Some((first, _)) => (
                Rect { right: card.log.left + spare, ..card.log },
                self.is_labelled(seat).then_some(first.piece.from - 1),
            ),
            None => (card.log, Some(log.last as i64)),
        };

        // the numbers say that the log still has them, whatever the store has compacted
        let is_whole = log.cells.iter().all(|it| it.safety != Safety::Cut);
        let last = last.filter(|_| is_whole && !self.rows.omitted.indexes);
        let range = last.map(|it| Text::literal(format!("1–{it}")).tone(Tone::Muted));
        let text = self.theme.fit(range.into_iter().chain([ellipsis()]), frame.width());
        let id = ElementKind::Blank(Axis::Index).of(seat.member);
        scene.add(self.theme.label(id, &text, frame, Anchor::Middle));
    }

    fn log_note(&self, scene: &mut Scene, id: Id, wordings: [Text; 2], frame: Rect) {
        let text = self.theme.fit(wordings, frame.width() - self.theme.padding);
        scene.add(self.theme.label(id, &text, frame, Anchor::Middle));
    }

    /// Returns true for the one member of its side that names the indexes: its leader once the action is over, or else the first.
    pub(super) fn is_labelled(&self, seat: &Seat) -> bool {
        let sheet = &self.layout.sheets[seat.sheet];
        let rows = sheet.members.iter().filter_map(|id| self.rows.row(*id));
        let rank = |row: &&Row| (!row.member.runs(), Some(row.member.id) != sheet.hub);
        let first = rows.filter(|row| row.log.is_ok()).min_by_key(rank);
        first.is_some_and(|row| row.member.id == seat.member)
    }

    /// Writes the indexes above a card's entries, and “store” above its drum.
    pub(super) fn indexes(&self, scene: &mut Scene, space: &mut FreeSpace, row: &Row, seat: &Seat) {
        let (theme, text, member) = (&self.theme, &self.painter.words.ring, row.member.id);
        let (Some(card), Ok(log)) = (self.layout.cards.get(&member), &row.log) else { return };
        let height = theme.line_height + theme.gap;
        let [above, below] = [card.body.above(height), card.body.below(height)]
            .map(|it| it.with_height(theme.line_height));
        let is_crossed = (space.is_on_link(above) || !space.is_free(above)) && space.is_free(below);
        let is_inside = self.layout.sheets[seat.sheet].rect.contains_rect(below);
        let line = if is_crossed && is_inside && !space.is_on_link(below) { below } else { above };
        let mut write = |id: Id, wordings: Vec<Text>, below: Rect, hue| {
            let labels = wordings
                .iter()
                .map(|it| theme.label(id.clone(), it, line.with_x_of(below), Anchor::Middle));
            let label =
                labels.into_iter().find(|it| space.place_at(seat, it.rect.shrink_x(-theme.stroke)));
            let is_placed = label.is_some();
            scene.elements.extend(label.map(|it| it.hue(hue)));
            is_placed
        };

        // during a cut, no member knows that the logs differ
        let conflict = self.rows.agreement.conflict().filter(|_| self.layout.sheets.len() == 1);
        let side = &self.layout.sheets[seat.sheet].members;
        let is_asked = self.rows.request.as_ref().is_none_or(|it| side.contains(&it.member));
        let entries = self.placed_cells(card, log).into_iter().filter(|(it, _)| it.entry.is_some());
        let mut has_room = true;
        for (position, (cell, rect)) in entries.enumerate() {
            let index = cell.piece.to;
            let is_conflict = conflict == Some(index as Index);
            let is_focus = self.rows.focus.index == Some(index as Index) && is_asked;
            let tone = if is_conflict || is_focus { Tone::Hue } else { Tone::Muted };
            let number = if self.rows.omitted.indexes {
                Text::default()
            } else {
                Text::literal(index).tone(tone)
            };

            let named = (position == 0).then(|| Text::note(text.log) + number.clone());
            let wordings = named.into_iter().chain([number]).filter(|it| !it.is_empty()).collect();
            let hue = if is_conflict && log.committed < index as Index {
                Hue::Alarm
            } else if is_conflict {
                Hue::Ink
            } else {
                Hue::You
            };
            let id = ElementKind::Number(Axis::Index, index).of(member);
            has_room &= write(id, wordings, rect, hue) || position > 0;
        }
        // on the left, “store” and “log” would be read as one phrase, and alone it would seem to name the card
        if has_room && seat.outward == Outward::Right && !self.rows.omitted.store {
            write(Ring::DrumName.of(member), vec![Text::note(text.store)], card.drum, Hue::Ink);
        }
    }

    /// Says below one entry what its dashes mean, unless a tally says that already.
    pub(super) fn pending_caption(&self, scene: &mut Scene, space: &mut FreeSpace) {
        let logs = || self.rows.rows.iter().flat_map(|row| &row.log);
        let is_committed = |cell: &Cell| {
            let mut knowing = logs().filter(|log| log.committed >= cell.piece.to as Index);
            knowing.any(|log| {
                log.cells.iter().any(|it| it.piece == cell.piece && it.term == cell.term)
            })
        };

        for (row, seat) in self.seated_rows().filter(|(row, _)| row.member.runs()) {
            let (Some(card), Ok(log)) = (self.layout.cards.get(&seat.member), &row.log) else {
                continue;
            };
            let mut cells = self.placed_cells(card, log).into_iter();
            let is_open = |cell: &Cell| {
                cell.safety == Safety::Stored && cell.entry.is_some() && !is_committed(cell)
            };
            let Some((_, entry)) = cells.find(|(cell, _)| is_open(cell)) else { continue };

            // it's wider than its entry, so it points at that
            let (theme, words) = (&self.theme, Text::note(self.painter.words.ring.on_disk_only));
            let line = card.rect.below(theme.line_height + theme.gap);
            let (x, stage) = (entry.center_x(), self.hints.stage);
            let (text, line, anchor) = if seat.outward == Outward::Left {
                let line = Rect { left: stage.left, right: x + theme.gap, ..line };
                (words + Text::note("↑"), line, Anchor::End)
            } else {
                let line = Rect { left: x - theme.gap, right: stage.right, ..line };
                (Text::note("↑") + words, line, Anchor::Start)
            };
            let label =
                theme.label(ElementKind::PendingCaption.of(seat.member), &text, line, anchor);
            if space.place_off_lines(seat, label.rect) {
                return scene.add(label);
            }
        }
    }

    /// Lays the first entry that a member has dropped beside its card, struck out.
    pub(super) fn dropped(&self, scene: &mut Scene, space: &mut FreeSpace, row: &Row, seat: &Seat) {
        let is_in_log = self
            .rows
            .reveal
            .as_ref()
            .is_some_and(|it| it.is_about(seat.member) && it.struck().is_some());
        if !is_in_log && !self.rows.omitted.log {
            let side = self.theme.button_height + self.theme.padding;
            let side = side.min(self.layout.columns.tile.height());
            self.painter
                .dropped_entries(scene, row, (1, side), |_, size| space.place_remark(seat, size));
        }
    }
}

fn ellipsis() -> Text {
    Text::literal("…").tone(Tone::Muted)
}
