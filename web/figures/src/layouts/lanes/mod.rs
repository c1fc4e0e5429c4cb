//! The lanes: one action as messages over time.
//!
//! ```text
//! you  ━━━━━━━━ you wait 98 ms ━━━━━━━━
//!       ╲                            ╱
//! n5   ──━━ waits for the read index ━──
//!         ╲ ①                   ④ ╱
//! n1   ────━━ waits for a majority ━────
//! ```

mod arrows;
mod bars;
pub mod chart;
mod ground;
pub mod history;
pub mod wordings;

use crate::{
    read::lanes::{Activity, Bar, LanesView, side},
    scene::{
        Anchor, Control, Element, ElementKind, Em, Hue, Layer, Point, Rect, Scene, Style, Text,
        Theme, Tone,
    },
    text::Words,
    widgets::{
        ClientFigure, Member, Painter, TimeAxis,
        member::{Timer, state_word},
    },
};
use account::{
    cluster::frame::Frame,
    steps::{Rank, StepKind},
};
pub use arrows::arrow_id;
use chart::Chart;
use engine::{base::Time, lab::insight::spans::MemberState, sim::Peer};

/// With less room between two lanes, the picture scrolls.
const MIN_PITCH: Em = Em(2.3);
const MAX_PITCH: Em = Em(13.0);
const CIRCLE: Em = Em(2.9);

struct LanesBuilder<'a> {
    view: &'a LanesView<'a>,
    chart: Chart,
    theme: Theme,
    words: Words,
    /// The height of each lane.
    lane_ys: Vec<i32>,
}

pub fn scene(
    words: Words,
    theme: Theme,
    view: &LanesView,
    frame: &Frame,
    (width, height): (i32, i32),
) -> Scene {
    let theme = Chart::theme_for(theme, width);
    let min_height = theme.px(MIN_PITCH) * view.lanes.len() as i32 + theme.request_height;
    let mut chart = Chart::new(words, theme, (width, height.max(min_height)));
    for peer in &view.lanes {
        if let Peer::Client(client) = peer {
            chart.make_room_for(*client, &view.names);
        }
    }
    let lane_ys = place_lanes(view, &chart);
    let mut out = LanesBuilder { view, chart, theme, words, lane_ys };

    // labels that come earlier get the better places
    let folds = out.time_axis();
    out.chart.reserve(out.chart.footer);
    out.names(frame);
    let bars = out.bars();
    let arrows = out.arrows(&bars);
    out.finish_bars(bars, folds);
    out.arrow_labels(&arrows);
    out.faults();
    out.notes();
    out.minor_labels(&arrows);
    out.chart.scene
}

/// Gives more room to the gaps that have the labels: those beside the members that ask the others.
fn place_lanes(view: &LanesView, chart: &Chart) -> Vec<i32> {
    let is_hub = |peer: &Peer| {
        let mut steps = view.episode.steps.iter().filter(|it| Peer::Member(it.member) == *peer);
        let leads = |it: &Bar| {
            it.peer == *peer && matches!(it.activity, Activity::Role(MemberState::Leader, _))
        };
        view.bars.iter().any(leads)
            || steps.any(|it| matches!(it.kind, StepKind::Sent { .. } | StepKind::Elected { .. }))
    };
    let weight = |pair: &[Peer]| match *pair {
        [Peer::Client(_), Peer::Client(_)] => 1,
        [Peer::Client(_), _] => 3,
        [Peer::Member(one), Peer::Member(other)]
            if view.faults.iter().any(|it| side(it, one) != side(it, other)) =>
        {
            5
        }
        _ if pair.iter().any(is_hub) => 5,
        _ if view.episode.is_about_requests() => 2,
        _ => 3,
    };
    let weights = Vec::from_iter(view.lanes.windows(2).map(weight));

    let theme = chart.theme;
    let (least, total) = (theme.px(MIN_PITCH), weights.iter().sum::<i32>());
    // a member has notes above its lane
    let top = if let Some(Peer::Member(_)) = view.lanes.first() {
        theme.tile_height
    } else {
        theme.button_height
    };
    let spare =
        (chart.plot.height() - top - theme.chip_height - least * weights.len() as i32).max(0);
    let mut ys = vec![top];
    for weight in weights {
        ys.push(ys[ys.len() - 1] + (least + spare * weight / total).min(theme.px(MAX_PITCH)));
    }
    ys
}

