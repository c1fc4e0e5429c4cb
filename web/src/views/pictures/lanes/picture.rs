//! The diagram as shapes: the position of every line, band and word. Both the page and the saved file are drawn from these.

use super::{
    axis::axis,
    labels,
    symbols::{CROWN, class, cross, mark, state_class},
};
use engine::{
    base::{Term, Time},
    lab::insight::{
        faults::Reach,
        spans::{Answered, MemberState},
    },
    sim::{Loss, PacketId, Peer},
};
use model::{
    present::{
        cluster::message::Class,
        entry::short,
        pictures::lanes::{Band, End, FaultSpan, LanesView, Line, RequestSpan},
    },
    scene::term_class,
    state::ui::window::Window,
    text::Words,
};
use std::{collections::BTreeMap, fmt::Write};

/// A drawing.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Picture {
    pub width: f64,
    pub height: f64,
    pub layers: Vec<Layer>,
}

/// Shapes that belong together, from back to front.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Layer {
    pub class: &'static str,
    pub shapes: Vec<Shape>,
}

/// One shape. Its class decides its colour and stroke.
#[derive(Clone, PartialEq, Debug)]
pub enum Shape {
    Rect {
        class: String,
        x: f64,
        y: f64,
        width: f64,
        height: f64,
        title: String,
    },
    Path {
        class: String,
        d: String,
    },
    /// `verbatim` marks a name, number or command, which is the same in every language.
    Text {
        class: String,
        x: f64,
        y: f64,
        text: String,
        verbatim: bool,
    },
}

/// The positions of times and lanes, in CSS pixels.
#[derive(Clone, Copy, Default, PartialEq, Debug)]
pub struct Geometry {
    pub width: f64,
    pub height: f64,
    /// The height of one lane.
    pub lane: f64,
    pub window: Window,
}

impl Geometry {
    /// Fits the lanes into the available size. If they would be too low, the diagram gets higher than that.
    pub fn new(width: f64, height: f64, lanes: usize, window: Window) -> Geometry {
        let lanes = lanes.max(1) as f64;
        let lane = ((height - TOP - BOTTOM) / lanes).clamp(LANE_MIN, LANE_MAX);
        Geometry {
            width: width.max(LEFT + 60.0),
            height: TOP + lane * lanes + BOTTOM,
            lane,
            window,
        }
    }

    pub fn x(&self, at: Time) -> f64 {
        LEFT + self.window.part(at) * self.breadth()
    }

    /// The vertical position of a lane's line.
    pub fn y(&self, lane: usize) -> f64 {
        TOP + self.lane * (lane as f64 + if self.lane < LANE_LOW { 0.5 } else { 0.64 })
    }

    /// The baseline of a word that belongs to the line at `y`.
    fn foot(&self, y: f64) -> f64 {
        if self.lane < LANE_LOW { y + 4.0 } else { y - 7.0 }
    }

    /// Returns the part of the window at `x`. It's below 0 or above 1 outside the window.
    pub fn part(&self, x: f64) -> f64 {
        (x - LEFT) / self.breadth()
    }

    /// Returns true where the playhead can be grabbed: on the scale, or on its own line.
    pub fn takes_playhead(&self, x: f64, y: f64, now: Time) -> bool {
        y < TOP || (x - self.x(now)).abs() <= REACH
    }

    /// Returns the message under the pointer.
    pub fn hit<'a>(&self, view: &'a LanesView, x: f64, y: f64) -> Option<&'a Line> {
        let near = view.lines.iter().filter_map(|line| {
            let [a, b] = self.segment(view, line)?;
            let distance = distance((x, y), a, b);
            (distance <= REACH).then_some((distance, line))
        });
        near.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, line)| line)
    }

    pub(super) fn breadth(&self) -> f64 {
        self.width - LEFT - RIGHT
    }

    pub(super) fn bottom(&self) -> f64 {
        self.height - BOTTOM
    }

    /// Returns the visible part of a message's line.
    pub(super) fn segment(&self, view: &LanesView, line: &Line) -> Option<[(f64, f64); 2]> {
        let lanes = (view.lane(line.from)?, view.lane(line.to)?);
        let (from, to) = (self.y(lanes.0), self.y(lanes.1));
        let (at, part) = reached(line, view.now, lanes.0.abs_diff(lanes.1));
        let (a, b) = ((self.x(line.sent), from), (self.x(at), from + (to - from) * part));
        clip(a, b, LEFT, self.width - RIGHT)
    }
}

