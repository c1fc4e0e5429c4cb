//! Follows each kind of advice on data directories, on real servers. `cargo xtask releases` runs this.

use super::{
    cluster::write_files,
    disks::await_peer_ports,
    etcd::{Etcd, Folder},
    gateway,
    releases::play,
};
use engine::{
    base::{MachineId, Outcome},
    etcd::{
        data_dir::{Comparison, Files, Report},
        server::peer_url,
    },
    lab::script::commands::state_output,
    sim::{Scenario, timeline::Timeline},
};
use serde_json::{Value, json};
use std::{env, fs, path::PathBuf, process::Command};

/// Real servers on the data directories of a cluster of ours.
struct Real(Vec<(MachineId, Option<Etcd>, Folder)>);

impl Real {
    /// Takes the directories of the first members after these lines. `older` makes them fit 3.4.
    fn from(lines: &str, members: u64, older: bool) -> Real {
        let mut timeline = Timeline::new(Scenario::default());
        play(&mut timeline, lines);
        let each = MachineId::first(members).map(|id| {
            let (machine, folder) = (
                timeline.world().machine(id).expect("a machine"),
                Folder::new(&format!("advice-{id}")),
            );
            write_files(
                &state_output::data_dir(machine, older).expect("an export"),
                &folder.path().join("data"),
            );
            (id, None, folder)
        });
        Real(each.collect())
    }

    fn report(&self, at: usize) -> Report {
        let (data, mut files) = (self.0[at].2.path().join("data"), Files::new());
        for folder in ["member/snap", "member/wal"] {
            for file in fs::read_dir(data.join(folder)).expect("a folder").flatten() {
                let name = format!("{folder}/{}", file.file_name().to_string_lossy());
                files.extend(
                    (!name.ends_with(".tmp"))
                        .then(|| (name, fs::read(file.path()).expect("a file"))),
                );
            }
        }
        Report::read(&files)
    }

    fn compare(&self) -> Comparison {
        let reports: Vec<Report> = (0..self.0.len()).map(|at| self.report(at)).collect();
        Comparison::new(&["n1", "n2", "n3"].into_iter().zip(&reports).collect::<Vec<_>>())
            .expect("several")
    }

    /// Stops a member as systemd does.
    fn stop(&mut self, at: usize) {
        let Some(mut etcd) = self.0[at].1.take() else { return };
        assert!(Command::new("kill").arg(etcd.pid().to_string()).status().expect("kill").success());
        assert!(!etcd.serves_or_ends(|_| false));
    }

    fn start(&mut self, at: usize, version: &str, flags: &[&str]) {
        self.stop(at);
        let variable = |name| PathBuf::from(env::var_os(name).expect(name));
        let program = match version {
            "3.4" => variable("ETCD"),
            "3.5.16" => variable("ETCD_3_5"),
            _ => variable("ETCD_RELEASES").join(version).join("etcd"),
        };
        let (id, etcd, folder) = &mut self.0[at];
        let peer = peer_url(*id);
        let flags = [&["--listen-peer-urls", &peer], flags].concat();
        *etcd =
            Some(Etcd::start_program(program.as_os_str(), folder.path(), &id.to_string(), &flags));
    }

    /// Sends a request until the member takes it.
    fn ask(&mut self, at: usize, path: &str, body: &Value) -> Value {
        let mut answer = Value::Null;
        self.0[at].1.as_mut().expect("it runs").wait_until(path, |port| {
            gateway::post(port, path, body).is_ok_and(|(status, said)| {
                answer = said;
                status == 200
            })
        });
        answer
    }

    fn put(&mut self, at: usize) {
        self.ask(at, "/v3/kv/put", &json!({"key": "bmV3", "value": "MQ=="}));
    }