impl<'a> LanesBuilder<'a> {
    fn axis(&self) -> TimeAxis<'a> {
        let Rect { left, right, .. } = self.chart.axis();
        TimeAxis { scale: &self.view.scale, origin: self.view.episode.first.at, left, right }
    }

    /// Returns the place of a time, or the end of the lanes that it lies beyond.
    fn x(&self, at: Time) -> i32 {
        self.axis().x(at).clamp(self.chart.plot.left, self.chart.plot.right)
    }

    fn y(&self, peer: Peer) -> Option<i32> {
        Some(self.lane_ys[self.view.lanes.iter().position(|it| *it == peer)?])
    }

    /// Returns the ends of something that lasts, as far as it has come.
    fn extent(&self, from: Time, to: Option<Time>) -> (i32, i32) {
        (self.x(from), self.x(to.unwrap_or(self.view.now).min(self.view.now)))
    }

    fn names(&mut self, frame: &Frame) {
        let gaps = self.lane_ys.windows(2).map(|pair| pair[1] - pair[0] - self.theme.gap);
        let pitch = gaps.min().unwrap_or(i32::MAX);
        let diameter = self.theme.px(CIRCLE).min(self.chart.names.width()).min(pitch);
        // a crown stands above its circle, and a client's name below its figure
        let is_roomy = pitch >= diameter + self.theme.line_height;
        for (nth, (peer, &y)) in self.view.lanes.iter().zip(&self.lane_ys).enumerate() {
            self.chart.lane(nth, y);
            let circle = Rect::square(Point { x: self.chart.names.center_x(), y }, diameter);
            let room = self.lane_ys.get(nth + 1).map_or(0, |next| next - y);
            let painter = Painter { theme: self.theme, words: self.words, names: &self.view.names };
            match *peer {
                Peer::Client(id) if room >= diameter + 2 * self.theme.line_height => {
                    let name = circle.below(self.theme.chip_height).with_x_of(self.chart.names);
                    ClientFigure { id, is_paused: false }.draw(
                        &painter,
                        &mut self.chart.scene,
                        circle,
                        Some(name),
                    );
                }
                Peer::Client(client) => self.chart.client(nth, client, &self.view.names, y),
                Peer::Member(id) if let Some(member) = frame.member(id) => {
                    let name = format!("{id}, {}", state_word(self.words, member));
                    // at the start of a lane, the present role would pass for the first one
                    if self.view.steps().any(|it| matches!(it.kind, StepKind::Elected { .. })) {
                        let body = Member::new(member).body(circle).control(Control::Button(name));
                        let mut body = Element { style: Style::Outlined, hue: Hue::Grey, ..body };
                        body.captions[0].tone = Tone::Ink;
                        self.chart.scene.add(body);
                    } else {
                        let member = Member {
                            name: Some(name),
                            has_crown: is_roomy,
                            timer: Timer::Never,
                            ..Member::new(member)
                        };
                        member.draw(&painter, &mut self.chart.scene, circle);
                    }
                }
                // it isn't part of the cluster at the playhead
                Peer::Member(id) => {
                    let name = self.theme.label(
                        ElementKind::Member.of(id),
                        &Text::literal(id),
                        circle,
                        Anchor::Middle,
                    );
                    self.chart.scene.add(name);
                }
            }
        }
    }

    /// Says beside a lane what its member has decided, where no arrow tells that.
    fn notes(&mut self) {
        let mut written = Vec::new();
        for step in self.view.steps() {
            let Some(y) = self.y(Peer::Member(step.member)) else { continue };
            let wordings = wordings::of_step(self.words, self.view, step);
            if wordings.is_empty()
                || written.contains(&wordings) && step.kind.is_unrest() && step.rank == Rank::Joined
            {
                continue;
            }

            let (at, nth) = (Point { x: self.x(step.at), y }, written.len());
            let spots = self.chart.spots_around(at);
            self.chart.label(
                chart::id(Layer::Elements, "note", nth),
                self.theme,
                &wordings,
                Hue::You,
                &spots,
            );
            written.push(wordings);
        }
    }
}
