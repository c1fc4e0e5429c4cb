//! Pastes runbooks line by line, through the shell. A runbook has no recorded output, so a line counts if it succeeds, or if it
//! fails as it would on a real cluster: etcd itself refuses the request, or the command reports a member that isn't running.

use super::Outcome;
use engine::{
    client::{Stream, commands::COMMANDS},
    script::{self, Output, help},
    sim::Scenario,
    timeline::Timeline,
};
use shell::Shells;
use shell::messages::{Answer, Event, Lab, Request, Step};

/// The time that a person needs to copy the next line.
const PAUSE: &str = "run 2s";

pub fn run(name: &str, text: &str) -> Outcome {
    if !name.ends_with(".txt") {
        return Outcome::OutOfScope("not a runbook");
    }
    let (mut timeline, mut shells) = (Timeline::new(Scenario::new(3, 7)), Shells::default());
    let (mut equal, mut differences) = (0, Vec::new());
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        if let Some(setup) = line.strip_prefix("# setup:") {
            let mut outputs = setup.split(";;").map(|it| script::run_line(&mut timeline, it));
            differences.extend(outputs.find(|it| !it.ok).map(|it| format!("  {line}\n{it}")));
        } else if !line.starts_with('#') {
            script::run_line(&mut timeline, PAUSE);
            let (code, shown) = paste(&mut shells, &mut timeline, line);
            let mut down = timeline.world().machines().zip(23_791..).filter(|(it, _)| !it.is_up());
            let next_port = 23_791 + timeline.world().members();
            let names = |port| shown.contains(&format!("127.0.0.1:{port}"));
            let is_real = shown.contains("Error: etcdserver: ")
                || (line.contains("endpoint ")
                    && (names(next_port) || down.any(|(_, it)| names(it))));
            if code != 0 && !is_real {
                differences.push(format!("  {line}\n{shown}"));
                continue;
            }
            equal += 1;
            if std::env::var_os("SHOW_RUNBOOKS").is_some() {
                println!("$ {line}\n{shown}[{code}]");
            }
        }
    }
    Outcome::Compared {
        equal,
        compared: equal + differences.len() as u64,
        left_out: 0,
        differences,
    }
}

/// Runs a line, and returns its exit code and what a terminal would show.
fn paste(shells: &mut Shells, timeline: &mut Timeline, line: &str) -> (u8, String) {
    let mut step = Step::Start { terminal: 0, is_new: false, text: line.into() };
    let mut shown = String::new();
    // the shell limits the commands of a line, so this ends
    loop {
        let request = Request { job: 0, lab: facts(timeline), step };
        step = Step::Resume(Answer::default());
        for event in shells.handle(request) {
            match event {
                Event::Line(_) => {}
                Event::Stdout(text) | Event::Stderr(text) => shown += &text,
                Event::Note(text) | Event::Refused(text) => shown += &format!("{text}\n"),
                Event::Run(line, captured) => {
                    let answer = answer(&script::run_line(timeline, &line));
                    shown += if captured.stdout { "" } else { &answer.stdout };
                    shown += if captured.stderr { "" } else { &answer.stderr };
                    step = Step::Resume(answer);
                }
                Event::Done(code) => return (code, shown),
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
    Lab { running, verbs, requests }
}
