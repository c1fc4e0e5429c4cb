//! The lab: the part of the page's state that belongs to the cluster. It holds the timeline, the playback, the selection and the
//! terminals' text. The page is drawn from this state and from `look`, the visitor's own settings.
//!
//! Everything that a visitor does to the cluster, typed or clicked, is a line of the command language. There is one way in
//! ([`Lab::run`]), so everything can be echoed, shared and replayed. A click carries the command itself, and the terminal echoes
//! the command's own text.

mod aside;
mod clock;
pub mod link;
mod live;
pub mod marks;
pub mod memory;
pub mod news;
mod pending;
pub mod playback;
mod printer;
pub mod runs;
pub mod scrollback;
pub mod shell;
mod slices;
mod start;
mod terminals;
mod typed;
mod what_if;

use self::shell::Shells;
use crate::{
    present::{
        cluster::{
            self,
            frame::Frame,
            headline::{Claim, headline},
        },
        lanes::{self, LanesView},
    },
    state::lab::{
        news::News,
        scrollback::{Block, FIRST, LineKind, Scrollback, TerminalId},
    },
    text::Words,
};
pub use clock::FRAME_MS;
use engine::{
    base::{MachineId, Time},
    lab::{
        insight::{path::begun_at, spans::Spans},
        script::{
            self, Command, Session, WhatIf, hint,
            run::{Output, Started, Waiting},
        },
    },
    sim::{
        ClientId, MomentId, PacketId, Peer, Scenario,
        check::{Property, Violation},
        timeline::{PromiseWatch, Timeline},
    },
};
use marks::Marks;
use pending::{Pending, UnderWay};
use playback::Playback;
use printer::Printer;
use runs::Runs;
use start::before_first_election;
pub use start::newest;
use std::rc::Rc;
pub use typed::is_help;
use typed::{NextCommand, Typed, parse};

/// The page's state.
pub struct Lab {
    pub words: Words,
    timeline: Timeline,
    pub playback: Playback,
    pub selection: Selection,
    /// What the terminals show.
    pub scrollback: Scrollback,
    /// The terminals that are open side by side. The first one is always open.
    pub terminals: Vec<TerminalId>,
    /// The latest news.
    pub news: Option<News>,
    marks: Marks,
    spans: Spans,
    pending: Pending,
    /// Breakpoints, the run beside this one, and the last study.
    pub session: Session,
    /// How many studies have begun, and the block in which the last one's answer appears.
    pub studies: u32,
    study_block: Option<Block>,
    /// It changes whenever the recording is replaced by another cluster's or another branch's.
    pub record_id: u32,
    /// For `export n1`: the member whose disk is saved as a file, and whether the file is for an older server.
    pub exported: Option<(MachineId, bool)>,
    /// Typed lines that may be questions, with their blocks. The page looks them up in the lessons.
    pub questions: Vec<(Block, String)>,
    /// The earlier runs that can be restored.
    pub runs: Runs,
    /// The cluster belongs to a lesson; the visitor didn't start it.
    lent: bool,
    /// A lesson is open next to the cluster.
    in_lesson: bool,
    /// Promises broken up to this moment belong to a lesson that's over.
    pub excused: MomentId,
    /// The reader's own timeline, kept while they look something up in another lesson.
    pub parked: Option<Rc<Timeline>>,
    /// Detects promises broken since playback last stopped at one, or since the visitor last did something.
    watch: PromiseWatch,
    shells: Shells,
    pub live: live::Live,
    /// The visitor's own run, while a story plays in a cluster of its own.
    aside: Option<Box<Lab>>,
}

impl Lab {
    /// Creates a lab whose cluster is shortly before its first election. It plays.
    pub fn new(words: Words, scenario: Scenario) -> Lab {
        Lab::with(words, before_first_election(scenario), true)
    }

    /// Creates a lab with a paused cluster.
    pub fn paused(words: Words, timeline: Timeline) -> Lab {
        Lab::with(words, timeline, false)
    }

    fn with(words: Words, timeline: Timeline, playing: bool) -> Lab {
        let mut marks = Marks::default();
        marks.update(&timeline);
        let spans = Spans::new(&timeline);
        Lab {
            words,
            watch: timeline.watch(),
            timeline,
            playback: Playback::new(playing),
            selection: Selection::Nothing,
            scrollback: Scrollback::default(),
            terminals: vec![FIRST],
            news: None,
            marks,
            spans,
            pending: Pending::default(),
            session: Session::default(),
            studies: 0,
            study_block: None,
            record_id: 0,
            exported: None,
            questions: Vec::new(),
            runs: Runs::default(),
            lent: false,
            in_lesson: false,
            excused: 0,
            parked: None,
            shells: Shells::default(),
            live: live::Live::default(),
            aside: None,
        }
    }

    /// Returns true if the cluster belongs to a lesson, which can be opened again.
    pub fn is_lent(&self) -> bool {
        self.lent
    }

