//! Programs along one time axis: the fault, what each believes, its lease as it runs down and is renewed, and what etcd holds.

use engine::{
    base::Time,
    etcd::etcdctl::example::{Recipe, Side},
};
use model::{
    order::Order,
    present::tools::beliefs::{Lane, Sample},
    scene::{
        Anchor, Element, ElementKind, Font, Hue, Id, Layer, Point, Rect, Scene, Shape, Style, Tone,
    },
    text::{Words, measure::head},
};

/// Draws the copies of one program or of one version of it, or else the workers, if any has run.
pub fn scene(
    words: Words,
    samples: &[Sample],
    recipe: Option<Recipe>,
    version: Option<Side>,
    (width, height): (i32, i32),
) -> Option<Scene> {
    let lanes = lanes(samples, recipe, version);
    let has_lease =
        |lane: &Lane| samples.iter().flat_map(|it| &it.leases).any(|it| it.lane == *lane);
    let lines = lanes.len() + lanes.iter().filter(|lane| has_lease(lane)).count();
    let mut axis = Axis {
        words,
        samples,
        from: samples.first().filter(|_| lanes.len() > 1)?.at,
        to: samples.last()?.at,
        right: width - if width < 480 { 2 } else { NOW },
        pitch: ((height - 18) / lines as i32).clamp(17, 30),
        scene: Scene { width, ..Scene::default() },
    };
    axis.seconds();
    for lane in lanes {
        axis.lane(lane);
        if has_lease(&lane) {
            axis.lease(lane);
        }
    }
    Some(axis.scene)
}

/// Returns the lanes from the top: the fault, and then each version's copies above what etcd holds for it.
fn lanes(samples: &[Sample], recipe: Option<Recipe>, version: Option<Side>) -> Vec<Lane> {
    let mut lanes = vec![Lane::Fault];
    for entry in samples.iter().flat_map(|sample| &sample.entries) {
        if let Lane::Belief(example, _) | Lane::Etcd(example) = entry.lane
            && example.map(|it| it.recipe) == recipe
            && example.zip(version).is_none_or(|(it, side)| [side, Side::Caller].contains(&it.side))
            && !lanes.contains(&entry.lane)
            && lanes.len() < LANES_MAX
        {
            lanes.push(entry.lane);
        }
    }
    // a caller sees the keys of both versions
    let is_shared = |lane: &Lane| matches!(lane, Lane::Etcd(Some(it)) if it.side == Side::Caller);
    if lanes.iter().any(is_shared) {
        lanes.retain(|lane| is_shared(lane) || !matches!(lane, Lane::Etcd(_)));
    }
    lanes.order_by_key(|lane| match *lane {
        Lane::Fault => (None, 0),
        Lane::Belief(example, client) => (example.map(|it| it.side as u8), client),
        Lane::Etcd(example) => (example.map(|it| it.side as u8), u64::MAX),
    });
    lanes
}

struct Axis<'a> {
    words: Words,
    samples: &'a [Sample],
    from: Time,
    to: Time,
    right: i32,
    /// The height of a line.
    pitch: i32,
    /// It grows with each line.
    scene: Scene,
}

