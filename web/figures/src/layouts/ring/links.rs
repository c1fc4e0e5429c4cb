//! The links that are in use or faulty, and the crosses where messages were lost.

use super::{Drawing, seating::Seat, space::Room};
use crate::{
    options::Selection,
    scene::{
        Anchor, Control, CubicBezier, Element, ElementKind, Hue, PointF, Polyline, Rect, Ring,
        Scene, Shape, Style, Text, Tone,
    },
    text::Words,
};
use account::cluster::{
    frame::{LinkView, PacketView, Role},
    message::Class,
};
use engine::sim::Peer;

/// Where a link has the mark of its cut. In the middle, the diagonals' marks would cover each other.
const CUT_AT: f64 = 0.44;
/// The places that are tried for a link's word: how far along the link, and how many lines beside it.
const QUALITY_AT: [f64; 3] = [0.5, 0.35, 0.65];
const QUALITY_OFFSETS: [f64; 6] = [1.0, -1.0, 1.7, -1.7, 2.6, -2.6];

impl Drawing<'_> {
    /// Returns the point on a circle's rim that faces another point.
    pub(super) fn rim(&self, seat: &Seat, towards: PointF) -> PointF {
        PointF::from(seat.center).towards(towards, self.layout.outer_radius.into())
    }

    pub(super) fn ends(&self, from: Peer, to: Peer) -> Option<(&Seat, &Seat)> {
        let (Peer::Member(from), Peer::Member(to)) = (from, to) else { return None };
        self.seat(from).zip(self.seat(to))
    }

    pub(super) fn line(&self, from: &Seat, to: &Seat) -> Polyline {
        Polyline::straight(self.rim(from, to.center.into()), self.rim(to, from.center.into()))
    }

    /// Returns as much of a link as a message can travel: all of it, or up to its cut or the tear.
    pub(super) fn passable(&self, from: &Seat, to: &Seat) -> Polyline {
        let line = self.line(from, to);
        if !self.is_cut(from, to) {
            return line;
        }
        let end = if from.sheet == to.sheet {
            line.at(if from.member < to.member { CUT_AT } else { 1.0 - CUT_AT })
        } else {
            self.layout.sheets[from.sheet].bounds.exit(from.center.into(), to.center.into())
        };
        Polyline::straight(line.start(), end)
    }

    pub(super) fn is_cut(&self, from: &Seat, to: &Seat) -> bool {
        self.world.network().is_cut(Peer::Member(from.member), Peer::Member(to.member))
    }

    pub(super) fn links(&self, scene: &mut Scene) {
        for link in &self.frame.links {
            let Some((one, other)) = self.ends(link.a, link.b) else { continue };
            let path = self.line(one, other).path();
            let is_cut = link.cut_ab || link.cut_ba;
            let is_drawn = one.sheet == other.sheet;

            let (classes, hue) = if is_cut { ("link cut", Hue::Alarm) } else { ("link", Hue::Ink) };
            let control = if is_drawn { self.link_control(link) } else { Control::Pointer };
            let reach =
                Element::path(Ring::Link(link.a, link.b).shared(), path.clone(), Style::Reach);
            scene.add(reach.hue(hue).classes(classes).control(control));

            let is_selected = [Selection::Link(link.a, link.b), Selection::Link(link.b, link.a)]
                .contains(&self.options.selection);
            let look = if is_selected {
                Some((Style::Heavy, Hue::You))
            } else if is_drawn && (is_cut || link.held || !self.is_busy(scene, link)) {
                self.look(link, [one, other])
            } else {
                None
            };
            if !(is_cut || link.held || is_selected)
                && let Some(question) = self.question(link)
            {
                scene.add(question);
            } else if let Some((style, hue)) = look {
                scene.add(Element::path(Ring::Wire(link.a, link.b).shared(), path, style).hue(hue));
            }
            if is_cut && one.sheet == other.sheet {
                self.cut(scene, link, if link.cut_ab { [one, other] } else { [other, one] });
            }
        }
    }

    pub(super) fn qualities(&self, scene: &mut Scene) {
        for link in self.frame.links.iter().filter(|it| !it.cut_ab && !it.cut_ba) {
            let ends = self.ends(link.a, link.b);
            if let Some((one, other)) = ends.filter(|(one, other)| one.sheet == other.sheet) {
                self.quality(scene, link, [one, other]);
            }
        }
    }

    /// Returns true if a link is slow, or loses packets while another one between members doesn't.
    fn is_singled_out(&self, link: &LinkView) -> bool {
        let is_reliable = |other: &LinkView| {
            matches!((other.a, other.b), (Peer::Member(_), Peer::Member(_))) && !other.is_lossy
        };
        link.is_slow || link.is_lossy && self.frame.links.iter().any(is_reliable)
    }

    /// Writes beside a link that it's slow or lossy, where that covers no other words.
    fn quality(&self, scene: &mut Scene, link: &LinkView, ends: [&Seat; 2]) {
        let Some(word) = link_quality(self.painter.words, link) else { return };
        // if all links lose packets, only those in steady use say it
        let leads =
            |seat: &&Seat| self.frame.member(seat.member).is_some_and(|it| it.role == Role::Leader);
        if !self.is_singled_out(link) && !ends.iter().any(leads) {
            return;
        }

        let (line, text) = (self.line(ends[0], ends[1]), Text::words(word).tone(Tone::Alarm));
        let id = Ring::Quality(link.a, link.b).shared();
        let label_at = |center: PointF| {
            self.theme.label(id.clone(), &text, center.square(0.0), Anchor::Middle)
        };
        let is_free = |label: &Element| {
            let mut fixed = scene.elements.iter().filter(|it| !it.captions.is_empty());
            !label.rect.expand(self.theme.gap).intersects_segment(line.start(), line.end())
                && !fixed.any(|it| it.rect.intersects(label.rect))
        };

        let step = f64::from(self.theme.line_height);
        let places = QUALITY_OFFSETS.into_iter().flat_map(|offset| {
            QUALITY_AT.map(|share| line.at(share).beside(line.end(), offset * step))
        });
        let label = places.map(label_at).find(is_free);
        scene.elements.extend(label);
    }

    /// Returns a member and its leader, while that confirms the read index which the member has asked for.
    pub(super) fn open_question(&self) -> Option<[Peer; 2]> {
        let request = self.rows.request.as_ref().filter(|it| it.is_waiting())?;
        let flag = request.flag.filter(|it| !it.is_confirmed && it.member != request.member)?;
        Some([request.member, flag.member].map(Peer::Member))
    }

    /// Returns the dotted arrow that stands for that question, if it took this link.
    fn question(&self, link: &LinkView) -> Option<Element> {
        let [from, to] =
            self.open_question().filter(|ends| ends.contains(&link.a) && ends.contains(&link.b))?;
        let (from, to) = self.ends(from, to)?;
        let line = self.line(from, to);
        // its head mustn't lie below the leader's card
        let tip =
            self.layout.extent(to).expand(self.theme.gap).exit(to.center.into(), line.start());
        let arrow = Shape::DottedArrow(CubicBezier::straight(line.start().round(), tip.round()));
        Some(
            Element::new(Ring::Wire(link.a, link.b).shared(), Rect::default(), arrow, Style::Line)
                .hue(Hue::You),
        )
    }

    fn packets_on(&self, link: &LinkView) -> impl Iterator<Item = &PacketView> {
        self.frame
            .packets
            .iter()
            .filter(|it| [(it.from, it.to), (it.to, it.from)].contains(&(link.a, link.b)))
    }

    /// Returns true if a message with words has drawn the link in its own colour.
    fn is_busy(&self, scene: &Scene, link: &LinkView) -> bool {
        self.packets_on(link)
            .filter(|it| it.class != Class::Snapshot)
            .any(|packet| scene.find(&ElementKind::Track(packet.id).shared()).is_some())
    }

    /// A healthy link is reached through its members' menus, so it isn't a button.
    pub(super) fn link_control(&self, link: &LinkView) -> Control {
        let text = &self.painter.words.stage;
        if link.cut_ab || link.cut_ba {
            Control::Button(text.link_is_cut(&link.a.to_string(), &link.b.to_string()))
        } else if link.held {
            Control::Button(text.link_is_held(&link.a.to_string(), &link.b.to_string()))
        } else if self.is_singled_out(link)
            && let Some(state) = link_quality(self.painter.words, link)
        {
            Control::Button(text.link_is(&link.a.to_string(), &link.b.to_string(), state))
        } else {
            Control::Pointer
        }
    }

    /// Returns how a link is drawn, or `None` if it's idle.
    fn look(&self, link: &LinkView, ends: [&Seat; 2]) -> Option<(Style, Hue)> {
        let views = ends.map(|seat| self.frame.member(seat.member)).into_iter().flatten();
        let speakers = views.clone().filter(|it| match it.role {
            Role::Leader | Role::Candidate => true,
            Role::PreCandidate => !self.rows.narration.is_bystander(it.id),
            Role::Follower | Role::Crashed => false,
        });
        // with no line between them, the cut would seem to part the members of a side too
        let sheets = &self.layout.sheets;
        let is_quiet_side = sheets.len() > 1 && sheets[ends[0].sheet].hub.is_none();

        if link.cut_ab && link.cut_ba {
            Some((Style::Broken, Hue::Alarm))
        } else if link.held {
            Some((Style::Broken, Hue::Ink))
        } else if self.is_singled_out(link) {
            Some((Style::Link, Hue::Alarm))
        } else if let Some(term) = speakers.map(|view| view.term).max() {
            let is_unanswered = views.clone().any(|view| view.role == Role::Crashed);
            Some((if is_unanswered { Style::Hollow } else { Style::Link }, Hue::Term(term)))
        } else if link.cut_ab
            || link.cut_ba
            || is_quiet_side
            || self.measures.is_triangle
            || self.packets_on(link).next().is_some()
        {
            Some((Style::Link, Hue::Grey))
        } else {
            None
        }
    }

    /// Marks a cut with a cross. If the other direction works, an arrow runs into that cross.
    fn cut(&self, scene: &mut Scene, link: &LinkView, [from, to]: [&Seat; 2]) {
        let way = self.passable(from, to);
        let cross = Element::new(
            Ring::Tear(link.a, link.b).shared(),
            self.cross(way.end()),
            Shape::Lost,
            Style::Outlined,
        );
        scene.add(cross.hue(Hue::Alarm).control(Control::Pointer));
        if link.cut_ab != link.cut_ba {
            let tip = way.end().towards(way.start(), self.theme.line_height.into());
            let arrow = Shape::Arrow(CubicBezier::straight(way.start().round(), tip.round()));
            let id = ElementKind::Cut { from: from.member, to: to.member }.shared();
            scene.add(Element::new(id, Rect::default(), arrow, Style::Line).hue(Hue::Alarm));
        }
    }

    pub(super) fn cross(&self, center: PointF) -> Rect {
        Rect::square(center.round(), self.theme.line_height + self.theme.gap)
    }

    /// Draws a cross where each message was lost, with its way there. Your request's come first.
    pub(super) fn losses(&self, scene: &mut Scene, space: &Room) {
        let all = &self.rows.network.lost;
        let has_followed = all.iter().any(|lost| lost.is_followed && !lost.is_lost_at_receiver);
        for lost in all {
            let Some((from, to)) = self.seat(lost.from).zip(self.seat(lost.to)) else { continue };
            // a cut link and a member that's down have their crosses already
            let is_cut = self.is_cut(from, to);
            let is_down = self.frame.member(lost.to).is_some_and(|it| it.is_down());
            if from.sheet == to.sheet && (is_cut || is_down) {
                continue;
            }

            // in a tear, heartbeats would crowd out your request, or draw the eye from an election
            let step = self.rows.narration.step.as_ref().filter(|it| it.contender().is_some());
            let is_aside = has_followed || step.is_some_and(|it| it.member != lost.from);
            if is_cut && is_aside && !lost.is_followed {
                continue;
            }

            let way = self.passable(from, to);
            let end = if is_cut {
                way.end()
            } else if lost.is_lost_at_receiver {
                way.end().towards(way.start(), self.theme.tile_height.into())
            } else {
                way.at(CUT_AT)
            };
            let (from, to, rect) = (lost.from, lost.to, self.cross(end));
            let is_covered =
                scene.elements.iter().any(|it| it.shape == Shape::Lost && it.rect.intersects(rect));
            if is_covered || !space.is_free(rect) {
                continue;
            }

            let (style, hue) =
                if lost.is_followed { (Style::Faint, Hue::You) } else { (Style::Link, Hue::Grey) };
            scene.add(
                Element::path(
                    ElementKind::Trail { from, to }.shared(),
                    Polyline::straight(way.start(), end).path(),
                    style,
                )
                .hue(hue),
            );
            scene.add(
                Element::new(
                    ElementKind::Lost { from, to }.shared(),
                    rect,
                    Shape::Lost,
                    Style::Outlined,
                )
                .hue(Hue::Alarm),
            );
        }
    }
}

/// Returns the word for a link that works badly.
pub fn link_quality(words: Words, link: &LinkView) -> Option<&'static str> {
    match (link.is_slow, link.is_lossy) {
        (true, true) => Some(words.stage.slow_and_lossy_state),
        (true, false) => Some(words.stage.slow_state),
        (false, true) => Some(words.stage.lossy_state),
        (false, false) => None,
    }
}
