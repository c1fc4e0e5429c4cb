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
        assert_eq!(tab.state.lab.timeline().world().network().cuts().count(), cuts, "{line}");
    }
}

#[test]
fn the_guide_to_a_local_cluster_works() {
    let mut tab = start();
    for (line, answer) in [
        ("goreman -f Procfile start", "etcd is running on n3"),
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
        ("get a --endpoints=localhost:12379", true),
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
