//! The report at the end of a test run: the time of each stage, the slowest tests, the last lines of each part, the suites that
//! didn't run, then each failed test with its message and the command that runs it alone.

use crate::{
    step::run_lines,
    timing::{self, Stage, TestTime},
};
use anyhow::{Result, bail};
use std::{process::Command, time::Instant};

/// The results of `cargo xtask test`.
#[derive(Default)]
pub struct Report {
    /// A missing tool is a failure.
    is_strict: bool,
    summaries: Vec<(&'static str, Vec<String>)>,
    times: Vec<TestTime>,
    /// The suites that didn't run, each with the way to run it.
    not_run: Vec<String>,
    failures: Vec<String>,
}

/// A failed test, by its name in the test runner, and its output.
#[derive(Debug, PartialEq, Eq)]
struct Failure {
    test: String,
    output: Vec<String>,
}

/// A test program begins a line with this if it leaves out a suite.
const NOT_RUN: &str = "not run: ";

/// The most lines of a failed test's output that are repeated.
const LINES_MAX: usize = 40;

impl Report {
    pub fn new(is_strict: bool) -> Report {
        Report { is_strict, ..Report::default() }
    }

    /// Returns a tool that some tests need. If it can't be had, they're named as not run.
    pub fn tool<T>(&mut self, tests: &str, tool: Result<T>) -> Option<T> {
        if let Err(error) = &tool {
            self.leave_out(tests, &format!("{error:#}"));
            self.failures.extend(self.is_strict.then(|| format!("{error:#}")));
        }
        tool.ok()
    }

    /// Runs the tests of a part, shows their output, and keeps what the report needs. `again` is the command that runs tests of
    /// this part; a test's name is added to it.
    pub fn run(&mut self, what: &'static str, again: &str, tests: &mut Command) {
        let package = tests.get_args().find_map(|arg| arg.to_str()?.strip_prefix("--package="));
        let stage = package.map_or(what.into(), |package| format!("{what} ({package})"));

        let start = Instant::now();
        let mut lines = Vec::new();
        let outcome = run_lines(&stage, tests, |line| {
            // cargo writes to the other stream, so the first line is that of a test program
            if lines.is_empty() {
                timing::record(&format!("{stage}, only the compiling"), start);
            }
            lines.push(line.to_string());
        });
        self.add(what, again, &lines, outcome);
    }

    fn add(&mut self, what: &'static str, again: &str, lines: &[String], outcome: Result<()>) {
        let summary = lines.iter().filter(|line| is_summary(line)).cloned();
        match self.summaries.last_mut() {
            // a part may have several commands
            Some((last, earlier)) if *last == what => earlier.extend(summary),
            _ => self.summaries.push((what, summary.collect())),
        }

        self.times.extend(lines.iter().filter_map(|line| TestTime::parse(line)));
        self.not_run
            .extend(lines.iter().filter_map(|line| line.strip_prefix(NOT_RUN)).map(String::from));
        let failures = failures(lines);
        self.failures.extend(failures.iter().map(|failure| failure.repeated(again)));
        // if no test failed, the build or a tool did, and its own message is reported
        if failures.is_empty() {
            self.check(outcome);
        }
    }

    /// Adds a failure outside of a test, if there was one.
    pub fn check(&mut self, outcome: Result<()>) {
        self.failures.extend(outcome.err().map(|error| format!("{error:#}")));
    }

    /// Adds a suite that didn't run, and says how to run it.
    pub fn leave_out(&mut self, what: &str, how: &str) {
        self.not_run.push(format!("{what}: {how}"));
    }

    fn summary(&self, stages: Vec<Stage>) -> String {
        let mut sections = vec![
            ("stages", timing::stage_lines(stages)),
            ("slowest tests", timing::slowest_lines(self.times.clone())),
        ];
        sections.extend(self.summaries.iter().cloned());
        sections.push(("not run", self.not_run.clone()));

        sections.retain(|(_, lines)| !lines.is_empty());
        sections.iter().map(|(what, lines)| format!("\n{what}:\n{}\n", lines.join("\n"))).collect()
    }

