//! Data directories of several releases. Each of our releases must start from a directory or refuse it, as the real one did, and then
//! have the same keys and list the same members. A member that continues alone from its own release's directory must serve clients.

use crate::{
    Outcome,
    fixtures::{Cases, members, unpack},
};
use engine::{
    base::{Release, Time},
    etcd::{
        data_dir::{Files, Report, Start},
        server::{EtcdServer, Fatal, try_files},
    },
    sim::{FoundDisk, Scenario, timeline::Timeline},
};
use serde_json::{Value, json};
use std::path::Path;

/// Runs one `NAME.expected.json` with the archive beside it.
pub fn run(folder: &Path, name: &str, text: &str) -> Outcome {
    let expected: Value = serde_json::from_str(text).unwrap_or_default();
    let all = unpack(folder, name.strip_suffix(".expected.json").unwrap_or(name));
    let mut cases = Cases::default();
    for member in expected["members"].as_object().into_iter().flatten().map(|(name, _)| name) {
        let files = members(&all, &format!("{member}.etcd"));
        let report = Report::read(&files);
        for (version, at) in expected["starts"].as_object().into_iter().flatten() {
            let Some(release) = Release::named(version) else { continue };
            let (what, theirs) = (format!("{member} on {version}"), &at["members"][member]);
            let started = try_files(release, &files);
            cases.same(&what, refusal(theirs), started.as_ref().err().map(Fatal::to_string));
            // the list is that of the first member that starts
            let first = at["members"]
                .as_object()
                .into_iter()
                .flatten()
                .find(|(_, it)| it["starts"] == true);
            if let Ok(server) = &started
                && first.is_some_and(|(name, _)| name == member)
            {
                cases.same(
                    &format!("{what}: members"),
                    &at["member_list"],
                    &listed(server, &expected["ids"]),
                );
            }
            if let Some(next) = report.next_start.as_ref().filter(|next| next.release == release) {
                cases.same(
                    &format!("{what}: the report"),
                    theirs["starts"] == true,
                    next.refusal.is_none(),
                );
            }
            if release == report.release {
                let is_refused = matches!(report.start, Some(Start::Refused(_)));
                cases.same(&format!("{what}: the verdict"), theirs["starts"] == true, !is_refused);
            }
            // a zombie counts as a voter, so a member that has one can't continue alone
            let has_zombie = at["member_list"].as_object().map(|it| it.len())
                != at["members"].as_object().map(|it| it.len());
            if started.is_ok() && !has_zombie {
                cases.same(
                    &format!("{what}: revision"),
                    at["revision"].as_i64(),
                    revision_alone(release, &files),
                );
            }
        }
    }
    cases.outcome()
}

/// Returns the words with which a real process has ended, if it has.
fn refusal(member: &Value) -> Option<String> {
    let first = member["why"].get(0)?;
    let (msg, error) = (first["msg"].as_str().unwrap_or_default(), first["error"].as_str());
    Some(match error {
        Some(error) if first["level"] == "panic" => format!("{msg}: {error}"),
        Some(error) => error.into(),
        None => msg.into(),
    })
}

fn listed(server: &EtcdServer, ids: &Value) -> Value {
    let name = |id: u64| {
        let mut known = ids.as_object().into_iter().flatten();
        known
            .find(|(_, hex)| **hex == format!("{id:x}"))
            .map_or(format!("{id:x}"), |(name, _)| name.clone())
    };
    server
        .cluster()
        .members()
        .map(|it| (name(it.id), json!({ "isLearner": it.is_learner })))
        .collect()
}

/// Returns the revision that a member serves when it continues alone.
fn revision_alone(release: &'static Release, files: &Files) -> Option<i64> {
    let scenario = Scenario { release, ..Scenario::new(1, 1) };
    let mut timeline = Timeline::from_disks(scenario, &[FoundDisk { files, alone: true }]);
    timeline.advance(Time::from_ms(10_000));
    let machine = timeline.world().machines().find(|machine| machine.serves())?;
    machine.server.as_ref().map(|server| server.store().revision())
}
