//! *Who believed what*: one lane for each program along an axis of time. Red is a wrong belief.

use super::{Canvas, id, program_name, wordings::cut};
use engine::base::Time;
use figures::{
    read::entry::label,
    scene::{Anchor, Element, Em, Hue, Layer, Rect, Shape, Style, Text},
};
use model::present::pictures::programs::{
    belief::is_passive,
    chart::{BeliefChart, Lane, LaneSubject, Milestone, Stretch},
};

const NAME_WIDTH: Em = Em(6.5);
const NARROW_NAME_WIDTH: Em = Em(4.5);
const MIN_TICK_PITCH: Em = Em(5.0);
const BAR_TYPE_SIZE: i32 = 13;
const NEWEST_VALUE_WIDTH: Em = Em(2.0);
const TICK_SECONDS: [u64; 4] = [1, 2, 5, 10];

/// The room of the lanes, and the time that it stands for.
#[derive(Clone, Copy)]
struct Axis<'a> {
    chart: &'a BeliefChart,
    plot: Rect,
}

impl Axis<'_> {
    fn x(&self, time: Time) -> i32 {
        let whole = self.chart.end.since(self.chart.start).us().max(1);
        let part = time.since(self.chart.start).us().min(whole);
        self.plot.left + (self.plot.width().max(0) as u64 * part / whole) as i32
    }

    fn span(&self, stretch: &Stretch, line: Rect) -> Rect {
        let (left, right) = (self.x(stretch.start), self.x(stretch.end.unwrap_or(self.chart.now)));
        Rect { left, right, ..line }
    }
}

