//! A picture as a value: elements with identities, places and styles. [`Transition`] is the way
//! from one scene to the next, and `web/src/views/pictures/player/` shows it.

mod actor;
pub mod columns;
mod curve;
mod flex;
mod geometry;
mod glyph;
mod id;
mod keyframes;
mod motion;
mod scale;
mod shape;
mod style;
mod text;
mod theme;
mod time_scale;
mod transition;

use crate::text::measure::text_width;
pub use actor::{Actor, Clock, Pose};
pub use curve::{CubicBezier, Polyline};
use engine::base::{Term, Time};
pub use flex::{Flex, Frames};
pub use geometry::{Point, PointF, Rect};

pub use glyph::Glyph;
pub use id::{Axis, ElementKind, HandleId, Id, Inner, Layer, Link, Ring, StorePart};
pub use keyframes::Keyframes;
pub use scale::Scale;
pub use shape::Shape;
use std::ops::RangeInclusive;
pub use style::{Anchor, Font, Hue, Style, Tone, term_class};
pub use text::Text;
pub use theme::{Em, MeasureText, TYPE_SIZE, Theme};
pub use time_scale::{TimeScale, Window};
pub use transition::{Pace, Transition};

/// The size of a message that stands still beside a text.
const MARK_SIZE: i32 = 12;

/// One picture.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Scene {
    pub width: i32,
    pub height: i32,
    pub elements: Vec<Element>,
}

impl Scene {
    pub fn add(&mut self, element: Element) {
        // a label for which no wording has fitted
        let is_blank = element.shape == Shape::None
            && element.captions.is_empty()
            && element.aliases.is_empty();
        if !is_blank {
            self.elements.push(element);
        }
    }

    /// Adds another drawing of something that may be in the scene already. Its elements get identities of their own.
    pub fn add_copy(&mut self, name: &str, copy: Scene) {
        for element in copy.elements {
            let (layer, name) = (element.id.kind.layer(), format!("{name} {}", element.id));
            self.add(Element {
                id: ElementKind::Detail { layer, name, nth: 0 }.shared(),
                ..element
            });
        }
    }

    /// Gives each term the colour of another one.
    pub fn recolor_terms(&mut self, color_of: impl Fn(Term) -> Term) {
        for element in &mut self.elements {
            if let Hue::Term(term) | Hue::Yours(term) = &mut element.hue {
                *term = color_of(*term);
            }
        }
    }

    /// Stops the time. A message that would stand on a text or on another message becomes a small mark.
    pub fn freeze(&mut self) {
        self.add_tails();
        let is_resting = |element: &&Element| element.flight().is_none();
        let texts = self.elements.iter().filter(is_resting).flat_map(Element::text_places);
        let mut taken: Vec<Rect> = texts.collect();

        for element in
            self.elements.iter_mut().filter(|it| it.flight().is_some() && !it.captions.is_empty())
        {
            let rect = element.rect;
            if !taken.iter().any(|other| other.intersects(rect)) {
                taken.push(rect);
                continue;
            }

            element.rect = Rect::square(rect.center(), MARK_SIZE);
            element.style = Style::Solid;
            element.captions.clear();
        }
    }

    /// A message with words that stands still gets a strong line as far as it has come along its link.
    fn add_tails(&mut self) {
        let tails = self.elements.iter().filter_map(|element| {
            let ElementKind::Ring(Ring::Packet(packet)) = element.id.kind else { return None };
            element.flight()?;
            let Shape::Curve(link) = self.find(&ElementKind::Track(packet).shared())?.shape else {
                return None;
            };
            let tail = CubicBezier::straight(link.from, element.rect.center());
            Some(Element::curve(Ring::Tail(packet).shared(), tail, Style::Line).hue(element.hue))
        });
        self.elements.splice(..0, Vec::from_iter(tails));
    }

    /// Removes the bare texts that a flag or a handle would cover.
    pub fn remove_labels_at(&mut self, rect: Rect) {
        self.elements
            .retain(|element| element.shape != Shape::None || !element.rect.intersects(rect));
    }

    pub fn find(&self, id: &Id) -> Option<&Element> {
        self.elements.iter().find(|element| element.id == *id)
    }
}

