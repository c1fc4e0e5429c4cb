//! A real `etcdctl` uses the cluster. `ETCDCTL_3_5` names it.

use crate::support::{Cluster, PATIENCE, Process, get, until};
use std::{
    io::{BufRead, BufReader},
    process::{Command, Stdio},
    sync::mpsc::{self, Receiver},
    thread,
};

fn etcdctl(endpoints: &[String], line: &str) -> Command {
    let program =
        std::env::var_os("ETCDCTL_3_5").expect("`cargo xtask test etcd` sets ETCDCTL_3_5");
    let mut etcdctl = Command::new(program);
    etcdctl.env_clear().arg(format!("--endpoints={}", endpoints.join(",")));
    etcdctl.arg("--command-timeout=30s").args(line.split(' '));
    etcdctl
}

/// Returns what a command prints: its answer, or its error.
fn run(endpoints: &[String], line: &str) -> Result<String, String> {
    let out = etcdctl(endpoints, line).output().expect("etcdctl starts");
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim().to_string();
    if out.status.success() { Ok(text(&out.stdout)) } else { Err(text(&out.stderr)) }
}

/// A command that keeps running, and the lines that it prints.
struct Running(#[expect(dead_code, reason = "it ends with this")] Process, Receiver<String>);

impl Running {
    fn start(endpoints: &[String], line: &str) -> Running {
        let mut child =
            etcdctl(endpoints, line).stdout(Stdio::piped()).spawn().expect("etcdctl starts");
        let (out, (sender, lines)) = (child.stdout.take().expect("it is piped"), mpsc::channel());
        thread::spawn(move || {
            BufReader::new(out).lines().map_while(Result::ok).try_for_each(|it| sender.send(it))
        });
        Running(Process(child), lines)
    }

    fn line(&self) -> String {
        self.1.recv_timeout(PATIENCE).expect("it prints a line")
    }
}

#[test]
#[ignore = "needs a real etcdctl: cargo xtask test etcd"]
fn keys_members_users_and_a_snapshot() {
    let cluster = Cluster::start("");
    let run = |line: &str| run(&cluster.members, line);
    assert_eq!((run("put a 1"), run("get a")), (Ok("OK".into()), Ok("a\n1".into())));
    let health = run("endpoint status --cluster").expect("the listed addresses are the real ones");
    assert!(cluster.members.iter().all(|member| health.contains(member)), "{health}");
    let file = format!("{}/cluster.db", env!("CARGO_TARGET_TMPDIR"));
    self::run(&cluster.members[..1], &format!("snapshot save {file}")).expect("it is saved");
    assert!(
        run(&format!("snapshot status {file} -w json"))
            .is_ok_and(|it| it.contains(r#""revision":2"#))
    );
    for line in ["user add root:pw", "role add root", "user grant-role root root", "auth enable"] {
        run(line).expect("it is allowed");
    }
    assert!(run("get a").is_err_and(|error| error.ends_with("etcdserver: user name is empty")));
    assert_eq!(run("get a --user=root:pw"), Ok("a\n1".into()));
}

#[test]
#[ignore = "needs a real etcdctl: cargo xtask test etcd"]
fn a_watch_survives_the_crash_of_the_leader() {
    let cluster = Cluster::start("");
    let leader = cluster.leader() + 1;
    // this test is c2, and the watch, c3, can only reach the leader at first
    (1..=3)
        .filter(|it| *it != leader)
        .for_each(|other| _ = cluster.run(&format!("cut c3 n{other}")));
    cluster.run("put a 1");
    let watch = Running::start(&cluster.members, "watch a --rev=1");
    assert_eq!([watch.line(), watch.line(), watch.line()], ["PUT", "a", "1"]);
    assert!(get(&cluster.members[leader - 1], "/metrics").1.contains("_mvcc_watcher_total 1\n"));
    cluster.run("crash leader; heal; run until leader");
    assert_eq!(run(&cluster.members, "put a 2"), Ok("OK".into()));
    assert_eq!([watch.line(), watch.line(), watch.line()], ["PUT", "a", "2"]);
}

#[test]
#[ignore = "needs a real etcdctl: cargo xtask test etcd"]
fn a_lease_lasts_while_it_is_renewed() {
    let cluster = Cluster::start("");
    let run = |line: &str| run(&cluster.members, line).expect("it succeeds");
    let granted = run("lease grant 5");
    let lease = granted.split(' ').nth(1).expect("it has an ID");
    let renewals = Running::start(&cluster.members, &format!("lease keep-alive {lease}"));
    run(&format!("put a 1 --lease={lease}"));
    // a renewal comes every third of the TTL
    (0..5).for_each(|_| assert!(renewals.line().ends_with("keepalived with TTL(5)")));
    assert_eq!(run("get a"), "a\n1");
    drop(renewals);
    until("the lease to expire", || run("get a").is_empty());
}

#[test]
#[ignore = "needs a real etcdctl: cargo xtask test etcd"]
fn a_lock_passes_on_when_its_holder_is_cut_off() {
    let cluster = Cluster::start("");
    let first = Running::start(&cluster.members, "lock door --ttl=5");
    let held = first.line();
    let second = Running::start(&cluster.members, "lock door --ttl=5");
    let keys = || cluster.run("get door --prefix --keys-only");
    until("the second to wait", || keys().matches("door/").count() == 2);
    assert!(second.1.try_recv().is_err());
    cluster.run("cut c2 n1; cut c2 n2; cut c2 n3");
    let next = second.line();
    assert_eq!((keys().trim(), next == held), (next.as_str(), false));
}

#[test]
#[ignore = "needs a real etcdctl: cargo xtask test etcd"]
fn a_write_to_an_isolated_leader_times_out_as_in_etcd() {
    let cluster = Cluster::start("");
    let leader = cluster.leader();
    cluster.run("isolate leader");
    let error = run(&cluster.members[leader..=leader], "put a 1").expect_err("it has no quorum");
    assert!(error.contains("Error: etcdserver: request timed out"), "{error}");
}