/// Returns when and how far a message came; 1 is all the way. `lanes` is the number of lanes that it crosses.
fn reached(line: &Line, now: Time, lanes: usize) -> (Time, f64) {
    // a lost message ends between two lanes, because on a lane it would seem to concern that member
    let lost = ((lanes / 2) as f64 + 0.5) / lanes.max(1) as f64;
    let flown = |due: Time| {
        let whole = due.since(line.sent).us().max(1) as f64;
        (now.since(line.sent).us() as f64 / whole).clamp(0.0, 1.0)
    };
    match line.end {
        End::Arrived { at, .. } => (at, 1.0),
        End::Lost { at, why: Loss::Down | Loss::OtherCluster, .. } => (at, 1.0),
        // a dropped message has no position, so about half of the way is as good as any
        End::Lost { at, why: Loss::Dropped, .. } => (at, lost),
        End::Lost { at, .. } => {
            let flown = at.since(line.sent).us() as f64 * lost;
            (line.sent + Time(flown as u64), lost)
        }
        End::Flying { due } => (now.min(due).max(line.sent), flown(due)),
        End::Held => (now.max(line.sent), 0.3),
    }
}

/// Draws a view.
pub fn draw(view: &LanesView, at: &Geometry, chosen: Option<PacketId>, words: Words) -> Picture {
    let layer = |class, shapes| Layer { class, shapes };
    // words are drawn above the lines, with a background
    let is_word = |shape: &Shape| match shape {
        Shape::Text { .. } => true,
        Shape::Path { class, .. } => class.starts_with("crown"),
        Shape::Rect { .. } => false,
    };
    let both = bands(view, at, words).into_iter().chain(requests(view, at));
    let (names, bands): (Vec<Shape>, Vec<Shape>) = both.partition(is_word);
    let mut layers = vec![
        layer("faults", faults(view, at)),
        layer("axis", axis(at, view.now)),
        layer("rows", rows(view, at)),
        layer("bands", bands),
        layer("lines", lines(view, at)),
        layer("stays", stays(view, at)),
        layer("labels", names),
    ];
    let taken = labels::thin(&mut layers, at);
    layers.push(layer("arrows", labels::arrows(view, at, taken, words)));
    layers.push(layer("over", over(view, at, chosen)));
    Picture { width: at.width, height: at.height, layers }
}

/// A name and a thin line for each lane.
fn rows(view: &LanesView, at: &Geometry) -> Vec<Shape> {
    let mut d = String::new();
    let mut shapes = Vec::new();
    for (n, lane) in view.lanes.iter().enumerate() {
        let y = at.y(n);
        let _ = write!(d, "M{LEFT} {y:.1}H{:.1}", at.width - RIGHT);
        let (class, text) = ("lane-name".to_string(), lane.peer.to_string());
        shapes.push(Shape::Text { class, x: 10.0, y: y + 4.0, text, verbatim: true });
    }
    shapes.push(Shape::Path { class: "lane".into(), d });
    shapes
}

