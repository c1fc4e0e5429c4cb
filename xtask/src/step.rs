//! One step of a task: runs a command, measures its time, and names it if it fails.

use crate::timing;
use anyhow::{Result, anyhow, bail};
use std::{
    env,
    ffi::{OsStr, OsString},
    io::{BufRead, BufReader},
    path::{Path, PathBuf},
    process::{Command, Stdio},
    thread,
    time::Instant,
};

/// The folder of the workspace.
pub fn root() -> PathBuf {
    let own = Path::new(env!("CARGO_MANIFEST_DIR"));
    own.parent().unwrap_or(own).to_path_buf()
}

/// Returns the cargo that runs this program, in the folder of the workspace.
pub fn cargo() -> Command {
    in_workspace(Command::new(cargo_program()))
}

/// Returns the same with a low priority.
pub fn cargo_in_background() -> Command {
    in_workspace(in_background(cargo_program()))
}

fn cargo_program() -> OsString {
    env::var_os("CARGO").unwrap_or("cargo".into())
}

fn in_workspace(mut cargo: Command) -> Command {
    // a release build must not inherit the variables that cargo sets for this program's own build
    cargo.env_remove("CARGO_MANIFEST_DIR").current_dir(root());
    cargo
}

/// Returns a command with a low priority, if the system has `nice`.
pub fn in_background(program: impl AsRef<OsStr>) -> Command {
    if !succeeds(Command::new("nice").arg("true")) {
        return Command::new(program);
    }
    let mut nice = Command::new("nice");
    nice.arg(program);
    nice
}

/// Returns `cargo test` with these arguments.
///
/// The packages of a command decide which features their libraries have, and with other features
/// everything above them is compiled again. So don't pass `--workspace`, and only name a package
/// that a plain `cargo test` leaves out.
pub fn cargo_test(args: &[&str]) -> Command {
    let mut cargo = cargo();
    cargo.args(["test", "--locked"]).args(args);
    cargo
}

/// Runs a command with its output shown.
pub fn run(what: &str, command: &mut Command) -> Result<()> {
    eprintln!("==> {what}");
    let start = Instant::now();
    let status = command.status().map_err(|e| not_started(what, command, &e))?;
    finish(what, start, status.success(), &status.to_string())
}

/// Runs a command, shows its output, and passes each line of its standard output to `read`.
pub fn run_lines(what: &str, command: &mut Command, mut read: impl FnMut(&str)) -> Result<()> {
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
    let status = child.wait().map_err(|e| anyhow!("{what}: {e}"))?;
    finish(what, start, status.success(), &status.to_string())
}

/// Runs a command beside others. Its messages would get lost among theirs, so they're part of the error.
pub fn run_silently(what: &str, command: &mut Command) -> Result<()> {
    eprintln!("==> {what}");
    let start = Instant::now();
    let output = command.output().map_err(|e| not_started(what, command, &e))?;
    if output.status.success() {
        return finish(what, start, true, "");
    }

    timing::record(what, start);
    let messages = String::from_utf8_lossy(&output.stderr);
    let error = anyhow!("{what} failed ({})\n{}", output.status, messages.trim_end());
    // the summary may be many minutes away
    eprintln!("{error}");
    Err(error)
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

fn finish(what: &str, start: Instant, success: bool, status: &str) -> Result<()> {
    timing::record(what, start);
    let seconds = start.elapsed().as_secs_f64();
    if !success {
        bail!("{what} failed after {seconds:.1} s ({status}); its output is above");
    }
    eprintln!("    {what}: {seconds:.1} s");
    Ok(())
}

fn not_started(what: &str, command: &Command, error: &std::io::Error) -> anyhow::Error {
    anyhow!("{what}: {} couldn't be started: {error}", command.get_program().to_string_lossy())
}

/// Returns the path of a program in a folder, with the ending that the system gives it.
pub fn program(folder: &Path, name: &str) -> PathBuf {
    folder.join(format!("{name}{}", env::consts::EXE_SUFFIX))
}

/// Returns true in CI, where no one answers a question and a missing tool is a failure.
pub fn is_ci() -> bool {
    env::var("CI").is_ok_and(|value| !["", "0", "false"].contains(&value.as_str()))
}

/// Compiles an example and returns the command that runs it.
pub fn example(name: &str) -> Result<Command> {
    let mut build = cargo();
    build.args(["build", "--locked", "--example", name]);
    // the hook inherits the page's version, with which the tests' build of `web` wouldn't fit
    run(&format!("compile `{name}`"), build.env_remove("ETCDSCOPE_BUILD"))?;
    Ok(Command::new(program(&target_dir().join("debug/examples"), name)))
}

/// The folder in which cargo puts its builds.
pub fn target_dir() -> PathBuf {
    env::var_os("CARGO_TARGET_DIR").map_or_else(|| root().join("target"), |d| root().join(d))
}
