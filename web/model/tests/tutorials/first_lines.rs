//! A tutorial begins by starting its cluster. Here that one is running already, and takes over the
//! tutorial's names and ports.

use super::{actions, enter, start, store};
use crate::support::tab::Tab;
use model::state::msg::Msg;

const COURSE: &str =
    include_str!("../../../../engine/tests/recorded/cases/149-a-course-lab-on-one-member.txt");

/// Returns the lab's own address that an endpoint stands for.
fn reached(tab: &mut Tab, endpoint: &str) -> String {
    let shown = enter(tab, &format!("etcdctl --endpoints={endpoint} endpoint health"));
    let line = shown.lines().find(|line| line.contains(" is healthy")).expect(&shown);
    line.split(' ').next().and_then(|it| it.rsplit(':').next()).expect(&shown).into()
}

#[test]
fn a_start_of_what_is_running_succeeds_and_changes_nothing() {
    for line in [
        "docker-compose up -d",
        "docker compose -f etcd.yml -p demo --env-file .env up --detach --build --wait",
        "docker compose start",
        "docker compose up -d etcd1 etcd2",
        "goreman start",
        "etcd",
        "./etcd --name s1 --data-dir /tmp/s1 --log-level debug &",
        "docker pull quay.io/coreos/etcd && docker network create net && \
         docker run -d --rm --network net -e ALLOW_NONE_AUTHENTICATION=yes bitnami/etcd:latest",
        "docker run -d -v /d:/d --name db gcr.io/etcd-development/etcd:v3.7.4 /usr/local/bin/etcd \
         --name s1 --data-dir /d",
    ] {
        let mut tab = start();
        let shown = enter(&mut tab, &format!("set -e\n{line}\necho code $?"));
        assert!(shown.contains("already running") && shown.contains("code 0"), "{line}: {shown}");
        assert_eq!(actions(&tab), [""; 0], "{line}");
    }
}

#[test]
fn compose_acts_on_all_members_unless_it_names_some() {
    for (line, expected) in [
        ("crash n2; docker-compose up -d", "crash n2; start n2"),
        ("docker compose kill; docker compose up etcd3", "crash n1; crash n2; crash n3; start n3"),
        ("docker compose pause", "pause n1; pause n2; pause n3"),
    ] {
        let (mut tab, mut plain) = (start(), start());
        enter(&mut tab, line);
        plain.script(expected);
        assert_eq!(actions(&tab), actions(&plain), "{line}");
    }

    for line in ["docker compose stop", "docker-compose down -v --remove-orphans"] {
        let mut tab = start();
        enter(&mut tab, &format!("put a 1; {line}"));
        assert!(tab.state.stage.lab.timeline().world().machines().all(|it| !it.is_up()), "{line}");
        enter(&mut tab, "docker compose up -d; sleep 5");
        assert_eq!(store(&mut tab), "a 1", "{line}");
    }
}

#[test]
fn a_start_of_the_cluster_leaves_a_removed_member_down() {
    let mut tab = start();
    enter(&mut tab, "member remove $(member list | grep n3 | cut -d, -f1); sleep 10");
    let before = actions(&tab);
    let shown = enter(&mut tab, "docker compose up -d; goreman start");
    assert_eq!(actions(&tab), before, "{shown}");
}

#[test]
fn other_programs_start_no_member() {
    for line in [
        "docker run -d nginx",
        "docker run -d -p 8080:8080 evildecay/etcdkeeper",
        "docker run --rm bitnami/etcd rm -rf /data",
        "docker compose up -d web",
        "docker compose down web",
        "docker compose up --scale etcd=5",
        "docker stop",
        "docker up",
    ] {
        let mut tab = start();
        tab.script("crash n1");
        let shown = enter(&mut tab, &format!("{line}\necho code $?"));
        assert!(shown.contains("code 2") && actions(&tab) == ["crash n1"], "{line}: {shown}");
    }
}

#[test]
fn a_running_member_says_how_it_gets_other_flags() {
    let mut tab = start();
    let shown = enter(&mut tab, "etcd --max-txn-ops=1 --listen-client-urls http://localhost:4001");
    let advice = shown.lines().find_map(|line| line.split_once(", type ")).expect(&shown).1;
    assert_eq!(advice, "restart n1 --max-txn-ops=1");

    enter(&mut tab, &format!("{advice}; sleep 4"));
    let two_puts = "txn --endpoints=localhost:4001 <<<$'\\nput a 1\\nput b 2\\n\\n\\n'";
    assert!(enter(&mut tab, two_puts).contains("too many operations"));
}

