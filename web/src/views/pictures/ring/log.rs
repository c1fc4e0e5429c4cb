//! The end of a log on a card. Earlier entries take no room, because an index counts them.

use super::{Drawing, card::LABEL_WIDTH, seating::Seat, space::FreeSpace};
use crate::views::pictures::parts::Painter;
use engine::base::SmallSet;
use engine::{base::Index, sim::Peer};
use model::{
    present::pictures::{
        parts::{axis::Column, label::Purpose},
        rows::{Row, Rows},
    },
    scene::{
        Anchor, Axis, Control, Element, ElementKind, Em, Hue, Origin, Point, Rect, Ring, Scale,
        Scene, Shape, Style, Text, Tone,
    },
};
use std::iter::repeat_n;

/// The fold of the earlier entries, and two more.
const MIN_COLUMNS: usize = 3;
/// No column is wider, however long its value.
const MAX_ENTRY_WIDTH: Em = Em(6.0);

/// Returns the width that each column needs for the words of its entries.
pub(super) fn entry_widths(painter: &Painter, rows: &Rows) -> Vec<i32> {
    let theme = &painter.theme;
    let mut widths = vec![theme.button_height; rows.indexes.len()];
    let mut measured = SmallSet::default();
    let cells = rows.rows.iter().flat_map(|row| &row.log).flat_map(|log| &log.cells);
    for cell in cells.filter(|cell| measured.insert((cell.piece.to, cell.term))) {
        let word = match &cell.entry {
            Some(entry) if entry.label.purpose == Purpose::NewLeader => {
                Text::words(painter.words.inside.term(entry.term))
            }
            Some(entry) => painter.label_word(&entry.label, theme.px(MAX_ENTRY_WIDTH)),
            None => continue,
        };
        let width = &mut widths[cell.piece.column];
        *width = (theme.width(&word) + theme.margin).max(*width);
    }
    widths
}

