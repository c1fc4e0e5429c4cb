//! The messages as arrows, with one label and one number for each round of them.

use super::{
    LanesBuilder,
    bars::BarDraft,
    chart::{FAINT_LINE, STRONG_LINE, Spot, id},
    wordings,
};
use crate::{
    read::{
        intent::Phrase,
        lanes::message::{Emphasis, End, Gist, Message},
    },
    scene::{
        Anchor, Control, CubicBezier, Element, Em, Flight, Hue, Id, Layer, Point, PointF, Polyline,
        Rect, Shape, Style, Text,
    },
};
use account::cluster::message::Class;
use engine::{
    base::{SmallSet, stable_sort::Order},
    etcd::raft::MessageType,
    sim::{Loss, PacketId, PacketKind},
};

/// The room in which a request or an election can have its labels.
const MIN_EVENT_WIDTH: Em = Em(18.0);
/// Like messages that are sent within this many hops are one round.
const ROUND_HOPS: u64 = 3;

/// Near the last lane, the words on late answers would seem to be about its member.
const LATE_LABEL_HEIGHT: Em = Em(6.0);
/// More numbers than these wouldn't help to read the picture.
const MAX_NUMBER: usize = 9;
/// The places of a label between two lanes, in hundredths of their distance. The best comes first.
const LABEL_HEIGHTS: [i32; 5] = [50, 42, 58, 33, 67];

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

pub fn arrow_id(packet: PacketId) -> Id {
    id(Layer::Ways, "arrow", packet as usize)
}

