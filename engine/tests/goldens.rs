//! Stories in the command language: `tests/goldens/*.txt`. Each is named after its claim.
//!
//! A file is a list of blocks: one or more command lines, `----`, their output, and an empty line. Lines that begin with `#` are
//! comments, and `<n4>` stands for the ID of the member at n4. If a command prints nothing, the output is `ok`. Output with empty
//! lines is enclosed in two `----` lines. `UPDATE=1 cargo test` writes the current output into the files.

use crate::diff::unified;
use engine::{
    lab::script::{Command, parse, run_line, with_ids},
    sim::{Scenario, timeline::Timeline},
};
use std::path::{Path, PathBuf};
use std::{env, fs};

#[test]
fn every_golden_prints_its_recorded_output() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/goldens");
    let mut files: Vec<PathBuf> =
        fs::read_dir(&folder).expect("the folder is there").map(|e| e.unwrap().path()).collect();
    files.retain(|path| path.extension().is_some_and(|e| e == "txt"));
    files.sort();
    assert!(!files.is_empty(), "no goldens in {}", folder.display());
    let update = env::var_os("UPDATE").is_some_and(|value| value != "0" && !value.is_empty());
    let mut differing = Vec::new();
    for path in &files {
        let text = fs::read_to_string(path).expect("a golden can be read");
        let now = replay(&text);
        assert_eq!(replay(&now), now, "{}: what is printed reads back otherwise", path.display());
        if now == text {
            continue;
        }
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if update {
            fs::write(path, now).expect("a golden can be written");
            println!("{name}: updated");
        } else {
            let diff = unified(&text, &now, (1, 1));
            println!("{name}:\n{}", if diff.is_empty() { "only line ends differ" } else { &diff });
            differing.push(name);
        }
    }
    println!("{} of {} goldens are as written", files.len() - differing.len(), files.len());
    assert!(differing.is_empty(), "UPDATE=1 writes what is printed now: {differing:?}");
}

/// Returns a story's text with the current output of its commands.
fn replay(text: &str) -> String {
    let mut timeline = Timeline::new(Scenario::default());
    let mut out = String::new();
    let mut lines = text.lines();
    let mut printed = Vec::new();
    while let Some(line) = lines.next() {
        if line != "----" {
            out += line;
            out.push('\n');
            if !line.trim().is_empty() && !line.starts_with('#') {
                let line = with_ids(timeline.world(), line);
                printed.push(command(&mut timeline, &line));
            }
            continue;
        }
        let mut written = lines.next();
        if written == Some("----") {
            lines.by_ref().find(|line| *line == "----");
            lines.next();
        } else {
            while written.is_some_and(|line| !line.is_empty()) {
                written = lines.next();
            }
        }
        let body = std::mem::take(&mut printed).join("\n");
        let fence = if body.split('\n').any(|line| line.is_empty()) { "----\n" } else { "" };
        out += &format!("----\n{fence}{body}\n{fence}\n");
    }
    assert!(printed.is_empty(), "the last commands have no ----");
    out.truncate(out.trim_end().len());
    out + "\n"
}

fn command(timeline: &mut Timeline, line: &str) -> String {
    // every command must survive being printed and parsed again, because the page prints it
    if let Ok(Some(command)) = parse(line) {
        assert_eq!(parse(&command.to_string()), Ok(Some(command)), "{line}");
    }
    let known = timeline.violations().len();
    let output = run_line(timeline, line);
    if let Ok(Some(Command::Cluster(_))) = parse(line) {
        assert!(output.ok);
    }
    // a broken promise must be part of the command's output
    for violation in timeline.violations().iter().skip(known) {
        assert!(output.violations.contains(violation), "{line}: {violation}");
    }
    let said = output.to_string();
    if said.is_empty() { "ok".into() } else { said }
}
