//! What people bring when something is wrong: excerpts of logs, and archives of data directories. `expected.json` has the right
//! answer for each file beside it. The page's search has its own test of `questions.tsv`.

use crate::Outcome;
use engine::{
    base::Outcome as Found,
    etcd::data_dir::{Comparison, Report, gather},
    lab::{
        incident::{Incident, is_log},
        script::commands::report::{print_among, print_comparison},
    },
};
use regex::RegexBuilder;
use serde_json::Value;
use std::{fs, io::Read, path::Path};

/// Judges each file that a list names.
pub fn run(
    folder: &Path,
    text: &str,
    judge: fn(&str, Vec<u8>, &Value) -> Result<(), String>,
) -> Outcome {
    let all: serde_json::Map<String, Value> = serde_json::from_str(text).expect("a list of files");
    let judged = all.iter().map(|(file, expected)| {
        let bytes = fs::read(folder.join(file)).map_err(|error| error.to_string());
        bytes
            .and_then(|bytes| judge(file, bytes, expected))
            .map_err(|why| format!("  {file}: {why}"))
    });
    compared(judged.collect())
}

fn compared(results: Vec<Result<(), String>>) -> Outcome {
    let compared = results.len() as u64;
    let differences: Vec<String> = results.into_iter().filter_map(Result::err).collect();
    Outcome::Compared {
        equal: compared - differences.len() as u64,
        compared,
        aside: Vec::new(),
        differences,
    }
}

fn matches(pattern: &Value, text: &str) -> bool {
    let pattern = pattern.as_str().map(|it| RegexBuilder::new(it).case_insensitive(true).build());
    pattern.is_some_and(|it| it.expect("a pattern").is_match(text))
}

fn read(name: &str, bytes: Vec<u8>) -> Result<Incident, String> {
    if !is_log(&bytes) {
        return Err("it isn't taken for a log".into());
    }
    Incident::read(&[(name.into(), bytes)]).map_err(|error| error.to_string())
}

pub fn log(name: &str, bytes: Vec<u8>, expected: &Value) -> Result<(), String> {
    let incident = read(name, bytes)?;
    let (verdict, lines) = (incident.verdict(), incident.lines.len() as u64);
    let names: Vec<&str> = incident.members.iter().map(|member| &*member.name).collect();
    let [least, more] = ["lines", "mayAlsoRead"].map(|key| expected[key].as_u64().unwrap_or(0));
    let is_right = verdict.outcome() == Found::Problem
        && matches(&expected["says"], verdict.sentence())
        && (least..=least + more).contains(&lines)
        && (expected["members"] == names.len() || expected["members"] == Value::from(&*names));
    is_right.then_some(()).ok_or(format!("{lines} lines of {names:?}: {}", verdict.sentence()))
}

/// Returns the whole report on an archive, as the page saves it.
fn report(packed: &[u8]) -> String {
    let mut archive = Vec::new();
    flate2::read::GzDecoder::new(packed).read_to_end(&mut archive).expect("gzip");
    let members = gather(crate::fixtures::untar(&archive)).members;
    let reports: Vec<_> =
        members.iter().map(|(name, files)| (&**name, Report::read(files))).collect();
    let comparison =
        Comparison::new(&reports.iter().map(|(name, it)| (*name, it)).collect::<Vec<_>>());
    let each = reports.iter().enumerate().map(|(at, (_, report))| {
        print_among(report, comparison.as_ref().is_some_and(|it| it.rows[at].differs)).to_string()
    });
    comparison.iter().map(|it| print_comparison(it).to_string()).chain(each).collect()
}

pub fn files(_: &str, bytes: Vec<u8>, expected: &Value) -> Result<(), String> {
    let text = report(&bytes);
    (matches(&expected["says"], &text) && !matches(&expected["neverSays"], &text))
        .then_some(())
        .ok_or(text)
}

/// Judges the logs of one killed leader, in the forms in which people save them.
pub fn saved_log(name: &str, text: &str) -> Outcome {
    if !name.starts_with("log-") {
        return Outcome::OutOfScope("not a log");
    }
    let judged = read(name, text.into()).and_then(|incident| {
        // without a peer's `EOF`, nothing shows the cause
        let cause = if text.contains("EOF") { "killed or it crashed" } else { "why" };
        let said = incident.headline();
        let is_right = said.starts_with("The cluster lost its leader") && said.contains(cause);
        (is_right && incident.members.len() <= 3).then_some(()).ok_or(format!("  {said}"))
    });
    compared(vec![judged])
}
