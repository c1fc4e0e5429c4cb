//! Collects a close-up: its sheets, its elements and what a click on them chooses. An element has a
//! name, by which it stays the same one in the next scene.

use super::{CloseUp, LEAST, Source};
use figures::{
    options::Choice,
    read::entry::{label::Label, short_names::ShortNames},
    scene::{
        Anchor, Control, Element, ElementKind, Em, Gauge, Hue, Id, Inner, Layer, Point, Rect,
        Shape, Style, Text, Theme, Tone,
    },
    widgets::{Bar, Painter},
};
use model::text::Words;
use std::fmt::Display;

/// A lower stage has tighter titles.
const TALL_STAGE: Em = Em(36.0);
const TITLE_TYPE_SIZE: i32 = 15;
/// More words of a command would never fit.
const CAUSE_WORDS: usize = 30;
const PARAGRAPH_WIDTH: Em = Em(40.0);

pub struct CloseUpBuilder<'a> {
    pub source: &'a Source<'a>,
    pub painter: Painter<'a>,
    pub theme: Theme,
    pub words: &'a Words,
    pub stage: Rect,
    pub result: CloseUp,
    /// The name of the small sheets, if they have no room.
    hidden: Option<&'static str>,
}

impl<'a> CloseUpBuilder<'a> {
    pub fn new(source: &'a Source<'a>, names: &'a ShortNames) -> Self {
        let Source { theme, words, size: (width, height), .. } = *source;
        let stage = Rect::from_size(width, height).expand(-1);
        CloseUpBuilder {
            source,
            painter: Painter { theme, words: words.pictures(), names },
            theme,
            words: &source.words,
            stage,
            result: CloseUp::default(),
            hidden: None,
        }
    }

    pub fn finish(mut self, answer: impl Into<String>, more: impl Into<String>) -> CloseUp {
        (self.result.scene.width, self.result.scene.height) = self.stage.expand(1).size();
        CloseUp { answer: answer.into(), more: more.into(), ..self.result }
    }

    pub fn is_tall(&self) -> bool {
        self.stage.height() >= self.theme.px(TALL_STAGE)
    }

    pub fn add(&mut self, element: Element) {
        self.result.scene.add(element);
    }

    /// Adds a button that changes what's chosen.
    pub fn choice(&mut self, element: Element, name: impl Into<String>, to: Choice) {
        self.result.choices.insert(element.id.clone(), to);
        self.add(element.control(Control::Button(name.into())));
    }

    pub fn id(&self, layer: Layer, name: impl Display) -> Id {
        ElementKind::Detail { layer, name: name.to_string(), nth: 0 }.of(self.source.machine.id)
    }

    /// Returns the places of the main picture and of the small sheets. One of them may have none.
    pub fn split(&mut self, name: &'static str, height: Em) -> (Option<Rect>, Option<Rect>) {
        let mut main = self.stage;
        if self.source.choice.is_expanded {
            return (None, Some(self.expanded()));
        }
        if self.source.focus.omits_details {
            return (Some(main), None);
        }
        let rest = main.height() - self.theme.px(height) - self.theme.margin;
        if rest < LEAST.1 || self.source.is_narrow() {
            self.hidden = Some(name);
            return (Some(main), None);
        }

        let small = main.take_bottom(self.theme.px(height));
        main.take_bottom(self.theme.margin);
        let area = self.shape(
            Layer::Lines,
            "expand",
            small,
            Shape::Box(self.theme.card_radius),
            Style::Clear,
        );
        self.choice(area, name, Choice { is_expanded: true, ..self.source.choice.clone() });
        (Some(main), Some(small))
    }

    /// Returns the places of two small sheets: side by side, or in full, one above the other.
    pub fn two_sheets(&self, frame: Rect) -> [Rect; 2] {
        if self.source.choice.is_expanded {
            let [first, _, second] = frame.bands([(0, 4), (self.theme.margin, 0), (0, 3)]);
            return [first, second];
        }
        let width = (frame.width() - self.theme.margin) / 2;
        [Anchor::Start, Anchor::End].map(|anchor| frame.align(width, frame.height(), anchor))
    }

    /// Draws the way back to the main picture, and returns the room below that.
    pub fn expanded(&mut self) -> Rect {
        let mut frame = self.stage;
        let line = frame.take_top(self.theme.button_height + self.theme.gap);
        self.toggle(&format!("‹ {}", self.words.story.back), line, Anchor::Start);
        frame
    }

    fn toggle(&mut self, name: &str, line: Rect, anchor: Anchor) -> Rect {
        let choice = self.source.choice;
        self.link(name, line, anchor, Choice { is_expanded: !choice.is_expanded, ..choice.clone() })
    }

    pub fn link(&mut self, name: &str, line: Rect, anchor: Anchor, to: Choice) -> Rect {
        let text = Text::words(name).bold().tone(Tone::Hue);
        let rect = line.align(
            self.theme.width(&text) + self.theme.padding,
            self.theme.button_height,
            anchor,
        );
        let button =
            self.theme.tile(self.id(Layer::Elements, super::LINK), &[text], Style::Clear, rect);
        self.choice(button.hue(Hue::You), name, to);
        rect
    }

    /// Draws a sheet without a title, and returns the room on it.
    pub fn ground(&mut self, name: &str, rect: Rect) -> Rect {
        let theme = self.theme;
        self.add(self.shape(Layer::Ground, name, rect, Shape::Box(theme.card_radius), Style::Card));
        let mut body =
            rect.shrink_x(if self.source.is_narrow() { theme.padding } else { theme.line_height });
        body.take_bottom(if self.is_tall() { theme.margin } else { theme.gap });
        body
    }