    /// Prints the summary. The last lines say what failed.
    pub fn end(self) -> Result<()> {
        print!("\n=== summary\n{}", self.summary(timing::stages()));
        if self.failures.is_empty() {
            return Ok(());
        }
        bail!("{} failed\n\n{}", self.failures.len(), self.failures.join("\n\n"))
    }
}

impl Failure {
    fn repeated(&self, again: &str) -> String {
        let mut text = format!("{}\n    again: {again} {}", self.test, self.test);
        let message = self.output.iter().take_while(|line| *line != "stack backtrace:");
        for line in message.clone().take(LINES_MAX) {
            text += &format!("\n    {line}");
        }
        let more = message.count().saturating_sub(LINES_MAX);
        if more > 0 {
            text += &format!("\n    … and {more} more lines, above");
        }
        text
    }
}

/// Reads the failed tests from the output of Rust's test runner. Each begins with `---- name stdout ----` and ends at the next
/// such line or at the list of names that follows all of them.
fn failures(lines: &[String]) -> Vec<Failure> {
    let mut found: Vec<Failure> = Vec::new();
    let mut is_inside = false;
    for (at, line) in lines.iter().enumerate() {
        let header = line.strip_prefix("---- ").and_then(|rest| rest.strip_suffix(" ----"));
        if let Some(test) = header.and_then(|name| name.strip_suffix(" stdout")) {
            // `--show-output` prints passed tests in the same way, under a heading of their own
            let headings = ["failures:", "successes:"];
            let heading = lines[..at].iter().rfind(|line| headings.contains(&line.as_str()));
            is_inside = heading.is_some_and(|heading| heading == headings[0]);
            if is_inside {
                found.push(Failure { test: test.to_string(), output: Vec::new() });
            }
        } else if line == "failures:" || line == "successes:" {
            is_inside = false;
        } else if let (true, Some(failure)) = (is_inside, found.last_mut())
            && !line.is_empty()
        {
            failure.output.push(line.clone());
        }
    }
    found
}

/// Returns true for the last line of a test run, the total of the recorded answers, and the results of the comparison with etcd.
fn is_summary(line: &str) -> bool {
    ["test result:", "total: ", "interop: "].iter().any(|start| line.starts_with(start))
}

#[cfg(test)]
mod tests {
    use super::*;

    const OUTPUT: &str = "\
running 3 tests
test a::holds ... ok
test a::breaks ... FAILED
test b::breaks ... FAILED

successes:

---- a::holds stdout ----
interop: 3 of 3

successes:
    a::holds

failures:

---- a::breaks stdout ----

thread 'a::breaks' panicked at a.rs:3:5:
left is 1
stack backtrace:
   0: rust_begin_unwind

---- b::breaks stdout ----
Error: no browser

failures:
    a::breaks
    b::breaks

test result: FAILED. 1 passed; 2 failed; 0 ignored; 0 measured; 0 filtered out; finished in 0.01s";

    #[test]
    fn a_failed_test_is_repeated_with_its_message_and_its_command() {
        let lines: Vec<String> = OUTPUT.lines().map(String::from).collect();
        let found = failures(&lines);
        assert_eq!(
            found.iter().map(|f| f.repeated("cargo xtask test page")).collect::<Vec<_>>(),
            [
                "a::breaks\n    again: cargo xtask test page a::breaks\
                 \n    thread 'a::breaks' panicked at a.rs:3:5:\n    left is 1",
                "b::breaks\n    again: cargo xtask test page b::breaks\n    Error: no browser",
            ]
        );
    }

    #[test]
    fn the_summary_names_the_suites_that_did_not_run() {
        let mut report = Report::default();
        let lines = ["not run: histories: no such folder", "total: 3 of 3"].map(String::from);
        report.add("native", "cargo xtask test native", &lines, Ok(()));
        report.leave_out("drills", "cargo xtask drills");
        assert_eq!(
            report.summary(Vec::new()),
            "\nnative:\ntotal: 3 of 3\n\nnot run:\nhistories: no such folder\ndrills: cargo xtask drills\n"
        );
    }

    #[test]
    fn the_slowest_tests_of_all_parts_are_in_one_list() {
        let mut report = Report::default();
        report.add("native", "", &["test a ... ok <2.000s>".into()], Ok(()));
        report.add("page", "", &["test b ... ok <30.500s>".into()], Ok(()));
        assert_eq!(report.summary(Vec::new()), "\nslowest tests:\n   30.5 s  b\n    2.0 s  a\n");
    }

    #[test]
    fn a_missing_tool_is_always_named_and_fails_a_strict_run() {
        for is_strict in [false, true] {
            let mut report = Report::new(is_strict);
            assert_eq!(report.tool::<()>("WebKit", Err(anyhow::anyhow!("no Xvfb"))), None);
            assert_eq!(report.not_run, ["WebKit: no Xvfb"]);
            assert_eq!(report.failures.len(), usize::from(is_strict));
        }
    }

    #[test]
    fn a_long_message_is_cut() {
        let output = (0..50).map(|n| n.to_string()).collect();
        let text = Failure { test: "t".into(), output }.repeated("cargo xtask test native");
        assert_eq!(text.lines().count(), 2 + LINES_MAX + 1);
        assert!(text.ends_with("… and 10 more lines, above"));
    }

    #[test]
    fn the_runners_own_lines_are_kept() {
        assert!(is_summary("test result: ok. 3 passed; 0 failed; 0 ignored; 0 measured"));
        assert!(!is_summary("test rule::a_leader_appears ... ok"));
    }
}
