//! The cable from a program to etcd, and the message on it. It hangs straight down from its card,
//! and then bends to the revision that it's about.

use super::{Canvas, card::Socket, id, program_name};
use account::answer::Answer;
use engine::base::{Bytes, NOWHERE};
use figures::{
    scene::{
        Anchor, CubicBezier, Element, Flight, Hue, Layer, MotionPath, Point, Rect, Shape, Style,
        Text, Tone,
    },
    widgets::store::StoreFrames,
};
use model::present::pictures::programs::{
    ProgramView, Stream,
    traffic::{Traffic, TrafficKind},
};

/// A flight follows its curve in this many straight pieces.
const PIECES: u32 = 8;

struct Route {
    socket: Point,
    /// The lower end of the straight part, where the curve begins.
    curve: CubicBezier,
    /// From the curve's end, it goes straight down to this point.
    end: Point,
}

/// What a cable carries.
struct Load<'a> {
    key: Option<&'a Bytes>,
    revision: i64,
    wordings: Vec<Text>,
    is_upward: bool,
    hue: Hue,
}

impl<'a> Canvas<'a> {
    pub(super) fn cables(&mut self, sockets: &[Socket<'a>], store: Option<&StoreFrames>) {
        let mut ends: Vec<Point> = Vec::new();
        let mut taken: Vec<Rect> = Vec::new();
        for socket in sockets {
            let load = self.load(socket);
            let column = load.as_ref().zip(store).and_then(|(load, it)| self.column_of(load, it));
            let end = column.map(|column| {
                let point = Point { x: column.center_x(), y: self.layout.store.top };
                // two arrows to one key stand side by side
                let earlier = ends.iter().filter(|it| **it == point).count() as i32;
                ends.push(point);
                Point { x: point.x + earlier * 2 * self.theme.margin, ..point }
            });
            let route = self.route(socket.column.center_bottom(), end);

            self.line(socket.program, &route, load.as_ref());
            if let Some(load) = load {
                self.pill(socket, &route, load, &mut taken);
            } else if socket.program.is_cut_off {
                self.cut_mark(socket);
            }
        }
    }

    /// Returns the column of the change that a cable is about, or else of its key's newest one.
    fn column_of(&self, load: &Load, frames: &StoreFrames) -> Option<Rect> {
        let keys = self.view.etcd.store.as_ref()?.keys.as_ref().ok()?;
        let changes = &keys.histories.iter().find(|it| Some(&it.key) == load.key)?.changes;
        let exact = changes.iter().find(|(piece, _)| piece.to == load.revision);
        Some(frames.scale.piece(exact.or(changes.last())?.0, frames.body))
    }

    fn load(&self, Socket { program, is_yours, .. }: &Socket<'a>) -> Option<Load<'a>> {
        let text = &self.words.programs;
        if program.is_cut_off {
            return None;
        }
        if let Some(traffic) = program.news()
            && (Some(traffic.at) > self.section_start || traffic.open_request().is_some())
        {
            let has_failed = traffic.kind == TrafficKind::Compacted
                || matches!(traffic.answer(), Some(Answer::Failed { .. } | Answer::Failure { .. }));
            let hue = if has_failed || program.is_wrong() && traffic.is_put() {
                Hue::Alarm
            } else if *is_yours {
                Hue::You
            } else {
                Hue::Ink
            };
            return Some(Load {
                key: traffic.key.as_ref(),
                revision: traffic.revision,
                wordings: self.message(traffic, program.belief.is_some()),
                is_upward: is_upward(traffic),
                hue,
            });
        }

        let (key, word, is_upward) = match program.stream.as_ref().filter(|_| !program.is_paused)? {
            Stream::Watch(key, _) => (Some(key), text.watch, true),
            Stream::KeepAlive => {
                (program.belief.as_ref().and_then(|it| it.own_key.as_ref()), text.keep_alive, false)
            }
        };
        // a watch of a prefix has no one key, unless a program waits for that one
        let key = key.filter(|_| program.belief.as_ref().is_some_and(|it| it.stored.is_none()));
        let keys = &self.view.etcd.keys;
        let key = key.filter(|key| keys.iter().any(|it| it.key == **key && it.value.is_some()));
        let member = program.member.filter(|_| !self.view.etcd.health.is_well());
        let named = member.map(|member| Text::words(word) + Text::literal(format!("· {member}")));
        let start = match program.stream {
            Some(Stream::Watch(_, Some(start)))
                if program.belief.as_ref().is_none_or(|it| it.own_key.is_none()) =>
            {
                Some(Text::words(self.painter.words.store.watch_from(start)))
            }
            Some(Stream::Watch(..) | Stream::KeepAlive) | None => None,
        };
        let wordings = named.into_iter().chain(start).chain([Text::words(word)]).collect();
        Some(Load { key, revision: 0, wordings, is_upward, hue: Hue::Grey })
    }

    fn route(&self, socket: Point, end: Option<Point>) -> Route {
        let (layout, theme) = (self.layout, self.theme);
        let end = end.unwrap_or(Point { y: layout.store.top, ..socket });
        let bend = layout.band.map_or(self.rest().bottom, |band| band.bottom);
        // an arrow's head needs a straight piece
        let straight = end.y - theme.padding;
        let curve =
            CubicBezier::vertical(Point { y: bend, ..socket }, Point { y: straight, ..end });
        Route { socket, curve, end }
    }

    /// Returns the strip in which messages rest.
    fn rest(&self) -> Rect {
        let (way, height) = (self.layout.way, self.theme.chip_height);
        let share = if self.layout.band.is_some() { 2 } else { 3 };
        let top = way.top + ((way.height() - height) / share).max(self.theme.padding);
        Rect { top, bottom: top + height, ..way }
    }

    fn line(&mut self, program: &ProgramView, route: &Route, load: Option<&Load>) {
        let name = program_name(program.id);
        let (hue, style) = match load.map(|load| load.hue) {
            None if program.is_cut_off => (Hue::Alarm, Style::Broken),
            None => (Hue::Grey, Style::Faint),
            Some(Hue::Grey) => (Hue::Grey, Style::Thin),
            Some(hue) => (hue, Style::Line),
        };
        let up = CubicBezier::straight(route.curve.from, route.socket);
        let down = CubicBezier::straight(route.curve.to, route.end);
        let parts = match load.map(|load| load.is_upward) {
            Some(true) => [Shape::Arrow(up), Shape::Curve(route.curve), Shape::Curve(down)],
            Some(false) => [Shape::Curve(up), Shape::Curve(route.curve), Shape::Arrow(down)],
            None => [Shape::Curve(up), Shape::Curve(route.curve), Shape::Curve(down)],
        };
        let path = parts.map(|shape| shape.outline(0.0, 0.0)).concat();
        self.scene
            .add(Element::path(id(Layer::Lines, format!("{name} cable")), path, style).hue(hue));
    }

    fn cut_mark(&mut self, Socket { program, column, .. }: &Socket) {
        let name = format!("{} cut", program_name(program.id));
        let rest = self.rest().with_x_of(*column);
        let rect = Rect::square(rest.center(), self.theme.line_height);
        let mark = Element::new(id(Layer::Badges, &name), rect, Shape::Lost, Style::Outlined);
        self.scene.add(mark.hue(Hue::Alarm));

        let word = Text::words(self.words.programs.cut_off).tone(Tone::Alarm);
        let beside = Rect { left: rect.right + self.theme.gap, ..rest };
        self.label(self.theme, name, [word], beside, Anchor::Start);
    }

    /// Draws a message on its way, or where it rests: a request at its key, and anything else below the card.
    fn pill(&mut self, socket: &Socket, route: &Route, load: Load, taken: &mut Vec<Rect>) {
        let (theme, program) = (self.theme, socket.program);
        let member =
            program.news().map(|it| it.member).filter(|_| !self.view.etcd.health.is_well());
        let member = member.filter(|it| *it != NOWHERE);
        let named = member
            .zip(load.wordings.first())
            .map(|(member, first)| first.clone() + Text::literal(format!("· {member}")));
        let wordings = named.into_iter().chain(load.wordings).map(Text::bold);
        let text = theme.fit(wordings, socket.column.width() - 2 * theme.padding);
        if text.is_empty() {
            return;
        }

        let is_open = program.news().is_some_and(|it| it.open_request().is_some());
        let (style, text) = if load.hue == Hue::Grey {
            (Style::Plain, text.emphasis(Tone::Muted))
        } else if is_open {
            (Style::Outlined, text.tone(Tone::Hue))
        } else {
            (Style::Solid, text)
        };
        let kind = if program.news().is_some() { "message" } else { "stream" };
        let name = format!("{} {kind}", program_name(program.id));
        let mut pill = self.painter.pill(id(Layer::Losses, name), text, style).hue(load.hue);

        let high = Point { y: self.rest().center_y(), ..route.socket };
        let mut way = vec![high];
        way.extend((1..=PIECES).map(|it| route.curve.point(f64::from(it) / f64::from(PIECES))));
        let (place, stage) = (pill.rect, Rect::from_size(self.scene.width, self.scene.height));
        let low = Point { y: route.curve.to.y - theme.chip_height / 2, ..route.curve.to };
        let is_free = |it: Point| {
            it.y > high.y + theme.chip_height
                && taken.iter().all(|other| !other.intersects(place.translate(it)))
        };
        let low = if is_free(low) { low } else { high };
        way.retain(|point| point.y <= low.y);
        way.push(low);

        pill.rect = place.translate(if is_open { low } else { high }).clamp_x(stage);
        taken.push(pill.rect);
        if let Some(transit) = &program.transit {
            if transit.is_to_client {
                way.reverse();
            } else {
                way.insert(0, route.socket);
            }
            let flight =
                Flight { way: MotionPath::Polyline(way), sent: transit.sent, due: transit.due };
            pill = pill.flying(flight, self.now);
        }
        self.scene.add(pill);
    }
}

/// A write points at its key. What a read or a watch brings comes from there.
fn is_upward(traffic: &Traffic) -> bool {
    !matches!(traffic.kind, TrafficKind::Request { .. })
        || matches!(traffic.answer(), Some(Answer::Found { .. }))
}
