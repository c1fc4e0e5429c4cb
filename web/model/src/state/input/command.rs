//! The visitor's commands, and the run that each one goes to. Except on a detour, a story's copy only answers
//! questions.

use super::Input;
use crate::state::{
    guide::Guide,
    lab::{
        self, Lab, Owner,
        composer::has_write,
        terminal::scrollback::{FIRST, TerminalId},
    },
    lesson::session::Phase,
    ui::level::{Level, Tool},
};
use account::survey::has_story;
use engine::{
    base::MachineId,
    lab::script::{self, Command, run::Output},
    sim::{Action, timeline::Act},
};
use figures::options::Choice;

impl Input<'_> {
    /// Runs a command that was clicked.
    pub(crate) fn run(&mut self, command: Command) {
        self.prepare_for_command();
        let cuts = command.actions().iter().any(|it| {
            matches!(it, Action::Partition { .. } | Action::Isolate { .. } | Action::Cut { .. })
        });
        self.act_and_show(|lab| lab.click(command));
        // that leaves time to write at the old leader
        let is_task = self
            .stage
            .guide
            .session()
            .is_some_and(|it| it.step().goal.is_some() && it.phase() != Phase::Solved);
        if cuts && (is_task || !self.stage.guide.has_text()) && !self.stage.ui.presenting {
            self.stage.lab.hold_after_cut();
        }
    }

    /// Runs what was typed, or gives it to the transaction that is waiting for its lines.
    pub(crate) fn type_line(&mut self, terminal: TerminalId, line: &str) {
        if self.stage.lab.terminals.is_reading_input(terminal) {
            self.prepare_for_command();
            self.act_and_show(|lab| lab.type_input(terminal, line));
            self.answer_if_guided();
        } else if !line.trim().is_empty() {
            self.run_line(terminal, line);
        }
    }

    /// Runs a line as commands. An open transaction stays open.
    pub(crate) fn run_line(&mut self, terminal: TerminalId, line: &str) {
        // The list is too long for the room below the prompt. A slide opens its card until the next command.
        if lab::is_help(line) && !self.stage.is_slide() {
            self.stage.ui.terminal.show();
        }
        if self.stage.lab.is_question(line)
            || only_looks(self.stage.lab.commands_in(terminal, line))
        {
            self.stage.lab.clock.stop_beats();
            self.stage.lab.type_line(terminal, line);
        } else {
            self.prepare_for_command();
            let endpoint = self.default_endpoint(terminal, line);
            self.compose_next(line);
            self.act_and_show(|lab| lab.type_line_at(endpoint, terminal, line));
            self.answer_if_guided();
        }
        self.stage.ui.has_typed = true;
        self.stage.ui.shows_options = false;
    }

    /// A lesson's text stops the clock, which mustn't keep an answer from you.
    fn answer_if_guided(&mut self) {
        if self.stage.guide.lesson().is_some_and(|it| !it.needs_prompt()) {
            self.stage.lab.pass_to_answers();
        }
    }

    /// Runs the commands of a script, and lets virtual time pass until their answers are there.
    pub fn run_script(&mut self, text: &str) -> Output {
        if only_looks(self.stage.lab.commands_in_script(text)) {
            self.stage.lab.clock.stop_beats();
            return self.stage.lab.run_to_end(text);
        }
        // a script can't know how far an example has played
        if let Some(clip) = self.stage.guide.clip().filter(|_| self.stage.guide.is_example()) {
            clip.skip(&mut self.stage.lab);
        }
        if self.stage.is_at_end_of_demo() {
            self.stage.go_to_end_of_demo();
        }
        if self.stage.guide.detour().is_none() {
            self.stage.close_story_in_place();
        }
        self.act(|lab| lab.run_to_end(text))
    }

    /// Does something that the visitor has asked for, and notes that the run has their work in it.
    pub(crate) fn act<T>(&mut self, action: impl FnOnce(&mut Lab) -> T) -> T {
        let had_twin = self.stage.without_story().session.twin.is_some();
        if let Guide::Lesson { session, .. } = &mut self.stage.guide {
            // in the middle of a replay, the action would undo the reached goal
            if session.skip_replay(&mut self.stage.lab) {
                self.stage.lab.play();
            }
            session.answers.has_acted = true;
            session.is_changed = true;
        }
        self.stage.lab.clock.stop_beats();
        self.claim_run();
        self.stage.ui.leave_headline();
        self.stage.ui.has_acted_here = true;
        self.stage.ui.knows_composer |= has_write(self.stage.lab.timeline());
        self.stage.lab.end_click();
        let acts = self.stage.lab.timeline().acts_in_all();
        let start = self.start_of_task();
        let result = action(&mut self.stage.lab);
        self.leave_task_with_other_start(&start);
        if self.stage.ui.level.part().is_some() && self.stage.lab.timeline().acts_in_all() != acts {
            // a close-up follows your last request
            self.stage.ui.options.choice =
                Choice { layer: self.stage.ui.options.choice.layer, ..Choice::default() };
        }
        if !had_twin && self.stage.lab.session.twin.is_some() {
            self.stage.show(Level::Cluster); // only this level has room for both runs
        }
        result
    }

    /// Does something with a study, and shows the runs that it has opened.
    pub(crate) fn act_in_ring(&mut self, action: impl FnOnce(&mut Lab)) {
        self.act(action);
        self.stage.show(Level::Cluster);
    }

    /// Makes the run on the stage the visitor's work, from its present actions on.
    fn claim_run(&mut self) {
        let owner = match &self.stage.guide {
            Guide::Visitor | Guide::Rehearsal { .. } => Owner::Visitor,
            Guide::Lesson { session, .. } if !session.is_example() => Owner::Reader,
            Guide::Lesson { .. } | Guide::Story(_) => Owner::Guest,
        };
        if self.stage.lab.keeping.owner == Owner::Guide && owner != Owner::Visitor {
            self.stage.lab.keeping.given = self.stage.lab.timeline().acts_in_all();
        }
        self.stage.lab.keeping.owner = owner;
    }

    /// Acts, and opens the tool that shows a study if that has begun one.
    fn act_and_show(&mut self, action: impl FnOnce(&mut Lab)) {
        let studies = self.stage.lab.studies;
        self.act(action);
        if self.stage.lab.studies != studies {
            self.stage.show(Level::Tool(Tool::Odds));
        }
    }

    pub(crate) fn prepare_for_command(&mut self) {
        self.stage.without_story();
        if self.stage.is_at_end_of_demo() {
            self.stage.go_to_end_of_demo();
        }
        // a wait only becomes a slide once the clock has stopped
        let mut starts_clock = std::mem::take(&mut self.stage.lab.clock.playback.resumes)
            && !self.stage.is_at_end_of_demo();
        if let Guide::Lesson { session, .. } = &mut self.stage.guide {
            // the clock of an exercise starts with the reader's first action
            starts_clock |= std::mem::take(&mut session.answers.waits);
            // the end of a clip that's still playing mustn't stop the detour
            if session.open_clip().is_some() && self.stage.lab.clock.playback.playing {
                self.stage.lab.pause();
                starts_clock = true;
            }
            // an example's cluster goes on as the visitor's own would
            starts_clock |= session.is_example() && session.answers.detour.is_none();
            session.begin_detour();
            // a class has to see what the command leads to
            starts_clock |= self.stage.ui.presenting;
        }
        if starts_clock {
            self.stage.lab.play();
        }
    }

    /// Returns the member for a line's requests that name none. The plug and a slide's member count
    /// for all of them, and the open member only for a single one that has a story.
    fn default_endpoint(&self, terminal: TerminalId, line: &str) -> Option<MachineId> {
        let member = self.stage.prompt().endpoint()?;
        if self.stage.lab.plug().is_some() || self.stage.slide_member().is_some() {
            return Some(member);
        }

        let commands = self.stage.lab.commands_in(terminal, line)?;
        let [Command::Call { call, .. }] = &commands[..] else { return None };
        let is_plain = call.task.is_none() && call.how == Default::default();
        (is_plain && has_story(&call.request) && script::commands(line).len() == 1)
            .then_some(member)
    }

    /// Returns the actions that have led to the open task.
    fn start_of_task(&self) -> Vec<Act> {
        let Some(session) = self.stage.guide.session().filter(|it| it.step().goal.is_some()) else {
            return Vec::new();
        };
        let acts = self.stage.lab.timeline().acts().iter();
        acts.take_while(|act| act.moment <= session.answers.since).cloned().collect()
    }

    /// Begins a detour if the reader has gone back and acted before the task's start. Otherwise
    /// they could win by undoing its fault.
    fn leave_task_with_other_start(&mut self, before: &[Act]) {
        // `note_new_cluster` takes care of a new cluster
        if !self.stage.lab.has_new_cluster
            && self.start_of_task() != before
            && let Guide::Lesson { session, .. } = &mut self.stage.guide
        {
            session.answers.detour = Some(0);
        }
    }

    pub(crate) fn submit(&mut self, advised: Option<String>) {
        let line = self.stage.ui.draft.take().or_else(|| self.stage.prompt().suggestion(advised));
        self.type_line(FIRST, &line.unwrap_or_default());
    }
}

/// Returns true if a text changes nothing: it has only questions, moves of the playhead, and mistakes.
fn only_looks(commands: Option<Vec<Command>>) -> bool {
    let changes = |command: &Command| {
        command.is_action()
            || matches!(
                command,
                Command::Cluster(_)
                    | Command::Run(_)
                    | Command::RunUntil { .. }
                    | Command::PauseWhen(_)
                    | Command::WhatIf(_)
            )
    };
    commands.is_some_and(|commands| !commands.iter().any(changes))
}
