//! The two figures of programs: what each client holds now, and what each has believed over time.

mod behaviour;
mod beliefs;
mod etcd;
mod holdings;
mod wire;

use crate::{
    options::Options,
    read::{
        Source,
        disks::Disks,
        entry::short_names::{Drawn, ShortNames, WrittenAt},
        programs::{ProgramId, ProgramsView, chart::BeliefChart},
    },
    scene::{
        Anchor, Control, Element, ElementKind, Em, Hue, Id, Layer, Rect, Scene, Shape, Style,
        TYPE_SIZE, Text, Theme, Tone,
    },
    text::{Translate, Words},
    widgets::{ClientFigure, Painter},
};
use engine::{base::SmallMap, etcd::etcdctl::example::Example, lab::lesson::CloseUpLayer};
use std::fmt::Display;

/// The height that a lesson's figure asks for. It leaves a small laptop room for a question.
pub const FIGURE_HEIGHT: i32 = 350;
const WIDE_WIDTH: Em = Em(43.0);
/// The type grows up to this size, while the stage stays this large.
const MAX_TYPE_SIZE: i32 = 18;
const GROWN_SIZE: (Em, Em) = (Em(50.0), Em(23.0));
const MAX_SIZE: (Em, Em) = (Em(62.0), Em(30.0));

pub struct ProgramsPicture {
    pub view: ProgramsView,
    /// `None` if no program has had a belief.
    pub chart: Option<BeliefChart>,
    pub scene: Scene,
    pub targets: SmallMap<Id, Target>,
}

/// What a click opens.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Target {
    Program(ProgramId),
    HiddenPrograms,
    Layer(CloseUpLayer),
    Ring,
}

/// Draws the layer that is chosen. Returns `None` for a run that isn't divided into steps.
pub fn draw(
    source: &Source,
    (width, height): (i32, i32),
    options: &Options,
    disks: &mut Disks,
    translate: Translate,
) -> Option<ProgramsPicture> {
    let steps = source.playhead?.nearby.steps;
    let has_links =
        options.handles.is_some() && !source.omitted.details && source.section.start.is_none();
    let mut themes =
        (TYPE_SIZE..=MAX_TYPE_SIZE).rev().map(|size| options.theme.with_type_size(size));
    let links = |theme: &Theme| if has_links { theme.button_height + theme.gap } else { 0 };
    let theme =
        themes.find(|it| it.px(GROWN_SIZE.0) <= width && it.px(GROWN_SIZE.1) + links(it) <= height);
    let theme = theme.unwrap_or(options.theme.with_type_size(TYPE_SIZE));
    let whole = Rect::from_size(width, height)
        .expand(-1)
        .at_most(theme.px(MAX_SIZE.0), theme.px(MAX_SIZE.1));
    let (is_narrow, is_over_time) =
        (width < theme.px(WIDE_WIDTH), source.choice.layer == CloseUpLayer::Beliefs);

    disks.clients.update(source.timeline);
    let read = |has_footer: bool| {
        let mut stage = whole;
        let footer =
            stage.take_bottom(if has_footer { theme.button_height + theme.gap } else { 0 });
        let (mut capacity, room) =
            (holdings::capacity(&theme, stage, is_narrow), beliefs::capacity(&theme, stage));
        if is_over_time && disks.clients.has_beliefs() {
            capacity.programs = room.0;
        }
        let view = ProgramsView::new(source, steps, &disks.clients, capacity);
        (BeliefChart::new(source, steps, &disks.clients, &view.shown, room), view, stage, footer)
    };
    let (mut chart, mut view, mut stage, mut footer) = read(has_links);
    // the programs that have no room are counted in the line of the links
    if !has_links && !view.hidden.is_empty() {
        (chart, view, stage, footer) = read(true);
    }

    let mut out = ProgramsBuilder {
        source,
        view: &view,
        painter: Painter {
            theme,
            words: options.words,
            names: &short_names(&view, chart.as_ref()),
        },
        theme,
        words: options.words,
        translate,
        is_narrow,
        scene: Scene { width, height, elements: Vec::new() },
        targets: SmallMap::default(),
    };
    let text = &options.words.programs;
    let link = match &chart {
        Some(chart) if is_over_time => {
            beliefs::draw(&mut out, chart, stage);
            Some((CloseUpLayer::First, format!("‹ {}", text.holdings)))
        }
        chart => {
            holdings::draw(&mut out, stage);
            chart.as_ref().map(|_| (CloseUpLayer::Beliefs, format!("{} ›", text.beliefs)))
        }
    };
    out.links(link.filter(|_| has_links), footer);
    let ProgramsBuilder { scene, targets, .. } = out;
    Some(ProgramsPicture { view, chart, scene, targets })
}