impl Axis<'_> {
    fn x(&self, at: Time) -> i32 {
        let whole = self.to.since(self.from).us().max(1);
        LEFT + ((self.right - LEFT) as u64 * at.since(self.from).us() / whole) as i32
    }

    fn id(&self, layer: Layer) -> Id {
        ElementKind::Detail { layer, name: "belief".into(), nth: self.scene.elements.len() }
            .shared()
    }

    fn write(&mut self, at: Point, text: &str, font: Font, tone: Tone) {
        let text = Element::text(self.id(Layer::Elements), at, Anchor::Start, text, font, tone);
        self.scene.add(text.hue(Hue::Alarm));
    }

    /// Begins a line, and returns its middle.
    fn line(&mut self, name: &str, font: Font, tone: Tone) -> i32 {
        let y = self.scene.height + self.pitch / 2;
        self.scene.height += self.pitch;
        self.write(Point { x: 0, y }, name, font, tone);
        y
    }

    /// Draws the scale, and the last compaction on it.
    fn seconds(&mut self) {
        let words = self.words;
        let mut taken = Vec::new();
        if let Some([_, after]) =
            self.samples.windows(2).rfind(|it| it[0].compacted < it[1].compacted)
        {
            let x = self.x(after.at);
            let name = words.programs.compaction;
            let (text, anchor, x) = if x > (LEFT + self.right) / 2 {
                (format!("{name} ↓"), Anchor::End, x + 4)
            } else {
                (format!("↓ {name}"), Anchor::Start, x - 4)
            };
            let mark = Element::text(
                self.id(Layer::Elements),
                Point { x, y: 8 },
                anchor,
                &text,
                Font::BoldWord,
                Tone::Ink,
            );
            taken.push(mark.rect.left - 48..mark.rect.right);
            self.scene.add(mark);
        }
        let every = if self.to.since(self.from) > Time::from_ms(10_000) { 5 } else { 1 };
        for second in self.from.us().div_ceil(1_000_000)..=self.to.us() / 1_000_000 {
            let x = self.x(Time::from_ms(second * 1000));
            if second % every == 0 && x + 44 < self.right && !taken.iter().any(|it| it.contains(&x))
            {
                self.write(Point { x, y: 8 }, &format!("{second} s"), Font::Literal, Tone::Muted);
                taken.push(x..x + 48);
            }
        }
        self.now(8, words.programs.now, false);
        self.scene.height = 18;
    }

    /// Writes into the column for the present, if there is one.
    fn now(&mut self, y: i32, text: &str, is_wrong: bool) {
        if self.scene.width - self.right == NOW {
            let tone = if is_wrong { Tone::Hue } else { Tone::Ink };
            let text =
                if Font::Word.width(text) <= NOW - 6 { text.into() } else { head(text, NOW - 6) };
            self.write(Point { x: self.right + 6, y }, &text, Font::Word, tone);
        }
    }

    fn lane(&mut self, lane: Lane) {
        let words = self.words;
        let text = &words.programs;
        let (name, style, hue) = match lane {
            Lane::Fault => (text.fault_lane.into(), Style::Solid, Hue::Ink),
            Lane::Belief(None, client) => (text.believes(client), Style::Tinted, Hue::You),
            Lane::Belief(Some(example), client) => (
                text.copy(&example.side_name().to_ascii_uppercase(), client),
                Style::Tinted,
                Hue::You,
            ),
            Lane::Etcd(_) => (text.holds.into(), Style::Plain, Hue::Ink),
        };
        let y = self.line(&name, Font::BoldWord, Tone::Ink);
        let mut next = 0;
        for run in self.samples.chunk_by(|one, other| one.entry(lane) == other.entry(lane)) {
            next += run.len();
            let Some(entry) = run[0].entry(lane) else { continue };
            let left = self.x(run[0].at);
            let right = self.samples.get(next).map_or(self.right, |sample| self.x(sample.at) - 1);
            let rect = Rect::between(left, right.max(left + 1), y, self.pitch - 2);
            let (style, hue) =
                if entry.is_wrong { (Style::Solid, Hue::Alarm) } else { (style, hue) };
            let whole = words.engine(&entry.text);
            let value = whole.rsplit_once(" = ").filter(|_| !whole.contains(", ")).map(|it| it.1);
            let start = (rect.width() > NOW / 2).then(|| head(&whole, rect.width() - 8));
            let mut forms = [whole.as_str()]
                .into_iter()
                .chain(value)
                .chain(whole.split([':', '，']).next())
                .chain(start.as_deref());
            let label = forms.find(|it| Font::Word.width(it) <= rect.width()).unwrap_or_default();
            let tone = if style == Style::Solid { Tone::Inverse } else { Tone::Ink };
            let bar = Element::new(self.id(Layer::Frames), rect, Shape::Box(3), style).hue(hue);
            self.scene
                .add(Element { hint: whole.clone(), ..bar.caption(0, label, Font::Word, tone) });
        }
        match (self.samples.last().and_then(|now| now.entry(lane)), lane) {
            (Some(entry), _) => self.now(y, &words.engine(&entry.text), entry.is_wrong),
            (None, Lane::Belief(..)) => self.now(y, text.killed, false),
            (None, Lane::Fault | Lane::Etcd(_)) => {}
        }
    }

    /// Draws the time that a lease has left as an area, and a cross where the lease ends.
    fn lease(&mut self, lane: Lane) {
        let words = self.words;
        let y = self.line(words.programs.lease, Font::Word, Tone::Muted);
        let height = self.pitch - 4;
        let ground = y + height / 2;
        let percent = |sample: &Sample| sample.leases.iter().find(|it| it.lane == lane)?.percent;
        let mut path = format!("M{LEFT} {ground}");
        for sample in self.samples {
            let top = ground - height * percent(sample).unwrap_or(0) as i32 / 100;
            path += &format!("L{} {top}", self.x(sample.at));
        }
        self.scene.add(Element::path(
            self.id(Layer::Lines),
            format!("{path}V{ground}Z"),
            Style::Tinted,
        ));
        for pair in self
            .samples
            .windows(2)
            .filter(|it| percent(&it[0]).is_some() && percent(&it[1]).is_none())
        {
            let rect = Rect::around(self.x(pair[1].at), y, 9, 9);
            self.scene.add(
                Element::new(self.id(Layer::Badges), rect, Shape::Cross, Style::Line)
                    .hue(Hue::Alarm),
            );
        }
        if self.samples.last().and_then(percent).is_none() {
            self.now(y, words.programs.lease_gone, false);
        }
    }
}

/// The widths of the names, and of the column for the present.
const LEFT: i32 = 84;
const NOW: i32 = 170;
const LANES_MAX: usize = 9;
