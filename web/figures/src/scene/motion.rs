//! Chooses how one element enters, changes or leaves. The same element moves, a copy travels from
//! its source, and what's removed leaves in a way that says why.

use super::{
    Actor, Anchor, Beat, Clock, Control, Element, ElementKind, Exit, Hue, Id, Inner, Layer, Origin,
    Pace, Pose, Rect, Scene, Shape, Style, Tone, Transition,
    actor::{Cue, Movement},
};
use std::rc::Rc;

/// How far a replaced entry falls, in pixels, and by how many degrees it tips.
const FALL: f64 = 56.0;
const TILT: f64 = 24.0;

impl Actor {
    /// Returns where it sets out from. Unless the clock is running, it's still where its scene had it.
    fn start(&self, pace: Pace, clock: Clock) -> Pose {
        if pace == Pace::Live { self.pose(clock) } else { Pose::of(self.element.rect) }
    }

    /// Returns the actor for an element that was already there.
    pub(super) fn continued(&self, element: Rc<Element>, pace: Pace, clock: Clock) -> Actor {
        if self.element == element && !self.is_leaving {
            return Actor { earlier: None, ..self.clone() };
        }

        let old = &self.element;
        let is_other_handle =
            element.id.kind.layer() == Layer::Handles && old.shape != element.shape;
        let lights_another = element.style == Style::Glow && !old.rect.intersects(element.rect);
        if is_other_handle || lights_another || pace != Pace::Live && is_rerouted(old, &element) {
            let to = Pose::of(element.rect);
            let fade = Movement {
                is_entering: true,
                ..Movement::new(to.transparent(), to, element.change)
            };
            return Actor { movement: Some(fade), ..Actor::resting(element) };
        }

        let own_beat = own_beat(old, &element);
        let mut earlier =
            if pace == Pace::Step { earlier_look(old, &element, own_beat.is_some()) } else { None };
        let mut from = self.start(pace, clock);
        let mut to = Pose::of(element.rect);

        // A box changes its width along with its text, or one wouldn't fit the other for a while.
        // While the clock runs, bars and bands grow too often to be worth a movement.
        let has_same_height = old.rect.height() == element.rect.height();
        let is_reworded = own_beat.is_none() && !old.texts().eq(element.texts());
        let grows = pace == Pace::Live
            && old.flight().is_none()
            && old.rect.width() != element.rect.width();
        if has_same_height && (is_reworded || grows) {
            if let Some(earlier) = &mut earlier {
                earlier.rect = in_place_of(old, &element);
                to = Pose::of(earlier.rect);
            } else {
                let start = Pose::of(in_place_of(&element, old));
                let shift = start.x - Pose::of(old.rect).x;
                from = Pose { x: from.x + shift, width: start.width, ..from };
            }
        }

        let movement = if pace == Pace::Live
            && (element.flight().is_some()
                || element.id.kind.is_yes() && old.rect.top == element.rect.top
                || shifts_in_strip(old, &element))
        {
            None
        } else if old.rect == element.rect && !self.is_leaving {
            self.movement
        } else if from == to {
            None
        } else {
            let follows_row = pace == Pace::Step
                && advances(old, &element)
                && !changes_part(old, &element)
                && from.y != to.y;
            let lift = follows_row.then_some(Cue::unscheduled(Beat::Room));
            Some(Movement { lift, ..Movement::new(from, to, own_beat.unwrap_or(Beat::Room)) })
        };
        let earlier = earlier.map(|look| (Rc::new(look), Cue::unscheduled(element.change)));
        Actor { element, is_leaving: false, earlier, movement }
    }

    /// The same, but the element waits for its beat to move, or else to change its look.
    pub(super) fn continued_in_beat(&self, element: Rc<Element>, clock: Clock) -> Actor {
        if self.element == element && !self.is_leaving {
            return self.clone();
        }

        let cue = Cue::unscheduled(element.change);
        let mut actor = self.continued(element, Pace::Live, clock);
        // here a bar has the time to grow
        if actor.element.captions.is_empty()
            && self.element.rect.width() != actor.element.rect.width()
        {
            actor.movement =
                Some(Movement::new(self.pose(clock), Pose::of(actor.element.rect), Beat::Room));
        }
        if let Some(movement) = actor.movement.as_mut().filter(|it| it.cue.is_unscheduled()) {
            // to the left, it only follows its column
            if movement.to.x >= movement.from.x || movement.to.y != movement.from.y {
                movement.cue = cue;
            }
        } else if cue.beat > Beat::Room && !self.element.looks_like(&actor.element) {
            actor.earlier = Some((self.look(clock).clone(), cue));
        }
        actor
    }

