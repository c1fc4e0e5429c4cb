//! What passes between the rows. A message that can't cross a tear dies in it.

use super::{Drawing, layout::RowFrames};
use crate::{
    read::{
        Source,
        entry::label::Purpose,
        intent as ring,
        intent::{Intent, Phrase, has_load, is_distraction, is_heartbeat_news},
        log::Entry,
        network::{Cut, Lost, Message},
    },
    scene::{
        Anchor, Beat, Control, CubicBezier, Element, ElementKind, Em, Flight, Glyph, Hue, Layer,
        MotionPath, Origin, Point, Rect, Ring, Scene, Shape, Style, Text, Tone,
    },
    widgets::sign::sign,
};
use account::cluster::message::Class;
use engine::{
    base::MachineId,
    sim::{Peer, World},
};
use std::collections::BTreeMap;

/// More cut links than this would be a tangle.
const MAX_CUTS: usize = 3;
/// An arc bulges by one pixel more for this many that it spans.
const HEIGHT_PER_BULGE: i32 = 5;
const MAX_BULGE: Em = Em(3.4);
/// How far a message gets, from 0 to 1: if it's held, on a cut link, and to a member that is down.
pub(super) const HELD_AT: f64 = 0.25;
pub(super) const CUT_AT: f64 = 0.5;
const LOST_AT_RECEIVER: f64 = 0.9;
const MAX_WORDS_WIDTH: Em = Em(11.5);

/// The dot of a routine message, and of a followed one.
const SMALL_DOT: &str = "M-3 0a3 3 0 0 1 6 0a3 3 0 0 1 -6 0Z";
const LARGE_DOT: &str = "M-6 0a6 6 0 0 1 12 0a6 6 0 0 1 -12 0Z";

/// What a message wants, and whether it carries the words for its sender.
type Wording<'a> = (&'a Intent, bool);