fn bands(view: &LanesView, at: &Geometry, words: Words) -> Vec<Shape> {
    let mut paths: BTreeMap<(MemberState, &str), String> = BTreeMap::new();
    let mut labels = Vec::new();
    let mut ticks = [String::new(), String::new()];
    let right = at.width - RIGHT;
    let all = view.lanes.iter().flat_map(|lane| &lane.bands);
    let led: Vec<Term> =
        all.filter(|band| band.state == MemberState::Leader).map(|band| band.term).collect();
    // a term is labelled once, at its leader
    let is_named = |band: &Band| band.state != MemberState::Follower || !led.contains(&band.term);
    for (n, lane) in view.lanes.iter().enumerate() {
        let y = at.y(n);
        let mut shown = None;
        for (place, band) in lane.bands.iter().enumerate() {
            let (from, to) = (at.x(band.from).max(LEFT), at.x(band.to).min(right));
            if to <= from {
                continue;
            }
            let d = paths.entry((band.state, term_class(band.term))).or_default();
            let _ = write!(d, "M{from:.1} {y:.1}H{to:.1}");
            let next = lane.bands.get(place + 1).map_or(right, |next| at.x(next.from));
            if shown != Some((band.term, spoken(band.state))) && is_named(band) {
                labels.extend(label(at, band, (from, y), next - from, words));
            }
            shown = Some((band.term, spoken(band.state)));
        }
        if lane.ticks.len() <= TICKS_MAX {
            for tick in lane.ticks.iter().filter(|tick| at.window.contains(tick.at)) {
                let (x, down) = (at.x(tick.at), if tick.applied { 1.0 } else { -1.0 });
                let d = &mut ticks[usize::from(tick.applied)];
                let _ = write!(d, "M{x:.1} {:.1}v{:.1}", y + 5.0 * down, 4.0 * down);
            }
        }
    }
    let path =
        |((state, hue), d)| Shape::Path { class: format!("band {} {hue}", state_class(state)), d };
    let mut shapes: Vec<Shape> = paths.into_iter().map(path).collect();
    for (class, d) in ["committed", "applied"].into_iter().zip(ticks) {
        if !d.is_empty() {
            shapes.push(Shape::Path { class: format!("tick {class}"), d });
        }
    }
    shapes.extend(labels);
    shapes
}

/// Returns the states that need a label of their own, not just the term.
fn spoken(state: MemberState) -> Option<MemberState> {
    Some(state).filter(|state| {
        matches!(state, MemberState::Leader | MemberState::Crashed | MemberState::Removed)
    })
}

/// A term's label, with a crown for a leader, if there is room before the next band.
fn label(at: &Geometry, band: &Band, (x, y): (f64, f64), room: f64, words: Words) -> Vec<Shape> {
    let y = at.foot(y);
    let hue = term_class(band.term);
    // in a low lane, a crown would cover the band, and the band already shows the leader
    let leads = band.state == MemberState::Leader && at.lane >= LANE_LOW;
    let down = matches!(band.state, MemberState::Crashed | MemberState::Removed);
    let (x, room) = if leads { (x + 19.0, room - 19.0) } else { (x + 2.0, room - 2.0) };
    let long =
        if down { words.lanes.state(band.state).into() } else { words.stage.term(band.term) };
    let text = match () {
        () if band.term == 0 && !down => String::new(),
        () if breadth(&long) <= room => long,
        () if breadth("00") <= room && !down => band.term.to_string(),
        () => String::new(),
    };
    let mut shapes = Vec::new();
    if leads && room > -3.0 {
        let d = format!("M{:.1} {:.1}{CROWN}", x - 16.0, y);
        shapes.push(Shape::Path { class: format!("crown {hue}"), d });
    }
    if !text.is_empty() {
        let class = if down { "down".into() } else { format!("term {hue}") };
        shapes.push(Shape::Text { class, x, y, text, verbatim: false });
    }
    shapes
}

