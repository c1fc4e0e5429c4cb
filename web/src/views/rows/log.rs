//! A row's log: its entries in the colours of their terms, a bar as far as they're committed, and ▲ as far as they're applied.

use super::{
    Drawing,
    geometry::{Ruler, Span},
    stack::Band,
};
use engine::base::{Index, MachineId};
use model::{
    present::{
        cluster::frame::Role,
        member::{Label, label::Purpose, staging::Zone},
        rows::{
            Blank, Row,
            log::{Cell, Entry, Log, Safety},
        },
    },
    scene::{
        Anchor, Axis, Beat, Control, Exit, Font, Hue, Origin, Point, Rect, Scene, Shape, Style,
        Thing, Tone, What,
    },
    text::measure::{count, head, tail},
};

/// The heights within a row's log.
struct Lines {
    /// The middle of the entries, and their height.
    y: i32,
    cell: i32,
    /// There's room for terms above the entries, and for a caption below them.
    has_terms: bool,
    has_caption: bool,
}

impl Lines {
    fn new(band: Band) -> Lines {
        let (cell, below) = match band.height {
            92.. => (42, 18),
            70.. => (34, 18),
            62.. => (32, 13),
            34.. => (18, 12),
            _ => (16, 9),
        };
        let has_terms = band.height >= 46;
        let above = if has_terms { 14 } else { 0 };
        Lines { y: band.y() + (above - below) / 2, cell, has_terms, has_caption: below >= 18 }
    }
}

