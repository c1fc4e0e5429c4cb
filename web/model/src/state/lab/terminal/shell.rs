//! Runs the lines that need a shell. The shell expands them into commands of the lab, and each of these runs like a typed one and
//! has its own block in the terminal. `docs/shell.md` says what it can do.

use super::{
    printer::Printer,
    scrollback::{Block, FIRST, LineKind, TerminalId},
    typed::{self, TypedLine},
};
use crate::state::lab::Lab;
use engine::{
    base::{MachineId, Text, ToText},
    etcd::etcdctl::{Printed, Stream, commands::COMMANDS},
    lab::script::{self, Command, ParseError, help, run::Output, syntax::token},
    sim::{
        Machine, Peer, World,
        process::{flag_names, flags},
    },
    text,
};
use shell::{
    messages::{self, Answer, Captured, Event, Request, Step, Wire},
    pasted, tutorial, wanted,
};

/// The most characters of an expanded command that the terminal shows.
const ECHO_MAX: usize = 400;

/// Returns the reply to a request, or `None` if the interpreter has crashed.
pub type Interpreter = Box<dyn FnMut(&[u8]) -> Option<Vec<u8>>>;

#[cfg(not(target_arch = "wasm32"))]
fn linked() -> Option<Interpreter> {
    let mut shells = shell::Shells::default();
    Some(Box::new(move |request| Some(shells.exchange(request))))
}

/// In the page, the interpreter is a module of its own.
#[cfg(target_arch = "wasm32")]
fn linked() -> Option<Interpreter> {
    None
}

/// The shells of all terminals.
#[derive(Default)]
pub(crate) struct Shells {
    module: Option<Interpreter>,
    /// Without this, the interpreter has to be linked.
    pub load: Option<fn() -> Option<Interpreter>>,
    /// The terminals whose shell may have variables, or may be on a member's machine.
    used: Vec<TerminalId>,
    /// The terminals in which `set -e` may be on. Their shell has to see a whole text, to stop in the middle of it.
    guarded: Vec<TerminalId>,
    jobs: usize,
    /// The phrases that the shell has sent. A [`Text`] needs them for as long as the page lives.
    phrases: Vec<&'static str>,
}

/// Why the shell has stopped.
pub(crate) enum Resumed {
    /// It needs the answer of this command.
    Asks(String),
    /// It has done a slice of work, and has more.
    GivesWay,
    Over,
}

/// A text that the shell is running.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Job {
    id: usize,
    terminal: TerminalId,
    /// What the shell gets next.
    step: Step,
    captured: Captured,
    /// The latest block of the job. The shell's own output goes there.
    pub block: Option<Block>,
    /// The default endpoint of its requests.
    pub endpoint: Option<MachineId>,
    /// The typed line, until its first command has run.
    line: String,
    /// The line of the text that is running.
    pub written: String,
    pub length: JobLength,
    /// The command that the shell has asked for, once its input has been typed.
    pub completed: Option<TypedLine>,
}

/// How much a text for the shell has to do, as far as its syntax tells.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum JobLength {
    /// One command or pipe.
    Single,
    Several,
    /// It has a loop that may only end when something is done to the cluster.
    Unbounded,
}

impl JobLength {
    fn of_text(text: &str) -> JobLength {
        let outline = pasted::clean(text).outline;
        let words: Vec<&str> = tutorial::command_words(&outline).collect();
        // `while read` ends with its input
        if words.windows(2).any(|pair| ["while", "until"].contains(&pair[0]) && pair[1] != "read") {
            JobLength::Unbounded
        } else if [";", "\n", "&&", "||", "xargs"].iter().any(|it| outline.trim().contains(it)) {
            JobLength::Several
        } else {
            JobLength::Single
        }
    }
}

/// Returns true if a text that is being typed looks as if it will need the shell.
pub fn may_need_shell(text: &str) -> bool {
    is_wanted(&typed::read(text).commands.text, false)
}

/// Returns true if a text has something that only the shell understands.
fn is_wanted(text: &str, has_shell: bool) -> bool {
    let is_wanted = |piece: Result<token::Piece, ParseError>| match piece {
        Err(mistake) => mistake.line.get(mistake.span).is_some_and(wanted::is_syntax),
        Ok(piece) => {
            let words = piece.tokens.iter().map(|token| str::from_utf8(&token.bytes));
            let words: Vec<&str> = words.map(Result::unwrap_or_default).collect();
            wanted::is_wanted(&words, has_shell)
        }
    };
    text.len() <= script::syntax::parse::LINE_MAX && token::pieces(text).into_iter().any(is_wanted)
}

impl Shells {
    /// A new cluster comes with new shells, so that old variables can't change what a lesson does.
    pub fn for_new_cluster(self) -> Shells {
        Shells { used: Vec::new(), guarded: Vec::new(), ..self }
    }