fn requests(view: &LanesView, at: &Geometry) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (n, lane) in view.lanes.iter().enumerate() {
        let y = at.y(n);
        for span in &lane.requests {
            let RequestSpan { asked, line } = span;
            let ended = asked.end.map(|end| end.at);
            let from = at.x(asked.from).max(LEFT);
            let to = at.x(ended.unwrap_or(view.now.max(asked.from))).min(at.width - RIGHT);
            if to < from {
                continue;
            }
            let state = match asked.end {
                None => "open",
                Some(Answered { ok: true, .. }) => "ok",
                Some(Answered { ok: false, .. }) => "failed",
            };
            // in a low lane, the words are drawn inside the box
            let (kind, height) = if at.lane < LANE_LOW {
                ("request boxed", at.lane.min(14.0))
            } else {
                ("request", 8.0)
            };
            shapes.push(Shape::Rect {
                class: format!(
                    "{kind} {state} {}",
                    if lane.peer == YOU { "no-term" } else { "of-ink" }
                ),
                x: from,
                y: y - height / 2.0,
                width: (to - from).max(3.0),
                height,
                title: line.clone(),
            });
            if state == "failed" {
                let (class, d) = ("request-end".into(), cross(to, y));
                shapes.push(Shape::Path { class, d });
            }
            let text = short(line, TEXT_MAX);
            let (x, y) = ((from + 3.0).min(at.width - breadth(&text)).max(LEFT), at.foot(y));
            shapes.push(Shape::Text {
                class: format!("asked {state}"),
                x,
                y,
                text,
                verbatim: true,
            });
        }
    }
    shapes
}

fn faults(view: &LanesView, at: &Geometry) -> Vec<Shape> {
    let mut shapes = Vec::new();
    let mut free = f64::MIN;
    let (right, all) = (at.width - RIGHT, at.bottom() - TOP);
    for FaultSpan { fault, line } in &view.faults {
        let (from, to) = (at.x(fault.from), at.x(fault.to.unwrap_or(view.end)).min(right));
        let (x, width) = (from.max(LEFT), (to - from.max(LEFT)).max(0.0));
        let rows = match fault.reach {
            Reach::All => vec![(TOP, all)],
            Reach::One(peer) => row(view, at, peer).into_iter().collect(),
            Reach::Two(a, b) => [a, b].into_iter().filter_map(|p| row(view, at, p)).collect(),
        };
        for (y, height) in rows {
            let (class, title) = ("fault".into(), line.clone());
            shapes.push(Shape::Rect { class, x, y, width, height, title });
        }
        let text = short(line, TEXT_MAX);
        // the names of faults that began before the window are placed one after the other
        let x = x.max(free);
        if x < to && x + breadth(&text) < at.width {
            free = x + breadth(&text) + 12.0;
            let (class, y) = ("fault-name".into(), at.height - 4.0);
            shapes.push(Shape::Text { class, x: x + 1.0, y, text, verbatim: true });
        }
    }
    shapes
}

fn row(view: &LanesView, at: &Geometry, peer: Peer) -> Option<(f64, f64)> {
    let lane = view.lane(peer)?;
    Some((TOP + at.lane * lane as f64, at.lane))
}

/// All messages, as one path for each look.
fn lines(view: &LanesView, at: &Geometry) -> Vec<Shape> {
    let mut paths: BTreeMap<(Class, &str, &str, &str), [String; 2]> = BTreeMap::new();
    for line in &view.lines {
        let Some([a, b]) = at.segment(view, line) else { continue };
        let state = match line.end {
            End::Arrived { .. } => "",
            End::Lost { .. } => " lost",
            End::Flying { .. } | End::Held => " flying",
        };
        let weight = match view.followed.contains(&line.packet) {
            true => " followed",
            false if view.followed.is_empty() => "",
            false => " faint",
        };
        let hue = if line.from == YOU || line.to == YOU { "no-term" } else { "of-ink" };
        let key = (
            line.class(),
            line.term.filter(|_| matches!(line.to, Peer::Member(_))).map_or(hue, term_class),
            state,
            weight,
        );
        let [way, end] = paths.entry(key).or_default();
        let _ = write!(way, "M{:.1} {:.1}L{:.1} {:.1}", a.0, a.1, b.0, b.1);
        if b.0 < at.width - RIGHT && matches!(line.end, End::Arrived { .. }) {
            end.push_str(&mark(line.class(), b));
        } else if matches!(line.end, End::Lost { .. }) {
            end.push_str(&cross(b.0, b.1));
        }
    }
    let mut shapes = Vec::new();
    for ((message, hue, state, weight), [way, end]) in paths {
        let look = class(message);
        shapes.push(Shape::Path { class: format!("line {look} {hue}{state}{weight}"), d: way });
        if !end.is_empty() {
            shapes.push(Shape::Path { class: format!("end {look} {hue}{state}{weight}"), d: end });
        }
    }
    shapes
}

