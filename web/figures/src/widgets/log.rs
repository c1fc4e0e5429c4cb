//! A member's log: its entries, the hole where it lacks some, and a line below those it has applied.

use super::{Painter, style_of};
use crate::{
    read::{
        Piece, Row, Rows,
        entry::label::{Label, Purpose},
        log::{Cell, Entry, Log, Safety, dropped::Dropped},
        turn::Reveal,
    },
    scene::{
        Anchor, Axis, Beat, Control, CubicBezier, Element, ElementKind, Em, Exit, Glyph, Hue,
        Inner, Layer, Origin, Point, Rect, Ring, Scale, Scene, Shape, Style, Text, Tone,
    },
};
use account::cluster::frame::Role;
use engine::{
    base::{Index, MachineId},
    lab::insight::story::Kind,
};
use std::ops::Add;

/// The width of the fold with which a log begins.
pub const FOLD_WIDTH: Em = Em(3.7);
/// That of a run of etcd's own entries.
pub const INTERNAL_WIDTH: Em = Em(2.2);
const MAX_DROPPED_WIDTH: Em = Em(6.6);

impl Painter<'_> {
    /// Draws the entries into a line. The mark of the applied ones lies in the padding below it.
    pub fn log(&self, scene: &mut Scene, rows: &Rows, row: &Row, scale: Scale, line: Rect) {
        let theme = &self.theme;
        self.entries(scene, rows, row, scale, line);
        if let Ok(log) = &row.log
            && let Some(applied) = log.applied
            && !rows.omitted.indexes
        {
            let y = line.bottom + theme.gap;
            let rect = self.in_column(Rect::between(
                scale.left,
                end_of(applied, log, scale),
                y,
                theme.stroke,
            ));
            let style = if self.holds_two_lines(line) { Style::Solid } else { Style::Tinted };
            scene.add(
                Element::new(ElementKind::Applied.of(row.member.id), rect, Shape::Round, style)
                    .beat(Beat::Apply),
            );
        }
    }

    /// Draws the entries, their folds, and the hole where some are missing.
    pub fn entries(&self, scene: &mut Scene, rows: &Rows, row: &Row, scale: Scale, line: Rect) {
        let theme = &self.theme;
        let member = row.member.id;
        let log = match &row.log {
            Ok(log) => log,
            Err(blank) => {
                let rect = scale.span(line);
                let text = theme.fit([Text::note(self.why_blank(*blank))], rect.width());
                return scene.add(theme.tile(
                    ElementKind::Blank(Axis::Index).of(member),
                    &[text],
                    Style::Hollow,
                    rect,
                ));
            }
        };

        // one snapshot stands for all entries that are cut
        let (cut, kept) =
            log.cells.split_at(log.cells.partition_point(|it| it.safety == Safety::Cut));
        if let Some((first, last)) = cut.first().zip(cut.last()) {
            let all = Cell { piece: Piece { to: last.piece.to, ..first.piece }, ..last.clone() };
            let rect = scale.piece(first.piece, line).union(scale.piece(last.piece, line));
            let mut snapshot = self.fold(rows, row, &all, self.in_column(rect));
            if let Some(leader) = row.member.lead.machine
                && rows
                    .script
                    .as_ref()
                    .is_some_and(|it| it.member == member && it.step.kind == Kind::Sent)
            {
                snapshot.id = Inner::Snapshot.of(member);
                snapshot.style = Style::Outlined;
                let original = ElementKind::Entries { from: all.piece.from as Index }.of(leader);
                snapshot = snapshot.hue(Hue::You).origin(Origin::Copy(original)).beat(Beat::Send);
            }
            scene.add(snapshot);
        }
        let struck = rows.reveal.as_ref().filter(|it| it.is_about(member)).and_then(Reveal::struck);
        for cell in kept {
            let rect = self.in_column(scale.piece(cell.piece, line));
            let element = self.cell(rows, row, cell, rect);
            if struck.is_some_and(|first| cell.piece.from >= first as i64) {
                scene.add(element.hue(Hue::Alarm));
                scene.add(self.strike(member, cell.piece.from as usize, rect));
            } else {
                scene.add(element);
            }
        }
        // where the logs differ, that matters more than one entry after it
        let conflict_hides_hole = rows.agreement.conflict() == Some(log.last) && log.behind == 1;
        // without indexes, only an empty place shows that your write hasn't got there
        let lacks_yours = rows.omitted.indexes
            && row.member.is_down()
            && rows.request.as_ref().is_some_and(|it| it.index == Some(log.last + 1));
        let missing = log.behind.max(lacks_yours.into());
        if missing > 0
            && !conflict_hides_hole
            && let Some(end) = scale.around((log.last + missing) as i64, line)
        {
            let rect = self.in_column(Rect { left: end_of(log.last, log, scale), ..end });
            scene.add(self.hole(rows, row, log, rect));
        }
    }

    /// Returns the line through an entry that is about to be replaced.
    pub fn strike(&self, member: MachineId, nth: usize, entry: Rect) -> Element {
        let id =
            ElementKind::Detail { layer: Layer::Badges, name: "strike".into(), nth }.of(member);
        let line = entry.shrink_x(self.theme.stroke).with_height(self.theme.stroke);
        Element::new(id, line, Shape::Box(0), Style::Solid).hue(Hue::Alarm)
    }

    /// Names the mark of the applied entries, and the state of the first entry beyond it.
    pub fn log_captions(
        &self,
        scene: &mut Scene,
        rows: &Rows,
        row: &Row,
        scale: Scale,
        line: Rect,
    ) {
        let (theme, text) = (&self.theme, &self.words.rows);
        let Ok(log) = &row.log else { return };
        if let Some(caption) = self.dropped(row, scale, line) {
            return scene.add(caption);
        }
        if rows.omitted.indexes {
            return;
        }

        // one word explains the marks of all rows
        let is_named = scene.elements.iter().any(|it| it.id.kind == ElementKind::AppliedCaption);
        let mut caption = |kind: ElementKind, wordings: &[&str], frame: Rect, anchor| {
            let text = theme.fit(wordings.iter().copied().map(Text::note), frame.width());
            scene.add(theme.label(kind.of(row.member.id), &text, frame, anchor).beat(Beat::Apply));
        };

        let mut rest = scale.span(line);
        let Some(applied) = log.applied else {
            return caption(
                ElementKind::PendingCaption,
                &[text.its_wal, self.words.inside.on_disk],
                rest,
                Anchor::Start,
            );
        };
        let frame = rest.take_left(end_of(applied, log, scale) - scale.left).shrink_x(theme.gap);
        if !is_named {
            caption(ElementKind::AppliedCaption, &[self.words.inside.applied], frame, Anchor::End);
        }

        let Some(cell) = log.cells.iter().find(|cell| cell.piece.from > applied as i64) else {
            return;
        };
        // where two logs differ, colour alone isn't enough
        if rows.agreement.conflict() == Some(cell.piece.to as Index) {
            let frame = scale.piece(cell.piece, line);
            let term = theme.fit(
                [Text::words(self.words.inside.term(cell.term)).bold().tone(Tone::Hue)],
                frame.width(),
            );
            let label = theme.label(
                ElementKind::PendingCaption.of(row.member.id),
                &term,
                frame,
                Anchor::Middle,
            );
            return scene.add(label.hue(Hue::Term(cell.term)).beat(Beat::Apply));
        }

        let wordings: &[&str] = match cell.safety {
            // a majority can have an entry before this member's own disk does
            Safety::NotOnDisk if cell.piece.to as Index <= log.committed => {
                &[text.committed_in_memory, text.safety(Safety::Committed)]
            }
            Safety::NotOnDisk => &[text.in_memory],
            Safety::Stored if cell.entry.as_ref().is_some_and(|it| it.is_applied_anywhere) => &[
                if log.has_forgotten_commit {
                    text.committed_forgotten
                } else {
                    text.committed_unknown
                },
                text.committed_unknown,
                self.words.inside.on_disk,
            ],
            Safety::Stored => &[text.not_committed, self.words.inside.on_disk],
            Safety::Committed => &[text.safety(cell.safety)],
            Safety::Cut => &[],
        };
        rest.take_left(theme.padding);
        caption(ElementKind::PendingCaption, wordings, rest, Anchor::Start);
    }

    /// Returns the caption that says which entries were in the log before.
    pub fn dropped(&self, row: &Row, scale: Scale, line: Rect) -> Option<Element> {
        let Dropped { index, labels, count } = row.dropped.as_ref()?;
        let frame = Rect { left: scale.around(*index as i64, line)?.left, ..scale.span(line) };
        let word = Text::words(format!("× {}", self.words.rows.dropped)).bold();
        let naming = |named: usize| {
            let mut list: Vec<String> = labels[..named].iter().map(Label::line).collect();
            list.extend((named < *count).then(|| format!("+{}", count - named)));
            word.clone() + Text::literal(format!(" {}", list.join(", ")))
        };

        let wordings = (1..=labels.len()).rev().map(naming).chain([word.clone()]);
        let text =
            self.theme.fit(wordings.map(|it| it.tone(Tone::Alarm)), scale.span(line).width());

        // without a name, it would seem to mean the entry above it
        let frame = Rect { left: frame.left.min(frame.right - self.theme.width(&text)), ..frame };
        let id = ElementKind::PendingCaption.of(row.member.id);
        Some(self.theme.label(id, &text, frame, Anchor::Start).beat(Beat::Apply))
    }

    /// Draws the first few entries that a member has dropped in one tile of some height, struck out,
    /// if `place` finds room for that and its word.
    pub fn dropped_entries(
        &self,
        scene: &mut Scene,
        row: &Row,
        (most, side): (usize, i32),
        place: impl FnOnce(&Scene, Rect) -> Option<Rect>,
    ) {
        let (theme, member) = (&self.theme, row.member.id);
        let Some(dropped) = &row.dropped else { return };
        let labels = &dropped.labels[..most.min(dropped.labels.len())];
        let sign = |label: &Label| match label.purpose {
            Purpose::NewLeader => Text::glyph(Glyph::Crown, theme.glyph, self.words.rows.begins),
            Purpose::Put | Purpose::Request | Purpose::Setup => {
                self.label_word(label, theme.px(MAX_DROPPED_WIDTH)).bold()
            }
        };
        let Some(word) = labels.iter().map(sign).reduce(Text::add) else { return };

        let others = dropped.count - labels.len();
        let more = (others > 0).then(|| Text::literal(format!("+{others}")));
        let name =
            (Text::words(self.words.rows.dropped) + more.unwrap_or_default()).tone(Tone::Alarm);
        let width = (theme.width(&word) + theme.padding).max(side);
        let size = Rect::from_size(width + theme.gap + theme.width(&name), side);
        let Some(mut line) = place(scene, size) else { return };

        let rect = line.take_left(width);
        let tile = theme.tile(Ring::Dropped.of(member), &[word], Style::Outlined, rect);
        let aliases = labels.iter().flat_map(Label::aliases).chain(["dropped".into()]);
        scene.add(tile.hue(Hue::Alarm).aliases(aliases));
        let [low, high] =
            [Point { x: rect.left, y: rect.bottom }, Point { x: rect.right, y: rect.top }];
        let strike = CubicBezier::straight(low, high);
        scene.add(Element::curve(Ring::Strike.of(member), strike, Style::Line).hue(Hue::Alarm));
        let id = ElementKind::Second(Box::new(ElementKind::PendingCaption)).of(member);
        scene.add(theme.label(id, &name, line, Anchor::End));
    }

    /// Returns the frame of a box in a column, which leaves a gap to the next one.
    pub fn in_column(&self, column: Rect) -> Rect {
        column.shrink_x(self.theme.gap / 2)
    }

    /// Returns an entry or a fold, with the way in which it comes and goes.
    pub fn cell(&self, rows: &Rows, row: &Row, cell: &Cell, rect: Rect) -> Element {
        let Some(entry) = &cell.entry else { return self.fold(rows, row, cell, rect) };
        let lines = self.entry_lines(entry, self.holds_two_lines(rect), rect.width());
        self.cell_with(rows, row, (entry, cell.safety), lines, rect)
    }

    /// The same for an entry with these lines.
    pub fn cell_with(
        &self,
        rows: &Rows,
        row: &Row,
        (entry, safety): (&Entry, Safety),
        lines: Vec<Text>,
        rect: Rect,
    ) -> Element {
        let id = ElementKind::Entry { index: entry.index, term: entry.term }.of(row.member.id);
        let element = self.entry_with(id, entry, safety, lines, rect).control(Control::Pointer);
        if row.member.role == Role::Crashed {
            return element.hue(Hue::Grey);
        }

        // a conflict also removes every later entry
        let index = entry.index as i64;
        let is_last = row.log.as_ref().is_ok_and(|log| log.last == entry.index);
        let replaced = index..=if is_last { i64::MAX } else { index };

        let (origin, beat) = arrival(rows, row, entry);
        let element =
            element.takes(Axis::Index, replaced, Exit::Replaced).origin(origin).beat(beat);
        if safety == Safety::Committed { element.changes(Beat::Commit) } else { element }
    }

    /// Returns entries that are folded, or that a snapshot has replaced. The axis counts them.
    fn fold(&self, rows: &Rows, row: &Row, cell: &Cell, rect: Rect) -> Element {
        let text = &self.words.rows;
        let is_internal = rows.indexes.get(cell.piece.column).is_some_and(|it| it.is_internal);
        let wordings = if cell.safety == Safety::Cut {
            vec![
                Text::note(self.words.inside.trimmed_up_to(cell.piece.to)),
                Text::note(text.snapshot),
                Text::note(text.safety(Safety::Cut)),
            ]
        } else if is_internal
            || rows.omitted.indexes
            || self.holds_two_lines(rect)
            || cell.safety != Safety::Committed
        {
            vec![Text::literal("…").tone(Tone::Muted)]
        } else {
            Vec::new()
        };
        self.fold_with(row, cell, wordings, rect)
    }

    /// The same with the first of these wordings that fits.
    pub fn fold_with(&self, row: &Row, cell: &Cell, wordings: Vec<Text>, rect: Rect) -> Element {
        let (style, exit) = match cell.safety {
            Safety::Committed => (Style::Folded, Exit::Folded),
            Safety::Stored | Safety::NotOnDisk => (style_of(cell.safety), Exit::Folded),
            Safety::Cut => (Style::Hollow, Exit::Compacted),
        };
        let is_setup = row.log.as_ref().is_ok_and(|log| cell.piece.to as Index <= log.setup_end);
        let id = ElementKind::Entries { from: cell.piece.from as Index }.of(row.member.id);
        let fold = self.theme.tile(id, &[self.theme.fit(wordings, rect.width())], style, rect);
        fold.hue(if row.member.is_down() { Hue::Grey } else { Hue::Term(cell.term) })
            .classes("entry")
            .aliases(is_setup.then(|| "setup".into()))
            .takes(Axis::Index, cell.piece.from..=cell.piece.to, exit)
            .control(Control::Pointer)
    }

    /// Returns the place of the committed entries that a member lacks.
    pub fn hole(&self, rows: &Rows, row: &Row, log: &Log, rect: Rect) -> Element {
        let text = &self.words.rows;
        let mut wordings = Vec::new();
        if rows
            .script
            .as_ref()
            .is_some_and(|it| it.step.kind == Kind::Needed && it.member == row.member.id)
        {
            wordings.push(Text::words(self.words.inside.wanted(log.last + 1)).tone(Tone::Alarm));
        }
        wordings.push(if log.behind <= 1 {
            Text::note(text.not_yet)
        } else {
            Text::words(text.behind(log.behind)).tone(Tone::Alarm)
        });
        wordings.push(Text::literal(format!("−{}", log.behind.max(1))).tone(Tone::Alarm));

        let text = self.theme.fit(wordings, rect.width());
        let hole =
            self.theme.tile(ElementKind::Missing.of(row.member.id), &[text], Style::Hollow, rect);
        hole.aliases([format!("{} behind", log.behind)]).beat(Beat::Commit)
    }
}

