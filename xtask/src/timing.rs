//! Where the time of a run went: its stages, and its slowest tests.

use std::{
    sync::Mutex,
    time::{Duration, Instant},
};

/// The setting of cargo with which each test reports its time.
///
/// The test runner's flag is unstable, so it only accepts it if `RUSTC_BOOTSTRAP` is set. The
/// compiler and the build scripts mustn't see that variable, so it's only set for the test program.
pub const REPORT_TIMES: &str = r#"target.'cfg(unix)'.runner = ['sh', '-c',
    'RUSTC_BOOTSTRAP=libtest exec "$0" -Zunstable-options --report-time "$@"']"#;

/// The number of tests that the summary lists.
const SLOWEST: usize = 20;

/// The stages that have ended, on any thread.
static STAGES: Mutex<Vec<Stage>> = Mutex::new(Vec::new());

#[derive(Clone)]
pub struct Stage {
    name: String,
    start: Instant,
    end: Instant,
}

#[derive(Clone, PartialEq, Debug)]
pub struct TestTime {
    name: String,
    time: Duration,
}

/// Records a stage that ends now.
pub fn record(name: &str, start: Instant) {
    let stage = Stage { name: name.into(), start, end: Instant::now() };
    STAGES.lock().expect("no holder panics").push(stage);
}

pub fn stages() -> Vec<Stage> {
    STAGES.lock().expect("no holder panics").clone()
}

impl TestTime {
    /// Reads a line of the test runner, such as `test raft::elects ... ok <0.012s>`.
    pub fn parse(line: &str) -> Option<TestTime> {
        let (name, result) = line.strip_prefix("test ")?.split_once(" ... ")?;
        let (_, seconds) = result.strip_suffix("s>")?.rsplit_once('<')?;
        let time = Duration::try_from_secs_f64(seconds.parse().ok()?).ok()?;
        Some(TestTime { name: name.trim_end_matches(" - should panic").into(), time })
    }
}

/// Returns a line for each stage, and one for the total. Stages overlap, so each says when it began.
pub fn stage_lines(mut stages: Vec<Stage>) -> Vec<String> {
    stages.sort_by_key(|stage| stage.start);
    let Some(first) = stages.first().map(|stage| stage.start) else { return Vec::new() };
    let last = stages.iter().map(|stage| stage.end).max().unwrap_or(first);
    stages.push(Stage { name: "in all".into(), start: first, end: last });

    let line = |Stage { name, start, end }: &Stage| {
        let from = (*start - first).as_secs();
        format!("{}  from {:2}:{:02}  {name}", seconds(*end - *start), from / 60, from % 60)
    };
    stages.iter().map(line).collect()
}

/// Returns a line for each of the slowest tests, the slowest first.
pub fn slowest_lines(mut tests: Vec<TestTime>) -> Vec<String> {
    tests.sort_by_key(|test| std::cmp::Reverse(test.time));
    let line = |test: &TestTime| format!("{}  {}", seconds(test.time), test.name);
    tests.iter().take(SLOWEST).map(line).collect()
}

fn seconds(time: Duration) -> String {
    format!("{:7.1} s", time.as_secs_f64())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_read_from_each_line_of_a_test_that_ran() {
        let read = |line| TestTime::parse(line).map(|test| (test.name, test.time.as_millis()));
        assert_eq!(read("test a::b ... ok <1.250s>"), Some(("a::b".into(), 1250)));
        assert_eq!(read("test c - should panic ... FAILED <61.000s>"), Some(("c".into(), 61_000)));
        for line in ["test d ... ignored, needs <bash>", "test e ... ok", "test result: ok."] {
            assert_eq!(read(line), None, "{line}");
        }
    }

    #[test]
    fn the_twenty_slowest_tests_are_listed_the_slowest_first() {
        let test =
            |n: u64| TestTime { name: format!("t{n}"), time: Duration::from_secs(n * 7 % 30) };
        let lines = slowest_lines((0..30).map(test).collect());
        assert_eq!(lines.len(), 20);
        assert_eq!([&lines[0], &lines[19]], ["   29.0 s  t17", "   10.0 s  t10"]);
    }

    #[test]
    fn stages_that_overlap_count_once_in_the_total() {
        let zero = Instant::now();
        let at = |seconds| zero + Duration::from_secs(seconds);
        let stage =
            |name: &str, from, to| Stage { name: name.into(), start: at(from), end: at(to) };
        assert_eq!(
            stage_lines(vec![stage("tests", 65, 100), stage("clippy", 0, 120)]),
            [
                "  120.0 s  from  0:00  clippy",
                "   35.0 s  from  1:05  tests",
                "  120.0 s  from  0:00  in all"
            ]
        );
    }
}
