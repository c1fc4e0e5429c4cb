//! What each program has believed over time, above what etcd had. A belief is red while it's wrong.
//!
//! ```text
//!           ┌──────── frozen ────────┐
//!  (c2)  [ “I have the lock.” ┃ “I have the lock.”  ]
//!         • •  c2's lease ends┃                  │
//!  (c3)    [ “I'm waiting.”   ┃ “I have…” ]      │
//!                                  ↓             ↓
//!  pet  ( owl                     dog           cat >
//! ```

use super::{ProgramsBuilder, behaviour, id, program_name};
use crate::{
    read::programs::{
        belief::is_passive,
        chart::{BeliefChart, Lane, Milestone, Outage, OutageKind, Stretch},
    },
    scene::{
        Anchor, Element, ElementKind, Em, Hue, Layer, Point, Rect, Shape, Style, Text, Theme, Tone,
    },
    widgets::{FreeSpace, KeyOverTime, TimeAxis, arrow, member::MARK_SIZE},
};
use engine::{
    base::{self, Time},
    sim::Peer,
    text,
};

const NAMES_WIDTH: Em = Em(7.6);
const NARROW_NAMES_WIDTH: Em = Em(5.0);
/// A lane has its bracket above its bars, and its keepalives below them.
const MIN_LANE_HEIGHT: Em = Em(4.6);
const MAX_LANE_HEIGHT: Em = Em(6.8);
const BAR_HEIGHT: Em = Em(2.4);
const FIGURE: Em = Em(2.9);
const KEY_HEIGHT: Em = Em(3.2);
const SMALL_KEY_HEIGHT: Em = Em(2.4);
const MAX_LANES: i32 = 6;
const MAX_KEYS: usize = 2;

/// Returns how many lanes and keys have room.
pub(super) fn capacity(theme: &Theme, stage: Rect) -> (usize, usize) {
    let lanes = (stage.height() - theme.button_height) / theme.px(MIN_LANE_HEIGHT);
    (lanes.clamp(1, MAX_LANES) as usize, MAX_KEYS)
}

/// A belief is dark while its program acts on it, and white while that only waits.
pub(super) fn look(sentence: &base::Text, is_wrong: bool) -> (Style, Hue) {
    match (is_wrong, is_passive(sentence)) {
        (true, _) => (Style::Solid, Hue::Alarm),
        (false, false) => (Style::Solid, Hue::Ink),
        (false, true) => (Style::Card, Hue::Ink),
    }
}

struct Drawing<'a, 'b> {
    out: &'a mut ProgramsBuilder<'b>,
    chart: &'a BeliefChart,
    axis: TimeAxis<'a>,
    now: Time,
    /// The lines of the lanes' bars, and those of the keys that have room.
    bars: Vec<Rect>,
    keys: Vec<Rect>,
}

