//! Everyday work on one member: a new name, and finding a key's lease.

use super::{servers::Machine, text::Recipe};
use std::process::Command;

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn a_renamed_member_keeps_its_keys() {
    let recipe = Recipe::in_lesson("glossary", "To rename a member");
    let [mut machine] = Machine::several("rename");
    machine.start("");
    machine.insist("put pet cat");

    let filled = recipe.flags().into_iter().map(|flag| match flag {
        "--name" => format!("--name=blue --initial-cluster=blue={}", machine.peer_url),
        _ => format!("{flag}=n1.etcd"),
    });
    let flags = filled.collect::<Vec<_>>().join(" ");
    machine.start(&flags);
    assert_eq!(machine.pet(), "cat");
    assert!(machine.run("member list").contains("blue"));
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn a_key_leads_to_the_time_left_of_its_lease() {
    let recipe = Recipe::in_lesson("16-lease-ttl", "it's still registered after its TTL");
    let [mut machine] = Machine::several("lease");
    machine.start("");
    let granted = machine.insist("lease grant 600");
    machine.run(&format!("put pet cat --lease={}", granted.split(' ').nth(1).expect("an ID")));

    // each command gets the ID as the one before has printed it
    let mut output = String::new();
    for command in recipe.commands(&["get", "printf", "lease"]) {
        let command = command.replace("LEASE", &output).replace("ID", &output);
        output = if let Some(args) = command.strip_prefix("printf ") {
            let printed = Command::new("printf").args(args.split(' ')).output().expect("printf");
            String::from_utf8_lossy(&printed.stdout).into()
        } else {
            let answer = machine.run(&command);
            let field = answer.lines().find_map(|line| line.strip_prefix("\"Lease\" : "));
            field.unwrap_or(&answer).into()
        };
    }
    assert!(output.contains("granted with TTL(600s), remaining("), "{output}");
}
