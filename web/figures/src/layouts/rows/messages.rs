//! What passes between the rows, and between them and the clients. A message that can't cross a tear dies in it.

use super::{Drawing, RowFrames};
use crate::{
    read::{
        intent::{self, Intent, Phrase, has_load, is_distraction, is_heartbeat_news},
        network::{self, Cut},
    },
    scene::{
        Anchor, Beat, Control, CubicBezier, Element, ElementKind, Em, Hue, Origin, Point, Polyline,
        Rect, Scene, Shape, Style, Text, Tone,
    },
    widgets::{
        Message,
        message::{Course, Lane, Route},
    },
};
use account::{cluster::message::Class, request::Lost};
use engine::{
    base::{ClientId, MachineId},
    sim::Peer,
};
use std::collections::BTreeMap;

/// More cut links than this would be a tangle.
const MAX_CUTS: usize = 3;
/// An arc bulges by one pixel more for this many that it spans.
const HEIGHT_PER_BULGE: i32 = 5;
/// How far a message gets, from 0 to 1: on a cut link, and to a member that is down.
const CUT_AT: f64 = 0.5;
const LOST_AT_RECEIVER: f64 = 0.9;
const PARCEL: Em = Em(2.6);

impl Drawing<'_> {
    pub(super) fn cuts(&self, scene: &mut Scene) {
        let network = &self.rows.network;
        if network.cuts.len() > MAX_CUTS {
            scene.add(self.count_of_cuts(network.cuts.len()));
        } else {
            for cut in &network.cuts {
                self.cut(scene, *cut);
            }
        }
    }

    pub(super) fn messages(&self, scene: &mut Scene, wires: &[(ClientId, Polyline)]) {
        let (rows, network, world) = (self.rows, &self.rows.network, self.source.timeline.world());
        self.arrows(scene);
        let waiting =
            rows.request.iter().filter(|request| rows.script.is_none() && !request.has_ended());
        for &(from, to) in waiting.flat_map(|request| &request.trails) {
            let Some((sender, receiver)) = self.ends(from, to) else { continue };
            trail(scene, from, to, self.arc(sender, receiver));
        }
        for lost in &network.lost {
            self.lost(scene, *lost);
        }

        // under a load, words would only flicker
        let mut intents = BTreeMap::new();
        if !has_load(world) {
            intents = intent::intents(world, &Vec::from_iter(&self.source.frame.packets), rows);
        }
        let lane = Lane::new(scene);
        let mut speakers = Vec::new();
        for message in network.messages.iter().rev().filter(|it| self.is_drawn(it)) {
            let intent = intents.get(&message.packet.id).filter(|intent| {
                **intent != Intent::Phrase(Phrase::Heartbeat)
                    || is_heartbeat_news(rows, &message.packet)
            });
            // a member says one thing at a time, and the other messages of its round are dots
            let has_words = intent.is_some() && rows.narration.is_slow && !message.packet.held;
            if let Some(copy) = self.copy(message, intent) {
                scene.add(copy);
            } else if has_words || self.has_dot(message) {
                let speaks = has_words && !speakers.contains(&message.from);
                speakers.extend(speaks.then_some(message.from));
                self.message(scene, message, intent.filter(|_| speaks), has_words, &lane);
            }
        }

        // a story's clock stands still, and its bubble says what has happened
        for packet in self
            .source
            .frame
            .packets
            .iter()
            .filter(|it| !it.held && !rows.holds_back(it.sent) && rows.script.is_none())
        {
            let wire = wires
                .iter()
                .find(|(client, _)| [packet.from, packet.to].contains(&Peer::Client(*client)));
            let (Some(intent), Some((_, wire))) = (intents.get(&packet.id), wire) else { continue };
            let way = if matches!(packet.from, Peer::Client(_)) {
                wire.clone()
            } else {
                wire.clone().reversed()
            };
            let message = Message {
                diameter: self.theme.px(PARCEL),
                ..Message::new(&self.painter, rows, packet, Some(intent))
            };
            scene
                .elements
                .extend(message.element(&self.painter, &self.route(way, Course::Whole, &lane)));
        }
    }

    fn route<'a>(&self, way: Polyline, course: Course, lane: &'a Lane) -> Route<'a> {
        Route { way, course, lane, bounds: self.hints.stage, now: Some(self.rows.now) }
    }

    fn is_drawn(&self, message: &network::Message) -> bool {
        let brings_entries = !message.entries.is_empty() && !message.is_doomed;
        let is_for_nothing = self.rows.row(message.to).is_some_and(|row| row.member.is_down());
        let is_detail = !message.is_followed && !brings_entries || is_for_nothing;
        !(self.rows.holds_back(message.packet.sent) || self.rows.omitted.details && is_detail)
    }

    /// Returns true if a message is worth drawing without words.
    fn has_dot(&self, message: &network::Message) -> bool {
        let (rows, packet) = (self.rows, &message.packet);
        let is_routine = matches!(
            packet.class,
            Class::Heartbeat | Class::HeartbeatAnswer | Class::Append | Class::AppendAnswer
        );
        let is_awaited =
            message.is_followed && rows.request.as_ref().is_some_and(|it| it.is_waiting());
        let is_hidden =
            self.source.section.hides_routine && is_routine && !(is_awaited || packet.refuses);
        // a story has arrows for the messages that arrive
        let has_arrow = rows.script.is_some() && !message.is_doomed;
        packet.held || !(is_hidden || has_arrow || is_distraction(rows, packet))
    }

    /// Returns entries on their way along their column.
    fn copy(&self, message: &network::Message, intent: Option<&Intent>) -> Option<Element> {
        if message.packet.held || message.is_doomed {
            return None;
        }
        let entry = message.entries.iter().rfind(|entry| !self.rows.is_internal(entry.index))?;
        let (from, to) = self.ends(message.from, message.to)?;
        let start = self.indexes?.around(entry.index as i64, from.entries)?;
        let way =
            Polyline::straight(start.center().into(), to.entries.with_x_of(start).center().into());

        let mut copy = Message::new(&self.painter, self.rows, &message.packet, intent);
        copy.diameter = self.sizes.tile * 7 / 8;
        // it passes above the rows between its ends. A step holds the clock as it leaves, so it shows where it's going
        let (lane, is_held) = (Lane::default(), self.rows.script.is_some());
        let route = Route {
            now: (!is_held).then_some(self.rows.now),
            ..self.route(way, Course::Whole, &lane)
        };
        Some(copy.element(&self.painter, &route)?.beat(Beat::Send))
    }

    /// Draws a message in the gutter. One that matters has an arrow from its sender to its receiver.
    fn message(
        &self,
        scene: &mut Scene,
        message: &network::Message,
        intent: Option<&Intent>,
        matters: bool,
        lane: &Lane,
    ) {
        let Some((from, to)) = self.ends(message.from, message.to) else { return };
        let arc =
            if message.is_doomed { self.dead_end(from, to, false) } else { self.arc(from, to) };
        let painter = self.painter.with_theme(self.hints.theme);
        let drawn = Message {
            diameter: painter.theme.px(PARCEL),
            ..Message::new(&painter, self.rows, &message.packet, intent)
        };

        if matters {
            let track = ElementKind::Track(message.packet.id).shared();
            scene.add(
                Element::new(track, Rect::default(), Shape::Arrow(arc), Style::Thin).hue(drawn.hue),
            );
        } else if message.is_followed
            && self.rows.request.as_ref().is_some_and(|it| it.is_waiting())
        {
            trail(scene, message.from, message.to, arc);
        }
        let beat = if message.packet.class.is_answer() { Beat::Acknowledge } else { Beat::Send };
        let element =
            drawn.element(&painter, &self.route(arc.flattened(), Course::LeftOfWay, lane));
        scene.elements.extend(element.map(|it| it.beat(beat)));
    }

    /// Returns the way through the gutter from one circle to another.
    pub(super) fn arc(&self, from: &RowFrames, to: &RowFrames) -> CubicBezier {
        let [start, end] = [from, to].map(|row| row.circle.expand(self.theme.gap).left_center());
        let bulge = (end.y - start.y).abs() / HEIGHT_PER_BULGE;
        CubicBezier::via_x(
            start,
            (start.x - self.theme.margin - bulge).max(self.sizes.gutter.left),
            end,
        )
    }

    pub(super) fn ends(&self, from: MachineId, to: MachineId) -> Option<(&RowFrames, &RowFrames)> {
        self.layout.row(from).zip(self.layout.row(to))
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
        let gutter = self.sizes.gutter;
        let pitch = self.theme.line_height + self.theme.stroke;
        // from the right, to stay clear of the arcs that arrive
        let places = (gutter.width() / pitch).min(beyond.len() as i32);
        let from_right = (places - 1 - position).max(0);
        let end = Point { x: gutter.right - pitch * from_right - pitch / 2, y: tear.center_y() };
        CubicBezier::via_x(arc.from, end.x, end)
    }

    fn lost(&self, scene: &mut Scene, lost: Lost) {
        // it makes no difference any more
        if lost.is_followed && self.rows.request.as_ref().is_some_and(|it| it.is_doomed) {
            return;
        }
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
        let is_wanted = self.rows.narration.is_slow;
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
        let frame =
            Rect { left: self.sizes.gutter.left, right: self.sizes.log.left, ..self.sizes.titles };
        let name = self.painter.words.rows.cuts(count);
        let text = self
            .theme
            .fit([Text::words(&name), Text::literal(format!("{count} ×"))], frame.width());
        let label = self.theme.label(
            ElementKind::Cuts.shared(),
            &text.tone(Tone::Alarm),
            frame,
            Anchor::Start,
        );
        label.control(Control::Button(name))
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
