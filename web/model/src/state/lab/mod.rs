//! A `Lab` is the part of the page's state that belongs to the cluster. It holds the timeline, the
//! playback, the selection and the terminals' text. The visitor's run has one, and so has an
//! example, a lesson or a rehearsal.
//!
//! Everything that a visitor does to the cluster, typed or clicked, is a line of the command
//! language. There is one way in ([`Lab::run`]), so everything can be echoed, shared and replayed.
//! A click carries the command itself, and the terminal echoes the command's own text.

pub mod clock;
pub mod composer;
pub mod experiment;
mod live;
pub mod memory;
pub mod stand_ins;
mod start;
pub mod terminal;
mod what_if;

use account::steps::{Muted, Steps};
use clock::Clock;
pub use clock::{Excerpt, FRAME_MS, Viewing};
use engine::{
    base::MachineId,
    lab::{
        insight::{path::begun_at, spans::Spans},
        lesson::play,
        script::{
            self, Command, Session, WhatIf, hint,
            run::{Output, Started, Waiting},
        },
    },
    sim::{
        Action, ActionError, MomentId, Scenario,
        check::{Property, Violation},
        timeline::Timeline,
    },
    text,
};
use figures::options::Selection;
pub use start::{
    GIVEN_ENDPOINT, HOME_SEED, before_first_election, given_put, has_given_put, newest, own_acts,
};
use std::sync::atomic::{AtomicU32, Ordering};
use terminal::{
    Terminals,
    pending::UnderWay,
    question,
    scrollback::{Block, FIRST, LineKind, TerminalId},
    typed::{self, NextCommand, Typed, parse},
};
pub use terminal::{
    order::is_request,
    typed::{UNDO, is_help},
};

/// A run, with its playback and its terminals.
pub struct Lab {
    timeline: Timeline,
    pub clock: Clock,
    pub terminals: Terminals,
    pub selection: Selection,
    pub composer: composer::Composer,
    steps: Steps,
    spans: Spans,
    /// Breakpoints, the run beside this one, and the last study.
    pub session: Session,
    /// How many studies have begun, and the block in which the last one's answer appears.
    pub studies: u32,
    study_block: Option<Block>,
    /// Identifies the recording among those of all labs. Another cluster or branch gets another ID.
    pub record_id: u32,
    /// For `export n1`: the member whose disk is saved as a file, and whether the file is for an older server.
    pub exported: Option<(MachineId, bool)>,
    pub keeping: Keeping,
    /// The last clicks that Undo takes back as a whole.
    pub clicks: Vec<experiment::Click>,
    /// The runs that other clusters have replaced, until the page has put them among the earlier ones.
    pub replaced: Vec<(Timeline, Keeping)>,
    /// A command has started a new cluster, and the guide hasn't seen that yet.
    pub has_new_cluster: bool,
    /// The page hasn't looked for stand-ins in this run yet.
    pub is_unread: bool,
    /// Promises broken up to this moment belong to an earlier scene of a lesson.
    pub excused: MomentId,
    pub live: live::Live,
}

impl Lab {
    /// Creates a lab whose cluster is shortly before its first election. It plays.
    pub fn new(scenario: Scenario) -> Lab {
        Lab::with(before_first_election(scenario), true)
    }

    /// Creates the lab of the first screen. It plays.
    pub fn opening() -> Lab {
        let mut lab = Lab::with(start::opening(), true);
        lab.clock.skipped = lab.timeline.cursor();
        lab.keeping.given = 1;
        lab
    }

    /// Creates a lab with a paused cluster.
    pub fn paused(timeline: Timeline) -> Lab {
        Lab::with(timeline, false)
    }

    fn with(timeline: Timeline, playing: bool) -> Lab {
        let steps = Steps::new(&timeline);
        let spans = Spans::new(&timeline);
        Lab {
            clock: Clock::new(&timeline, playing),
            timeline,
            terminals: Terminals::default(),
            selection: Selection::Nothing,
            composer: composer::Composer::default(),
            steps,
            spans,

            session: Session::default(),
            studies: 0,
            study_block: None,
            record_id: new_record_id(),
            exported: None,

            keeping: Keeping::default(),
            clicks: Vec::new(),
            replaced: Vec::new(),
            has_new_cluster: false,
            is_unread: true,
            excused: 0,

            live: live::Live::default(),
        }
    }

