//! The other members in a line above the opened one, and the requests that clients send to it.

use super::{Drawing, clients::Clients};
use crate::{
    read::{Row, intent, staging::MemberPart},
    scene::{
        Anchor, Element, ElementKind, Em, Inner, Link, Point, PointF, Polyline, Rect, Scene, Shape,
        Style,
    },
    widgets::{
        Member, Message, TallyBox,
        member::Mark,
        message::{Course, Lane, Route},
    },
};
use engine::base::{MachineId, stable_sort::Order};

const MIN_REQUEST_WIDTH: Em = Em(7.0);
const FIRST_PEER: Em = Em(2.6);
const OTHER_PEER: Em = Em(2.1);
/// The words on the way to the leader need this much room.
const FORWARD_WIDTH: Em = Em(13.0);
const NARROW_FORWARD_WIDTH: Em = Em(6.4);
const MIN_TALLY_WIDTH: Em = Em(11.0);

impl Drawing<'_> {
    /// Returns the member that orders your request, or else the one that this member follows.
    pub(super) fn leader(&self) -> Option<MachineId> {
        let mut trails = self.rows.request.iter().flat_map(|request| &request.trails);
        let asked = trails.find(|(from, _)| *from == self.inside.member).map(|(_, to)| *to);
        let is_yours = self.rows.request.as_ref().is_some_and(|it| it.member == self.inside.member);
        let leader = asked.filter(|_| is_yours).or(self.row.member.lead.machine)?;
        (leader != self.inside.member).then_some(leader)
    }

    /// Returns the middle of the column of your entry. Before that exists, it's the last one that has room.
    pub(super) fn entry_x(&self) -> i32 {
        let line = self.layout.log;
        let own =
            self.subject_entry().and_then(|entry| self.indexes.around(entry.index as i64, line));
        own.unwrap_or_else(|| self.indexes.column(self.rows.index_count.max(1) - 1, line))
            .center_x()
    }

    pub(super) fn members(&self, scene: &mut Scene) {
        let (theme, layout, words) = (&self.theme, self.layout, self.painter.words);
        let has_crown = self.rows.has_roles() && (layout.parts.has_peers || !layout.is_narrow);
        Member { has_crown, ..Member::button(words, self.row) }.draw(
            &self.painter,
            scene,
            layout.circle,
        );
        if !layout.parts.has_peers {
            return;
        }

        let (member, leader) = (self.inside.member, self.leader());
        let mut peers = Vec::from_iter(self.rows.rows.iter().filter(|row| row.member.id != member));
        peers.order_by_key(|row| Some(row.member.id) != leader);
        let y = layout.top.bottom - theme.px(FIRST_PEER) / 2 - theme.stroke;
        let least = layout.circle.right
            + theme.px(if layout.is_narrow { NARROW_FORWARD_WIDTH } else { FORWARD_WIDTH });
        let mut line = Rect::between(
            self.entry_x().max(least) - theme.px(FIRST_PEER) / 2,
            layout.top.right,
            y,
            theme.chip_pitch(),
        );

        for row in peers {
            let is_leader = Some(row.member.id) == leader
                || leader.is_none() && line.left <= least.max(self.entry_x());
            let side = theme.px(if is_leader { FIRST_PEER } else { OTHER_PEER });
            if line.width() < side + theme.gap {
                break;
            }
            let circle = Rect::square(line.take_left(side).center(), side);
            let marks = Mark::of(row, self.is_cut_off(row));
            Member { marks, ..Member::button(words, row) }.draw(&self.painter, scene, circle);
            line.take_left(theme.padding);
        }

        // only the leader knows who has an entry, so the count stands beside it
        let counter = leader.and_then(|id| self.rows.row(id)).unwrap_or(self.row);
        // at a follower, the arrow of the commit takes its place
        let applied = self.row.log.as_ref().ok().and_then(|log| log.applied);
        let is_told =
            leader.is_some() && self.subject_entry().is_some_and(|it| applied >= Some(it.index));
        if let Some(tally) = self.row.tally.as_ref().or(counter.tally.as_ref())
            && !is_told
            && line.width() >= theme.px(MIN_TALLY_WIDTH)
        {
            let boxed = TallyBox::new(tally, counter.member.term);
            self.painter.tally(scene, boxed, line.shrink_x(theme.gap), Anchor::Start);
        }
    }

    fn is_cut_off(&self, peer: &Row) -> bool {
        let mut sheets = self.rows.network.sheets.iter();
        sheets.any(|it| {
            it.members.contains(&peer.member.id) && !it.members.contains(&self.inside.member)
        })
    }

    /// Draws the clients of a figure. In Play, there's the wire from your card, and your request.
    pub(super) fn askers(&self, scene: &mut Scene) {
        let (theme, layout, member) = (&self.theme, self.layout, self.inside.member);
        let mut line = if layout.parts.has(MemberPart::Log) {
            layout.request
        } else {
            layout.top.with_height(layout.circle.height())
        };
        line = line.with_height(theme.button_height);
        line.left = line.left.max(if line.intersects(layout.circle) {
            layout.circle.right + theme.padding
        } else {
            0
        });
        if layout.parts.has(MemberPart::Log) {
            line.right =
                (self.entry_x() - theme.chip_height).max(line.left + theme.px(MIN_REQUEST_WIDTH));
        }

        if self.hints.has_clients {
            let (circle, area, bubble) =
                (layout.circle, layout.clients, layout.is_narrow.then_some(line));
            let clients =
                Clients { source: self.source, rows: self.rows, member, circle, area, bubble };
            return clients.draw(&self.painter, scene);
        }
        let request = self.rows.requests().find(|request| request.member == member);
        if let Some(from) = self.hints.prompt
            && (request.is_some() || self.hints.endpoint == Some(member))
        {
            let to = layout.circle.expand(theme.gap).left_center();
            scene.add(Element::cable(ElementKind::Thread.shared(), from, to, Style::Faint));
        }
        if let Some(request) =
            request.filter(|_| self.shows(MemberPart::Requests) && self.shows(MemberPart::Log))
        {
            let bubble = self.painter.request(request, self.rows.script.as_ref(), line);
            scene.elements.extend(Some(bubble).filter(|it| !it.captions.is_empty()));
        }
    }

    /// Sends your request's messages along the arrows, or else straight between the circles.
    pub(super) fn messages(&self, scene: &mut Scene) {
        let (member, rows) = (self.inside.member, self.rows);
        let own = rows.network.messages.iter().filter(|it| it.is_followed && !it.is_doomed);
        let own = Vec::from_iter(own.filter(|it| [it.from, it.to].contains(&member)));
        let views = Vec::from_iter(own.iter().map(|message| &message.packet));
        let intents = intent::intents(self.source.timeline.world(), &views, rows);
        let (lane, bounds) = (Lane::default(), Rect::from_size(scene.width, scene.height));

        for message in own.into_iter().filter(|it| rows.script.is_none() && !it.packet.held) {
            let center = |id| Some(scene.find(&ElementKind::Member.of(id))?.rect.center());
            let Some((from, to)) = center(message.from).zip(center(message.to)) else { continue };
            let entry = Point { x: self.entry_x(), y: self.layout.above_log().top };
            let forward = scene.find(&self.id(Inner::Link(Link::Forward))).map(|it| &it.shape);
            let corners = match (message.from == member, message.entries.is_empty(), forward) {
                (true, _, Some(Shape::Connector(corners))) => corners.clone(),
                (true, false, _) => vec![entry, to],
                (false, false, _) => vec![from, entry],
                (_, true, _) => vec![from, to],
            };
            let way = Polyline(corners.into_iter().map(PointF::from).collect());
            let route =
                Route { way, course: Course::Whole, lane: &lane, bounds, now: Some(rows.now) };
            let drawn =
                Message::new(&self.painter, rows, &message.packet, intents.get(&message.packet.id));
            scene.elements.extend(drawn.element(&self.painter, &route));
        }
    }
}
