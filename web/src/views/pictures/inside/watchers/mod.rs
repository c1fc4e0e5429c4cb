//! The card of the watchers. As the subject, it has a lane for each group, in which a watcher stands
//! at its next revision, and a line with the events that one client was sent.

pub(super) mod closeup;
mod lookup;
mod table;

use super::{
    Drawing,
    layout::{Detail, Heights},
};
use figures::{
    read::{
        inside::watchers::{Cursor, Group, Stream},
        staging::CardId,
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Gauge, Hue, Inner, Origin, Point, Rect, Scale,
        Scene, Shape, Style, Text, Theme, Tone,
    },
    widgets::{Bar, Flag, blue_if},
};

/// A watcher's tag in a lane is at most this wide.
const TAG_WIDTH: Em = Em(9.0);
/// An event this wide can show a short value.
const EVENT_WIDTH: Em = Em(4.5);

fn lanes(has_victims: bool) -> &'static [Group] {
    if has_victims {
        &[Group::Synced, Group::Unsynced, Group::Victim]
    } else {
        &[Group::Synced, Group::Unsynced]
    }
}

pub(super) fn heights(theme: &Theme, is_visited: bool, has_victims: bool) -> Heights {
    let line = theme.chip_pitch();
    if !is_visited {
        return Heights { compact: line, usual: line };
    }
    // a line for the events, and one for each group
    let lines = 1 + lanes(has_victims).len() as i32;
    Heights { compact: lines * theme.chip_height, usual: theme.axis_height() + lines * line }
}

