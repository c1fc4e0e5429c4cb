//! A picture as a value: things with identities, places and styles. [`Transition`] is the way from one scene to the next, and
//! `views::player` shows it.

mod geometry;
mod gesture;
mod id;
mod shape;
mod style;
mod transition;

use crate::text::measure::text_width;
use engine::base::Time;
pub use geometry::{Point, Rect, Route, Way};
pub use gesture::{Drag, Gestures, Handle, Target};
pub use id::{Axis, Gauge, Grip, Id, Inner, Layer, Mark, Ring, What};
pub use shape::Shape;
use std::ops::RangeInclusive;
pub use style::{Anchor, Font, Hue, Style, Tone, term_class};
pub use transition::{Actor, Clock, Pace, Pose, Transition};

/// One picture.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Scene {
    pub width: i32,
    pub height: i32,
    pub things: Vec<Thing>,
}

impl Scene {
    pub fn add(&mut self, thing: Thing) {
        self.things.push(thing);
    }

    /// Stops the time. A message that would stand on a text becomes a small mark beside it, and a sign loses its own text.
    pub fn freeze(&mut self) {
        let is_resting = |thing: &&Thing| thing.flight().is_none();
        let texts = self.things.iter().filter(is_resting).flat_map(Thing::text_places);
        let mut taken: Vec<Rect> = texts.collect();
        let above = self.things.iter().filter(|thing| thing.id.what.layer() > Layer::Lines);
        let above: Vec<Rect> = above.map(|thing| thing.rect).collect();
        for thing in
            self.things.iter_mut().filter(|it| it.flight().is_some() && !it.captions.is_empty())
        {
            let is_taken = |place: Rect| taken.iter().any(|text| text.meets(place));
            if matches!(thing.shape, Shape::Sign(_)) {
                let is_hidden = |place: Rect| {
                    above.iter().any(|thing| thing.meets(place))
                        || place.left < 0
                        || place.top < 0
                        || place.right > self.width
                        || place.bottom > self.height
                };
                if thing.text_places().any(|place| is_taken(place.grown(1)) || is_hidden(place)) {
                    thing.captions.clear();
                }
            } else if is_taken(thing.rect) {
                thing.rect = Rect::around(thing.rect.right, thing.rect.y(), 8, 12);
                thing.style = Style::Solid;
                thing.captions.clear();
            }
            taken.extend(thing.text_places());
        }
    }

    pub fn find(&self, id: &Id) -> Option<&Thing> {
        self.things.iter().find(|thing| thing.id == *id)
    }
}

/// Something that can move as a whole: one shape with its texts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Thing {
    pub id: Id,
    pub rect: Rect,
    pub shape: Shape,
    pub style: Style,
    pub hue: Hue,
    pub captions: Vec<Caption>,
    /// The size of their type, in pixels.
    pub type_size: i32,
    /// What the browser shows when the pointer rests on it.
    pub hint: String,
    /// The words by which a lesson's terms find it, with spaces between them.
    pub keywords: String,
    /// When it appears within a step, and when it changes if it's already there.
    pub beat: Beat,
    pub change: Beat,
    pub origin: Origin,
    pub takes: Option<Takes>,
    pub control: Control,
}

impl Thing {
    pub fn new(id: Id, rect: Rect, shape: Shape, style: Style) -> Thing {
        Thing {
            id,
            rect,
            shape,
            style,
            hue: Hue::Ink,
            captions: Vec::new(),
            type_size: LINE,
            hint: String::new(),
            keywords: String::new(),
            beat: Beat::Room,
            change: Beat::Room,
            origin: Origin::InPlace,
            takes: None,
            control: Control::None,
        }
    }

    /// Returns a thing that is only a line of text.
    pub fn text(id: Id, at: Point, anchor: Anchor, text: &str, font: Font, tone: Tone) -> Thing {
        let width = font.width(text);
        let left = anchor.left(at.x, width);
        let rect = Rect::between(left, left + width, at.y, LINE);
        let caption = Caption { text: text.into(), x: at.x - rect.x(), y: 0, anchor, font, tone };
        Thing { captions: vec![caption], ..Thing::new(id, rect, Shape::None, Style::Plain) }
    }

    /// Returns a line along a route. It lies in the scene's own coordinates, so it's redrawn and never moved.
    pub fn curve(id: Id, route: Route, style: Style) -> Thing {
        Thing::new(id, Rect::default(), Shape::Curve(route), style)
    }

