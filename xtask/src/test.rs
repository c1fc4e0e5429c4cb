//! `cargo xtask test`: runs the tests that this system has the tools for, and names the others. In CI, a missing tool is a
//! failure. Of the browser tests, only a core runs without `--full`. `cargo xtask test PART NAME…` chooses from all tests of one part.

use crate::{
    live, page,
    report::Report,
    setup::{self, WASM, browsers, etcd, node},
    step::{both, cargo_test, is_ci, program, root, run, target_dir},
    timing,
};
use anyhow::Result;
use clap::ValueEnum;
use fs_err as fs;
use std::process::Command;

/// A group of tests that need the same tools.
#[derive(Clone, Copy, PartialEq, Debug, ValueEnum)]
pub enum Part {
    Native,
    Etcd,
    Bash,
    Wasm,
    Page,
}

/// Suites that take minutes or need Go, and so have tasks of their own: what they test, their modules, and the task.
const ELSEWHERE: [(&str, &[&str], &str); 3] = [
    ("other people's programs on the live cluster", &[], "cargo xtask clients"),
    ("failures on a real cluster", &["drills::"], "cargo xtask drills"),
    (
        "real servers of the later releases",
        &["interop::releases::", "interop::advice::"],
        "cargo xtask releases",
    ),
];

/// The packages with native tests that a plain `cargo test` leaves out.
const OTHER_PACKAGES: [&str; 3] = ["cluster", "xtask", "e2e"];

/// The list of the browser tests that run without `--full`.
const CORE: &str = "web/e2e/tests/core.txt";

/// Runs all parts.
pub fn run_all(is_full: bool) -> Result<()> {
    run_parts(Report::new(is_ci()), Part::value_variants(), is_full, Vec::new)
}

/// Runs these parts, continues after a failure, and ends with a list of the failures. `background` runs beside all but the
/// browser tests, which would time out on a busy machine.
pub fn run_parts(
    mut report: Report,
    parts: &[Part],
    is_full: bool,
    background: impl FnOnce() -> Vec<Result<()>> + Send,
) -> Result<()> {
    let (in_browser, outcomes) = both(|| run_until_page(parts, is_full, &mut report), background);
    for outcome in outcomes {
        report.check(outcome);
    }

    if let Some(tests) = in_browser {
        let names = if is_full { Vec::new() } else { core_names(&mut report)? };
        Part::Page.run(tests, &names, is_full, &mut report);
    }
    end(report, parts, is_full)
}

/// Runs the parts that need no browser, and builds the page. Returns the page's tests, if they're wanted and can run.
fn run_until_page(parts: &[Part], is_full: bool, report: &mut Report) -> Option<Vec<Command>> {
    // installing comes first, so that a question doesn't get lost in the output of a compiler
    let mut others = Vec::new();
    let mut in_browser = None;
    for &part in parts {
        let tests = part.tests(report);
        let tests = report.tool(part.what(), tests);
        if part == Part::Page {
            in_browser = tests;
        } else {
            others.extend(tests.map(|tests| (part, tests)));
        }
    }

    // the page compiles on one core for minutes, so the other parts run beside it
    let run_others = || {
        for (part, tests) in others {
            part.run(tests, &[], is_full, report);
        }
    };
    let ((), built) = both(run_others, || in_browser.is_some().then(|| build_page(is_full)));

    // the other tests use the program too, so it only gets its page after them
    if let Err(error) = built?.and_then(|()| build_cluster()) {
        report.check(Err(error));
        Part::Page.leave_out(report);
        return None;
    }
    in_browser
}

/// Returns the names of the core's tests, and notes that the others don't run.
fn core_names(report: &mut Report) -> Result<Vec<String>> {
    report.leave_out(&format!("the browser tests that aren't in {CORE}"), &Part::Page.command());
    let list = fs::read_to_string(root().join(CORE))?;
    let names = list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    Ok(names.map(String::from).collect())
}

/// Runs the tests of one part that have one of these names.
pub fn run_part(part: Part, names: &[String], is_full: bool) -> Result<()> {
    let mut report = Report::new(is_ci());
    let tests = part.tests(&mut report)?;
    if part == Part::Page {
        build_page(is_full)?;
        build_cluster()?;
    }

    part.run(tests, names, is_full, &mut report);
    end(report, &[part], is_full)
}

/// `cargo xtask monkey`: runs the test of random use for longer, and with another seed.
pub fn monkey(minutes: u32, seed: u32) -> Result<()> {
    let mut test = in_chromium()?;
    page::dist(&[])?;
    test.env("MONKEY_MINUTES", minutes.to_string()).env("MONKEY_SEED", seed.to_string());
    run("use the page at random", test.args(["monkey::", "--nocapture"]))
}

fn end(mut report: Report, parts: &[Part], is_full: bool) -> Result<()> {
    for other in Part::value_variants().iter().filter(|other| !parts.contains(other)) {
        other.leave_out(&mut report);
    }
    if !is_full {
        report.leave_out("the rest of each sweep", "cargo xtask test --full");
    }
    for (what, _, task) in ELSEWHERE {
        report.leave_out(what, task);
    }
    report.end()
}

/// Only a full run tests the published build, which takes minutes longer to compile.
fn build_page(is_full: bool) -> Result<()> {
    if is_full { page::dist(&[]) } else { page::build(page::Build::Tested, &[]) }
}