pub(super) fn draw(out: &mut ProgramsBuilder, chart: &BeliefChart, mut stage: Rect) {
    let (theme, count) = (out.theme, chart.lanes.len() as i32);
    let of_members =
        Vec::from_iter(chart.outages.iter().filter(|it| matches!(it.peer, Peer::Member(_))));
    let below = theme.button_height + if of_members.is_empty() { 0 } else { theme.button_height };
    let key_height =
        theme.px(if out.is_narrow || chart.keys.len() > 1 { SMALL_KEY_HEIGHT } else { KEY_HEIGHT });
    let spare = stage.height() - below - count * theme.px(MIN_LANE_HEIGHT) - theme.padding;
    let keys = (spare / (key_height + theme.gap)).clamp(0, chart.keys.len() as i32);
    let keys_height = keys * (key_height + theme.gap) + theme.padding;
    // the lanes may shrink by one padding, so that four of them still leave room for two sentences
    let has_footer =
        behaviour::draw_below(out, &mut stage, spare + 2 * theme.padding - keys_height);
    let pitch = ((stage.height() - below - keys_height) / count).min(theme.px(MAX_LANE_HEIGHT));

    let mut rest = stage.with_height(pitch * count + keys_height + below);
    let left = rest.left + theme.px(if out.is_narrow { NARROW_NAMES_WIDTH } else { NAMES_WIDTH });
    let axis = TimeAxis {
        scale: &chart.scale,
        origin: chart.origin,
        left,
        right: rest.right - key_height / 2 - theme.padding,
    };
    let bar_height = theme
        .px(BAR_HEIGHT)
        .min(pitch - theme.button_height - theme.padding)
        .max(theme.line_height);
    let bars = Vec::from_iter((0..count).map(|_| {
        let mut lane = rest.take_top(pitch);
        lane.take_top(theme.button_height);
        lane.take_top(bar_height)
    }));
    rest.take_top(theme.padding);
    let members = rest.take_top(below - theme.button_height);
    let keys = Vec::from_iter(
        (0..keys).map(|_| rest.take_top(key_height + theme.gap).with_height(key_height)),
    );

    let now = out.source.timeline.now();
    let mut drawing = Drawing { out, chart, axis, now, bars, keys };
    for (key, &line) in chart.keys.iter().zip(&drawing.keys) {
        KeyOverTime { key, axis, now }.draw(&drawing.out.painter, &mut drawing.out.scene, line);
    }
    for (at, lane) in chart.lanes.iter().enumerate() {
        drawing.lane(lane, drawing.bars[at], pitch);
    }

    // the lines have fixed places, and the words take the room that is left
    let mut space = FreeSpace::in_scene(&drawing.out.scene);
    for (at, lane) in chart.lanes.iter().enumerate() {
        drawing.writes(&mut space, lane, drawing.bars[at]);
    }
    drawing.milestone(&mut space);
    for (at, lane) in chart.lanes.iter().enumerate() {
        let own = chart.outages.iter().filter(|it| it.peer == Peer::Client(lane.program.client));
        for outage in own.rev() {
            drawing.bracket(&mut space, outage, at, drawing.bars[at].top - theme.stroke);
        }
    }
    for outage in of_members.into_iter().rev() {
        drawing.bracket(&mut space, outage, chart.lanes.len(), members.bottom);
    }
    drawing.renewals(&mut space);
    if !has_footer {
        drawing.behaviours(&mut space);
    }
    axis.draw(&theme, &mut drawing.out.scene, &mut space, rest, now);
}

impl Drawing<'_, '_> {
    fn extent(&self, start: Time, end: Option<Time>, line: Rect) -> Rect {
        Rect {
            left: self.axis.clamped_x(start),
            right: self.axis.clamped_x(end.unwrap_or(self.now)),
            ..line
        }
    }

    /// Writes the first wording that has room at one of these points.
    fn note(
        &mut self,
        space: &mut FreeSpace,
        name: String,
        wordings: &[Text],
        points: &[(Point, Anchor)],
    ) -> Option<Rect> {
        let (theme, id) = (self.out.theme, id(Layer::Elements, name));
        wordings.iter().find_map(|text| {
            let label = |&(at, anchor): &(Point, Anchor)| {
                theme.label(id.clone(), text, Rect::square(at, 0), anchor)
            };
            let free = points.iter().map(label).find(|it| space.is_free(it.rect))?;
            let rect = free.rect;
            space.place(&mut self.out.scene, free, [rect])
        })
    }

    fn lane(&mut self, lane: &Lane, line: Rect, pitch: i32) {
        let (theme, name) = (self.out.theme, program_name(lane.program));
        let column = Rect { right: self.axis.left - theme.margin, ..line };
        let side = theme.px(FIGURE).min(pitch - theme.chip_height).min(column.width());
        // its name has to end with the lane
        let lowest = line.top - theme.button_height + pitch - theme.line_height - side / 2;
        let figure =
            Rect::square(Point { x: column.center_x(), y: line.center_y().min(lowest) }, side);
        self.out.client(
            lane.program,
            lane.version,
            figure,
            figure.below(theme.line_height + theme.gap).with_x_of(column),
        );

        for Stretch { start, end, sentence, is_wrong } in &lane.stretches {
            let mut rect = self.extent(*start, *end, line);
            let least = if is_passive(sentence) { theme.chip_height } else { theme.gap };
            if rect.width() <= least && !is_wrong {
                continue;
            }
            rect.right = (rect.right - 1).max(rect.left + theme.stroke);
            // of `pet = cat`, the value says enough
            let whole = (self.out.translate)(sentence);
            let value = whole.rsplit_once(" = ").filter(|_| !whole.contains(", ")).map(|it| it.1);
            let wordings =
                [self.out.words.programs.quoted(&whole)].into_iter().chain(value.map(String::from));
            let wordings = wordings.chain(self.short_word(sentence).map(String::from));
            let (style, hue) = look(sentence, *is_wrong);
            let tone = if style == Style::Solid { Tone::Inverse } else { Tone::Muted };
            let frame = rect.shrink_x(theme.padding.min(rect.width() / 8));
            let text =
                theme.fit(wordings.map(|it| Text::words(it).bold().tone(tone)), frame.width());

            let id = id(Layer::Frames, format!("{name} believes {}", start.us()));
            let bar =
                Element::new(id, rect, Shape::Box(theme.radius), style).hue(hue).classes("belief");
            self.out.scene.add(Element {
                hint: whole.clone(),
                ..theme.write(bar, &text, frame, Anchor::Start)
            });
        }
    }

