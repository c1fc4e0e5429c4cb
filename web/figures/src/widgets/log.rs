//! A member's log: its entries, "…" for those that are folded, and the empty place of those that it lacks.

use super::{
    EntryTile, Face, Painter,
    entry::{add_struck, classes, missing_entry, outline},
};
use crate::{
    read::{
        self, Row, Rows,
        log::{Cell, Entry, Safety},
        staging::Facet,
        turn::Reveal,
    },
    scene::{
        Anchor, Axis, Beat, Control, Element, ElementKind, Exit, Hue, Inner, Origin, Rect, Scale,
        Scene, Style, Text, Tone, columns::Column,
    },
};
use account::cluster::frame::Role;
use engine::{base::Index, lab::insight::story::Kind};

#[derive(Clone, Copy)]
pub struct Log<'a> {
    /// The logs that it shares its columns with.
    pub rows: &'a Rows,
    pub row: &'a Row,
    /// A column without width isn't drawn.
    pub scale: Scale<'a>,
    pub faces: Faces,
}

/// What the tiles say.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Faces {
    Values,
    /// They also name their keys, if the picture has several.
    Keys,
    /// Their terms. That of one index may be large.
    Terms {
        large: Option<Index>,
    },
}

impl Faces {
    pub fn of(self, rows: &Rows, entry: &Entry) -> Face {
        let has_other_key = |key| rows.keys.iter().any(|other| other != key);
        match self {
            Faces::Keys if entry.label.key.as_ref().is_some_and(has_other_key) => Face::KeyAndValue,
            Faces::Values | Faces::Keys => Face::Value,
            Faces::Terms { large } if large == Some(entry.index) => Face::LargeTerm,
            Faces::Terms { .. } => Face::Term,
        }
    }
}

