//! The leases' close-up: the time that each has left, as a line that falls, and that a keepalive or a
//! new leader lifts.

mod heap;

use super::{CloseUp, CloseUpBuilder, PartSource};
use crate::{
    options::Choice,
    read::{
        closeup::lease_chart::{LeaseChart, LeaseLine, MAX_TTL_RATIO, Sample, Stretch, seconds},
        entry::{label, short_names::ShortNames},
    },
    scene::{
        Anchor, CubicBezier, Element, Em, Hue, Inner, Layer, Point, PointF, Polyline, Rect, Shape,
        Style, Text, Theme, Tone,
    },
    text::{Words, measure::count},
    widgets::blue_if,
};
use engine::{
    base::Time,
    etcd::{
        lease::{Lease, LeaseId, Lessor},
        server::EtcdServer,
    },
    lab::lesson::CloseUpLayer,
};

/// The room for the words at a lease's end.
const REVOKED_WIDTH: Em = Em(7.0);
const HEIGHT: Em = Em(30.0);
const NAMES_WIDTH: Em = Em(14.0);
const MAX_LANES: usize = 3;

const TICK_WIDTH: Em = Em(7.5);

/// Says how long a lease has left by its member's clock. Only the leader knows it.
pub fn time_left(words: Words, lease: &Lease, clock: Time) -> Option<String> {
    Some(duration(words, lease.expiry?.since(clock)))
}

fn duration(words: Words, left: Time) -> String {
    match left.us().div_ceil(100_000) {
        0 => words.inside.expired.into(),
        tenths @ ..1000 => words.closeup.seconds(&format!("{}.{}", tenths / 10, tenths % 10)),
        tenths => words.closeup.seconds(&tenths.div_ceil(10).to_string()),
    }
}

pub(super) fn draw(source: &PartSource, server: &EtcdServer) -> CloseUp {
    let (words, text, lessor) = (source.words, &source.words.closeup, server.lessor());
    let (log, member) = (&source.steps.leases, source.machine.id);
    let chosen = source.choice.at.filter(|id| lessor.lookup(*id).is_some());
    // with nothing of yours to follow, the subject is the next lease to end
    let leases =
        if source.read.section.start.is_some() { lessor.leases() } else { log.newest_of(lessor) };
    // a listed key may be about to get its lease, which is then the next to end
    let listed = source.read.figure.cast.keys.as_ref().map(|keys| {
        leases.iter().find(|lease| keys.iter().any(|key| lease.keys.contains(key.as_bytes())))
    });
    let chosen = chosen.or(listed.flatten().or(leases.first()).map(|it| it.id));
    let room = if listed.is_some() { 1 } else { MAX_LANES - usize::from(source.is_narrow()) };
    let chart = LeaseChart::new(source.timeline, log, member, lessor, chosen, room);
    let names = ShortNames::of_keys(chart.lines.iter().flat_map(|it| &it.keys));
    let mut out = CloseUpBuilder::new(source, &names, HEIGHT);
    let has_heap = source.choice.layer == CloseUpLayer::Heap;
    let mut body = out.stage;
    if has_heap {
        heap::draw(&mut out, server, chosen);
    } else if chart.lines.is_empty() {
        out.paragraph("no leases", text.no_leases_hint, body);
    } else {
        let note =
            if lessor.is_primary() { text.leader_counts.into() } else { text.unknown_here(member) };
        let all = if lessor.len() > chart.lines.len() {
            words.inside.in_all(lessor.len())
        } else {
            String::new()
        };
        let title = Text::words(text.time_left).bold();
        let wordings =
            [title.clone() + Text::note(note) + Text::words(&all), title + Text::words(all)];
        out.add(out.label(
            "title",
            wordings,
            body.take_top(out.theme.button_height),
            Anchor::Start,
        ));
        Plot::draw(&mut out, &chart, chosen, body);
    }
    let layers = [(CloseUpLayer::First, text.time_left), (CloseUpLayer::Heap, text.heap)];
    out.links(if has_heap { CloseUpLayer::Heap } else { CloseUpLayer::First }, &layers);

    let clock = source.machine.clock(source.timeline.now());
    let who = if lessor.is_empty() {
        text.lease_purpose.into()
    } else if lessor.is_primary() || server.leader().is_some() {
        text.leader_knows(after_an_election(source, lessor))
    } else {
        text.no_countdown(member)
    };
    let answer = match lessor.leases().first().map(|first| first.expiry) {
        None => text.no_leases(member),
        Some(Some(end)) if end <= clock => text.expired.into(),
        Some(Some(end)) => text.next_ends(&duration(words, end.since(clock))),
        Some(None) => text.has_leases(lessor.len(), member),
    };
    out.finish(answer, who)
}

