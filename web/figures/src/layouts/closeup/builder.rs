//! Collects a close-up: its elements, and what a click on them chooses. An element has a name, by
//! which it stays the same one in the next scene.

use super::{CloseUp, PartSource};
use crate::{
    handles::button_name,
    options::Choice,
    read::entry::short_names::ShortNames,
    scene::{
        Anchor, Control, Element, ElementKind, Em, Hue, Id, Layer, Point, Rect, Shape, Style, Text,
        Theme, Tone,
    },
    text::Words,
    widgets::{Painter, arrow},
};
use engine::lab::lesson::CloseUpLayer;
use std::fmt::Display;

const PARAGRAPH_WIDTH: Em = Em(34.0);
/// On a high stage, a picture is stretched by at most this many percent.
const MAX_STRETCH: i32 = 125;

pub(super) struct CloseUpBuilder<'a> {
    pub source: &'a PartSource<'a>,
    pub painter: Painter<'a>,
    pub theme: Theme,
    pub words: Words,
    /// The room of the picture, above the links to its other layers.
    pub stage: Rect,
    pub result: CloseUp,
}

impl<'a> CloseUpBuilder<'a> {
    pub fn new(source: &'a PartSource<'a>, names: &'a ShortNames, height: Em) -> Self {
        let PartSource { theme, words, size: (width, whole), .. } = *source;
        let mut stage = Rect::from_size(width, whole).expand(-1);
        stage.take_bottom(source.links_height(&theme));
        let mut result = CloseUp::default();
        (result.scene.width, result.scene.height) = source.size;
        let stage = stage.at_most(width, theme.px(height) * MAX_STRETCH / 100);
        CloseUpBuilder {
            source,
            painter: Painter { theme, words, names },
            theme,
            words,
            stage,
            result,
        }
    }

    pub fn finish(self, answer: impl Into<String>, more: impl Into<String>) -> CloseUp {
        CloseUp { answer: answer.into(), more: more.into(), ..self.result }
    }

    /// Writes the links to the layers that aren't open below the picture. The first layer comes first.
    pub fn links(&mut self, open: CloseUpLayer, layers: &[(CloseUpLayer, &str)]) {
        let height = self.source.links_height(&self.theme);
        let mut line = self.stage.below(height).take_bottom(self.theme.button_height);
        for (at, &(layer, name)) in
            layers.iter().enumerate().filter(|(_, it)| it.0 != open && height > 0)
        {
            let words = if at == 0 { format!("‹ {name}") } else { format!("{name} ›") };
            let text = Text::words(&words).bold().tone(Tone::Hue);
            let width = self.theme.width(&text) + 2 * self.theme.padding;
            if width <= line.width() {
                let id = self.id(Layer::Elements, format!("link to {layer:?}"));
                let link = self.theme.tile(id, &[text], Style::Clear, line.take_left(width));
                self.choice(link.hue(Hue::You), words, self.source.layer(layer));
            }
        }
    }

    pub fn add(&mut self, element: Element) {
        self.result.scene.add(element);
    }

    /// Adds a button that changes what's chosen.
    pub fn choice(&mut self, element: Element, name: impl Into<String>, to: Choice) {
        self.result.choices.insert(element.id.clone(), to);
        let name = button_name(&element, &name.into());
        self.add(element.control(Control::Button(name)));
    }

    pub fn id(&self, layer: Layer, name: impl Display) -> Id {
        ElementKind::Detail { layer, name: name.to_string(), nth: 0 }.of(self.source.machine.id)
    }

    /// Returns the first wording that fits, as a bare text.
    pub fn label(
        &self,
        name: impl Display,
        wordings: impl IntoIterator<Item = Text>,
        frame: Rect,
        anchor: Anchor,
    ) -> Element {
        self.theme.label(
            self.id(Layer::Elements, name),
            &self.theme.fit(wordings, frame.width()),
            frame,
            anchor,
        )
    }

    /// Adds grey words if they fit, and returns their place.
    pub fn note(
        &mut self,
        name: impl Display,
        words: impl Into<String>,
        frame: Rect,
        anchor: Anchor,
    ) -> Rect {
        let label = self.label(name, [Text::note(words)], frame, anchor);
        let rect = label.rect;
        self.add(label);
        rect
    }

