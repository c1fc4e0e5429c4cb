//! The log in memory, and below it the same entries in the WAL.

use super::Drawing;
use crate::{
    read::{
        log::{Entry, Safety},
        staging::MemberPart,
    },
    scene::{
        Anchor, Axis, Beat, Control, ElementKind, Exit, Hue, Inner, Layer, Origin, Rect, Scene,
        Style, Text, Tone,
    },
    widgets::{EntryTile, Faces, File, FileState, Log, Numbers, detail_id, missing_entry},
};
use engine::base::Index;

impl Drawing<'_> {
    /// Returns the entry that the picture is about: yours, or the one that a restart applies again.
    pub(super) fn subject_entry(&self) -> Option<&Entry> {
        let cells = self.row.log.iter().flat_map(|log| &log.cells);
        let mut entries = cells.flat_map(|cell| &cell.entry);
        let again = self.rows.read_back(self.inside.member);
        entries.rfind(|entry| entry.is_followed || Some(entry.index) == again)
    }

    pub(super) fn log(&self, scene: &mut Scene) {
        if !self.shows(MemberPart::Log) {
            return;
        }
        let (rows, row, scale, member) = (self.rows, self.row, self.indexes, self.inside.member);
        let first = scene.elements.len();
        Log { rows, row, scale, faces: Faces::Keys }.draw(&self.painter, scene, self.layout.log);

        // the leader's log isn't drawn, so a copy comes from its circle
        let leader =
            row.member.lead.machine.filter(|it| *it != member && self.layout.parts.has_peers);
        for element in &mut scene.elements[first..] {
            if let Some(leader) = leader
                && matches!(&element.origin, Origin::Copy(id) if id.member == Some(leader))
            {
                element.origin = Origin::Copy(ElementKind::Member.of(leader));
            }
        }
        if !rows.omitted.indexes {
            let last = row.log.as_ref().map_or(0, |log| log.last as i64);
            let numbers = Numbers { last, ..Numbers::of_rows(rows, Axis::Index, scale) };
            numbers.draw(&self.painter, scene, self.layout.above_log());
        }
    }

    pub(super) fn wal(&self, scene: &mut Scene) {
        if !self.shows(MemberPart::Wal) {
            return;
        }
        let (painter, theme, file) = (&self.painter, &self.theme, self.layout.wal_file);
        let id = self.id(Inner::File(MemberPart::Wal));
        let wal = match &self.inside.wal {
            Ok(wal) => wal,
            Err(blank) => {
                let why = theme.fit([Text::note(painter.why_blank(*blank))], file.width());
                return scene.add(File { state: FileState::Deleted }.element(
                    painter,
                    id,
                    &[why],
                    file,
                ));
            }
        };
        scene.add(File { state: FileState::InUse }.element(painter, id, &[], file));

        let [line, numbers] = self.layout.in_file(file);
        // a fold is too narrow to be divided
        for pieces in wal.records.chunk_by(|one, next| one.0.column == next.0.column) {
            let (from, (piece, entry)) = (pieces[0].0.from, &pieces[pieces.len() - 1]);
            let rect = painter.in_column(self.indexes.column(piece.column, line));
            if rect.width() <= 0 {
                continue;
            }
            match entry {
                Some(entry) => self.record(scene, entry, entry.index <= wal.synced, rect),
                None => {
                    let id = self.id(Inner::Records { from: from as Index });
                    let dots = theme.fit([Text::ellipsis()], rect.width());
                    let class = if from as Index > wal.synced { "unsaved" } else { "" };
                    let fold = theme.tile(id, &[dots], Style::Clear, rect).classes(class);
                    scene.add(fold.takes(Axis::Index, from..=piece.to, Exit::Folded));
                }
            }
            if !self.rows.omitted.indexes {
                self.record_number(scene, (from, piece.to), numbers.with_x_of(rect));
            }
        }
    }

    /// Until its fsync is over, a crash may take an entry. Without the log, it waits above its place.
    fn record(&self, scene: &mut Scene, entry: &Entry, is_synced: bool, mut rect: Rect) {
        let (index, term, member) = (entry.index, entry.term, self.inside.member);
        let has_log = self.layout.parts.has(MemberPart::Log);
        let is_committed = self.row.log.as_ref().is_ok_and(|log| index <= log.committed);
        let safety = match is_synced {
            false => Safety::NotOnDisk,
            // a picture without the log hasn't come to commits
            true if is_committed || !has_log => Safety::Committed,
            true => Safety::Stored,
        };
        if !is_synced && !has_log && self.inside.is_running {
            if scene.find(&self.id(Inner::Vacant(MemberPart::Wal))).is_none() {
                let id = self.id(Inner::Vacant(MemberPart::Wal));
                scene.add(missing_entry(&self.painter, id, Vec::new(), rect));
            }
            rect = self.layout.batch.with_x_of(rect);
        }

        let is_followed = self.subject_entry().is_some_and(|it| it.index == index);
        let entry = &Entry { is_followed, ..entry.clone() };
        let tile = EntryTile::new(entry, safety, Faces::Keys.of(self.rows, entry));
        let tile = tile.element(&self.painter, self.id(Inner::Record { index, term }), rect);
        // one that is on the disk already was written before this picture
        let entry = ElementKind::Entry { index, term }.of(member);
        let source = if is_synced { Origin::InPlace } else { Origin::Copy(entry) };
        scene.add(
            tile.origin(source).control(Control::Pointer).beat(Beat::Replace).changes(Beat::Commit),
        );
    }

    /// Where the picture compares them, an index that the database has saved looks like the database's own.
    fn record_number(&self, scene: &mut Scene, (from, to): (i64, i64), frame: Rect) {
        let theme = &self.theme;
        let id = detail_id(Layer::Elements, "record", from as usize);
        let (id, number) = (id.of(self.inside.member), self.painter.range(from, to, frame.width()));
        let is_saved = self.inside.backend.as_ref().is_ok_and(|it| to as Index <= it.index);
        let is_yours = self.subject_entry().is_some_and(|it| from == to && it.index == to as Index);
        scene.add(if from < to {
            theme.label(id, &number.tone(Tone::Muted), frame, Anchor::Middle)
        } else if is_saved && self.compares_indexes() {
            theme.chip(
                id,
                number.bold(),
                Style::Solid,
                frame.with_height(theme.line_height),
                Anchor::Middle,
            )
        } else {
            let number = theme.fit([number.clone().bold(), number], frame.width());
            let tone = if is_yours { Tone::Hue } else { Tone::Muted };
            theme.label(id, &number.tone(tone), frame, Anchor::Middle).hue(Hue::You)
        });
    }

    /// Returns true if the picture is about what a restart would apply again.
    pub(super) fn compares_indexes(&self) -> bool {
        let is_recovering =
            self.rows.narration.step.as_ref().is_some_and(|it| it.kind.is_recovery());
        let has_wal = self.layout.parts.has(MemberPart::Wal) && !self.rows.omitted.indexes;
        has_wal && (!self.shows(MemberPart::Log) || is_recovering)
    }

    /// Names the segments that the WAL's sheet stands for.
    pub(super) fn segment_names(&self) -> Option<String> {
        let (text, all) = (&self.painter.words.inside, &self.inside.wal.as_ref().ok()?.segments);
        let (first, last) = (all.first()?.seq, all.last()?.seq);
        Some(if first == last {
            text.segment(first)
        } else {
            text.segments(first as i64, last as i64)
        })
    }
}
