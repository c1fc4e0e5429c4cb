//! Finds the recorded requests of a release. If its folder lacks a suite of `transcripts/3.5.16`, the release answered that suite in
//! the same way, except for the steps in `differences.jsonl`.

use super::gateway;
use crate::{Outcome, files, folder, session};
use engine::base::{Release, V3_5_16};
use serde_json::{Value, json};
use std::{fs, path::PathBuf};

/// The folder that has a folder for each release.
pub const FOLDER: &str = "versions/requests/";

/// Returns the release whose recordings are in this folder, if it's such a folder.
pub fn release_of(name: &str) -> Option<&'static Release> {
    Release::named(name.strip_prefix(FOLDER)?)
}

/// Returns the transcripts of 3.5.16 that also hold for this release.
pub fn inherited(release: &Release) -> Vec<PathBuf> {
    let mut paths = files(&folder("transcripts/3.5.16")).unwrap_or_default();
    paths.retain(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        // two suites weren't performed again
        is_inherited(release, &name) && !["cluster.jsonl", "etcdctl.jsonl"].contains(&&*name)
    });
    paths
}

fn is_inherited(release: &Release, name: &str) -> bool {
    *release != V3_5_16 && !folder(&format!("{FOLDER}{release}")).join(name).exists()
}

/// Runs one file on a member of this release.
pub fn run(release: &'static Release, name: &str, text: &str) -> Outcome {
    let mut lines = session::lines(text);
    if is_inherited(release, name) {
        lines.iter_mut().for_each(|line| add_hash_revision(release, line));
        let differences = fs::read_to_string(folder(&format!("{FOLDER}differences.jsonl")));
        for difference in session::lines(&differences.unwrap_or_default()) {
            let is_it = |line: &&mut Value| line["seq"] == difference["seq"];
            if difference["file"] == name
                && let Some(answer) = difference.get(release.version)
                && let Some(line) = lines.iter_mut().find(is_it)
            {
                replace_answer(line, answer);
            }
        }
    }
    match name {
        "gateway.jsonl" => gateway::run(release, &lines),
        _ => session::run(release, &lines),
    }
}

/// Adds the one difference that the list leaves out: since 3.6, a hash names the revision asked for, or else the current one.
fn add_hash_revision(release: &Release, line: &mut Value) {
    if line["api"] == "Maintenance.HashKV"
        && line["resp"].is_object()
        && release.cluster_version > V3_5_16.cluster_version
    {
        let asked = line["req"].get("revision").filter(|revision| **revision != 0);
        // after a compaction at revision 0, the kept hash of nothing comes back, and its revision is 0
        if asked.is_none()
            && line["resp"]["hash"] == HASH_OF_NOTHING
            && line["resp"]["header"]["revision"] != 1
        {
            return;
        }
        line["resp"]["hash_revision"] =
            asked.unwrap_or(&line["resp"]["header"]["revision"]).clone();
    }
}

/// Puts another answer into a step. The list leaves out the name of an answer's only part.
fn replace_answer(line: &mut Value, answer: &Value) {
    let parts = match line["api"].as_str() {
        _ if PARTS.iter().any(|part| answer.get(part).is_some()) => answer.clone(),
        Some("Watch.Watch" | "(wait)") => json!({ "watch_recv": answer }),
        _ if answer.get("msg").is_some() => json!({ "error": answer }),
        _ => json!({ "resp": answer }),
    };
    let Some(fields) = line.as_object_mut() else { return };
    fields.retain(|name, _| !PARTS.contains(&name.as_str()));
    fields.extend(parts.as_object().cloned().unwrap_or_default());
}

const HASH_OF_NOTHING: u32 = 1_084_519_789;
/// The fields of a step that the server's answer fills.
const PARTS: [&str; 6] = ["resp", "error", "recv", "watch_recv", "status", "body"];
