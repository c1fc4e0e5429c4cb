//! The sheets that a partition tears apart, and the messages between the rows. A message that can't cross dies in the gap.

use super::{
    Drawing,
    geometry::NUMBERS,
    log,
    stack::{Band, HEADING},
};
use crate::views::cluster::shape::sign;
use engine::base::{Index, MachineId};
use model::{
    present::{
        cluster::message::Class,
        member::staging::Zone,
        rows::{
            log::Safety,
            network::{Cut, Lost, Message},
        },
    },
    scene::{
        Anchor, Beat, Control, Flight, Font, Hue, Id, Origin, Point, Rect, Route, Scene, Shape,
        Style, Thing, Tone, Way, What,
    },
};

impl Drawing<'_> {
    pub(super) fn sheets(&self, scene: &mut Scene) {
        for (at, (sheet, rect)) in
            self.rows.network.sheets.iter().zip(&self.stack.sheets).enumerate()
        {
            let is_stranded = sheet.verdict.is_some_and(|verdict| !verdict.is_majority);
            let style = if is_stranded { Style::Stranded } else { Style::Sheet };
            let ground = Thing::new(What::Sheet(at).shared(), *rect, Shape::Box(12), style);
            scene.add(ground.origin(Origin::Copy(What::Sheet(at.saturating_sub(1)).shared())));

            let text = &self.words.rows;
            let cluster = sheet.cluster.map(|number| text.cluster(number));
            let verdict = sheet.verdict.map(|it| {
                text.verdict(it.running, it.voters, text.sides[usize::from(it.is_majority)])
            });
            let words = Vec::from_iter(cluster.into_iter().chain(verdict)).join(" · ");
            if words.is_empty() || !self.stack.has_headings {
                continue;
            }
            let place = Point { x: rect.right - 10, y: rect.top + HEADING / 2 + 2 };
            let id = What::Verdict(at).shared();
            scene.add(
                Thing::text(id, place, Anchor::End, &words, Font::BoldWord, Tone::Ink)
                    .beat(Beat::Request),
            );
        }
        for band in
            self.stack.bands.iter().filter(|band| !band.is_first && self.floor_of(**band).is_none())
        {
            let rect = Rect::between(10, self.geometry.width - 10, band.top, 1);
            scene.add(Thing::new(
                What::Divider.of(band.member),
                rect,
                Shape::Box(0),
                Style::Folded,
            ));
        }
    }

    pub(super) fn traffic(&self, scene: &mut Scene) {
        let network = &self.rows.network;
        if network.cuts.len() > CUTS {
            let at = Point { x: 4, y: NUMBERS };
            let text = self.words.rows.cuts(network.cuts.len());
            let count =
                Thing::text(What::Cuts.shared(), at, Anchor::Start, &text, Font::Word, Tone::Hue);
            scene.add(count.hue(Hue::Alarm).control(Control::Button(text)));
        } else {
            network.cuts.iter().for_each(|cut| _ = self.cut(scene, *cut));
        }
        for (from, to) in self.rows.request.iter().flat_map(|request| &request.trails) {
            self.trail(scene, *from, *to, None);
        }
        for lost in &network.lost {
            self.lost(scene, *lost);
        }
        for message in &network.messages {
            self.message(scene, message);
        }
    }

    fn bands(&self, from: MachineId, to: MachineId) -> Option<(Band, Band)> {
        self.stack.band(from).zip(self.stack.band(to))
    }

    /// Returns the way through the lane from one circle to another.
    fn arc(&self, from: Band, to: Band) -> Route {
        let start = self.rim(from, to);
        let end = self.rim(to, from);
        let down = end.y - start.y;
        // an opened row has its parts in the lane
        let most = if self.floor.is_some() { 24 } else { self.geometry.lane.width() };
        let x = start.x.max(end.x) + (26 + down.abs() / 3).min(most);
        let controls = [Point { x, y: start.y + down / 5 }, Point { x, y: end.y - down / 5 }];
        Route { from: start, controls, to: end }
    }

    /// Returns the point of a circle at which messages to another row leave.
    fn rim(&self, band: Band, other: Band) -> Point {
        let circle = self.circle(band);
        let side = (other.top - band.top).signum();
        Point { x: circle.right, y: circle.y() + side * circle.height() / 4 }
    }

    /// Returns the way of a message that won't arrive. Each receiver has its own place in the gap.
    fn dead_end(&self, from: Band, to: Band, is_at_door: bool) -> Route {
        let arc = self.arc(from, to);
        let Some(y) = self.stack.gap(from, to).filter(|_| !is_at_door) else {
            let end = arc.point(if is_at_door { 0.9 } else { 0.5 });
            let late = arc.point(if is_at_door { 0.7 } else { 0.4 });
            return Route { controls: [arc.point(0.3), late], to: end, ..arc };
        };
        let lane = self.geometry.lane.inset(12);
        let beyond: Vec<&Band> =
            self.stack.bands.iter().filter(|band| band.sheet != from.sheet).collect();
        let place = beyond.iter().position(|band| **band == to).unwrap_or(0) as i32;
        let x = lane.left + 12 + place * (lane.width() / beyond.len() as i32).min(28);
        let controls = [Point { x, y: arc.from.y }, Point { x, y: (arc.from.y + y) / 2 }];
        Route { from: arc.from, controls, to: Point { x, y } }
    }

    /// Returns the way of an entry's copy along its column, as far as the gap if it won't arrive.
    fn down_column(
        &self,
        index: Index,
        from: Band,
        to: Band,
        is_doomed: bool,
    ) -> Option<(Route, Rect)> {
        let column = self.rows.indexes.iter().position(|it| it.is(Some(index as i64)))?;
        let column = self.geometry.log?.column(column);
        let start = self.cell(column, from);
        let end = self.cell(column, to).y();
        let stop = self.stack.gap(from, to).unwrap_or((start.y() + end) / 2);
        let at = |y| Point { x: start.x(), y };
        Some((Route::straight(at(start.y()), at(if is_doomed { stop } else { end })), start))
    }

    /// Draws the way that a message of the followed request has taken. Both directions share it, unless it ends early.
    fn trail(&self, scene: &mut Scene, from: MachineId, to: MachineId, dead_end: Option<Route>) {
        let Some((one, other)) = self.bands(from.min(to), from.max(to)) else { return };
        let id = What::Trail { from: one.member, to: other.member }.shared();
        if scene.find(&id).is_none() {
            let trail = Thing::curve(id, dead_end.unwrap_or(self.arc(one, other)), Style::Faint);
            scene.add(trail.hue(Hue::You).beat(Beat::Send));
        }
    }

    fn lost(&self, scene: &mut Scene, lost: Lost) -> Option<()> {
        let (from, to) = self.bands(lost.from, lost.to)?;
        let in_column = lost.index.filter(|_| from.sheet != to.sheet);
        let in_column = in_column.and_then(|index| self.down_column(index, from, to, true));
        let route = in_column.map_or(self.dead_end(from, to, lost.is_at_door), |(route, _)| route);
        if lost.is_followed {
            self.trail(scene, lost.from, lost.to, Some(route));
        }
        let size = if lost.is_followed { 20 } else { 14 };
        let rect = Rect::around(route.to.x, route.to.y, size, size);
        let id = What::Lost { from: lost.from, to: lost.to }.shared();
        let style = if lost.is_followed { Style::Outlined } else { Style::Plain };
        let mark = Thing::new(id, rect, Shape::Lost, style).origin(Origin::Along(route));
        scene.add(mark.hue(if lost.is_followed { Hue::You } else { Hue::Grey }).beat(Beat::Send));
        Some(())
    }

    fn message(&self, scene: &mut Scene, message: &Message) -> Option<()> {
        let packet = &message.packet;
        let (from, to) = self.bands(message.from, message.to)?;
        let flight = |route| Flight { way: Way::Route(route), sent: packet.sent, due: packet.due };
        // a step holds the clock as the message leaves, so it shows the message just short of its goal
        let is_ahead = self.rows.script.is_some() && !packet.held;
        let mut is_drawn = false;
        for entry in message.entries.iter().filter(|_| !packet.held) {
            let Some((route, rect)) = self.down_column(entry.index, from, to, message.is_doomed)
            else {
                continue;
            };
            // it's the receiver's entry already, so it stays the same thing when it lands
            let is_ahead = is_ahead && self.floor_of(to).is_none();
            let place = Rect::around(
                route.to.x,
                route.to.y - 4 * (to.top - from.top).signum(),
                rect.width(),
                16,
            );
            let copy = log::entry(
                message.to,
                entry,
                Safety::NotOnDisk,
                if is_ahead { place } else { rect },
            );
            let copy = copy.flying(flight(route), self.rows.now).beat(Beat::Send);
            scene.add(if is_ahead { Thing { rect: place, ..copy } } else { copy });
            is_drawn = true;
        }
        if is_drawn {
            return Some(());
        }
        let route =
            if message.is_doomed { self.dead_end(from, to, false) } else { self.arc(from, to) };
        // a story has its own steps for the other messages
        if is_ahead && !message.is_doomed {
            let heartbeat = self.heartbeat(scene, message, to)?;
            self.trail(scene, message.from, message.to, None);
            scene.add(heartbeat.origin(Origin::Flight(flight(route))).beat(Beat::Send));
            return Some(());
        }
        if message.is_followed {
            self.trail(scene, message.from, message.to, message.is_doomed.then_some(route));
        }
        let mark = mark(message, route.point(0.25));
        let is_answer = matches!(
            packet.class,
            Class::AppendAnswer | Class::HeartbeatAnswer | Class::VoteAnswer
        );
        let mark = mark.beat(if is_answer { Beat::Acknowledge } else { Beat::Send });
        // a held message waits near its sender
        scene.add(if packet.held { mark } else { mark.flying(flight(route), self.rows.now) });
        Some(())
    }

    /// Returns a heartbeat with its name, in the lane of its receiver.
    fn heartbeat(&self, scene: &Scene, message: &Message, to: Band) -> Option<Thing> {
        let id = What::Message(message.packet.id).shared();
        self.pill(scene, id, to, self.words.rows.heartbeat, Font::BoldWord)
            .filter(|_| message.packet.class == Class::Heartbeat)
    }

    /// Returns a message in words, in the lane beside a member's log, if there's room.
    pub(super) fn pill(
        &self,
        scene: &Scene,
        id: Id,
        band: Band,
        text: &str,
        font: Font,
    ) -> Option<Thing> {
        let rect = self.geometry.lane.inset(3).rect(self.part(band, Zone::Log).y(), 20);
        let is_taken = scene.things.iter().any(|it| !it.captions.is_empty() && it.rect.meets(rect));
        let pill = Thing::new(id, rect, Shape::Round, Style::Solid).hue(Hue::You);
        (!is_taken && font.width(text) <= rect.width())
            .then(|| pill.caption(0, text, font, Tone::Inverse))
    }

    /// Draws a lasting crossed arrow.
    fn cut(&self, scene: &mut Scene, Cut { from, to, is_one_way }: Cut) -> Option<()> {
        let (sender, receiver) = self.bands(from, to)?;
        let route = self.arc(sender, receiver);
        scene
            .add(Thing::curve(What::Cut { from, to }.shared(), route, Style::Line).hue(Hue::Alarm));
        let mark = |what: What, part: f64, shape: Shape, style: Style| {
            let at = route.point(part);
            Thing::new(what.shared(), Rect::around(at.x, at.y, 16, 16), shape, style)
                .hue(Hue::Alarm)
        };
        scene.add(mark(What::CutMark { from, to }, 0.5, Shape::Lost, Style::Outlined));
        if is_one_way {
            scene.add(mark(
                What::Arrowhead { from, to },
                1.0,
                Shape::Sign(ARROWHEAD),
                Style::Solid,
            ));
        }
        Some(())
    }
}