    /// Returns true if only the shell can split a text into commands.
    pub fn must_read(&self, terminal: TerminalId, text: &str) -> bool {
        is_wanted(text, self.used.contains(&terminal))
            || (self.guarded.contains(&terminal) && script::commands(text).len() > 1)
    }

    /// Returns true if a text needs the shell. Once a terminal has used its shell, requests need it too, because variables and
    /// the terminal's machine decide where they go.
    pub fn is_needed(&self, world: &World, terminal: TerminalId, text: &str) -> bool {
        let has_shell = self.used.contains(&terminal);
        let is_request = |line: Result<&str, ParseError>| {
            let parsed = line.map(|line| script::parse_in(world, line));
            matches!(parsed, Ok(Ok(Some(Command::Call { .. }))))
                || matches!(parsed, Ok(Err(mistake)) if typed::lacks_input(&mistake))
        };
        // the shell's words are text, so keys and values with other bytes go straight to the lab
        let is_text = || {
            let mut words = token::pieces(text).into_iter().flatten().flat_map(|it| it.tokens);
            words.all(|word| str::from_utf8(&word.bytes).is_ok())
        };
        self.must_read(terminal, text)
            || (has_shell && script::commands(text).into_iter().any(is_request) && is_text())
    }

    pub fn close(&mut self, terminal: TerminalId) {
        self.used.retain(|used| *used != terminal);
    }

    pub fn start(
        &mut self,
        terminal: TerminalId,
        text: String,
        endpoint: Option<MachineId>,
    ) -> Job {
        let is_new = !self.used.contains(&terminal);
        if is_new {
            self.guarded.retain(|guarded| *guarded != terminal);
        }
        if text.contains("set -") && !self.guarded.contains(&terminal) {
            self.guarded.push(terminal);
        }
        let length = JobLength::of_text(&text);
        let step = Step::Start { terminal: terminal as usize, is_new, text };
        self.jobs += 1;
        let (captured, line, written) = Default::default();
        Job {
            id: self.jobs,
            terminal,
            step,
            captured,
            block: None,
            endpoint,
            line,
            written,
            length,
            completed: None,
        }
    }

    /// Ends a job, so that its terminal leaves the subshells that the job was in.
    pub fn stop(&mut self, job: Option<Job>) {
        if let Some(job) = job {
            let _ =
                self.exchange(&Request { job: job.id, lab: Default::default(), step: Step::Stop });
        }
    }

    fn exchange(&mut self, request: &Request) -> Result<Vec<Event>, Text> {
        let Some(mut module) = self.module.take().or_else(self.load.unwrap_or(linked)) else {
            return Err(text!(
                "this line needs the shell, which couldn't be loaded: check your connection and try again"
            ));
        };
        let reply = module(&request.to_bytes());
        let Some(events) = reply.and_then(|reply| Wire::read(&mut &reply[..])) else {
            self.used.clear();
            return Err(text!(
                "this line was too much for the shell, so it starts again without its variables"
            ));
        };
        self.module = Some(module);
        Ok(events)
    }

    fn text(&mut self, shell::Text { phrase, values }: shell::Text) -> Text {
        let known = self.phrases.iter().copied().find(|known| *known == phrase);
        let phrase = known.unwrap_or_else(|| *self.phrases.push_mut(phrase.leak()));
        Text::phrase(phrase, &values.iter().map(|value| value as &dyn ToText).collect::<Vec<_>>())
    }
}

impl Job {
    /// Returns true if the answer that it waits for goes into a pipe, a file or a variable.
    pub fn is_capturing(&self) -> bool {
        self.captured != Captured::default()
    }

    /// Keeps a command's output as the shell's next answer, and removes the streams that the terminal doesn't show.
    pub fn capture(&mut self, printed: &mut Printed) {
        let of = |stream| {
            let parts = printed.parts.iter().filter(|(its, _)| *its == stream);
            parts.map(|(_, text)| &**text).collect()
        };
        let (stdout, stderr) = (of(Stream::Out), of(Stream::Err));
        self.step = Step::Resume(Answer { stdout, stderr, code: printed.code });
        printed.parts.retain(|(stream, _)| match stream {
            Stream::Out => !self.captured.stdout,
            Stream::Err | Stream::Log => !self.captured.stderr,
            Stream::Lab => true,
        });
    }

    /// Does the same for a command that is over, and returns what is left to show.
    fn capture_output(&mut self, output: &Output) -> Output {
        let mut printed = output.printed.clone().unwrap_or_else(|| {
            let mut printed = Printed { code: output.exit(), parts: Vec::new() };
            if !output.text.is_empty() {
                printed.put(
                    if output.ok { Stream::Out } else { Stream::Err },
                    output.text.clone() + "\n",
                );
            }
            printed
        });
        self.capture(&mut printed);
        match self.captured == Captured::default() {
            true => output.clone(),
            false => Output {
                violations: output.violations.clone(),
                ok: output.ok,
                ..printed_output(printed)
            },
        }
    }
}

