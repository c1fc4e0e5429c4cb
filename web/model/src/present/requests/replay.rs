//! A world that repeats recorded moments, a limited number of them in each frame.

use engine::{
    base::Time,
    sim::{
        MomentId, World,
        timeline::{Act, Timeline},
    },
};

#[derive(Default)]
pub(super) struct Replay {
    /// The world after this moment.
    last: Option<(MomentId, World)>,
    /// How many moments this frame has repeated.
    spent: MomentId,
    pub has_refused: bool,
}

impl Replay {
    pub fn begin_frame(&mut self) {
        self.spent = 0;
        self.has_refused = false;
    }

    /// Returns the world after a moment, or `None` if this frame has done enough. It's fastest for ascending moments.
    pub fn world_at(&mut self, timeline: &Timeline, moment: MomentId) -> Option<&World> {
        if self.spent >= FRAME_MOMENTS {
            self.has_refused = true;
            return None;
        }
        let near = self.last.take().filter(|(at, _)| (*at..*at + JUMP_MOMENTS).contains(&moment));
        let (from, mut world) = near.unwrap_or_else(|| {
            self.spent += JUMP_MOMENTS;
            (moment, timeline.world_at(moment))
        });
        for id in from + 1..=moment {
            match act_at(timeline, id) {
                Some(act) => _ = world.act(act.at, act.action.clone()),
                None => _ = world.advance(Time(u64::MAX)),
            }
        }
        self.spent += moment - from;
        Some(&self.last.insert((moment, world)).1)
    }
}

pub(super) fn act_at(timeline: &Timeline, moment: MomentId) -> Option<&Act> {
    let acts = timeline.acts();
    acts.get(acts.binary_search_by_key(&moment, |act| act.moment).ok()?)
}

/// Starting from a keyframe takes about as long as repeating this many moments.
const JUMP_MOMENTS: MomentId = 1_000;
const FRAME_MOMENTS: MomentId = 2_000;