/// Returns a message with the sign that it has on the ring. Idle heartbeats and their like are faint dots.
fn mark(message: &Message, at: Point) -> Thing {
    let packet = &message.packet;
    let id = What::Message(packet.id).shared();
    let square = |size| Rect::around(at.x, at.y, size, size);
    let hue = packet.term.map_or(Hue::Grey, Hue::Term);
    if message.is_followed {
        let is_index = packet.class == Class::ReadIndexAnswer;
        let text = if is_index { packet.brief.as_str() } else { "" };
        let rect =
            Rect::around(at.x, at.y, Font::Name.width(text) + 14, if is_index { 20 } else { 14 });
        let dot = Thing::new(id, rect, Shape::Round, Style::Solid).hue(Hue::You);
        return dot.caption(0, text, Font::Name, Tone::Inverse);
    }
    let is_routine = matches!(
        packet.class,
        Class::Heartbeat | Class::HeartbeatAnswer | Class::Append | Class::AppendAnswer
    );
    if is_routine && !packet.refuses {
        return Thing::new(id, square(8), Shape::Round, Style::Tinted).hue(hue);
    }
    sign(packet.class, packet.refuses).thing(id, square(18)).hue(hue)
}

/// More cut links than this would be a tangle.
const CUTS: usize = 3;
/// It points left, at the receiver.
const ARROWHEAD: &str = "M-2 0L9 -6V6Z";
