//! Branches, the run beside yours, and studies, as far as the lab has to keep up with them.

use super::{
    Lab,
    terminal::scrollback::{Block, LineKind},
};
use account::steps::Steps;
use engine::{
    lab::{
        insight::spans::Spans,
        script::{
            Command, Other, Session, Twin, WhatIf,
            study::{Batch, Study},
        },
    },
    sim::{
        MomentId,
        timeline::{Timeline, last_shared},
    },
    text,
};

impl Lab {
    /// Notes that the command of this block has left a branch after the moment `fork`.
    pub(super) fn forked(&mut self, block: Block, fork: MomentId, left: usize) {
        self.leave_future(fork);
        self.wait_again(fork);
        self.steps = Steps::new(&self.timeline);
        self.clock.leave_branch();
        self.spans.drop_from(fork + 1);
        self.record_id = super::new_record_id();
        let note = text!(
            "# this begins branch {}; the old future stays on branch {}",
            self.timeline.branch() + 1,
            left + 1
        );
        self.terminals.scrollback.answer(block, LineKind::Output, note, None);
    }

    /// Runs something that may go to any branch, and updates all that was read from the old one.
    pub(super) fn on_other_branch<T>(
        &mut self,
        go: impl FnOnce(&mut Session, &mut Timeline) -> T,
    ) -> T {
        let before = self.timeline.acts().to_vec();
        let result = go(&mut self.session, &mut self.timeline);
        let shared = last_shared(&before, self.timeline.acts());
        self.leave_future(shared);
        self.printer().list_actions(shared, ACTIONS_LISTED);
        self.wait_again(self.timeline.cursor());
        self.steps = Steps::new(&self.timeline);
        self.clock.leave_branch();
        self.spans = Spans::new(&self.timeline);
        self.clock.watch = self.timeline.watch();
        self.record_id = super::new_record_id();
        self.pause();
        self.passed(MomentId::MAX);
        result
    }

    /// Brings the run beside yours to the playhead.
    pub fn follow_with_twin(&mut self) {
        self.session.twin.iter_mut().for_each(|twin| twin.follow(&self.timeline));
    }

    pub(super) fn begin_study(&mut self, block: Block) {
        // a command that was refused leaves the earlier study as it is
        if self
            .session
            .study
            .as_ref()
            .is_some_and(|study| study.is_new() || !self.session.has_workers && study.is_done())
        {
            (self.studies, self.study_block) = (self.studies + 1, Some(block));
        }
    }

    /// Returns the study if it has work left.
    pub fn open_study(&mut self) -> Option<&mut Study> {
        self.session.study.as_mut().filter(|study| !study.is_done())
    }

    /// Takes a worker's answer. After the last one, the terminal gets the result.
    pub fn take_answer(&mut self, batch: Batch, answer: &str) {
        let Some(study) = &mut self.session.study else { return };
        study.take(batch, answer);
        if let Some(block) = self
            .study_block
            .take_if(|block| study.is_done() && self.terminals.scrollback.has(*block))
        {
            self.terminals.scrollback.answer(
                block,
                LineKind::Output,
                study.report(&self.timeline),
                None,
            );
        }
    }

    pub fn cancel_study(&mut self) {
        (self.session.study, self.study_block) = (None, None);
    }

    /// Opens a run of the study as a branch.
    pub fn open_run(&mut self, moment: MomentId, seed: u64) {
        self.on_other_branch(|session, timeline| {
            session.study.iter().for_each(|study| study.open(timeline, moment, seed))
        });
    }

    /// Puts your run next to one that ends the other way, at their first difference.
    pub fn show_jump(&mut self) {
        let other = self.on_other_branch(|session, timeline| {
            let study = session.study.as_ref()?;
            let (point, seed) = study.contrary()?;
            study.open(timeline, point.moment, seed);
            let other = timeline.branch();
            timeline.switch(study.branch());
            Some(other)
        });
        let Some(other) = other.map(Other::Branch) else { return };
        if let Some(first) =
            Twin::new(&self.timeline, other.clone()).ok().and_then(|twin| twin.difference)
        {
            self.seek_time(first.at);
        }
        self.run(Command::WhatIf(WhatIf::Compare(Some(other))));
    }
}

/// How many of another branch's actions the terminal lists.
const ACTIONS_LISTED: usize = 20;