impl Drawing<'_> {
    pub(super) fn watchers(&self, scene: &mut Scene, body: Rect) {
        let theme = &self.theme;
        if !self.layout.needs.visited.contains(&CardId::Watchers) {
            if self.row.watchers.count() == 0 {
                self.purpose(scene, CardId::Watchers, body);
            }
            return self.first_watchers(scene, body);
        }

        let groups = lanes(
            self.layout.needs.has_victim_lane || self.row.watchers.count_of(Group::Victim) > 0,
        );
        let stream =
            self.inside.stream.as_ref().filter(|it| it.buffered > 0 || !it.events.is_empty());
        let lines = groups.len() as i32 + 1;
        let scale = self.revision_scale(body);
        let axis_height = theme.axis_height();
        // an open key index has the axis already
        let has_axis =
            self.layout.card(CardId::Keys).is_none_or(|card| card.detail == Detail::Summary)
                && body.height() >= axis_height + lines * (theme.chip_height + theme.gap);
        let axis_height = if has_axis { axis_height } else { 0 };
        let pitch = ((body.height() - axis_height) / lines).min(theme.chip_height + theme.margin);

        let mut block = body.with_height(axis_height + pitch * lines);
        if has_axis {
            let axis = block.take_top(axis_height);
            self.revision_axis(scene, scale, axis);
            self.next_revision(scene, scale, axis);
            self.compacted(scene, scale, axis);
        }
        for &group in groups {
            self.lane(scene, group, scale, block.take_top(pitch).with_height(pitch - theme.gap));
        }
        if let Some(stream) = stream {
            self.events(scene, stream, scale, block.with_height(theme.chip_height.min(pitch)));
        }
    }

    /// Draws the first watchers into a line, and counts the others.
    fn first_watchers(&self, scene: &mut Scene, mut line: Rect) {
        let (theme, watchers) = (&self.theme, &self.row.watchers);
        let room = (line.width() / theme.px(TAG_WIDTH)).max(1) as usize;
        let cursors = &watchers.cursors[..room.min(watchers.cursors.len())];
        if let others @ 1.. = watchers.count() - cursors.len() {
            let count = theme
                .fit([Text::literal(format!("+{others}")).tone(Tone::Muted)], line.width() / 2);
            let frame = line.take_right(theme.width(&count) + theme.gap);
            scene.add(theme.label(
                ElementKind::MoreWatchers.of(self.inside.member),
                &count,
                frame,
                Anchor::End,
            ));
        }

        let share = line.width() / cursors.len().max(1) as i32;
        for cursor in cursors {
            scene.add(self.flag(cursor, None, self.painter.in_column(line.take_left(share))));
        }
    }

    fn flag(&self, cursor: &Cursor, state: Option<Text>, frame: Rect) -> Element {
        let flag = Flag::of_watcher(&self.painter, self.inside.member, cursor, true, state);
        Element {
            id: self.id(Inner::Watcher(cursor.id)),
            ..flag.element(&self.painter, frame, Anchor::Start)
        }
    }

    /// Adds the revision that isn't written yet to the axis, if that has a free column.
    fn next_revision(&self, scene: &mut Scene, scale: Scale, axis: Rect) {
        let (theme, used) = (&self.theme, scale.columns.len());
        let Ok(store) = &self.row.store else { return };
        let next = scale.columns.last().map_or(store.revision, |column| column.to) + 1;
        let frame = scale.column(used, axis);
        if used < scale.capacity {
            let number = theme.fit([Text::literal(next).tone(Tone::Muted)], frame.width());
            scene.add(
                theme
                    .chip(self.id(Inner::NextRevision), number, Style::Hollow, frame, Anchor::Start)
                    .shape(Shape::Round),
            );
        }
    }

    fn lane(&self, scene: &mut Scene, group: Group, scale: Scale, line: Rect) {
        let (theme, text) = (&self.theme, &self.painter.words.inside);
        let track = scale.span(line);
        scene.add(theme.tile(self.id(Inner::Lane(group as usize)), &[], Style::Folded, track));
        self.line_name(
            scene,
            Inner::LaneName(group as usize),
            text.groups[group as usize],
            scale,
            line,
        );

        let mut taken: Vec<Rect> = Vec::new();
        let mut place = |mut tag: Element, revision: i64| {
            tag.rect = tag
                .rect
                .translate(Point { x: scale.start_of(revision) - tag.rect.left, y: 0 })
                .clamp_x(track);
            // watchers at the same revision queue towards the middle, and the title counts them all
            let step = if tag.rect.center_x() < track.center_x() { theme.gap } else { -theme.gap };
            while taken.iter().any(|other| other.expand(theme.gap).intersects(tag.rect)) {
                tag.rect = tag.rect.translate(Point { x: step, y: 0 });
            }
            if tag.rect.clamp_x(track) == tag.rect {
                taken.push(tag.rect);
                scene.add(tag);
            }
        };

        let frame =
            track.align(theme.px(TAG_WIDTH).min(track.width()), track.height(), Anchor::Start);
        if group == Group::Unsynced
            && let Some((client, revision)) = self.cues.cancelled_watcher
        {
            let name = (Text::literal(format!("c{client}")).bold() + Text::words(text.ended))
                .tone(Tone::Alarm);
            let tag =
                theme.chip(self.id(Inner::Cancelled), name, Style::Outlined, frame, Anchor::Start);
            place(tag.hue(Hue::Alarm).aliases(["cancelled".into()]).beat(Beat::Answer), revision);
        }
        for cursor in self.row.watchers.cursors.iter().filter(|cursor| cursor.group == group) {
            let state = Text::words(text.next(cursor.next));
            place(self.flag(cursor, Some(state), frame), cursor.next);
        }
    }

    /// Draws the events that a client was sent, which are dashed until it has them, or else its buffer.
    fn events(&self, scene: &mut Scene, stream: &Stream, scale: Scale, line: Rect) {
        let text = &self.painter.words.inside;
        if stream.buffered > 0 {
            self.line_name(scene, Inner::Recipient, text.buffer_name, scale, line);
            return Bar::of_gauge(
                self.inside.member,
                Gauge::Buffer,
                stream.buffered as u64,
                stream.buffer_max as u64,
            )
            .draw(&self.painter, scene, scale.span(line));
        }
        self.line_name(scene, Inner::Recipient, &text.sent_to(stream.client), scale, line);

        for event in &stream.events {
            let revision = event.piece.from;
            let mut rect = self.painter.in_column(scale.piece(event.piece, line));
            // without neighbours, it may be wider than its column
            if stream.events.len() == 1 {
                let width = rect.width().max(self.theme.px(EVENT_WIDTH));
                rect = rect.align(width, rect.height(), Anchor::Middle).clamp_x(scale.span(line));
            }
            let value = if event.piece.is_folded {
                self.theme.fit([Text::literal("…")], rect.width())
            } else {
                self.painter.label_word(&event.label, rect.width())
            };
            let style = if event.has_arrived { Style::Solid } else { Style::Dashed };
            let source =
                ElementKind::Change { key: event.label.key.clone().unwrap_or_default(), revision };
            let tile = self
                .theme
                .tile(self.id(Inner::Event(revision)), &[value], style, rect)
                .aliases(event.label.aliases());
            let tile = tile.hue(blue_if(self.rows.focus.watcher == Some(stream.client)));
            scene.add(tile.origin(Origin::Copy(source.of(self.inside.member))).beat(Beat::Notify));
        }
    }

    pub(super) fn watcher_facts(&self) -> Vec<String> {
        let text = &self.painter.words.inside;
        let mut facts = Vec::new();
        if let Some(stream) = &self.inside.stream {
            facts.extend(
                (stream.buffered > 0).then(|| text.buffer(stream.buffered, stream.buffer_max)),
            );
            if stream.is_unread {
                facts.push(text.not_reading(stream.client));
            } else if stream.events.iter().any(|event| !event.has_arrived) {
                facts.push(text.on_its_way.into());
            } else if self.cues.is_event_received {
                facts.push(text.received.into());
            }
        }
        facts.push(self.in_all(self.row.watchers.count()));
        facts
    }
}