    /// Returns any outline in the scene's own coordinates.
    pub fn path(id: Id, path: String, style: Style) -> Thing {
        Thing::new(id, Rect::default(), Shape::Path(path), style)
    }

    pub fn keywords(self, keywords: &str) -> Thing {
        Thing { keywords: keywords.into(), ..self }
    }

    /// Adds a centred line of text, `y` pixels below the middle.
    pub fn caption(mut self, y: i32, text: &str, font: Font, tone: Tone) -> Thing {
        if !text.is_empty() {
            let anchor = Anchor::Middle;
            self.captions.push(Caption { text: text.into(), x: 0, y, anchor, font, tone });
        }
        self
    }

    pub fn hue(self, hue: Hue) -> Thing {
        Thing { hue, ..self }
    }

    pub fn beat(self, beat: Beat) -> Thing {
        Thing { beat, change: beat, ..self }
    }

    pub fn changes(self, change: Beat) -> Thing {
        Thing { change, ..self }
    }

    pub fn origin(self, origin: Origin) -> Thing {
        Thing { origin, ..self }
    }

    pub fn takes(self, axis: Axis, numbers: RangeInclusive<i64>, exit: Exit) -> Thing {
        Thing { takes: Some(Takes { axis, numbers, exit }), ..self }
    }

    pub fn control(self, control: Control) -> Thing {
        Thing { control, ..self }
    }

    /// Sends the thing on a flight, and puts it where it is at the time `now`.
    pub fn flying(self, flight: Flight, now: Time) -> Thing {
        let (x, y) = flight.way.at(flight.part(now.us() as f64));
        let rect =
            Rect::around(x.round() as i32, y.round() as i32, self.rect.width(), self.rect.height());
        Thing { rect, origin: Origin::Flight(flight), ..self }
    }

    pub fn flight(&self) -> Option<&Flight> {
        if let Origin::Flight(flight) = &self.origin { Some(flight) } else { None }
    }

    /// Returns true if the two differ at most in their place, their size and the way in which they move.
    fn looks_like(&self, other: &Thing) -> bool {
        let texts =
            |thing: &Thing| thing.captions.iter().map(|it| it.text.clone()).collect::<Vec<_>>();
        self.shape == other.shape
            && self.style == other.style
            && self.hue == other.hue
            && texts(self) == texts(other)
    }

    /// Returns the tone in which a caption is drawn. "red" on a green entry would mislead, so such a value gets a neutral ground.
    pub fn tone_of(&self, caption: &Caption) -> Tone {
        let is_coloured = matches!(self.hue, Hue::Term(_) | Hue::You)
            && (matches!(self.style, Style::Solid | Style::Tinted) || caption.tone == Tone::Hue);
        if is_coloured && style::names_colour(&caption.text) { Tone::Neutral } else { caption.tone }
    }

    /// Returns the room that each caption needs at most.
    pub fn text_places(&self) -> impl Iterator<Item = Rect> {
        self.captions.iter().map(|caption| {
            let width = caption.font.width(&caption.text) * self.type_size / LINE;
            let left = caption.anchor.left(self.rect.x() + caption.x, width);
            Rect::between(left, left + width, self.rect.y() + caption.y, self.type_size)
        })
    }
}

/// A line of text. Its place counts from the middle of its thing, so it's never scaled.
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
        text_width(text, self.class())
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
    /// Entries that have been replaced fall.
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

/// Where a new thing comes from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Origin {
    InPlace,
    /// It's a copy of another thing.
    Copy(Id),
    Along(Route),
    /// It grows out of this place.
    Within(Rect),
    /// It's a message, whose place follows from the time.
    Flight(Flight),
}

/// The way of a message, in the engine's time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Flight {
    pub way: Way,
    pub sent: Time,
    pub due: Time,
}

impl Flight {
    /// Returns how much of the way lies behind the message, from 0 to 1.
    pub fn part(&self, now_us: f64) -> f64 {
        let whole = self.due.since(self.sent).us().max(1) as f64;
        ((now_us - self.sent.us() as f64) / whole).clamp(0.0, 1.0)
    }
}

/// The entries or revisions whose place a thing has taken in its row, and how those leave.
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

/// How a thing can be chosen.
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

/// The height of a line of text.
const LINE: i32 = 12;