    /// Returns the actor for an element that the next scene doesn't have.
    pub(super) fn leaving(&self, next: &Scene, pace: Pace, clock: Clock) -> Actor {
        if self.is_leaving {
            return self.clone();
        }
        let from = self.start(pace, clock);
        let gone = from.transparent();
        let mut actor = Actor::resting(Rc::new(Element {
            control: Control::None,
            classes: String::new(),
            ..(**self.look(clock)).clone()
        }));
        let (to, beat) = match replacer(next.elements.iter(), &self.element.id) {
            // a message never had a place, and only ends its way
            _ if let Some(flight) = self.element.flight() => {
                (gone.at(flight.at(1.0)), self.element.beat)
            }
            None => {
                if is_timer_reset(&self.element, next) {
                    Rc::make_mut(&mut actor.element).shape = Shape::Arc { part: 1, whole: 1 };
                }
                (gone, Beat::Room)
            }
            Some((fold, Exit::Folded)) => {
                (Pose { y: from.y, ..Pose::of(fold.rect).transparent() }, Beat::Room)
            }
            Some((_, Exit::Compacted)) => (Pose { width: 0.0, height: 0.0, ..gone }, Beat::Apply),
            Some((replacement, Exit::Replaced)) => {
                let mut red =
                    Element { hue: Hue::Alarm, style: Style::Outlined, ..(*actor.element).clone() };
                for caption in &mut red.captions {
                    caption.tone = Tone::Hue;
                }
                let earlier = std::mem::replace(&mut actor.element, Rc::new(red));
                actor.earlier = Some((earlier, Cue::unscheduled(Beat::Replace)));
                let y = Pose::of(replacement.rect).y;
                let falling =
                    Movement::new(from, Pose { y: y + FALL, tilt: TILT, ..gone }, Beat::Replace);
                let lift = (from.y != y).then_some(Cue::unscheduled(Beat::Room));
                return Actor {
                    is_leaving: true,
                    movement: Some(Movement { lift, fall: FALL, ..falling }),
                    ..actor
                };
            }
        };
        Actor { is_leaving: true, movement: Some(Movement::new(from, to, beat)), ..actor }
    }
}