    /// Returns the first wording that fits into a tile in this column.
    pub fn fit(&self, wordings: impl IntoIterator<Item = Text>, column: Rect) -> Text {
        self.theme.fit(wordings, column.width() - self.theme.padding)
    }

    /// Returns bold words in a round outline, as near to `x` as the frame allows.
    pub fn pill(
        &self,
        name: impl Display,
        text: Text,
        style: Style,
        x: i32,
        frame: Rect,
    ) -> Element {
        let mut pill = self.painter.pill(self.id(Layer::Badges, name), text, style);
        pill.rect = pill.rect.translate(Point { x, y: frame.center_y() }).clamp_x(frame);
        pill
    }

    pub fn shape(
        &self,
        layer: Layer,
        name: impl Display,
        rect: Rect,
        shape: Shape,
        style: Style,
    ) -> Element {
        Element::new(self.id(layer, name), rect, shape, style)
    }

    /// Returns a curve, an arrow or a path in the scene's own coordinates.
    pub fn line(&self, name: impl Display, shape: Shape, style: Style) -> Element {
        self.shape(Layer::Ways, name, Rect::default(), shape, style)
    }

    /// Returns an upright line at `x`, as high as a frame. Unlike a path, it can slide.
    pub fn rule(&self, name: &str, x: i32, frame: Rect) -> Element {
        let rect = Rect::around(x, frame.center_y(), self.theme.stroke, frame.height());
        self.shape(Layer::Badges, name, rect, Shape::Round, Style::Solid)
    }

    /// Draws the beam from something to its enlargement below it.
    pub fn funnel(&mut self, name: &str, from: Rect, to: Rect, hue: Hue) {
        let (top, bottom) = (from.bottom, to.top);
        let y = top.midpoint(bottom);
        let down = format!("C{0} {y} {1} {y} {1} {bottom}", from.right, to.right);
        let up = format!("C{0} {y} {1} {y} {1} {top}", to.left, from.left);
        let path = format!("M{} {top}{down}H{}{up}Z", from.right, to.left);
        self.add(Element::path(self.id(Layer::Lines, name), path, Style::Veil).hue(hue));
    }

    /// Writes sentences in the middle of a frame, in as many lines as that has.
    pub fn paragraph(&mut self, name: &str, text: &str, frame: Rect) {
        let pitch = self.theme.line_height + self.theme.stroke;
        let mut lines = self.theme.wrap(text, frame.width().min(self.theme.px(PARAGRAPH_WIDTH)));
        lines.truncate((frame.height() / pitch) as usize);
        let mut block = frame.with_height(pitch * lines.len() as i32);
        for (at, line) in lines.into_iter().enumerate() {
            self.note(format!("{name} {at}"), line, block.take_top(pitch), Anchor::Middle);
        }
    }

    /// Returns a box in a column, with the lines that fit.
    pub fn tile(&self, name: impl Display, lines: &[Text], style: Style, column: Rect) -> Element {
        let rect = column.shrink_x(self.theme.stroke);
        let fitting = lines.iter().filter(|line| self.theme.width(line) <= rect.width());
        let lines = Vec::from_iter(
            fitting.take((rect.height() / self.theme.line_height) as usize).cloned(),
        );
        let tile = self.theme.tile(self.id(Layer::Elements, name), &lines, style, rect);
        tile.shape(Shape::Box(self.theme.padding))
    }

    pub fn arrow(&self, name: impl Display, corners: Vec<Point>, hue: Hue) -> Element {
        arrow(self.id(Layer::Ways, name), corners, hue)
    }

    /// Makes a frame a button, without drawing anything.
    pub fn target(&mut self, frame: Rect, name: impl Into<String>, to: Choice) {
        let (name, shape) = (name.into(), Shape::Box(self.theme.padding));
        let id = format!("target {}", self.result.choices.len());
        self.choice(self.shape(Layer::Handles, id, frame, shape, Style::Clear), name, to);
    }
}