impl Drawing<'_> {
    pub(super) fn log(&self, scene: &mut Scene, row: &Row, band: Band) {
        let Some(ruler) = self.geometry.log else { return };
        let log = match &row.log {
            Ok(log) => log,
            Err(blank) => return self.blank(scene, Axis::Index, *blank, ruler.span, band),
        };
        let mut term_before = None;
        for cell in &log.cells {
            let span = ruler.piece(cell.piece);
            let Some(entry) = &cell.entry else {
                scene.add(self.fold(cell, span, band));
                term_before = None;
                continue;
            };
            scene.add(self.resting_entry(row, log, entry, cell.safety, self.cell(span, band)));
            let is_conflict = self.rows.agreement.conflict() == Some(entry.index);
            let is_change = term_before.replace(entry.term).map(|before| before != entry.term);
            if is_conflict || is_change.unwrap_or(self.has_captions(band)) {
                self.term(scene, entry, span, band);
            }
        }
        self.missing(scene, log, ruler, band);
        self.marks(scene, log, ruler, band);
    }

    /// Says why there's no log or no store.
    pub(super) fn blank(
        &self,
        scene: &mut Scene,
        axis: Axis,
        blank: Blank,
        span: Span,
        band: Band,
    ) {
        let text = match blank {
            Blank::NoFile => self.words.rows.no_file,
            Blank::Unread => self.words.rows.unread,
        };
        let id = What::Blank(axis).of(band.member);
        let place = Thing::new(id, span.inset(2).rect(band.y(), 18), Shape::Box(3), Style::Hollow);
        scene.add(fitted(place, text, Font::Word));
    }

    /// Returns the place of an entry in a column.
    pub(super) fn cell(&self, column: Span, band: Band) -> Rect {
        let Lines { y, cell, .. } = Lines::new(self.part(band, Zone::Log));
        column.inset(if column.width() >= 12 { 2 } else { 1 }).rect(y, cell)
    }

    /// Returns the height of the bar below a row's entries.
    pub(super) fn rail(&self, band: Band) -> i32 {
        let Lines { y, cell, .. } = Lines::new(self.part(band, Zone::Log));
        y + cell / 2 + 3
    }

    fn resting_entry(
        &self,
        row: &Row,
        log: &Log,
        entry: &Entry,
        safety: Safety,
        rect: Rect,
    ) -> Thing {
        let member = row.member.id;
        let index = entry.index as i64;
        let mut thing = self::entry(member, entry, safety, rect).control(Control::Pointer);
        if row.member.role == Role::Crashed {
            return Thing { hue: Hue::Grey, ..thing };
        }
        // a conflict also removes every later entry
        let until = if entry.index == log.last { i64::MAX } else { index };
        thing = thing.takes(Axis::Index, index..=until, Exit::Replaced);
        let has_it = |row: &&Row| {
            let mut cells = row.log.iter().flat_map(|log| &log.cells);
            row.member.role == Role::Leader && cells.any(|cell| cell.entry.as_ref() == Some(entry))
        };
        let leader = self.rows.rows.iter().filter(has_it).max_by_key(|row| row.member.term);
        let request = self.rows.request.as_ref().filter(|_| entry.is_followed);
        thing = match leader.map(|row| row.member.id).filter(|leader| *leader != member) {
            Some(leader) => {
                thing.clone().origin(Origin::Copy(thing.id.what.of(leader))).beat(Beat::Send)
            }
            None => {
                let source = request.map(|request| What::Request(request.began).shared());
                thing.origin(source.map_or(Origin::InPlace, Origin::Copy)).beat(Beat::Append)
            }
        };
        if safety == Safety::Committed { thing.changes(Beat::Commit) } else { thing }
    }

    /// Returns entries that are folded, or cut from the log.
    fn fold(&self, cell: &Cell, span: Span, band: Band) -> Thing {
        let numbers = cell.piece.from..=cell.piece.to;
        let id = What::Entries { from: cell.piece.from as Index }.of(band.member);
        let style = match cell.safety {
            Safety::Committed => Style::Folded,
            Safety::Stored => Style::Outlined,
            Safety::NotOnDisk => Style::Dashed,
            Safety::Cut => Style::Hollow,
        };
        let fold =
            Thing::new(id, self.cell(span, band), Shape::Box(3), style).hue(Hue::Term(cell.term));
        if cell.safety == Safety::Cut {
            let cut = fold.takes(Axis::Index, numbers, Exit::Compacted);
            return fitted(cut, self.words.rows.safety(Safety::Cut), Font::Word);
        }
        let fold = fold.takes(Axis::Index, numbers, Exit::Folded).control(Control::Pointer);
        fitted(fold, &count(cell.piece.to - cell.piece.from + 1), Font::Number)
    }

    /// Prints an entry's term, because colour alone isn't enough.
    fn term(&self, scene: &mut Scene, entry: &Entry, column: Span, band: Band) {
        let lines = Lines::new(band);
        let both = [self.words.map.term(entry.term), self.words.raft.term_short(entry.term)];
        let text = both.into_iter().find(|text| Font::Word.width(text) <= column.width());
        let Some(text) = text.filter(|_| lines.has_terms) else { return };
        let id = What::EntryTerm { index: entry.index }.of(band.member);
        let at = Point { x: column.x(), y: lines.y - lines.cell / 2 - 8 };
        let term = Thing::text(id, at, Anchor::Middle, &text, Font::Word, Tone::Muted);
        scene.add(term.beat(Beat::Replace));
    }

    /// Draws the hole where a member lacks committed entries.
    fn missing(&self, scene: &mut Scene, log: &Log, ruler: Ruler, band: Band) {
        let lacks = log.behind;
        let end = self.rows.indexes.iter().position(|it| it.has((log.last + lacks) as i64));
        let Some(end) = end.filter(|_| lacks > 0) else { return };
        let span = Span { left: edge(log, ruler, log.last), right: ruler.column(end).right };
        let id = What::Missing.of(band.member);
        let hole = Thing::new(id, self.cell(span, band), Shape::Box(3), Style::Hollow);
        let words = self.words.rows.behind(lacks);
        let hole = if Font::Word.width(&words) <= hole.rect.width() {
            fitted(hole, &words, Font::Word)
        } else {
            fitted(hole, &format!("−{lacks}"), Font::Number)
        };
        scene.add(hole.beat(Beat::Commit));
    }

    fn marks(&self, scene: &mut Scene, log: &Log, ruler: Ruler, band: Band) {
        let member = band.member;
        let y = self.rail(band);
        let left = ruler.span.left + 2;
        let bar = Rect::between(left, edge(log, ruler, log.committed).max(left), y, 2);
        let bar = Thing::new(What::Committed.of(member), bar, Shape::Round, Style::Solid);
        scene.add(
            bar.hue(if log.applied.is_some() { Hue::Ink } else { Hue::Grey }).beat(Beat::Commit),
        );
        let Some(applied) = log.applied else { return };
        let x = edge(log, ruler, applied);
        let height = if band.height >= 34 { 8 } else { 5 };
        let rect = Rect { left: x - 5, top: y + 1, right: x + 5, bottom: y + 1 + height };
        let mark = Thing::new(What::Applied.of(member), rect, Shape::Triangle, Style::Solid);
        scene.add(mark.beat(Beat::Apply));
        if !self.has_captions(band) || !Lines::new(band).has_caption {
            return;
        }
        let text = &self.words.map;
        let both = (applied == log.committed).then_some(text.committed_and_applied);
        let fits = |caption: &&str| left + Font::Word.width(caption) <= x - 8;
        let (caption, at, anchor) = match both.into_iter().chain([text.applied]).find(fits) {
            Some(caption) => (caption, x - 8, Anchor::End),
            // to the right of the mark, the word would stand below entries that aren't applied
            None if applied < log.last => return,
            None => (text.applied, x + 8, Anchor::Start),
        };
        let id = What::AppliedCaption.of(member);
        let caption =
            Thing::text(id, Point { x: at, y: y + 8 }, anchor, caption, Font::Word, Tone::Muted);
        scene.add(caption.beat(Beat::Apply));
    }
}