impl Log<'_> {
    /// Returns the width that each column needs at this height, also those that the action will add.
    pub fn widths(painter: &Painter, rows: &Rows, faces: Faces, height: i32) -> Vec<i32> {
        let theme = &painter.theme;
        let setup_end = rows.rows.iter().flat_map(|row| &row.log).map(|log| log.setup_end).max();
        let width = |(position, column): (usize, &Column)| {
            // without numbers, nothing shows that etcd's own entries are missing
            let is_own = Some(column.to as Index) <= setup_end || column.is_internal;
            match column.is_fold() {
                _ if rows.is_housekeeping(position) => 0,
                true if is_own && rows.omitted.indexes => 0,
                true => theme.width(&Text::ellipsis()) + theme.padding,
                false => height + theme.gap,
            }
        };
        let mut widths = Vec::from_iter(rows.indexes.iter().enumerate().map(width));
        widths.resize(rows.index_count.max(widths.len()), height + theme.gap);

        // most members have the same entries, and measuring takes time
        let mut measured = Vec::new();
        for cell in rows.rows.iter().flat_map(|row| &row.log).flat_map(|log| &log.cells) {
            let width = &mut widths[cell.piece.column];
            if let Some(entry) = &cell.entry
                && *width > 0
                && !measured.contains(&(entry.index, entry.term))
            {
                measured.push((entry.index, entry.term));
                let tile = EntryTile::new(entry, cell.safety, faces.of(rows, entry));
                *width = (tile.width(painter, height) + theme.gap).max(*width);
            }
        }
        widths
    }

    pub fn draw(&self, painter: &Painter, scene: &mut Scene, line: Rect) {
        let (theme, member) = (&painter.theme, self.row.member.id);
        let log = match &self.row.log {
            Ok(log) => log,
            Err(blank) => {
                let frame = self.scale.span(line);
                let text =
                    theme.fit([painter.why_blank(*blank), "–"].map(Text::note), frame.width());
                let id = ElementKind::Blank(Axis::Index).of(member);
                return scene.add(theme.label(id, &text, frame, Anchor::Start));
            }
        };
        let reveal = self.rows.reveal.as_ref().filter(|it| it.is_about(member));
        if reveal.is_some_and(|it| it.is_unread(member, Facet::Log)) {
            return;
        }

        // a fold is too narrow to be divided, and one snapshot stands for all entries that are cut
        let is_one = |one: &Cell, next: &Cell| {
            one.piece.column == next.piece.column
                || (one.safety, next.safety) == (Safety::Cut, Safety::Cut)
        };
        let struck = reveal.and_then(Reveal::struck);
        for cells in log.cells.chunk_by(is_one) {
            let (first, last) = (&cells[0], &cells[cells.len() - 1]);
            let [start, end] = [first, last].map(|cell| self.scale.column(cell.piece.column, line));
            let rect = painter.in_column(Rect { left: start.left, ..end });
            if rect.width() <= 0 {
                continue;
            }
            let element = match &last.entry {
                Some(entry) => self.entry(painter, entry, last.safety, rect),
                None => self.fold(painter, first, last, rect),
            };
            if struck.is_some_and(|index| first.piece.from >= index as i64) {
                add_struck(scene, element, first.piece.from as usize);
            } else {
                scene.add(element);
            }
        }
        scene.elements.extend(self.hole(painter, log, line));
    }

    /// Returns an entry, with the way in which it comes and goes.
    pub fn entry(&self, painter: &Painter, entry: &Entry, safety: Safety, rect: Rect) -> Element {
        let Log { rows, row, faces, .. } = *self;
        let is_down = row.member.role == Role::Crashed;
        let tile = EntryTile { entry, safety, face: faces.of(rows, entry), is_down };
        let id = ElementKind::Entry { index: entry.index, term: entry.term }.of(row.member.id);
        let element = tile.element(painter, id, rect).control(Control::Pointer);
        if is_down {
            return element;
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

    /// Returns entries that are folded, or that a snapshot has replaced. The axis has their range.
    fn fold(&self, painter: &Painter, first: &Cell, last: &Cell, rect: Rect) -> Element {
        let (theme, words, view) = (&painter.theme, painter.words, &self.row.member);
        let (from, to) = (first.piece.from, last.piece.to);
        let mut wordings = Vec::new();
        if first.safety == Safety::Cut && last.safety == Safety::Cut {
            wordings.push(Text::note(words.inside.trimmed_up_to(to)));
        }
        if first.safety == Safety::Cut {
            wordings.push(Text::note(words.rows.snapshot));
        }
        if self.faces == (Faces::Terms { large: Some(to as Index) }) && last.safety != Safety::Cut {
            wordings = [format!("…{}", last.term), last.term.to_string()]
                .map(|it| Text::literal(it).bold())
                .into();
        }
        let text = theme.fit(wordings.into_iter().chain([Text::ellipsis()]), rect.width());

        // a box around committed entries would suggest that a compaction has removed them
        let style = match first.safety {
            Safety::Cut => Style::Hollow,
            Safety::Committed | Safety::CommittedElsewhere => Style::Clear,
            Safety::Stored | Safety::NotOnDisk => Style::Dashed,
        };
        let exit = if last.safety == Safety::Cut { Exit::Compacted } else { Exit::Folded };
        let is_setup = self.row.log.as_ref().is_ok_and(|log| to as Index <= log.setup_end);
        let id = ElementKind::Entries { from: from as Index }.of(view.id);
        let fold = theme
            .tile(id, &[text], style, rect)
            .shape(outline(painter, rect))
            .hue(if view.is_down() { Hue::Grey } else { Hue::Term(last.term) })
            .classes(classes(first.safety, view.is_down()))
            .aliases(is_setup.then(|| "setup".into()))
            .aliases((first.safety == Safety::Cut).then(|| "snapshot".into()))
            .takes(Axis::Index, from..=to, exit)
            .control(Control::Pointer);

        match view.lead.machine {
            Some(leader) if last.safety == Safety::Cut && self.is_at_step(Kind::Sent) => {
                let original = ElementKind::Entries { from: from as Index }.of(leader);
                let snapshot =
                    Element { id: Inner::Snapshot.of(view.id), style: Style::Outlined, ..fold };
                snapshot.hue(Hue::You).origin(Origin::Copy(original)).beat(Beat::Send)
            }
            Some(_) | None => fold,
        }
    }

    /// Returns the place of the committed entries that the member lacks.
    fn hole(&self, painter: &Painter, log: &read::log::Log, line: Rect) -> Option<Element> {
        if log.behind == 0 {
            return None;
        }
        let first = log.cells.last().map_or(0, |cell| cell.piece.column + 1);
        let end = self.scale.around((log.last + log.behind) as i64, line)?;
        let rect = painter.in_column(Rect { left: self.scale.column(first, line).left, ..end });

        let mut wordings = Vec::new();
        if log.behind > 1 && !self.rows.omitted.indexes {
            wordings.push(Text::words(painter.words.rows.behind(log.behind)).tone(Tone::Alarm));
        }
        let hole =
            missing_entry(painter, ElementKind::Missing.of(self.row.member.id), wordings, rect);
        let hole = Element { hint: painter.words.rows.behind(log.behind), ..hole };
        let hole = hole.aliases([format!("{} behind", log.behind)]).beat(Beat::Commit);
        (rect.width() >= rect.height() / 2).then_some(hole)
    }

    fn is_at_step(&self, kind: Kind) -> bool {
        let script = self.rows.script.as_ref();
        script.is_some_and(|script| script.member == self.row.member.id && script.step.kind == kind)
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