    /// Starts all members with one version, replaces them with each of the others in this order, and stops them.
    fn roll(&mut self, from: &str, versions: &[&str], order: &[usize]) {
        order.iter().for_each(|at| self.start(*at, from, &[]));
        order.iter().for_each(|at| self.put(*at));
        for version in versions {
            for at in order {
                self.start(*at, version, &[]);
                order.iter().for_each(|at| self.put(*at));
            }
            let cluster = format!("\"cluster-version\":\"{}", &version[..3]);
            for (_, etcd, folder) in &mut self.0 {
                let log = || fs::read_to_string(folder.path().join("etcd.log")).unwrap_or_default();
                etcd.as_mut()
                    .expect("it runs")
                    .wait_until("the cluster version", |_| log().contains(&cluster));
            }
            order.iter().for_each(|at| self.put(*at));
        }
        order.iter().for_each(|at| self.stop(*at));
    }

    /// Checks that a member has the key that every cluster here begins with, and this many members.
    fn is_whole(&mut self, at: usize, members: usize) {
        assert_eq!(self.ask(at, "/v3/kv/range", &json!({"key": "YQ=="}))["count"], "1");
        assert_eq!(
            self.ask(at, "/v3/cluster/member/list", &json!({}))["members"].as_array().map(Vec::len),
            Some(members)
        );
    }
}

fn plan(real: &Real, words: &str) -> String {
    let plan = real.compare().upgrade.expect("a plan").to_string();
    assert!(plan.contains(words), "{plan}");
    plan
}

#[test]
#[ignore = "needs real servers: `cargo xtask releases` builds them"]
fn a_cluster_of_3_4_reaches_3_7_one_plan_at_a_time() {
    let _peers = await_peer_ports();
    let mut real = Real::from("cluster 3 --version=3.5.16; run 6s; put a 1; run 1s", 3, true);
    plan(&real, "and then to 3.5,");
    real.roll("3.4", &["3.5.36"], &[0, 1, 2]);
    plan(&real, "3.6.17 in any order");
    real.roll("3.5.36", &["3.6.17"], &[2, 0, 1]);
    plan(&real, "3.7.4 in any order");
    real.roll("3.6.17", &["3.7.4"], &[1, 2, 0]);
    assert_eq!(real.compare().upgrade, None);
}

#[test]
#[ignore = "needs real servers: `cargo xtask releases` builds them"]
fn promoted_learners_are_upgraded_in_the_order_of_the_plan() {
    let _peers = await_peer_ports();
    let join = |n| {
        format!(
            "member add n{n} --learner --peer-urls=http://127.0.0.1:2380{n}; start n{n}; run 3s; member promote <n{n}>; run 6s"
        )
    };
    let mut real = Real::from(
        &format!("cluster 1 --version=3.5.16; run 6s; put a 1; {}; {}", join(2), join(3)),
        3,
        false,
    );
    plan(&real, "both times: n1, n2, n3.");
    real.roll("3.5.16", &["3.5.36", "3.6.17"], &[0, 1, 2]);
}

#[test]
#[ignore = "needs real servers: `cargo xtask releases` builds them"]
fn one_start_of_3_5_cures_a_zombie_and_a_request_of_etcd_2() {
    let _peers = await_peer_ports();
    let zombie = "cluster 3 --version=3.5.16; run 6s; put a 1; run 1s; crash all; restart n1 --force-new-cluster; run 3s; put b 1; run 1s";
    let probed = "cluster 1 --version=3.5.16; run 6s; put a 1; restart n1 --enable-v2; run 3s; curl n1/health; run 1s";
    for (lines, words, flags) in
        [(zombie, "3.5.36", &[][..]), (probed, "--snapshot-count=1", &["--snapshot-count=1"])]
    {
        let mut real = Real::from(lines, 1, false);
        assert!(engine::lab::script::commands::report::print(&real.report(0)).contains(words));
        real.start(0, "3.5.36", flags);
        (0..3).for_each(|_| real.put(0));
        real.stop(0);
        let report = real.report(0);
        assert_eq!(report.verdict(false).outcome(), Outcome::NothingFound, "{}", report.advice());
        assert!(report.next_start.is_some_and(|it| it.refusal.is_none()));
        real.start(0, "3.6.17", &[]);
        real.is_whole(0, 1);
    }
}

