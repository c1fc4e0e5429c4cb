//! The way from one scene to the next. The same element moves, a copy travels from its source, and what's removed leaves in a way
//! that says why. Everything here is a function of two scenes and a clock.

use super::{
    Beat, Control, CubicBezier, Element, ElementKind, Exit, Hue, Id, Layer, Origin, PointF, Rect,
    Scene, Shape, Style, Tone,
};
use std::{collections::BTreeMap, rc::Rc};

/// How long a transition takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    /// No time at all: for seeking, for a flood, and for reduced motion.
    Snap,
    /// The clock is running, so everything changes at once and nothing waits.
    Live,
    /// A story's step, one beat after the other.
    Step,
    /// A story begins. Everything is there at once, but its request still has to arrive.
    Begin,
    /// Another view opens. What it shares with the old one glides, and the rest appears from left to right.
    Unroll,
}

#[derive(Clone, Copy, Default, PartialEq, Debug)]
pub struct Clock {
    pub real_ms: f64,
    /// The engine's time, which messages follow. While that stands still, they're where their scene has them.
    pub virtual_us: Option<f64>,
}

/// Where an element is in one frame.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pose {
    /// Its middle.
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
    pub opacity: f64,
    /// In degrees.
    pub tilt: f64,
}

impl Pose {
    pub fn of(rect: Rect) -> Pose {
        Pose {
            x: f64::from(rect.left + rect.right) / 2.0,
            y: f64::from(rect.top + rect.bottom) / 2.0,
            width: rect.width().into(),
            height: rect.height().into(),
            opacity: 1.0,
            tilt: 0.0,
        }
    }

    fn at(self, PointF { x, y }: PointF) -> Pose {
        Pose { x, y, ..self }
    }

    fn unseen(self) -> Pose {
        Pose { opacity: 0.0, ..self }
    }

    fn lerp(self, to: Pose, progress: f64) -> Pose {
        let mix = |from: f64, to: f64| from + (to - from) * progress;
        Pose {
            x: mix(self.x, to.x),
            y: mix(self.y, to.y),
            width: mix(self.width, to.width),
            height: mix(self.height, to.height),
            opacity: mix(self.opacity, to.opacity),
            tilt: mix(self.tilt, to.tilt),
        }
    }
}

/// The elements of a scene on their way there, and those that are leaving.
#[derive(Clone, Default, Debug)]
pub struct Transition {
    pub actors: Vec<Actor>,
}

/// An element with its part in a transition.
#[derive(Clone, Debug)]
pub struct Actor {
    pub element: Rc<Element>,
    pub is_leaving: bool,
    /// The look that it keeps until its beat has come.
    earlier: Option<(Rc<Element>, Cue)>,
    movement: Option<Movement>,
}

#[derive(Clone, Copy, Debug)]
struct Movement {
    from: Pose,
    to: Pose,
    route: Option<CubicBezier>,
    /// It isn't there before its beat.
    is_entering: bool,
    cue: Cue,
    /// It first follows its row up or down, and only moves along it in its own beat.
    lift: Option<Cue>,
    /// How far below its row it ends.
    fall: f64,
}

/// A beat, and its time once all beats of the transition are known.
#[derive(Clone, Copy, Debug)]
struct Cue {
    beat: Beat,
    start_ms: f64,
    end_ms: f64,
}

impl Cue {
    fn open(beat: Beat) -> Cue {
        Cue { beat, start_ms: f64::INFINITY, end_ms: f64::INFINITY }
    }

    /// Returns how much of the way is done, from 0 to 1.
    fn progress(self, real_ms: f64) -> f64 {
        ease(((real_ms - self.start_ms) / (self.end_ms - self.start_ms)).clamp(0.0, 1.0))
    }

    fn is_open(self) -> bool {
        self.start_ms.is_infinite()
    }
}

impl Movement {
    fn new(from: Pose, to: Pose, beat: Beat) -> Movement {
        Movement {
            from,
            to,
            route: None,
            is_entering: false,
            cue: Cue::open(beat),
            lift: None,
            fall: 0.0,
        }
    }

    fn travels(&self) -> bool {
        Pose { opacity: self.to.opacity, ..self.from } != self.to
    }
}

impl Actor {
    fn resting(element: Rc<Element>) -> Actor {
        Actor { element, is_leaving: false, earlier: None, movement: None }
    }

    /// Returns the element as it looks at this time.
    pub fn look(&self, clock: Clock) -> &Rc<Element> {
        let earlier = self.earlier.as_ref().filter(|(_, cue)| clock.real_ms < cue.start_ms);
        earlier.map_or(&self.element, |(element, _)| element)
    }

