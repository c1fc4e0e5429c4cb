//! Containers, services and ports become members before anything is recorded.

use super::{actions, enter, start};

#[test]
fn each_way_to_stop_a_member_is_recorded_as_what_it_does() {
    for (line, expected) in [
        ("docker stop etcd1", "shutdown n1"),
        ("sudo systemctl stop etcd", "shutdown n1"),
        ("mv /etc/kubernetes/manifests/etcd.yaml /tmp", "shutdown n1"),
        ("docker-compose restart etcd2", "shutdown n2; start n2"),
        ("docker kill -s SIGTERM etcd2", "shutdown n2"),
        ("docker container kill etcd2 etcd3", "crash n2; crash n3"),
        ("docker stop -t 0 etcd2", "crash n2"),
        ("docker pause etcd3; docker unpause etcd3", "pause n3; resume n3"),
        ("pause n1; systemctl stop etcd", "pause n1; resume n1; shutdown n1"),
        ("stop n1", "crash n1"),
    ] {
        let (mut tab, mut plain) = (start(), start());
        enter(&mut tab, line);
        plain.script(expected);
        assert_eq!(actions(&tab), actions(&plain), "{line}");
        assert_eq!(actions(&tab).len(), expected.split(';').count(), "{line}");
    }
}

#[test]
fn connecting_one_container_leaves_another_disconnected() {
    let mut tab = start();
    for (line, cuts) in [
        ("docker network disconnect net etcd1", 4),
        ("docker network disconnect net etcd2", 6),
        ("docker network connect net etcd1", 4),
        ("heal; docker network disconnect net etcd1", 4),
        ("docker network connect net etcd1", 0),
    ] {
        enter(&mut tab, line);
        assert_eq!(tab.state.stage.lab.timeline().world().network().cuts().count(), cuts, "{line}");
    }
}

#[test]
fn the_guide_to_a_local_cluster_works() {
    let mut tab = start();
    for (line, answer) in [
        ("goreman -f Procfile start", "the cluster is already running"),
        ("goreman run stop etcd2", "shutdown n2"),
        ("etcdctl put sail up", "OK"),
        ("etcdctl --endpoints=localhost:22379 get sail", "context deadline exceeded"),
        ("etcdctl --endpoints=localhost:32379 get sail", "sail\nup"),
        ("goreman run restart etcd2", "etcd is running on n2"),
        ("etcdctl --endpoints=localhost:22379 get sail", "sail\nup"),
        ("curl http://127.0.0.1:32379/health", "\"health\":\"true\""),
    ] {
        let shown = enter(&mut tab, line);
        assert!(shown.contains(answer) && !shown.contains("no member listens"), "{shown}");
    }
    let recorded = actions(&tab).concat();
    assert!(recorded.contains(":23792") && !recorded.contains(":22379"), "{recorded}");
}

#[test]
fn any_other_port_gets_a_reason_at_once() {
    for (line, has_reason) in [
        ("get a --endpoints=localhost:2479", true),
        ("get a --endpoints=n1,127.0.0.1:23795 | cat", true),
        ("curl localhost:4001/health", true),
        ("get a --endpoints=n2,localhost:2379,:23793", false),
        ("get a --endpoints=https://127.0.0.1:23792", false),
        ("curl 127.0.0.1:23801/version", false),
    ] {
        let mut tab = start();
        tab.type_line(line);
        assert_eq!(tab.terminal().concat().contains("no member listens"), has_reason, "{line}");
    }
}

#[test]
fn another_program_never_stands_for_a_member() {
    let lines = [
        "docker stop web",
        "docker stop etcd2 web",
        "podman kill redis-1",
        "docker compose restart app",
        "docker pause etcd-demo-web-1",
        "docker stop etcdkeeper",
        "docker stop etcd-exporter",
        "docker stop backup-etcd",
        "crictl stop kube-apiserver-n1",
        "docker network disconnect net web",
        "docker logs web",
        "docker exec web systemctl stop etcd",
        "kubectl logs kube-apiserver-cp1",
        "kubectl logs etcd-operator-7d9f",
        "kubectl exec -it web -- sh",
        "goreman run stop web",
        "ssh web true; docker stop web",
        "docker exec web etcdctl version; docker stop web",
        "systemctl stop etcd-backup.timer",
        "service etcdkeeper stop",
        "journalctl -u etcd-backup",
        "mv /etc/kubernetes/manifests/kube-*.yaml /tmp",
        "mv /etc/kubernetes/manifests/etcd-backup.yaml /tmp",
    ];
    let harmful = lines.into_iter().filter(|line| {
        let mut tab = start();
        let shown = enter(&mut tab, line);
        let has_effect = actions(&tab).iter().any(|action| !action.contains("version"));
        has_effect || shown.contains("journal n") || shown.contains("on the machine of")
    });
    assert_eq!(harmful.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn etcd_is_recognised_under_its_usual_names() {
    for (line, expected) in [
        ("docker stop demo_etcd2_1", "shutdown n1"),
        ("docker stop etcd-node-3", "shutdown n3"),
        ("docker stop Etcd-server", "shutdown n1"),
        ("docker stop n2", "shutdown n2"),
        ("kubectl exec pod/etcd-anyhost2 -- systemctl stop etcd", "shutdown n2"),
        ("systemctl stop etcd-member.service", "shutdown n1"),
        ("mv /etc/kubernetes/manifests/*.yaml /tmp", "shutdown n1"),
        ("crash n2; etcd --name blue2; docker stop blue2", "shutdown n2"),
    ] {
        let mut tab = start();
        let shown = enter(&mut tab, line);
        assert_eq!(actions(&tab).last().map(String::as_str), Some(expected), "{shown}");
    }
}

#[test]
fn etcdctl_in_another_container_is_a_client() {
    let mut tab = start();
    let shown = enter(&mut tab, "docker exec client etcdctl put a 1");
    assert!(shown.contains("OK") && !shown.contains("stands for"), "{shown}");
}