impl Drawing<'_> {
    /// Draws the word "log" and the entries. Away from its circle, a card without a header `is_nameless`.
    pub(super) fn titled_log(
        &self,
        scene: &mut Scene,
        row: &Row,
        mut line: Rect,
        is_nameless: bool,
    ) {
        let title = vec![if is_nameless {
            Text::literal(row.member.id).bold()
        } else {
            Text::note(self.painter.words.ring.log)
        }];
        let mut frame = line.take_left(self.theme.px(LABEL_WIDTH));
        self.write(scene, row, ElementKind::Title(Axis::Index), title, &mut frame, Anchor::Start);

        let edges = Scale::edges(line.left, self.column_widths(line.width()));
        let scale =
            Scale::new(&self.rows.indexes, self.measures.capacity.indexes, line).with_edges(&edges);
        self.log(scene, row, scale, line);
    }

    /// Shares a width evenly, except that a long word gets what the short ones can spare. If
    /// that isn't enough, the oldest entry folds.
    fn column_widths(&self, width: i32) -> Vec<i32> {
        let mut needed = self.entry_widths.clone();
        needed.resize(self.measures.capacity.indexes, 0);
        let subjects = [self.rows.focus.index, self.rows.agreement.conflict()];
        let is_spare =
            |oldest: &Column| !subjects.iter().flatten().any(|it| oldest.has(*it as i64));
        let can_fold = needed.len() > MIN_COLUMNS
            && !self.hints.is_guided
            && self.rows.indexes.get(1).is_some_and(is_spare);
        let folded = if can_fold && needed[1..].iter().sum::<i32>() > width { 2 } else { 1 };

        let needed = &needed[folded..];
        let even = width / needed.len() as i32;
        let is_internal = |at| self.rows.indexes.get(at).is_some_and(|it: &Column| it.is_internal);
        let widths = |least: i32| {
            let columns = (folded..).zip(needed);
            columns.map(move |(at, it)| if is_internal(at) { *it } else { least.max(*it) })
        };
        let least = (0..=even).rfind(|least| widths(*least).sum::<i32>() <= width);
        let widths =
            widths(least.unwrap_or(0)).map(|it| if least.is_some() { it } else { it.min(even) });
        repeat_n(0, folded).chain(widths).collect()
    }

    pub(super) fn wordless_log(&self, scene: &mut Scene, row: &Row, line: Rect) {
        let scale = Scale::new(&self.rows.indexes, self.measures.capacity.indexes, line);
        self.log(scene, row, scale.with_fold_width(0), line);
    }

    /// Draws one entry with its word, and perhaps a stub before it.
    pub(super) fn narrow_log(&self, scene: &mut Scene, row: &Row, line: Rect, has_stub: bool) {
        let columns = &self.rows.indexes;
        let subject = self.subject_column();

        let stub_width = if has_stub { self.theme.line_height } else { 0 };
        let widths = (0..columns.len()).map(|position| {
            if position == subject {
                line.width() - stub_width
            } else if position > 0 && position + 1 == subject {
                stub_width
            } else {
                0
            }
        });
        let edges = Scale::edges(line.left, widths);
        self.log(
            scene,
            row,
            Scale::new(columns, columns.len().max(1), line).with_edges(&edges),
            line,
        );
    }

    fn log(&self, scene: &mut Scene, row: &Row, scale: Scale, line: Rect) {
        let (theme, member) = (&self.theme, row.member.id);
        let mut drawn = Scene::default();
        self.painter.entries(&mut drawn, self.rows, row, scale, line);
        let next_own = row.log.as_ref().map_or(0, |log| log.last as i64 + 1);
        let hides_gap =
            row.log.as_ref().is_ok_and(|log| log.behind == 1) && self.is_unheard_of(row, next_own);
        drawn.elements.retain(|it| {
            it.rect.width() > theme.stroke && !(hides_gap && it.id.kind == ElementKind::Missing)
        });

        // a member keeps the place of an entry that only others have, and an empty log shows where one will go
        let last = scale.columns.last().map_or(0, |column| column.to);
        let next = (scale.columns.len() < scale.capacity.min(2)).then_some(last + 1);
        for (position, index) in
            scale.columns.iter().map(|column| column.from).chain(next).enumerate()
        {
            let rect = self.painter.in_column(scale.column(position, line));
            let is_beyond = row.log.as_ref().is_ok_and(|log| index as Index > log.last)
                && !self.is_unheard_of(row, index);
            if is_beyond
                && rect.width() > theme.stroke
                && !drawn.elements.iter().any(|it| it.rect.intersects(rect))
            {
                scene.add(theme.tile(
                    Ring::Hole(index as Index).of(member),
                    &[],
                    Style::Hollow,
                    rect,
                ));
            }
        }

        for mut element in drawn.elements {
            // the rows open an index on a click. Here, the handles explain the entry
            element.control = Control::None;
            // its message has already crossed the ring, so it only has to get from the circle into the log
            if let (Origin::Copy(_), Some(seat)) = (&element.origin, self.seat(member)) {
                let Point { x, y } = seat.center;
                let start = Rect::around(x, y, element.rect.width(), element.rect.height());
                element.origin =
                    if element.hue == Hue::You { Origin::Within(start) } else { Origin::InPlace };
            }
            // an empty place says "not yet" by itself
            let lacks_one = element.id.kind == ElementKind::Missing
                && row.log.as_ref().is_ok_and(|log| log.behind == 1);
            if lacks_one || element.rect.width() <= theme.line_height {
                element.shape = Shape::Box(theme.gap);
                element.captions.clear();
            }
            scene.add(element);
        }
    }

    /// Returns true for a new leader's entry that can't reach a member. A place for it would appear
    /// there without a cause.
    fn is_unheard_of(&self, row: &Row, index: i64) -> bool {
        let has_it = |holder: &&Row| {
            let mut entries =
                holder.log.iter().flat_map(|log| &log.cells).flat_map(|cell| &cell.entry);
            entries.any(|it| it.index as i64 == index && it.label.purpose == Purpose::NewLeader)
        };
        let is_cut = |holder: &Row| {
            self.world.network().is_cut(Peer::Member(holder.member.id), Peer::Member(row.member.id))
        };
        let mut holders = self.rows.rows.iter().filter(has_it).peekable();
        holders.peek().is_some() && (row.member.is_down() || holders.all(is_cut))
    }

    /// Returns the position of the entry that matters most: where the logs differ, your request's, or the newest.
    pub(super) fn subject_column(&self) -> usize {
        let columns = &self.rows.indexes;
        let wanted = [self.rows.agreement.conflict(), self.rows.focus.index].into_iter().flatten();
        let mut positions =
            wanted.filter_map(|index| columns.iter().position(|it| it.is(Some(index as i64))));
        let newest = || columns.iter().rposition(|it| !it.is_fold());
        positions.next().or_else(newest).unwrap_or(columns.len().saturating_sub(1))
    }

    /// Names the index at which the logs differ above each card, and a step's index beside its entry.
    pub(super) fn index(&self, scene: &mut Scene, space: &mut FreeSpace, row: &Row, seat: &Seat) {
        let (theme, member) = (&self.theme, row.member.id);
        let card = self.layout.cards.get(&member).filter(|it| it.detail.has_history());
        let (Some(card), Ok(log), false) = (card, &row.log, self.rows.omitted.indexes) else {
            return;
        };
        let label = |index: Index, tone, frame: Rect, anchor| {
            let text = theme.fit(
                [Text::words(self.painter.words.ring.index(index as i64)).tone(tone)],
                frame.width(),
            );
            let id = ElementKind::Number(Axis::Index, index as i64).of(member);
            theme.label(id, &text, frame, anchor).hue(Hue::You)
        };
        let entry = |wanted: Index| {
            let is_it = |it: &&Element| matches!(it.id.kind, ElementKind::Entry { index, .. } if index == wanted);
            scene
                .elements
                .iter()
                .filter(|it| it.id.member == Some(member))
                .find(is_it)
                .map(|it| it.rect)
        };

        if let Some(index) = self.rows.agreement.conflict()
            && let Some(entry) = entry(index)
        {
            let tone = if log.committed < index { Tone::Alarm } else { Tone::Ink };
            let above =
                Rect { top: card.rect.top - theme.line_height, bottom: card.rect.top, ..entry };
            let label = label(index, tone, above.shrink_x(-theme.line_height), Anchor::Middle);
            if space.place_at(seat, label.rect) {
                scene.add(label);
            }
            return;
        }

        let of_step =
            self.rows.narration.step.as_ref().and_then(|it| Some((it.member, it.kind.index()?)));
        let of_request =
            self.rows.request.as_ref().and_then(|it| Some((it.member, self.rows.focus.index?)));
        if let Some((_, index)) = of_step.or(of_request).filter(|it| *it == (member, log.last))
            && let Some(entry) = entry(index)
            && self.rows.indexes.last().is_some_and(|it| it.to == index as i64)
        {
            let beside =
                Rect { left: entry.right + theme.padding, right: card.body.right, ..entry };
            scene.add(label(index, Tone::Hue, beside, Anchor::Start));
        }
    }
}