    pub fn pose(&self, clock: Clock) -> Pose {
        let Some(Movement { from, to, route, is_entering, cue, lift, fall }) = self.movement else {
            return self.rest(clock);
        };
        if clock.real_ms >= cue.end_ms {
            return if self.is_leaving { to } else { self.rest(clock) };
        }
        let lifted = Pose { y: to.y - fall, height: to.height, ..from };
        let from = lift.map_or(from, |lift| from.lerp(lifted, lift.progress(clock.real_ms)));
        if clock.real_ms < cue.start_ms {
            return if is_entering { from.unseen() } else { from };
        }
        let progress = cue.progress(clock.real_ms);
        let pose = from.lerp(to, progress);
        route.map_or(pose, |route| pose.at(route.at(progress)))
    }

    fn rest(&self, clock: Clock) -> Pose {
        let pose = Pose::of(self.element.rect);
        let flight = self.element.flight().zip(clock.virtual_us);
        flight.map_or(pose, |(flight, now)| pose.at(flight.way.at(flight.progress(now))))
    }

    /// Returns when it stops changing, by the real clock. A flight doesn't count, because that follows the engine's time.
    pub fn end_ms(&self) -> f64 {
        let moved = self.movement.map_or(0.0, |movement| movement.cue.end_ms);
        moved.max(self.earlier.as_ref().map_or(0.0, |(_, cue)| cue.start_ms))
    }

    /// Returns where it sets out from. Unless the clock is running, it's still where its scene had it.
    fn start(&self, pace: Pace, clock: Clock) -> Pose {
        if pace == Pace::Live { self.pose(clock) } else { Pose::of(self.element.rect) }
    }

    /// Returns the actor for an element that was already there.
    fn continued(&self, element: Rc<Element>, pace: Pace, clock: Clock) -> Actor {
        if self.element == element && !self.is_leaving {
            return self.clone();
        }
        let from = self.start(pace, clock);
        let to = Pose::of(element.rect);
        let kind = &element.id.kind;
        let movement = if element.flight().is_some() && pace == Pace::Live {
            None
        } else if self.element.rect == element.rect && !self.is_leaving {
            self.movement
        } else if self.element.flight().is_some() {
            Some(Movement::new(from, to, element.beat))
        } else if kind.is_traveller() && self.element.style != element.style {
            Some(Movement::new(from, to, element.change))
        } else if kind.is_marker() && from.x < to.x {
            // to the left, it only follows its column
            let lift = (from.y != to.y).then_some(Cue::open(Beat::Room));
            Some(Movement { lift, ..Movement::new(from, to, element.change) })
        } else {
            Some(Movement::new(from, to, Beat::Room))
        };
        // the old captions wouldn't fit a box of another height
        let looks_other = !self.element.looks_like(&element)
            && self.element.rect.height() == element.rect.height();
        let earlier = (pace == Pace::Step && looks_other && element.change != Beat::Room)
            .then(|| (self.element.clone(), Cue::open(element.change)));
        Actor { element, is_leaving: false, earlier, movement }
    }

    /// Returns the actor for an element that the next scene doesn't have.
    fn leaving(&self, next: &Scene, pace: Pace, clock: Clock) -> Actor {
        if self.is_leaving {
            return self.clone();
        }
        let from = self.start(pace, clock);
        let gone = from.unseen();
        let mut actor = Actor::resting(Rc::new(Element {
            control: Control::None,
            classes: String::new(),
            ..(**self.look(clock)).clone()
        }));
        let (to, beat) = match taker(next.elements.iter(), &self.element.id) {
            // a message never had a place, and only ends its way
            _ if let Some(flight) = self.element.flight() => {
                (gone.at(flight.way.at(1.0)), self.element.beat)
            }
            None => (gone, Beat::Room),
            Some((fold, Exit::Folded)) => {
                (Pose { y: from.y, ..Pose::of(fold.rect).unseen() }, Beat::Room)
            }
            Some((_, Exit::Compacted)) => (Pose { width: 0.0, height: 0.0, ..gone }, Beat::Apply),
            Some((replacement, Exit::Replaced)) => {
                let mut red =
                    Element { hue: Hue::Alarm, style: Style::Outlined, ..(*actor.element).clone() };
                red.captions.iter_mut().for_each(|caption| caption.tone = Tone::Hue);
                let earlier = std::mem::replace(&mut actor.element, Rc::new(red));
                actor.earlier = Some((earlier, Cue::open(Beat::Replace)));
                let y = Pose::of(replacement.rect).y;
                let falling =
                    Movement::new(from, Pose { y: y + FALL, tilt: TILT, ..gone }, Beat::Replace);
                let lift = (from.y != y).then_some(Cue::open(Beat::Room));
                return Actor {
                    is_leaving: true,
                    movement: Some(Movement { lift, fall: FALL, ..falling }),
                    ..actor
                };
            }
        };
        Actor { is_leaving: true, movement: Some(Movement::new(from, to, beat)), ..actor }
    }