fn has_checkpoint(lessor: &Lessor) -> bool {
    lessor.leases().iter().any(|lease| lease.remaining_ttl > 0)
}

/// Says how much time a new leader would give these leases.
fn after_an_election(source: &PartSource, lessor: &Lessor) -> &'static str {
    let text = &source.words.closeup;
    if !source.timeline.world().rules().lease_full_ttl {
        text.from_grant
    } else if has_checkpoint(lessor) {
        text.from_checkpoint
    } else {
        text.from_ttl
    }
}

/// The chart's place. Within a lane, `top` seconds left are at its top.
#[derive(Clone, Copy)]
struct Plot<'a> {
    chart: &'a LeaseChart,
    frame: Rect,
    top: Time,
    now: Time,
    /// Where the line of the present begins.
    top_edge: i32,
    hue: Hue,
}

impl Plot<'_> {
    fn draw(out: &mut CloseUpBuilder, chart: &LeaseChart, chosen: Option<LeaseId>, mut body: Rect) {
        let (theme, is_narrow) = (out.theme, out.source.is_narrow());
        let (counters, axis) =
            (body.take_top(theme.line_height), body.take_bottom(theme.button_height));
        let frame =
            Rect { left: body.left + if is_narrow { 0 } else { theme.px(NAMES_WIDTH) }, ..body }
                .shrink_x(theme.padding);
        let plot = Plot {
            chart,
            frame,
            top: Time(1),
            top_edge: frame.top,
            hue: Hue::Ink,
            now: out.source.timeline.now(),
        };
        plot.counters(out, counters);
        plot.axis(out, axis);

        let count = chart.lines.len();

        for (at, line) in chart.lines.iter().enumerate() {
            let mut lane = body.row(at, count);
            let (title, keys) = if is_narrow {
                let mut head = lane.take_top(theme.button_height + theme.padding);
                (head.take_left(theme.px(NAMES_WIDTH) * 3 / 4), head)
            } else {
                let mut names = lane.take_left(theme.px(NAMES_WIDTH) - theme.padding);
                let keys = names.take_bottom(theme.button_height + theme.padding);
                (names.take_bottom(theme.button_height), keys)
            };
            name(out, line, title, keys);

            // the words above the line need their room
            lane.take_top(theme.button_height + theme.gap);
            // leases of a similar length share one scale, so that they fall alike
            let similar = chart.lines.iter().filter(|it| it.ttl / MAX_TTL_RATIO <= line.ttl);
            let top = similar
                .flat_map(|it| &it.stretches)
                .flat_map(|it| &it.points)
                .map(|it| it.left)
                .fold(seconds(line.ttl), Time::max);
            let hue =
                if line.revoked.is_some() { Hue::Grey } else { blue_if(chosen == Some(line.id)) };
            Plot { frame: lane.with_x_of(frame), top, hue, ..plot }.line(out, line);
        }
    }

    fn x(&self, at: Time) -> i32 {
        let share = at.min(self.chart.end).since(self.chart.start).us() as f64
            / self.chart.end.since(self.chart.start).us() as f64;
        self.frame.left + (f64::from(self.frame.width()) * share) as i32
    }

    fn point(&self, Sample { at, left }: Sample) -> Point {
        let share = left.min(self.top).us() as f64 / self.top.us() as f64;
        Point {
            x: self.x(at),
            y: self.frame.bottom - (f64::from(self.frame.height()) * share) as i32,
        }
    }

    /// Names who has counted, and hatches the times in which no member did.
    fn counters(&self, out: &mut CloseUpBuilder, line: Rect) {
        let (text, counters) = (&out.words.closeup, &self.chart.counters);
        let last_end = counters.last().map_or(Some(self.chart.start), |it| it.to);
        let gaps = counters.windows(2).filter_map(|pair| Some((pair[0].to?, pair[1].from)));
        for (at, (from, to)) in gaps
            .chain(last_end.map(|end| (end, self.now)))
            .enumerate()
            .filter(|(_, (from, to))| from < to)
        {
            let gap =
                Rect { left: self.x(from), right: self.x(to), top: line.center_y(), ..self.frame };
            let element =
                out.shape(Layer::Lines, format!("gap {at}"), gap, Shape::Hatch, Style::Thin);
            out.add(element.hue(Hue::Grey).classes("pale"));
            let point = Point { x: gap.center_x(), y: line.top - out.theme.gap };
            let words = Text::note(text.no_counter);
            self.annotate(out, format!("gap {at}"), words, point, Anchor::Middle);
        }
        for (at, counter) in counters.iter().enumerate().rev() {
            let (words, x, anchor) = match counter.to {
                Some(to) => {
                    (text.counted(counter.member), self.x(to) - out.theme.padding, Anchor::End)
                }
                None => (
                    text.counts(counter.member),
                    self.x(counter.from) + out.theme.padding,
                    Anchor::Start,
                ),
            };
            let point = Point { x, y: line.center_y() + out.theme.gap };
            self.annotate(out, format!("counter {at}"), Text::words(words), point, anchor);
        }
    }

    fn axis(&self, out: &mut CloseUpBuilder, line: Rect) {
        let (theme, x) = (out.theme, self.x(self.now));
        out.add(Element { id: out.id(Layer::Lines, "now"), ..out.rule("now", x, self.frame) });
        let y = line.center_y() + theme.stroke;
        let caption = Text::words(out.words.closeup.now).bold();
        self.annotate(out, "now".into(), caption, Point { x, y }, Anchor::Middle);

        let least = self.chart.end.since(self.chart.start).us()
            / (self.frame.width() / theme.px(TICK_WIDTH)) as u64;
        let magnitude = 10_u64.pow(least.max(seconds(1).us()).ilog10());
        let step = [1, 2, 5]
            .map(|it| it * magnitude)
            .into_iter()
            .find(|it| *it >= least)
            .unwrap_or(10 * magnitude);
        let (past, future) = (
            self.now.since(self.chart.start).us() / step,
            self.chart.end.since(self.now).us() / step,
        );
        for tick in (-(past as i64)..=future as i64).filter(|it| *it != 0) {
            let (text, away) = (&out.words.closeup, tick.unsigned_abs() * step / seconds(1).us());
            let words = Text::note(if tick < 0 { text.ago(away) } else { text.ahead(away) });
            let x = self.x(Time(self.now.us().saturating_add_signed(tick * step as i64)));
            self.annotate(out, format!("tick {tick}"), words, Point { x, y }, Anchor::Middle);
        }
    }

    /// Writes at a point, unless other words are there already.
    fn annotate(
        &self,
        out: &mut CloseUpBuilder,
        name: String,
        text: Text,
        at: Point,
        anchor: Anchor,
    ) {
        let mut label =
            out.theme.label(out.id(Layer::Elements, name), &text, Rect::square(at, 0), anchor);
        label.rect = label.rect.clamp_x(self.frame.expand(out.theme.padding));
        // the line of the present mustn't cross it
        let now_x = self.x(self.now);
        if (self.top_edge..self.frame.bottom).contains(&at.y)
            && (label.rect.left..label.rect.right + out.theme.gap).contains(&now_x)
            && label.rect.width() < now_x - out.theme.line_height
        {
            label.rect = label
                .rect
                .translate(Point { x: now_x - out.theme.padding - label.rect.right, y: 0 });
        }
        let room = label.rect.shrink_x(-out.theme.gap);
        if !out
            .result
            .scene
            .elements
            .iter()
            .any(|it| !it.captions.is_empty() && it.rect.intersects(room))
        {
            out.add(label.hue(self.hue));
        }
    }

    /// Returns the point at which words can end below a falling line, close to its last sample.
    fn below_line(&self, end: Sample, theme: &Theme) -> Point {
        let rise = self.top.us() * theme.line_height as u64 / self.frame.height().max(1) as u64;
        let lowest = self.frame.bottom - theme.line_height / 2;
        Point { x: self.x(end.at.since(Time(rise))), y: self.point(end).y.min(lowest) }
    }

    /// Returns a stretch from the chart's start on.
    fn visible(&self, stretch: &Stretch) -> Vec<Point> {
        let (before, within) =
            stretch.points.split_at(stretch.points.partition_point(|it| it.at < self.chart.start));
        let edge = before.last().zip(within.first()).map(|(last, next)| Sample {
            at: self.chart.start,
            left: last.left.since(self.chart.start.since(last.at)).max(next.left),
        });
        edge.iter().chain(within).map(|it| self.point(*it)).collect()
    }

    fn line(&self, out: &mut CloseUpBuilder, line: &LeaseLine) {
        let (theme, text, id, hue) = (out.theme, &out.words.closeup, line.id, self.hue);
        let name = format!("zero {id}");
        let element =
            out.shape(Layer::Lines, name, self.frame.below(1), Shape::Box(0), Style::Tinted);
        out.add(element.hue(Hue::Grey));
        self.outlook(out, line, hue);

        let above = |point: Point| Point { y: point.y - theme.margin, ..point };
        let (mut previous, mut has_keepalive) = (None, false);
        for (at, stretch) in line.stretches.iter().enumerate() {
            let points = self.visible(stretch);
            let (Some(&first), Some(&last)) = (points.first(), points.last()) else { continue };
            let path = Polyline(points.iter().map(|it| PointF::from(*it)).collect()).path();
            let area = format!("{path}V{}H{}Z", self.frame.bottom, first.x);
            out.add(out.line(format!("area {id} {at}"), Shape::Path(area), Style::Veil).hue(hue));
            out.add(out.line(format!("line {id} {at}"), Shape::Path(path), Style::Line).hue(hue));

            if let Some(from) =
                previous.replace(last).filter(|from| from.y - first.y > self.frame.height() * 3 / 5)
            {
                let (start, to) = (
                    Point { x: from.x + theme.gap, y: from.y - theme.gap },
                    Point { x: first.x - theme.gap, ..first },
                );
                let lift = CubicBezier {
                    from: start,
                    controls: [
                        Point { y: start.y.midpoint(to.y), ..start },
                        Point { x: start.x.midpoint(to.x), ..to },
                    ],
                    to,
                };
                let name = format!("lift {id} {at}");
                out.add(out.line(name, Shape::DottedArrow(lift), Style::Line).hue(hue));
                if let Some(end) = line.stretches[at - 1].points.last() {
                    let time = duration(out.words, end.left);
                    let left = if end.left == Time(0) { time } else { text.left(&time) };
                    let words = Text::words(left).bold().tone(Tone::Hue);
                    let name = format!("before {id} {at}");
                    self.annotate(out, name, words, self.below_line(*end, &theme), Anchor::End);
                }
            }

            if let Some(pair) = points.windows(2).rfind(|pair| pair[1].y < pair[0].y)
                && !std::mem::replace(&mut has_keepalive, true)
            {
                let words =
                    line.renewer.map_or(out.painter.words.store.kept_alive.into(), |client| {
                        text.keeps_alive(client)
                    });
                let point = above(Point { x: pair[1].x - theme.gap, ..pair[1] });
                let name = format!("keepalive {id} {at}");
                self.annotate(out, name, Text::note(words), point, Anchor::End);
            }
            if stretch.points[0].at >= self.chart.start && line.renewer.is_none() {
                let given =
                    Text::words(duration(out.words, stretch.points[0].left)).bold().tone(Tone::Hue);
                let words = if !stretch.is_restart {
                    Text::note(text.granted)
                } else if stretch.points[0].left == Time(0) {
                    given
                } else {
                    Text::note(text.starts_again) + given
                };
                self.annotate(out, format!("start {id} {at}"), words, above(first), Anchor::Start);
            }
        }
    }

    /// Draws where a lease is now, or how it has ended.
    fn outlook(&self, out: &mut CloseUpBuilder, line: &LeaseLine, hue: Hue) {
        let (theme, text, id) = (out.theme, &out.words.closeup, line.id);
        let beside = |point: Point| Point { x: point.x + theme.margin, y: point.y - theme.margin };

        if let Some(at) = line.revoked {
            let end = self.point(Sample { at, left: Time(0) });
            out.add(cross(out, id, end).hue(Hue::Alarm));
            // the line of the present would push the words onto the lease's own line
            let now_x = self.x(self.now);
            let x = if now_x - end.x < theme.px(REVOKED_WIDTH) { now_x } else { end.x };
            let below = beside(Point { x, ..end });
            let words = Text::words(text.revoked).bold().tone(Tone::Alarm);
            let point = Point { y: below.y - theme.line_height, ..below };
            self.annotate(out, format!("revoked {id}"), words, point, Anchor::Start);
            return self.annotate(
                out,
                format!("deleted {id}"),
                Text::note(text.keys_deleted(line.key_count)),
                below,
                Anchor::Start,
            );
        }
        let Some(left) = line.left else { return };

        let here = self.point(Sample { at: self.now, left });
        let (words, hue) = if left == Time(0) {
            (text.time_is_up.into(), Hue::Alarm)
        } else {
            (text.left(&duration(out.words, left)), hue)
        };
        let place = Rect::square(here, theme.dot);
        let element =
            out.shape(Layer::Badges, format!("now {id}"), place, Shape::Round, Style::Solid);
        out.add(element.hue(hue));
        let words = Text::words(words).bold().tone(Tone::Hue);
        let label = theme.enlarged().label(
            out.id(Layer::Elements, format!("left {id}")),
            &words,
            Rect::square(beside(here), 0),
            Anchor::Start,
        );
        let rect = label.rect.clamp_x(self.frame);
        out.result.scene.remove_labels_at(rect);
        out.add(Element { rect, ..label }.hue(hue));

        self.projection(out, line, left, hue);
    }

    /// Continues a line to where it would end without a keepalive.
    fn projection(&self, out: &mut CloseUpBuilder, line: &LeaseLine, left: Time, hue: Hue) {
        let (theme, text, id) = (out.theme, &out.words.closeup, line.id);
        let here = self.point(Sample { at: self.now, left });
        let at = line.ends.min(self.chart.end);
        let beyond = line.ends.since(at).us() as f64 / line.ends.since(self.now).us().max(1) as f64;
        let end = self.point(Sample { at, left: Time((left.us() as f64 * beyond) as u64) });
        let shape = Shape::Curve(CubicBezier::straight(here, end));
        out.add(out.line(format!("outlook {id}"), shape, Style::Broken).hue(hue));
        if at < self.chart.end && left > Time(0) {
            out.add(cross(out, id, end).hue(hue));
            if line.key_count > 0 && line.renewer.is_none() {
                let point = Point { x: end.x + theme.padding, y: end.y - theme.margin };
                let words = Text::note(text.then_deleted(line.key_count));
                self.annotate(out, format!("then {id}"), words, point, Anchor::Start);
            }
        }
    }
}