impl<'a> LanesBuilder<'a> {
    pub(super) fn arrows(&mut self, bars: &[BarDraft]) -> Vec<Arrow<'a>> {
        let arrows =
            Vec::from_iter(self.view.messages.iter().filter_map(|it| self.route(it, bars)));
        for emphasis in [Emphasis::Unrelated, Emphasis::Minor, Emphasis::Major] {
            for arrow in arrows.iter().filter(|it| it.message.emphasis == emphasis) {
                self.arrow(arrow);
            }
        }
        arrows
    }

    fn route(&self, message: &'a Message, bars: &[BarDraft]) -> Option<Arrow<'a>> {
        let end = message.end_time().unwrap_or(self.view.now);
        let point = |at, peer| Some(Point { x: self.axis().x(at), y: self.y(peer)? });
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
                to = Point { x: self.place_on_tear(message, from.x).unwrap_or(to.x), y }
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

    /// No time is recorded for a message's passing the tear. So those of a request fan out there, and
    /// can be counted.
    fn place_on_tear(&self, message: &Message, start_x: i32) -> Option<i32> {
        let mut lost = self.view.messages.iter().filter(|it| {
            it.cause == message.cause && it.request.is_some() && matches!(it.end, End::Lost { .. })
        });
        Some(
            start_x
                + self.theme.stroke
                + self.theme.button_height * lost.position(|it| it == message)? as i32,
        )
    }

    fn arrow(&mut self, &Arrow { message, from, to, hue }: &Arrow) {
        let (theme, nth) = (self.theme, message.packet as usize);
        let route = CubicBezier::straight(from, to);
        let is_major = message.emphasis == Emphasis::Major;
        let is_whole = to.x < self.chart.plot.right;
        let is_thin = self.is_crowded();
        let strong = if is_thin { Style::Thin } else { Style::Line };
        let style = if is_major { strong } else { Style::Faint };
        let (shape, style) = match message.end {
            End::Flying { .. } | End::Held => (Shape::Curve(route), Style::Link),
            End::Arrived { .. } if is_whole => (Shape::Arrow(route), style),
            End::Arrived { .. } | End::Lost { .. } => (Shape::Curve(route), style),
        };
        let style = if self.view.chosen.as_ref() == Some(message) { Style::Heavy } else { style };
        let line = Element::new(arrow_id(message.packet), Rect::default(), shape, style);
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
            self.chart.scene.add(dot("start", theme.radius));
        }
        match message.end {
            End::Flying { due } if is_whole && message.emphasis > Emphasis::Unrelated => {
                let flight = Flight { way: vec![from, to], sent: message.sent, due };
                let size = if is_major { theme.margin } else { theme.radius };
                let packet = dot("packet", size).flying(flight, self.view.run.timeline.now());
                if is_major && !self.view.run.is_playing {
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

    fn cross(&mut self, message: &Message, at: Point, hue: Hue) {
        let (size, shape, style, hue) = if message.request.is_some() {
            (self.theme.line_height + self.theme.gap, Shape::Lost, Style::Outlined, Hue::Alarm)
        } else {
            (self.theme.radius, Shape::Cross, Style::Thin, hue)
        };
        let cross = Element::new(
            id(Layer::Losses, "lost", message.packet as usize),
            Rect::square(at, size),
            shape,
            style,
        )
        .hue(hue);
        if message.emphasis == Emphasis::Unrelated {
            self.chart.scene.add(cross)
        } else {
            self.chart.occupy(cross)
        }
    }

    pub(super) fn arrow_labels(&mut self, all: &[Arrow]) {
        let mut next_number = 1;
        for Round { gist, arrows } in self.rounds(all) {
            let first = arrows[0].message;
            // in the picture of a fault, a whole round trip is one step, which its answer tells
            let answers = |it: &Arrow| {
                it.message.emphasis == Emphasis::Major
                    && it.message.to == first.from
                    && it.message.request == first.request
                    && it.message.sent > first.sent
                    && matches!(
                        (first.class(), it.message.class(), first.request),
                        (Class::Vote, Class::VoteAnswer, _)
                            | (Class::Append, Class::AppendAnswer, Some(_))
                    )
            };
            let is_answered = !self.view.episode.is_about_requests() && all.iter().any(answers);
            if is_answered || self.is_crowded() && first.kind != PacketKind::Request {
                continue;
            }

            let is_own = first.request.is_some() || !self.view.episode.is_about_requests();
            let number =
                (gist.is_some() && is_own && next_number <= MAX_NUMBER).then_some(next_number);
            // answers from both sides of a member each have a label, so that they can be counted
            let (down, up): (Vec<_>, Vec<_>) = arrows.iter().partition(|it| it.from.y < it.to.y);
            let is_answer = first.class().is_answer();
            let is_written = if up.is_empty() || down.is_empty() || self.chart.is_narrow() {
                self.round_label(&arrows, gist, number)
            } else if is_answer {
                self.round_label(&down, gist, number) | self.round_label(&up, gist, number)
            } else {
                let is_written = self.round_label(&down, gist, number);
                // the same question on the other side only repeats its number
                if is_written
                    && let Some((number, point)) = number.zip(self.points_on(&up).first().copied())
                {
                    self.number(up[0], point, number);
                }
                is_written
            };
            next_number += usize::from(is_written && number.is_some());
        }
    }

    /// Returns false if there's no room. A number without its words would be a riddle.
    fn round_label(
        &mut self,
        arrows: &[&Arrow],
        gist: Option<Gist>,
        number: Option<usize>,
    ) -> bool {
        let theme = if self.chart.is_narrow() { self.theme } else { self.theme.heading() };
        let Arrow { message, hue, from, to } = *arrows[0];
        let senders = SmallSet::from_iter(arrows.iter().map(|it| it.message.from)).len();
        let wordings = wordings::of_message(self.words, self.view, message, gist, senders);

        let disc_at = |point| Rect::square(point, theme.chip_height);
        let mut points = self.points_on(arrows);
        points.retain(|it| number.is_none() || self.chart.space.is_free(disc_at(*it)));
        // a round trip is a V, whose labels stand best outside of it
        let is_right = message.class().is_answer()
            || number.is_none()
            || message.request.is_none() && to.y < from.y;
        for level in points.chunk_by_mut(|one, other| one.y == other.y) {
            level.order_by_key(|it| if is_right { -it.x } else { it.x });
        }
        let sides =
            if is_right { [Anchor::Start, Anchor::End] } else { [Anchor::End, Anchor::Start] };
        let distance = if number.is_some() {
            theme.chip_height / 2 + theme.padding
        } else {
            theme.line_height
        };
        // the farther spot is clear of a fan
        let both = |point: &Point, anchor| {
            [distance, distance + theme.padding].map(|it| beside(*point, it, anchor))
        };
        let spots = Vec::from_iter(
            sides.into_iter().flat_map(|anchor| points.iter().flat_map(move |it| both(it, anchor))),
        );

        let nth = message.packet as usize;
        let Some(spot) =
            self.chart.label(id(Layer::Elements, "gist", nth), theme, &wordings, hue, &spots)
        else {
            return false;
        };
        if let Some(number) = number {
            self.number(arrows[0], points[spot / 2 % points.len()], number);
        }
        true
    }

    fn number(&mut self, arrow: &Arrow, at: Point, number: usize) {
        let (id, rect) = (
            id(Layer::Badges, "number", arrow.message.packet as usize),
            Rect::square(at, self.theme.chip_height),
        );
        if self.chart.space.is_free(rect) {
            let disc = self.theme.tile(id, &[Text::literal(number).bold()], Style::Solid, rect);
            self.chart.occupy(disc.shape(Shape::Round).hue(arrow.hue).classes("lane-number"));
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
        late.order_by_key(|it| {
            it.y.abs_diff(self.lane_ys[self.lane_ys.len() - 1] - self.theme.px(LATE_LABEL_HEIGHT))
        });

        for (name, text, points, anchor) in [
            ("connects", words.lanes.connects, connecting, Anchor::End),
            ("late", words.lanes.too_late, late, Anchor::Start),
        ] {
            let spots =
                Vec::from_iter(points.iter().map(|it| beside(*it, self.theme.margin, anchor)));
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
        gaps.order_by_key(|gap| (gap[0] - gap[1], -gap[0]));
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

fn beside(point: Point, distance: i32, anchor: Anchor) -> Spot {
    Spot::new(point.x + if anchor == Anchor::End { -distance } else { distance }, point.y, anchor)
}
