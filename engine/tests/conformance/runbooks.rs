//! Pastes runbooks line by line, through the shell. A runbook has no recorded output, so each line must succeed. If a line fails
//! beside a real cluster too, the next line says how: `# exit 1: a part of the error`.
//!
//! `SHOW_RUNBOOKS=1` prints every answer.

use super::Outcome;
use engine::{
    etcd::etcdctl::{Stream, commands::COMMANDS},
    lab::script::{self, Output, help},
    sim::{
        Machine, Scenario,
        process::{flag_names, flags},
        timeline::Timeline,
    },
};
use shell::Shells;
use shell::messages::{Answer, Event, File, Lab, Request, Step};
use std::fs;

/// The time that a person needs to copy the next line.
const PAUSE: &str = "run 2s";

pub fn run(name: &str, text: &str) -> Outcome {
    if !name.ends_with(".txt") {
        return Outcome::OutOfScope("not a runbook");
    }
    // the same runbook in another folder doesn't say which lines fail
    let copy =
        fs::read_to_string(crate::recorded().join("runbooks").join(name)).unwrap_or_default();
    let is_ours = copy.lines().filter(|line| failure(line).is_none()).eq(text.lines());
    let text = if is_ours { &copy } else { text };
    let (mut timeline, mut shells) = (Timeline::new(Scenario::new(3, 7)), Shells::default());
    let (mut equal, mut differences) = (0, Vec::new());
    let mut lines = text.lines().filter(|line| !line.trim().is_empty()).peekable();
    while let Some(line) = lines.next() {
        if let Some(setup) = line.strip_prefix("# setup:") {
            let mut outputs = setup.split(";;").map(|it| script::run_line(&mut timeline, it));
            differences.extend(outputs.find(|it| !it.ok).map(|it| format!("  {line}\n{it}")));
        } else if !line.starts_with('#') {
            script::run_line(&mut timeline, PAUSE);
            let Pasted { code, shown, .. } = paste(&mut shells, &mut timeline, line);
            let (wanted, error) = lines.peek().and_then(|next| failure(next)).unwrap_or((0, ""));
            if code == wanted && shown.contains(error) {
                equal += 1;
            } else {
                differences
                    .push(format!("  {line}\n{shown}  exit {code}, wanted {wanted} {error}"));
            }
            if std::env::var_os("SHOW_RUNBOOKS").is_some() {
                println!("$ {line}\n{shown}[{code}]");
            }
        }
    }
    Outcome::Compared {
        equal,
        compared: equal + differences.len() as u64,
        aside: Vec::new(),
        differences,
    }
}

/// Reads the exit code and the error from `# exit 1: …`.
fn failure(line: &str) -> Option<(u8, &str)> {
    let (code, error) = line.strip_prefix("# exit ")?.split_once(": ")?;
    Some((code.parse().ok()?, error))
}

/// The result of a line in the shell.
pub struct Pasted {
    pub code: u8,
    /// What a terminal would show.
    pub shown: String,
    /// True if the shell refused a part of the line.
    pub is_refused: bool,
}

/// Runs a line in the shell.
pub fn paste(shells: &mut Shells, timeline: &mut Timeline, line: &str) -> Pasted {
    let mut step = Step::Start { terminal: 0, is_new: false, text: line.into() };
    let (mut shown, mut is_refused) = (String::new(), false);
    // the shell limits the commands of a line, so this ends
    loop {
        let request = Request { job: 0, lab: facts(timeline), step };
        step = Step::Resume(Answer::default());
        for event in shells.handle(request) {
            is_refused |= matches!(event, Event::Refused(_));
            match event {
                Event::Line(_) => {}
                Event::Stdout(text) | Event::Stderr(text) => shown += &text,
                Event::Note(text) | Event::Refused(text) => shown += &format!("{text}\n"),
                Event::Run(line, captured) => {
                    let output = script::run_line(timeline, &line);
                    let answer = answer(&output);
                    shown += if captured.stdout { "" } else { &answer.stdout };
                    shown += if captured.stderr { "" } else { &answer.stderr };
                    shown.extend(output.violations.iter().map(|it| format!("{it}\n")));
                    step = Step::Resume(answer);
                }
                Event::Done(code) => return Pasted { code, shown, is_refused },
            }
        }
    }
}

fn answer(output: &Output) -> Answer {
    let of = |stream| match &output.printed {
        Some(printed) => {
            let parts = printed.parts.iter().filter(|(its, _)| *its == stream);
            parts.map(|(_, text)| &**text).collect()
        }
        None if output.text.is_empty() || output.ok != (stream == Stream::Out) => String::new(),
        None => format!("{}\n", output.text),
    };
    Answer { stdout: of(Stream::Out), stderr: of(Stream::Err), code: output.exit() }
}

/// Returns what the shell has to know about the lab.
pub fn facts(timeline: &Timeline) -> Lab {
    let first_word = |name: &str| name.split(' ').next().unwrap_or(name).to_string();
    let verbs = help::entries().filter(|it| it.group != help::Group::Etcdctl).map(|it| it.name);
    // help has no entries for the other names of `crash` and `journal`
    let verbs = verbs.chain(["kill", "stop", "logs"]).map(first_word).collect();
    let requests = COMMANDS.iter().map(|command| first_word(command.name)).collect();
    let running = timeline.world().machines().map(|machine| machine.is_up()).collect();
    let versions =
        timeline.world().machines().map(|machine| machine.release().to_string()).collect();
    let files = timeline.world().list_files(script::TERMINAL).into_iter().map(|file| File {
        path: file.path,
        len: file.len as usize,
        allocated: file.allocated as usize,
    });

    let world = timeline.world();
    let cluster = world.cluster();
    let unstarted = cluster.iter().flat_map(|it| it.members()).filter(|it| !it.is_started());
    let awaited = unstarted
        .filter_map(|it| it.machine())
        .filter(|id| !world.machine(*id).is_some_and(Machine::is_up));
    let removed =
        world.machines().filter(|it| cluster.is_some_and(|of| of.is_removed(it.member())));
    let name = |it: &Machine| flags::name(&it.flags).map_or(it.id.to_string(), String::from);
    Lab {
        running,
        awaited: awaited.map(|id| id.0 as usize).collect(),
        removed: removed.map(|machine| machine.id.0 as usize).collect(),
        names: world.machines().map(name).collect(),
        server_flags: world.machines().map(|it| flag_names::names(it.release())).collect(),
        verbs,
        requests,
        versions,
        files: files.collect(),
        ..Lab::default()
    }
}
