//! The messages as arrows, with one label and one number for each round of them.

use super::{
    LanesBuilder,
    bars::BarDraft,
    chart::{FAINT_LINE, STRONG_LINE, Spot, id},
    wordings,
};
use engine::{
    etcd::raft::MessageType,
    sim::{Loss, PacketKind},
};
use model::{
    present::{
        cluster::message::Class,
        pictures::{
            lanes::message::{Emphasis, End, Gist, Message},
            ring::Phrase,
        },
    },
    scene::{
        Anchor, Control, CubicBezier, Element, Em, Flight, Hue, Id, Layer, MotionPath, Point,
        PointF, Polyline, Rect, Shape, Style, Text,
    },
};
use std::collections::BTreeSet;

const LABEL_TYPE_SIZE: i32 = 15;
/// The room in which a request or an election can have its labels.
const MIN_EVENT_WIDTH: Em = Em(18.0);
/// Like messages that are sent within this many hops are one round.
const ROUND_HOPS: u64 = 3;
/// How far a cross gives way to others, in its own widths.
const MAX_CROSS_SHIFT: i32 = 3;
/// Near the last lane, the words on late answers would seem to be about its member.
const LATE_LABEL_HEIGHT: Em = Em(6.0);
/// More numbers than these wouldn't help to read the picture.
const MAX_NUMBER: usize = 9;
/// The places of a label between two lanes, in hundredths of their distance. The best comes first.
const LABEL_HEIGHTS: [i32; 7] = [50, 38, 62, 27, 73, 18, 82];

pub(super) struct Arrow<'a> {
    message: &'a Message,
    from: Point,
    to: Point,
    hue: Hue,
}

/// Messages that say the same, to or from one member.
struct Round<'a> {
    gist: Option<Gist>,
    arrows: Vec<&'a Arrow<'a>>,
}

/// Returns true for a read's heartbeat to the member that has asked, and for its answer, if others
/// make the same trip below the leader. Drawn strong, it would look like the answer to the question.
fn is_aside(arrow: &Arrow, all: &[Arrow]) -> bool {
    let own = arrow.message;
    let goes_down = |it: &Arrow| it.from.y < it.to.y;
    matches!(own.class(), Class::Heartbeat | Class::HeartbeatAnswer)
        && own.request.is_some()
        && goes_down(arrow) == own.class().is_answer()
        && all.iter().any(|it| {
            (it.message.kind, it.message.request, it.message.emphasis)
                == (own.kind, own.request, Emphasis::Major)
                && goes_down(it) != goes_down(arrow)
        })
}

pub(super) fn arrow_id(message: &Message) -> Id {
    id(Layer::Ways, "arrow", message.packet as usize)
}