/// Returns where a log is drawn up to an index at which one of its cells ends.
fn edge(log: &Log, ruler: Ruler, index: Index) -> i32 {
    let cell = log.cells.iter().rfind(|cell| cell.piece.to <= index as i64);
    cell.map_or(ruler.span.left, |cell| ruler.piece(cell.piece).right)
}

/// Returns a member's copy of an entry. The followed one is blue.
pub(super) fn entry(member: MachineId, entry: &Entry, safety: Safety, rect: Rect) -> Thing {
    let style = match safety {
        Safety::Committed if entry.is_followed => Style::Solid,
        Safety::Committed | Safety::Cut => Style::Tinted,
        Safety::Stored => Style::Outlined,
        Safety::NotOnDisk => Style::Dashed,
    };
    let id = What::Entry { index: entry.index, term: entry.term }.of(member);
    let hue = if entry.is_followed { Hue::You } else { Hue::Term(entry.term) };
    let tone = match entry.label.purpose {
        _ if style == Style::Solid => Tone::Inverse,
        Purpose::Put | Purpose::Request => Tone::Ink,
        Purpose::NewLeader | Purpose::Setup => Tone::Muted,
    };
    lines(Thing::new(id, rect, Shape::Box(3), style).hue(hue), &entry.label, tone)
}

/// Writes a request on an entry or a chip. Only a put has an equals sign and a bold value, so nothing else looks like one.
pub(super) fn lines(thing: Thing, label: &Label, tone: Tone) -> Thing {
    let room = thing.rect.width();
    let is_put = label.purpose == Purpose::Put;
    let bottom = label.bottom.as_deref().unwrap_or_default();
    let top = if is_put { tail(&format!("{}=", label.top), room) } else { head(&label.top, room) };
    if thing.rect.height() >= 32 && !bottom.is_empty() {
        let font = if is_put { Font::BoldData } else { Font::Data };
        return thing.caption(-7, &top, Font::Data, tone).caption(
            7,
            &head(bottom, room),
            font,
            tone,
        );
    }
    let whole = label.line();
    if Font::Data.width(&whole) <= room {
        thing.caption(0, &whole, Font::Data, tone)
    } else if is_put {
        thing.caption(0, &head(bottom, room), Font::BoldData, tone)
    } else {
        thing.caption(0, &top, Font::Data, tone)
    }
}

/// Writes a muted text on a thing, if it fits.
pub(super) fn fitted(thing: Thing, text: &str, font: Font) -> Thing {
    if font.width(text) <= thing.rect.width() {
        thing.caption(0, text, font, Tone::Muted)
    } else {
        thing
    }
}
