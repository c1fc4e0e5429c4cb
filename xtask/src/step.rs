//! One step of a task: runs a command, measures its time, and names it if it fails.

use std::{
    env,
    io::{BufRead, BufReader},
    path::{Path, PathBuf},
    process::{Command, Stdio},
    thread,
    time::Instant,
};

/// The result of a step. The error says what failed and what to do about it, as a sentence for the terminal.
pub type Outcome<T = ()> = Result<T, String>;

/// The folder of the workspace.
pub fn root() -> PathBuf {
    let own = Path::new(env!("CARGO_MANIFEST_DIR"));
    own.parent().unwrap_or(own).to_path_buf()
}

/// Returns the cargo that runs this program, in the folder of the workspace.
pub fn cargo() -> Command {
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or("cargo".into()));
    // a release build must not inherit the variables that cargo sets for this program's own build
    cargo.env_remove("CARGO_MANIFEST_DIR").current_dir(root());
    cargo
}

/// Returns a cargo command for the whole workspace, even if the step needs only a part of it. The packages of a command decide
/// which features their libraries have, so steps can share compiled libraries only if they name the same packages.
pub fn cargo_for_all(verb: &str) -> Command {
    let mut cargo = cargo();
    cargo.args([verb, "--locked", "--workspace"]);
    cargo
}

/// Runs a command with its output shown.
pub fn run(what: &str, command: &mut Command) -> Outcome {
    eprintln!("==> {what}");
    let start = Instant::now();
    let status = command.status().map_err(|e| not_started(what, command, &e))?;
    finish(what, start, status.success(), &status.to_string())
}

/// Runs a command, shows its output, and passes each line of its standard output to `read`.
pub fn run_lines(what: &str, command: &mut Command, mut read: impl FnMut(&str)) -> Outcome {
    eprintln!("==> {what}");
    let start = Instant::now();
    let mut child =
        command.stdout(Stdio::piped()).spawn().map_err(|e| not_started(what, command, &e))?;
    if let Some(out) = child.stdout.take() {
        for line in BufReader::new(out).split(b'\n').map_while(Result::ok) {
            let line = String::from_utf8_lossy(&line).trim_end().to_string();
            println!("{line}");
            read(&line);
        }
    }
    let status = child.wait().map_err(|e| format!("{what}: {e}"))?;
    finish(what, start, status.success(), &status.to_string())
}

/// Does two things side by side.
pub fn both<A, B: Send>(one: impl FnOnce() -> A, other: impl FnOnce() -> B + Send) -> (A, B) {
    thread::scope(|scope| {
        let other = scope.spawn(other);
        (one(), other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
    })
}

/// Returns true if the command starts and succeeds. Its output isn't shown.
pub fn succeeds(command: &mut Command) -> bool {
    command.stdout(Stdio::null()).stderr(Stdio::null()).status().is_ok_and(|s| s.success())
}

fn finish(what: &str, start: Instant, success: bool, status: &str) -> Outcome {
    let seconds = start.elapsed().as_secs_f64();
    if !success {
        return Err(format!("{what} failed after {seconds:.1} s ({status}); its output is above"));
    }
    eprintln!("    {what}: {seconds:.1} s");
    Ok(())
}

fn not_started(what: &str, command: &Command, error: &std::io::Error) -> String {
    format!("{what}: {} couldn't be started: {error}", command.get_program().to_string_lossy())
}
