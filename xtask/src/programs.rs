//! The Go programs of the course: their code for the page, and `cargo xtask programs`, which runs them against a real etcd.

use crate::{
    releases, setup,
    step::{cargo_test, root, run, run_lines},
};
use anyhow::{Result, bail, ensure};
use fs_err as fs;
use std::{collections::BTreeMap, process::Command};

const FOLDER: &str = "static/programs";
const NAMES: [&str; 6] = ["Discovery", "Cache", "Election", "Lock", "Queue", "Transfer"];
/// A narrow stage keeps the lines with these pieces.
const MAIN: [&str; 9] =
    ["for ", "Grant(", "Put(", "KeepAlive(", "Get(", "Campaign(", "Lock(", "read(", "lead("];
/// A block of one statement is shown on one line if it then has at most this many characters.
const WIDTH: usize = 48;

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
    go.env("ETCD", releases::newest()?).env("ETCD_CLIENT_DEBUG", "error");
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

/// Returns the bodies of both versions of each program, with as many lines each. A line begins with `*` if the other version
/// doesn't have it, with `+` if both have it and it's one of the [`MAIN`] ones, and with a space otherwise.
pub fn text() -> Result<String> {
    let mut text = String::new();
    for name in NAMES {
        let file = name.to_lowercase();
        let path = root().join(FOLDER).join(format!("{file}.go"));
        let code = fs::read_to_string(&path)?;
        let [wrong, right] = ["Wrong", "Right"].map(|it| body(&code, &format!("{name}{it}")));
        if wrong.is_empty() || right.is_empty() {
            bail!("{} lacks {name}Wrong or {name}Right", path.display());
        }
        let [wrong, right] = beside(&wrong, &right);
        text += &format!("=== {file} wrong\n{wrong}=== {file} right\n{right}");
    }
    Ok(text)
}

/// Returns the lines of a function's body, with short blocks on one line.
fn body(code: &str, name: &str) -> Vec<String> {
    let lines = code.lines().skip_while(|line| !line.starts_with(&format!("func {name}(")));
    let mut body: Vec<String> = Vec::new();
    for line in lines.skip(1).take_while(|line| *line != "}") {
        body.push(line.replacen('\t', "", 1).replace('\t', "  "));
        let folded = match &body[..] {
            [.., open, close] if open.ends_with('{') && close.trim() == "}" => {
                Some((2, format!("{open}}}")))
            }
            [.., open, only, close]
                if open.trim().starts_with("if ") && open.ends_with('{') && close.trim() == "}" =>
            {
                Some((3, format!("{open} {} }}", only.trim())))
            }
            _ => None,
        };
        if let Some((count, line)) = folded.filter(|(_, line)| line.len() <= WIDTH) {
            body.truncate(body.len() - count);
            body.push(line);
        }
    }
    body
}

/// Returns two texts in which the lines that both have are at the same place.
fn beside(one: &[String], other: &[String]) -> [String; 2] {
    // a loop changes how an error is left, which isn't the point
    let gist = |line: &str| line.trim().replace("continue", "return");
    // the most lines that the rests have in common
    let mut common = vec![vec![0; other.len() + 1]; one.len() + 1];
    for (a, b) in (0..one.len()).rev().flat_map(|a| (0..other.len()).rev().map(move |b| (a, b))) {
        let is_same = gist(&one[a]) == gist(&other[b]);
        common[a][b] =
            if is_same { common[a + 1][b + 1] + 1 } else { common[a + 1][b].max(common[a][b + 1]) };
    }
    let (mut texts, mut a, mut b) = ([String::new(), String::new()], 0, 0);
    while a < one.len() || b < other.len() {
        let can_skip = |a_to: usize, b_to: usize| {
            common.get(a_to).and_then(|row| row.get(b_to)) == Some(&common[a][b])
        };
        let is_same = a < one.len() && b < other.len() && gist(&one[a]) == gist(&other[b]);
        let takes = match is_same || can_skip(a + 1, b + 1) {
            true => [true, true],
            false => [can_skip(a + 1, b), !can_skip(a + 1, b)],
        };
        for ((text, line), takes) in texts.iter_mut().zip([one.get(a), other.get(b)]).zip(takes) {
            let line = line.filter(|_| takes).map_or("", String::as_str);
            let differs = !is_same && !["", "}"].contains(&line.trim());
            let plain = if MAIN.iter().any(|piece| line.contains(piece)) { '+' } else { ' ' };
            *text += &format!("{}{line}\n", if differs { '*' } else { plain });
        }
        (a, b) = (a + usize::from(takes[0]), b + usize::from(takes[1]));
    }
    texts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_blocks_are_folded_and_common_lines_are_side_by_side() {
        let code = "func A() {\n\ta()\n\tif bad {\n\t\treturn\n\t}\n\tb()\n}\n\n\
            func B() {\n\tfor {\n\t\ta()\n\t\tif bad {\n\t\t\tcontinue\n\t\t}\n\t\tfor range c {\n\t\t}\n\t}\n}\n";
        let [one, other] = beside(&body(code, "A"), &body(code, "B"));
        assert_eq!(one, " \n a()\n if bad { return }\n*b()\n \n");
        assert_eq!(other, "*for {\n   a()\n   if bad { continue }\n*  for range c {}\n }\n");
    }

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

    #[test]
    fn every_program_fits_the_rows_of_the_page() {
        let text = text().expect("the programs are there");
        let lengths: Vec<usize> =
            text.split("=== ").skip(1).map(|it| it.lines().count() - 1).collect();
        assert!(
            lengths.len() == 12 && lengths.iter().all(|rows| (8..=20).contains(rows)),
            "{text}"
        );
    }
}