fn printed_output(printed: Printed) -> Output {
    let (text, ok) = (printed.shown().trim_line_end(), printed.code == 0);
    Output { text, ok, violations: Vec::new(), printed: Some(printed) }
}

/// Returns what the shell has to know about the lab.
fn facts(world: &World) -> messages::Lab {
    let first_word = |name: &str| name.split(' ').next().unwrap_or(name).to_string();
    let verbs = help::entries().filter(|it| it.group != help::Group::Etcdctl).map(|it| it.name);
    // help has no entries for the other names of `crash` and `journal`
    let verbs = verbs.chain(["kill", "stop", "logs"]).map(first_word).collect();
    let requests = COMMANDS.iter().map(|command| first_word(command.name)).collect();
    let running = world.machines().map(|machine| machine.is_up()).collect();
    let versions = world.machines().map(|machine| machine.release().to_string()).collect();
    let files = world.list_files(script::TERMINAL).into_iter().map(|file| messages::File {
        path: file.path,
        len: file.len as usize,
        allocated: file.allocated as usize,
    });

    let paused = world.machines().filter(|it| it.is_paused()).map(|it| it.id.0 as usize).collect();
    let members = || world.machines().map(|machine| machine.id);
    let is_cut = |from, to| world.network().is_cut(Peer::Member(from), Peer::Member(to));
    let isolated = members().filter(|from| members().all(|to| to == *from || is_cut(*from, to)));
    let isolated = isolated.map(|id| id.0 as usize).collect();
    let is_idle = world.client(script::TERMINAL).is_none_or(|it| it.commands().next().is_none());

    let cluster = world.cluster();
    let unstarted = cluster.iter().flat_map(|it| it.members()).filter(|it| !it.is_started());
    let awaited = unstarted
        .filter_map(|it| it.machine())
        .filter(|id| !world.machine(*id).is_some_and(Machine::is_up));
    let removed =
        world.machines().filter(|it| cluster.is_some_and(|of| of.is_removed(it.member())));
    let name = |it: &Machine| flags::name(&it.flags).map_or(it.id.to_string(), String::from);
    messages::Lab {
        running,
        paused,
        isolated,
        awaited: awaited.map(|id| id.0 as usize).collect(),
        removed: removed.map(|machine| machine.id.0 as usize).collect(),
        names: world.machines().map(name).collect(),
        server_flags: world.machines().map(|it| flag_names::names(it.release())).collect(),
        is_idle,
        verbs,
        requests,
        versions,
        files: files.collect(),
    }
}

// the commands that the shell asks for
impl Printer<'_> {
    /// A request in the background prints no answer. So of a loop that sends many for one key, only the last stays.
    fn drop_repeated_request(&mut self, job: &Job, line: &str) {
        let start = |line: &str| {
            Some(line.strip_prefix("request ")?.split(' ').take(3).collect::<String>())
        };
        let last = self.scrollback.lines().last().filter(|it| Some(it.block) == job.block);
        if let Some(last) = last.filter(|it| it.kind == LineKind::Echo)
            && start(line).is_some_and(|it| Some(it) == start(last.text.as_ref()))
        {
            self.scrollback.change(last.id, None);
        }
    }

    /// Begins the block of a command that the shell asks for. Returns the block, and the line as it's shown.
    pub fn echo_expanded(&mut self, job: &mut Job, line: &str) -> (Block, String) {
        let typed = std::mem::take(&mut job.line);
        let shown = match line.char_indices().nth(ECHO_MAX) {
            Some((end, _)) => format!("{}…", &line[..end]),
            None => line.to_string(),
        };
        // a command that the shell has left as it was isn't shown twice
        let is_same = line == typed || line.strip_prefix("etcdctl ") == Some(&typed);
        let block = job.block.filter(|_| is_same).unwrap_or_else(|| {
            self.drop_repeated_request(job, line);
            let moment = Some(self.timeline.cursor());
            self.scrollback.push_in(job.terminal, LineKind::Echo, shown.as_str(), moment)
        });
        job.block = Some(block);
        (block, shown)
    }

    /// Prints a command's output, or hands it to the shell that asked for it. Returns true if all of it is shown.
    pub fn deliver(&mut self, output: &Output, block: Block, job: Option<&mut Job>) -> bool {
        let is_shown = job.as_ref().is_none_or(|job| job.captured == Captured::default());
        let rest = job.map(|job| job.capture_output(output));
        self.print(rest.as_ref().unwrap_or(output), block);
        is_shown
    }

    /// Prints the mistake in a command that the shell asks for, and returns what is shown of it.
    pub fn refuse_expanded(&mut self, job: &mut Job, mistake: &ParseError) -> Output {
        let (block, _) = self.echo_expanded(job, &mistake.line);
        self.note_mistake(mistake);
        let output = match mistake.printed() {
            Some(printed) => printed_output(Printed { parts: mistake.parts(), ..printed }),
            None => Output { text: mistake.explain(), ..Output::default() },
        };
        let rest = job.capture_output(&output);
        self.print(&rest, block);
        rest
    }
}

