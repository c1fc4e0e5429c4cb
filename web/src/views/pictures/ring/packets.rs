//! Messages on their way around the ring. One that can't arrive dies where its wire is torn.

use super::{drawing::Drawing, links::TORN};
use crate::views::pictures::parts::sign::sign;
use engine::{base::Time, lab::script::TERMINAL, sim::Peer};
use model::{
    present::cluster::{frame::PacketView, message::Class},
    scene::{
        Anchor, Caption, Control, Element, ElementKind, Flight, Font, Hue, MotionPath, Polyline,
        Ring, Scene, Shape, Style, Tone,
    },
    state::lab::Selection,
};
use std::collections::BTreeMap;

impl Drawing<'_> {
    pub(super) fn packets(&self, scene: &mut Scene) {
        for lost in self.frame.open.iter().flat_map(|request| &request.lost) {
            self.loss(
                scene,
                Peer::Member(lost.from),
                Peer::Member(lost.to),
                lost.is_lost_at_receiver,
                Hue::You,
            );
        }
        for lost in &self.frame.lost {
            self.loss(scene, lost.from, lost.to, lost.at_door, Hue::Grey);
        }
        let mut last_labelled: BTreeMap<(Peer, Peer), Time> = BTreeMap::new();
        for view in &self.frame.packets {
            let Some(line) = self.line(view) else { continue };
            let mut packet = self.packet(view, &line);
            if self.selection == Selection::Packet(view.id) {
                let halo = Element::new(
                    Ring::Halo.shared(),
                    packet.rect.expand(4),
                    Shape::Round,
                    Style::Line,
                );
                scene.add(halo.hue(Hue::You).origin(packet.origin.clone()));
            }
            // just behind another message, the two texts would overlap
            let is_close = last_labelled.get(&(view.from, view.to)).is_some_and(|before| {
                let part = view.sent.since(*before).us() as f64
                    / view.due.since(view.sent).us().max(1) as f64;
                view.held || line.start().distance(line.end()) * part < TEXT
            });
            if !is_close && !view.brief.is_empty() {
                last_labelled.insert((view.from, view.to), view.sent);
                let font = if packet.hue == Hue::You { Font::BoldMono } else { Font::Mono };
                packet.captions.push(Caption {
                    text: view.brief.clone(),
                    x: 14,
                    y: -7,
                    anchor: Anchor::Start,
                    font,
                    tone: Tone::Neutral,
                });
            }
            scene.add(packet);
        }
        for (from, to, more) in &self.frame.piles {
            self.pile(scene, *from, *to, *more);
        }
    }

    fn line(&self, view: &PacketView) -> Option<Polyline> {
        if !view.held
            && let Some(line) = self.dead_end(view.from, view.to)
        {
            Some(line)
        } else if view.class == Class::Snapshot {
            self.layout.way_apart(view.from, view.to)
        } else {
            self.layout.way(view.from, view.to)
        }
    }

    /// Returns the way up to the tear, if nothing passes in this direction.
    pub(super) fn dead_end(&self, from: Peer, to: Peer) -> Option<Polyline> {
        self.frame
            .link(from, to)
            .filter(|link| if link.a == from { link.cut_ab } else { link.cut_ba })?;
        let tear = self.layout.place(from)?.lerp(self.layout.place(to)?, TORN);
        Some(Polyline::straight(self.layout.way(from, to)?.start(), tear))
    }

    fn packet(&self, view: &PacketView, line: &Polyline) -> Element {
        let is_yours = self.followed.contains(&view.id)
            || [view.from, view.to].contains(&Peer::Client(TERMINAL));
        let hue = if is_yours { Hue::You } else { view.term.map_or(Hue::Grey, Hue::Term) };
        let sign = sign(view.class, view.refuses || view.reads);
        // a held message waits near its sender
        let mut packet = sign
            .element(ElementKind::Message(view.id).shared(), line.at(0.22).square(24.0))
            .hue(hue)
            .control(Control::Pointer);
        let kind = view.name.split(' ').next().filter(|name| name.starts_with("Msg"));
        packet.classes = format!("packet {}", kind.unwrap_or_default());
        packet.hint.clone_from(&view.name);
        if view.held {
            return packet;
        }
        let way = MotionPath::Polyline(line.0.iter().map(|point| point.round()).collect());
        packet.flying(Flight { way, sent: view.sent, due: view.due }, self.frame.now)
    }

    /// Draws a cross where a message was lost, unless that way has one.
    fn loss(&self, scene: &mut Scene, from: Peer, to: Peer, is_lost_at_receiver: bool, hue: Hue) {
        let id = Ring::Loss(from, to).shared();
        let Some(line) = self.layout.way(from, to).filter(|_| scene.find(&id).is_none()) else {
            return;
        };
        let at = if is_lost_at_receiver {
            line.at(0.97)
        } else {
            self.dead_end(from, to).map_or(line.at(0.5), |line| line.end())
        };
        let size = if hue == Hue::You { FOLLOWED_CROSS } else { CROSS };
        scene.add(Element::new(id, at.square(size), Shape::Lost, Style::Outlined).hue(hue));
    }

    /// Counts the messages of a direction that aren't drawn. Each direction has its own side.
    fn pile(&self, scene: &mut Scene, from: Peer, to: Peer, more: usize) {
        let Some(line) = self.layout.way(from, to) else { return };
        let at = line.at(0.3).beside(line.end(), 18.0).round();
        let count = Element::text(
            Ring::Pile(from, to).shared(),
            at,
            Anchor::Middle,
            &format!("+{more}"),
            Font::BoldMono,
            Tone::Neutral,
        );
        scene.add(Element { hint: self.words.stage.more_hint(more), ..count });
    }
}

/// The approximate width of the text next to a message, in pixels.
const TEXT: f64 = 48.0;
/// The sides of the cross where a message was lost.
const CROSS: f64 = 14.0;
pub(super) const FOLLOWED_CROSS: f64 = 20.0;
