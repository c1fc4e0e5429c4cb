//! What connects the members: wires, and the sheets under groups that can't reach each other.

use super::drawing::Drawing;
use engine::sim::Peer;
use model::{
    present::cluster::{
        frame::{GroupView, LinkView},
        message::Class,
    },
    scene::{
        Anchor, Control, CubicBezier, Element, ElementKind, Font, Hue, PointF, Polyline, Ring,
        Scene, Shape, Style, Tone,
    },
    state::lab::Selection,
};
use std::{cmp::Reverse, collections::BTreeSet};

/// The part of a cut wire that is left at each end.
pub(super) const TORN: f64 = 0.43;

impl Drawing<'_> {
    pub(super) fn links(&self, scene: &mut Scene) {
        let mut groups: Vec<&GroupView> = self.frame.groups.iter().collect();
        // small sheets lie on top of large ones
        groups.sort_by_key(|group| Reverse(group.members.len()));
        for (at, group) in groups.into_iter().enumerate() {
            let middles =
                group.members.iter().filter_map(|id| self.layout.place(Peer::Member(*id)));
            let style = if group.quorum { Style::Sheet } else { Style::Stranded };
            scene.add(Element::path(
                ElementKind::Sheet(at).shared(),
                sheet(middles.collect(), self.layout.disc + 14.0),
                style,
            ));
        }
        for link in &self.frame.links {
            if let Some((a, b)) = self.layout.place(link.a).zip(self.layout.place(link.b)) {
                scene.add(self.link(link, a, b));
                scene.add(self.wire(link, a, b));
                scene.elements.extend(tear(link, a, b));
            }
        }
        // snapshots have a connection of their own, so they don't delay other messages
        let snapshots = self.frame.packets.iter().filter(|packet| packet.class == Class::Snapshot);
        for (from, to) in snapshots.map(|packet| (packet.from, packet.to)).collect::<BTreeSet<_>>()
        {
            let Some(line) = self.layout.way_apart(from, to) else { continue };
            self.name_connections(scene, from, to, &line);
            let pipeline =
                Element::path(Ring::Pipeline(from, to).shared(), line.path(), Style::Dotted);
            scene.add(
                Element { hint: self.words.stage.pipeline.into(), ..pipeline }
                    .control(Control::Pointer),
            );
        }
    }

    /// Says what the pipeline carries, and what the link beside it still does.
    fn name_connections(&self, scene: &mut Scene, from: Peer, to: Peer, pipeline: &Polyline) {
        let names = [
            (Ring::Cargo(from, to), 20.0, self.words.stage.cargo),
            (Ring::Cargo(to, from), -38.0, self.words.rows.heartbeat),
        ];
        for (id, distance, text) in names {
            let at = pipeline.at(0.5).beside(pipeline.end(), distance).round();
            let name =
                Element::text(id.shared(), at, Anchor::Middle, text, Font::BoldWord, Tone::Neutral);
            // only a level link has room above and below it
            if (pipeline.end().x - pipeline.start().x).abs()
                >= f64::from(name.rect.width())
                    .max(2.0 * (pipeline.end().y - pipeline.start().y).abs())
            {
                scene.add(name);
            }
        }
    }

    /// Returns the link as a control. A healthy one is reached through the table, so it isn't a button.
    fn link(&self, link: &LinkView, a: PointF, b: PointF) -> Element {
        let element = Element::path(
            Ring::Link(link.a, link.b).shared(),
            Polyline::straight(a, b).path(),
            Style::Reach,
        );
        let [from, to] = [link.a, link.b].map(|peer| peer.to_string());
        if link.cut_ab || link.cut_ba {
            element
                .classes("link cut")
                .control(Control::Button(self.words.stage.link_is_cut(&from, &to)))
        } else if link.held {
            element
                .classes("link")
                .control(Control::Button(self.words.stage.link_is_held(&from, &to)))
        } else {
            element.classes("link").control(Control::Pointer)
        }
    }

    /// Returns the link's line. The leader's are stronger, and those that your open request has taken are blue.
    fn wire(&self, link: &LinkView, a: PointF, b: PointF) -> Element {
        let touches = |member| [link.a, link.b].contains(&Peer::Member(member));
        let is_trail = self
            .frame
            .open
            .iter()
            .flat_map(|request| &request.trails)
            .any(|(from, to)| from != to && touches(*from) && touches(*to));
        let is_selected = [Selection::Link(link.a, link.b), Selection::Link(link.b, link.a)]
            .contains(&self.selection);
        let is_cut = link.cut_ab || link.cut_ba;
        let hue = if is_selected || is_trail {
            Hue::You
        } else if is_cut {
            Hue::Grey
        } else {
            Hue::Ink
        };
        let style = if is_selected {
            Style::Heavy
        } else if link.held {
            Style::Broken
        } else if is_trail {
            Style::Line
        } else if is_cut || self.frame.leader().is_some_and(|leader| touches(leader.id)) {
            Style::Faint
        } else {
            Style::Wire
        };
        let stub = |from: PointF, to| Polyline::straight(from, from.lerp(to, TORN)).path();
        let path = if link.cut_ab && link.cut_ba {
            stub(a, b) + &stub(b, a)
        } else {
            Polyline::straight(a, b).path()
        };
        Element::path(Ring::Wire(link.a, link.b).shared(), path, style).hue(hue)
    }
}

