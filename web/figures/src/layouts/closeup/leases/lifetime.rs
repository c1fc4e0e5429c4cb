//! The time that a lease has had left, as each leader has counted it, above the life of its key.
//!
//! ```text
//!  10 s ╲            ╲ the whole TTL again, and 1 s
//!       (n1)╲  ×     (n3)╲
//!     0       ┄┄            ╲
//!  pet ( cat                 × )
//!       0 s      10 s       20 s
//! ```

use super::duration;
use crate::{
    layouts::closeup::CloseUpBuilder,
    read::{
        closeup::{
            lease::ChosenLease,
            lifetime::{Countdown, CountdownEnd, Lifetime, Sample, seconds},
        },
        disks::Disks,
    },
    scene::{
        Anchor, CubicBezier, Em, Hue, Layer, Point, PointF, Polyline, Rect, Scene, Shape, Style,
        Text, Tone,
    },
    widgets::{
        FreeSpace, KeyOverTime, Member, TimeAxis,
        member::{MARK_SIZE, Timer},
    },
};
use account::{
    cluster::frame::{MemberView, Role},
    survey::shown_member,
};
use engine::base::Time;

const MAX_WIDTH: Em = Em(56.0);
const NAMES_WIDTH: Em = Em(6.0);
const NARROW_NAMES_WIDTH: Em = Em(4.2);
const KEY_HEIGHT: Em = Em(3.2);
const CIRCLE: Em = Em(2.2);
const SECOND: Time = Time::from_ms(1000);

/// The room of the countdowns. `top` is the time left at its upper edge.
struct Plot<'a> {
    axis: TimeAxis<'a>,
    frame: Rect,
    top: Time,
    ttl: Time,
}

pub(super) fn draw(out: &mut CloseUpBuilder, lease: &ChosenLease, frame: Rect, disks: &mut Disks) {
    let (theme, source, timeline) = (out.theme, out.source, out.source.timeline);
    let lifetime = Lifetime::read(timeline, source.steps, source.machine.id, lease);
    let mut frame = frame.at_most(theme.px(MAX_WIDTH), frame.height());
    let numbers = frame.take_bottom(theme.button_height);
    let height = if source.is_narrow() { theme.px(CIRCLE) } else { theme.px(KEY_HEIGHT) };
    let line = frame.take_bottom(height);
    frame.take_bottom(theme.margin);
    frame.take_top(theme.button_height);
    let names = frame.take_left(theme.px(if source.is_narrow() {
        NARROW_NAMES_WIDTH
    } else {
        NAMES_WIDTH
    }));
    frame.take_right(height / 2 + theme.padding);

    let axis = TimeAxis {
        scale: &lifetime.scale,
        origin: lifetime.granted,
        left: frame.left,
        right: frame.right,
    };
    let (ttl, points) = (seconds(lease.ttl), lifetime.countdowns.iter().flat_map(|it| &it.points));
    // a new leader's extra second has its room from the start
    let top = points.map(|it| it.left).fold(Time(ttl.us().saturating_add(SECOND.us())), Time::max);
    let plot = Plot { axis, frame, top, ttl };
    plot.scale(out, names);

    disks.clients.update(timeline);
    let store = shown_member(timeline.world()).map(|(_, server)| server.store());
    let steps = source.steps.up_to(timeline.cursor());
    let key = lease.key.as_ref().map(|key| disks.clients.timed_key(store, steps, key));
    match key {
        Some(mut key) => {
            // its earlier lives had other leases
            let last_delete =
                key.changes.iter().rposition(|it| it.value.is_none() && it.at < lifetime.granted);
            key.changes.drain(..last_delete.map_or(0, |at| at + 1));
            key.changes.retain(|it| it.at <= lifetime.scale.window.to);
            KeyOverTime { key: &key, axis, now: timeline.now() }.draw(
                &out.painter,
                &mut out.result.scene,
                line,
            );
        }
        None => {
            _ = out.note(
                "no key",
                out.words.closeup.lease_without_keys,
                line.with_x_of(frame),
                Anchor::Start,
            )
        }
    }

    for (nth, countdown) in lifetime.countdowns.iter().enumerate() {
        plot.countdown(out, nth, countdown);
    }
    let mut space = FreeSpace::in_scene(&out.result.scene);
    for (nth, countdown) in lifetime.countdowns.iter().enumerate().rev() {
        plot.labels(out, &mut space, nth, countdown);
    }
    axis.draw(&theme, &mut out.result.scene, &mut space, numbers, timeline.now());
}