#[test]
fn the_port_that_a_member_is_started_with_reaches_it() {
    for before in ["", "shutdown n1; sleep 1;"] {
        for port in [12379, 2479] {
            let url = format!("http://localhost:{port}");
            let etcd = format!("etcd --listen-client-urls {url} --advertise-client-urls {url}");
            let put = format!("etcdctl --endpoints=localhost:{port} put /p 1");
            let mut tab = start();
            let shown = enter(&mut tab, &format!("{before} {etcd}; sleep 3\n{put}"));
            assert!(shown.contains("OK") && !shown.contains("Error"), "{shown}");
            assert!(enter(&mut tab, &format!("curl {url}/health")).contains("\"true\""));
            assert_eq!(reached(&mut tab, &format!("127.0.0.1:{port}")), "23791");
        }
    }
}

#[test]
fn each_member_of_a_local_cluster_gets_its_own_port() {
    let etcd = "etcd --name m$n --listen-client-urls http://0.0.0.0:$p";
    let docker = "docker run -d --name box$n -p 127.0.0.1:$p:2379/tcp quay.io/coreos/etcd";
    for ports in ["2379 2381 2383", "2379 12379 22379", "4003 4002 4001"] {
        let each = |line| format!("n=0; for p in {ports}; do n=$((n + 1)); {line}; done");
        for first in [each(etcd), each(docker), "docker compose up -d".into()] {
            let mut tab = start();
            enter(&mut tab, &first);
            let all = ports.split(' ').map(|port| reached(&mut tab, &format!("localhost:{port}")));
            let all: Vec<String> = all.collect();
            assert!(["2379", "23791"].contains(&&*all[0]), "{first}: {all:?}");
            assert_eq!(all[1..], ["23792", "23793"], "{first}");
        }
    }
}

#[test]
fn a_peer_port_serves_no_clients_and_lets_a_member_join() {
    let mut tab = start();
    enter(&mut tab, "etcd --name m1 --listen-peer-urls http://localhost:2390");
    assert!(!enter(&mut tab, "put a 1 --endpoints=localhost:2390").contains("OK"));

    let join = "member add m4 --peer-urls=http://localhost:2394
        etcd --name m4 --initial-cluster-state existing --listen-client-urls http://localhost:2393
        sleep 5";
    enter(&mut tab, join);
    assert_eq!(reached(&mut tab, "localhost:2393"), "23794");
}

#[test]
fn the_default_ports_stay_those_of_each_machine() {
    let mut tab = start();
    let urls = "--listen-client-urls http://127.0.0.1:2379 --listen-peer-urls http://0.0.0.0:2380";
    enter(&mut tab, &format!("for n in 1 2 3; do ssh n$n etcd --name n$n {urls}; done"));
    let shown = enter(&mut tab, "get a --endpoints=127.0.0.1:2379; curl 127.0.0.1:2380/version");
    assert!(!shown.contains("in place of"), "{shown}");
}

#[test]
fn a_transaction_with_a_comment_above_each_part_is_one_request() {
    let mut tab = start();
    tab.script("put gate open");
    let parts =
        "# comparisons\nvalue(\"gate\") = \"open\"\n\n# then\nput gate mine\n\n# else\ndel gate";
    let shown = enter(&mut tab, &format!("etcdctl txn --interactive\n\n{parts}\n\n"));
    assert_eq!(actions(&tab).len(), 2, "{shown}");
    assert_eq!(store(&mut tab), "gate mine");
}

#[test]
fn the_sleep_of_powershell_is_answered_with_ours() {
    for (line, ours) in [
        ("Start-Sleep 5", "sleep 5?"),
        ("Start-Sleep -Seconds 2", "sleep 2?"),
        ("Start-Sleep -Milliseconds 500", "run 500ms?"),
    ] {
        let shown = enter(&mut start(), &format!("etcdctl put a 1\n{line}"));
        assert!(shown.contains(ours), "{shown}");
    }
}

#[test]
fn answers_are_skipped_in_a_text_without_prompts() {
    let mut tab = Tab::open("");
    tab.script("cluster 1 --version=3.7 --quota-backend-bytes=2097152; run until leader");
    tab.send(Msg::Play);

    let text = COURSE.replace("\n$ ", "\n").replace("\n! ", "\n");
    let shown = enter(&mut tab, &text);
    let requests = actions(&tab).into_iter().filter(|it| !it.contains("put big"));
    let requests = requests.filter(|it| !it.starts_with("cancel"));
    // the loop's puts aren't counted
    assert_eq!(requests.count(), COURSE.matches("\n$ ").count() - 1, "{shown}");
    assert!(!shown.contains("no program") && shown.contains("compacted revision 3"), "{shown}");
}

#[test]
fn a_mistyped_or_foreign_command_is_not_taken_for_an_answer() {
    for text in [
        "etcdctl put a 1\nhelm install etcd",
        "etcdctl put a 1\npt b 2",
        "put a 1\nstauts",
        "etcdctl put a 1\nundo",
    ] {
        let shown = enter(&mut start(), text);
        assert!(!shown.contains("skipped"), "{shown}");
    }
}