    /// Creates a paused lab for another timeline, with this one's speed and its way to the shell.
    pub fn beside(&self, timeline: Timeline) -> Lab {
        let mut lab = Lab::paused(timeline);
        lab.clock.playback.speed = self.clock.playback.speed;
        lab.terminals.shells.load = self.terminals.shells.load;
        lab
    }

    /// Shows the cluster of a lesson's step and echoes the `lines` that led to it.
    pub fn turn_to(&mut self, timeline: Timeline, lines: &[String], playing: bool) {
        self.replace(timeline, playing);
        self.keeping.owner = Owner::Guide;
        for line in lines {
            // `grpc` has its message in base64, so show the command that it stands for
            let real =
                line.starts_with("grpc ").then(|| script::parse(line).ok()??.actions().pop());
            let line =
                real.flatten().map_or(line.clone(), |it| script::syntax::print::readable(&it));
            self.terminals.scrollback.push(LineKind::Echo, line, None);
        }
    }

    /// Shows another timeline, paused, such as one from a link or file.
    pub fn put(&mut self, timeline: Timeline) {
        self.replace(timeline, false);
    }

    /// Makes the playhead the end of the run. A story has recorded its later steps, but on a detour they never happen.
    pub fn drop_future(&mut self) {
        // a run that began with files can't be repeated
        if !self.timeline.in_the_past() || self.timeline.has_files() {
            return;
        }
        let cursor = self.timeline.cursor();
        let mut past = Timeline::new(self.timeline.scenario().clone());
        let acts = self.timeline.acts();
        for moment in 1..=cursor {
            match acts.binary_search_by_key(&moment, |act| act.moment) {
                Ok(at) => _ = past.act_at(acts[at].at, acts[at].action.clone()),
                Err(_) => _ = past.step(),
            }
        }
        let excused = self.excused;
        self.put(past);
        self.excused = excused;
        self.terminals.clear();
    }

