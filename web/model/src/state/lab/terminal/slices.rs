//! Lines that take long give way to the page. They're parked with the commands behind them, and [`Lab::wake`] continues them
//! slice by slice, even while the clock is paused.

use super::{
    pending::{Parked, Rest},
    scrollback::Block,
    typed::Typed,
};
use crate::state::lab::Lab;
use engine::{
    base::Time,
    lab::script::{self, Command, run::Output},
    sim::MomentId,
};

/// Typed commands give way after this many moments. Shorter runs are over at once.
pub(crate) const MOMENTS_AT_ONCE: MomentId = 10_000;

/// The moments in each further slice of a `run`.
const SLICE: MomentId = 1_000;

/// A `run` counts its moments after each such span.
const SPAN: Time = Time::from_ms(20);

/// How often a line looks whether the workers have finished its study.
const STUDY_MS: f64 = 200.0;

impl Lab {
    pub(crate) fn park(&mut self, then: Typed, block: Block, rest: Rest) {
        let (record_id, moment) = (self.record_id, self.timeline.cursor());
        self.terminals.pending.parked.push(Parked { then, block, rest, record_id, moment });
    }

    /// Continues parked commands until `busy` returns true, but at least for one slice. Returns the number of real milliseconds
    /// after which they want to continue.
    pub(crate) fn work(&mut self, busy: &dyn Fn() -> bool) -> Option<f64> {
        loop {
            let is_open = self.open_study().is_some();
            let (studies, parked) = (self.studies, &mut self.terminals.pending.parked);
            let waits =
                |it: &Parked| matches!(it.rest, Rest::Study(of) if of == studies && is_open);
            let Some(at) = parked.iter().position(|it| !waits(it)) else {
                return (!parked.is_empty()).then_some(STUDY_MS);
            };
            let next = parked.remove(at);
            self.continue_parked(next);
            if busy() && !self.terminals.pending.parked.is_empty() {
                return Some(0.0);
            }
        }
    }

    fn continue_parked(&mut self, Parked { mut then, block, rest, record_id, moment }: Parked) {
        // in the past or on another branch, the commands would change a run that they weren't typed for
        let has_moved = record_id != self.record_id || moment > self.timeline.cursor();
        let then = match (rest, &self.session.study) {
            (Rest::Study(number), Some(study)) if number == self.studies => {
                let report =
                    Output { text: study.report(&self.timeline), ok: true, ..Output::default() };
                self.printer().deliver(&report, block, then.job.as_mut());
                Some(then)
            }
            (Rest::Nothing, _) if !has_moved => Some(then),
            (Rest::RunUntil(end), _) if !has_moved => self.run_slice(end, SLICE, block, then),
            (Rest::Nothing | Rest::RunUntil(_) | Rest::Study(_), _) => {
                return self.terminals.give_up(then, block);
            }
        };
        then.into_iter().for_each(|then| self.run_typed(then));
    }

    /// Lets time pass until `end`, or for about `most` moments. Returns the commands behind the `run` once it's over.
    pub(crate) fn run_slice(
        &mut self,
        end: Time,
        most: MomentId,
        block: Block,
        mut then: Typed,
    ) -> Option<Typed> {
        let last = self.timeline.cursor().saturating_add(most);
        let output = self.watched(block, &Command::Run(SPAN), |session, timeline| {
            while timeline.cursor() < last {
                let span = Command::Run(end.since(timeline.now()).min(SPAN));
                let output = script::run::run_in(session, timeline, &span);
                let has_stopped =
                    !output.ok || session.has_stopped || !output.violations.is_empty();
                if has_stopped || timeline.now() >= end {
                    return Some(output);
                }
            }
            None
        });
        let Some(output) = output else {
            self.park(then, block, Rest::RunUntil(end));
            return None;
        };
        self.printer().deliver(&output, block, then.job.as_mut());
        Some(then)
    }

    /// Ends the parked commands whose block `is_meant` picks.
    pub(crate) fn stop_parked(&mut self, is_meant: &dyn Fn(Block) -> bool) {
        while let Some(at) = self.terminals.pending.parked.iter().position(|it| is_meant(it.block))
        {
            let Parked { then, block, rest, .. } = self.terminals.pending.parked.remove(at);
            if matches!(rest, Rest::Study(number) if number == self.studies) {
                self.cancel_study();
            }
            self.terminals.give_up(then, block);
        }
    }
}
