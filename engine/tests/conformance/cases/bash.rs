//! Runs a whole line in a real bash in which `etcdctl` is a small script. The script sends its arguments to us through a pipe and
//! prints our answer. So pipes, variables and programs that `lock` starts work as in any shell.

use super::{directions::Typed, shell, typing};
use engine::{
    base::Release,
    etcd::etcdctl::{Call, Invocation, Task},
    lab::script::{Command, TERMINAL, run_line},
    sim::{Action, ClientId, timeline::Timeline},
};
#[cfg(unix)]
use std::os::unix::fs::PermissionsExt;
use std::{
    env, fs,
    path::{Path, PathBuf},
    process,
};

/// Returns true if this system has the programs that the recorded lines use.
pub fn is_there() -> bool {
    let asked = || process::Command::new("bash").args(["-c", "type awk flock jq mkfifo"]).output();
    cfg!(target_os = "linux") && asked().is_ok_and(|answer| answer.status.success())
}

/// The script that replaces etcdctl. If it has to start a command, it does so, and asks again when the command has ended.
const ETCDCTL: &str = r#"#!/usr/bin/env bash
input=$(mktemp "$LAB/input.XXXXXX")
cat > "$input"
ask() {
    exec 9> "$LAB/lock"
    flock 9
    printf '%s\0' "$@" > "$LAB/words"
    cp "$input" "$LAB/in"
    env | grep ^ETCDCTL_ > "$LAB/settings"
    printf %s "$PATIENCE" > "$LAB/patience"
    echo > "$LAB/ask"
    read -r _ < "$LAB/answer"
    cat "$LAB/out"
    cat "$LAB/err" >&2
    code=$(cat "$LAB/exit")
    flock -u 9
}
ask "$@"
if [ "$code" = starts ]; then
    mapfile -d '' -t command < "$LAB/command"
    env $(cat "$LAB/env") "${command[@]}"
    ask --ended $?
fi
exit "$code"
"#;

/// Replaces `timeout`, as in `timeout -s INT 1.5 etcdctl watch x`, so that the time passes in the lab.
const TIMEOUT: &str = r#"#!/usr/bin/env bash
while [[ $1 == -* ]]; do [ "$1" = -s ] && shift; shift; done
export PATIENCE=$1
shift
"$@"
code=$?
[ $code = 130 ] && exit 124
exit $code
"#;

/// Replaces the other programs that our terminal has.
const OTHER: &str = r#"#!/usr/bin/env bash
exec etcdctl --program "$(basename "$0")" "$@" < /dev/null
"#;

const SLEEP: &str = r#"#!/usr/bin/env bash
exec etcdctl --sleep "$1" < /dev/null
"#;

/// Runs the line in a shell of its own, and reports its end through the same pipe.
const AROUND: &str = r#"
bash -c "$LINE" > "$LAB/stdout" 2> "$LAB/stderr" < /dev/null
printf %s $? > "$LAB/code"
echo end > "$LAB/ask"
"#;

/// A folder with the script and its pipes.
struct Lab(PathBuf);

impl Drop for Lab {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

impl Lab {
    fn new() -> Lab {
        // each thread runs one line at a time
        let thread = rayon::current_thread_index().unwrap_or_default();
        let name = format!("etcdscope-bash-{}-{thread}", process::id());
        let lab = Lab(env::temp_dir().join(name));
        let _ = fs::remove_dir_all(&lab.0);
        fs::create_dir_all(&lab.0).expect("a folder for pipes");
        let others = [("etcdutl", OTHER), ("curl", OTHER), ("timeout", TIMEOUT), ("sleep", SLEEP)];
        for (program, text) in [("etcdctl", ETCDCTL)].into_iter().chain(others) {
            lab.put(program, text);
            #[cfg(unix)]
            fs::set_permissions(lab.0.join(program), PermissionsExt::from_mode(0o755))
                .expect("it may be run");
        }
        let pipes = ["ask", "answer"].map(|pipe| lab.0.join(pipe));
        let made = process::Command::new("mkfifo").args(pipes).status();
        assert!(made.is_ok_and(|status| status.success()), "mkfifo makes pipes");
        lab
    }

    fn put(&self, file: &str, text: &str) {
        fs::write(self.0.join(file), text).expect("the folder can be written to");
    }

    /// Reads a file. If it's a pipe, this waits for a writer.
    fn read(&self, file: &str) -> String {
        let bytes = fs::read(self.0.join(file)).expect("the folder can be read");
        String::from_utf8_lossy(&bytes).into_owned()
    }