impl<'a> LanesBuilder<'a> {
    pub(super) fn arrows(&mut self, bars: &[BarDraft]) -> Vec<Arrow<'a>> {
        let arrows =
            Vec::from_iter(self.view.messages.iter().filter_map(|it| self.route(it, bars)));
        for emphasis in [Emphasis::Unrelated, Emphasis::Minor, Emphasis::Major] {
            for arrow in arrows.iter().filter(|it| it.message.emphasis == emphasis) {
                self.arrow(arrow, is_aside(arrow, &arrows));
            }
        }
        arrows
    }

    fn route(&self, message: &'a Message, bars: &[BarDraft]) -> Option<Arrow<'a>> {
        let end = message.end_time().unwrap_or(self.view.now);
        let point =
            |at, peer| Some(Point { x: self.chart.x(self.view.scale.share(at)), y: self.y(peer)? });
        let (mut from, mut to) = (point(message.sent, message.from)?, point(end, message.to)?);

        // an arrow leaves and meets a bar at its edge
        let half_bar = (to.y - from.y).signum() * self.theme.button_height / 2;
        let is_on_bar = |at: Point| {
            bars.iter().any(|it| it.element.rect.expand(self.theme.stroke).contains(at))
        };
        from.y += if is_on_bar(from) { half_bar } else { 0 };
        match message.end {
            End::Lost { why: Loss::Cut, .. }
                if let Some(y) = self.tear_between(message.from, message.to, end) =>
            {
                to.y = y
            }
            End::Lost { .. } | End::Held => to.y -= 2 * half_bar,
            End::Arrived { .. } | End::Flying { .. } if is_on_bar(to) => to.y -= half_bar,
            End::Arrived { .. } | End::Flying { .. } => {}
        }

        let clip = |point: Point| {
            let x = point.x.clamp(self.chart.plot.left, self.chart.plot.right);
            let progress =
                (f64::from(x) - f64::from(from.x)) / (f64::from(to.x) - f64::from(from.x));
            if x == point.x { point } else { PointF::from(from).lerp(to.into(), progress).round() }
        };
        let is_grey = message.emphasis == Emphasis::Unrelated
            || matches!(message.class(), Class::PreVote | Class::PreVoteAnswer);
        let hue = match self.view.term(message) {
            _ if message.request.is_some() => Hue::You,
            _ if message.emphasis == Emphasis::Major
                && self.view.gist(message) == Some(Gist::Phrase(Phrase::No)) =>
            {
                Hue::Alarm
            }
            Some(term) if !is_grey => Hue::Term(term),
            Some(_) | None => Hue::Grey,
        };
        Some(Arrow { message, from: clip(from), to: clip(to), hue })
    }

    fn arrow(&mut self, &Arrow { message, from, to, hue }: &Arrow, is_aside: bool) {
        let (theme, nth) = (self.theme, message.packet as usize);
        let route = CubicBezier::straight(from, to);
        let is_major = message.emphasis == Emphasis::Major;
        let is_whole = to.x < self.chart.plot.right;
        let is_thin = self.is_crowded() || is_aside;
        let strong = if is_thin { Style::Thin } else { Style::Line };
        let style = if is_major { strong } else { Style::Faint };
        let (shape, style) = match message.end {
            End::Flying { .. } | End::Held => (Shape::Curve(route), Style::Link),
            End::Arrived { .. } if is_whole => (Shape::Arrow(route), style),
            End::Arrived { .. } | End::Lost { .. } => (Shape::Curve(route), style),
        };
        let style = if self.view.chosen.as_ref() == Some(message) { Style::Heavy } else { style };
        let line = Element::new(arrow_id(message), Rect::default(), shape, style);
        self.chart.scene.add(line.hue(hue).classes("arrow").control(Control::Pointer));

        if message.emphasis > Emphasis::Unrelated {
            self.chart.avoid(from, to, if is_major { STRONG_LINE } else { FAINT_LINE });
        }
        let dot = |name, size| {
            Element::new(
                id(Layer::Ways, name, nth),
                Rect::square(from, size),
                Shape::Round,
                Style::Solid,
            )
            .hue(hue)
        };
        if is_major && !is_thin && is_whole && matches!(message.end, End::Arrived { .. }) {
            let tip = PointF::from(to);
            let base = tip.towards(from.into(), theme.padding.into());
            let corners = [-theme.gap, theme.gap].map(|half| base.beside(tip, half.into()));
            let head = Polyline(vec![corners[0], tip, corners[1]]).path() + "Z";
            self.chart.scene.add(
                Element::path(id(Layer::Ways, "head", nth), head, Style::Solid)
                    .hue(hue)
                    .classes("arrowhead"),
            );
        }
        match message.end {
            End::Flying { due } if is_whole && message.emphasis > Emphasis::Unrelated => {
                let flight =
                    Flight { way: MotionPath::Polyline(vec![from, to]), sent: message.sent, due };
                let size = if is_major { theme.margin } else { theme.radius };
                let packet = dot("packet", size).flying(flight, self.view.lab.timeline().now());
                if is_major && !self.view.lab.playback.playing {
                    let tail = CubicBezier::straight(from, packet.rect.center());
                    self.chart
                        .scene
                        .add(Element::curve(id(Layer::Ways, "tail", nth), tail, strong).hue(hue));
                }
                self.chart.scene.add(packet);
            }
            End::Lost { .. } if is_whole => self.cross(message, to, hue),
            End::Flying { .. } | End::Lost { .. } | End::Arrived { .. } | End::Held => {}
        }
    }

    /// The messages of one round are lost at almost the same place, so their crosses stand in a row.
    fn cross(&mut self, message: &Message, at: Point, hue: Hue) {
        let (size, shape, style, hue) = if message.request.is_some() {
            (self.theme.line_height + self.theme.gap, Shape::Lost, Style::Outlined, Hue::Alarm)
        } else {
            (self.theme.radius, Shape::Cross, Style::Thin, hue)
        };
        let shifts = (0..MAX_CROSS_SHIFT * size).flat_map(|shift| [shift, -shift]);
        let mut places = shifts.map(|shift| Rect::square(Point { x: at.x + shift, ..at }, size));
        if message.emphasis == Emphasis::Unrelated {
            self.chart.scene.add(
                Element::new(
                    id(Layer::Ways, "lost", message.packet as usize),
                    Rect::square(at, size),
                    shape,
                    style,
                )
                .hue(hue),
            );
        } else if let Some(rect) =
            places.find(|it| self.chart.is_free(it.expand(self.theme.stroke)))
        {
            self.chart.occupy(
                Element::new(
                    id(Layer::Losses, "lost", message.packet as usize),
                    rect,
                    shape,
                    style,
                )
                .hue(hue),
            );
        }
    }

    pub(super) fn arrow_labels(&mut self, all: &[Arrow]) {
        let is_roomy = !self.chart.is_narrow() && self.view.scale.folds.is_empty();
        let theme = if is_roomy {
            self.theme.with_type_size(LABEL_TYPE_SIZE)
        } else if self.chart.is_narrow() {
            self.theme
        } else {
            self.theme.heading()
        };
        let diameter = theme.chip_height;

        let mut next_number = 1;
        for Round { gist, mut arrows } in self.rounds(all) {
            let Arrow { message, hue, .. } = *arrows[0];
            if self.is_crowded() && message.kind != PacketKind::Request {
                continue;
            }
            let senders = BTreeSet::from_iter(arrows.iter().map(|it| it.message.from));
            if arrows.iter().any(|it| !is_aside(it, all)) {
                arrows.retain(|it| !is_aside(it, all));
            }
            let wordings = wordings::of_message(
                self.words,
                self.view,
                message,
                gist,
                &Vec::from_iter(senders),
            );

            let is_own = message.request.is_some() || !self.view.episode.is_about_requests();
            let is_numbered = gist.is_some() && is_own && next_number <= MAX_NUMBER;
            let mut points = self.points_on(&arrows);
            points.retain(|it| !is_numbered || self.chart.is_free(Rect::square(*it, diameter)));
            let distance = if is_numbered { diameter / 2 + theme.padding } else { theme.margin };
            // a round trip is a V, whose labels stand best outside of it
            let sides = if message.class().is_answer() || gist.is_none() {
                [Anchor::Start, Anchor::End]
            } else {
                [Anchor::End, Anchor::Start]
            };
            let spots = sides.map(|anchor| self.beside(&points, distance, anchor)).concat();
            let nth = message.packet as usize;
            let spot =
                self.chart.label(id(Layer::Elements, "gist", nth), theme, &wordings, hue, &spots);

            // a number without its words would be a riddle
            if is_numbered && let Some(spot) = spot {
                let rect = Rect::square(points[spot / 2 % points.len()], diameter);
                let disc = self.theme.tile(
                    id(Layer::Badges, "number", nth),
                    &[Text::literal(next_number).bold()],
                    Style::Solid,
                    rect,
                );
                self.chart.occupy(disc.shape(Shape::Round).hue(hue).classes("lane-number"));
                next_number += 1;
            }
        }
    }

    /// Says why a request's faint arrows are faint.
    pub(super) fn minor_labels(&mut self, arrows: &[Arrow]) {
        if self.is_crowded() {
            return;
        }

        let words = self.words;
        let faint = |kinds: &[PacketKind]| {
            let is_one = |it: &Message| {
                it.request.is_some()
                    && it.emphasis == Emphasis::Minor
                    && kinds.contains(&it.kind)
                    && matches!(it.end, End::Arrived { .. })
            };
            self.points_on(&Vec::from_iter(arrows.iter().filter(|it| is_one(it.message))))
        };
        let connecting = faint(&[PacketKind::Connect, PacketKind::Connected]);
        let mut late =
            faint(&[MessageType::HeartbeatResp, MessageType::AppResp].map(PacketKind::Raft));

        // near a strong arrow, the words would seem to be about that one
        let strong = self.points_on(&Vec::from_iter(
            arrows.iter().filter(|it| it.message.emphasis == Emphasis::Major),
        ));
        late.retain(|point| {
            strong.iter().all(|it| it.y != point.y || it.x + self.theme.margin < point.x)
        });
        late.sort_by_key(|it| {
            it.y.abs_diff(self.lane_ys[self.lane_ys.len() - 1] - self.theme.px(LATE_LABEL_HEIGHT))
        });

        for (name, text, points, anchor) in [
            ("connects", words.lanes.connects, connecting, Anchor::End),
            ("late", words.lanes.too_late, late, Anchor::Start),
        ] {
            let spots = self.beside(&points, self.theme.padding, anchor);
            self.chart.label(
                id(Layer::Elements, name, 0),
                self.theme,
                &[Text::note(text)],
                Hue::Grey,
                &spots,
            );
        }
    }

    /// Returns true if several requests share the picture, and each has too little room for labels.
    fn is_crowded(&self) -> bool {
        let count = self.view.requests.iter().filter(|it| it.is_followed).count()
            + self.view.scale.folds.len() / 2;
        count > 2 && self.chart.plot.width() < count as i32 * self.theme.px(MIN_EVENT_WIDTH)
    }

    /// Returns two spots for each point. The farther one is clear of a flat arrow, or of a fan.
    fn beside(&self, points: &[Point], distance: i32, anchor: Anchor) -> Vec<Spot> {
        let direction = if anchor == Anchor::End { -1 } else { 1 };
        let distances = [distance, distance + self.theme.chip_height];
        points
            .iter()
            .flat_map(|it| {
                distances.map(|distance| Spot::new(it.x + direction * distance, it.y, anchor))
            })
            .collect()
    }

    fn rounds<'b>(&self, arrows: &'b [Arrow]) -> Vec<Round<'b>> {
        let hub = |it: &Message| if it.class().is_answer() { it.to } else { it.from };
        let mut rounds: Vec<Round> = Vec::new();
        for arrow in arrows.iter().filter(|it| it.message.emphasis == Emphasis::Major) {
            let (message, gist) = (arrow.message, self.view.gist(arrow.message));
            let is_same = |round: &&mut Round| {
                let first = round.arrows[0].message;
                (round.gist, first.kind, first.request, hub(first))
                    == (gist, message.kind, message.request, hub(message))
                    && message.sent.since(first.sent).us()
                        <= ROUND_HOPS * self.view.episode.hop.us()
            };
            match rounds.iter_mut().find(is_same) {
                Some(round) => round.arrows.push(arrow),
                None => rounds.push(Round { gist, arrows: vec![arrow] }),
            }
        }
        rounds
    }

    /// Returns the points of some arrows that lie well between two lanes, in the widest gap first.
    fn points_on(&self, arrows: &[&Arrow]) -> Vec<Point> {
        let mut gaps = Vec::from_iter(self.lane_ys.windows(2));
        gaps.sort_by_key(|gap| (gap[0] - gap[1], -gap[0]));
        let mut points = Vec::new();
        for y in gaps
            .iter()
            .flat_map(|gap| LABEL_HEIGHTS.map(|part| gap[0] + (gap[1] - gap[0]) * part / 100))
        {
            let crossing = arrows
                .iter()
                .filter(|it| (it.from.y.min(it.to.y)..it.from.y.max(it.to.y)).contains(&y));
            points.extend(crossing.map(|Arrow { from, to, .. }| Point {
                x: from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y),
                y,
            }));
        }
        points
    }
}
