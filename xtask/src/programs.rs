//! `cargo xtask programs`, which runs the course's Go programs against a real etcd.

use crate::{
    releases, setup,
    step::{cargo_test, root, run, run_lines},
};
use anyhow::{Result, ensure};
use std::{collections::BTreeMap, process::Command};

const FOLDER: &str = "static/programs";
const NAMES: [&str; 6] = ["Discovery", "Cache", "Election", "Lock", "Queue", "Transfer"];

/// What happens to the member that holds a program's streams, and its role.
const FAULTS: [&str; 6] = [
    "killed leader",
    "killed follower",
    "silent leader",
    "silent follower",
    "cut-off leader",
    "cut-off follower",
];

/// The verdicts that a test has printed, in lines such as `cell: lock, silent leader: ok`.
#[derive(Default)]
struct Cells(BTreeMap<String, String>);

impl Cells {
    fn read(&mut self, line: &str) {
        let cell = line.split_once("cell: ").and_then(|(_, cell)| cell.split_once(": "));
        self.0.extend(cell.map(|(place, verdict)| (place.into(), verdict.into())));
    }

    fn verdict(&self, program: &str, fault: &str) -> &str {
        self.0.get(&format!("{program}, {fault}")).map_or("missing", String::as_str)
    }
}

/// Checks the format of all Go, and vets the programs. Vetting the recorder or the robustness tests would compile a whole etcd.
pub fn lint() -> Result<()> {
    setup::go()?;
    let mut gofmt = Command::new("gofmt");
    gofmt.args(["-l", FOLDER, "engine/recorder", "xtask/robustness"]).current_dir(root());
    let mut files = Vec::new();
    run_lines("gofmt", &mut gofmt, |file| files.push(file.to_string()))?;
    ensure!(files.is_empty(), "some Go isn't formatted: run `gofmt -w {}`", files.join(" "));
    run("go vet", releases::go(&root().join(FOLDER)).args(["vet", "."]))
}

/// Runs each pair with its own fault, and each right program with all [`FAULTS`]. It takes minutes, so it isn't part of
/// `cargo xtask test`.
pub fn check() -> Result<()> {
    lint()?;
    let mut go = releases::go(&root().join(FOLDER));
    go.args(["test", "-v", "-count=1", "-parallel=2", "-timeout=30m", "."]);
    go.env("ETCD", releases::last()?).env("ETCD_CLIENT_DEBUG", "error");
    let mut real = Cells::default();
    let on_servers = run_lines("the programs on real servers", &mut go, |line| real.read(line));

    let mut cargo = cargo_test(&["--test", "engine", "--", "--nocapture", "lab::program_faults::"]);
    let mut simulated = Cells::default();
    let in_simulator =
        run_lines("the programs in the simulator", &mut cargo, |line| simulated.read(line));

    let (text, failures) = table(&real, &simulated);
    println!("\n{text}");
    ensure!(failures == 0, "{failures} of the table's cells aren't ok on both sides");
    on_servers.and(in_simulator)
}

/// Returns the table of programs and faults, and how many of its cells fail on either side.
fn table(real: &Cells, simulated: &Cells) -> (String, usize) {
    let row = |first: &str, cells: [String; 6]| {
        let rest = cells.map(|cell| format!("{cell:18}")).concat();
        format!("{first:18}{}\n", rest.trim_end())
    };
    let mut text = row("real / simulated", FAULTS.map(String::from));
    let mut failures = 0;
    for program in NAMES.map(str::to_lowercase) {
        let cells = FAULTS.map(|fault| [real, simulated].map(|it| it.verdict(&program, fault)));
        failures += cells.iter().filter(|cell| **cell != ["ok", "ok"]).count();
        text += &row(&program, cells.map(|cell| cell.join(" / ")));
    }
    (text, failures)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_fails_unless_both_sides_say_ok() {
        let [mut real, mut simulated] = [Cells::default(), Cells::default()];
        assert_eq!(table(&real, &simulated).1, 36, "a test that didn't run proves nothing");
        for program in NAMES.map(str::to_lowercase) {
            for line in FAULTS.map(|fault| format!("cell: {program}, {fault}: ok")) {
                real.read(&line);
                simulated.read(&line);
            }
        }
        assert_eq!(table(&real, &simulated).1, 0);
        real.read("cell: election, cut-off follower: stuck");
        simulated.read("cell: queue, killed leader: unsafe");
        let (text, failures) = table(&real, &simulated);
        assert_eq!(failures, 2);
        assert!(text.contains("stuck / ok\nlock") && text.contains("ok / unsafe"), "{text}");
    }
}