    /// Plays a lesson's commands at once, without a line in the terminal.
    pub(crate) fn pass_through<'a>(&mut self, lines: impl Iterator<Item = &'a String>) {
        let before = self.timeline.cursor();
        for line in lines {
            play::run(&mut self.timeline, line);
        }
        self.clock.skipped = self.timeline.cursor();
        self.clock.watch = self.timeline.watch();
        self.passed(before);
    }

    /// Shows a new timeline and plays it.
    pub fn begin(&mut self, timeline: Timeline) {
        self.replace(timeline, true);
    }

    /// Carries out `cluster`.
    fn start_cluster(&mut self, timeline: Timeline, playing: bool) {
        self.replace(timeline, playing);
        self.has_new_cluster = true;
    }

    /// Replaces the timeline. Every new timeline comes through here, so the previous run can always be restored.
    fn replace(&mut self, timeline: Timeline, playing: bool) {
        let is_worth_keeping = self.is_worth_keeping();
        let old = std::mem::replace(self, Lab::with(timeline, playing));
        self.replaced = old.replaced;
        self.steps.muted = old.steps.muted;
        if is_worth_keeping {
            self.replaced.push((old.timeline, old.keeping));
        }
        self.keeping.owner = old.keeping.owner;
        self.terminals = old.terminals.for_new_cluster();
        self.clock.inherit(old.clock);
        self.session = old.session.for_new_cluster();
        self.studies = old.studies;
    }

    pub fn mute(&mut self, muted: Muted) {
        self.steps.muted = muted;
    }

    /// Closes the lab, and returns the runs of it that are worth keeping.
    pub fn close(mut self) -> Vec<(Timeline, Keeping)> {
        if self.is_worth_keeping() {
            self.replaced.push((self.timeline, self.keeping));
        }
        self.replaced
    }

    /// Returns true if the visitor has added an action to a run that a lesson or an example gave them.
    pub(crate) fn has_more_than_given(&self) -> bool {
        self.keeping.owner != Owner::Guide && self.timeline.acts_in_all() > self.keeping.given
    }

    /// Returns true if the visitor has done something in this run. A live cluster's program has its own recording.
    pub fn is_worth_keeping(&self) -> bool {
        let has_work = match self.keeping.owner {
            Owner::Guide | Owner::Reader | Owner::Guest => self.has_more_than_given(),
            Owner::Visitor => self.has_actions() || self.timeline.has_files(),
        };
        has_work && !self.is_live()
    }

    /// Returns true if something was done to this cluster, besides the opening's put.
    pub fn has_actions(&self) -> bool {
        self.action_count() > 0
    }

    /// Counts those actions, on all branches.
    pub fn action_count(&self) -> usize {
        self.timeline.acts_in_all() - usize::from(given_put(&self.timeline).is_some())
    }

    /// Returns true at the present of the opening, until the visitor acts.
    pub fn is_at_opening(&self) -> bool {
        given_put(&self.timeline).is_some() && !self.has_actions() && !self.timeline.in_the_past()
    }

    /// Returns true if any branch has messages of real programs, which may contain secrets.
    pub fn has_real_messages(&self) -> bool {
        account::survey::has_real_messages(&self.timeline)
    }

    /// Returns a value that changes with every action, branch and cluster, but not while time passes.
    pub fn edition(&self) -> Edition {
        Edition { record_id: self.record_id, actions: self.timeline.acts().len() }
    }

    /// Updates the steps and the terminal after time has passed since the moment `before`.
    fn passed(&mut self, before: MomentId) {
        self.steps.update(&self.timeline);
        self.spans.update(&self.timeline);
        let cursor = self.timeline.cursor();
        let mut passed =
            self.steps.up_to(cursor).iter().rev().take_while(|step| step.moment > before);
        if let Some(step) = passed.find(|step| step.kind.is_landmark()) {
            self.clock.announced = Some(step.clone());
        }
        self.clock.hold.take_if(|(at, _)| *at < self.timeline.now());
        if self.is_live() {
            self.read_new_actions();
        }
        if cursor < before {
            return self.settle(|_, _| true);
        }
        let (first, end) = (before as usize + 1, cursor as usize + 1);
        self.settle(|timeline, waiting| {
            let news = timeline.moments().get(first..end).unwrap_or_default();
            news.iter().any(|moment| waiting.ended_in(moment))
        });
    }

    /// Prints the answers of commands that end at this very moment.
    fn answer_now(&mut self) {
        let cursor = self.timeline.cursor();
        let pending = &self.terminals.pending;
        if !pending.waiting.is_empty() || !pending.later.is_empty() {
            self.settle(|timeline, waiting| {
                timeline.moment(cursor).is_some_and(|moment| waiting.ended_in(moment))
            });
        }
    }

    /// Prints the answers of finished commands. It checks only those for which `may` returns true.
    fn settle(&mut self, may: impl Fn(&Timeline, &Waiting) -> bool) {
        self.follow_playhead();
        let mut over = Vec::new();
        for mut under_way in std::mem::take(&mut self.terminals.pending.waiting) {
            let waiting = &under_way.waiting;
            let output = match may(&self.timeline, waiting) {
                true => script::run::finish(&self.timeline, waiting),
                false => None,
            };
            match output {
                Some(output) => {
                    if let Some((id, _)) = under_way.live {
                        // the whole output replaces the part that was shown so far
                        self.terminals.scrollback.change(id, None);
                    }
                    let block = match self.terminals.scrollback.has(under_way.block) {
                        true => under_way.block,
                        // the block was cleared in the meantime
                        false => {
                            let terminal = under_way.block.terminal;
                            self.printer().echo(terminal, &under_way.line, under_way.typed)
                        }
                    };
                    if self.printer().deliver(&output, block, under_way.then.job.as_mut()) {
                        self.printer().add_remark(&under_way, &output, block);
                    }
                    over.push(under_way.then);
                }
                None => self.terminals.pending.waiting.push(under_way),
            }
        }
        over.into_iter().for_each(|then| self.run_typed(then));
        self.show_live_output();
    }

    // ---- actions ----

    /// Runs a command now, whatever is on its way, and echoes it.
    pub fn run(&mut self, command: Command) {
        self.terminals.scrollback.end_batch();
        self.clock.is_batch = false;
        let line = typed::shown(&command);
        self.carry_out(NextCommand { command, line, typed: false, then: Typed::default() });
    }

    /// Returns true if a typed text is looked up in the lessons, and not run.
    pub fn is_question(&self, text: &str) -> bool {
        question::is_question(self.timeline.world(), text)
    }

    /// Runs what was typed: one command, or several, one after the other. A question is only looked up.
    pub fn type_line(&mut self, terminal: TerminalId, text: &str) {
        self.type_line_at(None, terminal, text);
    }

    /// Does the same with a default endpoint.
    pub fn type_line_at(&mut self, endpoint: Option<MachineId>, terminal: TerminalId, text: &str) {
        let text = match text.trim() {
            "clear" => return self.terminals.scrollback.clear(terminal),
            line if is_help(line) => "help",
            line if self.is_question(line) => return self.printer().ask(terminal, line),
            _ => text,
        };
        self.type_commands(endpoint, terminal, text);
    }

    /// Runs the commands of a text one after the other and lets virtual time pass until their answers are there. This is for
    /// scripts.
    pub fn run_to_end(&mut self, text: &str) -> Output {
        self.terminals.scrollback.end_batch();
        let commands = Typed::split(
            FIRST,
            typed::clean(text),
            &self.terminals.shells,
            &mut self.terminals.scrollback,
        );
        self.clock.is_batch = true;
        let sent_before = self.live.count;
        let outputs = commands.lines.into_iter().map(|line| match line.text {
            Ok(line) if self.terminals.shells.is_needed(self.timeline.world(), FIRST, &line) => {
                self.run_shell_to_end(line)
            }
            Ok(line) => self.run_line_to_end(&line),
            Err(mistake) => self.refuse(&mistake),
        });
        let output =
            outputs.reduce(Output::and).unwrap_or(Output { ok: true, ..Output::default() });
        if self.live.count <= sent_before {
            return output;
        }
        let text = "# only sent to the live cluster: the answer will appear in the terminal".into();
        output.and(Output { text, ok: true, ..Output::default() })
    }

    fn refuse(&mut self, mistake: &script::ParseError) -> Output {
        self.printer().point_at(FIRST, mistake);
        Output::mistake(mistake)
    }

    fn run_line_to_end(&mut self, line: &str) -> Output {
        let parsed = match parse(&self.timeline, line) {
            Err(mistake) => return self.refuse(&mistake),
            Ok(parsed) => parsed,
        };
        let block = self.printer().echo(FIRST, line, true);
        self.printer().note_undo(line, block);
        let output = self.run_command_to_end(parsed, block);
        self.printer().print(&output, block);
        output
    }

    fn run_command_to_end(&mut self, command: Option<Command>, block: Block) -> Output {
        if let Some(command) = &command {
            self.printer().note_unknown_endpoints(command, block);
        }
        match command {
            Some(Command::Cluster(scenario)) => {
                self.start_cluster(Timeline::new(scenario), self.clock.playback.playing);
                Output { ok: true, ..Output::default() }
            }
            Some(command) if self.is_live() && live::takes(&command) => {
                let (line, then) = (command.to_string(), Typed::default());
                self.send_live(NextCommand { command, line, typed: true, then }, block);
                Output { ok: true, ..Output::default() }
            }
            Some(command) => {
                let before = self.edition();
                let output = self.refusal(&command).unwrap_or_else(|| {
                    self.session.has_workers = false;
                    self.watched(block, &command, |session, timeline| {
                        script::run::run_in(session, timeline, &command)
                    })
                });
                self.note_if_impossible(&command, before, &output);
                output
            }
            None => Output { ok: true, ..Output::default() },
        }
    }

    /// Runs a command. Returns the commands that may start now, or `None` if this one has to wait for its answer.
    fn carry_out(
        &mut self,
        NextCommand { command, line, typed, mut then }: NextCommand,
    ) -> Option<Typed> {
        if is_request(&command) && std::mem::take(&mut then.is_new) {
            self.finish_last_request(then.terminal);
        }

        let (block, line) = match &mut then.job {
            _ if let Some(block) = then.block.take() => (block, line),
            Some(job) => self.printer().echo_expanded(job, &line),
            None => (self.printer().echo(then.terminal, &line, typed), line),
        };
        self.printer().note_undo(&line, block);
        self.printer().note_unknown_endpoints(&command, block);
        if let Command::Cluster(scenario) = command {
            // a typed command must be repeatable, so a paused clock stays paused
            let playing = !typed || self.clock.playback.playing;
            self.start_cluster(before_first_election(scenario), playing);
            then.set_endpoint(None); // the plug was in a member of the old cluster
            self.clock.announced = self.steps.all().first().cloned();
            return Some(then);
        }
        if let Some(refusal) = self.refusal(&command) {
            self.note_if_impossible(&command, self.edition(), &refusal);
            self.printer().deliver(&refusal, block, then.job.as_mut());
            return Some(then);
        }
        if self.is_live() && live::takes(&command) {
            self.send_live(NextCommand { command, line, typed, then }, block);
            return None;
        }
        self.session.has_workers = true;
        self.clock.is_batch |= then.has_more();
        let before = self.edition();
        let is_watched =
            self.clock.playback.playing && self.clock.playback.is_auto() && !self.clock.is_batch;
        let started = self.watched(block, &command, |session, timeline| {
            let (action, started) =
                (timeline.cursor() + 1, script::run::start_in(session, timeline, &command));
            // `shutdown` runs until the process has ended, which would skip a leader's handover
            let has_acted =
                command.is_action() && matches!(&started, Started::Done(output) if output.ok);
            if is_watched
                && has_acted
                && timeline.acts().last().is_some_and(|act| {
                    act.moment == action && matches!(act.action, Action::Shutdown { .. })
                })
            {
                timeline.seek(action);
                timeline.forget_later();
                return Started::Done(Output { ok: true, ..Output::default() });
            }
            started
        });
        if let Started::Done(output) = &started {
            self.note_if_impossible(&command, before, output);
        }
        self.print_or_wait(started, NextCommand { command, line, typed, then }, block)
    }

    /// Returns an error that the page gives in the engine's place.
    fn refusal(&self, command: &Command) -> Option<Output> {
        let world = self.timeline.world();
        // the engine only counts machines, so it would deny a member that's in the picture
        if let Some((awaited, _)) = world.awaited()
            && let Some(action) = command.actions().pop()
            && let Err(ActionError::NoSuchMember { member, .. }) =
                world.clone().act(self.timeline.now(), action)
            && member == awaited
        {
            let why = text!("{} was added, but it hasn't started yet: `start {}`", member, member);
            return Some(Output::failed(why));
        }
        memory::refuse(command, world)
    }

    /// Keeps the error of an action that has changed nothing, because the timeline has no record of it.
    fn note_if_impossible(&mut self, command: &Command, before: Edition, output: &Output) {
        if command.is_action() && !output.ok && self.edition() == before {
            self.terminals.impossible = Some((self.timeline.cursor(), output.text.clone()));
        }
    }

    /// Prints a command's output, or begins to wait for it. Returns the commands that may start now.
    fn print_or_wait(
        &mut self,
        started: Started,
        next: NextCommand,
        block: Block,
    ) -> Option<Typed> {
        let NextCommand { command, line, typed, mut then } = next;
        match started {
            Started::Done(output) => {
                self.printer().deliver(&output, block, then.job.as_mut());
                if let Some(hint) = command.actions().iter().find_map(hint::of_action) {
                    self.terminals.scrollback.answer(block, LineKind::Hint(hint), "", None);
                }
                Some(then)
            }
            Started::Waiting(waiting) => {
                let began = self.timeline.cursor();
                let under_way = UnderWay::new(waiting, began, then, block, line, typed);
                self.terminals.pending.waiting.push(under_way);
                self.show_live_output();
                None
            }
        }
    }

    /// Runs `go` on the timeline and records what it changed, and when.
    fn watched<T>(
        &mut self,
        block: Block,
        command: &Command,
        go: impl FnOnce(&mut Session, &mut Timeline) -> T,
    ) -> T {
        let (before, branch) = (self.timeline.cursor(), self.timeline.branch());
        if let Command::WhatIf(WhatIf::Branch(_)) = command {
            return self.on_other_branch(go);
        }
        if command.is_action() {
            self.terminals.impossible = None;
        }
        let result = go(&mut self.session, &mut self.timeline);
        if self.timeline.branch() != branch {
            self.forked(block, before, branch);
        }
        if let Command::WhatIf(WhatIf::Study(_)) = command {
            self.begin_study(block);
        }
        if std::mem::take(&mut self.session.has_stopped)
            || command.is_action() && self.hits_breakpoint()
        {
            self.pause();
        }
        let action = before + 1;
        if self.timeline.acts().binary_search_by_key(&action, |act| act.moment).is_ok() {
            self.terminals.scrollback.date(
                block,
                action,
                begun_at(&self.timeline, action).is_some(),
            );
            self.printer().note_idle_partition(command, block);
        }
        if let Command::Export { member, older } = command {
            self.exported = Some((*member, *older));
        }

        if self.timeline.cursor() != before {
            self.clock.leave_step();
            // the command itself has let time pass, unless it ends with its action
            let is_at_action =
                self.timeline.acts().last().is_some_and(|act| act.moment == self.timeline.cursor());
            self.clock.skipped = if is_at_action { before } else { self.timeline.cursor() };
        }
        self.clock.watch = self.timeline.watch();
        if matches!(command, Command::SeekMoment(_) | Command::SeekTime(_) | Command::Step(_)) {
            self.pause();
        }
        self.clock.playback.jump();
        self.passed(before);
        self.steps.renew_forecast(&self.timeline);
        result
    }

    // ---- what the page shows ----

    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// Returns the first violation of each rule that is broken at the playhead.
    pub fn broken(&self) -> Vec<Violation> {
        let all = self.timeline.violations().iter();
        let past = all.take_while(|violation| violation.moment <= self.timeline.cursor());
        let first = |rule: &Property| past.clone().find(|it| it.property == *rule).cloned();
        Property::ALL.iter().filter_map(first).collect()
    }

    /// The roles, requests and faults over time, for the lanes.
    pub fn spans(&self) -> &Spans {
        &self.spans
    }

    pub fn steps(&self) -> &Steps {
        &self.steps
    }
}

/// How a run relates to those that the browser keeps.
#[derive(Clone, Copy, Default, Debug)]
pub struct Keeping {
    pub owner: Owner,
    /// Its ID among the kept runs, once it's there.
    pub id: Option<u32>,
    /// How many actions it had when it was opened.
    pub given: usize,
}

/// Whose work a run is.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Owner {
    /// A story or a lesson can open it again, so nothing is lost with it.
    #[default]
    Guide,
    /// The reader of a lesson has acted in it. It's stored with its step, and only joins the earlier
    /// runs if another one takes its place there.
    Reader,
    /// The visitor has taken over the cluster of an example or a story. It's among the kept runs
    /// once it has an action of theirs.
    Guest,
    /// It's among the kept runs from the visitor's first action on.
    Visitor,
}

/// See [`Lab::edition`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Edition {
    record_id: u32,
    actions: usize,
}

fn new_record_id() -> u32 {
    static NEXT: AtomicU32 = AtomicU32::new(1);
    NEXT.fetch_add(1, Ordering::Relaxed)
}