/// Something that can move as a whole: one shape with its texts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Element {
    pub id: Id,
    pub rect: Rect,
    pub shape: Shape,
    pub style: Style,
    pub hue: Hue,
    pub captions: Vec<Caption>,
    /// The size of their type, in pixels.
    pub type_size: i32,
    /// Its captions read from the top down.
    pub is_vertical: bool,
    /// What `picture light:` finds it by, besides its captions: full keys and values, and the labels
    /// that released lesson files use.
    pub aliases: Vec<String>,
    /// What the browser shows when the pointer rests on it.
    pub hint: String,
    /// Its CSS classes. A lesson's terms find it by these too.
    pub classes: String,
    /// When it appears within a step, and when it changes if it's already there.
    pub beat: Beat,
    pub change: Beat,
    pub origin: Origin,
    pub takes: Option<Takes>,
    pub control: Control,
}

impl Element {
    pub fn new(id: Id, rect: Rect, shape: Shape, style: Style) -> Element {
        Element {
            id,
            rect,
            shape,
            style,
            hue: Hue::Ink,
            captions: Vec::new(),
            type_size: TYPE_SIZE,
            is_vertical: false,
            aliases: Vec::new(),
            hint: String::new(),
            classes: String::new(),
            beat: Beat::Room,
            change: Beat::Room,
            origin: Origin::InPlace,
            takes: None,
            control: Control::None,
        }
    }

    /// Returns an element that is only a line of text.
    pub fn text(id: Id, at: Point, anchor: Anchor, text: &str, font: Font, tone: Tone) -> Element {
        let width = font.width(text);
        let left = anchor.left(at.x, width);
        let rect = Rect::between(left, left + width, at.y, TYPE_SIZE);
        let caption =
            Caption { text: text.into(), x: at.x - rect.center_x(), y: 0, anchor, font, tone };
        Element { captions: vec![caption], ..Element::new(id, rect, Shape::None, Style::Plain) }
    }

    /// Returns a line along a route. It lies in the scene's own coordinates, so it's redrawn and never moved.
    pub fn curve(id: Id, route: CubicBezier, style: Style) -> Element {
        Element::new(id, Rect::default(), Shape::Curve(route), style)
    }

    /// Returns the blue line from the client's card to a member. It turns halfway to the stage.
    pub fn cable(id: Id, from: Point, to: Point, style: Style) -> Element {
        // the card lies left of the stage, whose edge is at 0
        let elbow_x = from.x.midpoint(0);
        let radius = elbow_x.abs().min((to.y - from.y).abs() / 2);
        let down = radius * (to.y - from.y).signum();
        let path = format!(
            "M{} {}H{}q{radius} 0 {radius} {down}V{}q0 {down} {radius} {down}H{}",
            from.x,
            from.y,
            elbow_x - radius,
            to.y - down,
            to.x
        );
        Element::path(id, path, style).hue(Hue::You)
    }

    /// Returns any outline in the scene's own coordinates.
    pub fn path(id: Id, path: String, style: Style) -> Element {
        Element::new(id, Rect::default(), Shape::Path(path), style)
    }

    pub fn classes(self, classes: &str) -> Element {
        Element { classes: classes.into(), ..self }
    }

    /// Adds a centred line of text, `y` pixels below the middle.
    pub fn caption(mut self, y: i32, text: &str, font: Font, tone: Tone) -> Element {
        if !text.is_empty() {
            let anchor = Anchor::Middle;
            self.captions.push(Caption { text: text.into(), x: 0, y, anchor, font, tone });
        }
        self
    }

    pub fn aliases(mut self, aliases: impl IntoIterator<Item = String>) -> Element {
        self.aliases.extend(aliases);
        self
    }

    pub fn shape(self, shape: Shape) -> Element {
        Element { shape, ..self }
    }

    pub fn hue(self, hue: Hue) -> Element {
        Element { hue, ..self }
    }

    pub fn beat(self, beat: Beat) -> Element {
        Element { beat, change: beat, ..self }
    }

    pub fn changes(self, change: Beat) -> Element {
        Element { change, ..self }
    }

    pub fn origin(self, origin: Origin) -> Element {
        Element { origin, ..self }
    }

    pub fn takes(self, axis: Axis, numbers: RangeInclusive<i64>, exit: Exit) -> Element {
        Element { takes: Some(Takes { axis, numbers, exit }), ..self }
    }

    pub fn control(self, control: Control) -> Element {
        Element { control, ..self }
    }

    /// Sends the element on a flight, and puts it where it is at the time `now`.
    pub fn flying(self, flight: Flight, now: Time) -> Element {
        let Point { x, y } = flight.at(flight.progress(now.us() as f64)).round();
        let rect = Rect::around(x, y, self.rect.width(), self.rect.height());
        Element { rect, origin: Origin::Flight(flight), ..self }
    }