pub fn version_name(words: Words, example: Example) -> String {
    words.programs.program(&example.side_name().to_ascii_uppercase())
}

fn short_names(view: &ProgramsView, chart: Option<&BeliefChart>) -> ShortNames {
    let traffic = view.shown.iter().flat_map(|it| it.traffic.iter().chain(it.news()));
    let held = view.shown.iter().flat_map(|it| &it.held).map(|it| &it.key);
    let charted = chart.iter().flat_map(|it| &it.keys).map(|it| &it.key);
    let mut drawn = Drawn::default();
    for key in traffic.filter_map(|it| it.key.as_ref()).chain(held).chain(charted) {
        drawn.add(key, None, WrittenAt::Unknown);
    }
    if let Some(store) = &view.etcd.store {
        drawn.add_store(store);
    }
    ShortNames::new(&drawn)
}

/// Collects the scene. Each file of this folder adds its part.
struct ProgramsBuilder<'a> {
    source: &'a Source<'a>,
    view: &'a ProgramsView,
    painter: Painter<'a>,
    theme: Theme,
    words: Words,
    translate: Translate<'a>,
    is_narrow: bool,
    scene: Scene,
    targets: SmallMap<Id, Target>,
}

/// An element has a name, by which it stays the same one in the next scene.
fn id(layer: Layer, name: impl Display) -> Id {
    ElementKind::Detail { layer, name: name.to_string(), nth: 0 }.shared()
}

/// Returns a program's part of those names.
fn program_name(ProgramId { client, command }: ProgramId) -> String {
    format!("c{client}.{}", command.unwrap_or(0))
}

impl ProgramsBuilder<'_> {
    fn button(&mut self, element: Element, name: impl Into<String>, target: Target) {
        self.targets.insert(element.id.clone(), target);
        self.scene.add(element.control(Control::Button(name.into())));
    }

    /// Writes the first wording that fits, and returns its place.
    fn label(
        &mut self,
        name: impl Display,
        wordings: impl IntoIterator<Item = Text>,
        frame: Rect,
        anchor: Anchor,
    ) -> Rect {
        let text = self.theme.fit(wordings, frame.width());
        let label = self.theme.label(id(Layer::Elements, name), &text, frame, anchor);
        let rect = label.rect;
        self.scene.add(label);
        rect
    }

    /// Draws a program's client as the button of its menu. Its name stands in `room`.
    fn client(&mut self, program: ProgramId, version: Option<Example>, figure: Rect, room: Rect) {
        let (client, running) = (program.client, self.view.all().find(|it| it.id == program));
        let letter =
            version.map(|it| format!("{} · c{client}", it.side_name().to_ascii_uppercase()));
        let name = letter.or_else(|| running.and_then(|it| it.name.clone()));
        // a program that runs at your terminal has beliefs of its own, so it has neither your name nor your colour
        let name = name.or_else(|| program.command.map(|_| format!("c{client}")));
        let names = ShortNames::default().with_clients(name.map(|name| (client, name)).as_slice());
        let is_paused = running.is_some_and(|it| it.is_paused);

        // a client can run several programs
        let mut own = Scene { elements: Vec::new(), ..self.scene };
        ClientFigure { id: client, is_paused }.draw(
            &Painter { names: &names, ..self.painter },
            &mut own,
            figure,
            Some(room),
        );
        let drawn = &mut own.elements[0];
        if program.command.is_some() && !is_paused {
            drawn.hue = Hue::Ink;
        }
        let place = drawn.rect;
        self.scene.add_copy(&program_name(program), own);
        if running.is_some() {
            let id = id(Layer::Handles, format!("menu {}", program_name(program)));
            let target = Element::new(id, place, Shape::Box(self.theme.padding), Style::Clear);
            self.button(
                target,
                self.words.stage.actions(&format!("c{client}")),
                Target::Program(program),
            );
        }
    }

    /// Writes the link to the other figure, and counts the programs that have no room.
    fn links(&mut self, link: Option<(CloseUpLayer, String)>, line: Rect) {
        let (theme, count) = (self.theme, self.view.hidden.len());
        let hidden = (count > 0).then(|| {
            (Target::HiddenPrograms, self.words.programs.more_clients(count), Anchor::End)
        });
        let link = link.map(|(layer, name)| (Target::Layer(layer), name, Anchor::Start));
        for (target, name, anchor) in link.into_iter().chain(hidden) {
            let text = Text::words(&name).bold().tone(Tone::Hue);
            let rect =
                line.align(theme.width(&text) + 2 * theme.padding, theme.button_height, anchor);
            let link = theme.tile(
                id(Layer::Elements, format!("link {anchor:?}")),
                &[text],
                Style::Clear,
                rect,
            );

            self.button(link.hue(Hue::You), name, target);
        }
    }
}
