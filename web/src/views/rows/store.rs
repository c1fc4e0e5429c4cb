//! A row's store: for each key its generations as capsules, with a dot for a put and a cross for a delete, and its value.

use super::{
    Drawing,
    geometry::{Ruler, Span},
    log::fitted,
    stack::Band,
};
use engine::base::Bytes;
use model::{
    present::{
        cluster::frame::Role,
        member::{label, staging::Zone},
        rows::{
            Row,
            store::{COUNTED, Change, Generation, History, Keys},
        },
    },
    scene::{
        Anchor, Axis, Beat, Exit, Font, Hue, Origin, Point, Rect, Scene, Shape, Style, Thing, Tone,
        What,
    },
    text::measure::{count, head, tail},
};

/// One key in one row.
struct Line<'a> {
    row: &'a Row,
    key: &'a Bytes,
    history: &'a History,
    /// The middle of its capsules, and their height.
    y: i32,
    height: i32,
    /// It names its generations above them, and its values below them.
    has_names: bool,
    has_values: bool,
}

impl Line<'_> {
    fn hue(&self, is_followed: bool) -> Hue {
        match self.row.member.role {
            Role::Crashed => Hue::Grey,
            _ if is_followed => Hue::You,
            Role::Follower | Role::PreCandidate | Role::Candidate | Role::Leader => Hue::Ink,
        }
    }

    fn below(&self) -> i32 {
        self.y + self.height / 2 + 8
    }
}

/// Returns how many keys a row of this height has room for.
pub(super) fn room_for_keys(height: i32) -> usize {
    ((height - 18) / 24).clamp(1, 3) as usize
}

