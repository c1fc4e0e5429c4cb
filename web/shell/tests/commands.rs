//! The lines that the host gets.

use crate::run;
use shell::wanted::is_wanted;

fn check(cases: &[(&str, &[&str])]) {
    for (text, lines) in cases {
        let ran = run(text);
        assert!(ran.lines == *lines && ran.refusals.is_empty(), "{text}: {ran:?}");
    }
}

#[test]
fn the_shell_passes_the_labs_operators_on_as_words() {
    check(&[
        ("a=n1; partition $a | n2 && cut $a -> n2", &["partition n1 | n2", "cut n1 -> n2"]),
        ("expect commit >= $((3 + 4)); export n1", &["expect commit >= 7", "export n1"]),
        ("c2: get \"a b\"; watch a; sleep 0.5", &["c2: get 'a b'", "etcdctl watch a", "run 500ms"]),
    ]);
}

#[test]
fn wrappers_choose_a_machine_and_have_their_own_variables() {
    check(&[
        ("export ETCDCTL_API=3; ./etcdctl get a", &["ETCDCTL_API=3 etcdctl get a"]),
        (
            "export ETCDCTL_API=3; kubectl -n x exec -it etcd-n2 -c etcd -- etcdctl get a",
            &["n2: etcdctl get a"],
        ),
        (
            "docker exec -e ETCDCTL_API=3 etcd sh -c 'etcdctl get a'",
            &["ETCDCTL_API=3 n1: etcdctl get a"],
        ),
        (
            "oc rsh etcd-3\nsh-4.4# etcdctl get a\n[root@a ~]# exit\nget a",
            &["n3: etcdctl get a", "etcdctl get a"],
        ),
        ("root@cp1:~# ssh -i key root@node2 sudo systemctl stop etcd", &["shutdown n2"]),
        (
            "journalctl -u etcd -n 5; kubectl -n x logs etcd-n2 --tail=7",
            &["journal n1 --last=5", "journal n2 --last=7"],
        ),
        ("X=1; put city $'Z\\u00fcrich'", &["etcdctl put city Zürich"]),
        ("alias e='etcdctl -w json'\ne get a", &["etcdctl -w json get a"]),
        ("etcd --name n4 &\netcd --data-dir /new", &["start n4"]),
        ("shutdown n1; etcd --data-dir /new", &["shutdown n1", "restart n1 --data-dir=/new"]),
        (
            "watch -n1 get a",
            &["etcdctl get a", "run 1s", "etcdctl get a", "run 1s", "etcdctl get a"],
        ),
    ]);
}

#[test]
fn foreign_addresses_become_members() {
    check(&[
        (
            "get a --endpoints https://10.0.0.2:2379,10.0.0.77:2379",
            &["etcdctl get a --endpoints http://127.0.0.1:23792,http://127.0.0.1:23791"],
        ),
        (
            "etcdctl member add new --peer-urls=http://10.0.0.1:2380; etcd --name new",
            &["etcdctl member add new --peer-urls=http://127.0.0.1:23804", "start n4 --name=new"],
        ),
        ("curl -s http://etcd-3:2379/health", &["curl -s http://127.0.0.1:23793/health"]),
        ("put a http://web:80", &["etcdctl put a http://web:80"]),
    ]);
    assert_eq!(run("get a --endpoints=db2:2379").notes, ["the lab uses n2 in place of db2:2379"]);
}

#[test]
fn input_only_goes_to_commands_that_read_it() {
    check(&[
        ("echo a > f; echo b >> f; put k < f", &["etcdctl put k <<< $'a\\nb'"]),
        ("printf %s -a | put k", &["etcdctl put k -- -a"]),
        (
            "seq 2 | while read k; do put $k $(get $k); done",
            &["etcdctl get 1", "etcdctl put 1 OK", "etcdctl get 2", "etcdctl put 2 OK"],
        ),
    ]);
}

#[test]
fn plain_commands_do_not_need_the_shell() {
    let wanted = |line: &str| is_wanted(&line.split(' ').collect::<Vec<_>>(), false);
    for line in [
        "export n1",
        "watch a",
        "cut n1 n2",
        "A=1 get a",
        "get a --endpoints=n1,127.0.0.1:2379",
        "put a b:1",
    ] {
        assert!(!wanted(line), "{line}");
    }
    for line in ["export A=1", "watch -n 1 status", "A=1", "./etcdctl", "get a --endpoints a:2379"]
    {
        assert!(wanted(line), "{line}");
    }
}
