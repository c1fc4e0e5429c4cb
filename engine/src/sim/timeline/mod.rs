//! A recorded world: every moment with its reasons. You can go back to any of them.
//!
//! A world is deterministic, so its past doesn't have to be stored: the scenario and the actions reproduce it. To go to a moment,
//! the timeline takes the last whole world that was kept before it (a *keyframe*) and replays from there. An action in the past
//! begins a [`Branch`]: everything later is set aside, and the world continues from there.
//!
//! The observers of [`crate::sim::check`] watch every moment, also while it's replayed, so a fork continues with what they had seen.

mod branches;
mod feed;
mod keyframes;
pub mod meter;
mod operations;
mod revisions;

use crate::{
    base::{Index, Text, Time, ToText},
    sim::{
        Action, ActionError, ClientId, FoundDisk, Moment, MomentId, Outcome, RequestId, Scenario,
        World,
        check::{Checks, Violation},
    },
};
use branches::Branches;
pub use branches::{Branch, last_shared};
use feed::Feed;
use keyframes::Keyframes;
use meter::Meter;
pub use meter::Sample;
pub use operations::moment_of;
use operations::{Ended, OpenRequests};
use revisions::Revisions;

/// The most moments that are recorded. They take some hundred megabytes, and last for hours of a quiet cluster.
pub const MOMENTS_MAX: MomentId = 1_000_000;

/// An action, and when it happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Act {
    pub moment: MomentId,
    pub at: Time,
    pub action: Action,
}

/// The result of [`Timeline::act`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Acted {
    pub moment: MomentId,
    /// The ID that the client gave its request, if the action was one.
    pub request: Option<RequestId>,
}

/// The point from which on broken promises count: see [`Timeline::watch`]. The default is the start.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct PromiseWatch {
    found: u64,
    first: u64,
}

/// A world with its observers, at one moment.
#[derive(Clone, Debug)]
struct WorldState {
    world: World,
    checks: Checks,
    meter: Meter,
    revisions: Revisions,
    open: OpenRequests,
    /// The last moment that was carried out.
    cursor: MomentId,
}

/// A recorded world.
#[derive(Clone, Debug)]
pub struct Timeline {
    scenario: Scenario,
    /// The world began with a visitor's own files, which aren't in the scenario.
    has_files: bool,
    state: WorldState,
    /// The playhead: at or after the cursor's time, before the next moment's.
    now: Time,
    moments: Vec<Moment>,
    acts: Vec<Act>,
    keyframes: Keyframes<WorldState>,
    samples: Vec<Sample>,
    violations: Vec<Violation>,
    /// The operations of the clients.
    ended: Vec<Ended>,
    branches: Branches,
    /// How many broken promises were ever found, on any branch.
    found: u64,
    /// How many of them were the first of their kind.
    first: u64,
    /// The last moment that can be recorded.
    room: MomentId,
    feed: Option<Feed>,
}

impl Timeline {
    /// Boots the scenario's world and records from its start.
    pub fn new(scenario: Scenario) -> Timeline {
        let begun = World::new(&scenario, true);
        Timeline::recorded(scenario, begun)
    }

