//! The end of a log on a card. The cards of one side show the same indexes, and one of them names them.

use super::{
    Drawing,
    layout::CardFrame,
    seating::{Outward, Seat, SheetFrame},
    space::Room,
};
use crate::{
    read::{
        self, Row, Rows,
        entry::label::{Label, Purpose},
        log::{Cell, Entry, Safety},
    },
    scene::{
        Anchor, Axis, Control, ElementKind, Em, Hue, Id, Origin, Rect, Ring, Scale, Scene, Text,
        Theme, Tone, columns::Column,
    },
    widgets::{DroppedEntries, EntryTile, Faces, Log, Painter},
};
use engine::{base::Index, etcd::server::Request};
use std::ops::Range;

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
    faces: Faces,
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
        let cells = || rows.rows.iter().flat_map(|row| &row.log).flat_map(|log| &log.cells);
        let logged = cells().flat_map(|cell| &cell.entry).flat_map(|entry| &entry.label.key);
        let mut keys = logged.chain(&rows.keys);
        let names_keys = is_high && keys.next().is_some_and(|first| keys.any(|it| it != first));

        let (faces, theme) = match (names_keys, is_high) {
            (true, _) => (Faces::Keys, painter.theme),
            (false, true) => (Faces::Values, painter.theme.heading()),
            (false, false) => (Faces::Values, painter.theme),
        };
        let narrow = theme.px(FOLD_WIDTH) + theme.gap;
        // in a crowd, each card would repeat too much
        let tiles = if members > FEW_MEMBERS { 2 } else { 3 };
        let painter = painter.with_theme(theme);

        // your request has its room before it has its entry
        let request = rows.request.as_ref().filter(|it| it.flag.is_none());
        let yours = request.map(|request| {
            let entry = Entry::unlogged(Label::of_request(&request.asked));
            let entry = EntryTile::new(&entry, Safety::Stored, faces.of(rows, &entry));
            entry.width(&painter, tile.height()) + theme.gap
        });
        // without the sign for the earlier entries, a compaction would seem to trim the log
        let is_compaction = request.is_some_and(|it| matches!(it.asked, Request::Compact(_)));
        let usual = tile.width() + theme.gap;
        let widest = if is_compaction { yours.unwrap_or(usual) } else { usual };
        let room = room.min((tiles - 1) * usual + widest + narrow);

        let coming = match yours.filter(|_| request.is_some_and(|it| it.index.is_none())) {
            Some(width) => width,
            // a member that starts announces itself with one of etcd's own entries
            None if rows.outlook.restarted.is_some() => narrow,
            None => usual,
        };
        let mut widths = Log::widths(&painter, rows, faces, tile.height());
        widths[rows.indexes.len()..].fill(coming);
        for width in &mut widths {
            *width = if rows.omitted.log { 0 } else { room.min(*width) };
        }
        let (tile, room) =
            if rows.omitted.log { (Rect { right: tile.left, ..tile }, 0) } else { (tile, room) };
        let sides = sheets.iter().map(|it| on_sheet(rows, it, &widths, room)).collect();
        LogColumns { theme, tile, sides, faces }
    }

    /// Returns columns of one width for the last `count` entries.
    pub fn last(theme: Theme, rows: &Rows, tile: Rect, count: usize) -> LogColumns {
        let is_entry = |at: &usize| !rows.indexes[*at].is_fold() && !rows.is_housekeeping(*at);
        let mut widths = vec![0; rows.indexes.len()];
        for at in (0..widths.len()).rev().filter(is_entry).take(count) {
            widths[at] = tile.width() + theme.gap;
        }
        let sides = vec![SideColumns { widths, width: 0, spare: 0 }];
        LogColumns { theme: theme.heading(), tile, sides, faces: Faces::Values }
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
    let is_asked = rows
        .request
        .as_ref()
        .is_some_and(|it| Label::of_request(&it.asked).purpose == Purpose::Put);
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
    /// Returns the edges of the columns on a card.
    pub(super) fn edges(&self, card: &CardFrame) -> Vec<i32> {
        let SideColumns { widths, spare, .. } = &self.layout.columns.sides[card.sheet];
        Scale::edges(card.log.left + spare, widths.iter().copied())
    }

    /// Returns the cells that a card has room for, with their places.
    fn placed_cells<'a>(&self, card: &CardFrame, log: &'a read::log::Log) -> Vec<(&'a Cell, Rect)> {
        let edges = self.edges(card);
        let scale = Scale::new(&self.rows.indexes, 1, card.log).with_edges(&edges);
        let columns = log.cells.chunk_by(|one, next| one.piece.column == next.piece.column);
        let placed = columns
            .filter_map(<[Cell]>::last)
            .map(|cell| (cell, scale.column(cell.piece.column, card.log)));
        placed.filter(|(_, rect)| rect.width() > 0).collect()
    }

    pub(super) fn log(&self, scene: &mut Scene, row: &Row, seat: &Seat, card: &CardFrame) {
        let (LogColumns { theme, faces, .. }, edges) = (&self.layout.columns, self.edges(card));
        let scale = Scale::new(&self.rows.indexes, 1, card.log).with_edges(&edges);
        let first = scene.elements.len();
        Log { rows: self.rows, row, scale, faces: *faces }.draw(
            &self.painter.with_theme(*theme),
            scene,
            card.log,
        );

        let is_blank = scene.elements.len() == first;
        for element in &mut scene.elements[first..] {
            // the rows open an index on a click. Here, the handles explain the entry
            element.control = Control::None;
            // its message has already crossed the ring, so it only has to get from the circle into the log
            if let Origin::Copy(_) = element.origin {
                let start = Rect::around(
                    seat.center.x,
                    seat.center.y,
                    element.rect.width(),
                    element.rect.height(),
                );
                element.origin = Origin::Within(start);
            }
        }
        if let Ok(log) = &row.log
            && (is_blank || !self.placed_cells(card, log).is_empty())
            && !self.measures.is_triangle
        {
            self.earlier_entries(scene, log, seat, card);
        }
    }

    /// Stands in for the entries that are out of sight, so that the log doesn't seem to lack them.
    fn earlier_entries(
        &self,
        scene: &mut Scene,
        log: &read::log::Log,
        seat: &Seat,
        card: &CardFrame,
    ) {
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
        let text = self.theme.fit(range.into_iter().chain([Text::ellipsis()]), frame.width());
        let id = ElementKind::Blank(Axis::Index).of(seat.member);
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
    pub(super) fn indexes(&self, scene: &mut Scene, space: &mut Room, row: &Row, seat: &Seat) {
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
        if has_room
            && seat.outward == Outward::Right
            && !self.rows.omitted.store
            && !self.measures.is_low
        {
            write(Ring::DrumName.of(member), vec![Text::note(text.store)], card.drum, Hue::Ink);
        }
    }

    /// Lays the first entry that a member has dropped beside its card, struck out.
    pub(super) fn dropped(&self, scene: &mut Scene, space: &mut Room, row: &Row, seat: &Seat) {
        // until its turns are over, it's still in the log, or falling out of it
        let is_falling = self.rows.reveal.as_ref().is_some_and(|it| it.is_about(seat.member));
        let Some(dropped) = row.dropped.as_ref().filter(|_| !is_falling && !self.rows.omitted.log)
        else {
            return;
        };

        let dropped = DroppedEntries { member: seat.member, dropped, named: 1 };
        let side =
            (self.theme.button_height + self.theme.padding).min(self.layout.columns.tile.height());
        if let Some(frame) = space.place_remark(seat, dropped.size(&self.painter, side)) {
            dropped.draw(&self.painter, scene, frame);
        }
    }
}
