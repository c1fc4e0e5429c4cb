//! Which of the messages on their way are drawn, which have words, and the ways that they take.

use super::Drawing;
use crate::{
    options::Selection,
    read::intent::{Intent, Phrase, has_load, intents, is_distraction, is_heartbeat_news},
    scene::{
        Anchor, CubicBezier, Element, ElementKind, Hue, PointF, Polyline, Ring, Scene, Shape,
        Style, Text, Theme, Tone,
    },
    widgets::message::{Course, Lane, Message, PARCEL, Route, waypoints},
};
use account::cluster::{frame::PacketView, message::Class};
use engine::{base::stable_sort::Order, lab::script::TERMINAL, sim::Peer};
use std::cmp::Reverse;

/// With more members, or twice as many messages that matter, only one of each kind has words.
const CROWD: usize = 6;
/// Fewer come with every burst of routine, and aren't worth a number.
const MIN_PILE: usize = 4;

impl Drawing<'_> {
    pub(super) fn messages(&self, scene: &mut Scene) {
        let worded = self.worded();
        self.piles(scene);
        let (lane, painter) = (Lane::new(scene), self.painter.with_theme(self.message_theme()));
        let diameter = painter.theme.px(PARCEL).min(2 * self.layout.radius - painter.theme.gap);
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
                && (packet.class.is_answer() || !self.rows.is_followed(packet))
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

            let course = if self.ends(packet.from, packet.to).is_some() {
                Course::BetweenEnds
            } else {
                Course::Whole
            };
            let route = Route {
                way,
                course,
                lane: &lane,
                bounds: self.hints.stage,
                now: Some(self.rows.now),
            };
            let message = Message { diameter, ..Message::new(&painter, self.rows, packet, intent) };
            let Some(element) = message.element(&painter, &route) else { continue };

            if !element.captions.is_empty() && course == Course::BetweenEnds {
                scene.add(
                    Element::curve(
                        ElementKind::Track(packet.id).shared(),
                        CubicBezier::straight(route.way.start().round(), route.way.end().round()),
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

    fn message_theme(&self) -> Theme {
        match (self.measures.is_triangle, self.measures.is_wide) {
            (true, true) => self.theme.enlarged(),
            (false, false) => self.theme,
            (true, false) | (false, true) => self.theme.heading(),
        }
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
        let is_left_out = self.rows.omitted.details && !self.rows.is_followed(packet) && !has_data;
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
            self.frame
                .packets
                .iter()
                .filter(|it| !is_busy || is_rare(it) || self.rows.is_followed(it)),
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
            (
                self.is_in_vain(packet),
                Reverse((self.rows.is_yours(packet), length(packet))),
                packet.id,
            )
        });
        let is_crowd = self.layout.seats.len() > CROWD || all.len() > 2 * CROWD;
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
            || is_winners && !self.rows.is_followed(packet))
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
