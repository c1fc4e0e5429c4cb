//! Chooses how the stage gets from one scene to the next: at once, in the engine's time, or beat by beat.

use crate::{
    browser::dom,
    present::rows::is_flood,
    scene::{Pace, Scene},
    state::{State, look::Sight},
    views::player::Timing,
};
use engine::sim::MomentId;
use std::rc::Rc;

/// Remembers what is on the stage.
#[derive(Default)]
pub struct Pacer {
    shown: Option<(Playing, Place)>,
    /// The last scene of the level before this one.
    pub previous: Option<Rc<Scene>>,
}

/// What a player needs.
#[derive(Clone)]
pub struct Playing {
    pub scene: Rc<Scene>,
    pub pace: Pace,
    pub timing: Timing,
    pub can_move: bool,
}

/// What a scene was drawn for.
struct Place {
    record_id: u32,
    moment: MomentId,
    /// The steps of the open story that have happened.
    done: Option<usize>,
    is_playing: bool,
    size: (u32, u32),
    sight: Sight,
}

impl Place {
    /// Returns how to get here from another place.
    fn pace(&self, before: &Place) -> Pace {
        let is_same_run = self.record_id == before.record_id;
        let is_next_step = self.done.is_some() && self.done == before.done.map(|done| done + 1);
        let is_running = self.is_playing || before.is_playing;
        if self.size != before.size {
            Pace::Snap
        } else if self.done == Some(1) && (before.done.is_none() || !is_same_run) {
            Pace::Begin
        } else if !is_same_run || self.moment < before.moment || self.done < before.done {
            Pace::Snap
        } else if self.sight != before.sight {
            Pace::Unroll
        } else if is_next_step && !is_running {
            Pace::Step
        } else if is_running || self.moment <= before.moment + 1 {
            Pace::Live
        } else {
            Pace::Snap
        }
    }
}

impl Pacer {
    /// Takes the next scene. One that hasn't changed keeps its pace, so that a step plays to its end.
    pub fn show(&mut self, mut scene: Scene, State { lab, look, guide, .. }: &State) -> Playing {
        let place = Place {
            record_id: lab.record_id,
            moment: lab.timeline().cursor(),
            done: guide.following().map(|following| following.done),
            is_playing: lab.playback.playing,
            size: look.stage.size(),
            sight: look.sight(),
        };
        let rate = if place.is_playing { lab.playback.rate() } else { 0.0 };
        // beyond real time, a message would arrive within one frame
        let is_too_fast = rate > 1.0 || place.is_playing && is_flood(lab.timeline());
        let can_move = !is_too_fast && !dom::media("(prefers-reduced-motion: reduce)");
        if !place.is_playing || !can_move {
            scene.freeze();
        }
        let rate = if can_move { rate } else { 0.0 };
        let timing = Timing { now: lab.timeline().now(), real_ms: dom::clock_ms(), rate };
        let mut playing = Playing { scene: Rc::new(scene), pace: Pace::Snap, timing, can_move };
        if let Some((old, before)) = self.shown.take() {
            if before.sight.level != place.sight.level {
                self.previous = Some(old.scene.clone());
            }
            if old.scene == playing.scene {
                playing = Playing { timing, can_move, ..old };
            } else if can_move {
                playing.pace = place.pace(&before);
            }
        }
        self.shown = Some((playing.clone(), place));
        playing
    }
}
