//! The picture of programs. Clients are above, and etcd is below as one store. Requests travel
//! down, and answers and events up.
//!
//! ```text
//! ┌ c1 ────── wrong for 3 s ┐ ┌ c2 ─────────────────────┐   card.rs
//! │ “I have the lock.”      │ │ “I have the lock.”      │
//! └──────────┬──────────────┘ └───────────┬─────────────┘
//!        (done = 1)                  (keep alive)           cable.rs
//! ┌ n1’s store ──────────▼────────────────▼─────────────┐
//! │ c2’s key      ( ●          >   holds the lock       │   store.rs
//! ├ Who believed what ──────────────────────────────────┤   chart.rs
//! ```

mod cable;
mod card;
mod chart;
mod layout;
mod menus;
mod store;
mod table;
mod view;
mod wordings;

use engine::{
    base::{SmallMap, Time},
    etcd::etcdctl::example::Example,
};
use figures::{
    read::entry::short_names::{Drawn, ShortNames, WrittenAt},
    scene::{
        Anchor, Control, Element, ElementKind, Id, Layer, Rect, Scene, Shape, Style, Text, Theme,
        Tone,
    },
    widgets::Painter,
};
use layout::Layout;
pub use menus::offers;
use model::{
    present::pictures::programs::{Capacity, ProgramId, ProgramsView, history::ClientHistory},
    state::State,
    text::Words,
};
use std::fmt::Display;
pub use view::{answer, stage};

pub struct ProgramsPicture {
    pub view: ProgramsView,
    pub scene: Scene,
    pub targets: SmallMap<Id, Target>,
}

/// What a click opens.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Target {
    Program(ProgramId),
    HiddenPrograms,
    Code(Example),
    Ring,
}

impl ProgramsPicture {
    pub fn new(
        words: Words,
        theme: Theme,
        state: &State,
        history: &mut ClientHistory,
        (width, height): (i32, i32),
    ) -> ProgramsPicture {
        let stage = Rect::from_size(width, height).expand(-1);
        let (mode, timeline) = (state.mode(), state.lab.timeline());
        let (lesson, omitted) = (mode.file, model::present::stage::omitted(state));
        let key = state.ui.options.choice.key.as_ref();
        let mut plan = |capacity| {
            let view = ProgramsView::new(&state.lab, history, lesson, key, omitted, capacity);
            (Layout::new(theme, stage, &view), view)
        };
        let capacity = layout::capacity(theme, stage, omitted);
        let (mut layout, mut view) = plan(capacity);
        // the store gives up a key before the picture scrolls
        if layout.bottom > stage.bottom && view.etcd.keys.len() == capacity.keys {
            (layout, view) = plan(Capacity { keys: capacity.keys - 1, ..capacity });
        }

        let theme = layout.theme;
        let mut canvas = Canvas {
            painter: Painter { theme, words: words.pictures(), names: &short_names(&view) },
            theme,
            words: &words,
            view: &view,
            layout: &layout,
            now: timeline.now(),
            section_start: mode.section_start.and_then(|it| Some(timeline.moment(it)?.at)),
            scene: Scene { width, height: height.max(layout.bottom + 1), elements: Vec::new() },
            targets: SmallMap::default(),
        };
        let sockets = canvas.cards();
        let store = canvas.store();
        canvas.band();
        canvas.cables(&sockets, store.as_ref());
        canvas.chart();

        let Canvas { scene, targets, .. } = canvas;
        ProgramsPicture { view, scene, targets }
    }
}

fn short_names(view: &ProgramsView) -> ShortNames {
    let traffic = view.shown().flat_map(|it| it.traffic.iter().chain(it.news()));
    let mut drawn = Drawn::default();
    for key in traffic.filter_map(|it| it.key.as_ref()) {
        drawn.add(key, None, WrittenAt::Unknown);
    }
    if let Some(store) = &view.etcd.store {
        drawn.add_store(store);
    }
    ShortNames::new(&drawn)
}

/// Collects the scene. Each file of this folder adds its part.
struct Canvas<'a> {
    painter: Painter<'a>,
    theme: Theme,
    words: &'a Words,
    view: &'a ProgramsView,
    layout: &'a Layout,
    now: Time,
    /// In a figure, what has arrived by then belongs to an earlier section.
    section_start: Option<Time>,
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

impl Canvas<'_> {
    fn sheet(&self, name: impl Display, rect: Rect, style: Style) -> Element {
        Element::new(id(Layer::Ground, name), rect, Shape::Box(self.theme.card_radius), style)
    }

    fn button(&mut self, element: Element, name: impl Into<String>, target: Target) {
        self.targets.insert(element.id.clone(), target);
        self.scene.add(element.control(Control::Button(name.into())));
    }

    /// Writes the first wording that fits, and returns its place.
    fn label(
        &mut self,
        theme: Theme,
        name: impl Display,
        wordings: impl IntoIterator<Item = Text>,
        frame: Rect,
        anchor: Anchor,
    ) -> Rect {
        let text = theme.fit(wordings, frame.width());
        let label = theme.label(id(Layer::Elements, name), &text, frame, anchor);
        let rect = label.rect;
        self.scene.add(label);
        rect
    }

    /// Draws what a lesson puts between the clients and etcd. The cables pass behind it, except
    /// for those of the last cards, which may bypass it.
    fn band(&mut self) {
        let Some(((name, note), mut rect)) = self.view.band.as_ref().zip(self.layout.band) else {
            return;
        };
        let cards = || self.view.cards.iter().zip(&self.layout.cards);
        if cards().any(|(card, _)| card.bypasses_band) {
            let Some((_, last)) = cards().rfind(|(card, _)| !card.bypasses_band) else { return };
            rect.right = last.right;
        }

        let shape = Shape::Box(self.theme.card_radius);
        self.scene.add(Element::new(id(Layer::Frames, "band"), rect, shape, Style::Disk));

        let mut line = rect.shrink_x(self.layout.inset);
        let title = wordings::cut(name).map(|it| Text::literal(it).bold());
        let title = self.label(self.layout.title, "band name", title, line, Anchor::Start);
        line.left = title.right + self.theme.margin;
        let note = Text::literal(note).tone(Tone::Muted);
        self.label(self.theme, "band note", [note], line, Anchor::End);
    }
}
