//! The WAL of an opened row: files around their records, and the snapshot below them.

use super::{Map, floor::shows_files, hue};
use crate::views::rows::{
    geometry::Ruler,
    log::{fitted, lines},
};
use engine::{base::Index, lab::insight::story::Kind};
use model::{
    present::{
        member::{
            axis::{Column, columns},
            staging::Zone,
        },
        rows::{
            inside::wal::{Segment, Wal},
            log::Entry,
        },
    },
    scene::{Beat, Font, Gauge, Hue, Inner, Origin, Rect, Scene, Shape, Style, Thing, Tone, What},
    text::measure::span,
};

impl Map<'_> {
    pub(super) fn wal(&self, scene: &mut Scene) -> Option<()> {
        let wal = self.inside.wal.as_ref().ok()?;
        let room = self.floor.room(Zone::Wal)?;
        if shows_files(self.all.rows, self.inside) {
            // a narrow row has room for three files only if they begin below its circle
            self.files(
                scene,
                wal,
                if room.width() < 340 { Rect { left: 4, ..room } } else { room },
            );
        } else {
            self.below_entries(scene, wal, room, self.all.geometry.log?);
        }
        Some(())
    }

    /// Draws each record in the column of its entry, with one frame around all.
    fn below_entries(&self, scene: &mut Scene, wal: &Wal, room: Rect, ruler: Ruler) {
        let text = &self.words.map;
        let height = (room.height() - 10).clamp(18, 46);
        let lane = self.all.geometry.lane.inset(6);
        let frame = Rect::between(room.left + 4, room.right - 1, room.y(), height + 6);
        let file =
            self.thing(Inner::Segment(wal.segments[0].seq), frame, Shape::Box(6), Style::Plain);
        let replaced = self.all.rows.request.as_ref().filter(|_| self.has_passed(Kind::Dropped));
        let mut file = match wal.segments[..] {
            _ if replaced.is_some() => file,
            [only] => file.caption(0, &name(only), Font::Data, Tone::Muted),
            _ => file.caption(0, &text.files(wal.segments.len()), Font::Word, Tone::Muted),
        };
        file.captions.iter_mut().for_each(|caption| caption.x = lane.x() - frame.x());
        scene.add(file);
        for (piece, entry) in &wal.records {
            let rect = ruler.piece(*piece).inset(2).rect(room.y(), height);
            scene.add(match entry {
                Some(entry) => self.record(wal, entry, rect),
                None => self.records(wal, piece.from, piece.to, rect),
            });
        }
        // a WAL only grows, so the old record is still there
        if let Some(request) = replaced {
            let old = self.thing(
                Inner::Replaced,
                lane.rect(room.y(), 16),
                Shape::Box(3),
                Style::Outlined,
            );
            let mut old = if height >= 32 { lines(old, &request.label, Tone::Hue) } else { old };
            old.captions.iter_mut().for_each(|caption| caption.y = -7);
            old.rect = lane.rect(room.y(), height);
            let old =
                old.caption(if height >= 32 { 7 } else { 0 }, text.replaced, Font::Word, Tone::Hue);
            scene.add(old.hue(Hue::Alarm).beat(Beat::Replace));
        }
    }

    fn record(&self, wal: &Wal, entry: &Entry, rect: Rect) -> Thing {
        let Entry { index, term, .. } = *entry;
        let (style, tone) = match entry.is_followed {
            _ if index > wal.synced => (Style::Dashed, Tone::Ink),
            true => (Style::Solid, Tone::Inverse),
            false => (Style::Plain, Tone::Ink),
        };
        let record = self.thing(Inner::Record { index, term }, rect, Shape::Box(3), style);
        let source = What::Entry { index, term }.of(self.inside.member);
        // a leader sends and writes at once, but a follower has to get the entry first
        let beat = if self.is_at(Kind::Filling) {
            Beat::Request
        } else if self.row.member.lead.machine == Some(self.inside.member) {
            Beat::Send
        } else {
            Beat::Replace
        };
        lines(record.hue(hue(entry.is_followed)), &entry.label, tone)
            .origin(Origin::Copy(source))
            .beat(beat)
    }

    fn records(&self, wal: &Wal, from: i64, to: i64, rect: Rect) -> Thing {
        let style = if to as Index > wal.synced { Style::Dashed } else { Style::Folded };
        let fold = self.thing(Inner::Records { from: from as Index }, rect, Shape::Box(3), style);
        fitted(fold, &span(from, to, rect.width()), Font::Number)
    }

    /// Draws the files side by side. The followed one keeps its place when it's deleted, and the next one has its place already.
    fn files(&self, scene: &mut Scene, wal: &Wal, room: Rect) -> Option<()> {
        let text = &self.words.map;
        let oldest = wal.segments.first()?.seq as i64;
        let followed = self.all.rows.focus.segment.map(|seq| seq as i64);
        let last = (wal.segments.last()?.seq as i64).max(followed.map_or(0, |seq| seq + 1));
        let most = (room.width() / FILE).max(3) as usize;
        let files = columns(
            followed.unwrap_or(oldest).min(oldest),
            last,
            &[followed.unwrap_or(last), last],
            most,
        );
        let pitch = ((room.width() - 4) / files.len() as i32).min(200);
        for (at, file) in files.iter().enumerate() {
            let left = room.left + 4 + pitch * at as i32;
            let rect = Rect::between(left, left + pitch - 4, room.y(), room.height() - 2);
            let frame =
                |style| self.thing(Inner::Segment(file.from as u64), rect, Shape::Box(6), style);
            let within: Vec<&Segment> =
                wal.segments.iter().filter(|it| file.has(it.seq as i64)).collect();
            match within[..] {
                [] if file.to < oldest => scene.add(
                    frame(Style::Hollow)
                        .hue(Hue::Alarm)
                        .caption(-8, &deleted(*file, at == 0), Font::Data, Tone::Ink)
                        .caption(8, text.deleted, Font::BoldWord, Tone::Hue),
                ),
                [] => {}
                [segment] => self.file(scene, wal, *segment, rect),
                [first, .., last] => {
                    let style = if last.seq < wal.locked { Style::Dashed } else { Style::Plain };
                    let id = Inner::Segment(first.seq).of(self.inside.member);
                    scene.add(fitted(
                        Thing { id, ..frame(style) },
                        &text.files(within.len()),
                        Font::Word,
                    ));
                }
            }
        }
        Some(())
    }

    /// Draws one file: its name, its records, how full it is, and whether it's still needed.
    fn file(&self, scene: &mut Scene, wal: &Wal, segment: Segment, rect: Rect) {
        let text = &self.words.map;
        let next = wal.segments.iter().find(|it| it.seq > segment.seq);
        let filling = text.filled((segment.bytes * 100 / wal.segment_bytes.max(1)).min(100));
        let (style, state) = match next {
            _ if !self.inside.is_running => (Style::Plain, ""),
            _ if segment.seq < wal.locked => (Style::Dashed, text.released),
            Some(_) => (Style::Plain, text.needed),
            None if self.is_at(Kind::Cut) => (Style::Outlined, text.full),
            None => (Style::Outlined, filling.as_str()),
        };
        let edge = rect.height() / 2 - if rect.height() > 70 { 12 } else { 8 };
        let frame = self.thing(Inner::Segment(segment.seq), rect, Shape::Box(6), style);
        let frame = frame.caption(-edge, &name(segment), Font::BoldData, Tone::Ink).caption(
            edge,
            state,
            Font::Word,
            Tone::Ink,
        );
        let before = Inner::Segment(segment.seq.saturating_sub(1)).of(self.inside.member);
        scene.add(frame.origin(Origin::Copy(before)).beat(Beat::Append).changes(Beat::Store));

        let mut room = Rect::between(
            rect.left + 4,
            rect.right - 4,
            rect.y() - 4,
            (rect.height() - 64).clamp(16, 40),
        );
        let is_full = next.is_some() || self.is_at(Kind::Cut);
        let bytes = if is_full { wal.segment_bytes } else { segment.bytes };
        self.gauge(
            scene,
            Gauge::Segment(segment.seq),
            Rect::between(room.left, room.right, room.bottom + 6, 5),
            bytes,
            wal.segment_bytes,
        );
        let first = segment.index.max(1);
        let mut last = next.map_or(wal.written, |next| next.index.saturating_sub(1));
        for entry in wal.records.iter().rev().filter_map(|(_, entry)| entry.as_ref()) {
            if entry.index == last && last >= first && room.width() >= 2 * RECORD {
                scene.add(self.record(wal, entry, Rect { left: room.right - RECORD + 2, ..room }));
                room.right -= RECORD;
                last -= 1;
            }
        }
        // no fold has records on both sides of the last fsync
        if (first..last).contains(&wal.synced) {
            let left = room.right - room.width() / 3;
            scene.add(self.records(wal, wal.synced as i64 + 1, last as i64, Rect { left, ..room }));
            room.right = left - 2;
            last = wal.synced;
        }
        if first <= last {
            let id = Inner::Contents(segment.seq).of(self.inside.member);
            scene.add(Thing { id, ..self.records(wal, first as i64, last as i64, room) });
        }
    }

    /// A member's own snapshot is a bookmark. One from the leader is a parcel with its whole database.
    pub(super) fn snapshot(&self, scene: &mut Scene) -> Option<()> {
        let text = &self.words.map;
        let snapshot = self.inside.snapshot?;
        let room = self.floor.room(Zone::Snapshot)?;
        let (label, style, tone) = if snapshot.is_database {
            (text.database_at(snapshot.index), Style::Solid, Tone::Inverse)
        } else {
            (text.bookmark(snapshot.index), Style::Outlined, Tone::Ink)
        };
        let right = (room.left + Font::Word.width(&label) + 20).min(room.right);
        let rect = Rect::between(room.left + 4, right, room.y(), (room.height() - 4).min(34));
        let leader = self.row.member.lead.machine.filter(|_| snapshot.is_database);
        let origin = leader.map_or(Origin::InPlace, |leader| Origin::Copy(What::Member.of(leader)));
        let file =
            self.thing(Inner::Snapshot, rect, Shape::Box(4), style).hue(hue(self.script.is_some()));
        scene.add(file.caption(0, &label, Font::Word, tone).origin(origin).beat(Beat::Send));
        Some(())
    }
}

/// A real name has sixteen hex digits for this number, and as many for the first index.
fn name(segment: Segment) -> String {
    format!("{:x}.wal", segment.seq)
}

/// Names deleted files. The first ones stand for all before them too.
fn deleted(files: Column, is_first: bool) -> String {
    let from = if is_first { 0 } else { files.from };
    if from == files.to {
        format!("{from:x}.wal")
    } else {
        format!("{from:x}–{:x}.wal", files.to)
    }
}

/// The least widths of a file and of a record in it.
const FILE: i32 = 84;
const RECORD: i32 = 46;