impl Drawing<'_> {
    pub(super) fn store(&self, scene: &mut Scene, row: &Row, band: Band) {
        // a key index holds no values, and an opened row has them where they really are
        let value = self.geometry.value.filter(|_| self.floor_of(band).is_none());
        let Some(whole) = self.geometry.store.map(|ruler| ruler.span).or(value) else { return };
        let store = match &row.store {
            Ok(store) => store,
            Err(blank) => {
                let right = value.unwrap_or(whole).right;
                return self.blank(scene, Axis::Revision, *blank, Span { right, ..whole }, band);
            }
        };
        let lines = self.lines(row, store, band);
        for line in &lines {
            if let Some(ruler) =
                self.geometry.store.filter(|_| !line.history.changes.is_empty() || value.is_some())
            {
                self.key(scene, line);
                self.generations(scene, line, ruler);
                self.changes(scene, line, ruler);
            }
            if let Some(value) = value {
                self.value(scene, line, value);
            }
        }
        if let Some(ruler) = self.geometry.store {
            compacted(scene, store, ruler, band);
        }
        if let Some(value) = value.filter(|_| band.height >= 36 || lines.is_empty()) {
            let is_old = lines.iter().any(|line| line.history.is_old);
            let y = lines.last().map_or(band.y(), Line::below);
            self.revision(scene, row, store.revision, is_old, value.rect(y, 12));
        }
    }

    /// Returns the keys that fit, in key order. Where only values are shown, that's one, because there's no room for names.
    fn lines<'a>(&'a self, row: &'a Row, store: &'a Keys, band: Band) -> Vec<Line<'a>> {
        let is_open = self.floor_of(band).is_some();
        let most = match self.geometry.store {
            Some(_) if is_open => (band.height / 24) as usize,
            Some(_) => room_for_keys(band.height),
            None => 1,
        };
        let mut keys: Vec<_> = self.rows.keys.iter().zip(&store.histories).take(most).collect();
        keys.sort_by_key(|(key, _)| *key);
        let count = keys.len().max(1) as i32;
        let room = (band.height - 4) / count;
        let height = match room {
            62.. => 24,
            _ if band.height >= 40 => 20,
            _ => 16,
        };
        let above = if room >= height + if is_open { 18 } else { 32 } { 14 } else { 0 };
        let below = if room >= height + 18 && !is_open { 14 } else { 0 };
        let pitch = above + height + below + 4;
        // the revision stands below the last value
        let last = if below == 0 && band.height >= 36 && !is_open { 14 } else { 0 };
        let first = band.y() - (pitch * count + last) / 2 + 2 + above + height / 2;
        let lines = keys.into_iter().enumerate().map(|(at, (key, history))| Line {
            row,
            key,
            history,
            y: first + pitch * at as i32,
            height,
            has_names: above > 0 && self.has_captions(band),
            has_values: below > 0 && self.has_captions(band),
        });
        lines.collect()
    }

    fn key(&self, scene: &mut Scene, line: &Line) {
        let room = self.geometry.keys.inset(3);
        let name = tail(&label::key(line.key), room.width() - 3);
        let id = What::Key(line.key.clone()).of(line.row.member.id);
        let at = Point { x: room.right, y: line.y };
        scene.add(Thing::text(id, at, Anchor::End, &name, Font::Data, Tone::Muted));
    }

    fn generations(&self, scene: &mut Scene, line: &Line, ruler: Ruler) {
        let member = line.row.member.id;
        // the newest names are placed first
        let mut free_until = self.geometry.width;
        for generation in line.history.generations.iter().rev() {
            let Generation { created, start, end, is_clipped, is_live } = *generation;
            // two generations may meet in the middle of a fold
            let is_cut_short = end.is_folded && !is_live;
            let left =
                if start.is_folded { ruler.piece(start).x() } else { ruler.piece(start).left + 2 };
            let right =
                if is_cut_short { ruler.piece(end).x() } else { ruler.piece(end).right - 2 };
            let shape =
                Shape::Capsule { is_start_open: is_clipped, is_end_open: is_live || is_cut_short };
            let key = line.key.clone();
            let id = What::Generation { key: key.clone(), created }.of(member);
            let rect = Rect::between(left, right.max(left), line.y, line.height);
            let style = if is_live { Style::Outlined } else { Style::Plain };
            scene.add(Thing::new(id, rect, shape, style).hue(line.hue(false)).beat(Beat::Apply));
            let id = What::GenerationCaption { key, created }.of(member);
            let at = Point { x: left, y: rect.top - 8 };
            let name = self.words.map.since(created);
            let name = Thing::text(id, at, Anchor::Start, &name, Font::Word, Tone::Muted);
            // after a restart, a lone tombstone doesn't know when its generation began
            if line.has_names && created > 0 && name.rect.right <= free_until {
                free_until = name.rect.left;
                scene.add(name.beat(Beat::Store));
            }
        }
    }

    fn changes(&self, scene: &mut Scene, line: &Line, ruler: Ruler) {
        let member = line.row.member.id;
        for (piece, change) in &line.history.changes {
            let span = ruler.piece(*piece);
            let key = line.key.clone();
            let revision = piece.to;
            let (shape, style, size, caption) = match change {
                Change::Put(value) => (Shape::Round, Style::Solid, 12, value.as_str()),
                Change::Tombstone => (Shape::Cross, Style::Line, 9, "del"),
                Change::Folded(changes) => {
                    let id = What::Changes { key, from: piece.from }.of(member);
                    let rect = span.inset(2).rect(line.y, 14);
                    let fold = Thing::new(id, rect, Shape::Box(3), Style::Folded);
                    let fold = fold.takes(Axis::Revision, piece.from..=piece.to, Exit::Folded);
                    // a longer history isn't counted to its end
                    let text =
                        if *changes < COUNTED { count(*changes as i64) } else { "…".into() };
                    scene.add(fitted(fold, &text, Font::Number));
                    continue;
                }
            };
            let id = What::Change { key: key.clone(), revision }.of(member);
            let mark = Thing::new(id, Rect::around(span.x(), line.y, size, size), shape, style);
            let mark = mark.hue(line.hue(self.is_followed(line, revision)));
            scene.add(mark.origin(origin(line.row, revision)).beat(Beat::Apply));
            if line.has_values {
                let id = What::ChangeCaption { key, revision }.of(member);
                let at = Point { x: span.x(), y: line.below() };
                let text = head(caption, span.width() - 1);
                scene.add(
                    Thing::text(id, at, Anchor::Middle, &text, Font::Data, Tone::Muted)
                        .beat(Beat::Store),
                );
            }
        }
    }

    /// Returns the revision that is written or read. In a story, it's only blue once a step has got to the store.
    pub(super) fn followed_revision(&self) -> Option<i64> {
        let is_reached = self
            .rows
            .script
            .as_ref()
            .is_none_or(|it| it.has_reached(Zone::Keys) || it.has_reached(Zone::Batch));
        self.rows.focus.revision.filter(|_| is_reached)
    }

    /// Returns true for the followed write at any member, and for what the followed read has found at its own.
    fn is_followed(&self, line: &Line, revision: i64) -> bool {
        let read = self.rows.request.as_ref().filter(|request| request.read.is_some());
        let is_here = read
            .is_none_or(|it| it.member == line.row.member.id && it.key.as_ref() == Some(line.key));
        is_here && self.followed_revision() == Some(revision)
    }

    /// Draws a key's value: solid if it's the newest, and dashed if another member has come farther.
    fn value(&self, scene: &mut Scene, line: &Line, column: Span) {
        let id = What::Value(line.key.clone()).of(line.row.member.id);
        let rect = column.inset(5).rect(line.y, line.height);
        let plate = |style| Thing::new(id.clone(), rect, Shape::Box(6), style).hue(line.hue(false));
        let value = match &line.history.value {
            None => fitted(plate(Style::Hollow), self.words.rows.no_key, Font::Word),
            Some(value) => {
                let text = head(if value.is_empty() { "\"\"" } else { value }, rect.width() - 6);
                if line.history.is_old {
                    plate(Style::Dashed).caption(0, &text, Font::BoldData, Tone::Ink)
                } else {
                    plate(Style::Solid).caption(0, &text, Font::BoldData, Tone::Inverse)
                }
            }
        };
        scene.add(value.beat(Beat::Store));
    }

    fn revision(&self, scene: &mut Scene, row: &Row, revision: i64, is_old: bool, place: Rect) {
        let text = &self.words.rows;
        let long =
            if is_old { text.old_revision(revision) } else { self.words.stage.revision(revision) };
        let forms = [(long, Font::Word), (format!("rev {revision}"), Font::Number)];
        let form = forms.into_iter().find(|(text, font)| font.width(text) <= place.width());
        let (text, font) = form.unwrap_or((revision.to_string(), Font::Number));
        let id = What::Revision.of(row.member.id);
        let at = Point { x: place.x(), y: place.y() };
        scene.add(Thing::text(id, at, Anchor::Middle, &text, font, Tone::Muted).beat(Beat::Store));
    }
}

/// The newest change is a copy of the entry that made it.
pub(super) fn origin(row: &Row, revision: i64) -> Origin {
    let cells = row.log.iter().flat_map(|log| &log.cells);
    let index =
        row.store.iter().find(|store| store.revision == revision).and_then(|it| it.newest_index);
    let entry = cells.flat_map(|cell| &cell.entry).find(|entry| Some(entry.index) == index);
    let id = entry.map(|it| What::Entry { index: it.index, term: it.term }.of(row.member.id));
    id.map_or(Origin::InPlace, Origin::Copy)
}

/// Hatches the revisions that can't be read any more.
fn compacted(scene: &mut Scene, store: &Keys, ruler: Ruler, band: Band) {
    let Some(last) = store.pieces.iter().rfind(|piece| piece.to < store.compacted) else { return };
    let rect =
        Span { right: ruler.piece(*last).right, ..ruler.span }.rect(band.y(), band.height - 6);
    let hatch = Thing::new(What::Compacted.of(band.member), rect, Shape::Hatch, Style::Faint);
    let hatch = hatch.takes(Axis::Revision, 0..=store.compacted, Exit::Compacted);
    scene.add(hatch.hue(Hue::Grey).beat(Beat::Commit));
}