/// Builds the live cluster that some of the page's tests start, with the page inside.
fn build_cluster() -> Result<()> {
    // cargo builds a program along with its tests, and then shares the libraries with the other tests
    run("compile the cluster", live::with_page(&mut cargo_test(&["--package=cluster", "--no-run"])))
}

impl Part {
    fn what(self) -> &'static str {
        match self {
            Part::Native => "native tests and recorded answers",
            Part::Bash => "beside a real bash",
            Part::Etcd => "beside a real etcd",
            Part::Wasm => "WebAssembly with its assertions",
            Part::Page => "the page in a browser",
        }
    }

    /// Installs the tools and returns the commands that run the tests.
    fn tests(self, report: &mut Report) -> Result<Vec<Command>> {
        Ok(match self {
            Part::Native => native(),
            Part::Bash => vec![beside_bash()?],
            Part::Etcd => beside_etcd()?,
            Part::Wasm => vec![wasm()?],
            Part::Page => vec![in_browsers(report)?],
        })
    }

    fn run(self, tests: Vec<Command>, names: &[String], is_full: bool, report: &mut Report) {
        let again = self.command() + if is_full { " --full" } else { "" };
        for mut command in tests {
            command.args(names).env(sweep::VARIABLE, is_full.to_string());
            report.run(self.what(), &again, &mut command);
        }
    }

    fn leave_out(self, report: &mut Report) {
        report.leave_out(self.what(), &self.command());
    }

    fn command(self) -> String {
        format!("cargo xtask test {self:?}").to_lowercase()
    }
}

/// Returns `cargo test` with these arguments, for tests that report their times.
fn timed_tests(args: &[&str]) -> Command {
    let mut tests = cargo_test(&["--config", timing::REPORT_TIMES]);
    tests.args(args);
    tests
}

/// Runs the README's `cargo test`, and then each package that it leaves out.
fn native() -> Vec<Command> {
    let mut tests = vec![timed_tests(&["--no-fail-fast", "--"])];
    for package in OTHER_PACKAGES {
        tests.push(timed_tests(&[&format!("--package={package}"), "--no-fail-fast", "--"]));
    }
    tests
}

fn beside_bash() -> Result<Command> {
    setup::bash()?;
    Ok(timed_tests(&["--test=shell", "--", "--ignored"]))
}

/// Sends the same requests to a real etcd, lets it open our disks, and compares the output of its etcdctl with ours. Its etcdctl also
/// uses our live cluster.
fn beside_etcd() -> Result<Vec<Command>> {
    setup::bash()?;
    let [etcd, etcdctl] = etcd::debians()?;
    let [newer, newer_ctl] = etcd::three_five()?;

    let command = |selection| {
        let mut tests = timed_tests(&[selection, "--", "--ignored", "--show-output"]);
        let elsewhere = ELSEWHERE.iter().flat_map(|(_, modules, _)| *modules);
        tests.args(elsewhere.flat_map(|name| ["--skip", name]));
        tests.env("ETCD", &etcd).env("ETCDCTL", &etcdctl);
        tests.env("ETCD_3_5", &newer).env("ETCDCTL_3_5", &newer_ctl);
        tests
    };
    Ok(vec![command("--test=engine"), command("--package=cluster")])
}

/// Runs the same scenarios in WebAssembly. Only the engine is compiled, because the whole page takes minutes.
fn wasm() -> Result<Command> {
    setup::wasm_target()?;
    node::require()?;
    let mut tests = cargo_test(&["--package=engine", "--target", WASM, "--test=wasm"]);
    // there are only five short scenarios, and optimising the engine takes longer than running them
    tests.args(["--config", "profile.dev.package.engine.opt-level=0", "--"]);
    tests.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "node tests/wasm.cjs");
    Ok(tests)
}

fn in_chromium() -> Result<Command> {
    browsers::chromium()?;
    node::packages()?;
    // A browser often waits for its next frame, so three fill two cores. With more, a small machine would measure its own load.
    let mut tests =
        timed_tests(&["--package=e2e", "--test=page", "--", "--ignored", "--test-threads=3"]);
    tests.envs(browsers::headless_shell().map(|shell| ("CHROME", shell)));
    Ok(tests)
}

/// Tests the build in `dist/`. Most tests need only Chromium.
fn in_browsers(report: &mut Report) -> Result<Command> {
    let mut tests = in_chromium()?;
    live::with_page(&mut tests)
        .env("CLUSTER", program(&target_dir().join("debug"), "etcdscope-cluster"))
        .env("PRINT", program(&target_dir().join("debug/examples"), "print"));
    // these measure and record, and check nothing
    tests.args(["--skip", "speed::", "--skip", "picture::"]);
    match report.tool("the page in Firefox", browsers::firefox()) {
        Some(driver) => tests.env("GECKODRIVER", driver),
        None => tests.args(["--skip", "_in_firefox"]),
    };
    if report.tool("the page in WebKitGTK", browsers::webkit()).is_none() {
        tests.args(["--skip", "_in_webkitgtk"]);
    }
    if report.tool("saved pictures in librsvg", browsers::librsvg()).is_none() {
        tests.args(["--skip", "_in_librsvg"]);
    }
    match report.tool("the page with a real etcd or etcdctl", etcd::three_five()) {
        Some([etcd, etcdctl]) => tests.env("ETCD_3_5", etcd).env("ETCDCTL_3_5", etcdctl),
        None => tests.args(["--skip", "whole::live::", "--skip", "files::a_real_etcd"]),
    };
    Ok(tests)
}