impl Transition {
    /// Returns the actor for an element that wasn't there before.
    pub(super) fn entering(&self, element: Rc<Element>, next: &Scene, pace: Pace) -> Actor {
        let to = Pose::of(element.rect);
        let fade = Movement::new(to.transparent(), to, element.beat);
        let shown = || self.actors.iter().map(|actor| &*actor.element);
        let movement = match (&element.origin, replacer(shown(), &element.id)) {
            (Origin::Within(rect), _) => {
                return Actor {
                    movement: Some(Movement::new(Pose::of(*rect).transparent(), to, Beat::Room)),
                    ..Actor::resting(element)
                };
            }
            _ if pace == Pace::Unroll => fade,
            (Origin::Flight(_), _) if pace == Pace::Live => return Actor::resting(element),
            (Origin::Flight(flight), _) => Movement { from: to.at(flight.at(0.0)), ..fade },
            // it isn't new, only unfolded
            (_, Some((fold, Exit::Folded))) => {
                Movement::new(Pose { y: to.y, ..Pose::of(fold.rect).transparent() }, to, Beat::Room)
            }
            // while the clock runs, its message has already come that way
            (Origin::Along(_), _) if pace == Pace::Live => fade,
            (Origin::Copy(Id { kind: ElementKind::Entry { .. }, .. }), _)
                if pace == Pace::Live && matches!(element.id.kind, ElementKind::Entry { .. }) =>
            {
                fade
            }
            _ if pace == Pace::Live && element.id.kind.is_yes() => fade,
            // and a store already has its new value, so a dot from the log would come too late
            _ if pace == Pace::Live && matches!(element.id.kind, ElementKind::Change { .. }) => {
                fade
            }
            (Origin::Along(route), _) => {
                Movement { from: to.at(route.at(0.0)), route: Some(*route), ..fade }
            }
            (Origin::Copy(source), _) => {
                // a sheet tears off while its source is still whole
                let is_ground = element.id.kind.layer() == Layer::Ground;
                let found = if is_ground { None } else { next.find(source) };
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
        let is_counted = pace == Pace::Step && element.id.kind.is_tally();
        let earlier = is_counted
            .then(|| (Rc::new(without_outcome(&element)), Cue::unscheduled(element.change)));
        Actor {
            earlier,
            movement: Some(Movement { is_entering: true, ..movement }),
            ..Actor::resting(element)
        }
    }
}

/// Returns the beat of a movement that means something. Any other one only makes room.
fn own_beat(old: &Element, new: &Element) -> Option<Beat> {
    if old.flight().is_some() {
        Some(new.beat)
    } else {
        (changes_part(old, new) || advances(old, new)).then_some(new.change)
    }
}

/// Returns true for an election timer that goes while its member keeps following. It refills first.
fn is_timer_reset(old: &Element, next: &Scene) -> bool {
    let member = Id { member: old.id.member, kind: ElementKind::Member };
    old.id.kind == ElementKind::Timer
        && next.find(&member).is_some_and(|it| matches!(it.style, Style::Outlined | Style::Bold))
}

/// Returns true for a row that goes from the batch to the file, and a watcher that changes its lane.
fn changes_part(old: &Element, new: &Element) -> bool {
    matches!(new.id.kind, ElementKind::Inner(Inner::Row(_) | Inner::Watcher(_)))
        && (old.style != new.style || old.classes != new.classes)
}

/// To the left, a marker only follows its column.
fn advances(old: &Element, new: &Element) -> bool {
    new.id.kind.is_marker() && old.rect.center_x() < new.rect.center_x()
}

/// Returns true for a small square at the end of a log. Every put would slide all of them.
fn shifts_in_strip(old: &Element, new: &Element) -> bool {
    let is_square = matches!(new.id.kind, ElementKind::Entry { .. }) && new.captions.is_empty();
    is_square && old.flight().is_none() && old.rect.top == new.rect.top && old.rect != new.rect
}

/// Returns true for a line that takes another way. It can't bend, so it fades in again.
fn is_rerouted(old: &Element, new: &Element) -> bool {
    old.shape != new.shape && [old.rect, new.rect].contains(&Rect::default())
}

/// Returns the rectangle of one wording at the place of another, along the edge that they share.
fn in_place_of(wording: &Element, other: &Element) -> Rect {
    // a value belongs to its revision, and doesn't travel to the next one
    if matches!(wording.id.kind, ElementKind::Value(_)) {
        return other.rect.with_x_of(wording.rect);
    }

    let distance =
        |anchor: &Anchor| wording.rect.anchor_x(*anchor).abs_diff(other.rect.anchor_x(*anchor));
    let nearest = [Anchor::Start, Anchor::Middle, Anchor::End].into_iter().min_by_key(distance);
    other.rect.align(wording.rect.width(), wording.rect.height(), nearest.unwrap_or(Anchor::Start))
}

/// Returns how an element looks until its beat, if its new look would give the outcome away.
fn earlier_look(old: &Element, new: &Element, waits_in_place: bool) -> Option<Element> {
    // its blue band is gone in the first beat, and white wouldn't show on grey
    let is_on_blue =
        |it: &Element| it.hue == Hue::You || it.captions.iter().any(|it| it.tone == Tone::Inverse);
    let loses_band = new.id.kind.lies_on_band() && is_on_blue(old) && !is_on_blue(new);
    if old.looks_like(new) || new.change == Beat::Room || loses_band {
        return None;
    }

    // a request that leaves its tally is only a text until its answer, and that fits any box
    let is_bare_request =
        old.shape == Shape::None && matches!(old.id.kind, ElementKind::Request(_));
    if old.rect.height() == new.rect.height()
        || is_bare_request
        || waits_in_place && changes_part(old, new)
    {
        Some(if waits_in_place { old.clone() } else { Element { rect: new.rect, ..old.clone() } })
    } else {
        // the old captions wouldn't fit a box of another height
        new.id.kind.is_tally().then(|| without_outcome(new))
    }
}

/// Returns a tally before the voters' answers are in. Only its topic is muted.
fn without_outcome(tally: &Element) -> Element {
    let mut tally = tally.clone();
    tally.captions.retain(|caption| caption.tone == Tone::Muted);
    tally
}

/// Returns the element that has the place of an entry or a revision in its row, and why.
fn replacer<'a>(
    mut elements: impl Iterator<Item = &'a Element>,
    id: &Id,
) -> Option<(&'a Element, Exit)> {
    let (axis, number) = id.kind.number()?;
    elements.find_map(|element| {
        let takes = element.takes.as_ref().filter(|_| element.id.member == id.member)?;
        // an entry replaces another entry, never the label of its index
        if takes.exit == Exit::Replaced && matches!(id.kind, ElementKind::Number(..)) {
            return None;
        }
        (takes.axis == axis && takes.numbers.contains(&number)).then_some((element, takes.exit))
    })
}
