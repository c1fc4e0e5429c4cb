//! The way that a request has taken, as numbered arrows. Each appears with what it leads to, and
//! all stay until the next action.

use super::Drawing;
use crate::{
    read::{log::Entry, staging::MemberPart},
    scene::{Anchor, Beat, ElementKind, Hue, Inner, Link, Point, Rect, Scene, Text, Theme, Tone},
    widgets::{FreeSpace, arrow, missing_entry},
};
use engine::{etcd::server, lab::insight::story::Kind};

/// One arrow.
pub(super) struct Leg {
    link: Link,
    corners: Vec<Point>,
    /// The best first. One without words has no number either.
    wordings: Vec<String>,
    /// The heights at which its words may stand beside it. Without any, they stand above it.
    heights: Vec<i32>,
    beat: Beat,
    /// Otherwise it's still to come.
    is_taken: bool,
}

impl Leg {
    fn new(link: Link, corners: Vec<Point>, wordings: &[impl AsRef<str>], beat: Beat) -> Leg {
        let wordings = wordings.iter().map(|words| words.as_ref().into()).collect();
        Leg { link, corners, wordings, heights: Vec::new(), beat, is_taken: true }
    }

    fn beside(self, heights: impl Into<Vec<i32>>) -> Leg {
        Leg { heights: heights.into(), ..self }
    }

    /// Returns the places for words of this size, the best first.
    fn places(&self, theme: &Theme, (width, height): (i32, i32)) -> Vec<Rect> {
        let mut places = Vec::new();
        for &[from, to] in self.corners.array_windows() {
            if from.x == to.x {
                let heights = self
                    .heights
                    .iter()
                    .filter(|y| (from.y.min(to.y)..=from.y.max(to.y)).contains(y));
                let aside = width / 2 + theme.padding;
                places.extend(heights.flat_map(|y| {
                    [aside, -aside].map(|by| Rect::around(from.x + by, *y, width, height))
                }));
            } else if (to.x - from.x).abs() >= width + theme.padding {
                let line = Rect::between(from.x.min(to.x), from.x.max(to.x), from.y, height)
                    .shrink_x(theme.gap);
                let aside = height / 2 + theme.gap;
                for (by, anchor) in
                    [(-aside, Anchor::Middle), (-aside, Anchor::Start), (aside, Anchor::Start)]
                {
                    places.push(line.translate(Point { x: 0, y: by }).align(width, height, anchor));
                }
            }
        }
        places
    }
}

/// Keeps all words off the arrows.
pub(super) fn reserve(theme: &Theme, legs: &[Leg], space: &mut FreeSpace) {
    for &[from, to] in legs.iter().flat_map(|leg| leg.corners.array_windows()) {
        space.reserve(Rect::square(from, 0).union(Rect::square(to, 0)).expand(theme.stroke));
    }
}