    /// Returns a belief in one word, for a short bar.
    fn short_word(&self, sentence: &base::Text) -> Option<&'static str> {
        let text = &self.out.words.programs;
        let known = [
            (text!("I have the lock."), text.has_lock),
            (text!("I'm the leader."), text.is_leader),
            (text!("I'm waiting for my turn."), text.waits),
            (text!("I'm registered."), text.is_registered),
        ];
        known.into_iter().find(|(whole, _)| whole == sentence).map(|(_, word)| word)
    }

    /// Draws an arrow for each of a program's writes to a key that has a line.
    fn writes(&mut self, space: &mut FreeSpace, lane: &Lane, bar: Rect) {
        let (theme, name) = (self.out.theme, program_name(lane.program));
        for write in lane.writes.iter().rev() {
            let Some((_, &line)) =
                self.chart.keys.iter().zip(&self.keys).find(|(it, _)| it.key == write.key)
            else {
                continue;
            };
            let change = write
                .revision
                .map(|revision| ElementKind::Change { key: write.key.clone(), revision }.shared());
            let mark =
                self.out.scene.elements.iter_mut().find(|it| Some(&it.id) == change.as_ref());
            // a service's own put is no news, and a value that is hidden needs no arrow
            let is_own_key = lane.version.is_some() && !write.is_wrong;
            if write.revision.is_some() && (mark.is_none() || is_own_key) {
                continue;
            }
            let hue =
                if write.is_wrong || write.revision.is_none() { Hue::Alarm } else { Hue::Ink };
            let x = mark.as_ref().map_or(self.axis.clamped_x(write.at), |it| it.rect.center_x());
            if let Some(mark) = mark.filter(|_| write.is_wrong) {
                (mark.style, mark.hue) = (Style::Bold, Hue::Alarm);
            }

            let end = line.top - if write.revision.is_some() { theme.stroke } else { MARK_SIZE };
            let corners = vec![Point { x, y: bar.bottom + theme.stroke }, Point { x, y: end }];
            space.reserve(Rect {
                left: x - theme.gap,
                right: x + theme.gap,
                top: bar.bottom,
                bottom: end,
            });
            self.out.scene.add(arrow(
                id(Layer::Lines, format!("{name} writes {}", write.at.us())),
                corners,
                hue,
            ));
            if write.revision.is_none() {
                let (center, name) = (
                    Point { x, y: line.top - MARK_SIZE / 2 },
                    format!("{name} refused {}", write.at.us()),
                );
                let cross = Element::new(
                    id(Layer::Badges, &name),
                    Rect::square(center, MARK_SIZE),
                    Shape::Lost,
                    Style::Outlined,
                );
                space.reserve(cross.rect);
                self.out.scene.add(cross.hue(Hue::Alarm));
                let word =
                    Text::words(self.out.words.programs.not_written).bold().tone(Tone::Alarm);
                let beside = |by: i32| Point {
                    x: x + by * (MARK_SIZE / 2 + theme.gap),
                    y: center.y - theme.gap,
                };
                self.note(
                    space,
                    name,
                    &[word],
                    &[(beside(1), Anchor::Start), (beside(-1), Anchor::End)],
                );
            }
        }
    }

    /// Draws a line through the lanes at the event that a program may have missed.
    fn milestone(&mut self, space: &mut FreeSpace) {
        let (theme, text) = (self.out.theme, &self.out.words.programs);
        let Some(((at, milestone), (first, last))) =
            self.chart.milestone.zip(self.bars.first().zip(self.bars.last()))
        else {
            return;
        };
        let x = self.axis.clamped_x(at);
        let rect = Rect {
            left: x - 1,
            right: x + 1,
            top: first.top - theme.stroke,
            bottom: last.bottom + theme.line_height,
        };
        // a dark line would be taken for a compaction's wall
        let hue = if matches!(milestone, Milestone::Compaction) { Hue::Ink } else { Hue::Alarm };
        let line = Element::new(id(Layer::Badges, "milestone"), rect, Shape::Round, Style::Solid);
        self.out.scene.add(line.hue(hue));
        space.reserve(rect);

        let (name, owner) = match milestone {
            Milestone::LeaseEnded(client) => (text.lease_ends(client), Some(client)),
            Milestone::Compaction => (text.compaction.into(), None),
            Milestone::Killed(client) => (text.killed(client), Some(client)),
        };
        let lanes = self.chart.lanes.iter().zip(&self.bars);
        let own = lanes.filter(|(lane, _)| Some(lane.program.client) == owner).map(|(_, bar)| bar);
        let ys = own
            .chain(self.bars.iter().rev())
            .map(|bar| bar.bottom + theme.line_height + theme.stroke);
        let sides = |y| {
            [
                (Point { x: x - theme.padding, y }, Anchor::End),
                (Point { x: x + theme.padding, y }, Anchor::Start),
            ]
        };
        let points = Vec::from_iter(ys.flat_map(sides));
        self.note(space, "milestone".into(), &[Text::note(name).bold()], &points);
    }

    /// Draws a bracket whose ends stand at `y`, and names the outage above it.
    fn bracket(&mut self, space: &mut FreeSpace, outage: &Outage, lane: usize, y: i32) {
        let (theme, text) = (self.out.theme, &self.out.words.programs);
        let Rect { left, right, .. } = self.extent(outage.start, outage.end, Rect::default());
        let name = format!("outage {lane} {} {}", outage.peer, outage.start.us());
        let path = format!("M{left} {y}v-{0}H{right}v{0}", theme.gap);
        self.out
            .scene
            .add(Element::path(id(Layer::Lines, &name), path, Style::Thin).hue(Hue::Grey));

        let word = Text::note(match outage.kind {
            OutageKind::Down => text.down,
            OutageKind::Frozen => self.out.words.stage.paused,
            OutageKind::CutOff => text.cut_off,
        });
        let word = if matches!(outage.peer, Peer::Member(_)) {
            Text::note(outage.peer.to_string()) + word
        } else {
            word
        };
        let y = y - theme.gap - theme.line_height / 2 - 1;
        let points =
            [(left, Anchor::Start), (left.midpoint(right), Anchor::Middle), (right, Anchor::End)];
        self.note(space, name, &[word.bold()], &points.map(|(x, anchor)| (Point { x, y }, anchor)));
    }

    /// Says what each version does, wherever its first lane has room.
    fn behaviours(&mut self, space: &mut FreeSpace) {
        let (theme, mut named) = (self.out.theme, Vec::new());
        for (lane, &bar) in self.chart.lanes.iter().zip(&self.bars) {
            let Some(version) = lane.version.filter(|it| !named.contains(it)) else { continue };
            named.push(version);
            let left = self.axis.clamped_x(self.now) + theme.margin;
            let after = Rect { left, ..bar }.with_height(2 * theme.line_height);
            let lane = Rect { left: self.axis.left, ..bar };
            let above = Rect { top: bar.top - theme.button_height, bottom: bar.top, ..lane };
            let below = lane.below(theme.button_height + 2 * theme.padding);
            let frames = [(after, Anchor::Start), (above, Anchor::End), (below, Anchor::End)];
            let labels = frames.into_iter().find_map(|(frame, anchor)| {
                let labels = behaviour::labels(self.out, version, frame, anchor);
                let fits = theme.line_height * labels.len() as i32 <= frame.height();
                (fits && labels.iter().all(|it| space.is_free(it.rect))).then_some(labels)
            });
            for label in labels.into_iter().flatten() {
                space.reserve(label.rect);
                self.out.scene.add(label);
            }
        }
    }

    /// Draws a dot below a bar for each keepalive, and names them once.
    fn renewals(&mut self, space: &mut FreeSpace) {
        let theme = self.out.theme;
        let mut points = Vec::new();
        for (lane, bar) in self.chart.lanes.iter().zip(&self.bars) {
            let mut right = i32::MIN;
            for &at in &lane.renewals {
                let dot = Rect::square(
                    Point { x: self.axis.clamped_x(at), y: bar.bottom + theme.padding },
                    theme.radius,
                );
                if right < dot.left && space.take([dot]).is_some() {
                    let id = id(
                        Layer::Elements,
                        format!("{} renews {}", program_name(lane.program), at.us()),
                    );
                    self.out
                        .scene
                        .add(Element::new(id, dot, Shape::Round, Style::Solid).hue(Hue::Grey));
                    right = dot.right;
                }
            }
            if right > i32::MIN {
                points.push((
                    Point {
                        x: right + theme.gap,
                        y: bar.bottom + theme.line_height / 2 + theme.stroke,
                    },
                    Anchor::Start,
                ));
            }
        }
        self.note(space, "renews".into(), &[Text::note(self.out.words.programs.renews)], &points);
    }
}
