//! A figure's knob. Each position is a run of its own, from a cluster that's only built once.

use super::session::LessonSession;
use engine::{
    lab::lesson::{
        knob::{Knob, Position},
        play,
    },
    sim::{MomentId, timeline::Timeline},
};
use std::rc::Rc;

impl LessonSession {
    pub fn knob(&self) -> Option<&Knob> {
        self.written().figure.knob.as_ref()
    }

    /// Returns the index of the knob's position.
    pub fn position_index(&self) -> Option<usize> {
        let knob = self.knob()?;
        // a link may be older than the lesson's file
        Some(self.answers.position.unwrap_or(knob.start).min(knob.positions.len() - 1))
    }

    /// Returns the position whose outcome is on the stage. There's none while the reader has taken over.
    pub fn position(&self) -> Option<&Position> {
        if self.is_taken_over() { None } else { self.knob()?.positions.get(self.position_index()?) }
    }

    /// Returns the index of the position after this one or before it.
    pub fn position_beside(&self, is_forward: bool) -> Option<usize> {
        let index = self.position_index()?.checked_add_signed(if is_forward { 1 } else { -1 })?;
        (index < self.knob()?.positions.len()).then_some(index)
    }

    /// Returns the run of the knob's position, and the moment at which its commands began.
    pub(super) fn run_position(&mut self) -> Option<(Timeline, MomentId)> {
        let index = self.position_index()?;
        let start = self.knob_start.take().unwrap_or_else(|| Rc::new(self.scene().0));
        let run = play::position(&start, &self.knob()?.positions[index]);
        // the position may have started another cluster
        let continues = run.scenario() == start.scenario() && run.cursor() >= start.cursor();
        let began = if continues { start.cursor() } else { 0 };
        self.knob_start = Some(start);
        Some((run, began))
    }
}
