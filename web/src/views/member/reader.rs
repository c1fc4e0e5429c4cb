//! Reads the map of a member from the recording: live, or at a step of a story.

use super::{
    geometry::Geometry,
    kinds::staging,
    scene::{Picture, Scene},
};
use crate::{
    present::member::{Capacity, Contents, Disks, Plan, Stopped},
    state::lab::Lab,
    text::Words,
};
use engine::{
    base::MachineId,
    lab::insight::story::{Focus, Kind, Step, Story},
    sim::{MomentId, World},
};
use std::rc::Rc;

/// Keeps what takes time to read again.
#[derive(Default)]
pub struct Reader {
    plan: Option<(PlanKey, Rc<Plan>)>,
    disks: Disks,
}

/// What a story's plan was made for: the recording, the story and its last moment, and the room.
type PlanKey = (u32, MomentId, MomentId, Capacity);

impl Reader {
    /// Returns the map at the playhead. A story comes with the number of its steps that have happened.
    pub fn picture(
        &mut self,
        words: Words,
        lab: &Lab,
        member: MachineId,
        story: Option<(&Story, usize)>,
        geometry: Geometry,
    ) -> Picture {
        let timeline = lab.timeline();
        let (world, cursor) = (timeline.world(), timeline.cursor());
        let story = story.filter(|(story, done)| story.member == member && *done > 0);
        let (steps, done) = story.map_or((&[][..], 0), |(story, done)| (&story.steps, done));
        let is_long = has_long_keys(world, member, story.map(|(story, _)| story));
        let geometry = if is_long { geometry.with_long_names() } else { geometry };
        let (capacity, stopped) = (geometry.capacity, self.stopped(lab, world, member, cursor));
        let plan = match story {
            Some((story, _)) => self.plan(lab, story, capacity),
            None => {
                Rc::new(Plan::new(&[world], member, stopped.as_deref(), Focus::default(), capacity))
            }
        };
        let (past, later) = steps.split_at(done);
        let is_now = |step: &&Step| step.moment == cursor;
        let until = past.last().filter(is_now).and_then(|step| step.revision);
        let mut contents =
            Contents::read(world, timeline.now(), &plan, stopped.as_deref(), capacity, until);
        // the engine only has the states before and after a moment, so each facet switches at the step that changes it
        if later.first().is_some_and(|step| is_now(&step)) {
            let before = timeline.world_at(cursor - 1);
            let stopped = self.stopped(lab, &before, member, cursor - 1);
            let before =
                Contents::read(&before, timeline.now(), &plan, stopped.as_deref(), capacity, None);
            let changes = |steps: &[Step]| -> Vec<_> {
                steps
                    .iter()
                    .filter(is_now)
                    .flat_map(|step| staging(step.kind).changes)
                    .copied()
                    .collect()
            };
            let changed = changes(past);
            if past.last().is_some_and(|step| step.kind == Kind::Trimmed) {
                contents.trimmed.clone_from(&before.keys.1);
            }
            for facet in changes(later).into_iter().filter(|facet| !changed.contains(facet)) {
                contents.take_back(facet, &before);
            }
        }
        Scene { words, plan: &plan, contents, steps, done }.draw(geometry)
    }

    /// Returns the plan that fits a story from its first step to its last, or to the playhead if that's later.
    fn plan(&mut self, lab: &Lab, story: &Story, capacity: Capacity) -> Rc<Plan> {
        let timeline = lab.timeline();
        let [first, last] =
            [story.steps.first(), story.steps.last()].map(|it| it.map_or(1, |it| it.moment));
        let key = (lab.record_id, story.id, last.max(timeline.cursor()), capacity);
        if let Some((_, plan)) = self.plan.as_ref().filter(|(known, _)| *known == key) {
            return plan.clone();
        }
        let start = timeline.world_at(first - 1);
        let end = (last > timeline.cursor()).then(|| timeline.world_at(last));
        let end = end.as_ref().unwrap_or(timeline.world());
        let plan =
            Rc::new(Plan::new(&[end, &start], story.member, None, story.focus.clone(), capacity));
        self.plan.insert((key, plan)).1.clone()
    }

    fn stopped(
        &mut self,
        lab: &Lab,
        world: &World,
        member: MachineId,
        moment: MomentId,
    ) -> Option<Rc<Stopped>> {
        self.disks.of_record(lab.record_id).read(lab.timeline(), world.machine(member)?, moment)
    }
}

/// Returns true if the story's keys are long, or else the member's first key. Those seldom change, so the columns stay in place.
fn has_long_keys(world: &World, member: MachineId, story: Option<&Story>) -> bool {
    let first = || Some(world.machine(member)?.server.as_ref()?.store().key_indices().next()?.0);
    let key = story.map_or_else(first, |story| story.focus.keys.first());
    key.is_some_and(|key| key.len() > SHORT_KEY)
}

/// The bytes of a key that fit into the gutter.
const SHORT_KEY: usize = 11;