impl Lab {
    /// Lets the shell continue, and prints its output. `outputs` collects what is printed.
    pub(crate) fn resume(
        &mut self,
        job: &mut Job,
        mut outputs: Option<&mut Vec<Output>>,
    ) -> Resumed {
        let step = std::mem::replace(&mut job.step, Step::Resume(Answer::default()));
        let request = Request { job: job.id, lab: facts(self.timeline.world()), step };
        let mut print = |lab: &mut Lab, job: &mut Job, output: Output| {
            let block = *job.block.get_or_insert_with(|| {
                let text = if let Step::Start { text, .. } = &request.step { text } else { "" };
                lab.printer().echo(job.terminal, text, true)
            });
            lab.printer().print(&output, block);
            outputs.iter_mut().for_each(|outputs| outputs.push(output.clone()));
        };
        let events = self.terminals.shells.exchange(&request);
        let Ok(events) = events.map_err(|why| print(self, job, Output::failed(why))) else {
            return Resumed::Over;
        };
        self.terminals.shells.close(job.terminal);
        self.terminals.shells.used.push(job.terminal);
        for event in events {
            let part = match event {
                Event::Line(line) => {
                    job.written.clone_from(&line);
                    (job.block, job.line) =
                        (Some(self.printer().echo(job.terminal, &line, true)), line);
                    continue;
                }
                Event::Stdout(text) => (Stream::Out, text.into()),
                Event::Stderr(text) => (Stream::Err, text.into()),
                Event::Note(note) => (Stream::Lab, self.terminals.shells.text(note) + "\n"),
                Event::Refused(why) => {
                    let misses_kubernetes = why.misses_kubernetes();
                    let why = self.terminals.shells.text(why);
                    self.terminals.impossible = Some((self.timeline.cursor(), why.clone()));
                    print(self, job, Output::failed(why));
                    if let Some(block) = job.block.filter(|_| misses_kubernetes) {
                        self.terminals.scrollback.answer(
                            block,
                            LineKind::KubernetesLessons,
                            "",
                            None,
                        );
                    }
                    continue;
                }
                Event::Run(line, captured) => {
                    job.captured = captured;
                    return Resumed::Asks(line);
                }
                Event::Done(code) => {
                    job.step = Step::Resume(Answer { code, ..Answer::default() });
                    return Resumed::Over;
                }
            };
            print(self, job, printed_output(Printed { parts: vec![part], code: 0 }));
        }
        Resumed::GivesWay
    }

    /// Runs a text in the shell and lets virtual time pass until it's over. The exit code is the shell's.
    pub(crate) fn run_shell_to_end(&mut self, text: String) -> Output {
        let (mut job, mut outputs) = (self.terminals.shells.start(FIRST, text, None), Vec::new());
        loop {
            let line = match self.resume(&mut job, Some(&mut outputs)) {
                Resumed::Asks(line) => line,
                Resumed::GivesWay => continue,
                Resumed::Over => break,
            };
            outputs.push(match script::parse_in(self.timeline.world(), &line) {
                Err(mistake) => self.printer().refuse_expanded(&mut job, &mistake),
                Ok(command) => {
                    let (block, _) = self.printer().echo_expanded(&mut job, &line);
                    let rest = job.capture_output(&self.run_command_to_end(command, block));
                    self.printer().print(&rest, block);
                    rest
                }
            });
        }
        let has_crashed = self.terminals.shells.module.is_none();
        let code = if let Step::Resume(Answer { code, .. }) = job.step { code } else { 1 };
        let end = Printed { parts: Vec::new(), code: code.max(has_crashed.into()) };
        let output = joined(outputs).and(printed_output(end));
        Output { ok: output.exit() == 0 && output.violations.is_empty(), ..output }
    }
}

/// Joins outputs by halves. Joining them one by one would nest a loop's texts thousands deep.
fn joined(mut outputs: Vec<Output>) -> Output {
    if outputs.len() < 2 {
        return outputs.pop().unwrap_or_default();
    }
    let later = outputs.split_off(outputs.len() / 2);
    joined(outputs).and(joined(later))
}
