//! `cargo xtask test`: runs every test. If a tool can't be installed or a part can't run, that's a failure, because no test is
//! skipped silently. `cargo xtask test PART NAME…` runs some tests of one part.

use crate::{
    etcd, page,
    report::Report,
    setup::{self, WASM},
    size,
    step::{Outcome, both, cargo, cargo_for_all},
};
use std::process::Command;

/// A group of tests that need the same tools.
struct Part {
    name: &'static str,
    what: &'static str,
    /// Installs the tools and returns the command that runs the tests. The words select tests by name.
    tests: fn(&[String]) -> Outcome<Command>,
}

const NATIVE: Part =
    Part { name: "native", what: "native tests and recorded answers", tests: native };
const ETCD: Part = Part { name: "etcd", what: "beside a real etcd", tests: beside_etcd };
const WEBASSEMBLY: Part =
    Part { name: "wasm", what: "WebAssembly with its assertions", tests: wasm };
const PAGE: Part = Part { name: "page", what: "the page in a browser", tests: in_a_browser };

const PARTS: [Part; 4] = [NATIVE, ETCD, WEBASSEMBLY, PAGE];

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

/// Runs the chosen tests, continues after a failure, and ends with a list of the failures.
pub fn run(words: &[String]) -> Outcome {
    let Some((first, names)) = words.split_first() else { return run_all() };
    let Some(part) = PARTS.iter().find(|part| part.name == first) else {
        return Err(format!(
            "there's no part called '{first}': run `cargo xtask test` for every test, or add one of {} and parts of \
             test names",
            PARTS.map(|part| part.name).join(", ")
        ));
    };
    if part.name == PAGE.name {
        page::dist(&[])?;
    }
    let mut report = Report::default();
    part.run(names, &mut report);
    PARTS
        .iter()
        .filter(|other| other.name != part.name)
        .for_each(|other| other.leave_out(&mut report));
    end(report)
}

fn end(mut report: Report) -> Outcome {
    ELSEWHERE.iter().for_each(|(what, _, task)| report.leave_out(what, task));
    report.end()
}

/// `cargo xtask monkey`: runs the test of random use for longer, and with another seed.
pub fn monkey(flags: &[String]) -> Outcome {
    let number = |name: &str, unless: u32| match page::flag(flags, &[name]) {
        Some(text) => text.parse().map_err(|_| format!("{name} {text} isn't a whole number")),
        None => Ok(unless),
    };
    let (minutes, seed): (u32, u32) = (number("--minutes", 20)?, number("--seed", 2)?);
    page::dist(&[])?;
    let mut test = in_a_browser(&["monkey::".into(), "--nocapture".into()])?;
    test.env("MONKEY_MINUTES", minutes.to_string()).env("MONKEY_SEED", seed.to_string());
    crate::step::run("use the page at random", &mut test)
}

fn run_all() -> Outcome {
    let mut report = Report::default();
    setup::wasm_target()?;
    crate::step::run("compile the tests", cargo_for_all("test").arg("--no-run"))?;
    // The page compiles on one core for minutes. Tests with a real etcd mostly wait, and the recorded answers need one core.
    let others = || [ETCD, WEBASSEMBLY, NATIVE].iter().for_each(|part| part.run(&[], &mut report));
    match both(others, || page::dist(&[]).and_then(|()| size::report())).1 {
        Ok(()) => PAGE.run(&[], &mut report),
        Err(why) => {
            report.check(Err(why));
            PAGE.leave_out(&mut report);
        }
    }
    end(report)
}

impl Part {
    fn run(&self, names: &[String], report: &mut Report) {
        match (self.tests)(names) {
            Ok(mut tests) => report.run(self.what, &self.command(), &mut tests),
            Err(why) => {
                report.check(Err(why));
                self.leave_out(report);
            }
        }
    }

    fn leave_out(&self, report: &mut Report) {
        report.leave_out(self.what, &self.command());
    }

    fn command(&self) -> String {
        format!("cargo xtask test {}", self.name)
    }
}

/// Runs every test that needs neither a browser nor WebAssembly nor a real etcd.
fn native(names: &[String]) -> Outcome<Command> {
    // it runs the small programs of `repack`'s tests
    setup::node()?;
    let mut tests = cargo_for_all("test");
    tests.args(["--no-fail-fast", "--"]).args(names);
    Ok(tests)
}

/// Sends the same requests to a real etcd, lets it open our disks, and compares the output of its etcdctl with ours. Its etcdctl also
/// uses our live cluster.
fn beside_etcd(names: &[String]) -> Outcome<Command> {
    let ([etcd, etcdctl], [newer, newer_ctl]) = (etcd::debians()?, etcd::three_five()?);
    let mut tests = cargo_for_all("test");
    tests.args(["--test", "engine", "--test", "cluster", "--", "--ignored", "--show-output"]);
    let elsewhere = ELSEWHERE.iter().flat_map(|(_, modules, _)| *modules);
    tests.args(elsewhere.flat_map(|name| ["--skip", name])).args(names);
    tests.env("ETCD", etcd).env("ETCDCTL", etcdctl);
    tests.env("ETCD_3_5", newer).env("ETCDCTL_3_5", newer_ctl);
    Ok(tests)
}

/// Runs the same scenarios in WebAssembly. Only the engine is compiled, because the whole page takes minutes.
fn wasm(names: &[String]) -> Outcome<Command> {
    setup::wasm_target()?;
    setup::node()?;
    let mut tests = cargo();
    tests.args(["test", "--locked", "--package", "engine", "--target", WASM, "--test", "wasm"]);
    // there are only five short scenarios, and optimising the engine takes longer than running them
    tests.args(["--config", "profile.dev.package.engine.opt-level=0", "--"]).args(names);
    tests.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "node tests/wasm.cjs");
    Ok(tests)
}

/// Tests the build in `dist/` in real browsers.
fn in_a_browser(names: &[String]) -> Outcome<Command> {
    setup::browser()?;
    setup::axe()?;
    let geckodriver = setup::other_browsers()?;
    let [etcd, etcdctl] = etcd::three_five()?;
    // cargo builds a program along with its tests, and then shares the libraries with the other tests
    crate::step::run(
        "compile the cluster",
        cargo_for_all("test").args(["--test", "cluster", "--no-run"]),
    )?;
    let mut tests = cargo_for_all("test");
    tests.env("CLUSTER", setup::target_dir().join("debug/etcdscope-cluster"));
    // A browser often waits for its next frame, so three fill two cores. With more, a small machine would measure its own load.
    tests.args(["--test", "page", "--", "--ignored", "--test-threads=3"]);
    // `speed` prints figures and never fails
    tests.args(["--skip", "speed::", "--skip", "picture::"]).args(names);
    tests.env("GECKODRIVER", geckodriver).env("ETCD_3_5", etcd).env("ETCDCTL_3_5", etcdctl);
    tests.envs(setup::headless_shell().map(|shell| ("CHROME", shell)));
    Ok(tests)
}
