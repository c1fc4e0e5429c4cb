//! The way from one scene to the next, and the times of its beats. Everything here is a function of
//! two scenes and a clock.

use super::{Actor, Beat, Clock, ElementKind, Id, Layer, Ring, Scene, actor::Movement};
use std::{collections::BTreeMap, rc::Rc};

/// How long a transition takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    /// No time at all: for seeking, for a flood, and for reduced motion.
    Snap,
    /// The clock is running or makes a single step, so everything changes at once and nothing waits.
    Live,
    /// The same in slow motion, where what leaves takes its time.
    Slow,
    /// A close-up's step: one beat after the other, while the clock runs.
    Beats,
    /// A story's step, one beat after the other.
    Step,
    /// The same while a member gets its state back. What travels is all there is to see, so it takes longer.
    Recovery,
    /// A story begins. Everything is there at once, but its request still has to arrive.
    Begin,
    /// Another view opens. What it shares with the old one glides, and the rest appears from left to right.
    Unroll,
}

/// The elements of a scene on their way there, and those that are leaving.
#[derive(Clone, Default, Debug)]
pub struct Transition {
    pub actors: Vec<Actor>,
}

impl Transition {
    /// Returns a scene in which nothing moves.
    pub fn at_rest(scene: &Scene) -> Transition {
        Transition::default().towards(scene, Pace::Snap, Clock::default())
    }

    /// Returns the way from where everything is now to the next scene. A step first finishes the one before it.
    pub fn towards(&self, next: &Scene, pace: Pace, clock: Clock) -> Transition {
        if pace == Pace::Begin {
            let mut without_request = next.clone();
            without_request.elements.retain(|element| element.beat != Beat::Request);
            return Transition::at_rest(&without_request).towards(next, Pace::Step, clock);
        }
        let timed_as = pace;
        let pace = match pace {
            Pace::Slow | Pace::Beats => Pace::Live,
            Pace::Recovery => Pace::Step,
            Pace::Snap | Pace::Live | Pace::Step | Pace::Begin | Pace::Unroll => pace,
        };
        let before = self.at(if pace == Pace::Live { clock.real_ms } else { f64::INFINITY });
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
                // the engine's time moves it, whatever the others do
                _ if clock.virtual_us.is_some() && element.flight().is_some() => {
                    Actor::resting(element)
                }
                Some(actor) if timed_as == Pace::Beats => actor.continued_in_beat(element, clock),
                Some(actor) => actor.continued(element, pace, clock),
                None => before.entering(element, next, pace),
            });
        }
        if pace != Pace::Snap {
            // while the clock runs, a message has come to the end of its way by itself
            let has_landed =
                |actor: &Actor| clock.virtual_us.is_some() && actor.element.flight().is_some();
            // a handle may have been hidden, and would show as it fades
            let is_handle = |actor: &Actor| actor.element.id.kind.layer() == Layer::Handles;
            // so would the copy that lies behind a drum, once that moves
            let is_hidden = |actor: &Actor| {
                is_handle(actor)
                    || matches!(actor.element.id.kind, ElementKind::Ring(Ring::Applied(_)))
            };
            let gone = old.values().filter(|actor| !has_landed(actor) && !is_hidden(actor));
            actors.extend(gone.map(|actor| actor.leaving(next, pace, clock)));
        }
        if matches!(timed_as, Pace::Live | Pace::Slow) {
            drop_minor_fades(&mut actors);
        }
        if timed_as == Pace::Live {
            drop_minor_slides(&mut actors);
        }
        let mut transition = Transition { actors };
        transition.schedule(timed_as, clock.real_ms, next.width);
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

    /// Returns when an element next changes its look or is gone. Until then, only poses change.
    pub fn next_swap_ms(&self) -> f64 {
        let looks = self.actors.iter().filter_map(|it| Some(it.earlier.as_ref()?.1.start_ms));
        let gone = self.actors.iter().filter(|actor| actor.is_leaving).map(Actor::end_ms);
        looks.chain(gone).fold(f64::INFINITY, f64::min)
    }

    /// Gives every new cue its time.
    fn schedule(&mut self, pace: Pace, now_ms: f64, width: i32) {
        let mut lengths: BTreeMap<Beat, f64> = BTreeMap::new();
        for actor in &mut self.actors {
            let travel = actor.movement.filter(Movement::travels).map(|it| it.cue.beat);
            for cue in actor.cues().filter(|cue| cue.is_unscheduled()) {
                let length = lengths.entry(cue.beat).or_default();
                let is_long = pace == Pace::Recovery && cue.beat > Beat::Room;
                let travel_ms = if is_long { 1.5 * TRAVEL_MS } else { TRAVEL_MS };
                *length = length.max(if travel == Some(cue.beat) { travel_ms } else { FADE_MS });
            }
        }
        let has_removal = self.actors.iter().any(|actor| {
            actor.is_leaving
                && actor
                    .movement
                    .is_some_and(|it| it.cue.beat == Beat::Apply && it.cue.is_unscheduled())
        });
        for actor in &mut self.actors {
            let is_entering = actor.movement.is_some_and(|movement| movement.is_entering);
            let is_leaving = actor.is_leaving;

            let only_fades = actor.movement.is_some_and(|movement| !movement.travels());
            let is_ground = actor.element.id.kind.layer() == Layer::Ground;
            let is_applied = matches!(actor.element.id.kind, ElementKind::Ring(Ring::Applied(_)));
            let across = f64::from(actor.element.rect.left) / f64::from(width.max(1));
            for cue in actor.cues().filter(|cue| cue.is_unscheduled()) {
                let (delay, length) = match pace {
                    // what fades is out of the way of what moves
                    Pace::Step | Pace::Recovery | Pace::Begin
                        if only_fades && cue.beat == Beat::Room =>
                    {
                        (if is_leaving { 0.0 } else { lengths[&cue.beat] - FADE_MS }, FADE_MS)
                    }
                    Pace::Step | Pace::Recovery | Pace::Begin => {
                        (lengths.range(..cue.beat).map(|it| it.1).sum(), lengths[&cue.beat])
                    }
                    Pace::Beats => {
                        // what only makes room holds nothing up, unless it travels
                        let earlier = lengths
                            .range(..cue.beat)
                            .filter(|(beat, length)| **beat > Beat::Room || **length > FADE_MS);
                        (
                            earlier.count() as f64 * TRAVEL_MS,
                            if only_fades { FADE_MS } else { TRAVEL_MS },
                        )
                    }
                    Pace::Unroll if is_ground => (0.0, TRAVEL_MS),
                    Pace::Unroll if is_entering => {
                        (UNROLL_DELAY_MS + UNROLL_STAGGER_MS * across, FADE_MS)
                    }
                    Pace::Unroll if is_leaving => (0.0, FADE_MS),
                    Pace::Unroll => (0.0, TRAVEL_MS),
                    Pace::Slow if is_leaving && cue.beat == Beat::Replace => (0.0, 2.0 * TRAVEL_MS),
                    // what a compaction removes is gone before the rest closes up
                    Pace::Slow if is_leaving && cue.beat == Beat::Apply => (0.0, TRAVEL_MS),
                    Pace::Slow if is_applied => (0.0, TRAVEL_MS),
                    Pace::Slow if has_removal && cue.beat == Beat::Room && !only_fades => {
                        (TRAVEL_MS, FADE_MS)
                    }

                    // a fall is too rare and too important to miss
                    Pace::Live | Pace::Snap if is_leaving && cue.beat == Beat::Replace => {
                        (0.0, TRAVEL_MS)
                    }
                    Pace::Live | Pace::Slow | Pace::Snap => (0.0, FADE_MS),
                };
                cue.start_ms = now_ms + delay;
                cue.end_ms = cue.start_ms + length;
            }
        }
    }
}