    fn cues(&mut self) -> impl Iterator<Item = &mut Cue> {
        let look = self.earlier.as_mut().map(|(_, cue)| cue);
        let moves = self.movement.iter_mut().flat_map(|it| it.lift.iter_mut().chain([&mut it.cue]));
        look.into_iter().chain(moves)
    }
}

impl Transition {
    /// Returns a scene in which nothing moves.
    pub fn at_rest(scene: &Scene) -> Transition {
        Transition::default().towards(scene, Pace::Snap, Clock::default())
    }

    /// Returns the way from where everything is now to the next scene. A step first finishes the one before it.
    pub fn towards(&self, next: &Scene, pace: Pace, clock: Clock) -> Transition {
        if pace == Pace::Begin {
            let mut calm = next.clone();
            calm.elements.retain(|element| element.beat != Beat::Request);
            return Transition::at_rest(&calm).towards(next, Pace::Step, clock);
        }
        let settled = (pace != Pace::Live).then(|| self.at(f64::INFINITY));
        let before = settled.as_ref().unwrap_or(self);
        let mut old: BTreeMap<&Id, &Actor> =
            before.actors.iter().map(|actor| (&actor.element.id, actor)).collect();
        let mut actors = Vec::new();
        for element in &next.elements {
            let known = old.remove(&element.id);
            let same = known.filter(|actor| *actor.element == *element);
            let element =
                same.map_or_else(|| Rc::new(element.clone()), |actor| actor.element.clone());
            actors.push(match known {
                _ if pace == Pace::Snap => Actor::resting(element),
                Some(actor) => actor.continued(element, pace, clock),
                None => before.entering(element, next, pace),
            });
        }
        if pace != Pace::Snap {
            // while the clock runs, a message has come to the end of its way by itself
            let has_landed =
                |actor: &Actor| clock.virtual_us.is_some() && actor.element.flight().is_some();
            let gone = old.values().filter(|actor| !has_landed(actor));
            actors.extend(gone.map(|actor| actor.leaving(next, pace, clock)));
        }
        let mut transition = Transition { actors };
        transition.schedule(pace, clock.real_ms, next.width);
        transition
    }

    /// Returns what's left to do at a time of the real clock.
    pub fn at(&self, real_ms: f64) -> Transition {
        let staying = self.actors.iter().filter(|it| !it.is_leaving || real_ms < it.end_ms());
        let actors = staying.map(|actor| Actor {
            earlier: actor.earlier.clone().filter(|(_, cue)| real_ms < cue.start_ms),
            movement: actor.movement.filter(|movement| real_ms < movement.cue.end_ms),
            ..actor.clone()
        });
        Transition { actors: actors.collect() }
    }

    /// Returns when the last element comes to rest.
    pub fn end_ms(&self) -> f64 {
        self.actors.iter().map(Actor::end_ms).fold(0.0, f64::max)
    }

    /// Returns true if a later frame will differ from this one.
    pub fn is_moving(&self, clock: Clock) -> bool {
        let flies = clock.virtual_us.is_some()
            && self.actors.iter().any(|it| it.element.flight().is_some());
        flies || clock.real_ms < self.end_ms() || self.next_swap_ms().is_finite()
    }

    /// Returns when an element next changes its look or is gone. Until then, only poses change.
    pub fn next_swap_ms(&self) -> f64 {
        let looks = self.actors.iter().filter_map(|it| Some(it.earlier.as_ref()?.1.start_ms));
        let gone = self.actors.iter().filter(|actor| actor.is_leaving).map(Actor::end_ms);
        looks.chain(gone).fold(f64::INFINITY, f64::min)
    }