impl Plot<'_> {
    fn y(&self, left: Time) -> i32 {
        let share = left.min(self.top).us() as f64 / self.top.us() as f64;
        self.frame.bottom - (f64::from(self.frame.height()) * share) as i32
    }

    fn point(&self, Sample { at, left }: Sample) -> Point {
        Point { x: self.axis.clamped_x(at), y: self.y(left) }
    }

    /// Names the upright axis.
    fn scale(&self, out: &mut CloseUpBuilder, mut names: Rect) {
        let (theme, text) = (out.theme, &out.words.closeup);
        names.take_right(theme.padding);
        let ttl = out.words.inside.seconds((self.ttl.us() / SECOND.us()) as i64);
        let middle = Time(self.ttl.us() / 2);
        for (nth, (name, left)) in
            [(&*ttl, self.ttl), (text.time_left, middle), ("0", Time(0))].into_iter().enumerate()
        {
            let line = Rect::between(names.left, names.right, self.y(left), theme.line_height);
            out.note(format!("scale {nth}"), name, line, Anchor::End);
        }
    }

    /// Returns a countdown's corners from the axis's start on.
    fn corners(&self, countdown: &Countdown) -> Vec<Point> {
        let (points, start) = (&countdown.points, self.axis.scale.window.from);
        let (before, within) = points.split_at(points.partition_point(|it| it.at < start));
        let edge = before.last().zip(within.first()).map(|(last, next)| Sample {
            at: start,
            left: last.left.since(start.since(last.at)).max(next.left),
        });
        edge.iter().chain(within).map(|it| self.point(*it)).collect()
    }

    fn countdown(&self, out: &mut CloseUpBuilder, nth: usize, countdown: &Countdown) {
        let (theme, corners, hue) = (out.theme, self.corners(countdown), Hue::Term(countdown.term));
        let (Some(&first), Some(&last)) = (corners.first(), corners.last()) else { return };
        let path = Polyline(corners.iter().map(|it| PointF::from(*it)).collect()).path();
        let area = format!("{path}V{}H{}Z", self.frame.bottom, first.x);
        out.add(
            out.shape(
                Layer::Ground,
                format!("area {nth}"),
                Rect::default(),
                Shape::Path(area),
                Style::Tinted,
            )
            .hue(hue),
        );
        out.add(
            out.line(format!("line {nth}"), Shape::Path(path), Style::Line)
                .hue(hue)
                .classes("taken"),
        );

        // where it would end without a keepalive
        if countdown.end != CountdownEnd::Revoked && countdown.runs_out <= self.axis.scale.window.to
        {
            let end = self.point(Sample { at: countdown.runs_out, left: Time(0) });
            let outlook = Shape::Curve(CubicBezier::straight(last, end));
            out.add(out.line(format!("outlook {nth}"), outlook, Style::Dotted).hue(Hue::Grey));
        }
        let mark = |size, shape| {
            out.shape(
                Layer::Badges,
                format!("end {nth}"),
                Rect::square(last, size),
                shape,
                Style::Solid,
            )
        };
        match countdown.end {
            CountdownEnd::Running => out.add(mark(theme.dot, Shape::Round).hue(hue)),
            CountdownEnd::Crashed => {
                out.add(mark(MARK_SIZE, Shape::Lost).hue(Hue::Alarm).classes("badge"))
            }
            CountdownEnd::Demoted | CountdownEnd::Revoked => {}
        }

        // its member stands in it, as the leader that it was then
        let side = theme.px(CIRCLE).max(theme.button_height + theme.gap);
        let circle = Rect::square(
            Point {
                x: first.x + theme.padding + side / 2,
                y: self.frame.bottom - theme.padding - side / 2,
            },
            side,
        );
        let has_room = circle.right < last.x
            || countdown.end == CountdownEnd::Running && circle.right < self.frame.right;
        if let Some(now) = out.source.read.frame.member(countdown.member).filter(|_| has_room) {
            let then = MemberView {
                role: Role::Leader,
                term: countdown.term,
                paused: false,
                ..now.clone()
            };
            let mut own = Scene { elements: Vec::new(), ..out.result.scene };
            Member { timer: Timer::Never, ..Member::new(&then) }.draw(
                &out.painter,
                &mut own,
                circle,
            );
            out.result.scene.add_copy(&format!("leader {nth}"), own);
        }
    }

    fn labels(
        &self,
        out: &mut CloseUpBuilder,
        space: &mut FreeSpace,
        nth: usize,
        countdown: &Countdown,
    ) {
        let (theme, words, text) = (out.theme, out.words, &out.words.closeup);
        let mut write = |name: &str, wordings: Vec<Text>, at: Point| {
            let (id, frame) = (out.id(Layer::Elements, format!("{name} {nth}")), self.frame);
            wordings.iter().find_map(|text| {
                let at = Point { x: at.x + theme.margin, y: at.y - theme.margin };
                let label = theme.label(id.clone(), text, Rect::square(at, 0), Anchor::Start);
                let above = frame
                    .above(theme.button_height)
                    .with_x_of(label.rect)
                    .with_height(label.rect.height());
                let places = [label.rect, above.clamp_x(frame)];
                space.place(&mut out.result.scene, label, places)
            });
        };

        let (first, last) = (countdown.points[0], countdown.last());
        if countdown.end == CountdownEnd::Running {
            let left = if last.left == Time(0) {
                Text::words(text.time_is_up).tone(Tone::Alarm)
            } else {
                Text::words(text.left(&duration(words, last.left)))
            };
            write("left", vec![left.bold()], self.point(last));
        }
        if countdown.is_restart && first.at >= self.axis.scale.window.from && first.left > Time(0) {
            let extra = first.left.since(self.ttl).us().div_ceil(SECOND.us());
            let whole = (first.left >= self.ttl).then(|| Text::note(text.whole_ttl(extra)).bold());
            let short =
                Text::note(text.starts_again) + Text::note(duration(words, first.left)).bold();
            write("restart", whole.into_iter().chain([short]).collect(), self.point(first));
        }
        let renewal = countdown
            .points
            .array_windows()
            .find(|[one, next]| one.left < next.left && next.at > self.axis.scale.window.from);
        if let Some([_, renewed]) = renewal {
            write("keepalive", vec![Text::note(text.keepalive).bold()], self.point(*renewed));
        }
    }
}
