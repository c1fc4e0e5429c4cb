//! Real servers of 3.5.36, 3.6.17 and 3.7.4 start from the data directories of our members, or refuse them as our releases do.
//! `cargo xtask releases` builds the servers and runs this. `ETCD_RELEASES` is a folder with `VERSION/etcd` for each.

use super::{
    cluster::{everything, write_files},
    disks::{await_peer_ports, keeps_running},
    etcd::{Etcd, Folder},
    gateway,
};
use engine::{
    base::Release,
    etcd::server::{EtcdServer, Fatal, peer_url},
    lab::script::{commands::state_output, run_line, with_ids},
    sim::{Machine, Replacement, Scenario, timeline::Timeline},
};
use serde_json::json;
use std::{env, path::PathBuf};

const KEYS: &str = "run 6s; load 30/s put --for=1s; put gone 1; del gone; run 1s";

/// Returns the lines that replace the members in this order.
fn roll(order: [&str; 3], version: &str) -> String {
    order.map(|member| format!("restart {member} --version={version}; run 6s")).join("; ")
}

/// Returns each export: what it is, the lines that make it, and the release that starts from it.
fn exports() -> Vec<(&'static str, String, &'static str)> {
    let all = |version| roll(["n1", "n2", "n3"], version);
    let new = |version| format!("cluster 3 --version={version}; {KEYS}");
    let mut exports = Vec::new();
    for version in ["3.5.36", "3.6.17", "3.7.4"] {
        exports.push(("new", new(version), version));
        let lines = format!("cluster 3 --version={version} --snapshot-count=10; {KEYS}");
        exports.push(("new, with a snapshot", lines, version));
    }
    let mut lines = new("3.5.16");
    for version in ["3.5.36", "3.6.17", "3.7.4"] {
        lines += &format!("; {}; {KEYS}", all(version));
        exports.push(("upgraded from 3.5.16", lines.clone(), version));
    }
    for (from, target, to) in [("3.6.17", "3.5", "3.5.36"), ("3.7.4", "3.6", "3.6.17")] {
        exports.push(("too new", new(from), to));
        let enabled = format!("{}; downgrade enable {target}; {KEYS}", new(from));
        exports.push(("downgraded", format!("{enabled}; {}; {KEYS}", all(to)), to));
        exports.push(("downgrade enabled", enabled, to));
    }
    let join = |n: u8| {
        format!(
            "member add n{n} --learner --peer-urls=http://127.0.0.1:2380{n}; start n{n}; run 3s; \
             member promote <n{n}>; run 6s"
        )
    };
    let trap = format!("cluster 1 --version=3.5.16; {KEYS}; {}; {}", join(2), join(3));
    let via = |order| format!("{trap}; {}", roll(order, "3.5.36"));
    exports.push(("learner trap, n1 last", via(["n2", "n3", "n1"]), "3.6.17"));
    exports.push(("learner trap, n1 first", via(["n1", "n2", "n3"]), "3.6.17"));
    exports.push(("learner trap, directly", trap.clone(), "3.6.17"));
    exports.push(("learner trap, directly", trap, "3.7.4"));
    exports
}

pub fn play(timeline: &mut Timeline, lines: &str) {
    for line in lines.split("; ") {
        let line = with_ids(timeline.world(), line);
        let output = run_line(timeline, &line);
        assert!(output.ok, "{line}: {output}");
    }
}

#[test]
#[ignore = "needs real servers: `cargo xtask releases` builds them"]
fn real_servers_of_each_release_start_from_our_exports() {
    let mut rows = vec![format!("{:24} {:7} {:7} result", "export", "written", "server")];
    for (what, lines, version) in exports() {
        let mut timeline = Timeline::new(Scenario::default());
        play(&mut timeline, &lines);
        let written = timeline.world().machines().next().expect("a member").release().version;
        let result = start_from(timeline, Release::named(version).expect("a release"));
        rows.push(format!("{what:24} {written:7} {version:7} {result}"));
    }
    println!("\n{}", rows.join("\n"));
}

/// Stops our cluster, and starts real servers from its directories. Returns what they did, which must be what ours would do.
fn start_from(mut timeline: Timeline, release: &'static Release) -> String {
    let running = timeline.world().machines().find_map(|machine| machine.server.clone());
    let running = running.expect("a member");
    play(&mut timeline, "shutdown n1; run 1s; shutdown n2; run 1s; shutdown n3; run 1s");
    let (world, _peers) = (timeline.world(), await_peer_ports());
    let (mut serving, mut results) = (Vec::new(), Vec::new());
    for machine in world.machines() {
        let folder = Folder::new(&format!("release-{}", machine.id));
        let mut etcd = start(machine, release, &folder);
        match world.try_replacement(machine, &Replacement::to(release)) {
            Ok(()) => serving.push((etcd, folder)),
            Err(fatal) => results.push((machine.id.to_string(), refuses(&mut etcd, &fatal))),
        }
    }
    serving.iter_mut().for_each(|(etcd, _)| etcd.wait_until("a leader", gateway::serves));
    let keys: Vec<usize> =
        serving.iter().map(|(etcd, _)| same_state(etcd.port, &running)).collect();
    let refused = results.first().map(|(_, how)| {
        let members: Vec<&str> = results.iter().map(|(member, _)| &**member).collect();
        format!("refused by {}: {how}", members.join(", "))
    });
    let served = serving.first().map(|(etcd, _)| {
        keeps_running(etcd.port, running.store().revision());
        format!("{} members serve our {} keys and take a put", keys.len(), keys[0])
    });
    served.into_iter().chain(refused).collect::<Vec<_>>().join("; ")
}

fn start(machine: &Machine, release: &Release, folder: &Folder) -> Etcd {
    let files = state_output::data_dir(machine, false).expect("an export");
    write_files(&files, &folder.path().join("data"));
    let releases = PathBuf::from(env::var_os("ETCD_RELEASES").expect("ETCD_RELEASES is set"));
    let program = releases.join(release.version).join("etcd");
    let flags = ["--listen-peer-urls", &peer_url(machine.id)];
    Etcd::start_program(program.as_os_str(), folder.path(), &machine.id.to_string(), &flags)
}

/// Checks that a server ends with our words and our exit code, and returns them.
fn refuses(etcd: &mut Etcd, fatal: &Fatal) -> String {
    let Fatal::Refused { release, why } = fatal else { panic!("ours ends with {fatal}") };
    let (code, words) = (why.exit_code(release), why.words(release));
    assert!(!etcd.serves_or_ends(|_| false));
    assert_eq!(etcd.exit_code(), Some(code.into()), "{}", etcd.last_words());
    assert!(etcd.log().contains(&json!(words).to_string()), "{words}:\n{}", etcd.last_words());
    format!("exit code {code}, {words}")
}

/// Compares the keys at every revision, and the members. Returns the number of keys.
fn same_state(port: u16, ours: &EtcdServer) -> usize {
    for revision in 1..=ours.store().revision() {
        assert_eq!(gateway::everything(port, revision).kvs, everything(ours.store(), revision));
    }
    let (_, list) = gateway::post(port, "/v3/cluster/member/list", &json!({})).expect("a list");
    let listed = list["members"].as_array().into_iter().flatten();
    let listed: Vec<u64> = listed.filter_map(|it| it["ID"].as_str()?.parse().ok()).collect();
    assert_eq!(listed, ours.cluster().members().map(|member| member.id).collect::<Vec<_>>());
    everything(ours.store(), 0).len()
}