/// A follower's entry is a copy of its leader's, and the leader's comes from the request.
fn arrival(rows: &Rows, row: &Row, entry: &Entry) -> (Origin, Beat) {
    let leads_with_it = |row: &&Row| {
        let mut cells = row.log.iter().flat_map(|log| &log.cells);
        row.member.role == Role::Leader && cells.any(|cell| cell.entry.as_ref() == Some(entry))
    };
    let leader = rows.rows.iter().filter(leads_with_it).max_by_key(|row| row.member.term);

    if let Some(leader) = leader
        && leader.member.id != row.member.id
    {
        let original =
            ElementKind::Entry { index: entry.index, term: entry.term }.of(leader.member.id);
        (Origin::Copy(original), Beat::Send)
    } else if let Some(request) = &rows.request
        && entry.is_followed
    {
        (Origin::Copy(ElementKind::Request(request.began).shared()), Beat::Append)
    } else {
        (Origin::InPlace, Beat::Append)
    }
}

/// Returns the right edge of the cell that ends with an index.
fn end_of(index: Index, log: &Log, scale: Scale) -> i32 {
    let cell = log.cells.iter().rfind(|cell| cell.piece.to <= index as i64);
    cell.map_or(scale.left, |cell| scale.piece(cell.piece, Rect::default()).right)
}
