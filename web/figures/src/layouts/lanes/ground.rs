//! What lies behind the lanes: the time axis with its folds, and the faults.

use super::{
    LanesBuilder,
    chart::{Chart, STRONG_LINE, Spot, id},
    wordings::{duration, fault_line},
};
use crate::{
    read::lanes::side,
    scene::{Anchor, Element, Hue, Layer, Point, Rect, Shape, Style, Text, Tone},
};
use account::steps::StepKind;
use engine::{
    base::Time,
    lab::insight::faults::Fault,
    sim::{Peer, Reach},
};

/// More faults than this would only darken the picture. The table has them all.
const MAX_FAULTS: usize = 8;

impl LanesBuilder<'_> {
    /// Draws the time since the action began, and returns the places of the folds.
    pub(super) fn time_axis(&mut self) -> Vec<Rect> {
        let (view, y) = (self.view, self.chart.footer.center_y());
        let (axis, mut places) = (self.axis(), Vec::new());
        for (nth, fold) in view.scale.folds.iter().enumerate().filter(|(_, it)| it.from < view.now)
        {
            let rect = Rect { left: self.x(fold.from), right: self.x(fold.to), ..self.chart.plot };
            self.chart.scene.add(
                Element::new(id(Layer::Ways, "fold", nth), rect, Shape::Box(0), Style::Paper)
                    .classes("fold"),
            );
            for (name, x) in [("fold start", rect.left), ("fold end", rect.right)] {
                self.chart.scene.add(self.chart.rule(id(Layer::Ways, name, nth), x, Style::Hollow));
                self.chart.avoid(
                    Point { x, y: rect.top },
                    Point { x, y: rect.bottom },
                    STRONG_LINE,
                );
            }

            let length = duration(fold.to.min(view.now).since(fold.from));
            let wordings = [
                Text::note(self.words.lanes.passes(&length)),
                Text::literal(format!("+{length}")).tone(Tone::Muted),
            ];
            let spot = Spot::new(rect.center_x(), y, Anchor::Middle);
            self.chart.label(
                id(Layer::Elements, "fold length", nth),
                self.theme,
                &wordings,
                Hue::Grey,
                &[spot],
            );
            places.push(rect);
        }

        let Chart { scene, space, footer, .. } = &mut self.chart;
        let ticks = axis.draw(&self.theme, scene, space, *footer, view.now);
        for (nth, x) in ticks.into_iter().enumerate().filter(|_| view.scale.folds.is_empty()) {
            self.chart.scene.add(
                self.chart.rule(id(Layer::Lines, "tick", nth), x, Style::Wire).classes("pale"),
            );
        }
        places
    }

    /// Returns the height of the tear between two lanes that a cut keeps apart at this time.
    pub(super) fn tear_between(&self, from: Peer, to: Peer, at: Time) -> Option<i32> {
        let (from_y, to_y) = (self.y(from)?, self.y(to)?);
        let lasting =
            self.view.faults.iter().filter(|it| it.from <= at && it.to.is_none_or(|end| at <= end));
        let edges =
            lasting.flat_map(|fault| self.cut_off(fault)).flat_map(|it| [it.top, it.bottom]);
        edges
            .filter(|y| (from_y.min(to_y)..from_y.max(to_y)).contains(y))
            .min_by_key(|y| y.abs_diff(from_y))
    }

    /// Returns the ground of the lanes that a fault cuts off from its largest side.
    fn cut_off(&self, fault: &Fault) -> Vec<Rect> {
        let side_of =
            |peer: &Peer| if let Peer::Member(member) = peer { side(fault, *member) } else { None };
        let sides = Vec::from_iter(self.view.lanes.iter().map(side_of));
        let largest = sides
            .iter()
            .flatten()
            .max_by_key(|side| sides.iter().flatten().filter(|it| it == side).count());
        let (left, right) = self.extent(fault.from, fault.to);
        let edge_above = |lane: usize| match (lane.checked_sub(1), self.lane_ys.get(lane)) {
            (None, _) => self.chart.plot.top + self.theme.gap,
            (Some(above), Some(y)) if sides[above].is_some() => y.midpoint(self.lane_ys[above]),
            (Some(above), _) => self.lane_ys[above] + self.theme.chip_height,
        };

        let mut grounds = Vec::new();
        let mut lane = 0;
        for run in sides.chunk_by(PartialEq::eq) {
            if run[0].is_some_and(|side| Some(&side) != largest) {
                grounds.push(Rect {
                    left,
                    right,
                    top: edge_above(lane),
                    bottom: edge_above(lane + run.len()),
                });
            }
            lane += run.len();
        }
        grounds
    }

    pub(super) fn faults(&mut self) {
        let is_member = |(peer, _): &(&Peer, &i32)| matches!(peer, Peer::Member(_));
        let member_ys = Vec::from_iter(
            self.view.lanes.iter().zip(&self.lane_ys).filter(is_member).map(|(_, y)| *y),
        );
        for (nth, fault) in self.view.faults.iter().rev().take(MAX_FAULTS).enumerate() {
            let mut grounds = self.cut_off(fault);
            let is_cut = !grounds.is_empty();
            // the last bit of an earlier fault would have no room for its name
            let (left, right) = self.extent(fault.from, fault.to);
            if !is_cut
                && (fault.from >= self.view.scale.window.from
                    || right - left > self.chart.plot.width() / 4)
            {
                grounds.extend(self.reach_of(fault));
            }

            let mut spots = Vec::new();
            for (part, rect) in grounds.into_iter().enumerate() {
                let [top, bottom] = [
                    member_ys.iter().any(|y| *y < rect.top),
                    member_ys.iter().any(|y| *y > rect.bottom),
                ];
                let shape = Shape::Sheet {
                    radius: self.theme.radius,
                    is_torn: [is_cut && top, false, is_cut && bottom, false],
                };
                let style = if is_cut { Style::Stranded } else { Style::Veil };
                let ground = Element::new(
                    id(Layer::Ground, &format!("fault {part}"), nth),
                    rect,
                    shape,
                    style,
                );
                self.chart.scene.add(ground.hue(Hue::Alarm).classes(if is_cut {
                    "fault"
                } else {
                    "fault pale"
                }));

                if is_cut && part == 0 {
                    self.end_of_cut(nth, fault, rect);
                }

                let inner = rect.shrink_x(self.theme.padding);
                let ys = [
                    rect.bottom - self.theme.line_height,
                    rect.top + self.theme.line_height,
                    rect.bottom - self.theme.tile_height,
                ];
                spots.extend(ys.into_iter().flat_map(|y| {
                    [Anchor::Middle, Anchor::End, Anchor::Start]
                        .map(|it| Spot::new(inner.anchor_x(it), y, it))
                }));
            }

            let name = if is_cut {
                Text::words(self.words.lanes.cut).bold()
            } else {
                Text::literal(fault_line(fault))
            };
            self.chart.label(
                id(Layer::Elements, "fault name", nth),
                self.theme,
                &[name.tone(Tone::Hue)],
                Hue::Alarm,
                &spots,
            );
        }
    }

    fn end_of_cut(&mut self, nth: usize, fault: &Fault, ground: Rect) {
        if self.view.steps().any(|it| Some(it.at) == fault.to && it.kind == StepKind::Reconnected) {
            let spot = Spot::new(
                ground.right + self.theme.padding,
                ground.top + self.theme.padding,
                Anchor::Start,
            );
            let text = Text::note(self.words.ring.reconnected);
            self.chart.label(
                id(Layer::Elements, "repair", nth),
                self.theme,
                &[text],
                Hue::Grey,
                &[spot],
            );
        }
    }

    /// Returns the ground of a fault of one link, of one member, or of the whole network.
    fn reach_of(&self, fault: &Fault) -> Option<Rect> {
        let (left, right) = self.extent(fault.from, fault.to);
        let (one, other) = match fault.reach {
            Reach::All => (self.chart.plot.top, self.chart.plot.bottom),
            Reach::One(peer) => {
                (self.y(peer)? - self.theme.line_height, self.y(peer)? + self.theme.tile_height)
            }
            Reach::Two(from, to) => (self.y(from)?, self.y(to)?),
        };
        Some(Rect { left, right, top: one.min(other), bottom: one.max(other) })
    }
}
