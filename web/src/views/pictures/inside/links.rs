//! The arrows between the cards. Those that your request is taking are blue.

use super::Drawing;
use account::cluster::frame::Role;
use engine::{
    base::SmallSet,
    lab::{insight::story::Kind, script::TERMINAL},
};
use figures::{
    read::{
        entry::label::Label,
        staging::{CardId, Link, staging},
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Hue, Inner, Point, Rect, Scene, Shape, Style, Text,
        Tone,
    },
};

/// The arrows that are always there. The others only appear in their steps.
const STANDING: [Link; 7] =
    [Link::Propose, Link::Persist, Link::Send, Link::Notify, Link::Write, Link::Index, Link::Flush];

impl Drawing<'_> {
    pub(super) fn links(&self, scene: &mut Scene) {
        // in a dark memory, the cards that they join are gone
        if !self.inside.is_running {
            return;
        }
        let active = self.active_links();
        let is_idle = |link: &&Link| !active.contains(link);
        // the blue ones come last, so that they lie on top where arrows share their way
        for &link in STANDING.iter().filter(is_idle).chain(&active) {
            let Some(points) = self.course(link, scene) else { continue };
            let (style, hue) = if active.contains(&link) {
                (Style::Line, Hue::You)
            } else {
                (Style::Thin, Hue::Grey)
            };
            scene.add(
                Element::new(
                    self.id(Inner::Link(link)),
                    Rect::default(),
                    Shape::Connector(points),
                    style,
                )
                .hue(hue),
            );
        }

        let text = &self.painter.words.inside;
        for (link, name) in [(Link::Index, text.apply), (Link::Send, text.to_all)] {
            let Some((course, log)) = self.course(link, scene).zip(self.layout.card(CardId::Log))
            else {
                continue;
            };
            // the way to the peers turns upwards, so its name is below it
            let y = course[0].y + if link == Link::Send { self.theme.dot } else { -self.theme.dot };
            let frame = Rect::between(log.whole.right + self.theme.gap, log.whole.right, y, 0);
            let name = Text::words(name).tone(if active.contains(&link) {
                Tone::Hue
            } else {
                Tone::Muted
            });
            let room = self.store_edge().unwrap_or(0) - frame.left;
            let name = self.theme.fit([name], room);
            let label =
                self.theme.label(self.id(Inner::LinkName(link)), &name, frame, Anchor::Start);
            if !scene
                .elements
                .iter()
                .any(|it| it.shape == Shape::None && it.rect.intersects(label.rect))
            {
                scene.add(label.hue(Hue::You));
            }
        }

        let is_asked = self
            .rows
            .request
            .as_ref()
            .is_some_and(|it| it.member == self.inside.member && it.client == TERMINAL);
        if is_asked && let Some((prompt, socket)) = self.hints.prompt.zip(self.socket()) {
            scene.add(
                Element::cable(ElementKind::Thread.shared(), prompt, socket, Style::Line)
                    .beat(Beat::Request),
            );
        }
    }

    /// Returns where the client's cable ends.
    pub(super) fn socket(&self) -> Option<Point> {
        if !self.layout.is_narrow {
            return Some(self.circle().expand(self.theme.gap).left_center());
        }
        Some(self.layout.card(CardId::Requests)?.whole.left_center())
    }

    /// Returns where the store's half begins.
    fn store_edge(&self) -> Option<i32> {
        Some(self.layout.card(CardId::Database)?.whole.left)
    }

    fn active_links(&self) -> Vec<Link> {
        if let Some(script) = &self.rows.script {
            // the way so far stays blue, as long as it's the way of one request
            let steps = if self.rows.request.is_some() && self.layout.needs.minor.is_none() {
                script.past()
            } else {
                &[script.step.kind]
            };
            let links = SmallSet::from_iter(steps.iter().flat_map(|kind| staging(*kind).links));
            let is_on = |link: &Link| *link != Link::Send || script.step.kind == Kind::Ready;
            return links.into_iter().copied().filter(is_on).collect();
        }
        if let Some(kind) = self.rows.staged_step() {
            return staging(kind).links.into();
        }

        let (Some(request), Ok(log)) = (&self.rows.request, &self.row.log) else {
            return Vec::new();
        };
        let is_here = request.member == self.inside.member;
        let has_entry =
            log.cells.iter().flat_map(|cell| &cell.entry).any(|entry| entry.is_followed);
        let is_written = has_entry && request.written.is_some() && log.applied >= request.index;
        let links = [
            (Link::Propose, is_here && has_entry),
            (Link::Persist, has_entry),
            (Link::Index, is_written),
            (Link::Write, is_written),
            (
                Link::Lease,
                has_entry
                    && log.applied >= request.index
                    && ["lease", "revoke"]
                        .contains(&Label::of_request(&request.asked).top.as_str())
                    && request.key.is_none(),
            ),
            (Link::Read, is_here && request.read.is_some()),
        ];
        links.into_iter().filter(|(_, is_taken)| *is_taken).map(|(link, _)| link).collect()
    }

    /// Returns the corners of an arrow, if both of its ends are drawn.
    fn course(&self, link: Link, scene: &Scene) -> Option<Vec<Point>> {
        let theme = &self.theme;
        let card = |card_id| Some(self.layout.card(card_id)?.whole);
        let is_followed = |it: &&Element| {
            it.hue.is_yours()
                && it.id.member == Some(self.inside.member)
                && matches!(it.id.kind, ElementKind::Entry { .. })
        };
        let entry = scene.elements.iter().find(is_followed).map(|entry| entry.rect);
        let down = |from, to, through: Option<Rect>| {
            let x = through.unwrap_or(card(from)?).center_x();
            Some(vec![
                Point { x, y: card(from)?.bottom },
                Point { x, y: card(to)?.top - theme.stroke },
            ])
        };
        // an arrow begins at the followed entry, unless it would cross newer ones
        let exit = card(CardId::Log).map(|log| match entry {
            Some(entry) if log.right - entry.right < theme.chip_height => entry.right_center(),
            _ => entry.unwrap_or(log).with_x_of(log).right_center(),
        });
        let elbow =
            |from: Point, x, to: Point| vec![from, Point { x, ..from }, Point { x, ..to }, to];
        // applied entries leave the log in one line, which forks shortly before the store
        let applied_to = |to: Point| {
            let (exit, store) = (exit?, self.store_edge()?);
            let junction = store - card(CardId::Log)?.right;
            Some(elbow(exit, store - (junction * 2 / 3).min(theme.line_height), to))
        };

        match link {
            Link::Propose => down(CardId::Requests, CardId::Log, entry),
            Link::Persist => down(CardId::Log, CardId::Wal, entry),
            Link::Replay => {
                Some(vec![card(CardId::Wal)?.center_top(), card(CardId::Log)?.center_bottom()])
            }
            Link::Flush => down(CardId::Batch, CardId::Database, None),
            Link::Index => {
                let keys = card(CardId::Keys)?;
                let level = Point { x: keys.left, y: exit?.y };
                let is_level =
                    (keys.top + theme.margin..keys.bottom - theme.margin).contains(&level.y);
                applied_to(if is_level { level } else { keys.left_center() })
            }
            Link::Write => applied_to(card(CardId::Batch)?.left_center()),
            Link::Notify => applied_to(card(CardId::Watchers)?.left_center()),
            Link::Lease if self.layout.needs.visited.contains(&CardId::Leases) => {
                applied_to(card(CardId::Leases)?.left_center())
            }
            // beside the watchers, it's reached from below
            Link::Lease => {
                let leases = card(CardId::Leases)?;
                let end = Point { x: leases.left + theme.chip_height, y: leases.bottom };
                let mut corners = applied_to(Point { y: end.y + theme.padding, ..end })?;
                corners.push(end);
                Some(corners)
            }
            Link::Send
                if self.row.member.role == Role::Leader && self.layout.needs.minor.is_none() =>
            {
                self.course_to_peers(scene)
            }
            Link::Send => None,
            Link::Read => {
                let start = card(CardId::Requests)?.right_center();
                let end = Point {
                    x: card(CardId::Keys)?.left,
                    y: self.layout.card(CardId::Keys)?.title.center_y(),
                };
                Some(elbow(start, start.x.midpoint(end.x), end))
            }
        }
    }

    fn course_to_peers(&self, scene: &Scene) -> Option<Vec<Point>> {
        let (log, _store) = self.layout.card(CardId::Log).zip(self.layout.card(CardId::Keys))?;
        let bar = scene.find(&ElementKind::Inner(Inner::Peers(0)).shared())?.rect;
        let start = Point { x: log.whole.right, y: log.title.center_y() };
        let x = start.x + self.theme.line_height;
        (!self.layout.is_narrow && (bar.left..bar.right).contains(&x))
            .then(|| vec![start, Point { x, ..start }, Point { x, y: bar.bottom }])
    }
}
