//! The clients below a store: each is a figure with the events that it has received, and a bubble.

use super::{FACE, Figure};
use crate::{
    read::{
        Source,
        clients::Client,
        entry::label::Label,
        intent as ring,
        intent::{Intent, has_load},
        request::Progress,
    },
    scene::{
        Anchor, Beat, Element, Em, Flight, Hue, Id, Layer, MotionPath, Point, Rect, Ring, Scene,
        Shape, Style, Text, Tone,
    },
};
use account::answer::Answer;
use engine::{
    etcd::{
        mvcc::event::EventKind,
        server::{self, Response},
    },
    lab::script::TERMINAL,
    sim::{Body, Packet, Peer},
};

/// Each client needs this width.
const CLIENT_WIDTH: Em = Em(8.5);
/// You keep this width beside a watcher.
const ANSWER_WIDTH: Em = Em(11.5);

impl Figure<'_> {
    pub(super) fn clients(&self, scene: &mut Scene, source: &Source, mut line: Rect) {
        let theme = &self.theme;
        let count = self.rows.clients.len().min((line.width() / theme.px(CLIENT_WIDTH)) as usize);
        line.take_top(theme.gap);
        for (at, client) in self.rows.clients.iter().take(count).enumerate() {
            // a watcher needs room for its events, and your answer only a word
            let is_before_yours = at + 2 == count && self.rows.clients[at + 1].id == TERMINAL;
            let share = line.width() / (count - at) as i32;
            let wider = (share * 4 / 3).min(line.width() - theme.px(ANSWER_WIDTH)).max(share);
            let mut frame = line.take_left(if is_before_yours { wider } else { share });

            let name = frame.take_bottom(theme.line_height);
            frame.take_bottom(theme.stroke);
            let figure = frame.take_left(frame.height());
            scene.add(self.painter.client_figure(client, figure, name));
            frame.take_left(theme.padding);

            let bubble = self.bubble(client, frame.width());
            let room = frame.width() - bubble.as_ref().map_or(0, |it| it.rect.width() + theme.gap);
            self.events(scene, client, &mut frame, room);
            if let Some(mut bubble) = bubble {
                frame.take_left(theme.gap);
                bubble.rect = frame.align(bubble.rect.width(), bubble.rect.height(), Anchor::Start);
                scene.add(bubble);
            }
            if !has_load(source.timeline.world()) {
                self.messages(scene, source, client, frame);
            }
        }
    }

    fn bubble(&self, client: &Client, width: i32) -> Option<Element> {
        let (painter, words) = (&self.painter, self.painter.words);
        let width = width - 2 * self.theme.padding;
        let (wordings, hue) = if client.is_paused {
            (&[words.stage.paused][..], Hue::Grey)
        } else if self.figure.refused.contains(&client.id) {
            (words.store.refused, Hue::Alarm)
        } else if self.figure.renewers.contains(&client.id) {
            (words.store.renews, Hue::Ink)
        } else {
            let request = client.request.as_ref()?;
            // on its way to this store, it's a message
            if matches!(request.progress, Progress::Sent(_)) && request.member == self.view.member {
                return None;
            }
            let bubble = painter.request_bubble(request, width);
            let hue =
                if bubble.hue == Hue::You && client.id != TERMINAL { Hue::Ink } else { bubble.hue };
            return (!bubble.captions.is_empty()).then(|| bubble.hue(hue));
        };
        let text = self.theme.fit(wordings.iter().map(|it| Text::words(*it).bold()), width);
        let text = text.tone(if hue == Hue::Grey { Tone::Muted } else { Tone::Hue });
        let bubble = painter.pill(Ring::Bubble(client.id).shared(), text, Style::Outlined);
        Some(bubble.hue(hue).beat(Beat::Answer))
    }

    /// Returns an event as its face, its cross or its value.
    fn event(&self, id: Id, label: &Label) -> Element {
        let (theme, side) = (&self.theme, self.theme.px(FACE) * 7 / 8);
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
                self.event(self.detail(Layer::Elements, format!("c{}", client.id), nth), label);
            room -= event.rect.width();
            if room < 0 {
                let id = self.detail(Layer::Elements, "earlier".into(), client.id as usize);
                let frame =
                    frame.take_left(self.theme.gap).translate(Point { x: -self.theme.gap, y: 0 });
                scene.add(self.theme.label(id, &Text::note("…"), frame, Anchor::Middle));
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
    fn messages(&self, scene: &mut Scene, source: &Source, client: &Client, mut place: Rect) {
        let world = source.timeline.world();
        let ends = [Peer::Client(client.id), Peer::Member(self.view.member)];
        let own = world.packets().filter(|it| ends.contains(&it.from) && ends.contains(&it.to));
        for packet in own.filter(|it| !self.rows.holds_back(it.sent)) {
            let mut fly = |element: Element, from: Point, to: Point| {
                let inside = |it| Rect::square(it, element.rect.width()).clamp_x(self.footer);
                let way = MotionPath::Polyline([from, to].map(|it| inside(it).center()).into());
                let flight = Flight { way, sent: packet.sent, due: packet.due };
                scene.add(element.flying(flight, self.rows.now));
            };

            if let Body::Push { response: Response::Watch(response), .. } = &packet.body {
                let newest = response.events.len().saturating_sub(self.view.columns.len());
                for event in &response.events[newest..] {
                    let (kv, is_put) = (&event.kv, event.kind == EventKind::Put);
                    let Some(line) = self.rows.keys.iter().position(|it| *it == kv.key) else {
                        continue;
                    };
                    let name = format!("c{} {line}", client.id);
                    let id = self.detail(Layer::Losses, name, kv.mod_revision as usize);
                    let face = self.event(id, &Label::of_put(&kv.key, is_put.then_some(&kv.value)));
                    let from = self.column_of(kv.mod_revision, self.line(line)).center();
                    let to = place.take_left(face.rect.width().min(place.width())).center();
                    fly(face, from, to);
                }
            } else if let Some((text, store)) = self.cargo(client, packet) {
                let pill = self.painter.pill(Ring::Packet(packet.id).shared(), text, Style::Solid);
                let pill = pill.hue(if client.id == TERMINAL { Hue::You } else { Hue::Ink });
                let home = place.align(pill.rect.width(), 0, Anchor::Start).center();
                if packet.to == ends[0] { fly(pill, store, home) } else { fly(pill, home, store) }
            }
        }
    }

    /// Returns what a message says, and where it meets the store.
    fn cargo(&self, client: &Client, packet: &Packet) -> Option<(Text, Point)> {
        let (painter, newest) = (&self.painter, self.view.keys.as_ref().ok()?.revision);
        if let Body::Request { request, .. } | Body::Say { request, .. } = &packet.body
            && matches!(request, server::Request::LeaseKeepAlive(_))
        {
            // it stops below the gauge that it refills
            let below = self.column_of(newest, self.footer.below(self.theme.chip_height));
            return Some((Text::words(painter.words.store.kept_alive), below.center()));
        }

        let intent = ring::of_client_packet(self.rows, packet)?;
        // it comes from no revision, and would only cover the flags
        if matches!(intent, Intent::Answer(Answer::Ok(_))) {
            return None;
        }
        let read = client.request.as_ref().and_then(|it| it.reads_at);
        let revision =
            if let Intent::Watch { start } = intent { start } else { read.unwrap_or(newest + 1) };
        let wordings = painter.intent_wordings(&intent).into_iter().map(Text::bold);
        let text = self.theme.fit(wordings, self.footer.width() / 2);
        Some((text, self.column_of(revision, self.below_keys()).center()))
    }

    /// Returns the column of a revision, or the end of the axis.
    fn column_of(&self, revision: i64, line: Rect) -> Rect {
        let end = Rect { left: self.present_x, right: self.present_x, ..line };
        self.scale.around(revision, line).unwrap_or(end)
    }
}
