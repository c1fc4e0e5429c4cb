//! A message on its way. One that carries a face is a round parcel, one that asks is filled, one that answers is outlined, and a
//! routine one is a dot. It only travels the longest part of its way on which it covers no label.

use super::Painter;
use crate::{
    read::{Rows, entry::label::Purpose, intent::Intent},
    scene::{
        Control, Element, Em, Flight, Hue, Id, Origin, Point, PointF, Polyline, Rect, Ring, Scene,
        Shape, Style, Text, Tone,
    },
};
use account::cluster::{frame::PacketView, message::Class};
use engine::{base::Time, sim::Peer};

pub const MAX_WORDS_WIDTH: Em = Em(12.5);
/// The diameter of a message that carries a face.
pub const PARCEL: Em = Em(3.2);
/// How far a held message gets, from 0 to 1.
const HELD_AT: f64 = 0.2;
/// Words leave out this part of a link at the end that asks, where those on its other links would cover them.
const CROWDED_END: f64 = 0.24;
/// How much of its way has to be clear of labels for a wording.
const MIN_CLEAR_PERCENT: usize = 30;
const DOT: &str = "M-4.5 0a4.5 4.5 0 0 1 9 0a4.5 4.5 0 0 1 -9 0Z";

pub struct Message<'a> {
    pub id: Id,
    pub packet: &'a PacketView,
    /// The best first. If none fits, it's a dot.
    pub wordings: Vec<Text>,
    pub hue: Hue,
    /// The diameter of a parcel.
    pub diameter: i32,
}

/// The way of a message.
pub struct Route<'a> {
    pub way: Polyline,
    pub course: Course,
    /// The labels that it keeps clear of.
    pub lane: &'a Lane,
    pub bounds: Rect,
    /// Without a time, it stands at its end, and travels there in its beat.
    pub now: Option<Time>,
}

/// How a message lies on its way.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Course {
    /// It goes from one end to the other.
    Whole,
    /// The way is a link between two circles, and the message touches neither.
    BetweenEnds,
    /// Its words hang to the left of the way.
    LeftOfWay,
}

impl<'a> Message<'a> {
    /// Returns a message that says its intent, if it has one.
    pub fn new(
        painter: &Painter,
        rows: &Rows,
        packet: &'a PacketView,
        intent: Option<&Intent>,
    ) -> Message<'a> {
        let mut wordings = intent.map(|intent| painter.intent_wordings(intent)).unwrap_or_default();
        let has_face = wordings.iter().any(Text::is_pictorial);

        // a client says what it wants. Otherwise, the picture's only key goes without saying
        if let (Peer::Client(_), Some(Intent::Request(label))) = (packet.from, intent) {
            if label.purpose == Purpose::Put && has_face {
                wordings.insert(0, Text::literal("put") + wordings[0].clone());
            }
        } else if rows.keys.len() <= 1 && has_face {
            wordings.retain(Text::is_pictorial);
        }

        let hue = if packet.refuses {
            Hue::Alarm
        } else if rows.is_yours(packet) {
            Hue::You
        } else if matches!((packet.from, packet.to), (Peer::Member(_), Peer::Member(_))) {
            packet.term.map_or(Hue::Grey, Hue::Term)
        } else {
            Hue::Ink
        };
        Message {
            id: Ring::Packet(packet.id).shared(),
            packet,
            wordings,
            hue,
            diameter: painter.theme.px(PARCEL),
        }
    }

    /// Returns it on its way, unless labels cover all of that.
    pub fn element(&self, painter: &Painter, route: &Route) -> Option<Element> {
        let (packet, theme) = (self.packet, &painter.theme);
        let mut wordings =
            self.wordings.iter().filter(|text| theme.width(text) <= theme.px(MAX_WORDS_WIDTH));
        let worded = wordings.find_map(|text| self.worded(painter, text, route));
        let (mut element, points) = worded.or_else(|| self.dot(painter, route))?;

        let kind = packet.name.split(' ').next().filter(|name| name.starts_with("Msg"));
        let is_heartbeat = matches!(packet.class, Class::Heartbeat | Class::HeartbeatAnswer);
        let routine =
            if is_heartbeat && element.captions.is_empty() && !packet.reads && !packet.held {
                " routine"
            } else {
                ""
            };
        element.classes = format!("packet {}{routine}", kind.unwrap_or_default());
        element.hint.clone_from(&packet.name);
        element.control = Control::Pointer;

        let flight = Flight { way: points, sent: packet.sent, due: packet.due };
        let size = element.rect;
        let at = |progress| {
            let Point { x, y } = flight.at(progress).round();
            Rect::around(x, y, size.width(), size.height())
        };
        Some(match route.now {
            _ if packet.held => Element { rect: at(HELD_AT), ..element },
            Some(now) => element.flying(flight, now),
            None => Element { rect: at(1.0), ..element }.origin(Origin::Flight(flight)),
        })
    }

    fn dot(&self, painter: &Painter, route: &Route) -> Option<(Element, Vec<Point>)> {
        let dot = dot(painter, self.id.clone()).hue(self.hue);
        let margin = f64::from(painter.theme.gap).min(route.way.length() / 2.0);
        let points = route.lane.clear_part(&waypoints(&route.way, margin, margin), dot.rect, 0)?;
        Some((dot, points))
    }

    /// Returns the message with these words and its waypoints, if they have room to move.
    fn worded(
        &self,
        painter: &Painter,
        text: &Text,
        route: &Route,
    ) -> Option<(Element, Vec<Point>)> {
        let (theme, way, is_answer) = (&painter.theme, &route.way, self.packet.class.is_answer());
        // on a way with corners, it points to where that ends
        let heading = way.end().offset(-way.start().x, -way.start().y);
        let body = Cargo { text: text.clone(), is_answer, heading: heading.round() };
        let body = body.element(painter, self.id.clone(), self.diameter).hue(self.hue);

        let origin = PointF::from(body.rect.center());
        let reach = origin.distance(body.rect.exit(origin, heading));
        let spare = way.length() - 2.0 * reach - Shape::PILL_ARROW;
        let points = match route.course {
            Course::BetweenEnds if spare <= 0.0 => return None,
            Course::BetweenEnds => {
                let near = reach + (spare * CROWDED_END / 2.0).min(theme.line_height.into());
                let far = reach + spare * CROWDED_END;
                let (start, end) = if is_answer { (near, far) } else { (far, near) };
                waypoints(way, start, end + Shape::PILL_ARROW)
            }
            Course::Whole | Course::LeftOfWay => waypoints(way, 0.0, 0.0),
        };

        let aside = if route.course == Course::LeftOfWay {
            (body.rect.height() - body.rect.width()) / 2
        } else {
            0
        };
        let within = |at: Point| {
            body.rect.translate(Point { x: at.x + aside, ..at }).clamp(route.bounds).center()
        };
        let points = Vec::from_iter(points.into_iter().map(within));
        let points = route.lane.clear_part(&points, body.rect, MIN_CLEAR_PERCENT)?;
        Some((body, points))
    }
}