fn cross(out: &CloseUpBuilder, lease: LeaseId, at: Point) -> Element {
    let rect = Rect::square(at, out.theme.dot);
    out.shape(Layer::Badges, format!("end {lease}"), rect, Shape::Cross, Style::Line)
}

/// Draws a lease's name, its TTL and its keys.
fn name(out: &mut CloseUpBuilder, line: &LeaseLine, title: Rect, keys: Rect) {
    let (theme, words) = (out.theme, out.words);
    let name = Text::words(words.closeup.lease_named(&line.name)).bold();
    let text = theme
        .heading()
        .fit([name.clone() + Text::note(words.inside.ttl(line.ttl)), name], title.width());
    let mut button = Element::new(
        Inner::Lease(line.id).of(out.source.machine.id),
        title.with_height(theme.button_height),
        Shape::Box(theme.radius),
        Style::Clear,
    );
    let id = format!("{:016x}", line.id);
    button.hint.clone_from(&id);
    let button = theme
        .heading()
        .write(button, &text, title, Anchor::Start)
        .aliases([id.clone(), label::lease(line.id)]);
    out.choice(button, id, Choice { at: Some(line.id), ..Choice::default() });

    let mut keys = keys.with_height(theme.button_height);
    if line.key_count == 0 {
        out.note(format!("no keys {}", line.id), words.inside.no_keys, keys, Anchor::Start);
    } else if line.key_count > line.keys.len() {
        let words = count((line.key_count - line.keys.len()) as i64);
        let place = keys.take_right(theme.tile_height);
        out.note(format!("more keys {}", line.id), words, place, Anchor::End);
    }
    for (at, key) in line.keys.iter().enumerate() {
        let cell = keys.column(at, line.keys.len());
        let (sign, style, tone) = if line.revoked.is_some() {
            ("×", Style::Hollow, Tone::Alarm)
        } else {
            ("", Style::Band, Tone::Ink)
        };
        let text = out.fit(
            out.painter.key_wordings(key).map(|it| (Text::literal(sign) + it).tone(tone)),
            cell,
        );
        let cell = cell.align(
            cell.width().min(theme.width(&text) + theme.tile_height),
            cell.height(),
            Anchor::Start,
        );
        let name = format!("key {} {at}", line.id);
        out.add(out.tile(name, &[text], style, cell).aliases([label::key(key)]));
    }
}
