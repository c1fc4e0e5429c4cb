//! The messages on their way. One that matters carries its cargo or says what it wants, and a routine
//! one is a dot. A question is filled, and an answer is outlined.

use super::{
    Drawing,
    lane::{Lane, waypoints},
};
use crate::{
    options::Selection,
    read::{
        entry::label::Purpose,
        intent::{Intent, Phrase, has_load, intents, is_distraction, is_heartbeat_news},
    },
    scene::{
        Anchor, Control, CubicBezier, Element, ElementKind, Em, Flight, Hue, MotionPath, Point,
        PointF, Polyline, Rect, Ring, Scene, Shape, Style, Text, Theme, Tone,
    },
};
use account::cluster::{frame::PacketView, message::Class};
use engine::{base::stable_sort::Order, lab::script::TERMINAL, sim::Peer};
use std::cmp::Reverse;

pub(super) const MAX_WORDS_WIDTH: Em = Em(12.5);
/// With more members, or twice as many messages that matter, only one of each kind has words.
const CROWD: usize = 6;
/// How far a held message gets, from 0 to 1.
const HELD_AT: f64 = 0.2;
/// Words leave out this part of a link at the end that asks, where those on its other links would cover them.
const CROWDED_END: f64 = 0.24;
/// The diameter of a message that carries a face.
const PARCEL: Em = Em(3.2);
/// How much of its way has to be clear of labels for a wording.
const MIN_CLEAR_PERCENT: usize = 30;
/// Fewer come with every burst of routine, and aren't worth a number.
const MIN_PILE: usize = 4;
const DOT: &str = "M-4.5 0a4.5 4.5 0 0 1 9 0a4.5 4.5 0 0 1 -9 0Z";

