//! `cargo xtask test`: runs every test that this system has the tools for, and names the others. In CI, a missing tool is a
//! failure. `cargo xtask test PART NAME…` runs some tests of one part.

use crate::{
    live, page,
    report::Report,
    setup::{self, WASM, browsers, etcd, node},
    step::{both, cargo_test, is_ci, program, run, target_dir},
};
use anyhow::Result;
use clap::ValueEnum;
use std::process::Command;

/// A group of tests that need the same tools.
#[derive(Clone, Copy, PartialEq, Debug, ValueEnum)]
pub enum Part {
    Native,
    Bash,
    Etcd,
    Wasm,
    Page,
}

/// Suites that take minutes or need Go, and so have tasks of their own: what they test, their modules, and the task.
const ELSEWHERE: [(&str, &[&str], &str); 4] = [
    ("the released API", &[], "cargo xtask api"),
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

/// Runs all parts, continues after a failure, and ends with a list of the failures.
pub fn run_all(is_full: bool) -> Result<()> {
    let mut report = Report::new(is_ci());

    // installing comes first, so that a question doesn't get lost in the output of a compiler
    let mut prepare = |part: Part| {
        let tests = part.tests(&mut report);
        Some((part, report.tool(part.what(), tests)?))
    };
    let in_browser = prepare(Part::Page);
    let others = [Part::Native, Part::Etcd, Part::Bash, Part::Wasm].map(prepare);

    // the page compiles on one core for minutes, so the other parts run beside it
    let run_others = || {
        for (part, tests) in others.into_iter().flatten() {
            part.run(tests, &[], is_full, &mut report);
        }
    };
    let ((), built) =
        both(run_others, || in_browser.map(|tests| build_page(is_full).map(|()| tests)));

    // the other tests use the program too, so it only gets its page after them
    match built.map(|tests| tests.and_then(|tests| build_cluster().map(|()| tests))) {
        Some(Ok((part, tests))) => part.run(tests, &[], is_full, &mut report),
        Some(Err(error)) => {
            report.check(Err(error));
            Part::Page.leave_out(&mut report);
        }
        None => {}
    }
    end(report, is_full)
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
    for other in Part::value_variants().iter().filter(|other| **other != part) {
        other.leave_out(&mut report);
    }
    end(report, is_full)
}

/// `cargo xtask monkey`: runs the test of random use for longer, and with another seed.
pub fn monkey(minutes: u32, seed: u32) -> Result<()> {
    let mut test = in_chromium()?;
    page::dist(&[])?;
    test.env("MONKEY_MINUTES", minutes.to_string()).env("MONKEY_SEED", seed.to_string());
    run("use the page at random", test.args(["monkey::", "--nocapture"]))
}

fn end(mut report: Report, is_full: bool) -> Result<()> {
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

/// Runs the README's `cargo test`, and then each package that it leaves out.
fn native() -> Vec<Command> {
    let mut tests = vec![cargo_test(&["--no-fail-fast", "--"])];
    for package in OTHER_PACKAGES {
        tests.push(cargo_test(&["--package", package, "--no-fail-fast", "--"]));
    }
    tests
}

fn beside_bash() -> Result<Command> {
    setup::bash()?;
    Ok(cargo_test(&["--test=shell", "--", "--ignored"]))
}

/// Sends the same requests to a real etcd, lets it open our disks, and compares the output of its etcdctl with ours. Its etcdctl also
/// uses our live cluster.
fn beside_etcd() -> Result<Vec<Command>> {
    setup::bash()?;
    let [etcd, etcdctl] = etcd::debians()?;
    let [newer, newer_ctl] = etcd::three_five()?;

    let command = |selection| {
        let mut tests = cargo_test(&[selection, "--", "--ignored", "--show-output"]);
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
    node::install()?;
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
        cargo_test(&["--package=e2e", "--test=page", "--", "--ignored", "--test-threads=3"]);
    tests.envs(browsers::headless_shell().map(|shell| ("CHROME", shell)));
    Ok(tests)
}

/// Tests the build in `dist/`. Most tests need only Chromium.
fn in_browsers(report: &mut Report) -> Result<Command> {
    let mut tests = in_chromium()?;
    live::with_page(&mut tests)
        .env("CLUSTER", program(&target_dir().join("debug"), "etcdscope-cluster"));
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
