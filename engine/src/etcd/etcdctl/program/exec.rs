//! The programs that `lock` and `watch` can start. A browser can't run other programs, so there are only etcdctl
//! itself and a few of the smallest shell commands. As everywhere here, the word `etcdctl` may be left out.

use super::Out;
use crate::{
    base::{
        Release,
        quote::{go, lossy},
    },
    etcd::{
        etcdctl::{Call, ShowError, Stream, exit::EXIT_ERROR, send_to::SendTo},
        server::{Request, Response},
    },
};

/// The result of starting a program.
pub(super) enum Started {
    /// The program has ended with this exit code.
    Ended(u8),
    /// The program waits for the answer to this request; see [`answered`].
    Asks(Request),
    /// The program couldn't be started. This is Go's error.
    Failed(String),
}

/// Starts a program with its arguments. `variables` are added to its environment.
pub(super) fn start(
    command: &[Vec<u8>],
    variables: &[(&str, String)],
    out: &mut Out<'_>,
) -> Started {
    let (name, words) = command.split_first().map_or((&[][..], &[][..]), |(n, w)| (n, w));
    match name {
        b"true" => Started::Ended(0),
        b"false" => Started::Ended(1),
        b"echo" => {
            let words: Vec<String> = words.iter().map(|word| lossy(word)).collect();
            out.put(Stream::Out, format!("{}\n", words.join(" ")));
            Started::Ended(0)
        }
        b"env" if words.is_empty() => {
            let lines = variables.iter().map(|(name, value)| format!("{name}={value}\n"));
            out.put(Stream::Out, lines.collect::<String>());
            Started::Ended(0)
        }
        b"sh" | b"bash"
            if let [flag, script] = words
                && flag == b"-c"
                && let Some(code) = shell(&lossy(script), variables, out) =>
        {
            Started::Ended(code)
        }
        _ => match call(out.show.release, command) {
            Some(call) => Started::Asks(call.request),
            None => {
                let name = go(name);
                Started::Failed(format!("exec: {name}: executable file not found in $PATH"))
            }
        },
    }
}

/// Runs the script of `sh -c` and returns its exit code. `None` unless the script has only `echo` and `exit`, with plain words
/// and variables.
fn shell(script: &str, variables: &[(&str, String)], out: &mut Out<'_>) -> Option<u8> {
    let (mut printed, mut code) = (String::new(), 0);
    for command in script.split(';') {
        if command.contains(['"', '\'', '`', '\\', '|', '&', '<', '>', '(', '{']) {
            return None;
        }
        let expand =
            |text: String, (name, value): &(&str, String)| text.replace(&format!("${name}"), value);
        let command = variables.iter().fold(command.to_string(), expand);
        match command.split_whitespace().collect::<Vec<_>>()[..] {
            ["echo", ref words @ ..] => printed += &(words.join(" ") + "\n"),
            ["exit", number] => {
                code = number.parse().ok()?;
                break;
            }
            _ => return None,
        }
    }
    out.put(Stream::Out, printed);
    Some(code)
}

/// Parses an etcdctl command, if it's one that needs a single request.
fn call(release: &'static Release, command: &[Vec<u8>]) -> Option<Call> {
    let words = command.strip_prefix(&[b"etcdctl".to_vec()]).unwrap_or(command);
    let call = Call::parse_for(release, words, None).ok()?.for_release(release).ok()?;
    (call.how == SendTo::Once && call.task.is_none() && !words.starts_with(&[b"etcdutl".to_vec()]))
        .then_some(call)
}

/// Prints the answer to an etcdctl command. Returns the exit code.
pub(super) fn answered(
    command: &[Vec<u8>],
    answer: Result<&Response, String>,
    out: &mut Out<'_>,
) -> u8 {
    let Some(call) = call(out.show.release, command) else { return EXIT_ERROR };
    let answer = answer.map_err(|error| ShowError::new(EXIT_ERROR, error));
    let output = answer.and_then(|response| call.print(response));
    match &output {
        Ok(text) => out.put(Stream::Out, text.as_str()),
        Err(error) => out.error(&error.message),
    }
    output.err().map_or(0, |error| error.code)
}