impl Drawing<'_> {
    pub(super) fn messages(&self, scene: &mut Scene) {
        let worded = self.worded();
        self.piles(scene);
        let lane = Lane::new(scene);
        // words lie above dots. Where two stand still on each other, the first keeps its words
        let mut packets = Vec::from_iter(self.frame.packets.iter().filter(|it| self.is_drawn(it)));
        packets.order_by_key(|packet| {
            (worded.iter().any(|(it, _)| it.id == packet.id), packet.class != Class::Snapshot)
        });
        for packet in packets {
            let Some(way) = self.way(scene, packet) else { continue };
            let intent = worded.iter().find(|(it, _)| it.id == packet.id).map(|(_, intent)| intent);
            // in slow motion, routine would draw the eye from the step
            if intent.is_none()
                && self.has_cards
                && (packet.class.is_answer() || !self.is_followed(packet))
                && !(self.measures.is_triangle && packet.class == Class::Heartbeat)
                && is_distraction(self.rows, packet)
                && self.options.selection != Selection::Packet(packet.id)
            {
                continue;
            }
            // on a cable, a dot would be taken for a part of the message beside it
            let is_beside = |(it, _): &(&PacketView, Intent)| it.to == packet.to;
            if intent.is_none()
                && matches!(packet.to, Peer::Client(_))
                && worded.iter().any(is_beside)
            {
                continue;
            }

            let pill = intent.and_then(|intent| self.pill(packet, intent, &way, &lane));
            let dot = || self.dot(packet, &way, &lane, !worded.is_empty());
            let Some((mut element, points)) = pill.or_else(dot) else { continue };

            let kind = packet.name.split(' ').next().filter(|name| name.starts_with("Msg"));
            element.classes = format!("packet {}", kind.unwrap_or_default());
            element.hint.clone_from(&packet.name);
            element.control = Control::Pointer;
            let path = MotionPath::Polyline(points);
            if packet.held {
                let Point { x, y } = path.at(HELD_AT).round();
                element.rect = Rect::around(x, y, element.rect.width(), element.rect.height());
            } else {
                element = element.flying(
                    Flight { way: path, sent: packet.sent, due: packet.due },
                    self.rows.now,
                );
            }

            if !element.captions.is_empty() && self.ends(packet.from, packet.to).is_some() {
                scene.add(
                    Element::curve(
                        ElementKind::Track(packet.id).shared(),
                        CubicBezier::straight(way.start().round(), way.end().round()),
                        Style::Link,
                    )
                    .hue(element.hue),
                );
            }
            if self.options.selection == Selection::Packet(packet.id) {
                let halo = Element::new(
                    Ring::Halo.shared(),
                    element.rect.expand(self.theme.gap),
                    Shape::Round,
                    Style::Line,
                );
                scene.add(halo.hue(Hue::You).origin(element.origin.clone()));
            }
            scene.add(element);
        }
        self.cable_loss(scene);
    }

    /// A client dials all its endpoints at once, which would look like five requests. The table has them.
    fn is_drawn(&self, packet: &PacketView) -> bool {
        let is_on_cable = self
            .rows
            .requests()
            .any(|it| [packet.from, packet.to].contains(&Peer::Member(it.member)));
        // a read's later heartbeats only ask again, and would run against the yeses
        let is_repeated = packet.reads
            && packet.class == Class::Heartbeat
            && !packet.held
            && self.rows.narration.repeats_round(packet.sent);
        let mut messages = self.rows.network.messages.iter();
        let has_data = packet.class == Class::Snapshot
            || messages.any(|it| it.packet.id == packet.id && !it.entries.is_empty());
        let is_left_out = self.rows.omitted.details && !self.is_followed(packet) && !has_data;
        (!packet.is_dial || packet.held || is_on_cable)
            && !is_left_out
            && !is_repeated
            && !self.rows.holds_back(packet.sent)
    }

    /// Chooses the messages that get words: at most one in each direction of a link.
    fn worded(&self) -> Vec<(&PacketView, Intent)> {
        // under a load, words on every write would only flicker
        let is_busy = self.is_flood || has_load(self.world);
        let is_rare = |it: &PacketView| {
            matches!(
                it.class,
                Class::PreVote
                    | Class::PreVoteAnswer
                    | Class::Vote
                    | Class::VoteAnswer
                    | Class::Snapshot
            )
        };
        let packets = Vec::from_iter(
            self.frame.packets.iter().filter(|it| !is_busy || is_rare(it) || self.is_followed(it)),
        );

        let mut intents = intents(self.world, &packets, self.rows);
        let all = packets.into_iter().filter_map(|it| Some((it, intents.remove(&it.id)?)));
        let mut all =
            Vec::from_iter(all.filter(|(packet, intent)| {
                self.matters(packet, intent) && self.has_clear_way(packet)
            }));

        // the longest link has the most room for words
        let length = |it: &PacketView| {
            self.ends(it.from, it.to).map(|(from, to)| self.passable(from, to).length() as i32)
        };
        all.order_by_key(|(packet, _)| {
            (self.is_in_vain(packet), Reverse((self.is_yours(packet), length(packet))), packet.id)
        });
        let is_crowd =
            self.layout.seats.len() > CROWD || all.len() > 2 * CROWD || self.options.is_miniature;
        let connection = |it: &PacketView| (it.from, it.to, it.class == Class::Snapshot);
        let mut worded: Vec<(&PacketView, Intent)> = Vec::new();
        for (packet, intent) in all {
            let is_one_enough = is_crowd
                || self.is_in_vain(packet)
                || intent == Intent::Phrase(Phrase::Heartbeat) && !self.has_cards;
            let is_repeated = worded.iter().any(|(other, _)| {
                connection(other) == connection(packet)
                    || is_one_enough
                        && (other.class, other.refuses) == (packet.class, packet.refuses)
            });
            if !is_repeated {
                worded.push((packet, intent));
            }
        }
        worded
    }

    /// Returns true for a message of an election that can't arrive. Those that can have its words already.
    fn is_in_vain(&self, packet: &PacketView) -> bool {
        let Peer::Member(to) = packet.to else { return false };
        let is_winners = packet.class == Class::Append && self.rows.outlook.has_election;
        (matches!(packet.class, Class::PreVote | Class::Vote)
            || is_winners && !self.is_followed(packet))
            && (self.world.network().is_cut(packet.from, packet.to)
                || self.frame.member(to).is_some_and(|it| it.is_down()))
    }

    /// Without cards, the picture is about who leads. With them, a heartbeat is routine, unless it
    /// passes a snapshot.
    fn matters(&self, packet: &PacketView, intent: &Intent) -> bool {
        // on that link, words would be taken for the member's own question
        if packet.reads
            && !self.rows.narration.is_slow
            && self.layout.seats.len() > 2
            && self
                .open_question()
                .is_some_and(|it| it.contains(&packet.from) && it.contains(&packet.to))
        {
            false
        } else if self.has_cards {
            let is_beside = |it: &PacketView| it.class == Class::Snapshot && it.to == packet.to;
            *intent != Intent::Phrase(Phrase::Heartbeat)
                || is_heartbeat_news(self.rows, packet)
                || self.frame.packets.iter().any(is_beside)
        } else {
            !matches!(packet.class, Class::Append | Class::AppendAnswer)
        }
    }

    /// Returns false if words would brush a third member on their way.
    fn has_clear_way(&self, packet: &PacketView) -> bool {
        let Some((from, to)) = self.ends(packet.from, packet.to) else { return true };
        let way = self.passable(from, to);
        let mut others =
            self.layout.seats.iter().filter(|it| ![from.member, to.member].contains(&it.member));
        !others.any(|it| self.layout.disc(it).intersects_segment(way.start(), way.end()))
    }

    fn is_yours(&self, packet: &PacketView) -> bool {
        [packet.from, packet.to].contains(&Peer::Client(TERMINAL)) || self.is_followed(packet)
    }

    fn is_followed(&self, packet: &PacketView) -> bool {
        self.rows.requests().any(|it| it.packets.contains(&packet.id))
    }

    /// Returns the line along which a message travels.
    fn way(&self, scene: &Scene, packet: &PacketView) -> Option<Polyline> {
        let Some((from, to)) = self.ends(packet.from, packet.to) else {
            let mut way = self.client_way(scene, packet.from, packet.to)?;
            // an event comes from the store, and never from the log
            if let (Peer::Member(member), Peer::Client(client)) = (packet.from, packet.to)
                && let Some(card) = self.layout.cards.get(&member)
                && client != TERMINAL
                && self.rows.row(member)?.watchers.cursors.iter().any(|it| it.client == client)
            {
                way.0[0] = card.drum.center().into();
            }
            let is_cut = self.world.network().is_cut(packet.from, packet.to);
            return Some(if is_cut { first_half(&way) } else { way });
        };
        if packet.class != Class::Snapshot || self.is_cut(from, to) {
            return Some(self.passable(from, to));
        }
        // a snapshot has a connection of its own, so it holds up no heartbeat
        let ([from, to], aside) =
            ([from.center, to.center].map(PointF::from), f64::from(self.layout.radius));
        let (start, end) = (from.beside(to, aside), to.beside(from, -aside));
        Some(Polyline::straight(start.towards(end, aside), end.towards(start, aside)))
    }

    /// Returns the way between a client and a member, in either direction.
    fn client_way(&self, scene: &Scene, from: Peer, to: Peer) -> Option<Polyline> {
        match (from, to) {
            (Peer::Client(client), Peer::Member(member)) if self.measures.is_triangle => {
                self.client_wire(scene, client, member)
            }
            (Peer::Client(TERMINAL), Peer::Member(member)) => Some(self.cable(self.seat(member)?)),
            (Peer::Client(client), Peer::Member(member)) => {
                let start = self.place_of_client(scene, client, member)?.center().into();
                Some(Polyline::straight(start, self.rim(self.seat(member)?, start)))
            }
            (Peer::Member(_), Peer::Client(_)) => {
                self.client_way(scene, to, from).map(Polyline::reversed)
            }
            _ => None,
        }
    }

    /// Draws a cross on your cable where your request or its answer was just lost.
    fn cable_loss(&self, scene: &mut Scene) {
        let lost = self
            .frame
            .lost
            .iter()
            .find(|it| !it.at_door && [it.from, it.to].contains(&Peer::Client(TERMINAL)));
        if let Some(lost) = lost
            && let Some(way) = self.client_way(scene, lost.from, lost.to)
        {
            let rect = self.cross(first_half(&way).end());
            scene.add(
                Element::new(
                    Ring::Tear(lost.from, lost.to).shared(),
                    rect,
                    Shape::Lost,
                    Style::Outlined,
                )
                .hue(Hue::Alarm),
            );
        }
    }

    fn hue(&self, packet: &PacketView) -> Hue {
        if packet.refuses {
            Hue::Alarm
        } else if self.is_yours(packet) {
            Hue::You
        } else {
            packet.term.map_or(Hue::Grey, Hue::Term)
        }
    }

    /// Returns a message without words, and its waypoints. Beside words, it stays pale.
    fn dot(
        &self,
        packet: &PacketView,
        way: &Polyline,
        lane: &Lane,
        is_beside_words: bool,
    ) -> Option<(Element, Vec<Point>)> {
        let rect = Rect::around(0, 0, self.theme.dot, self.theme.dot);
        let style = if is_beside_words && self.has_cards && !self.is_yours(packet) {
            Style::Tinted
        } else {
            style(packet.class)
        };
        let dot = Element::new(Ring::Packet(packet.id).shared(), rect, Shape::Sign(DOT), style);
        let margin = f64::from(self.theme.gap).min(way.length() / 2.0);
        Some((
            dot.hue(self.hue(packet)),
            lane.clear_part(&waypoints(way, margin, margin), rect, 0)?,
        ))
    }

    /// Returns a message with the best wording that fits between its ends, and its waypoints.
    fn pill(
        &self,
        packet: &PacketView,
        intent: &Intent,
        way: &Polyline,
        lane: &Lane,
    ) -> Option<(Element, Vec<Point>)> {
        let theme = if self.measures.is_triangle && self.measures.is_wide {
            self.theme.enlarged()
        } else if self.measures.is_triangle || self.measures.is_wide {
            self.theme.heading()
        } else {
            self.theme
        };
        let mut wordings = self.painter.intent_wordings(intent);
        // a client says what it wants. Otherwise, the picture's only key goes without saying
        if let (Peer::Client(_), Intent::Request(label)) = (packet.from, intent) {
            if label.purpose == Purpose::Put && wordings.iter().any(Text::is_pictorial) {
                wordings.insert(0, Text::literal("put") + wordings[0].clone());
            }
        } else if self.rows.keys.len() <= 1 && wordings.iter().any(Text::is_pictorial) {
            wordings.retain(Text::is_pictorial);
        }

        wordings.retain(|text| theme.width(text) <= theme.px(MAX_WORDS_WIDTH));
        wordings.into_iter().find_map(|text| {
            let pill = self.cargo(&theme, packet, text);
            let (shape, points) = self.flight_of(packet, way, pill.rect)?;
            let on_stage = |it: Point| pill.rect.translate(it).clamp(self.hints.stage).center();
            let points = Vec::from_iter(points.into_iter().map(on_stage));
            // words that could hardly move give way to shorter ones
            let points = lane.clear_part(&points, pill.rect, MIN_CLEAR_PERCENT)?;
            Some((pill.shape(shape), points))
        })
    }

    /// Returns a message around the origin. A face alone is a round parcel.
    fn cargo(&self, theme: &Theme, packet: &PacketView, text: Text) -> Element {
        let id = Ring::Packet(packet.id).shared();
        let (text, height, style) = if text.is_pictorial() {
            let side =
                theme.px(PARCEL).min(2 * self.layout.radius - theme.gap).max(theme.button_height);
            (text.with_glyph_size(side * 7 / 10), side, Style::Outlined)
        } else if theme.height(&text) > theme.type_size {
            (text, theme.button_height + theme.padding, Style::Outlined)
        } else {
            (text, theme.button_height, style(packet.class))
        };
        let text = text.bold().tone(Tone::Hue);
        let padding =
            if text.is_pictorial() { height - theme.height(&text) } else { 2 * theme.dot };
        let rect = Rect::around(0, 0, (theme.width(&text) + padding) / 2 * 2, height / 2 * 2);
        theme.tile(id, &[text], style, rect).hue(self.hue(packet))
    }

    /// Returns the shape of a message of this size and its waypoints, if it fits between its ends.
    fn flight_of(
        &self,
        packet: &PacketView,
        way: &Polyline,
        rect: Rect,
    ) -> Option<(Shape, Vec<Point>)> {
        // on a cable with corners, it points to where that ends
        let heading = way.end().offset(-way.start().x, -way.start().y);
        if self.ends(packet.from, packet.to).is_none() {
            return Some((Shape::Pill { heading: heading.round() }, waypoints(way, 0.0, 0.0)));
        }

        let origin = PointF::from(rect.center());
        let reach = origin.distance(rect.exit(origin, heading));
        let spare = way.length() - 2.0 * reach - Shape::PILL_ARROW;
        let near = reach + (spare * CROWDED_END / 2.0).min(self.theme.line_height.into());
        let far = reach + spare * CROWDED_END;
        let (start, end) = if packet.class.is_answer() { (near, far) } else { (far, near) };
        let points = waypoints(way, start, end + Shape::PILL_ARROW);
        (spare > 0.0).then_some((Shape::Pill { heading: heading.round() }, points))
    }

    /// Counts the messages of each direction that aren't drawn. Each direction has its own side.
    fn piles(&self, scene: &mut Scene) {
        let theme = &self.theme;
        for &(from, to, more) in &self.frame.piles {
            let Some((sender, receiver)) = self.ends(from, to) else { continue };
            if more < MIN_PILE && !self.world.network().is_held(from, to) {
                continue;
            }
            let way = self.passable(sender, receiver);
            let center =
                way.start().midpoint(way.end()).beside(way.end(), theme.chip_height.into());
            let text = Text::literal(format!("+{more}")).tone(Tone::Muted);
            let count = theme.label(
                Ring::Pile(from, to).shared(),
                &text,
                center.square(0.0),
                Anchor::Middle,
            );
            if !scene
                .elements
                .iter()
                .any(|it| !it.captions.is_empty() && it.rect.intersects(count.rect))
            {
                scene.add(Element { hint: self.painter.words.stage.more_hint(more), ..count });
            }
        }
    }
}

fn first_half(way: &Polyline) -> Polyline {
    Polyline(waypoints(way, 0.0, way.length() / 2.0).into_iter().map(PointF::from).collect())
}

fn style(class: Class) -> Style {
    if class.is_answer() { Style::Outlined } else { Style::Solid }
}