    pub fn title_height(&self) -> i32 {
        if self.is_tall() {
            self.theme.tile_height
        } else {
            self.theme.button_height + self.theme.padding
        }
    }

    /// Draws a sheet with its title and a word on where it lives. Returns the room below those.
    pub fn sheet(&mut self, name: &str, rect: Rect, title: &str, note: &str, home: &str) -> Rect {
        let mut body = self.ground(name, rect);
        self.heading(name, body.take_top(self.title_height()), title, note, home);
        body
    }

    /// The same for the first sheet, which also names the command that is playing.
    pub fn main_sheet(&mut self, rect: Rect, title: &str, note: &str, home: &str) -> Rect {
        let mut body = self.ground("main", rect);
        let mut line = body.take_top(self.title_height());
        if let Some(name) = self.hidden {
            line.right =
                self.toggle(&format!("{name} ›"), line, Anchor::End).left - self.theme.padding;
        }
        if !self.source.is_narrow() {
            line.right = self.note("home", home, line, Anchor::End).left - self.theme.margin;
            self.cause(&mut line);
        }
        self.heading("main", line, title, note, if self.source.is_narrow() { home } else { "" });
        body
    }

    /// Draws the command that is playing, and takes its room from the end of a line.
    pub fn cause(&mut self, line: &mut Rect) {
        if self.source.is_narrow() {
            return;
        }
        if let Some(span) = self.source.focus.wait {
            let sign =
                self.pill("wait", self.painter.hurry(span), Style::Outlined, line.right, *line);
            line.right = sign.rect.left - self.theme.margin;
            return self.add(sign.hue(Hue::Grey));
        }

        let Some(command) = &self.source.focus.cause else { return };
        let words: Vec<&str> = command.split(' ').take(CAUSE_WORDS).collect();
        let wordings = (1..=words.len()).rev().map(|count| {
            Text::mono(format!(
                "$ {}{}",
                words[..count].join(" "),
                if count < words.len() { " …" } else { "" }
            ))
        });
        let text = self.theme.fit(wordings, line.width() * 2 / 5);
        let chip = self.theme.chip(
            self.id(Layer::Elements, "cause"),
            text,
            Style::Solid,
            *line,
            Anchor::End,
        );
        line.right = chip.rect.left - self.theme.margin;
        self.add(chip);
    }

    /// Writes a title, and as far as they fit, a word at the other end and a note beside it.
    pub fn heading(&mut self, name: &str, mut line: Rect, title: &str, note: &str, home: &str) {
        let text = Text::words(title).bold();
        let large = self.theme.with_type_size(TITLE_TYPE_SIZE);
        let theme = if large.width(&text) <= line.width() { large } else { self.theme };
        let title = theme.label(
            self.id(Layer::Elements, format!("{name} title")),
            &theme.fit([text], line.width()),
            line,
            Anchor::Start,
        );
        line.left = title.rect.right + self.theme.padding;
        self.add(title);
        line.right =
            self.note(format!("{name} home"), home, line, Anchor::End).left - self.theme.padding;
        self.note(format!("{name} note"), note, line, Anchor::Start);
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

    /// Returns a box in a column, with the lines that fit. With room, its type is a little larger.
    pub fn tile(&self, name: impl Display, lines: &[Text], style: Style, column: Rect) -> Element {
        let (rect, large) = (column.shrink_x(self.theme.stroke), self.theme.heading());
        let is_roomy = lines.len() as i32 * large.line_height + large.padding <= rect.height()
            && lines.iter().all(|it| large.width(it) + large.margin <= rect.width());
        let fitting = lines.iter().filter(|line| self.theme.width(line) <= rect.width());
        let lines = Vec::from_iter(
            fitting.take((rect.height() / self.theme.line_height) as usize).cloned(),
        );
        if is_roomy { large } else { self.theme }.tile(
            self.id(Layer::Elements, name),
            &lines,
            style,
            rect,
        )
    }

    /// Returns the first wording that fits into a tile in this column.
    pub fn fit(&self, wordings: impl IntoIterator<Item = Text>, column: Rect) -> Text {
        self.theme.fit(wordings, column.width() - self.theme.padding)
    }

    /// Returns the key of a row, and its value.
    pub fn row_lines(&self, label: &Label, column: Rect) -> [Text; 2] {
        let keys = label.key.iter().flat_map(|key| self.painter.key_wordings(key));
        let values: Vec<Text> = match label.key.as_ref().zip(label.value.as_ref()) {
            Some((key, value)) => self.painter.value_wordings(key, value).collect(),
            None => vec![Text::words(self.words.inside.deleted), Text::literal("×")],
        };
        [self.fit(keys, column), self.fit(values.into_iter().map(Text::bold), column)]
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

    pub fn gauge(&mut self, gauge: Gauge, frame: Rect, (part, whole): (u64, u64), hue: Hue) {
        let (scene, member) = (&mut self.result.scene, self.source.machine.id);
        Bar::of_gauge(member, gauge, part, whole).draw(&self.painter, scene, frame);
        if let Some(level) =
            scene.elements.last_mut().filter(|it| it.id == Inner::Level(gauge).of(member))
        {
            level.hue = hue;
        }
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

    /// Outlines the place of something that isn't there, and says what belongs there.
    pub fn placeholder(&mut self, name: &str, text: &str, frame: Rect) {
        self.add(self.shape(
            Layer::Lines,
            name,
            frame,
            Shape::Box(self.theme.radius),
            Style::Hollow,
        ));
        self.paragraph(name, text, frame.shrink_x(self.theme.padding));
    }
}