    /// Shows the cluster of a lesson's step and echoes the `lines` that led to it. Returns the timeline that it replaces.
    pub fn turn_to(&mut self, timeline: Timeline, lines: &[String], playing: bool) -> Rc<Timeline> {
        let old = self.replace(timeline, playing);
        (self.lent, self.in_lesson) = (true, true);
        for line in lines {
            // `grpc` has its message in base64, so show the command that it stands for
            let real =
                line.starts_with("grpc ").then(|| script::parse(line).ok()??.actions().pop());
            let line =
                real.flatten().map_or(line.clone(), |it| script::syntax::print::readable(&it));
            self.scrollback.push(LineKind::Echo, line, None);
        }
        old
    }

    /// Ends the lesson. The visitor keeps its cluster and whatever they do to it from now on.
    pub fn leave_lesson(&mut self) {
        self.in_lesson = false;
    }

    /// Shows another timeline, paused, such as one from a link or file.
    pub fn put(&mut self, timeline: Timeline) {
        self.replace(timeline, false);
    }

    /// Shows a new timeline and plays it.
    pub fn begin(&mut self, timeline: Timeline) {
        self.replace(timeline, true);
    }

    /// Replaces the timeline. Every new timeline comes through here, so the previous run can always be restored.
    fn replace(&mut self, timeline: Timeline, playing: bool) -> Rc<Timeline> {
        self.come_back();
        self.put_away();
        let new = Lab::with(self.words, timeline, playing);
        let old = std::mem::replace(self, new);
        let before = Rc::new(old.timeline);
        (self.scrollback, self.terminals, self.runs) = (old.scrollback, old.terminals, old.runs);
        self.shells = old.shells.for_new_cluster();
        self.scrollback.let_go();
        self.playback.speed = old.playback.speed;
        self.playback.pause_when = old.playback.pause_when;
        (self.session, self.studies, self.record_id) =
            (old.session.for_new_cluster(), old.studies, old.record_id + 1);
        (self.in_lesson, self.parked) = (old.in_lesson, old.parked);
        self.lent = old.in_lesson; // a cluster that is started during a lesson is part of it
        before
    }

