//! Commands that keep running in our terminal while others are typed, and their output at the end.

use super::{directions::Typed, shell};
use crate::release_lines::jobs;
use engine::{
    base::Time,
    etcd::etcdctl::Printed,
    lab::script::{Command, Output, Started, TERMINAL, parse_in, run, run_line, start},
    sim::{ClientId, RequestId, timeline::Timeline},
};

/// Types a line and waits for its end.
pub fn typed(timeline: &mut Timeline, line: &str) -> Typed {
    answered(line, &run_line(timeline, line))
}

/// Types a line as the page does, with its shell.
pub fn in_own_shell(timeline: &mut Timeline, line: &str, endpoints: &str) -> Typed {
    let ours = jobs::run(timeline, line, endpoints, Time::from_ms(300_000));
    let exit = ours.exit.map_or(shell::INTERRUPTED, |code| code as i32);
    // in a case's file, such a line is a comment
    let stdout =
        ours.stdout.split_inclusive('\n').filter(|it| !it.starts_with("# TYPE ")).collect();
    Typed { line: line.into(), exit, stdout, stderr: ours.stderr }
}

/// Runs a command. If `patience` has a number of seconds, the command gets Ctrl+C after that time.
pub fn carried_out(
    timeline: &mut Timeline,
    line: &str,
    command: &Command,
    patience: Option<&str>,
) -> Typed {
    let Some(seconds) = patience else { return answered(line, &run(timeline, command)) };
    match start(timeline, command) {
        Started::Waiting(waiting) => {
            run_line(timeline, &format!("run {seconds}s"));
            interrupted(timeline, line, TERMINAL, Some(waiting.command))
        }
        Started::Done(output) => answered(line, &output),
    }
}

/// Does the same as `carried_out` for a line of text.
pub fn within(timeline: &mut Timeline, line: &str, patience: Option<&str>) -> Typed {
    match parse_in(timeline.world(), line) {
        Ok(Some(command)) => carried_out(timeline, line, &command, patience),
        _ => typed(timeline, line),
    }
}

fn answered(line: &str, output: &Output) -> Typed {
    let printed = output.printed.clone().unwrap_or_default();
    shell::typed(line, i32::from(output.exit()), &printed)
}

/// Returns the terminal's running command that was started last.
pub fn keeps_running(timeline: &Timeline) -> Option<RequestId> {
    let commands = timeline.world().client(TERMINAL)?.commands();
    commands.filter(|(_, running)| running.program().is_some()).map(|(id, _)| id).max()
}

/// Runs a command whose standard input comes from a group of other commands, and then ends.
pub fn with_piped_input(timeline: &mut Timeline, steps: &[String], command: &str) -> Typed {
    run_line(timeline, command);
    let job = keeps_running(timeline);
    let id = job.unwrap_or_default();
    for step in steps {
        let action = match step.split_once(' ') {
            Some(("echo", line)) => {
                format!("type c{TERMINAL} {id} \"{}\"", line.trim_matches('\''))
            }
            Some(("sleep", time)) => format!("run {}s", shell::seconds(time)),
            _ => step.trim_end_matches(" >/dev/null").to_string(),
        };
        run_line(timeline, &action);
    }
    run_line(timeline, &format!("type c{TERMINAL} {id} $'\\x04'"));
    interrupted(timeline, command, TERMINAL, job)
}

/// Returns the output of a running command. If it's still running, it's ended with Ctrl+C.
pub fn interrupted(
    timeline: &mut Timeline,
    line: &str,
    of: ClientId,
    command: Option<RequestId>,
) -> Typed {
    let client = timeline.world().client(of);
    let (Some(id), Some(client)) = (command, client) else {
        return shell::typed(line, 0, &Printed::default());
    };
    if let Some(printed) = client.printed(id) {
        return shell::typed(line, i32::from(printed.code), printed);
    }
    let running = client.commands().find(|(of, _)| *of == id);
    let printed = running.and_then(|(_, running)| running.printed()).cloned();
    run_line(timeline, &format!("cancel c{of} {id}; run 500ms"));
    // a command that was waiting for its answer prints it at the end
    let client = timeline.world().client(of);
    let printed = printed.or(client.and_then(|client| client.printed(id)).cloned());
    shell::typed(line, shell::INTERRUPTED, &printed.unwrap_or_default())
}