impl Canvas<'_> {
    pub(super) fn chart(&mut self) {
        let (layout, theme) = (self.layout, self.theme);
        let Some((chart, rect)) = self.view.chart.as_ref().zip(layout.chart) else { return };
        self.scene.add(self.sheet("chart", rect, Style::Card));

        let mut body = rect.shrink_x(layout.inset);
        body.take_top(layout.padding);
        let head = body.take_top(layout.title_height);
        let title = Text::words(self.words.programs.chart).bold();
        let title = self.label(layout.title, "chart title", [title], head, Anchor::Start);
        let mut names =
            body.take_left(theme.px(if layout.is_wide { NAME_WIDTH } else { NARROW_NAME_WIDTH }));
        let lanes_height = layout.lane_height * chart.lanes.len() as i32;
        let axis = Axis { chart, plot: body.take_top(lanes_height) };

        for (at, lane) in chart.lanes.iter().enumerate() {
            self.lane(
                axis,
                lane,
                names.take_top(layout.lane_height),
                axis.plot.row(at, chart.lanes.len()),
            );
        }
        self.faults(axis, Rect { left: title.right + theme.padding, ..head });
        self.scale(axis, body.take_top(theme.line_height + theme.gap));
    }

    fn lane(&mut self, axis: Axis, lane: &Lane, name_frame: Rect, row: Rect) {
        let theme = self.theme;
        let (name, title) = match &lane.subject {
            LaneSubject::Program(program, Some(example)) => {
                let letter = example.side_name().to_ascii_uppercase();
                (program_name(*program), format!("{letter} · c{}", program.client))
            }
            LaneSubject::Program(program, None) => {
                (program_name(*program), format!("c{}", program.client))
            }
            LaneSubject::Key(key) => ("key".into(), label::key(key)),
            LaneSubject::Store | LaneSubject::Fault => ("store".into(), "etcd".into()),
        };
        let titles = cut(&title).map(|it| Text::literal(it).bold());
        self.label(theme, format!("lane {name}"), titles, name_frame, Anchor::Start);

        let is_belief = matches!(lane.subject, LaneSubject::Program(..));
        let line = row.with_height(row.height() * 5 / 6 + 1);
        for stretch in &lane.stretches {
            let mut rect = axis.span(stretch, line);
            if !is_belief && stretch.end.is_none() {
                // a value that was written just now has no width yet
                rect.right = rect.right.max(rect.left + theme.px(NEWEST_VALUE_WIDTH));
                rect.right = rect.right.min(row.right + self.layout.inset);
            }
            if rect.width() <= theme.stroke && !stretch.is_wrong {
                continue;
            }
            rect.right = (rect.right - 1).max(rect.left + 1);
            let style = match (stretch.is_wrong, is_belief && !is_passive(&stretch.text)) {
                (true, _) => Style::Solid,
                (false, true) => Style::Band,
                (false, false) => Style::Folded,
            };

            // of `pet = cat`, the value says enough
            let whole = self.words.engine(&stretch.text);
            let whole = whole.trim_end_matches(['.', '。']);
            let value = whole.rsplit_once(" = ").filter(|_| !whole.contains(", ")).map(|it| it.1);
            let wordings = [whole].into_iter().chain(value).map(Text::words);
            let frame = rect.shrink_x(theme.padding.min(rect.width() / 5));
            let id = id(Layer::Frames, format!("lane {name} {}", stretch.start.us()));
            let bar = Element::new(id, rect, Shape::Box(theme.gap), style).hue(Hue::Alarm);
            let small = theme.with_type_size(theme.type_size.min(BAR_TYPE_SIZE));
            let bar = small.write(bar, &small.fit(wordings, frame.width()), frame, Anchor::Start);
            self.scene.add(Element { hint: whole.into(), ..bar });
        }
    }

    /// Draws a bracket above the lanes for each fault. Their names stay clear of the title.
    fn faults(&mut self, axis: Axis, mut head: Rect) {
        let (theme, top) = (self.theme, axis.plot.top);
        for fault in &axis.chart.faults {
            let Rect { left, right, .. } = axis.span(fault, head);
            let name = format!("fault {}", fault.start.us());
            let path = format!("M{left} {}v-{1}H{right}v{1}", top + 1, theme.gap);
            self.scene
                .add(Element::path(id(Layer::Lines, &name), path, Style::Thin).hue(Hue::Grey));

            let text = Text::note(self.words.engine(&fault.text));
            let place =
                Rect::around(left.midpoint(right), top - theme.margin, theme.width(&text), 0);
            if place.width() <= head.width() {
                let place = place.clamp_x(head);
                self.label(theme, name, [text], place, Anchor::Middle);
                head.left = place.right + theme.padding;
            }
        }
    }

    /// Writes the seconds, and among them the name of the milestone at its line.
    fn scale(&mut self, axis: Axis, line: Rect) {
        let (theme, text, chart) = (self.theme, &self.words.programs, axis.chart);
        let mut taken = Rect::default();
        if let Some((time, milestone)) = chart.milestone {
            let x = axis.x(time);
            let path = format!("M{x} {}V{}", axis.plot.top, line.top + theme.stroke);
            self.scene.add(Element::path(id(Layer::Ways, "milestone"), path, Style::Thin));
            let name = Text::words(match milestone {
                Milestone::LeaseEnded => text.lease_ended.into(),
                Milestone::Compaction => text.compaction.into(),
                Milestone::Killed(client) => text.killed(client),
            });
            let place =
                Rect::around(x, line.center_y(), theme.width(&name), line.height()).clamp_x(line);
            taken =
                self.label(theme, "milestone", [name], place, Anchor::Middle).expand(theme.padding);
        }

        let pitch =
            |seconds: u64| axis.x(chart.start + Time::from_ms(1000 * seconds)) - axis.plot.left;
        let every = TICK_SECONDS.into_iter().find(|it| pitch(*it) >= theme.px(MIN_TICK_PITCH));
        let every = every.unwrap_or(2 * TICK_SECONDS[3]);
        let seconds = chart.start.us().div_ceil(1_000_000)..=chart.end.us() / 1_000_000;
        for second in seconds.filter(|second| second % every == 0) {
            let number = Text::note(text.seconds(&second.to_string()));
            let x = axis.x(Time::from_ms(1000 * second));
            let place = Rect::around(x, line.center_y(), theme.width(&number), line.height());
            if !place.intersects(taken) && place.right <= line.right + theme.gap {
                self.label(theme, format!("second {second}"), [number], place, Anchor::Middle);
            }
        }
    }
}
