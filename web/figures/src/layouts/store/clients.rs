//! The clients below a store: each is a figure with the events that it has received, and a bubble.

use super::Drawing;
use crate::{
    read::{
        clients::Client,
        entry::label::Label,
        intent as ring,
        intent::{Intent, has_load},
    },
    scene::{
        Anchor, Beat, Element, Em, Hue, Id, Layer, Point, Polyline, Rect, Ring, Scene, Shape,
        StorePart, Style, Text, Tone,
    },
    widgets::{
        ClientFigure, Message,
        message::{Course, Lane, Route},
    },
};
use account::{answer::Answer, request::Progress};
use engine::{
    base::stable_sort::Order,
    etcd::{
        mvcc::event::EventKind,
        server::{self, Response},
    },
    lab::script::TERMINAL,
    sim::{Body, Packet, Peer},
};

/// Each client needs this width.
const CLIENT_WIDTH: Em = Em(8.5);
const FACE: Em = Em(2.75);
/// You keep this width beside a watcher.
const ANSWER_WIDTH: Em = Em(11.5);

impl Drawing<'_> {
    pub(super) fn clients(&self, scene: &mut Scene, mut line: Rect) {
        let (theme, source) = (&self.painter.theme, self.source);
        let mut clients = Vec::from_iter(
            self.rows.clients.iter().take((line.width() / theme.px(CLIENT_WIDTH)) as usize),
        );
        let count = clients.len();

        // watchers stand in the order of their flags, so that none seems to hang from another's
        let flag_of = |scene: &Scene, client: &Client| {
            let cursor =
                self.store.view.watchers.iter().find(|cursor| cursor.client == client.id)?;
            Some(scene.find(&StorePart::Watcher(cursor.id).of(self.store.view.member))?.rect)
        };
        if clients.iter().filter(|client| flag_of(scene, client).is_some()).count() > 1 {
            clients
                .order_by_key(|client| flag_of(scene, client).map_or(i32::MAX, |flag| flag.left));
        }

        for (at, client) in clients.iter().copied().enumerate() {
            // a watcher needs room for its events, and your answer only a word
            let is_before_yours = at + 2 == count && clients[at + 1].id == TERMINAL;
            let share = line.width() / (count - at) as i32;
            let wider = (share * 4 / 3).min(line.width() - theme.px(ANSWER_WIDTH)).max(share);
            let mut frame = line.take_left(if is_before_yours { wider } else { share });

            let name = frame.take_bottom(theme.line_height);
            frame.take_bottom(theme.stroke);
            let figure = frame.take_left(frame.height());
            ClientFigure::of(client).draw(&self.painter, scene, figure, Some(name));
            frame.take_left(theme.padding);

            let bubble = self.bubble(client, frame.width() - theme.gap);
            let bubble = bubble.filter(|it| it.rect.width() + theme.gap <= frame.width());
            let room = frame.width() - bubble.as_ref().map_or(0, |it| it.rect.width() + theme.gap);
            self.events(scene, client, &mut frame, room);
            if let Some(mut bubble) = bubble {
                frame.take_left(theme.gap);
                bubble.rect = frame.align(bubble.rect.width(), bubble.rect.height(), Anchor::Start);
                scene.add(bubble);
            }
            if !has_load(source.timeline.world()) {
                self.messages(scene, client, frame);
            }
        }
    }

    fn bubble(&self, client: &Client, width: i32) -> Option<Element> {
        let (painter, words) = (&self.painter, self.painter.words);
        let width = width - 2 * self.painter.theme.padding;
        let (wordings, hue) = if client.is_paused {
            (&[words.stage.paused][..], Hue::Grey)
        } else if self.figure.refused.contains(&client.id) {
            (words.store.refused, Hue::Alarm)
        } else if self.figure.renewers.contains(&client.id) {
            (words.store.renews, Hue::Ink)
        } else {
            let request = client.request.as_ref()?;
            // on its way to this store, it's a message
            if matches!(request.progress, Progress::Sent(_))
                && request.member == self.store.view.member
            {
                return None;
            }
            let bubble = painter.request_bubble(request, width);
            let hue =
                if bubble.hue == Hue::You && client.id != TERMINAL { Hue::Ink } else { bubble.hue };
            return (!bubble.captions.is_empty()).then(|| bubble.hue(hue));
        };
        let text = self.painter.theme.fit(wordings.iter().map(|it| Text::words(*it).bold()), width);
        let text = text.tone(if hue == Hue::Grey { Tone::Muted } else { Tone::Hue });
        let bubble = painter.pill(Ring::Bubble(client.id).shared(), text, Style::Outlined);
        Some(bubble.hue(hue).beat(Beat::Answer))
    }

    /// Returns an event as its face, its cross or its value.
    fn event(&self, id: Id, label: &Label) -> Element {
        let (theme, side) = (&self.painter.theme, self.painter.theme.px(FACE) * 7 / 8);
        let text = self.painter.label_word(label, 2 * side).with_glyph_size(side).bold();
        let (style, padding) =
            if text.is_pictorial() { (Style::Clear, 0) } else { (Style::Card, theme.padding) };
        let rect = Rect::from_size(theme.width(&text) + padding + theme.gap, side + theme.gap);
        theme.tile(id, &[text], style, rect).shape(Shape::Box(theme.radius))
    }

    /// Takes the room of the newest events that fit from the start of a frame.
    fn events(&self, scene: &mut Scene, client: &Client, frame: &mut Rect, mut room: i32) {
        let mut shown = Vec::new();
        for (nth, label) in client.events.as_deref().unwrap_or_default().iter().enumerate().rev() {
            let event =
                self.event(self.detail(Layer::Elements, &format!("c{}", client.id), nth), label);
            room -= event.rect.width();
            if room < 0 {
                let id = self.detail(Layer::Elements, "earlier", client.id as usize);
                let frame = frame
                    .take_left(self.painter.theme.gap)
                    .translate(Point { x: -self.painter.theme.gap, y: 0 });
                scene.add(self.painter.theme.label(id, &Text::note("…"), frame, Anchor::Middle));
                break;
            }
            shown.push(event.aliases(label.aliases()).beat(Beat::Answer));
        }
        for event in shown.into_iter().rev() {
            let rect = frame.take_left(event.rect.width()).with_height(event.rect.height());
            scene.add(Element { rect, ..event });
        }
    }

    /// Draws what travels between the store and the free `place` beside a client.
    fn messages(&self, scene: &mut Scene, client: &Client, mut place: Rect) {
        let (painter, lane) = (&self.painter, Lane::default());
        let bounds = Rect::from_size(scene.width, scene.height);
        let ends = [Peer::Client(client.id), Peer::Member(self.store.view.member)];
        let own = self
            .source
            .timeline
            .world()
            .packets()
            .filter(|it| ends.contains(&it.from) && ends.contains(&it.to));

        for packet in own.filter(|it| !self.rows.holds_back(it.sent)) {
            let Some(view) = self.source.frame.packet(packet.id) else { continue };
            let plain = || Message::new(painter, self.rows, view, None);
            let mut send = |message: Message, from: Point, to: Point| {
                let way = Polyline::straight(from.into(), to.into());
                let route = Route {
                    way,
                    course: Course::Whole,
                    lane: &lane,
                    bounds,
                    now: Some(self.rows.now),
                };
                scene.elements.extend(message.element(painter, &route));
            };

            if let Body::Push { response: Response::Watch(response), .. } = &packet.body {
                // each event sets out from its own change
                let newest = response.events.len().saturating_sub(self.store.view.columns.len());
                for event in &response.events[newest..] {
                    let (kv, is_put) = (&event.kv, event.kind == EventKind::Put);
                    let Some(line) = self.rows.keys.iter().position(|it| *it == kv.key) else {
                        continue;
                    };
                    let id = self.detail(
                        Layer::Losses,
                        &format!("c{} {line}", client.id),
                        kv.mod_revision as usize,
                    );
                    let (label, width) = (
                        Label::of_put(&kv.key, is_put.then_some(&kv.value)),
                        painter.theme.px(FACE),
                    );
                    let message = Message {
                        id,
                        wordings: vec![painter.label_word(&label, 2 * width)],
                        ..plain()
                    };
                    let from = self.column_of(kv.mod_revision, self.frames.line(line)).center();
                    send(message, from, place.take_left(width.min(place.width())).center());
                }
            } else if let Some((text, store)) = self.cargo(client, packet) {
                let home = place
                    .align(painter.theme.width(&text) + painter.theme.margin, 0, Anchor::Start)
                    .center();
                let message = Message { wordings: vec![text], ..plain() };
                if packet.to == ends[0] {
                    send(message, store, home)
                } else {
                    send(message, home, store)
                }
            }
        }
    }

    /// Returns what a message says, and where it meets the store.
    fn cargo(&self, client: &Client, packet: &Packet) -> Option<(Text, Point)> {
        let (painter, newest) = (&self.painter, self.store.view.keys.as_ref().ok()?.revision);
        if let Body::Request { request, .. } | Body::Say { request, .. } = &packet.body
            && matches!(request, server::Request::LeaseKeepAlive(_))
        {
            let below = self.column_of(newest, self.below_keys());
            return Some((Text::words(painter.words.store.kept_alive), below.center()));
        }

        let intent = ring::of_client_packet(self.rows, packet)?;
        // it comes from no revision, and would only cover the flags
        if matches!(intent, Intent::Answer(Answer::Ok(_))) {
            return None;
        }
        let read = client.request.as_ref().and_then(|it| it.reads_at);
        let revision = if let Intent::Watch { start, .. } = intent {
            start
        } else {
            read.unwrap_or(newest + 1)
        };
        let wordings = painter.intent_wordings(&intent).into_iter().map(Text::bold);
        let text = self.painter.theme.fit(wordings, self.frames.footer.width() / 2);
        Some((text, self.column_of(revision, self.below_keys()).center()))
    }

    /// Returns the column of a revision, or the end of the axis.
    fn column_of(&self, revision: i64, line: Rect) -> Rect {
        let end = Rect { left: self.frames.end_x, right: self.frames.end_x, ..line };
        self.frames.scale.around(revision, line).unwrap_or(end)
    }
}
