//! The terminal's default endpoint. A request that names no endpoint gets it just before it runs,
//! after the shell has expanded its line. So the run records where each request went.

use super::{password::Passwords, shown};
use engine::{
    base::MachineId,
    etcd::etcdctl::{Call, FileTask, Invocation},
    lab::script::{self, Command},
    sim::{Action, World},
};

/// Returns a command and its line with this endpoint, unless it has its own or can't take one.
pub(super) fn direct(
    world: &World,
    command: &Command,
    line: &str,
    passwords: &Passwords,
    member: MachineId,
) -> Option<(Command, String)> {
    if !goes_to_any_member(command) {
        return None;
    }

    let flag = format!("--endpoints={member}");
    let mut directed = command.clone();
    if let Command::Call { call, .. } = &mut directed {
        **call = with_flag(call, &flag)?;
    } else if let Command::Act(Action::Request { endpoints, .. }) = &mut directed {
        endpoints.push(member);
    } else {
        return None;
    }

    // the line stays as it was typed, unless `--` or a here-document would swallow the flag
    let appended = format!("{} {flag}", line.trim_end());
    let parsed = script::parse_in(world, &passwords.add_to(&appended));
    let is_same = parsed.is_ok_and(|it| it.as_ref() == Some(&directed));
    let line = if is_same { appended } else { shown(&directed) };
    Some((directed, line))
}

/// Returns true if a command sends requests, and leaves open where to.
#[expect(clippy::wildcard_enum_match_arm, reason = "only a client's commands have endpoints")]
pub(super) fn goes_to_any_member(command: &Command) -> bool {
    match command {
        Command::Call { call, .. } => {
            call.endpoints.is_empty() && matches!(call.file, None | Some(FileTask::Save(_)))
        }
        Command::Act(Action::Request { endpoints, .. }) => endpoints.is_empty(),
        Command::Load { .. } | Command::Act(Action::Load { .. }) => true,
        _ => false,
    }
}

/// Reads a call again with one more flag. Returns `None` for the lab's own programs, such as `work`.
fn with_flag(call: &Call, flag: &str) -> Option<Call> {
    let mut words = call.words();
    let at = if words.iter().any(|word| word == b"--") { 0 } else { words.len() };
    words.insert(at, flag.into());

    let input = call.input();
    let input = (!input.is_empty()).then_some(&*input);
    let Ok(Invocation::Call(read)) = Call::read(call.typed.release, &words, input) else {
        return None;
    };
    Some(Call { settings: call.settings.clone(), ..*read })
}
