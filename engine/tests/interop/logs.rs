//! Three real servers lose their leader, and their logs give one timeline that names the cause.

use super::etcd::{Etcd, Folder, free_url};
use engine::lab::incident::{Cause, Incident};
use std::{fs, process::Command};

/// Starts three servers, sends a signal to the leader, and waits for the next leader. Checks that the logs name this cause, in these words.
fn leader_gets(signal: &str, cause: Cause, words: &str) {
    let folder = Folder::new(&format!("logs-{signal}"));
    let peers = ["n1", "n2", "n3"].map(|name| (name, free_url()));
    let cluster = peers.each_ref().map(|(name, url)| format!("{name}={url}")).join(",");
    let mut servers = peers.each_ref().map(|(name, url)| {
        let home = folder.path().join(name);
        fs::create_dir_all(&home).expect("a folder");
        let urls = ["--listen-peer-urls", url, "--initial-advertise-peer-urls", url];
        Etcd::start(&home, name, &[&urls[..], &["--initial-cluster", &cluster]].concat())
    });
    let paths = peers.each_ref().map(|(name, _)| folder.path().join(name).join("etcd.log"));
    let log = |at: usize| fs::read_to_string(&paths[at]).unwrap_or_default();
    let is_leader = |at: &usize| log(*at).rsplit(" became ").find_map(role) == Some("leader");
    let is_ready = |at: usize| {
        log(at).contains("ready to serve") && log(at).contains("set initial cluster version")
    };
    servers[0].wait_until("a cluster", |_| (0..3).all(is_ready) && (0..3).any(|at| is_leader(&at)));

    let old = (0..3).find(is_leader).expect("a leader");
    let kill = format!("kill -{signal} {}", servers[old].pid());
    assert!(Command::new("sh").args(["-c", &kill]).status().expect("a shell").success());
    let next = || (0..3).filter(|at| *at != old).find(is_leader);
    servers[(old + 1) % 3].wait_until("a new leader", |_| next().is_some());

    let files: Vec<_> = (0..3).map(|at| (format!("{at}.log"), log(at).into_bytes())).collect();
    let incident = Incident::read(&files).expect("they are logs");
    let names: Vec<&str> = incident.members.iter().map(|member| &*member.name).collect();
    assert_eq!((&names[..], incident.skipped), (&["n1", "n2", "n3"][..], 0));
    let loss = incident.findings.iter().find(|it| it.is_leader_lost && it.member == Some(old));
    let all = format!("{:#?}", incident.findings);
    assert_eq!(loss.map(|loss| loss.cause), Some(cause), "{all}");
    let headline = incident.headline();
    assert!(headline.contains(words), "{headline}");
    assert!(
        headline.starts_with(&format!("The cluster lost its leader, {}.", names[old])),
        "{all}"
    );
    assert!(
        headline.contains(&format!("{} became the leader", names[next().expect("a leader")])),
        "{all}"
    );
}

/// Returns the role at the start of a text such as `leader at term 2`.
fn role(text: &str) -> Option<&str> {
    text.split_once(" at term ").map(|(role, _)| role).filter(|role| !role.contains(' '))
}

#[test]
#[ignore = "needs a real etcd: cargo xtask test"]
fn the_logs_name_a_leader_that_was_killed() {
    leader_gets("KILL", Cause::ProcessEnded, "process");
}

#[test]
#[ignore = "needs a real etcd: cargo xtask test"]
fn the_logs_name_a_leader_that_is_frozen() {
    // at the election, no connection has ended or timed out yet, so only the lack of lines shows the cause
    leader_gets("STOP", Cause::Unknown, "If no lines were left out, it froze");
}