impl Drawing<'_> {
    pub(super) fn messages(&self, scene: &mut Scene, world: &World) {
        let network = &self.rows.network;
        if network.cuts.len() > MAX_CUTS {
            scene.add(self.count_of_cuts(network.cuts.len()));
        } else {
            for cut in &network.cuts {
                self.cut(scene, *cut);
            }
        }

        self.arrows(scene);
        if self.rows.script.is_none() {
            for &(from, to) in self.rows.request.iter().flat_map(|request| &request.trails) {
                let Some((sender, receiver)) = self.ends(from, to) else { continue };
                trail(scene, from, to, self.arc(sender, receiver));
            }
        }
        for lost in &network.lost {
            self.lost(scene, *lost);
        }

        let mut intents = BTreeMap::new();
        if self.rows.narration.is_slow && !has_load(world) {
            intents = ring::intents(
                world,
                &Vec::from_iter(network.messages.iter().map(|it| &it.packet)),
                self.rows,
            );
        }
        let worded = Vec::from_iter(network.messages.iter().filter_map(|message| {
            let intent = intents.get(&message.packet.id)?;
            (*intent != Intent::Phrase(Phrase::Heartbeat)
                || is_heartbeat_news(self.rows, &message.packet))
            .then_some((message, intent))
        }));
        for message in network.messages.iter().filter(|it| !self.rows.holds_back(it.packet.sent)) {
            let brings_entries = !message.entries.is_empty() && !message.is_doomed;
            if self.rows.omitted.details && !message.is_followed && !brings_entries {
                continue;
            }
            // a member says one thing at a time, for as long as its last message is on its way
            let own = worded.iter().filter(|(it, _)| it.from == message.from);
            let speaker = own.clone().max_by_key(|(it, _)| (it.packet.sent, it.packet.due));
            let wording = own.clone().find(|(it, _)| it.packet.id == message.packet.id);
            self.message(scene, message, wording.map(|it| (it.1, Some(it) == speaker)));
        }
    }

    /// Draws a watch on its way to a member's store, and the events on their way from there.
    pub(super) fn watch_messages(&self, scene: &mut Scene, source: &Source) {
        if !self.rows.narration.is_slow {
            return;
        }
        let packets = Vec::from_iter(&source.frame.packets);
        for (id, intent) in ring::intents(source.timeline.world(), &packets, self.rows) {
            let Some(packet) = source.frame.packet(id) else { continue };
            let (member, is_sent) = match (&intent, packet.from, packet.to) {
                (Intent::Watch { .. }, _, Peer::Member(member)) => (member, false),
                (Intent::Events(_), Peer::Member(member), _) => (member, true),
                _ => continue,
            };
            let Some(frames) = self.layout.row(member) else { continue };

            let text =
                self.theme.fit(self.painter.intent_wordings(&intent), self.columns.log.width());
            let pill =
                self.painter.pill(Ring::Packet(id).shared(), text.tone(Tone::Hue), Style::Solid);
            let y = frames.requests.map_or(frames.entries.center_y(), |line| line.top);
            let [client, store] = [0, self.columns.store.left - pill.rect.width()]
                .map(|x| Point { x: x + pill.rect.width() / 2, y });
            let route = if is_sent {
                CubicBezier::straight(store, client)
            } else {
                CubicBezier::straight(client, store)
            };
            let flight =
                Flight { way: MotionPath::CubicBezier(route), sent: packet.sent, due: packet.due };
            scene.add(pill.hue(Hue::You).control(Control::Pointer).flying(flight, self.rows.now));
        }
    }

    pub(super) fn ends(&self, from: MachineId, to: MachineId) -> Option<(&RowFrames, &RowFrames)> {
        self.layout.row(from).zip(self.layout.row(to))
    }

    /// Returns the way through the gutter from one circle to another.
    pub(super) fn arc(&self, from: &RowFrames, to: &RowFrames) -> CubicBezier {
        let circles = [from, to].map(|row| row.circle.expand(self.theme.gap));
        let bulge = (to.circle.top - from.circle.top).abs() / HEIGHT_PER_BULGE;
        // a figure has its cards right beside the circles, and its gutter on their other side
        if self.hints.is_figure {
            let [start, end] = circles.map(Rect::left_center);
            let x = (start.x - self.theme.margin - bulge).max(self.columns.gutter.left);
            return CubicBezier::via_x(start, x, end);
        }

        let [start, end] = circles.map(Rect::right_center);
        CubicBezier::via_x(
            start,
            (self.columns.gutter.left + bulge)
                .min(self.columns.gutter.left + self.theme.px(MAX_BULGE))
                .min(self.columns.gutter.right),
            end,
        )
    }

    /// Returns the way of a message that won't arrive. Receivers have their own places in the tear, as
    /// far as there is room.
    fn dead_end(&self, from: &RowFrames, to: &RowFrames, is_lost_at_receiver: bool) -> CubicBezier {
        let arc = self.arc(from, to);
        if is_lost_at_receiver {
            return arc.until(LOST_AT_RECEIVER);
        }
        let Some(tear) = self.layout.tear_between(from, to) else { return arc.until(CUT_AT) };

        let beyond: Vec<&RowFrames> =
            self.layout.rows.iter().filter(|row| row.sheet != from.sheet).collect();
        let position = beyond.iter().position(|row| row.member == to.member).unwrap_or(0) as i32;
        let gutter = self.columns.gutter;
        let pitch = self.theme.line_height + self.theme.stroke;
        // from the right, to stay clear of the arcs that arrive
        let places = (gutter.width() / pitch).min(beyond.len() as i32);
        let from_right = (places - 1 - position).max(0);
        let end = Point { x: gutter.right - pitch * from_right - pitch / 2, y: tear.center_y() };
        CubicBezier::via_x(arc.from, end.x, end)
    }

    fn lost(&self, scene: &mut Scene, lost: Lost) {
        // in a plain picture, the cross on the member says enough
        if lost.is_lost_at_receiver && self.rows.omitted.indexes {
            return;
        }
        if self.rows.omitted.details && !lost.is_followed {
            return;
        }
        let Some((from, to)) = self.ends(lost.from, lost.to) else { return };
        let route = self.dead_end(from, to, lost.is_lost_at_receiver);
        if lost.is_followed {
            trail(scene, lost.from, lost.to, route);
        }

        let (style, hue) = if lost.is_followed {
            (Style::Outlined, Hue::Alarm)
        } else {
            (Style::Plain, Hue::Grey)
        };
        let rect = Rect::square(route.to, self.theme.line_height);
        let is_covering = scene
            .elements
            .iter()
            .any(|it| matches!(it.shape, Shape::Lost | Shape::None) && it.rect.intersects(rect));
        let is_wanted = if self.hints.is_figure {
            self.rows.narration.is_slow
        } else {
            !self.hints.is_guided || self.rows.request.is_some()
        };
        if lost.is_followed || !is_covering && is_wanted {
            let mark = Element::new(
                ElementKind::Lost { from: lost.from, to: lost.to }.shared(),
                rect,
                Shape::Lost,
                style,
            );
            scene.add(mark.hue(hue).origin(Origin::Along(route)).beat(Beat::Send));
        }
    }

    fn message(&self, scene: &mut Scene, message: &Message, intent: Option<Wording>) {
        let packet = &message.packet;
        let Some((from, to)) = self.ends(message.from, message.to) else { return };
        let is_for_nothing = self.rows.row(message.to).is_some_and(|row| row.member.is_down());
        if self.rows.omitted.details && is_for_nothing {
            return;
        }
        let copies: Vec<Element> = message
            .entries
            .iter()
            .filter(|it| !self.rows.is_internal(it.index))
            .filter_map(|it| self.entry_in_flight(message, it))
            .collect();
        if !copies.is_empty() && !packet.held && !message.is_doomed {
            if let Some((intent, _)) = intent.filter(|_| !self.rows.omitted.details) {
                self.worded(scene, message, (intent, false), self.arc(from, to));
            }
            return scene.elements.extend(copies);
        }
        // a story has arrows for the messages that arrive
        if self.rows.script.is_some() && !message.is_doomed && !packet.held {
            return;
        }

        let route =
            if message.is_doomed { self.dead_end(from, to, false) } else { self.arc(from, to) };
        if let Some(intent) = intent
            && !packet.held
        {
            return self.worded(scene, message, intent, route);
        }
        if is_distraction(self.rows, packet) {
            return;
        }
        self.wordless(scene, message, route);
    }

    /// Draws a message that says what it wants, on an arrow from its sender to its receiver.
    fn worded(
        &self,
        scene: &mut Scene,
        message: &Message,
        (intent, speaks): Wording,
        route: CubicBezier,
    ) {
        let packet = &message.packet;
        let hue = hue(message);
        let track = ElementKind::Track(packet.id).shared();
        scene.add(Element::new(track, Rect::default(), Shape::Arrow(route), Style::Thin).hue(hue));

        let style = if packet.class.is_answer() { Style::Outlined } else { Style::Solid };
        let text =
            self.theme.fit(self.painter.intent_wordings(intent), self.theme.px(MAX_WORDS_WIDTH));
        let pill = self.painter.pill(Ring::Packet(packet.id).shared(), text.tone(Tone::Hue), style);

        // of the messages of a round, each is a dot, and the words stay near the member that says them
        let running = self.rows.rows.iter().filter(|row| !row.member.is_down()).count();
        let is_alone = matches!(
            packet.class,
            Class::Proposal | Class::ReadIndex | Class::ReadIndexAnswer | Class::Snapshot
        ) || packet.class.is_answer() && running == 2;
        let way = route.to.y - route.from.y;
        let shown = if is_alone { way } else { 0 };
        let top = if is_alone {
            route.from.y
        } else if self.hints.is_figure {
            // on a client's wire, they would seem to be for that client
            route.from.y + way.signum() * self.layout.rows[0].whole.height() / 2
        } else {
            self.layout
                .row(message.from)
                .map_or(0, |it| it.captions.unwrap_or(it.entries).center_y())
        };
        let gutter = self.columns.gutter;
        let half = pill.rect.width() / 2;
        let x = if self.hints.is_figure {
            (gutter.right - self.theme.padding - half).max(half)
        } else {
            gutter.center_x().max(gutter.left + half - self.theme.margin)
        };
        if !is_alone {
            let dot = Element::new(
                ElementKind::Message(packet.id).shared(),
                Rect::square(route.from, self.theme.line_height),
                Shape::Sign(LARGE_DOT),
                style,
            );
            scene.add(
                dot.hue(hue)
                    .control(Control::Pointer)
                    .flying(flight(message, route), self.rows.now),
            );
        }
        if !is_alone && !speaks {
            return;
        }
        let flight = flight(
            message,
            CubicBezier::straight(Point { x, y: top }, Point { x, y: top + shown }),
        );
        scene.add(
            pill.hue(hue).control(Control::Pointer).beat(Beat::Send).flying(flight, self.rows.now),
        );
    }

    fn wordless(&self, scene: &mut Scene, message: &Message, route: CubicBezier) {
        let packet = &message.packet;
        let is_request_waiting =
            self.rows.request.as_ref().is_some_and(|request| request.is_waiting());
        if message.is_followed && is_request_waiting {
            trail(scene, message.from, message.to, route);
        }

        let id = ElementKind::Message(packet.id).shared();
        let rect =
            Rect::square(route.point(HELD_AT), self.theme.line_height).clamp_x(self.hints.stage);
        let hue = packet.term.map_or(Hue::Grey, Hue::Term);
        let is_answer = matches!(
            packet.class,
            Class::AppendAnswer | Class::HeartbeatAnswer | Class::VoteAnswer
        );
        let is_routine = matches!(
            packet.class,
            Class::Heartbeat | Class::HeartbeatAnswer | Class::Append | Class::AppendAnswer
        );
        // a lesson is about logs and keys, and the ring has its heartbeats
        if self.hints.is_guided
            && is_routine
            && !(message.is_followed && is_request_waiting || packet.refuses || packet.held)
        {
            return;
        }
        let mark = if message.is_followed && is_request_waiting {
            Element::new(id, rect, Shape::Sign(LARGE_DOT), Style::Solid).hue(Hue::You)
        } else if is_routine && !packet.refuses {
            Element::new(id, rect, Shape::Sign(SMALL_DOT), Style::Outlined).hue(hue)
        } else {
            sign(packet.class, packet.refuses).element(id, rect).hue(hue)
        };
        let mark = mark.control(Control::Pointer).beat(if is_answer {
            Beat::Acknowledge
        } else {
            Beat::Send
        });
        scene.add(if packet.held {
            mark
        } else {
            mark.flying(flight(message, route), self.rows.now)
        });
    }

    /// Returns an entry on its way along its column. It names its receiver, so that it can't be
    /// taken for the entry of a row that it passes.
    fn entry_in_flight(&self, message: &Message, entry: &Entry) -> Option<Element> {
        let (from, to) = self.ends(message.from, message.to)?;
        let start = self.indexes?.around(entry.index as i64, from.entries)?;
        let end = to.entries.with_x_of(start);

        // it's the receiver's entry already, so it stays the same element when it lands
        let id = ElementKind::Entry { index: entry.index, term: entry.term }.of(message.to);
        let receiver = Text::literal(format!("→ {}", message.to));
        let (text, style) = if self.rows.narration.is_slow || self.hints.is_figure {
            // in slow motion, an arrow in the gutter names the receiver, and there's time to read more
            let term = Text::words(self.painter.words.inside.term(entry.term));
            let crown =
                Text::glyph(Glyph::Crown, self.theme.line_height, self.painter.words.rows.begins);
            let term = (entry.label.purpose == Purpose::NewLeader).then_some([term, crown]);
            let wordings =
                term.into_iter().flatten().chain(self.painter.label_wordings(&entry.label));
            let wordings = wordings.chain([receiver]);
            (
                self.theme.fit(wordings.map(Text::bold), end.width() - self.theme.padding),
                Style::Solid,
            )
        } else {
            (receiver, Style::Dashed)
        };
        let text = text.tone(Tone::Hue);
        let copy = self.theme.chip(id, text, style, end, Anchor::Middle).shape(Shape::Round);
        let copy = copy
            .hue(if entry.is_followed { Hue::You } else { Hue::Term(entry.term) })
            .control(Control::Pointer)
            .beat(Beat::Send);

        // words have to lie above the rows that they pass
        let copy = if self.rows.narration.is_slow {
            let kind = ElementKind::Detail {
                layer: Layer::Badges,
                name: format!("copy for {}", message.to),
                nth: entry.index as usize,
            };
            Element { id: kind.shared(), control: Control::None, ..copy }
        } else {
            copy
        };

        // a step holds the clock as the message leaves, so it shows where the message is going
        let flight = flight(message, CubicBezier::straight(start.center(), end.center()));
        Some(if self.rows.script.is_some() {
            copy.origin(Origin::Flight(flight))
        } else {
            copy.flying(flight, self.rows.now)
        })
    }

    /// Draws a crossed line, which is an arrow if only one direction is cut.
    fn cut(&self, scene: &mut Scene, Cut { from, to, is_one_way }: Cut) {
        let Some((sender, receiver)) = self.ends(from, to) else { return };
        let route = self.arc(sender, receiver);
        let shape = if is_one_way { Shape::Arrow(route) } else { Shape::Curve(route) };
        scene.add(
            Element::new(
                ElementKind::Cut { from, to }.shared(),
                Rect::default(),
                shape,
                Style::Thin,
            )
            .hue(Hue::Alarm),
        );

        let rect = Rect::square(route.point(CUT_AT), self.theme.line_height);
        scene.add(
            Element::new(
                ElementKind::CutMark { from, to }.shared(),
                rect,
                Shape::Lost,
                Style::Outlined,
            )
            .hue(Hue::Alarm),
        );
    }

    /// Returns a button in the free corner of the header, which leads to the ring.
    fn count_of_cuts(&self, count: usize) -> Element {
        let frame = Rect { right: self.columns.gutter.right, ..self.layout.titles };
        let name = self.painter.words.rows.cuts(count);
        let text = self
            .theme
            .fit([Text::words(&name), Text::literal(format!("{count} ×"))], frame.width());
        self.theme
            .label(ElementKind::Cuts.shared(), &text.tone(Tone::Alarm), frame, Anchor::Start)
            .control(Control::Button(name))
    }
}

fn hue(message: &Message) -> Hue {
    if message.packet.refuses {
        Hue::Alarm
    } else if message.is_followed {
        Hue::You
    } else {
        message.packet.term.map_or(Hue::Grey, Hue::Term)
    }
}

pub(super) fn flight(message: &Message, route: CubicBezier) -> Flight {
    Flight {
        way: MotionPath::CubicBezier(route),
        sent: message.packet.sent,
        due: message.packet.due,
    }
}

/// Draws the way that a message of the followed request has taken. Both directions share it.
fn trail(scene: &mut Scene, from: MachineId, to: MachineId, route: CubicBezier) {
    let [there, back] =
        [(from, to), (to, from)].map(|(from, to)| ElementKind::Trail { from, to }.shared());
    if scene.find(&there).or(scene.find(&back)).is_none() {
        scene.add(Element::curve(there, route, Style::Faint).hue(Hue::You).beat(Beat::Send));
    }
}
