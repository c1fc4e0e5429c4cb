//! Whole states that are kept along the way, so that going back only replays a little.

use crate::sim::MomentId;

/// States, by the moment after which they were copied. The first one is the start.
#[derive(Clone, Debug)]
pub(crate) struct Keyframes<S> {
    frames: Vec<(MomentId, S)>,
}

impl<S: Clone> Keyframes<S> {
    /// Creates the keyframes, with `start` as the first one.
    pub(crate) fn new(start: S) -> Keyframes<S> {
        Keyframes { frames: vec![(0, start)] }
    }

    /// Keeps the state if enough moments have passed since the last one that was kept. The more there is that a copy can't share
    /// (`parts`), the more moments that takes, so that copying costs little per moment.
    pub(crate) fn offer(&mut self, id: MomentId, parts: usize, state: &S) {
        let last = self.frames.last().map_or(0, |(at, _)| *at);
        if id >= last + SPACING.max(2 * parts as MomentId) {
            self.frames.push((id, state.clone()));
        }
    }

    /// Keeps the state, unless this or a later moment has one.
    pub(crate) fn keep(&mut self, id: MomentId, state: &S) {
        if self.frames.last().is_none_or(|(at, _)| *at < id) {
            self.frames.push((id, state.clone()));
        }
    }

    /// The last state at or before a moment.
    pub(crate) fn before(&self, id: MomentId) -> (MomentId, &S) {
        let after = self.frames.partition_point(|(at, _)| *at <= id);
        let (at, state) = &self.frames[after.max(1) - 1];
        (*at, state)
    }

    /// Removes and returns the states after a moment.
    pub(crate) fn split_off(&mut self, id: MomentId) -> Keyframes<S> {
        Keyframes {
            frames: self.frames.split_off(self.frames.partition_point(|(at, _)| *at <= id)),
        }
    }

    /// Adds states that come after all of these.
    pub(crate) fn append(&mut self, later: Keyframes<S>) {
        self.frames.extend(later.frames);
    }
}

/// The fewest moments between two frames. Replaying this many takes some tens of milliseconds in a browser.
const SPACING: MomentId = 2048;