/// Returns the mark of a cut: the two loose ends, or an arrow that ends at a cross if only one direction is cut.
fn tear(link: &LinkView, a: PointF, b: PointF) -> Option<Element> {
    let id = Ring::Tear(link.a, link.b).shared();
    if link.cut_ab && link.cut_ba {
        let dot =
            |PointF { x, y }| format!("M{x:.1} {y:.1}m-2.5 0a2.5 2.5 0 0 1 5 0a2.5 2.5 0 0 1 -5 0");
        let ends = dot(a.lerp(b, TORN)) + &dot(b.lerp(a, TORN));
        return Some(Element::path(id, ends, Style::Solid).hue(Hue::Grey));
    }
    let (from, to) = link.cut_ab.then_some((a, b)).or(link.cut_ba.then_some((b, a)))?;
    let cross = from.lerp(to, 0.54);
    let before = |pixels: f64| cross.lerp(from, pixels / cross.distance(from).max(1.0)).round();
    let arrow = Shape::Arrow(CubicBezier::straight(before(38.0), before(13.0))).outline(0.0, 0.0);
    let path = format!("{arrow}M{:.1} {:.1}m-6 -6l12 12m0 -12l-12 12", cross.x, cross.y);
    Some(Element::path(id, path, Style::Line).hue(Hue::Alarm))
}

/// Returns the outline of a band that is stretched around circles.
fn sheet(mut middles: Vec<PointF>, radius: f64) -> String {
    if let [lone] = middles[..] {
        middles.push(PointF { x: lone.x + 1.0, ..lone });
    }
    // clockwise, every other middle is to the right of a side, or on it
    let is_side = |(a, b): &(PointF, PointF)| {
        a != b
            && middles.iter().all(|other| {
                let right = (b.x - a.x) * (other.y - a.y) - (b.y - a.y) * (other.x - a.x);
                right > 1e-6
                    || right > -1e-6 && other.distance(*a).max(other.distance(*b)) <= a.distance(*b)
            })
    };
    let pairs = middles.iter().flat_map(|a| middles.iter().map(|b| (*a, *b)));
    let mut sides: Vec<(PointF, PointF)> = pairs.filter(is_side).collect();
    let heading = |(a, b): &(PointF, PointF)| (b.y - a.y).atan2(b.x - a.x);
    sides.sort_by(|one, other| heading(one).total_cmp(&heading(other)));
    let Some(end) = sides.last().map(|(a, b)| b.beside(*a, radius)) else { return String::new() };
    sides.iter().fold(format!("M{:.2} {:.2}", end.x, end.y), |path, (a, b)| {
        let from = a.beside(*b, -radius);
        let to = b.beside(*a, radius);
        format!(
            "{path}A{radius} {radius} 0 0 1 {:.2} {:.2}L{:.2} {:.2}",
            from.x, from.y, to.x, to.y
        )
    })
}

#[cfg(test)]
mod tests {
    use super::{PointF, sheet};

    #[test]
    fn a_sheet_is_stretched_around_its_outer_members() {
        let middles = [0.0, 100.0, 50.0].map(|x| PointF { x, y: 20.0 });
        let capsule =
            "M0.00 30.00A10 10 0 0 1 0.00 10.00L100.00 10.00A10 10 0 0 1 100.00 30.00L0.00 30.00";
        assert_eq!(sheet(middles.to_vec(), 10.0), capsule);
    }
}