#[test]
#[ignore = "needs real servers: `cargo xtask releases` builds them"]
fn the_member_to_restore_from_has_the_last_write_and_takes_a_new_member() {
    let _peers = await_peer_ports();
    let mut real = Real::from(
        "cluster 3 --version=3.7; run 6s; crash n1; run 5s; put a 1 --endpoints=n2; run 1s",
        3,
        false,
    );
    assert!(real.compare().verdict.starts_with("Restore from n2."));
    real.start(1, "3.7.4", &["--force-new-cluster"]);
    real.is_whole(1, 1);
    // the advice for a member that doesn't start: add it again, with an empty directory
    let [own, other] = [1, 2].map(|id| peer_url(MachineId(id)));
    real.ask(1, "/v3/cluster/member/add", &json!({"peerURLs": [own]}));
    fs::remove_dir_all(real.0[0].2.path().join("data")).expect("its directory");
    let cluster = format!("--initial-cluster=n1={own},n2={other}");
    real.start(
        0,
        "3.7.4",
        &[&cluster, "--initial-advertise-peer-urls", &own, "--initial-cluster-state=existing"],
    );
    real.is_whole(0, 2);
}

#[test]
#[ignore = "needs real servers: `cargo xtask releases` builds them"]
fn three_commands_repair_a_full_database() {
    let _peers = await_peer_ports();
    let full = "cluster 1 --version=3.7 --quota-backend-bytes=400000; run 3s; put a 1; load 50/s put --keys=1 --size=20000 --for=1s; run 1s";
    let mut real = Real::from(full, 1, false);
    let advice = real.report(0).advice();
    let revision =
        advice.split("etcdctl compact ").nth(1).and_then(|it| it.split(' ').next()).expect(&advice);
    real.start(0, "3.7.4", &["--quota-backend-bytes=400000"]);
    real.ask(0, "/v3/kv/compaction", &json!({"revision": revision, "physical": true}));
    real.ask(0, "/v3/maintenance/defragment", &json!({}));
    let raised = real.ask(0, "/v3/maintenance/alarm", &json!({}))["alarms"][0]["memberID"].clone();
    real.ask(
        0,
        "/v3/maintenance/alarm",
        &json!({"action": "DEACTIVATE", "memberID": raised, "alarm": "NOSPACE"}),
    );
    real.put(0);
    real.is_whole(0, 1);
}

/// The members start one after the other, as they do in real life, so their logs have the warnings of a start.
#[test]
#[ignore = "needs real servers: `cargo xtask releases` builds them"]
fn the_logs_of_a_healthy_cluster_of_each_release_have_no_finding() {
    let _peers = await_peer_ports();
    let all: Vec<String> = MachineId::first(3).map(|id| format!("{id}={}", peer_url(id))).collect();
    for version in ["3.4", "3.5.16", "3.5.36", "3.6.17", "3.7.4"] {
        let mut real = Real(
            MachineId::first(3)
                .map(|id| (id, None, Folder::new(&format!("healthy-{id}"))))
                .collect(),
        );
        for (at, id) in MachineId::first(3).enumerate() {
            // a test's disk is shared, and may be slow for real
            let (cluster, quick) = (all.join(","), "--unsafe-no-fsync");
            real.start(
                at,
                version,
                &[
                    "--initial-cluster",
                    &cluster,
                    "--initial-advertise-peer-urls",
                    &peer_url(id),
                    quick,
                ],
            );
        }
        (0..3).for_each(|at| real.put(at));
        let logs: Vec<_> = real
            .0
            .iter()
            .map(|(id, etcd, _)| {
                (id.to_string(), etcd.as_ref().expect("it runs").log().into_bytes())
            })
            .collect();
        let verdict = engine::lab::incident::Incident::read(&logs).expect("logs").verdict();
        assert_eq!(verdict.outcome(), Outcome::NothingFound, "{version}: {}", verdict.print());
    }
}