    /// Sets the script's output and exit code.
    fn answer(&self, out: &str, err: &str, exit: &str) {
        for (file, text) in [("out", out), ("err", err), ("exit", exit)] {
            self.put(file, text);
        }
    }
}

/// Runs a line. Time passes in the lab only for etcdctl's commands. `endpoints` are used if the line names none.
pub fn run(timeline: &mut Timeline, line: &str, endpoints: &str) -> Typed {
    let lab = Lab::new();
    let path = format!("{}:{}", lab.0.display(), env::var("PATH").unwrap_or_default());
    let mut bash = process::Command::new("bash");
    bash.args(["-c", AROUND]).env_clear().env("LINE", line);
    bash.env("PATH", path).env("LAB", &lab.0).env("LC_ALL", "C.UTF-8");
    if !endpoints.is_empty() {
        bash.env("ETCDCTL_ENDPOINTS", endpoints);
    }
    let mut bash = bash.spawn().expect("bash, as for the lines typed beside a real etcdctl");
    // the client that holds a lock while bash runs a command
    let mut holder = None;
    while lab.read("ask").trim() != "end" {
        run_call(timeline, &lab, &mut holder);
        lab.put("answer", "\n");
    }
    bash.wait().expect("it has said that it ends");
    let exit = lab.read("code").parse().unwrap_or(-1);
    Typed { line: line.into(), exit, stdout: lab.read("stdout"), stderr: lab.read("stderr") }
}

/// Runs one call of etcdctl.
fn run_call(timeline: &mut Timeline, lab: &Lab, holder: &mut Option<ClientId>) {
    let words = fs::read(lab.0.join("words")).expect("its words");
    let words: Vec<Vec<u8>> = words.split(|byte| *byte == 0).map(<[u8]>::to_vec).collect();
    let words = &words[..words.len() - 1];
    if words.first().is_some_and(|word| word == b"--sleep") {
        let time = String::from_utf8_lossy(&words[1]).into_owned();
        run_line(timeline, &format!("run {}s", shell::seconds(&time)));
        return lab.answer("", "", "0");
    }
    if let [flag, program, words @ ..] = words
        && flag == b"--program"
    {
        let words: Vec<String> = words.iter().map(|word| shell::quoted(word)).collect();
        let ours = typing::typed(
            timeline,
            &format!("{} {}", String::from_utf8_lossy(program), words.join(" ")),
        );
        return lab.answer(&ours.stdout, &ours.stderr, &ours.exit.to_string());
    }
    if words.first().is_some_and(|word| word == b"--ended") {
        if let Some(client) = holder.take() {
            run_line(timeline, &format!("cancel c{client}; run 100ms"));
        }
        let code = String::from_utf8_lossy(&words[1]).into_owned();
        let err = if code == "0" { String::new() } else { format!("Error: exit status {code}\n") };
        return lab.answer("", &err, &code);
    }
    if let Ok(call) = Call::parse(words)
        && let Some(Task::Lock { command, .. }) = &call.task
        && command.first().is_some_and(|program| program == b"sh")
    {
        *holder = Some(lock(timeline, lab.0.as_path(), &call, command));
        return lab.answer("", "", "starts");
    }
    let patience = lab.read("patience");
    let patience = (!patience.is_empty()).then_some(&*patience);
    let ours = match input(timeline.world().etcdctl_release(), lab, words) {
        Some(call) => {
            let command = Command::Call { client: TERMINAL, call };
            typing::carried_out(timeline, "", &command, patience)
        }
        None => typing::within(timeline, &typed(lab, words), patience),
    };
    let exit = if ours.exit == shell::INTERRUPTED { 130 } else { ours.exit };
    lab.answer(&ours.stdout, &ours.stderr, &exit.to_string());
}

/// Returns the line to type into our terminal, with the shell's settings before it.
fn typed(lab: &Lab, words: &[Vec<u8>]) -> String {
    let settings = lab.read("settings");
    let settings = settings.lines().filter_map(|line| line.split_once('='));
    let settings: String = settings
        .map(|(name, value)| format!("{name}={} ", shell::quoted(value.as_bytes())))
        .collect();
    let words: Vec<String> = words.iter().map(|word| shell::quoted(word)).collect();
    let input = fs::read(lab.0.join("in")).expect("the folder can be read");
    let input = input.strip_suffix(b"\n").unwrap_or(&input);
    let input = (!input.is_empty()).then(|| format!(" <<<{}", shell::quoted(input)));
    format!("{settings}etcdctl {}{}", words.join(" "), input.unwrap_or_default())
}

/// Returns a valid call that has text on its standard input.
fn input(release: &'static Release, lab: &Lab, words: &[Vec<u8>]) -> Option<Box<Call>> {
    let input = fs::read(lab.0.join("in")).expect("the folder can be read");
    let settings = lab.read("settings");
    let asked = settings.lines().find_map(|line| line.strip_prefix("ETCDCTL_ENDPOINTS="));
    let endpoints = asked.map(|asked| format!("--endpoints={asked}").into_bytes());
    let words: Vec<Vec<u8>> = endpoints.into_iter().chain(words.iter().cloned()).collect();
    match Call::read(release, &words, Some(&input)) {
        Ok(Invocation::Call(call)) if !input.is_empty() => Some(call),
        _ => None,
    }
}

/// Takes a lock for a program that only a shell can run, and writes the program's variables and command to files.
fn lock(timeline: &mut Timeline, lab: &Path, call: &Call, command: &[Vec<u8>]) -> ClientId {
    let client = timeline.world().clients().map(|client| client.id).max().unwrap_or(0) + 1;
    let mut held = call.clone();
    if let Some(Task::Lock { command, .. }) = &mut held.task {
        command.clear();
    }
    timeline.act(Action::Call { client, call: Box::new(held) }).expect("a lock is asked for");
    let key = |timeline: &Timeline| {
        let running = timeline.world().client(client)?.commands().next()?.1;
        running.printed()?.stdout().lines().next().map(str::to_string)
    };
    let key = (0..100).find_map(|_| {
        run_line(timeline, "run 50ms");
        key(timeline)
    });
    let key = key.expect("nobody else has the lock");
    let found = run_line(timeline, &format!("get {key} -w fields")).text;
    let created = found.lines().find_map(|line| line.strip_prefix("\"CreateRevision\" : "));
    let variables = format!("ETCD_LOCK_KEY={key}\nETCD_LOCK_REV={}\n", created.unwrap_or_default());
    fs::write(lab.join("env"), variables).expect("the folder can be written to");
    fs::write(lab.join("command"), command.join(&0)).expect("the folder can be written to");
    client
}
