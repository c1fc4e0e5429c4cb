//! Chooses how the stage gets from one scene to the next: at once, in the engine's time, or beat by beat.

use crate::{
    browser::dom,
    views::pictures::{player::Timing, spotlight},
};
use account::{
    Motion,
    steps::{StepKind, shown_trip},
};
use engine::sim::MomentId;
use figures::{
    read::is_flood,
    scene::{Element, ElementKind, Flight, Inner, Pace, Rect, Scene},
};
use model::{
    present::{headline::Subject, highlight::Highlight},
    state::{
        lab::Lab,
        stage::Stage,
        ui::{Viewpoint, level::Level},
    },
    text::Words,
};
use std::rc::Rc;

/// Remembers what is on the stage.
#[derive(Default)]
pub struct Pacer {
    shown: Option<(Playing, Place)>,
    /// What the headline names.
    pub subjects: Vec<Subject>,
    /// The last scene of the level before this one.
    pub previous: Option<Rc<Scene>>,
    /// When the ring took the place of another level, or that of the ring, by the real clock.
    rolled_ms: Option<f64>,
}

/// Where a scene is shown.
#[derive(Clone, Copy)]
pub struct Screen {
    pub real_ms: f64,
    pub allows_motion: bool,
}

impl Screen {
    pub const PAPER: Screen = Screen { real_ms: 0.0, allows_motion: false };

    fn of_page() -> Screen {
        Screen {
            real_ms: dom::clock_ms(),
            allows_motion: !dom::media("(prefers-reduced-motion: reduce)"),
        }
    }
}

/// What a player needs.
#[derive(Clone)]
pub struct Playing {
    pub scene: Rc<Scene>,
    pub pace: Pace,
    pub timing: Timing,
    pub can_move: bool,
}

impl Playing {
    /// Returns a scene that moves while a lab's clock runs, and else snaps.
    pub fn new(scene: Scene, lab: &Lab) -> Playing {
        Playing::on(Screen::of_page(), scene, lab)
    }

    fn on(screen: Screen, mut scene: Scene, lab: &Lab) -> Playing {
        let is_playing = lab.clock.playback.playing;
        // beyond real time, a message would arrive within one frame
        let is_too_fast =
            is_playing && (lab.clock.playback.rate() > 1.0 || is_flood(lab.timeline()));
        let can_move = !is_too_fast && screen.allows_motion;
        let is_live = is_playing && can_move;
        if !is_live {
            scene.freeze();
        }
        let rate = if is_live { lab.clock.playback.rate() } else { 0.0 };
        let timing = Timing { now: lab.timeline().now(), real_ms: screen.real_ms, rate };
        Playing {
            scene: Rc::new(scene),
            pace: if is_live { Pace::Live } else { Pace::Snap },
            timing,
            can_move,
        }
    }
}

/// What a scene was drawn for.
struct Place {
    record_id: u32,
    moment: MomentId,
    /// The steps of the open story that have happened.
    done: Option<usize>,
    is_playing: bool,
    /// The moment of the headline's step.
    told: Option<MomentId>,
    /// That step brings back what the member had lost or missed.
    is_recovery: bool,
    size: (u32, u32),
    viewpoint: Viewpoint,
    /// A story changes between the inside and the rows without leaving its member.
    is_inside: bool,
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
        } else if self.viewpoint != before.viewpoint || self.is_inside != before.is_inside {
            Pace::Unroll
        } else if self.is_recovery {
            Pace::Recovery
        } else if is_next_step && !is_running {
            Pace::Step
        } else if self.told.is_some()
            && self.viewpoint.level.part().is_some()
            && (is_running || self.moment > before.moment)
        {
            Pace::Beats
        } else if self.told.is_some() {
            Pace::Slow
        } else if is_running || self.moment <= before.moment + 1 {
            Pace::Live
        } else {
            Pace::Snap
        }
    }
}

impl Pacer {
    /// Takes the next scene. One that hasn't changed keeps its pace, so that a step plays to its end.
    pub fn show(&mut self, words: Words, scene: Scene, stage: &Stage) -> Playing {
        self.show_on(Screen::of_page(), words, scene, stage)
    }