/// While the clock runs, dozens of labels come and go in a second. Only what you follow fades, and
/// the timers and the ground.
fn drop_minor_fades(actors: &mut Vec<Actor>) {
    actors.retain_mut(|actor| {
        let is_minor = (!actor.element.hue.is_yours() || actor.element.id.kind.is_yes())
            && actor.element.id.kind != ElementKind::Timer
            && actor.element.id.kind.layer() != Layer::Ground;
        actor.movement.take_if(|it| is_minor && it.cue.is_unscheduled() && !it.travels());
        actor.movement.is_some() || !actor.is_leaving
    });
}

/// Under a load, each put would slide everything on all cards of the ring. So they only slide while
/// there's a request to follow.
fn drop_minor_slides(actors: &mut [Actor]) {
    let has = |is_it: fn(&ElementKind) -> bool| actors.iter().any(|it| is_it(&it.element.id.kind));
    if !has(|it| *it == ElementKind::Ring(Ring::Card))
        || has(|it| matches!(it, ElementKind::Request(_)))
    {
        return;
    }
    for actor in
        actors.iter_mut().filter(|it| !it.is_leaving && it.element.id.kind.number().is_some())
    {
        actor.movement.take_if(|it| it.cue.is_unscheduled() && it.from.y == it.to.y);
    }
}

/// The length of a beat in which something travels, and of any other change.
const TRAVEL_MS: f64 = 800.0;
const FADE_MS: f64 = 300.0;
/// In a new view, the leftmost element appears after the delay, and the rightmost this much later.
const UNROLL_DELAY_MS: f64 = 560.0;
const UNROLL_STAGGER_MS: f64 = 400.0;
