//! The recording: every action with its moment and its time, up to a limit. Whole or in parts, it's a share text.

use super::Live;
use engine::{
    base::Time,
    lab::script::{
        share::{self, RunSummary, Shared},
        syntax::print,
    },
    sim::{Action, MomentId, World, timeline::Act},
};

pub struct Record {
    acts: Vec<Act>,
    /// The last moment that is recorded, and its time.
    head: MomentId,
    at: Time,
    /// About how long the text is.
    bytes: usize,
    pub most: MomentId,
    /// Once the recording has ended: the world at its last moment.
    end: Option<RunSummary>,
}

impl Record {
    pub fn new(world: &World, most: MomentId) -> Record {
        let end = (most == 0).then(|| RunSummary::new(world));
        Record { acts: Vec::new(), head: 0, at: Time(0), bytes: 0, most, end }
    }

    /// Adds the moment that has just happened, unless the recording has ended.
    pub fn add(&mut self, world: &World, at: Time, action: Option<Action>) {
        if self.end.is_some() {
            return;
        }
        (self.head, self.at) = (self.head + 1, at);
        if let Some(action) = action {
            self.bytes += print::action(&action).len() + PLACE_BYTES;
            self.acts.push(Act { moment: self.head, at, action });
        }
        if self.head >= self.most || self.bytes >= BYTES_MAX {
            self.end = Some(RunSummary::new(world));
            eprintln!(
                "The recording has ended at moment {}. The cluster keeps serving.",
                self.head
            );
        }
    }
}

impl Live {
    /// Returns the whole recording as a saved run.
    pub fn recording(&self) -> String {
        let Record { acts, head, at, end, .. } = &self.record;
        let seen = end.or_else(|| Some(RunSummary::new(&self.world)));
        let whole = self.part(acts, *head);
        share::to_text(&Shared { times: Some((*at, *at)), seen, ..whole })
    }

    /// Returns the next actions for a page that has the first `from`, and true if the recording ends with them.
    pub fn feed(&self, from: usize) -> (String, bool) {
        let rest = self.record.acts.get(from..).unwrap_or_default();
        let (next, later) = rest.split_at(rest.len().min(FED_AT_ONCE));
        let head = later.first().map_or(self.record.head, |act| act.moment - 1);
        (share::to_text(&self.part(next, head)), later.is_empty() && self.record.end.is_some())
    }

    fn part(&self, acts: &[Act], head: MomentId) -> Shared {
        let (scenario, actions) = (self.world.scenario().clone(), acts.to_vec());
        Shared { scenario, actions, cursor: head, head, times: None, seen: None }
    }
}

/// One more line of the longest kind still fits into a share text.
const BYTES_MAX: usize = share::BYTES_MAX / 4 * 3;
/// The moment and the time before an action.
const PLACE_BYTES: usize = 24;
const FED_AT_ONCE: usize = 2000;