/// What a message says, and where it points.
pub struct Cargo {
    pub text: Text,
    pub is_answer: bool,
    pub heading: Point,
}

impl Cargo {
    /// Returns it around the origin. A face alone is a round parcel of this diameter.
    pub fn element(self, painter: &Painter, id: Id, diameter: i32) -> Element {
        let (theme, Cargo { text, is_answer, heading }) = (&painter.theme, self);
        let (text, height, style) = if text.is_pictorial() {
            let side = diameter.max(theme.button_height);
            (text.with_glyph_size(side * 7 / 10), side, Style::Outlined)
        } else if theme.height(&text) > theme.type_size {
            (text, theme.button_height + theme.padding, Style::Outlined)
        } else {
            (text, theme.button_height, if is_answer { Style::Outlined } else { Style::Solid })
        };

        let text = text.bold().tone(Tone::Hue);
        let padding =
            if text.is_pictorial() { height - theme.height(&text) } else { 2 * theme.dot };
        let rect = Rect::around(0, 0, (theme.width(&text) + padding) / 2 * 2, height / 2 * 2);
        theme.tile(id, &[text], style, rect).shape(Shape::Pill { heading }).classes("packet")
    }
}

/// Returns a routine message around the origin.
pub fn dot(painter: &Painter, id: Id) -> Element {
    let side = painter.theme.dot;
    Element::new(id, Rect::around(0, 0, side, side), Shape::Sign(DOT), Style::Solid)
}

/// A message's path is cut into this many equal pieces, and each is checked for labels.
const PIECES: u32 = 16;

/// The places of a scene's texts.
#[derive(Default)]
pub struct Lane(Vec<Rect>);

impl Lane {
    pub fn new(scene: &Scene) -> Lane {
        Lane(scene.elements.iter().flat_map(Element::text_places).collect())
    }

    /// Returns the longest run of waypoints along which a message of this size is clear, if that's enough of them.
    fn clear_part(&self, points: &[Point], size: Rect, min_percent: usize) -> Option<Vec<Point>> {
        // a label is covered while the message's middle is this near to it
        let (across, down) = (size.width() / 2 + 3, size.height() / 2 + 3);
        let near = |it: &Rect| it.shrink_x(-across).with_height(it.height() + 2 * down + 1);
        let bounds = points.iter().map(|it| Rect::square(*it, 2)).reduce(Rect::union)?;
        let blocked = Vec::from_iter(self.0.iter().map(near).filter(|it| it.intersects(bounds)));
        let is_clear = |from: &Point, to: &Point| {
            !blocked
                .iter()
                .any(|it| it.contains(*from) || it.intersects_segment((*from).into(), (*to).into()))
        };

        let run = points.chunk_by(is_clear).max_by_key(|run| run.len())?;
        let is_enough = run.len() > 1 && 100 * run.len() >= min_percent * points.len();
        is_enough.then(|| straightened(run))
    }
}

/// Returns only the ends of a straight run, because each point is a keyframe.
fn straightened(run: &[Point]) -> Vec<Point> {
    let (first, last) = (run[0], run[run.len() - 1]);
    let is_on_line = |(at, point): (usize, &Point)| {
        let even = PointF::from(first).lerp(last.into(), at as f64 / (run.len() - 1) as f64);
        even.distance((*point).into()) < 1.5
    };
    if run.iter().enumerate().all(is_on_line) { vec![first, last] } else { run.to_vec() }
}

/// Returns evenly spaced points of a way, without so many pixels at its start and at its end.
pub fn waypoints(way: &Polyline, start: f64, end: f64) -> Vec<Point> {
    let step = (way.length() - start - end) / f64::from(PIECES);
    (0..=PIECES).map(|piece| way.after(start + step * f64::from(piece)).round()).collect()
}