    pub fn flight(&self) -> Option<&Flight> {
        if let Origin::Flight(flight) = &self.origin { Some(flight) } else { None }
    }

    /// Returns true if the two have the same shape, style, hue and words.
    fn looks_like(&self, other: &Element) -> bool {
        self.shape == other.shape
            && self.style == other.style
            && self.hue == other.hue
            && self.texts().eq(other.texts())
    }

    pub fn has_only_moved_to(&self, other: &Element) -> bool {
        self.rect.size() == other.rect.size()
            && Element { rect: other.rect, ..self.clone() } == *other
    }

    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.captions.iter().map(|caption| caption.text.as_str())
    }

    pub fn has_face(&self) -> bool {
        self.captions.iter().any(|caption| matches!(caption.font, Font::Glyph(Glyph::Face, _)))
    }

    /// Returns the room that each caption needs at most.
    pub fn text_places(&self) -> impl Iterator<Item = Rect> {
        self.captions.iter().map(|caption| {
            let (width, height) = match caption.font {
                Font::Glyph(_, side) => (side, side),
                font @ (Font::Word
                | Font::BoldWord
                | Font::Literal
                | Font::BoldLiteral
                | Font::Mono) => {
                    (font.width(&caption.text) * self.type_size / TYPE_SIZE, self.type_size)
                }
            };
            if self.is_vertical {
                return self.rect.align(height, width, Anchor::Middle);
            }
            let left = caption.anchor.left(self.rect.center_x() + caption.x, width);
            Rect::between(left, left + width, self.rect.center_y() + caption.y, height)
        })
    }
}

/// A line of text. Its place counts from the middle of its element, so it's never scaled.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    pub text: String,
    pub x: i32,
    pub y: i32,
    pub anchor: Anchor,
    pub font: Font,
    pub tone: Tone,
}

impl Font {
    /// Estimates the width of a text from above.
    pub fn width(self, text: &str) -> i32 {
        if let Font::Glyph(_, side) = self { side } else { text_width(text, self.class()) }
    }
}

/// The beats of a step, in the order of cause and effect. Only those in which something changes take time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Beat {
    /// Rows and columns find their places.
    Room,
    /// An election comes before all that its winner does.
    Campaign,
    Vote,
    /// Members take their new roles.
    Win,
    Request,
    Append,
    /// Entries and heartbeats go to the other members, or are lost.
    Send,
    /// A follower takes what was sent, and the entries that this replaces fall.
    Replace,
    Acknowledge,
    Count,
    Commit,
    Apply,
    /// The store has its new value.
    Store,
    /// Events go to watchers, and the batch to the file.
    Notify,
    Answer,
}

/// Where a new element comes from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Origin {
    InPlace,
    /// It's a copy of another element.
    Copy(Id),
    Along(CubicBezier),
    /// It grows out of this place.
    Within(Rect),
    /// It's a message, whose place follows from the time.
    Flight(Flight),
}

/// The way of a message, in the engine's time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Flight {
    pub way: Vec<Point>,
    pub sent: Time,
    pub due: Time,
}

impl Flight {
    pub fn at(&self, progress: f64) -> PointF {
        curve::along(&self.way, progress)
    }

    /// Returns how much of the way lies behind the message, from 0 to 1.
    pub fn progress(&self, now_us: f64) -> f64 {
        let whole = self.due.since(self.sent).us().max(1) as f64;
        ((now_us - self.sent.us() as f64) / whole).clamp(0.0, 1.0)
    }
}

/// The entries or revisions whose place an element has taken in its row, and how those leave.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Takes {
    pub axis: Axis,
    pub numbers: RangeInclusive<i64>,
    pub exit: Exit,
}

/// Why something leaves. Without a reason, it fades.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Exit {
    /// It's still there, and slides into its fold.
    Folded,
    /// It turns red, tips and falls.
    Replaced,
    /// It shrinks away.
    Compacted,
}

/// How an element can be chosen.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Control {
    None,
    /// By a click. A button elsewhere does the same.
    Pointer,
    /// It's a button with this name.
    Button(String),
    /// A button that is also chosen by dragging over it.
    Handle(String),
}

impl Control {
    /// Returns its name, if it's a button.
    pub fn name(&self) -> Option<&str> {
        match self {
            Control::Button(name) | Control::Handle(name) => Some(name),
            Control::None | Control::Pointer => None,
        }
    }
}
