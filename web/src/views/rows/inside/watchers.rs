//! The watchers of an opened row. Each is a cursor on the revisions, in the lane of its group, and its events rise above it.

use super::{Map, floor::lanes, hue};
use crate::views::rows::geometry::Ruler;
use engine::{etcd::mvcc::watcher::QUEUE_MAX, lab::insight::story::Kind};
use model::{
    present::{
        member::staging::Zone,
        rows::inside::watchers::{Cursor, Stream},
    },
    scene::{
        Beat, Font, Gauge, Hue, Inner, Mark, Origin, Point, Rect, Route, Scene, Shape, Style, Tone,
        What,
    },
    text::measure::{head, tail},
};

impl Map<'_> {
    pub(super) fn watchers(&self, scene: &mut Scene) -> Option<()> {
        let text = &self.words.map;
        let room = self.floor.room(Zone::Watchers).filter(|_| self.inside.is_running)?;
        let ruler = self.all.geometry.store?;
        let watchers = &self.inside.watchers;
        let lanes = lanes(self.all.rows, self.inside);
        let pitch = room.height() / (1 + lanes as i32);
        let line = |at: usize| {
            let y = room.top + pitch * at as i32 + pitch / 2;
            Rect::between(room.left + 2, room.right - 2, y, pitch - 2 - pitch / 12)
        };
        if let Some(stream) = &watchers.stream {
            self.events(scene, stream, line(0), ruler);
        }
        for (at, group) in watchers.groups.iter().enumerate().take(lanes) {
            let lane = line(1 + at);
            scene.add(self.thing(Inner::Lane(at), lane, Shape::Round, Style::Folded));
            let name = match group.count {
                0 | 1 => text.groups[at].into(),
                count => format!("{} ×{count}", text.groups[at]),
            };
            let name =
                self.note(Inner::LaneName(at), Point { x: lane.left + 6, y: lane.y() }, &name);
            let free = Rect { left: name.rect.right, ..lane };
            scene.add(name);
            let mut taken = Vec::new();
            if at == 1 && self.has_passed(Kind::Cancelled) {
                taken.extend(self.cancelled(scene, free, ruler));
            }
            let style = [Style::Solid, Style::Outlined, Style::Dashed][at];
            for cursor in &group.cursors {
                self.cursor(scene, cursor, style, free, &mut taken);
            }
        }
        Some(())
    }

    /// Draws a watcher as a flag on a stem before its next revision, unless other watchers have taken both sides of that.
    fn cursor(
        &self,
        scene: &mut Scene,
        cursor: &Cursor,
        style: Style,
        lane: Rect,
        taken: &mut Vec<Rect>,
    ) -> Option<()> {
        let text = &self.words.map;
        let x = self.all.before(self.all.geometry.store?, cursor.next).min(lane.right);
        let names = [
            text.next_of(cursor.client, &tail(&cursor.key, 58), cursor.next),
            text.next(cursor.client, cursor.next),
        ];
        let (name, rect) = names.iter().find_map(|name| {
            let width = Font::Word.width(name) + 6;
            let sides = [x, x - width].map(|left| flag(lane, left, width));
            let is_free =
                |rect: &Rect| width <= lane.width() && !taken.iter().any(|it| it.meets(*rect));
            Some((name, sides.into_iter().find(is_free)?))
        })?;
        taken.push(rect);
        let hue = hue(cursor.is_followed);
        let tone = if style == Style::Solid { Tone::Inverse } else { Tone::Hue };
        let way = Route::straight(self.all.circle(self.floor.band).middle(), rect.middle());
        let pill = self.thing(Inner::Watcher(cursor.id), rect, Shape::Box(6), style).hue(hue);
        scene.add(
            pill.caption(0, name, Font::Word, tone)
                .origin(Origin::Along(way))
                .beat(Beat::Request)
                .changes(Beat::Answer),
        );
        let stem = Rect {
            left: x - 1,
            top: rect.bottom,
            right: x + 1,
            bottom: self.floor.room(Zone::Keys)?.bottom,
        };
        let stem = self.thing(Inner::Stem(cursor.id), stem, Shape::Box(0), Style::Tinted);
        scene.add(stem.hue(hue).beat(Beat::Request).changes(Beat::Answer));
        Some(())
    }

    /// Draws what's left of the followed watcher, and returns its place.
    fn cancelled(&self, scene: &mut Scene, lane: Rect, ruler: Ruler) -> Option<Rect> {
        let focus = &self.all.rows.focus;
        let name = self.words.map.cancelled(focus.watcher?);
        let rect = flag(lane, self.all.before(ruler, focus.revision?), Font::Word.width(&name) + 6);
        let pill =
            self.thing(Inner::Cancelled, rect, Shape::Box(6), Style::Outlined).hue(Hue::Alarm);
        scene.add(pill.caption(0, &name, Font::Word, Tone::Hue).beat(Beat::Answer));
        Some(rect)
    }

    /// Draws the events that a client was sent. They're dashed until it has them.
    fn events(&self, scene: &mut Scene, stream: &Stream, line: Rect, ruler: Ruler) {
        let member = self.inside.member;
        let name = self.note(
            Inner::Recipient,
            Point { x: line.left + 2, y: line.y() },
            &self.words.map.sent_to(stream.client),
        );
        if name.rect.right <= ruler.span.left + 2 {
            scene.add(name);
        }
        for event in &stream.events {
            let revision = event.piece.from;
            let rect = ruler.piece(event.piece).inset(2).rect(line.y(), line.height());
            let (style, tone) = if event.has_arrived {
                (Style::Solid, Tone::Inverse)
            } else {
                (Style::Dashed, Tone::Hue)
            };
            let value =
                if event.piece.is_folded { "…" } else { event.value.as_deref().unwrap_or("del") };
            let source = What::Change { key: event.key.clone(), revision }.of(member);
            let thing = self.thing(Inner::Event(revision), rect, Shape::Box(8), style);
            let thing = thing.hue(hue(self.all.rows.focus.watcher == Some(stream.client)));
            scene.add(
                thing
                    .caption(0, &head(value, rect.width() - 2), Font::BoldData, tone)
                    .origin(Origin::Copy(source))
                    .beat(Beat::Notify),
            );
        }
        if stream.buffered > 0 || stream.is_unread {
            self.buffer(scene, stream, line);
        }
    }

    /// Draws how full the buffer is, and behind it the client that does or doesn't read, if the events leave room for that.
    fn buffer(&self, scene: &mut Scene, stream: &Stream, line: Rect) {
        let text = &self.words.map;
        let events = scene
            .things
            .iter()
            .filter(|it| matches!(it.id.what, What::Inner(Inner::Event(_) | Inner::Recipient)));
        let left = events.map(|event| event.rect.right).fold(line.x() - 30, i32::max) + 6;
        let words = if stream.is_unread {
            text.not_reading(stream.client)
        } else {
            text.reading(stream.client)
        };
        let end = Point { x: line.right, y: line.y() };
        let reader = self.mark(
            scene,
            Mark::Reader,
            &words,
            Style::Solid,
            Rect { left: left + 40, ..line },
            end,
        );
        let bar = match reader.filter(|_| stream.is_unread || self.has_passed(Kind::Resumes)) {
            Some(reader) => {
                let bar = Rect::between(left, reader.rect.left - 4, line.y(), 14);
                scene.add(reader.hue(if stream.is_unread { Hue::Alarm } else { Hue::You }));
                Some(bar)
            }
            None => self.all.geometry.value.map(|column| column.inset(6).rect(line.y(), 10)),
        };
        if let Some(bar) = bar {
            self.gauge(scene, Gauge::Buffer, bar, stream.buffered as u64, QUEUE_MAX as u64);
        }
    }
}

/// Returns a place in a lane that begins as near to `left` as it can.
fn flag(lane: Rect, left: i32, width: i32) -> Rect {
    let left = left.max(lane.left).min(lane.right - width);
    Rect { left, right: left + width, ..lane }
}