    fn printer(&mut self) -> Printer<'_> {
        let Lab { timeline, scrollback, questions, .. } = self;
        Printer { timeline, scrollback, questions }
    }

    /// Updates the marks, the news and the terminal after time has passed since the moment `before`.
    fn passed(&mut self, before: MomentId) {
        self.marks.update(&self.timeline);
        self.spans.update(&self.timeline);
        let cursor = self.timeline.cursor();
        if let Some(mark) = self.marks.last_in(before, cursor) {
            self.news = Some(mark.what.clone());
        }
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
        if !self.pending.waiting.is_empty() {
            self.settle(|timeline, waiting| {
                timeline.moment(cursor).is_some_and(|moment| waiting.ended_in(moment))
            });
        }
    }

    /// Prints the answers of finished commands. It checks only those for which `may` returns true.
    fn settle(&mut self, may: impl Fn(&Timeline, &Waiting) -> bool) {
        let mut over = Vec::new();
        for mut under_way in std::mem::take(&mut self.pending.waiting) {
            let waiting = &under_way.waiting;
            let output = match may(&self.timeline, waiting) {
                true => script::run::finish(&self.timeline, waiting),
                false => None,
            };
            match output {
                Some(output) => {
                    if let Some((id, _)) = under_way.live {
                        // the whole output replaces the part that was shown so far
                        self.scrollback.change(id, None);
                    }
                    let block = match self.scrollback.has(under_way.block) {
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
                None => self.pending.waiting.push(under_way),
            }
        }
        over.into_iter().for_each(|then| self.run_typed(then));
        self.show_live_output();
    }

    // ---- actions ----

    /// Runs a command that was clicked.
    pub fn run(&mut self, command: Command) {
        let line = command.to_string();
        self.carry_out(NextCommand { command, line, typed: false, then: Typed::default() });
    }

    /// Runs what was typed: one command, or several, one after the other.
    pub fn type_line(&mut self, terminal: TerminalId, text: &str) {
        let text = match text.trim() {
            "clear" => return self.scrollback.clear(terminal),
            line if is_help(line) => "help",
            _ => text,
        };
        let mut commands = Typed::split(terminal, text, &self.shells, &mut self.scrollback);
        if commands.lines.is_empty() && !text.trim().is_empty() {
            let _ = self.printer().echo(terminal, text.trim(), true);
        }
        if !self.pending.enqueue(
            &mut commands,
            &self.shells,
            &self.timeline,
            !self.playback.playing,
        ) {
            self.run_typed(commands);
        }
        self.pass_to_run();
    }

    /// Runs the commands of a text one after the other and lets virtual time pass until their answers are there. This is for
    /// scripts.
    pub fn run_to_end(&mut self, text: &str) -> Output {
        let commands = Typed::split(FIRST, text, &self.shells, &mut self.scrollback);
        let outputs = commands.lines.into_iter().map(|line| match line {
            Ok(line) if self.shells.is_needed(self.timeline.world(), FIRST, &line) => {
                self.run_shell_to_end(line)
            }
            Ok(line) => self.run_line_to_end(&line),
            Err(mistake) => self.refuse(&mistake),
        });
        outputs.reduce(Output::and).unwrap_or(Output { ok: true, ..Output::default() })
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
        match command {
            Some(Command::Cluster(scenario)) => {
                self.replace(Timeline::new(scenario), self.playback.playing);
                Output { ok: true, ..Output::default() }
            }
            Some(command) if self.is_live() && live::takes(&command) => {
                let (line, then) = (command.to_string(), Typed::default());
                self.send_live(NextCommand { command, line, typed: true, then }, block);
                Output { ok: true, ..Output::default() }
            }
            Some(command) => memory::refuse(&command, self.timeline.world()).unwrap_or_else(|| {
                self.session.has_workers = false;
                self.watched(block, &command, |session, timeline| {
                    script::run::run_in(session, timeline, &command)
                })
            }),
            None => Output { ok: true, ..Output::default() },
        }
    }

    /// Runs a command. Returns the commands that may start now, or `None` if this one has to wait for its answer.
    fn carry_out(
        &mut self,
        NextCommand { command, line, typed, mut then }: NextCommand,
    ) -> Option<Typed> {
        let (block, line) = match &mut then.job {
            Some(job) => self.printer().echo_expanded(job, &line),
            None => (self.printer().echo(then.terminal, &line, typed), line),
        };
        self.printer().note_undo(&line, block);
        if let Command::Cluster(scenario) = command {
            // a typed command must be repeatable, so a paused clock stays paused
            let playing = !typed || self.playback.playing;
            self.replace(before_first_election(scenario), playing);
            let members = self.timeline.world().members();
            self.news = Some(News::Cluster { members });
            return Some(then);
        }
        if let Some(refusal) = memory::refuse(&command, self.timeline.world()) {
            self.printer().deliver(&refusal, block, then.job.as_mut());
            return Some(then);
        }
        if self.is_live() && live::takes(&command) {
            self.send_live(NextCommand { command, line, typed, then }, block);
            return None;
        }
        self.session.has_workers = true;
        let started = self.watched(block, &command, |session, timeline| {
            script::run::start_in(session, timeline, &command)
        });
        self.print_or_wait(started, NextCommand { command, line, typed, then }, block)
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
                    self.scrollback.answer(block, LineKind::Hint(hint), "", None);
                }
                Some(then)
            }
            Started::Waiting(waiting) => {
                let live = None;
                self.pending.waiting.push(UnderWay { waiting, then, block, line, typed, live });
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
        if command.is_action() {
            // a visitor who continues after a lesson makes its cluster their own
            self.lent &= self.in_lesson;
            self.adopt();
        }
        if let Command::WhatIf(WhatIf::Branch(_)) = command {
            return self.on_other_branch(go);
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
            self.scrollback.date(block, action, begun_at(&self.timeline, action).is_some());
        }
        if let Command::Export { member, older } = command {
            self.exported = Some((*member, *older));
        }

        self.watch = self.timeline.watch();
        if matches!(command, Command::SeekMoment(_) | Command::SeekTime(_) | Command::Step(_)) {
            self.pause();
        }
        self.playback.jump();
        self.passed(before);
        result
    }

    // ---- what the page shows ----

    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// The picture at the playhead.
    pub fn frame(&self) -> Frame {
        cluster::frame(&self.timeline)
    }

    /// The sentence above the cluster. A violation up to the moment `excused` isn't reported again.
    pub fn claim(&self, frame: &Frame, excused: MomentId) -> Claim {
        headline(&self.timeline, frame, (&self.marks(), &self.marks.recalled), excused)
    }

    /// Returns the first violation of each rule that is broken at the playhead.
    pub fn broken(&self) -> Vec<Violation> {
        let all = self.timeline.violations().iter();
        let past = all.take_while(|violation| violation.moment <= self.timeline.cursor());
        let first = |rule: &Property| past.clone().find(|it| it.property == *rule).cloned();
        Property::ALL.iter().filter_map(first).collect()
    }

    /// The space-time diagram of a window.
    pub fn lanes(&self, asks: lanes::Asks) -> LanesView {
        LanesView::new(&self.timeline, &self.spans, asks)
    }

    /// The time up to which the run is recorded.
    pub fn end(&self) -> Time {
        self.timeline.end()
    }

    pub fn marks(&self) -> Rc<Vec<crate::state::lab::marks::Mark>> {
        self.marks.found()
    }
}

/// What is selected on the stage.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Selection {
    #[default]
    Nothing,
    Member(MachineId),
    Packet(PacketId),
    Link(Peer, Peer),
    Client(ClientId),
}
