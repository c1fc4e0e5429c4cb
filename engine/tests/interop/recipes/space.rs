//! Giving space back: the repair of NOSPACE, and defragmenting.

use super::{
    servers::{Machine, is_3_5, start_all},
    text::{Recipe, files_of, simulate},
};
use crate::interop::gateway;
use engine::lab::script::run_line;
use serde_json::{Value, json};
use std::{collections::BTreeMap, thread, time::Duration};

const QUOTA: u64 = 1_000_000;
const SIMULATED_FULL: &str = "cluster 3 --quota-backend-bytes=100000; run 3s; \
    load 100/s put --keys=1 --size=3500 --for=500ms; run 1s";

/// Returns the different repairs, each with a place that has it.
fn repairs() -> BTreeMap<Vec<String>, String> {
    let recipes = [
        Recipe::in_lesson("glossary", "NOSPACE is the {alarm|alarm} for"),
        Recipe::in_lesson("14-no-space", "Usually nothing compacts"),
        Recipe::in_lesson("messages", "A member's database file has reached its {quota}"),
        Recipe::in_report(&files_of(&simulate(SIMULATED_FULL)), "etcd refuses writes."),
    ];
    let repairs = recipes.iter().map(|recipe| {
        let commands = recipe.commands(&["compact", "endpoint", "defrag", "alarm"]).into_iter();
        // a box begins with its diagnosis, and the report has filled in its own revision
        let commands = commands.skip_while(|it| it.starts_with("endpoint")).map(|command| {
            let words =
                command.split(' ').map(|it| if it.parse::<u64>().is_ok() { "REV" } else { it });
            words.collect::<Vec<_>>().join(" ")
        });
        (commands.collect(), recipe.place.clone())
    });
    repairs.collect()
}

/// Returns a field of each member's status.
fn statuses(output: &str, pointer: &str) -> Vec<u64> {
    let all: Vec<Value> = serde_json::from_str(output).expect(output);
    all.iter()
        .map(|it| it["Status"].pointer(pointer).and_then(Value::as_u64).expect(output))
        .collect()
}

/// Returns three members that are full of old revisions.
fn full_cluster() -> [Machine; 3] {
    // with small batches, a compaction takes seconds here too, as that of a large database does
    let prefix = if is_3_5() { "experimental-" } else { "" };
    let mut machines = Machine::several("nospace");
    let flags = format!("--quota-backend-bytes={QUOTA} --{prefix}compaction-batch-limit=20");
    start_all(&mut machines, &flags);

    let put =
        |key| json!({"requestPut": {"key": format!("key{key:05}"), "value": "x".repeat(200)}});
    let txn = json!({"success": Vec::from_iter((0..100).map(put))});
    machines[0].server().wait_until("the alarm", |port| {
        let answer = gateway::post(port, "/v3/kv/txn", &txn);
        answer.is_ok_and(|(_, answer)| answer.to_string().contains("database space exceeded"))
    });
    machines
}

/// Repeats a command for the status until no member's size in use changes any more.
fn wait_until_compacted(machine: &Machine, command: &str) {
    let mut before = Vec::new();
    let is_steady = (0..100).any(|_| {
        thread::sleep(Duration::from_millis(300));
        let now = statuses(&machine.run(command), "/dbSizeInUse");
        std::mem::replace(&mut before, now) == before
    });
    assert!(is_steady, "{before:?}");
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn the_repair_of_nospace_shrinks_every_member() {
    for (commands, place) in repairs() {
        let mut machines = full_cluster();
        let status =
            |pointer| statuses(&machines[0].run("endpoint status --cluster -w json"), pointer);
        let revision = status("/header/revision").into_iter().min().expect("a member").to_string();
        for command in &commands {
            if command.starts_with("defrag") {
                for machine in &machines {
                    machine.run(&command.replace("ONE", &machine.endpoint()));
                }
            } else if command.starts_with("endpoint") {
                wait_until_compacted(&machines[0], command);
            } else {
                machines[0].run(&command.replace("REV", &revision));
            }
        }
        let sizes = status("/dbSize");
        assert!(sizes.iter().all(|size| *size < QUOTA / 5), "{place}: {commands:?}: {sizes:?}");
        machines[0].run("put pet dog");
        assert_eq!(
            (machines[2].pet(), machines[2].run("alarm list")),
            ("dog".into(), String::new())
        );
    }
}

#[test]
fn the_repair_of_nospace_works_in_the_simulator() {
    for (commands, place) in repairs() {
        let mut timeline = simulate(SIMULATED_FULL);
        let status = run_line(&mut timeline, "endpoint status -w json").text;
        let revision = statuses(&status, "/header/revision")[0].to_string();
        let lines = commands.iter().map(|command| match command.contains("ONE") {
            true => ["n1", "n2", "n3"].map(|member| command.replace("ONE", member)).join("; "),
            false => command.replace("REV", &revision),
        });
        let lines = lines.collect::<Vec<_>>().join("; ");
        println!("{place}");
        simulate(&format!("{SIMULATED_FULL}; {lines}; put pet dog; run 1s; put pet fox"));
    }
}

/// etcdctl gives up after five seconds, and would go on to the next member while the first one is still blocked.
#[test]
fn every_recipe_for_defragmenting_allows_more_time() {
    let recipes = [
        Recipe::in_lesson("glossary", "Defragmentation copies a member's database"),
        Recipe::in_lesson("05-compacted", "A compaction leaves holes"),
        Recipe::in_lesson("14-no-space", "A member blocks reads and writes while"),
        Recipe::in_lesson("messages", "That's the share of the database file"),
    ];
    for recipe in &recipes {
        assert!(recipe.flags().contains(&"--command-timeout"), "{}", recipe.place);
    }
    // the repairs run this very command on real servers
    let [defrag] = recipes[0].commands(&["defrag"])[..] else { panic!("{}", recipes[0].english) };
    for (commands, place) in repairs() {
        assert!(commands.iter().any(|command| command == defrag), "{place}");
    }
}