    /// Boots members from a visitor's own files and records from there. Share texts don't contain the files.
    pub fn from_disks(scenario: Scenario, found: &[FoundDisk<'_>]) -> Timeline {
        let begun = World::from_disks(&scenario, found, true);
        Timeline { has_files: true, ..Timeline::recorded(scenario, begun) }
    }

    fn recorded(scenario: Scenario, (world, start): (World, Moment)) -> Timeline {
        let mut checks = Checks::new();
        let found = checks.observe(&world, 0, &start);
        let meter = Meter::default();
        let samples = vec![meter.sample(&world, 0, start.at)];
        let mut revisions = Revisions::default();
        revisions.observe(&start);
        let open = OpenRequests::default();
        let state = WorldState { world, checks, meter, revisions, open, cursor: 0 };
        let keyframes = Keyframes::new(state.clone());
        let moments = vec![start];
        let mut timeline = Timeline {
            scenario,
            has_files: false,
            now: Time(0),
            state,
            moments,
            acts: Vec::new(),
            keyframes,
            samples,
            found: 0,
            first: 0,
            violations: Vec::new(),
            ended: Vec::new(),
            branches: Branches::default(),
            room: MOMENTS_MAX,
            feed: None,
        };
        timeline.note(found);
        timeline
    }

    fn note(&mut self, found: Vec<Violation>) {
        for violation in found {
            let is_first = self.violations.iter().all(|known| known.property != violation.property);
            self.first += u64::from(is_first);
            self.found += 1;
            self.violations.push(violation);
        }
    }

    /// Lets the earliest due event happen, for the first time or again. If all members are down and no client is waiting, nothing
    /// happens.
    pub fn step(&mut self) -> &Moment {
        self.step_until(Time(u64::MAX));
        &self.moments[self.cursor() as usize]
    }

    /// Goes to the next moment if it's due at or before `until`.
    pub fn step_until(&mut self, until: Time) -> Option<&Moment> {
        let is_due = !self.is_full() && self.next_at().is_some_and(|at| at <= until);
        let id = is_due.then(|| self.next_moment())?;
        self.moments.get(id as usize)
    }

    /// Returns true if the recording has reached its limit.
    pub fn is_out_of_room(&self) -> bool {
        self.cursor() >= self.room
    }

    /// Returns true if time stands still: there's no room for another moment, or no more was fed.
    pub fn is_full(&self) -> bool {
        self.room_left() == 0
    }

    /// The error to show if there's no room for another moment.
    pub(crate) fn full(&self) -> Option<ActionError> {
        self.is_out_of_room().then_some(ActionError::RecordIsFull { moments: self.room })
    }

    /// Says why no further moment can happen, if none can.
    pub(crate) fn obstacle(&self) -> Option<Text> {
        let not_yet = || text!("the live cluster hasn't reached that point yet");
        self.is_full().then(|| self.full().map_or_else(not_yet, |full| full.to_text()))
    }

    /// How many moments can still be recorded.
    pub fn room_left(&self) -> MomentId {
        let last = self.feed.as_ref().map_or(self.room, |feed| feed.head.min(self.room));
        last.saturating_sub(self.state.cursor)
    }

    /// Sets how many moments can be recorded, instead of [`MOMENTS_MAX`].
    pub fn with_room(self, moments: MomentId) -> Timeline {
        Timeline { room: moments, ..self }
    }

    /// Uses up some of the room, for work that records nothing.
    pub(crate) fn spend(&mut self, moments: MomentId) {
        self.room = self.room.saturating_sub(moments);
    }

    /// Carries out the next moment. There must be one.
    fn next_moment(&mut self) -> MomentId {
        let id = self.state.cursor + 1;
        if id <= self.head() {
            self.replay_next();
        } else if !self.record_fed() {
            self.record_next();
        }
        self.now = self.moments[self.cursor() as usize].at;
        self.cursor()
    }

    /// Lets time pass up to `until`. Everything that's due by then happens. Returns the number of moments.
    pub fn advance(&mut self, until: Time) -> u64 {
        let mut passed = 0;
        while self.step_until(until).is_some() {
            passed += 1;
        }
        if !self.is_full() {
            self.now = self.now.max(until);
        }
        passed
    }

    /// When the next moment happens, according to the record or to the queue.
    pub fn next_at(&self) -> Option<Time> {
        match self.moments.get(self.state.cursor as usize + 1) {
            Some(moment) => Some(moment.at),
            None => self.fed_next().map(|act| act.at).or_else(|| self.state.world.next_due()),
        }
    }

    /// Applies an outsider's action at the playhead. In the past, that begins a branch.
    ///
    /// # Errors
    /// [`ActionError`] if the action makes no sense, or if there's no room for another moment. Then nothing has changed.
    pub fn act(&mut self, action: Action) -> Result<Acted, ActionError> {
        self.carry_out(action, self.in_the_past())
    }

    /// Applies an action at a time, before the events that are due at that very time. None may be due earlier.
    ///
    /// # Errors
    /// As for [`Timeline::act`].
    pub fn act_at(&mut self, at: Time, action: Action) -> Result<Acted, ActionError> {
        self.now = self.now.max(at);
        self.act(action)
    }

    /// Lets time pass until an action of another run, and repeats it if it makes sense here.
    pub(crate) fn redo(&mut self, act: &Act) {
        self.advance(act.at);
        let _ = self.act(act.action.clone());
    }

    fn carry_out(&mut self, action: Action, forks: bool) -> Result<Acted, ActionError> {
        if let Some(full) = self.full() {
            return Err(full);
        }
        let id = self.state.cursor + 1;
        let moment = self.state.world.act(self.now, action.clone())?;
        self.end_feed();
        let request = moment.event.request().map(|(_, request)| request);
        let act = Act { moment: id, at: self.now, action };
        if forks {
            self.fork(&act);
        }
        self.acts.push(act);
        self.record(id, moment);
        Ok(Acted { moment: id, request })
    }

    fn record_next(&mut self) {
        let id = self.state.cursor + 1;
        if let Some(moment) = self.state.world.advance(Time(u64::MAX)) {
            self.record(id, moment);
        }
    }

    fn record(&mut self, id: MomentId, moment: Moment) {
        let found = self.state.checks.observe(&self.state.world, id, &moment);
        self.note(found);
        self.state.meter.observe(&moment);
        self.state.revisions.observe(&moment);
        if self.samples.last().is_none_or(|last| moment.at >= last.at + meter::EVERY) {
            self.samples.push(self.state.meter.sample(&self.state.world, id, moment.at));
        }
        self.ended.extend(self.state.open.observe(&self.state.world, id, &moment));
        self.moments.push(moment);
        self.state.cursor = id;
        // a client that changes after a keyframe is copied, which costs at least as much as four events
        let parts = self.state.world.queue().len() + 4 * self.state.world.clients.len();
        self.keyframes.offer(id, parts, &self.state);
    }

    fn replay_next(&mut self) {
        let id = self.state.cursor + 1;
        let known = &self.moments[id as usize];
        let moment = again(&self.acts, &mut self.state.world, id);
        debug_assert_eq!(&moment, known, "a replay differs at moment {id}");
        self.state.checks.observe(&self.state.world, id, &moment);
        self.state.meter.observe(&moment);
        self.state.revisions.observe(&moment);
        self.state.open.observe(&self.state.world, id, &moment);
        self.state.cursor = id;
    }

    /// Goes to a moment, forwards or backwards, but not beyond the last one.
    pub fn seek(&mut self, id: MomentId) {
        let id = id.min(self.head());
        let (at, frame) = self.keyframes.before(id);
        if id < self.state.cursor || at > self.state.cursor {
            self.state = frame.clone();
        }
        while self.state.cursor < id {
            self.replay_next();
        }
        self.now = self.moments[id as usize].at;
    }

    /// Goes to a time: to the last moment at or before it.
    pub fn seek_time(&mut self, at: Time) {
        let after = self.moments.partition_point(|moment| moment.at <= at);
        self.seek(after.saturating_sub(1) as MomentId);
        let end = self.moments.get(after).map_or(self.now, |next| next.at);
        self.now = at.clamp(self.now, end.max(self.now));
    }

    /// Discards what was recorded after the playhead, unless there's an action in it. The same moments will happen again.
    pub fn forget_later(&mut self) {
        if self.acts.last().is_none_or(|act| act.moment <= self.cursor()) {
            self.cut_record();
        }
    }

    /// The scenario that the world started from.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns true if the world began with a visitor's own files. The scenario and the actions alone can't reproduce it then.
    pub fn has_files(&self) -> bool {
        self.has_files
    }

    /// The world as it was after a moment, wherever the playhead is. Beyond the last moment, this is the world after the last
    /// one.
    pub fn world_at(&self, id: MomentId) -> World {
        let id = id.min(self.head());
        let (at, frame) = self.keyframes.before(id);
        let mut world = frame.world.clone();
        for id in at + 1..=id {
            again(&self.acts, &mut world, id);
        }
        world
    }

    /// Keeps a copy of the present, so that a look at any later moment replays nothing from before it.
    pub(crate) fn keep_frame(&mut self) {
        self.keyframes.keep(self.state.cursor, &self.state);
    }

    /// Repeats a recorded moment in a world that's at the moment before it.
    pub(crate) fn repeat(&self, world: &mut World, id: MomentId) {
        again(&self.acts, world, id);
    }

    /// The revision that an entry has made, if it was applied before the playhead and changed a key.
    pub fn revision_of(&self, index: Index) -> Option<i64> {
        self.state.revisions.made_by(index)
    }

    /// The world at the cursor.
    pub fn world(&self) -> &World {
        &self.state.world
    }

    /// The last moment that was carried out.
    pub fn cursor(&self) -> MomentId {
        self.state.cursor
    }

    /// The last moment that is recorded.
    pub fn head(&self) -> MomentId {
        (self.moments.len() - 1) as MomentId
    }

    /// True if the playhead is before the last moment.
    pub fn in_the_past(&self) -> bool {
        self.cursor() < self.head()
    }

    /// One moment.
    pub fn moment(&self, id: MomentId) -> Option<&Moment> {
        self.moments.get(id as usize)
    }

    /// Returns when a moment happened, or 0 if it isn't recorded.
    pub(crate) fn time_of(&self, id: MomentId) -> Time {
        self.moment(id).map_or(Time(0), |moment| moment.at)
    }

    /// All moments.
    pub fn moments(&self) -> &[Moment] {
        &self.moments
    }

    /// The playhead.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The time up to which the run is recorded.
    pub fn end(&self) -> Time {
        self.moments[self.head() as usize].at.max(self.now)
    }

    /// The actions of outsiders.
    pub fn acts(&self) -> &[Act] {
        &self.acts
    }

    /// What was measured along the way, including what comes after the cursor.
    pub fn samples(&self) -> &[Sample] {
        &self.samples
    }

    /// The promises that were broken, including those after the cursor.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Starts to look for broken promises. Pass the result to the functions below.
    pub fn watch(&self) -> PromiseWatch {
        PromiseWatch { found: self.found, first: self.first }
    }

    /// The broken promises that were found since then.
    pub(crate) fn broken_since(&self, watch: &PromiseWatch) -> &[Violation] {
        let news = self.found.saturating_sub(watch.found) as usize;
        &self.violations[self.violations.len().saturating_sub(news)..]
    }

    /// Returns true if one of them was broken for the first time. A broken promise is often broken again at every following
    /// moment, and a user who was stopped for it doesn't have to be stopped each time.
    pub fn is_newly_broken_since(&self, watch: &PromiseWatch) -> bool {
        self.first > watch.first
    }

    /// The fingerprint of the world at the cursor.
    pub fn digest(&self) -> u64 {
        self.state.world.digest()
    }

    /// The outcome of a client's request, at the cursor.
    pub fn outcome(&self, client: ClientId, request: RequestId) -> Option<&Outcome> {
        self.state.world.client(client)?.outcome(request)
    }

    /// The entry that contains a write, if any member has applied it by the cursor. `write` is the ID that the write's member
    /// gave it.
    pub fn carried_out(&self, write: u64) -> Option<Index> {
        self.state.checks.carried_out(write)
    }
}

/// Repeats a recorded moment in a world that's in the same state as before.
fn again(acts: &[Act], world: &mut World, id: MomentId) -> Moment {
    let moment = match acts.binary_search_by_key(&id, |act| act.moment) {
        Ok(at) => world.act(acts[at].at, acts[at].action.clone()).ok(),
        Err(_) => world.advance(Time(u64::MAX)),
    };
    moment.unwrap_or_else(|| unreachable!("moment {id} happened before"))
}