/// The time that the followed request spends in a member, so that its path has no gap.
fn stays(view: &LanesView, at: &Geometry) -> Vec<Shape> {
    let stay = |(lane, from, to)| {
        let [from, to] = [from, to].map(|time| at.x(time).clamp(LEFT, at.width - RIGHT));
        Shape::Path { class: "stay".into(), d: format!("M{from:.1} {:.1}H{to:.1}", at.y(lane)) }
    };
    view.stays().into_iter().map(stay).collect()
}

/// The chosen message, the recorded time after the playhead, and the playhead.
fn over(view: &LanesView, at: &Geometry, chosen: Option<PacketId>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    let (now, end, right) = (at.x(view.now), at.x(view.end), at.width - RIGHT);
    let from = now.max(LEFT);
    // the last marks reach over the edge by half their width
    let to = if end < right { end } else { at.width };
    if to > from {
        shapes.push(Shape::Rect {
            class: "later".into(),
            x: from,
            y: TOP,
            width: to - from,
            height: at.bottom() - TOP,
            title: String::new(),
        });
    }
    if let Some([a, b]) = chosen.and_then(|id| at.segment(view, view.line(id)?)) {
        let d = format!("M{:.1} {:.1}L{:.1} {:.1}", a.0, a.1, b.0, b.1);
        shapes.push(Shape::Path { class: "chosen".into(), d });
    }
    if (LEFT..=right).contains(&now) {
        let d =
            format!("M{now:.1} {:.1}V{:.1}M{:.1} 2h12l-6 9z", TOP - 8.0, at.bottom(), now - 6.0);
        shapes.push(Shape::Path { class: "playhead".into(), d });
    }
    shapes
}

/// Returns the approximate width of a text.
pub fn breadth(text: &str) -> f64 {
    text.chars().map(|c| if c.is_ascii() { 7.3 } else { 12.0 }).sum()
}

/// Returns the part of a line between two vertical lines.
fn clip(a: (f64, f64), b: (f64, f64), left: f64, right: f64) -> Option<[(f64, f64); 2]> {
    let (first, last) = (a.0.min(b.0), a.0.max(b.0));
    if last < left || first > right {
        return None;
    }
    let inside = |p: (f64, f64), other: (f64, f64)| {
        let x = p.0.clamp(left, right);
        let part = if other.0 == p.0 { 0.0 } else { (x - p.0) / (other.0 - p.0) };
        (x, p.1 + (other.1 - p.1) * part)
    };
    Some([inside(a, b), inside(b, a)])
}

fn distance(p: (f64, f64), a: (f64, f64), b: (f64, f64)) -> f64 {
    let (dx, dy) = (b.0 - a.0, b.1 - a.1);
    let length = dx * dx + dy * dy;
    let part = if length == 0.0 { 0.0 } else { ((p.0 - a.0) * dx + (p.1 - a.1) * dy) / length };
    let part = part.clamp(0.0, 1.0);
    (p.0 - a.0 - part * dx).hypot(p.1 - a.1 - part * dy)
}

const YOU: Peer = Peer::Client(engine::lab::script::TERMINAL);
const LEFT: f64 = 44.0;
const RIGHT: f64 = 10.0;
pub(super) const TOP: f64 = 22.0;
const BOTTOM: f64 = 20.0;
const LANE_MIN: f64 = 4.0;
/// In lanes lower than this, labels are drawn on the band instead of above it.
const LANE_LOW: f64 = 20.0;
const LANE_MAX: f64 = 80.0;
/// How far from a line the pointer still hits it.
const REACH: f64 = 7.0;
/// With more commits and applies than this, their marks would blur together, so they're left out.
const TICKS_MAX: usize = 120;
const TEXT_MAX: usize = 40;