impl Drawing<'_> {
    /// Returns the arrows, in their order.
    pub(super) fn legs(&self, scene: &mut Scene) -> Vec<Leg> {
        let mut legs = Vec::from_iter(self.recovery(scene));
        if !legs.is_empty() || !self.inside.is_running || self.layout.parts.is_plain() {
            return legs;
        }
        legs.extend(self.forward(scene));
        let request = self.rows.request.as_ref().filter(|it| it.member == self.inside.member);
        if request.is_some_and(|it| matches!(it.asked, server::Request::Range(_))) {
            legs.extend(self.read(scene));
            return legs;
        }
        if let Some(entry) = self.subject_entry() {
            legs.extend(self.append(scene, entry));
            let commit = self.commit(scene, entry);
            let is_commit_drawn = commit.is_some();
            legs.extend(commit);
            legs.extend(self.apply(scene, entry, is_commit_drawn));
        }
        legs.extend(self.flush(scene));
        legs
    }

    pub(super) fn way(&self, scene: &mut Scene, space: &mut FreeSpace, legs: Vec<Leg>) {
        let (theme, mut number) = (&self.theme, 0);
        let is_numbered = legs.iter().all(|it| !matches!(it.link, Link::Replay | Link::Restore));
        for leg in legs {
            let hue = if leg.is_taken { Hue::You } else { Hue::Grey };
            scene.add(
                arrow(self.id(Inner::Link(leg.link)), leg.corners.clone(), hue).beat(leg.beat),
            );

            let has_number = is_numbered && leg.is_taken && !leg.wordings.is_empty();
            number += usize::from(has_number);
            let prefix = if has_number { format!("{number} · ") } else { String::new() };
            let wordings = leg.wordings.iter().map(|words| Text::words(format!("{prefix}{words}")));
            let tone = if leg.is_taken { Tone::Hue } else { Tone::Muted };
            wordings.chain(has_number.then(|| Text::literal(number))).find_map(|text| {
                let id = self.id(Inner::LinkName(leg.link));
                let label =
                    theme.label(id, &text.bold().tone(tone), self.layout.log, Anchor::Start);
                let places = leg.places(theme, label.rect.size());
                space.place(scene, label.hue(hue).beat(leg.beat), places)
            });
        }
    }

    fn place_of(&self, scene: &Scene, kind: ElementKind) -> Option<Rect> {
        Some(scene.find(&kind.of(self.inside.member))?.rect.expand(self.theme.stroke))
    }

    fn chip(&self, scene: &Scene, wanted: i64) -> Option<Rect> {
        let is_it = |kind: &ElementKind| matches!(kind, ElementKind::Change { revision, .. } if *revision == wanted);
        Some(scene.elements.iter().rfind(|it| is_it(&it.id.kind))?.rect.expand(self.theme.stroke))
    }

    /// Returns the first of the other members: the leader, if this one follows.
    fn first_peer(&self, scene: &Scene) -> Option<Rect> {
        let peers = scene.elements.iter().filter(|it| it.id.member != Some(self.inside.member));
        let mut circles = peers.filter(|it| it.id.kind == ElementKind::Member);
        Some(circles.next()?.rect.expand(self.theme.gap))
    }

    /// Returns where an arrow leaves the member's circle or its request, into its memory.
    fn departure(&self, scene: &Scene) -> Vec<Point> {
        let (circle, y) =
            (self.layout.circle.expand(self.theme.gap), self.layout.request.center_y());
        let mut requests =
            scene.elements.iter().filter(|it| matches!(it.id.kind, ElementKind::Request(_)));
        match requests.find(|it| self.layout.memory.contains_rect(it.rect)) {
            Some(request) => vec![Point { x: request.rect.right + self.theme.gap, y }],
            None if (circle.top..circle.bottom).contains(&y) => vec![Point { x: circle.right, y }],
            None => vec![circle.center_bottom(), Point { x: circle.center_x(), y }],
        }
    }

    fn forward(&self, scene: &Scene) -> Option<Leg> {
        let (text, member) = (&self.painter.words.inside, self.inside.member);
        let request = self.rows.request.as_ref().filter(|it| it.member == member)?;
        let has_left = request.trails.iter().any(|(from, _)| *from == member)
            || self.rows.has_passed(Kind::PassedToLeader);
        let (circle, leader) =
            (self.layout.circle.expand(self.theme.gap), self.leader().and(self.first_peer(scene))?);
        let (y, x) = (leader.center_y(), circle.center_x());
        let corners = if y < circle.top {
            vec![circle.center_top(), Point { x, y }, leader.left_center()]
        } else {
            vec![Point { x: circle.right, y }, leader.left_center()]
        };
        let is_read = matches!(request.asked, server::Request::Range(_));
        has_left.then(|| {
            Leg::new(
                Link::Forward,
                corners,
                if is_read { text.asks_leader } else { text.forwards },
                Beat::Request,
            )
        })
    }

    /// Returns an entry's way into the log, from a leader's to the others, and to the WAL.
    fn append(&self, scene: &Scene, &Entry { index, term, .. }: &Entry) -> Vec<Leg> {
        let (theme, text, layout) = (&self.theme, &self.painter.words.inside, self.layout);
        let Some(tile) = self.place_of(scene, ElementKind::Entry { index, term }) else {
            return Vec::new();
        };
        let top = if self.rows.omitted.indexes { tile.top } else { layout.above_log().top };
        let name =
            [if self.rows.omitted.indexes { text.new_entry.into() } else { text.entry(index) }];
        let (upper, lower) = (layout.request.center_y(), layout.log_title.center_y());
        let elbow = |x, peer: Rect| {
            let y = layout.memory.top + theme.padding;
            let bend = [Point { x, y }, Point { x: peer.center_x(), y }];
            let is_straight = (peer.center_x() - x).abs() < theme.margin;
            let end = if is_straight { Point { x, y: peer.bottom } } else { peer.center_bottom() };
            Vec::from_iter(
                [Point { x, y: top }]
                    .into_iter()
                    .chain(bend.into_iter().filter(|_| !is_straight))
                    .chain([end]),
            )
        };

        let mut legs = Vec::new();
        let is_sent = self.rows.script.is_none() || self.rows.has_passed(Kind::Ready);
        match (self.leader(), self.first_peer(scene)) {
            (Some(_), Some(leader)) => {
                let corners = elbow(tile.center_x(), leader).into_iter().rev().collect();
                legs.push(Leg::new(Link::Append, corners, &name, Beat::Send).beside([
                    upper.midpoint(lower),
                    lower,
                    upper,
                ]));
            }
            (Some(_), None) => {}
            (None, peer) => {
                let aside = if peer.is_some() { theme.padding } else { 0 };
                let x = tile.center_x() - aside;
                if self.rows.request.as_ref().is_some_and(|it| it.member == self.inside.member) {
                    let corners =
                        [self.departure(scene), vec![Point { x, y: upper }, Point { x, y: top }]];
                    legs.push(
                        Leg::new(Link::Append, corners.concat(), &name, Beat::Append)
                            .beside([lower]),
                    );
                }
                let corners =
                    peer.filter(|_| is_sent).map(|peer| elbow(tile.center_x() + aside, peer));
                legs.extend(corners.map(|it| {
                    Leg::new(Link::Send, it, text.sends, Beat::Send).beside([upper, lower])
                }));
            }
        }

        if self.place_of(scene, ElementKind::Inner(Inner::Record { index, term })).is_some() {
            let corners = vec![
                tile.center_bottom(),
                Point { x: tile.center_x(), y: layout.wal_file.top - theme.stroke },
            ];
            let y = tile.bottom.midpoint(layout.disk.top);
            legs.push(
                Leg::new(Link::Persist, corners, text.persists, Beat::Replace)
                    .beside([y, y + theme.margin]),
            );
        }
        legs
    }

    /// Returns the way on which a follower learns of the commit. It ends where the entry sets out for the store.
    fn commit(&self, scene: &Scene, &Entry { index, term, .. }: &Entry) -> Option<Leg> {
        let (theme, layout, log) = (&self.theme, self.layout, self.row.log.as_ref().ok()?);
        let (leader, tile) = (
            self.leader().and(self.first_peer(scene))?,
            self.place_of(scene, ElementKind::Entry { index, term })?,
        );
        let has_room =
            !layout.is_narrow && layout.parts.has(MemberPart::Batch) && index == log.last;
        let (from, x) = (leader.center_x() + theme.padding, tile.right + theme.margin);
        let y = layout.memory.top + theme.padding;
        let corners = [(from, leader.bottom), (from, y), (x, y), (x, tile.center_y() - theme.gap)];
        let corners = corners.map(|(x, y)| Point { x, y }).into();
        let heights = [layout.request.center_y(), layout.above_log().center_y()];
        (has_room && log.applied >= Some(index)).then(|| {
            Leg::new(Link::Commit, corners, self.painter.words.inside.commits, Beat::Commit)
                .beside(heights)
        })
    }

    /// Returns an entry's way to the batch, and its fork to the key index.
    fn apply(
        &self,
        scene: &Scene,
        &Entry { index, term, .. }: &Entry,
        is_commit_drawn: bool,
    ) -> Vec<Leg> {
        let (text, layout) = (&self.painter.words.inside, self.layout);
        let log = self.row.log.as_ref().ok().filter(|log| log.applied >= Some(index));
        let Some((log, tile)) = log.zip(self.place_of(scene, ElementKind::Entry { index, term }))
        else {
            return Vec::new();
        };
        if !layout.parts.has(MemberPart::Batch) {
            return Vec::new();
        }
        // it mustn't cross later entries
        let mut corners = vec![tile.right_center()];
        if index < log.last {
            let (x, y) = (tile.right - self.theme.padding, tile.bottom + self.theme.padding);
            let turn = layout.log.right + self.theme.padding;
            corners = vec![
                Point { x, y: tile.bottom },
                Point { x, y },
                Point { x: turn, y },
                Point { x: turn, y: tile.center_y() },
            ];
        }
        let wordings = match self.leader() {
            Some(_) if is_commit_drawn => &text.applies_when_told[2..],
            Some(_) => text.applies_when_told,
            None if layout.parts.has_peers => text.applies_with_majority,
            None => &text.applies_with_majority[1..],
        };

        let revision = self.subject_revision();
        let column = revision
            .and_then(|it| self.revisions.around(it, layout.batch))
            .filter(|_| !self.has_values_only());
        let fork = Point {
            x: column.map_or(layout.batch.left + self.theme.margin, Rect::center_x),
            y: tile.center_y(),
        };
        let to = |end: Option<Point>| [corners.clone(), vec![fork], Vec::from_iter(end)].concat();
        let has_row = revision
            .and_then(|it| self.place_of(scene, ElementKind::Inner(Inner::Row(it))))
            .is_some();
        let row = has_row.then_some(Point { y: layout.batch.top - self.theme.stroke, ..fork });
        let chip = revision
            .and_then(|it| self.chip(scene, it))
            .map(|chip| Point { y: chip.bottom, ..fork });
        let index = chip.map(|chip| Leg::new(Link::Index, to(Some(chip)), &[""; 0], Beat::Apply));
        [Leg::new(Link::Apply, to(row), wordings, Beat::Apply)].into_iter().chain(index).collect()
    }

    /// Returns the way of your row into the file, and keeps its place at the other end.
    fn flush(&self, scene: &mut Scene) -> Option<Leg> {
        let (text, layout) = (&self.painter.words.inside, self.layout);
        let has_both = self.shows(MemberPart::Batch)
            && self.shows(MemberPart::Database)
            && !self.has_values_only();
        let revision = self.subject_revision().filter(|_| has_both)?;
        let row = scene.find(&self.id(Inner::Row(revision)))?.rect;
        let is_taken = layout.disk.intersects(row);
        let other = if is_taken { layout.batch } else { layout.in_file(layout.database_file)[0] };
        let id = self.id(Inner::Vacant(MemberPart::Database));
        scene.add(
            missing_entry(&self.painter, id, Vec::new(), other.with_x_of(row)).beat(Beat::Store),
        );

        let ends =
            [layout.batch.bottom + self.theme.gap, layout.database_file.top - self.theme.stroke];
        let corners = ends.map(|y| Point { x: row.center_x(), y }).into();
        let (words, beat) =
            if is_taken { (text.saved, Beat::Notify) } else { (text.saved_later, Beat::Store) };
        let heights = [layout.database_title.center_y(), ends[0].midpoint(layout.disk.top)];
        Some(Leg { is_taken, ..Leg::new(Link::Flush, corners, &[words], beat).beside(heights) })
    }

    /// Returns a read's way to its revision, and from there to its row.
    fn read(&self, scene: &Scene) -> Vec<Leg> {
        let (text, layout) = (&self.painter.words.inside, self.layout);
        let revision = self.subject_revision();
        let Some((revision, chip)) = revision.and_then(|it| Some((it, self.chip(scene, it)?)))
        else {
            return Vec::new();
        };
        let (x, start) = (chip.center_x(), self.departure(scene));
        // it passes above the log, which a read doesn't use
        let turn = layout.log.right + self.theme.padding;
        let (upper, y) = (
            layout.request.center_y(),
            layout.keys.top - self.theme.line_height - self.theme.padding,
        );
        let over = if y > upper + self.theme.margin {
            vec![Point { x, y: upper }]
        } else {
            let y = y.min(upper);
            vec![Point { x: turn, y: upper }, Point { x: turn, y }, Point { x, y }]
        };
        let corners = [start, over, vec![chip.center_top()]].concat();
        let mut legs = vec![Leg::new(Link::Lookup, corners, text.looks_up, Beat::Apply)];

        let is_fetched = self.rows.script.is_none() || self.rows.has_passed(Kind::Fetch);
        if let Some(row) =
            self.place_of(scene, ElementKind::Inner(Inner::Row(revision))).filter(|_| is_fetched)
        {
            let y = if layout.disk.intersects(row) {
                layout.database_file.top - self.theme.stroke
            } else {
                row.top
            };
            let corners = vec![chip.center_bottom(), Point { x, y }];
            legs.push(
                Leg::new(Link::Fetch, corners, text.fetches, Beat::Store)
                    .beside([layout.log.center_y()]),
            );
        }
        legs
    }

    /// Returns what a restart has just brought back from the disk.
    fn recovery(&self, scene: &Scene) -> Option<Leg> {
        let (text, layout) = (&self.painter.words.inside, self.layout);
        let up = |link, (file, line): (Rect, Rect), x, words: &[&str]| {
            let corners = [file.top - self.theme.stroke, line.bottom + self.theme.gap]
                .map(|y| Point { x, y });
            Leg::new(link, corners.into(), words, Beat::Apply).beside([layout.batch.center_y()])
        };
        match self.rows.staged_step() {
            Some(Kind::Replayed) if self.shows(MemberPart::Log) && self.shows(MemberPart::Wal) => {
                Some(up(
                    Link::Replay,
                    (layout.wal_file, layout.log),
                    self.entry_x(),
                    text.reads_back,
                ))
            }
            Some(Kind::Restored | Kind::Installed)
                if self.shows(MemberPart::Keys) && self.shows(MemberPart::Database) =>
            {
                let newest = self.inside.backend.as_ref().ok()?.file.last()?.piece;
                let x = self.revisions.piece(newest, layout.keys).center_x();
                Some(up(Link::Restore, (layout.database_file, layout.keys), x, text.rebuilds))
            }
            // without the log, an entry that is applied again goes straight from the WAL to the batch
            _ if !layout.parts.has(MemberPart::Log) => {
                let index = self.rows.read_back(self.inside.member)?;
                let term = self.subject_entry().filter(|entry| entry.index == index)?.term;
                let x = self
                    .place_of(scene, ElementKind::Inner(Inner::Record { index, term }))?
                    .center_x();
                let newest = self.inside.backend.as_ref().ok()?.batch.last()?.piece.to;
                let row = self
                    .place_of(scene, ElementKind::Inner(Inner::Row(newest)))?
                    .expand(self.theme.gap);
                let start = Point { x, y: layout.wal_file.top - self.theme.stroke };
                let corners = vec![start, Point { x, y: row.center_y() }, row.left_center()];
                Some(Leg::new(Link::Replay, corners, text.reads_back, Beat::Apply))
            }
            _ => None,
        }
    }
}