    /// Returns the actor for an element that wasn't there before.
    fn entering(&self, element: Rc<Element>, next: &Scene, pace: Pace) -> Actor {
        let to = Pose::of(element.rect);
        let fade = Movement::new(to.unseen(), to, element.beat);
        let shown = || self.actors.iter().map(|actor| &*actor.element);
        let movement = match (&element.origin, taker(shown(), &element.id)) {
            (Origin::Within(rect), _) => {
                return Actor {
                    movement: Some(Movement::new(Pose::of(*rect).unseen(), to, Beat::Room)),
                    ..Actor::resting(element)
                };
            }
            _ if pace == Pace::Unroll => fade,
            (Origin::Flight(_), _) if pace == Pace::Live => return Actor::resting(element),
            (Origin::Flight(flight), _) => Movement { from: to.at(flight.way.at(0.0)), ..fade },
            // it isn't new, only unfolded
            (_, Some((fold, Exit::Folded))) => {
                Movement::new(Pose { y: to.y, ..Pose::of(fold.rect).unseen() }, to, Beat::Room)
            }
            // while the clock runs, its message has already come that way
            (Origin::Along(_), _) if pace == Pace::Live => fade,
            (Origin::Along(route), _) => {
                Movement { from: to.at(route.at(0.0)), route: Some(*route), ..fade }
            }
            (Origin::Copy(source), _) => {
                // a sheet tears off while its source is still whole
                let is_ground = element.id.kind.layer() == Layer::Ground;
                let found = next.find(source).filter(|_| !is_ground);
                let found = found.or_else(|| shown().find(|it| it.id == *source));
                found.map_or(fade, |source| {
                    let source = Pose::of(source.rect);
                    // a dot as large as its source would be a blot
                    let from = if element.shape == Shape::Round {
                        Pose { x: source.x, y: source.y, ..to }
                    } else {
                        source
                    };
                    Movement { from, ..fade }
                })
            }
            (Origin::InPlace, _) => fade,
        };
        // a tally has no count before the voters' answers are in
        let is_counted = pace == Pace::Step && matches!(element.id.kind, ElementKind::Tally(_));
        let earlier = is_counted.then(|| {
            let mut empty = (*element).clone();
            empty.captions.pop();
            (Rc::new(empty), Cue::open(element.change))
        });
        Actor {
            earlier,
            movement: Some(Movement { is_entering: true, ..movement }),
            ..Actor::resting(element)
        }
    }

    /// Gives every new cue its time.
    fn schedule(&mut self, pace: Pace, now_ms: f64, width: i32) {
        let mut lengths: BTreeMap<Beat, f64> = BTreeMap::new();
        for actor in &mut self.actors {
            let travel = actor.movement.filter(Movement::travels).map(|it| it.cue.beat);
            for cue in actor.cues().filter(|cue| cue.is_open()) {
                let length = lengths.entry(cue.beat).or_default();
                *length = length.max(if travel == Some(cue.beat) { TRAVEL_MS } else { EASE_MS });
            }
        }
        for actor in &mut self.actors {
            let is_entering = actor.movement.is_some_and(|movement| movement.is_entering);
            let is_leaving = actor.is_leaving;
            let across = f64::from(actor.element.rect.left) / f64::from(width.max(1));
            for cue in actor.cues().filter(|cue| cue.is_open()) {
                let (delay, length) = match pace {
                    Pace::Step | Pace::Begin => {
                        (lengths.range(..cue.beat).map(|it| it.1).sum(), lengths[&cue.beat])
                    }
                    Pace::Unroll if is_entering => (TRAVEL_MS * (0.7 + across / 2.0), EASE_MS),
                    Pace::Unroll if is_leaving => (0.0, EASE_MS),
                    Pace::Unroll => (0.0, TRAVEL_MS),
                    // a fall is too rare and too important to miss
                    Pace::Live | Pace::Snap if is_leaving && cue.beat == Beat::Replace => {
                        (0.0, TRAVEL_MS)
                    }
                    Pace::Live | Pace::Snap => (0.0, EASE_MS),
                };
                cue.start_ms = now_ms + delay;
                cue.end_ms = cue.start_ms + length;
            }
        }
    }
}

/// Returns the element that has the place of an entry or a revision in its row, and why.
fn taker<'a>(
    mut elements: impl Iterator<Item = &'a Element>,
    id: &Id,
) -> Option<(&'a Element, Exit)> {
    let (axis, number) = id.kind.number()?;
    elements.find_map(|element| {
        let takes = element.takes.as_ref().filter(|_| element.id.member == id.member)?;
        (takes.axis == axis && takes.numbers.contains(&number)).then_some((element, takes.exit))
    })
}

/// Starts and ends softly.
fn ease(progress: f64) -> f64 {
    progress * progress * (3.0 - 2.0 * progress)
}

/// The length of a beat in which something travels, and of any other change.
const TRAVEL_MS: f64 = 800.0;
const EASE_MS: f64 = 300.0;
/// How far a replaced entry falls, in pixels, and by how many degrees it tips.
const FALL: f64 = 56.0;
const TILT: f64 = 24.0;
