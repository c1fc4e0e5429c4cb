//! The learner trap, in every recorded order and with every recorded repair. n1 founds a cluster with 3.5.16, and n2 and n3 join as
//! learners and are promoted. After each replacement, the same member must start or refuse to, and the same rows must say learner.

use crate::{Outcome, fixtures::Cases};
use engine::{
    base::MachineId,
    etcd::server::{Cluster, Member, membership::rows, peer_url},
    lab::script::{run_line, with_ids},
    sim::{Machine, Scenario, World, timeline::Timeline},
};
use serde_json::{Value, json};

/// Runs `orders.json`. Runs that repeat an earlier one are played once.
pub fn run(_: &str, text: &str) -> Outcome {
    let all: Value = serde_json::from_str(text).unwrap_or_default();
    let list = |name: &str| all[name].as_array().cloned().unwrap_or_default();
    let (mut cases, mut seen) = (Cases::default(), Vec::new());
    for run in [list("runs"), list("repairs")].concat() {
        if seen.contains(&run["steps"]) {
            continue;
        }
        seen.push(run["steps"].clone());
        let has_snapshot = run["snapshot_since_the_promotions"] == true;
        let mut timeline = founded(has_snapshot);
        let mut story = String::new();
        for step in run["steps"].as_array().into_iter().flatten() {
            let after = step["after"].as_str().unwrap_or_default();
            story += &format!("{after}; ");
            lines(timeline.world(), after).iter().for_each(|line| type_line(&mut timeline, line));
            let mut step = step.clone();
            if has_snapshot {
                // these depend on where the last snapshot fell, which wasn't recorded
                step["member_list_without_client_urls"] = Value::Null;
            }
            compare(&mut cases, timeline.world(), &step, &story);
        }
    }
    cases.outcome()
}

fn type_line(timeline: &mut Timeline, line: &str) {
    let line = with_ids(timeline.world(), line);
    let output = run_line(timeline, &line);
    assert!(output.ok, "{line}: {output}");
    run_line(timeline, "run 3s");
}

fn founded(has_snapshot: bool) -> Timeline {
    let snapshot_count = if has_snapshot { 10 } else { 100_000 };
    let mut timeline = Timeline::new(Scenario { snapshot_count, ..Scenario::new(1, 1) });
    for member in [2, 3].map(MachineId) {
        let add = format!("member add {member} --learner --peer-urls={}", peer_url(member));
        for line in
            ["run 3s", &add, &format!("start {member}"), &format!("member promote <{member}>")]
        {
            type_line(&mut timeline, line);
        }
    }
    type_line(&mut timeline, "load 30/s put --for=1s");
    timeline
}

/// Returns the commands of a step, such as `n2 to 3.5.36`.
fn lines(world: &World, step: &str) -> Vec<String> {
    let words: Vec<&str> = step.split([' ', ',']).filter(|word| !word.is_empty()).collect();
    match words[..] {
        ["3.5.16"] => vec![],
        // the repairs begin with the order that leaves both wrong rows on n1
        ["all", "on", version] => {
            ["n2", "n3", "n1"].map(|it| format!("restart {it} --version={version}")).into()
        }
        ["member", "update", member, ..] => {
            let id = MachineId(member[1..].parse().expect("a member's number"));
            vec![format!("member update <{id}> --peer-urls={}", peer_url(id))]
        }
        [member, "once", "more"] => {
            let machine =
                world.machines().find(|it| it.id.to_string() == member).expect("a member");
            vec![format!("restart {member} --version={}", machine.release())]
        }
        [member, "without", ..] => vec![format!("restart {member} --without=max-learners")],
        [member, "with", flag] => vec![format!("restart {member} {flag}")],
        [member, "on", _, "with", flag, writes, "writes"] => {
            vec![format!("restart {member} {flag}"), format!("load {writes}/s put --for=1s")]
        }
        [member, .., version] => vec![format!("restart {member} --version={version}")],
        _ => panic!("no such step: {step}"),
    }
}

fn compare(cases: &mut Cases, world: &World, step: &Value, story: &str) {
    let names = |cluster: Option<Cluster>, is_it: fn(&Member) -> bool| {
        let members = cluster.iter().flat_map(Cluster::members).filter(|it| is_it(it));
        let mut names: Vec<String> = members.map(|it| world.name(it.id).to_string()).collect();
        names.sort();
        json!(names)
    };
    for machine in world.machines() {
        let (name, listed) =
            (machine.id.to_string(), machine.server.as_ref().map(|it| it.cluster().clone()));
        let mut same = |key: &str, ours: Value| {
            if let Some(theirs) = step[key].get(&name) {
                cases.same(&format!("{story}{key} on {name}"), theirs, &ours);
            }
        };
        same("rows_that_say_learner", names(rows_of(machine), |it| it.is_learner));
        same("member_list_says_learner", names(listed.clone(), |it| it.is_learner));
        same("member_list_without_client_urls", names(listed, |it| it.client_urls.is_empty()));
        if step["starts"].is_boolean()
            && step["after"].as_str().is_some_and(|it| it.starts_with(&name))
        {
            let theirs = step["messages"][0].as_str().and_then(|it| it.splitn(3, ": ").last());
            cases.same(&format!("{story}why {name} ends"), theirs, machine.died.as_deref());
            cases.same(&format!("{story}{name} serves"), step["starts"] == true, machine.serves());
        }
    }
}

/// Reads the rows from the file, because the process may be down.
fn rows_of(machine: &Machine) -> Option<Cluster> {
    let backend =
        engine::etcd::backend::Backend::open(machine.data_dir().get(engine::etcd::snap::DB)?)
            .ok()?;
    Some(rows::read(&backend))
}