    pub fn show_on(
        &mut self,
        screen: Screen,
        words: Words,
        mut scene: Scene,
        stage: &Stage,
    ) -> Playing {
        let (Stage { lab, ui, .. }, mode) = (stage, stage.mode());
        if let Some(highlight) = Highlight::on_stage(stage) {
            spotlight::add(words, &mut scene, &highlight, lab.timeline().world());
        }
        spotlight::mark(words, &mut scene, &self.subjects, lab.timeline().world());
        let omitted = model::present::stage::omitted(stage);
        scene.recolor_terms(|term| omitted.color_of(term));
        // in the lanes, a message's place is its time
        if matches!(ui.level, Level::Cluster | Level::Rows | Level::Member)
            && lab.clock.playback.motion().is_slow()
        {
            keep_clear_of_holds(&mut scene, lab);
        }
        let place = Place {
            record_id: lab.record_id,
            moment: lab.timeline().cursor(),
            done: mode.story.map(|it| it.done),
            is_playing: lab.clock.playback.playing,
            told: lab.told_step().map(|step| step.moment),
            is_recovery: ui.level == Level::Member
                && lab.told_step().is_some_and(|step| {
                    step.kind.is_recovery() || matches!(step.kind, StepKind::CaughtUp { .. })
                })
                && lab.clock.playback.motion() != Motion::Slow,
            // the ring has its own room, which it keeps while it's hidden
            size: if ui.level == Level::Cluster {
                (scene.width as u32, scene.height as u32)
            } else {
                ui.stage.size()
            },
            viewpoint: ui.viewpoint(),
            is_inside: scene.find(&ElementKind::Inner(Inner::Disk).shared()).is_some(),
        };
        let mut playing = Playing::on(screen, scene, lab);
        let Playing { timing, can_move, .. } = playing;
        if let Some((old, before)) = self.shown.take() {
            if before.viewpoint.level != place.viewpoint.level {
                self.previous = Some(old.scene.clone());
                self.rolled_ms = [before.viewpoint.level, ui.level]
                    .contains(&Level::Cluster)
                    .then_some(timing.real_ms);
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

    /// Returns the circles from which the ring rolls up or unrolls, where they were on the screen. Both pictures end at the stage's
    /// right edge.
    pub fn circles(&self) -> Option<Rc<Scene>> {
        let (playing, _) = self.shown.as_ref()?;
        let is_recent = playing.timing.real_ms - self.rolled_ms? < SETTLING_MS;
        let old = self.previous.as_ref().filter(|_| is_recent && playing.can_move)?;
        let circles =
            old.elements.iter().filter(|element| element.id.kind == ElementKind::Member).map(
                |element| {
                    let x = (element.rect.center_x() + playing.scene.width - old.width)
                        .max(element.rect.width() / 2);
                    Element {
                        rect: Rect::around(
                            x,
                            element.rect.center_y(),
                            element.rect.width(),
                            element.rect.height(),
                        ),
                        ..element.clone()
                    }
                },
            );
        let elements: Vec<Element> = circles.collect();
        (!elements.is_empty()).then(|| Rc::new(Scene { elements, ..Scene::default() }))
    }
}

/// Lets each message travel before the clock holds or afterwards, so that none hangs on its way.
fn keep_clear_of_holds(scene: &mut Scene, lab: &Lab) {
    let (holds, now) = (lab.nearby_steps().holds(), lab.timeline().now());
    let is_hidden = |sent, due| {
        let trip = shown_trip(&holds, sent..due);
        now < trip.start || (trip.end..due).contains(&now)
    };
    scene.elements.retain_mut(|element| {
        if let ElementKind::Track(id) = element.id.kind {
            let mut packets = lab.timeline().world().packets();
            return !packets.any(|it| it.id == id && is_hidden(it.sent, it.due));
        }
        let Some(Flight { way, sent, due }) = element.flight().cloned() else { return true };
        let trip = shown_trip(&holds, sent..due);
        if trip != (sent..due) {
            *element = element.clone().flying(Flight { way, sent: trip.start, due: trip.end }, now);
        }
        !is_hidden(sent, due)
    });
}

/// How long it may take until the stage has been measured again.
const SETTLING_MS: f64 = 500.0;
